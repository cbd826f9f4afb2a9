/* Tracking of chain batches that the gateway has delayed, set aside or accepted
 * out of order (SPEC main-chain 3). It also detects a foreign chain batch that
 * is delayed under one of this network's nonces. */
#ifndef BCAI_BRIDGE_RELAY_DELAYED_BATCHES_H
#define BCAI_BRIDGE_RELAY_DELAYED_BATCHES_H

#include <stdbool.h>
#include <stdint.h>

struct chain_task;

/* A nonce that the gateway has taken, or a rotation that it delays. */
struct hold {
	bool asking;
	bool asks_set_aside; /* a part of the current request */
	uint64_t asked_ms;
	uint64_t seen_ms; /* when the last answered request was sent */
	bool ahead;	  /* before its turn */
	uint64_t since_s; /* start of the delay, if `until_s` is set */
	uint64_t until_s; /* by the chain's clock; 0: it is not held */
	uint64_t ended_s; /* when the last delay ended, by that clock; or 0 */
	uint64_t epoch;	  /* in which it came; 0: another chain batch did */
	/* Not 0: the gateway has set it aside, and a failure is final then. */
	uint64_t retried_until_s;
	/* The gateway would accept the call now, although the other fields do
	 * not show it: it ends a stopped or overtaken chain batch, withdraws a
	 * request for other guards, or completes a rotation that the guards
	 * block. */
	bool may_settle;
	bool told;
};

void hold_look(struct chain_task *t);
/* Whether t->hold reflects the gateway as of the task's creation or later. */
bool hold_is_known(struct chain_task *t);
/* Whether t->hold reflects the last known change of the gateway. */
bool hold_is_current(const struct chain_task *t);

#endif
