/* The steps of a secret vote: taking, sending and abandoning turns. SPEC
 * hidden-votes 4.6. */
#include "governance/hidden/internal.h"

/* A turn's head is sent after its proof is complete, so the turn needs time
 * only for transmission, even if rounds are long. */
#define TURN_BASE_MAX_MS 60000U
#define TURN_PART_MS	 2000U

struct trustee *steps_holder(struct hidden_vote *v)
{
	const struct trustee *t = secret_step_trustee(v, v->mix.step);

	return t ? &v->trustees[t - v->trustees] : NULL;
}

void steps_enqueue(struct governance *g, struct entry *e)
{
	e->hidden->mix.ballots = e->ballots.count;
	parts_begin(e);
	hidden_enter(g, e, HIDDEN_QUEUED, 0);
}

void steps_forget(struct mix *m)
{
	memset(&m->steps[m->step], 0, sizeof(m->steps[0]));
	m->cursor = (struct shuffle_cursor){0};
	m->received = 0;
	m->verified = 0;
}

void steps_release(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;
	struct mix *m = &v->mix;

	steps_forget(m);
	if (m->step == secret_steps(v))
		mixing_begin_opening(g, e);
	else if (hidden_sound_trustees(v) < v->dkg.threshold)
		hidden_expire(g, e);
	else
		hidden_enter(g, e, HIDDEN_TURN,
			     hidden_after(g, PARAM_TRUSTEE_WAIT_MS));
}

void steps_abandon(struct governance *g, struct entry *e)
{
	struct trustee *t = steps_holder(e->hidden);

	hidden_report(g, e, TRUSTEE_EVENT_ABANDONED, t->account);
	if (++t->abandoned == SECRET_ABANDONED_MAX)
		trustee_blame(g, e, t, TRUSTEE_ABSENT);
	steps_release(g, e);
}

static bool is_awaited(const struct hidden_vote *v, const struct trustee *t,
		       const struct payload_trustee *p)
{
	const enum trustee_step awaited = hidden_awaited_step(v, t);

	if (p->round != secret_round(v))
		return false;
	if (awaited != TRUSTEE_ROWS)
		return awaited == p->step;

	const struct bytes head = secret_head(v, v->mix.step);
	struct hash hash;

	if (p->step == TRUSTEE_HEAD)
		return p->data.size != head.size ||
		       memcmp(p->data.data, head.data, head.size) != 0;
	secret_head_hash(&hash, head);
	return (v->mix.received >> p->part & 1) == 0 &&
	       memcmp(p->data.data, hash.b, HASH_BYTES) == 0;
}

enum err steps_check(const struct hidden_vote *v, const struct trustee *t,
		     const struct payload_trustee *p, struct err_text *text)
{
	const uint32_t step = v->mix.step;

	if (!is_awaited(v, t, p))
		return err_set(text, ERR_WRONG_STATE,
			       "proposal %u does not await the step \"%s\" of "
			       "round %u from this trustee",
			       p->proposal, trustee_step_name(p->step),
			       p->round);

	const size_t size =
		p->step == TRUSTEE_HEAD
			? secret_head(v, step).size
			: HASH_BYTES +
				  secret_part_size(
					  v, secret_part_index(step, p->part));

	if (p->data.size != size)
		return err_set(text, ERR_MALFORMED,
			       "the step \"%s\" has %zu bytes; expected %zu",
			       trustee_step_name(p->step), p->data.size, size);
	return ERR_OK;
}

static uint64_t turn_ms(const struct governance *g, const struct hidden_vote *v,
			const struct trustee *t)
{
	const uint64_t round_ms =
		governance_param_global(&g->params, PARAM_TRUSTEE_ROUND_MS);

	return ((round_ms < TURN_BASE_MAX_MS ? round_ms : TURN_BASE_MAX_MS) +
		(uint64_t)secret_parts(v) * TURN_PART_MS) *
	       (1U + t->abandoned);
}

static void take_head(struct governance *g, struct entry *e, struct trustee *t,
		      struct bytes head)
{
	struct hidden_vote *v = e->hidden;
	struct mix *m = &v->mix;

	if (m->steps[m->step].trustee == t->number)
		steps_abandon(g, e);
	if (t->fault)
		return;
	m->steps[m->step].trustee = t->number;
	memcpy(&m->steps[m->step].head, head.data, head.size);
	m->received = 0;
	hidden_enter(g, e, HIDDEN_TURN,
		     later(g->advance.time_ms, turn_ms(g, v, t)));
}

void steps_apply(struct governance *g, struct entry *e, struct trustee *t,
		 const struct payload_trustee *p)
{
	struct mix *m = &e->hidden->mix;

	if (p->step == TRUSTEE_HEAD) {
		take_head(g, e, t, p->data);
		return;
	}
	parts_put(g, e, p->part * TRUSTEE_PART_ROWS,
		  (struct bytes){p->data.data + HASH_BYTES,
				 p->data.size - HASH_BYTES});
	m->received |= UINT64_C(1) << p->part;
	if (m->received == secret_all_parts(e->hidden))
		hidden_enter(g, e, HIDDEN_VERIFYING, 0);
}
