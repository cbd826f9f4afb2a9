/* The encoding of privacy modes, hidden ballots and trustees' messages, and the
 * proofs that count as signatures. */
#include "governance/hidden/ballot.h"
#include "tests/unit/support/codec_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static enum err decode_as_9(struct bytes raw)
{
	struct tx tx;

	return codec_tx_decode_as(&tx, &arena, &GENESIS, raw,
				  PROTOCOL_HIDDEN_VOTES - 1, NULL);
}

static void the_privacy_mode_needs_version_10(void **state)
{
	struct payload submit = {
		PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_STANDARD, .title = text("T")}};
	struct payload amend = {PAYLOAD_AMEND, .amend = {1, text("T")}};
	struct tx tx;

	(void)state;
	for (uint32_t mode = 0; mode <= PRIVACY_SECRET; mode++) {
		const enum err old = mode ? ERR_MALFORMED : ERR_OK;

		submit.submit.privacy = amend.amend.privacy = mode;
		assert_int_equal(decode(&tx, sign(&submit)), ERR_OK);
		assert_int_equal(tx.payload.submit.privacy, mode);
		assert_int_equal(decode(&tx, sign(&amend)), ERR_OK);
		assert_int_equal(tx.payload.amend.privacy, mode);
		assert_int_equal(decode_as_9(sign(&submit)), old);
		assert_int_equal(decode_as_9(sign(&amend)), old);
	}
	assert_int_equal(
		decode(&tx, seal(body_with(PAYLOAD_SUBMIT, "08011a01544001"))),
		ERR_OK);
	assert_int_equal(
		decode(&tx, seal(body_with(PAYLOAD_SUBMIT, "08011a01544003"))),
		ERR_MALFORMED);
	assert_int_equal(
		decode(&tx, seal(body_with(PAYLOAD_SUBMIT, "08011a01544000"))),
		ERR_MALFORMED);
}

static uint8_t field[HIDDEN_FIELD_BYTES];

static struct ballot hidden_ballot(void)
{
	const struct proposal p = {
		.number = 7, .id = {{1}}, .vote_key = point_base(scalar_of(5))};
	struct ballot b = {.choice = CHOICE_AGAINST};

	assert_int_equal(hidden_ballot_seal(&b, field, &p, NULL, 3,
					    &(struct group_seed){{9}}, NULL),
			 ERR_OK);
	return b;
}

static bool is_signed(const struct payload *p)
{
	struct tx tx;

	assert_int_equal(decode(&tx, sign(p)), ERR_OK);
	assert_int_equal(tx_verification_cost(&tx), 1 + HIDDEN_PROOF_COST);
	return tx_is_signed(&tx, &GENESIS);
}

static void a_false_ballot_proof_is_a_false_signature(void **state)
{
	struct ballot both[] = {{.proposal = 1, .choice = CHOICE_FOR},
				hidden_ballot()};
	const struct payload p = {PAYLOAD_VOTE, .vote = {both, 2}};

	(void)state;
	assert_true(is_signed(&p));
	assert_int_equal(decode_as_9(sign(&p)), ERR_MALFORMED);
	for (size_t i = 0; i < sizeof(field); i++) {
		field[i] ^= 1;
		assert_false(is_signed(&p));
		field[i] ^= 1;
	}
	both[1].id.b[0]++;
	assert_false(is_signed(&p));
}

static void a_hidden_ballot_has_nothing_in_the_clear(void **state)
{
	const struct ballot good = hidden_ballot();
	struct ballot bad[] = {good, good, good, good, good, good};
	struct payload p = {PAYLOAD_VOTE, .vote = {&good, 1, true}};

	(void)state;
	assert_int_equal(codec_tx_check_payload(&p, NULL), ERR_MALFORMED);
	bad[0].choice = CHOICE_FOR;
	bad[1].has_id = false;
	bad[2].reason = text("why");
	bad[3].marks = text("\1\1");
	bad[4].hidden.size--;
	bad[5].hidden.size = 0;
	for (size_t i = 0; i < sizeof(bad) / sizeof(*bad); i++) {
		p.vote = (struct payload_vote){&bad[i], 1};
		assert_int_equal(codec_tx_check_payload(&p, NULL),
				 ERR_MALFORMED);
	}
	/* The general decoder must not drop the field that the fast path
	 * refused. */
	assert_int_equal(
		decode(&(struct tx){0},
		       seal(body_with(PAYLOAD_VOTE, "0a0708011001320100"))),
		ERR_MALFORMED);
}

static void each_step_of_a_trustee_has_its_sizes(void **state)
{
	static const struct {
		uint32_t step, part;
		size_t size;
	} GOOD[] = {
		{TRUSTEE_COMMIT, 0, 64},   {TRUSTEE_DEAL, 0, 64},
		{TRUSTEE_DEAL, 0, 352},	   {TRUSTEE_CONFIRM, 0, 64},
		{TRUSTEE_COMPLAIN, 0, 33}, {TRUSTEE_SHARE, 0, 32},
		{TRUSTEE_HEAD, 0, 128},	   {TRUSTEE_HEAD, 0, 288},
		{TRUSTEE_ROWS, 63, 160},   {TRUSTEE_ROWS, 63, 57376},
	};
	struct tx tx;

	(void)state;
	for (size_t i = 0; i < sizeof(GOOD) / sizeof(*GOOD); i++) {
		const struct payload p = {
			PAYLOAD_TRUSTEE,
			.trustee = {9, GOOD[i].step, 255, GOOD[i].part,
				    filled(GOOD[i].size, 'x')}};
		const struct payload_trustee *t = &tx.payload.trustee;
		struct payload bad[] = {p, p, p, p, p};

		assert_int_equal(decode(&tx, sign(&p)), ERR_OK);
		assert_true(t->proposal == 9 && t->step == GOOD[i].step &&
			    t->round == 255 && t->part == GOOD[i].part &&
			    t->data.size == GOOD[i].size);
		assert_memory_equal(t->data.data, p.trustee.data.data,
				    t->data.size);
		assert_int_equal(decode_as_9(sign(&p)), ERR_MALFORMED);
		bad[0].trustee.data.size--;
		bad[1].trustee.part++;
		bad[2].trustee.round++;
		bad[3].trustee.step = 0;
		bad[4].trustee.step = TRUSTEE_LOST + 1;
		for (size_t k = 0; k < sizeof(bad) / sizeof(*bad); k++)
			assert_int_equal(codec_tx_check_payload(&bad[k], NULL),
					 ERR_MALFORMED);
	}
}

TEST_SUITE(test_codec_hidden)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_privacy_mode_needs_version_10),
		cmocka_unit_test(a_false_ballot_proof_is_a_false_signature),
		cmocka_unit_test(a_hidden_ballot_has_nothing_in_the_clear),
		cmocka_unit_test(each_step_of_a_trustee_has_its_sizes),
	};

	if (crypto_init())
		return EXIT_FAILURE;
	return cmocka_run_group_tests(tests, codec_set_up, codec_tear_down);
}
