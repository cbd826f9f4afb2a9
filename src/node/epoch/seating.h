/* The rule that a node joins the validator set only when a quorum of its new
 * set reach each other. SPEC governance 16.12.
 *
 * A set without such a quorum would halt the network. An elected node therefore
 * withholds its declaration, so that the ledger creates no such set and other
 * changes proceed. A leader checks again before it announces a set, because a
 * link can close later, and a declaration can be manual or false.
 *
 * Neither check is a ledger rule, so both apply to every protocol version. */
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
};

/* Get the plan as a validator set. */
void seating_plan(struct validator_set *out, const struct node *n);
/* The number of the set's nodes that are not in the current set. */
uint32_t seating_newcomers(const struct node *n,
			   const struct validator_set *set);
/* Whether the nodes that this node reaches contain a linked quorum of the set.
 */
bool seating_is_linked(const struct node *n, const struct validator_set *set);
/* Whether missing links forbid this node to announce the next set. False on an
 * observer, which may have no link reports. */
bool seating_must_wait(const struct node *n, const struct validator_set *next);
/* Whether the links permit a declaration. Call it every second. */
bool seating_may_declare(struct node *n);

#endif
