#include "node/mempool/batchpool.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "governance/node_label.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

/* Of one origin in the hands of the workers, unless a block lists more: it
 * shares them with all others' batches and with clients. */
#define CHECKING_BYTES_MAX (2u * LIMIT_BATCH_BYTES)

struct origin {
	struct batch_origin who;
	size_t bytes;
	size_t checking_bytes;
	uint32_t workable; /* held and unlisted */
	uint64_t distrusted_until_ms;
	/* The latest batch that the origin itself has sent. */
	uint64_t sent_sequence, sent_ms;
};

struct retired_batch {
	struct hash digest;
	/* Owned; NULL: it was not held, as when sync brought it. */
	uint8_t *raw;
	size_t size;
	UT_hash_handle hh;
};

struct batchpool {
	struct batchpool_config config;
	struct arena arena;
	struct hash ids[LIMIT_BATCH_TXS]; /* of the batch parsed last */
	struct pooled_batch *by_digest;
	struct pooled_batch *by_age;
	struct retired_batch *retired;
	struct origin *origins; /* owned; that of each batch is there */
	uint32_t origin_count;
	uint32_t protocol; /* of the next block */
	uint64_t checks;   /* begun */
	size_t bytes;
	uint32_t invalid;
	uint64_t verified_txs;
	uint32_t own_waiting; /* own, in any state, not proposed */
};

/* Who is at fault. The digest covers the transactions with their signatures,
 * but not the origin's signature over it. */
enum check_result {
	CHECK_GOOD,
	CHECK_FORGED, /* whoever sent it */
	CHECK_BAD,    /* its origin */
};

struct check_job {
	struct job job;
	struct batchpool *pool;
	struct hash digest; /* finds the batch again: it may be gone */
	uint64_t check;	    /* or be another copy */
	struct hash genesis;
	struct public_key origin;
	struct public_key sender;
	enum check_result result;
	uint32_t since;
	uint32_t bad;	  /* transaction */
	struct bytes raw; /* a copy, behind the ids */
	struct hash ids[];
};

struct batchpool *batchpool_new(const struct batchpool_config *config)
{
	struct batchpool *pool = mem_alloc(sizeof(*pool));

	pool->config = *config;
	pool->protocol = PROTOCOL_VERSION_FIRST;
	arena_init(&pool->arena, CODEC_BATCH_ARENA_BYTES);
	return pool;
}

static struct origin *find_origin(const struct batchpool *pool, uint32_t number)
{
	for (uint32_t i = 0; i < pool->origin_count; i++) {
		if (pool->origins[i].who.number == number)
			return &pool->origins[i];
	}
	return NULL;
}

static struct origin *origin_of(const struct batchpool *pool,
				const struct pooled_batch *b)
{
	struct origin *o = find_origin(pool, b->ref.origin);

	assert(o);
	return o;
}

static bool is_workable(const struct batchpool *pool,
			const struct pooled_batch *b)
{
	return b->state == BATCH_HELD && b->listed == 0 &&
	       b->since <= pool->protocol && !origin_of(pool, b)->who.early;
}

static void count_workable(struct batchpool *pool)
{
	const struct pooled_batch *b;

	for (uint32_t i = 0; i < pool->origin_count; i++)
		pool->origins[i].workable = 0;
	DL_FOREACH (pool->by_age, b)
		origin_of(pool, b)->workable += is_workable(pool, b);
}

/* Counters follow every change of state and listing. */
static void count(struct batchpool *pool, const struct pooled_batch *b,
		  bool add)
{
	uint32_t workable = is_workable(pool, b);
	uint32_t waiting = b->own && !b->proposed;
	size_t checking = b->state == BATCH_HELD ? 0 : b->size;

	if (add) {
		origin_of(pool, b)->checking_bytes += checking;
		origin_of(pool, b)->workable += workable;
		pool->own_waiting += waiting;
	} else {
		origin_of(pool, b)->checking_bytes -= checking;
		origin_of(pool, b)->workable -= workable;
		pool->own_waiting -= waiting;
	}
}

static void set_state(struct batchpool *pool, struct pooled_batch *b,
		      enum batch_state state)
{
	count(pool, b, false);
	b->state = state;
	count(pool, b, true);
}

static void drop_bytes(struct batchpool *pool, struct pooled_batch *b)
{
	pool->bytes -= b->size;
	origin_of(pool, b)->bytes -= b->size;
	b->size = 0;
	free(b->raw);
	b->raw = NULL;
	free(b->ids);
	b->ids = NULL;
}

static void forget(struct batchpool *pool, struct pooled_batch *b)
{
	count(pool, b, false);
	pool->invalid -= b->state == BATCH_INVALID;
	drop_bytes(pool, b);
	HASH_DEL(pool->by_digest, b);
	DL_DELETE(pool->by_age, b);
	free(b);
}

static struct retired_batch *find_retired(const struct batchpool *pool,
					  const struct hash *digest)
{
	struct retired_batch *r;

	HASH_FIND(hh, pool->retired, digest, sizeof(*digest), r);
	return r;
}

static void forget_retired(struct batchpool *pool, struct retired_batch *r)
{
	HASH_DEL(pool->retired, r);
	free(r->raw);
	free(r);
}

void batchpool_free(struct batchpool **ppool)
{
	struct batchpool *pool = *ppool;
	struct pooled_batch *b, *next;

	if (!pool)
		return;
	HASH_ITER (hh, pool->by_digest, b, next)
		forget(pool, b);
	while (pool->retired)
		forget_retired(pool, pool->retired);
	arena_fini(&pool->arena);
	free(pool->origins);
	free(pool);
	*ppool = NULL;
}

static void forget_others(struct batchpool *pool, const struct origin *list,
			  uint32_t count)
{
	struct pooled_batch *b, *next;

	HASH_ITER (hh, pool->by_digest, b, next) {
		uint32_t i = 0;

		while (i < count && list[i].who.number != b->ref.origin)
			i++;
		if (i == count)
			forget(pool, b);
	}
}

void batchpool_set_origins(struct batchpool *pool,
			   const struct batch_origin *list, uint32_t count)
{
	struct origin *origins = mem_alloc((count + 1) * sizeof(*origins));

	for (uint32_t i = 0; i < count; i++) {
		const struct origin *known = find_origin(pool, list[i].number);

		if (known)
			origins[i] = *known;
		origins[i].who = list[i];
	}
	forget_others(pool, origins, count);
	free(pool->origins);
	pool->origins = origins;
	pool->origin_count = count;
	count_workable(pool);
}

static struct pooled_batch *add(struct batchpool *pool,
				const struct batch_ref *ref, uint32_t txs,
				struct bytes raw, enum batch_state state)
{
	struct pooled_batch *b = mem_alloc(sizeof(*b));

	b->ref = *ref;
	b->state = state;
	b->count = txs;
	b->raw = mem_copy(raw.data, raw.size);
	b->size = raw.size;
	b->since_ms = clock_mono_ms();
	HASH_ADD(hh, pool->by_digest, ref.digest, sizeof(b->ref.digest), b);
	DL_APPEND(pool->by_age, b);
	pool->bytes += b->size;
	origin_of(pool, b)->bytes += b->size;
	count(pool, b, true);
	return b;
}

/* How many of the first transactions decode strictly and are signed; and what
 * version they need. */
static uint32_t count_good(const struct batch *batch, const struct hash *ids,
			   const struct hash *genesis, uint32_t *since)
{
	struct arena arena;
	uint32_t i;

	*since = PROTOCOL_VERSION_FIRST;
	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	for (i = 0; i < batch->count; i++) {
		struct tx tx;

		arena_reset(&arena);
		if (codec_tx_decode_known(&tx, &arena, &ids[i], batch->txs[i],
					  protocol_version_supported(),
					  NULL) != ERR_OK ||
		    !tx_is_signed(&tx, genesis))
			break;
		if (payload_since(&tx.payload) > *since)
			*since = payload_since(&tx.payload);
	}
	arena_fini(&arena);
	return i;
}

static void run_check(struct job *job)
{
	struct check_job *c = (struct check_job *)job;
	struct arena arena;
	struct batch batch;

	arena_init(&arena, CODEC_BATCH_ARENA_BYTES);
	if (batch_parse(&batch, &arena, c->raw, NULL) != ERR_OK ||
	    !batch_verify(&c->origin, &c->digest, &batch.signature)) {
		c->result = CHECK_FORGED;
	} else {
		c->bad = count_good(&batch, c->ids, &c->genesis, &c->since);
		c->result = c->bad == batch.count ? CHECK_GOOD : CHECK_BAD;
	}
	arena_fini(&arena);
}

static void forget_oldest_invalid(struct batchpool *pool)
{
	struct pooled_batch *b;

	DL_FOREACH (pool->by_age, b) {
		if (b->state == BATCH_INVALID)
			break;
	}
	assert(b);
	forget(pool, b);
}

static void is_bad(struct batchpool *pool, struct pooled_batch *b,
		   const struct check_job *c)
{
	const struct batch_ref ref = b->ref;

	if (pool->invalid == BATCHPOOL_INVALID_MAX)
		forget_oldest_invalid(pool);
	count(pool, b, false);
	b->state = BATCH_INVALID;
	drop_bytes(pool, b);
	count(pool, b, true);
	pool->invalid++;
	origin_of(pool, b)->distrusted_until_ms =
		clock_mono_ms() + BATCHPOOL_DISTRUST_MS;
	pool->config.invalid(pool->config.context, &ref, c->raw, c->bad);
}

static void is_forged(struct batchpool *pool, struct pooled_batch *b,
		      const struct check_job *c)
{
	const struct batch_ref ref = b->ref;

	forget(pool, b);
	pool->config.forged(pool->config.context, &ref, &c->sender);
}

static void is_good(struct batchpool *pool, struct pooled_batch *b,
		    const struct check_job *c)
{
	b->since = c->since;
	pool->verified_txs += b->count;
	set_state(pool, b, BATCH_HELD);
	pool->config.write(pool->config.context, b);
}

static void done_check(struct job *job)
{
	struct check_job *c = (struct check_job *)job;
	struct batchpool *pool = c->pool;
	struct pooled_batch *b = batchpool_find(pool, &c->digest);

	if (b && b->state == BATCH_CHECKING && b->check == c->check) {
		switch (c->result) {
		case CHECK_GOOD:
			is_good(pool, b, c);
			break;
		case CHECK_FORGED:
			is_forged(pool, b, c);
			break;
		case CHECK_BAD:
			is_bad(pool, b, c);
			break;
		}
	}
	free(c);
}

static void queue_check(struct batchpool *pool, struct pooled_batch *b,
			const struct bytes *txs)
{
	const size_t ids_size = b->count * sizeof(*b->ids);
	struct check_job *c = mem_alloc(sizeof(*c) + ids_size + b->size);

	c->job.lane = JOB_PEERS;
	c->job.run = run_check;
	c->job.done = done_check;
	c->job.bytes = b->size;
	c->job.signatures = 1 + tx_verification_bound(txs, b->count);
	c->pool = pool;
	c->check = b->check = ++pool->checks;
	c->digest = b->ref.digest;
	c->genesis = pool->config.genesis;
	c->origin = origin_of(pool, b)->who.key;
	c->sender = b->sender;
	memcpy(c->ids, b->ids, ids_size);
	c->raw.data = memcpy(c->ids + b->count, b->raw, b->size);
	c->raw.size = b->size;
	if (!workers_submit(pool->config.workers, &c->job)) {
		/* Asked for again when a block lists it. */
		forget(pool, batchpool_find(pool, &c->digest));
		free(c);
	}
}

static enum err parse(struct batchpool *pool, struct batch *batch,
		      struct bytes raw, struct err_text *text)
{
	arena_reset(&pool->arena);
	return batch_parse(batch, &pool->arena, raw, text);
}

static enum err check_origin(const struct batchpool *pool,
			     const struct batch *batch, struct err_text *text)
{
	if (find_origin(pool, batch->origin))
		return ERR_OK;
	return err_set(text, ERR_NOT_VALIDATOR,
		       "the batch has origin number %u, which belongs to no "
		       "validator",
		       batch->origin);
}

/* Also fills pool->ids. */
static enum err compute_ref(struct batchpool *pool, struct batch_ref *ref,
			    const struct batch *batch, struct err_text *text)
{
	ref->origin = batch->origin;
	ref->sequence = batch->sequence;
	return batch_digest_ids(&ref->digest, pool->ids, &pool->config.genesis,
				batch, text);
}

static bool is_welcome(const struct batchpool *pool,
		       const struct batch_ref *ref, size_t size,
		       const struct public_key *sender)
{
	const struct batchpool_config *c = &pool->config;
	const struct origin *o = find_origin(pool, ref->origin);

	if (public_key_equal(sender, &o->who.key) &&
	    clock_mono_ms() >= o->distrusted_until_ms &&
	    o->checking_bytes + size <= CHECKING_BYTES_MAX &&
	    o->bytes + size <= c->bytes_per_origin)
		return true;
	return c->wanted(c->context, &ref->digest);
}

static void note_sender(struct batchpool *pool, const struct batch_ref *ref,
			const struct public_key *sender)
{
	struct origin *o = find_origin(pool, ref->origin);

	if (!public_key_equal(sender, &o->who.key))
		return;
	o->sent_ms = clock_mono_ms();
	if (ref->sequence > o->sent_sequence)
		o->sent_sequence = ref->sequence;
}

bool batchpool_is_coming(const struct batchpool *pool,
			 const struct batch_ref *ref)
{
	const struct origin *o = find_origin(pool, ref->origin);

	return o && o->sent_ms > 0 && ref->sequence > o->sent_sequence &&
	       clock_mono_ms() < o->sent_ms + BATCHPOOL_PAUSE_MS;
}

enum err batchpool_receive(struct batchpool *pool, struct bytes raw,
			   const struct public_key *sender,
			   struct err_text *text)
{
	struct pooled_batch *b;
	struct batch_ref ref;
	struct batch batch;
	char label[NODE_LABEL_BYTES];
	enum err e = parse(pool, &batch, raw, text);

	if (e == ERR_OK)
		e = check_origin(pool, &batch, text);
	if (e == ERR_OK)
		e = compute_ref(pool, &ref, &batch, text);
	if (e != ERR_OK)
		return e;
	note_sender(pool, &ref, sender);
	if (batchpool_find(pool, &ref.digest))
		return ERR_OK;
	if (!is_welcome(pool, &ref, raw.size, sender))
		return err_set(
			text, ERR_BUSY,
			"batch %llu of validator %s is outside the limits of "
			"the batch pool",
			(unsigned long long)ref.sequence,
			node_label(label, NULL,
				   &find_origin(pool, ref.origin)->who.key));
	if (find_retired(pool, &ref.digest) ||
	    pool->config.is_final(pool->config.context, &ref))
		return ERR_OK;
	b = add(pool, &ref, batch.count, raw, BATCH_CHECKING);
	b->ids = mem_copy(pool->ids, batch.count * sizeof(*b->ids));
	b->sender = *sender;
	queue_check(pool, b, batch.txs);
	return ERR_OK;
}

void batchpool_add_own(struct batchpool *pool, const struct batch_ref *ref,
		       uint32_t txs, struct bytes raw)
{
	struct pooled_batch *b = add(pool, ref, txs, raw, BATCH_HELD);

	count(pool, b, false);
	b->own = true;
	count(pool, b, true);
	pool->config.write(pool->config.context, b);
}

enum err batchpool_restore(struct batchpool *pool, struct bytes raw,
			   struct err_text *text)
{
	struct pooled_batch *b;
	uint32_t since, good;
	struct batch_ref ref;
	struct batch batch;
	enum err e = parse(pool, &batch, raw, text);

	if (e == ERR_OK)
		e = compute_ref(pool, &ref, &batch, text);
	if (e != ERR_OK || batchpool_find(pool, &ref.digest))
		return e;
	good = count_good(&batch, pool->ids, &pool->config.genesis, &since);
	if (good < batch.count)
		return err_set(text, ERR_BAD_SIGNATURE,
			       "transaction %u in batch %llu is invalid", good,
			       (unsigned long long)ref.sequence);
	e = check_origin(pool, &batch, text);
	if (e != ERR_OK)
		return e;
	b = add(pool, &ref, batch.count, raw, BATCH_CHECKING);
	b->since = since;
	set_state(pool, b, BATCH_HELD);
	return ERR_OK;
}

struct pooled_batch *batchpool_find(const struct batchpool *pool,
				    const struct hash *digest)
{
	struct pooled_batch *b;

	HASH_FIND(hh, pool->by_digest, digest, sizeof(*digest), b);
	return b;
}

void batchpool_proposed(struct batchpool *pool, const struct hash *digest)
{
	struct pooled_batch *b = batchpool_find(pool, digest);

	if (!b)
		return;
	count(pool, b, false);
	b->proposed = true;
	count(pool, b, true);
}

void batchpool_list(struct batchpool *pool, const struct hash *digest,
		    int change)
{
	struct pooled_batch *b = batchpool_find(pool, digest);

	if (!b)
		return;
	assert(change > 0 || b->listed > 0);
	count(pool, b, false);
	b->listed = change > 0 ? b->listed + 1 : b->listed - 1;
	count(pool, b, true);
}

void batchpool_set_protocol(struct batchpool *pool, uint32_t version)
{
	if (version == pool->protocol)
		return;
	pool->protocol = version;
	count_workable(pool);
}

static bool is_under_way(const struct pooled_batch *b)
{
	return b->listed == 0 && b->state == BATCH_CHECKING;
}

size_t batchpool_collect(const struct batchpool *pool, struct batch_ref *refs,
			 size_t max, uint64_t origin_bytes)
{
	uint64_t *used = mem_alloc((pool->origin_count + 1) * sizeof(*used));
	const struct pooled_batch *b;
	size_t n = 0;

	DL_FOREACH (pool->by_age, b) {
		uint64_t *bytes = &used[origin_of(pool, b) - pool->origins];

		if (n == max)
			break;
		if (is_under_way(b)) {
			*bytes = origin_bytes;
		} else if (is_workable(pool, b) && *bytes < origin_bytes) {
			refs[n++] = b->ref;
			*bytes += b->size;
		}
	}
	free(used);
	return payload_sort(refs, n);
}

bool batchpool_has_work(const struct batchpool *pool)
{
	return batchpool_busy_origins(pool) > 0;
}

uint32_t batchpool_busy_origins(const struct batchpool *pool)
{
	uint32_t busy = 0;

	for (uint32_t i = 0; i < pool->origin_count; i++)
		busy += pool->origins[i].workable > 0;
	return busy;
}

uint32_t batchpool_own_waiting(const struct batchpool *pool)
{
	return pool->own_waiting;
}

void batchpool_each_of(const struct batchpool *pool, uint32_t origin,
		       void (*visit)(void *context,
				     const struct pooled_batch *batch),
		       void *context)
{
	const struct pooled_batch *b;

	DL_FOREACH (pool->by_age, b) {
		if (b->ref.origin == origin && b->state == BATCH_HELD)
			visit(context, b);
	}
}

void batchpool_retire(struct batchpool *pool, const struct hash *digest)
{
	struct pooled_batch *b = batchpool_find(pool, digest);
	/* The block before may have listed it, too. */
	struct retired_batch *r = find_retired(pool, digest);

	if (!r) {
		r = mem_alloc(sizeof(*r));
		r->digest = *digest;
		HASH_ADD(hh, pool->retired, digest, sizeof(r->digest), r);
	}
	if (b && b->state == BATCH_HELD && !r->raw) {
		r->raw = b->raw;
		r->size = b->size;
		b->raw = NULL;
	}
	if (b)
		forget(pool, b);
}

void batchpool_stored(struct batchpool *pool, const struct hash *digest)
{
	struct retired_batch *r = find_retired(pool, digest);

	if (r)
		forget_retired(pool, r);
}

struct bytes batchpool_raw(const struct batchpool *pool,
			   const struct hash *digest)
{
	const struct pooled_batch *b = batchpool_find(pool, digest);
	const struct retired_batch *r = find_retired(pool, digest);

	if (b && b->state == BATCH_HELD)
		return (struct bytes){b->raw, b->size};
	return r ? (struct bytes){r->raw, r->size} : (struct bytes){NULL, 0};
}

size_t batchpool_count(const struct batchpool *pool)
{
	return HASH_COUNT(pool->by_digest);
}

size_t batchpool_bytes(const struct batchpool *pool)
{
	return pool->bytes;
}

uint64_t batchpool_verified_txs(const struct batchpool *pool)
{
	return pool->verified_txs;
}
