/* One receiver over time: when to try again, and how it has gone. */
#ifndef BCAI_NODE_NOTIFY_CHANNEL_H
#define BCAI_NODE_NOTIFY_CHANNEL_H

#include "base/error.h"
#include "node/notify/delivery_state.h"
#include "node/notify/message.h"
#include "node/notify/sender.h"

struct channel {
	const char *name; /* its key below `alerts:` */
	struct alert_sender courier;
	struct delivery_state diary;
	json_t *under_way; /* the notice; NULL for a ping */
	uint64_t delivered, failed;
	uint32_t failures;	 /* in a row */
	bool is_troubled;	 /* logged, and its end not yet */
	struct err_text trouble; /* the last */
	/* Monotonic: nothing before the first, no retry before the second. */
	uint64_t quiet_until_ms, retry_ms;
};

/* `how` without `done` and `context`; `stored` as for delivery_state_init. */
void channel_init(struct channel *c, const char *name,
		  const struct alert_sender *how, json_t *stored);
void channel_fini(struct channel *c);

/* Begin to deliver what is due in its diary, if anything. */
void channel_turn(struct channel *c, const struct alert_origin *from);
/* The receiver has taken something: what waits need not pause any longer. */
void channel_works(struct channel *c);

#endif
