/* The trustee's loop: track the hidden votes, run a task for each owed message
 * and each obsolete seed, and submit the messages. */
#include "node/trustee/internal.h"

#include "base/arena.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/span.h"
#include "governance/hidden/form.h"
#include "governance/query/index.h"
#include "node/monitor/concerned.h"
#include "storage/trustee_seed.h"

#include <stdlib.h>
#include <utlist.h>

/* Seeds are checked while nothing is owed, so that a loss is reported early. */
#define CHECK_MS 10000U
#define RETRY_MS 1000U
/* Time for a former validator to learn of the end, and so to erase its seed,
 * before it loses its admission as a peer. */
#define LINGER_MS 60000U
/* The bridge and declarations share the nonces of the node's account, and a
 * validator admits 1 MiB of an observer's pending transactions. */
#define PENDING_MAX 8U
/* A proof cannot be interrupted, and must not delay the node's exit. */
#define CANCEL_MS 1000U

/* ---- Tracking ---- */

static struct tracked_vote *track(struct trustee_duties *d, uint32_t proposal)
{
	struct tracked_vote *vote;

	DL_SEARCH_SCALAR(d->votes, vote, proposal, proposal);
	if (!vote) {
		vote = mem_alloc(sizeof(*vote));
		vote->proposal = proposal;
		vote->turn_ms = TURN_NEVER;
		DL_APPEND(d->votes, vote);
	}
	return vote;
}

/* A seed outlasts a ledger that is behind, as after `db wipe` or a restore. */
static struct vote_stage stage_of(const struct node *n,
				  const struct tracked_vote *vote)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct hidden_vote *v = governance_hidden_vote(g, vote->proposal);

	if (!v)
		return (struct vote_stage){
			.duty = vote->may_have_seed ? DUTY_ORPHAN : DUTY_NONE};

	const struct trustee *t = hidden_trustee(v, secret_key_public(n->key));
	struct vote_stage stage = {.phase = v->phase,
				   .attempt = v->dkg.attempt,
				   .mix_step = v->mix.step,
				   .holder = v->mix.steps[v->mix.step].trustee};

	if (phase_needs_no_seed(v->phase) ||
	    (t && (t->fault || turns_has_decrypted(v, t)))) {
		stage.duty = vote->may_have_seed ? DUTY_ERASE : DUTY_NONE;
	} else if (t && t->sent != SENT_SHARE) {
		stage.duty = DUTY_SERVE;
		stage.step = hidden_awaited_step(v, t);
	}
	return stage;
}

static bool is_same_progress(const struct vote_stage *a,
			     const struct vote_stage *b)
{
	return a->phase == b->phase && a->attempt == b->attempt &&
	       a->mix_step == b->mix_step && a->holder == b->holder;
}

static bool is_same_stage(const struct vote_stage *a,
			  const struct vote_stage *b)
{
	return is_same_progress(a, b) && a->duty == b->duty &&
	       a->step == b->step;
}

static void plan_turn(const struct node *n, struct tracked_vote *vote)
{
	const struct hidden_vote *v = governance_hidden_vote(
		ledger_governance(n->ledger), vote->proposal);

	vote->turn_ms = TURN_NEVER;
	if (vote->stage.duty != DUTY_SERVE)
		return;

	const uint64_t delay_ms =
		turns_delay_ms(v, vote->proposal,
			       hidden_trustee(v, secret_key_public(n->key)));

	if (delay_ms != TURN_NEVER)
		vote->turn_ms = clock_mono_ms() + delay_ms;
}

static void change_stage(const struct node *n, struct tracked_vote *vote,
			 const struct vote_stage *stage)
{
	if (!is_same_progress(stage, &vote->stage))
		vote->phase_ms = clock_mono_ms();
	if (stage->duty != vote->stage.duty)
		vote->error = ERR_OK;
	vote->may_have_seed |= stage->duty == DUTY_SERVE;
	vote->stage = *stage;
	vote->height = ledger_last_block(n->ledger)->height;
	vote->task_ms = 0;
	vote->message.step = 0;
	vote->has_retried = false;
	plan_turn(n, vote);
}

static bool is_over(const struct node *n, const struct tracked_vote *vote)
{
	if (!vote->stage.phase)
		return true;
	return phase_needs_no_seed(vote->stage.phase) &&
	       (!sync_is_level(n) ||
		clock_span_ms(vote->phase_ms, clock_mono_ms()) > LINGER_MS);
}

/* Two jobs must never write one seed file. */
static bool has_job(const struct trustee_duties *d,
		    const struct tracked_vote *vote)
{
	return vote == d->clerk.vote || vote == d->prover.vote;
}

static void update_all(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct trustee_duties *d = n->trustee;
	struct tracked_vote *vote;
	struct tracked_vote *next;

	DL_FOREACH_SAFE(d->votes, vote, next)
	{
		const struct vote_stage stage = stage_of(n, vote);

		if (!is_same_stage(&stage, &vote->stage))
			change_stage(n, vote, &stage);
		turns_update(vote, governance_hidden_vote(g, vote->proposal));
		if (!is_over(n, vote) || vote->may_have_seed ||
		    has_job(d, vote))
			continue;
		DL_DELETE(d->votes, vote);
		free(vote);
	}
}

/* ---- Tasks ---- */

/* A report is final, so an I/O error or an unmounted directory is no loss. A
 * node without a sign log may be a copy of the trustee that has the seed. */
static enum err serve(struct trustee_worker *w, struct err_text *text)
{
	const enum err e = trustee_task_run(&w->task, text);

	w->is_seed_lost = (e == ERR_NOT_FOUND || e == ERR_KEY_DAMAGED) &&
			  file_is_there(w->task.keys, "sign.log");
	return e;
}

static enum err run_task(void *context, const atomic_bool *stop,
			 struct err_text *text)
{
	struct trustee_worker *w = context;

	(void)stop;
	w->is_seed_lost = false;
	w->is_seed_gone = w->stage.duty == DUTY_ERASE;
	if (w->stage.duty == DUTY_ORPHAN)
		return trustee_task_erase_orphan(&w->is_seed_gone, &w->task,
						 text);
	return w->is_seed_gone ? trustee_seed_erase(w->task.keys,
						    w->task.proposal, text)
			       : serve(w, text);
}

static void note_result(struct tracked_vote *vote, enum err e, const char *text)
{
	const uint64_t now_ms = clock_mono_ms();

	vote->error = err_set(&vote->error_text, e, "%s", text);
	vote->task_ms = now_ms + (e ? RETRY_MS : CHECK_MS);
	if (e && lasting_is_due(&vote->error_log, now_ms))
		log_error(NODE, "trustee of proposal %u: %s", vote->proposal,
			  text);
	if (!e && lasting_is_over(&vote->error_log) &&
	    vote->stage.duty == DUTY_SERVE)
		log_info(NODE, "trustee of proposal %u: the seed is usable",
			 vote->proposal);
}

/* A turn can outlast the stage in which it was begun. */
static void take_turn(struct trustee_worker *w, enum err e)
{
	if (e) {
		turn_free(w->task.turn);
	} else if (w->task.turn) {
		w->vote->turn = w->task.turn;
		log_info(NODE,
			 "trustee of proposal %u: proved a %s of %u ballots",
			 w->vote->proposal,
			 turn_is_decryption(w->task.turn) ? "decryption"
							  : "shuffle",
			 w->task.vote.mix.ballots);
	}
	w->task.turn = NULL;
}

/* A validator that does not validate may be a copy without the seeds. */
static bool may_be_copy(const struct node *n)
{
	return !node_is_validator(n) &&
	       electorate_find(&n->voters, secret_key_public(n->key)) >= 0;
}

static void report_loss(const struct trustee_worker *w,
			struct tracked_vote *vote)
{
	const struct ledger *l = w->node->ledger;
	const struct hidden_vote *v = &w->task.vote;

	/* A message or turn that was made before the loss is still useful. */
	if (vote->message.step || vote->turn ||
	    governance_protocol(ledger_governance(l),
				ledger_last_block(l)->height) <
		    PROTOCOL_LOST_SEEDS ||
	    !hidden_can_report_loss(v, hidden_trustee(v, &w->task.trustee)))
		return;
	log_warn(NODE, "trustee of proposal %u: reporting the lost seed",
		 vote->proposal);
	vote->message = (struct trustee_message){.step = TRUSTEE_LOST};
}

static void on_task_done(void *context, enum err e, const char *text)
{
	struct trustee_worker *w = context;
	struct tracked_vote *vote = w->vote;

	take_turn(w, e);
	w->vote = NULL;
	trustee_wake(w->node);
	if (!is_same_stage(&w->stage, &vote->stage))
		return;
	note_result(vote, e, text);
	if (w->is_seed_lost && !may_be_copy(w->node))
		report_loss(w, vote);
	if (e)
		return;
	if (w->is_seed_gone) {
		vote->may_have_seed = false;
		log_debug(NODE, "trustee of proposal %u: no seed remains",
			  vote->proposal);
		return;
	}
	if (w->task.message.step && !vote->message.step)
		log_info(NODE,
			 "trustee of proposal %u: sending the step \"%s\"",
			 vote->proposal,
			 trustee_step_name(w->task.message.step));
	vote->message = w->task.message;
}

static bool needs_turn(const struct tracked_vote *vote)
{
	return !vote->turn && clock_mono_ms() >= vote->turn_ms;
}

/* A node that is behind could publish the share of a vote that has since been
 * cancelled, so it waits until it is in sync. A check needs no quorum to
 * confirm that. */
static bool is_due(const struct node *n, const struct tracked_vote *vote)
{
	const bool is_paused = clock_mono_ms() < vote->task_ms;

	if (vote->height > commit_durable_height(n) ||
	    has_job(n->trustee, vote))
		return false;
	if (needs_turn(vote))
		return !(vote->error && is_paused) && sync_is_current(n);
	if (is_paused)
		return false;
	if (vote->stage.duty != DUTY_SERVE)
		return vote->stage.duty != DUTY_NONE;
	return vote->stage.step ? sync_is_current(n) : sync_is_level(n);
}

/* An owed message comes before checks and erasures. */
static struct tracked_vote *next_due(const struct node *n, bool is_turn)
{
	struct tracked_vote *first = NULL;
	struct tracked_vote *vote;

	DL_FOREACH (n->trustee->votes, vote) {
		if (!is_due(n, vote) || needs_turn(vote) != is_turn)
			continue;
		if (vote->stage.step && !vote->message.step)
			return vote;
		if (!first)
			first = vote;
	}
	return first;
}

static void start_task(struct node *n, struct trustee_worker *w)
{
	const struct governance *g = ledger_governance(n->ledger);
	const bool is_turn = w == &n->trustee->prover;
	struct tracked_vote *vote = w->job ? NULL : next_due(n, is_turn);

	if (!vote)
		return;
	w->node = n;
	w->vote = vote;
	w->stage = vote->stage;
	w->task = (struct trustee_task){
		.keys = n->trustee->keys,
		.genesis = n->genesis_hash,
		.trustee = *secret_key_public(n->key),
		.proposal = vote->proposal,
		.time_ms = ledger_last_block(n->ledger)->time_ms,
	};
	if (vote->stage.duty == DUTY_SERVE) {
		const struct hidden_vote *v =
			governance_hidden_vote(g, vote->proposal);

		w->task.privacy =
			governance_proposal(g, vote->proposal)->privacy;
		w->task.vote = *v;
		if (is_turn)
			w->task.turn =
				turn_new(g, vote->proposal,
					 hidden_trustee(v, &w->task.trustee));
	}
	background_job_start(&w->job, n->loop, run_task, on_task_done, w);
}

static void start_tasks(struct node *n)
{
	if (n->stopping || ledger_is_in_block(n->ledger))
		return;
	update_all(n);
	start_task(n, &n->trustee->prover);
	start_task(n, &n->trustee->clerk);
}

/* ---- Messages ---- */

bool duties_can_send(const struct node *n)
{
	return own_txs_pending(n->own_txs, PAYLOAD_TRUSTEE) < PENDING_MAX;
}

/* The short messages come first, because their deadlines are the shortest. */
static void submit_messages(struct node *n)
{
	struct tracked_vote *vote;

	DL_FOREACH (n->trustee->votes, vote) {
		const struct trustee_message *m = &vote->message;
		const struct payload p = {
			.kind = PAYLOAD_TRUSTEE,
			.trustee = {.proposal = vote->proposal,
				    .step = m->step,
				    .round = vote->stage.attempt,
				    .data = {m->data, m->size}},
		};

		if (m->step && duties_can_send(n))
			own_txs_say(n->own_txs, &p);
	}
	DL_FOREACH (n->trustee->votes, vote)
		turns_send(n, vote);
}

static void on_wake(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;

	(void)loop;
	(void)events;
	start_tasks(n);
	if (!n->stopping && sync_is_current(n))
		submit_messages(n);
}

void trustee_wake(struct node *n)
{
	struct trustee_duties *d = n->trustee;

	if (d && d->votes && !ev_is_active(&d->wake))
		node_arm(n, &d->wake, clock_mono_ms());
}

/* Faults in old blocks are skipped, so that a replay notifies nobody. */
static void note_fault(struct node *n, const struct governance_event *event,
		       uint64_t time_ms)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct public_key *key =
		&governance_account(g, event->account)->key;
	char label[NODE_LABEL_BYTES];

	if (clock_span_ms(time_ms, network_time_ms()) >= MS_DAY)
		return;
	if (event->from == TRUSTEE_EVENT_BARRED) {
		n->trustee->barred++;
		concerned_note(n, RULE_TRUSTEE_BARRED, key);
	}
	log_warn(NODE, "proposal %u: trustee %s %s", event->proposal,
		 label_of_key(label, n, key),
		 event->from == TRUSTEE_EVENT_BARRED
			 ? "is barred for a false message"
		 : event->from == TRUSTEE_EVENT_LOST
			 ? "has lost its seed"
			 : "is removed for missing a deadline");
}

void trustee_on_applied(struct node *n, const struct ledger_update *up)
{
	for (size_t i = 0; i < up->event_count; i++) {
		const struct governance_event *event = &up->events[i];

		if (event->kind != EVENT_TRUSTEE)
			continue;
		track(n->trustee, event->proposal);
		if (event->from == TRUSTEE_EVENT_ABSENT ||
		    event->from == TRUSTEE_EVENT_LOST ||
		    event->from == TRUSTEE_EVENT_BARRED)
			note_fault(n, event, up->block.time_ms);
	}
	update_all(n);
	/* Under load, the timer may never run between two blocks. */
	start_tasks(n);
}

/* ---- Opening and closing ---- */

static void track_running_votes(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct index_query running = {
		.states = 1U << STATE_SUBMITTED | 1U << STATE_VOTING |
			  1U << STATE_DECRYPTING,
		.ascending = true,
	};
	struct index_place place = {0, 0};
	struct index_walk walk;

	index_begin(&walk, governance_index(g), &running, &place);
	while (index_next(&walk, &place))
		if (governance_hidden_vote(g, place.number))
			track(n->trustee, place.number);
}

enum err trustee_open(struct node *n, struct err_text *text)
{
	struct trustee_duties *d = n->trustee = mem_alloc(sizeof(*d));
	struct trustee_seed_list seeds = {NULL, 0};
	struct err_text why = {""};

	ev_timer_init(&d->wake, on_wake, 0, 0);
	d->wake.data = n;
	if (file_path(d->keys, n->config->data_dir, "keys"))
		return err_set(text, ERR_IO, "path too long");
	if (trustee_seed_list(&seeds, d->keys, &why))
		log_warn(NODE, "cannot find obsolete trustee seeds: %s",
			 why.text);
	track_running_votes(n);
	for (size_t i = 0; i < seeds.count; i++)
		track(d, seeds.proposals[i])->may_have_seed = true;
	free(seeds.proposals);
	update_all(n);
	return ERR_OK;
}

void trustee_close(struct node *n)
{
	struct trustee_duties *d = n->trustee;
	struct tracked_vote *vote;
	struct tracked_vote *next;

	if (!d)
		return;
	background_job_cancel(&d->clerk.job);
	ev_timer_stop(n->loop, &d->wake);
	DL_FOREACH_SAFE(d->votes, vote, next)
	{
		turn_free(vote->turn);
		free(vote);
	}
	if (background_job_cancel_within(&d->prover.job, CANCEL_MS)) {
		turn_free(d->prover.task.turn);
		free(d);
	}
	n->trustee = NULL;
}

bool trustee_has_duty(const struct node *n)
{
	const struct tracked_vote *vote;

	DL_SEARCH_SCALAR(n->trustee->votes, vote, stage.duty, DUTY_SERVE);
	return vote != NULL;
}

static bool is_listed(const struct public_key *list, size_t count,
		      const struct public_key *key)
{
	for (size_t i = 0; i < count; i++)
		if (public_key_equal(&list[i], key))
			return true;
	return false;
}

size_t trustee_list_former(const struct node *n, struct public_key *out,
			   size_t max)
{
	const struct governance *g = ledger_governance(n->ledger);
	const struct tracked_vote *vote;
	size_t count = 0;

	DL_FOREACH (n->trustee ? n->trustee->votes : NULL, vote) {
		const struct hidden_vote *v =
			governance_hidden_vote(g, vote->proposal);

		if (!v || is_over(n, vote))
			continue;
		for (uint32_t i = 0; i < v->count && count < max; i++) {
			const struct trustee *t = &v->trustees[i];

			if (!t->fault &&
			    electorate_find(&n->voters, &t->key) < 0 &&
			    !is_listed(out, count, &t->key))
				out[count++] = t->key;
		}
	}
	return count;
}
