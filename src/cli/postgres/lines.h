/* Values as the server reads them: lines in the text format of COPY, and JSON
 * for jsonb. Neither text nor jsonb can hold U+0000, so it becomes U+FFFD. */
#ifndef BCAI_CLI_POSTGRES_LINES_H
#define BCAI_CLI_POSTGRES_LINES_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

/* Zeros are an empty one. */
struct lines {
	char *data; /* Owned; a NUL follows `size` bytes once there are any. */
	size_t size, room;
};

void lines_fini(struct lines *l);
void lines_append(struct lines *l, const char *data, size_t size);
/* JSON as it is, for a parameter. */
void lines_append_json(struct lines *l, const json_t *value);

/* One field. NULL and null are null, a string is its text, all else JSON. */
void lines_field(struct lines *l, const json_t *value);
/* A timestamptz, of milliseconds since 1970; infinity after the year 9999. */
void lines_time(struct lines *l, uint64_t ms);
/* After the last field of a row. */
void lines_end(struct lines *l);

#endif
