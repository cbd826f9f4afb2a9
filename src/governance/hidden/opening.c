/* The shares of a sealed vote, and the opening of its ballots. SPEC
 * hidden-votes 4.5. */
#include "governance/hidden/internal.h"

#include "base/arena.h"
#include "crypto/decryption.h"
#include "governance/elections/counter.h"
#include "governance/hidden/ballot.h"
#include "governance/voting/cast.h"
#include "governance/voting/mark_store.h"

const struct hidden_ballot *governance_hidden_ballot(const struct governance *g,
						     uint32_t number,
						     uint32_t position)
{
	const struct entry *e = entry_of(g, number);

	return e && e->ballots.hidden && position < e->ballots.count
		       ? &e->ballots.hidden[position]
		       : NULL;
}

void opening_keep(struct entry *e, const struct governance_ballot *held,
		  struct bytes field, uint32_t signer, const struct power *own,
		  bool is_first)
{
	struct ballots *all = &e->ballots;
	const size_t position = (size_t)(held - all->list);
	const size_t size = sizeof(*all->hidden);
	struct hidden_field cast;
	const bool is_checked = hidden_field_read(&cast, field);

	assert(is_checked);
	if (is_first)
		all->hidden = mem_grow(all->hidden, position * size,
				       (position + 1) * size);
	all->hidden[position] = (struct hidden_ballot){
		.encrypted = cast.encrypted,
		.tokens = own->tokens,
		.reputation = own->reputation,
		.signer = signer,
	};
}

void opening_begin(struct governance *g, struct entry *e,
		   struct group_point tie)
{
	if (proposal_is_election(&e->p)) {
		struct hash source;

		memcpy(source.b, tie.b, sizeof(source.b));
		counter_draw_ties(g, e, &source);
	}
	hidden_enter(g, e, HIDDEN_OPENING, 0);
	hidden_report(g, e, TRUSTEE_EVENT_OPENING, e->p.proposer);
}

void opening_apply_share(struct governance *g, struct entry *e,
			 struct trustee *t, struct bytes data)
{
	struct hidden_vote *v = e->hidden;
	struct group_scalar share;

	memcpy(share.b, data.data, sizeof(share.b));
	if (!dkg_share_is_valid(&v->dkg, t->number, share)) {
		trustee_blame(g, e, t, TRUSTEE_BARRED);
		if (hidden_sound_trustees(v) < v->dkg.threshold)
			hidden_expire(g, e);
		return;
	}
	t->share = share;
	t->sent = SENT_SHARE;
	if (hidden_secret_key(&v->secret, v))
		opening_begin(g, e, decryption_tie_point(v->secret));
	else
		hidden_enter(g, e, HIDDEN_SHARES,
			     hidden_after(g, PARAM_TRUSTEE_WAIT_MS));
}

void opening_next(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;
	const uint32_t position = v->opened++;
	struct governance_ballot *held = &e->ballots.list[position];
	struct hidden_ballot *b = &e->ballots.hidden[position];
	const struct power own = {b->tokens, power_quadratic(b->tokens),
				  b->reputation};
	const struct plaintext plaintext =
		ballot_open(&b->encrypted.ciphertext, v->secret);
	struct opened_ballot opened;

	hidden_plaintext_read(&opened, e->count_rules, &plaintext);
	b->spoiled = opened.spoiled;
	v->spoiled += opened.spoiled;
	cast_move(e, held, opened.choice, &own);
	mark_store_set(&e->ballots.marks, position, opened.marks, &own);
	pending_ballot(g, e, held, &own, (struct bytes){NULL, 0});
	pending_proposal(g, e);
	pending_trustees(g, e);
	if (v->opened == e->ballots.count)
		decide_vote(g, e, g->advance.time_ms);
}
