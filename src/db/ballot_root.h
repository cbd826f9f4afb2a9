/* Are these the records of a closed vote? They come in the order of their keys,
 * from anybody; only the last one tells. No I/O; four bytes a ballot. */
#ifndef BCAI_NODE_BALLOTS_GATHER_H
#define BCAI_NODE_BALLOTS_GATHER_H

#include "db/ballot_index.h"
#include "governance/voting/closed.h"
#include "ledger/treestream.h"

enum gather_state { GATHER_MORE, GATHER_WHOLE, GATHER_WRONG };

struct gather {
	enum gather_state state;
	struct vote_place next; /* behind the last record */
	struct closed_vote vote;
	uint32_t taken;
	uint32_t *accounts; /* Owned; by position. */
	struct treestream tree;
};

struct gather *gather_new(uint32_t number, const struct closed_vote *vote);
/* Free and null. */
void gather_free(struct gather **g);
/* Its context is the gather; false when that is GATHER_WRONG. */
vote_visit gather_add;
/* The indexes of a whole one, which must outlive `out`. */
void gather_shelve(const struct gather *g, struct shelving *out);

#endif
