/* The fetcher for ballots of closed votes that this node lacks. It fetches one
 * vote at a time, each from a single peer. */
#ifndef BCAI_NODE_SYNC_BALLOT_FETCH_H
#define BCAI_NODE_SYNC_BALLOT_FETCH_H

#include "node/state.h"

struct ballot_fetch;

/* Create the fetcher and find the missing votes. *out is set even on error. */
enum err ballot_fetch_new(struct ballot_fetch **out, struct node *n,
			  struct err_text *text) MUST_USE;
/* Free the fetcher and set *f to NULL. */
void ballot_fetch_free(struct ballot_fetch **f);

uint32_t ballot_fetch_lacking(const struct ballot_fetch *f);
/* Returns true if the ballots of this vote are missing, and fetches them
 * next. */
bool ballot_fetch_want(struct ballot_fetch *f, uint32_t number);
void ballot_fetch_on_piece(struct ballot_fetch *f,
			   const struct public_key *peer, struct bytes piece);

#endif
