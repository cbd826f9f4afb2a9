/* A buffer for consensus votes that arrive after their quorum is complete (SPEC
 * consensus 12).
 *
 * Such a vote is verified and passed to consensus only when it becomes useful.
 * It is buffered only if its signer sent it directly, and in that signer's own
 * slots. It is dropped unverified only when its view has left the window. */
#ifndef BCAI_NODE_DRIVER_LATE_VOTES_H
#define BCAI_NODE_DRIVER_LATE_VOTES_H

#include "consensus/consensus.h"

struct node;

/* A zeroed struct is empty. */
struct late_votes {
	struct surplus_votes *of[VOTERS_MAX]; /* owned; NULL: no votes yet */
	uint64_t looked_view;
};

/* Drop all votes, at an epoch transition or at shutdown. */
void late_votes_clear(struct late_votes *s);

/* Try to buffer a vote that consensus wants and that validator `from` sent.
 * Returns false if the caller must verify it now. In that case a different
 * buffered vote for the same slot has already been verified. */
bool late_votes_keep(struct node *n, uint32_t from, const struct vote *v);

/* Verify the buffered votes that conflict with a valid certificate. */
void late_votes_check_against(struct node *n, const struct certificate *c);
/* Verify all buffered votes of a validator that requests its signing
 * history. */
void late_votes_check_voter(struct node *n, uint32_t voter);
/* Call when the view may have advanced. Verifies the newest vote of each
 * validator that would otherwise soon count as inactive. */
void late_votes_look(struct node *n);

#endif
