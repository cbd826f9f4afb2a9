#include "http/transport/http2_budget.h"

#include <nghttp2/nghttp2.h>

#define FRAMES_BURST 1000U
#define FRAMES_A_S   20U
#define RESETS_BURST 200U /* a reload can cancel all streams */
#define RESETS_A_S   10U

#define CHARGED_BYTES_A_FRAME  4096U
#define REWARDED_BYTES_A_FRAME 64U
#define FRAMES_A_RESPONSE      12U

void http2_budget_init(struct http2_budget *b)
{
	*b = (struct http2_budget){.skip_bytes = NGHTTP2_CLIENT_MAGIC_LEN};
}

static const char *charge_frame(struct http2_budget *b, uint64_t now_ms)
{
	const size_t length =
		(size_t)b->head[0] << 16 | (size_t)b->head[1] << 8 | b->head[2];
	const uint8_t type = b->head[3];

	b->head_size = 0;
	b->skip_bytes = length;
	if (type == NGHTTP2_HEADERS)
		b->block_bytes = length;
	else if (type == NGHTTP2_CONTINUATION)
		b->block_bytes += length;
	if (b->block_bytes > HTTP2_HEAD_BYTES)
		return "header block size";
	if (!bucket_take(&b->frames, now_ms, 1 + length / CHARGED_BYTES_A_FRAME,
			 FRAMES_A_S, FRAMES_BURST))
		return "frames";
	return NULL;
}

const char *http2_budget_receive(struct http2_budget *b, const uint8_t *data,
				 size_t size, uint64_t now_ms)
{
	const char *limit = NULL;

	for (size_t at = 0; at < size && !limit;) {
		if (b->skip_bytes >= size - at) {
			b->skip_bytes -= size - at;
			break;
		}
		at += b->skip_bytes;
		b->skip_bytes = 0;
		b->head[b->head_size++] = data[at++];
		if (b->head_size == sizeof(b->head))
			limit = charge_frame(b, now_ms);
	}
	return limit;
}

bool http2_budget_reset(struct http2_budget *b, uint64_t now_ms)
{
	return bucket_take(&b->resets, now_ms, 1, RESETS_A_S, RESETS_BURST);
}

void http2_budget_reward_response(struct http2_budget *b)
{
	bucket_give_back(&b->frames, FRAMES_A_RESPONSE, FRAMES_BURST);
}

void http2_budget_reward_body(struct http2_budget *b, size_t size)
{
	bucket_give_back(&b->frames, size / REWARDED_BYTES_A_FRAME,
			 FRAMES_BURST);
}
