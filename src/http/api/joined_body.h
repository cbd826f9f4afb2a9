/* A response body that is joined from parts, optionally in gzip format.
 *
 * Thousands of responses can contain the same large parts beside a few bytes of
 * their own. Each large part is therefore compressed once, into deflate blocks
 * that refer to nothing outside it and can be copied into any response. */
#ifndef BCAI_HTTP_API_JOINED_BODY_H
#define BCAI_HTTP_API_JOINED_BODY_H

#include "http/buffer.h"

struct joined_body {
	struct buffer *out;
	bool is_gzip;
	uint32_t crc, size; /* of the uncompressed content */
};

struct joined_body joined_body_begin(bool is_gzip);
/* `text` must be shorter than 64 KiB. */
void joined_body_add_text(struct joined_body *body, const char *text);
/* `part` keeps its compressed form, and must not change afterwards. */
void joined_body_add(struct joined_body *body, struct buffer *part);
/* The caller drops the result. */
struct buffer *joined_body_end(struct joined_body *body);

#endif
