/* Confirmation of an excerpt by validators. No Merkle root covers events, or
 * the proposal number in a result. Validators with more weight than may be
 * faulty include a correct validator, so data that they all have stored is
 * correct. SPEC archive 4. */
#include "node/archive/internal.h"

#include "base/clock.h"

#include <string.h>

void witnesses_begin(struct archive *a, struct witnesses *w,
		     const struct block_range *x,
		     const struct public_key *source)
{
	memset(w, 0, sizeof(*w));
	w->voters = a->node->voters;
	w->question.topic = ARCHIVE_WITNESS;
	w->question.height = x->first;
	w->question.count = (uint8_t)(x->last + 1 - x->first);
	w->digest = x->witness;
	w->began_ms = clock_mono_ms();
	for (uint32_t i = 0; i < w->voters.count; i++) {
		const struct voter *v = &w->voters.voters[i];

		if (public_key_equal(&v->key, source)) {
			w->alike = v->weight;
		} else if (sources_holds(a, &v->key, x->first, x->last)) {
			voter_set_add(&w->asked, i);
			w->open += v->weight;
		}
	}
}

static bool is_awaited(const struct witnesses *w, uint32_t voter)
{
	return voter_set_has(&w->asked, voter) &&
	       !voter_set_has(&w->answered, voter);
}

void witnesses_take(struct witnesses *w, const struct public_key *peer,
		    const struct archive_message *m)
{
	const int voter = electorate_find(&w->voters, peer);
	uint64_t weight;

	if (voter < 0 || !is_awaited(w, (uint32_t)voter) ||
	    m->status == ARCHIVE_LATER ||
	    !archive_question_equal(&m->question, &w->question))
		return;
	weight = w->voters.voters[voter].weight;
	voter_set_add(&w->answered, (uint32_t)voter);
	w->open -= weight;
	if (m->piece.size != HASH_BYTES)
		return;
	if (memcmp(m->piece.data, w->digest.b, HASH_BYTES) == 0)
		w->alike += weight;
	else
		w->unlike += weight;
}

enum err witnesses_look(struct archive *a, struct witnesses *w)
{
	const uint64_t faulty = electorate_faulty(&w->voters);
	const uint64_t now = clock_mono_ms();
	const bool may_decide =
		w->alike + w->open > faulty || w->unlike + w->open > faulty;
	const bool may_outweigh = w->open > 0 && w->unlike + w->open > w->alike;

	if (w->unlike > faulty)
		return ERR_CHECK_FAILED;
	if (w->alike > faulty)
		return ERR_OK;
	if ((!may_decide && !may_outweigh) ||
	    now >= w->began_ms + (may_decide ? SILENCE_MS : OPINIONS_MS))
		return ERR_NOT_FOUND;
	if (now < w->asked_ms + ASK_AGAIN_MS)
		return ERR_BUSY;
	w->asked_ms = now;
	for (uint32_t i = 0; i < w->voters.count; i++)
		if (is_awaited(w, i))
			transfer_send(a, &w->voters.voters[i].key, &w->question,
				      0);
	return ERR_BUSY;
}
