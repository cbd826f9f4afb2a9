/* Who signs for chains, and which are open: SPEC main-chain 4.1 and 4.2. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const uint64_t FOUR[] = {1, 1, 1, 1};

/* ---- Links ---- */

static void an_address_has_one_account_that_it_signed_for(void **state)
{
	struct evm_key *other = test_evm_key(99), *third = test_evm_key(98);
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 4, FOUR);
	assert_null(governance_address(c.n.g, ALICE));
	assert_int_equal(chain_link(&c, ALICE, other), ERR_OK);
	assert_true(evm_address_equal(governance_address(c.n.g, ALICE),
				      evm_key_address(other)));
	assert_int_equal(chain_link(&c, ALICE, other), ERR_CHAIN_SETTLED);
	assert_int_equal(chain_link(&c, BOB, other), ERR_ADDRESS_TAKEN);
	/* Another one frees the first. */
	assert_int_equal(chain_link(&c, ALICE, third), ERR_OK);
	assert_int_equal(chain_link(&c, BOB, other), ERR_OK);
	assert_int_equal(chain_link(&c, CAROL, third), ERR_ADDRESS_TAKEN);
	assert_int_equal(chain_link(&c, CAROL, other), ERR_ADDRESS_TAKEN);
	chain_restart(&c);
	assert_int_equal(chain_link(&c, CAROL, third), ERR_ADDRESS_TAKEN);
	evm_key_free(&other);
	evm_key_free(&third);
	chain_fini(&c);
}

/* More than one table of addresses, and links that come and go. */
static void hundreds_of_links_are_found(void **state)
{
	enum { ROUNDS = 600, KEYS = 200 };
	struct evm_key *keys[KEYS];
	uint32_t holder[KEYS];
	struct test_chain c;
	struct chance chance;

	(void)state;
	chance_init(&chance, 5);
	chain_init(&c, NULL, 1, FOUR);
	for (uint32_t i = 0; i < KEYS; i++) {
		keys[i] = test_evm_key((uint8_t)(i + 1));
		holder[i] = NO_ACCOUNT;
	}
	for (uint32_t i = 0; i < ROUNDS; i++) {
		uint32_t account = chance_below(&chance, 5);
		uint32_t key = chance_below(&chance, KEYS);
		enum err err = chain_link(&c, account, keys[key]);

		if (holder[key] != NO_ACCOUNT) {
			assert_int_equal(err, holder[key] == account
						      ? ERR_CHAIN_SETTLED
						      : ERR_ADDRESS_TAKEN);
			continue;
		}
		assert_int_equal(err, ERR_OK);
		for (uint32_t k = 0; k < KEYS; k++)
			if (holder[k] == account)
				holder[k] = NO_ACCOUNT;
		holder[key] = account;
	}
	for (uint32_t i = 0; i < KEYS; i++)
		evm_key_free(&keys[i]);
	chain_fini(&c);
}

/* ---- Words ---- */

static void a_chain_opens_when_more_than_two_thirds_say_the_same(void **state)
{
	const struct chain_contracts good = test_contracts(0x10);
	const struct chain_contracts bad = test_contracts(0x20);
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 4, FOUR);
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good), ERR_NOT_LINKED);
	chain_link_all(&c);
	assert_int_equal(
		gov_apply(&c.n, ALICE,
			  &(struct payload){.kind = PAYLOAD_CHAIN_WORD,
					    .chain_word = {CHAIN_MAIN, good}},
			  NULL),
		ERR_NOT_VALIDATOR);
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good), ERR_OK);
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good),
			 ERR_CHAIN_SETTLED);
	assert_int_equal(chain_word(&c, 1, CHAIN_MAIN, &bad), ERR_OK);
	assert_int_equal(chain_word(&c, 2, CHAIN_MAIN, &good), ERR_OK);
	assert_false(governance_chain(c.n.g, CHAIN_MAIN)->open);
	assert_null(governance_main_chain(c.n.g));
	chain_restart(&c);
	assert_memory_equal(governance_chain_word(c.n.g, CHAIN_MAIN, 1), &bad,
			    sizeof(bad));
	assert_null(governance_chain_word(c.n.g, CHAIN_MAIN, 3));
	assert_int_equal(chain_word(&c, 1, CHAIN_MAIN, &good), ERR_OK);
	assert_true(governance_main_chain(c.n.g)->open);
	assert_memory_equal(&governance_main_chain(c.n.g)->contracts, &good,
			    sizeof(good));
	assert_int_equal(governance_main_chain(c.n.g)->epoch, 1);
	assert_int_equal(chain_word(&c, 3, CHAIN_MAIN, &good),
			 ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

/* A gateway is made with the addresses of all: one validator who changed his
 * before the others said their word would make every certificate worthless. */
static void addresses_of_validators_are_fixed_when_all_have_one(void **state)
{
	struct evm_key *other = test_evm_key(77);
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 4, FOUR);
	assert_int_equal(chain_link(&c, VALIDATOR, other), ERR_OK);
	chain_link_all(&c);
	assert_int_equal(chain_link(&c, VALIDATOR, c.keys[1]),
			 ERR_ADDRESS_TAKEN);
	assert_int_equal(chain_link(&c, VALIDATOR, other), ERR_WRONG_STATE);
	assert_int_equal(chain_link(&c, ALICE, other), ERR_OK);
	evm_key_free(&other);
	chain_fini(&c);
}

static void nobody_fills_the_list_of_chains(void **state)
{
	const struct chain_contracts good = test_contracts(0x10);
	const struct chain_contracts better = test_contracts(0x20);
	const struct chain_contracts none = {{{0}}};
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 4, FOUR);
	chain_link_all(&c);
	assert_int_equal(chain_word(&c, 3, 1, &none), ERR_MALFORMED);
	for (uint32_t i = 1; i <= 4; i++)
		assert_int_equal(chain_word(&c, 3, i, &good), ERR_OK);
	assert_int_equal(chain_word(&c, 3, 5, &good), ERR_TOO_MANY_CHAINS);
	assert_int_equal(chain_word(&c, 3, 4, &better), ERR_OK);
	for (uint32_t i = 11; i <= 14; i++)
		chain_open_now(&c, i);
	assert_int_equal(chain_word(&c, 0, 15, &good), ERR_TOO_MANY_CHAINS);
	assert_int_equal(governance_chain_count(c.n.g), 8);
	assert_int_equal(governance_chain_at(c.n.g, 4)->id, 11);
	assert_int_equal(governance_main_chain(c.n.g)->id, 11);
	chain_restart(&c);
	assert_int_equal(governance_chain_at(c.n.g, 0)->id, 1);
	assert_int_equal(governance_chain_at(c.n.g, 7)->id, 14);
	assert_null(governance_chain_at(c.n.g, 8));
	assert_int_equal(governance_main_chain(c.n.g)->id, 11);
	chain_fini(&c);
}

static void members_stand_by_address(void **state)
{
	static const uint64_t weights[] = {7, 5, 3, 2, 1};
	struct chain_member members[LIMIT_VALIDATORS];
	struct test_chain c;
	uint64_t weight = 0, sum = 0;

	(void)state;
	chain_init(&c, NULL, 5, weights);
	assert_int_equal(governance_chain_members(c.n.g, members), 0);
	chain_link_all(&c);
	assert_int_equal(governance_chain_members(c.n.g, members), 5);
	for (uint32_t i = 0; i < 5; i++) {
		sum += members[i].weight;
		if (i > 0)
			assert_true(evm_address_compare(&members[i - 1].address,
							&members[i].address) <
				    0);
	}
	assert_int_equal(sum, 18);
	assert_int_equal(governance_seat_count(c.n.g), 5);
	assert_non_null(governance_seat_key(c.n.g, 1, &weight));
	assert_int_equal(weight, 5);
	assert_null(governance_seat_key(c.n.g, 5, &weight));
	chain_fini(&c);
}

/* ---- Those who never link ---- */

/* Of the weight 4 all but the last. */
static void start_without_one(struct test_chain *c)
{
	chain_init(c, NULL, 4, FOUR);
	for (uint32_t i = 0; i < 3; i++) {
		assert_int_equal(governance_next_deadline_ms(c->n.g), 0);
		assert_int_equal(chain_link(c, VALIDATOR + i, c->keys[i]),
				 ERR_OK);
	}
}

static void the_network_waits_a_day_for_the_last(void **state)
{
	const struct chain_contracts good = test_contracts(0x10);
	struct chain_member members[LIMIT_VALIDATORS];
	struct test_chain c;
	uint64_t at_ms;

	(void)state;
	start_without_one(&c);
	assert_false(governance_members_fixed(c.n.g, &at_ms));
	assert_int_equal(at_ms, c.n.time_ms + MS_DAY);
	assert_int_equal(governance_next_deadline_ms(c.n.g), at_ms);
	/* It begins once. */
	gov_sleep(&c.n, MS_HOUR);
	assert_int_equal(chain_link(&c, VALIDATOR, c.keys[3]), ERR_OK);
	chain_restart(&c);
	gov_block(&c.n, at_ms - 1);
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good), ERR_NOT_LINKED);
	assert_int_equal(governance_chain_members(c.n.g, members), 0);
	gov_block(&c.n, at_ms);
	assert_true(governance_members_fixed(c.n.g, NULL));
	assert_int_equal(governance_next_deadline_ms(c.n.g), 0);
	chain_restart(&c);
	assert_true(governance_members_fixed(c.n.g, NULL));
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good), ERR_OK);
	chain_fini(&c);
}

static void who_is_missing_has_an_address_that_is_nobodys(void **state)
{
	struct chain_member members[LIMIT_VALIDATORS];
	struct evm_address address;
	char shown[EVM_ADDRESS_TEXT_BYTES];
	struct test_chain c;
	uint32_t found = 0;

	(void)state;
	start_without_one(&c);
	assert_false(governance_member_address(c.n.g, 3, &address));
	gov_sleep(&c.n, MS_DAY);
	assert_true(governance_member_address(c.n.g, 3, &address));
	assert_false(governance_member_address(c.n.g, 4, &address));
	evm_address_format(shown, &address);
	/* By another implementation of Keccak. */
	assert_string_equal(shown,
			    "0xb3Eb99202B0aa74acEC9A4e46D9cc265C8fe7Fac");
	assert_int_equal(governance_chain_members(c.n.g, members), 4);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(members[i].weight, 1);
		found += evm_address_equal(&members[i].address, &address);
	}
	assert_int_equal(found, 1);
	assert_int_equal(chain_link(&c, VALIDATOR + 3, c.keys[3]),
			 ERR_WRONG_STATE);
	assert_non_null(strstr(c.n.text.text, "next set"));
	chain_fini(&c);
}

/* What the others decide goes on; he may say what he sees, and signs nothing.
 */
static void three_of_four_have_a_main_chain(void **state)
{
	const struct payload seen = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	const struct action call = call_on(CHAIN_MAIN);
	struct test_chain c;

	(void)state;
	start_without_one(&c);
	gov_sleep(&c.n, MS_DAY);
	chain_open_now(&c, CHAIN_MAIN);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_NOT_LINKED);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
	assert_true(governance_batch(c.n.g, CHAIN_MAIN, 0)->certified);
	assert_int_equal(chain_report(&c, 3, &seen), ERR_OK);
	chain_fini(&c);
}

static void two_thirds_wait_for_the_third(void **state)
{
	struct test_chain c;
	uint64_t at_ms;

	(void)state;
	chain_init(&c, NULL, 3, FOUR);
	for (uint32_t i = 0; i < 2; i++)
		assert_int_equal(chain_link(&c, VALIDATOR + i, c.keys[i]),
				 ERR_OK);
	gov_sleep(&c.n, 365 * MS_DAY);
	assert_false(governance_members_fixed(c.n.g, &at_ms));
	assert_int_equal(at_ms, 0);
	assert_int_equal(chain_link(&c, VALIDATOR + 2, c.keys[2]), ERR_OK);
	assert_true(governance_members_fixed(c.n.g, NULL));
	chain_fini(&c);
}

/* ---- Validators that change: SPEC main-chain 9 ---- */

static void start_turning(struct test_chain *c)
{
	chain_init_open(c, NULL);
	governance_set_protocol(c->n.g, PROTOCOL_VALIDATOR_CHANGES);
	governance_note_block(c->n.g, 0, 0);
	gov_sleep(&c->n, 10);
}

static void what_is_open_is_signed_and_reported_anew(void **state)
{
	const struct payload seen = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct payload deposit = chain_seen(CHAIN_MAIN, SEEN_DEPOSIT, 0);
	const struct action call = call_on(CHAIN_MAIN);
	const struct chain_batch *b;
	struct test_chain c;
	struct hash old;

	(void)state;
	start_turning(&c);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
	assert_int_equal(chain_report(&c, 0, &seen), ERR_OK);
	assert_int_equal(chain_report(&c, 0, &deposit), ERR_OK);
	old = chain_digest(&c, CHAIN_MAIN, CHAIN_BATCH, 0);
	chain_weigh(&c, 1, 2);
	chain_turn(&c, 2);

	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(b->epoch, 2);
	assert_false(hash_equal(&b->signatures.digest, &old));
	assert_false(b->certified);
	assert_true(b->closed);
	assert_int_equal(b->signatures.count, 0);
	/* On its way when the epoch ended: that accuses nobody. */
	assert_int_equal(chain_sign_as(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0, &old),
			 ERR_WRONG_STATE);
	assert_false(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_BATCH, 0, 0));
	assert_false(governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_DEPOSIT,
					       0, 0));
	/* 2 of 5, 3 of 5, and 4 of 5 */
	assert_int_equal(chain_sign(&c, 1, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	assert_int_equal(chain_sign(&c, 2, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	assert_false(governance_batch(c.n.g, CHAIN_MAIN, 0)->certified);
	chain_next_block(&c, false, 10);
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	assert_true(governance_batch(c.n.g, CHAIN_MAIN, 0)->certified);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	/* What is settled is of its own time, whoever comes. */
	chain_weigh(&c, 1, 1);
	chain_turn(&c, 3);
	chain_next_block(&c, false, 10);
	chain_fini(&c);
}

/* As the gateway has it that counts on the members of `epoch`. */
static struct hash digest_of(const struct chain_batch *b, uint64_t epoch,
			     const struct chain_call *call)
{
	const struct chain_contracts contracts = test_contracts(0x10);
	const struct chain_batch_data data = {.epoch = epoch,
					      .nonce = b->nonce,
					      .deadline_s = b->deadline_s,
					      .calls = call,
					      .call_count = 1};
	struct hash domain, digest;

	chain_domain(&domain, b->chain, &contracts.gateway);
	chain_batch_digest(&digest, &domain, &data);
	return digest;
}

static void what_a_chain_lost_is_signed_once_more(void **state)
{
	const struct action action = call_on(CHAIN_MAIN);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	const struct chain_batch *b;
	struct hash old, digest, wanted;
	struct test_chain c;
	enum chain_kind kind;
	uint32_t alerts;
	uint8_t *memory;

	(void)state;
	start_turning(&c);
	chain_decide(&c, TYPE_TECHNICAL, &action, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 1);
	old = b->signatures.digest;
	wanted = digest_of(b, 1, calls);
	assert_true(hash_equal(&old, &wanted));
	wanted = digest_of(b, 2, calls);
	free(memory);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	/* Its members of now have signed it. */
	assert_false(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_CHAIN_SETTLED);
	alerts = governance_alert_count(c.n.g);
	chain_weigh(&c, 1, 2);
	chain_turn(&c, 2);

	assert_true(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_int_equal(kind, CHAIN_BATCH);
	assert_true(hash_equal(&digest, &wanted));
	assert_int_equal(chain_sign_as(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0, &old),
			 ERR_WRONG_STATE);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_CHAIN_SETTLED);
	for (uint32_t i = 1; i < 4; i++) {
		assert_int_equal(chain_sign_as(&c, i, CHAIN_MAIN, CHAIN_BATCH,
					       0, &wanted),
				 ERR_OK);
		b = governance_batch(c.n.g, CHAIN_MAIN, 0);
		/* 2, 3 and 4 of 5 */
		assert_int_equal(b->certified, i == 3);
		assert_int_equal(b->signatures.weight, i + 1);
		chain_next_block(&c, false, 10);
	}
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(b->epoch, 2);
	assert_int_equal(b->settled.outcome, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 1);
	assert_false(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_int_equal(governance_alert_count(c.n.g), alerts);
	chain_fini(&c);
}

/* What the payment's chain batch calls, with that gas; the caller frees
 * *memory. */
static struct chain_call payment_of(const struct test_chain *c, uint64_t nonce,
				    uint64_t gas, uint8_t **memory)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];

	assert_int_equal(governance_batch_calls(
				 c->n.g,
				 governance_batch(c->n.g, CHAIN_MAIN, nonce),
				 calls, memory),
			 1);
	assert_int_equal(calls[0].gas, gas);
	return calls[0];
}

static void assert_signs(const struct test_chain *c, uint64_t epoch,
			 uint64_t nonce, uint64_t gas)
{
	const struct chain_batch *b =
		governance_batch(c->n.g, CHAIN_MAIN, nonce);
	uint8_t *memory;
	const struct chain_call call = payment_of(c, nonce, gas, &memory);
	const struct hash wanted = digest_of(b, epoch, &call);

	free(memory);
	assert_int_equal(b->epoch, epoch);
	assert_true(hash_equal(&b->signatures.digest, &wanted));
}

/* A payment has more from a version on: not one that was made before, whoever
 * signs it when. */
static void a_chain_batch_keeps_its_gas_in_any_version(void **state)
{
	const struct action pay = pay_on(CHAIN_MAIN, 5);
	struct hash wanted, digest;
	struct chain_call call;
	struct test_chain c;
	enum chain_kind kind;
	uint8_t *memory;

	(void)state;
	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, PROTOCOL_OWN_CONTRACTS);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	governance_set_protocol(c.n.g, PROTOCOL_VALIDATOR_CHANGES);
	governance_note_block(c.n.g, 0, 0);
	gov_sleep(&c.n, 10);
	chain_decide(&c, TYPE_TREASURY, &pay, 1);
	chain_next_block(&c, false, 10);
	assert_signs(&c, 1, 0, 100000);
	assert_signs(&c, 1, 1, 600000);
	chain_weigh(&c, 1, 2);
	chain_turn(&c, 2);
	assert_signs(&c, 2, 0, 100000);
	assert_signs(&c, 2, 1, 600000);
	call = payment_of(&c, 0, 100000, &memory);
	wanted = digest_of(governance_batch(c.n.g, CHAIN_MAIN, 0), 3, &call);
	free(memory);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	chain_weigh(&c, 1, 1);
	chain_turn(&c, 3);
	assert_true(
		governance_batch_again(c.n.g, CHAIN_MAIN, 0, &kind, &digest));
	assert_true(hash_equal(&digest, &wanted));
	assert_int_equal(governance_batch(c.n.g, CHAIN_MAIN, 0)->pay_gas,
			 100000);
	chain_fini(&c);
}

static void who_does_not_sign_holds_up_no_epoch(void **state)
{
	struct test_chain c;
	uint64_t at_ms;

	(void)state;
	start_turning(&c);
	chain_weigh(&c, 3, 0);
	at_ms = c.n.time_ms + MS_HOUR / 6;
	chain_next_block(&c, false, 10);
	assert_int_equal(governance_validators_wait(c.n.g), WAIT_CHAIN);
	assert_int_equal(governance_next_deadline_ms(c.n.g), at_ms);
	chain_next_block(&c, false, at_ms - c.n.time_ms - 1);
	chain_next_block(&c, false, 1);
	assert_null(governance_next_validators(c.n.g));
	governance_settle(c.n.g);
	assert_non_null(governance_next_validators(c.n.g));
	/* Who signs brings gateways to that set: it does not lapse. */
	assert_true(governance_next_until_ms(c.n.g) == UINT64_MAX);
	chain_next_block(&c, false, MS_DAY);
	chain_next_block(&c, false, 10);
	assert_non_null(governance_next_validators(c.n.g));
	chain_next_block(&c, true, 10);
	assert_int_equal(governance_seat_count(c.n.g), 3);
	assert_int_equal(governance_main_chain(c.n.g)->epoch, 2);

	/* Also who has gone may still say who came. */
	for (uint32_t i = 1; i < 4; i++) {
		assert_false(
			governance_rotation(c.n.g, CHAIN_MAIN, 2)->certified);
		assert_int_equal(chain_sign_turn(&c, i, CHAIN_MAIN, 2), ERR_OK);
		chain_next_block(&c, false, 10);
	}
	assert_true(governance_rotation(c.n.g, CHAIN_MAIN, 2)->certified);
	assert_int_equal(chain_sign_turn(&c, 0, CHAIN_MAIN, 2),
			 ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

static void a_new_address_counts_from_the_next_members_on(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct evm_key *old, *other = test_evm_key(77);
	struct chain_signer before[LIMIT_VALIDATORS], after[LIMIT_VALIDATORS];
	struct test_chain c;

	(void)state;
	start_turning(&c);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(chain_link(&c, VALIDATOR, other), ERR_OK);
	old = c.keys[0];
	c.keys[0] = other;
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_BAD_SIGNATURE);
	c.keys[0] = old;
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	chain_turn(&c, 2);
	assert_true(governance_seat_signs_as(c.n.g, 0, evm_key_address(other)));
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_BAD_SIGNATURE);
	c.keys[0] = other;
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);

	assert_int_equal(governance_chain_signers(c.n.g, CHAIN_MAIN, 1, before),
			 4);
	assert_int_equal(governance_chain_signers(c.n.g, CHAIN_MAIN, 2, after),
			 4);
	assert_int_equal(governance_chain_signers(c.n.g, CHAIN_MAIN, 3, after),
			 0);
	assert_true(evm_address_equal(&before[0].member.address,
				      evm_key_address(old)));
	assert_true(evm_address_equal(&after[0].member.address,
				      evm_key_address(other)));
	/* Nobody turns epochs by that alone more than once a day. */
	assert_int_equal(chain_link(&c, VALIDATOR, old), ERR_OK);
	governance_settle(c.n.g);
	assert_int_equal(governance_validators_wait(c.n.g), WAIT_NONE);
	assert_null(governance_next_validators(c.n.g));
	evm_key_free(&old);
	chain_fini(&c);
}

static void every_chain_follows(void **state)
{
	const struct chain_contracts good = test_contracts(0x10);
	const struct chain_rotation *one, *two;
	struct test_chain c;

	(void)state;
	start_turning(&c);
	assert_int_equal(chain_word(&c, 0, 7, &good), ERR_OK);
	chain_open_now(&c, CHAIN_OTHER);
	chain_weigh(&c, 1, 2);
	chain_next_block(&c, false, 10);
	assert_int_equal(chain_word(&c, 1, 7, &good), ERR_WRONG_STATE);
	one = governance_rotation(c.n.g, CHAIN_MAIN, 2);
	two = governance_rotation(c.n.g, CHAIN_OTHER, 2);
	assert_false(
		hash_equal(&one->signatures.digest, &two->signatures.digest));
	assert_null(governance_rotation(c.n.g, 7, 2));
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign_turn(&c, i, CHAIN_OTHER, 2),
				 ERR_OK);
	chain_next_block(&c, false, 10);
	assert_null(governance_next_validators(c.n.g));
	chain_turn(&c, 2);
	assert_int_equal(governance_chain(c.n.g, CHAIN_OTHER)->epoch, 2);
	/* Its contracts have the members of before. */
	assert_null(governance_chain_word(c.n.g, 7, 0));
	assert_int_equal(chain_word(&c, 0, 7, &good), ERR_OK);
	chain_next_block(&c, false, 10);
	chain_fini(&c);
}

TEST_SUITE(test_mainchain_members)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_address_has_one_account_that_it_signed_for),
		cmocka_unit_test(hundreds_of_links_are_found),
		cmocka_unit_test(
			a_chain_opens_when_more_than_two_thirds_say_the_same),
		cmocka_unit_test(
			addresses_of_validators_are_fixed_when_all_have_one),
		cmocka_unit_test(nobody_fills_the_list_of_chains),
		cmocka_unit_test(members_stand_by_address),
		cmocka_unit_test(the_network_waits_a_day_for_the_last),
		cmocka_unit_test(who_is_missing_has_an_address_that_is_nobodys),
		cmocka_unit_test(three_of_four_have_a_main_chain),
		cmocka_unit_test(two_thirds_wait_for_the_third),
		cmocka_unit_test(what_is_open_is_signed_and_reported_anew),
		cmocka_unit_test(what_a_chain_lost_is_signed_once_more),
		cmocka_unit_test(a_chain_batch_keeps_its_gas_in_any_version),
		cmocka_unit_test(who_does_not_sign_holds_up_no_epoch),
		cmocka_unit_test(a_new_address_counts_from_the_next_members_on),
		cmocka_unit_test(every_chain_follows),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("members and chains", tests, NULL,
					   NULL);
}
