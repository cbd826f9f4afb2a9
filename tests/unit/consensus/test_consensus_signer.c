/* Consensus with signatures that arrive late. SPEC consensus 11. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static struct bench b;

static void begin(uint32_t me, unsigned int delayed_kinds)
{
	bench_init(&b, me);
	bench_delay(&b, delayed_kinds);
	bench_start(&b);
	bench_work(&b, true);
}

static void release(unsigned int kinds)
{
	bench_delay(&b, b.delayed_kinds & ~kinds);
	bench_wait(&b, 0);
}

static void notarize(uint64_t view)
{
	const struct hash digest = {{(uint8_t)view}};

	bench_certificate(&b, 0xe, VOTE_NOTARIZE, view, &digest);
}

static void a_proposal_waits_for_both_signatures(void **state)
{
	uint64_t built_ms;
	const struct consensus_message *m;

	(void)state;
	begin(1, 1u << VOTE_NOTARIZE | 1u << VOTE_NULLIFY);
	built_ms = b.wall_ms;
	bench_built(&b, 1, 7);
	for (int i = 0; i < 8; i++) { /* beyond the first rebroadcast */
		assert_null(bench_sent(&b, MESSAGE_PROPOSAL));
		assert_null(bench_asked(&b, ASK_BUILD));
		bench_wait(&b, 100);
	}
	assert_int_equal(b.log_count, 0);
	release(1u << VOTE_NOTARIZE);
	m = bench_sent(&b, MESSAGE_PROPOSAL);
	assert_non_null(m);
	assert_true(m->proposal.header.time_ms < built_ms + 100);
	assert_int_equal(m->release_after, 1);
	assert_non_null(bench_sent_vote(&b, VOTE_NOTARIZE, 1));
	bench_fini(&b);
}

static void a_proposal_is_dropped_after_its_timeout(void **state)
{
	(void)state;
	begin(1, 1u << VOTE_PROPOSAL);
	bench_built(&b, 1, 7);
	bench_wait(&b, 200);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	release(~0u);
	assert_int_equal(b.signed_count, 1);
	bench_fini(&b);
}

static void a_late_nullify_never_follows_a_finalize(void **state)
{
	(void)state;
	begin(0, 1u << VOTE_NULLIFY);
	bench_wait(&b, 200);
	notarize(1);
	assert_non_null(bench_sent_vote(&b, VOTE_FINALIZE, 1));
	release(~0u);
	assert_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	bench_fini(&b);
}

static void finalize_follows_when_the_view_has_moved_on(void **state)
{
	(void)state;
	begin(0, 1u << VOTE_FINALIZE);
	bench_wait(&b, 200);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	for (uint64_t view = 1; view <= 3; view++)
		notarize(view);
	release(~0u);
	assert_null(bench_sent_vote(&b, VOTE_FINALIZE, 1));
	assert_non_null(bench_sent_vote(&b, VOTE_FINALIZE, 2));
	assert_non_null(bench_sent_vote(&b, VOTE_FINALIZE, 3));
	bench_fini(&b);
}

/* View 1 has a valid block, and this node's NOTARIZE waits for the signer. */
static struct block_header begin_delayed_vote(void)
{
	struct block_header block;

	begin(0, 1u << VOTE_NOTARIZE | 1u << VOTE_FINALIZE);
	block = bench_block(&b, 1, NULL, 7);
	bench_good_block(&b, &block);
	return block;
}

static void others_finalize(const struct block_header *block)
{
	const struct hash digest = bench_digest(&b, block);
	struct consensus_status status;

	bench_certificate(&b, 0xe, VOTE_NOTARIZE, block->view, &digest);
	bench_propose(&b, block);
	bench_certificate(&b, 0xe, VOTE_FINALIZE, block->view, &digest);
	consensus_status(b.core, &status);
	assert_int_equal(status.finalised_view, block->view);
}

static void assert_release_signs_nothing(void)
{
	const size_t logged = b.log_count;
	const uint32_t signatures = b.signed_count;

	release(~0u);
	assert_null(bench_sent_vote(&b, VOTE_NOTARIZE, 1));
	assert_int_equal(b.log_count, logged);
	assert_int_equal(b.signed_count, signatures);
}

static void a_delayed_vote_is_logged_and_sent_once(void **state)
{
	const struct block_header block = begin_delayed_vote();
	const struct hash digest = bench_digest(&b, &block);
	const struct consensus_message *m;

	(void)state;
	others_finalize(&block);
	bench_wait(&b, 1);
	assert_int_equal(b.signed_count, 0);
	release(~0u);
	m = bench_sent_vote(&b, VOTE_NOTARIZE, 1);
	assert_non_null(m);
	assert_true(hash_equal(&m->vote.what.digest, &digest));
	assert_int_equal(b.up.record_count, 1);
	assert_int_equal(b.up.records[0].size, 1 + VOTE_BYTES);
	assert_int_equal(m->release_after, b.log_count);
	assert_release_signs_nothing();
	bench_fini(&b);
}

static void a_delayed_vote_is_dropped_if_another_block_won(void **state)
{
	struct block_header other;

	(void)state;
	begin_delayed_vote();
	other = bench_block(&b, 1, NULL, 8);
	others_finalize(&other);
	assert_release_signs_nothing();
	bench_fini(&b);
}

static void a_delayed_vote_is_dropped_after_an_own_vote(void **state)
{
	const struct block_header block = begin_delayed_vote();

	(void)state;
	bench_wait(&b, 300);
	assert_non_null(bench_sent_vote(&b, VOTE_NULLIFY, 1));
	others_finalize(&block);
	assert_release_signs_nothing();
	bench_fini(&b);
}

/* Only the bare record is kept, so no certificate moves the node past view 1.
 */
static void a_delayed_vote_binds_the_node_after_a_restart(void **state)
{
	const struct block_header block = begin_delayed_vote();
	const struct block_header other = bench_block(&b, 1, NULL, 8);
	const struct block_header next = bench_block(&b, 2, &block, 9);

	(void)state;
	others_finalize(&block);
	release(~0u);
	b.log[0] = b.log[b.log_count - 1];
	b.log_count = 1;
	bench_restart(&b);
	assert_int_equal(bench_view(&b), 1);
	bench_good_block(&b, &other);
	assert_int_equal(b.signed_count, 1);
	others_finalize(&block);
	bench_good_block(&b, &next);
	assert_non_null(bench_sent_vote(&b, VOTE_NOTARIZE, 2));
	bench_fini(&b);
}

TEST_SUITE(test_consensus_signer)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_proposal_waits_for_both_signatures),
		cmocka_unit_test(a_proposal_is_dropped_after_its_timeout),
		cmocka_unit_test(a_late_nullify_never_follows_a_finalize),
		cmocka_unit_test(finalize_follows_when_the_view_has_moved_on),
		cmocka_unit_test(a_delayed_vote_is_logged_and_sent_once),
		cmocka_unit_test(
			a_delayed_vote_is_dropped_if_another_block_won),
		cmocka_unit_test(a_delayed_vote_is_dropped_after_an_own_vote),
		cmocka_unit_test(a_delayed_vote_binds_the_node_after_a_restart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
