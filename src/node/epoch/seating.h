/* The rule that a validator set begins only when a quorum of it reach each
 * other. SPEC governance 16.12.
 *
 * A set without such a quorum would halt the network. An elected node therefore
 * withholds its declaration, so that the ledger creates no such set and other
 * changes proceed. Validators check again before they sign a set's rotations or
 * announce it, because a removal needs no declaration, a link can close later,
 * and a declaration can be manual or false.
 *
 * No check is a ledger rule, so all apply to every protocol version. */
#ifndef BCAI_NODE_EPOCH_SEATING_H
#define BCAI_NODE_EPOCH_SEATING_H

#include <stdbool.h>
#include <stdint.h>

struct node;
struct validator_set;

struct seating {
	/* Monotonic time since which the links suffice, provided that some
	 * other elected nodes stay away; 0 if they do not suffice. */
	uint64_t sufficient_ms;
	/* Time since which this node has been free to sign the rotations to the
	 * next set; 0 if it is not. */
	uint64_t may_sign_ms;
};

/* Get the plan as a validator set. */
void seating_plan(struct validator_set *out, const struct node *n);
/* The number of the set's nodes that are not in the current set. */
uint32_t seating_newcomers(const struct node *n,
			   const struct validator_set *set);
/* Whether the nodes that this node reaches contain a linked quorum of the set.
 */
bool seating_is_linked(const struct node *n, const struct validator_set *set);
/* Whether missing links forbid this node to sign the rotations to the next set,
 * and to announce it. False without a next set, and on an observer, which may
 * have no link reports. */
bool seating_must_wait(const struct node *n);
/* Whether the next set has an unsigned rotation, and its signers have not had
 * the time to sign since the links permit that. */
bool seating_awaits_signatures(struct node *n);
void seating_on_second(struct node *n);
/* Whether the links permit a declaration. Call it every second. */
bool seating_may_declare(struct node *n);

#endif
