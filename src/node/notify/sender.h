/* Brings one message at a time to one receiver, a command or a URL, beside the
 * loop, and says what came of it in words that hold no secret. */
#ifndef BCAI_NODE_NOTIFY_SENDER_H
#define BCAI_NODE_NOTIFY_SENDER_H

#include "chain/http.h"

#include <jansson.h>

struct delivery {
	bool ok;
	const char *text;	/* lent for the call */
	uint64_t retry_after_s; /* 0: the receiver did not say */
};
typedef void alert_sender_done(void *context, const struct delivery *d);

/* The caller fills in the first six, which it lends; the rest begins as zeros.
 */
struct alert_sender {
	struct ev_loop *loop;
	struct chain_http *http; /* NULL: `address` is a program */
	const char *address;
	uint64_t timeout_ms;
	alert_sender_done *done;
	void *context;

	struct subprocess *child;
	struct chain_post *post;
};

bool alert_sender_is_out(const struct alert_sender *c);
/* It must not be out. `done` is called once, perhaps from within. */
void alert_sender_send(struct alert_sender *c, const json_t *message);
/* `done` is not called. */
void alert_sender_cancel(struct alert_sender *c);

#endif
