/* Gets the closed votes that this node lacks, one at a time, each from one
 * peer.
 */
#ifndef BCAI_NODE_SYNC_BALLOT_FETCH_H
#define BCAI_NODE_SYNC_BALLOT_FETCH_H

#include "node/state.h"

struct ballot_fetch;

/* Finds what the store lacks. *out is set also when that cannot be read. */
enum err ballot_fetch_new(struct ballot_fetch **out, struct node *n,
			  struct err_text *text) MUST_USE;
/* Free and null. */
void ballot_fetch_free(struct ballot_fetch **f);

uint32_t ballot_fetch_lacking(const struct ballot_fetch *f);
/* A reader needs this vote. True when it is lacking: it comes next then. */
bool ballot_fetch_want(struct ballot_fetch *f, uint32_t number);
void ballot_fetch_on_piece(struct ballot_fetch *f,
			   const struct public_key *peer, struct bytes piece);

#endif
