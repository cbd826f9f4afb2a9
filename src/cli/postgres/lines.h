/* Encoder of values for PostgreSQL: rows in COPY text format, and JSON for
 * jsonb.
 *
 * Neither text nor jsonb can store U+0000, so it is replaced with U+FFFD. */
#ifndef BCAI_CLI_POSTGRES_LINES_H
#define BCAI_CLI_POSTGRES_LINES_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

/* A growing buffer. A zeroed struct is empty. */
struct lines {
	char *data; /* Owned; NUL-terminated once allocated. */
	size_t size, room;
};

void lines_fini(struct lines *l);
void lines_append(struct lines *l, const char *data, size_t size);
/* Append JSON without COPY escaping, for use as a statement parameter. */
void lines_append_json(struct lines *l, const json_t *value);

/* Append one field. NULL and JSON null become SQL null, a string becomes its
 * text, and any other value is written as JSON. */
void lines_field(struct lines *l, const json_t *value);
/* Append a timestamptz field from Unix milliseconds. Times after the year 9999
 * become infinity. */
void lines_time(struct lines *l, uint64_t ms);
/* End the row after its last field. */
void lines_end(struct lines *l);

#endif
