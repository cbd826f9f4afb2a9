/* Gets the closed votes that this node lacks, one at a time, each from one
 * peer.
 */
#ifndef BCAI_NODE_BALLOTS_FETCH_H
#define BCAI_NODE_BALLOTS_FETCH_H

#include "node/state.h"

struct vote_fetch;

/* Finds what the store lacks. *out is set also when that cannot be read. */
enum err vote_fetch_new(struct vote_fetch **out, struct node *n,
			struct err_text *text) MUST_USE;
/* Free and null. */
void vote_fetch_free(struct vote_fetch **f);

uint32_t vote_fetch_lacking(const struct vote_fetch *f);
/* A reader needs this vote. True when it is lacking: it comes next then. */
bool vote_fetch_want(struct vote_fetch *f, uint32_t number);
void vote_fetch_on_piece(struct vote_fetch *f, const struct public_key *peer,
			 struct bytes piece);

#endif
