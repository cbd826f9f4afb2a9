/* Brings one message at a time to one receiver, a command or a URL, beside the
 * loop, and says what came of it in words that hold no secret. */
#ifndef BCAI_NODE_NOTIFY_COURIER_H
#define BCAI_NODE_NOTIFY_COURIER_H

#include "chain/http.h"

#include <jansson.h>

struct delivery {
	bool ok;
	const char *text;	/* lent for the call */
	uint64_t retry_after_s; /* 0: the receiver did not say */
};
typedef void courier_done(void *context, const struct delivery *d);

/* The caller fills in the first six, which it lends; the rest begins as zeros.
 */
struct courier {
	struct ev_loop *loop;
	struct chain_http *http; /* NULL: `address` is a program */
	const char *address;
	uint64_t timeout_ms;
	courier_done *done;
	void *context;

	struct child *child;
	struct chain_post *post;
};

bool courier_is_out(const struct courier *c);
/* It must not be out. `done` is called once, perhaps from within. */
void courier_send(struct courier *c, const json_t *message);
/* `done` is not called. */
void courier_cancel(struct courier *c);

#endif
