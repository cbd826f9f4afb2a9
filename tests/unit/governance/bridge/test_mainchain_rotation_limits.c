/* Tests of how often validators can cause a rotation without a vote. SPEC
 * main-chain 9. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call) assert_int_equal(call, ERR_OK)

#define LIMITED	  PROTOCOL_ROTATION_LIMITS
#define UNLIMITED (PROTOCOL_ROTATION_LIMITS - 1)

static void start(struct test_chain *c, uint32_t protocol)
{
	chain_init_open(c, NULL);
	governance_set_protocol(c->n.g, protocol);
	gov_sleep(&c->n, 10);
}

static void link_key(struct test_chain *c, uint32_t account, uint8_t number)
{
	struct evm_key *key = test_evm_key(number);

	OK(chain_link(c, account, key));
	evm_key_free(&key);
}

/* Run the network until a rotation that is due has taken effect. Returns false
 * if none is due. */
static bool rotates(struct test_chain *c)
{
	const uint64_t next = governance_main_chain(c->n.g)->epoch + 1;

	chain_propose_blocks(c, 4);
	if (!governance_rotation(c->n.g, CHAIN_MAIN, next))
		return false;
	chain_next_block(c, false, 11 * 60 * MS_SECOND);
	chain_next_block(c, false, 10);
	chain_next_block(c, true, 10);
	assert_int_equal(governance_main_chain(c->n.g)->epoch, next);
	return true;
}

static void more_than_a_third_need_not_wait_for_the_next_day(void **state)
{
	(void)state;
	for (uint32_t protocol = UNLIMITED; protocol <= LIMITED; protocol++) {
		struct test_chain c;

		start(&c, protocol);
		link_key(&c, VALIDATOR, 20);
		assert_true(rotates(&c));
		link_key(&c, VALIDATOR + 1, 21);
		assert_false(rotates(&c));
		link_key(&c, VALIDATOR + 2, 22);
		assert_int_equal(rotates(&c), protocol == LIMITED);
		link_key(&c, VALIDATOR + 3, 23);
		assert_false(rotates(&c));
		chain_next_block(&c, false, MS_DAY);
		assert_true(rotates(&c));
		chain_fini(&c);
	}
}

static void exactly_a_third_waits(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, LIMITED);
	chain_weigh(&c, 3, 3);
	assert_true(rotates(&c));
	link_key(&c, VALIDATOR, 20);
	link_key(&c, VALIDATOR + 1, 21);
	assert_false(rotates(&c));
	link_key(&c, VALIDATOR + 2, 22);
	assert_true(rotates(&c));
	chain_fini(&c);
}

static void one_validator_cannot_keep_the_gateways_rotating(void **state)
{
	(void)state;
	for (uint32_t protocol = UNLIMITED; protocol <= LIMITED; protocol++) {
		struct test_chain c;

		start(&c, protocol);
		for (uint8_t day = 0; day < 3; day++) {
			link_key(&c, VALIDATOR, 20 + day);
			assert_int_equal(rotates(&c),
					 day < 2 || protocol == UNLIMITED);
			chain_next_block(&c, false, MS_DAY);
		}
		chain_next_block(&c, false, 26 * MS_DAY);
		assert_false(rotates(&c));
		chain_next_block(&c, false, MS_DAY);
		assert_int_equal(rotates(&c), protocol == LIMITED);
		chain_fini(&c);
	}
}

static void exchanging_addresses_counts_for_both_validators(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, LIMITED);
	link_key(&c, VALIDATOR, 20);
	link_key(&c, VALIDATOR + 1, 21);
	chain_weigh(&c, 3, 3);
	assert_true(rotates(&c));
	chain_next_block(&c, false, 31 * MS_DAY);
	for (uint8_t day = 0; day < 3; day++) {
		link_key(&c, VALIDATOR, 30);
		link_key(&c, VALIDATOR + 1, 20 + day % 2);
		link_key(&c, VALIDATOR, 21 - day % 2);
		assert_int_equal(rotates(&c), day < 2);
		chain_next_block(&c, false, MS_DAY);
	}
	chain_fini(&c);
}

static void the_limit_of_one_validator_does_not_delay_another(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, LIMITED);
	for (uint8_t day = 0; day < 3; day++) {
		link_key(&c, VALIDATOR + day / 2, 20 + day);
		assert_true(rotates(&c));
		chain_next_block(&c, false, MS_DAY);
	}
	chain_fini(&c);
}

/* The account's node declares itself, with this owner. */
static void declare(struct test_chain *c, uint32_t account,
		    const struct secret_key *owner)
{
	struct payload p = {PAYLOAD_DECLARE,
			    .declare = {.protocol = PROTOCOL_VERSION,
					.height = c->n.height,
					.owner = *secret_key_public(owner)}};

	governance_note_checkpoint(c->n.g, c->n.height, &p.declare.checkpoint,
				   &p.declare.checkpoint);
	OK(gov_apply(&c->n, account, &p, NULL));
}

static enum err replace(struct test_chain *c, uint32_t old, uint32_t fresh,
			const struct secret_key *owner)
{
	struct payload p = {PAYLOAD_REPLACE,
			    .replace.old =
				    governance_account(c->n.g, old)->key};
	struct hash digest;

	declare(c, fresh, owner);
	governance_replace_digest(&digest, &test_genesis, &p.replace.old,
				  &governance_account(c->n.g, fresh)->key,
				  &p.replace.owner);
	sign_message(&p.replace.signature, owner, digest.b, HASH_BYTES);
	return gov_apply(&c->n, fresh, &p, NULL);
}

static void a_node_key_is_replaced_once_in_30_days(void **state)
{
	static const struct {
		uint32_t protocol, days;
		bool closed;
		enum err result;
	} cases[] = {
		{LIMITED, 29, false, ERR_REPLACE_RATE},
		{LIMITED, 30, false, ERR_OK},
		{LIMITED, 1, true, ERR_OK},
		{UNLIMITED, 1, false, ERR_OK},
	};
	const struct action close = {ACTION_CLOSE_CHAIN,
				     .close_chain.chain = CHAIN_MAIN};
	const uint8_t seed[SEED_BYTES] = {1};
	struct secret_key *owner = secret_key_from_seed(seed);

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		struct test_chain c;

		start(&c, cases[i].protocol);
		link_key(&c, ERIN, 20);
		link_key(&c, DAVE, 21);
		declare(&c, VALIDATOR, owner);
		OK(replace(&c, VALIDATOR, ERIN, owner));
		if (cases[i].closed)
			OK(chain_execute(&c, close));
		gov_sleep(&c.n, cases[i].days * MS_DAY);
		assert_int_equal(replace(&c, ERIN, DAVE, owner),
				 cases[i].result);
		chain_fini(&c);
	}
	secret_key_free(&owner);
}

TEST_SUITE(test_mainchain_rotation_limits)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			more_than_a_third_need_not_wait_for_the_next_day),
		cmocka_unit_test(exactly_a_third_waits),
		cmocka_unit_test(
			one_validator_cannot_keep_the_gateways_rotating),
		cmocka_unit_test(
			the_limit_of_one_validator_does_not_delay_another),
		cmocka_unit_test(
			exchanging_addresses_counts_for_both_validators),
		cmocka_unit_test(a_node_key_is_replaced_once_in_30_days),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
