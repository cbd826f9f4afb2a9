/* Relaying of certificates to the gateway, in this validator's relayer slot. */
#ifndef BCAI_BRIDGE_RELAY_H
#define BCAI_BRIDGE_RELAY_H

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
