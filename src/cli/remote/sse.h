/* Server-sent events, read as they trickle in. Pure. */
#ifndef BCAI_CLI_REMOTE_SSE_H
#define BCAI_CLI_REMOTE_SSE_H

#include "base/bytes.h"

#include <jansson.h>

#define SSE_LINE_BYTES 16384u

/* All zeros is the beginning of a stream. */
struct sse {
	char line[SSE_LINE_BYTES];
	size_t size;
};

/* Append to `events` the object of each `data:` line that these bytes complete.
 * False: a line is too long or too deeply nested, or is not a JSON object. */
bool sse_read(struct sse *s, json_t *events, struct bytes more);

#endif
