/* Fast parser for the JSON of requests, responses and events.
 *
 * Its results and errors are those of json_loadb(). Jansson reads each byte
 * through several calls, which took half of the time of a command that reads a
 * long list. This parser handles the plain forms that the node writes, and
 * passes everything else to Jansson. */
#ifndef BCAI_ADMIN_JSON_READER_H
#define BCAI_ADMIN_JSON_READER_H

#include <jansson.h>
#include <stddef.h>

/* `error` may be NULL, and is set only if the result is NULL. */
json_t *json_read(const void *text, size_t size, size_t flags,
		  json_error_t *error);

#endif
