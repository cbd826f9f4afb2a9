/* Tests of small payloads in the sign log: where they are stored when a vote is
 * sent, and after a crash. The event loop does not run between a batch and its
 * vote, so no timer of the node interferes. */
#include "tests/unit/support/node_fixture.h"

#include "base/clock.h"
#include "base/protocol.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/driver/payload_record.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VOTERS 4u
#define ME     3u

static const uint64_t WEIGHTS[VOTERS] = {1, 1, 1, 1};

static const char *path_of(const struct scene *s, const char *name)
{
	static char path[FILE_PATH_BYTES];

	assert_int_equal(file_path(path, s->folder, name), ERR_OK);
	return path;
}

static enum err count_payload(void *context, struct bytes record)
{
	*(unsigned *)context += payload_record_is(record);
	return ERR_OK;
}

static unsigned payloads_logged(const struct scene *s)
{
	const struct signlog_identity me = {s->genesis, s->b.keys[ME]};
	struct signlog_summary summary;
	unsigned count = 0;
	uint8_t *data;
	size_t size;

	assert_int_equal(file_read(&data, &size, path_of(s, "keys/sign.log"),
				   SIZE_MAX, NULL),
			 ERR_OK);
	assert_int_equal(signlog_parse(&summary, data, size, &me, count_payload,
				       &count, NULL),
			 ERR_OK);
	free(data);
	return count;
}

/* Counts the block itself and its batches. */
static unsigned parts_stored(const struct scene *s, const struct made_block *b)
{
	const struct store_key key = key_candidate(b->header.view, &b->digest);
	unsigned count = blockstore_has(s->node->store, &key);

	for (size_t i = 0; i < MADE_BATCHES; i++)
		count += blockstore_has_batch(s->node->store, &b->refs[i]);
	return count;
}

static void finish_writes(struct scene *s)
{
	while (s->node->drive.writes) {
		assert_int_equal(s->node->stopped_by, ERR_OK);
		store_writer_go(s->node->writer);
		clock_sleep_ms(1);
		drive_written(s->node);
	}
}

/* The batches are available immediately, because no worker has to verify
 * them. */
static void hold_batches(struct scene *s, const struct made_block *b)
{
	for (size_t i = 0; i < MADE_BATCHES; i++)
		batchpool_add_own(s->node->batches, &b->refs[i], 1,
				  b->batches[i]);
}

static void vote_for(struct scene *s, const struct made_block *b)
{
	scene_propose(s, b->header.proposer, b, b->header.proposer, NULL);
	drive_answer_asks(s->node);
	assert_non_null(s->node->drive.held);
	finish_writes(s);
	assert_null(s->node->drive.held);
}

static bool is_at_rest_behind(struct scene *s, void *block)
{
	const struct made_block *b = block;
	const struct node *n = s->node;

	return n->commit.durable_height == b->header.height &&
	       !n->commit.root_due && !n->drive.writes && !n->ahead.waiting;
}

static void finalise(struct scene *s, struct made_block *b)
{
	scene_say(s, 0, WIRE_CERTIFICATE,
		  scene_certificate(s, VOTE_FINALIZE, b->header.view,
				    &b->digest, 0x7));
	scene_wait(s, is_at_rest_behind, b);
}

/* The first block is finalised. *next is the second block, which the node has
 * not received. */
static struct scene *begin(struct made_block *next, uint32_t protocol,
			   size_t text_bytes)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	struct made_block first;

	scene_set_protocol(s, protocol);
	scene_recall(s);
	scene_block(s, &first, NULL);
	hold_batches(s, &first);
	vote_for(s, &first);
	assert_int_equal(payloads_logged(s), 0);
	finalise(s, &first);
	s->text_bytes = text_bytes;
	scene_block(s, next, &first);
	return s;
}

static struct scene *with_a_vote_ahead(struct made_block *b)
{
	struct scene *s = begin(b, PROTOCOL_SIGN_LOG_PAYLOADS, 4);

	hold_batches(s, b);
	vote_for(s, b);
	assert_int_equal(payloads_logged(s), 1);
	assert_int_equal(parts_stored(s, b), 0);
	return s;
}

/* Data that is only in memory is lost. */
static void crash(struct scene *s)
{
	writeahead_close(s->node);
	scene_restart(s);
}

static void a_payload_only_in_the_sign_log_survives_a_crash(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);

	(void)state;
	crash(s);
	assert_int_equal(parts_stored(s, &b), 1 + MADE_BATCHES);
	assert_non_null(blockpool_find(s->node->blocks, &b.digest));
	assert_true(scene_batches_are_held(s, &b));
	/* There is no peer from which the node could fetch anything. */
	finalise(s, &b);
	scene_free(s);
}

static void finalised_payloads_are_not_restored_from_the_log(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);

	(void)state;
	finalise(s, &b);
	crash(s);
	/* The node leads next, and may have logged a block of its own. */
	assert_true(payloads_logged(s) >= 1);
	assert_int_equal(parts_stored(s, &b), MADE_BATCHES);
	assert_null(batchpool_find(s->node->batches, &b.refs[0].digest));
	scene_free(s);
}

/* The writer starts only when the event loop runs. */
static void a_final_batch_is_known_before_the_store_has_it(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);
	const struct hash *digest = &b.refs[0].digest;
	struct node *n = s->node;

	(void)state;
	scene_say(s, 0, WIRE_CERTIFICATE,
		  scene_certificate(s, VOTE_NOTARIZE, b.header.view, &b.digest,
				    0x7));
	finish_writes(s);
	scene_say(s, 0, WIRE_CERTIFICATE,
		  scene_certificate(s, VOTE_FINALIZE, b.header.view, &b.digest,
				    0x7));
	for (int i = 0; i < 1000 && n->commit.queue; i++)
		commit_run(n);
	assert_int_equal(ledger_last_block(n->ledger)->height, b.header.height);
	assert_int_equal(parts_stored(s, &b), 0);
	scene_say(s, 0, WIRE_BATCH, b.batches[0]);
	assert_null(batchpool_find(n->batches, digest));
	assert_int_equal(batchpool_raw(n->batches, digest).size,
			 b.batches[0].size);
	scene_wait(s, is_at_rest_behind, &b);
	assert_null(batchpool_raw(n->batches, digest).data);
	scene_free(s);
}

static void compaction_drops_a_payload_once_the_store_has_it(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);

	(void)state;
	s->node->drive.compact_at = 0;
	drive_compact(s->node);
	finish_writes(s);
	assert_int_equal(payloads_logged(s), 0);
	crash(s);
	assert_int_equal(parts_stored(s, &b), 1 + MADE_BATCHES);
	scene_free(s);
}

static void a_new_store_gets_nothing_from_the_log(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);
	char db[FILE_PATH_BYTES];

	(void)state;
	node_free(&s->node);
	assert_int_equal(file_path(db, s->folder, "db"), ERR_OK);
	assert_int_equal(rename(db, path_of(s, "db.away")), 0);
	scene_restart(s);
	assert_int_equal(parts_stored(s, &b), 0);
	scene_free(s);
}

static bool is_stored(struct scene *s, void *block)
{
	return parts_stored(s, block) == 1 + MADE_BATCHES;
}

static void a_payload_is_stored_even_if_no_block_is_finalised(void **state)
{
	struct made_block b;
	struct scene *s = with_a_vote_ahead(&b);

	(void)state;
	scene_wait(s, is_stored, &b);
	scene_free(s);
}

static void older_networks_and_large_payloads_use_the_store(void **state)
{
	static const struct {
		uint32_t protocol;
		size_t text_bytes;
		unsigned logged; /* the block, without its batches */
	} CASES[] = {
		{PROTOCOL_SIGN_LOG_PAYLOADS - 1, 4, 0},
		/* Each batch is small enough, but together they do not fit into
		 * one record. */
		{PROTOCOL_SIGN_LOG_PAYLOADS, SIGNLOG_PAYLOAD_MAX / MADE_BATCHES,
		 0},
		{PROTOCOL_SIGN_LOG_PAYLOADS, SIGNLOG_PAYLOAD_MAX, 1},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct made_block b;
		struct scene *s =
			begin(&b, CASES[i].protocol, CASES[i].text_bytes);

		hold_batches(s, &b);
		vote_for(s, &b);
		assert_int_equal(payloads_logged(s), CASES[i].logged);
		assert_int_equal(parts_stored(s, &b),
				 1 + MADE_BATCHES - CASES[i].logged);
		scene_free(s);
	}
}

/* As after a start-up that found the block but not all of its batches. */
static void batches_of_a_stored_block_are_logged(void **state)
{
	struct made_block b;
	struct scene *s = begin(&b, PROTOCOL_SIGN_LOG_PAYLOADS, 4);
	struct pooled_block *known;

	(void)state;
	assert_int_equal(blockpool_add(s->node->blocks, &known, &b.header,
				       b.payload, NULL),
			 ERR_OK);
	known->stored = true;
	hold_batches(s, &b);
	vote_for(s, &b);
	crash(s);
	assert_true(scene_batches_are_held(s, &b));
	scene_free(s);
}

/* --- The record --- */

static const uint8_t HEADER[BLOCK_HEADER_BYTES] = {1, 2, 3};

static struct payload_record with_batch(struct bytes raw)
{
	return (struct payload_record){
		.seed = 7,
		.height = 9,
		.block = {HEADER, sizeof(HEADER)},
		.batches = {{{2, 5, {{6}}}, raw}},
		.batch_count = 1,
	};
}

static void a_record_is_read_completely_or_not_at_all(void **state)
{
	static const uint8_t RAW[SIGNLOG_PAYLOAD_MAX] = {4, 5};
	uint8_t record[SIGNLOG_PAYLOAD_MAX + 1] = {0};
	uint8_t room[SIGNLOG_PAYLOAD_MAX];
	struct payload_record p = with_batch((struct bytes){RAW, 10}), back;
	const size_t size = payload_record_write(record, &p);
	const size_t block_ends = size - BATCH_REF_BYTES - 4 - 10;

	(void)state;
	for (size_t i = 0; i <= size + 1; i++)
		assert_int_equal(payload_record_read(&back, room,
						     (struct bytes){record, i}),
				 i == size || i == block_ends);
	assert_false(payload_record_read(
		&back, room, (struct bytes){record, sizeof(record)}));
	assert_true(
		payload_record_read(&back, room, (struct bytes){record, size}));
	assert_int_equal(back.height, 9);
	assert_memory_equal(back.block.data, HEADER, sizeof(HEADER));
	assert_true(batch_ref_equal(&back.batches[0].ref, &p.batches[0].ref));
	assert_memory_equal(back.batches[0].raw.data, RAW, 10);
	p.batches[0].raw.size += SIGNLOG_PAYLOAD_MAX - size;
	assert_int_equal(payload_record_write(record, &p), SIGNLOG_PAYLOAD_MAX);
	p.batches[0].raw.size++;
	assert_int_equal(payload_record_write(record, &p), 0);
}

/* The number of positions in this record at which a power cut would be mistaken
 * for corruption. */
static unsigned tears_taken_for_damage(const struct scene *s,
				       struct bytes record)
{
	const struct signlog_identity me = {s->genesis, s->b.keys[ME]};
	const char *path = path_of(s, "torn.log");
	struct signlog_summary summary;
	unsigned count = 0;
	uint8_t *data;
	size_t size;

	assert_int_equal(signlog_create_with(path, &me, record, NULL), ERR_OK);
	assert_int_equal(file_read(&data, &size, path, SIZE_MAX, NULL), ERR_OK);
	assert_int_equal(remove(path), 0);
	for (size_t end = size - 1; end >= size - record.size; end--) {
		count += signlog_parse(&summary, data, end, &me, NULL, NULL,
				       NULL) != ERR_OK;
		data[end] = 0;
		if (end % 512 == 0) /* Sectors that were never written. */
			count += signlog_parse(&summary, data, size, &me, NULL,
					       NULL, NULL) != ERR_OK;
	}
	free(data);
	return count;
}

static void no_voter_can_make_a_torn_record_look_corrupt(void **state)
{
	struct scene *s = scene_new(WEIGHTS, VOTERS, ME);
	uint8_t record[SIGNLOG_PAYLOAD_MAX];
	struct signlog_group crafted;
	struct payload_record p;
	struct bytes raw;

	(void)state;
	signlog_group_init(&crafted);
	while (crafted.size < 1024)
		signlog_group_add(&crafted, "a reason", 8);
	raw = (struct bytes){crafted.data, crafted.size};
	assert_true(tears_taken_for_damage(s, raw) > 0);
	p = with_batch(raw);
	raw = (struct bytes){record, payload_record_write(record, &p)};
	assert_int_equal(tears_taken_for_damage(s, raw), 0);
	signlog_group_fini(&crafted);
	scene_free(s);
}

TEST_SUITE(test_writeahead)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_payload_only_in_the_sign_log_survives_a_crash),
		cmocka_unit_test(
			finalised_payloads_are_not_restored_from_the_log),
		cmocka_unit_test(
			a_final_batch_is_known_before_the_store_has_it),
		cmocka_unit_test(
			compaction_drops_a_payload_once_the_store_has_it),
		cmocka_unit_test(a_new_store_gets_nothing_from_the_log),
		cmocka_unit_test(
			a_payload_is_stored_even_if_no_block_is_finalised),
		cmocka_unit_test(
			older_networks_and_large_payloads_use_the_store),
		cmocka_unit_test(batches_of_a_stored_block_are_logged),
		cmocka_unit_test(a_record_is_read_completely_or_not_at_all),
		cmocka_unit_test(no_voter_can_make_a_torn_record_look_corrupt),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
