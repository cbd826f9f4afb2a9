/* Content codings of responses: negotiation and gzip (SPEC http 1). */
#ifndef BCAI_HTTP_ENCODING_H
#define BCAI_HTTP_ENCODING_H

#include "http/buffer.h"

#include <stdbool.h>

/* Returns true if the Accept-Encoding header, which may be NULL, names `coding`
 * with a weight above 0. */
bool encoding_is_accepted(const char *header, const char *coding);

/* The values are zlib's levels. */
enum gzip_effort { GZIP_FAST = 1, GZIP_SMALL = 9 };

/* Returns `body` in gzip format, or NULL if that is not smaller. The result
 * belongs to `body`, so a shared response is compressed only once. `body` must
 * not change afterwards. */
struct buffer *encoding_gzip(struct buffer *body, enum gzip_effort effort);

#endif
