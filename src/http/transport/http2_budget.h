/* The frames and resets that one HTTP/2 connection may cause (SPEC http 6).
 *
 * Every received frame costs credit, and useful work returns it. The frames are
 * counted before nghttp2 parses them, because the library does not report those
 * that it ignores, and its own limits depend on its version. This module does
 * no I/O, and the caller passes the current time. */
#ifndef BCAI_HTTP_TRANSPORT_HTTP2_BUDGET_H
#define BCAI_HTTP_TRANSPORT_HTTP2_BUDGET_H

#include "base/bucket.h"

#include <stddef.h>

#define HTTP2_FRAME_HEAD_BYTES 9U
/* The limit for a request's head, both before and after decompression. */
#define HTTP2_HEAD_BYTES (32U << 10)

struct http2_budget {
	struct bucket frames, resets;
	size_t skip_bytes;  /* until the next frame */
	size_t block_bytes; /* of the current header block */
	uint8_t head[HTTP2_FRAME_HEAD_BYTES];
	uint8_t head_size;
};

void http2_budget_init(struct http2_budget *b);
/* Charge the connection's next bytes. Returns NULL, or the exceeded limit. */
const char *http2_budget_receive(struct http2_budget *b, const uint8_t *data,
				 size_t size, uint64_t now_ms);
/* Charge a reset or refused stream. Returns false above the limit. */
bool http2_budget_reset(struct http2_budget *b, uint64_t now_ms);
/* Return credit for a response, or for body bytes in either direction. */
void http2_budget_reward_response(struct http2_budget *b);
void http2_budget_reward_body(struct http2_budget *b, size_t size);

#endif
