#include "base/cell_mail.h"

#include <string.h>
#include <strings.h>

/* The characters that can surround an address. */
#define DELIMITERS " \t\n<>,;:\"()"
#define SCHEME	   "mailto"

static const char *next_part(const char *at, size_t *size)
{
	at += strspn(at, DELIMITERS);
	*size = strcspn(at, DELIMITERS);
	return *size > 0 ? at : NULL;
}

const char *cell_find_mail(const char *text, size_t *size)
{
	for (; (text = next_part(text, size)); text += *size) {
		if (*size > 2 && memchr(text + 1, '@', *size - 2))
			return text;
	}
	return NULL;
}

/* Excludes "@ann@example.social" and "example.org/@ann". */
static bool is_address(const char *part, size_t size)
{
	const char *sign = memchr(part, '@', size);
	const char *end = part + size;

	return sign && sign > part && sign + 1 < end &&
	       !memchr(sign + 1, '@', (size_t)(end - sign - 1)) &&
	       !memchr(part, '/', size);
}

bool cell_is_mail(const char *cell)
{
	const char *bracket = strchr(cell, '<');
	bool has_address = false;
	size_t size = 0;

	if (bracket && cell[strlen(cell) - 1] == '>')
		cell = bracket;
	for (; (cell = next_part(cell, &size)); cell += size) {
		if (size == strlen(SCHEME) &&
		    strncasecmp(cell, SCHEME, size) == 0)
			continue;
		if (!is_address(cell, size))
			return false;
		has_address = true;
	}
	return has_address;
}
