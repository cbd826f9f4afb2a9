/* Is a batch there? Asked 512 times for one block, so it must cost little. And
 * what is found again: events, ids in their order. */
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "db/blockstore.h"
#include "governance/records/records.h"
#include "node/archive/records.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define BATCHES	    64u
#define BATCH_BYTES (256u * 1024u)

static struct batch_ref ref_of(uint32_t i)
{
	struct batch_ref ref = {.origin = i % 4, .sequence = 100 + i};

	ref.digest.b[5] = (uint8_t)i;
	return ref;
}

static void write_all(struct store *store)
{
	const struct store_batch *list[1];
	uint8_t *raw = mem_alloc(BATCH_BYTES);

	for (uint32_t i = 0; i < BATCHES; i++) {
		struct batch_ref ref = ref_of(i);
		struct store_batch batch;
		struct err_text text = {""};

		random_bytes(raw, BATCH_BYTES);
		store_batch_init(&batch);
		blockstore_put_batch(&batch, &ref,
				     (struct bytes){raw, BATCH_BYTES});
		list[0] = &batch;
		assert_int_equal(store_write(store, list, 1, false, &text),
				 ERR_OK);
		store_batch_fini(&batch);
	}
	free(raw);
}

static void a_batch_is_there_under_all_of_its_name(void **state)
{
	struct store *store = store_new_memory();
	struct batch_ref ref = ref_of(3);

	(void)state;
	assert_false(blockstore_has_batch(store, &ref));
	write_all(store);
	assert_true(blockstore_has_batch(store, &ref));
	ref.digest.b[HASH_BYTES - 1] = 1;
	assert_false(blockstore_has_batch(store, &ref));
	ref = ref_of(3);
	ref.sequence++;
	assert_false(blockstore_has_batch(store, &ref));
	ref = ref_of(3);
	ref.origin++;
	assert_false(blockstore_has_batch(store, &ref));
	store_close(&store);
}

static uint64_t time_has(struct store *store)
{
	uint64_t began = clock_mono_us();

	for (uint32_t i = 0; i < BATCHES; i++) {
		struct batch_ref ref = ref_of(i);

		assert_true(blockstore_has_batch(store, &ref));
	}
	return clock_mono_us() - began;
}

static uint64_t time_read(struct store *store)
{
	uint64_t began = clock_mono_us();

	for (uint32_t i = 0; i < BATCHES; i++) {
		struct batch_ref ref = ref_of(i);
		struct store_key key = key_batch(&ref);
		uint8_t *raw;
		size_t size;

		assert_int_equal(blockstore_get(store, &key, &raw, &size),
				 ERR_OK);
		assert_int_equal(size, BATCH_BYTES);
		free(raw);
	}
	return clock_mono_us() - began;
}

static void to_know_of_a_batch_is_not_to_read_it(void **state)
{
	char folder[] = "/tmp/bcai-blockstore-XXXXXX", command[64];
	struct err_text text = {""};
	uint64_t has = UINT64_MAX, read = UINT64_MAX;
	struct store *store;

	(void)state;
	assert_non_null(mkdtemp(folder));
	assert_int_equal(store_open(&store, folder, &text), ERR_OK);
	write_all(store);
	/* The best of five: others use this machine, too. */
	for (int i = 0; i < 5; i++) {
		uint64_t h = time_has(store), r = time_read(store);

		has = h < has ? h : has;
		read = r < read ? r : read;
	}
	printf("%u batches: %llu us to know, %llu us to read\n", BATCHES,
	       (unsigned long long)has, (unsigned long long)read);
	assert_true(has * 4 < read);
	store_close(&store);
	snprintf(command, sizeof(command), "rm -r %s", folder);
	assert_int_equal(system(command), 0);
}

static void events_come_back_with_who_caused_them(void **state)
{
	const struct governance_event events[] = {
		{.kind = EVENT_STATE, .proposal = 1, .state = STATE_VOTING},
		{.kind = EVENT_BALLOT, .proposal = 1, .account = 4},
		{.kind = EVENT_STATE, .proposal = 2, .account = 5, .from = 1},
		{.kind = EVENT_AMENDED, .other = 6, .amount = UINT64_MAX},
		{.kind = EVENT_ALERT, .from = 1},
	};
	/* The first fails, the second votes and has no event to store; the
	 * alert is about one that had no result. */
	const struct ledger_result results[] = {
		{.event_begin = 1, .event_end = 1},
		{.event_begin = 1, .event_end = 2},
		{.event_begin = 2, .event_end = 4}};
	static const uint32_t causes[] = {EVENT_BY_TIME, 2, 2, EVENT_BY_TIME};
	const struct ledger_update up = {.results = results,
					 .result_count = 3,
					 .events = events,
					 .event_count = 5};
	struct store *store = store_new_memory();
	const struct store_batch *list[1];
	struct stored_event *found;
	struct store_batch batch;
	size_t count;

	(void)state;
	store_batch_init(&batch);
	blockstore_put_events(&batch, 7, &up);
	list[0] = &batch;
	assert_int_equal(store_write(store, list, 1, false, NULL), ERR_OK);
	store_batch_fini(&batch);
	assert_int_equal(blockstore_get_events(store, 8, &found, &count),
			 ERR_OK);
	assert_int_equal(count, 0);
	assert_int_equal(blockstore_get_events(store, 7, &found, &count),
			 ERR_OK);
	assert_int_equal(count, 4);
	for (size_t i = 0; i < count; i++)
		assert_int_equal(found[i].result, causes[i]);
	assert_int_equal(found[0].event.state, STATE_VOTING);
	assert_int_equal(found[1].event.account, 5);
	assert_int_equal(found[1].event.from, 1);
	assert_int_equal(found[2].event.kind, EVENT_AMENDED);
	assert_int_equal(found[2].event.other, 6);
	assert_int_equal(found[2].event.amount, UINT64_MAX);
	free(found);
	store_close(&store);
}

/* --- Ids --- */

#define IDS 6u

/* Two begin alike, in another order than they came. */
static const char *const BEGINNINGS[IDS] = {"44",   "447f", "00",
					    "447e", "ff",   "45"};

static struct hash id_of(uint32_t i)
{
	struct hash id = {{0}};
	size_t size = strlen(BEGINNINGS[i]);

	assert_true(hex_decode(id.b, size / 2, BEGINNINGS[i], size));
	id.b[HASH_BYTES - 1] = 5;
	return id;
}

static void write_one(struct store *store, struct store_batch *batch)
{
	const struct store_batch *list[1] = {batch};

	assert_int_equal(store_write(store, list, 1, false, NULL), ERR_OK);
	store_batch_fini(batch);
}

/* Three transactions a block. */
static void write_txs(struct store *store)
{
	for (uint32_t height = 1; height <= IDS / 3; height++) {
		struct ledger_result results[3] = {{.account = 0}};
		const struct stored_block b = {.header = {.height = height},
					       .results = results,
					       .result_count = 3};
		struct store_key key = key_block(height);
		uint8_t raw[1024];
		struct store_batch batch;
		struct writer w;

		store_batch_init(&batch);
		for (uint32_t i = 0; i < 3; i++) {
			results[i].id = id_of(3 * (height - 1) + i);
			blockstore_put_tx(&batch, &results[i].id, height, i);
		}
		writer_init(&w, raw, sizeof(raw));
		stored_block_write(&w, &b);
		assert_false(w.bad);
		blockstore_put(&batch, &key, raw, w.size);
		write_one(store, &batch);
	}
}

static void write_accounts(struct store *store)
{
	struct store_batch batch;

	store_batch_init(&batch);
	for (uint32_t i = 0; i < IDS; i++) {
		struct hash id = id_of(i);
		struct governance_key name;
		struct public_key account;
		struct store_key key;

		memcpy(account.b, id.b, PUBLIC_KEY_BYTES);
		governance_key_public_key(&name, &account);
		key = key_state((struct bytes){name.data, name.size});
		blockstore_put(&batch, &key, "", 0);
	}
	write_one(store, &batch);
}

struct told {
	char text[64];
	uint32_t most;
};

static bool note_id(void *context, const struct hash *id)
{
	struct told *t = context;
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, id);
	hex[4] = ' ';
	hex[5] = '\0';
	strcat(t->text, hex);
	return --t->most > 0;
}

static void ids_are_told_in_their_order_from_any_on(void **state)
{
	static const struct {
		const char *name, *from; /* all digits behind them are 0 */
		uint32_t most;
		const char *told;
	} ROWS[] = {
		{"all", "", 9, "0000 4400 447e 447f 4500 ff00 "},
		{"between two", "4401", 9, "447e 447f 4500 ff00 "},
		{"as many as wanted", "44", 2, "4400 447e "},
		/* The store's keys have the first half of an id alone. */
		{"behind the first half of one",
		 "447e00000000000000000000000000000000000000000000000000000000"
		 "0006",
		 9, "447f 4500 ff00 "},
		{"that one",
		 "447e0000000000000000000000000000000000000000000000"
		 "00000000000005",
		 1, "447e "},
		{"behind all", "ff01", 9, ""},
	};
	struct store *store = store_new_memory();

	(void)state;
	write_txs(store);
	write_accounts(store);
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		struct told txs = {"", ROWS[i].most};
		struct told accounts = txs;
		struct hash from = {{0}};
		size_t size = strlen(ROWS[i].from);

		assert_true(hex_decode(from.b, size / 2, ROWS[i].from, size));
		assert_int_equal(
			blockstore_each_id(store, &from, note_id, &txs),
			ERR_OK);
		assert_int_equal(blockstore_each_account(store, &from, note_id,
							 &accounts),
				 ERR_OK);
		if (strcmp(txs.text, ROWS[i].told) != 0 ||
		    strcmp(accounts.text, ROWS[i].told) != 0)
			fail_msg("%s: %s, %s", ROWS[i].name, txs.text,
				 accounts.text);
	}
	store_close(&store);
}

static void an_id_whose_block_is_gone_is_damage(void **state)
{
	struct store *store = store_new_memory();
	struct told told = {"", 9};
	struct hash id = id_of(0);
	struct store_batch batch;

	(void)state;
	store_batch_init(&batch);
	blockstore_put_tx(&batch, &id, 7, 0);
	write_one(store, &batch);
	assert_int_equal(blockstore_each_id(store, &id, note_id, &told),
			 ERR_DATA_DAMAGED);
	assert_string_equal(told.text, "");
	store_close(&store);
}

/* The state of `height` in a network that goes on by version 9 from height 5
 * on, with what only a later release would have written behind. */
static void write_state(struct store *store, uint64_t height)
{
	struct settings settings = {.upgrade = {.version = 9, .height = 5}};
	uint8_t s[SETTINGS_RECORD_BYTES_MAX + 12], l[20] = {1};
	struct store_batch batch;
	struct writer w;

	writer_init(&w, s, sizeof(s));
	settings_record_write(&w, &settings);
	write_u32(&w, 2);
	write_u64(&w, 77);
	assert_false(w.bad);
	l[8] = (uint8_t)height;
	store_batch_init(&batch);
	store_batch_put(&batch, "sS", 2, s, w.size);
	store_batch_put(&batch, "sL", 2, l, sizeof(l));
	write_one(store, &batch);
}

static void a_state_tells_which_version_judged_it(void **state)
{
	static const struct {
		uint64_t height;
		uint32_t spoken;
		enum err want;
	} ROWS[] = {
		{4, 1, ERR_DATA_NEWER}, {4, 2, ERR_OK}, {5, 2, ERR_DATA_NEWER},
		{5, 8, ERR_DATA_NEWER}, {5, 9, ERR_OK},
	};
	struct store *store = store_new_memory();
	struct err_text text = {""};

	(void)state;
	assert_int_equal(blockstore_check_version(store, 1, &text), ERR_OK);
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		write_state(store, ROWS[i].height);
		assert_int_equal(
			blockstore_check_version(store, ROWS[i].spoken, &text),
			ROWS[i].want);
	}
	assert_string_equal(text.text,
			    "the state at height 5 uses protocol version 9; "
			    "this release supports up to version 8");
	store_close(&store);
}

static void a_checkpoint_of_absurd_height_allocates_little(void **state)
{
	const struct checkpoint c = {.height = UINT64_C(1) << 56};
	struct store *store = store_new_memory();
	struct outcome_list outcomes;

	(void)state;
	assert_int_equal(records_outcomes(store, &outcomes, &c, NULL),
			 ERR_NOT_FOUND);
	free(outcomes.list);
	store_close(&store);
}

TEST_SUITE(test_blockstore)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_batch_is_there_under_all_of_its_name),
		cmocka_unit_test(events_come_back_with_who_caused_them),
		cmocka_unit_test(ids_are_told_in_their_order_from_any_on),
		cmocka_unit_test(an_id_whose_block_is_gone_is_damage),
		cmocka_unit_test(a_state_tells_which_version_judged_it),
		cmocka_unit_test(to_know_of_a_batch_is_not_to_read_it),
		cmocka_unit_test(
			a_checkpoint_of_absurd_height_allocates_little),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
