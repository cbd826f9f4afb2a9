/* Tests of the payloads that change the validator set. Each has exactly one
 * encoding and is invalid before the protocol version that introduces it. */
#include "tests/unit/support/codec_fixture.h"

#include "base/assert.h"
#include "base/hex.h"
#include "base/protocol.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define B32 "0101010101010101010101010101010101010101010101010101010101010101"
#define Z32 "0000000000000000000000000000000000000000000000000000000000000000"

static enum err read_as(struct tx *out, struct bytes raw, uint32_t version)
{
	struct err_text why;

	return codec_tx_decode_as(out, &scratch, &GENESIS, raw, version, &why);
}

#define HOST	   "0a0161"
#define PORT	   "1001"
#define VERSION	   "1803"
#define OWNER	   "2220" B32
#define CHECKPOINT "28053220" B32

static const struct {
	const char *name;
	uint32_t number;
	const char *digits;
	enum err want;
} CASES[] = {
	{"a declaration", 26, HOST PORT VERSION OWNER CHECKPOINT, ERR_OK},
	{"without host and owner", 26, VERSION CHECKPOINT, ERR_OK},
	{"a host without a port", 26, HOST VERSION CHECKPOINT, ERR_MALFORMED},
	{"a port without a host", 26, PORT VERSION CHECKPOINT, ERR_MALFORMED},
	{"the last port", 26, HOST "10ffff03" VERSION CHECKPOINT, ERR_OK},
	{"one behind it", 26, HOST "10808004" VERSION CHECKPOINT,
	 ERR_MALFORMED},
	{"a host with a blank", 26, "0a0120" PORT VERSION CHECKPOINT,
	 ERR_MALFORMED},
	{"an owner in zeros", 26, VERSION "2220" Z32 CHECKPOINT, ERR_MALFORMED},
	{"a short owner", 26, VERSION "220101" CHECKPOINT, ERR_MALFORMED},
	{"without a version", 26, CHECKPOINT, ERR_MALFORMED},
	{"without a height", 26, VERSION "3220" B32, ERR_MALFORMED},
	{"without a checkpoint", 26, VERSION "2805", ERR_MALFORMED},
	{"who leaves", 27, "", ERR_OK},
	{"who leaves, saying more", 27, "0801", ERR_MALFORMED},
	{"one for another", 28, "0a20" B32 "1240" B32 B32, ERR_OK},
	{"without a signature", 28, "0a20" B32, ERR_MALFORMED},
	{"with another owner", 28, "0a20" B32 "1240" B32 B32 "1a20" B32,
	 ERR_OK},
	{"with an owner in zeros", 28, "0a20" B32 "1240" B32 B32 "1a20" Z32,
	 ERR_MALFORMED},
	{"evidence", 29, "0a03010203", ERR_OK},
	{"no evidence", 29, "", ERR_MALFORMED},
	{"a rotation", 23,
	 "08011004"
	 "2220" B32 "2a40" B32 B32,
	 ERR_OK},
	{"a fifth kind of signature", 23,
	 "08011005"
	 "2220" B32 "2a40" B32 B32,
	 ERR_MALFORMED},
};
#define CASE_COUNT (sizeof(CASES) / sizeof(CASES[0]))

static void each_payload_has_one_encoding(void **state)
{
	(void)state;
	for (size_t i = 0; i < CASE_COUNT; i++) {
		struct bytes raw =
			seal(body_with(CASES[i].number, CASES[i].digits));
		struct tx tx;
		enum err err = read_as(&tx, raw, PROTOCOL_VALIDATOR_CHANGES);

		if (err != CASES[i].want)
			fail_msg("%s: %s", CASES[i].name, error_name(err));
	}
}

/* All releases must agree on which batches are invalid. */
static void an_earlier_version_refuses_these_payloads(void **state)
{
	(void)state;
	for (size_t i = 0; i < CASE_COUNT; i++) {
		struct bytes raw =
			seal(body_with(CASES[i].number, CASES[i].digits));
		struct tx tx;

		assert_int_equal(
			read_as(&tx, raw, PROTOCOL_VALIDATOR_CHANGES - 1),
			ERR_MALFORMED);
	}
}

static void a_signed_transaction_is_decoded_again(void **state)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	struct tx tx;

	(void)state;
	p.declare.host = text("node-1.example.org");
	p.declare.port = 65535;
	p.declare.protocol = 3;
	p.declare.height = UINT64_MAX;
	memset(&p.declare.owner, 0x61, sizeof(p.declare.owner));
	memset(&p.declare.checkpoint, 0x62, sizeof(p.declare.checkpoint));
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_VALIDATOR_CHANGES),
			 ERR_OK);
	assert_int_equal(tx.payload.declare.host.size, p.declare.host.size);
	assert_memory_equal(tx.payload.declare.host.data, p.declare.host.data,
			    p.declare.host.size);
	assert_int_equal(tx.payload.declare.port, 65535);
	assert_int_equal(tx.payload.declare.protocol, 3);
	assert_true(tx.payload.declare.height == UINT64_MAX);
	assert_memory_equal(&tx.payload.declare.owner, &p.declare.owner,
			    PUBLIC_KEY_BYTES);
	assert_memory_equal(&tx.payload.declare.checkpoint,
			    &p.declare.checkpoint, HASH_BYTES);

	p = (struct payload){.kind = PAYLOAD_REPLACE};
	memset(&p.replace, 0x63, sizeof(p.replace));
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_VALIDATOR_CHANGES),
			 ERR_OK);
	assert_memory_equal(&tx.payload.replace, &p.replace, sizeof(p.replace));

	p = (struct payload){.kind = PAYLOAD_EVIDENCE};
	p.evidence.raw = filled(LIMIT_EVIDENCE_BYTES, 'e');
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_VALIDATOR_CHANGES),
			 ERR_OK);
	assert_int_equal(tx.payload.evidence.raw.size, LIMIT_EVIDENCE_BYTES);
	assert_memory_equal(tx.payload.evidence.raw.data, p.evidence.raw.data,
			    LIMIT_EVIDENCE_BYTES);

	p = (struct payload){.kind = PAYLOAD_SPONSOR};
	memset(&p.sponsor, 0x51, sizeof(p.sponsor));
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_SPONSORED_NODES),
			 ERR_OK);
	assert_memory_equal(&tx.payload.sponsor, &p.sponsor, sizeof(p.sponsor));
	p.sponsor.proof = (struct signature){{0}};
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_SPONSORED_NODES),
			 ERR_OK);
	assert_memory_equal(&tx.payload.sponsor, &p.sponsor, sizeof(p.sponsor));

	p = (struct payload){.kind = PAYLOAD_LEAVE};
	assert_int_equal(read_as(&tx, sign(&p), PROTOCOL_VALIDATOR_CHANGES),
			 ERR_OK);
	assert_int_equal(tx.payload.kind, PAYLOAD_LEAVE);
}

static void payload_sizes_are_bounded(void **state)
{
	struct payload p = {.kind = PAYLOAD_EVIDENCE};

	(void)state;
	p.evidence.raw = filled(LIMIT_EVIDENCE_BYTES + 1, 'e');
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_TOO_LARGE);
	p = (struct payload){.kind = PAYLOAD_DECLARE};
	p.declare.port = p.declare.protocol = 3;
	p.declare.height = 1;
	p.declare.host = filled(LIMIT_HOST_BYTES, 'h');
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_OK);
	p.declare.host = filled(LIMIT_HOST_BYTES + 1, 'h');
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_TOO_LARGE);
}

TEST_SUITE(test_codec_validators)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_payload_has_one_encoding),
		cmocka_unit_test(an_earlier_version_refuses_these_payloads),
		cmocka_unit_test(a_signed_transaction_is_decoded_again),
		cmocka_unit_test(payload_sizes_are_bounded),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests(tests, codec_set_up, codec_tear_down);
}
