/* The relayer, which brings certified messages to the gateway.
 *
 * A task is a goal and not a transaction: it is done when the gateway's state
 * shows the message, whichever relayer sent it. The validators' relayer slots
 * are staggered (turns.h), so one transaction usually suffices.
 *
 * In its slot, a task goes through the states below. The relayer checks with
 * eth_call that the gateway accepts the call, makes a dry run of a chain batch
 * (dry_run.h), finds its gas (relay_gas.h), and sends it. A call that the
 * gateway would reject is never sent.
 *
 * A chain batch can need several calls, which are its steps. If it fails, it is
 * queued and tried in every slot, until batch_retry.h decides to record the
 * failure. If the gateway delays it or sets it aside, it is sent again in the
 * order of batch_order.h. Its nonce never changes, so no sequence of attempts
 * executes it twice. */
#ifndef BCAI_BRIDGE_RELAY_RELAY_H
#define BCAI_BRIDGE_RELAY_RELAY_H

#include <stdbool.h>

struct bridge_chain;
struct chain_task;
struct err_text;

enum relay_state {
	RELAY_WAITING,	/* for signatures, for its turn */
	RELAY_CHECKING, /* whether it would work */
	RELAY_SENDING,
	RELAY_DONE, /* the gateway has it */
};

/* The gateway call that a task needs next. */
enum relay_step {
	RELAY_CERTIFICATE,
	RELAY_QUEUE, /* starts the retry period of a failing chain batch */
	RELAY_HELD,  /* completes an item whose delay has passed */
};

void relay_look(struct chain_task *t);
/* Whether the gateway needs no further call for the task. */
bool relay_is_met(const struct chain_task *t);
/* Whether no other chain batch has to be settled first. */
bool relay_has_turn(const struct chain_task *t);
/* Whether the chain rejects this node's transactions, or its fees are too high.
 */
bool relay_problem(const struct bridge_chain *c, struct err_text *text);
void relay_drop(struct chain_task *t);
/* Relay immediately, regardless of the relayer slot. */
void relay_now(struct chain_task *t);
const char *relay_state_name(enum relay_state state);

#endif
