#include "node/commit/verify.h"

#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "node/state.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>

/* A full job takes about 3 ms. The number of jobs is limited because batches
 * that consensus is waiting for queue behind them. */
#define JOB_TXS	    64u
#define JOBS_MAX    32u
#define PROGRESS_MS 10000u

struct invalid_batch {
	struct hash digest;
	struct tx_verdict verdict;
};

struct verifier {
	struct arena batch_arena, tx_arena; /* for the event loop */
	uint32_t jobs;
	uint64_t signatures;  /* verified since the start */
	uint64_t progress_ms; /* monotonic; start of the interval to log */
	bool has_caught_up;
	/* A ring, as large as the pool's memory of invalid batches. */
	struct invalid_batch invalid[BATCHPOOL_INVALID_MAX];
	size_t invalid_count;
};

struct verify_job {
	struct job job;
	struct node *n; /* a worker reads only the genesis hash */
	/* Owns the transactions, and stays queued until its jobs are done. */
	struct commit_item *item;
	struct bytes txs[JOB_TXS];
	uint32_t count;
	struct tx_verdict worst;
};

struct verifier *verifier_new(void)
{
	struct verifier *v = mem_alloc(sizeof(*v));

	arena_init(&v->batch_arena, CODEC_BATCH_ARENA_BYTES);
	arena_init(&v->tx_arena, CODEC_TX_ARENA_BYTES);
	v->progress_ms = clock_mono_ms();
	return v;
}

void verifier_free(struct verifier **v)
{
	if (!*v)
		return;
	arena_fini(&(*v)->batch_arena);
	arena_fini(&(*v)->tx_arena);
	free(*v);
	*v = NULL;
}

/* The caller has parsed these bytes before. The result is valid until the next
 * call. */
static struct batch parse_again(struct verifier *v, struct bytes raw)
{
	struct batch batch;
	enum err e;

	arena_reset(&v->batch_arena);
	e = batch_parse(&batch, &v->batch_arena, raw, NULL);
	assert(e == ERR_OK);
	return batch;
}

static void verify_txs(struct tx_verdict *worst, const struct hash *genesis,
		       const struct bytes *txs, uint32_t count)
{
	struct arena arena;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	for (uint32_t i = 0; i < count; i++) {
		struct tx_verdict verdict;

		tx_verify(&verdict, &arena, genesis, txs[i]);
		tx_verdict_merge(worst, &verdict);
	}
	arena_fini(&arena);
}

/* --- Stopping --- */

/* The node has applied the block before, so its state knows this version. */
static uint32_t protocol_at(const struct node *n, uint64_t height)
{
	return governance_protocol(ledger_governance(n->ledger), height);
}

static void reject(struct node *n, uint64_t height, const struct tx_verdict *v)
{
	struct err_text text;
	const enum err e = tx_verdict_describe(v, height, &text);

	if (node_stopped_by(n))
		return;
	node_fail(n, e, "%s", text.text);
	log_error(NODE, "next step: %s", error_info(e)->hint);
}

void verify_reject_tx(struct node *n, uint64_t height, struct bytes raw)
{
	struct verifier *v = n->commit.verifier;
	struct tx_verdict verdict;

	tx_verify(&verdict, &v->tx_arena, &n->genesis_hash, raw);
	reject(n, height, &verdict);
}

void verify_note_invalid_batch(struct node *n, const struct batch_ref *ref,
			       struct bytes raw, uint32_t bad)
{
	struct verifier *v = n->commit.verifier;
	struct invalid_batch *note =
		&v->invalid[v->invalid_count++ % BATCHPOOL_INVALID_MAX];

	note->digest = ref->digest;
	tx_verify(&note->verdict, &v->tx_arena, &n->genesis_hash,
		  parse_again(v, raw).txs[bad]);
}

/* The transaction for which the pool's batch is invalid at this height, or a
 * zeroed verdict. */
static struct tx_verdict find_invalid(struct node *n, uint64_t height,
				      const struct hash *digest)
{
	const struct pooled_batch *pooled = batchpool_find(n->batches, digest);
	struct verifier *v = n->commit.verifier;
	struct tx_verdict worst = {.fault = TX_FAULT_NONE};

	for (size_t i = 0; i < BATCHPOOL_INVALID_MAX; i++) {
		if (hash_equal(&v->invalid[i].digest, digest))
			return v->invalid[i].verdict;
	}
	if (pooled && pooled->raw && pooled->since > protocol_at(n, height)) {
		const struct batch batch = parse_again(
			v, (struct bytes){pooled->raw, pooled->size});

		verify_txs(&worst, &n->genesis_hash, batch.txs, batch.count);
	}
	return worst;
}

void verify_reject_block(struct node *n, const struct pooled_block *b)
{
	const uint64_t height = b->header.height;

	for (uint32_t i = 0; i < b->ref_count; i++) {
		const struct tx_verdict verdict =
			find_invalid(n, height, &b->refs[i].digest);

		if (!tx_verdict_is_valid(&verdict, protocol_at(n, height))) {
			reject(n, height, &verdict);
			return;
		}
	}
	node_fail(n, ERR_BAD_BLOCK,
		  "finalised block %" PRIu64
		  " has an invalid reference to a transaction batch",
		  height);
}

/* --- Blocks from block sync --- */

static void run_job(struct job *job)
{
	struct verify_job *j = (struct verify_job *)job;

	verify_txs(&j->worst, &j->n->genesis_hash, j->txs, j->count);
}

static void on_job_done(struct job *job)
{
	struct verify_job *j = (struct verify_job *)job;
	struct node *n = j->n;

	tx_verdict_merge(&j->item->verification.worst, &j->worst);
	j->item->verification.jobs--;
	n->commit.verifier->jobs--;
	n->commit.verifier->signatures += j->count;
	free(j);
	if (!n->stopping)
		commit_run_at(n, clock_mono_ms());
}

/* Fill the job from the position `at`, and advance that position. */
static void fill_job(struct verify_job *j, struct block_verification *at)
{
	const struct commit_item *item = j->item;

	while (j->count < JOB_TXS && at->next_batch < item->batch_count) {
		const struct batch batch = parse_again(
			j->n->commit.verifier, item->batches[at->next_batch]);

		while (j->count < JOB_TXS && at->next_tx < batch.count) {
			j->job.bytes += batch.txs[at->next_tx].size;
			j->txs[j->count++] = batch.txs[at->next_tx++];
		}
		if (at->next_tx == batch.count) {
			at->next_batch++;
			at->next_tx = 0;
		}
	}
}

/* Returns false if the workers are full. */
static bool submit_job(struct node *n, struct commit_item *item)
{
	struct block_verification after = item->verification;
	struct verify_job *j = mem_alloc(sizeof(*j));

	j->n = n;
	j->item = item;
	fill_job(j, &after);
	j->job.lane = JOB_PEERS;
	j->job.run = run_job;
	j->job.done = on_job_done;
	j->job.signatures = tx_verification_bound(j->txs, j->count);
	if (!workers_submit(n->workers, &j->job)) {
		free(j);
		return false;
	}
	after.jobs++;
	item->verification = after;
	n->commit.verifier->jobs++;
	return true;
}

static bool has_unsubmitted(const struct commit_item *item)
{
	return item->batches &&
	       item->verification.next_batch < item->batch_count;
}

void verify_queue(struct node *n)
{
	for (struct commit_item *item = n->commit.queue; item;
	     item = item->next) {
		while (has_unsubmitted(item)) {
			if (n->commit.verifier->jobs == JOBS_MAX ||
			    !submit_job(n, item))
				return;
		}
	}
}

bool verify_synced_block(struct node *n, const struct commit_item *item)
{
	const struct tx_verdict *worst = &item->verification.worst;
	const uint64_t height = item->header.height;

	if (has_unsubmitted(item) || item->verification.jobs > 0)
		return false;
	if (tx_verdict_is_valid(worst, protocol_at(n, height)))
		return true;
	reject(n, height, worst);
	return false;
}

void verify_log_progress(struct node *n)
{
	struct verifier *v = n->commit.verifier;
	const uint64_t height = commit_durable_height(n);
	const uint64_t now = clock_mono_ms();

	if (n->sync.syncing && now >= v->progress_ms + PROGRESS_MS &&
	    n->commit.applied_ms > v->progress_ms) {
		log_info(NODE,
			 "block sync: at height %" PRIu64 " of %" PRIu64
			 "; transaction signatures verified: %" PRIu64,
			 height, n->sync.target, v->signatures);
		v->progress_ms = now;
	}
	if (!n->sync.syncing)
		v->progress_ms = now;
	if (v->has_caught_up || !sync_is_current(n) || height < n->sync.entry)
		return;
	v->has_caught_up = true;
	if (v->signatures > 0)
		log_info(NODE,
			 "block sync: reached height %" PRIu64
			 "; transaction signatures verified: %" PRIu64 "%s",
			 height, v->signatures,
			 commit_base(n) > 0 ? "; blocks that this node never "
					      "had are not verified"
					    : "");
}
