/* Phases, deadlines and metered work of hidden votes. SPEC hidden-votes 4. */
#include "governance/hidden/internal.h"

#include "base/arena.h"

/* The most block time for which one block is granted work. */
#define GRANT_MAX_MS 100U
/* The pause between the blocks of an idle network while there is work. Each
 * block rewrites the trustees' record, so the pause is close to GRANT_MAX_MS.
 */
#define BLOCK_INTERVAL_MS 75U
/* One unit of trustee.work_per_ms in units of governance_work(). */
#define HOST_UNITS 64U

const struct hidden_vote *governance_hidden_vote(const struct governance *g,
						 uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	return e ? e->hidden : NULL;
}

uint64_t hidden_after(const struct governance *g, enum param_global period)
{
	return later(g->advance.time_ms,
		     governance_param_global(&g->params, period));
}

void hidden_report(struct governance *g, const struct entry *e,
		   enum trustee_event what, uint32_t account)
{
	event_add(g, &(struct governance_event){
			     .kind = EVENT_TRUSTEE,
			     .proposal = e->p.number,
			     .account = account,
			     .from = what,
			     .state = e->p.state,
			     .amount = e->hidden->dkg.attempt,
		     });
}

void hidden_schedule_fini(struct hidden_schedule *s)
{
	deadlines_fini(&s->deadlines);
	deadlines_fini(&s->queue);
	deadlines_fini(&s->waiting);
	deadlines_fini(&s->running);
	deadlines_fini(&s->staffed);
}

uint32_t hidden_row_work(const struct hidden_vote *v)
{
	if (v->phase != HIDDEN_OPENING && v->phase != HIDDEN_VERIFYING)
		return 0;
	return v->mix.ballots > 0 ? mixing_row_work(v) : OPENING_WORK;
}

static void set_listed(struct deadlines *list, const struct entry *e,
		       bool is_listed)
{
	if (is_listed)
		deadlines_set(list, e->p.number, e->p.voting_end_ms);
	else
		deadlines_clear(list, e->p.number);
}

void hidden_enlist(struct governance *g, const struct entry *e)
{
	struct hidden_schedule *s = &g->hidden;
	const struct hidden_vote *v = e->hidden;

	deadlines_clear(&s->deadlines, e->p.number);
	if (e->hidden->deadline_ms > 0)
		deadlines_set(&s->deadlines, e->p.number,
			      e->hidden->deadline_ms);
	set_listed(&s->queue, e, hidden_row_work(v) > 0);
	set_listed(&s->waiting, e, v->phase == HIDDEN_QUEUED);
	set_listed(&s->running, e,
		   v->mix.ballots > 0 && v->phase != HIDDEN_QUEUED &&
			   v->phase != HIDDEN_ENDED);
	set_listed(&s->staffed, e, v->count > 0 && v->phase != HIDDEN_ENDED);
}

bool hidden_needs_account(const struct governance *g, uint32_t account)
{
	const struct deadlines *votes = &g->hidden.staffed;

	for (uint32_t i = 0; i < votes->count; i++) {
		const struct hidden_vote *v =
			entry_of(g, votes->heap[i].number)->hidden;

		for (uint32_t k = 0; k < v->count; k++)
			if (v->trustees[k].account == account &&
			    !v->trustees[k].fault)
				return true;
	}
	return false;
}

void hidden_enter(struct governance *g, struct entry *e,
		  enum hidden_phase phase, uint64_t deadline_ms)
{
	e->hidden->phase = phase;
	e->hidden->deadline_ms = deadline_ms;
	hidden_enlist(g, e);
	pending_trustees(g, e);
}

void hidden_expire(struct governance *g, struct entry *e)
{
	deposit_return(g, e);
	end_proposal(g, e, STATE_EXPIRED,
		     proposal_has_key(&e->p) ? REASON_NOT_DECRYPTED
					     : REASON_NO_KEY,
		     g->advance.time_ms);
}

/* A key that is made months ahead could outlive its trustees. */
static void submit(struct governance *g, struct entry *e)
{
	const uint64_t lead_ms =
		governance_param_global(&g->params, PARAM_TRUSTEE_WAIT_MS);
	const struct proposal *p = &e->p;

	e->hidden = mem_alloc(sizeof(*e->hidden));
	hidden_enter(g, e, HIDDEN_WAITING,
		     p->voting_start_ms > later(p->submitted_ms, lead_ms)
			     ? p->voting_start_ms - lead_ms
			     : p->submitted_ms);
}

/* The record stays in the state, so it keeps only what a verifier needs. */
static void end(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;

	for (uint32_t i = 0; i < DKG_TRUSTEES_MAX; i++)
		memset(v->dkg.deals[i].shares, 0,
		       sizeof(v->dkg.deals[i].shares));
	if (!proposal_has_key(&e->p)) {
		memset(v->dkg.commits, 0, sizeof(v->dkg.commits));
		memset(v->dkg.deals, 0, sizeof(v->dkg.deals));
		for (uint32_t i = 0; i < v->count; i++) {
			v->trustees[i].sent = SENT_NOTHING;
			v->trustees[i].confirmation = (struct schnorr_proof){0};
		}
	}
	v->secret = scalar_of(0);
	hidden_enter(g, e, HIDDEN_ENDED, 0);
}

void hidden_note_state(struct governance *g, struct entry *e)
{
	const enum proposal_state state = e->p.state;

	if (!proposal_is_hidden(&e->p))
		return;
	if (state == STATE_SUBMITTED)
		submit(g, e);
	else if (state == STATE_DECRYPTING && e->p.privacy == PRIVACY_SECRET)
		steps_enqueue(g, e);
	else if (state == STATE_DECRYPTING)
		hidden_enter(g, e, HIDDEN_SHARES,
			     hidden_after(g, PARAM_TRUSTEE_WAIT_MS));
	else if (state != STATE_VOTING && e->hidden &&
		 e->hidden->phase != HIDDEN_ENDED)
		end(g, e);
}

bool hidden_extend(struct governance *g, struct entry *e)
{
	const struct hidden_vote *v = e->hidden;

	if (!v || v->deadline_ms == 0 || v->phase == HIDDEN_WAITING)
		return false;
	hidden_enter(g, e, v->phase,
		     later(v->deadline_ms,
			   halt_extension_ms(&g->halt, v->deadline_ms)));
	return true;
}

static void meet_deadline(struct governance *g, struct entry *e)
{
	struct hidden_vote *v = e->hidden;

	if (steps_holder(v)) {
		steps_abandon(g, e);
		return;
	}
	if (v->phase == HIDDEN_WAITING)
		trustees_choose(g, v);
	for (uint32_t i = 0; i < v->count; i++)
		if (hidden_awaited_step(v, &v->trustees[i]))
			trustee_blame(g, e, &v->trustees[i], TRUSTEE_ABSENT);
	if (e->p.state == STATE_DECRYPTING)
		hidden_expire(g, e);
	else
		keygen_begin(g, e);
}

/* A grant for each block would overload the nodes when blocks are frequent. */
void hidden_begin_block(struct governance *g, uint64_t time_ms)
{
	const uint64_t last_ms = g->advance.time_ms;
	const uint64_t gap_ms = time_ms > last_ms ? time_ms - last_ms : 0;

	g->hidden.grant =
		(uint32_t)((gap_ms < GRANT_MAX_MS ? gap_ms : GRANT_MAX_MS) *
			   governance_param_global(&g->params,
						   PARAM_TRUSTEE_WORK));
}

static bool can_start_vote(const struct hidden_schedule *s)
{
	return s->waiting.count > 0 && s->running.count < SECRET_RUNNING_MAX;
}

/* Returns the cost in units of governance_work(). */
static uint32_t serve(struct governance *g, struct entry *e)
{
	struct hidden_schedule *s = &g->hidden;
	struct hidden_vote *v = e->hidden;
	const uint32_t available = s->grant + v->credit;
	const uint32_t work = hidden_row_work(v);
	const bool hashes = mixing_needs_hashing(v);

	if (available < work) {
		v->credit = (uint8_t)available;
		s->grant = 0;
		pending_trustees(g, e);
		return 1;
	}
	if (hashes && !mixing_hash_some(e))
		return work * HOST_UNITS;
	v->credit = 0;
	/* Hashing is not metered, so a block hashes at most one turn. */
	s->grant = hashes ? 0 : available - work;
	if (e->p.privacy == PRIVACY_SECRET)
		mixing_next(g, e);
	else
		opening_next(g, e);
	return work * HOST_UNITS;
}

uint32_t hidden_work_some(struct governance *g)
{
	struct hidden_schedule *s = &g->hidden;
	struct deadline first;

	if (deadlines_first(&s->deadlines, &first) &&
	    first.time_ms <= g->advance.time_ms) {
		meet_deadline(g, entry_of(g, first.number));
		return 1;
	}
	if (can_start_vote(s) && deadlines_first(&s->waiting, &first)) {
		steps_release(g, entry_of(g, first.number));
		return 1;
	}
	if (s->grant == 0 || !deadlines_first(&s->queue, &first))
		return 0;
	return serve(g, entry_of(g, first.number));
}

uint64_t hidden_next_ms(const struct governance *g)
{
	const uint64_t work_ms =
		g->hidden.queue.count > 0 || can_start_vote(&g->hidden)
			? later(g->advance.time_ms, BLOCK_INTERVAL_MS)
			: UINT64_MAX;
	struct deadline first;

	return deadlines_first(&g->hidden.deadlines, &first) &&
			       first.time_ms < work_ms
		       ? first.time_ms
		       : work_ms;
}
