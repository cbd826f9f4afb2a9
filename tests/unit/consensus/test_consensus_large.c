/* Tests of the rules that limit a node's work in large validator sets. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define VALIDATORS    16u
#define QUORUM	      11u
#define LAST_QUORUM   0xffe0u /* validators 5 to 15 */
#define STANDSTILL_MS 500u

static void start(struct bench *b, uint32_t me)
{
	bench_init_weights(b, me, NULL, VALIDATORS);
	bench_start(b);
}

static void a_standstill_repeats_certificates_in_turns(void **state)
{
	unsigned repeaters[4] = {0};
	struct bench b;

	(void)state;
	for (uint32_t me = 0; me < 4; me++) {
		struct voter_set asked = {{0}};

		start(&b, me);
		bench_certificate(&b, LAST_QUORUM, VOTE_NULLIFY, 1, NULL);
		bench_certificate(&b, LAST_QUORUM, VOTE_NULLIFY, 2, NULL);
		bench_work(&b, true);
		for (size_t round = 0; round < 4; round++) {
			uint32_t to;

			bench_wait(&b, STANDSTILL_MS);
			assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 3));
			to = bench_sent(&b, MESSAGE_REQUEST)->to;
			assert_int_equal(to == CONSENSUS_ALL,
					 bench_sent_certificate(
						 &b, VOTE_NULLIFY, 1) != NULL);
			if (to == CONSENSUS_ALL)
				repeaters[round]++;
			else
				voter_set_add(&asked, to);
		}
		assert_int_equal(voter_set_count(&asked), 3);
		bench_fini(&b);
	}
	for (size_t round = 0; round < 4; round++)
		assert_int_equal(repeaters[round], 1);
}

static void few_validators_respond_to_a_late_nullify(void **state)
{
	const struct hash digest = {{1}};
	unsigned responses = 0;
	struct bench b;

	(void)state;
	for (uint32_t me = 0; me < 4; me++) {
		start(&b, me);
		bench_certificate(&b, LAST_QUORUM, VOTE_NOTARIZE, 1, &digest);
		bench_vote(&b, 4, VOTE_NULLIFY, 1, NULL);
		responses +=
			bench_sent_certificate(&b, VOTE_NOTARIZE, 1) != NULL;
		bench_fini(&b);
	}
	assert_int_equal(responses, 1);
}

/* Counts its calls. A signature is forged if its third byte is set. */
static bool verify(void *context, const struct public_key *key,
		   const void *bytes, size_t size,
		   const struct signature *signature)
{
	(void)key;
	(void)bytes;
	(void)size;
	++*(unsigned *)context;
	return signature->b[2] == 0;
}

static unsigned verifications(const struct bench *b,
			      const struct certificate *c, enum err result)
{
	unsigned count = 0;

	assert_int_equal(
		consensus_verify_certificate(b->core, c, verify, &count),
		result);
	return count;
}

static void only_identical_votes_are_skipped_in_a_certificate(void **state)
{
	struct signature signatures[QUORUM];
	struct certificate other, c = {.what = {.kind = VOTE_NOTARIZE,
						.epoch = 2,
						.view = 1,
						.digest = {{1}}},
				       .signatures = signatures};
	struct bench b;

	(void)state;
	for (uint32_t v = VALIDATORS - QUORUM; v < VALIDATORS; v++) {
		voter_set_add(&c.voters, v);
		signatures[c.count++] =
			(struct signature){{(uint8_t)(v + 1), VOTE_NOTARIZE}};
	}
	start(&b, 0);
	assert_int_equal(verifications(&b, &c, ERR_OK), QUORUM);
	bench_votes(&b, 0xff00u, VOTE_NOTARIZE, 1, &c.what.digest);
	assert_int_equal(verifications(&b, &c, ERR_OK), QUORUM - 8);
	other = c;
	other.what.digest.b[0]++;
	assert_int_equal(verifications(&b, &other, ERR_OK), QUORUM);
	other = c;
	other.what.kind = VOTE_FINALIZE;
	assert_int_equal(verifications(&b, &other, ERR_OK), QUORUM);
	other = c;
	other.what.view += b.config.window;
	assert_int_equal(verifications(&b, &other, ERR_OK), QUORUM);
	other = c;
	other.what.epoch++;
	assert_int_equal(verifications(&b, &other, ERR_BAD_CERTIFICATE), 0);
	signatures[QUORUM - 1].b[2] = 1;
	assert_int_equal(verifications(&b, &c, ERR_BAD_CERTIFICATE),
			 QUORUM - 7);
	bench_fini(&b);
}

static void an_empty_block_waits_a_delta_for_the_finalization(void **state)
{
	struct block_header header;
	struct hash digest;
	struct bench b;

	(void)state;
	start(&b, 2);
	header = bench_block(&b, 1, NULL, 1);
	digest = bench_digest(&b, &header);
	bench_good_block(&b, &header);
	bench_certificate(&b, LAST_QUORUM, VOTE_NOTARIZE, 1, &digest);
	bench_wait(&b, b.config.delta_ms - 1);
	assert_null(bench_asked(&b, ASK_BUILD));
	assert_int_equal(b.up.timer_ms, b.now_ms + 1);
	bench_wait(&b, 1);
	assert_true(bench_asked(&b, ASK_BUILD)->may_be_empty);
	bench_fini(&b);
}

TEST_SUITE(test_consensus_large)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standstill_repeats_certificates_in_turns),
		cmocka_unit_test(few_validators_respond_to_a_late_nullify),
		cmocka_unit_test(
			only_identical_votes_are_skipped_in_a_certificate),
		cmocka_unit_test(
			an_empty_block_waits_a_delta_for_the_finalization),
	};

	return cmocka_run_group_tests_name("large sets", tests, NULL, NULL);
}
