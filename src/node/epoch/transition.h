/* The transition from one consensus epoch to the next. */
#ifndef BCAI_NODE_EPOCH_TRANSITION_H
#define BCAI_NODE_EPOCH_TRANSITION_H

#include "consensus/consensus.h"

struct commit_item;
struct epoch_seal;
struct node;

struct transition_state {
	/* The finalization that ended the previous epoch; owned; NULL: only the
	 * store has it. */
	uint8_t *end;
	size_t end_size;
	/* When the end of an epoch was last sent to each validator (monotonic).
	 * All other peers share the last entry. */
	uint64_t told_ms[VOTERS_MAX + 1];
};

void transition_write_seal(struct commit_item *item,
			   const struct epoch_seal *s);
/* Build the end-of-epoch proof for `item`, the last block of its epoch, from a
 * certificate for that block or a descendant. */
void transition_seal(const struct node *n, struct commit_item *item,
		     const struct certificate *c);
/* Call when the last block of an epoch is applied. Broadcasts its finalization
 * to the validators of that epoch. */
void transition_is_due(struct node *n, const struct commit_item *item);
/* Send the proof that `epoch` has ended to a validator that still sends
 * messages for it. Do not call this in response to such a proof: two nodes
 * would respond to each other forever. */
void transition_tell(struct node *n, const struct public_key *peer,
		     uint32_t epoch);
/* Perform a due transition. Call in a separate event-loop iteration, when no
 * pointers into the consensus instance are in use. */
void transition_if_due(struct node *n);
void transition_fini(struct node *n);

#endif
