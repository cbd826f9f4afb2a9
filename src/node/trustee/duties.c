/* The trustee's loop: track the hidden votes, run a task for each owed message
 * and each obsolete seed, and submit the messages. */
#include "node/trustee/internal.h"

#include "base/arena.h"
#include "base/background_job.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/span.h"
#include "governance/hidden/form.h"
#include "governance/query/index.h"
#include "storage/trustee_seed.h"

#include <stdlib.h>
#include <utlist.h>

/* Seeds are checked while nothing is owed, so that a loss is reported early. */
#define CHECK_MS 10000U
#define RETRY_MS 1000U
/* Time for a former validator to learn of the end, and so to erase its seed,
 * before it loses its admission as a peer. */
#define LINGER_MS 60000U
/* The bridge and declarations share the nonces of the node's account. */
#define PENDING_MAX 8U

/* ---- Tracking ---- */

static struct tracked_vote *track(struct trustee_duties *d, uint32_t proposal)
{
	struct tracked_vote *vote;

	DL_SEARCH_SCALAR(d->votes, vote, proposal, proposal);
	if (!vote) {
		vote = mem_alloc(sizeof(*vote));
		vote->proposal = proposal;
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
				   .attempt = v->dkg.attempt};

	if (v->phase >= HIDDEN_OPENING || (t && t->fault)) {
		stage.duty = vote->may_have_seed ? DUTY_ERASE : DUTY_NONE;
	} else if (t && t->sent != SENT_SHARE) {
		stage.duty = DUTY_SERVE;
		stage.step = hidden_awaited_step(v, t);
	}
	return stage;
}

static bool is_same_stage(const struct vote_stage *a,
			  const struct vote_stage *b)
{
	return a->phase == b->phase && a->attempt == b->attempt &&
	       a->duty == b->duty && a->step == b->step;
}

static void update(const struct node *n, struct tracked_vote *vote)
{
	const struct vote_stage stage = stage_of(n, vote);

	if (is_same_stage(&stage, &vote->stage))
		return;
	if (stage.phase != vote->stage.phase ||
	    stage.attempt != vote->stage.attempt)
		vote->phase_ms = clock_mono_ms();
	if (stage.duty != vote->stage.duty)
		vote->error = ERR_OK;
	vote->may_have_seed |= stage.duty == DUTY_SERVE;
	vote->stage = stage;
	vote->height = ledger_last_block(n->ledger)->height;
	vote->task_ms = 0;
	vote->message.step = 0;
}

static bool is_over(const struct node *n, const struct tracked_vote *vote)
{
	if (!vote->stage.phase)
		return true;
	return vote->stage.phase >= HIDDEN_OPENING &&
	       (!sync_is_level(n) ||
		clock_span_ms(vote->phase_ms, clock_mono_ms()) > LINGER_MS);
}

static void update_all(struct node *n)
{
	struct trustee_duties *d = n->trustee;
	struct tracked_vote *vote;
	struct tracked_vote *next;

	DL_FOREACH_SAFE(d->votes, vote, next)
	{
		update(n, vote);
		if (!is_over(n, vote) || vote->may_have_seed ||
		    vote == d->job_vote)
			continue;
		DL_DELETE(d->votes, vote);
		free(vote);
	}
}

/* ---- Tasks ---- */

static enum err run_task(void *context, const atomic_bool *stop,
			 struct err_text *text)
{
	struct trustee_duties *d = ((struct node *)context)->trustee;

	(void)stop;
	d->is_seed_gone = d->job_stage.duty == DUTY_ERASE;
	if (d->job_stage.duty == DUTY_ORPHAN)
		return trustee_task_erase_orphan(&d->is_seed_gone, &d->task,
						 text);
	return d->is_seed_gone
		       ? trustee_seed_erase(d->keys, d->task.proposal, text)
		       : trustee_task_run(&d->task, text);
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

static void on_task_done(void *context, enum err e, const char *text)
{
	struct node *n = context;
	struct trustee_duties *d = n->trustee;
	struct tracked_vote *vote = d->job_vote;

	d->job_vote = NULL;
	trustee_wake(n);
	if (!is_same_stage(&d->job_stage, &vote->stage))
		return;
	note_result(vote, e, text);
	if (e)
		return;
	if (d->is_seed_gone) {
		vote->may_have_seed = false;
		log_debug(NODE, "trustee of proposal %u: no seed remains",
			  vote->proposal);
		return;
	}
	if (d->task.message.step && !vote->message.step)
		log_info(NODE,
			 "trustee of proposal %u: sending the step \"%s\"",
			 vote->proposal,
			 trustee_step_name(d->task.message.step));
	vote->message = d->task.message;
}

/* A node that is behind could publish the share of a vote that has since been
 * cancelled, so it waits until it is in sync. A check needs no quorum to
 * confirm that. */
static bool is_due(const struct node *n, const struct tracked_vote *vote)
{
	if (vote->height > commit_durable_height(n) ||
	    clock_mono_ms() < vote->task_ms)
		return false;
	if (vote->stage.duty != DUTY_SERVE)
		return vote->stage.duty != DUTY_NONE;
	return vote->stage.step ? sync_is_current(n) : sync_is_level(n);
}

/* An owed message comes before checks and erasures. */
static struct tracked_vote *next_due(const struct node *n)
{
	struct tracked_vote *first = NULL;
	struct tracked_vote *vote;

	DL_FOREACH (n->trustee->votes, vote) {
		if (!is_due(n, vote))
			continue;
		if (vote->stage.step && !vote->message.step)
			return vote;
		if (!first)
			first = vote;
	}
	return first;
}

static void start_task(struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	struct trustee_duties *d = n->trustee;

	if (n->stopping || d->job || ledger_is_in_block(n->ledger))
		return;
	update_all(n);

	struct tracked_vote *vote = next_due(n);

	if (!vote)
		return;
	d->job_vote = vote;
	d->job_stage = vote->stage;
	d->task = (struct trustee_task){
		.keys = d->keys,
		.genesis = n->genesis_hash,
		.trustee = *secret_key_public(n->key),
		.proposal = vote->proposal,
		.time_ms = ledger_last_block(n->ledger)->time_ms,
	};
	if (vote->stage.duty == DUTY_SERVE) {
		d->task.privacy =
			governance_proposal(g, vote->proposal)->privacy;
		d->task.vote = *governance_hidden_vote(g, vote->proposal);
	}
	background_job_start(&d->job, n->loop, run_task, on_task_done, n);
}

/* ---- Messages ---- */

static void submit_messages(struct node *n)
{
	const struct tracked_vote *vote;
	unsigned pending = 0;

	DL_FOREACH (n->trustee->votes, vote) {
		const struct trustee_message *m = &vote->message;
		const struct payload p = {
			.kind = PAYLOAD_TRUSTEE,
			.trustee = {.proposal = vote->proposal,
				    .step = m->step,
				    .round = vote->stage.attempt,
				    .data = {m->data, m->size}},
		};

		if (m->step && pending < PENDING_MAX &&
		    !own_txs_say(n->own_txs, &p))
			pending += own_txs_problem(n->own_txs, &p) == ERR_OK;
	}
}

static void on_wake(struct ev_loop *loop, ev_timer *w, int events)
{
	struct node *n = w->data;

	(void)loop;
	(void)events;
	start_task(n);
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
	char label[NODE_LABEL_BYTES];

	if (clock_span_ms(time_ms, clock_wall_ms()) >= MS_DAY)
		return;
	n->trustee->barred += event->from == TRUSTEE_EVENT_BARRED;
	log_warn(NODE, "proposal %u: trustee %s %s", event->proposal,
		 label_of_key(label, n,
			      &governance_account(g, event->account)->key),
		 event->from == TRUSTEE_EVENT_BARRED
			 ? "is barred for a false message"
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
		    event->from == TRUSTEE_EVENT_BARRED)
			note_fault(n, event, up->block.time_ms);
	}
	update_all(n);
	/* Under load, the timer may never run between two blocks. */
	start_task(n);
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
	background_job_cancel(&d->job);
	ev_timer_stop(n->loop, &d->wake);
	DL_FOREACH_SAFE(d->votes, vote, next)
	{
		free(vote);
	}
	free(d);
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
