/* Fast serialiser for the JSON of responses and events.
 *
 * Its output is that of json_dumps() with JSON_COMPACT. Jansson decodes every
 * character and looks for cycles with a hash table, which took a quarter of the
 * time of a typical call. Values must therefore be acyclic, and strings valid
 * UTF-8, as json_text() ensures. */
#ifndef BCAI_ADMIN_JSON_WRITER_H
#define BCAI_ADMIN_JSON_WRITER_H

#include <jansson.h>
#include <stddef.h>

/* A zeroed struct is empty. The text is not terminated. */
struct json_writer {
	char *data; /* Owned; release it with free(). */
	size_t size, capacity;
};

/* Append text that is already JSON, or a separator. */
void json_write_raw(struct json_writer *w, const char *text);
void json_write(struct json_writer *w, const json_t *value);

#endif
