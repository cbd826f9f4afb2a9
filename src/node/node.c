/* The turns of the loop: what is due, what was written;
 * and an orderly stop. Opening the parts is open.c. */
#include "node/state.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/driver/evidence_submit.h"
#include "node/driver/payload.h"
#include "node/epoch/candidate.h"
#include "node/epoch/later_epoch.h"
#include "node/epoch/transition.h"
#include "node/mempool/forward.h"
#include "node/mempool/seal.h"
#include "node/monitor/alerts.h"
#include "node/monitor/facts.h"
#include "node/monitor/monitor.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/peers/link_reports.h"
#include "node/sync/snapshots.h"
#include "node/sync/state_sync.h"
#include "node/trustee/trustee.h"
#include "statesync/join.h"
#include "storage/reserve.h"

#include <stdarg.h>
#include <stdlib.h>

void node_keep_reason(struct node *n, enum err e, const char *text)
{
	struct last_word word = {.code = e, .time_ms = clock_wall_ms()};

	err_set(&word.text, e, "%s", text);
	last_word_keep(n->config->data_dir, &word);
}

void node_fail(struct node *n, enum err e, const char *format, ...)
{
	char message[512];
	va_list args;

	if (n->stopped_by != ERR_OK)
		return;
	va_start(args, format);
	vsnprintf(message, sizeof(message), format, args);
	va_end(args);
	log_error(NODE, "STOPPING: %s: %s%s%s", error_info(e)->sentence,
		  message, e == ERR_DISK_FULL ? "; " : "",
		  e == ERR_DISK_FULL ? reserve_advice(n->config->data_dir)
				     : "");
	node_keep_reason(n, e, message);
	n->stopped_by = e;
	node_stop(n);
}

void node_stop(struct node *n)
{
	n->stopping = true;
	n->starts_over = false;
	ev_break(n->loop, EVBREAK_ALL);
}

bool node_starts_over(const struct node *n)
{
	return n->starts_over;
}

enum err node_stopped_by(const struct node *n)
{
	return n->stopped_by;
}

bool node_is_validator(const struct node *n)
{
	return n->me != CONSENSUS_OBSERVER;
}

const char *node_path(struct node *n, const char *name)
{
	if (file_path(n->path, n->config->data_dir, name) != ERR_OK)
		n->path[0] = '\0'; /* Opening "" fails with a clear error. */
	return n->path;
}

struct arena *node_arena(struct node *n, size_t body_size)
{
	arena_reset(&n->arena);
	n->arena.limit = wire_arena_limit(body_size);
	return &n->arena;
}

struct arena *node_arena_in(struct node *n, size_t body_size)
{
	arena_reset(&n->arena_in);
	n->arena_in.limit = wire_arena_limit(body_size);
	return &n->arena_in;
}

void node_arm(struct node *n, struct ev_timer *timer, uint64_t at_mono_ms)
{
	uint64_t now = clock_mono_ms();

	ev_timer_stop(n->loop, timer);
	if (at_mono_ms == CONSENSUS_NEVER)
		return;
	ev_now_update(n->loop);
	ev_timer_set(timer,
		     at_mono_ms > now ? (double)(at_mono_ms - now) / 1000. : 0.,
		     0.);
	ev_timer_start(n->loop, timer);
}

/* --- Work --- */

static void arm_deadline(struct node *n, uint64_t due_ms)
{
	uint64_t wall = clocks_now_ms(n);

	ev_timer_stop(n->loop, &n->deadline);
	if (due_ms == 0)
		return;
	/* Once due, the consensus timers run: look again only now and then. */
	node_arm(n, &n->deadline,
		 clock_mono_ms() + (due_ms > wall ? due_ms - wall : 1000));
}

/* Proofs and receipts wait for a checkpoint, which takes a block. */
uint64_t node_next_deadline_ms(const struct node *n)
{
	uint64_t rules =
		governance_next_block_ms(ledger_governance(n->ledger),
					 ledger_last_block(n->ledger)->time_ms);
	uint64_t checkpoint = ledger_checkpoint_deadline_ms(n->ledger);

	return checkpoint && (!rules || checkpoint < rules) ? checkpoint
							    : rules;
}

/* SPEC consensus 10: work is an unfinished batch, a deadline that block time
 * must reach, or validators who are to change. */
void node_update_work(struct node *n)
{
	uint64_t due = node_next_deadline_ms(n);
	bool has_work;

	batchpool_set_protocol(
		n->batches,
		governance_protocol(ledger_governance(n->ledger),
				    ledger_last_block(n->ledger)->height + 1));
	/* A finalised block that is not applied yet may meet the state's needs.
	 */
	has_work = batchpool_has_work(n->batches) ||
		   (!n->commit.queue &&
		    (epoch_may_name(n, clocks_now_ms(n), NULL) ||
		     epoch_wants_blocks(n) || lost_history_needs_block(n) ||
		     clocks_need_block(n) ||
		     (due > 0 && due <= clocks_now_ms(n))));
	arm_deadline(n, due);
	/* Further blocks would only lengthen a queue that cannot be applied. */
	drive_set_work(n, has_work && !commit_is_blocked(n));
}

static void on_deadline(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	node_update_work(w->data);
}

static void on_retry(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	payload_batch_changed(w->data);
}

/* --- Turns --- */

static void on_wake(struct ev_loop *loop)
{
	struct node *n = ev_userdata(loop);

	n->woke_us = clock_mono_us();
}

static void on_sleep(struct ev_loop *loop)
{
	struct node *n = ev_userdata(loop);
	const uint64_t took_us = clock_mono_us() - n->woke_us;

	drive_flush(n);
	if (took_us > n->longest_turn_us)
		n->longest_turn_us = took_us;
}

/* An active idle watcher keeps the loop from sleeping for one iteration. */
static void on_awake(struct ev_loop *loop, ev_idle *w, int events)
{
	(void)events;
	ev_idle_stop(loop, w);
}

static void on_prepare(struct ev_loop *loop, ev_prepare *w, int events)
{
	struct node *n = w->data;

	(void)events;
	transition_if_due(n);
	late_votes_look(n);
	if (txpool_flush(n->txpool))
		ev_idle_start(loop, &n->awake);
	workers_run_short(n->workers);
	seal_consider(n);
	drive_answer_asks(n);
	facts_tick(n);
}

static void on_written(struct ev_loop *loop, ev_async *w, int events)
{
	(void)loop;
	(void)events;
	drive_written(w->data);
}

void node_notify_written(void *context)
{
	struct node *n = context;

	ev_async_send(n->loop, &n->written);
}

static void on_second(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;

	(void)loop;
	(void)events;
	if (n->stopping)
		return;
	/* What is applied but not durable may have decided it yet. */
	txpool_expire(n->txpool, commit_durable_time_ms(n));
	tx_relay_on_second(n);
	forward_stale(n);
	later_epoch_on_second(n);
	recovery_on_second(n);
	peer_health_on_second(n);
	checkpoints_on_second(n);
	epoch_update_neighbours(n);
	snapshots_on_second(n);
	pruning_on_second(n);
	drive_compact(n);
	store_writer_verify_files(n->writer);
	clocks_on_second(n);
	clock_hold_on_second(n);
	monitor_on_second(n);
	alerts_on_second(n);
	notify_on_second(n);
	evidence_judge(n);
	link_reports_on_second(n);
	link_health_on_second(n);
	seating_on_second(n);
	candidate_look(n);
	/* The reports may show by now that the next set can start. */
	if (governance_next_validators(ledger_governance(n->ledger)))
		node_update_work(n);
	evidence_submit_tick(n);
	own_txs_on_second(n->own_txs);
	trustee_wake(n);
	state_sync_on_second(n);
}

static void on_stop_soon(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	node_stop(w->data);
}

void node_watch(struct node *n)
{
	ev_set_userdata(n->loop, n);
	ev_set_loop_release_cb(n->loop, on_sleep, on_wake);
	on_wake(n->loop);
	ev_prepare_init(&n->prepare, on_prepare);
	/* Before the network's own: what is said here leaves in this turn. */
	ev_set_priority(&n->prepare, EV_MAXPRI);
	n->prepare.data = n;
	ev_prepare_start(n->loop, &n->prepare);
	ev_idle_init(&n->awake, on_awake);
	ev_async_init(&n->written, on_written);
	n->written.data = n;
	ev_async_start(n->loop, &n->written);
	ev_timer_init(&n->deadline, on_deadline, 0, 0);
	n->deadline.data = n;
	ev_timer_init(&n->retry, on_retry, 0, 0);
	n->retry.data = n;
	ev_timer_init(&n->second, on_second, 1., 1.);
	n->second.data = n;
	ev_timer_start(n->loop, &n->second);
	ev_timer_init(&n->stop_soon, on_stop_soon, 0, 0);
	n->stop_soon.data = n;
}

void node_unwatch(struct node *n)
{
	ev_set_loop_release_cb(n->loop, NULL, NULL);
	ev_prepare_stop(n->loop, &n->prepare);
	ev_idle_stop(n->loop, &n->awake);
	ev_async_stop(n->loop, &n->written);
	ev_timer_stop(n->loop, &n->deadline);
	ev_timer_stop(n->loop, &n->retry);
	ev_timer_stop(n->loop, &n->second);
	ev_timer_stop(n->loop, &n->stop_soon);
}

void node_mark_stopping(struct node *n)
{
	n->stopping = true;
}

void node_start_over(struct node *n)
{
	node_stop(n);
	n->starts_over = true;
}

void node_reset_longest_turn(struct node *n)
{
	n->longest_turn_us = 0;
}
