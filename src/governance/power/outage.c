/* Extension and postponement of votes and nominations while the validators
 * cannot read the token. SPEC token-power 8. */
#include "governance/internal.h"

#include "governance/offices/offices.h"

/* Probes are due after this fraction of power.outage_ms. */
#define PROBE_DIVISOR 3U
/* A probe that is due has this fraction of power.outage_ms to settle. */
#define GRACE_DIVISOR 6U
/* Votes are extended ahead by this fraction of the outage so far, so that a
 * long outage rewrites them only a few dozen times. */
#define ADVANCE_DIVISOR 8U

static uint64_t outage_ms(const struct governance *g)
{
	return g->params.value[PARAM_POWER_OUTAGE_MS];
}

static uint64_t grace_ms(const struct governance *g)
{
	return outage_ms(g) / GRACE_DIVISOR;
}

/* Open votes, and open periods of nominations or of shortlisting. */
static uint32_t open_periods(const struct governance *g)
{
	return g->power.open_votes + power_count_nominations(g, 0, UINT32_MAX);
}

/* A position in the list of open periods. Zero is its start. */
struct period_cursor {
	uint32_t slot, passed, votes;
};

/* The proposal of the next open period, or NULL. */
static struct entry *next_period(const struct governance *g,
				 struct period_cursor *at)
{
	while (at->slot < OFFICES_MAX) {
		struct entry *e = entry_of(g, g->offices[at->slot++].election);

		if (e && e->p.state == STATE_SUBMITTED)
			return e;
	}
	while (at->votes < g->power.open_votes) {
		struct entry *e = entry_of(g, g->entry_count - at->passed++);

		if (e->p.state == STATE_VOTING) {
			at->votes++;
			return e;
		}
	}
	return NULL;
}

static uint64_t period_start_ms(const struct proposal *p)
{
	return p->state == STATE_VOTING ? p->voting_start_ms : p->submitted_ms;
}

static uint64_t period_end_ms(const struct proposal *p)
{
	return p->state == STATE_VOTING ? p->voting_end_ms : p->voting_start_ms;
}

/* An emergency vote ends early if no further ballots can change it. */
static bool ends_early(const struct proposal *p)
{
	return p->type == TYPE_EMERGENCY && p->state == STATE_VOTING &&
	       !proposal_has_fixed_end(p) && !proposal_is_hidden(p) &&
	       tally_voters(&p->tally) > 0 &&
	       tally_is_settled(&p->tally, &p->rules, &p->total.power);
}

/* Whether an open period lacks a probe from after its end. A period within one
 * grace period needs none, and a late key moves the end of nominations. */
static bool needs_probe(const struct governance *g, const struct proposal *p)
{
	return period_end_ms(p) > g->power.status.alive_ms &&
	       period_end_ms(p) > later(period_start_ms(p), grace_ms(g)) &&
	       !ends_early(p) && !proposal_awaits_key(p);
}

/* The earliest end of such a period, or UINT64_MAX. */
static uint64_t unprobed_end_ms(const struct governance *g)
{
	struct period_cursor at = {0};
	uint64_t end_ms = UINT64_MAX;

	for (const struct entry *e; (e = next_period(g, &at));)
		if (period_end_ms(&e->p) < end_ms && needs_probe(g, &e->p))
			end_ms = period_end_ms(&e->p);
	return end_ms;
}

uint64_t governance_passed_end_ms(const struct governance *g, uint64_t time_ms)
{
	struct period_cursor at = {0};
	uint64_t last_ms = 0;

	for (const struct entry *e; (e = next_period(g, &at));) {
		const uint64_t end_ms = period_end_ms(&e->p);

		if (end_ms > last_ms && end_ms <= time_ms)
			last_ms = end_ms;
	}
	return last_ms;
}

static bool has_open_period(const struct governance *g,
			    const struct proposal *p)
{
	return governance_token(g) &&
	       (p->state == STATE_VOTING || office_takes_nominations(g, p));
}

static uint64_t hold_limit_ms(const struct governance *g)
{
	return later(g->power.status.alive_ms,
		     g->params.value[PARAM_POWER_HOLD_MAX_MS]);
}

/* The time until which a period with that end waits for its probe. */
static uint64_t probe_timeout_ms(const struct governance *g, uint64_t end_ms)
{
	return end_ms < hold_limit_ms(g) ? later(end_ms, grace_ms(g)) : end_ms;
}

uint64_t outage_deadline_ms(const struct governance *g, const struct entry *e,
			    uint64_t due_ms)
{
	return has_open_period(g, &e->p) && needs_probe(g, &e->p)
		       ? probe_timeout_ms(g, due_ms)
		       : due_ms;
}

static uint64_t regular_probe_ms(const struct governance *g)
{
	return later(g->power.status.alive_ms, outage_ms(g) / PROBE_DIVISOR);
}

uint64_t governance_probe_due_ms(const struct governance *g)
{
	if (!governance_token(g) || open_periods(g) == 0)
		return 0;

	const uint64_t last_ms = unprobed_end_ms(g);

	return last_ms < regular_probe_ms(g) ? last_ms : regular_probe_ms(g);
}

bool governance_power_is_out(const struct governance *g, uint64_t now_ms)
{
	return governance_token(g) && open_periods(g) > 0 &&
	       now_ms > later(g->power.status.alive_ms, outage_ms(g));
}

static void outage_note_alive(struct governance *g, uint64_t time_ms)
{
	if (time_ms <= g->power.status.alive_ms)
		return;
	g->power.status.alive_ms = time_ms;
	g->power.status_changed = true;
}

static void extend(struct governance *g, struct entry *e, uint64_t by_ms)
{
	if (e->p.state == STATE_VOTING)
		vote_extend(g, e, by_ms);
	else
		postpone_voting(g, e, later(e->p.voting_start_ms, by_ms));
}

void outage_note_opening(struct governance *g, struct entry *e)
{
	const uint64_t now_ms = g->advance.time_ms;

	if (!has_open_period(g, &e->p))
		return;
	/* Validators send no probes while no period is open. */
	if (open_periods(g) == 1)
		outage_note_alive(g, now_ms);
	if (g->power.status.held_ms > now_ms)
		extend(g, e, g->power.status.held_ms - now_ms);
}

static void extend_periods(struct governance *g, uint64_t by_ms)
{
	struct period_cursor at = {0};

	for (struct entry *e; (e = next_period(g, &at));)
		if (!ends_early(&e->p))
			extend(g, e, by_ms);
}

/* proposals/halt.c extends the periods for a halt. */
static void skip_halt(struct governance *g)
{
	struct power_status *status = &g->power.status;

	outage_note_alive(g, later(status->alive_ms, g->halt.length_ms));
	if (status->held_ms > 0)
		status->held_ms = later(status->held_ms, g->halt.length_ms);
}

/* Extend the open periods by the part of the time from alive_ms to `until_ms`
 * that they have not been credited with. */
static void hold_until(struct governance *g, uint64_t until_ms)
{
	struct power_status *status = &g->power.status;
	const uint64_t since_ms = status->held_ms > status->alive_ms
					  ? status->held_ms
					  : status->alive_ms;
	const uint64_t limit_ms = hold_limit_ms(g);

	if (until_ms > limit_ms)
		until_ms = limit_ms;
	if (until_ms <= since_ms)
		return;
	extend_periods(g, until_ms - since_ms);
	status->held_ms = until_ms;
	g->power.status_changed = true;
}

void outage_note_probe(struct governance *g, uint64_t created_ms)
{
	if (open_periods(g) > 0 &&
	    g->advance.time_ms > later(regular_probe_ms(g), grace_ms(g)))
		hold_until(g, g->advance.time_ms);
	outage_note_alive(g, created_ms);
}

void outage_advance(struct governance *g)
{
	const struct power_status *status = &g->power.status;
	const uint64_t now_ms = g->advance.time_ms;
	const bool has_halted = g->halt.length_ms > 0;

	if (!governance_token(g) || open_periods(g) == 0)
		return;
	/* A halt extends only the votes that had not reached their end. */
	if (has_halted && unprobed_end_ms(g) <= later(g->halt.since_ms, 1))
		hold_until(g, later(g->halt.since_ms, outage_ms(g)));
	if (has_halted)
		skip_halt(g);
	if (now_ms < status->held_ms)
		return;
	/* After a halt, the ends of the votes have yet to move. */
	if (!governance_power_is_out(g, now_ms) &&
	    (has_halted || now_ms < probe_timeout_ms(g, unprobed_end_ms(g))))
		return;

	const uint64_t share_ms = (now_ms - status->alive_ms) / ADVANCE_DIVISOR;

	hold_until(g, later(now_ms,
			    share_ms > outage_ms(g) ? share_ms : outage_ms(g)));
}

/* A council act must not remain in force without its ratification. */
static void cancel(struct governance *g, struct entry *e)
{
	const uint64_t now_ms = g->advance.time_ms;

	deposit_return(g, e);
	if (e->p.ratifies > 0)
		e->p.failure = act_revert(g, e, g->advance.height, now_ms);
	end_proposal(g, e, STATE_CANCELLED, REASON_READING_LOST, now_ms);
}

/* Without a further extension, the holders who were attested before the outage
 * would decide alone. A limit within the time that detects an outage turns this
 * protection off. */
static bool is_hold_spent(const struct governance *g)
{
	return governance_token(g) && g->advance.time_ms >= hold_limit_ms(g) &&
	       g->params.value[PARAM_POWER_HOLD_MAX_MS] > outage_ms(g) &&
	       governance_protocol(g, g->advance.height) >=
		       PROTOCOL_LOST_READINGS &&
	       open_periods(g) > 0;
}

bool outage_cancel_lost(struct governance *g)
{
	const bool is_spent = is_hold_spent(g);
	struct period_cursor at = {0};

	if (!g->power.has_lost_reading && !is_spent)
		return false;
	for (struct entry *e; (e = next_period(g, &at));) {
		if (governance_reading(g, e->p.snapshot_epoch)->is_lost ||
		    (is_spent && needs_probe(g, &e->p))) {
			cancel(g, e);
			return true;
		}
	}
	/* Nominations can still open on the newest reading. */
	g->power.has_lost_reading = governance_newest_reading(g)->is_lost;
	return false;
}

/* Tokens that were sold since an old reading would vote. The wait is limited,
 * because the token's chain can be gone permanently. */
static bool awaits_reading(const struct governance *g)
{
	const struct reading *newest = governance_newest_reading(g);
	const uint64_t now_ms = g->advance.time_ms;

	if (newest && newest->is_lost)
		return true;
	if (!newest || g->accounts.epoch - newest->epoch < 2)
		return false;

	const uint64_t due_ms = governance_epoch_start_ms(g, newest->epoch + 1);
	const uint64_t old_ms = governance_epoch_start_ms(g, newest->epoch + 2);

	return now_ms > later(due_ms, outage_ms(g)) &&
	       now_ms < later(old_ms, g->params.value[PARAM_POWER_HOLD_MAX_MS]);
}

bool outage_postpone(struct governance *g, struct entry *e)
{
	if (!awaits_reading(g))
		return false;
	postpone_voting(g, e, later(g->advance.time_ms, grace_ms(g)));
	return true;
}

/* Deadlines are processed in order, so an earlier one that waits counts too. */
bool outage_delays_opening(const struct governance *g, const struct proposal *p)
{
	return governance_token(g) &&
	       (unprobed_end_ms(g) <= p->voting_start_ms || awaits_reading(g));
}
