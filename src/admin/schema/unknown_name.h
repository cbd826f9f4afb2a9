/* Error message for an unknown name, with a list of the valid names. */
#ifndef BCAI_ADMIN_SCHEMA_UNKNOWN_NAME_H
#define BCAI_ADMIN_SCHEMA_UNKNOWN_NAME_H

#include "base/error.h"

#include <stdint.h>

/* `name_of` maps a number below 32 to its name, or to NULL if it has no name.
 * Returns `code`. */
enum err unknown_name_error(struct err_text *text, enum err code,
			    const char *what, const char *given,
			    const char *(*name_of)(uint32_t));

#endif
