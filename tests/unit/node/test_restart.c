/* Tests of restarting the only node of a network on its existing data. */
#include "tests/unit/support/node_fixture.h"

#include "base/clock.h"

#include <setjmp.h>
#include <stdarg.h>
#include <time.h>
#include <cmocka.h>

/* Replaces the system clocks, so that a test can set the time back. */
static uint64_t back_ms;

uint64_t clock_mono_us(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (uint64_t)t.tv_sec * 1000000 + (uint64_t)t.tv_nsec / 1000;
}

uint64_t clock_mono_ms(void)
{
	return clock_mono_us() / 1000;
}

void clock_sleep_ms(uint64_t ms)
{
	fail_msg("a node sleeps for %llu ms", (unsigned long long)ms);
}

uint64_t clock_wall_ms(void)
{
	return (uint64_t)time(NULL) * 1000 - back_ms;
}

static const uint64_t ALONE[] = {1};

static struct scene *with_one_final(void)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct hash id;
	struct bytes raw = scene_tx(s, &id);

	txpool_submit(s->node->txpool, raw, false, 0, NULL);
	scene_wait(s, scene_tx_is_final, &id);
	return s;
}

static void finalised_batches_are_not_proposed_again(void **state)
{
	struct scene *s = with_one_final();

	(void)state;
	scene_restart(s);
	assert_int_equal(batchpool_count(s->node->batches), 0);
	scene_free(s);
}

/* Two batches with one sequence number would be evidence against the
 * validator. */
static void a_clock_set_back_repeats_no_sequence(void **state)
{
	struct scene *s = with_one_final();
	uint64_t next = s->node->seal.next_sequence;

	(void)state;
	back_ms = 3600000;
	scene_restart(s);
	back_ms = 0;
	assert_true(s->node->seal.next_sequence >= next);
	scene_free(s);
}

/* An observer may become a validator while it runs. */
static void an_observer_has_its_sign_log_open(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 1);

	(void)state;
	assert_non_null(s->node->signlog);
	assert_int_equal(s->node->me, CONSENSUS_OBSERVER);
	assert_int_equal(epoch_me(s->node, 0), CONSENSUS_OBSERVER);
	assert_null(s->node->note);
	scene_free(s);
}

static void break_sign_log(const struct scene *s)
{
	char path[FILE_PATH_BYTES];
	FILE *f;

	assert_int_equal(file_path(path, s->folder, "keys/sign.log"), ERR_OK);
	f = fopen(path, "r+");
	assert_non_null(f);
	assert_int_equal(fwrite("no log", 6, 1, f), 1);
	assert_int_equal(fclose(f), 0);
}

static void an_unusable_sign_log_stops_only_a_validator(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 1);
	struct err_text text = {""};

	(void)state;
	break_sign_log(s);
	scene_restart(s);
	assert_null(s->node->signlog);
	scene_free(s);

	s = scene_new(ALONE, 1, 0);
	assert_int_equal(s->node->me, 0);
	node_free(&s->node);
	break_sign_log(s);
	assert_int_equal(node_new(&s->node, s->b.loop, config_get(s->config),
				  NULL, &text),
			 ERR_DATA_DAMAGED);
	scene_free(s);
}

/* A node that no longer validates forwards the transactions of its unfinished
 * batches, except those of an expired batch. */
static void an_expired_batch_does_not_prevent_a_start(void **state)
{
	struct scene *s = scene_new(ALONE, 1, 0);
	struct store_batch stored;
	const struct store_batch *list[] = {&stored};
	struct batch_ref ref;

	(void)state;
	store_batch_init(&stored);
	back_ms = 3600000;
	blockstore_put_unfinished(&stored, &ref, scene_batch(s, 1, &ref));
	back_ms = 0;
	blockstore_put_unfinished(&stored, &ref, scene_batch(s, 2, &ref));
	assert_int_equal(store_write(s->node->store, list, 1, true, NULL),
			 ERR_OK);
	store_batch_fini(&stored);
	assert_int_equal(config_set_value(s->config, "role", "observer",
					  CONFIG_FLAG, NULL),
			 ERR_OK);
	scene_restart(s);
	assert_int_equal(txpool_count(s->node->txpool), 1);
	scene_free(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finalised_batches_are_not_proposed_again),
		cmocka_unit_test(a_clock_set_back_repeats_no_sequence),
		cmocka_unit_test(an_observer_has_its_sign_log_open),
		cmocka_unit_test(an_unusable_sign_log_stops_only_a_validator),
		cmocka_unit_test(an_expired_batch_does_not_prevent_a_start),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
