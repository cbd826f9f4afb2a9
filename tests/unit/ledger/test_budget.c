/* Tests of the byte budget. Every transaction is also applied to a ledger that
 * is reloaded from the records. SPEC governance 18. */
#include "tests/unit/support/members_fixture.h"

#include "base/protocol.h"
#include "governance/accounts/budget.h"

#include <string.h>

#include "tests/unit/support/suite.h"

#define BUDGET	     LIMIT_TX_BYTES
#define SMALL	     200u
#define SPENDER	     5u
#define NONCE_RECORD 16u
#define USAGE_RECORD 32u

static void start(uint32_t protocol)
{
	uint64_t *params;

	club_plan(protocol);
	params = club->genesis.governance.value;
	if (protocol >= PROTOCOL_BYTE_BUDGET) {
		params[PARAM_BYTES_PER_EPOCH] = BUDGET;
		params[PARAM_HALT_MIN_MS] = 365 * MS_DAY;
	}
	params[PARAM_NAME_MAX_PER_EPOCH] = 100;
	world_start(club);
}

/* The ledger reads only the size of the encoded transaction. */
static struct tx sized(uint32_t who, struct payload payload, size_t size)
{
	struct tx tx =
		tx_of(who, ledger_nonces(club->l, index_of(who)).base, payload);

	tx.raw.size = size;
	tx.valid_until_ms = club->time_ms + MS_DAY;
	return tx;
}

static void discard(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

/* Apply a block with the transaction. Returns its result, or the reason why it
 * was skipped. */
static enum err apply_block(struct ledger *l, struct hash *root,
			    const struct ledger_sink *sink, const struct tx *tx)
{
	const struct ledger_block block = {
		.height = ledger_last_block(l)->height + 1,
		.time_ms = club->time_ms,
	};
	struct ledger_update update;
	enum err code = ERR_OK, skipped;

	ledger_block_begin(l, &block);
	skipped = ledger_apply_tx(l, &code, tx, (struct tx_place){0}, NULL);
	ledger_block_end(l, &update, sink);
	ledger_root(l, root);
	return skipped ? skipped : code;
}

/* Admission and both ledgers must give the same result. */
static enum err send_sized(uint32_t who, struct payload payload, size_t size)
{
	const struct ledger_sink nowhere = {.put = discard};
	const struct tx tx = sized(who, payload, size);
	const enum err err =
		ledger_admit(club->l, NULL, &tx, club->time_ms, NULL);
	struct ledger *loaded = reload(club);
	struct hash root, other;

	assert_int_equal(apply_block(club->l, &root, &club->sink, &tx), err);
	assert_int_equal(apply_block(loaded, &other, &nowhere, &tx), err);
	assert_true(hash_equal(&root, &other));
	ledger_free(&loaded);
	return err;
}

#define assert_sends(who, payload, size, err)                                  \
	assert_int_equal(send_sized(who, payload, size), err)

static uint32_t used(uint32_t who)
{
	return ledger_bytes_used(club->l, index_of(who), 0);
}

static void exhaust(uint32_t who)
{
	assert_sends(who, name_is(""), BUDGET - used(who), ERR_OK);
}

static struct record *nonce_record(uint32_t who)
{
	uint8_t key[LEDGER_KEY_BYTES];
	const size_t size = ledger_key_nonces(key, index_of(who));
	struct record *r = club->disk.records;

	while (r->key_size != size || memcmp(r->key, key, size) != 0)
		r++;
	return r;
}

static struct payload reasoned(uint32_t number)
{
	static struct ballot kept;

	kept = (struct ballot){.proposal = number,
			       .choice = CHOICE_FOR,
			       .reason = words("Because")};
	return vote(&kept);
}

static void version_8_has_no_budget_and_stores_no_usage(void **state)
{
	(void)state;
	start(PROTOCOL_BYTE_BUDGET - 1);
	for (int i = 0; i < 8; i++)
		assert_sends(SPENDER, name_is(""), LIMIT_TX_BYTES, ERR_OK);
	assert_sends(SPENDER, ballot(1, CHOICE_FOR), SMALL,
		     ERR_UNKNOWN_PROPOSAL);
	assert_int_equal(nonce_record(SPENDER)->value_size, NONCE_RECORD);
}

static void the_budget_is_exact_and_renewed_in_each_epoch(void **state)
{
	struct tx tx;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_sends(SPENDER, submit(), BUDGET - SMALL, ERR_OK);
	assert_sends(SPENDER, name_is("a"), SMALL, ERR_OK);
	assert_sends(SPENDER, name_is("b"), 1, ERR_BYTE_BUDGET);
	assert_int_equal(used(SPENDER), BUDGET + 1);
	assert_sends(0, name_is("b"), BUDGET, ERR_OK);
	/* An idle network has not begun the next epoch, but admits for it. */
	tx = sized(SPENDER, name_is("c"), BUDGET);
	assert_int_equal(
		ledger_admit(club->l, NULL, &tx, START_MS + MS_DAY - 1, NULL),
		ERR_BYTE_BUDGET);
	club->time_ms = START_MS + MS_DAY;
	assert_sends(SPENDER, name_is("c"), SMALL, ERR_OK);
	assert_int_equal(used(SPENDER), SMALL);
	/* A record loses the usage of an earlier epoch when it is rewritten. */
	assert_int_equal(nonce_record(0)->value_size, USAGE_RECORD);
	assert_sends(0, resign(), SMALL, ERR_OK);
	assert_int_equal(nonce_record(0)->value_size, NONCE_RECORD);
}

static void the_charge_saturates(void **state)
{
	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	for (int i = 0; i < 2; i++)
		assert_sends(SPENDER, submit(), UINT32_MAX / 2 + 1,
			     ERR_BYTE_BUDGET);
	assert_int_equal(used(SPENDER), UINT32_MAX);
	assert_sends(SPENDER, submit(), SMALL, ERR_BYTE_BUDGET);
}

static void only_a_changed_ballot_with_a_reason_is_charged(void **state)
{
	uint32_t number;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	number = open_vote(0, submit());
	exhaust(SPENDER);
	assert_sends(SPENDER, reasoned(number), 2 * BUDGET_EXEMPT_BYTES,
		     ERR_OK);
	assert_sends(SPENDER, ballot(number, CHOICE_AGAINST), SMALL, ERR_OK);
	assert_int_equal(used(SPENDER), BUDGET);
	assert_sends(SPENDER, reasoned(number), SMALL, ERR_BYTE_BUDGET);
}

static void a_refused_transaction_of_an_exempt_kind_is_charged(void **state)
{
	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_sends(SPENDER, ballot(1, CHOICE_FOR), SMALL,
		     ERR_UNKNOWN_PROPOSAL);
	assert_int_equal(used(SPENDER), SMALL);
}

/* A running node keeps the ballots of an ended vote in memory until they are
 * stored, and a restarted node does not have them. */
static void ballots_of_an_ended_vote_do_not_affect_a_result(void **state)
{
	uint32_t number;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	ledger_hold_ballots(club->l);
	number = open_vote(0, submit());
	assert_does(SPENDER, ballot(number, CHOICE_FOR));
	exhaust(SPENDER);
	see_out(number);
	assert_sends(SPENDER, reasoned(number), SMALL, ERR_NOT_VOTING);
}

static void a_member_without_budget_can_object_and_appeal(void **state)
{
	const struct payload undelegate = {.kind = PAYLOAD_UNDELEGATE};
	uint32_t act;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_does(SPENDER, delegate_to(0));
	exhaust(SPENDER);
	assert_sends(SPENDER, undelegate, SMALL, ERR_OK);
	assert_sends(SPENDER, object(enact(replace(SPENDER, 50))), SMALL,
		     ERR_OK);
	act = enact(exclude(SPENDER));
	assert_sends(SPENDER, appeal(act), BUDGET_EXEMPT_BYTES + 1,
		     ERR_BYTE_BUDGET);
	assert_sends(SPENDER, appeal(act), BUDGET_EXEMPT_BYTES, ERR_OK);
	assert_sends(SPENDER, replace(SPENDER, 51), SMALL, ERR_OK);
}

/* The nonces belong to the current key, so a former key must not be able to use
 * them up with transactions that the budget refuses. */
static void a_former_key_over_the_budget_uses_no_nonce(void **state)
{
	uint64_t nonce;
	uint32_t act;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	exhaust(SPENDER);
	act = enact(replace(SPENDER, 50));
	club_wait(DELAY_MS);
	nonce = ledger_nonces(club->l, index_of(SPENDER)).base;
	assert_sends(SPENDER, appeal(act), BUDGET_EXEMPT_BYTES + 1,
		     ERR_KEY_REPLACED);
	assert_int_equal(ledger_nonces(club->l, index_of(SPENDER)).base, nonce);
	assert_sends(SPENDER, appeal(act), SMALL, ERR_OK);
}

static void only_validators_are_exempt_in_their_duties(void **state)
{
	const struct tx tx = {.payload = {.kind = PAYLOAD_DECLARE}};

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_false(ledger_is_charged(club->l, index_of(VALIDATOR), &tx));
	assert_true(ledger_is_charged(club->l, index_of(SPENDER), &tx));
}

static void a_record_with_a_usage_of_zero_is_refused(void **state)
{
	struct record *window, *r;
	struct ledger *l;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_sends(SPENDER, name_is(""), 1, ERR_OK);
	club_wait(1); /* A reload sorts the records. */
	window = nonce_record(SPENDER);
	window->value[USAGE_RECORD - 1] = 0;
	l = ledger_open(&club->hash, &club->genesis);
	for (r = club->disk.records; r <= window; r++)
		assert_int_equal(ledger_load(l, key_of(r), value_of(r), NULL),
				 r == window ? ERR_DATA_DAMAGED : ERR_OK);
	ledger_free(&l);
}

static void a_withdrawal_pays_for_its_chain_batch(void **state)
{
	const struct payload withdraw = {.kind = PAYLOAD_WITHDRAW};
	const uint32_t charge = SMALL + BUDGET_WITHDRAWAL_BYTES;

	(void)state;
	start(PROTOCOL_BYTE_BUDGET);
	assert_sends(SPENDER, withdraw, SMALL, ERR_MALFORMED);
	assert_int_equal(used(SPENDER), charge);
	assert_sends(SPENDER, name_is(""), BUDGET - 2 * charge + 1, ERR_OK);
	assert_sends(SPENDER, withdraw, SMALL, ERR_BYTE_BUDGET);
}

#define TEST(name) cmocka_unit_test_teardown(name, club_close)

TEST_SUITE(test_budget)
{
	const struct CMUnitTest tests[] = {
		TEST(version_8_has_no_budget_and_stores_no_usage),
		TEST(the_budget_is_exact_and_renewed_in_each_epoch),
		TEST(the_charge_saturates),
		TEST(a_withdrawal_pays_for_its_chain_batch),
		TEST(only_a_changed_ballot_with_a_reason_is_charged),
		TEST(a_refused_transaction_of_an_exempt_kind_is_charged),
		TEST(ballots_of_an_ended_vote_do_not_affect_a_result),
		TEST(a_member_without_budget_can_object_and_appeal),
		TEST(a_former_key_over_the_budget_uses_no_nonce),
		TEST(only_validators_are_exempt_in_their_duties),
		TEST(a_record_with_a_usage_of_zero_is_refused),
	};

	return cmocka_run_group_tests_name("byte budget", tests, NULL, NULL);
}
