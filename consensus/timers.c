#include "consensus/state.h"

#include <string.h>

/* Views without a finalisation that double the delay. */
#define BACKOFF_VIEWS 4u
#define BACKOFF_SHIFT 16u
/* So often would patience double in as many views as the window has. */
#define DOUBLINGS 64u
/* Views a re-broadcast covers at either end. */
#define REBROADCAST_VIEWS 12u
#define RESEND_SHIFT	  3u

static uint64_t capped(const struct consensus *c, uint64_t delta_ms)
{
	return delta_ms < c->config.delta_max_ms ? delta_ms
						 : c->config.delta_max_ms;
}

/* SPEC consensus 9: the same on all nodes with the same view and root. */
static uint64_t backoff_delta(const struct consensus *c)
{
	uint64_t shift = (c->view - c->root.view - 1) / BACKOFF_VIEWS;

	if (shift > BACKOFF_SHIFT)
		shift = BACKOFF_SHIFT;
	return capped(c, c->config.delta_ms << shift);
}

uint64_t timers_delta(const struct consensus *c)
{
	const uint64_t backoff_ms = backoff_delta(c);

	return c->latency.delta_ms > backoff_ms ? capped(c, c->latency.delta_ms)
						: backoff_ms;
}

/* Does more than f of the weight, hence an honest node, say NULLIFY here? */
static bool is_given_up(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view);
	struct statement what;
	struct voter_set who;

	memset(&what, 0, sizeof(what));
	what.kind = VOTE_NULLIFY;
	return s && views_weight(&c->views, s, &what, &who) >
			    electorate_faulty(&c->voters);
}

/* Views into the second half of the window above the root. */
static uint64_t late_views(const struct consensus *c)
{
	uint64_t half = c->config.window * 3 / 8;
	uint64_t passed = c->view - c->root.view;

	return passed > half ? passed - half : 0;
}

/* How often patience has doubled in the second half of the window. Not in a
 * view that others gave up, nor in the last one, which cannot be given up: that
 * is said early. */
static uint64_t doublings(const struct consensus *c)
{
	uint64_t late = late_views(c);

	if (MUTANT(IMPATIENT) || late == 0 || c->view + 1 >= c->views.limit ||
	    is_given_up(c))
		return 0;
	return (late - 1) * DOUBLINGS / c->config.window;
}

/* SPEC consensus 9: the bound of rule 1, so that views last as long as it
 * takes. */
static uint64_t patience(const struct consensus *c)
{
	return timers_delta(c) << doublings(c);
}

/* SPEC consensus 9: what a leader waits for the block to build on to become
 * final. Every other doubling is enough: a view that ends with a notarization
 * is rare when none is final, and the wait is in vain when others restarted. */
static uint64_t go_on_wait(const struct consensus *c)
{
	uint64_t shift = doublings(c) / 2;

	return shift == 0 ? 0 : backoff_delta(c) << shift;
}

/* Blocks that are notarized one after the other and never final use up the
 * window too. */
bool timers_may_go_on(const struct consensus *c)
{
	return c->clock_ms == CONSENSUS_NEVER ||
	       c->now_ms - c->clock_ms >= go_on_wait(c);
}

static bool is_leader(const struct consensus *c)
{
	return electorate_leader(&c->voters, c->view) == c->config.me;
}

/* SPEC consensus 10: all others wait a message longer than the leader. */
bool timers_heartbeat_due(const struct consensus *c)
{
	uint64_t due_ms = c->config.heartbeat_ms;

	if (due_ms == 0)
		return false;
	if (!is_leader(c))
		due_ms += c->config.delta_ms;
	return c->now_ms - c->finalised_ms >= due_ms;
}

bool timers_nullify_heard(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view);

	return s && views_has_vote(&c->views, s, VOTE_NULLIFY);
}

/* Is there a block above the root that has to become final? What is certified
 * and not held may be one. */
static bool is_content_pending(const struct consensus *c)
{
	for (uint64_t v = c->root.view + 1; v <= c->view; v++) {
		const struct slot *s = views_peek(&c->views, v);
		const struct hash *digest = slot_notarized(s);
		const struct held_block *block =
			digest ? views_block(&c->views, v, digest) : NULL;

		if (digest && (!block || block_has_content(&block->header)))
			return true;
		if (s && v == c->view && s->blocks[0].held &&
		    block_has_content(&s->blocks[0].header))
			return true;
	}
	return false;
}

/* SPEC consensus 10: timers run only while there is work. A NULLIFY for the
 * current view says that somebody has some. Late in the window that would come
 * too late, or never: a block that is final is work enough. */
static bool is_working(const struct consensus *c)
{
	return c->host_work || timers_heartbeat_due(c) ||
	       timers_nullify_heard(c) || is_content_pending(c) ||
	       late_views(c) > 0;
}

static bool is_adapted(const struct consensus *c)
{
	return c->latency.delta_ms > c->config.delta_ms;
}

/* Whether the previous view is on its way to a finalization on a slow network.
 */
static bool awaits_slow_finalization(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view - 1);

	return is_adapted(c) && c->view - 1 > c->root.view &&
	       slot_notarized(s) && !views_has_vote(&c->views, s, VOTE_NULLIFY);
}

/* SPEC consensus 10: the FINALIZE votes for the previous view may take a whole
 * delta, and an empty block before then would only delay the next payload. */
static uint64_t empty_wait(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view - 1);
	const bool may_finalise =
		s && is_leader(c) &&
		slot_has_voted(s, c->config.me, VOTE_FINALIZE);

	if (awaits_slow_finalization(c))
		return timers_delta(c);
	/* The host needs a moment to withdraw the work that was just finalised.
	 */
	if (is_adapted(c) && c->finalised_ms > c->clock_ms)
		return c->finalised_ms - c->clock_ms + backoff_delta(c) / 2;
	/* Other nodes may not have adapted, and would time out first. */
	return may_finalise ? backoff_delta(c) : backoff_delta(c) / 2;
}

bool timers_empty_allowed(const struct consensus *c)
{
	if ((timers_heartbeat_due(c) && !awaits_slow_finalization(c)) ||
	    timers_nullify_heard(c))
		return true;
	return c->clock_ms != CONSENSUS_NEVER &&
	       c->now_ms - c->clock_ms >= empty_wait(c);
}

static bool is_due(const struct consensus *c, uint64_t at_ms)
{
	return at_ms != CONSENSUS_NEVER && c->now_ms >= at_ms;
}

static bool has_nullified(const struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view);

	return s && c->config.me != CONSENSUS_OBSERVER &&
	       slot_has_voted(s, c->config.me, VOTE_NULLIFY);
}

/* SPEC consensus 9: a leader unseen for several views is skipped early. */
static bool is_leader_unseen(const struct consensus *c)
{
	uint32_t leader = electorate_leader(&c->voters, c->view);

	return leader != c->config.me && c->view > c->seen[leader] + SKIP_VIEWS;
}

/* SPEC consensus 1, 5: 2 delta for the proposal, 3 delta for progress. */
static void run_view_timers(struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view);
	bool proposed = s && s->blocks[0].held;
	uint64_t elapsed_ms = c->now_ms - c->clock_ms;

	if (has_nullified(c)) {
		reasons_judge(c, MATTER_NULLIFY, c->view, WHY_SIGNED);
		return;
	}
	if (elapsed_ms >= (proposed ? 3 : 2) * patience(c))
		rules_nullify(c,
			      proposed ? WHY_QUORUM_LATE : WHY_PROPOSAL_LATE);
	else if (is_leader_unseen(c))
		rules_nullify_at_once(c, WHY_LEADER_GONE);
	else
		reasons_judge(c, MATTER_NULLIFY, c->view,
			      proposed ? WHY_QUORUM_DUE : WHY_PROPOSAL_DUE);
}

/* SPEC consensus 8: validators take turns to repeat certificates, because each
 * node's traffic would otherwise grow with the square of their number. */
bool timers_is_repeater(const struct consensus *c, uint64_t round)
{
	const uint32_t groups = c->voters.count / c->config.announcers;

	return groups <= 1 || (c->config.me + round) % groups == 0;
}

/* Without `all`, omit the votes for which a certificate is known. */
static void send_own_votes(struct consensus *c, uint64_t view, bool all)
{
	const struct slot *s = views_peek(&c->views, view);
	struct vote vote;

	if (!s || c->config.me == CONSENSUS_OBSERVER)
		return;
	for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
		if (!all && slot_certificate(s, (enum vote_kind)k))
			continue;
		vote.voter = c->config.me;
		if (!slot_vote(s, c->config.me, (enum vote_kind)k, &vote.what,
			       &vote.signature))
			continue;
		vote.what.epoch = c->voters.epoch;
		output_vote(c, CONSENSUS_ALL, &vote);
	}
}

static void send_certificates(struct consensus *c, uint64_t view)
{
	const struct slot *s = views_peek(&c->views, view);

	for (int k = VOTE_NOTARIZE; k <= VOTE_FINALIZE; k++) {
		const struct certificate *held =
			slot_certificate(s, (enum vote_kind)k);

		if (held)
			output_certificate(c, CONSENSUS_ALL, held);
	}
}

/* What the host has not answered is asked once more. */
static void ask_again(struct consensus *c)
{
	for (uint64_t v = c->root.view + 1; v < c->views.limit; v++) {
		struct slot *s;

		if (!views_peek(&c->views, v))
			continue;
		s = views_slot(&c->views, v);
		s->asked_proofs = false;
		if (s->wants)
			output_ask_block(c, v, &s->wanted);
		for (int i = 0; i < 2; i++) {
			if (s->blocks[i].held &&
			    s->blocks[i].payload == PAYLOAD_ASKED)
				output_ask_payload(c, &s->blocks[i]);
		}
	}
}

static void send_own_proposal(struct consensus *c)
{
	const struct slot *s = views_peek(&c->views, c->view);

	if (s && is_leader(c) && s->blocks[0].held && s->blocks[0].is_signed)
		output_proposal(c, &s->blocks[0]);
}

static void judge_missing(struct consensus *c, enum consensus_matter matter,
			  uint64_t view, enum vote_kind kind,
			  enum consensus_reason why)
{
	const struct slot *s = views_peek(&c->views, view);
	struct voter_set who;

	if (!s)
		return;
	views_missing(&c->views, s, kind, &who);
	reasons_judge_voters(c, matter, view, why, &who);
}

/* SPEC consensus 5: the NULLIFY again, with what led into the view. */
static void resend(struct consensus *c)
{
	uint64_t delta_ms = timers_delta(c);
	uint32_t shift = c->resends < RESEND_SHIFT ? c->resends : RESEND_SHIFT;

	if (c->resend_ms == CONSENSUS_NEVER) {
		c->resend_ms = c->now_ms + 2 * delta_ms;
		return;
	}
	if (!is_due(c, c->resend_ms))
		return;
	judge_missing(c, MATTER_LEAVE, c->view, VOTE_NULLIFY,
		      WHY_NO_NULLIFICATION);
	c->resends++;
	c->resend_ms = c->now_ms + (2 * delta_ms << shift);
	if (c->entry_view != 0 && timers_is_repeater(c, c->view + c->resends))
		send_certificates(c, c->entry_view);
	send_own_proposal(c);
	send_own_votes(c, c->view, true);
	ask_again(c);
}

/* Another validator, and a different one in each round. */
static uint32_t responder(const struct consensus *c, uint64_t round)
{
	const uint32_t count = c->voters.count;

	return (uint32_t)((c->config.me + 1 + round % (count - 1)) % count);
}

/* SPEC consensus 8: repeat own votes and, in turns, the certificates from the
 * root on. The request helps a node that has fallen behind itself. */
void timers_rebroadcast(struct consensus *c)
{
	const uint64_t round = c->rebroadcasts++;
	const bool is_repeater = timers_is_repeater(c, round);
	uint64_t first = c->root.view + 1;
	uint64_t last = c->view;

	if (is_repeater && c->has_root_certificate)
		output_certificate(c, CONSENSUS_ALL, &c->root_certificate);
	for (uint64_t v = first; v <= last; v++) {
		if (v >= first + REBROADCAST_VIEWS &&
		    v + REBROADCAST_VIEWS < last)
			continue;
		if (is_repeater)
			send_certificates(c, v);
		send_own_votes(c, v, is_repeater);
	}
	send_own_proposal(c);
	while (first < last && views_peek(&c->views, first) &&
	       (slot_certificate(views_peek(&c->views, first), VOTE_NOTARIZE) ||
		slot_certificate(views_peek(&c->views, first), VOTE_NULLIFY)))
		first++;
	output_request(c, is_repeater ? CONSENSUS_ALL : responder(c, round),
		       first);
	ask_again(c);
}

/* SPEC consensus 7: what the next final block lacks. */
static void judge_commit(struct consensus *c)
{
	uint64_t view = c->view;

	if (c->final_view > c->root.view) {
		reasons_judge(c, MATTER_COMMIT, c->final_view, WHY_CHAIN_OPEN);
		return;
	}
	while (view > c->root.view &&
	       !slot_notarized(views_peek(&c->views, view)))
		view--;
	if (view == c->root.view)
		reasons_judge(c, MATTER_COMMIT, c->view, WHY_NONE_NOTARIZED);
	else
		judge_missing(c, MATTER_COMMIT, view, VOTE_FINALIZE,
			      WHY_NO_FINALIZATION);
}

/* SPEC consensus 8: one that imports says again what it signed before, too. Who
 * has the blocks may lack just these votes to show that they are final. */
static void run_standstill(struct consensus *c)
{
	uint64_t interval_ms = 5 * timers_delta(c);

	if (MUTANT(NO_STANDSTILL))
		return;
	if (c->standstill_ms == CONSENSUS_NEVER) {
		c->standstill_ms = c->now_ms + interval_ms;
		return;
	}
	if (!is_due(c, c->standstill_ms))
		return;
	c->standstill_ms = c->now_ms + interval_ms;
	c->stalled_view = c->final_view;
	if (!c->syncing)
		judge_commit(c);
	if (MUTANT(NULLIFY_AFTER_FINALIZE))
		sign_nullify(c, c->view - 1, WHY_QUORUM_LATE);
	timers_rebroadcast(c);
}

void timers_run(struct consensus *c)
{
	if (c->syncing) {
		c->clock_ms = CONSENSUS_NEVER;
		run_standstill(c);
		return;
	}
	if (!is_working(c)) {
		reasons_judge(c, MATTER_NULLIFY, c->view, WHY_NO_WORK);
		c->clock_ms = CONSENSUS_NEVER;
		c->standstill_ms = CONSENSUS_NEVER;
		return;
	}
	if (c->clock_ms == CONSENSUS_NEVER)
		c->clock_ms = c->now_ms;
	run_view_timers(c);
	if (has_nullified(c))
		resend(c);
	run_standstill(c);
}

static void sooner(const struct consensus *c, uint64_t *next_ms, uint64_t at_ms)
{
	if (at_ms == CONSENSUS_NEVER)
		return;
	if (at_ms < c->now_ms)
		at_ms = c->now_ms;
	if (at_ms < *next_ms)
		*next_ms = at_ms;
}

/* When the leader may build, if the host has not been asked to. */
static void next_build(const struct consensus *c, uint64_t *next_ms)
{
	uint64_t interval_ms = c->block_ms + c->config.interval_ms;
	uint64_t empty_ms = c->clock_ms + empty_wait(c);
	uint64_t go_on_ms = c->clock_ms + go_on_wait(c);

	if (!is_leader(c) || c->build == BUILD_ASKED)
		return;
	if (interval_ms > c->now_ms)
		sooner(c, next_ms, interval_ms);
	if (empty_ms > c->now_ms)
		sooner(c, next_ms, empty_ms);
	if (go_on_ms > c->now_ms)
		sooner(c, next_ms, go_on_ms);
}

/* When the view may be given up: by rule 1, or at once when it has lasted for
 * a delta, which otherwise makes no difference. */
static void next_nullify(const struct consensus *c, uint64_t *next_ms)
{
	const struct slot *s = views_peek(&c->views, c->view);
	uint64_t delta_ms = timers_delta(c), most_ms = patience(c);
	uint64_t late_ms = c->clock_ms + 2 * most_ms;

	if ((s && s->blocks[0].held) || c->now_ms >= late_ms)
		late_ms = c->clock_ms + 3 * most_ms;
	if (c->now_ms < late_ms)
		sooner(c, next_ms, late_ms);
	if (most_ms > delta_ms && c->now_ms < c->clock_ms + delta_ms)
		sooner(c, next_ms, c->clock_ms + delta_ms);
}

uint64_t timers_next(const struct consensus *c)
{
	uint64_t next_ms = CONSENSUS_NEVER;

	if (!c->started || c->root.seals)
		return CONSENSUS_NEVER;
	sooner(c, &next_ms, recall_next(c));
	if (c->syncing) {
		sooner(c, &next_ms, c->standstill_ms);
		return next_ms;
	}
	if (c->recheck_ms > c->now_ms)
		sooner(c, &next_ms, c->recheck_ms);
	if (c->clock_ms == CONSENSUS_NEVER) {
		if (c->config.heartbeat_ms != 0)
			sooner(c, &next_ms,
			       c->finalised_ms + c->config.heartbeat_ms +
				       (is_leader(c) ? 0 : c->config.delta_ms));
		return next_ms;
	}
	if (has_nullified(c))
		sooner(c, &next_ms, c->resend_ms);
	else
		next_nullify(c, &next_ms);
	sooner(c, &next_ms, c->standstill_ms);
	next_build(c, &next_ms);
	return next_ms;
}
