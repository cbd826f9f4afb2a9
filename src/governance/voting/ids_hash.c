#include "governance/voting/ids_hash.h"

#include "governance/internal.h"

static bool is_same(const struct ids_hash_cache *last,
		    const struct payload_vote *v)
{
	if (last->count != v->count ||
	    !hash_equal(&last->ids_hash, &v->ids_hash))
		return false;
	for (uint32_t i = 0; i < v->count; i++) {
		if (last->number[i] != v->ballots[i].proposal)
			return false;
	}
	return true;
}

enum err ids_hash_check(const struct governance *g,
			const struct payload_vote *v, struct err_text *text)
{
	struct hash ids[LIMIT_TX_BALLOTS], hash;

	assert(v->count > 0 && v->count <= LIMIT_TX_BALLOTS);
	if (is_same(&g->last_paper, v))
		return ERR_OK;
	for (uint32_t i = 0; i < v->count; i++) {
		const struct entry *e = entry_of(g, v->ballots[i].proposal);

		if (!e)
			return err_set(text, ERR_UNKNOWN_PROPOSAL,
				       "proposal %u", v->ballots[i].proposal);
		ids[i] = e->p.id;
	}
	proposal_ids_hash(&hash, ids, v->count);
	if (hash_equal(&hash, &v->ids_hash))
		return ERR_OK;
	return err_set(text, ERR_OTHER_PROPOSAL,
		       "the ids of the proposals do not match the hash in the "
		       "transaction");
}

void ids_hash_cache_remember(struct ids_hash_cache *last,
			     const struct payload_vote *v)
{
	if (!v->has_ids_hash)
		return;
	last->count = v->count;
	last->ids_hash = v->ids_hash;
	for (uint32_t i = 0; i < v->count; i++)
		last->number[i] = v->ballots[i].proposal;
}
