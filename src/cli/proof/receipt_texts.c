#include "cli/proof/receipt_texts.h"

#include "cli/signing/verified_proposal.h"
#include "governance/proposals/proposal.h"

static bool names_id(const struct payload_vote *vote, const struct hash *id)
{
	for (uint32_t i = 0; i < vote->count; i++)
		if (!vote->ballots[i].has_id ||
		    hash_equal(&vote->ballots[i].id, id))
			return true;
	return false;
}

/* The page has a text for each ballot, or for each proposal in the order of its
 * first ballot. With fewer texts, the hash can neither prove nor refute them.
 */
static bool fits_hash(const struct payload_vote *vote, const struct hash *ids,
		      size_t count)
{
	struct hash signed_ids[LIMIT_TX_BALLOTS];
	struct hash hash;
	size_t used = 0;

	for (uint32_t i = 0; i < vote->count; i++) {
		uint32_t first = count == vote->count ? i : 0;

		while (vote->ballots[first].proposal !=
		       vote->ballots[i].proposal)
			first++;
		if (first == i && used == count)
			return true;
		signed_ids[i] = first == i ? ids[used++] : signed_ids[first];
	}
	proposal_ids_hash(&hash, signed_ids, vote->count);
	return used == count && hash_equal(&hash, &vote->ids_hash);
}

enum err receipt_texts_check(json_t *proposals, const struct payload_vote *vote,
			     const struct hash *genesis, struct err_text *text)
{
	const size_t count = json_array_size(proposals);
	struct hash ids[LIMIT_TX_BALLOTS];
	bool fits = count <= vote->count;

	for (size_t i = 0; fits && i < count; i++)
		fits = verified_proposal_id(&ids[i],
					    json_array_get(proposals, i),
					    genesis) &&
		       names_id(vote, &ids[i]);
	if (fits && (!vote->has_ids_hash || fits_hash(vote, ids, count)))
		return ERR_OK;
	return err_set(text, ERR_CHECK_FAILED,
		       "the title, text or actions in the page are not those "
		       "that the voter signed");
}
