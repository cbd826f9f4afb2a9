/* Tests of excerpts from a real node's store, both intact and modified. */
#include "node/archive/block_range.h"
#include "node/archive/response.h"
#include "node/driver/drive.h"
#include "tests/unit/support/node_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const uint64_t ALONE[] = {1};

static bool is_stored(struct scene *s, void *key)
{
	struct next_record found;
	enum err e =
		records_next(s->node->store, &found, *(struct store_key *)key);

	free(found.data);
	return e == ERR_OK;
}

/* Finalise a new transaction and return a query for its block. */
static struct archive_question transact(struct scene *s)
{
	struct archive_question q = {.topic = ARCHIVE_EXCERPT, .count = 1};
	struct store_key key;
	struct hash id;
	uint32_t index;

	txpool_submit(s->node->txpool, scene_tx(s, &id), false, 0, NULL);
	scene_wait(s, scene_tx_is_final, &id);
	assert_int_equal(
		blockstore_find_tx(s->node->store, &id, &q.height, &index),
		ERR_OK);
	key = key_checkpoint(q.height);
	scene_wait(s, is_stored, &key);
	return q;
}

static struct writer make(struct scene *s, const struct archive_question *q)
{
	struct archive_response d;

	assert_int_equal(
		archive_response_make(&d, s->node->store, q, NULL, NULL),
		ERR_OK);
	return d.w;
}

static enum err check(struct scene *s, struct hash *witness,
		      const struct archive_question *q, struct writer w)
{
	const struct bytes raw = {w.data, w.size};
	struct block_range_trust trust = {.genesis = s->genesis,
					  .seals = s->node->store,
					  .verify = drive_verify};
	uint32_t of_blocks, of_checkpoint;
	struct block_range x;
	enum err e;

	block_range_epochs(&of_blocks, &of_checkpoint, raw);
	if (ledger_electorate(s->node->ledger, &trust.of_blocks, of_blocks) ||
	    ledger_electorate(s->node->ledger, &trust.of_checkpoint,
			      of_checkpoint))
		return ERR_CHECK_FAILED;
	e = block_range_check(&x, &trust, q, raw, NULL);
	*witness = x.witness;
	block_range_fini(&x);
	return e;
}

static void forget(struct scene *s, struct store_key key)
{
	struct store_batch batch;
	const struct store_batch *one = &batch;

	store_batch_init(&batch);
	store_batch_delete(&batch, key.data, key.size);
	assert_int_equal(store_write(s->node->store, &one, 1, false, NULL),
			 ERR_OK);
	store_batch_fini(&batch);
}

static void a_change_to_any_byte_is_detected(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct archive_question q = transact(s);
	const struct store_key key = key_events(q.height);
	size_t unnoticed = 0, by_witness = 0, event_bytes;
	struct hash right, got;
	struct writer w;
	uint8_t *events;

	(void)state;
	transact(s);
	forget(s, key_finalization(q.height)); /* So a header follows. */
	w = make(s, &q);
	assert_int_equal(check(s, &right, &q, w), ERR_OK);
	for (size_t i = 0; i < w.size; i++) {
		struct writer cut = {.data = w.data, .size = i};

		assert_int_equal(check(s, &got, &q, cut), ERR_CHECK_FAILED);
		w.data[i] ^= 1;
		if (check(s, &got, &q, w) == ERR_OK)
			++*(hash_equal(&got, &right) ? &unnoticed
						     : &by_witness);
		w.data[i] ^= 1;
	}
	/* The signature of the batch's origin, which no result contains. */
	assert_int_equal(unnoticed, SIGNATURE_BYTES);
	assert_int_equal(
		blockstore_get(s->node->store, &key, &events, &event_bytes),
		ERR_OK);
	/* And the result's account and proposal. */
	assert_int_equal(by_witness, event_bytes + 4 + 4);
	q.height++;
	assert_int_equal(check(s, &got, &q, w), ERR_CHECK_FAILED);
	free(events);
	free(w.data);
	scene_free(s);
}

/* Write an excerpt up to the finalization of its only block. */
static void begin_excerpt(struct writer *w, const struct stored_block *b)
{
	write_u32(w, 0); /* the epoch */
	write_u32(w, 0); /* no checkpoint */
	write_u8(w, EXCERPT_BLOCK);
	write_u32(w, (uint32_t)stored_block_size(b));
	stored_block_write(w, b);
	write_u32(w, 0); /* no events */
}

/* Verify an excerpt of one empty block, with this kind of vote by the validator
 * of epoch 0. */
static enum err check_signed(struct scene *s, const struct block_header *h,
			     enum vote_kind kind)
{
	const struct archive_question q = {
		.topic = ARCHIVE_EXCERPT, .height = h->height, .count = 1};
	const struct stored_block b = {.header = *h};
	struct bytes certificate;
	struct hash digest;
	uint8_t raw[1024];
	struct writer w;

	block_digest(&digest, &s->genesis, h);
	certificate = scene_certificate(s, kind, h->view, &digest, 1);
	writer_init(&w, raw, sizeof(raw));
	begin_excerpt(&w, &b);
	write_blob(&w, certificate.data, certificate.size);
	return check(s, &digest, &q, w);
}

static void a_notarized_block_is_not_final(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	const struct block_header h = {.height = 1, .view = 1};

	(void)state;
	assert_int_equal(check_signed(s, &h, VOTE_FINALIZE), ERR_OK);
	assert_int_equal(check_signed(s, &h, VOTE_NOTARIZE), ERR_CHECK_FAILED);
	scene_free(s);
}

static void a_seal_ends_its_epoch_and_later_blocks_do_not_count(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct archive_question q = {.topic = ARCHIVE_EXCERPT, .count = 1};
	struct store_key key = key_seal(0);
	struct block_header behind;
	struct loaded_seal *l;
	struct hash witness;
	uint64_t last;

	(void)state;
	scene_set_weight(s, 10);
	transact(s);
	scene_wait(s, is_stored, &key);
	last = transact(s).height;
	assert_int_equal(blockstore_load_seal(s->node->store, &l, 0), ERR_OK);
	behind = l->seal.headers[0];
	free(l);
	for (uint64_t h = 1; h <= behind.height; h++)
		forget(s, key_finalization(h));
	for (q.height = 1; q.height <= last; q.height++) {
		struct writer w = make(s, &q);

		assert_int_equal(check(s, &witness, &q, w), ERR_OK);
		free(w.data);
	}
	behind.height++;
	behind.view++;
	memset(&behind.payload, 0, sizeof(behind.payload));
	assert_int_equal(check_signed(s, &behind, VOTE_FINALIZE),
			 ERR_CHECK_FAILED);
	scene_free(s);
}

static void outcomes_are_read_and_charged_once(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	const struct archive_question asked[] = {transact(s), transact(s)};
	struct outcome_list kept = {0};
	struct archive_response d[2];
	struct hash witness;

	(void)state;
	for (const struct archive_question *q = asked; q < asked + 2; q++) {
		for (size_t i = 0; i < 2; i++) {
			assert_int_equal(archive_response_make(&d[i],
							       s->node->store,
							       q, &kept, NULL),
					 ERR_OK);
			assert_int_equal(check(s, &witness, q, d[i].w), ERR_OK);
			free(d[i].w.data);
		}
		assert_true(d[1].cost + kept.read_bytes < d[0].cost);
	}
	free(kept.list);
	scene_free(s);
}

static void building_an_excerpt_can_be_cancelled(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct archive_question q = transact(s);
	const uint8_t topics[] = {ARCHIVE_EXCERPT, ARCHIVE_PLACES};
	const atomic_bool stop = true;
	struct archive_response d;

	(void)state;
	for (size_t i = 0; i < sizeof(topics); i++) {
		q.topic = topics[i];
		assert_int_equal(archive_response_make(&d, s->node->store, &q,
						       NULL, &stop),
				 ERR_SHUTTING_DOWN);
		free(d.w.data);
	}
	scene_free(s);
}

/* For an empty block that is finalised through this many headers. */
static bool is_far(struct scene *s, uint32_t headers)
{
	const struct archive_question q = {
		.topic = ARCHIVE_EXCERPT, .height = 1, .count = 1};
	struct block_range_trust trust = {.genesis = s->genesis,
					  .of_blocks = s->node->voters,
					  .verify = drive_verify};
	struct stored_block b = {.header = {.height = 1, .view = 1}};
	const size_t size = 1024 + (size_t)headers * (5 + BLOCK_HEADER_BYTES);
	struct bytes certificate;
	struct hash digest;
	struct block_range x;
	struct writer w;
	bool far;

	writer_init(&w, mem_alloc(size), size);
	begin_excerpt(&w, &b);
	block_digest(&digest, &s->genesis, &b.header);
	while (b.header.height++ < headers) {
		b.header.parent = digest;
		write_u32(&w, 0); /* no finalization */
		write_u8(&w, EXCERPT_HEADER);
		block_header_write(&w, &b.header);
		block_digest(&digest, &s->genesis, &b.header);
	}
	certificate = scene_certificate(s, VOTE_FINALIZE, 1, &digest, 1);
	write_blob(&w, certificate.data, certificate.size);
	assert_int_equal(block_range_check(&x, &trust, &q,
					   (struct bytes){w.data, w.size},
					   NULL),
			 ERR_OK);
	far = x.far_from_final;
	block_range_fini(&x);
	free(w.data);
	return far;
}

static void too_many_headers_for_a_receipt_are_detected(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);

	(void)state;
	assert_false(is_far(s, RECEIPT_HEADERS_MAX));
	assert_true(is_far(s, RECEIPT_HEADERS_MAX + 1));
	scene_free(s);
}

TEST_SUITE(test_block_range)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_change_to_any_byte_is_detected),
		cmocka_unit_test(a_notarized_block_is_not_final),
		cmocka_unit_test(
			a_seal_ends_its_epoch_and_later_blocks_do_not_count),
		cmocka_unit_test(outcomes_are_read_and_charged_once),
		cmocka_unit_test(building_an_excerpt_can_be_cancelled),
		cmocka_unit_test(too_many_headers_for_a_receipt_are_detected),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
