/* Tests of what protocol versions 6 and 8 add to transactions. Each addition
 * has exactly one encoding and is invalid in earlier versions, and new keys
 * prove possession. */
#include "tests/unit/support/codec_fixture.h"

#include "base/protocol.h"
#include "governance/members/members.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define ONE "0101010101010101010101010101010101010101010101010101010101010101"
#define TWO "0202020202020202020202020202020202020202020202020202020202020202"

static const struct {
	const char *name;
	const char *digits;
	uint32_t number;
	enum err want;
} CASES[] = {
	{"dates", "08011a015430053806", 10},
	{"dates of a draft", "080112015428053006", 12},
	{"an appeal", "08011a01542a045a020807", 10},
	{"registrars", "08041a01542a2652240a20" ONE "1001", 10},
	{"registrars without a threshold", "08041a01542a2452220a20" ONE, 10,
	 ERR_MALFORMED},
	{"a ballot with an id", "0a26080710012220" ONE, 14},
	{"a short id", "0a0708071001220101", 14, ERR_MALFORMED},
	{"a name", "0a02c3b6", 30},
	{"no name", "", 30},
	{"a name with a NUL", "0a03610062", 30, ERR_MALFORMED},
	{"a name that is no text", "0a01ff", 30, ERR_MALFORMED},
	{"a long name", "0a61" ONE ONE ONE "01", 30, ERR_TOO_LARGE},
	{"an acceptance", "0a20" ONE "1240" ONE TWO "1a0161", 31},
	{"one without a proof", "0a20" ONE, 31, ERR_MALFORMED},
	{"guardians", "0a20" ONE "0a20" TWO "1002", 32},
	{"no guardians", "", 32},
	{"a guardian twice", "0a20" ONE "0a20" ONE "1002", 32, ERR_MALFORMED},
	{"too few guardians", "0a20" ONE "1002", 32, ERR_MALFORMED},
	{"invitations", "08011220" ONE "1220" TWO "1805", 33},
	{"no invitations", "0801", 33, ERR_MALFORMED},
	{"invitations and a member", "08011220" ONE "2220" TWO, 33,
	 ERR_MALFORMED},
	{"a withdrawal", "08021220" ONE, 33},
	{"one that expires", "08021220" ONE "1805", 33, ERR_MALFORMED},
	{"a replacement", "08032220" ONE "2a20" TWO "3240" TWO ONE, 33},
	{"an exclusion", "08042220" ONE "3a0161", 33},
	{"one without a ground", "08042220" ONE, 33, ERR_MALFORMED},
	{"leaving for another", "08052220" ONE, 33, ERR_MALFORMED},
	{"an approval", "0807", 34},
	{"an objection", "0807", 35},
	{"leaving", "", 36},
	{"leaving with more", "0801", 36, ERR_MALFORMED},
};

static enum err decode_before(struct bytes raw)
{
	struct tx tx;

	return codec_tx_decode_as(&tx, &scratch, &GENESIS, raw,
				  PROTOCOL_MEMBERS - 1, NULL);
}

static void each_payload_has_one_encoding_from_its_version_on(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct bytes body = body_with(CASES[i].number, CASES[i].digits);
		struct bytes again;
		struct tx tx;

		if (decode(&tx, seal(body)) != CASES[i].want)
			fail_msg("%s", CASES[i].name);
		if (CASES[i].want)
			continue;
		assert_int_equal(codec_tx_encode_body(&again, &scratch,
						      &tx.payload, &tx.account,
						      tx.nonce, 0, NULL),
				 ERR_OK);
		assert_int_equal(again.size, body.size);
		assert_memory_equal(again.data, body.data, body.size);
		assert_int_equal(decode_before(seal(body)), ERR_MALFORMED);
	}
}

#define BALLOT "0a0408071001"

static void a_hash_replaces_all_ids_from_its_version_on(void **state)
{
	static const struct {
		const char *name;
		const char *digits;
	} BAD[] = {
		{"no ballot", "1220" TWO},
		{"a short hash", BALLOT "120102"},
		{"a long hash", BALLOT "1221" TWO "02"},
		{"an empty hash", BALLOT "1200"},
		{"two hashes", BALLOT "1220" TWO "1220" TWO},
		{"the hash first", "1220" TWO BALLOT},
		{"a ballot behind it", BALLOT "1220" TWO BALLOT},
		{"an id beside it", BALLOT "0a26080810012220" ONE "1220" TWO},
	};
	struct bytes body, again;
	struct tx tx;

	(void)state;
	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++)
		if (decode(&tx, seal(body_with(PAYLOAD_VOTE, BAD[i].digits))) !=
		    ERR_MALFORMED)
			fail_msg("%s", BAD[i].name);
	body = body_with(PAYLOAD_VOTE, BALLOT "1220" TWO);
	assert_int_equal(codec_tx_decode_as(&tx, &scratch, &GENESIS, seal(body),
					    PROTOCOL_IDS_HASH - 1, NULL),
			 ERR_MALFORMED);
	assert_int_equal(decode(&tx, seal(body)), ERR_OK);
	assert_int_equal(payload_since(&tx.payload), PROTOCOL_IDS_HASH);
	assert_int_equal(codec_tx_encode_body(&again, &scratch, &tx.payload,
					      &tx.account, tx.nonce, 0, NULL),
			 ERR_OK);
	assert_int_equal(again.size, body.size);
	assert_memory_equal(again.data, body.data, body.size);
	assert_int_equal(decode(&tx, seal(body_with(PAYLOAD_VOTE, BALLOT))),
			 ERR_OK);
	assert_false(tx.payload.vote.has_ids_hash);
}

static bool is_signed(const struct payload *p)
{
	struct tx tx;

	assert_int_equal(decode(&tx, sign(p)), ERR_OK);
	return tx_is_signed(&tx, &GENESIS);
}

static void a_new_key_signs_for_one_account(void **state)
{
	const uint8_t seed[SEED_BYTES] = {2};
	struct secret_key *fresh = secret_key_from_seed(seed);
	const struct public_key *old = secret_key_public(alice);
	const struct public_key *key = secret_key_public(fresh);
	struct payload accept = {PAYLOAD_ACCEPT, .accept = {*key}};
	struct payload act = {PAYLOAD_REGISTER_ACT,
			      .register_act = {REGISTER_REPLACE, .member = *old,
					       .key = *key}};
	struct hash digest;

	(void)state;
	assert_false(is_signed(&accept));
	member_key_digest(&digest, &GENESIS, old, key);
	sign_message(&accept.accept.proof, fresh, digest.b, HASH_BYTES);
	assert_true(is_signed(&accept));
	act.register_act.proof = accept.accept.proof;
	assert_true(is_signed(&act));
	act.register_act.member.b[0] ^= 1;
	assert_false(is_signed(&act));
	secret_key_free(&fresh);
}

static void only_a_long_description_makes_a_transaction_large(void **state)
{
	struct payload p = {PAYLOAD_SUBMIT,
			    .submit = {TYPE_STANDARD, .title = text("T")}};
	Bcai__Tx__TxBody pb = BCAI__TX__TX_BODY__INIT;
	Bcai__Tx__Vote vote = BCAI__TX__VOTE__INIT;
	Bcai__Tx__Ballot one = BCAI__TX__BALLOT__INIT, *all[LIMIT_TX_BALLOTS];
	char reason[601] = "";
	struct tx tx;

	(void)state;
	p.submit.description = filled(LIMIT_DESCRIPTION_BYTES, 'x');
	assert_true(is_signed(&p));
	p.submit.description.size = LIMIT_SHORT_DESCRIPTION_BYTES + 1;
	assert_int_equal(decode_before(sign(&p)), ERR_MALFORMED);
	one.choice = CHOICE_FOR;
	one.reason = memset(reason, 'x', sizeof(reason) - 1);
	for (size_t i = 0; i < LIMIT_TX_BALLOTS; i++)
		all[i] = &one;
	vote.n_ballots = LIMIT_TX_BALLOTS;
	vote.ballots = all;
	pb.payload_case = BCAI__TX__TX_BODY__PAYLOAD_VOTE;
	pb.vote = &vote;
	assert_int_equal(decode(&tx, loose(&pb)), ERR_TOO_LARGE);
}

TEST_SUITE(test_codec_members)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			each_payload_has_one_encoding_from_its_version_on,
			codec_set_up, codec_tear_down),
		cmocka_unit_test_setup_teardown(
			a_hash_replaces_all_ids_from_its_version_on,
			codec_set_up, codec_tear_down),
		cmocka_unit_test_setup_teardown(a_new_key_signs_for_one_account,
						codec_set_up, codec_tear_down),
		cmocka_unit_test_setup_teardown(
			only_a_long_description_makes_a_transaction_large,
			codec_set_up, codec_tear_down),
	};

	if (crypto_init() != ERR_OK)
		return 1;
	return cmocka_run_group_tests(tests, NULL, NULL);
}
