/* What to say of a word that names nothing: which ones would. */
#ifndef BCAI_ADMIN_SCHEMA_UNKNOWN_NAME_H
#define BCAI_ADMIN_SCHEMA_UNKNOWN_NAME_H

#include "base/error.h"

#include <stdint.h>

/* `name_of` gives the name of a number, NULL for one that has none; all are
 * below 32. Returns `code`. */
enum err unknown_name_error(struct err_text *text, enum err code,
			    const char *what, const char *given,
			    const char *(*name_of)(uint32_t));

#endif
