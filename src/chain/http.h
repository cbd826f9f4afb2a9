/* HTTP POST through libcurl, inside the caller's loop; answers are bounded.
 *
 * For rpc.c and the node's webhooks. Knows nothing of what is asked. */
#ifndef BCAI_CHAIN_HTTP_H
#define BCAI_CHAIN_HTTP_H

#include <ev.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct chain_http;
struct chain_post;

/* Lent for the call. */
struct chain_reply {
	const char *failure; /* NULL: a whole answer came */
	bool too_long;
	bool new_connection;
	unsigned status;
	uint64_t retry_after_s; /* 0: not said */
	const char *body;
	size_t size;
};
typedef void chain_post_done(void *context, const struct chain_reply *reply);

struct chain_http *chain_http_new(struct ev_loop *loop, uint32_t timeout_ms);
/* No post may be under way. Free and null. */
void chain_http_free(struct chain_http **http);

/* Copies `body`. `done` is called once, never from within, and ends the post.
 */
struct chain_post *chain_http_post(struct chain_http *http, const char *url,
				   const char *body, size_t bytes_max,
				   chain_post_done *done, void *context);
/* `done` is not called. Free and null. */
void chain_post_cancel(struct chain_post **post);

#endif
