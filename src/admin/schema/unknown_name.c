#include "admin/schema/unknown_name.h"

#include <stdio.h>

enum err unknown_name_error(struct err_text *text, enum err code,
			    const char *what, const char *given,
			    const char *(*name_of)(uint32_t))
{
	char list[ERR_TEXT_BYTES] = "";
	size_t used = 0;

	for (uint32_t i = 0; i < 32; i++) {
		const char *name = name_of(i);
		int n = name ? snprintf(list + used, sizeof(list) - used,
					"%s%s", used ? ", " : "", name)
			     : 0;

		used += n > 0 && (size_t)n < sizeof(list) - used ? (size_t)n
								 : 0;
	}
	return err_set(text, code, "unknown %s \"%.32s\"; valid values: %s",
		       what, given, list);
}
