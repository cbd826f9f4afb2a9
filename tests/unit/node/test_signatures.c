/* Tests that a validator verifies every transaction signature before it votes,
 * by whichever route a batch reaches it. SPEC consensus 18. */
#include "tests/unit/support/node_fixture.h"

#include "base/protocol.h"
#include "node/driver/drive.h"
#include "node/driver/payload_record.h"
#include "tests/unit/support/batch_seal.h"

#include <setjmp.h>
#include <stdarg.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS	  4u
#define ME	  3u
#define BATCH_TXS 8u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

/* The kind of the first vote that the node sent, or 0. */
static enum vote_kind first_vote;

static void note_vote(struct host *h, const struct public_key *peer,
		      uint8_t kind, struct bytes body)
{
	(void)h;
	(void)peer;
	if (kind == WIRE_VOTE && !first_vote)
		first_vote = body.data[0];
}

static bool has_voted(struct scene *s, void *context)
{
	(void)s;
	(void)context;
	return first_vote != 0;
}

static bool are_linked(struct scene *s, void *context)
{
	(void)context;
	for (size_t i = 0; i < ME; i++) {
		if (!net_peer_is_up(s->node->net, &s->b.keys[i]))
			return false;
	}
	return true;
}

/* Create a validator and a first block, whose batches may be forged. */
static struct scene *begin(struct made_block *b, bool forged)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);

	s->txs = BATCH_TXS;
	s->forged = forged;
	scene_block(s, b, NULL);
	return s;
}

static void connect_peers(struct scene *s)
{
	for (size_t i = 0; i < ME; i++)
		scene_connect(s, i);
	s->b.hosts[2].hook = note_vote;
	first_vote = 0;
	scene_wait(s, are_linked, NULL);
	scene_recall(s);
}

static void propose(struct scene *s, const struct made_block *b)
{
	scene_propose(s, b->header.proposer, b, b->header.proposer, NULL);
	drive_answer_asks(s->node);
}

static void send_batches(struct scene *s, size_t from,
			 const struct made_block *b)
{
	for (size_t i = 0; i < MADE_BATCHES; i++)
		scene_say(s, from, WIRE_BATCH, b->batches[i]);
}

/* Check the node's vote on the proposed block, and free the scene. */
static void expect_vote(struct scene *s, bool forged)
{
	scene_wait(s, has_voted, NULL);
	assert_int_equal(first_vote, forged ? VOTE_NULLIFY : VOTE_NOTARIZE);
	assert_string_equal(scene_blame(s, 1), "");
	assert_string_equal(scene_blame(s, 2), "");
	scene_free(s);
}

static void a_batch_from_its_origin_is_verified(void **state)
{
	(void)state;
	for (int forged = 0; forged <= 1; forged++) {
		struct made_block b;
		struct scene *s = begin(&b, forged);

		connect_peers(s);
		send_batches(s, 0, &b);
		propose(s, &b);
		scene_wait(s, has_voted, NULL);
		assert_int_equal(batchpool_verified_txs(s->node->batches),
				 forged ? 0 : MADE_BATCHES * BATCH_TXS);
		expect_vote(s, forged);
	}
}

static void a_fetched_batch_is_verified(void **state)
{
	(void)state;
	for (int forged = 0; forged <= 1; forged++) {
		struct made_block b;
		struct scene *s = begin(&b, forged);

		connect_peers(s);
		propose(s, &b);
		send_batches(s, 1, &b);
		expect_vote(s, forged);
	}
}

/* Restart the node, which has the block's batches from an earlier run. It must
 * delete forged batches, and reject them when it has fetched them again. */
static void expect_vote_after_restart(struct scene *s,
				      const struct made_block *b, bool forged)
{
	scene_restart(s);
	assert_int_equal(batchpool_count(s->node->batches),
			 forged ? 0 : MADE_BATCHES);
	for (size_t i = 0; i < MADE_BATCHES; i++)
		assert_int_equal(
			blockstore_has_batch(s->node->store, &b->refs[i]),
			!forged);
	connect_peers(s);
	propose(s, b);
	if (forged)
		send_batches(s, 1, b);
	expect_vote(s, forged);
}

static void a_batch_from_the_store_is_verified(void **state)
{
	(void)state;
	for (int forged = 0; forged <= 1; forged++) {
		struct made_block b;
		struct scene *s = begin(&b, forged);
		struct write_job *job = write_job_new();

		for (size_t i = 0; i < MADE_BATCHES; i++)
			blockstore_put_unfinished(&job->changes, &b.refs[i],
						  b.batches[i]);
		drive_write(s->node, &job, NULL, NULL, NULL);
		expect_vote_after_restart(s, &b, forged);
	}
}

/* A batch of a former validator, which can be elected again. */
static struct bytes foreign_batch(struct scene *s, struct batch_ref *ref,
				  bool forged)
{
	uint8_t *buffer = arena_alloc(&s->arena, LIMIT_BATCH_BYTES);
	struct batch_builder b;
	struct tx tx = {0};
	struct bytes body;

	*ref = (struct batch_ref){.origin = VOTERS, .sequence = 1};
	batch_begin(&b, buffer, LIMIT_BATCH_BYTES, &s->genesis, ref->origin,
		    ref->sequence);
	tx.raw = scene_tx(s, &tx.id);
	((uint8_t *)(uintptr_t)tx.raw.data)[tx.raw.size - 1] ^= forged;
	assert_int_equal(tx_split(&body, &tx.signature, tx.raw, NULL), ERR_OK);
	assert_true(batch_add(&b, &tx));
	return batch_seal(&b, &ref->digest, s->b.hosts[0].key);
}

/* A stored batch that is not in the pool counts as finalised. */
static void only_verified_batches_stay_in_the_store(void **state)
{
	enum { VALID, FORGED, TRUNCATED, KINDS };
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct write_job *job = write_job_new();
	struct batch_ref refs[KINDS];

	(void)state;
	for (int i = 0; i < KINDS; i++) {
		struct bytes raw = foreign_batch(s, &refs[i], i == FORGED);

		raw.size -= i == TRUNCATED;
		blockstore_put_unfinished(&job->changes, &refs[i], raw);
	}
	drive_write(s->node, &job, NULL, NULL, NULL);
	scene_restart(s);
	assert_int_equal(batchpool_count(s->node->batches), 0);
	for (int i = 0; i < KINDS; i++)
		assert_int_equal(blockstore_has_batch(s->node->store, &refs[i]),
				 i == VALID);
	scene_free(s);
}

static void log_payload(struct scene *s, const struct made_block *b)
{
	uint8_t block[BLOCK_HEADER_BYTES + PAYLOAD_BYTES_MAX];
	uint8_t record[SIGNLOG_PAYLOAD_MAX];
	struct payload_record p = {.batch_count = MADE_BATCHES};
	struct write_job *job = write_job_new();
	struct writer w;

	writer_init(&w, block, sizeof(block));
	write_bytes(&w, b->raw.data, b->raw.size);
	write_bytes(&w, b->payload.data, b->payload.size);
	p.block = (struct bytes){block, w.size};
	for (size_t i = 0; i < MADE_BATCHES; i++) {
		p.batches[i].ref = b->refs[i];
		p.batches[i].raw = b->batches[i];
	}
	signlog_group_add(&job->records, record,
			  payload_record_write(record, &p));
	drive_write(s->node, &job, NULL, NULL, NULL);
}

static void a_batch_from_the_sign_log_is_verified(void **state)
{
	(void)state;
	for (int forged = 0; forged <= 1; forged++) {
		struct made_block b;
		struct scene *s = begin(&b, forged);

		log_payload(s, &b);
		expect_vote_after_restart(s, &b, forged);
	}
}

static bool has_batch(struct scene *s, void *context)
{
	(void)context;
	return batchpool_count(s->node->batches) > 0 &&
	       txpool_count(s->node->txpool) == 1;
}

static void a_forwarded_forgery_stays_out_of_own_batches(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct hash forged_id, valid_id;
	const struct bytes forged = scene_tx(s, &forged_id);
	struct tx_way *way;

	(void)state;
	((uint8_t *)(uintptr_t)forged.data)[forged.size - 1] ^= 1;
	scene_say(s, VOTERS, WIRE_TX_FORWARD, forged);
	scene_say(s, VOTERS, WIRE_TX_FORWARD, scene_tx(s, &valid_id));
	scene_wait(s, has_batch, NULL);
	assert_null(txpool_find(s->node->txpool, &forged_id, &way));
	assert_non_null(txpool_find(s->node->txpool, &valid_id, &way));
	scene_free(s);
}

static void batches_of_one_origin_stay_in_order(void **state)
{
	struct made_block b;
	struct scene *s = begin(&b, false);
	struct batch_ref refs[MADE_BATCHES];
	struct batchpool *pool = s->node->batches;
	struct pooled_batch *second;

	(void)state;
	send_batches(s, 0, &b);
	scene_wait(s, scene_batches_are_held, &b);
	assert_int_equal(
		batchpool_collect(pool, refs, MADE_BATCHES, UINT64_MAX),
		MADE_BATCHES);
	/* As if a worker were still verifying the second batch. */
	second = batchpool_find(pool, &b.refs[1].digest);
	second->state = BATCH_CHECKING;
	assert_int_equal(
		batchpool_collect(pool, refs, MADE_BATCHES, UINT64_MAX), 1);
	second->state = BATCH_HELD;
	scene_free(s);
}

TEST_SUITE(test_signatures)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_batch_from_its_origin_is_verified),
		cmocka_unit_test(a_fetched_batch_is_verified),
		cmocka_unit_test(a_batch_from_the_store_is_verified),
		cmocka_unit_test(only_verified_batches_stay_in_the_store),
		cmocka_unit_test(a_batch_from_the_sign_log_is_verified),
		cmocka_unit_test(a_forwarded_forgery_stays_out_of_own_batches),
		cmocka_unit_test(batches_of_one_origin_stay_in_order),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
