/* Tests of pruning: which records are deleted from a store, and which ones a
 * running node must keep. */
#include "tests/unit/support/node_fixture.h"

#include "db/ballot_pages.h"
#include "node/pruning/internal.h"
#include "storage/anchorlog.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define BLOCKS	40u
#define SPAN	5u   /* blocks from checkpoint to checkpoint */
#define RESULTS 300u /* so that a span is more than a step */
#define AGAIN	28u  /* lists the batch of block 2 once more */
#define STRAY	99u

static const struct hash GENESIS = {{7}};
static const struct bytes RAW = {(const uint8_t *)"raw", 3};

static struct batch_ref ref_of(uint64_t height)
{
	return (struct batch_ref){0, height, {{(uint8_t)height}}};
}

static void store(struct store *s, struct store_batch *b)
{
	const struct store_batch *list = b;

	assert_int_equal(store_write(s, &list, 1, true, NULL), ERR_OK);
	store_batch_fini(b);
}

static void put(struct store_batch *to, struct store_key key)
{
	blockstore_put(to, &key, RAW.data, RAW.size);
}

static bool has(struct store *s, struct store_key key)
{
	return blockstore_has(s, &key);
}

static void put_stored(struct store_batch *to, const struct stored_block *b)
{
	static uint8_t raw[RESULTS * STORED_RESULT_BYTES + 1024];
	const struct store_key key = key_block(b->header.height);
	struct writer w;

	writer_init(&w, raw, sizeof(raw));
	stored_block_write(&w, b);
	blockstore_put(to, &key, raw, w.size);
}

static void put_block(struct store_batch *to, uint64_t height)
{
	static struct ledger_result results[RESULTS];
	const struct batch_ref ref = ref_of(height == AGAIN ? 2 : height);
	const struct stored_block b = {{.height = height, .time_ms = height},
				       &ref,
				       1,
				       results,
				       RESULTS};
	struct store_key key = key_block(height);

	for (uint32_t i = 0; i < RESULTS; i++) {
		results[i].id = (struct hash){
			{(uint8_t)i, (uint8_t)(i >> 8), (uint8_t)height}};
		results[i].place.index = i;
		blockstore_put_tx(to, &results[i].id, height, i);
	}
	put_stored(to, &b);
	blockstore_put_batch(to, &ref, RAW);
	key.data[0] = 'v';
	put(to, key);
	put(to, key_finalization(height));
	if (height % SPAN > 0)
		return;
	put(to, key_term_proof(height));
	put(to, height == SPAN ? key_missing_checkpoint(height)
			       : key_checkpoint(height));
}

static void begin_in(struct prune_step *s, struct store *empty)
{
	*s = (struct prune_step){.store = empty,
				 .genesis = &GENESIS,
				 .tip = BLOCKS,
				 .allowed = BLOCKS};
	for (uint64_t height = 1; height <= BLOCKS; height++)
		put_block(&s->changes, height);
	put(&s->changes, key_missing_checkpoint(0));
	put(&s->changes, key_seal(0));
	store(s->store, &s->changes);
}

static void begin(struct prune_step *s)
{
	begin_in(s, store_new_memory());
}

static void end(struct prune_step *s)
{
	store_close(&s->store);
	prune_step_fini(s);
}

/* Each step starts from the stored data, as it would after a kill. */
static void prune(struct prune_step *s, uint64_t until_ms)
{
	s->until_ms = until_ms;
	do {
		assert_int_equal(blockstore_base(s->store, &s->base), ERR_OK);
		assert_int_equal(
			prune_mark_read(&s->mark, s->store, s->base, NULL),
			ERR_OK);
		assert_int_equal(prune_step_plan(s, NULL), ERR_OK);
		assert_int_equal(s->base % SPAN, 0);
		assert_true(s->changes.count < PRUNE_CHANGES + RESULTS);
		for (size_t i = 0; i < s->batch_count; i++)
			blockstore_delete_batch(&s->changes, &s->batches[i]);
		for (size_t i = 0; i < s->checkpoints.count; i++)
			blockstore_delete_checkpoint(&s->changes,
						     s->checkpoints.list[i]);
		s->mark.dead_bytes += s->bytes;
		prune_mark_put(&s->changes, &s->mark);
		store(s->store, &s->changes);
	} while (s->more);
}

static bool count_one(void *context, struct bytes key, struct bytes value)
{
	(void)value;
	*(size_t *)context += key.size > 1;
	return true;
}

static void expect_records(struct store *s, const char *letters, size_t each)
{
	for (; *letters; letters++) {
		const struct bytes prefix = {(const uint8_t *)letters, 1};
		size_t count = 0;

		assert_int_equal(store_scan(s, prefix, prefix, 0, count_one,
					    &count, NULL),
				 ERR_OK);
		assert_int_equal(count, each);
	}
}

static void whole_heights_are_pruned_up_to_a_checkpoint(void **state)
{
	struct prune_step s;

	(void)state;
	begin(&s);
	prune(&s, 9);
	assert_int_equal(s.base, 0);
	s.allowed = 19;
	prune(&s, 34);
	assert_int_equal(s.base, 15);
	assert_int_equal(s.wanted, 20);
	s.allowed = BLOCKS;
	prune(&s, 34);
	assert_int_equal(s.base, 30);
	expect_records(s.store, "hfvbp", 10);
	expect_records(s.store, "t", (size_t)10 * RESULTS);
	expect_records(s.store, "kq", 3);
	expect_records(s.store, "z", 1);
	expect_records(s.store, "w", 2);
	prune(&s, UINT64_MAX);
	assert_int_equal(s.base, BLOCKS - SPAN);
	end(&s);
}

static void a_note_is_deleted_a_fixed_distance_below_the_base(void **state)
{
	const uint64_t last = PRUNE_NOTE_BLOCKS + 3 * SPAN;
	struct prune_step s;

	(void)state;
	begin(&s);
	for (uint64_t height = BLOCKS + 1; height <= last; height++)
		put_block(&s.changes, height);
	store(s.store, &s.changes);
	s.tip = s.allowed = last;
	prune(&s, PRUNE_NOTE_BLOCKS + SPAN);
	assert_true(has(s.store, key_missing_checkpoint(SPAN)));
	prune(&s, UINT64_MAX);
	assert_false(has(s.store, key_missing_checkpoint(SPAN)));
	assert_true(has(s.store, key_missing_checkpoint(0)));
	end(&s);
}

static void a_batch_is_pruned_with_the_last_block_that_lists_it(void **state)
{
	const struct batch_ref twice = ref_of(2);
	struct prune_step s;

	(void)state;
	begin(&s);
	prune(&s, 25);
	assert_true(has(s.store, key_batch(&twice)));
	prune(&s, 30);
	assert_false(has(s.store, key_batch(&twice)));
	end(&s);
}

static void a_batch_that_was_never_finalised_is_pruned_later(void **state)
{
	const struct batch_ref stray = ref_of(STRAY);
	struct prune_step s;

	(void)state;
	begin(&s);
	blockstore_put_batch(&s.changes, &stray, RAW);
	put(&s.changes, key_unfinished(&stray));
	store(s.store, &s.changes);
	s.tip = 29;
	prune(&s, 25);
	assert_true(has(s.store, key_batch(&stray)));
	s.tip = BLOCKS;
	prune(&s, 35);
	expect_records(s.store, "bp", 5);
	expect_records(s.store, "u", 0);
	end(&s);
}

static void local_anchors_keep_their_certificates(void **state)
{
	static const uint64_t ANCHORS[] = {25, 10, 20};
	char folder[] = "/tmp/bcai-prune-XXXXXX";
	struct linelog *log;
	struct prune_step s;

	(void)state;
	begin(&s);
	assert_int_equal(file_path(s.journal, mkdtemp(folder), "log"), ERR_OK);
	assert_int_equal(
		linelog_open(&log, s.journal, &ANCHORLOG, &GENESIS, NULL),
		ERR_OK);
	for (size_t i = 0; i < 3; i++) {
		const struct anchorlog_entry entry = {.height = ANCHORS[i]};

		assert_int_equal(anchorlog_append(log, &entry, NULL), ERR_OK);
		prune(&s, 18 * i);
	}
	for (size_t i = 0; i < 3; i++)
		assert_true(has(s.store, key_checkpoint(ANCHORS[i])));
	expect_records(s.store, "kq", 3 + 2);
	linelog_close(&log);
	assert_int_equal(file_remove_tree("", folder, NULL), ERR_OK);
	end(&s);
}

static void the_highest_pruned_batch_is_recorded(void **state)
{
	struct batch_ref last, early = ref_of(2);
	struct prune_step s;

	(void)state;
	begin(&s);
	prune(&s, 20);
	assert_int_equal(prune_gone_put(s.store, &s.changes, &early, 1, NULL),
			 ERR_OK);
	store(s.store, &s.changes);
	assert_int_equal(prune_gone_next(s.store, &last, 0, NULL), ERR_OK);
	assert_int_equal(last.sequence, 20);
	assert_int_equal(prune_gone_next(s.store, &last, 1, NULL),
			 ERR_NOT_FOUND);
	end(&s);
}

/* ---- In a node ---- */

static bool has_two_blocks(struct scene *s, void *context)
{
	(void)context;
	return s->node->commit.durable_height == 2;
}

static bool is_swept(struct scene *s, void *context)
{
	const struct prune_state *p = &s->node->keep->pruning;

	(void)context;
	return p->mark.swept == 1 && !p->in_round;
}

/* A node that was killed while block 1 was below its base but not yet
 * deleted. */
static struct scene *killed_while_pruning(struct made_block b[2])
{
	static const uint64_t WEIGHTS[] = {1, 1, 1, 1};
	struct scene *s = scene_new(WEIGHTS, 4, 3);
	struct store_batch changes = {0};

	scene_block(s, &b[0], NULL);
	scene_block(s, &b[1], &b[0]);
	scene_tell_blocks(s, 0, b, 2, MADE_BATCHES,
			  scene_certificate(s, VOTE_FINALIZE, b[1].header.view,
					    &b[1].digest, 0x7));
	scene_wait(s, has_two_blocks, NULL);
	for (size_t i = 0; i < MADE_BATCHES; i++)
		blockstore_put_needed(&changes, &b[0].refs[i], 1);
	blockstore_put_base(&changes, &s->genesis, &b[0].header);
	prune_mark_put(&changes, &(struct prune_mark){.noted = 1});
	store(s->node->store, &changes);
	scene_restart(s);
	return s;
}

static void a_batch_is_kept_for_a_block_in_flight(void **state)
{
	struct made_block b[3];
	struct scene *s = killed_while_pruning(b);
	struct bytes payload = blockpool_encode(&b[0].refs[0], 1);
	struct prune_state *p = &s->node->keep->pruning;
	struct pooled_block *pooled;

	(void)state;
	scene_block(s, &b[2], &b[1]);
	payload_root(&b[2].header.payload, &b[0].refs[0], 1);
	assert_int_equal(blockpool_add(s->node->blocks, &pooled, &b[2].header,
				       payload, NULL),
			 ERR_OK);
	/* Another block is applied after the round has begun. */
	while (!p->in_round)
		ev_run(s->node->loop, EVRUN_ONCE);
	pruning_on_block(s->node, &b[0].refs[1], 1);
	scene_wait(s, is_swept, NULL);
	assert_false(has(s->node->store, key_block(1)));
	assert_true(pruning_has_batch(s->node, &b[0].refs[0]));
	assert_true(pruning_has_batch(s->node, &b[0].refs[1]));
	assert_false(pruning_has_batch(s->node, &b[0].refs[2]));
	/* A write in progress counts, even if the store does not show it
	 * yet. */
	p->step.batches[0] = b[0].refs[0];
	p->deleting = true;
	assert_false(pruning_has_batch(s->node, &b[0].refs[0]));
	free((void *)payload.data);
	scene_free(s);
}

static void the_record_of_listed_batches_does_not_grow(void **state)
{
	static const struct batch_ref MANY[5000];
	struct made_block b[2];
	struct scene *s = killed_while_pruning(b);
	const struct prune_state *p = &s->node->keep->pruning;

	(void)state;
	while (!p->in_round)
		ev_run(s->node->loop, EVRUN_ONCE);
	pruning_on_block(s->node, MANY, 5000);
	while (p->relisted_count > 0)
		ev_run(s->node->loop, EVRUN_ONCE);
	assert_int_equal(p->mark.swept, 0);
	scene_wait(s, is_swept, NULL);
	scene_free(s);
}

static uint64_t store_bytes(struct scene *s)
{
	struct admin_figure first;

	assert_int_equal(pruning_figures(s->node, &first, 1), 1);
	return first.value;
}

static bool is_small(struct scene *s, void *context)
{
	(void)context;
	return store_bytes(s) < UINT32_MAX;
}

static void a_large_store_is_measured_outside_the_event_loop(void **state)
{
	struct made_block b[2];
	struct scene *s = killed_while_pruning(b);

	(void)state;
	s->node->keep->sizes = (struct sizes){.files = UINT32_MAX};
	assert_int_equal(store_bytes(s), UINT32_MAX);
	usage_on_second(s->node);
	scene_wait(s, is_small, NULL);
	scene_free(s);
}

/* The bytes that pruning counts as freed per batch, when all batches are `raw`
 * and stored in a table. The blocks have no results, so that one step deletes
 * more batches than it measures. */
static uint64_t dead_with(struct bytes raw)
{
	enum { COUNT = 12 };
	char folder[] = "/tmp/bcai-prune.XXXXXX", path[FILE_PATH_BYTES];
	const struct bytes batches = {(const uint8_t *)"b", 1};
	struct prune_step s;
	struct store *disk;
	uint64_t dead;

	assert_non_null(mkdtemp(folder));
	assert_int_equal(file_path(path, folder, "db"), ERR_OK);
	assert_int_equal(store_open(&disk, path, NULL), ERR_OK);
	begin_in(&s, disk);
	for (uint64_t height = 1; height <= COUNT; height++) {
		const struct batch_ref ref = ref_of(height);
		const struct stored_block b = {
			{.height = height, .time_ms = height}, &ref, 1};
		const struct store_key key = key_batch(&ref);

		put_stored(&s.changes, &b);
		blockstore_put(&s.changes, &key, raw.data, raw.size);
	}
	store(disk, &s.changes);
	assert_int_equal(store_reclaim(disk, batches, RAW, NULL), ERR_OK);
	prune(&s, BLOCKS);
	dead = s.mark.dead_bytes / COUNT;
	end(&s);
	assert_int_equal(file_remove_tree("", folder, NULL), ERR_OK);
	return dead;
}

static void a_pruned_batch_counts_with_its_size_on_disk(void **state)
{
	static uint8_t text[64 * 1024];
	const struct bytes raw = {text, sizeof(text)};
	const uint64_t least = dead_with(RAW);

	(void)state;
	memset(text, 'a', sizeof(text));
	assert_in_range(dead_with(raw) - least, 1, sizeof(text) / 10);
	random_bytes(text, sizeof(text));
	assert_in_range(dead_with(raw) - least, sizeof(text) * 9 / 10,
			sizeof(text));
}

static void runs_and_pages_count_as_ballots(void **state)
{
	const struct store_key keys[] = {
		key_numbered(BALLOT_PAGES_RUN, 2, 0),
		key_numbered(BALLOT_PAGES_PAGE, 1, BALLOT_PAGES_END)};
	struct store *memory = store_new_memory();
	uint64_t want = 0;

	(void)state;
	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		struct store_batch batch;

		store_batch_init(&batch);
		put(&batch, keys[i]);
		store(memory, &batch);
		want += keys[i].size + RAW.size;
		assert_int_equal(usage_measure(memory).ballots, want);
	}
	store_close(&memory);
}

TEST_SUITE(test_prune)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_batch_is_kept_for_a_block_in_flight),
		cmocka_unit_test(the_record_of_listed_batches_does_not_grow),
		cmocka_unit_test(
			a_large_store_is_measured_outside_the_event_loop),
		cmocka_unit_test(the_highest_pruned_batch_is_recorded),
		cmocka_unit_test(whole_heights_are_pruned_up_to_a_checkpoint),
		cmocka_unit_test(
			a_note_is_deleted_a_fixed_distance_below_the_base),
		cmocka_unit_test(
			a_batch_is_pruned_with_the_last_block_that_lists_it),
		cmocka_unit_test(
			a_batch_that_was_never_finalised_is_pruned_later),
		cmocka_unit_test(local_anchors_keep_their_certificates),
		cmocka_unit_test(a_pruned_batch_counts_with_its_size_on_disk),
		cmocka_unit_test(runs_and_pages_count_as_ballots),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
