/* Tests of read passes, and of the listener's cache of them. */
#include "http/access/passes.h"

#include "http/access/clients.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define EXPIRY_MS UINT64_C(1800000000000)
#define DAY_MS	  UINT64_C(86400000)

/* SPEC http 11 */
static const char VECTOR[] = "AQADoQe_884Qvh1w3RjnS8CZZ-TWMJulDV8d3IZkElUxuAAA"
			     "AaMYXFAAwKthUVVlzRvEmenu0B_47IK91nzU36cdgDqBEBXv"
			     "EXTrWVtLY3PXbbp9lUTBBP-_jAdkr7kUmuhOuWxTexqCDg";

static struct read_pass_site example_site(void)
{
	struct read_pass_site site = {.authority = "vote.example.org"};

	memset(site.genesis.b, 0x11, HASH_BYTES);
	return site;
}

static void the_example_of_the_specification_is_reproduced(void **state)
{
	struct read_pass_site site = example_site();
	char chars[READ_PASS_CHARS + 1];
	uint8_t seed[SEED_BYTES];
	struct secret_key *key;
	struct read_pass pass;

	(void)state;
	for (uint8_t i = 0; i < SEED_BYTES; i++)
		seed[i] = i;
	key = secret_key_from_seed(seed);
	assert_int_equal(read_pass_make(chars, key, &site, READ_PASS_SITE,
					EXPIRY_MS, NULL),
			 ERR_OK);
	secret_key_free(&key);
	assert_string_equal(chars, VECTOR);
	assert_true(read_pass_parse(&pass, chars, READ_PASS_CHARS));
	assert_true(read_pass_is_signed(&pass, &site));
	site.genesis.b[0]++;
	assert_false(read_pass_is_signed(&pass, &site));
	site = example_site();
	site.authority[0]++;
	assert_false(read_pass_is_signed(&pass, &site));
}

static void no_changed_character_gives_a_valid_pass(void **state)
{
	const struct read_pass_site site = example_site();
	struct read_pass pass;

	(void)state;
	for (size_t i = 0; i < READ_PASS_CHARS; i++) {
		for (const char *c = "AB_=+\xff"; *c; c++) {
			char chars[READ_PASS_CHARS];

			memcpy(chars, VECTOR, sizeof(chars));
			chars[i] = *c;
			assert_int_equal(
				read_pass_parse(&pass, chars, sizeof(chars)) &&
					read_pass_is_signed(&pass, &site),
				*c == VECTOR[i]);
		}
		assert_false(read_pass_parse(&pass, VECTOR, i));
	}
}

static void the_expiry_is_bounded_by_the_scope(void **state)
{
	static const struct {
		uint64_t left_ms;
		enum read_pass_scope scope;
		enum err outcome;
	} CASES[] = {
		{0, READ_PASS_SITE, ERR_PASS_EXPIRED},
		{1, READ_PASS_SITE, ERR_OK},
		{DAY_MS + 60000, READ_PASS_SITE, ERR_OK},
		{DAY_MS + 60001, READ_PASS_SITE, ERR_PASS_INVALID},
		{400 * DAY_MS, READ_PASS_FEEDS, ERR_OK},
		{401 * DAY_MS, READ_PASS_FEEDS, ERR_PASS_INVALID},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct read_pass pass = {.scope = CASES[i].scope,
					       .expires_ms = EXPIRY_MS};

		assert_int_equal(
			read_pass_check_time(
				&pass, EXPIRY_MS - CASES[i].left_ms, NULL),
			CASES[i].outcome);
	}
}

static void authorities_have_one_form(void **state)
{
	static const char *const CASES[][2] = {
		{"Vote.Example.org.:443", "vote.example.org"},
		{"a.org:080", "a.org"},
		{"a.org:8080", "a.org:8080"},
		{"10.0.0.1", "10.0.0.1"},
		{"[::1]", "[::1]"},
		{"[::A]:81", "[::a]:81"},
		{"a.org:65536", NULL},
		{"a.org:4294967376", NULL},
		{".:81", NULL},
		{"", NULL},
	};
	struct read_pass_site site;

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		assert_int_equal(read_pass_set_authority(&site, CASES[i][0],
							 strlen(CASES[i][0])),
				 CASES[i][1] != NULL);
		if (CASES[i][1])
			assert_string_equal(site.authority, CASES[i][1]);
	}
	assert_false(read_pass_parse_challenge(&site.genesis, "Basic realm=x"));
	assert_false(read_pass_parse_challenge(&site.genesis,
					       "Bcai-Pass genesis=\"11\""));
}

static struct presented_pass at_host(const uint32_t *number)
{
	return (struct presented_pass){VECTOR, (const char *)number,
				       READ_PASS_CHARS, sizeof(*number)};
}

static bool is_cached(struct passes *all, uint32_t number)
{
	const struct presented_pass given = at_host(&number);
	bool has_access;

	return passes_find(all, &given, &has_access) != NULL;
}

static void a_full_cache_forgets_the_least_recently_used_pass(void **state)
{
	const struct read_pass pass = {.expires_ms = 1};
	struct passes all = {0};

	(void)state;
	for (uint32_t i = 0; i <= PASSES_MAX; i++) {
		const struct presented_pass given = at_host(&i);

		passes_add(&all, &given, &pass);
		assert_true(is_cached(&all, 0));
	}
	assert_false(is_cached(&all, 1));
	assert_true(is_cached(&all, 2) && is_cached(&all, PASSES_MAX));
	passes_fini(&all);
}

static void configured_readers_survive_revocations(void **state)
{
	const struct public_key keys[] = {{{1}}, {{2}}, {{3}}};
	struct passes all = {0};

	(void)state;
	for (size_t i = 0; i < 3; i++)
		passes_grant(&all, &keys[i], i == 0);
	passes_revoke(&all, &keys[0]);
	passes_revoke(&all, &keys[1]);
	assert_false(passes_has_access(&all, &keys[1]));
	assert_true(passes_has_access(&all, &keys[2]));
	passes_revoke(&all, NULL);
	assert_false(passes_has_access(&all, &keys[2]));
	assert_true(passes_has_access(&all, &keys[0]));
	passes_fini(&all);
}

static struct client *client_at(struct clients *all, const char *address)
{
	struct ip ip;

	assert_true(ip_parse(&ip, address, strlen(address)));
	return client_enter(all, ip, 1);
}

static unsigned allowed_checks(struct clients *all, struct client *c,
			       uint64_t now_ms)
{
	unsigned count = 0;
	bool is_shared;

	while (client_check_pass(all, c, &is_shared, now_ms) == 0)
		count++;
	return count;
}

static void the_shared_limit_leaves_each_prefix_its_allowance(void **state)
{
	const struct http_settings settings = {.client_rate = 100000};
	const uint64_t now_ms = 1000000;
	struct client *stranger, *member;
	struct clients all;
	bool is_shared;

	(void)state;
	clients_init(&all, &settings);
	stranger = client_at(&all, "192.0.2.1");
	member = client_at(&all, "198.51.100.1");
	assert_int_equal(allowed_checks(&all, stranger, now_ms), 20 + 10000);
	for (unsigned i = 0; i < 100; i++) {
		assert_int_equal(
			client_check_pass(&all, member, &is_shared, now_ms), 0);
		client_refund_pass(&all, member, is_shared);
	}
	assert_int_equal(allowed_checks(&all, member, now_ms), 20);
	client_refund_pass(&all, stranger, true);
	assert_int_equal(allowed_checks(&all, stranger, now_ms), 1);
	assert_int_equal(allowed_checks(&all, stranger, now_ms + 1000),
			 2 + 1000);
	client_leave(&all, &stranger, now_ms);
	client_leave(&all, &member, now_ms);
	clients_fini(&all);
}

TEST_SUITE(test_passes)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_example_of_the_specification_is_reproduced),
		cmocka_unit_test(no_changed_character_gives_a_valid_pass),
		cmocka_unit_test(the_expiry_is_bounded_by_the_scope),
		cmocka_unit_test(authorities_have_one_form),
		cmocka_unit_test(
			a_full_cache_forgets_the_least_recently_used_pass),
		cmocka_unit_test(configured_readers_survive_revocations),
		cmocka_unit_test(
			the_shared_limit_leaves_each_prefix_its_allowance),
	};

	return crypto_init() ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
