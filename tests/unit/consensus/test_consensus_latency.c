/* Tests of the adaptation of delta to a lasting delay. SPEC consensus 9. */
#include "tests/unit/support/consensus_bench.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define BASE_MS 100u
#define ALL	0xfu

static struct bench b;
static struct block_header last;

static void begin(uint64_t first_weight)
{
	const uint64_t weights[] = {first_weight, 1, 1, 1};

	bench_init_weights(&b, CONSENSUS_OBSERVER, weights, 4);
	bench_start(&b);
	bench_work(&b, true);
	last.view = 0;
}

static int end(void **state)
{
	(void)state;
	bench_fini(&b);
	return 0;
}

static uint64_t delta_ms(void)
{
	struct consensus_status status;

	consensus_status(b.core, &status);
	return status.delta_ms;
}

static void certify(enum vote_kind kind, uint64_t after_ms)
{
	const struct hash digest = bench_digest(&b, &last);

	bench_wait(&b, after_ms);
	bench_certificate(&b, b.config.me == 0 ? ALL - 1 : ALL, kind, last.view,
			  &digest);
}

static void notarize(uint64_t round_ms)
{
	last = bench_block(&b, bench_view(&b), last.view ? &last : NULL, 0);
	bench_propose(&b, &last);
	certify(VOTE_NOTARIZE, round_ms);
}

static void finalise(unsigned int blocks, uint64_t round_ms)
{
	while (blocks-- > 0) {
		notarize(round_ms);
		certify(VOTE_FINALIZE, round_ms);
		assert_int_equal(consensus_root(b.core)->view, last.view);
	}
}

static void time_out(uint64_t round_ms)
{
	bench_wait(&b, 2 * delta_ms());
	bench_wait(&b, round_ms);
	bench_certificate(&b, ALL, VOTE_NULLIFY, bench_view(&b), NULL);
}

static void delta_stays_adapted_and_shrinks_again(void **state)
{
	(void)state;
	begin(1);
	finalise(4, 400);
	for (int i = 0; i < 12; i++) {
		assert_int_equal(delta_ms(), 1200);
		finalise(1, 400);
	}
	finalise(4, 1);
	assert_int_equal(delta_ms(), 600);
	finalise(12, 1);
	assert_int_equal(delta_ms(), BASE_MS);
}

static void delta_does_not_exceed_its_maximum(void **state)
{
	(void)state;
	begin(1);
	finalise(12, b.config.delta_max_ms);
	assert_int_equal(delta_ms(), b.config.delta_max_ms);
}

static void views_without_a_proposal_show_the_delay(void **state)
{
	(void)state;
	begin(1);
	time_out(100);
	time_out(100);
	assert_int_equal(delta_ms(), 300);
}

static void one_faulty_leader_does_not_raise_delta(void **state)
{
	(void)state;
	begin(1);
	for (int i = 0; i < 8; i++) {
		if (i % 2)
			time_out(1000);
		else
			finalise(1, 1000);
		assert_int_equal(delta_ms(), BASE_MS);
		finalise(3, 1);
	}
}

static void the_wait_for_a_proposal_does_not_raise_delta(void **state)
{
	(void)state;
	begin(1);
	for (int i = 0; i < 8; i++) {
		bench_wait(&b, 2 * delta_ms());
		bench_wait(&b, 1000);
		finalise(1, 1);
	}
	assert_int_equal(delta_ms(), BASE_MS);
}

static void a_late_finalization_counts_only_without_a_nullify(void **state)
{
	(void)state;
	begin(1);
	for (int i = 0; i < 6; i++) {
		assert_int_equal(delta_ms(), BASE_MS);
		notarize(0);
		if (i < 4)
			bench_vote(&b, 3, VOTE_NULLIFY, last.view, NULL);
		certify(VOTE_FINALIZE, 300);
	}
	assert_int_equal(delta_ms(), 300);
}

static void an_outage_under_a_heavy_leader_has_a_bounded_effect(void **state)
{
	(void)state;
	begin(3);
	finalise(3, 1);
	time_out(3600000);
	assert_int_equal(delta_ms(), 4 * BASE_MS);
}

static void a_slow_network_makes_one_block_per_heartbeat(void **state)
{
	for (uint64_t round_ms = 1; round_ms <= 51; round_ms += 50) {
		bench_init(&b, 0);
		b.config.heartbeat_ms = 5000;
		bench_start(&b);
		last.view = 0;
		finalise(2, round_ms);
		bench_wait(&b, b.config.heartbeat_ms);
		notarize(round_ms);
		assert_int_equal(bench_asked(&b, ASK_BUILD) != NULL,
				 round_ms == 1);
		bench_wait(&b, delta_ms());
		assert_true(round_ms == 1 || bench_asked(&b, ASK_BUILD));
		end(state);
	}
}

static void a_leader_does_not_outwait_nodes_that_have_not_adapted(void **state)
{
	(void)state;
	bench_init(&b, 0);
	bench_start(&b);
	last.view = 0;
	finalise(3, 400);
	bench_work(&b, true);
	bench_step(&b, &(struct consensus_event){
			       .kind = CONSENSUS_BUILT,
			       .built = {.view = 4, .nothing = true}});
	bench_wait(&b, BASE_MS);
	assert_true(delta_ms() > 2 * (uint64_t)BASE_MS);
	assert_non_null(bench_asked(&b, ASK_BUILD));
}

#define TEST(name) cmocka_unit_test_teardown(name, end)

TEST_SUITE(test_consensus_latency)
{
	const struct CMUnitTest tests[] = {
		TEST(delta_stays_adapted_and_shrinks_again),
		cmocka_unit_test(a_slow_network_makes_one_block_per_heartbeat),
		TEST(a_leader_does_not_outwait_nodes_that_have_not_adapted),
		TEST(delta_does_not_exceed_its_maximum),
		TEST(views_without_a_proposal_show_the_delay),
		TEST(one_faulty_leader_does_not_raise_delta),
		TEST(the_wait_for_a_proposal_does_not_raise_delta),
		TEST(a_late_finalization_counts_only_without_a_nullify),
		TEST(an_outage_under_a_heavy_leader_has_a_bounded_effect),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
