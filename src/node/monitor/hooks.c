#include "governance/members/members.h"
#include "node/monitor/internal.h"

#include "base/clock.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/monitor/control_watch.h"
#include "node/monitor/delays.h"

#include <stdlib.h>
#include <string.h>

/* View timers start to back off this many views after the last finalised
 * view. */
#define TROUBLED_VIEWS 4u
#define CLOCK_SET_MS   1000

static uint64_t *proposed_in(struct monitor *m, uint64_t view)
{
	return &m->proposed[view % CONSENSUS_DEFAULT_WINDOW];
}

static void note_own_vote(struct node *n, const struct statement *s,
			  uint64_t now_ms)
{
	struct monitor *m = n->monitor;
	const uint64_t root = consensus_root(n->consensus)->view;

	if (s->view > root + TROUBLED_VIEWS)
		now_ms = MISSED_BLOCKS_IN_TIME;
	/* A vote cast before the node has caught up does not start the counting
	 * of missed blocks. */
	if (m->seated_ms > 0)
		missed_blocks_begin(&m->attendance, s->view);
	missed_blocks_vote(&m->attendance, s, now_ms);
}

void monitor_on_step(struct node *n, const struct consensus_event *ev,
		     const struct consensus_update *up)
{
	if (ev->kind == CONSENSUS_PROPOSAL)
		*proposed_in(n->monitor, ev->proposal.header.view) =
			ev->proposal.header.view;
	for (size_t i = 0; i < up->message_count; i++) {
		const struct consensus_message *m = &up->messages[i];

		if (m->kind == MESSAGE_PROPOSAL)
			*proposed_in(n->monitor, m->proposal.header.view) =
				m->proposal.header.view;
		else if (m->kind == MESSAGE_VOTE && m->vote.voter == n->me)
			note_own_vote(n, &m->vote.what, ev->wall_ms);
	}
}

void monitor_on_vote(struct node *n, uint32_t from, const struct vote *vote)
{
	struct liveness *s = &n->monitor->silence[from];

	if (vote->voter == from && vote->what.epoch == n->voters.epoch &&
	    vote->what.view > s->heard_view) {
		s->heard_view = vote->what.view;
		s->heard_ms = clock_mono_ms();
	}
}

void monitor_on_turn(struct node *n, const struct electorate *old)
{
	struct monitor *m = n->monitor;
	uint64_t offline_ms[VOTERS_MAX] = {0};

	/* An offline validator stays offline in the new epoch, although its
	 * index may change. */
	for (uint32_t v = 0; v < n->voters.count && monitor_has_seat(n); v++) {
		const int was = electorate_find(old, &n->voters.voters[v].key);

		offline_ms[v] = was < 0 ? 0 : m->offline_ms[was];
	}
	memcpy(m->offline_ms, offline_ms, sizeof(offline_ms));
	missed_blocks_turn(&m->attendance, monitor_has_seat(n));
	memset(m->silence, 0, sizeof(m->silence));
	memset(m->proposed, 0, sizeof(m->proposed));
}

/* Compares keys, so it also works for a validator that may not sign. */
static bool is_own(const struct node *n, uint32_t voter)
{
	return voter < n->voters.count &&
	       public_key_equal(&n->voters.voters[voter].key,
				secret_key_public(n->key));
}

static void note_failed(struct node *n, uint64_t view, bool was_fetched)
{
	struct monitor *m = n->monitor;
	const uint32_t leader = electorate_leader(&n->voters, view);
	size_t why = VIEW_LEADER_OFFLINE;

	if (*proposed_in(m, view) == view)
		why = VIEW_NO_QUORUM;
	else if (was_fetched)
		why = VIEW_UNSEEN;
	else if (monitor_presence(n, leader) == PRESENCE_ONLINE)
		why = VIEW_NO_PROPOSAL;
	m->views_failed[why]++;
}

/* Record the views that a finalised block skipped. If other online leaders
 * failed too, the network is at fault rather than this validator. */
static void note_passed_over(struct node *n, const struct commit_item *item)
{
	const struct block_header *h = &item->header;
	bool is_alone = true;

	for (uint64_t view = h->parent_view + 1; view < h->view; view++) {
		const uint32_t leader = electorate_leader(&n->voters, view);

		note_failed(n, view, item->synced);
		if (!is_own(n, leader) &&
		    monitor_presence(n, leader) == PRESENCE_ONLINE)
			is_alone = false;
	}
	for (uint64_t view = h->parent_view + 1; view < h->view; view++) {
		if (is_own(n, electorate_leader(&n->voters, view)))
			missed_blocks_turn_failed(&n->monitor->attendance, view,
						  is_alone);
	}
}

/* Whether the online validators are a quorum with this one, but not without. If
 * they are none even with it, the votes came from validators that it cannot
 * observe. */
static bool completes_quorum(const struct node *n)
{
	const uint64_t quorum = electorate_quorum(&n->voters);
	uint64_t own = 0, others = 0;

	for (uint32_t v = 0; v < n->voters.count; v++) {
		if (is_own(n, v))
			own = n->voters.voters[v].weight;
		else if (monitor_presence(n, v) == PRESENCE_ONLINE)
			others += n->voters.voters[v].weight;
	}
	return others < quorum && others + own >= quorum;
}

void monitor_on_final(struct node *n, const struct commit_item *item)
{
	const struct block_header *h = &item->header;
	const uint64_t *params = ledger_params(n->ledger)->value;
	struct consensus_status c;

	if (!n->monitor->has_caught_up || h->epoch != n->voters.epoch)
		return;
	consensus_status(n->consensus, &c);
	note_passed_over(n, item);
	if (!missed_blocks_is_heard(&n->monitor->attendance) && !item->synced &&
	    completes_quorum(n))
		missed_blocks_vote_was_needed(&n->monitor->attendance);
	missed_blocks_block(&n->monitor->attendance, h, &item->digest,
			    is_own(n, h->proposer),
			    3 * c.delta_ms +
				    2 * params[NETWORK_CONSENSUS_DRIFT_MS]);
}

/* Members must trust a sole operator anyway, who is usually the registrar. */
static void count_admissions(struct node *n, const struct ledger_update *up)
{
	if (n->voters.count < 2 || monitor_is_history(n, up))
		return;
	for (size_t i = 0; i < up->event_count; i++) {
		const struct governance_event *e = &up->events[i];

		if (e->kind != EVENT_REGISTER || e->amount != REGISTER_DONE)
			continue;

		const struct register_act *act = governance_register_act(
			ledger_governance(n->ledger), e->from);

		n->monitor->admissions += act->kind == REGISTER_INVITE ||
					  act->kind == REGISTER_LINK;
	}
}

void monitor_on_applied(struct node *n, const struct ledger_update *up,
			size_t refused)
{
	uint64_t *counts = n->monitor->transactions;

	for (size_t i = 0; i < up->result_count; i++)
		counts[up->results[i].code == ERR_OK ? TX_RESULT_APPLIED
						     : TX_RESULT_FAILED]++;
	counts[TX_RESULT_REFUSED] += refused;
	delays_on_applied(n, up);
	rule_changes_log(n, up);
	failed_decisions_on_applied(n, up);
	control_watch_on_applied(n, up);
	count_admissions(n, up);
}

/* Record the time to finality, unless the clock was stepped since the previous
 * block, which would make the measurement meaningless. */
void monitor_on_durable(struct node *n)
{
	struct monitor *m = n->monitor;
	const uint64_t now_ms = clocks_now_ms(n);
	const int64_t before = m->clock_ms;

	m->clock_ms = (int64_t)now_ms - (int64_t)clock_mono_ms();
	if (m->has_caught_up && !n->sync.syncing &&
	    llabs(m->clock_ms - before) < CLOCK_SET_MS)
		histogram_add(&m->finality,
			      1000 * clock_span_ms(commit_durable_time_ms(n),
						   now_ms));
}

void monitor_on_evidence(struct node *n, const struct public_key *signer)
{
	n->monitor->equivocations++;
	concerned_note(n, RULE_DOUBLE_SIGN, signer);
}

void monitor_on_mismatch(struct node *n, uint64_t height, uint32_t epoch,
			 uint32_t voter)
{
	struct monitor *m = n->monitor;
	struct public_key signer;

	if (epoch_key(n, epoch, voter, &signer))
		concerned_note(n, RULE_STATE_DIFFERS, &signer);
	m->mismatches += height != m->mismatch_height;
	m->mismatch_height = height;
}

void monitor_on_chain_alert(struct node *n, const char *kind)
{
	for (size_t i = 0; i < LABEL_CHAIN_ALERT_COUNT; i++)
		n->monitor->chain_alerts[i] +=
			strcmp(metric_label_value(LABEL_CHAIN_ALERT, i),
			       kind) == 0;
}
