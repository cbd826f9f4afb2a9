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
	/* Monotonic, when each was told that one is over, and all others. */
	uint64_t told_ms[VOTERS_MAX + 1];
};

void transition_write_seal(struct commit_item *item,
			   const struct epoch_seal *s);
/* The item ends its epoch, and this covers it. */
void transition_seal(const struct node *n, struct commit_item *item,
		     const struct certificate *c);
/* It is applied, and ends its epoch: say so to all who validated there. */
void transition_is_due(struct node *n, const struct commit_item *item);
/* To one who validated in an epoch that is over, and still speaks in it: its
 * end. Not to who says just that, or two would never stop. */
void transition_tell(struct node *n, const struct public_key *peer,
		     uint32_t epoch);
/* In a turn of the loop of its own: nothing may point into consensus. */
void transition_if_due(struct node *n);
void transition_fini(struct node *n);

#endif
