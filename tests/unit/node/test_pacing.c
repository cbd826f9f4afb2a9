/* Tests of block pacing: when to seal a batch and build a block, and which
 * verifications run in the event loop. */
#include "base/clock.h"
#include "node/driver/pacing.h"
#include "node/workers.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

/* Block 1 has batches of four origins, is proposed at 1000 and is finalised
 * after the given time. */
static struct pacing after_one(bool is_near, uint64_t took_ms)
{
	struct pacing c = {.is_near = is_near};

	pacing_proposed(&c, 1, 4, 4, 1000);
	pacing_final(&c, 1, 1000 + took_ms);
	return c;
}

static void a_lone_vote_waits_for_nothing(void **state)
{
	const struct pacing fresh = {.is_near = true}, c = after_one(true, 5);

	(void)state;
	assert_int_equal(pacing_seal_at(&fresh, 2000), 0);
	assert_int_equal(pacing_build_at(&fresh, 2000, 1), 0);
	assert_int_equal(pacing_seal_at(&c, 2000), 0);
	assert_true(pacing_build_at(&c, 2000, 1) <= 2000);
}

/* Like a client that votes again as soon as its previous vote is finalised. */
static void one_busy_origin_waits_for_no_other(void **state)
{
	struct pacing c = after_one(true, 5);

	(void)state;
	pacing_proposed(&c, 2, 1, 1, 1010);
	pacing_final(&c, 2, 1015);
	assert_int_equal(pacing_seal_at(&c, 1015), 0);
	assert_int_equal(pacing_build_at(&c, 1015, 1), 0);
}

static void near_validators_wait_for_the_block_in_progress(void **state)
{
	struct pacing c = after_one(true, 5);

	(void)state;
	pacing_proposed(&c, 2, 4, 4, 1010);
	pacing_final(&c, 1, 1011);
	assert_int_equal(pacing_seal_at(&c, 1012), 1010 + PACING_QUICK_MS);
	assert_int_equal(pacing_build_at(&c, 1012, 4), 1010 + PACING_QUICK_MS);
	pacing_final(&c, 2, 1015);
	assert_int_equal(pacing_seal_at(&c, 1012), 0);
	assert_int_equal(pacing_build_at(&c, 1012, 3), 1015 + PACING_GATHER_MS);
	assert_int_equal(pacing_build_at(&c, 1012, 4), 0);
}

static void far_validators_and_slow_blocks_cause_no_wait(void **state)
{
	struct pacing cases[] = {after_one(false, 5),
				 after_one(true, PACING_QUICK_MS)};

	(void)state;
	for (size_t i = 0; i < 2; i++) {
		assert_int_equal(pacing_build_at(&cases[i], 1040, 0), 0);
		pacing_proposed(&cases[i], 2, 4, 4, 1100);
		assert_int_equal(pacing_seal_at(&cases[i], 1100), 0);
		assert_int_equal(pacing_build_at(&cases[i], 1100, 0), 0);
	}
	/* Fast again, although no block is finalised before the next is
	 * proposed. */
	pacing_proposed(&cases[1], 3, 4, 4, 1105);
	assert_true(pacing_seal_at(&cases[1], 1105) > 1105);
}

static void more_origins_mean_fewer_batches_of_each(void **state)
{
	struct pacing far = after_one(false, 100), near = after_one(true, 5);

	(void)state;
	assert_int_equal(pacing_seal_next_at(&near, 1200),
			 1200 + PACING_NEAR_VIEW_MS);
	assert_int_equal(pacing_seal_next_at(&far, 1200),
			 1200 + PACING_NEAR_VIEW_MS);
	pacing_proposed(&far, 2, 16, 16, 1230);
	assert_true(pacing_seal_next_at(&far, 1200) <= 1230);
	assert_int_equal(pacing_seal_next_at(&far, 1231),
			 1231 + 16 * PACING_ORIGIN_MS);
	pacing_proposed(&far, 3, 128, 128, 1300);
	assert_int_equal(pacing_seal_next_at(&far, 1301),
			 1301 + PACING_FAR_VIEW_MS);
}

/* Propose `count` blocks 2 ms apart, the last of them at 2000. */
static struct pacing after_run(bool is_near, uint64_t count, uint32_t origins)
{
	struct pacing c = {.is_near = is_near, .is_alone = origins == 1};

	for (uint64_t view = 1; view <= count; view++) {
		pacing_proposed(&c, view, origins, 2 * origins,
				2000 - 2 * (count - view));
		pacing_final(&c, view, c.proposed_ms + 1);
	}
	return c;
}

static void only_a_busy_lone_validator_spaces_its_blocks(void **state)
{
	const struct pacing single = after_run(true, 100, 1);
	const struct pacing others[] = {after_run(true, PACING_BURST - 1, 1),
					after_run(true, 100, 4),
					after_run(false, 100, 4)};
	const uint64_t slot_ms = 2000 + PACING_MIN_SPACING_MS;

	(void)state;
	assert_int_equal(pacing_seal_at(&single, 2001), slot_ms);
	assert_int_equal(pacing_build_at(&single, 2001, 1), slot_ms);
	for (size_t i = 0; i < 3; i++) {
		assert_int_equal(pacing_seal_at(&others[i], 2001), 0);
		assert_int_equal(pacing_build_at(&others[i], 2001, 4), 0);
	}
}

static void a_lone_validator_adapts_its_slots_to_its_speed(void **state)
{
	static const uint64_t took_and_slot_ms[][2] = {
		{3, 18}, {9, PACING_SPACING_MS}, {1, PACING_MIN_SPACING_MS}};
	struct pacing c = after_run(true, 100, 1);

	(void)state;
	for (size_t i = 0; i < 3; i++) {
		for (unsigned block = 0; block <= PACING_TIMED_BLOCKS;
		     block++) {
			pacing_proposed(&c, c.view + 1, 1, 2,
					pacing_build_at(&c, c.final_ms, 1));
			pacing_final(&c, c.view,
				     c.proposed_ms + took_and_slot_ms[i][0]);
		}
		assert_int_equal(pacing_build_at(&c, c.final_ms, 1),
				 c.proposed_ms + took_and_slot_ms[i][1]);
	}
}

static void lone_transactions_and_large_blocks_end_the_spacing(void **state)
{
	struct pacing lone = after_run(true, 100, 1);
	struct pacing large = lone;

	(void)state;
	for (unsigned i = 0; i < PACING_LONE_BLOCKS; i++) {
		const uint64_t slot_ms = pacing_seal_at(&lone, lone.final_ms);

		assert_true(slot_ms > lone.final_ms);
		pacing_proposed(&lone, lone.view + 1, 1, 1, slot_ms);
		pacing_final(&lone, lone.view, slot_ms + 1);
	}
	assert_int_equal(pacing_build_at(&lone, lone.final_ms, 1), 0);
	pacing_proposed(&large, 101, 4, PACING_LARGE_TXS, 2002);
	pacing_final(&large, 101, 2003);
	assert_int_equal(pacing_build_at(&large, 2003, 4), 0);
}

static void a_run_of_proposals_cannot_block_a_leader(void **state)
{
	struct pacing c = after_one(true, 5);

	(void)state;
	for (uint64_t view = 2; view < 100; view++) {
		pacing_proposed(&c, view, 512, 512, 1000 + 10 * view);
		assert_true(pacing_build_at(&c, 1020, 0) <=
			    1020 + PACING_QUICK_MS);
		assert_true(pacing_seal_at(&c, 1020) <= 1020 + PACING_QUICK_MS);
	}
}

static void
a_pause_is_as_long_as_the_lag_and_leaves_the_view_its_time(void **state)
{
	(void)state;
	assert_int_equal(pacing_pause_ms(0, 200), 0);
	assert_int_equal(pacing_pause_ms(30, 200), 30);
	assert_int_equal(pacing_pause_ms(60000, 200), 150);
	assert_int_equal(pacing_pause_ms(60000, 1), 0);
}

struct noted {
	struct job job;
	pthread_t thread;
	unsigned *count, place;
	pthread_mutex_t *gate;
};

static void note(struct job *job)
{
	struct noted *n = (struct noted *)job;

	pthread_mutex_lock(n->gate);
	n->thread = pthread_self();
	n->place = (*n->count)++;
	pthread_mutex_unlock(n->gate);
}

static void nothing(struct job *job)
{
	(void)job;
}

static void the_loop_verifies_small_jobs_and_lanes_alternate(void **state)
{
	pthread_mutex_t gate = PTHREAD_MUTEX_INITIALIZER;
	struct ev_loop *loop = ev_loop_new(0);
	struct workers *w = workers_new(loop, 1, 100);
	struct noted jobs[8];
	unsigned count = 0;

	(void)state;
	for (size_t i = 0; i < 8; i++)
		jobs[i] = (struct noted){
			.job = {.lane = i < 7 ? JOB_CLIENTS : JOB_PEERS,
				.run = note,
				.done = nothing,
				.bytes = 1,
				.signatures = i == 1 ? 64 : 1},
			.count = &count,
			.gate = &gate};
	workers_run_short(w);
	assert_true(workers_submit(w, &jobs[0].job));
	workers_run_short(w);
	assert_int_equal(workers_queued_bytes(w), 0);
	assert_int_equal(workers_lag_ms(w), 0);
	assert_true(pthread_equal(jobs[0].thread, pthread_self()));
	/* After a long job, short jobs also go to the thread. */
	pthread_mutex_lock(&gate);
	for (size_t i = 1; i < 8; i++)
		assert_true(workers_submit(w, &jobs[i].job));
	clock_sleep_ms(20);
	assert_true(workers_lag_ms(w) >= 19);
	pthread_mutex_unlock(&gate);
	workers_free(&w);
	for (size_t i = 1; i < 8; i++)
		assert_false(pthread_equal(jobs[i].thread, pthread_self()));
	assert_in_range(jobs[7].place, 1, 2);
	ev_loop_destroy(loop);
}

TEST_SUITE(test_pacing)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lone_vote_waits_for_nothing),
		cmocka_unit_test(one_busy_origin_waits_for_no_other),
		cmocka_unit_test(
			near_validators_wait_for_the_block_in_progress),
		cmocka_unit_test(far_validators_and_slow_blocks_cause_no_wait),
		cmocka_unit_test(more_origins_mean_fewer_batches_of_each),
		cmocka_unit_test(only_a_busy_lone_validator_spaces_its_blocks),
		cmocka_unit_test(
			lone_transactions_and_large_blocks_end_the_spacing),
		cmocka_unit_test(
			a_lone_validator_adapts_its_slots_to_its_speed),
		cmocka_unit_test(a_run_of_proposals_cannot_block_a_leader),
		cmocka_unit_test(
			a_pause_is_as_long_as_the_lag_and_leaves_the_view_its_time),
		cmocka_unit_test(
			the_loop_verifies_small_jobs_and_lanes_alternate),
	};

	return cmocka_run_group_tests_name("cadence", tests, NULL, NULL);
}
