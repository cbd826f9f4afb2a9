/* Incremental parser for server-sent events. It does no I/O. */
#ifndef BCAI_CLI_REMOTE_SSE_H
#define BCAI_CLI_REMOTE_SSE_H

#include "base/bytes.h"

#include <jansson.h>

#define SSE_LINE_BYTES 16384u

/* Zero-initialise at the start of a stream. */
struct sse {
	char line[SSE_LINE_BYTES];
	size_t size;
};

/* Append to `events` the object of each `data:` line that `more` completes.
 * Returns false if a line is too long, too deeply nested or not a JSON
 * object. */
bool sse_read(struct sse *s, json_t *events, struct bytes more);

#endif
