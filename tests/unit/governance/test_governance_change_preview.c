/* Tests of the preview of a validator set change, before and after it is
 * decided. */
#include "tests/unit/support/validators_fixture.h"

#include "base/protocol.h"
#include "governance/validators/change_preview.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define ABSENT 7u /* not a founder, and never online */

static void look(const struct net *t, uint32_t who, uint64_t weight,
		 struct change_preview *out)
{
	const struct action action = {
		.kind = ACTION_VALIDATORS,
		.validators = {.key = validator_key_of(who), .weight = weight},
	};
	const struct action_list one = {&action, 1};
	struct validator_plan plan;

	change_preview_plan(&plan, t->n.g, &one);
	assert_true(governance_change_preview(t->n.g, &plan, out));
}

static void the_preview_shows_fault_tolerance_before_and_after(void **state)
{
	static const struct {
		const char *name;
		uint32_t down;
		uint32_t joining; /* elected earlier, but offline */
		uint32_t who;
		uint64_t weight;
		struct validators_size there, all;
		enum validators_wait wait;
	} CASES[] = {
		{"nothing", NOBODY, 0, 1, 100, {4, 1}, {4, 1}, WAIT_NONE},
		{"one goes", NOBODY, 0, 1, 0, {3, 0}, {3, 0}, WAIT_NONE},
		{"one weighs most", NOBODY, 0, 1, 200, {4, 0}, {4, 0}, 0},
		{"one goes, one is down", 2, 0, 1, 0, {3, 0}, {3, 0}, 2},
		{"who is absent", NOBODY, 0, ABSENT, 100, {4, 1}, {5, 1}, 1},
		{"one goes, one is absent",
		 NOBODY,
		 ABSENT,
		 1,
		 0,
		 {3, 0},
		 {4, 1},
		 WAIT_JOINING},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct change_preview o;
		struct net t;

		net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
		net_rounds(&t, ROUNDS, CASES[i].down);
		if (CASES[i].joining)
			net_decide(&t, CASES[i].joining, 100);
		look(&t, CASES[i].who, CASES[i].weight, &o);
		if (o.epoch != 1 || o.now.count != 4 || o.now.spare != 1 ||
		    o.there.count != CASES[i].there.count ||
		    o.there.spare != CASES[i].there.spare ||
		    o.all.count != CASES[i].all.count ||
		    o.all.spare != CASES[i].all.spare ||
		    o.wait != CASES[i].wait)
			fail_msg("%s: %u, %u of %u, %u of %u, %u",
				 CASES[i].name, o.epoch, o.there.spare,
				 o.there.count, o.all.spare, o.all.count,
				 o.wait);
		net_fini(&t);
	}
}

static void nobody_leaves_until_enough_have_joined(void **state)
{
	struct action all[5];
	const struct action_list list = {all, 5};
	struct change_preview o;
	struct validator_plan plan;
	struct net t;

	(void)state;
	for (uint32_t i = 0; i < 5; i++) {
		all[i] = (struct action){.kind = ACTION_VALIDATORS};
		all[i].validators.key = validator_key_of(i < 4 ? i : ABSENT);
		all[i].validators.weight = i < 4 ? 0 : 100;
	}
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, 1, NOBODY);
	change_preview_plan(&plan, t.n.g, &list);
	assert_true(governance_change_preview(t.n.g, &plan, &o));
	assert_int_equal(o.there.count, 4);
	assert_int_equal(o.all.count, 1);
	assert_int_equal(o.wait, WAIT_JOINING);
	net_fini(&t);
}

static void a_set_that_is_already_built_comes_first(void **state)
{
	struct change_preview o;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, 1, NOBODY);
	net_decide(&t, 1, 200);
	look(&t, 2, 0, &o);
	assert_int_equal(o.epoch, 2);
	assert_int_equal(o.now.spare, 0); /* one has 200 of 500 */
	net_fini(&t);
}

static void a_network_with_a_fixed_set_has_no_preview(void **state)
{
	struct change_preview o;
	struct validator_plan plan;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES - 1);
	net_rounds(&t, 1, NOBODY);
	change_preview_plan(&plan, t.n.g, &(struct action_list){NULL, 0});
	assert_false(governance_change_preview(t.n.g, &plan, &o));
	net_fini(&t);
}

static void an_upgrade_puts_earlier_decisions_into_effect(void **state)
{
	static const struct {
		uint32_t who;
		uint64_t weight;
		uint32_t version;
		bool holds;
		uint32_t count;
		enum validators_wait wait;
	} CASES[] = {
		{1, 0, PROTOCOL_VALIDATOR_CHANGES, true, 3, WAIT_NONE},
		{ABSENT, 100, PROTOCOL_VALIDATOR_CHANGES, true, 5,
		 WAIT_JOINING},
		{1, 0, PROTOCOL_VALIDATOR_CHANGES - 1, false, 0, WAIT_NONE},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		const struct action action = {
			.kind = ACTION_UPGRADE,
			.upgrade.version = CASES[i].version,
		};
		const struct action_list one = {&action, 1};
		struct change_preview o;
		struct net t;

		net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES - 1);
		net_rounds(&t, ROUNDS, NOBODY);
		net_decide(&t, CASES[i].who, CASES[i].weight);
		assert_int_equal(governance_upgrade_preview(t.n.g, &one, &o),
				 CASES[i].holds);
		if (CASES[i].holds) {
			assert_int_equal(o.epoch, 1);
			assert_int_equal(o.now.count, 4);
			assert_int_equal(o.all.count, CASES[i].count);
			assert_int_equal(o.wait, CASES[i].wait);
		}
		net_fini(&t);
		/* If changes take effect already, an upgrade makes no
		 * difference. */
		net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
		assert_false(governance_upgrade_preview(t.n.g, &one, &o));
		net_fini(&t);
	}
}

/* ---- Once it is decided ---- */

static void expect_upshot(const struct net *t, uint32_t who, uint64_t weight,
			  uint64_t executed_ms,
			  const struct change_result *want)
{
	const struct action action = {
		.kind = ACTION_VALIDATORS,
		.validators = {.key = validator_key_of(who), .weight = weight},
	};
	struct change_result got;

	assert_true(governance_change_result(
		t->n.g, &(struct action_list){&action, 1}, executed_ms, &got));
	assert_int_equal(got.is_made, want->is_made);
	if (want->is_made)
		assert_int_equal(got.epoch, want->epoch);
	assert_int_equal(got.overruled, want->overruled);
	assert_int_equal(got.before.count, want->before.count);
	assert_int_equal(got.before.spare, want->before.spare);
	assert_int_equal(got.after.count, want->after.count);
	assert_int_equal(got.after.spare, want->after.spare);
	assert_int_equal(got.wait, want->wait);
}

static void a_decision_takes_effect_from_its_own_epoch_on(void **state)
{
	const struct change_result first = {
		.is_made = true, .epoch = 1, .before = {4, 1}, .after = {3, 0}};
	const struct change_result second = {
		.is_made = true, .epoch = 2, .before = {3, 0}, .after = {3, 0}};
	uint64_t first_ms, second_ms;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, 1, NOBODY);
	net_decide(&t, 1, 0);
	first_ms = t.n.time_ms;
	expect_upshot(&t, 1, 0, first_ms, &first);
	t.epoch++;
	net_rounds(&t, 1, NOBODY);
	net_decide(&t, 2, 200);
	second_ms = t.n.time_ms;
	t.epoch++;
	net_rounds(&t, 1, NOBODY);
	expect_upshot(&t, 1, 0, first_ms, &first);
	expect_upshot(&t, 2, 200, second_ms, &second);
	net_fini(&t);
}

static void an_absent_validator_is_awaited_until_overruled(void **state)
{
	const struct change_result waits = {
		.before = {4, 1}, .after = {5, 1}, .wait = WAIT_JOINING};
	const struct change_result overruled = {
		.overruled = true, .before = {4, 1}, .after = {4, 1}};
	uint64_t executed_ms;
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VALIDATOR_CHANGES);
	net_rounds(&t, 1, NOBODY);
	net_decide(&t, ABSENT, 100);
	executed_ms = t.n.time_ms;
	expect_upshot(&t, ABSENT, 100, executed_ms, &waits);
	net_decide(&t, ABSENT, 0);
	expect_upshot(&t, ABSENT, 100, executed_ms, &overruled);
	net_fini(&t);
}

TEST_SUITE(test_governance_change_preview)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			the_preview_shows_fault_tolerance_before_and_after),
		cmocka_unit_test(nobody_leaves_until_enough_have_joined),
		cmocka_unit_test(a_set_that_is_already_built_comes_first),
		cmocka_unit_test(a_network_with_a_fixed_set_has_no_preview),
		cmocka_unit_test(an_upgrade_puts_earlier_decisions_into_effect),
		cmocka_unit_test(a_decision_takes_effect_from_its_own_epoch_on),
		cmocka_unit_test(
			an_absent_validator_is_awaited_until_overruled),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
