/* Batches and blocks that are not final yet: who may put what in. */
#include "base/assert.h"
#include "base/protocol.h"
#include "db/blockstore.h"
#include "node/driver/blockpool.h"
#include "node/mempool/batchpool.h"
#include "proto/codec_tx.h"
#include "tests/unit/support/batch_seal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALIDATORS 2u

struct world {
	struct ev_loop *loop;
	struct workers *workers;
	struct batchpool *pool;
	struct hash genesis;
	struct secret_key *keys[VALIDATORS];
	struct public_key validators[VALIDATORS];
	struct secret_key *author;
	struct arena arena;
	struct public_key blamed; /* the last sender of a forgery */
	unsigned int written, invalid, forged;
	uint32_t bad;
	bool wanted;
	struct hash final;
};

static void on_write(void *context, struct pooled_batch *batch)
{
	struct world *w = context;

	assert_int_equal(batch->state, BATCH_HELD);
	w->written++;
}

static bool is_wanted(void *context, const struct hash *digest)
{
	const struct world *w = context;

	(void)digest;
	return w->wanted;
}

static bool is_final(void *context, const struct batch_ref *ref)
{
	const struct world *w = context;

	return hash_equal(&ref->digest, &w->final);
}

static void on_invalid(void *context, const struct batch_ref *ref,
		       struct bytes raw, uint32_t bad)
{
	struct world *w = context;

	assert_true(ref->origin < VALIDATORS && raw.size > 0);
	w->invalid++;
	w->bad = bad;
}

static void on_forged(void *context, const struct batch_ref *ref,
		      const struct public_key *sender)
{
	struct world *w = context;

	assert_null(batchpool_find(w->pool, &ref->digest));
	w->forged++;
	w->blamed = *sender;
}

#define ORIGIN_BYTES (4u * LIMIT_BATCH_BYTES)

/* Those numbers, up to the one before `end`. */
static void set_origins(struct world *w, uint32_t first, uint32_t end)
{
	struct batch_origin list[VALIDATORS];

	for (uint32_t i = first; i < end; i++)
		list[i - first] = (struct batch_origin){i, w->validators[i]};
	batchpool_set_origins(w->pool, list, end - first);
}

static struct world *world_new(void)
{
	struct world *w = mem_alloc(sizeof(*w));
	struct batchpool_config config = {
		.genesis = {{1, 2, 3}},
		.bytes_per_origin = ORIGIN_BYTES,
		.context = w,
		.write = on_write,
		.wanted = is_wanted,
		.is_final = is_final,
		.invalid = on_invalid,
		.forged = on_forged,
	};

	assert_int_equal(crypto_init(), ERR_OK);
	w->loop = ev_loop_new(0);
	w->workers = workers_new(w->loop, 1, 1 << 24);
	w->genesis = config.genesis;
	w->author = secret_key_new();
	for (unsigned int i = 0; i < VALIDATORS; i++) {
		w->keys[i] = secret_key_new();
		w->validators[i] = *secret_key_public(w->keys[i]);
	}
	config.workers = w->workers;
	w->pool = batchpool_new(&config);
	set_origins(w, 0, VALIDATORS);
	arena_init(&w->arena, 1 << 26);
	return w;
}

static void finalise_batch(struct batchpool *pool, const struct hash *digest)
{
	batchpool_retire(pool, digest);
	batchpool_stored(pool, digest);
}

static void world_free(struct world *w)
{
	workers_free(&w->workers);
	batchpool_free(&w->pool);
	ev_loop_destroy(w->loop);
	for (unsigned int i = 0; i < VALIDATORS; i++)
		secret_key_free(&w->keys[i]);
	secret_key_free(&w->author);
	arena_fini(&w->arena);
	free(w);
}

/* Until nothing is being checked any more. */
static void settle(struct world *w)
{
	while (workers_queued_bytes(w->workers) > 0)
		ev_run(w->loop, EVRUN_ONCE);
}

/* A forged one has a signature that does not hold. */
static struct tx sign_tx(struct world *w, const struct payload *payload,
			 bool forged)
{
	const struct codec_tx_request request = {.key = w->author,
						 .genesis = &w->genesis,
						 .payload = payload,
						 .valid_until_ms = 1000};
	struct tx tx = {0};
	struct bytes body;
	uint8_t *raw;

	assert_int_equal(
		codec_tx_sign(&tx.raw, &tx.id, &w->arena, &request, NULL),
		ERR_OK);
	raw = arena_alloc(&w->arena, tx.raw.size);
	assert_non_null(raw);
	memcpy(raw, tx.raw.data, tx.raw.size);
	raw[tx.raw.size - 1] ^= forged;
	tx.raw.data = raw;
	assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL), ERR_OK);
	return tx;
}

static struct tx make_tx(struct world *w, uint32_t number, bool forged)
{
	const struct payload payload = {.kind = PAYLOAD_PUBLISH,
					.publish = {.proposal = number}};

	return sign_tx(w, &payload, forged);
}

/* `count` transactions; the last one is forged or not. */
static struct bytes make_batch(struct world *w, uint32_t origin,
			       uint64_t sequence, uint32_t count, bool forged,
			       struct hash *digest)
{
	static uint32_t number;
	uint8_t *buffer = arena_alloc(&w->arena, LIMIT_BATCH_BYTES);
	struct batch_builder b;

	assert_non_null(buffer);
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &w->genesis, origin,
		    sequence);
	for (uint32_t i = 0; i < count; i++) {
		struct tx tx = make_tx(w, ++number, forged && i + 1 == count);

		assert_true(batch_add(&b, &tx));
	}
	return batch_seal(&b, digest, w->keys[origin]);
}

/* As large as one may be, or nearly, of few transactions. */
static struct bytes make_large_batch(struct world *w, uint64_t sequence,
				     struct hash *digest)
{
	uint8_t *buffer = arena_alloc(&w->arena, LIMIT_BATCH_BYTES);
	char text[LIMIT_SHORT_DESCRIPTION_BYTES];
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD,
			   .title = {(const uint8_t *)text, 5},
			   .description = {(const uint8_t *)text,
					   sizeof(text)}},
	};
	struct batch_builder b;
	struct tx tx;

	memset(text, 'x', sizeof(text));
	assert_non_null(buffer);
	tx = sign_tx(w, &payload, false);
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &w->genesis, 0, sequence);
	while (batch_add(&b, &tx))
		continue;
	return batch_seal(&b, digest, w->keys[0]);
}

static enum err receive(struct world *w, struct bytes raw, uint32_t sender)
{
	enum err e =
		batchpool_receive(w->pool, raw, &w->validators[sender], NULL);

	settle(w);
	return e;
}

/* SPEC ledger 11.3. */
static void what_a_later_version_brings_waits_for_it(void **state)
{
	const struct payload leave = {.kind = PAYLOAD_LEAVE};
	struct world *w = world_new();
	struct tx tx = sign_tx(w, &leave, false);
	struct batch_builder b;
	struct batch_ref ref;
	struct hash digest;
	struct bytes raw;

	(void)state;
	batch_begin(&b, arena_alloc(&w->arena, LIMIT_BATCH_BYTES),
		    LIMIT_BATCH_BYTES, &w->genesis, 0, 1);
	assert_true(batch_add(&b, &tx));
	raw = batch_seal(&b, &digest, w->keys[0]);
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	for (int again = 0; again < 2; again++) {
		const struct pooled_batch *held =
			batchpool_find(w->pool, &digest);

		assert_int_equal(held->state, BATCH_HELD);
		assert_int_equal(held->since, PROTOCOL_VALIDATOR_CHANGES);
		assert_false(batchpool_has_work(w->pool));
		assert_int_equal(
			batchpool_collect(w->pool, &ref, 1, UINT64_MAX), 0);
		batchpool_set_protocol(w->pool, PROTOCOL_VALIDATOR_CHANGES);
		assert_true(batchpool_has_work(w->pool));
		assert_int_equal(
			batchpool_collect(w->pool, &ref, 1, UINT64_MAX), 1);
		batchpool_set_protocol(w->pool, PROTOCOL_VALIDATOR_CHANGES - 1);
		finalise_batch(w->pool, &digest);
		assert_int_equal(batchpool_restore(w->pool, raw, NULL), ERR_OK);
	}
	world_free(w);
}

static void a_batch_its_origin_did_not_sign_is_forgotten(void **state)
{
	struct world *w = world_new();
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 2, false, &digest);
	uint8_t *last = (uint8_t *)raw.data + raw.size - 1;

	(void)state;
	w->wanted = true;
	*last ^= 1;
	assert_int_equal(receive(w, raw, 1), ERR_OK);
	assert_int_equal(w->forged, 1);
	assert_memory_equal(&w->blamed, &w->validators[1], sizeof(w->blamed));
	assert_int_equal(batchpool_count(w->pool), 0);
	assert_int_equal(batchpool_bytes(w->pool), 0);
	*last ^= 1;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->written, 1);
	assert_int_equal(batchpool_find(w->pool, &digest)->state, BATCH_HELD);
	assert_int_equal(w->invalid, 0);
	world_free(w);
}

static void a_forged_transaction_is_its_origins_fault(void **state)
{
	struct world *w = world_new();
	const struct pooled_batch *b;
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 3, true, &digest);

	(void)state;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->invalid, 1);
	assert_int_equal(w->bad, 2);
	assert_int_equal(w->forged + w->written, 0);
	b = batchpool_find(w->pool, &digest);
	assert_non_null(b);
	assert_int_equal(b->state, BATCH_INVALID);
	assert_null(b->raw);
	assert_int_equal(batchpool_bytes(w->pool), 0);
	/* A second copy costs no second check. */
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->invalid, 1);
	world_free(w);
}

static void after_an_invalid_batch_its_origin_must_be_asked(void **state)
{
	struct world *w = world_new();
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 1, true, &digest);

	(void)state;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	raw = make_batch(w, 0, 6, 1, false, &digest);
	assert_int_equal(receive(w, raw, 0), ERR_BUSY);
	w->wanted = true;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->written, 1);
	w->wanted = false;
	raw = make_batch(w, 1, 6, 1, false, &digest);
	assert_int_equal(receive(w, raw, 1), ERR_OK);
	assert_int_equal(w->written, 2);
	world_free(w);
}

static void invalid_batches_do_not_pile_up(void **state)
{
	struct world *w = world_new();
	struct hash digest, first;

	(void)state;
	w->wanted = true;
	for (unsigned int i = 0; i < BATCHPOOL_INVALID_MAX + 20; i++) {
		struct bytes raw = make_batch(w, 0, i, 1, true, &digest);

		if (i == 0)
			first = digest;
		assert_int_equal(receive(w, raw, 0), ERR_OK);
	}
	assert_int_equal(w->invalid, BATCHPOOL_INVALID_MAX + 20);
	assert_int_equal(batchpool_count(w->pool), BATCHPOOL_INVALID_MAX);
	assert_null(batchpool_find(w->pool, &first));
	assert_non_null(batchpool_find(w->pool, &digest));
	world_free(w);
}

static void a_block_lists_a_limited_amount_of_each_origin(void **state)
{
	struct world *w = world_new();
	struct batch_ref refs[LIMIT_BLOCK_BATCHES];
	struct hash digest;

	(void)state;
	for (unsigned int i = 0; i < 6; i++)
		assert_int_equal(
			receive(w,
				make_batch(w, i % 2, 5 + i, 1, false, &digest),
				i % 2),
			ERR_OK);
	assert_int_equal(
		batchpool_collect(w->pool, refs, LIMIT_BLOCK_BATCHES, 1), 2);
	assert_int_equal(refs[0].sequence, 5);
	assert_int_equal(refs[1].sequence, 6);
	assert_int_equal(
		batchpool_collect(w->pool, refs, LIMIT_BLOCK_BATCHES,
				  3 * batchpool_find(w->pool, &digest)->size /
					  2),
		4);
	world_free(w);
}

static void batches_of_one_sequence_go_into_different_blocks(void **state)
{
	struct world *w = world_new();
	struct batch_ref refs[LIMIT_BLOCK_BATCHES];
	struct batch_ref first;
	struct hash digest;

	(void)state;
	for (unsigned int i = 0; i < 2; i++)
		assert_int_equal(
			receive(w, make_batch(w, 0, 5, 1, false, &digest), 0),
			ERR_OK);
	assert_int_equal(batchpool_collect(w->pool, refs, LIMIT_BLOCK_BATCHES,
					   UINT64_MAX),
			 1);
	first = refs[0];
	batchpool_list(w->pool, &first.digest, 1);
	assert_true(batchpool_has_work(w->pool));
	assert_int_equal(batchpool_collect(w->pool, refs, LIMIT_BLOCK_BATCHES,
					   UINT64_MAX),
			 1);
	assert_false(batch_ref_equal(&refs[0], &first));
	world_free(w);
}

/* Its transactions would count as attempts to repeat them. */
static void a_final_batch_that_comes_again_is_not_proposed(void **state)
{
	struct world *w = world_new();
	struct bytes raw = make_batch(w, 0, 5, 1, false, &w->final);

	(void)state;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_false(batchpool_has_work(w->pool));
	raw = make_batch(w, 0, 6, 1, false, &(struct hash){{0}});
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_true(batchpool_has_work(w->pool));
	world_free(w);
}

struct told {
	uint64_t sequences[4];
	size_t count;
};

static void note_told(void *context, const struct pooled_batch *batch)
{
	struct told *t = context;

	t->sequences[t->count++] = batch->ref.sequence;
}

/* They are told to a validator that comes up. */
static void batches_of_one_origin_are_visited_by_age(void **state)
{
	static const struct {
		uint32_t origin;
		uint64_t sequence;
		bool forged;
	} BATCHES[] = {
		{0, 7, false}, {1, 1, false}, {0, 5, false}, {0, 9, true}};
	struct world *w = world_new();
	struct told told = {.count = 0};
	struct hash digest;

	(void)state;
	for (size_t i = 0; i < sizeof(BATCHES) / sizeof(BATCHES[0]); i++) {
		struct bytes raw =
			make_batch(w, BATCHES[i].origin, BATCHES[i].sequence, 1,
				   BATCHES[i].forged, &digest);

		assert_int_equal(receive(w, raw, BATCHES[i].origin), ERR_OK);
	}
	batchpool_each_of(w->pool, 0, note_told, &told);
	assert_int_equal(told.count, 2);
	assert_int_equal(told.sequences[0], 7);
	assert_int_equal(told.sequences[1], 5);
	world_free(w);
}

static void a_batch_of_another_is_taken_only_when_wanted(void **state)
{
	struct world *w = world_new();
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 1, false, &digest);

	(void)state;
	assert_int_equal(receive(w, raw, 1), ERR_BUSY);
	w->wanted = true;
	assert_int_equal(receive(w, raw, 1), ERR_OK);
	assert_int_equal(w->written, 1);
	world_free(w);
}

/* It may have been forgotten and have come again meanwhile. */
static void a_copy_is_judged_by_its_own_check(void **state)
{
	struct world *w = world_new();
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 1, false, &digest);
	uint8_t *last = (uint8_t *)raw.data + raw.size - 1;

	(void)state;
	w->wanted = true;
	*last ^= 1;
	assert_int_equal(
		batchpool_receive(w->pool, raw, &w->validators[1], NULL),
		ERR_OK);
	finalise_batch(w->pool, &digest);
	*last ^= 1;
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->forged, 0);
	assert_int_equal(w->written, 1);
	world_free(w);
}

/* Sync brings a block with its batches, and the origin's copies may be late. */
static void a_final_batch_is_not_taken_though_it_was_never_held(void **state)
{
	struct world *w = world_new();
	struct hash digest;
	struct bytes raw = make_batch(w, 0, 5, 1, false, &digest);

	(void)state;
	for (int is_checking = 0; is_checking < 2; is_checking++) {
		if (is_checking)
			assert_int_equal(batchpool_receive(w->pool, raw,
							   &w->validators[0],
							   NULL),
					 ERR_OK);
		batchpool_retire(w->pool, &digest);
		batchpool_retire(w->pool, &digest);
		assert_int_equal(batchpool_receive(w->pool, raw,
						   &w->validators[0], NULL),
				 ERR_OK);
		assert_null(batchpool_find(w->pool, &digest));
		assert_null(batchpool_raw(w->pool, &digest).data);
		batchpool_stored(w->pool, &digest);
	}
	/* From then on the store is asked, and this one has nothing. */
	assert_int_equal(receive(w, raw, 0), ERR_OK);
	assert_int_equal(w->written, 1);
	world_free(w);
}

static void an_origin_has_so_much_checked_and_held_at_a_time(void **state)
{
	struct world *w = world_new();
	struct hash first, digest;
	size_t held = 0;

	(void)state;
	/* Not checked yet: one is in the worker's hands, one may wait. */
	for (uint64_t i = 1; i <= 3; i++)
		assert_int_equal(
			batchpool_receive(
				w->pool,
				make_large_batch(w, i,
						 i == 1 ? &first : &digest),
				&w->validators[0], NULL),
			i <= 2 ? ERR_OK : ERR_BUSY);
	settle(w);
	while (receive(w, make_large_batch(w, 10 + held, &digest), 0) ==
	       ERR_OK) {
		held++;
		assert_in_range(held, 1, 4);
	}
	assert_in_range(batchpool_bytes(w->pool),
			ORIGIN_BYTES - LIMIT_BATCH_BYTES, ORIGIN_BYTES);
	/* Whatever a block lists is taken. */
	w->wanted = true;
	assert_int_equal(receive(w, make_large_batch(w, 20, &digest), 0),
			 ERR_OK);
	finalise_batch(w->pool, &digest);
	w->wanted = false;
	finalise_batch(w->pool, &first);
	assert_int_equal(receive(w, make_large_batch(w, 30, &digest), 0),
			 ERR_OK);
	world_free(w);
}

static void an_origin_is_busy_once_however_many_batches_it_has(void **state)
{
	struct world *w = world_new();
	struct hash first, other;

	(void)state;
	assert_int_equal(batchpool_busy_origins(w->pool), 0);
	assert_int_equal(receive(w, make_batch(w, 0, 1, 1, false, &first), 0),
			 ERR_OK);
	assert_int_equal(receive(w, make_batch(w, 0, 2, 1, false, &other), 0),
			 ERR_OK);
	assert_int_equal(batchpool_busy_origins(w->pool), 1);
	assert_int_equal(receive(w, make_batch(w, 1, 1, 1, false, &other), 1),
			 ERR_OK);
	finalise_batch(w->pool, &first);
	assert_int_equal(batchpool_busy_origins(w->pool), 2);
	batchpool_list(w->pool, &other, 1);
	assert_int_equal(batchpool_busy_origins(w->pool), 1);
	world_free(w);
}

/* --- Blocks --- */

/* Validator 0 sealed a bad one, 1 a good one. */
static void origins_come_and_go_and_who_stays_keeps_his_figures(void **state)
{
	struct world *w = world_new();
	struct batch_origin list[] = {{1, w->validators[1]},
				      {200, *secret_key_public(w->author)},
				      {0, w->validators[0]}};
	struct hash digest, left;

	(void)state;
	assert_int_equal(receive(w, make_batch(w, 0, 1, 2, true, &digest), 0),
			 ERR_OK);
	assert_int_equal(w->invalid, 1);
	assert_int_equal(receive(w, make_batch(w, 1, 1, 2, false, &left), 1),
			 ERR_OK);
	batchpool_set_origins(w->pool, list, 3);
	assert_int_equal(receive(w, make_batch(w, 0, 2, 1, false, &digest), 0),
			 ERR_BUSY);
	assert_non_null(batchpool_find(w->pool, &left));
	assert_true(batchpool_has_work(w->pool));

	/* Validator 1 leaves with what it sealed. */
	batchpool_set_origins(w->pool, &list[1], 2);
	assert_null(batchpool_find(w->pool, &left));
	assert_false(batchpool_has_work(w->pool));
	assert_int_equal(receive(w, make_batch(w, 1, 2, 1, false, &digest), 1),
			 ERR_NOT_VALIDATOR);
	assert_int_equal(receive(w, make_batch(w, 0, 3, 1, false, &digest), 0),
			 ERR_BUSY);
	batchpool_set_origins(w->pool, NULL, 0);
	assert_int_equal(batchpool_count(w->pool), 0);
	assert_int_equal(batchpool_bytes(w->pool), 0);
	world_free(w);
}

/* Others would refuse a block that lists what is of the next epoch's. */
static void who_validates_from_the_next_epoch_on_waits_for_it(void **state)
{
	struct world *w = world_new();
	struct batch_origin next = {0, w->validators[0], .early = true};
	struct batch_ref ref;
	struct hash digest;

	(void)state;
	batchpool_set_origins(w->pool, &next, 1);
	assert_int_equal(receive(w, make_batch(w, 0, 1, 2, false, &digest), 0),
			 ERR_OK);
	assert_false(batchpool_has_work(w->pool));
	assert_int_equal(batchpool_collect(w->pool, &ref, 1, UINT64_MAX), 0);
	next.early = false;
	batchpool_set_origins(w->pool, &next, 1);
	assert_true(batchpool_has_work(w->pool));
	assert_int_equal(batchpool_collect(w->pool, &ref, 1, UINT64_MAX), 1);
	world_free(w);
}

/* What is being checked when its origin leaves is nobody's any more. */
static void a_check_may_end_behind_its_origin(void **state)
{
	struct world *w = world_new();
	struct hash digest;

	(void)state;
	assert_int_equal(
		batchpool_receive(w->pool,
				  make_batch(w, 1, 1, 2, false, &digest),
				  &w->validators[1], NULL),
		ERR_OK);
	set_origins(w, 0, 1);
	settle(w);
	assert_int_equal(w->written, 0);
	assert_int_equal(batchpool_count(w->pool), 0);
	world_free(w);
}

static void a_block_is_expected_until_it_is_there(void **state)
{
	const struct hash genesis = {{1}};
	struct blockpool *pool = blockpool_new(&genesis);
	const struct block_header header = {.view = 3, .height = 2};
	const struct bytes nothing = {NULL, 0};
	struct pooled_block *b;
	struct hash digest, other = {{9}};

	(void)state;
	block_digest(&digest, &genesis, &header);
	assert_false(blockpool_is_expected(pool, &digest));
	blockpool_expect(pool, &digest);
	blockpool_expect(pool, &digest);
	assert_true(blockpool_is_expected(pool, &digest));
	assert_false(blockpool_is_expected(pool, &other));
	assert_int_equal(blockpool_add(pool, &b, &header, nothing, NULL),
			 ERR_OK);
	assert_false(blockpool_is_expected(pool, &digest));
	/* The oldest is given up for the newest. */
	for (unsigned int i = 0; i <= BLOCKPOOL_EXPECTED; i++) {
		other = (struct hash){{1, (uint8_t)i, (uint8_t)(i >> 8)}};
		blockpool_expect(pool, &other);
	}
	assert_true(blockpool_is_expected(pool, &other));
	assert_false(blockpool_is_expected(pool, &(struct hash){{1}}));
	assert_true(blockpool_is_expected(pool, &(struct hash){{1, 1}}));
	blockpool_free(&pool);
}

static void a_payload_with_other_sequences_is_not_the_headers(void **state)
{
	const struct hash genesis = {{1}};
	struct blockpool *pool = blockpool_new(&genesis);
	struct batch_ref refs[2] = {{0, 5, {{7}}}, {1, 8, {{9}}}};
	struct block_header header = {.view = 3, .height = 2, .proposer = 1};
	struct bytes payload;
	struct pooled_block *b;

	(void)state;
	payload_root(&header.payload, refs, 2);
	refs[1].sequence++;
	payload = blockpool_encode(refs, 2);
	assert_int_equal(blockpool_add(pool, &b, &header, payload, NULL),
			 ERR_BAD_BLOCK);
	free((void *)payload.data);
	refs[1].sequence--;
	payload = blockpool_encode(refs, 2);
	assert_int_equal(blockpool_add(pool, &b, &header, payload, NULL),
			 ERR_OK);
	assert_int_equal(b->from, 1);
	assert_int_equal(b->ref_count, 2);
	free((void *)payload.data);
	blockpool_free(&pool);
}

static void count_gone(void *context, const struct pooled_block *block)
{
	(void)block;
	++*(unsigned int *)context;
}

/* One that stayed would take its place for good. */
static void a_final_block_and_all_before_it_leave_the_pool(void **state)
{
	const struct hash genesis = {{1}};
	struct blockpool *pool = blockpool_new(&genesis);
	const struct bytes nothing = {NULL, 0};
	struct pooled_block *b = NULL;
	unsigned int gone = 0;

	(void)state;
	for (uint64_t view = 1; view <= 4; view++) {
		const struct block_header header = {.view = view};

		assert_int_equal(
			blockpool_add(pool, &b, &header, nothing, NULL),
			ERR_OK);
	}
	blockpool_prune(pool, 0, 3, count_gone, &gone);
	assert_int_equal(gone, 3);
	assert_ptr_equal(blockpool_find(pool, &b->digest), b);
	blockpool_free(&pool);
}

/* Views begin anew with each epoch. */
static void blocks_leave_by_epoch_and_view(void **state)
{
	const struct hash genesis = {{1}};
	struct blockpool *pool = blockpool_new(&genesis);
	const struct bytes nothing = {NULL, 0};
	struct pooled_block *b[3][4];
	unsigned int gone = 0;

	(void)state;
	for (uint32_t epoch = 0; epoch < 3; epoch++) {
		for (uint64_t view = 0; view < 4; view++) {
			const struct block_header header = {.epoch = epoch,
							    .view = view};

			assert_int_equal(blockpool_add(pool, &b[epoch][view],
						       &header, nothing, NULL),
					 ERR_OK);
		}
	}
	blockpool_prune(pool, 1, 1, count_gone, &gone);
	assert_int_equal(gone, 4 + 2);
	assert_int_equal(b[1][2]->header.view, 2);
	blockpool_prune(pool, 2, 0, count_gone, &gone);
	assert_int_equal(gone, 4 + 4 + 1);
	assert_int_equal(b[2][1]->header.view, 1);
	blockpool_free(&pool);
}

/* --- Keys --- */

static void every_bit_of_a_batchs_name_is_in_its_key(void **state)
{
	const struct batch_ref ref = {3, 5, {{1}}};
	const struct store_key one = key_batch(&ref);
	struct store_key all = key_batches_of(3);

	(void)state;
	assert_memory_equal(one.data, all.data, all.size);
	for (unsigned int bit = 0; bit < 8 * BATCH_REF_BYTES; bit++) {
		uint8_t bytes[BATCH_REF_BYTES] = {0, 0, 0, 3, 0, 0, 0,
						  0, 0, 0, 0, 5, 1};
		struct batch_ref other;
		struct store_key key;
		struct reader r;

		bytes[bit / 8] ^= (uint8_t)(1u << bit % 8);
		reader_init(&r, bytes, sizeof(bytes));
		other.origin = read_u32(&r);
		other.sequence = read_u64(&r);
		read_copy(&r, other.digest.b, HASH_BYTES);
		key = key_batch(&other);
		assert_int_equal(key.size, one.size);
		assert_memory_not_equal(key.data, one.data, one.size);
	}
}

TEST_SUITE(test_pools)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_batch_its_origin_did_not_sign_is_forgotten),
		cmocka_unit_test(a_forged_transaction_is_its_origins_fault),
		cmocka_unit_test(
			after_an_invalid_batch_its_origin_must_be_asked),
		cmocka_unit_test(invalid_batches_do_not_pile_up),
		cmocka_unit_test(batches_of_one_origin_are_visited_by_age),
		cmocka_unit_test(
			a_final_batch_that_comes_again_is_not_proposed),
		cmocka_unit_test(
			batches_of_one_sequence_go_into_different_blocks),
		cmocka_unit_test(a_block_lists_a_limited_amount_of_each_origin),
		cmocka_unit_test(a_batch_of_another_is_taken_only_when_wanted),
		cmocka_unit_test(a_copy_is_judged_by_its_own_check),
		cmocka_unit_test(
			a_final_batch_is_not_taken_though_it_was_never_held),
		cmocka_unit_test(
			an_origin_has_so_much_checked_and_held_at_a_time),
		cmocka_unit_test(
			origins_come_and_go_and_who_stays_keeps_his_figures),
		cmocka_unit_test(
			who_validates_from_the_next_epoch_on_waits_for_it),
		cmocka_unit_test(
			an_origin_is_busy_once_however_many_batches_it_has),
		cmocka_unit_test(a_check_may_end_behind_its_origin),
		cmocka_unit_test(what_a_later_version_brings_waits_for_it),
		cmocka_unit_test(a_block_is_expected_until_it_is_there),
		cmocka_unit_test(
			a_payload_with_other_sequences_is_not_the_headers),
		cmocka_unit_test(
			a_final_block_and_all_before_it_leave_the_pool),
		cmocka_unit_test(blocks_leave_by_epoch_and_view),
		cmocka_unit_test(every_bit_of_a_batchs_name_is_in_its_key),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
