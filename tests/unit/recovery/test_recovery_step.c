/* Every sequence of events around one validator, within small bounds.
 *
 * The model has a disk, a process that can crash between any two effects, one
 * configured peer, and an operator. It records which evidence the node has
 * received, and compares the node's behaviour with it after every action. */
#include "recovery/step.h"

#include "base/arena.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define BASE_HEIGHT  3U /* the node's last block when the model begins */
#define LOST_HEIGHT  5U /* the last block of a peer with lost blocks */
#define FALSE_HEIGHT 50U
#define RESTARTS_MAX 2U
#define BLOCKS_MAX   2U
#define SEEN_SLOTS   (1U << 19)
#define TRACE_MAX    256U

enum loss {
	LOSS_NONE,
	LOSS_OLD_COPY, /* of the whole directory, with its sign log */
	LOSS_RESTORED, /* from a backup, with a new sign log */
};

enum peer {
	PEER_FOLLOWS,
	PEER_LIES,     /* about its height */
	PEER_HAS_LOST, /* blocks, which extend the node's chain */
	PEER_FORKED,   /* the node has continued without those blocks */
};

struct setting {
	enum recovery_role role;
	enum loss loss;
	enum peer peer;
	bool is_sole, is_data_old, records_gaps, has_later_backup;
};

struct world {
	struct recovery_state disk, state;
	bool is_running, has_signed; /* in this process */
	uint32_t crash_in;	     /* writes until the crash, or 0 */
	uint32_t restarts, blocks;

	uint64_t now_ms, started_ms;
	uint64_t height, last_ms;
	struct history_gap recorded;
	bool is_log_unknown, has_later_backup, has_later_set;
	bool is_log_replaced; /* in this epoch */
	bool has_recalled;    /* consensus has, in this process */

	enum peer peer;
	bool is_connected;
	uint64_t branch, branch_ms; /* the last common block with that peer */

	/* The truth. */
	bool knows_conflict, knows_claim, is_confirmed;
	bool is_outvoted, is_peer_proven;
	bool has_epoch_returned; /* and the key may have signed in it */
	uint32_t gaps;
};

static const struct public_key PEER = {{1}};
static struct setting setting;
static struct electorate voters;
static uint64_t *visited;
static uint32_t state_count, gap_count, pause_count, return_count;
static const char *trace[TRACE_MAX];
static uint32_t depth;

static void require(bool condition, const char *property)
{
	if (condition)
		return;
	for (uint32_t i = 0; i < depth; i++)
		print_message("%s, ", trace[i]);
	fail_msg("%s (role %d, loss %d, peer %d, sole %d, old %d, recorded %d, "
		 "backup %d)",
		 property, setting.role, setting.loss, setting.peer,
		 setting.is_sole, setting.is_data_old, setting.records_gaps,
		 setting.has_later_backup);
}

/* --- The node --- */

static uint64_t peer_height(const struct world *w)
{
	if (w->peer == PEER_FOLLOWS)
		return w->height;
	return w->peer == PEER_LIES ? FALSE_HEIGHT : LOST_HEIGHT;
}

/* Every block has the view of its height. */
static struct recovery_observation observe(const struct world *w)
{
	return (struct recovery_observation){
		.facts = {.role = setting.role,
			  .is_log_unknown = w->is_log_unknown,
			  .has_later_copy = w->has_later_backup,
			  .has_later_set = w->has_later_set,
			  .has_configured_peer = true,
			  .has_disconnected_peer = !w->is_connected},
		.voters = &voters,
		.last_height = w->height,
		.last_ms = w->last_ms,
		.final_height = w->height,
		.root_view = w->height,
		.own_finalize_view = w->height,
		.recorded = w->recorded,
		.has_branch = w->state.saved.conflict_height > 0,
		.branch_ms = w->state.saved.common_height ? w->branch_ms : 0,
		.now_ms = w->now_ms + (w->state.up_s > 0),
		.started_ms = w->started_ms};
}

/* Returns whether the effect has written to the disk. */
static bool carry_out(struct world *w, enum recovery_effect effect)
{
	if (effect == RECOVERY_SAVE)
		w->disk.saved = w->state.saved;
	else if (effect == RECOVERY_SAVE_EARLIER_GAP)
		w->disk.earlier_gap = w->state.earlier_gap;
	else if (effect == RECOVERY_SAVE_RETURNED)
		w->disk.returned_until_ms = w->state.returned_until_ms;
	else if (effect == RECOVERY_SAVE_ABANDONED)
		w->disk.abandoned = w->state.abandoned;
	else if (effect == RECOVERY_DISMISS_BACKUPS)
		w->has_later_backup = false;
	else
		return false;
	return true;
}

static bool is_paused(const struct world *w)
{
	const struct recovery_observation o = observe(w);

	return recovery_is_paused(&w->state, &o.facts);
}

/* The part of consensus; see recall_set_paused(). */
static void step_consensus(struct world *w)
{
	if (!is_paused(w)) {
		w->is_log_unknown = w->has_epoch_returned = false;
		w->has_recalled = true;
	} else if (w->has_recalled && w->is_log_replaced &&
		   recovery_is_alone(setting.role)) {
		w->is_log_unknown |=
			recovery_refutes_log(&w->state, w->has_later_set);
	}
}

static void deliver(struct world *w, struct recovery_event event)
{
	if (!w->is_running)
		return;

	const struct recovery_observation o = observe(w);

	event.seen = &o;

	const struct recovery_step step = recovery_step(&w->state, &event);

	w->state = step.next;
	for (enum recovery_effect i = 0; i < RECOVERY_EFFECTS; i++) {
		if (step.effects[i] && w->is_running && carry_out(w, i) &&
		    w->crash_in > 0 && --w->crash_in == 0)
			w->is_running = false;
	}
	w->is_running &= !step.effects[RECOVERY_RESTART];
}

static bool may_sign(const struct world *w)
{
	return w->is_running && !is_paused(w) && !w->is_log_unknown;
}

static void claim(struct world *w)
{
	const bool is_listening =
		!w->has_signed && w->state.up_s < RECOVERY_LISTEN_S;

	w->knows_claim |= w->is_running && w->peer == PEER_HAS_LOST &&
			  !w->is_confirmed && recovery_is_alone(setting.role) &&
			  is_listening;
	deliver(w, (struct recovery_event){RECOVERY_CLAIM,
					   .peer = {PEER, peer_height(w)}});
}

static void pass(struct world *w, uint32_t seconds)
{
	for (uint32_t i = 0; i < seconds && w->is_running; i++) {
		deliver(w, (struct recovery_event){.kind = RECOVERY_SECOND});
		if (w->is_log_unknown)
			deliver(w, (struct recovery_event){RECOVERY_DOUBTING,
							   .voter = 0});
		if (w->is_connected && w->state.is_held)
			claim(w);
		w->knows_claim &= w->state.still_s < RECOVERY_CLAIM_S;
		deliver(w, (struct recovery_event){.kind = RECOVERY_REVIEW});
		if (w->is_running)
			step_consensus(w);
	}
}

/* Nothing depends on the seconds between the two limits. */
static void pass_minutes(struct world *w)
{
	pass(w, RECOVERY_LISTEN_S + 2);
	if (w->state.still_s < RECOVERY_CLAIM_S)
		w->state.still_s = RECOVERY_CLAIM_S - 1;
	pass(w, 2);
}

static void start(struct world *w)
{
	w->state = w->disk;
	w->is_running = true;
	w->has_signed = w->is_connected = w->is_outvoted = false;
	w->has_recalled = false;
	w->started_ms = w->now_ms += 10;
	w->has_later_set &= !w->disk.saved.abandons_epochs;
	if (w->disk.saved.replaces_log) {
		w->is_log_unknown = w->is_log_replaced = true;
		deliver(w,
			(struct recovery_event){.kind = RECOVERY_LOG_REPLACED});
	}
	require(w->is_log_unknown || !w->has_epoch_returned,
		"a returned epoch needs a recovery after a restart");
	deliver(w, (struct recovery_event){
			   RECOVERY_START,
			   .start = {.log_view = w->height,
				     .is_log_lost = w->is_log_unknown,
				     .is_data_old = setting.is_data_old}});
	if (w->is_running && !w->is_log_unknown)
		step_consensus(w);
}

/* Returns false if a crash has come first. */
static bool apply(struct world *w, uint64_t time_ms, bool follows_gap,
		  bool seals)
{
	deliver(w, (struct recovery_event){
			   RECOVERY_BLOCK,
			   .block = {time_ms, seals, follows_gap}});
	if (!w->is_running)
		return false;
	if (follows_gap)
		w->recorded = (struct history_gap){w->last_ms, time_ms};
	w->height++;
	w->last_ms = time_ms;
	return true;
}

/* --- Actions; each returns false if it is impossible now --- */

static bool restart(struct world *w)
{
	if (w->is_running && w->restarts++ == RESTARTS_MAX)
		return false;
	start(w);
	return true;
}

static bool wait_a_second(struct world *w)
{
	if (w->state.still_s > 0)
		return false;
	pass(w, 1);
	return true;
}

static bool listen(struct world *w)
{
	pass(w, RECOVERY_LISTEN_S + 2);
	return true;
}

static bool wait_minutes(struct world *w)
{
	pass_minutes(w);
	return true;
}

static bool toggle_connection(struct world *w)
{
	w->is_connected = !w->is_connected;
	if (w->is_connected)
		claim(w);
	return true;
}

static bool serve(struct world *w, bool seals)
{
	const bool is_in_gap = w->last_ms < w->state.saved.gap_until_ms;

	if (!w->is_connected || w->peer != PEER_HAS_LOST)
		return false;
	if (!apply(w, w->last_ms + 1, false, seals))
		return true;
	if (w->height == LOST_HEIGHT) {
		w->peer = PEER_FOLLOWS;
		w->knows_claim = w->has_later_backup = false;
	}
	if (seals) {
		w->is_confirmed = false;
		w->has_epoch_returned |= is_in_gap;
		return_count += is_in_gap;
		/* The block is a write, too. */
		if (w->crash_in > 0 && --w->crash_in == 0) {
			w->is_running = false;
			return true;
		}
		/* As in transition_if_due(). */
		w->is_log_unknown |= w->last_ms < w->state.returned_until_ms;
		deliver(w, (struct recovery_event){RECOVERY_EPOCH,
						   .is_log_old =
							   w->is_log_unknown});
	}
	return true;
}

static bool serve_lost_block(struct world *w)
{
	return serve(w, false);
}

static bool prove(struct world *w, bool is_first)
{
	if (!w->is_connected || w->peer != PEER_FORKED)
		return false;
	w->knows_conflict |= w->gaps == 0 && !w->is_confirmed;
	deliver(w, (struct recovery_event){RECOVERY_CONFLICT,
					   .conflict = {PEER, true, LOST_HEIGHT,
							w->branch + 1, is_first,
							w->branch_ms}});
	w->is_peer_proven |= w->is_running;
	return true;
}

static bool prove_branch(struct world *w)
{
	return prove(w, true);
}

static bool prove_later_block(struct world *w)
{
	return prove(w, false);
}

static bool wipe_peer(struct world *w)
{
	if (!w->is_connected || w->peer != PEER_FORKED)
		return false;
	w->peer = PEER_FOLLOWS;
	w->is_peer_proven = false;
	deliver(w, (struct recovery_event){RECOVERY_CLAIM, .peer = {PEER, 0}});
	require(!recovery_find_abandoned(&w->state, &PEER),
		"a wiped peer counts again");
	return true;
}

/* Operators confirm only a real loss, and only until its gap has a block. */
static bool confirm(struct world *w)
{
	const struct recovery_observation o = observe(w);
	const struct recovery_decision d = recovery_assess(&w->state, &o);

	if (setting.loss == LOSS_NONE || w->gaps > 0 || !d.records_gap ||
	    w->state.restarts || w->state.still_s < RECOVERY_LISTEN_S ||
	    (d.restarts && w->restarts++ >= RESTARTS_MAX))
		return false;
	w->is_confirmed = true;
	w->knows_conflict = w->knows_claim = false;
	deliver(w, (struct recovery_event){.kind = RECOVERY_CONFIRM});
	return true;
}

static bool make_block(struct world *w)
{
	const struct recovery_observation o = observe(w);

	if (!may_sign(w) || w->blocks++ == BLOCKS_MAX)
		return false;

	const bool is_marked = recovery_precedes_gap(&w->state, &o, w->last_ms);

	require(is_marked || !w->is_confirmed || w->gaps > 0,
		"a confirmed rollback records a gap");
	if (!apply(w, w->now_ms + 2, is_marked && setting.records_gaps, false))
		return true;
	w->gaps += is_marked;
	if (w->peer == PEER_HAS_LOST) {
		w->peer = PEER_FORKED;
		w->branch = o.last_height;
		w->branch_ms = o.last_ms;
	}
	w->has_signed = true;
	w->now_ms += 10;
	return true;
}

/* --- Actions of the other validators, before the first new block --- */

static bool involves_others(const struct world *w)
{
	return setting.role == ROLE_NEEDS_OTHERS && w->blocks == 0;
}

static bool serve_end_of_epoch(struct world *w)
{
	return involves_others(w) && w->height + 1 == LOST_HEIGHT &&
	       serve(w, true);
}

/* Without a loss, one validator of four is faulty or has been restored. */
static bool report_rollback(struct world *w)
{
	const uint32_t count = setting.loss == LOSS_NONE ? 1 : 2;

	if (!involves_others(w))
		return false;
	for (uint32_t i = 1; i <= count; i++)
		deliver(w,
			(struct recovery_event){RECOVERY_DOUBTING, .voter = i});
	deliver(w, (struct recovery_event){RECOVERY_PEER_GAP,
					   .gap_until_ms = UINT64_MAX});
	return true;
}

static bool outvote(struct world *w)
{
	if (!involves_others(w) || setting.loss == LOSS_NONE ||
	    w->peer != PEER_FOLLOWS)
		return false;
	w->is_outvoted = true;
	deliver(w, (struct recovery_event){RECOVERY_COMPARED,
					   .is_outvoted = true});
	return true;
}

static bool prove_later_set(struct world *w)
{
	if (!involves_others(w) || setting.loss == LOSS_NONE ||
	    w->peer != PEER_FOLLOWS || w->is_confirmed || w->restarts > 0)
		return false;
	w->has_later_set = true;
	return true;
}

static bool confirm_while_stopped(struct world *w)
{
	const struct recovery_event event = {.kind = RECOVERY_SET_ABANDONED};

	if (!w->has_later_set || w->is_confirmed ||
	    w->restarts++ >= RESTARTS_MAX)
		return false;
	w->disk = recovery_step(&w->disk, &event).next;
	w->is_confirmed = true;
	start(w);
	return true;
}

#define ACTION(name)                                                           \
	{                                                                      \
#name, name                                                    \
	}
static const struct {
	const char *name;
	bool (*run)(struct world *w);
} ACTIONS[] = {
	ACTION(make_block),	  ACTION(confirm),
	ACTION(prove_branch),	  ACTION(prove_later_block),
	ACTION(serve_lost_block), ACTION(toggle_connection),
	ACTION(wipe_peer),	  ACTION(wait_a_second),
	ACTION(listen),		  ACTION(wait_minutes),
	ACTION(restart),	  ACTION(serve_end_of_epoch),
	ACTION(report_rollback),  ACTION(outvote),
	ACTION(prove_later_set),  ACTION(confirm_while_stopped),
};

/* --- Properties --- */

static bool reaches_signing(struct world w)
{
	if (!w.is_running)
		start(&w);
	pass_minutes(&w);
	return may_sign(&w);
}

static void check(const struct world *w)
{
	const bool knows_later_history = w->knows_conflict || w->knows_claim ||
					 w->has_later_backup ||
					 w->has_later_set || w->is_outvoted;

	pause_count += knows_later_history;
	gap_count += w->gaps;
	require(!knows_later_history || !may_sign(w),
		"no signing against known later history");
	require(w->gaps <= 1, "one rollback records one gap");
	if (setting.loss == LOSS_NONE)
		require(w->disk.saved.gap_until_ms == 0 && w->gaps == 0,
			"no restart or claim causes a gap");
	if (setting.loss != LOSS_NONE && w->gaps == 0)
		return;
	require(!recovery_refutes_log(&w->state, false) &&
			!(w->is_log_unknown && recovery_is_alone(setting.role)),
		"no restart or claim refutes the sign log");
	require(!w->is_peer_proven || w->disk.saved.peer_height == 0,
		"a proven peer causes no pause");
	/* The peer may stay away, or keep its claim, permanently. */
	require(reaches_signing(*w), "an intact node reaches signing");
}

/* --- The search --- */

static uint64_t mix(uint64_t sum, const uint64_t *values, size_t bytes)
{
	for (size_t i = 0; i < bytes / sizeof(*values); i++) {
		sum = (sum ^ values[i]) * UINT64_C(0x9e3779b97f4a7c15);
		sum ^= sum >> 29;
	}
	return sum;
}

static uint64_t mix_state(uint64_t sum, const struct recovery_state *s)
{
	const struct recovery_file *f = &s->saved;
	const uint32_t late_s = RECOVERY_LISTEN_S + 1;
	const uint64_t values[] = {f->gap_from_ms,
				   f->gap_until_ms,
				   f->is_gap_local,
				   f->peer_height,
				   f->conflict_height,
				   f->common_height,
				   f->is_outdated,
				   f->is_sole,
				   f->is_confirmed,
				   s->earlier_gap.until_ms,
				   s->abandoned.count,
				   s->returned_until_ms,
				   f->replaces_log,
				   f->abandons_epochs,
				   f->is_rolling_back,
				   voter_set_count(&s->doubting),
				   s->doubting_ms,
				   s->is_held,
				   s->was_sole,
				   s->restarts,
				   s->height,
				   s->opened_view,
				   s->up_s < late_s ? s->up_s : late_s,
				   s->still_s < late_s ? s->still_s : late_s,
				   s->still_s >= RECOVERY_CLAIM_S};

	return mix(sum, values, sizeof(values));
}

static bool is_new(const struct world *w)
{
	const uint64_t values[] = {
		w->is_running,	   w->has_signed,	w->restarts,
		w->blocks,	   w->now_ms,		w->started_ms,
		w->height,	   w->last_ms,		w->recorded.until_ms,
		w->is_log_unknown, w->has_later_backup, w->peer,
		w->is_connected,   w->branch,		w->knows_conflict,
		w->knows_claim,	   w->is_confirmed,	w->gaps,
		w->has_later_set,  w->is_log_replaced,	w->has_recalled,
		w->is_outvoted,	   w->is_peer_proven,	w->has_epoch_returned};
	uint64_t key = mix_state(mix(1, values, sizeof(values)), &w->disk);

	key = (w->is_running ? mix_state(key, &w->state) : key) | 1;
	for (size_t i = key >> 32;; i++) {
		uint64_t *slot = &visited[i % SEEN_SLOTS];

		if (*slot == key)
			return false;
		if (*slot == 0) {
			*slot = key;
			assert_true(++state_count < SEEN_SLOTS / 2);
			return true;
		}
	}
}

/* NOLINTNEXTLINE(misc-no-recursion): TRACE_MAX bounds the depth. */
static void explore(const struct world *from)
{
	if (!is_new(from))
		return;
	check(from);
	assert_true(++depth < TRACE_MAX);
	for (size_t i = 0; i < sizeof(ACTIONS) / sizeof(*ACTIONS); i++) {
		if (!from->is_running && ACTIONS[i].run != restart)
			continue;
		/* Without a crash, and then with one after each write. */
		for (uint32_t writes = 0;; writes++) {
			struct world w = *from;

			w.crash_in = writes;
			w.restarts += writes > 0;
			trace[depth - 1] = ACTIONS[i].name;
			if (w.restarts > RESTARTS_MAX + (writes == 0) ||
			    !ACTIONS[i].run(&w) || w.crash_in > 0)
				break;
			explore(&w);
		}
	}
	depth--;
}

static void explore_setting(void)
{
	static const uint32_t COUNTS[] = {[ROLE_NEEDS_OTHERS] = 4,
					  [ROLE_OWN_QUORUM] = 2,
					  [ROLE_ONLY_VALIDATOR] = 1};
	struct world w = {.now_ms = 100,
			  .height = BASE_HEIGHT,
			  .last_ms = BASE_HEIGHT,
			  .is_log_unknown = setting.loss == LOSS_RESTORED,
			  .is_log_replaced = setting.loss == LOSS_RESTORED,
			  .has_later_backup = setting.has_later_backup,
			  .peer = setting.peer};

	voters = (struct electorate){.count = COUNTS[setting.role]};
	for (uint32_t i = 0; i < voters.count; i++) {
		voters.voters[i].weight =
			i == 0 && recovery_is_alone(setting.role) ? 3 : 1;
		voters.total += voters.voters[i].weight;
	}
	if (setting.loss == LOSS_RESTORED)
		w.disk = recovery_step(&w.disk,
				       &(struct recovery_event){
					       RECOVERY_LOG_LOST,
					       .is_sole = setting.is_sole})
				 .next;
	visited = mem_alloc(SEEN_SLOTS * sizeof(*visited));
	explore(&w);
	free(visited);
}

/* Omits the settings in which a flag has no effect of its own. */
static bool is_distinct(void)
{
	const bool is_only = setting.role == ROLE_ONLY_VALIDATOR;
	const bool is_restored = setting.loss == LOSS_RESTORED;

	return (!setting.is_sole || (is_restored && is_only)) &&
	       (!setting.is_data_old ||
		(recovery_is_alone(setting.role) && !is_restored &&
		 !setting.has_later_backup)) &&
	       (setting.records_gaps || (is_only && is_restored)) &&
	       (!setting.has_later_backup ||
		(setting.loss == LOSS_OLD_COPY && is_only));
}

static void explore_loss(enum loss loss, enum peer other)
{
	state_count = gap_count = pause_count = depth = 0;
	for (unsigned bits = 0; bits < 3 << 5; bits++) {
		setting = (struct setting){
			.role = ROLE_NEEDS_OTHERS + (bits >> 5),
			.loss = loss,
			.peer = bits & 1 ? other : PEER_FOLLOWS,
			.is_sole = bits & 2,
			.is_data_old = bits & 4,
			.records_gaps = bits & 8,
			.has_later_backup = bits & 16};
		if (is_distinct())
			explore_setting();
	}
	print_message("%u states\n", state_count);
}

static void an_intact_node_signs_and_records_no_gap(void **state)
{
	(void)state;
	explore_loss(LOSS_NONE, PEER_LIES);
}

static void an_old_copy_respects_later_history(void **state)
{
	(void)state;
	explore_loss(LOSS_OLD_COPY, PEER_HAS_LOST);
	assert_true(gap_count > 0 && pause_count > 0);
}

static void a_restored_node_records_one_gap(void **state)
{
	(void)state;
	explore_loss(LOSS_RESTORED, PEER_HAS_LOST);
	assert_true(gap_count > 0 && pause_count > 0 && return_count > 0);
}

/* The copy of the disk predates the wipe of the peer. */
static void a_remembered_peer_with_another_height_pauses_signing(void **state)
{
	struct world w = {.disk.abandoned = {1, {{PEER, FALSE_HEIGHT}}},
			  .height = BASE_HEIGHT,
			  .peer = PEER_HAS_LOST};

	(void)state;
	setting = (struct setting){.role = ROLE_ONLY_VALIDATOR};
	voters = (struct electorate){.count = 1, .total = 1};
	start(&w);
	assert_true(may_sign(&w));
	claim(&w);
	start(&w);
	pass(&w, 2 * RECOVERY_LISTEN_S);
	assert_false(may_sign(&w));
}

TEST_SUITE(test_recovery_step)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_intact_node_signs_and_records_no_gap),
		cmocka_unit_test(an_old_copy_respects_later_history),
		cmocka_unit_test(a_restored_node_records_one_gap),
		cmocka_unit_test(
			a_remembered_peer_with_another_height_pauses_signing),
	};

	return cmocka_run_group_tests_name("recovery_step", tests, NULL, NULL);
}
