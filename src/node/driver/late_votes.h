/* Votes that come behind their quorum: kept aside, and checked only when they
 * are of use (SPEC consensus 12). Until then consensus knows nothing of them.
 *
 * A vote is kept only as its own voter sent it, in a place of that voter's, and
 * leaves it unchecked only when its view has left the window. */
#ifndef BCAI_NODE_DRIVER_LATE_VOTES_H
#define BCAI_NODE_DRIVER_LATE_VOTES_H

#include "consensus/consensus.h"

struct node;

/* Zeroed, it is empty. */
struct late_votes {
	struct surplus_votes *of[VOTERS_MAX]; /* owned; NULL: none so far */
	uint64_t looked_view;
};

/* For another epoch, or for good. */
void late_votes_clear(struct late_votes *s);

/* A vote that consensus wants, from validator `from`. False: it is to be
 * checked now; one that was kept and that it repeats or contradicts has been.
 */
bool late_votes_keep(struct node *n, uint32_t from, const struct vote *v);

/* A certificate holds: check what the votes in it contradict. */
void late_votes_check_against(struct node *n, const struct certificate *c);
/* Check all of one voter, who asks what its key signed. */
void late_votes_check_voter(struct node *n, uint32_t voter);
/* When views may have passed: check the last vote of who would soon seem to be
 * away. */
void late_votes_look(struct node *n);

#endif
