/* What each payload must hold, beyond the shape of its encoding. */
#include "tests/unit/support/action_samples.h"
#include "tests/unit/support/codec_fixture.h"

#include "base/hex.h"
#include "base/protocol.h"
#include "governance/bridge/mainchain.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void a_delegation_says_what_its_kind_needs(void **state)
{
	static const struct {
		const char *name;
		uint32_t kind;
		bool target;
		uint32_t types;
		uint64_t amount;
		enum err want;
	} CASES[] = {
		{"full", DELEGATION_FULL, true, 0, 0, ERR_OK},
		{"full to nobody", DELEGATION_FULL, false, 0, 0, ERR_MALFORMED},
		{"full with types", DELEGATION_FULL, true, 1, 0, ERR_MALFORMED},
		{"full with an amount", DELEGATION_FULL, true, 0, 1,
		 ERR_MALFORMED},
		{"conditional", DELEGATION_CONDITIONAL, true, 0x7f, 0, ERR_OK},
		{"an opt-out", DELEGATION_CONDITIONAL, false, 1, 0, ERR_OK},
		{"conditional on nothing", DELEGATION_CONDITIONAL, true, 0, 0,
		 ERR_MALFORMED},
		{"an eighth type", DELEGATION_CONDITIONAL, true, 0x81, 0,
		 ERR_MALFORMED},
		{"conditional with an amount", DELEGATION_CONDITIONAL, true, 1,
		 1, ERR_MALFORMED},
		{"limited", DELEGATION_LIMITED, true, 0, 1, ERR_OK},
		{"limited to nobody", DELEGATION_LIMITED, false, 0, 1,
		 ERR_MALFORMED},
		{"limited to nothing", DELEGATION_LIMITED, true, 0, 0,
		 ERR_MALFORMED},
		{"limited with types", DELEGATION_LIMITED, true, 1, 1,
		 ERR_MALFORMED},
		{"of no kind", 0, true, 0, 0, ERR_MALFORMED},
		{"of a fourth kind", 4, true, 0, 0, ERR_MALFORMED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct payload p = {.kind = PAYLOAD_DELEGATE};

		p.delegate.kind = CASES[i].kind;
		p.delegate.has_target = CASES[i].target;
		p.delegate.types = CASES[i].types;
		p.delegate.amount = CASES[i].amount;
		if (codec_tx_check_payload(&p, NULL) != CASES[i].want)
			fail_msg("%s", CASES[i].name);
	}
}

static void sixteen_delegations_are_cleared_at_once_and_no_more(void **state)
{
	uint32_t serials[LIMIT_DELEGATIONS + 1];
	Bcai__Tx__TxBody body = BCAI__TX__TX_BODY__INIT;
	Bcai__Tx__Undelegate undelegate = BCAI__TX__UNDELEGATE__INIT;
	struct payload p = {.kind = PAYLOAD_UNDELEGATE};
	struct tx tx;

	(void)state;
	for (uint32_t i = 0; i <= LIMIT_DELEGATIONS; i++)
		serials[i] = i;
	body.payload_case = BCAI__TX__TX_BODY__PAYLOAD_UNDELEGATE;
	body.undelegate = &undelegate;
	undelegate.serials = serials;
	undelegate.n_serials = LIMIT_DELEGATIONS;
	assert_int_equal(decode(&tx, loose(&body)), ERR_OK);
	undelegate.n_serials++;
	assert_int_equal(decode(&tx, loose(&body)), ERR_TOO_LARGE);
	p.undelegate.serials = serials;
	p.undelegate.count = LIMIT_DELEGATIONS + 1;
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_TOO_LARGE);
}

static void a_transfer_moves_something(void **state)
{
	struct payload p = {.kind = PAYLOAD_TRANSFER};

	(void)state;
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_MALFORMED);
	p.transfer.amount = 1;
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_OK);
}

/* A body of alice's with a payload of these bytes. */
static enum err decode_payload(const char *digits)
{
	static const char HEAD[] =
		"0a20d04ab232742bb4ab3a1368bd4615e4e6d0224ab71a016baf8520a332c9"
		"778737";
	size_t size = strlen(digits) / 2;
	uint8_t *body = arena_alloc(&scratch, 34 + size);
	struct tx tx;

	assert_true(hex_decode(body, 34, HEAD, sizeof(HEAD) - 1));
	assert_true(hex_decode(body + 34, size, digits, 2 * size));
	return decode(&tx, seal((struct bytes){body, 34 + size}));
}

/* A submission of type 1, titled "A", with one action of these bytes. */
static enum err decode_action(const char *digits)
{
	size_t size = strlen(digits) / 2;
	char payload[256];

	assert_true(size < 120);
	snprintf(payload, sizeof(payload), "52%02zx08011a01412a%02zx%s",
		 7 + size, size, digits);
	return decode_payload(payload);
}

static void a_veto_says_why(void **state)
{
	static const struct {
		size_t size;
		char fill;
		enum err want;
	} CASES[] = {
		{0, 'a', ERR_MALFORMED},
		{1, 'a', ERR_OK},
		{LIMIT_REASON_BYTES, '\n', ERR_OK},
		{LIMIT_REASON_BYTES + 1, 'a', ERR_TOO_LARGE},
		{5, '\xff', ERR_MALFORMED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct payload p = {.kind = PAYLOAD_VETO};

		p.veto.reason = filled(CASES[i].size, CASES[i].fill);
		assert_int_equal(codec_tx_check_payload(&p, NULL),
				 CASES[i].want);
	}
}

static void an_act_has_a_title_a_deed_and_a_way_back(void **state)
{
	static const struct {
		size_t title;
		char fill;
		uint32_t actions, revert;
		enum err want;
	} CASES[] = {
		{1, 'a', 1, 1, ERR_OK},
		{LIMIT_TITLE_BYTES, 'a', 16, 16, ERR_OK},
		{0, 'a', 1, 1, ERR_MALFORMED},
		{LIMIT_TITLE_BYTES + 1, 'a', 1, 1, ERR_TOO_LARGE},
		{5, '\n', 1, 1, ERR_MALFORMED},
		{5, 'a', 0, 1, ERR_MALFORMED},
		{5, 'a', 1, 0, ERR_MALFORMED},
		{5, 'a', 17, 1, ERR_TOO_LARGE},
		{5, 'a', 1, 17, ERR_TOO_LARGE},
	};
	struct action texts[LIMIT_ACTIONS + 1];

	(void)state;
	for (size_t i = 0; i <= LIMIT_ACTIONS; i++)
		texts[i] = (struct action){.kind = ACTION_TEXT,
					   .text = {text("Stop")}};
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct payload p = {.kind = PAYLOAD_COUNCIL_ACT};
		struct payload_council_act *act = &p.council_act;

		act->title = filled(CASES[i].title, CASES[i].fill);
		act->actions = (struct action_list){texts, CASES[i].actions};
		act->revert = (struct action_list){texts, CASES[i].revert};
		if (codec_tx_check_payload(&p, NULL) != CASES[i].want)
			fail_msg("case %zu", i);
	}
}

/* What a body holds that no encoder of ours would write. */
static void what_the_council_signs_has_one_encoding(void **state)
{
	static const struct {
		const char *name, *digits;
		enum err want;
	} CASES[] = {
		{"a veto", "9201050807120161", ERR_OK},
		{"of proposal 0", "920103120161", ERR_OK},
		{"without a reason", "9201020807", ERR_MALFORMED},
		{"an empty reason written out", "92010408071200",
		 ERR_MALFORMED},
		{"an unknown field", "92010708071201617801", ERR_MALFORMED},
		{"an act", "9a01110a014112050a030a01611a050a030a0162", ERR_OK},
		{"without a title", "9a010e12050a030a01611a050a030a0162",
		 ERR_MALFORMED},
		{"without a way back", "9a010a0a014112050a030a0161",
		 ERR_MALFORMED},
		{"without a deed", "9a010a0a01411a050a030a0162", ERR_MALFORMED},
		{"the way back first",
		 "9a01110a01411a050a030a016212050a030a0161", ERR_MALFORMED},
		{"a deed of no kind", "9a010c0a014112001a050a030a0162",
		 ERR_MALFORMED},
		{"a way back of no kind", "9a010c0a014112050a030a01611a00",
		 ERR_MALFORMED},
		{"an approval", "a201020807", ERR_OK},
		{"of act 0", "a20100", ERR_OK},
		{"of 0 written out", "a201020800", ERR_MALFORMED},
		{"with an unknown field", "a2010408071001", ERR_MALFORMED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		if (decode_payload(CASES[i].digits) != CASES[i].want)
			fail_msg("%s: %s", CASES[i].name, CASES[i].digits);
}

#define A20 "cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd"
#define B32 "abababababababababababababababababababababababababababababababab"

/* SPEC transactions 3: what is said of EVM chains. */
static void what_is_said_of_a_chain_has_one_encoding(void **state)
{
	static const struct {
		const char *name, *digits;
		enum err want;
	} CASES[] = {
		{"a link", "aa01580a14" A20 "1240" B32 B32, ERR_OK},
		{"without a signature", "aa01160a14" A20, ERR_MALFORMED},
		{"to a short address", "aa01450a01cd1240" B32 B32,
		 ERR_MALFORMED},
		{"a word",
		 "b20170"
		 "08011214" A20 "1a14" A20 "2214" A20 "2a14" A20 "3214" A20,
		 ERR_OK},
		{"of no chain",
		 "b2016e"
		 "1214" A20 "1a14" A20 "2214" A20 "2a14" A20 "3214" A20,
		 ERR_MALFORMED},
		{"without a token",
		 "b2015a"
		 "08011214" A20 "1a14" A20 "2214" A20 "2a14" A20,
		 ERR_MALFORMED},
		{"a signature",
		 "ba016808011001"
		 "2220" B32 "2a40" B32 B32,
		 ERR_OK},
		{"of a rotation",
		 "ba016808011004"
		 "2220" B32 "2a40" B32 B32,
		 ERR_OK},
		{"of a fifth kind",
		 "ba016808011005"
		 "2220" B32 "2a40" B32 B32,
		 ERR_MALFORMED},
		{"of kind 0 written out",
		 "ba016808011000"
		 "2220" B32 "2a40" B32 B32,
		 ERR_MALFORMED},
		{"a batch was executed",
		 "c2013e"
		 "0801100120013220" B32 "3a14" A20,
		 ERR_OK},
		{"a batch with a deposit's account",
		 "c20160"
		 "0801100120013220" B32 "3a14" A20 "4a20" B32,
		 ERR_MALFORMED},
		{"a batch without outcome",
		 "c2013c"
		 "080110013220" B32 "3a14" A20,
		 ERR_MALFORMED},
		{"a batch with a fourth outcome",
		 "c2013e"
		 "0801100120043220" B32 "3a14" A20,
		 ERR_MALFORMED},
		{"an anchor with a fee",
		 "c2013f"
		 "080110023220" B32 "3a14" A20 "520105",
		 ERR_OK},
		{"an anchor with a long fee",
		 "c20140"
		 "080110023220" B32 "3a14" A20 "52020005",
		 ERR_MALFORMED},
		{"an anchor with an outcome",
		 "c2013e"
		 "0801100220013220" B32 "3a14" A20,
		 ERR_MALFORMED},
		{"a deposit",
		 "c20160"
		 "080110033220" B32 "3a14" A20 "40054a20" B32,
		 ERR_OK},
		{"nobody's",
		 "c2013e"
		 "080110033220" B32 "3a14" A20 "4005",
		 ERR_OK},
		{"nobody's, in zeros",
		 "c20160"
		 "080110033220" B32 "3a14" A20
		 "40054a2000000000000000000000000000000000000000000000000000"
		 "00000000000000",
		 ERR_MALFORMED},
		{"of nothing",
		 "c2015e"
		 "080110033220" B32 "3a14" A20 "4a20" B32,
		 ERR_MALFORMED},
		{"a fourth thing seen", "c2013c080110043220" B32 "3a14" A20,
		 ERR_MALFORMED},
		{"a withdrawal", "ca01180a14" A20 "1005", ERR_OK},
		{"of nothing", "ca01160a14" A20, ERR_MALFORMED},
		{"payload 1000", "c23e00", ERR_MALFORMED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		if (decode_payload(CASES[i].digits) != CASES[i].want)
			fail_msg("%s: %s", CASES[i].name, CASES[i].digits);
}

/* SPEC transactions 9: by the address of the secret key 1. */
static void the_example_of_a_link_holds(void **state)
{
	static const char BODY[] =
		"0a20d04ab232742bb4ab3a1368bd4615e4e6d0224ab71a016baf8520a332c9"
		"77873710051880d0eab6b733aa01580a147e5f4552091a69125d5dfcb7b8c2"
		"659029395bdf124074ffec260af4c29e203c4d70097877732490531b27b11b"
		"3129f3c7c9226ba8c852e06191cb92ada7ea431e49cce55bebe99d6c9926d6"
		"d929c67e870f5c20ab5d";
	const uint8_t secret[EVM_SECRET_BYTES] = {[31] = 1};
	struct evm_key *key = evm_key_from_secret(secret);
	char words[CHAIN_LINK_TEXT_BYTES], digits[2 * 160 + 1];
	size_t size =
		chain_link_text(words, &GENESIS, secret_key_public(alice));
	struct payload p = {.kind = PAYLOAD_LINK};
	struct hash digest;
	struct tx tx;

	(void)state;
	p.link.address = *evm_key_address(key);
	evm_personal_digest(&digest, words, size);
	evm_sign(&p.link.signature, key, &digest);
	assert_int_equal(decode(&tx, sign(&p)), ERR_OK);
	assert_true(tx.body.size <= 160);
	hex_encode(digits, tx.body.data, tx.body.size);
	assert_string_equal(digits, BODY);
	evm_key_free(&key);
}

static void a_revert_reason_is_bounded(void **state)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_REPORT};

	(void)state;
	p.chain_report.chain = 1;
	p.chain_report.kind = SEEN_BATCH;
	p.chain_report.outcome = CHAIN_FAILED;
	p.chain_report.reason = filled(CHAIN_REASON_BYTES, '\xff');
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_OK);
	p.chain_report.reason = filled(CHAIN_REASON_BYTES + 1, '\xff');
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_TOO_LARGE);
	p.chain_report.reason = filled(1, 'a');
	p.chain_report.outcome = CHAIN_EXECUTED;
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_MALFORMED);
}

static struct hash hash_of(const struct action_list *list)
{
	struct hash h;

	actions_hash(&h, list);
	return h;
}

static void actions_are_decoded_as_they_were_signed(void **state)
{
	struct action samples[ACTION_SAMPLES];
	const struct action_list all = {samples, ACTION_SAMPLES};
	struct hash want;
	struct payload p = {.kind = PAYLOAD_SUBMIT};
	struct hash got;
	struct tx tx;

	(void)state;
	action_samples(samples);
	want = hash_of(&all);
	p.submit.type = TYPE_TREASURY;
	p.submit.title = text("All of them");
	p.submit.actions = all;
	assert_int_equal(decode(&tx, sign(&p)), ERR_OK);
	got = hash_of(&tx.payload.submit.actions);
	assert_memory_equal(&got, &want, sizeof(got));
	p = (struct payload){.kind = PAYLOAD_AMEND};
	p.amend.title = text("All of them");
	p.amend.actions = all;
	assert_int_equal(decode(&tx, sign(&p)), ERR_OK);
	got = hash_of(&tx.payload.amend.actions);
	assert_memory_equal(&got, &want, sizeof(got));
}

#define K32 "abababababababababababababababababababababababababababababababab"
#define K20 "cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd"

static void an_action_has_one_encoding(void **state)
{
	static const struct {
		const char *name, *digits;
		enum err want;
	} CASES[] = {
		{"a text", "0a030a0161", ERR_OK},
		{"no kind", "", ERR_MALFORMED},
		{"an empty text", "0a00", ERR_MALFORMED},
		{"a twelfth kind", "6200", ERR_MALFORMED},
		{"two kinds", "0a030a016112050a01611001", ERR_MALFORMED},
		{"an unknown field in it", "0a050a01617801", ERR_MALFORMED},
		{"an unknown field behind", "0a030a01617801", ERR_MALFORMED},
		{"a parameter",
		 "12050a016110"
		 "05",
		 ERR_OK},
		{"its value 0 written out",
		 "12050a016110"
		 "00",
		 ERR_MALFORMED},
		{"an award",
		 "1a270a20" K32 "10011805"
		 "",
		 ERR_MALFORMED},
		{"an award", "1a260a20" K32 "10011805", ERR_OK},
		{"to a short key", "1a070a01aa10011805", ERR_MALFORMED},
		{"a validator removed", "22220a20" K32, ERR_OK},
		{"of no key", "22021001", ERR_MALFORMED},
		{"a council of nobody", "2a00", ERR_OK},
		{"a council of one", "2a260a20" K32 "10011801", ERR_OK},
		{"a member too short", "2a070a01aa10011801", ERR_MALFORMED},
		{"an upgrade", "322608021220" K32 "1805", ERR_OK},
		{"without a build",
		 "3204"
		 "08021805",
		 ERR_MALFORMED},
		{"a transfer of 1", "3a1b08011a14" K20 "220101", ERR_OK},
		{"a zero in front", "3a1c08011a14" K20 "22020001",
		 ERR_MALFORMED},
		{"of nothing", "3a1808011a14" K20, ERR_MALFORMED},
		{"to a short address", "3a0808011a01aa220101", ERR_MALFORMED},
		{"a token of one byte",
		 "3a1e080112"
		 "01aa1a14" K20 "220101",
		 ERR_MALFORMED},
		{"a call", "423c08011214" K20 "28013220" K32, ERR_OK},
		{"with an implementation",
		 "425208011214" K20 "28013220" K32 "3a14" K20, ERR_OK},
		{"with a short one", "423f08011214" K20 "28013220" K32 "3a01aa",
		 ERR_MALFORMED},
		{"with one of zeros",
		 "425208011214" K20 "28013220" K32 "3a14"
		 "0000000000000000000000000000000000000000",
		 ERR_MALFORMED},
		{"without a code hash", "421a08011214" K20 "2801",
		 ERR_MALFORMED},
		{"an override", "4a020807", ERR_OK},
		{"of proposal 0", "4a00", ERR_OK},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++)
		if (decode_action(CASES[i].digits) != CASES[i].want)
			fail_msg("%s: %s", CASES[i].name, CASES[i].digits);
}

/* As to a program that does not speak it. */
static void assert_needs_version_4(const struct payload *p)
{
	struct tx tx;

	assert_int_equal(decode(&tx, sign(p)), ERR_OK);
	assert_int_equal(codec_tx_decode_as(&tx, &arena, &GENESIS, sign(p),
					    PROTOCOL_VALIDATOR_CHANGES, NULL),
			 ERR_MALFORMED);
}

static void no_earlier_block_holds_an_implementation(void **state)
{
	const struct action calls[] = {
		{.kind = ACTION_CALL, .call = {.chain = 1, .gas = 1}},
		{.kind = ACTION_CALL,
		 .call = {.chain = 1, .gas = 1, .implementation = {{1}}}},
	};
	const struct action_list plain = {calls, 1}, both = {calls, 2};
	const struct payload payloads[] = {
		{.kind = PAYLOAD_SUBMIT,
		 .submit = {.type = TYPE_TECHNICAL,
			    .title = text("A"),
			    .actions = both}},
		{.kind = PAYLOAD_AMEND,
		 .amend = {.title = text("A"), .actions = both}},
		{.kind = PAYLOAD_COUNCIL_ACT,
		 .council_act = {text("A"), both, plain}},
		{.kind = PAYLOAD_COUNCIL_ACT,
		 .council_act = {text("A"), plain, both}},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(payloads) / sizeof(payloads[0]); i++)
		assert_needs_version_4(&payloads[i]);
}

static void a_taken_nonce_is_reported_with_nothing_else(void **state)
{
	const struct payload p = {
		.kind = PAYLOAD_CHAIN_REPORT,
		.chain_report = {.chain = 1, .kind = SEEN_TAKEN, .number = 2}};
	Bcai__Tx__ChainReport report = BCAI__TX__CHAIN_REPORT__INIT;
	Bcai__Tx__TxBody body = BCAI__TX__TX_BODY__INIT;
	uint8_t zeros[HASH_BYTES] = {0};
	struct tx tx;

	(void)state;
	assert_needs_version_4(&p);
	body.payload_case = BCAI__TX__TX_BODY__PAYLOAD_CHAIN_REPORT;
	body.chain_report = &report;
	report.chain = 1;
	report.kind = SEEN_TAKEN;
	assert_int_equal(decode(&tx, loose(&body)), ERR_OK);
	report.block = 1;
	assert_int_equal(decode(&tx, loose(&body)), ERR_MALFORMED);
	report.block = 0;
	report.tx = (ProtobufCBinaryData){HASH_BYTES, zeros};
	assert_int_equal(decode(&tx, loose(&body)), ERR_MALFORMED);
	report.tx.len = 0;
	report.address = (ProtobufCBinaryData){EVM_ADDRESS_BYTES, zeros};
	assert_int_equal(decode(&tx, loose(&body)), ERR_MALFORMED);
}

static void a_loss_is_reported_with_only_its_number(void **state)
{
	Bcai__Tx__ChainReport report = BCAI__TX__CHAIN_REPORT__INIT;
	Bcai__Tx__TxBody body = BCAI__TX__TX_BODY__INIT;
	struct tx tx;

	(void)state;
	body.payload_case = BCAI__TX__TX_BODY__PAYLOAD_CHAIN_REPORT;
	body.chain_report = &report;
	report.chain = 1;
	report.kind = SEEN_LOST;
	report.number = 7;
	assert_int_equal(decode(&tx, loose(&body)), ERR_OK);
	assert_int_equal(payload_since(&tx.payload), PROTOCOL_LOST_DEPOSITS);
	report.amount = 1;
	assert_int_equal(decode(&tx, loose(&body)), ERR_MALFORMED);
	report.amount = 0;
	report.block = 1;
	assert_int_equal(decode(&tx, loose(&body)), ERR_MALFORMED);
}

static enum err decode_many(size_t actions, size_t members)
{
	Bcai__Tx__TxBody body = BCAI__TX__TX_BODY__INIT;
	Bcai__Tx__ProposalSubmit submit = BCAI__TX__PROPOSAL_SUBMIT__INIT;
	Bcai__Tx__CouncilAction council = BCAI__TX__COUNCIL_ACTION__INIT;
	Bcai__Tx__TextAction one = BCAI__TX__TEXT_ACTION__INIT;
	Bcai__Tx__Action action = BCAI__TX__ACTION__INIT;
	Bcai__Tx__Action **list = mem_alloc((actions + 1) * sizeof(*list));
	uint8_t *keys = mem_alloc((members + 1) * PUBLIC_KEY_BYTES);
	struct tx tx;
	enum err err;

	council.members = mem_alloc((members + 1) * sizeof(*council.members));
	council.n_members = members;
	for (size_t i = 0; i < members; i++) {
		keys[i * PUBLIC_KEY_BYTES] = (uint8_t)i;
		council.members[i].data = keys + i * PUBLIC_KEY_BYTES;
		council.members[i].len = PUBLIC_KEY_BYTES;
	}
	council.threshold = council.threshold_delayed = 1;
	one.text = (char *)(uintptr_t) "a";
	action.kind_case = members ? BCAI__TX__ACTION__KIND_COUNCIL
				   : BCAI__TX__ACTION__KIND_TEXT;
	if (members)
		action.council = &council;
	else
		action.text = &one;
	for (size_t i = 0; i < actions; i++)
		list[i] = &action;
	submit.type = TYPE_STANDARD;
	submit.title = (char *)(uintptr_t) "A";
	submit.actions = list;
	submit.n_actions = actions;
	body.payload_case = BCAI__TX__TX_BODY__PAYLOAD_SUBMIT;
	body.submit = &submit;
	err = decode(&tx, loose(&body));
	free(council.members);
	free(keys);
	free(list);
	return err;
}

static void lists_within_actions_are_bounded(void **state)
{
	(void)state;
	assert_int_equal(decode_many(LIMIT_ACTIONS, 0), ERR_OK);
	assert_int_equal(decode_many(LIMIT_ACTIONS + 1, 0), ERR_TOO_LARGE);
	assert_int_equal(decode_many(9000, 0), ERR_MALFORMED);
	assert_int_equal(decode_many(1, LIMIT_COUNCIL), ERR_OK);
	assert_int_equal(decode_many(1, LIMIT_COUNCIL + 1), ERR_TOO_LARGE);
	assert_true(arena.used <= CODEC_TX_ARENA_BYTES);
}

static void a_full_arena_stops_actions_too(void **state)
{
	struct action samples[ACTION_SAMPLES];
	struct payload p = {.kind = PAYLOAD_SUBMIT};
	struct codec_tx_request request = {
		.key = alice, .genesis = &GENESIS, .payload = &p};
	bool decoded = false, signed_it = false;
	struct bytes raw;

	(void)state;
	action_samples(samples);
	p.submit.type = TYPE_TREASURY;
	p.submit.title = text("All of them");
	p.submit.actions = (struct action_list){samples, ACTION_SAMPLES};
	raw = sign(&p);
	for (size_t limit = 0; limit < 8000; limit += 8) {
		struct arena tight;
		struct bytes out;
		struct tx tx;
		enum err err;

		arena_init(&tight, limit);
		err = codec_tx_decode(&tx, &tight, &GENESIS, raw, NULL);
		assert_true(err == ERR_OK ||
			    (err == ERR_NO_MEMORY && !decoded));
		decoded = err == ERR_OK;
		arena_fini(&tight);
		arena_init(&tight, limit);
		err = codec_tx_sign(&out, NULL, &tight, &request, NULL);
		assert_true(err == ERR_OK ||
			    (err == ERR_NO_MEMORY && !signed_it));
		signed_it = err == ERR_OK;
		arena_fini(&tight);
	}
	assert_true(decoded && signed_it);
}

TEST_SUITE(test_codec_payloads)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_delegation_says_what_its_kind_needs),
		cmocka_unit_test(
			sixteen_delegations_are_cleared_at_once_and_no_more),
		cmocka_unit_test(a_transfer_moves_something),
		cmocka_unit_test(a_veto_says_why),
		cmocka_unit_test(an_act_has_a_title_a_deed_and_a_way_back),
		cmocka_unit_test(what_the_council_signs_has_one_encoding),
		cmocka_unit_test(what_is_said_of_a_chain_has_one_encoding),
		cmocka_unit_test(the_example_of_a_link_holds),
		cmocka_unit_test(a_revert_reason_is_bounded),
		cmocka_unit_test(actions_are_decoded_as_they_were_signed),
		cmocka_unit_test(an_action_has_one_encoding),
		cmocka_unit_test(no_earlier_block_holds_an_implementation),
		cmocka_unit_test(a_taken_nonce_is_reported_with_nothing_else),
		cmocka_unit_test(a_loss_is_reported_with_only_its_number),
		cmocka_unit_test(lists_within_actions_are_bounded),
		cmocka_unit_test(a_full_arena_stops_actions_too),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, codec_set_up, codec_tear_down);
}
