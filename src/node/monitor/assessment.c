#include "node/monitor/assessment.h"

#include "node/monitor/liveness.h"

#include <stddef.h>

static const struct {
	const char *name, *text;
} ABSENCES[] = {
	[ABSENCE_NONE] = {NULL, "is online"},
	[ABSENCE_OBSERVER] = {"observer", "runs as an observer"},
	[ABSENCE_SYNCING] = {"syncing", "is syncing"},
	[ABSENCE_NO_SIGN_LOG] = {"no-sign-log", "has no sign log"},
	[ABSENCE_RECALLING] = {"recalling", "waits for peers or its operator"},
	[ABSENCE_SIGN_LOG_OLD] = {"sign-log-old", "is rebuilding its sign log"},
	[ABSENCE_SIGN_LOG_AHEAD] = {"sign-log-ahead",
				    "has a sign log ahead of its data"},
	[ABSENCE_DATA_MISSING] = {"data-missing", "lacks a finalised block"},
	[ABSENCE_DISK_STALLED] = {"disk-stalled", "has a stalled disk"},
	[ABSENCE_NOT_VOTING] = {"not-voting", "is not voting"},
	[ABSENCE_TOKEN] = {"token", "cannot sign with its token"},
	[ABSENCE_DISCONNECTED] = {"disconnected", "is not connected"},
	[ABSENCE_CONNECTING] = {"connecting", "is connecting"},
	[ABSENCE_UNRESPONSIVE] = {"unresponsive", "does not respond"},
	[ABSENCE_CUT_OFF] = {"cut-off", "is cut off from other validators"},
	[ABSENCE_UNCONFIRMED] = {"unconfirmed",
				 "has not confirmed that it takes part"},
	[ABSENCE_PROTECTED] = {"behind-this-sentry",
			       "may depend on this sentry"},
};

const char *absence_name(enum absence absence)
{
	return ABSENCES[absence].name;
}

const char *absence_text(enum absence absence)
{
	return ABSENCES[absence].text;
}

/* --- This node --- */

static bool is_data_missing(const struct health_facts *f)
{
	return f->missing_ms >= ASSESSMENT_TIMEOUT_MS;
}

static enum absence own_absence(const struct health_facts *f)
{
	if (f->write_wait_ms >= ASSESSMENT_TIMEOUT_MS)
		return ABSENCE_DISK_STALLED;
	if (is_data_missing(f))
		return f->is_log_ahead ? ABSENCE_SIGN_LOG_AHEAD
				       : ABSENCE_DATA_MISSING;
	if (f->signing != ABSENCE_NONE && f->signing != ABSENCE_OBSERVER)
		return f->signing;
	return f->is_syncing || f->is_stranded || f->is_log_ahead
		       ? ABSENCE_SYNCING
		       : f->signing;
}

/* --- Other validators --- */

/* The evidence from this node's own connection to the peer. */
static enum absence link_absence(const struct peer_facts *p, uint32_t epoch)
{
	if (!p->is_linked)
		return ABSENCE_DISCONNECTED;
	if (!p->has_report && p->is_new)
		return ABSENCE_CONNECTING;
	/* A node sends its first report after state sync. */
	if (!p->has_report)
		return ABSENCE_SYNCING;
	if (p->report_age_ms >= ASSESSMENT_TIMEOUT_MS)
		return p->vote_age_ms >= ASSESSMENT_TIMEOUT_MS
			       ? ABSENCE_UNRESPONSIVE
			       : ABSENCE_NONE;
	if (p->report.absence == ABSENCE_OBSERVER && p->report.epoch < epoch)
		return ABSENCE_SYNCING;
	return p->report.absence;
}

static void judge_by_votes(struct assessment *a, const struct health_facts *f)
{
	for (uint32_t v = 0; v < f->voters->count; v++) {
		const struct peer_facts *p = &f->validators[v];

		a->absences[v] = link_absence(p, f->voters->epoch);
		if (a->absences[v] == ABSENCE_NONE && p->is_silent)
			a->absences[v] = ABSENCE_NOT_VOTING;
	}
	a->is_verified = true;
}

static bool has_view(const struct peer_facts *p)
{
	return p->is_linked && p->has_report &&
	       p->report_age_ms < ASSESSMENT_TIMEOUT_MS &&
	       p->report.hops < REPORT_HOPS_MAX;
}

static bool shows_quorum(const struct electorate *voters,
			 const struct status_report *r)
{
	return r->epoch == voters->epoch
		       ? electorate_weight(voters, &r->online) >=
				 electorate_quorum(voters)
		       : r->has_quorum;
}

/* A validator's own view wins over a relayed view. A view with a quorum comes
 * next, because one isolated or lying peer must not take observers out of
 * service. An outdated view cannot circulate, because its hop count grows. */
bool assessment_prefers(const struct electorate *voters,
			const struct peer_facts *report,
			const struct peer_facts *other)
{
	const struct status_report *r = &report->report, *o;

	if (!has_view(report) || !other || !has_view(other))
		return has_view(report);
	o = &other->report;
	if ((r->hops == 0) != (o->hops == 0))
		return r->hops == 0;
	if (shows_quorum(voters, r) != shows_quorum(voters, o))
		return shows_quorum(voters, r);
	if (r->hops != o->hops)
		return r->hops < o->hops;
	if (r->epoch != voters->epoch || o->epoch != voters->epoch)
		return r->epoch == voters->epoch;
	return electorate_weight(voters, &r->online) >
	       electorate_weight(voters, &o->online);
}

static bool is_linked_to_quorum(const struct health_facts *f)
{
	uint64_t weight = 0;

	for (uint32_t v = 0; v < f->voters->count; v++) {
		if (f->validators[v].is_linked)
			weight += f->voters->voters[v].weight;
	}
	return weight >= electorate_quorum(f->voters);
}

/* Anybody can act as a relay, so its report must not override this node's own
 * connections to a quorum, even if those validators have sent no report yet. */
static const struct peer_facts *best_source(const struct health_facts *f)
{
	const struct peer_facts *best =
		has_view(&f->relay) && !is_linked_to_quorum(f) ? &f->relay
							       : NULL;

	for (uint32_t v = 0; v < f->voters->count; v++) {
		if (assessment_prefers(f->voters, &f->validators[v], best))
			best = &f->validators[v];
	}
	return best;
}

/* An observer need not be connected to every validator, so only a validator's
 * own report overrides the adopted view. */
static enum absence adopted_absence(const struct peer_facts *p, bool is_online,
				    uint32_t epoch)
{
	const enum absence own = link_absence(p, epoch);

	if (own != ABSENCE_NONE && own <= ABSENCE_REPORTED_MAX)
		return own;
	if (is_online)
		return ABSENCE_NONE;
	if (own != ABSENCE_NONE)
		return own;
	return p->has_report && !p->report.has_quorum ? ABSENCE_CUT_OFF
						      : ABSENCE_NOT_VOTING;
}

static void judge_by_reports(struct assessment *a, const struct health_facts *f)
{
	const struct peer_facts *source =
		f->has_other_history ? NULL : best_source(f);
	const uint32_t epoch = f->voters->epoch;

	a->is_verified = source && source->report.epoch == epoch;
	if (source)
		a->report = source->report;
	a->report.hops =
		source ? (uint8_t)(source->report.hops + 1) : REPORT_NO_VIEW;
	a->view_age_ms = source ? source->report_age_ms : AGE_NEVER;
	/* The indexes of another epoch are of no use, but its verdict is. */
	a->has_quorum = source && !a->is_verified && source->report.has_quorum;
	for (uint32_t v = 0; v < f->voters->count; v++) {
		const struct peer_facts *p = &f->validators[v];

		a->absences[v] = link_absence(p, epoch);
		if (a->is_verified)
			a->absences[v] = adopted_absence(
				p, voter_set_has(&source->report.online, v),
				epoch);
	}
}

/* --- The result --- */

/* Such an observer cannot distinguish a fault of its own connections from an
 * outage of all validators. Validators with another history are of no use. */
static bool is_cut_off(const struct assessment *a, const struct health_facts *f)
{
	if (f->has_other_history)
		return true;
	for (uint32_t v = 0; v < f->voters->count; v++) {
		if (f->validators[v].is_linked)
			return false;
	}
	return f->seat < 0 && a->report.hops == REPORT_NO_VIEW;
}

static enum condition condition_of(const struct assessment *a,
				   const struct health_facts *f)
{
	if (a->own == ABSENCE_DISK_STALLED)
		return CONDITION_DISK_STALLED;
	if (f->is_stranded)
		return CONDITION_STRANDED;
	if (is_data_missing(f))
		return CONDITION_DATA_MISSING;
	if (!f->is_level || f->is_log_ahead)
		return CONDITION_BEHIND;
	if (is_cut_off(a, f))
		return CONDITION_CUT_OFF;
	if (!a->has_quorum)
		return CONDITION_NO_QUORUM;
	if (!f->has_heights)
		return CONDITION_HEIGHT_UNKNOWN;
	if (!f->has_path)
		return CONDITION_NO_PATH;
	return f->awaits_clock || f->overdue_ms > f->halt_ms ? CONDITION_HALTED
							     : CONDITION_READY;
}

/* Reports lag behind reconnections, so a dependence on this node counts only
 * when it lasts. */
static void limit_margin(struct assessment *a, const struct health_facts *f)
{
	enum absence absences[VOTERS_MAX];

	if (a->may_fail <= 0)
		return;
	a->is_needed = a->report.hops == 0 &&
		       assessment_without_self(absences, a, f, AGE_NEVER) <
			       electorate_quorum(f->voters);
	if (a->condition == CONDITION_HALTED ||
	    (a->is_needed && f->needed_ms >= ASSESSMENT_TIMEOUT_MS))
		a->may_fail = 0;
}

/* A view of another epoch is passed on unchanged, so that the observers behind
 * this node stay ready during an epoch transition. */
static void complete_report(struct assessment *a, const struct health_facts *f)
{
	/* Otherwise its peers would take its height for the network's. */
	a->report.absence = a->own == ABSENCE_OBSERVER && !f->has_heights
				    ? ABSENCE_SYNCING
				    : a->own;
	if (!a->is_verified && a->report.hops != REPORT_NO_VIEW)
		return;
	a->report.epoch = f->voters->epoch;
	a->report.has_quorum = a->has_quorum;
	a->report.online = a->online;
}

/* Peers refuse a process that is outranked, which explains every failure but
 * that of the disk. Its missing connections prove nothing about the network. */
static void blame_duplicate(struct assessment *a, const struct health_facts *f)
{
	if (!f->is_outranked || a->condition == CONDITION_READY ||
	    a->condition == CONDITION_DISK_STALLED)
		return;
	a->condition = CONDITION_DUPLICATE_KEY;
	a->is_verified = false;
	a->overdue_ms = 0;
}

void assessment_make(struct assessment *out, const struct health_facts *facts)
{
	*out = (struct assessment){.own = own_absence(facts)};
	if (facts->seat >= 0 && !facts->is_syncing && !facts->is_stranded)
		judge_by_votes(out, facts);
	else
		judge_by_reports(out, facts);
	if (facts->seat >= 0)
		out->absences[facts->seat] =
			out->own == ABSENCE_NONE && facts->is_unheard
				? ABSENCE_NOT_VOTING
				: out->own;
	for (uint32_t v = 0; v < facts->voters->count; v++) {
		if (out->absences[v] == ABSENCE_NONE)
			voter_set_add(&out->online, v);
	}
	out->online_weight = electorate_weight(facts->voters, &out->online);
	out->may_fail = liveness_may_fail(facts->voters, &out->online);
	out->has_quorum = out->has_quorum || out->may_fail >= 0;
	out->is_synced = facts->is_level && facts->has_heights &&
			 !facts->is_stranded && !facts->is_log_ahead &&
			 !is_data_missing(facts) && !is_cut_off(out, facts);
	/* A stranded node cannot observe the progress of the network. */
	out->overdue_ms = facts->is_stranded ? 0 : facts->overdue_ms;
	out->condition = condition_of(out, facts);
	limit_margin(out, facts);
	complete_report(out, facts);
	blame_duplicate(out, facts);
}

/* --- Stopping this node --- */

/* The age of the latest proof that the validator takes part. */
static uint64_t proof_age_ms(const struct assessment *a,
			     const struct health_facts *f,
			     const struct peer_facts *p)
{
	const bool receives_votes = a->report.hops == 0;

	if (!p->is_linked || !p->has_report)
		return receives_votes ? p->vote_age_ms : a->view_age_ms;
	if (receives_votes && f->has_heartbeat &&
	    p->vote_age_ms > p->report_age_ms)
		return p->vote_age_ms;
	return p->report_age_ms;
}

static uint64_t weight_of(const struct electorate *voters,
			  const enum absence *absences,
			  const struct voter_set *among)
{
	uint64_t weight = 0;

	for (uint32_t v = 0; v < voters->count; v++) {
		if (absences[v] == ABSENCE_NONE &&
		    (!among || voter_set_has(among, v)))
			weight += voters->voters[v].weight;
	}
	return weight;
}

/* Nodes detect a hung validator at slightly different times. If a peer has lost
 * a validator whose reports are also overdue here, discount that validator
 * instead of blaming the peer. Returns false if there is no such validator. */
static bool discount_hung(enum absence *absences, const struct health_facts *f,
			  const struct status_report *report)
{
	for (uint32_t v = 0; v < f->voters->count; v++) {
		const struct peer_facts *p = &f->validators[v];

		if (absences[v] == ABSENCE_NONE && p->has_report &&
		    p->report_age_ms >= ASSESSMENT_TIMEOUT_MS / 2 &&
		    !voter_set_has(&report->online, v)) {
			absences[v] = ABSENCE_UNRESPONSIVE;
			return true;
		}
	}
	return false;
}

/* Discount one validator that reaches a quorum only with this node. Returns
 * false if there is none. */
static bool discount_dependent(enum absence *absences,
			       const struct health_facts *f)
{
	for (uint32_t v = 0; v < f->voters->count; v++) {
		const struct peer_facts *p = &f->validators[v];

		if (absences[v] != ABSENCE_NONE || !p->is_linked ||
		    !p->has_report)
			continue;
		if (p->report.epoch != f->voters->epoch)
			absences[v] = ABSENCE_UNCONFIRMED;
		else if (weight_of(f->voters, absences, &p->report.online) >=
			 electorate_quorum(f->voters))
			continue;
		else if (!discount_hung(absences, f, &p->report))
			absences[v] = ABSENCE_CUT_OFF;
		return true;
	}
	return false;
}

uint64_t assessment_without_self(enum absence absences[VOTERS_MAX],
				 const struct assessment *assessment,
				 const struct health_facts *facts,
				 uint64_t max_age_ms)
{
	const struct electorate *voters = facts->voters;
	bool removes_weight = facts->seat >= 0;
	uint64_t weight;

	for (uint32_t v = 0; v < voters->count; v++) {
		absences[v] = assessment->absences[v];
		if (absences[v] == ABSENCE_NONE &&
		    (!assessment->is_verified ||
		     proof_age_ms(assessment, facts, &facts->validators[v]) >
			     max_age_ms))
			absences[v] = ABSENCE_UNCONFIRMED;
		/* A sentry cannot verify the validator's other routes. */
		if (absences[v] == ABSENCE_NONE &&
		    facts->validators[v].is_protected) {
			absences[v] = ABSENCE_PROTECTED;
			removes_weight = true;
		}
	}
	if (facts->seat >= 0)
		absences[facts->seat] = ABSENCE_DISCONNECTED;
	do
		weight = weight_of(voters, absences, NULL);
	while (removes_weight && weight >= electorate_quorum(voters) &&
	       discount_dependent(absences, facts));
	return weight;
}

enum absence assessment_of_newcomer(const struct peer_facts *peer,
				    uint64_t max_age_ms)
{
	const enum absence absence = link_absence(peer, 0);

	if (absence != ABSENCE_NONE && absence != ABSENCE_OBSERVER)
		return absence;
	return peer->has_report && peer->report_age_ms <= max_age_ms
		       ? ABSENCE_NONE
		       : ABSENCE_UNCONFIRMED;
}
