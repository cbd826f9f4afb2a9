/* Calls, events and refusals of our contracts. Bytes and hashes are answers of
 * Foundry's cast 1.7.1. */
#include "base/hex.h"
#include "chain/abi.h"
#include "chain/artefacts.h"
#include "chain/batch_input.h"
#include "chain/contracts.h"
#include "chain/describe.h"
#include "crypto/sign.h"
#include "governance/bridge/treasury_calls.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define TWOS	   "2222222222222222222222222222222222222222"
#define THREES	   "3333333333333333333333333333333333333333"
#define SIXES	   "66666666666666666666666666666666"
#define ZEROS_7	   "00000000000000"
#define ZEROS_28   ZEROS_7 ZEROS_7 ZEROS_7 ZEROS_7
#define DATA_BYTES 1024

/* Words as people read them: "9edf864c 7 706175736564-" is a selector, a
 * number and what stands left in its word. */
static struct bytes data_of(uint8_t out[DATA_BYTES], const char *words)
{
	char hex[2 * DATA_BYTES + 1] = "";
	size_t used = 0;

	while (*words) {
		size_t size = strcspn(words, " ");
		bool is_left = words[size - 1] == '-';
		size_t digits = size - is_left;
		size_t zeros = used == 0 && digits == 8 ? 0 : 64 - digits;

		assert_true(used + digits + zeros < sizeof(hex));
		memset(hex + used, '0', digits + zeros);
		memcpy(hex + used + (is_left ? 0 : zeros), words, digits);
		used += digits + zeros;
		words += size + (words[size] == ' ');
	}
	hex[used] = 0;
	assert_true(hex_decode(out, used / 2, hex, used));
	return (struct bytes){out, used / 2};
}

static struct evm_address address_of(uint8_t byte)
{
	struct evm_address a;

	memset(a.b, byte, sizeof(a.b));
	return a;
}

static struct hash hash_of(uint8_t byte)
{
	struct hash h;

	memset(h.b, byte, sizeof(h.b));
	return h;
}

/* ---- Calls ---- */

static struct chain_member members[3];
static struct evm_signature signatures[3]; /* The one between did not sign. */
static const struct chain_certificate CERTIFICATE = {members, signatures, 3};

static int set_up(void **state)
{
	(void)state;
	for (uint8_t i = 0; i < 3; i++)
		members[i].address = address_of((uint8_t)(i + 1));
	members[0].weight = 5;
	members[1].weight = UINT64_C(1) << 33;
	members[2].weight = 7;
	memset(&signatures[0], 0xa1, sizeof(signatures[0]));
	memset(&signatures[2], 0xa3, sizeof(signatures[2]));
	return crypto_init() == ERR_OK ? 0 : -1;
}

/* As long as expected, with the expected Keccak hash. */
static void assert_data(struct bytes data, size_t size, const char *expected)
{
	char hex[HASH_HEX_BYTES];
	struct hash hash;

	assert_non_null(data.data);
	assert_int_equal(data.size, size);
	keccak256(&hash, data.data, data.size);
	hash_hex(hex, &hash);
	assert_string_equal(hex, expected);
}

static void certified_calls_are_encoded_as_wallets_do(void **state)
{
	static const uint8_t DATA[] = {0xde, 0xad, 0xbe, 0xef, 0x01};
	struct chain_call calls[2] = {
		{.target = address_of(0x22),
		 .data = {DATA, sizeof(DATA)},
		 .gas = 100000,
		 .code_hash = hash_of(0x33)},
		{.target = address_of(0x44), .gas = 50000},
	};
	const struct chain_batch_data batch = {.epoch = 1,
					       .nonce = 7,
					       .deadline_s = 1800000000,
					       .emergency = true,
					       .calls = calls,
					       .call_count = 2};
	const struct chain_anchor_data anchor = {.epoch = 1,
						 .height = 900,
						 .checkpoint = hash_of(0x55),
						 .state_root = hash_of(0x66),
						 .outcome_root = hash_of(0x77)};
	struct arena a;

	(void)state;
	arena_init(&a, 8192);
	assert_true(u256_parse_amount(&calls[0].value, "1000000000000000000"));
	assert_data(chain_encode_execute(&a, &batch, &CERTIFICATE), 1124,
		    "77737b45cd7dca255eaf600e2a775b62"
		    "d2dacfd8afc85f9d66ec9f1e02d3e3f9");
	assert_data(chain_encode_cancel(&a, 7, &CERTIFICATE), 452,
		    "a8172a8aa78a67ff9396398f86b28454"
		    "2b76bf2e178fc5265aa0efa73c8e61f6");
	assert_data(chain_encode_anchor(&a, &anchor, &CERTIFICATE), 548,
		    "38dfebdd3a5285f760edc90a54c7e246"
		    "0fe14ab857f28fcaeffb5f5f3569f60d");
	assert_data(chain_encode_queue(&a, &batch, &CERTIFICATE), 1124,
		    "7ffaad55965aa04ac549f94455d160a0"
		    "61c616fa468cae9558a367cd054588ae");
	assert_data(chain_encode_execute_queued(&a, &batch), 708,
		    "b2780fafa5756a55c32984bb50c80931"
		    "fca2159292359ca2e929a3ce12c90fb9");
	arena_reset(&a);
	a.limit = 400;
	assert_null(chain_encode_execute(&a, &batch, &CERTIFICATE).data);
	assert_null(chain_encode_cancel(&a, 7, &CERTIFICATE).data);
	assert_null(chain_encode_anchor(&a, &anchor, &CERTIFICATE).data);
	arena_fini(&a);
}

static void other_members_are_named_as_wallets_do(void **state)
{
	const struct chain_key_proof proof = {
		.chain = 31337,
		.gateway = address_of(0x66),
		.struct_hash = hash_of(0x77),
		.certificate = CERTIFICATE,
	};
	struct arena a;

	(void)state;
	arena_init(&a, 4096);
	assert_data(chain_encode_rotate(&a, members, 3, 9, &CERTIFICATE, NULL),
		    612,
		    "517cd47585faee2768aa7b7f3059571b"
		    "3ae74902f921ca2bf91db3910b81ebeb");
	assert_data(
		chain_encode_rotate(&a, members, 3, 9, &CERTIFICATE, &proof),
		1156,
		"e48798bc1df70cc27deb8abf952e4835"
		"9721a5e8df8e7487c39b4813784f6ee6");
	assert_data(chain_encode_recover(&a, members, 3, 9), 196,
		    "6ad62f86d7b26c941485e3ae78a39b97"
		    "869805f7a39afeddcac0fd55e11beb5c");
	assert_data(chain_encode_complete_recovery(&a, members, 3), 164,
		    "82505bfab1109009f965f44a80c24f80"
		    "73c7a5750409da0a0818cba218eb2e33");
	arena_reset(&a);
	a.limit = 800;
	assert_null(chain_encode_rotate(&a, members, 3, 9, &CERTIFICATE, &proof)
			    .data);
	arena_fini(&a);
}

static struct chain_terms some_terms(void)
{
	return (struct chain_terms){
		.retry_s = 21600,
		.delay_s = 172800,
		.silence_s = 15552000,
		.notice_s = 2592000,
		.guards = {{address_of(0x11), address_of(0x22)}, 2, 2},
		.recovery = {{address_of(0x55)}, 1, 1},
	};
}

static void terms_are_encoded_as_wallets_do(void **state)
{
	const struct chain_terms terms = some_terms();
	struct arena a;

	(void)state;
	arena_init(&a, 4096);
	assert_data(chain_encode_set_terms(&a, &terms), 452,
		    "2b580cb70cecb642392def0375e8df25"
		    "18882acdf50cc39458d751d1e96541ca");
	arena_fini(&a);
}

static void voters_see_all_of_the_terms_or_none(void **state)
{
	const struct chain_terms terms = some_terms();
	const struct evm_address code = address_of(0x99);
	struct bytes data;
	struct arena a;
	char words[512];

	(void)state;
	arena_init(&a, 4096);
	data = chain_encode_set_terms(&a, &terms);
	chain_call_describe(words, sizeof(words), &code,
			    chain_encode_upgrade(&a, &code, data), NULL);
	assert_string_equal(
		words,
		"upgradeToAndCall(0x9999999999999999999999999999999999999999, "
		"setTerms(retry 6 h 0 min, delay 2 d 0 h, guards 2 of "
		"0x1111111111111111111111111111111111111111 "
		"0x2222222222222222222222222222222222222222, recovery 1 of "
		"0x5555555555555555555555555555555555555555, silence 180 d 0 "
		"h, notice 30 d 0 h))");
	while (--data.size > 0) {
		chain_call_describe(words, sizeof(words), &code, data, NULL);
		assert_null(strstr(words, "retry"));
	}
	arena_fini(&a);
}

static void a_call_with_words_is_its_selector_and_them(void **state)
{
	struct hash words[2] = {{{0}}, {{0}}};
	uint8_t expected[DATA_BYTES];
	struct bytes call, want = data_of(expected, "4c54406c " TWOS " 03e8");
	struct arena a;

	(void)state;
	arena_init(&a, 4096);
	memset(words[0].b + 12, 0x22, EVM_ADDRESS_BYTES);
	words[1].b[30] = 0x03;
	words[1].b[31] = 0xe8;
	call = chain_encode_call(&a, "release(address,uint64)", words, 2);
	assert_int_equal(call.size, want.size);
	assert_memory_equal(call.data, want.data, want.size);
	arena_fini(&a);
}

static void releases_are_read_from_a_transaction(void **state)
{
	const struct stake_release releases[] = {
		{address_of(0x22), 1000, {{7, [31] = 9}}},
		{.to = address_of(0x33), .amount = 5}};
	const struct evm_address vault = address_of(0x11);
	uint8_t data[2][100], wanted[2 * RELEASE_BYTES],
		list[RELEASES_BYTES_MAX];
	struct chain_call calls[2];
	struct writer w, expected;
	char words[200];
	struct arena a;

	(void)state;
	arena_init(&a, 4096);
	writer_init(&expected, wanted, sizeof(wanted));
	for (size_t i = 0; i < 2; i++) {
		writer_init(&w, data[i], sizeof(data[i]));
		release_call_write(&w, &releases[i]);
		releases_add(&expected, &releases[i]);
		calls[i] = (struct chain_call){.target = vault,
					       .data = {data[i], w.size}};
	}
	chain_call_describe(words, sizeof(words), &vault, calls[0].data,
			    &(struct chain_contracts){.vault = vault});
	assert_non_null(strstr(words, "release(0x" TWOS
				      ", 1000), which names the account 0700"));

	struct bytes input = chain_encode_execute_queued(
		&a,
		&(struct chain_batch_data){.calls = calls, .call_count = 2});

	assert_int_equal(batch_input_releases(list, input, &vault),
			 sizeof(wanted));
	assert_memory_equal(list, wanted, sizeof(wanted));
	assert_int_equal(batch_input_releases(list, input, &releases[0].to), 0);
	input.size -= EVM_WORD_BYTES - ABI_SELECTOR_BYTES; /* the padding */
	while (input.size-- > 0)
		assert_int_equal(batch_input_releases(list, input, &vault), 0);
	arena_fini(&a);
}

static void a_contract_is_made_by_its_code_and_arguments(void **state)
{
	const struct evm_address token = address_of(0x99);
	struct bytes code = chain_creation_code("Deployment"), data;
	const struct hash word = hash_of(0x12);
	uint8_t expected[DATA_BYTES];
	struct bytes want = data_of(
		expected,
		"8888888888888888888888888888888888888888 0160 01 "
		"9999999999999999999999999999999999999999 01e0 01 "
		"12121212121212121212121212121212121212121212121212121212121212"
		"12 01 07 0380 7777777777777777777777777777777777777777 "
		"60 "
		"0101010101010101010101010101010101010101"
		"000000000000000000000005 "
		"0202020202020202020202020202020202020202"
		"000000000000000200000000 "
		"0303030303030303030303030303030303030303"
		"000000000000000000000007 "
		"5460 02a300 ed4e00 278d00 "
		"0100 02 0160 01 02 "
		"1111111111111111111111111111111111111111 "
		"2222222222222222222222222222222222222222 01 "
		"5555555555555555555555555555555555555555 01 01 09");
	const struct chain_terms terms = some_terms();
	const struct asset_limit limit = {{.b[19] = CHAIN_ASSET_STAKE},
					  {.b[31] = 9}};
	const struct chain_deployment deployment = {
		.implementation = address_of(0x88),
		.members = members,
		.member_count = 3,
		.epoch = 1,
		.token = token,
		.terms = &terms,
		.is_main = true,
		.binding = {word, true, 7},
		.limits = &limit,
		.limit_count = 1,
		.safe = address_of(0x77),
	};
	struct arena a;

	(void)state;
	arena_init(&a, 256 * 1024);
	assert_true(code.size > 1000);
	data = chain_encode_deployment(&a, &deployment);
	assert_int_equal(data.size, code.size + want.size);
	assert_memory_equal(data.data, code.data, code.size);
	assert_memory_equal(data.data + code.size, want.data, want.size);
	code = chain_creation_code("GovernanceToken");
	data = chain_encode_creation(&a, "GovernanceToken", &word, 1);
	assert_int_equal(data.size, code.size + sizeof(word));
	assert_memory_equal(data.data + code.size, &word, sizeof(word));
	/* The treasury is made by `Deployment`; the other is none of ours. */
	assert_null(chain_encode_creation(&a, "Treasury", &word, 1).data);
	assert_null(chain_creation_code("Nonsense").data);
	arena_fini(&a);
}

static size_t check_selectors(const struct chain_selectors *s)
{
	for (size_t i = 0; i < s->count; i++) {
		uint8_t selector[ABI_SELECTOR_BYTES];

		abi_selector(selector, s->entry[i].signature);
		assert_memory_equal(selector, s->entry[i].selector,
				    sizeof(selector));
	}
	return s->count;
}

static void selectors_are_the_hashes_of_their_signatures(void **state)
{
	size_t seen = 0;

	(void)state;
	for (size_t i = 0; i < CHAIN_ARTEFACT_COUNT; i++)
		seen += check_selectors(&CHAIN_ARTEFACTS[i].functions) +
			check_selectors(&CHAIN_ARTEFACTS[i].errors);
	assert_true(seen > 100);
}

/* ---- Events ---- */

static const char ACCOUNT[] =
	"8888888888888888888888888888888888888888888888888888888888888888";

static struct chain_log log_of(const char *signature, const char *second,
			       const char *third, struct bytes data)
{
	struct chain_log log = {.topic_count = third ? 3 : 2, .data = data};
	uint8_t word[DATA_BYTES];

	keccak256(&log.topic[0], signature, strlen(signature));
	memcpy(log.topic[1].b, data_of(word, second).data, HASH_BYTES);
	if (third)
		memcpy(log.topic[2].b, data_of(word, third).data, HASH_BYTES);
	return log;
}

static void events_say_what_happened(void **state)
{
	uint8_t data[DATA_BYTES];
	struct chain_event e;
	struct chain_log log;

	(void)state;
	log = log_of("Settled(uint64,uint8,bytes)", "07", NULL,
		     data_of(data, "02 40 04 9edf864c-"));
	chain_event_decode(&e, &log);
	assert_int_equal(e.kind, CHAIN_EVENT_SETTLED);
	assert_int_equal(e.number, 7);
	assert_int_equal(e.outcome, CHAIN_FAILED);
	assert_int_equal(e.reason.size, 4);
	assert_memory_equal(e.reason.data, "\x9e\xdf\x86\x4c", 4);
	log = log_of("Anchored(uint64,bytes32,bytes32,bytes32)", "0384", NULL,
		     data_of(data, SIXES SIXES " 01- 02-"));
	chain_event_decode(&e, &log);
	assert_int_equal(e.kind, CHAIN_EVENT_ANCHORED);
	assert_int_equal(e.number, 900);
	assert_int_equal(e.checkpoint.b[0], 0x66);
	assert_int_equal(e.state_root.b[0], 1);
	assert_int_equal(e.outcome_root.b[0], 2);
	log = log_of("Deposited(uint64,bytes32,address,uint64)", "03", ACCOUNT,
		     data_of(data, TWOS " 03e8"));
	chain_event_decode(&e, &log);
	assert_int_equal(e.kind, CHAIN_EVENT_DEPOSITED);
	assert_int_equal(e.number, 3);
	assert_int_equal(e.account.b[31], 0x88);
	assert_int_equal(e.from.b[0], 0x22);
	assert_int_equal(e.amount, 1000);
	log = log_of("Settled(uint64,bytes32,uint8,bytes)", "07", ACCOUNT,
		     data_of(data, "03 40 00"));
	chain_event_decode(&e, &log);
	assert_int_equal(e.kind, CHAIN_EVENT_SETTLED);
	assert_int_equal(e.outcome, CHAIN_CANCELLED);
	assert_int_equal(e.number, 7);
	assert_int_equal(e.digest.b[31], 0x88);
	log = log_of("Held(uint64,bytes32,uint64)", "07", ACCOUNT,
		     data_of(data, "03e8"));
	chain_event_decode(&e, &log);
	assert_int_equal(e.kind, CHAIN_EVENT_HELD);
	assert_int_equal(e.digest.b[31], 0x88);
	assert_int_equal(e.until_s, 1000);
}

static void what_has_not_the_form_of_an_event_is_none(void **state)
{
	static const struct {
		const char *name, *signature, *second, *third, *data;
	} ROWS[] = {
		{"another event", "Sent(address,address,uint256)", "07", NULL,
		 "02 40 00"},
		{"a topic too many", "Settled(uint64,uint8,bytes)", "07", "01",
		 "02 40 00"},
		{"a nonce too large", "Settled(uint64,uint8,bytes)",
		 "010000000000000000", NULL, "02 40 00"},
		{"no such outcome", "Settled(uint64,uint8,bytes)", "07", NULL,
		 "04 40 00"},
		{"an outcome too large", "Settled(uint64,uint8,bytes)", "07",
		 NULL, "0101 40 00"},
		{"an offset behind the end", "Settled(uint64,uint8,bytes)",
		 "07", NULL, "02 80 00"},
		{"a length beyond the end", "Settled(uint64,uint8,bytes)", "07",
		 NULL, "02 40 21 9edf864c-"},
		{"an endless offset", "Settled(uint64,uint8,bytes)", "07", NULL,
		 "02 ffffffffffffffff 00"},
		{"an endless length", "Settled(uint64,uint8,bytes)", "07", NULL,
		 "02 40 ffffffffffffffe0"},
		{"a word missing", "Anchored(uint64,bytes32,bytes32,bytes32)",
		 "07", NULL, "01 02"},
		{"an address too large",
		 "Deposited(uint64,bytes32,address,uint64)", "03", ACCOUNT,
		 "01" TWOS " 03e8"},
		{"an amount too large",
		 "Deposited(uint64,bytes32,address,uint64)", "03", ACCOUNT,
		 TWOS " 010000000000000000"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		uint8_t data[DATA_BYTES];
		struct chain_event e;
		struct chain_log log =
			log_of(ROWS[i].signature, ROWS[i].second, ROWS[i].third,
			       data_of(data, ROWS[i].data));

		chain_event_decode(&e, &log);
		if (e.kind != CHAIN_EVENT_NONE || e.number != 0)
			fail_msg("%s", ROWS[i].name);
	}
}

/* ---- In words ---- */

static void calls_are_told_in_words(void **state)
{
	static const struct {
		const char *data, *expected;
	} ROWS[] = {
		{"2fdcfbd2 " TWOS " " THREES " 03e8",
		 "Treasury.sendToken(0x" TWOS ", 0x" THREES ", 1000)"},
		{"a9059cbb " TWOS " 05", "Treasury.transfer(0x" TWOS ", 5)"},
		{"8456cb59", "Treasury.pause()"},
		{"4f1ef286 " TWOS " 40 04 8456cb59-",
		 "Treasury.upgradeToAndCall(0x" TWOS ", 0x8456cb59)"},
		{"273f4940 " SIXES SIXES " 0c",
		 "Treasury.set(0x" SIXES SIXES ", 12)"},
		{"8b788fe2 " TWOS " 8456cb59- 01",
		 "Treasury.allowEmergency(0x" TWOS ", 0x8456cb59, true)"},
		/* Not what it seems: shown as it is. */
		{"8456cb59 01", "Treasury.0x8456cb59" ZEROS_28 "00000001"},
		{"a9059cbb 01" TWOS " 05",
		 "Treasury.0xa9059cbb0000000000000000000000"
		 "01" TWOS ZEROS_28 "00000005"},
		{"12345678 01 01 01 05",
		 "Treasury.0x12345678" ZEROS_28 "00000001" ZEROS_28
		 "00000001" ZEROS_28 "00000001… (132 bytes)"},
		{"12345678", "Treasury.0x12345678"},
		{"", "Treasury.0x"},
	};
	const struct evm_address target = address_of(0x77);
	const struct chain_contracts ours = {.treasury = target};
	const struct chain_contracts others = {.treasury = address_of(1)};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		const char *plain = ROWS[i].expected + strlen("Treasury.");
		struct bytes data;
		uint8_t room[DATA_BYTES];
		char text[512];

		data = data_of(room, ROWS[i].data);
		chain_call_describe(text, sizeof(text), &target, data, &ours);
		assert_string_equal(text, ROWS[i].expected);
		chain_call_describe(text, sizeof(text), &target, data, &others);
		assert_string_equal(text, plain);
		chain_call_describe(text, sizeof(text), &target, data, NULL);
		assert_string_equal(text, plain);
	}
}

static void refusals_are_told_in_words(void **state)
{
	static const struct {
		const char *data, *expected;
	} ROWS[] = {
		{"", "no reason given"},
		{"08c379a0 20 07 7061752273650a-", "pau\\x22se\\x0a"},
		{"08c379a0 20 00", "no reason given"},
		{"08c379a0 20 ff " SIXES SIXES, /* cut */
		 "ffffffffffffffffffffffffffffffff…"},
		{"08c379a0 ff 07",
		 "0x08c379a0" ZEROS_28 "000000ff" ZEROS_28 "00000007"},
		{"305a27a9 20 02 6162-", "StringTooLong(\"ab\")"},
		{"a80bdbcd 20 ff " SIXES SIXES, /* ActionFailed(bytes), cut */
		 "ActionFailed(0x" SIXES SIXES "…)"},
		{"4e487b71 11", "arithmetic overflow or underflow"},
		{"4e487b71 63", "Panic(99)"},
		{"9edf864c 07", "NonceNotNext(7)"},
		{"e450d38c " TWOS " 01 6c6b935b8bbd400000",
		 "ERC20InsufficientBalance(0x" TWOS
		 ", 1, 2000000000000000000000)"},
		{"12345678", "0x12345678"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		uint8_t data[DATA_BYTES];
		char text[512];

		chain_revert_describe(text, sizeof(text),
				      data_of(data, ROWS[i].data));
		assert_string_equal(text, ROWS[i].expected);
	}
}

static void words_that_do_not_fit_end_in_an_ellipsis(void **state)
{
	const struct evm_address target = address_of(0x77);
	uint8_t data[DATA_BYTES];
	struct bytes call = data_of(data, "a9059cbb " TWOS " 05");
	const char *whole = "transfer(0x" TWOS ", 5)";

	(void)state;
	for (size_t size = sizeof("…"); size < 80; size++) {
		char *text = malloc(size);
		size_t length;

		assert_non_null(text);
		chain_call_describe(text, size, &target, call, NULL);
		length = strlen(text);
		assert_true(length < size);
		if (strcmp(text, whole) != 0) {
			assert_string_equal(text + length - strlen("…"), "…");
			assert_memory_equal(text, whole, length - strlen("…"));
			assert_true(size < strlen(whole) + sizeof("…"));
		}
		free(text);
	}
}

static void the_size_bound_is_that_of_a_full_certificate(void **state)
{
	static const uint8_t
		data[LIMIT_CALLS_BYTES / ACTIONS_MAX + TREASURY_CALL_BYTES];
	static const struct chain_member all[LIMIT_VALIDATORS];
	struct evm_signature signed_by[LIMIT_VALIDATORS];
	const struct chain_certificate c = {.members = all,
					    .signature = signed_by,
					    .count = LIMIT_VALIDATORS};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	const struct chain_batch_data batch = {.calls = calls,
					       .call_count = ACTIONS_MAX};
	struct arena a;
	size_t size;

	(void)state;
	memset(signed_by, 1, sizeof(signed_by));
	for (size_t i = 0; i < ACTIONS_MAX; i++)
		calls[i] = (struct chain_call){.data = {data, sizeof(data)}};
	arena_init(&a, (size_t)1 << 20);
	size = chain_encode_execute(&a, &batch, &c).size;
	assert_int_equal(chain_execute_size_max(&batch, c.count), size);
	assert_in_range(size, LIMIT_CALLS_BYTES, 108 * 1024);
	arena_fini(&a);
}

TEST_SUITE(test_chain_contracts)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(certified_calls_are_encoded_as_wallets_do),
		cmocka_unit_test(other_members_are_named_as_wallets_do),
		cmocka_unit_test(terms_are_encoded_as_wallets_do),
		cmocka_unit_test(voters_see_all_of_the_terms_or_none),
		cmocka_unit_test(a_call_with_words_is_its_selector_and_them),
		cmocka_unit_test(a_contract_is_made_by_its_code_and_arguments),
		cmocka_unit_test(selectors_are_the_hashes_of_their_signatures),
		cmocka_unit_test(events_say_what_happened),
		cmocka_unit_test(what_has_not_the_form_of_an_event_is_none),
		cmocka_unit_test(releases_are_read_from_a_transaction),
		cmocka_unit_test(calls_are_told_in_words),
		cmocka_unit_test(refusals_are_told_in_words),
		cmocka_unit_test(words_that_do_not_fit_end_in_an_ellipsis),
		cmocka_unit_test(the_size_bound_is_that_of_a_full_certificate),
	};

	return cmocka_run_group_tests(tests, set_up, NULL);
}
