/* Delivery channel of one receiver: retry timing and delivery statistics. */
#ifndef BCAI_NODE_NOTIFY_CHANNEL_H
#define BCAI_NODE_NOTIFY_CHANNEL_H

#include "base/error.h"
#include "node/notify/delivery_state.h"
#include "node/notify/message.h"
#include "node/notify/sender.h"

struct channel {
	const char *name; /* its configuration key under `alerts:` */
	struct alert_sender courier;
	struct delivery_state delivery;
	json_t *under_way; /* notice being sent; NULL for a ping */
	uint64_t delivered, failed;
	uint32_t failures;	 /* consecutive failures */
	bool is_troubled;	 /* failure logged, recovery not yet */
	struct err_text trouble; /* the last error */
	/* Monotonic times. Nothing is sent before `quiet_until_ms`, and nothing
	 * is retried before `retry_ms`. */
	uint64_t quiet_until_ms, retry_ms;
};

/* `how` is copied, and its `done` and `context` are ignored. `stored` is passed
 * to delivery_state_init(). */
void channel_init(struct channel *c, const char *name,
		  const struct alert_sender *how, json_t *stored);
void channel_fini(struct channel *c);

/* Start sending the next notice that is due, if there is one. */
void channel_turn(struct channel *c, const struct alert_origin *from);
/* Record that the receiver accepted a message, which ends the retry delay. */
void channel_works(struct channel *c);

#endif
