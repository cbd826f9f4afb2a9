/* The metered work of a secret vote: verification of its turns, and combination
 * of its plaintexts. SPEC hidden-votes 4.6. */
#include "governance/hidden/internal.h"

#include "governance/hidden/ballot.h"
#include "governance/voting/marked.h"

#include <stdlib.h>

/* In units of trustee.work_per_ms. These numbers are part of the protocol. */
#define SHUFFLE_ROW_WORK    18U
#define DECRYPTION_ROW_WORK 7U
#define FACTOR_WORK	    2U
/* A slice of hashing takes about as long as a shuffle's row. */
#define HASHING_STEPS 1024U

/* The power of a member. */
static struct power one_vote(void)
{
	return (struct power){1, power_quadratic(1), 0};
}

uint32_t mixing_row_work(const struct hidden_vote *v)
{
	if (v->phase == HIDDEN_OPENING)
		return FACTOR_WORK * v->dkg.threshold;
	return secret_is_shuffle(v, v->mix.step) ? SHUFFLE_ROW_WORK
						 : DECRYPTION_ROW_WORK;
}

/* ---- Verification ---- */

static void prepare(struct entry *e)
{
	const struct hidden_vote *v = e->hidden;
	struct verifier *x = &e->parts->verifier;

	if (x->input)
		return;
	x->input = parts_input(e);
	x->share_key =
		dkg_public_key(&v->dkg, v->mix.steps[v->mix.step].trustee);
	vote_context_init(&x->vote, &e->p.id, e->p.vote_key);
}

static struct shuffle shuffle_of(const struct entry *e)
{
	const struct mix *m = &e->hidden->mix;
	const struct verifier *x = &e->parts->verifier;

	return (struct shuffle){&x->vote, m->ballots, x->input,
				&m->steps[m->step].head.shuffle,
				e->parts->rows[m->step]};
}

bool mixing_needs_hashing(const struct hidden_vote *v)
{
	return v->phase == HIDDEN_VERIFYING && v->mix.verified == 0 &&
	       secret_is_shuffle(v, v->mix.step);
}

bool mixing_hash_some(struct entry *e)
{
	prepare(e);

	const struct shuffle s = shuffle_of(e);

	return shuffle_hash_some(&e->parts->verifier.hashing,
				 &e->hidden->mix.cursor, &s, HASHING_STEPS);
}

static bool is_next_row_valid(struct entry *e)
{
	struct mix *m = &e->hidden->mix;
	const struct verifier *x = &e->parts->verifier;
	const struct decryption_row *rows = e->parts->rows[m->step];

	if (secret_is_shuffle(e->hidden, m->step)) {
		const struct shuffle s = shuffle_of(e);

		return shuffle_verify_row(&m->cursor, &s);
	}
	return (m->verified > 0 ||
		decryption_verify(&m->steps[m->step].head.decryption, &x->vote,
				  x->share_key, decryption_tie_base())) &&
	       decryption_verify(&rows[m->verified], &x->vote, x->share_key,
				 x->input[m->verified].a);
}

static void verify_next(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;
	struct trustee *t = steps_holder(v);
	struct mix *m = &v->mix;

	prepare(e);

	const bool is_valid = is_next_row_valid(e);

	if (is_valid && ++m->verified < m->ballots)
		return;
	free(e->parts->verifier.input);
	e->parts->verifier = (struct verifier){0};
	if (is_valid)
		hidden_report(g, e,
			      secret_is_shuffle(v, m->step++)
				      ? TRUSTEE_EVENT_SHUFFLED
				      : TRUSTEE_EVENT_DECRYPTED,
			      t->account);
	else
		trustee_blame(g, e, t, TRUSTEE_BARRED);
	steps_release(g, e);
}

/* ---- Plaintexts ---- */

void mixing_find_weights(struct entry *e)
{
	const struct hidden_vote *v = e->hidden;
	uint8_t numbers[DKG_THRESHOLD_MAX] = {0};

	for (uint32_t i = 0; i < v->dkg.threshold; i++)
		numbers[i] = v->mix.steps[v->dkg.threshold + i].trustee;
	dkg_weights(e->parts->weights, numbers, v->dkg.threshold);
}

void mixing_begin_opening(struct governance *g, struct entry *e)
{
	const struct hidden_vote *v = e->hidden;
	const uint32_t threshold = v->dkg.threshold;
	struct group_point factors[DKG_THRESHOLD_MAX] = {0};

	mixing_find_weights(e);
	for (uint32_t i = 0; i < threshold; i++)
		factors[i] = v->mix.steps[threshold + i].head.decryption.factor;
	opening_begin(
		g, e,
		decryption_combine(factors, e->parts->weights, threshold));
}

static struct plaintext combine(const struct entry *e, uint32_t row)
{
	const uint32_t threshold = e->hidden->dkg.threshold;
	const struct shuffle_row *shuffled = e->parts->rows[threshold - 1];
	struct group_point factors[DKG_THRESHOLD_MAX] = {0};

	for (uint32_t i = 0; i < threshold; i++) {
		const struct decryption_row *rows =
			e->parts->rows[threshold + i];

		factors[i] = rows[row].factor;
	}
	return plaintext_extract(decryption_message(
		shuffled[row].output.b, factors, e->parts->weights, threshold));
}

bool mixing_tally(struct entry *e, const struct plaintext *plaintext)
{
	const struct power power = one_vote();
	struct opened_ballot opened;

	hidden_plaintext_read(&opened, e->count_rules, plaintext);
	tally_add(&e->parts->tally, opened.choice, &power);
	return opened.spoiled;
}

static void open_next(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;
	const struct plaintext plaintext = combine(e, v->opened);

	parts_put(g, e, v->opened++,
		  (struct bytes){plaintext.b, sizeof(plaintext.b)});
	v->spoiled += mixing_tally(e, &plaintext);
	if (!secret_is_decrypted(v))
		return;
	e->p.tally = e->parts->tally;
	decide_vote(g, e, g->advance.time_ms);
}

void mixing_next(struct governance *g, struct entry *e)
{
	pending_trustees(g, e);
	if (e->hidden->phase == HIDDEN_VERIFYING)
		verify_next(g, e);
	else
		open_next(g, e);
}

bool mixing_marked_ballot(const struct governance *g, struct marked_ballot *out,
			  uint32_t number, uint32_t row)
{
	const struct entry *e = entry_of(g, number);
	struct opened_ballot opened;

	hidden_plaintext_read(&opened, e->count_rules,
			      governance_plaintext(g, number, row));
	if (opened.marks.size == 0 ||
	    marks_decode(&out->marks, opened.marks, NULL))
		return false;
	out->account = NO_ACCOUNT;
	out->power = one_vote();
	out->weight = marked_weight(&e->p, &out->power);
	return true;
}
