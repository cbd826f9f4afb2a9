/* Lists whose rows are read from a slow disk. */
#include "tests/unit/support/admin_fixture.h"
#include "tests/unit/support/ledger_fixture.h"

#include "admin/server/rows.h"
#include "tests/unit/support/suite.h"

#define PROPOSALS 30u

static struct world *the_world;
static uint64_t delay_us;

static const struct ledger *get_ledger(void *ctx)
{
	(void)ctx;
	return the_world->l;
}

static enum err slow_record(void *ctx, struct bytes key,
			    struct admin_bytes *out)
{
	(void)ctx;
	(void)key;
	(void)out;
	usleep((useconds_t)delay_us);
	return ERR_NOT_FOUND;
}

#define IDS 9u

static uint32_t ids_told;

/* Nine ids: 40…00 to 48…08. */
static enum err slow_ids(void *ctx, const struct hash *from,
			 admin_id_sink *sink, void *arg)
{
	(void)ctx;
	for (uint8_t i = 0; i < IDS; i++) {
		struct hash id = {{(uint8_t)(0x40 + i)}};

		id.b[HASH_BYTES - 1] = i;
		if (hash_compare(&id, from) < 0)
			continue;
		usleep((useconds_t)delay_us);
		ids_told++;
		if (!sink(arg, &id))
			break;
	}
	return ERR_OK;
}

static const struct admin_backend SLOW = {
	.each_tx = slow_ids,
	.whole = fake_whole,
	.ledger = get_ledger,
	.state_record = slow_record,
};

/* The numbers of all pages, in order; returns how many pages there were. */
static uint32_t read_pages(struct fake *f, struct admin_client *c,
			   uint32_t numbers[PROPOSALS])
{
	char cursor[64] = "", line[256];
	uint32_t pages = 0, count = 0;

	do {
		const json_t *result, *rows, *row;
		json_t *answer;
		size_t i;

		snprintf(line, sizeof(line),
			 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
			 "\"proposal.list\",\"params\":{%s%s%s}}\n",
			 cursor[0] ? "\"cursor\":\"" : "", cursor,
			 cursor[0] ? "\"" : "");
		say(c, line);
		answer = hear(f, c);
		result = json_object_get(answer, "result");
		rows = json_object_get(result, "proposals");
		assert_true(json_array_size(rows) > 0);
		json_array_foreach (rows, i, row) {
			assert_true(count < PROPOSALS);
			numbers[count++] =
				(uint32_t)json_get_number(row, "proposal");
		}
		snprintf(cursor, sizeof(cursor), "%s",
			 json_get_text(result, "cursor"));
		json_decref(answer);
		pages++;
	} while (cursor[0]);
	assert_int_equal(count, PROPOSALS);
	return pages;
}

static struct fake *open_slow(void)
{
	struct admin_config config = {.height = 1};
	struct fake *f = mem_alloc(sizeof(*f));
	struct err_text text = {""};

	f->loop = ev_loop_new(0);
	snprintf(f->dir, sizeof(f->dir), "/tmp/test-admin.XXXXXX");
	assert_non_null(mkdtemp(f->dir));
	snprintf(f->path, sizeof(f->path), "%s/a.sock", f->dir);
	config.socket = f->path;
	assert_int_equal(
		admin_server_new(&f->server, f->loop, &config, &SLOW, f, &text),
		ERR_OK);
	return f;
}

static void close_slow(struct fake *f)
{
	admin_server_free(&f->server);
	ev_loop_destroy(f->loop);
	rmdir(f->dir);
	free(f);
}

static void a_page_from_a_slow_disk_is_short_and_none_is_lost(void **state)
{
	uint32_t numbers[PROPOSALS];
	struct admin_client *c;
	struct fake *f;

	(void)state;
	the_world = world_new();
	for (uint32_t i = 0; i < PROPOSALS; i++) {
		struct payload p = submit();
		struct tx tx;

		p.submit.draft = true;
		tx = tx_of(i % 15, i / 15, p);
		assert_int_equal(block_of(the_world, &tx), ERR_OK);
	}
	f = open_slow();
	c = connect_to(f, f->path);
	delay_us = 4000; /* one row is late already */
	assert_int_equal(read_pages(f, c, numbers), PROPOSALS);
	for (uint32_t i = 0; i < PROPOSALS; i++)
		assert_int_equal(numbers[i], PROPOSALS - i);
	delay_us = 1000; /* a few rows a page */
	assert_in_range(read_pages(f, c, numbers), PROPOSALS / 4, PROPOSALS);
	admin_client_close(&c);
	close_slow(f);
	world_free(the_world);
}

/* The last digits of all pages; returns how many pages there were, or an
 * error's code, which is below 0. */
static int find_pages(struct fake *f, struct admin_client *c, const char *asked,
		      char found[IDS + 1])
{
	char cursor[HASH_HEX_BYTES] = "", line[512];
	int pages = 0, code = 0;
	size_t count = 0;

	do {
		const json_t *result, *row;
		json_t *answer;
		size_t i;

		snprintf(line, sizeof(line),
			 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"
			 "\"tx.find\",\"params\":{%s%s%s%s}}\n",
			 asked, cursor[0] ? ",\"cursor\":\"" : "", cursor,
			 cursor[0] ? "\"" : "");
		say(c, line);
		answer = hear(f, c);
		result = json_object_get(answer, "result");
		code = code_of(answer);
		json_array_foreach (json_object_get(result, "txs"), i, row) {
			assert_true(count < IDS);
			found[count++] = json_get_text(row, "tx")[63];
		}
		snprintf(cursor, sizeof(cursor), "%s",
			 json_get_text(result, "cursor"));
		json_decref(answer);
		pages++;
	} while (cursor[0]);
	found[count] = '\0';
	return code ? code : pages;
}

static void all_ids_that_fit_are_found_whatever_a_page_holds(void **state)
{
	static const struct {
		const char *name, *asked, *found;
		uint64_t delay_us;
		int pages; /* at least; or the error's code */
	} ROWS[] = {
		{"an odd digit", "\"begins\":\"4\"", "012345678", 0, 1},
		{"the end, too", "\"begins\":\"4\",\"ends\":\"05\"", "5", 0, 1},
		{"a limit that they just fill", "\"begins\":\"4\",\"limit\":3",
		 "012345678", 0, 3},
		{"more than the limit", "\"begins\":\"4\",\"limit\":4",
		 "012345678", 0, 3},
		{"a slow disk", "\"begins\":\"4\",\"ends\":\"08\"", "8", 4000,
		 9},
		{"half a byte", "\"begins\":\"450\",\"ends\":\"5\"", "5", 0, 1},
		{"none", "\"begins\":\"46f\"", "", 0, 1},
		{"no digits", "\"begins\":\"4x\"", "", 0, ERR_RPC_PARAMS},
		{"nothing at all", "\"begins\":\"\"", "", 0, ERR_RPC_PARAMS},
		{"a strange cursor", "\"begins\":\"4\",\"cursor\":\"7\"", "", 0,
		 ERR_RPC_PARAMS},
	};
	struct fake *f = open_slow();
	struct admin_client *c = connect_to(f, f->path);

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		char found[IDS + 1];
		int pages;

		delay_us = ROWS[i].delay_us;
		pages = find_pages(f, c, ROWS[i].asked, found);
		/* A busy machine is a slow one. */
		if ((pages < 0 && pages != ROWS[i].pages) ||
		    pages < ROWS[i].pages || strcmp(found, ROWS[i].found) != 0)
			fail_msg("%s: \"%s\" on %d", ROWS[i].name, found,
				 pages);
	}
	/* Nobody looks at what stands behind those that begin so. */
	ids_told = 0;
	assert_int_equal(
		find_pages(f, c, "\"begins\":\"43\"", (char[IDS + 1]){""}), 1);
	assert_int_equal(ids_told, 2);
	admin_client_close(&c);
	close_slow(f);
}

static void what_a_node_does_not_know_yet_may_exist(void **state)
{
	static const struct {
		const char *call;
		int known_code;
	} CASES[] = {
		{"proposal.get\",\"params\":{\"proposal\":4000000}",
		 ERR_UNKNOWN_PROPOSAL},
		{"tx.find\",\"params\":{\"begins\":\"46f\"}", ERR_OK},
		{"events.unsubscribe\",\"params\":{\"subscription\":7}",
		 ERR_NOT_FOUND},
	};
	struct fake *f;
	struct admin_client *c;
	char line[256];

	(void)state;
	the_world = world_new();
	f = open_slow();
	c = connect_to(f, f->path);
	for (size_t i = 0; i < 2 * sizeof(CASES) / sizeof(CASES[0]); i++) {
		int code = CASES[i / 2].known_code;

		f->lacks_blocks = i % 2;
		snprintf(line, sizeof(line),
			 "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s}\n",
			 CASES[i / 2].call);
		say(c, line);
		if (f->lacks_blocks && i < 4)
			code = ERR_NOT_READY;
		expect_error(f, c, code);
	}
	admin_client_close(&c);
	close_slow(f);
	world_free(the_world);
}

/* More than there is room for, in all: what is given back is used again, and
 * what does not fit is taken from elsewhere. */
static void rows_give_their_memory_back(void **state)
{
	static char text[1000];
	json_t *list, *before;

	(void)state;
	memset(text, 'x', sizeof(text) - 1);
	before = json_string(text + 990);
	for (uint32_t round = 0; round < 12; round++) {
		uint32_t rows = round == 11 ? 200000 : 20000;
		const json_t *row;
		char *line;
		size_t i;

		rows_begin();
		list = json_array();
		for (i = 0; i < rows; i++)
			json_push(list, json_string(text + i % 1000));
		rows_end();
		json_array_foreach (list, i, row)
			assert_int_equal(json_string_length(row),
					 999 - i % 1000);
		line = json_dumps(list, JSON_COMPACT);
		assert_int_equal(line[0], '[');
		free(line);
		json_decref(list);
	}
	json_decref(before);
}

TEST_SUITE(test_admin_lists)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_page_from_a_slow_disk_is_short_and_none_is_lost),
		cmocka_unit_test(
			all_ids_that_fit_are_found_whatever_a_page_holds),
		cmocka_unit_test(what_a_node_does_not_know_yet_may_exist),
		cmocka_unit_test(rows_give_their_memory_back),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
