/* Verification of a hidden vote from its certified records. SPEC proofs 6.7. */
#include "admin/proven/recount_hidden.h"

#include "admin/proven/internal.h"
#include "admin/proven/recount_parts.h"
#include "base/arena.h"
#include "base/hex.h"
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/hidden/hidden.h"

#include <stdlib.h>
#include <string.h>

#define REFUTE(c, ...) err_set((c)->text, ERR_CHECK_FAILED, __VA_ARGS__)

struct check {
	const struct hidden_records *in;
	struct bulletin *bulletin;
	struct hidden_vote trustees;
	struct ballot_record *ballots; /* Owned; in the bulletin's order. */
	uint32_t opened, spoiled, by_proxy;
	struct plaintext *recorded; /* Owned; those of a secret vote. */
	struct anonymous_ballots *anonymous;
	struct election_definition definition;
	struct count_rules rules;
	struct election_progress progress;
	struct err_text *text;
};

static struct bytes own_record(const struct check *c, uint8_t kind)
{
	return record_numbered(c->in->state, kind, c->in->proposal->number);
}

static enum err take_trustees(struct check *c)
{
	const struct bytes record = own_record(c, RECORD_TRUSTEES);
	const struct proposal *p = c->in->proposal;
	struct hidden_vote *v = &c->trustees;
	struct bulletin *b = c->bulletin;

	b->is_secret = p->privacy == PRIVACY_SECRET;
	b->may_be_partial = true;
	if (!record.data || hidden_record_read(v, record) ||
	    v->phase != HIDDEN_ENDED || v->count == 0)
		return REFUTE(c, "the vote record lacks the messages of the "
				 "trustees");
	vote_context_init(&b->vote, &p->id, p->vote_key);
	b->dkg = v->dkg;
	for (uint32_t i = 0; i < v->count; i++) {
		const struct trustee *t = &v->trustees[i];

		if (t->number == 0)
			continue;
		if (t->sent < SENT_CONFIRMATION)
			return REFUTE(c, "trustee %u has not confirmed the key",
				      t->number);
		b->confirmations[t->number - 1] = t->confirmation;
		if (t->sent == SENT_SHARE) {
			b->sharers.trustees[b->sharers.count] = t->number;
			b->shares[b->sharers.count++] = t->share;
		}
	}
	return ERR_OK;
}

/* The snapshot is not in the record, so the power itself is as certified. */
static enum err check_voter(struct check *c, uint32_t voter,
			    const struct ballot_record *r)
{
	if (r->signer != voter && !c->bulletin->is_secret)
		return REFUTE(c, "the ballot of account %u has another signer",
			      voter);
	if (r->choice != CHOICE_HIDDEN && c->bulletin->is_secret)
		return REFUTE(c, "the secret ballot of account %u has a choice",
			      voter);
	return ERR_OK;
}

static enum err take_ballot(struct check *c, uint32_t voter,
			    struct bytes record)
{
	struct bulletin *b = c->bulletin;
	struct ballot_record *r = &c->ballots[b->count];

	if (ballot_record_read(r, record) || r->encrypted.size == 0)
		return REFUTE(c, "account %u has no encrypted ballot", voter);

	const enum err e = check_voter(c, voter, r);

	if (e)
		return e;
	b->ballots[b->count].voter = voter;
	memcpy(&b->ballots[b->count++].encrypted, r->encrypted.data,
	       r->encrypted.size);
	c->opened += r->choice != CHOICE_HIDDEN;
	c->spoiled += r->spoiled;
	c->by_proxy += r->signer != voter;
	return ERR_OK;
}

/* A key contains the account's index, so no account has two ballots. */
static enum err take_ballots(struct check *c)
{
	json_t *closed = c->in->closed;
	const size_t room = json_object_size(closed) + 1;
	enum err e = ERR_OK;

	c->ballots = mem_take(room * sizeof(*c->ballots));
	c->bulletin->ballots = mem_take(room * sizeof(struct bulletin_ballot));
	for (void *at = json_object_iter(closed); at && !e;
	     at = json_object_iter_next(closed, at)) {
		const char *hex = json_object_iter_key(at);
		uint8_t key[1 + 2 * sizeof(uint32_t)];
		struct reader r;

		if (!hex_decode(key, sizeof(key), hex, strlen(hex)) ||
		    key[0] != RECORD_BALLOT)
			continue;
		reader_init(&r, key + 1 + sizeof(uint32_t), sizeof(uint32_t));
		e = take_ballot(
			c, read_u32(&r),
			records_get(closed, (struct bytes){key, sizeof(key)}));
	}
	return e;
}

static bool take_rules(struct check *c)
{
	uint8_t *layout = take_definition(&c->definition, c->in->contents);
	const bool is_valid = layout && !election_check(&c->definition, NULL);

	if (is_valid)
		election_count_rules(&c->rules, &c->definition);
	free(layout);
	return is_valid;
}

static bool is_opening_of(const struct ballot_record *r,
			  const struct opened_ballot *opened)
{
	return r->choice == opened->choice && r->spoiled == opened->spoiled &&
	       r->marks.size == opened->marks.size &&
	       (r->marks.size == 0 ||
		memcmp(r->marks.data, opened->marks.data, r->marks.size) == 0);
}

static enum err check_openings(struct check *c)
{
	const bool is_election = proposal_is_election(c->in->proposal);
	const struct bulletin *b = c->bulletin;
	struct opened_ballot opened;

	if (is_election && !take_rules(c))
		return REFUTE(c, "the election in the vote record is invalid");
	for (uint32_t i = 0; i < b->count; i++) {
		hidden_plaintext_read(&opened, is_election ? &c->rules : NULL,
				      &b->plaintexts[i]);
		if (!is_opening_of(&c->ballots[i], &opened))
			return REFUTE(c,
				      "the recorded choice of account %u "
				      "differs from its decrypted ballot",
				      b->ballots[i].voter);
	}
	return ERR_OK;
}

static enum err read_plaintexts(struct check *c)
{
	const bool is_election = proposal_is_election(c->in->proposal);
	const struct bulletin *b = c->bulletin;
	struct anonymous_ballots *out = c->anonymous;

	if (!b->is_decrypted || memcmp(c->recorded, b->plaintexts,
				       b->count * sizeof(*b->plaintexts)) != 0)
		return REFUTE(c, "the recorded ballots differ from the "
				 "decrypted ballots");
	if (is_election && !take_rules(c))
		return REFUTE(c, "the election in the vote record is invalid");
	out->list = mem_take(b->count * sizeof(*out->list));
	for (; out->count < b->count; out->count++) {
		struct opened_ballot *opened = &out->list[out->count];

		hidden_plaintext_read(opened, is_election ? &c->rules : NULL,
				      &b->plaintexts[out->count]);
		c->spoiled += opened->spoiled;
	}
	c->opened = b->count;
	return ERR_OK;
}

/* SPEC hidden-votes 4.4. */
static bool may_stay_unopened(const struct check *c)
{
	const struct proposal *p = c->in->proposal;
	const struct tally best = tally_at_best(&p->tally);
	struct tally_result result;

	tally_evaluate(&result, &best, &p->rules, &p->total.power);
	return p->state == STATE_CANCELLED || p->state == STATE_EXPIRED ||
	       (c->bulletin->is_secret && p->state == STATE_REJECTED &&
		result.verdict == TALLY_BELOW_QUORUM);
}

static enum err check_completeness(const struct check *c)
{
	if (c->opened > 0 && !c->bulletin->is_decrypted)
		return REFUTE(c, "the ballots were opened with too few key "
				 "shares");
	if (c->opened < c->bulletin->count &&
	    (c->bulletin->is_decrypted || !may_stay_unopened(c)))
		return REFUTE(c, "the vote was decided with unopened ballots");
	if (c->opened != c->trustees.opened ||
	    c->spoiled != c->trustees.spoiled)
		return REFUTE(c, "the certified numbers of opened and spoiled "
				 "ballots do not match the ballots");
	return ERR_OK;
}

static bool has_tie_point(const struct check *c)
{
	return c->bulletin->is_decrypted &&
	       proposal_is_election(c->in->proposal);
}

static enum err check_tie_order(struct check *c)
{
	const struct bytes progress = own_record(c, RECORD_PROGRESS);
	const struct bytes terms = own_record(c, RECORD_COUNT_TERMS);

	if (!progress.data || !terms.data ||
	    progress_record_read(&c->progress, progress))
		return REFUTE(c, "the vote record lacks the election's tie "
				 "point");
	if (!count_terms_read(&c->progress, &c->in->proposal->id, terms))
		return REFUTE(c, "the tie order does not follow from the tie "
				 "point");
	if (memcmp(c->progress.terms.opening_block.b, c->bulletin->tie_point.b,
		   GROUP_BYTES) != 0)
		return REFUTE(c, "the tie point does not follow from the "
				 "vote's key");
	return ERR_OK;
}

static json_t *summary(const struct check *c)
{
	const struct bulletin *b = c->bulletin;
	json_t *o = json_object();

	json_put(o, "trustees", json_count(b->dkg.count));
	json_put(o, "threshold", json_count(b->dkg.threshold));
	json_put(o, "ballot_proofs", json_count(b->count));
	json_put(o, "shares", json_count(b->sharers.count));
	if (b->is_secret) {
		json_put(o, "proxy_ballots", json_count(c->by_proxy));
		json_put(o, "shuffles", json_count(b->shufflers.count));
		json_put(o, "decryptions", json_count(b->decrypters.count));
	}
	json_put(o, "openings", json_count(c->opened));
	json_put(o, "spoiled", json_count(c->spoiled));
	json_put(o, "tie_order", json_boolean(has_tie_point(c)));
	return o;
}

enum err recount_hidden(json_t **out, struct bulletin *bulletin,
			struct anonymous_ballots *anonymous,
			const struct hidden_records *records,
			struct err_text *text)
{
	struct check *c = mem_alloc(sizeof(*c));

	c->in = records;
	c->bulletin = bulletin;
	c->anonymous = anonymous;
	c->text = text;

	enum err e = take_trustees(c);

	if (!e)
		e = take_ballots(c);
	if (!e && bulletin->is_secret)
		e = recount_take_parts(bulletin, &c->recorded, &c->trustees,
				       records->parts,
				       own_record(c, RECORD_PART_HASHES), text);
	if (!e)
		e = bulletin_verify(bulletin, text);
	if (!e && c->recorded)
		e = read_plaintexts(c);
	if (!e)
		e = check_completeness(c);
	if (!e && c->opened > 0 && !bulletin->is_secret)
		e = check_openings(c);
	if (!e && has_tie_point(c))
		e = check_tie_order(c);
	if (!e)
		*out = summary(c);
	free(c->recorded);
	free(c->ballots);
	free(c);
	return e;
}
