/* Tests of the classification of proposals that change the control of a
 * network, and of the concentration of weight. */
#include "tests/unit/support/validators_fixture.h"

#include "base/protocol.h"
#include "governance/authority/control.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define KIND(name) (1U << CONTROL_##name)

static struct action weigh(uint32_t validator, uint64_t weight)
{
	return (struct action){
		.kind = ACTION_VALIDATORS,
		.validators = {.key = validator_key_of(validator),
			       .weight = weight}};
}

/* Validators 0 to 3 have weight 100, and the others are new. */
static void the_share_is_measured_as_consensus_does(void **state)
{
	static const struct {
		struct {
			uint32_t who;
			uint64_t weight;
		} changes[2];
		uint32_t count;
		enum concentration_level level;
		uint64_t weight, total;
		bool is_interim;
	} CASES[] = {
		{{{1, 149}}, 1, CONCENTRATION_NONE, 0, 0, false},
		{{{1, 150}}, 1, CONCENTRATION_ONE_THIRD, 150, 450, false},
		{{{1, 600}}, 1, CONCENTRATION_ONE_THIRD, 600, 900, false},
		{{{1, 601}}, 1, CONCENTRATION_TWO_THIRDS, 601, 901, false},
		{{{1, 0}}, 1, CONCENTRATION_ONE_THIRD, 100, 300, false},
		{{{7, 100}}, 1, CONCENTRATION_NONE, 0, 0, false},
		{{{7, 801}}, 1, CONCENTRATION_TWO_THIRDS, 801, 1201, false},
		/* A key that never joins does not dilute the share. */
		{{{1, 700}, {7, 700}},
		 2,
		 CONCENTRATION_TWO_THIRDS,
		 700,
		 1000,
		 true},
		{{{7, 900}, {8, 500}},
		 2,
		 CONCENTRATION_TWO_THIRDS,
		 900,
		 1300,
		 true},
	};
	struct net t;

	(void)state;
	net_init(&t, 4, PROTOCOL_VERSION);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct action list[2];

		for (size_t k = 0; k < 2; k++)
			list[k] = weigh(CASES[i].changes[k].who,
					CASES[i].changes[k].weight);

		const struct concentration c = control_concentration(
			t.n.g, &(struct action_list){list, CASES[i].count});

		assert_int_equal(concentration_level(&c), CASES[i].level);
		assert_int_equal(c.weight, CASES[i].weight);
		assert_int_equal(c.total, CASES[i].total);
		assert_int_equal(c.is_interim, CASES[i].is_interim);
	}
	net_fini(&t);
}

static uint32_t submit(struct net *t, uint32_t type, struct action action)
{
	const struct payload payload = {.kind = PAYLOAD_SUBMIT,
					.submit = {.type = type,
						   .title = text_of("A title"),
						   .actions = {&action, 1}}};
	uint32_t number = 0;

	if (gov_apply(&t->n, ALICE, &payload, &number))
		fail_msg("%s", t->n.text.text);
	return number;
}

static void proposals_are_classified_by_their_actions(void **state)
{
	const struct public_key node = validator_key_of(0);
	const struct {
		struct action action;
		uint32_t type;
		unsigned kinds;
	} cases[] = {
		{weigh(1, 101), TYPE_CONSTITUTIONAL, KIND(VALIDATORS)},
		{weigh(1, 200), TYPE_CONSTITUTIONAL,
		 KIND(VALIDATORS) | KIND(ONE_THIRD)},
		{{ACTION_UPGRADE, .upgrade = {.version = PROTOCOL_VERSION + 1,
					      .height = 1000000}},
		 TYPE_TECHNICAL,
		 KIND(PROTOCOL)},
		{set_param("consensus.delta_ms", 300), TYPE_PARAMETER,
		 KIND(PROTOCOL)},
		{set_param("standard.quorum_bp", 1100), TYPE_PARAMETER,
		 KIND(RULES)},
		{set_param("proposal.max_open", 4), TYPE_EMERGENCY,
		 KIND(RULES)},
		{set_param("detect.history", 9), TYPE_PARAMETER, 0},
		{{.kind = ACTION_COUNCIL}, TYPE_CONSTITUTIONAL, KIND(COUNCIL)},
		{{.kind = ACTION_REGISTRARS},
		 TYPE_CONSTITUTIONAL,
		 KIND(REGISTRARS)},
		{{ACTION_TRUSTEES, .trustees = {&node, 1}},
		 TYPE_CONSTITUTIONAL,
		 KIND(TRUSTEES)},
		{{ACTION_TEXT, .text = {text_of("Validators")}},
		 TYPE_CONSTITUTIONAL,
		 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct control_change change;
		struct net t;

		net_init(&t, 4, PROTOCOL_VERSION);
		net_rounds(&t, 1, NOBODY);

		const uint32_t number =
			submit(&t, cases[i].type, cases[i].action);

		assert_true(control_classify(&change, t.n.g, number));
		assert_int_equal(change.kinds, cases[i].kinds);
		net_fini(&t);
	}
}

TEST_SUITE(test_governance_control)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_share_is_measured_as_consensus_does),
		cmocka_unit_test(proposals_are_classified_by_their_actions),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
