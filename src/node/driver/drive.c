/* Events into consensus; its updates carried out in one fixed order: persist,
 * send, commit, arm the timer. */
#include "node/state.h"

#include "node/driver/drive.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "net/codec.h"
#include "node/commit/commit.h"
#include "node/driver/clocks.h"
#include "node/driver/evidence.h"
#include "node/driver/payload.h"
#include "node/driver/sign_recovery.h"
#include "node/driver/timing.h"
#include "node/epoch/transition.h"
#include "node/mempool/seal.h"
#include "node/monitor/hooks.h"
#include "node/open.h"
#include "node/sync/sync.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

/* The sign log is cut down when it is longer than this, and than twice what
 * was left of it the last time. */
#define SIGNLOG_BYTES (512u * 1024u)
/* Longer than a batch waits for its block in a network that is well. */
#define WRITE_LATER_MS 20u

static void on_patience(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	drive_hurry(w->data);
}

/* The turn of the loop ends with drive_answer_asks. */
static void on_build_due(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)w;
	(void)events;
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};

	(void)loop;
	(void)events;
	drive_event(w->data, &ev);
}

void drive_init(struct node *n)
{
	ev_timer_init(&n->drive.timer, on_timer, 0, 0);
	n->drive.timer.data = n;
	ev_timer_init(&n->drive.patience, on_patience, 0, 0);
	n->drive.patience.data = n;
	ev_timer_init(&n->drive.build_timer, on_build_due, 0, 0);
	n->drive.held_tail = &n->drive.held;
	n->drive.compact_at = SIGNLOG_BYTES;
	n->drive.writes_tail = &n->drive.writes;
}

void drive_fini(struct node *n)
{
	ev_timer_stop(n->loop, &n->drive.timer);
	ev_timer_stop(n->loop, &n->drive.patience);
	ev_timer_stop(n->loop, &n->drive.build_timer);
	while (n->drive.held) {
		struct held_message *m = n->drive.held;

		n->drive.held = m->next;
		free(m);
	}
	while (n->drive.writes) {
		struct pending_write *w = n->drive.writes;

		n->drive.writes = w->next;
		write_job_free(&w->job);
		w->dropped = true;
		if (w->subject)
			w->done(n, w);
		free(w);
	}
}

static void sign(void *context, const void *bytes, size_t size,
		 struct signature *out)
{
	const struct node *n = context;
	const bool is_ready = signer_sign(n->signer, out, SIGNER_CONSENSUS,
					  (struct bytes){bytes, size});

	assert(is_ready);
}

/* A leader's vote promises that it has the batches of its block, and the pool
 * may have dropped one while the token was signing. */
static bool is_signature_ready(void *context, const void *bytes, size_t size)
{
	const struct bytes message = {bytes, size};
	const struct node *n = context;
	struct signature signature;
	struct statement what;

	if (n->clock_hold.is_active)
		return false;
	if (!secret_key_token(n->key))
		return true;
	return signer_sign(n->signer, &signature, SIGNER_CONSENSUS, message) &&
	       !statement_parse(&what, &n->genesis_hash, message) &&
	       (what.kind != VOTE_PROPOSAL || payload_has_built(n, what.view));
}

bool drive_verify(void *context, const struct public_key *key,
		  const void *bytes, size_t size,
		  const struct signature *signature)
{
	(void)context;
	return sign_verify(key, bytes, size, signature);
}

/* --- Persist --- */

/* There is one. */
static struct pending_write *last_write(struct node *n)
{
	return (struct pending_write *)((char *)n->drive.writes_tail -
					offsetof(struct pending_write, next));
}

/* In order, as far as the writer has room. What it has none for waits here:
 * that it is little, drive_is_full sees to. */
static void submit_unsent(struct node *n)
{
	struct pending_write *w;
	struct err_text text = {""};
	enum err e;

	while ((w = n->drive.unsent)) {
		uint64_t sequence = store_writer_submit(n->writer, &w->job);

		if (sequence == 0)
			break;
		w->sequence = sequence;
		n->drive.unsent = w->next;
	}
	if (!w)
		return;
	/* Nothing may go on as if this were written. */
	e = store_writer_error(n->writer, &text);
	if (e != ERR_OK)
		node_fail(n, e, "failed to write to disk: %s", text.text);
}

static void queue_write(struct node *n, struct write_job **job,
			void (*done)(struct node *n, struct pending_write *w),
			void *subject, const struct hash *digest)
{
	struct pending_write *w = mem_alloc(sizeof(*w));

	w->log_position = n->drive.durable_position;
	if (n->drive.writes)
		w->log_position = last_write(n)->log_position;
	w->done = done;
	w->came_ms = clock_mono_ms();
	w->subject = subject;
	if (digest)
		w->digest = *digest;
	w->sequence = UINT64_MAX;
	w->job = *job;
	*job = NULL;
	*n->drive.writes_tail = w;
	n->drive.writes_tail = &w->next;
	if (!n->drive.unsent)
		n->drive.unsent = w;
	submit_unsent(n);
}

void drive_hurry(struct node *n)
{
	n->drive.is_urgent = true;
	ev_timer_stop(n->loop, &n->drive.patience);
}

void drive_write(struct node *n, struct write_job **job,
		 void (*done)(struct node *n, struct pending_write *w),
		 void *subject, const struct hash *digest)
{
	writeahead_release(n);
	queue_write(n, job, done, subject, digest);
	drive_hurry(n);
}

void drive_write_later(struct node *n, struct write_job **job,
		       void (*done)(struct node *n, struct pending_write *w),
		       const struct hash *digest)
{
	writeahead_release(n);
	queue_write(n, job, done, NULL, digest);
	if (!n->drive.is_urgent && !ev_is_active(&n->drive.patience))
		node_arm(n, &n->drive.patience,
			 clock_mono_ms() + WRITE_LATER_MS);
}

void drive_flush(struct node *n)
{
	if (n->drive.is_urgent)
		store_writer_go(n->writer);
	n->drive.is_urgent = false;
}

bool drive_is_full(const struct node *n)
{
	return n->drive.unsent || store_writer_queued_bytes(n->writer) >
					  n->config->write_bytes / 4;
}

static void persist(struct node *n, const struct consensus_update *up)
{
	struct write_job *job;

	if (up->record_count == 0)
		return;
	if (!node_is_validator(n)) { /* It signs nothing, or no more. */
		uint64_t *durable = &n->drive.durable_position;

		if (n->drive.writes && last_write(n)->log_position > *durable)
			durable = &last_write(n)->log_position;
		*durable = up->log_position;
		return;
	}
	job = write_job_new();
	writeahead_take_records(n, &job->records);
	for (size_t i = 0; i < up->record_count; i++)
		signlog_group_add(&job->records, up->records[i].data,
				  up->records[i].size);
	queue_write(n, &job, NULL, NULL, NULL);
	drive_hurry(n);
	last_write(n)->log_position = up->log_position;
}

static void is_compacted(struct node *n, struct pending_write *w)
{
	size_t bytes = store_writer_signlog_bytes(n->writer);

	(void)w;
	n->drive.compacting = false;
	n->drive.compact_at =
		bytes < SIGNLOG_BYTES / 2 ? SIGNLOG_BYTES : 2 * bytes;
	log_debug(NODE, "compacted the sign log to %zu bytes", bytes);
}

/* SPEC consensus 11: what is below the last durable block goes. */
void drive_compact(struct node *n)
{
	struct write_job *job;

	if (!node_is_validator(n) || n->drive.compacting ||
	    n->commit.durable_epoch != n->voters.epoch ||
	    store_writer_signlog_bytes(n->writer) < n->drive.compact_at)
		return;
	job = write_job_new();
	job->compacts = true;
	job->cut.epoch = n->commit.durable_epoch;
	job->cut.view =
		consensus_log_from(n->consensus, n->commit.durable_view);
	n->drive.compacting = true;
	drive_write(n, &job, is_compacted, NULL, NULL);
}

/* --- Send --- */

static void send_now(struct node *n, const struct held_message *m)
{
	enum net_class class_ = wire_kind_class(m->kind);
	char label[NODE_LABEL_BYTES];

	if (m->kind == WIRE_RECORDS)
		net_send_links(n->net, &m->to, m->kind,
			       (struct bytes){m->body, m->size});
	else if (m->to_all)
		net_broadcast_validators(n->net, class_, m->kind, m->body,
					 m->size);
	else if (net_send(n->net, &m->to, class_, m->kind, m->body, m->size) !=
		 ERR_OK)
		log_debug(CONSENSUS,
			  "failed to send a consensus message to validator %s",
			  label_of_key(label, n, &m->to));
}

static void hold(struct node *n, const struct consensus_message *m,
		 uint8_t kind, struct bytes body)
{
	struct held_message *h = mem_alloc(sizeof(*h) + body.size);

	h->release_after = m->release_after;
	h->to_all = m->to == CONSENSUS_ALL;
	if (!h->to_all)
		h->to = n->voters.voters[m->to].key;
	h->kind = kind;
	h->size = body.size;
	memcpy(h->body, body.data, body.size);
	*n->drive.held_tail = h;
	n->drive.held_tail = &h->next;
}

static struct bytes write_certificate(struct arena *a,
				      const struct certificate *c)
{
	size_t size = certificate_size(c);
	uint8_t *data = arena_alloc(a, size);
	struct writer w;

	assert(data);
	writer_init(&w, data, size);
	certificate_write(&w, c);
	assert(!w.bad);
	return (struct bytes){data, size};
}

/* No bytes for one whose payload is not here any more. */
static struct bytes encode_proposal(struct node *n, struct arena *a,
				    const struct block_proposal *p)
{
	struct bytes proofs[CONSENSUS_PROOFS_MAX];
	uint8_t header[BLOCK_HEADER_BYTES];
	struct wire_proposal m = {.signature = p->signature,
				  .proofs = proofs,
				  .proof_count = p->proof_count};
	const struct pooled_block *b;
	struct hash digest;
	struct bytes payload = {NULL, 0}, body;
	struct writer w;

	block_digest(&digest, &n->genesis_hash, &p->header);
	b = blockpool_find(n->blocks, &digest);
	if (!b && !hash_is_zero(&p->header.payload))
		return payload;
	if (b)
		payload = blockpool_payload(b);
	writer_init(&w, header, sizeof(header));
	block_header_write(&w, &p->header);
	m.header = (struct bytes){header, w.size};
	m.payload = payload;
	for (uint32_t i = 0; i < p->proof_count; i++)
		proofs[i] = write_certificate(a, p->proofs[i]);
	body = wire_encode_proposal(a, &m);
	free((void *)payload.data);
	return body;
}

static void hold_message(struct node *n, const struct consensus_message *m)
{
	struct arena *a = node_arena(n, LIMIT_MESSAGE_BYTES);
	uint8_t vote[VOTE_BYTES];
	struct bytes body;
	struct writer w;

	switch (m->kind) {
	case MESSAGE_PROPOSAL:
		body = encode_proposal(n, a, &m->proposal);
		if (body.data)
			hold(n, m, WIRE_PROPOSAL, body);
		break;
	case MESSAGE_VOTE:
		writer_init(&w, vote, sizeof(vote));
		vote_write(&w, &m->vote);
		hold(n, m, WIRE_VOTE, (struct bytes){vote, w.size});
		break;
	case MESSAGE_CERTIFICATE:
		hold(n, m, WIRE_CERTIFICATE,
		     write_certificate(a, m->certificate));
		break;
	case MESSAGE_REQUEST: {
		const struct wire_certificate_request r = {
			.epoch = m->request.epoch,
			.view = m->request.view,
		};

		hold(n, m, WIRE_CERTIFICATE_REQUEST,
		     wire_encode_certificate_request(a, &r));
		break;
	}
	case MESSAGE_RECALL:
		hold(n, m, WIRE_RECALL,
		     sign_recovery_question(n, a, &m->request));
		break;
	case MESSAGE_RECORDS:
		hold(n, m, WIRE_RECORDS,
		     sign_recovery_records(n, a, m->records));
		break;
	}
}

/* A vote cannot leave before it is durable: this is the only way out. */
static void release(struct node *n)
{
	while (n->drive.held &&
	       n->drive.held->release_after <= n->drive.durable_position) {
		struct held_message *m = n->drive.held;

		n->drive.held = m->next;
		if (!n->drive.held)
			n->drive.held_tail = &n->drive.held;
		send_now(n, m);
		free(m);
	}
}

void drive_written(struct node *n)
{
	uint64_t durable = store_writer_durable(n->writer);
	struct err_text text = {""};
	enum err e = store_writer_error(n->writer, &text);

	while (n->drive.writes && n->drive.writes->sequence <= durable) {
		struct pending_write *w = n->drive.writes;

		n->drive.writes = w->next;
		if (!n->drive.writes)
			n->drive.writes_tail = &n->drive.writes;
		if (w->log_position > n->drive.durable_position)
			n->drive.durable_position = w->log_position;
		if (w->done)
			w->done(n, w);
		free(w);
	}
	n->drive.is_urgent |= n->drive.unsent != NULL;
	submit_unsent(n);
	release(n);
	if (e != ERR_OK) {
		node_fail(n, e, "storage failure: %s", text.text);
		return;
	}
	/* Payloads can fill the log many times in a second. */
	if (store_writer_signlog_bytes(n->writer) >
	    n->drive.compact_at + SIGNLOG_BYTES / 4)
		drive_compact(n);
	commit_run(n);
	seal_consider(n); /* There may be room again. */
}

/* --- Commit --- */

void drive_note_signers(struct node *n, const struct certificate *c,
			uint64_t height)
{
	for (uint32_t v = 0; v < n->voters.count; v++) {
		if (voter_set_has(&c->voters, v))
			n->drive.signed_height[v] = height;
	}
}

static void queue_finalised(struct node *n, const struct consensus_update *up)
{
	for (size_t i = 0; i < up->finalised_count; i++) {
		const struct consensus_finalised *f = &up->finalised[i];
		struct commit_item item = {.header = f->header,
					   .digest = f->digest};
		bool direct =
			hash_equal(&f->certificate->what.digest, &f->digest);

		item.release_after = up->finalised_release_after;
		drive_note_signers(n, f->certificate, f->header.height);
		if (direct) {
			struct writer w;

			item.certificate_size =
				certificate_size(f->certificate);
			item.certificate = mem_alloc(item.certificate_size);
			writer_init(&w, item.certificate,
				    item.certificate_size);
			certificate_write(&w, f->certificate);
		}
		if (block_seals(&f->header))
			transition_seal(n, &item, f->certificate);
		pacing_final(&n->pacing, f->header.view, clock_mono_ms());
		commit_push(n, &item);
	}
	/* In its own turn: applying steps consensus again. */
	if (up->finalised_count > 0)
		commit_run_at(n, clock_mono_ms());
}

/* --- Alarms --- */

static void raise_alarms(struct node *n, const struct consensus_update *up)
{
	const bool is_excused =
		up->evidence_count > 0 && rollback_is_pending(n);

	if (is_excused)
		log_warn(CONSENSUS, "recorded no evidence for conflicting "
				    "votes, because a rollback is in progress");
	for (size_t i = 0; i < up->evidence_count && !is_excused; i++)
		evidence_keep(n, &up->evidence[i]);
	if (up->key_used_elsewhere)
		node_fail(n, ERR_KEY_ELSEWHERE, NODE_KEY_ELSEWHERE);
	if (up->forked)
		node_fail(n, ERR_EQUIVOCATION,
			  "a certificate conflicts with the finalised chain: "
			  "validators with more than one third of the weight "
			  "are faulty, or were rolled back; see \"A second "
			  "history\" in doc/operations/recovery.md");
	if (up->behind)
		sync_behind(n, up->behind_height);
}

static void keep_asks(struct node *n, const struct consensus_update *up)
{
	const size_t room = sizeof(n->drive.asks) / sizeof(n->drive.asks[0]);

	for (size_t i = 0; i < up->ask_count; i++) {
		if (up->asks[i].kind == ASK_BUILD) {
			n->drive.build = up->asks[i];
			n->drive.build_asked_ms = clock_mono_ms();
		} else if (n->drive.ask_count < room) { /* They are repeated. */
			n->drive.asks[n->drive.ask_count++] = up->asks[i];
		}
	}
}

static bool is_own_proposal(const struct node *n,
			    const struct consensus_message *m)
{
	return m->kind == MESSAGE_PROPOSAL &&
	       m->proposal.header.proposer == n->me;
}

static void carry_out(struct node *n, const struct consensus_update *up)
{
	/* Its body goes to the disk before the vote for it. */
	for (size_t i = 0; i < up->message_count; i++) {
		if (is_own_proposal(n, &up->messages[i]))
			payload_keep_own(n, &up->messages[i].proposal.header);
	}
	persist(n, up);
	for (size_t i = 0; i < up->message_count; i++)
		hold_message(n, &up->messages[i]);
	queue_finalised(n, up);
	keep_asks(n, up);
	raise_alarms(n, up);
	node_arm(n, &n->drive.timer, up->timer_ms);
	release(n);
}

/* Consensus knows validators only by index, so their labels are added here. */
static void log_judgement(const struct node *n,
			  const struct consensus_judgement *j)
{
	char text[CONSENSUS_JUDGEMENT_TEXT], who[ERR_TEXT_BYTES];
	struct consensus_judgement bare = *j;

	memset(&bare.who, 0, sizeof(bare.who));
	consensus_judgement_text(text, &bare);
	label_voters(who, sizeof(who), n, &j->who);
	log_debug(CONSENSUS, "%s%s%s", text, who[0] ? "; " : "", who);
}

/* Log why this node signs, waits or refuses. */
static void log_judgements(const struct node *n,
			   const struct consensus_update *up)
{
	if (!log_enabled(LOG_CONSENSUS, LOG_DEBUG))
		return;
	for (size_t i = 0; i < up->judgement_count; i++)
		log_judgement(n, &up->judgements[i]);
}

void drive_event(struct node *n, struct consensus_event *ev)
{
	struct consensus_update up;
	enum err e;

	assert(n->phase != NODE_OPENING);
	if (n->stopping)
		return;
	ev->now_ms = clock_mono_ms();
	ev->wall_ms = clocks_now_ms(n);
	ev->explain = log_enabled(LOG_CONSENSUS, LOG_DEBUG);
	ev->log_durable = n->drive.durable_position;
	recovery_inform(n, ev);
	e = consensus_step(n->consensus, ev, &up);
	(void)e; /* Among the judgements, if it is worth a word. */
	if (rollback_discards_log(n, ev->kind == CONSENSUS_IMPORTED))
		return;
	if (n->signed_before.list && node_is_validator(n) &&
	    consensus_is_recovered(n->consensus))
		node_forget_records(n);
	log_judgements(n, &up);
	monitor_on_step(n, ev, &up);
	carry_out(n, &up);
}

uint64_t drive_pause_ms(const struct node *n)
{
	return pacing_pause_ms(
		workers_lag_ms(n->workers),
		ledger_params(n->ledger)->value[NETWORK_CONSENSUS_DELTA_MS]);
}

/* Arms the timer when it is not. */
static bool is_time_to_build(struct node *n)
{
	struct drive_state *d = &n->drive;
	const uint64_t paused_ms = d->build_asked_ms + drive_pause_ms(n);
	uint64_t at_ms = pacing_build_at(&n->pacing, d->build_asked_ms,
					 batchpool_busy_origins(n->batches));

	/* The core has already used the margin if it allows an empty block. */
	if (at_ms < paused_ms && !d->build.may_be_empty)
		at_ms = paused_ms;
	if (at_ms > clock_mono_ms()) {
		node_arm(n, &d->build_timer, at_ms);
		return false;
	}
	ev_timer_stop(n->loop, &d->build_timer);
	return true;
}

static bool take_ask(struct node *n, struct consensus_ask *out)
{
	struct drive_state *d = &n->drive;

	if (d->ask_count > 0) {
		*out = d->asks[0];
		d->ask_count--;
		memmove(&d->asks[0], &d->asks[1], d->ask_count * sizeof(*out));
		return true;
	}
	if (d->build_asked_ms == 0 || n->clock_hold.is_active ||
	    !is_time_to_build(n))
		return false;
	*out = d->build;
	d->build_asked_ms = 0;
	return true;
}

void drive_answer_asks(struct node *n)
{
	/* Answers may bring new asks: those are answered next. */
	for (unsigned round = 0; round < 64; round++) {
		struct consensus_ask ask;

		if (!take_ask(n, &ask))
			return;
		payload_answer(n, &ask);
	}
	node_notify_written(n); /* The loop must not sleep on them. */
}

void drive_configure(struct node *n, struct consensus_config *out)
{
	*out = (struct consensus_config){.genesis = n->genesis_hash,
					 .voters = &n->voters,
					 .me = n->me,
					 .sign = sign,
					 .context = n};
	if (secret_key_token(n->key) || clock_hold_is_enabled(n))
		out->is_signature_ready = is_signature_ready;
	consensus_config_defaults(out);
	timing_from_params(out, ledger_params(n->ledger));
}

enum err drive_begin(struct node *n, const struct consensus_config *config)
{
	const struct sign_records *records = &n->signed_before;

	consensus_free(&n->consensus);
	n->consensus = consensus_new(config);
	/* An observer's are for when it becomes a validator. */
	return consensus_recover(n->consensus, records->list,
				 node_is_validator(n) ? records->count : 0);
}

void drive_start(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_START};

	drive_event(n, &ev);
}

void drive_set_work(struct node *n, bool has_work)
{
	struct consensus_event ev = {.kind = CONSENSUS_WORK, .work = has_work};

	if (!ev.work && !n->drive.work_told)
		return;
	if (!n->drive.work_told)
		n->drive.work_ms = clock_mono_ms();
	n->drive.work_told = ev.work;
	drive_event(n, &ev);
}

void drive_set_log_position(struct node *n, uint64_t position)
{
	n->drive.durable_position = position;
}

void drive_on_epoch(struct node *n, const struct electorate *old)
{
	uint64_t heights[LIMIT_VALIDATORS] = {0};

	for (uint32_t i = 0; i < n->voters.count; i++) {
		int was = electorate_find(old, &n->voters.voters[i].key);

		heights[i] = was < 0 ? 0 : n->drive.signed_height[was];
	}
	memcpy(n->drive.signed_height, heights, sizeof(heights));
	n->drive.ask_count = 0;
	n->drive.build_asked_ms = 0;
	n->drive.work_told = false;
}
