#include "governance/internal.h"
#include "governance/proposals/early_end.h"

#include "base/arena.h"
#include "governance/detectors/detect_payload.h"
#include "governance/voting/marked.h"

#include <stdlib.h>
#include <string.h>

void watchers_fini(struct watchers *w)
{
	free(w->ended);
	free(w->alerts);
}

static uint32_t limit_in(const struct governance_params *params,
			 enum param_global which)
{
	return (uint32_t)governance_param_global(params, which);
}

static uint32_t limit(const struct governance *g, enum param_global which)
{
	return limit_in(&g->params, which);
}

static void limits_from_params(struct detect_limits *out,
			       const struct governance_params *params)
{
	out->history_min = limit_in(params, PARAM_DETECT_HISTORY_MIN);
	out->surge_share_bp = limit_in(params, PARAM_DETECT_SURGE_SHARE);
	out->surge_times = limit_in(params, PARAM_DETECT_SURGE_TIMES);
	out->surge_window = limit_in(params, PARAM_DETECT_SURGE_WINDOW);
	out->dormant_accounts = limit_in(params, PARAM_DETECT_DORMANT_ACCOUNTS);
	out->dormant_share_bp = limit_in(params, PARAM_DETECT_DORMANT_SHARE);
	out->swing_accounts = limit_in(params, PARAM_DETECT_SWING_ACCOUNTS);
	out->snipe_accounts = limit_in(params, PARAM_DETECT_SNIPE_ACCOUNTS);
	out->sybil_accounts = limit_in(params, PARAM_DETECT_SYBIL_ACCOUNTS);
	out->sybil_share_bp = limit_in(params, PARAM_DETECT_SYBIL_SHARE);
}

/* One of the votes that had just ended at the opening; 0 is the latest. */
static struct entry *history_at(const struct governance *g,
				const struct watch *w, uint32_t i)
{
	return entry_of(g, g->watchers.ended[w->ended - 1 - i]);
}

static void history_hold(struct governance *g, const struct watch *w)
{
	for (uint32_t i = 0; i < w->history; i++)
		history_at(g, w, i)->watching.readers++;
}

static void history_release(struct governance *g, const struct watch *w)
{
	for (uint32_t i = 0; i < w->history; i++) {
		struct entry *past = history_at(g, w, i);

		if (--past->watching.readers == 0)
			closing_note(g, past->p.number);
	}
}

/* WATCH_PAST rather than detect.history, which a vote may raise that far. */
bool watch_reaches(const struct governance *g, const struct entry *e)
{
	const struct watching *w = &e->watching;

	return w->readers > 0 ||
	       (w->ended > 0 &&
		g->watchers.ended_count - w->ended < WATCH_PAST);
}

/* Holders are loaded after the detector records, whose weights come from them.
 */
static void reweigh(const struct governance *g, const struct entry *e)
{
	struct watch *w = e->watching.watch;
	struct watch_list *const lists[] = {&w->fresh, &w->woken_list};
	struct power power;

	for (size_t k = 0; k < sizeof(lists) / sizeof(*lists); k++)
		for (uint8_t i = 0; i < lists[k]->count; i++)
			watch_power(g, e, lists[k]->account[i], &power,
				    &lists[k]->weight[i]);
	for (uint8_t i = 0; i < w->mover_count; i++)
		watch_power(g, e, w->mover[i].account, &w->mover[i].power,
			    &w->mover[i].weight);
}

void watchers_resume(struct governance *g)
{
	g->watchers.alerts_flushed = g->watchers.alert_count;
	for (uint32_t i = 0; i < g->entry_count; i++) {
		const struct entry *e = &g->entries[i];

		if (!e->watching.watch)
			continue;
		history_hold(g, e->watching.watch);
		if (governance_token(g))
			reweigh(g, e);
	}
}

void watch_open(struct governance *g, struct entry *e)
{
	struct watch *w = mem_alloc(sizeof(*w));

	w->ended = g->watchers.ended_count;
	w->history = (uint8_t)limit(g, PARAM_DETECT_HISTORY);
	if (w->history > w->ended)
		w->history = (uint8_t)w->ended;
	e->watching.watch = w;
	history_hold(g, w);
	pending_watch(g, e);
}

/* Did it vote in one of the votes that had just ended at the opening? The
 * latest first: who votes regularly is found at once. */
static bool has_history(const struct governance *g, const struct watch *w,
			uint32_t account)
{
	for (uint32_t i = 0; i < w->history; i++) {
		const struct entry *past = history_at(g, w, i);

		if (past->closed
			    ? voters_has(&past->closed->voters, account)
			    : ballots_find(&past->ballots, account) != NULL)
			return true;
	}
	return false;
}

/* Did it vote in one that had ended before the opening, however long ago? */
static bool voted_before(const struct governance *g, const struct watch *w,
			 uint32_t account)
{
	const struct entry *first =
		entry_of(g, g->accounts.list[account].first_vote);

	return first && first->watching.ended > 0 &&
	       first->watching.ended <= w->ended;
}

/* The next of them that is not among the others; the count at the end. */
static uint32_t next_only(const struct trusted *t, const struct trusted *others,
			  uint32_t at)
{
	for (; at < t->count; at++) {
		uint32_t i = 0;

		while (i < others->count &&
		       others->account[i] != t->account[at])
			i++;
		if (i == others->count)
			break;
	}
	return at;
}

void watch_delegations(struct governance *g, uint32_t account,
		       const struct trusted *before)
{
	const struct funnel_limits limits = {
		.delegations = limit(g, PARAM_DETECT_FUNNEL_DELEGATIONS),
		.share_bp = limit(g, PARAM_DETECT_FUNNEL_SHARE),
		.total = g->accounts.total.power.tokens,
	};
	struct funnels *f = &g->watchers.funnels;
	uint32_t epoch = g->accounts.epoch;
	bool *pending = &g->watchers.funnels_pending;
	struct trusted now;
	struct alert a;
	uint32_t i;

	trusted_of(&now, &g->edges, account,
		   g->accounts.list[account].power.tokens);
	/* Who delegates first makes the record, whomever to. */
	*pending |= g->edges.principals == 1 &&
		    g->edges.owner[account].last_serial == 1;
	for (i = 0; (i = next_only(before, &now, i)) < before->count; i++)
		*pending |= funnel_less(f, epoch, before->account[i],
					before->tokens[i]);
	for (i = 0; (i = next_only(&now, before, i)) < now.count; i++) {
		*pending = true;
		if (detect_funnel(f, epoch, now.account[i], now.tokens[i],
				  &limits, &a))
			watch_raise(g, 0, &a);
	}
}

static uint16_t leading_option(const struct governance *g,
			       const struct entry *e,
			       const struct governance_ballot *ballot)
{
	const uint32_t position = (uint32_t)(ballot - e->ballots.list);

	return marked_leading_option(
		e, governance_ballot_marks(g, e->p.number, position));
}

void watch_ballot(struct governance *g, struct entry *e,
		  const struct governance_context *ctx,
		  const struct governance_ballot *from, const struct ballot *to,
		  const struct power *power)
{
	struct governance_account *a = &g->accounts.list[ctx->account];
	struct watch *w = e->watching.watch;
	struct watch_ballot b = {
		.account = ctx->account,
		.from = from ? (uint8_t)from->choice : 0,
		.to = (uint8_t)to->choice,
		.late = late_is(e, ctx->time_ms),
		.funder = a->funder,
		.power = *power,
		.weight = tally_weight(&e->p.rules, &e->p.total.power, power),
		.before = &e->p.tally,
	};

	if (b.late)
		late_weigh(g, e, &b);
	if (a->funder != NO_ACCOUNT)
		b.birth = a->birth / limit(g, PARAM_DETECT_SYBIL_BLOCKS);
	if (a->funder != NO_ACCOUNT && proposal_is_election(&e->p)) {
		b.from_option = from ? leading_option(g, e, from) : 0;
		b.to_option = marked_leading_option(e, to->marks);
	}
	b.has_history = has_history(g, w, ctx->account);
	b.woke = !b.has_history && voted_before(g, w, ctx->account);
	if (a->first_vote == 0 || e->p.number < a->first_vote)
		a->first_vote = e->p.number;
	if (watch_count(w, &b))
		pending_watch(g, e);
}

void watch_power(const struct governance *g, const struct entry *e,
		 uint32_t account, struct power *power,
		 unsigned __int128 *weight)
{
	accounts_power_in(&g->accounts, account, &e->p, power);
	*weight = tally_weight(&e->p.rules, &e->p.total.power, power);
}

static struct submission submission_of(const struct entry *e)
{
	return (struct submission){.time_ms = e->p.submitted_ms,
				   .title = e->watching.title,
				   .number = e->p.number,
				   .account = e->p.proposer};
}

void watchers_add_submitted(struct watchers *w, const struct entry *e)
{
	const struct submission one = submission_of(e);

	submissions_add(&w->submissions, &one);
}

/* The replacement of an election imitates nothing by keeping its title. */
static bool inherits_title(const struct governance *g, const struct entry *e)
{
	const struct entry *replaced = entry_of(g, e->p.conditions.replaces);

	return replaced && replaced->watching.title == e->watching.title;
}

/* Neither does the repetition of a vote that has lost its key or reading. */
static bool is_repetition(const struct governance *g, const struct proposal *p,
			  uint32_t number)
{
	const struct proposal *lost = governance_proposal(g, number);

	return (lost->reason == REASON_KEY_LOST ||
		lost->reason == REASON_READING_LOST) &&
	       hash_equal(&lost->text_hash, &p->text_hash) &&
	       (hash_equal(&lost->actions_hash, &p->actions_hash) ||
		(p->election.office != OFFICE_NONE &&
		 p->election.office == lost->election.office));
}

void watch_submitted(struct governance *g, const struct entry *e)
{
	const struct submissions *s = &g->watchers.submissions;
	const struct submission_limits limits = {
		.window_ms = governance_param_global(&g->params,
						     PARAM_DETECT_WINDOW_MS),
		.by_account = limit(g, PARAM_DETECT_FLOOD_ACCOUNT),
		.by_all = limit(g, PARAM_DETECT_FLOOD_ALL),
	};
	const struct submission now = submission_of(e);
	struct alert a = {0};

	submissions_add(&g->watchers.submissions, &now);
	/* An agenda has many items, and their titles recur every year. */
	if (e->p.conditions.meeting > 0)
		return;
	if (detect_flooding(s, &now, &limits, &a))
		watch_raise(g, e->p.number, &a);
	memset(&a, 0, sizeof(a));
	if (!inherits_title(g, e) && detect_look_alike(s, &now, &a) &&
	    !is_repetition(g, &e->p, (uint32_t)a.figure[0]))
		watch_raise(g, e->p.number, &a);
}

/* Whom an action could be taken for: council and validators. */
static uint32_t
known_keys(const struct governance *g,
	   struct public_key out[LIMIT_COUNCIL + LIMIT_VALIDATORS])
{
	const struct settings *s = &g->settings;
	uint32_t count = 0;

	for (uint32_t i = 0; i < s->council.count; i++)
		out[count++] = s->council.members[i];
	for (uint32_t i = 0; i < s->validators.count; i++)
		out[count++] = s->validators.list[i].key;
	return count;
}

void watch_payload(struct governance *g, struct entry *e, struct bytes title,
		   struct bytes description, const struct action_list *actions)
{
	struct public_key known[LIMIT_COUNCIL + LIMIT_VALIDATORS];
	const struct payload_view view = {
		.type = e->p.type,
		.protocol = governance_protocol(g, g->advance.height),
		.title = title,
		.description = description,
		.actions = actions,
		.known = known,
		.known_count = known_keys(g, known),
	};
	struct alert a;

	if (e->watching.payload_told || !detect_payload(&view, &a))
		return;
	e->watching.payload_told = true;
	a.account_count = 1;
	a.account[0] = e->p.proposer;
	watch_raise(g, e->p.number, &a);
}

void governance_note_replay(struct governance *g, uint32_t account)
{
	struct alert a;

	g->watchers.replays_pending = true;
	if (detect_replay(&g->watchers.replays, g->accounts.epoch, account,
			  limit(g, PARAM_DETECT_REPLAYS), &a))
		watch_raise(g, 0, &a);
}

/* ---- Alerts ---- */

void watchers_add_alert(struct watchers *w, const struct alert *a)
{
	if (w->alert_count == w->alert_capacity) {
		w->alert_capacity =
			w->alert_capacity ? 2 * w->alert_capacity : 16;
		w->alerts =
			mem_resize(w->alerts, w->alert_capacity * sizeof(*a));
	}
	w->alerts[w->alert_count] = *a;
	w->alert_count++;
	w->alerts[w->alert_count - 1].number = w->alert_count;
	if (a->kind == DETECT_GROWTH)
		w->growth_alert = w->alert_count;
}

void watch_raise(struct governance *g, uint32_t proposal, struct alert *a)
{
	const struct entry *e = entry_of(g, proposal);
	struct governance_event event = {
		.kind = EVENT_ALERT,
		.proposal = proposal,
		.account = a->account_count ? a->account[0] : NO_ACCOUNT,
		.state = e ? e->p.state : 0,
	};

	a->proposal = proposal;
	a->height = g->advance.height;
	a->time_ms = g->advance.time_ms;
	watchers_add_alert(&g->watchers, a);
	event.from = g->watchers.alert_count;
	g->globals_pending = true;
	event_add(g, &event);
}

static void end_init(struct watch_end *end, const struct governance *g,
		     const struct entry *e,
		     const struct governance_params *params)
{
	const struct watch *w = e->watching.watch;

	memset(end, 0, sizeof(*end));
	end->watch = w;
	end->rules = &e->p.rules;
	end->total = &e->p.total.power;
	end->tally = &e->p.tally;
	end->is_election = proposal_is_election(&e->p);
	end->ended = w->ended;
	end->past_count = w->ended < WATCH_PAST ? w->ended : WATCH_PAST;
	for (uint32_t i = 0; i < end->past_count; i++) {
		uint32_t at = w->ended - end->past_count + i;

		end->past[i] = watch_tokens(
			&entry_of(g, g->watchers.ended[at])->p.tally);
	}
	limits_from_params(&end->limits, params);
	/* SPEC detectors 2.1. With equal votes, a large share only shows that
	 * few members voted, so the limit is set out of reach. */
	if (governance_counts_heads(g) && rule_applies(g, PROTOCOL_EQUAL_SURGE))
		end->limits.surge_share_bp = BP_ONE + 1;
}

/* Updates the weights in the entry's watch. Returns the number of alerts. */
static size_t detect_closing(const struct governance *g, const struct entry *e,
			     const struct governance_params *params,
			     struct alert fired[DETECT_END_MAX])
{
	struct watch_end end;

	late_weigh_all(g, e);
	end_init(&end, g, e, params);
	return detect_end(&end, fired);
}

/* An extension lets members answer an alert, which no further ballot can do
 * once the vote is settled. */
static bool may_delay(const struct governance *g, const struct entry *e,
		      const struct governance_params *params,
		      const struct alert *fired, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (detector_may_delay(fired[i].kind))
			return !e->watching.watch->delayed &&
			       !early_end_closes(g, params, &e->p);
	return false;
}

bool watch_would_delay(const struct governance *g, const struct entry *e,
		       const struct governance_params *params)
{
	struct watch w = *e->watching.watch;
	struct entry copy = *e;
	struct alert fired[DETECT_END_MAX];

	copy.watching.watch = &w;
	return may_delay(g, &copy, params, fired,
			 detect_closing(g, &copy, params, fired));
}

bool watch_closing(struct governance *g, struct entry *e)
{
	struct watch *w = e->watching.watch;
	struct alert fired[DETECT_END_MAX];
	const size_t count = detect_closing(g, e, &g->params, fired);
	const bool delay =
		may_delay(g, e, &g->params, fired, count) && vote_delay(g, e);

	w->delayed |= delay;
	for (size_t i = 0; i < count; i++) {
		w->fired |= (uint16_t)(1u << fired[i].kind);
		fired[i].delayed = delay && detector_may_delay(fired[i].kind);
		watch_raise(g, e->p.number, &fired[i]);
	}
	if (count > 0)
		pending_watch(g, e);
	return delay;
}

static void ended_add(struct watchers *w, uint32_t number)
{
	if (w->ended_count == w->ended_capacity) {
		w->ended_capacity =
			w->ended_capacity ? 2 * w->ended_capacity : 16;
		w->ended = mem_resize(w->ended,
				      w->ended_capacity * sizeof(w->ended[0]));
	}
	w->ended[w->ended_count++] = number;
}

void watch_ended(struct governance *g, struct entry *e, bool has_result)
{
	struct watching *w = &e->watching;

	w->fired = w->watch->fired;
	w->delayed = w->watch->delayed;
	history_release(g, w->watch);
	free(w->watch);
	w->watch = NULL;
	if (has_result && e->ballots.count > 0) {
		ended_add(&g->watchers, e->p.number);
		w->ended = g->watchers.ended_count;
		if (w->ended > WATCH_PAST)
			closing_note(
				g,
				g->watchers.ended[w->ended - WATCH_PAST - 1]);
	}
	pending_watch(g, e);
}

uint32_t governance_alert_count(const struct governance *g)
{
	return g->watchers.alert_count;
}

const struct alert *governance_alert(const struct governance *g,
				     uint32_t number)
{
	return number >= 1 && number <= g->watchers.alert_count
		       ? &g->watchers.alerts[number - 1]
		       : NULL;
}
