/* Tests of keyed hashing. The secret differs between processes, and chosen keys
 * do not cluster in the tables of the governance state. */
#include "crypto/keyed_uthash.h"
#include "governance/accounts/accounts.h"
#include "governance/bridge/chains.h"
#include "governance/delegation/carry.h"
#include "governance/voting/ballots.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cmocka.h>

/* Fills the tables to about a half. A run of 500 occupied slots then has a
 * probability below 2^-100 with a random hash; colliding keys give KEYS. */
#define KEYS	4100u
#define RUN_MAX 500u

struct sample {
	uint32_t of_bytes[2], of_integers[2];
};

static struct sample take_sample(void)
{
	return (struct sample){{table_hash("a", 1), table_hash("b", 1)},
			       {table_hash_u32(1), table_hash_u32(2)}};
}

static uint32_t longest_run(const uint32_t *slots, uint32_t count)
{
	uint32_t longest = 0, run = 0;

	for (uint32_t i = 0; i < count; i++) {
		run = slots[i] ? run + 1 : 0;
		longest = run > longest ? run : longest;
	}
	return longest;
}

static void another_process_has_another_secret(void **state)
{
	const struct sample own = take_sample();
	struct sample other;
	int ends[2];
	pid_t child;

	(void)state;
	assert_int_equal(pipe(ends), 0);
	child = fork();
	if (child == 0) {
		const char *emulator = getenv("EMULATOR");

		setenv("BCAI_SEED", "another", 1);
		dup2(ends[1], STDOUT_FILENO);
		if (emulator)
			execlp(emulator, emulator, program_invocation_name,
			       "--sample", NULL);
		execl("/proc/self/exe", "test_table_hash", "--sample", NULL);
		_exit(1);
	}
	close(ends[1]);
	assert_int_equal(read(ends[0], &other, sizeof(other)), sizeof(other));
	close(ends[0]);
	assert_int_equal(waitpid(child, NULL, 0), child);
	assert_memory_not_equal(own.of_bytes, other.of_bytes,
				sizeof(own.of_bytes));
	assert_memory_not_equal(own.of_integers, other.of_integers,
				sizeof(own.of_integers));
}

static void uthash_uses_the_keyed_hash(void **state)
{
	unsigned value;

	(void)state;
	HASH_VALUE("key", 3, value);
	assert_int_equal(value, table_hash("key", 3));
}

static void account_keys_with_a_common_prefix_spread(void **state)
{
	struct governance_account account = {0};
	struct accounts a;

	(void)state;
	accounts_init(&a);
	for (uint32_t i = 0; i < KEYS; i++) {
		memcpy(account.key.b + PUBLIC_KEY_BYTES - sizeof(i), &i,
		       sizeof(i));
		accounts_add(&a, &account);
		assert_int_equal(accounts_index(&a, &account.key), i);
	}
	assert_in_range(longest_run(a.slots, a.slot_count), 1, RUN_MAX);
	accounts_fini(&a);
}

static void addresses_with_a_common_prefix_spread(void **state)
{
	struct evm_address address = {{1}};
	struct links l = {0};

	(void)state;
	for (uint32_t i = 0; i < KEYS; i++) {
		memcpy(address.b + EVM_ADDRESS_BYTES - sizeof(i), &i,
		       sizeof(i));
		links_put(&l, i, &address);
		assert_int_equal(links_find(&l, &address), i);
	}
	assert_in_range(longest_run(l.slots, l.slot_count), 1, RUN_MAX);
	links_fini(&l);
}

/* The next account whose product with the golden ratio, the usual unkeyed hash,
 * has none of the bits in `mask`. */
static uint32_t next_colliding(uint32_t account, uint32_t mask)
{
	do
		account++;
	while (account * UINT32_C(0x9e3779b1) & mask);
	return account;
}

static void chosen_voters_spread(void **state)
{
	uint32_t voter = 0, carrier = 0;
	struct ballots b = {0};
	struct carry c = {0};

	(void)state;
	for (uint32_t i = 0; i < KEYS; i++) {
		struct governance_ballot ballot = {0};

		voter = next_colliding(voter, 0xff000000u);
		ballot_set(&ballot, voter, CHOICE_FOR, 0);
		ballots_add(&b, &ballot);
		assert_ptr_equal(ballots_find(&b, voter), &b.list[i]);
		carrier = next_colliding(carrier, 0x000ff000u);
		carry_add(&c, carrier);
		assert_ptr_equal(carry_of(&c, carrier), &c.list[i]);
	}
	assert_in_range(longest_run(b.slots, b.slot_count), 1, RUN_MAX);
	assert_in_range(longest_run(c.slots, c.slot_count), 1, RUN_MAX);
	ballots_fini(&b);
	carry_fini(&c);
}

/* Each of the 50 names has its own bucket history, whatever the secret is. */
static void namesakes_keep_their_order_as_the_table_grows(void **state)
{
	const uint32_t names = 50, count = 20 * names;
	struct directory d = {0};

	(void)state;
	for (uint32_t i = 0; i < count; i++) {
		char name[16];
		const int size =
			snprintf(name, sizeof(name), "name %u", i % names);

		directory_set(&d, i,
			      (struct bytes){(uint8_t *)name, (size_t)size});
	}
	for (uint32_t i = 0; i < count; i++)
		assert_int_equal(directory_next(&d, i),
				 i < names ? NO_ACCOUNT : i - names);
	directory_fini(&d);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(another_process_has_another_secret),
		cmocka_unit_test(uthash_uses_the_keyed_hash),
		cmocka_unit_test(account_keys_with_a_common_prefix_spread),
		cmocka_unit_test(addresses_with_a_common_prefix_spread),
		cmocka_unit_test(chosen_voters_spread),
		cmocka_unit_test(namesakes_keep_their_order_as_the_table_grows),
	};

	if (argc == 2 && strcmp(argv[1], "--sample") == 0) {
		const struct sample own = take_sample();

		return fwrite(&own, sizeof(own), 1, stdout) != 1;
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
