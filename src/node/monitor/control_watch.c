#include "node/monitor/control_watch.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"
#include "governance/proposals/early_end.h"
#include "node/commit/commit.h"
#include "node/monitor/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define UNDECIDED_STATES                                                       \
	(1U << STATE_SUBMITTED | 1U << STATE_VOTING | 1U << STATE_DECRYPTING | \
	 1U << STATE_COUNTING)
#define LIVE_STATES (UNDECIDED_STATES | 1U << STATE_QUEUED)
#define PART_BYTES  160U

_Static_assert((int)LABEL_CONTROL_COUNT == (int)CONTROL_KINDS,
	       "a label for each kind");

struct control_watch {
	struct control_proposal *list;
	size_t count, capacity;
	/* The state against which the weights were computed. */
	struct validator_plan plan;
	uint32_t epoch;
};

static const struct governance *governance_of(const struct node *n)
{
	return ledger_governance(n->ledger);
}

static bool is_live(const struct proposal *p)
{
	return LIVE_STATES >> p->state & 1;
}

/* An election can end in the block that counts it, before its winners were
 * classified. */
static bool has_taken_effect(const struct control_proposal *x,
			     const struct proposal *p)
{
	bool has_won =
		!proposal_is_election(p) || p->election.office != OFFICE_NONE;

	for (uint32_t i = 0; i < p->election.options; i++)
		has_won |= option_set_has(&x->change.options, i) &&
			   option_set_has(&p->election.winners, i);
	return has_won && (p->state == STATE_EXECUTED ||
			   (p->state == STATE_PASSED && p->ratifies > 0));
}

/* --- The list --- */

static void add(struct node *n, uint32_t number)
{
	struct control_watch *w = n->monitor->control;
	struct control_proposal x = {
		.number = number,
		.height = ledger_last_block(n->ledger)->height,
		.is_new = n->monitor->has_caught_up};

	if (!control_classify(&x.change, governance_of(n), number) ||
	    x.change.kinds == 0)
		return;
	x.kind = control_worst_kind(&x.change);
	if (w->count == w->capacity) {
		w->capacity = 2 * w->capacity + 1;
		w->list = mem_resize(w->list, w->capacity * sizeof(*w->list));
	}
	w->list[w->count++] = x;
}

void control_watch_open(struct node *n)
{
	const struct index_query live = {.states = LIVE_STATES};
	struct index_place place = {0, 0};
	struct index_walk walk;

	n->monitor->control = mem_alloc(sizeof(*n->monitor->control));
	index_begin(&walk, governance_index(governance_of(n)), &live, &place);
	while (index_next(&walk, &place))
		add(n, place.number);
}

void control_watch_close(struct node *n)
{
	if (n->monitor->control)
		free(n->monitor->control->list);
	free(n->monitor->control);
}

static void follow(struct node *n, uint32_t number, bool is_history)
{
	struct control_watch *w = n->monitor->control;
	const struct proposal *p =
		governance_proposal(governance_of(n), number);
	size_t at = 0;

	while (at < w->count && w->list[at].number != number)
		at++;
	if (at == w->count) {
		if (is_live(p))
			add(n, number);
		return;
	}

	struct control_proposal *x = &w->list[at];

	control_classify(&x->change, governance_of(n), number);
	if (!is_live(p) && proposal_is_election(p))
		control_drop_losing_share(&x->change, &p->election.winners);
	if (x->change.kinds == 0 ||
	    (!is_live(p) && (is_history || !has_taken_effect(x, p))))
		memmove(x, x + 1, (--w->count - at) * sizeof(*x));
}

void control_watch_on_applied(struct node *n, const struct ledger_update *up)
{
	for (size_t i = 0; i < up->event_count; i++)
		if (up->events[i].kind == EVENT_STATE ||
		    up->events[i].kind == EVENT_AMENDED)
			follow(n, up->events[i].proposal,
			       monitor_is_history(n, up));
}

/* A change of the validators changes the share that an open proposal gives. */
static void reclassify_if_needed(struct control_watch *w,
				 const struct governance *g)
{
	const struct validator_plan *plan = &governance_settings(g)->validators;

	if (w->epoch == governance_running_epoch(g) &&
	    w->plan.count == plan->count &&
	    memcmp(w->plan.list, plan->list,
		   plan->count * sizeof(plan->list[0])) == 0)
		return;
	w->plan = *plan;
	w->epoch = governance_running_epoch(g);
	for (size_t i = 0; i < w->count; i++)
		control_classify(&w->list[i].change, g, w->list[i].number);
}

/* A vote can be settled within a second, and must still be reported as proposed
 * before it is reported as passed. */
static enum control_stage stage_of(const struct control_proposal *x,
				   const struct proposal *p)
{
	if (p->state == STATE_SUBMITTED)
		return CONTROL_SUBMITTED;
	return x->is_new || UNDECIDED_STATES >> p->state & 1 ? CONTROL_OPENED
							     : CONTROL_PASSED;
}

static uint32_t support_of(const struct governance *g, const struct proposal *p)
{
	struct tally_result tally = {0};

	if (p->state == STATE_VOTING)
		governance_evaluate(g, &tally, p);
	return tally.would_pass ? UINT32_MAX
				: index_turnout(governance_index(g), p->number);
}

/* Returns false if the proposal is no longer to be listed. An executed proposal
 * stays for an hour, like the alert of a counter. */
static bool update(const struct node *n, struct control_proposal *x)
{
	static const struct comparison HOUR = {.test = TEST_GREW,
					       .threshold = 3600};
	const struct governance *g = governance_of(n);
	const struct proposal *p = governance_proposal(g, x->number);
	const uint64_t now_ms = clock_mono_ms();

	if (x->change.kinds == 0)
		return false;
	x->is_logged &= x->kind == control_worst_kind(&x->change) &&
			x->stage == stage_of(x, p);
	x->kind = control_worst_kind(&x->change);
	x->stage = stage_of(x, p);
	x->is_new &= x->height > commit_durable_height(n);
	x->support = support_of(g, p);
	if (is_live(p))
		return true;
	if (x->ended_ms == 0)
		x->ended_ms = now_ms;
	return seconds_of(now_ms - x->ended_ms) <
	       comparison_threshold(&HOUR, (uint32_t)n->config->alert_drill_s);
}

/* Decoys without ballots come after a proposal that has support. */
static int most_urgent_first(const void *a, const void *b)
{
	const struct control_proposal *x = a;
	const struct control_proposal *y = b;

	if (x->kind != y->kind)
		return x->kind < y->kind ? -1 : 1;
	if (x->stage != y->stage)
		return x->stage > y->stage ? -1 : 1;
	if (x->support != y->support)
		return x->support > y->support ? -1 : 1;
	return (x->number > y->number) - (x->number < y->number);
}

void control_watch_on_second(struct node *n)
{
	struct control_watch *w = n->monitor->control;
	char text[RULE_SENTENCE_BYTES];
	size_t kept = 0;

	if (!n->monitor->has_caught_up || w->count == 0)
		return;
	reclassify_if_needed(w, governance_of(n));
	for (size_t i = 0; i < w->count; i++) {
		struct control_proposal *x = &w->list[i];

		if (!update(n, x))
			continue;
		if (!x->is_logged)
			log_warn(NODE, "alert %s: %s",
				 rule_get(control_proposal_rule(x))->name,
				 control_proposal_text(text, n, x));
		x->is_logged = true;
		w->list[kept++] = *x;
	}
	w->count = kept;
	qsort(w->list, w->count, sizeof(*w->list), most_urgent_first);
}

bool control_watch_list(const struct node *n,
			const struct control_proposal **list, size_t *count)
{
	const struct monitor *m = n->monitor;

	*list = m->control->list;
	*count = m->has_caught_up ? m->control->count : 0;
	return m->has_caught_up;
}

enum rule_id control_proposal_rule(const struct control_proposal *x)
{
	return x->stage == CONTROL_PASSED ? RULE_CONTROL_PASSED
					  : RULE_CONTROL_PROPOSED;
}

void control_watch_read(const struct node *n, struct readings *out)
{
	uint64_t proposed[CONTROL_KINDS] = {0};
	uint64_t passed[CONTROL_KINDS] = {0};
	const struct control_proposal *list = NULL;
	size_t count = 0;

	if (!control_watch_list(n, &list, &count))
		return;
	for (size_t i = 0; i < count; i++)
		(list[i].stage == CONTROL_PASSED ? passed
						 : proposed)[list[i].kind]++;
	readings_set_counts(out, METRIC_CONTROL_PROPOSED, proposed);
	readings_set_counts(out, METRIC_CONTROL_PASSED, passed);
}

/* --- Text --- */

/* For example "the validators, the protocol and the council". */
static const char *subjects_text(char out[PART_BYTES], unsigned kinds)
{
	static const char *const SUBJECTS[CONTROL_KINDS] = {
		[CONTROL_VALIDATORS] = "validators",
		[CONTROL_PROTOCOL] = "protocol",
		[CONTROL_RULES] = "voting rules",
		[CONTROL_COUNCIL] = "council",
		[CONTROL_REGISTRARS] = "registrars",
		[CONTROL_TRUSTEES] = "trustees",
	};
	size_t used = 0;

	for (unsigned k = CONTROL_VALIDATORS; k < CONTROL_KINDS; k++) {
		const char *separator = kinds >> k == 1 ? " and " : ", ";

		if (kinds >> k & 1)
			used += (size_t)snprintf(
				out + used, PART_BYTES - used, "%sthe %s",
				used > 0 ? separator : "", SUBJECTS[k]);
	}
	return out;
}

static const char *dated(char out[PART_BYTES], const char *words, uint64_t ms)
{
	const time_t seconds = (time_t)(ms / MS_SECOND);
	const size_t used = (size_t)snprintf(out, PART_BYTES, "%s", words);
	struct tm utc;

	if (gmtime_r(&seconds, &utc))
		strftime(out + used, PART_BYTES - used, " %F %H:%M UTC", &utc);
	return out;
}

/* The end of such a vote promises no time to react; only its timelock does. */
static void add_early_end(char out[PART_BYTES], const struct proposal *p)
{
	size_t used = strlen(out);
	char span[SPAN_BYTES];

	used += (size_t)snprintf(
		out + used, PART_BYTES - used,
		"%s ends as soon as the outcome is settled",
		p->state == STATE_VOTING ? " at the latest, and" : ", and");
	if (p->ratifies > 0)
		return;
	if (p->rules.timelock_ms == 0)
		snprintf(out + used, PART_BYTES - used,
			 "; no timelock follows");
	else
		snprintf(out + used, PART_BYTES - used,
			 "; a timelock of %s follows",
			 span_text(span, p->rules.timelock_ms));
}

static const char *deadline_text(char out[PART_BYTES],
				 const struct governance *g,
				 const struct proposal *p)
{
	if (p->state == STATE_SUBMITTED &&
	    proposal_deadline_ms(p) == UINT64_MAX)
		return "Voting has not opened yet";
	if (p->state == STATE_SUBMITTED || p->state == STATE_VOTING) {
		if (p->state == STATE_SUBMITTED)
			dated(out, "Voting is planned from",
			      p->voting_start_ms);
		else
			dated(out, "Voting is open until", p->voting_end_ms);
		if (early_end_applies(governance_params(g), p))
			add_early_end(out, p);
		return out;
	}
	if (p->state == STATE_QUEUED)
		return dated(out, "It has passed, and is due at",
			     p->execute_after_ms);
	return is_live(p) ? "Its ballots are being counted"
			  : dated(out, "It has passed, and took effect at",
				  p->ended_ms);
}

const char *control_proposal_text(char out[RULE_SENTENCE_BYTES],
				  const struct node *n,
				  const struct control_proposal *x)
{
	const struct proposal *p =
		governance_proposal(governance_of(n), x->number);
	const struct concentration *c = &x->change.concentration;
	char subjects[PART_BYTES] = "";
	char deadline[PART_BYTES];
	char label[NODE_LABEL_BYTES];
	char share[CONCENTRATION_TEXT_BYTES] = "";

	if (concentration_level(c) != CONCENTRATION_NONE)
		concentration_text(
			share, c,
			node_label(label, concerned_name(n, &c->key), &c->key));

	const int size = snprintf(
		out, RULE_SENTENCE_BYTES, "Proposal %" PRIu32 " %s %s%s%s. %s.",
		x->number,
		p->ratifies > 0 ? "ratifies the council's change of"
				: "changes",
		subjects_text(subjects, x->change.kinds), share[0] ? "; " : "",
		share, deadline_text(deadline, governance_of(n), p));

	assert(size > 0);
	return out;
}

void control_watch_describe(char out[RULE_SENTENCE_BYTES], const struct node *n,
			    enum rule_id id, size_t series)
{
	const struct control_proposal *list = NULL;
	size_t count = 0;
	size_t found = 0;

	control_watch_list(n, &list, &count);
	for (size_t i = 0; i < count; i++)
		if (control_proposal_rule(&list[i]) == id &&
		    list[i].kind == series && found++ == 0)
			control_proposal_text(out, n, &list[i]);
	if (found > 1)
		snprintf(out + strlen(out), RULE_SENTENCE_BYTES - strlen(out),
			 " Further proposals of this kind: %zu.", found - 1);
}

size_t control_watch_rows(void *node, struct admin_control_proposal *out,
			  size_t max, size_t *total)
{
	const struct control_proposal *list = NULL;
	size_t listed[CONTROL_KINDS] = {0};
	size_t count = 0;

	_Static_assert(sizeof(out->text) >= RULE_SENTENCE_BYTES, "it must fit");
	control_watch_list(node, &list, total);
	for (size_t i = 0; i < *total; i++) {
		const struct control_proposal *x = &list[i];

		if (listed[x->kind]++ >= max / CONTROL_KINDS)
			continue;
		out[count].proposal = x->number;
		out[count].kind = metric_label_value(LABEL_CONTROL, x->kind);
		control_proposal_text(out[count++].text, node, x);
	}
	return count;
}
