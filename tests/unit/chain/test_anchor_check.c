/* The reading of a gateway's anchors from a simulated RPC endpoint, and their
 * comparison with a history. */
#include "chain/abi.h"
#include "chain/anchor_check.h"
#include "chain/anchor_file.h"
#include "chain/anchor_reader.h"
#include "chain/values.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define ANCHORED "Anchored(uint64,bytes32,bytes32,bytes32)"
#define OURS	 1U
#define OTHER	 2U
#define HEIGHTS	 4000U

static struct world {
	json_t *logs;
	uint64_t head, final, last_anchor, network;
	uint64_t oldest_block; /* the endpoint has dropped older logs */
	uint64_t widest_range; /* 0: any */
	uint64_t lowest_requested;
	uint64_t calls_max; /* of one reading; 0: any number */
	struct anchor_log log;
	struct scan_allowance allowance;

	/* The history: the creation time of each anchor, or 0. */
	uint64_t made_ms[HEIGHTS];
	uint64_t checkpoint_height;
	struct anchor_history history;
	struct anchor_check check;
	struct err_text text;
} world;

/* ---- The chain ---- */

static json_t *words(uint64_t number, size_t count)
{
	struct hash all[5] = {abi_number_word(number)};

	return json_data(all, count * HASH_BYTES);
}

static void emit(const char *event, uint64_t topic, json_t *data)
{
	struct hash signature;

	keccak256(&signature, event, strlen(event));
	world.final = ++world.head;
	json_array_append_new(
		world.logs,
		json_pack("{sos[oo]sosososo}", "address",
			  json_data(world.log.gateway.b, EVM_ADDRESS_BYTES),
			  "topics", json_data(signature.b, HASH_BYTES),
			  words(topic, 1), "data", data, "blockNumber",
			  json_quantity(world.head), "logIndex",
			  json_quantity(0), "transactionHash", words(0, 1)));
}

static void store_anchor(uint64_t height)
{
	emit(ANCHORED, height, words(height, 3));
	world.last_anchor = height;
}

static void make_anchor(uint64_t height, uint64_t made_ms)
{
	store_anchor(height);
	world.made_ms[height] = made_ms;
	world.checkpoint_height = height + 1;
}

static void hand_over(uint64_t network)
{
	emit("Bound(bytes32,bool)", network, words(1, 1));
	world.network = network;
	world.last_anchor = 0;
}

static uint64_t quantity(const json_t *object, const char *key)
{
	uint64_t number = 0;

	assert_true(json_read_quantity(&number, json_object_get(object, key)));
	return number;
}

static json_t *logs_in(const json_t *filter)
{
	const uint64_t from = quantity(filter, "fromBlock");
	const uint64_t to = quantity(filter, "toBlock");
	json_t *found;

	if (world.widest_range > 0 && to - from >= world.widest_range) {
		found = json_pack("{ss}", "words", "the range is too wide");
		json_object_set_new_nocheck(found, "\xff", json_false());
		return found;
	}
	found = json_array();
	if (from < world.lowest_requested)
		world.lowest_requested = from;
	for (size_t i = 0; i < json_array_size(world.logs); i++) {
		json_t *log = json_array_get(world.logs, i);
		const uint64_t block = quantity(log, "blockNumber");

		if (block >= from && block >= world.oldest_block && block <= to)
			json_array_append(found, log);
	}
	return found;
}

static json_t *result_of(const json_t *request, size_t index)
{
	const char *method = json_string_value(json_array_get(request, 0));

	if (strcmp(method, "eth_getLogs") == 0)
		return logs_in(json_array_get(json_array_get(request, 1), 0));
	if (strcmp(method, "eth_blockNumber") == 0)
		return json_quantity(world.head);
	if (strcmp(method, "eth_getBlockByNumber") == 0)
		return json_pack("{so}", "number", json_quantity(world.final));
	return index == 0 ? words(world.last_anchor, 1)
			  : words(world.network, 5);
}

/* Returns an error only if nothing was read. */
static enum err read_log(void)
{
	uint64_t left = world.calls_max > 0 ? world.calls_max : 100000;
	struct anchor_reader r;

	world.lowest_requested = UINT64_MAX;
	anchor_reader_init(&r, &world.log);
	while (!anchor_reader_is_over(&r) && left >= ANCHOR_PAGE_CALLS) {
		json_t *requests = anchor_reader_requests(&r, left);
		json_t *results = json_array();

		assert_true(json_array_size(requests) <= left);
		left -= json_array_size(requests);
		for (size_t i = 0; i < json_array_size(requests); i++)
			json_array_append_new(
				results,
				result_of(json_array_get(requests, i), i));
		anchor_reader_take(&r, ERR_OK, results, NULL);
		json_decref(requests);
		json_decref(results);
	}
	return r.has_extended ? ERR_OK : r.error;
}

static void restart(void)
{
	const struct bytes saved =
		anchor_file_encode(&world.log, &world.allowance);

	anchor_log_fini(&world.log);
	world.allowance = (struct scan_allowance){.budget = 0};
	assert_true(anchor_file_decode(&world.log, &world.allowance, saved));
	free((void *)saved.data);
}

static void pass_blocks(uint64_t count)
{
	world.final = world.head += count;
}

/* A reading then covers about 300 blocks. */
static void limit_readings(void)
{
	world.widest_range = 10;
	world.calls_max = 60;
}

/* ---- The history ---- */

static enum anchor_presence find(void *context, const struct logged_anchor *a,
				 uint64_t *made_ms)
{
	const struct chain_anchor record = {
		.data.checkpoint = abi_number_word(a->height),
		.made_ms = world.made_ms[a->height],
	};

	(void)context;
	return anchor_presence_of(a, record.made_ms ? &record : NULL,
				  world.checkpoint_height, made_ms);
}

/* A pass as a node makes it. */
static void expect(enum anchor_verdict verdict, const char *text)
{
	assert_int_equal(read_log(), ERR_OK);
	world.check = (struct anchor_check){.next = 0};
	while (!anchor_check_step(&world.check, &world.log, &world.history, 2))
		;
	assert_string_equal(anchor_verdict_name(anchor_check_verdict(
				    &world.check, &world.log, &world.text)),
			    anchor_verdict_name(verdict));
	if (!strstr(world.text.text, text))
		fail_msg("%s", world.text.text);
	anchor_log_compact(&world.log);
}

static int set_up(void **state)
{
	(void)state;
	world = (struct world){
		.logs = json_array(),
		.network = OURS,
		.log = {.gateway = {{7}}, .genesis = abi_number_word(OURS)},
		.history.find = find,
	};
	emit("Initialized(uint64)", 0, words(1, 1));
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	json_decref(world.logs);
	anchor_log_fini(&world.log);
	return 0;
}

/* ---- Tests ---- */

static void a_later_anchor_does_not_hide_a_rollback(void **state)
{
	(void)state;
	expect(ANCHORS_NONE, "not yet anchored");
	make_anchor(10, 100);
	store_anchor(20);
	make_anchor(30, 300);
	make_anchor(40, 400);
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void another_endpoint_reads_the_blocks_without_logs_again(void **state)
{
	(void)state;
	pass_blocks(1000);
	store_anchor(20);
	world.oldest_block = world.head + 1;
	pass_blocks(100);
	make_anchor(30, 300);
	limit_readings();
	(void)anchor_log_set_source(&world.log, "pruned");
	expect(ANCHORS_NOT_PROVEN, "");
	assert_true(world.lowest_requested < world.oldest_block - 1);
	restart();
	assert_false(anchor_log_set_source(&world.log, "pruned"));
	assert_true(anchor_log_set_source(&world.log, "archive"));
	world.oldest_block = world.calls_max = 0;
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void an_interrupted_reading_keeps_a_contradiction(void **state)
{
	(void)state;
	make_anchor(10, 100);
	store_anchor(20);

	const uint64_t final = world.final - 1;

	make_anchor(30, 300);
	world.final = final;
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
	pass_blocks(1000);
	limit_readings();
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
	restart();
	/* The chain has reverted that anchor. */
	json_array_remove(world.logs, 2);
	world.calls_max = 0;
	expect(ANCHORS_MATCH, "");
}

static void a_false_outcome_root_is_a_contradiction(void **state)
{
	const struct hash roots[3] = {abi_number_word(10), {{0}}, {{1}}};

	(void)state;
	emit(ANCHORED, 10, json_data(roots, sizeof(roots)));
	world.made_ms[10] = 100;
	expect(ANCHORS_CONTRADICTED, "anchor 10,");
}

static void only_a_node_that_is_not_in_sync_is_behind(void **state)
{
	(void)state;
	make_anchor(10, 100);
	store_anchor(20);
	world.final--;
	expect(ANCHORS_MATCH, "up to height 10");
	world.final++;
	expect(ANCHORS_BEHIND, "anchor 20");
	world.history.current_to = world.final;
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void a_ledger_without_new_blocks_accuses_nobody(void **state)
{
	struct anchor_horizon h = {.current_to = 0};

	(void)state;
	anchor_horizon_advance(&h, 7, 100, 1000);
	anchor_horizon_advance(&h, 8, 100, 2000);
	anchor_horizon_advance(&h, 9, 999, 3000);
	assert_int_equal(h.current_to, 0);
	anchor_horizon_advance(&h, 10, 1000, 9000);
	assert_int_equal(h.current_to, 7);
	anchor_horizon_advance(&h, 11, 3999, 4000);
	anchor_horizon_advance(&h, 12, 4000, 5000);
	assert_int_equal(h.current_to, 10);
}

static void a_gap_explains_nothing_after_the_next_anchor(void **state)
{
	(void)state;
	world.history.gap = (struct history_gap){1000, 61000};
	make_anchor(10, 100);
	store_anchor(20);
	store_anchor(25);
	make_anchor(30, 62000);
	expect(ANCHORS_ACKNOWLEDGED, "anchor 20 and 1 more; the last recorded "
				     "gap is from 1970-01-01 00:00:01 to "
				     "1970-01-01 00:01:01 UTC");
	store_anchor(40);
	make_anchor(50, 63000);
	expect(ANCHORS_CONTRADICTED, "anchor 40,");
	expect(ANCHORS_CONTRADICTED, "anchor 40,");
}

static void a_dropped_anchor_is_still_named(void **state)
{
	(void)state;
	store_anchor(20);
	make_anchor(30, 300);
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
	emit("AnchorDropped(uint64)", 20, json_string("0x"));
	expect(ANCHORS_ACKNOWLEDGED,
	       "anchor 20, which the network has dropped");
}

static void anchors_of_other_networks_are_ignored(void **state)
{
	(void)state;
	world.network = OTHER;
	store_anchor(5);
	expect(ANCHORS_FOREIGN, "another network");
	hand_over(OURS);
	make_anchor(10, 100);
	expect(ANCHORS_MATCH, "up to height 10");
	hand_over(OTHER);
	store_anchor(7);
	anchor_log_fini(&world.log);
	expect(ANCHORS_MATCH, "up to height 10");
}

static void omitted_logs_prove_nothing_but_a_contradiction(void **state)
{
	(void)state;
	make_anchor(10, 100);
	world.oldest_block = world.head;
	expect(ANCHORS_NOT_PROVEN, "omits old logs");
	make_anchor(20, 200);
	expect(ANCHORS_NOT_PROVEN, "omits old logs");
	world.oldest_block = 0;
	expect(ANCHORS_MATCH, "up to height 20");
	world.last_anchor = 30;
	expect(ANCHORS_NOT_PROVEN, "omits the event of anchor 30");
	world.made_ms[20] = 0;
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void an_anchor_that_the_chain_reverts_is_forgotten(void **state)
{
	(void)state;
	make_anchor(10, 100);
	store_anchor(5);
	world.final--;
	expect(ANCHORS_CONTRADICTED, "anchor 5,");
	json_array_remove(world.logs, json_array_size(world.logs) - 1);
	expect(ANCHORS_MATCH, "up to height 10");
}

static void an_endpoint_that_lags_does_not_erase_a_contradiction(void **state)
{
	(void)state;
	make_anchor(10, 100);
	store_anchor(20);
	world.checkpoint_height = 21;
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
	world.final = --world.head;
	world.last_anchor = 10;
	assert_int_equal(read_log(), ERR_CHAIN_ANSWER);
	world.head++;
	make_anchor(30, 300);
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void
a_saved_log_reads_only_new_blocks_and_notices_a_restore(void **state)
{
	struct bytes saved;

	(void)state;
	for (uint64_t height = 1; height <= 1500; height++)
		make_anchor(height, height);
	expect(ANCHORS_MATCH, "up to height 1500");
	assert_int_equal(world.check.matched.count, 1500);
	assert_int_equal(world.log.count, 1);
	saved = anchor_file_encode(&world.log, &world.allowance);
	anchor_log_fini(&world.log);
	world.log.gateway.b[1] = 1;
	assert_false(anchor_file_decode(&world.log, &world.allowance, saved));
	world.log.gateway.b[1] = 0;
	assert_false(
		anchor_file_decode(&world.log, &world.allowance,
				   (struct bytes){saved.data, saved.size - 1}));
	assert_true(anchor_file_decode(&world.log, &world.allowance, saved));
	free((void *)saved.data);

	world.made_ms[1500] = 0;
	make_anchor(1600, 1600);
	expect(ANCHORS_CONTRADICTED, "anchor 1500,");
	assert_int_equal(world.lowest_requested, world.head);
}

/* Read and restart until the log is complete. Returns the number of readings.
 */
static unsigned read_with_restarts(void)
{
	unsigned readings = 0;

	do {
		assert_in_range(++readings, 1, 100);
		restart();
		assert_int_equal(read_log(), ERR_OK);
	} while (world.log.unread.count > 0);
	return readings;
}

static void a_limited_scan_continues_after_restarts(void **state)
{
	(void)state;
	limit_readings();
	store_anchor(10);
	pass_blocks(3000);
	make_anchor(20, 200);
	expect(ANCHORS_NOT_PROVEN, "unread");
	assert_int_equal(world.check.newest.height, 20);
	assert_in_range(read_with_restarts(), 5, 20);
	expect(ANCHORS_CONTRADICTED, "anchor 10,");
}

static void new_anchors_are_checked_before_old_blocks(void **state)
{
	(void)state;
	limit_readings();
	pass_blocks(3000);
	make_anchor(10, 100);
	expect(ANCHORS_NOT_PROVEN, "unread");
	pass_blocks(3000);
	store_anchor(5);
	expect(ANCHORS_CONTRADICTED, "anchor 5,");
	assert_int_equal(world.log.unread.count, 2);
}

static void a_drop_waits_for_its_anchor(void **state)
{
	(void)state;
	limit_readings();
	store_anchor(20);
	pass_blocks(1000);
	emit("AnchorDropped(uint64)", 20, json_string("0x"));
	make_anchor(30, 300);
	assert_true(read_with_restarts() > 1);
	expect(ANCHORS_ACKNOWLEDGED,
	       "anchor 20, which the network has dropped");
}

static void a_handover_hides_no_anchor_from_a_limited_scan(void **state)
{
	(void)state;
	limit_readings();
	store_anchor(5);
	pass_blocks(500);
	hand_over(OURS);
	pass_blocks(500);
	store_anchor(10);
	pass_blocks(500);
	hand_over(OTHER);
	store_anchor(7);
	pass_blocks(500);
	hand_over(OURS);
	make_anchor(30, 300);
	assert_true(read_with_restarts() > 1);
	expect(ANCHORS_CONTRADICTED, "anchor 10,");
}

static void the_anchor_before_unread_blocks_is_kept(void **state)
{
	(void)state;
	limit_readings();
	world.history.gap = (struct history_gap){1000, 61000};
	make_anchor(10, 62000);
	expect(ANCHORS_MATCH, "up to height 10");
	store_anchor(20);
	pass_blocks(1000);
	make_anchor(30, 63000);
	expect(ANCHORS_NOT_PROVEN, "unread");
	(void)read_with_restarts();
	expect(ANCHORS_CONTRADICTED, "anchor 20,");
}

static void the_file_keeps_the_allowance_of_any_log(void **state)
{
	(void)state;
	world.log.final = 7;
	world.log.count = ANCHOR_FILE_BYTES_MAX / HASH_BYTES;
	scan_allowance_spend(&world.allowance, SCAN_OLD, 1500, 1000);
	restart();
	assert_int_equal(world.log.final, 0);
	assert_int_equal(scan_allowance_left(&world.allowance, SCAN_OLD, 1000),
			 500);
	assert_false(
		scan_allowance_is_on_pace(&world.allowance, SCAN_OLD, 1000));
}

static void a_file_of_format_1_opens(void **state)
{
	const struct hash roots[3] = {abi_number_word(10)};
	uint8_t file[212];
	struct hash checksum;
	struct writer w;

	(void)state;
	make_anchor(10, 100);
	writer_init(&w, file, sizeof(file));
	write_bytes(&w, world.log.gateway.b, EVM_ADDRESS_BYTES);
	write_bytes(&w, world.log.genesis.b, HASH_BYTES);
	write_u64(&w, world.final);
	write_u64(&w, 10);
	write_u64(&w, world.head);
	write_u64(&w, 0);
	write_bytes(&w, roots, sizeof(roots));
	keccak256(&checksum, file, w.size);
	write_bytes(&w, checksum.b, HASH_BYTES);
	assert_true(anchor_file_decode(&world.log, &world.allowance,
				       (struct bytes){file, w.size}));
	pass_blocks(1);
	expect(ANCHORS_MATCH, "up to height 10");
	assert_int_equal(world.lowest_requested, world.head);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_anchor_check)
{
	const struct CMUnitTest tests[] = {
		TEST(a_later_anchor_does_not_hide_a_rollback),
		TEST(another_endpoint_reads_the_blocks_without_logs_again),
		TEST(an_interrupted_reading_keeps_a_contradiction),
		TEST(a_false_outcome_root_is_a_contradiction),
		TEST(only_a_node_that_is_not_in_sync_is_behind),
		TEST(a_ledger_without_new_blocks_accuses_nobody),
		TEST(a_gap_explains_nothing_after_the_next_anchor),
		TEST(a_dropped_anchor_is_still_named),
		TEST(anchors_of_other_networks_are_ignored),
		TEST(omitted_logs_prove_nothing_but_a_contradiction),
		TEST(an_anchor_that_the_chain_reverts_is_forgotten),
		TEST(an_endpoint_that_lags_does_not_erase_a_contradiction),
		TEST(a_saved_log_reads_only_new_blocks_and_notices_a_restore),
		TEST(a_limited_scan_continues_after_restarts),
		TEST(new_anchors_are_checked_before_old_blocks),
		TEST(a_drop_waits_for_its_anchor),
		TEST(a_handover_hides_no_anchor_from_a_limited_scan),
		TEST(the_anchor_before_unread_blocks_is_kept),
		TEST(the_file_keeps_the_allowance_of_any_log),
		TEST(a_file_of_format_1_opens),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
