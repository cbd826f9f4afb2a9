/* Tests of the founders' signed entries. An entry is accepted exactly as
 * signed, or refused with its line number. */
#include "cli/setup/founders.h"

#include "base/arena.h"
#include "base/files.h"
#include "cli/setup/setup.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static char path[] = "/tmp/bcai-founders-XXXXXX";
static struct founders *founders;
static struct err_text text;

static int set_up(void **state)
{
	int fd;

	(void)state;
	strcpy(path + strlen(path) - 6, "XXXXXX");
	fd = mkstemp(path);
	founders = mem_alloc(sizeof(*founders));
	return fd < 0 ? -1 : close(fd);
}

static int tear_down(void **state)
{
	(void)state;
	free(founders);
	return unlink(path);
}

/* Sign an entry with the key derived from `seed`. */
static void sign_entry(struct founder *f, uint8_t seed, const char *chain_id,
		       const char *name, const char *address)
{
	const uint8_t bytes[SEED_BYTES] = {seed};
	struct secret_key *key = secret_key_from_seed(bytes);

	assert_int_equal(
		founder_make(f, chain_id, name, 100, address, NULL, key, &text),
		ERR_OK);
	secret_key_free(&key);
}

static json_t *entry(uint8_t seed, const char *chain_id, const char *name,
		     const char *address)
{
	struct founder f;

	sign_entry(&f, seed, chain_id, name, address);
	return founder_value(&f);
}

/* Write the entries consecutively, eight lines each, and read them back. Takes
 * ownership of the entries. */
static enum err read_entries(json_t **list, size_t count)
{
	FILE *file = fopen(path, "w");

	assert_non_null(file);
	for (size_t i = 0; i < count; i++) {
		json_dumpf(list[i], file, JSON_INDENT(2));
		fputc('\n', file);
		json_decref(list[i]);
	}
	assert_int_equal(fclose(file), 0);
	memset(founders, 0, sizeof(*founders));
	return founders_read(founders, path, &text);
}

#define READ(...)                                                              \
	read_entries((json_t *[]){__VA_ARGS__},                                \
		     sizeof((json_t *[]){__VA_ARGS__}) / sizeof(json_t *))

/* Check that the error names the file, the line and the cause. */
static void assert_refused(enum err e, int line, const char *cause)
{
	char place[128];

	assert_int_equal(e, ERR_GENESIS);
	snprintf(place, sizeof(place), "%s:%d: ", path, line);
	if (strncmp(text.text, place, strlen(place)) != 0 ||
	    !strstr(text.text, cause))
		fail_msg("not \"%s… %s\": %s", place, cause, text.text);
}

static void concatenated_entries_are_read_back_as_signed(void **state)
{
	(void)state;
	assert_int_equal(READ(entry(1, "coop", "library", "a.example:1"),
			      entry(2, "coop", "museum", "[::1]:2")),
			 ERR_OK);
	assert_int_equal(founders->count, 2);
	assert_string_equal(founders->list[0].chain_id, "coop");
	assert_string_equal(founders->list[1].name, "museum");
	assert_string_equal(founder_address(&founders->list[1]), "[::1]:2");
	assert_int_equal(founders->list[1].weight, 100);
	assert_ptr_equal(founders_find(founders, &founders->list[1].key),
			 &founders->list[1]);
}

/* Builds the message of SPEC ledger 10 independently of the product. */
static void the_signed_message_matches_the_specification(void **state)
{
	static const char BEFORE[] = "\0\0\0\4coop\0\0\0\7library";
	static const char AFTER[] = "\0\0\0\0\0\0\0\x64\0\0\0\13a.example:1";
	uint8_t bytes[256];
	struct hash digest;
	struct founder f;
	size_t size = sizeof(BEFORE) - 1;

	(void)state;
	sign_entry(&f, 1, "coop", "library", "a.example:1");
	memcpy(bytes, BEFORE, size);
	memcpy(bytes + size, f.key.b, PUBLIC_KEY_BYTES);
	size += PUBLIC_KEY_BYTES;
	memcpy(bytes + size, AFTER, sizeof(AFTER) - 1);
	size += sizeof(AFTER) - 1;
	hash_bytes(&digest, "bcai-gov/founder/1", bytes, size);
	assert_true(sign_verify(&f.key, digest.b, HASH_BYTES, &f.signature));
}

static void no_part_of_an_entry_can_be_changed(void **state)
{
	static const struct {
		const char *name, *value;
	} CHANGES[] = {
		{"chain_id", "coop2"},
		{"name", "librarx"},
		{"weight", "101"},
		{"address", "a.example:2"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CHANGES) / sizeof(CHANGES[0]); i++) {
		json_t *o = entry(2, "coop", "library", "a.example:1");

		json_put(o, CHANGES[i].name, json_string(CHANGES[i].value));
		assert_refused(
			READ(entry(1, "coop", "museum", "b.example:1"), o), 9,
			"has an invalid signature");
	}
}

static void an_invalid_entry_is_refused_with_its_line(void **state)
{
	static const struct {
		const char *name, *value, *cause;
	} CHANGES[] = {
		{"chain_id", "", "network name"},
		{"chain_id", "co op", "network name"},
		{"name", "", "a founder's name"},
		{"name", "lib\nrary", "a founder's name"},
		{"weight", "0", "the weight must be"},
		{"weight", "4294967297", "the weight must be"},
		{"weight", "-1", "invalid founder entry"},
		{"address", "a.example", "invalid address"},
		{"address", "a.example:0", "invalid address"},
		{"address", "a@b:1", "invalid address"},
		{"key", "12", "invalid founder entry"},
		{"signature", "12", "invalid founder entry"},
		{"comment", "more than was signed", "invalid founder entry"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CHANGES) / sizeof(CHANGES[0]); i++) {
		json_t *o = entry(1, "coop", "library", "a.example:1");

		json_put(o, CHANGES[i].name, json_string(CHANGES[i].value));
		assert_refused(READ(o), 1, CHANGES[i].cause);
	}
	assert_refused(READ(json_array()), 1, "invalid founder entry");
}

static void a_damaged_file_names_the_line(void **state)
{
	char *dump;
	json_t *o = entry(1, "coop", "library", "a.example:1");

	(void)state;
	dump = json_dumps(o, JSON_INDENT(2));
	json_decref(o);
	*strstr(dump, "\"weight\"") = ' ';
	assert_int_equal(file_replace(path, dump, strlen(dump), 0600, NULL),
			 ERR_OK);
	assert_refused(founders_read(founders, path, &text), 5, "");
	free(dump);
	assert_int_equal(file_replace(path, " \n", 2, 0600, NULL), ERR_OK);
	assert_int_equal(founders_read(founders, path, &text), ERR_GENESIS);
	assert_non_null(strstr(text.text, "is empty"));
}

static void duplicate_founders_and_other_networks_are_refused(void **state)
{
	(void)state;
	assert_refused(READ(entry(1, "coop", "library", "a.example:1"),
			    entry(1, "coop", "museum", "b.example:1")),
		       9, "the key of museum appears in two entries");
	assert_refused(READ(entry(1, "coop", "library", "a.example:1"),
			    entry(2, "coop", "library", "b.example:1")),
		       9, "two founders are named library");
	assert_refused(READ(entry(1, "coop", "library", "a.example:1"),
			    entry(2, "coop", "museum", "a.example:1")),
		       9, "library and museum have the same address");
	assert_refused(READ(entry(1, "coop", "library", "a.example:1"),
			    entry(2, "club", "museum", "b.example:1")),
		       9, "museum is for network club");
}

static void the_number_of_founders_is_limited(void **state)
{
	json_t *list[LIMIT_VALIDATORS + 1];

	(void)state;
	for (unsigned i = 0; i <= LIMIT_VALIDATORS; i++) {
		char name[16], address[32];

		snprintf(name, sizeof(name), "f%u", i);
		snprintf(address, sizeof(address), "a.example:%u", i + 1);
		list[i] = entry((uint8_t)i, "coop", name, address);
		json_incref(list[i]);
	}
	assert_int_equal(read_entries(list, LIMIT_VALIDATORS), ERR_OK);
	assert_int_equal(founders->count, LIMIT_VALIDATORS);
	for (unsigned i = 0; i < LIMIT_VALIDATORS; i++)
		json_incref(list[i]);
	assert_refused(read_entries(list, LIMIT_VALIDATORS + 1),
		       8 * LIMIT_VALIDATORS + 1, "more than 128");
	for (unsigned i = 0; i <= LIMIT_VALIDATORS; i++)
		json_decref(list[i]);
}

/* The author of the genesis cannot change a founder's weight or name. */
static void a_genesis_must_match_every_founders_entry(void **state)
{
	static const struct {
		const char *chain_id, *name;
		uint64_t weight;
		const char *cause; /* NULL: no error */
	} CASES[] = {
		{"coop", "library", 100, NULL},
		{"coop", "library", 99, "signed for weight 100"},
		{"coop", "museum", 100, "signed for weight 100"},
		{"coop", NULL, 100, "is not a validator in the genesis"},
		{"club", "library", 100, "the genesis is for club"},
	};

	(void)state;
	assert_int_equal(READ(entry(1, "coop", "library", "a.example:1")),
			 ERR_OK);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct genesis *g = mem_alloc(sizeof(*g));
		enum err e;

		genesis_init(g);
		strcpy(g->chain_id, CASES[i].chain_id);
		if (CASES[i].name)
			assert_int_equal(
				genesis_add_validator(g, &founders->list[0].key,
						      CASES[i].weight,
						      CASES[i].name, NULL),
				ERR_OK);
		e = founders_check(founders, g, &text);
		assert_int_equal(e, CASES[i].cause ? ERR_GENESIS : ERR_OK);
		if (CASES[i].cause && !strstr(text.text, CASES[i].cause))
			fail_msg("not \"%s\": %s", CASES[i].cause, text.text);
		genesis_fini(g);
		free(g);
	}
}

static void a_hash_is_compared_in_full_or_short_form(void **state)
{
	struct hash hash = {{0}};
	char shown[SETUP_SHORT_BYTES], whole[HASH_HEX_BYTES];

	(void)state;
	for (int i = 0; i < HASH_BYTES; i++)
		hash.b[i] = (uint8_t)(i * 17);
	setup_short_hash(shown, &hash);
	assert_string_equal(shown, "0011-2233-4455-6677-8899-aabb-ccdd-eeff");
	hash_hex(whole, &hash);
	assert_int_equal(setup_check_hash(shown, &hash, &text), ERR_OK);
	assert_int_equal(setup_check_hash("00112233445566778899AABBCCDDEEFF",
					  &hash, &text),
			 ERR_OK);
	assert_int_equal(setup_check_hash(whole, &hash, &text), ERR_OK);
	whole[HASH_HEX_BYTES - 2] = '0';
	assert_int_equal(setup_check_hash(whole, &hash, &text),
			 ERR_CHECK_FAILED);
	assert_non_null(strstr(text.text, shown));
	shown[SETUP_SHORT_BYTES - 2] = '0';
	assert_int_equal(setup_check_hash(shown, &hash, &text),
			 ERR_CHECK_FAILED);
	shown[SETUP_SHORT_BYTES - 3] = '\0';
	assert_int_equal(setup_check_hash(shown, &hash, &text), ERR_USAGE);
	assert_int_equal(setup_check_hash("", &hash, &text), ERR_USAGE);
}

TEST_SUITE(test_founders)
{
#define WITH_FILE(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		WITH_FILE(concatenated_entries_are_read_back_as_signed),
		WITH_FILE(the_signed_message_matches_the_specification),
		WITH_FILE(no_part_of_an_entry_can_be_changed),
		WITH_FILE(an_invalid_entry_is_refused_with_its_line),
		WITH_FILE(a_damaged_file_names_the_line),
		WITH_FILE(duplicate_founders_and_other_networks_are_refused),
		WITH_FILE(the_number_of_founders_is_limited),
		WITH_FILE(a_genesis_must_match_every_founders_entry),
		cmocka_unit_test(a_hash_is_compared_in_full_or_short_form),
	};

	return crypto_init() == ERR_OK
		       ? cmocka_run_group_tests(tests, NULL, NULL)
		       : 1;
}
