/* Sealing: verified transactions become this validator's next batch, and each
 * batch goes into the store. An observer hands them on instead. */
#include "node/state.h"

#include "node/mempool/seal.h"
#include "base/clock.h"
#include "net/outflow.h"
#include "node/commit/commit.h"
#include "node/driver/bandwidth.h"
#include "node/driver/drive.h"
#include "node/driver/payload.h"
#include "node/mempool/forward.h"
#include "proto/codec_tx.h"

#include <stdlib.h>

/* So much is sent to a validator that comes up. The rest it asks for when a
 * block lists it. */
#define TELL_BYTES	    (1u << 20)
#define WRITE_AT_ONCE_BYTES (64u * 1024u)
/* Full links are checked at this interval, plus a sixteenth of the wait. */
#define LINK_CHECK_MS 2u
/* Links are full throughout a halt, which must not delay the next batch. */
#define WAIT_COUNTED_MS 30000u
/* The time for which a batch shows what the links can take. */
#define CUT_VALID_MS 2000u

/* Looked at again in each turn of the loop. */
static bool may_seal(const struct node *n)
{
	return txpool_ready_count(n->txpool) > 0 && !drive_is_full(n);
}

void seal_on_signature(struct node *n)
{
	struct seal_state *s = &n->seal;
	const struct batch_ref ref = s->closed_ref;
	uint8_t message[BATCH_SIGN_BYTES];
	struct signature signature;

	/* A former validator forwards the transactions instead. */
	if (s->is_signing && !node_is_validator(n)) {
		s->is_signing = false;
		txpool_forget_batches(n->txpool, ref.sequence);
	}
	batch_sign_bytes(message, &ref.digest);
	if (!s->is_signing ||
	    !signer_sign(n->signer, &signature, SIGNER_BATCH,
			 (struct bytes){message, sizeof(message)}))
		return;
	s->is_signing = false;
	batchpool_add_own(n->batches, &ref, s->closed.count,
			  batch_attach(&s->closed, &signature));
}

/* A straggler would never catch up with a quorum that is always busy. It gets
 * half as much time again as the quorum has needed, which is all that a faulty
 * validator can cost. */
bool seal_must_wait(struct seal_state *s, const struct bandwidth *links,
		    uint64_t now)
{
	if (links->is_full || (links->has_straggler && !links->is_idle)) {
		s->full_ms = s->full_ms ? s->full_ms : now;
		if (now - s->full_ms > WAIT_COUNTED_MS)
			s->full_ms = now - WAIT_COUNTED_MS;
		s->spare_until_ms = now + (now - s->full_ms) / 2;
		s->check_ms = now + LINK_CHECK_MS + (now - s->full_ms) / 16;
		return true;
	}
	if (links->has_straggler && now < s->spare_until_ms) {
		s->check_ms = now + LINK_CHECK_MS;
		return true;
	}
	s->full_ms = 0;
	return false;
}

/* The size at which the next batch ends, or 0 while the links are full.
 * Transactions then wait in the mempool, where they delay no vote. */
static uint64_t batch_limit(struct node *n, uint64_t now)
{
	struct seal_state *s = &n->seal;

	if (now < s->check_ms)
		return 0;

	const struct bandwidth links = bandwidth_of_quorum(n);
	uint64_t limit = links.window_bytes / 2;

	if (seal_must_wait(s, &links, now))
		return 0;
	/* With a slow signer, such batches would never widen the window. */
	if (links.is_idle && !links.has_straggler &&
	    now < s->cut_ms + CUT_VALID_MS && limit < 2 * s->cut_bytes)
		limit = 2 * s->cut_bytes;
	return limit < n->config->batch_bytes ? limit : n->config->batch_bytes;
}

static bool seal_one(struct node *n)
{
	struct batch_builder b;
	struct batch_ref ref = {.origin = n->epoch.origin};
	const struct tx *tx;
	uint64_t now = clock_mono_ms();

	if (n->seal.is_signing || n->forward.lacks_token)
		return false;

	const uint64_t limit = batch_limit(n, now);

	if (limit == 0) {
		node_arm(n, &n->seal.timer, n->seal.check_ms);
		return false;
	}
	ref.sequence = n->seal.next_sequence;
	batch_begin(&b, n->seal.buffer, n->config->batch_bytes + LIMIT_TX_BYTES,
		    &n->genesis_hash, ref.origin, ref.sequence);
	while ((tx = txpool_peek(n->txpool)) &&
	       b.count < n->config->batch_txs && b.out.size < limit &&
	       batch_add(&b, tx))
		txpool_pop(n->txpool, ref.sequence, now);
	if (b.count == 0)
		return false;
	n->seal.cut_bytes =
		tx && b.out.size >= limit && limit < n->config->batch_bytes
			? limit
			: 0;
	n->seal.cut_ms = now;
	n->seal.next_sequence++;
	batch_close(&b, &ref.digest);
	n->seal.closed = b;
	n->seal.closed_ref = ref;
	n->seal.is_signing = true;
	seal_on_signature(n);
	return true;
}

/* Small batches while there is time, large ones under load: the next one is
 * sealed when the one before is in a proposal. */
static uint64_t seal_at(const struct node *n)
{
	const struct config *c = n->config;
	const uint64_t since = txpool_ready_since_ms(n->txpool);
	const uint64_t paced = pacing_seal_at(&n->pacing, since);
	uint64_t at;

	/* The rest of a batch that the links have cut was due with it. */
	if (n->seal.cut_bytes > 0 ||
	    txpool_ready_count(n->txpool) >= c->batch_txs ||
	    txpool_ready_bytes(n->txpool) >= c->batch_bytes)
		return 0;
	at = batchpool_own_waiting(n->batches) > 0
		     ? pacing_seal_next_at(&n->pacing, since)
		     : since + c->batch_age_ms;
	at += drive_pause_ms(n);
	return paced > at ? paced : at;
}

void seal_consider(struct node *n)
{
	ev_timer_stop(n->loop, &n->seal.timer);
	if (txpool_ready_count(n->txpool) == 0 || n->stopping)
		return;
	if (!node_is_validator(n)) {
		forward_ready(n);
		return;
	}
	while (may_seal(n)) {
		uint64_t at = seal_at(n);

		if (at > clock_mono_ms()) {
			node_arm(n, &n->seal.timer, at);
			return;
		}
		if (!seal_one(n))
			return;
	}
}

void seal_for_own_block(struct node *n)
{
	if (may_seal(n) && txpool_ready_since_ms(n->txpool) +
					   n->config->batch_age_ms +
					   drive_pause_ms(n) <=
				   clock_mono_ms())
		(void)seal_one(n);
}

void seal_on_ready(void *context)
{
	seal_consider(context);
}

static void on_seal(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)events;
	seal_consider(w->data);
}

/* --- Into the store --- */

/* When it is gone already, a block that is durable has it. */
static void own_is_durable(struct node *n, struct pending_write *w)
{
	const struct pooled_batch *b = batchpool_find(n->batches, &w->digest);

	if (b)
		txpool_kept(n->txpool, b->ref.sequence);
}

/* Much is better written before a vote waits for it. */
static bool is_awaited(const struct node *n, const struct pooled_batch *batch)
{
	return batch->size > WRITE_AT_ONCE_BYTES ||
	       (batch->own && txpool_awaits_keeping(n->txpool));
}

/* Nobody waits for the disk here: the writer works in order, so that a vote for
 * a block that lists the batch is durable, and leaves, only behind it, or
 * behind its copy in the sign log. */
void seal_write_batch(void *context, struct pooled_batch *batch)
{
	struct node *n = context;
	struct write_job *job = write_job_new();
	void (*done)(struct node *, struct pending_write *) =
		batch->own ? own_is_durable : NULL;

	blockstore_put_unfinished(&job->changes, &batch->ref,
				  (struct bytes){batch->raw, batch->size});
	if (is_awaited(n, batch))
		drive_write(n, &job, done, NULL, &batch->ref.digest);
	else if (!writeahead_batch(n, &job, done, batch))
		drive_write_later(n, &job, done, &batch->ref.digest);
	if (batch->own)
		net_broadcast_validators(n->net, wire_kind_class(WIRE_BATCH),
					 WIRE_BATCH, batch->raw, batch->size);
	payload_batch_changed(n);
}

struct telling {
	struct node *n;
	const struct public_key *peer;
	size_t bytes;
};

static void tell_one(void *context, const struct pooled_batch *b)
{
	struct telling *t = context;

	if (b->size > TELL_BYTES - t->bytes ||
	    net_is_queued(t->n->net, t->peer, WIRE_BATCH,
			  (struct bytes){b->raw, b->size}))
		return;
	t->bytes += b->size;
	if (net_send(t->n->net, t->peer, wire_kind_class(WIRE_BATCH),
		     WIRE_BATCH, b->raw, b->size) != ERR_OK)
		t->bytes = TELL_BYTES;
}

void seal_tell(struct node *n, const struct public_key *peer)
{
	struct telling t = {.n = n, .peer = peer};

	if (node_is_validator(n))
		batchpool_each_of(n->batches, n->epoch.origin, tell_one, &t);
}

/* --- Opening --- */

static bool take_sequence(void *context, struct bytes key, struct bytes value)
{
	uint64_t *sequence = context;
	struct reader r;

	(void)value;
	reader_init(&r, key.data + 1, key.size - 1);
	(void)read_u32(&r);
	*sequence = read_u64(&r);
	return false;
}

/* Above all used before: the clock's time when the data was lost, the store's
 * when the clock was set back, and the last block's when the store holds none
 * of this validator's batches any more. */
static enum err choose_sequence(struct node *n, struct err_text *text)
{
	uint64_t last = 0, now = clock_wall_ms() * 1000;
	struct store_key key = key_present_of(n->epoch.origin);
	enum err e = ERR_NOT_FOUND;

	if (now < commit_durable_time_ms(n) * 1000)
		now = commit_durable_time_ms(n) * 1000;
	if (n->epoch.origin != EPOCH_NO_ORIGIN)
		e = store_last(n->store, (struct bytes){key.data, key.size},
			       take_sequence, &last, text);
	n->seal.next_sequence = last >= now ? last + 1 : now;
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

enum err seal_open(struct node *n, struct err_text *text)
{
	ev_timer_init(&n->seal.timer, on_seal, 0, 0);
	n->seal.timer.data = n;
	n->seal.buffer = mem_alloc(LIMIT_BATCH_BYTES + LIMIT_TX_BYTES);
	return choose_sequence(n, text);
}

void seal_close(struct node *n)
{
	ev_timer_stop(n->loop, &n->seal.timer);
	free(n->seal.buffer);
	n->seal.buffer = NULL;
}
