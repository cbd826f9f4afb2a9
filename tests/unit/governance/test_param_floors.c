/* The limits that descriptors put on changes of parameters. SPEC authority 2.4.
 */
#include "governance/internal.h"
#include "governance/proposals/execute.h"
#include "tests/unit/support/governance_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static void found(struct test_gov *n, bool is_protected)
{
	struct governance_params params;

	gov_params(&params);
	governance_params_members(&params, PROTOCOL_VERSION);
	params.value[PARAM_PARAMETER_COOLDOWN_MS] = 0;
	params.value[PARAM_MEMBERS_PROTECTION] = is_protected;
	gov_init(n, &params);
	governance_set_protocol(n->g, PROTOCOL_VERSION);
}

static enum err run(struct test_gov *n, struct execution x,
		    struct action_list actions)
{
	x.height = n->height;
	x.time_ms = n->time_ms;
	return execute_actions(n->g, &x, &actions, &n->text);
}

static const struct execution VOTE = {.type = TYPE_CONSTITUTIONAL};

static enum err set(struct test_gov *n, const char *name, uint64_t value)
{
	const struct action a = set_param(name, value);

	return run(n, VOTE, (struct action_list){&a, 1});
}

static void expect_floor(const char *name, uint64_t floor)
{
	const struct action below = set_param(name, floor - 1);
	const struct action_list list = {&below, 1};
	struct execution urgent = {.type = TYPE_EMERGENCY};
	struct test_gov n;

	found(&n, true);
	n.g->params.value[governance_param_find(name)] = floor + MS_DAY;
	assert_int_equal(run(&n, VOTE, list), ERR_PARAMETER_BOUNDS);
	assert_non_null(strstr(n.text.text, "no vote can lower it below"));
	assert_int_equal(run(&n, urgent, list), ERR_PARAMETER_BOUNDS);
	urgent.reverts = true;
	assert_int_equal(run(&n, urgent, list), ERR_PARAMETER_BOUNDS);
	assert_int_equal(set(&n, name, floor), ERR_OK);
	n.g->params.value[PARAM_MEMBERS_PROTECTION] = 0;
	assert_int_equal(run(&n, VOTE, list), ERR_OK);
	gov_fini(&n);
}

static void no_decision_breaks_a_floor(void **state)
{
	(void)state;
	expect_floor("register.probation_ms", 14 * MS_DAY);
	expect_floor("register.appeal_ms", 14 * MS_DAY);
	expect_floor("register.exclude_delay_ms", 14 * MS_DAY);
	expect_floor("register.contested_delay_ms", 14 * MS_DAY);
	expect_floor("register.replace_delay_ms", 3 * MS_DAY);
	expect_floor("standard.voting_ms", 3 * MS_DAY);
	expect_floor("constitutional.voting_ms", 3 * MS_DAY);
}

static void a_value_below_its_floor_can_only_rise(void **state)
{
	struct test_gov n;

	(void)state;
	found(&n, true);
	n.g->params.value[PARAM_REGISTER_APPEAL_MS] = MS_DAY;
	assert_int_equal(set(&n, "register.appeal_ms", MS_DAY - 1),
			 ERR_PARAMETER_BOUNDS);
	assert_int_equal(set(&n, "register.appeal_ms", 2 * MS_DAY), ERR_OK);
	assert_int_equal(set(&n, "register.appeal_ms", MS_DAY),
			 ERR_PARAMETER_BOUNDS);
	gov_sleep(&n, MS_DAY);
	assert_int_equal(gov_param(&n, "register.appeal_ms"), 2 * MS_DAY);
	gov_fini(&n);
}

static void floors_apply_from_the_decision_to_protect(void **state)
{
	const struct action lower = set_param("register.appeal_ms", MS_DAY);
	const struct action both[] = {lower, set_param("members.protection", 1),
				      lower};
	struct test_gov n;

	(void)state;
	found(&n, false);
	for (size_t first = 0; first < 2; first++)
		assert_int_equal(
			run(&n, VOTE, (struct action_list){both + first, 2}),
			ERR_PARAMETER_BOUNDS);
	assert_int_equal(set(&n, "register.appeal_ms", MS_DAY), ERR_OK);
	assert_int_equal(set(&n, "standard.voting_ms", 4 * MS_DAY), ERR_OK);
	assert_int_equal(set(&n, "members.protection", 1), ERR_OK);
	assert_int_equal(set(&n, "register.probation_ms", 0),
			 ERR_PARAMETER_BOUNDS);
	gov_sleep(&n, MS_DAY);
	assert_int_equal(gov_param(&n, "members.protection"), 1);
	assert_int_equal(gov_param(&n, "register.appeal_ms"), 30 * MS_DAY);
	assert_int_equal(gov_param(&n, "standard.voting_ms"), 4 * MS_DAY);
	gov_fini(&n);
}

static void protection_is_constitutional_and_permanent(void **state)
{
	const struct action on = set_param("members.protection", 1);
	struct test_gov n;

	(void)state;
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		assert_int_equal(action_is_allowed(type, &on, PROTOCOL_VERSION),
				 type == TYPE_CONSTITUTIONAL);
	found(&n, false);
	assert_int_equal(set(&n, "members.protection", 0),
			 ERR_PARAMETER_BOUNDS);
	assert_int_equal(set(&n, "members.protection", 1), ERR_OK);
	assert_int_equal(set(&n, "members.protection", 0),
			 ERR_PARAMETER_BOUNDS);
	gov_sleep(&n, MS_DAY);
	assert_int_equal(set(&n, "members.protection", 0),
			 ERR_PARAMETER_BOUNDS);
	gov_fini(&n);
}

static void the_columns_of_each_descriptor_agree(void **state)
{
	(void)state;
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		struct governance_param_info info;

		governance_param_info(&info, i);
		assert_int_equal(info.class == PARAM_EMERGENCY,
				 info.proposal_types >> TYPE_EMERGENCY & 1);
		assert_int_equal(info.type != 0,
				 info.thresholds == PARAM_NEEDS_OWN_TYPE);
		if (info.floor || info.subject != PARAM_ON_OTHER ||
		    info.proposal_types == PARAM_BY_CONSTITUTIONAL)
			assert_int_not_equal(info.thresholds, PARAM_NEEDS_NONE);
		if (info.type)
			assert_ptr_equal(strstr(info.name,
						proposal_type_name(info.type)),
					 info.name);
	}
}

TEST_SUITE(test_param_floors)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_decision_breaks_a_floor),
		cmocka_unit_test(a_value_below_its_floor_can_only_rise),
		cmocka_unit_test(floors_apply_from_the_decision_to_protect),
		cmocka_unit_test(protection_is_constitutional_and_permanent),
		cmocka_unit_test(the_columns_of_each_descriptor_agree),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
