/* Tests of the choice of peers and timeouts for background downloads. */
#include "node/sync/peer_rotation.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define COUNT	3u
#define FAST_MS 100u

static const struct public_key PEERS[COUNT] = {{{0}}, {{1}}, {{2}}};

/* Let an item fail until it is postponed. Returns the set of peers tried. */
static unsigned fail_item(struct peer_rotation *r, enum rotation_failure first)
{
	unsigned tried = 0;
	bool more = true;

	peer_rotation_begin_item(r);
	while (more) {
		if (!r->has_peer)
			peer_rotation_choose(r, PEERS, COUNT);
		assert_false(tried & 1u << r->peer.b[0]);
		more = peer_rotation_fail(r,
					  tried ? ROTATION_NOT_SERVED : first);
		tried |= 1u << r->peer.b[0];
	}
	return tried;
}

static void every_peer_is_tried_once_for_an_item(void **state)
{
	struct peer_rotation r;

	(void)state;
	peer_rotation_init(&r, FAST_MS);
	assert_int_equal(fail_item(&r, ROTATION_NOT_SERVED), 7);
	peer_rotation_choose(&r, PEERS, COUNT);
	peer_rotation_succeed(&r, 0);
	assert_int_equal(fail_item(&r, ROTATION_NOT_SERVED), 7);
}

static void only_a_fast_peer_is_kept(void **state)
{
	struct peer_rotation r;

	(void)state;
	peer_rotation_init(&r, FAST_MS);
	peer_rotation_choose(&r, PEERS, COUNT);
	peer_rotation_succeed(&r, FAST_MS);
	assert_true(r.has_peer);
	peer_rotation_succeed(&r, FAST_MS + 1);
	assert_false(r.has_peer);
	peer_rotation_choose(&r, NULL, 0);
	assert_false(r.has_peer);
	peer_rotation_choose(&r, PEERS, COUNT);
	assert_int_equal(r.peer.b[0], 1);
}

static void the_timeout_adapts_within_its_bounds(void **state)
{
	struct peer_rotation r;

	(void)state;
	peer_rotation_init(&r, FAST_MS);
	fail_item(&r, ROTATION_TIMED_OUT);
	fail_item(&r, ROTATION_NOT_SERVED);
	assert_int_equal(r.timeout_ms, 4000);
	for (int i = 0; i < 10; i++)
		fail_item(&r, ROTATION_TIMED_OUT);
	peer_rotation_succeed(&r, 2000);
	assert_int_equal(r.timeout_ms, 64000);
	peer_rotation_succeed(&r, 1999);
	assert_int_equal(r.timeout_ms, 32000);
	for (int i = 0; i < 10; i++)
		peer_rotation_succeed(&r, 0);
	assert_int_equal(r.timeout_ms, 2000);
}

static void warnings_are_limited_across_items(void **state)
{
	struct peer_rotation r;

	(void)state;
	peer_rotation_init(&r, FAST_MS);
	assert_true(peer_rotation_should_warn(&r, 1000));
	peer_rotation_begin_item(&r);
	assert_false(peer_rotation_should_warn(&r, 60999));
	assert_true(peer_rotation_should_warn(&r, 61000));
}

TEST_SUITE(test_peer_rotation)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_peer_is_tried_once_for_an_item),
		cmocka_unit_test(only_a_fast_peer_is_kept),
		cmocka_unit_test(the_timeout_adapts_within_its_bounds),
		cmocka_unit_test(warnings_are_limited_across_items),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
