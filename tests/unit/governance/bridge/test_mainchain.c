/* Signatures, reports, batches: SPEC main-chain 4 and 5. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static const uint64_t FOUR[] = {1, 1, 1, 1};

/* ---- What proposals may do there ---- */

static void a_proposal_acts_on_one_open_chain_or_here(void **state)
{
	const struct action mixed[] = {
		call_on(CHAIN_MAIN),
		{.kind = ACTION_TEXT, .text = {text_of("Do it")}},
		{.kind = ACTION_REPUTATION,
		 .reputation = {.kind = CONTRIBUTION_RESEARCH, .points = 1}},
	};
	const struct action two[] = {pay_on(CHAIN_MAIN, 1),
				     pay_on(CHAIN_OTHER, 1)};
	struct action drain = call_on(CHAIN_MAIN);
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 4, FOUR);
	chain_link_all(&c);
	assert_int_equal(chain_propose(&c, TYPE_TREASURY, two, 1, NULL),
			 ERR_NO_MAIN_CHAIN);
	chain_open_now(&c, CHAIN_MAIN);
	assert_int_equal(chain_propose(&c, TYPE_CROSSCHAIN, two + 1, 1, NULL),
			 ERR_NO_MAIN_CHAIN);
	chain_open_now(&c, CHAIN_OTHER);
	assert_int_equal(chain_propose(&c, TYPE_TREASURY, two, 2, NULL),
			 ERR_MIXED_ACTIONS);
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, mixed, 3, NULL),
			 ERR_MIXED_ACTIONS);
	assert_int_equal(chain_propose(&c, TYPE_TREASURY, two + 1, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(chain_propose(&c, TYPE_CROSSCHAIN, two, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	/* What it holds is the stake of accounts. */
	drain.call.target = test_contracts(0x10).vault;
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &drain, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	/* Nor by a batch within the batch: contracts/artefacts.json has the
	 * selector of the gateway's `run`. */
	drain.call.target = test_contracts(0x10).gateway;
	drain.call.data = text_of("\x44\x7e\xac\x65 and a batch");
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &drain, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	drain.call.data = text_of("\x44\x7e\xac\x66 and a batch");
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, &drain, 1, NULL),
			 ERR_OK);
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, mixed, 2, NULL),
			 ERR_OK);
	assert_int_equal(chain_propose(&c, TYPE_CROSSCHAIN, two + 1, 1, NULL),
			 ERR_OK);
	chain_fini(&c);
}

/* SPEC main-chain 5. Contracts are those of test_contracts(0x10): gateway,
 * treasury, vault, parameters, token. */
static const struct {
	uint8_t target;
	const char *data;
	enum err ordinary, constitutional;
} POWERS[] = {
	/* upgradeToAndCall(address,bytes) */
	{0x10, "\x4f\x1e\xf2\x86", ERR_ACTION_NOT_ALLOWED, ERR_OK},
	{0x13, "\x4f\x1e\xf2\x86", ERR_ACTION_NOT_ALLOWED, ERR_OK},
	{0x10, "what a later gateway may do", ERR_ACTION_NOT_ALLOWED, ERR_OK},
	{0x11, "what pays", ERR_ACTION_NOT_ALLOWED, ERR_OK},
	{0x13, "", ERR_ACTION_NOT_ALLOWED, ERR_OK},
	{0x12, "release", ERR_ACTION_NOT_ALLOWED, ERR_ACTION_NOT_ALLOWED},
	/* set(bytes32,uint256), pause(), unpause() */
	{0x13, "\x27\x3f\x49\x40", ERR_OK, ERR_OK},
	{0x13, "\x84\x56\xcb\x59", ERR_OK, ERR_OK},
	{0x13, "\x3f\x4b\xa8\x3a", ERR_OK, ERR_OK},
	{0x10 + 4, "approve", ERR_OK, ERR_OK},
	{0x99, "\x4f\x1e\xf2\x86", ERR_OK, ERR_OK},
};

static void only_constitutional_ones_do_what_the_gateway_may(void **state)
{
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	chain_open_now(&c, CHAIN_OTHER);
	governance_set_protocol(c.n.g, PROTOCOL_OWN_CONTRACTS);
	for (size_t i = 0; i < sizeof(POWERS) / sizeof(POWERS[0]); i++) {
		for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++) {
			struct action a =
				call_on(type == TYPE_CROSSCHAIN ? CHAIN_OTHER
								: CHAIN_MAIN);
			const struct action_list list = {&a, 1};
			const struct execution x = {
				.type = type,
				.proposer = ALICE,
				.height = c.n.height,
				.time_ms = c.n.time_ms,
			};

			a.call.target = test_address(POWERS[i].target);
			a.call.data = text_of(POWERS[i].data);
			if (!action_is_allowed(type, &a, 2))
				continue;
			assert_int_equal(
				execute_preview(c.n.g, &x, &list, NULL, NULL),
				type == TYPE_CONSTITUTIONAL
					? POWERS[i].constitutional
					: POWERS[i].ordinary);
			a.call.chain = CHAIN_OTHER; /* has contracts, too */
			if (type == TYPE_CONSTITUTIONAL)
				assert_int_equal(execute_preview(c.n.g, &x,
								 &list, NULL,
								 NULL),
						 POWERS[i].constitutional);
		}
	}
	chain_fini(&c);
}

/* Until the network has the version nodes agree on the old rule; but whoever
 * knows better does not sign. */
static void what_takes_power_is_not_signed_by_any_version(void **state)
{
	struct action take = call_on(CHAIN_MAIN);
	const struct action pay = pay_on(CHAIN_MAIN, 1);
	const struct chain_batch *b;
	struct test_chain c;
	uint32_t number;

	(void)state;
	chain_init_open(&c, NULL);
	take.call.target = test_contracts(0x10).gateway;
	assert_int_equal(chain_propose(&c, TYPE_CONSTITUTIONAL, &take, 1, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	number = chain_decide(&c, TYPE_TECHNICAL, &take, 1);
	b = governance_batch_of(c.n.g, number);
	assert_non_null(b);
	assert_int_equal(governance_batch_check(c.n.g, b, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	number = chain_decide(&c, TYPE_TREASURY, &pay, 1);
	assert_int_equal(
		governance_batch_check(
			c.n.g, governance_batch_of(c.n.g, number), NULL),
		ERR_OK);
	chain_fini(&c);
}

/* Decided on before the version, and due under it. */
static void fails_under(uint32_t version, uint32_t type,
			const struct action *actions, uint32_t count,
			enum err failure)
{
	struct test_chain c;
	uint32_t number = 0;

	chain_init_open(&c, NULL);
	governance_set_protocol(c.n.g, version - 1);
	assert_int_equal(chain_propose(&c, type, actions, count, &number),
			 ERR_OK);
	gov_finish(&c.n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		assert_int_equal(gov_vote(&c.n, i, number, CHOICE_FOR), ERR_OK);
	governance_set_protocol(c.n.g, version);
	gov_finish(&c.n, number);
	gov_finish(&c.n, number);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTION_FAILED);
	assert_int_equal(gov_see(&c.n, number)->failure, failure);
	assert_null(governance_batch_of(c.n.g, number));
	chain_fini(&c);
}

/* Fifteen payments, and a call with that much gas. */
static void pay_and_call(struct action out[LIMIT_ACTIONS], uint64_t gas)
{
	for (uint32_t i = 0; i + 1 < LIMIT_ACTIONS; i++)
		out[i] = pay_on(CHAIN_MAIN, 1);
	out[LIMIT_ACTIONS - 1] = call_on(CHAIN_MAIN);
	out[LIMIT_ACTIONS - 1].call.gas = gas;
}

static void what_was_decided_before_the_version_fails_under_it(void **state)
{
	struct action take = call_on(CHAIN_MAIN);
	struct action many[LIMIT_ACTIONS];

	(void)state;
	take.call.target = test_contracts(0x10).gateway;
	fails_under(PROTOCOL_OWN_CONTRACTS, TYPE_TECHNICAL, &take, 1,
		    ERR_ACTION_NOT_ALLOWED);
	pay_and_call(many, 4000000);
	fails_under(PROTOCOL_PAYMENT_GAS, TYPE_TREASURY, many, LIMIT_ACTIONS,
		    ERR_TOO_LARGE);
}

/* What no transaction of a chain has room for would hold up all behind it until
 * its deadline. */
static void a_batch_fits_into_a_transaction(void **state)
{
	struct action calls[] = {call_on(CHAIN_MAIN), call_on(CHAIN_MAIN)};
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	calls[0].call.gas = 7000000;
	calls[1].call.gas = 5000001;
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, calls, 2, NULL),
			 ERR_TOO_LARGE);
	calls[1].call.gas = UINT64_MAX;
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, calls, 2, NULL),
			 ERR_TOO_LARGE);
	calls[1].call.gas = 5000000;
	assert_int_equal(chain_propose(&c, TYPE_TECHNICAL, calls, 2, NULL),
			 ERR_OK);
	chain_fini(&c);
}

/* Payments take room there, too: 15 have 9,000,000. */
static void payments_count_from_the_version_that_gives_them_more(void **state)
{
	static const struct {
		uint32_t protocol;
		uint64_t gas;
		enum err expected;
	} cases[] = {
		{PROTOCOL_OWN_CONTRACTS, 12000000, ERR_OK},
		{PROTOCOL_OWN_CONTRACTS, 12000001, ERR_TOO_LARGE},
		{PROTOCOL_PAYMENT_GAS, 3000000, ERR_OK},
		{PROTOCOL_PAYMENT_GAS, 3000001, ERR_TOO_LARGE},
	};
	struct action actions[LIMIT_ACTIONS];
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		governance_set_protocol(c.n.g, cases[i].protocol);
		pay_and_call(actions, cases[i].gas);
		assert_int_equal(chain_propose(&c, TYPE_TREASURY, actions,
					       LIMIT_ACTIONS, NULL),
				 cases[i].expected);
	}
	chain_fini(&c);
}

/* ---- Batches ---- */

static void a_decision_becomes_a_batch_that_two_thirds_certify(void **state)
{
	const struct action actions[] = {
		pay_on(CHAIN_MAIN, 5),
		{.kind = ACTION_TEXT, .text = {text_of("For the work")}},
		call_on(CHAIN_MAIN),
	};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	const struct chain_batch *b;
	struct test_chain c;
	uint8_t *memory;
	uint32_t number;

	(void)state;
	chain_init_open(&c, NULL);
	number = chain_decide(&c, TYPE_TREASURY, actions, 3);
	b = governance_batch_of(c.n.g, number);
	assert_non_null(b);
	assert_ptr_equal(b, governance_batch(c.n.g, CHAIN_MAIN, 0));
	assert_null(governance_batch(c.n.g, CHAIN_MAIN, 1));
	assert_int_equal(b->proposal, number);
	assert_int_equal(b->deadline_s, (c.n.time_ms + 14 * MS_DAY) / 1000);
	assert_false(b->emergency);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
	assert_int_equal(governance_batch_calls(c.n.g, b, calls, &memory), 2);
	assert_int_equal(calls[0].data.size, 4 + 2 * 32);
	/* sendNative(address,uint256) */
	assert_int_equal(calls[0].data.data[4 + 63], 5);
	assert_int_equal(calls[0].target.b[0], 0x11);
	assert_int_equal(calls[0].gas, 100000);
	assert_int_equal(calls[1].data.size, strlen("selector and more"));
	free(memory);
	for (uint32_t i = 0; i < 3; i++) {
		assert_false(b->certified);
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
		assert_true(chain_has_signed(&b->signatures, i));
	}
	assert_true(b->certified);
	assert_int_equal(b->signatures.count, 3);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_CHAIN_SETTLED);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	assert_int_equal(b->settled.block, 100);
	assert_int_equal(b->settled.relayer.b[0], 0x66);
	assert_int_equal(chain_sign(&c, 3, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

static void a_wrong_signature_is_refused_and_another_digest_told(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct action other = call_on(CHAIN_OTHER);
	const struct alert *alert;
	const struct chain_batch *b;
	struct hash digest;
	struct payload p;
	struct test_chain c;
	uint32_t alerts;

	(void)state;
	chain_init_open(&c, NULL);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	digest = b->signatures.digest;
	p = (struct payload){.kind = PAYLOAD_CHAIN_SIGN,
			     .chain_sign = {.chain = CHAIN_MAIN,
					    .kind = CHAIN_BATCH,
					    .digest = digest}};
	evm_sign(&p.chain_sign.signature, c.keys[1], &digest);
	assert_int_equal(gov_apply(&c.n, VALIDATOR, &p, NULL),
			 ERR_BAD_SIGNATURE);
	assert_int_equal(gov_apply(&c.n, ALICE, &p, NULL), ERR_NOT_VALIDATOR);
	p.chain_sign.digest.b[0] ^= 1;
	assert_int_equal(gov_apply(&c.n, VALIDATOR + 1, &p, NULL),
			 ERR_BAD_SIGNATURE);
	assert_int_equal(
		chain_sign_as(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 1, &digest),
		ERR_UNKNOWN_BATCH);
	assert_int_equal(
		chain_sign_as(&c, 0, CHAIN_MAIN, CHAIN_ANCHOR, 1, &digest),
		ERR_UNKNOWN_BATCH);
	assert_int_equal(chain_sign_as(&c, 0, CHAIN_MAIN, 4, 0, &digest),
			 ERR_MALFORMED);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_CANCEL, 0),
			 ERR_WRONG_STATE);
	alerts = governance_alert_count(c.n.g);
	digest.b[0] ^= 1;
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_MAIN, CHAIN_BATCH, 0, &digest),
		ERR_OK);
	assert_int_equal(b->signatures.count, 0);
	alert = governance_alert(c.n.g, alerts + 1);
	assert_non_null(alert);
	assert_string_equal(detector_name(alert->kind),
			    "main-chain-misconduct");
	assert_int_equal(alert->account[0], VALIDATOR + 2);
	assert_int_equal(alert->figure[0], CHAIN_BATCH);
	assert_true(alert->figure[2] != alert->figure[3]);
	assert_int_equal((uint8_t)(alert->figure[2] >> 120), digest.b[0]);
	chain_restart(&c);
	/* Once a thing. */
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_MAIN, CHAIN_BATCH, 0, &digest),
		ERR_CHAIN_SETTLED);
	assert_int_equal(chain_sign(&c, 2, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_MAIN, CHAIN_CANCEL, 0, &digest),
		ERR_OK);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_MAIN, CHAIN_BATCH, 1, &digest),
		ERR_OK);
	/* And a chain. */
	chain_open_now(&c, CHAIN_OTHER);
	chain_decide(&c, TYPE_CROSSCHAIN, &other, 1);
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_OTHER, CHAIN_BATCH, 0, &digest),
		ERR_OK);
	alert = governance_alert(c.n.g, governance_alert_count(c.n.g));
	assert_string_equal(detector_figure_name(alert->kind, 4), "chain");
	assert_int_equal(alert->figure[4], CHAIN_OTHER);
	assert_int_equal(
		chain_sign_as(&c, 2, CHAIN_OTHER, CHAIN_BATCH, 0, &digest),
		ERR_CHAIN_SETTLED);
	chain_fini(&c);
}

static void init_five(struct test_chain *c)
{
	static const uint64_t weights[] = {4, 4, 4, 4, 4};

	chain_init(c, NULL, 5, weights);
	chain_link_all(c);
	chain_open_now(c, CHAIN_MAIN);
}

static void an_emergency_needs_more_than_four_fifths(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct chain_batch *b;
	struct test_chain c;

	(void)state;
	init_five(&c);
	chain_decide(&c, TYPE_EMERGENCY, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_true(b->emergency);
	/* One fifth can refuse, and then holds up the others for a day. */
	assert_int_equal(b->deadline_s, (c.n.time_ms + MS_DAY) / 1000);
	for (uint32_t i = 0; i < 5; i++) {
		assert_false(b->certified);
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
	}
	assert_true(b->certified);
	chain_fini(&c);
}

/* Its deadline comes before that of what was decided earlier. */
static void two_thirds_cancel_an_emergency_after_a_day(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct chain_batch *b;
	struct test_chain c;

	(void)state;
	init_five(&c);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	chain_decide(&c, TYPE_EMERGENCY, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 1);
	gov_block(&c.n, b->deadline_s * 1000 + 15 * 60 * 1000);
	assert_true(b->cancelling);
	assert_false(governance_batch(c.n.g, CHAIN_MAIN, 0)->cancelling);
	for (uint32_t i = 0; i < 4; i++) {
		assert_false(b->cancel_certified);
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_CANCEL, 1),
				 ERR_OK);
	}
	assert_true(b->cancel_certified);
	chain_restart(&c);
	chain_fini(&c);
}

static void exactly_two_thirds_are_not_enough(void **state)
{
	const struct chain_contracts good = test_contracts(0x10);
	const struct payload seen = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	const struct action call = call_on(CHAIN_MAIN);
	struct test_chain c;

	(void)state;
	chain_init(&c, NULL, 3, FOUR);
	chain_link_all(&c);
	assert_int_equal(chain_word(&c, 0, CHAIN_MAIN, &good), ERR_OK);
	assert_int_equal(chain_word(&c, 1, CHAIN_MAIN, &good), ERR_OK);
	assert_null(governance_main_chain(c.n.g));
	assert_int_equal(chain_word(&c, 2, CHAIN_MAIN, &good), ERR_OK);
	assert_non_null(governance_main_chain(c.n.g));
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	for (uint32_t i = 0; i < 2; i++) {
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 0),
				 ERR_OK);
		assert_int_equal(chain_report(&c, i, &seen), ERR_OK);
	}
	assert_false(governance_batch(c.n.g, CHAIN_MAIN, 0)->certified);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 0);
	assert_int_equal(chain_report(&c, 2, &seen), ERR_OK);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 1);
	chain_fini(&c);
}

static void one_liar_does_not_matter_and_two_settle_nothing(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct payload truth = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct payload lie = truth;
	const struct chain_batch *b;
	struct test_chain c;
	uint32_t number;

	(void)state;
	lie.chain_report.outcome = CHAIN_FAILED;
	chain_init_open(&c, NULL);
	assert_int_equal(chain_report(&c, 0, &truth), ERR_UNKNOWN_BATCH);
	number = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(gov_apply(&c.n, ALICE, &truth, NULL),
			 ERR_NOT_VALIDATOR);
	assert_int_equal(chain_report(&c, 0, &lie), ERR_OK);
	assert_int_equal(chain_report(&c, 1, &lie), ERR_OK);
	assert_int_equal(chain_report(&c, 2, &truth), ERR_OK);
	assert_int_equal(chain_report(&c, 3, &truth), ERR_OK);
	assert_int_equal(b->settled.outcome, CHAIN_PENDING);
	assert_int_equal(chain_report(&c, 3, &truth), ERR_CHAIN_SETTLED);
	assert_true(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_BATCH, 0, 3));
	assert_false(
		governance_chain_reported(c.n.g, CHAIN_MAIN, SEEN_BATCH, 1, 3));
	chain_restart(&c);
	/* One of them sees it right at last: the later report counts. */
	assert_int_equal(chain_report(&c, 1, &truth), ERR_OK);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(b->settled.outcome, CHAIN_EXECUTED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXECUTED);
	assert_int_equal(chain_report(&c, 0, &truth), ERR_CHAIN_SETTLED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 1);
	/* The builder's reward, once. */
	assert_int_equal(governance_account(c.n.g, ALICE)->power.reputation,
			 10 * POINT);
	chain_fini(&c);
}

static void a_later_report_takes_back_the_earlier(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct payload truth = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct payload lie = truth;
	const struct chain_batch *b;
	struct test_chain c;

	(void)state;
	lie.chain_report.outcome = CHAIN_FAILED;
	chain_init_open(&c, NULL);
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_int_equal(chain_report(&c, 0, &lie), ERR_OK);
	assert_int_equal(chain_report(&c, 1, &lie), ERR_OK);
	assert_int_equal(chain_report(&c, 1, &truth), ERR_OK);
	assert_int_equal(chain_report(&c, 2, &lie), ERR_OK);
	assert_int_equal(b->settled.outcome, CHAIN_PENDING);
	assert_int_equal(chain_report(&c, 3, &lie), ERR_OK);
	assert_int_equal(b->settled.outcome, CHAIN_FAILED);
	chain_fini(&c);
}

static void a_report_has_the_fields_of_its_kind(void **state)
{
	struct payload p = chain_seen(CHAIN_MAIN, SEEN_BATCH, 0);
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	p.chain_report.outcome = CHAIN_SKIPPED;
	assert_int_equal(chain_report(&c, 0, &p), ERR_MALFORMED);
	p = chain_seen(CHAIN_MAIN, SEEN_ANCHOR, 0);
	assert_int_equal(chain_report(&c, 0, &p), ERR_UNKNOWN_BATCH);
	p.chain_report.amount = 5;
	assert_int_equal(chain_report(&c, 0, &p), ERR_MALFORMED);
	p = chain_seen(CHAIN_OTHER, SEEN_DEPOSIT, 0);
	assert_int_equal(chain_report(&c, 0, &p), ERR_UNKNOWN_BATCH);
	chain_fini(&c);
}

static void what_failed_there_failed_here_with_its_reason(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct proposal *p;
	const struct chain_batch *b;
	struct test_chain c;
	uint32_t number;

	(void)state;
	chain_init_open(&c, NULL);
	number = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_FAILED);
	p = gov_see(&c.n, number);
	assert_int_equal(p->state, STATE_EXECUTION_FAILED);
	assert_int_equal(p->reason, REASON_EXECUTION);
	assert_int_equal(p->failure, ERR_CHAIN_REVERTED);
	chain_restart(&c);
	b = governance_batch_of(c.n.g, number);
	assert_int_equal(b->settled.reason_size, 2);
	assert_memory_equal(b->settled.reason, "no", 2);
	assert_int_equal(governance_account(c.n.g, ALICE)->power.reputation, 0);
	chain_fini(&c);
}

static void the_deposit_comes_back_whatever_came_of_it(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct governance_params params;
	struct test_chain c;

	(void)state;
	gov_params(&params);
	params.value[PARAM_PROPOSAL_DEPOSIT] = 10 * TOKEN;
	chain_init_open(&c, &params);
	for (uint32_t i = 0; i < 3; i++) {
		chain_decide(&c, TYPE_TECHNICAL, &call, 1);
		assert_int_equal(governance_account(c.n.g, ALICE)->locked,
				 10 * TOKEN);
		chain_settle(&c, CHAIN_MAIN, i, CHAIN_EXECUTED + i);
		assert_int_equal(governance_account(c.n.g, ALICE)->locked, 0);
	}
	chain_fini(&c);
}

static void what_nobody_carried_out_is_cancelled_and_expires(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct chain_batch *b;
	struct test_chain c;
	uint64_t late_ms;
	uint32_t number;

	(void)state;
	chain_init_open(&c, NULL);
	number = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	late_ms = b->deadline_s * 1000 + 15 * 60 * 1000;
	assert_int_equal(governance_next_deadline_ms(c.n.g), late_ms);
	gov_block(&c.n, late_ms - 1);
	assert_false(b->cancelling);
	gov_block(&c.n, late_ms);
	assert_true(b->cancelling);
	assert_int_equal(governance_next_deadline_ms(c.n.g), 0);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_WRONG_STATE);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_CANCEL, 0),
				 ERR_OK);
	assert_true(b->cancel_certified);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_EXPIRED);
	assert_int_equal(gov_see(&c.n, number)->reason, REASON_NOT_CARRIED_OUT);
	chain_fini(&c);
}

/* Decisions follow each other within a minute. */
static void start_fast(struct test_chain *c)
{
	struct governance_params params;

	governance_params_fast(&params);
	params.value[PARAM_PROPOSAL_DEPOSIT] = 0;
	params.value[PARAM_EXECUTION_WINDOW] = 14 * MS_DAY;
	params.value[PARAM_REPUTATION_KEPT_BP] = BP_ONE;
	chain_init_open(c, &params);
}

/* How much later than the first batch of the chain this one may be executed. */
static uint64_t behind_first(const struct test_chain *c, uint64_t nonce)
{
	return governance_batch(c->n.g, CHAIN_MAIN, nonce)->deadline_s -
	       governance_batch(c->n.g, CHAIN_MAIN, 0)->deadline_s;
}

/* One that is stuck until its deadline is cancelled a quarter of an hour later:
 * those behind it must still have time then, each its own. */
static void what_is_stuck_takes_nothing_with_it(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct test_chain c;
	uint64_t last_s;

	(void)state;
	start_fast(&c);
	for (uint32_t i = 0; i < 3; i++)
		chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(behind_first(&c, 1), 3600);
	assert_int_equal(behind_first(&c, 2), 7200);
	/* An emergency that waits for others is too late anyhow. */
	chain_decide(&c, TYPE_EMERGENCY, &call, 1);
	assert_int_equal(governance_batch(c.n.g, CHAIN_MAIN, 3)->deadline_s,
			 (c.n.time_ms + MS_DAY) / 1000);
	last_s = governance_batch(c.n.g, CHAIN_MAIN, 2)->deadline_s;
	chain_restart(&c);
	gov_block(&c.n, (last_s - 7200 + 900) * 1000);
	assert_true(governance_batch(c.n.g, CHAIN_MAIN, 0)->cancelling);
	assert_false(governance_batch(c.n.g, CHAIN_MAIN, 1)->cancelling);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	/* What is long behind the others needs no more than its own time. */
	chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(governance_batch(c.n.g, CHAIN_MAIN, 4)->deadline_s,
			 (c.n.time_ms + 14 * MS_DAY) / 1000);
	chain_fini(&c);
}

/* Many that are made together do not put off deadlines for ever. */
static void a_deadline_moves_by_a_day_at_most(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	struct test_chain c;

	(void)state;
	start_fast(&c);
	for (uint32_t i = 0; i < 30; i++) {
		const struct chain_batch *b;

		chain_decide(&c, TYPE_TECHNICAL, &call, 1);
		b = governance_batch(c.n.g, CHAIN_MAIN, i);
		assert_in_range(b->deadline_s,
				(c.n.time_ms + 14 * MS_DAY) / 1000,
				(c.n.time_ms + 15 * MS_DAY) / 1000);
	}
	chain_fini(&c);
}

/* ---- Vetoes ---- */

static void make_council(struct test_chain *c)
{
	struct council council = {
		.count = 1, .threshold = 1, .threshold_delayed = 1};

	test_key(&council.members[0], BOB);
	assert_int_equal(governance_set_council(c->n.g, &council, NULL),
			 ERR_OK);
}

/* The command `council act` relies on this, and checks no payments. */
static void a_council_act_cannot_call_a_chain(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct payload p = {.kind = PAYLOAD_COUNCIL_ACT,
				  .council_act = {.title = text_of("Pause"),
						  .actions = {&call, 1},
						  .revert = {&call, 1}}};
	struct test_chain c;

	(void)state;
	chain_init_open(&c, NULL);
	make_council(&c);
	assert_int_equal(gov_apply(&c.n, BOB, &p, NULL),
			 ERR_ACTION_NOT_ALLOWED);
	assert_non_null(strstr(c.n.text.text, "cannot act on an EVM chain"));
	chain_fini(&c);
}

static enum err veto(struct test_chain *c, uint32_t number)
{
	const struct payload p = {.kind = PAYLOAD_VETO,
				  .veto = {number, text_of("It harms")}};

	return gov_apply(&c->n, BOB, &p, NULL);
}

static uint32_t override(struct test_chain *c, uint32_t number)
{
	const struct action a = {.kind = ACTION_OVERRIDE, .override = {number}};

	return chain_decide(c, TYPE_CONSTITUTIONAL, &a, 1);
}

static void a_veto_is_in_time_until_the_batch_is_certified(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct chain_batch *b;
	struct test_chain c;
	uint32_t first, second;

	(void)state;
	chain_init_open(&c, NULL);
	make_council(&c);
	first = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	second = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
	assert_int_equal(chain_sign(&c, 0, CHAIN_MAIN, CHAIN_BATCH, 0), ERR_OK);
	for (uint32_t i = 0; i < 3; i++)
		assert_int_equal(chain_sign(&c, i, CHAIN_MAIN, CHAIN_BATCH, 1),
				 ERR_OK);
	assert_int_equal(veto(&c, second), ERR_WRONG_STATE);
	assert_non_null(strstr(c.n.text.text, "too late"));
	assert_int_equal(veto(&c, first), ERR_OK);
	assert_int_equal(gov_see(&c.n, first)->state, STATE_CANCELLED);
	b = governance_batch(c.n.g, CHAIN_MAIN, 0);
	assert_true(b->cancelling);
	chain_restart(&c);
	assert_int_equal(chain_sign(&c, 1, CHAIN_MAIN, CHAIN_BATCH, 0),
			 ERR_WRONG_STATE);
	chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 0);
	chain_settle(&c, CHAIN_MAIN, 0, CHAIN_CANCELLED);
	assert_int_equal(governance_main_chain(c.n.g)->settled, 2);
	assert_int_equal(gov_see(&c.n, first)->state, STATE_CANCELLED);
	assert_int_equal(gov_see(&c.n, second)->state, STATE_EXECUTED);
	chain_fini(&c);
}

/* What comes back after a veto waits until its first batch is settled, and
 * happens once whatever came of that. */
static void what_an_override_brings_back_happens_once(void **state)
{
	const struct action call = call_on(CHAIN_MAIN);
	static const enum chain_outcome outcomes[] = {CHAIN_CANCELLED,
						      CHAIN_EXECUTED};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		struct test_chain c;
		uint32_t number;

		chain_init_open(&c, NULL);
		make_council(&c);
		number = chain_decide(&c, TYPE_TECHNICAL, &call, 1);
		assert_int_equal(veto(&c, number), ERR_OK);
		override(&c, number);
		assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
		gov_finish(&c.n, number);
		assert_int_equal(governance_main_chain(c.n.g)->next_nonce, 1);
		chain_restart(&c);
		chain_settle(&c, CHAIN_MAIN, 0, outcomes[i]);
		assert_int_equal(gov_see(&c.n, number)->state, STATE_QUEUED);
		gov_finish(&c.n, number);
		if (outcomes[i] == CHAIN_EXECUTED) {
			assert_int_equal(gov_see(&c.n, number)->state,
					 STATE_EXECUTED);
			assert_int_equal(
				governance_main_chain(c.n.g)->next_nonce, 1);
			assert_int_equal(governance_account(c.n.g, ALICE)
						 ->power.reputation,
					 10 * POINT);
		} else {
			assert_int_equal(
				governance_batch_of(c.n.g, number)->nonce, 1);
			chain_restart(&c);
			chain_settle(&c, CHAIN_MAIN, 1, CHAIN_EXECUTED);
			assert_int_equal(gov_see(&c.n, number)->state,
					 STATE_EXECUTED);
		}
		chain_fini(&c);
	}
}

/* Also of a decision that does nothing: the tree must not go on saying that it
 * was vetoed. */
static void an_override_is_an_outcome(void **state)
{
	uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX];
	struct hash proof[OUTCOME_PROOF_MAX];
	struct test_chain c;
	uint32_t size, number;

	(void)state;
	chain_init_open(&c, NULL);
	make_council(&c);
	assert_int_equal(chain_propose(&c, TYPE_STANDARD, NULL, 0, &number),
			 ERR_OK);
	gov_finish(&c.n, number);
	for (uint32_t i = ALICE; i <= DAVE; i++)
		assert_int_equal(gov_vote(&c.n, i, number, CHOICE_FOR), ERR_OK);
	assert_int_equal(veto(&c, number), ERR_OK);
	gov_finish(&c.n, number);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_CANCELLED);
	override(&c, number);
	assert_int_equal(gov_see(&c.n, number)->state, STATE_PASSED);
	assert_true(governance_outcome_prove(c.n.g, number, 0, payload, proof,
					     &size));
	assert_int_equal(payload[3 * EVM_WORD_BYTES - 1], STATE_PASSED);
	chain_fini(&c);
}

/* Everything that the other tests do one by one, in one life. */
static void live(struct test_chain *c, bool restarts)
{
	const struct action call = call_on(CHAIN_MAIN);
	const struct action pay = pay_on(CHAIN_OTHER, 3);

	chain_init(c, NULL, 4, FOUR);
	c->blocks = true;
	c->restarts = restarts;
	chain_link_all(c);
	chain_open_now(c, CHAIN_MAIN);
	chain_open_now(c, CHAIN_OTHER);
	chain_decide(c, TYPE_TECHNICAL, &call, 1);
	chain_decide(c, TYPE_CROSSCHAIN, &pay, 1);
	chain_decide(c, TYPE_TECHNICAL, &call, 1);
	for (uint32_t i = 0; i < 4; i++)
		assert_int_equal(chain_sign(c, i, CHAIN_MAIN, CHAIN_BATCH, 1),
				 ERR_OK);
	chain_deposit_of(c, BOB, 50 * TOKEN);
	chain_settle(c, CHAIN_OTHER, 0, CHAIN_EXECUTED);
	chain_settle(c, CHAIN_MAIN, 0, CHAIN_FAILED);
	gov_sleep(&c->n, 20 * MS_DAY);
	assert_int_equal(chain_sign(c, 1, CHAIN_MAIN, CHAIN_CANCEL, 1), ERR_OK);
	chain_settle(c, CHAIN_MAIN, 1, CHAIN_CANCELLED);
	map_flush(&c->disk, c->n.g);
}

static void a_restart_in_the_middle_is_none(void **state)
{
	struct test_chain a, b;

	(void)state;
	live(&a, false);
	live(&b, true);
	map_assert_equal(&a.disk, &b.disk);
	chain_fini(&a);
	chain_fini(&b);
}

TEST_SUITE(test_mainchain)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_proposal_acts_on_one_open_chain_or_here),
		cmocka_unit_test(
			only_constitutional_ones_do_what_the_gateway_may),
		cmocka_unit_test(what_takes_power_is_not_signed_by_any_version),
		cmocka_unit_test(
			what_was_decided_before_the_version_fails_under_it),
		cmocka_unit_test(a_batch_fits_into_a_transaction),
		cmocka_unit_test(
			payments_count_from_the_version_that_gives_them_more),
		cmocka_unit_test(
			a_decision_becomes_a_batch_that_two_thirds_certify),
		cmocka_unit_test(
			a_wrong_signature_is_refused_and_another_digest_told),
		cmocka_unit_test(an_emergency_needs_more_than_four_fifths),
		cmocka_unit_test(two_thirds_cancel_an_emergency_after_a_day),
		cmocka_unit_test(exactly_two_thirds_are_not_enough),
		cmocka_unit_test(
			one_liar_does_not_matter_and_two_settle_nothing),
		cmocka_unit_test(a_later_report_takes_back_the_earlier),
		cmocka_unit_test(a_report_has_the_fields_of_its_kind),
		cmocka_unit_test(what_failed_there_failed_here_with_its_reason),
		cmocka_unit_test(the_deposit_comes_back_whatever_came_of_it),
		cmocka_unit_test(
			what_nobody_carried_out_is_cancelled_and_expires),
		cmocka_unit_test(what_is_stuck_takes_nothing_with_it),
		cmocka_unit_test(a_deadline_moves_by_a_day_at_most),
		cmocka_unit_test(a_council_act_cannot_call_a_chain),
		cmocka_unit_test(
			a_veto_is_in_time_until_the_batch_is_certified),
		cmocka_unit_test(what_an_override_brings_back_happens_once),
		cmocka_unit_test(an_override_is_an_outcome),
		cmocka_unit_test(a_restart_in_the_middle_is_none),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("chains and batches", tests, NULL,
					   NULL);
}
