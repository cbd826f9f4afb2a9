#include "ledger/vote_cut.h"

#include "base/assert.h"
#include "governance/records/records.h"
#include "ledger/leaves.h"

/* The first bit in which keys of the two kinds differ. */
#define KIND_BIT 7u
_Static_assert(RECORD_BALLOT % 2 == 0 && RECORD_CARRIED == RECORD_BALLOT + 1,
	       "the two kinds differ in their last bit");

static bool cut(struct statetree *tree, enum governance_record kind,
		uint32_t number)
{
	struct governance_key key;

	governance_key_vote(&key, kind, number);
	return statetree_cut(tree, (struct bytes){key.data, key.size});
}

bool vote_cut_some(struct vote_cut *c, struct hash *root,
		   struct statetree *tree, uint32_t number, uint32_t *budget,
		   struct vote_witness witness)
{
	if (c->step == VOTE_CUT_IDLE) {
		bool has_ballots = cut(tree, RECORD_BALLOT, number);

		assert(has_ballots);
		c->step = VOTE_CUT_BALLOTS;
	}
	if (!statetree_give_some(tree, root, budget,
				 c->step == VOTE_CUT_BALLOTS ? witness.tell
							     : NULL,
				 witness.context))
		return false;
	if (c->step == VOTE_CUT_CARRIED) {
		hash_node(root, KIND_BIT, &c->ballots, root);
	} else if (cut(tree, RECORD_CARRIED, number)) {
		c->ballots = *root;
		c->step = VOTE_CUT_CARRIED;
		return false;
	}
	*c = (struct vote_cut){.step = VOTE_CUT_IDLE};
	return true;
}
