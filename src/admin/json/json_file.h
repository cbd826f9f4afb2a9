/* Reader for the JSON files that the programs write for their own use. */
#ifndef BCAI_ADMIN_JSON_JSON_FILE_H
#define BCAI_ADMIN_JSON_JSON_FILE_H

#include "base/error.h"

#include <jansson.h>

/* Parse a regular file of at most `max` bytes. The caller owns *out, which is
 * NULL after an error, and also with ERR_OK if the file is not valid JSON.
 * Returns the errors of file_read and json_bounds_check. */
enum err json_file_read(json_t **out, const char *path, size_t max,
			struct err_text *text) MUST_USE;

#endif
