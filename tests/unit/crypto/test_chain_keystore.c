/* Tests of the rotation of chain key files: no run loses a key. */
#include "crypto/chain_keystore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COST KEY_COST_INTERACTIVE

static char dir[64];
static struct evm_key *first;

static int set_up(void **state)
{
	(void)state;
	strcpy(dir, "/tmp/bcai-chain-keys-XXXXXX");
	first = evm_key_new();
	return mkdtemp(dir) ? 0 : -1;
}

static int tear_down(void **state)
{
	(void)state;
	evm_key_free(&first);
	return file_remove_tree("/tmp", dir + strlen("/tmp/"), NULL) ? -1 : 0;
}

static void store(const char *name, const struct evm_key *key,
		  const struct passphrase *passphrase)
{
	assert_int_equal(
		keystore_create_evm(dir, name, key, passphrase, COST, NULL),
		ERR_OK);
}

static void assert_key(const char *name, const struct evm_address *address,
		       const struct passphrase *passphrase)
{
	struct evm_key *key;

	assert_int_equal(keystore_open_evm(&key, dir, name, passphrase, NULL),
			 ERR_OK);
	assert_true(evm_address_equal(evm_key_address(key), address));
	evm_key_free(&key);
}

static void assert_retired(const struct evm_address *address,
			   const struct passphrase *passphrase)
{
	char name[KEY_NAME_BYTES];

	chain_keystore_retired_name(name, address);
	assert_key(name, address, passphrase);
}

static void count_one(void *context, enum err outcome,
		      const struct key_info *info)
{
	(void)info;
	assert_int_equal(outcome, ERR_OK);
	++*(unsigned *)context;
}

static unsigned retired_count(void)
{
	unsigned count = 0;

	assert_int_equal(chain_keystore_list(dir, count_one, &count, NULL),
			 ERR_OK);
	return count;
}

static enum err rotate(struct chain_key_change *out,
		       const struct passphrase *passphrase)
{
	return chain_keystore_rotate(out, dir, passphrase, COST, NULL);
}

static void each_rotation_keeps_all_earlier_keys(void **state)
{
	struct chain_key_change one, two;

	(void)state;
	assert_int_equal(rotate(&one, NULL), ERR_KEY_UNKNOWN);
	store("chain", first, NULL);
	assert_int_equal(rotate(&one, NULL), ERR_OK);
	assert_int_equal(rotate(&two, NULL), ERR_OK);
	assert_retired(evm_key_address(first), NULL);
	assert_retired(&one.current, NULL);
	assert_key("chain", &two.current, NULL);
	assert_int_equal(retired_count(), 2);
}

static void both_keys_have_the_old_passphrase(void **state)
{
	static const char *const WORDS[] = {"right", "wrong"};
	struct passphrase *p[2];
	struct chain_key_change change;
	struct key_info info;

	(void)state;
	for (int i = 0; i < 2; i++)
		assert_int_equal(passphrase_from_bytes(&p[i], WORDS[i], 5),
				 ERR_OK);
	store("chain", first, p[0]);
	assert_int_equal(rotate(&change, NULL), ERR_KEY_NO_PASSPHRASE);
	assert_int_equal(rotate(&change, p[1]), ERR_KEY_PASSPHRASE);
	assert_int_equal(retired_count(), 0);
	assert_int_equal(rotate(&change, p[0]), ERR_OK);
	assert_int_equal(keystore_info_evm(&info, dir, "chain", NULL), ERR_OK);
	assert_true(info.encrypted);
	assert_key("chain", &change.current, p[0]);
	assert_retired(evm_key_address(first), p[0]);
	passphrase_free(&p[0]);
	passphrase_free(&p[1]);
}

static void an_interrupted_rotation_can_be_repeated(void **state)
{
	struct chain_key_change change;
	char name[KEY_NAME_BYTES];

	(void)state;
	chain_keystore_retired_name(name, evm_key_address(first));
	store("chain", first, NULL);
	store(name, first, NULL);
	assert_int_equal(rotate(&change, NULL), ERR_OK);
	assert_key("chain", &change.current, NULL);
	assert_retired(evm_key_address(first), NULL);
	assert_int_equal(retired_count(), 1);
}

static void a_key_that_cannot_be_retired_is_not_replaced(void **state)
{
	struct evm_key *other = evm_key_new();
	struct chain_key_change change;
	char name[KEY_NAME_BYTES];

	(void)state;
	chain_keystore_retired_name(name, evm_key_address(first));
	store("chain", first, NULL);
	store(name, other, NULL);
	assert_int_equal(rotate(&change, NULL), ERR_KEY_EXISTS);
	assert_key("chain", evm_key_address(first), NULL);
	evm_key_free(&other);
}

static void concurrent_rotations_lose_no_key(void **state)
{
	const unsigned runs = 8;
	struct chain_key_change change;
	int status;

	(void)state;
	store("chain", first, NULL);
	for (unsigned i = 0; i < runs; i++)
		if (fork() == 0)
			_exit(rotate(&change, NULL) != ERR_OK);
	for (unsigned i = 0; i < runs; i++) {
		assert_true(wait(&status) > 0);
		assert_int_equal(status, 0);
	}
	assert_int_equal(retired_count(), runs);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_SUITE(test_chain_keystore)
{
	const struct CMUnitTest tests[] = {
		TEST(each_rotation_keeps_all_earlier_keys),
		TEST(both_keys_have_the_old_passphrase),
		TEST(an_interrupted_rotation_can_be_repeated),
		TEST(a_key_that_cannot_be_retired_is_not_replaced),
		TEST(concurrent_rotations_lose_no_key),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
