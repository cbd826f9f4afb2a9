/* Tests of treasury calls, function signatures and long payment lists. SPEC
 * main-chain 5. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/detectors/detect_payload.h"
#include "governance/elections/definition.h"
#include "governance/proposals/contents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define OK(call) assert_int_equal(call, ERR_OK)
#define SAFE	 0x5a

static const struct chain_state *main_chain(const struct test_chain *c)
{
	return governance_main_chain(c->n.g);
}

static enum err report(struct test_chain *c, uint32_t seat, uint64_t epoch,
		       uint8_t safe)
{
	const struct payload p = {
		PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = CHAIN_MAIN,
				 .kind = SEEN_TREASURY,
				 .number = epoch,
				 .address = test_address(safe)}};

	assert_int_equal(payload_since(&p), PROTOCOL_TREASURY_CALLS);
	return chain_report(c, seat, &p);
}

static void start(struct test_chain *c, uint32_t reports)
{
	chain_init_open(c, NULL);
	chain_upgrade(c);
	for (uint32_t seat = 0; seat < reports; seat++)
		OK(report(c, seat, 1, SAFE));
}

static struct action treasury_call(void)
{
	return (struct action){ACTION_TREASURY_CALL,
			       .call = {.chain = CHAIN_MAIN,
					.target = test_address(0x77),
					.value.b[U256_BYTES - 1] = 3,
					.data = text_of("\xd0\xe3\x0d\xb0"),
					.gas = 300000,
					.signature = text_of("deposit()")}};
}

static enum err check(const struct test_chain *c, enum proposal_type type,
		      const struct action *list, uint32_t count)
{
	const struct governance_context ctx = {.account = ALICE,
					       .height = c->n.height};

	return contents_check(c->n.g, &ctx, &(struct action_list){list, count},
			      type, NULL);
}

static void calls_need_a_quorum_of_equal_reports(void **state)
{
	const struct action a = treasury_call();
	struct test_chain c;

	(void)state;
	start(&c, 2);
	OK(report(&c, 2, 1, 0));
	assert_int_equal(check(&c, TYPE_TREASURY, &a, 1), ERR_CHAIN_CONTRACTS);
	OK(report(&c, 3, 1, SAFE));
	OK(check(&c, TYPE_TREASURY, &a, 1));
	assert_int_equal(report(&c, 2, 1, SAFE), ERR_CHAIN_SETTLED);

	OK(chain_execute(&c, (struct action){ACTION_CLOSE_CHAIN,
					     .close_chain.chain = CHAIN_MAIN}));
	chain_next_block(&c, false, 10);
	assert_true(main_chain(&c)->closed);
	for (uint32_t seat = 0; seat < 3; seat++)
		OK(chain_word(&c, seat, CHAIN_MAIN,
			      &main_chain(&c)->contracts));
	assert_int_equal(check(&c, TYPE_TREASURY, &a, 1), ERR_CHAIN_CONTRACTS);
	assert_int_equal(report(&c, 0, 1, SAFE), ERR_CHAIN_SETTLED);
	OK(report(&c, 0, 2, SAFE));
	chain_fini(&c);
}

static void own_contracts_need_a_constitutional_proposal(void **state)
{
	struct action list[] = {treasury_call(), pay_on(CHAIN_MAIN, 1)};
	struct test_chain c;

	(void)state;
	start(&c, 3);

	const struct chain_contracts ours = main_chain(&c)->contracts;
	const struct evm_address reserved[] = {test_address(SAFE), ours.gateway,
					       ours.treasury, ours.vault,
					       ours.parameters};

	list->call.value = (struct u256){0};
	assert_int_equal(check(&c, TYPE_TECHNICAL, list, 1),
			 ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(check(&c, TYPE_EMERGENCY, list, 1),
			 ERR_ACTION_NOT_ALLOWED);
	for (size_t i = 0; i < sizeof(reserved) / sizeof(*reserved); i++) {
		list->call.target = reserved[i];
		assert_int_equal(check(&c, TYPE_TREASURY, list, 2),
				 ERR_ACTION_NOT_ALLOWED);
		OK(check(&c, TYPE_CONSTITUTIONAL, list, 2));
	}
	chain_fini(&c);
}

static void a_call_cannot_pay_an_unusable_recipient(void **state)
{
	uint8_t transfer[68] = {0xa9, 0x05, 0x9c, 0xbb, 0xff, [67] = 1};
	struct action a = treasury_call();
	struct test_chain c;

	(void)state;
	start(&c, 3);
	a.call.data = (struct bytes){transfer, sizeof(transfer)};
	assert_int_equal(check(&c, TYPE_TREASURY, &a, 1),
			 ERR_UNUSABLE_RECIPIENT);
	transfer[35] = 9;
	OK(check(&c, TYPE_TREASURY, &a, 1));
	a.call.target = (struct evm_address){0};
	assert_int_equal(check(&c, TYPE_CONSTITUTIONAL, &a, 1), ERR_MALFORMED);
	chain_fini(&c);
}

static void assert_batch(enum proposal_type type, const char *function)
{
	struct chain_call calls[ACTIONS_MAX];
	struct action list[ACTIONS_MAX] = {treasury_call()};
	struct test_chain c;
	struct reader r;
	uint8_t *memory = NULL;

	start(&c, 3);
	for (uint8_t i = 1; i < ACTIONS_MAX; i++)
		list[i] = pay_on(CHAIN_MAIN, i);
	list->call.gas = 12000000 - 63 * 150000 + 1;
	assert_int_equal(check(&c, type, list, ACTIONS_MAX), ERR_TOO_LARGE);
	list->call.gas--;
	chain_decide(&c, type, list, ACTIONS_MAX);
	chain_restart(&c);
	assert_int_equal(main_chain(&c)->next_nonce, 1);
	assert_int_equal(governance_batch_calls(
				 c.n.g, governance_batch(c.n.g, CHAIN_MAIN, 0),
				 calls, &memory),
			 ACTIONS_MAX);
	assert_true(abi_begin(&r, calls->data, function));
	assert_true(u256_is_zero(&calls->value));
	assert_memory_equal(calls->signature.data, "deposit()", 9);
	assert_int_equal(calls[63].gas, 150000);
	free(memory);
	chain_fini(&c);
}

static void a_long_list_is_one_batch_with_the_rights_of_its_type(void **state)
{
	(void)state;
	assert_batch(TYPE_TREASURY, TREASURY_PERFORM);
	assert_batch(TYPE_CONSTITUTIONAL, TREASURY_PERFORM_RESERVED);
}

static void other_lists_keep_their_limit(void **state)
{
	struct action list[ACTIONS_MAX];
	struct action_list actions = {list, LIMIT_ACTIONS + 2};
	struct election_option option = {0};

	(void)state;
	for (uint32_t i = 0; i < actions.count; i++)
		list[i] = pay_on(CHAIN_MAIN, 1);
	assert_int_equal(actions_since(&actions), PROTOCOL_PAYMENT_LISTS);
	assert_int_equal(actions_check(&actions, TYPE_TREASURY, 10, NULL),
			 ERR_TOO_LARGE);
	assert_false(action_is_allowed(TYPE_CONSTITUTIONAL, list, 10));

	uint8_t *layout = contents_pack(&actions, &option.actions.size);

	option.actions.data = layout;
	assert_false(election_option_has(&option, ACTION_TRANSFER));
	free(layout);
	for (uint32_t i = 1; i < actions.count; i++)
		list[i] = (struct action){ACTION_TEXT, .text = {text_of("a")}};
	assert_int_equal(actions_check_form(&actions, NULL), ERR_TOO_LARGE);
	actions.count--;
	OK(actions_check_form(&actions, NULL));
	list[1] = (struct action){ACTION_OVERRIDE, .override = {1}};
	assert_int_equal(actions_check_form(&actions, NULL), ERR_TOO_LARGE);
}

static void a_signature_is_plain_text_with_one_layout(void **state)
{
	struct action a = treasury_call();
	const struct action_list actions = {&a, 1};
	struct action storage[ACTIONS_MAX];
	struct action_list back;
	size_t size = 0;

	(void)state;
	a.kind = ACTION_CALL;
	a.call.require_true = true;

	uint8_t *layout = contents_pack(&actions, &size);

	assert_int_equal(layout[1], 8 + 64 + 32);
	assert_true(actions_read(&back, storage, (struct bytes){layout, size}));
	assert_int_equal(actions_since(&back), PROTOCOL_CALL_SIGNATURES);
	assert_int_equal(actions_check(&back, TYPE_TREASURY, 10, NULL),
			 ERR_MALFORMED);
	size -= a.call.signature.size;
	layout[size - 1] = 0;
	assert_false(
		actions_read(&back, storage, (struct bytes){layout, size}));
	free(layout);
	a.call.signature = text_of("f()\n");
	assert_int_equal(actions_check_form(&actions, NULL), ERR_MALFORMED);
	a.kind = ACTION_TREASURY_CALL;
	a.call.signature.size = 0;
	assert_int_equal(actions_since(&actions), PROTOCOL_TREASURY_CALLS);
}

static uint64_t finding(const struct action *a, const char *description)
{
	const struct action_list actions = {a, 1};
	const struct payload_view view = {.type = TYPE_TREASURY,
					  .protocol = PROTOCOL_TREASURY_CALLS,
					  .description = text_of(description),
					  .actions = &actions};
	struct alert alert;

	return detect_payload(&view, &alert) ? (uint64_t)alert.figure[1]
					     : FINDING_NONE;
}

static void the_detector_compares_the_spender_with_the_text(void **state)
{
	static const char TEXT[] = "0x0000000000000000000000000000000000000009";
	uint8_t data[68] = {0x09, 0x5e, 0xa7, 0xb3, [35] = 9};
	struct action a = treasury_call();

	(void)state;
	a.call.data = (struct bytes){data, sizeof(data)};
	assert_int_equal(finding(&a, TEXT), FINDING_NONE);
	data[25] = 1;
	assert_int_equal(finding(&a, TEXT), FINDING_RESEMBLES);
	data[35] = 8;
	assert_int_equal(finding(&a, TEXT), FINDING_DISAGREES);
	abi_selector(data, "transferOwnership(address)");
	assert_int_equal(finding(&a, ""), FINDING_SELECTOR);
}

TEST_SUITE(test_treasury_calls)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(calls_need_a_quorum_of_equal_reports),
		cmocka_unit_test(own_contracts_need_a_constitutional_proposal),
		cmocka_unit_test(a_call_cannot_pay_an_unusable_recipient),
		cmocka_unit_test(
			a_long_list_is_one_batch_with_the_rights_of_its_type),
		cmocka_unit_test(
			the_detector_compares_the_spender_with_the_text),
		cmocka_unit_test(other_lists_keep_their_limit),
		cmocka_unit_test(a_signature_is_plain_text_with_one_layout),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
