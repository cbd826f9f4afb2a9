/* --action SPEC: what people write, as they read it again; and what they are
 * told when it cannot be read. */
#include "admin/json/action_json.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/recipients.h"

#include "base/hex.h"
#include "crypto/keystore.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static char keys[] = "/tmp/test-spec-XXXXXX";
static char bob[2 * PUBLIC_KEY_BYTES + 1];
static struct arena arena;

static int set_up(void **state)
{
	struct secret_key *key;
	struct key_info info;

	(void)state;
	arena_init(&arena, 1 << 20);
	if (!mkdtemp(keys))
		return 1;
	key = secret_key_new();
	if (keystore_create(keys, "bob_dev", key, NULL, KEY_COST_INTERACTIVE,
			    NULL) ||
	    keystore_info(&info, keys, "bob_dev", NULL))
		return 1;
	hex_encode(bob, info.public_key.b, PUBLIC_KEY_BYTES);
	secret_key_free(&key);
	return 0;
}

static int tear_down(void **state)
{
	char path[64];

	(void)state;
	snprintf(path, sizeof(path), "%s/bob_dev.key", keys);
	unlink(path);
	rmdir(keys);
	arena_fini(&arena);
	return 0;
}

#define K64 "abababababababababababababababababababababababababababababababab"
#define J64 "0101010101010101010101010101010101010101010101010101010101010101"
#define Z40 "0000000000000000000000000000000000000000"
#define A40 "cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd"
#define E40 "0xCdCDCdCdcdcdcdCdcDcDCdcDcDCdCdcdCdcDCDcD"

static void what_people_write_is_what_they_read_again(void **state)
{
	static const struct {
		const char *spec, *words;
	} CASES[] = {
		{"text Thank the auditors", "resolve: Thank the auditors"},
		{"parameter proposal.min_stake=5000000000",
		 "set proposal.min_stake to 5,000 tokens"},
		{"parameter  standard.quorum_bp=1500 ",
		 "set standard.quorum_bp to 15%"},
		{"reputation " K64 " code_commit 25.5",
		 "award 25.5 points for code_commit to " K64},
		{"validators add " K64 " 100",
		 "set the weight of validator " K64 " to 100"},
		{"validators remove " K64, "remove validator " K64},
		{"council threshold=2 " K64 "," J64,
		 "appoint a council of 2: 2 must approve to act immediately, 2 "
		 "to act after a delay"},
		{"council threshold=1 " K64 "," J64,
		 "appoint a council of 2: 1 must approve to act immediately, 1 "
		 "to act after a delay"},
		{"council threshold=2 delayed=1 " K64 "," J64,
		 "appoint a council of 2: 2 must approve to act immediately, 1 "
		 "to act after a delay"},
		{"council none", "dissolve the council"},
		{"parameter consensus.delta_ms=400",
		 "set consensus.delta_ms to 400 ms"},
		{"upgrade cancel 9", "cancel the scheduled upgrade, and stay "
				     "on protocol version 9"},
		{"upgrade 2 " K64 " 120000", "upgrade to protocol version 2 "
					     "from height 120000, build " K64},
		{"transfer 1 coin 0x" A40 " 1500000000000000000",
		 "transfer 1.5 ETH on Ethereum (chain 1) to " E40},
		{"transfer 1 coin 0x" A40 " 1.5coins",
		 "transfer 1.5 ETH on Ethereum (chain 1) to " E40},
		{"transfer 1 ETH 0x" A40 " 1.5ETH",
		 "transfer 1.5 ETH on Ethereum (chain 1) to " E40},
		{"transfer 1 COIN eth:0x" A40 " 1.5Coin",
		 "transfer 1.5 ETH on Ethereum (chain 1) to " E40},
		{"transfer 7 coin eip155:7:0x" A40 " 1.5coins",
		 "transfer 1.5 coins on chain 7 to " E40},
		{"transfer 1 coin 0x" A40 " 1.5e18",
		 "transfer 1.5 ETH on Ethereum (chain 1) to " E40},
		{"transfer 5 " A40 " " A40 " 7",
		 "transfer 7 base units of " E40 " on chain 5 to " E40},
		{"call 1 0x" A40 " 0x12345678 gas=5 code=" K64 " value=9",
		 "call " E40 " on Ethereum (chain 1) as the gateway: selector "
		 "12345678, 4 bytes, "
		 "0.000000000000000009 ETH, gas 5; the treasury pays, but the "
		 "gateway receives the result"},
		{"call 1 " A40 " 0x gas=5 code=" K64
		 " value=0 implementation=" A40,
		 "call " E40 " on Ethereum (chain 1) as the gateway: selector "
		 "none, 0 bytes, 0 ETH, "
		 "gas 5, only if its implementation is " E40},
		{"call 1 " A40 " 0x gas=5 code=" K64 " returns=true",
		 "call " E40 " on Ethereum (chain 1) as the gateway: selector "
		 "none, 0 bytes, 0 ETH, "
		 "gas 5; it must return true"},
		{"call 1 " A40 " 0x18160ddd gas=5 code=" K64
		 " returns=any sig=totalSupply()(uint256)",
		 "call " E40 " on Ethereum (chain 1) as the gateway: selector "
		 "18160ddd, 4 bytes, 0 ETH, "
		 "gas 5"},
		{"treasury-call 100 " A40
		 " f(uint64 n, (int8,bool), string)(bool) 1.5e6 [-1, true] \"a "
		 "\\\"(\\u202e\" value=2xdai gas=5 code=" K64,
		 "call " E40 " on Gnosis (chain 100) as the treasury: f(n: "
		 "1500000, (-1, true), \"a \\\"(\\u202E\") [named "
		 "by the proposer], 2 xDAI, gas 5"},
		{"treasury-call 100 " A40
		 " hint(uint point,int) 7 -1 gas=5 code=" K64,
		 "call " E40
		 " on Gnosis (chain 100) as the treasury: hint(point: "
		 "7, -1) [named by the proposer], 0 xDAI, gas 5"},
		{"reconcile 1 -12.500000",
		 "set the correction of the vault balance on Ethereum (chain "
		 "1) to -12.5 "
		 "tokens"},
		{"reconcile 1 +3", "set the correction of the vault balance on "
				   "Ethereum (chain 1) to 3 tokens"},
		{"office \"Audit committee\" none",
		 "abolish the office Audit committee"},
		{"close-chain 1",
		 "close Ethereum (chain 1) and give up its contracts, "
		 "with all funds that they still contain"},
		{"close-chain 1 stake-to=" A40,
		 "close Ethereum (chain 1) and give up its contracts, after "
		 "paying all "
		 "tokens in the vault to " E40
		 "; funds in the treasury are lost"},
		{"override 12", "override the veto of proposal #12"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct err_text text = {""};
		char words[ACTION_WORDS_BYTES];
		struct action a;
		struct action_list list = {&a, 1};

		if (action_spec_read(&a, &arena, keys, CASES[i].spec, &text))
			fail_msg("%s: %s", CASES[i].spec, text.text);
		action_words(words, &a, token_unit_of(NULL));
		assert_string_equal(words, CASES[i].words);
		assert_int_equal(actions_check_form(&list, NULL), ERR_OK);
	}
}

static void a_key_may_be_named(void **state)
{
	struct action a;
	char hex[2 * PUBLIC_KEY_BYTES + 1];

	(void)state;
	assert_int_equal(action_spec_read(&a, &arena, keys,
					  "reputation bob_dev research 1",
					  NULL),
			 ERR_OK);
	hex_encode(hex, a.reputation.account.b, PUBLIC_KEY_BYTES);
	assert_string_equal(hex, bob);
	assert_int_equal(a.reputation.points, 1000);
	assert_int_equal(action_spec_read(&a, &arena, keys,
					  "reputation bab_dev research 1",
					  NULL),
			 ERR_KEY_UNKNOWN);
}

static void members_are_sorted_whatever_their_order(void **state)
{
	struct action a, b;

	(void)state;
	assert_int_equal(action_spec_read(&a, &arena, keys,
					  "council threshold=1 " K64 "," J64,
					  NULL),
			 ERR_OK);
	assert_int_equal(action_spec_read(&b, &arena, keys,
					  "council " J64 "," K64 " threshold=1",
					  NULL),
			 ERR_OK);
	assert_memory_equal(a.council.members, b.council.members,
			    2 * PUBLIC_KEY_BYTES);
}

static void what_cannot_be_read_is_explained(void **state)
{
	static const struct {
		const char *spec, *says;
	} CASES[] = {
		{"", "unknown action; expected text, parameter"},
		{"dance", "unknown action; expected text, parameter"},
		{"parameter", "expected: parameter KEY=VALUE"},
		{"parameter standard.quorum_bp", "missing =VALUE after"},
		{"parameter standard.quorum_bp=", "invalid value \"\""},
		{"parameter standard.quorum_bp=15d", "\"15d\""},
		{"parameter standart.quorum_bp=5",
		 "did you mean \"standard.quorum_bp\"?"},
		{"parameter proposal.max_opem=5",
		 "did you mean \"proposal.max_open\"?"},
		{"parameter colour=5",
		 "\"colour\"; the params command lists all parameters"},
		{"parameter anchor.ms=1 b=2", "invalid value \"1 b=2\""},
		{"reputation " K64 " luck 5", "CONTRIBUTION is code_commit"},
		{"reputation " K64 " research 1.2345", "three decimals"},
		{"validators add " K64, "wrong number of arguments"},
		{"validators add " K64 " 0", "the weight must be above 0"},
		{"validators drop " K64, "unknown operation"},
		{"council " K64, "missing threshold=N"},
		{"council threshold=1 " K64 " " J64,
		 "unexpected second list of members"},
		{"parameter consensus.delta=1",
		 "did you mean \"consensus.delta_ms\""},
		{"upgrade 2 " K64, "wrong number of arguments"},
		{"upgrade 9", "wrong number of arguments"},
		{"upgrade cancel 9 5", "wrong number of arguments"},
		{"upgrade 2 abc 5", "invalid hash (not 64 hex digits) \"abc\""},
		{"transfer 1 coin 0x12 5", "invalid address"},
		{"transfer 1 coin " A40 " 1.5", "invalid amount \"1.5\""},
		/* The check sum has "cE" at the end. */
		{"transfer 1 coin 0x00000000000000000000000000000000000A11Ce 1",
		 "or wrong checksum) "
		 "\"0x00000000000000000000000000000000000A11Ce\""},
		{"transfer 1 coin " A40 " coins", "invalid amount \"coins\""},
		{"transfer 1 " A40 " " A40 " 2coins",
		 "invalid amount \"2coins\""},
		{"transfer 1 " A40 " " A40 " 1500tokens",
		 "1.5e6 if the token has 6 decimals"},
		{"transfer 1 token " A40 " 1",
		 "give its address instead of \"token\""},
		{"transfer 1 usdc " A40 " 1",
		 "must be coin, token or a token's"},
		{"transfer 10 coin eth:0x" A40 " 1",
		 "on chain 1, but it would be used on chain 10"},
		{"transfer 1 coin moon:0x" A40 " 1", "cannot check the prefix"},
		{"close-chain 1 stake-to=eip155:5:0x" A40, "on chain 5, but"},
		{"transfer 1 coin " A40 "0 1", "invalid address"},
		{"call 1 " A40 " 0x gas=5 value=1",
		 "gas=N and code=HASH are required"},
		{"call 1 " A40 " 0x1 gas=5 code=" K64,
		 "DATA must be hexadecimal"},
		{"call 1 " A40 " 0x gas=5 fee=1", "unknown argument \"fee=1\""},
		{"call 1 " A40 " 0x gas=5 implementation="
		 "0000000000000000000000000000000000000000",
		 "cannot be the zero address"},
		{"override x", "expected: override NUMBER"},
		{"call 1 " A40 " 0x gas=0 code=" K64, "must be above 0"},
		{"call 1 " A40 " 0x returns=false", "takes true or any"},
		{"call 1 " A40 " 0x18160ddd sig=f()(bool)",
		 "does not start with the selector of \"f()\""},
		{"reconcile 1 0.0000001", "number of tokens"},
		{"reconcile 1 --1", "number of tokens"},
		{"reconcile 1 2000000000000", "number of tokens"},
		{"office Board term=2x", "invalid office rule"},
		{"office Board term=730d", "needs seats=N"},
		{"office Board seats=2 groups=2", "need a term"},
		{"close-chain 1 " A40, "unknown argument"},
		{"close-chain 1 stake-to=" Z40, "cannot be the zero address"},
		{"parameter a b c d e f g h i j k l m n o p",
		 "too many arguments"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct err_text text = {""};
		struct action a;

		if (action_spec_read(&a, &arena, keys, CASES[i].spec, &text) !=
			    ERR_USAGE ||
		    !strstr(text.text, CASES[i].says))
			fail_msg("%s: %s", CASES[i].spec, text.text);
	}
}

#define WORD(address)	   "000000000000000000000000" address
#define VAULT		   "0300000000000000000000000000000000000000"
#define STAKE		   "0500000000000000000000000000000000000000"
#define CALL(target, data) "call 1 " target " " data " gas=5 code=" K64

static void payments_that_nobody_could_use_are_recognised(void **state)
{
	static const struct chain_contracts OURS = {.treasury = {{2}},
						    .vault = {{3}},
						    .parameters = {{4}},
						    .token = {{5}}};
	static const char *const CASES[][2] = {
		{"transfer 1 coin " A40 " 1", ""},
		{"transfer 1 coin " Z40 " 1", "the address zero"},
		{"transfer 1 coin 0000000000000000000000000000000000000001 1",
		 "an address reserved for precompiled contracts"},
		{"transfer 1 coin 0000000000000000000000000000000000000100 1",
		 "an address reserved for precompiled contracts"},
		{"transfer 1 coin 0000000000000000000000000000000000000101 1",
		 ""},
		{"transfer 1 " A40 " " A40 " 1", "the token's own contract"},
		{"transfer 1 " A40 " " VAULT " 1", "the stake vault"},
		{"transfer 1 coin 0400000000000000000000000000000000000000 1",
		 "the parameters contract"},
		{"transfer 1 " A40 " " STAKE " 1",
		 "the contract of the network's token"},
		{"transfer 1 coin " STAKE " 1", ""},
		{CALL(Z40, "0x") " value=1", "the address zero"},
		{CALL(A40, "a9059cbb" WORD(Z40) K64), "the address zero"},
		{CALL(A40, "a9059cbb" WORD(A40) K64),
		 "the token's own contract"},
		{CALL(A40, "a9059cbb" WORD(VAULT) K64), ""},
		{CALL(A40, "a9059cbb"), ""},
		{CALL(A40, "23b872dd" WORD(VAULT) WORD(A40) K64),
		 "the token's own contract"},
		{CALL(A40, "62c06767" WORD(STAKE) WORD(Z40) K64),
		 "the address zero"},
		{CALL("0400000000000000000000000000000000000000",
		      "0x") " value=1",
		 "the parameters contract"},
		{"close-chain 1", ""},
		{"close-chain 1 stake-to=" A40, ""},
		{"close-chain 1 "
		 "stake-to=0000000000000000000000000000000000000001",
		 "an address reserved for precompiled contracts"},
		{"close-chain 1 stake-to=" STAKE,
		 "the contract of the network's token"},
		{"close-chain 1 "
		 "stake-to=0200000000000000000000000000000000000000",
		 "a contract that is being closed"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const char *problem;
		struct action a;

		assert_int_equal(
			action_spec_read(&a, &arena, keys, CASES[i][0], NULL),
			ERR_OK);
		problem = recipient_problem(&a, &OURS);
		assert_string_equal(problem ? problem : "", CASES[i][1]);
	}
}

static void burn_and_system_addresses_are_recognised(void **state)
{
	static const char *const OWNERLESS[] = {
		"0x000000000000000000000000000000000000dead",
		"0x0000000000000000000000000000000000001010",
		"0xdead000000000000000042069420694206942069",
		"0x4200000000000000000000000000000000000016",
		"0xeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee",
	};
	struct evm_address a;

	(void)state;
	for (size_t i = 0; i < sizeof(OWNERLESS) / sizeof(OWNERLESS[0]); i++) {
		assert_true(evm_address_parse(&a, OWNERLESS[i]));
		assert_true(recipient_is_ownerless(&a));
		a.b[6] ^= 1;
		assert_false(recipient_is_ownerless(&a));
	}
}

TEST_SUITE(test_action_spec)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_people_write_is_what_they_read_again),
		cmocka_unit_test(a_key_may_be_named),
		cmocka_unit_test(payments_that_nobody_could_use_are_recognised),
		cmocka_unit_test(burn_and_system_addresses_are_recognised),
		cmocka_unit_test(members_are_sorted_whatever_their_order),
		cmocka_unit_test(what_cannot_be_read_is_explained),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("action specs", tests, set_up,
					   tear_down);
}
