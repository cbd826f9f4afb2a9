/* Tests of the limits on open proposals and drafts, and of the reserved slots
 * with their queue. SPEC governance 3 and 7. */
#include "tests/unit/support/governance_fixture.h"

#include "base/protocol.h"
#include "governance/offices/office.h"
#include "tests/unit/support/definition_fixture.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SLOTS LIMIT_RESERVED_VOTES

static struct test_gov net;
static struct map disk;

static void start(uint32_t protocol, uint64_t max_open)
{
	struct governance_params params;

	gov_params(&params);
	params.value[PARAM_PROPOSAL_MAX_OPEN] = max_open;
	params.value[PARAM_PROPOSAL_MAX_PER_EPOCH] = 10000;
	gov_init(&net, &params);
	for (uint32_t i = ALICE; i <= ERIN; i++)
		gov_account(&net, 10000, 0);
	governance_set_protocol(net.g, protocol);
}

static int stop(void **state)
{
	(void)state;
	map_fini(&disk);
	gov_fini(&net);
	return 0;
}

/* Continue with a state that is loaded from the records. */
static void restart(void)
{
	struct governance *loaded;

	map_flush(&disk, net.g);
	loaded = map_load(&disk, net.g);
	governance_resume(loaded, net.height, net.time_ms);
	assert_int_equal(governance_next_deadline_ms(loaded),
			 governance_next_deadline_ms(net.g));
	governance_free(&net.g);
	net.g = loaded;
}

static enum err try_submit(uint32_t account, enum proposal_type type,
			   bool draft)
{
	enum err err;

	gov_submit(&net, account, type, draft, &err);
	return err;
}

/* Submit proposals until one is refused, and return how many were accepted. */
static uint32_t fill(uint32_t account, enum proposal_type type, bool draft)
{
	uint32_t count = 0;
	enum err err;

	while ((err = try_submit(account, type, draft)) == ERR_OK)
		count++;
	assert_int_equal(err, ERR_TOO_MANY_OPEN);
	return count;
}

static enum proposal_state state_of(uint32_t number)
{
	return gov_see(&net, number)->state;
}

static void a_full_network_refuses_every_type_before_version_9(void **state)
{
	(void)state;
	start(PROTOCOL_RESERVED_SLOTS - 1, LIMIT_PROPOSALS_OPEN);
	assert_int_equal(fill(ALICE, TYPE_CONSTITUTIONAL, false),
			 LIMIT_PROPOSALS_OPEN);
	restart();
	assert_int_equal(fill(BOB, TYPE_CONSTITUTIONAL, false), 0);
	assert_int_equal(fill(BOB, TYPE_STANDARD, false), 0);
	gov_finish(&net, 1);
	assert_int_equal(state_of(LIMIT_PROPOSALS_OPEN), STATE_VOTING);
}

static void a_full_network_takes_a_constitutional_proposal(void **state)
{
	const struct payload dated = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_CONSTITUTIONAL,
			   .title = text_of("Later"),
			   .starts_ms = T0 + 80 * MS_DAY},
	};
	uint32_t draft;

	(void)state;
	start(PROTOCOL_RESERVED_SLOTS, LIMIT_PROPOSALS_OPEN);
	assert_int_equal(fill(ALICE, TYPE_STANDARD, false),
			 LIMIT_PROPOSALS_OPEN);
	assert_int_equal(fill(BOB, TYPE_STANDARD, false), 0);
	assert_int_equal(gov_apply(&net, BOB, &dated, NULL), ERR_TOO_MANY_OPEN);
	draft = gov_submit(&net, BOB, TYPE_CONSTITUTIONAL, true, NULL);
	assert_int_equal(gov_publish(&net, BOB, draft), ERR_OK);
	restart();
	gov_finish(&net, draft);
	assert_int_equal(state_of(draft), STATE_VOTING);
	assert_int_equal(governance_open_count(net.g),
			 LIMIT_PROPOSALS_OPEN + 1);
}

static void reserved_proposals_count_only_while_in_voting(void **state)
{
	(void)state;
	start(PROTOCOL_RESERVED_SLOTS, LIMIT_PROPOSALS_OPEN);
	assert_int_equal(fill(ALICE, TYPE_CONSTITUTIONAL, false), SLOTS);
	assert_int_equal(fill(BOB, TYPE_CONSTITUTIONAL, false), 1);
	gov_finish(&net, 1);
	restart();
	assert_int_equal(fill(CAROL, TYPE_STANDARD, false),
			 LIMIT_PROPOSALS_OPEN - SLOTS);
}

static void the_queue_opens_in_order_as_slots_become_free(void **state)
{
	const uint32_t first = SLOTS + 1, second = SLOTS + 2, third = SLOTS + 3;
	uint64_t end_ms;

	(void)state;
	start(PROTOCOL_RESERVED_SLOTS, LIMIT_PROPOSALS_OPEN);
	gov_submit(&net, ERIN, TYPE_CONSTITUTIONAL, false, NULL);
	gov_sleep(&net, MS_HOUR);
	assert_int_equal(fill(ALICE, TYPE_CONSTITUTIONAL, false), SLOTS - 1);
	restart();
	for (uint32_t account = BOB; account <= DAVE; account++)
		assert_int_equal(fill(account, TYPE_CONSTITUTIONAL, false), 1);
	gov_finish(&net, 1);
	gov_finish(&net, third);
	assert_int_equal(state_of(SLOTS), STATE_VOTING);
	assert_int_equal(state_of(first), STATE_SUBMITTED);
	/* A deadline in the past would make a node propose blocks nonstop. */
	end_ms = gov_see(&net, 1)->voting_end_ms;
	assert_int_equal(governance_next_deadline_ms(net.g), end_ms);
	restart();
	assert_int_equal(fill(BOB, TYPE_CONSTITUTIONAL, false), 0);
	assert_int_equal(gov_cancel(&net, BOB, first, ""), ERR_OK);
	assert_int_equal(fill(BOB, TYPE_CONSTITUTIONAL, false), 1);
	gov_block(&net, end_ms);
	assert_int_equal(state_of(second), STATE_VOTING);
	assert_int_equal(gov_see(&net, second)->voting_end_ms,
			 end_ms + 14 * MS_DAY);
	assert_int_equal(state_of(third), STATE_SUBMITTED);
	restart();
	gov_finish(&net, 2);
	assert_int_equal(state_of(third + 1), STATE_VOTING);
}

static void votes_from_version_8_occupy_the_slots(void **state)
{
	uint32_t number;

	(void)state;
	start(PROTOCOL_RESERVED_SLOTS - 1, 2 * SLOTS);
	assert_int_equal(fill(ALICE, TYPE_CONSTITUTIONAL, false), 2 * SLOTS);
	gov_finish(&net, 1);
	number = gov_submit(&net, BOB, TYPE_CONSTITUTIONAL, false, NULL);
	governance_set_protocol(net.g, PROTOCOL_RESERVED_SLOTS);
	restart();
	gov_finish(&net, number);
	assert_int_equal(state_of(number), STATE_SUBMITTED);
	gov_finish(&net, 1);
	assert_int_equal(state_of(number), STATE_VOTING);
}

static void an_account_has_as_many_drafts_as_open_proposals(void **state)
{
	static const struct {
		uint32_t protocol, max_open, drafts;
	} CASES[] = {
		{PROTOCOL_MORE_DRAFTS - 1, 25, 3},
		{PROTOCOL_MORE_DRAFTS, 1, 3},
		{PROTOCOL_MORE_DRAFTS, 25, 25},
		{PROTOCOL_MORE_DRAFTS, 1000, 64},
	};

	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		start(CASES[i].protocol, CASES[i].max_open);
		assert_int_equal(fill(ALICE, TYPE_STANDARD, true),
				 CASES[i].drafts);
		restart();
		assert_int_equal(gov_publish(&net, ALICE, 1), ERR_OK);
		assert_int_equal(fill(ALICE, TYPE_STANDARD, true), 1);
		stop(state);
	}
}

static void start_protected(void)
{
	const struct office_rules board = {.name = "Board",
					   .seats = 2,
					   .method = COUNT_APPROVAL + 1,
					   .groups = 1,
					   .nomination_ms = 3 * MS_DAY};
	struct governance_params params;
	struct public_key key;

	gov_params(&params);
	governance_params_members(&params, PROTOCOL_MEMBER_PROTECTION);
	params.value[PARAM_MEMBERS_PROTECTION] = 1;
	params.value[PARAM_PROPOSAL_MAX_OPEN] = LIMIT_PROPOSALS_OPEN;
	params.value[PARAM_PROPOSAL_MAX_PER_EPOCH] = 10000;
	gov_init(&net, &params);
	for (uint32_t i = ALICE; i <= ERIN; i++) {
		test_key(&key, i);
		assert_int_equal(
			governance_add_account(net.g, &key, 1, 0, NULL),
			ERR_OK);
	}
	governance_set_protocol(net.g, PROTOCOL_MEMBER_PROTECTION);
	governance_found_office(net.g, &board);
}

static void a_flood_blocks_no_election_and_no_motion(void **state)
{
	struct election_definition *d = definition_begin(COUNT_APPROVAL, 1);
	struct payload p = {PAYLOAD_SUBMIT,
			    .submit = {.type = TYPE_STANDARD,
				       .title = text_of("Later"),
				       .starts_ms = T0 + 80 * MS_DAY}};
	struct action election;
	uint32_t board, motion;

	(void)state;
	start_protected();
	for (uint32_t i = 0; i < LIMIT_PROPOSALS_OPEN; i++)
		assert_int_equal(gov_apply(&net, ALICE, &p, NULL), ERR_OK);
	assert_int_equal(gov_apply(&net, BOB, &p, NULL), ERR_TOO_MANY_OPEN);
	assert_int_equal(fill(BOB, TYPE_STANDARD, false), SLOTS);
	gov_sleep(&net, MS_DAY);
	d->office = OFFICE_NAMED;
	d->seats = 2;
	office_name_set(d->office_name, text_of("Board"));
	test_key(&d->options[0].account, CAROL);
	election = definition_action();
	p.submit.actions = (struct action_list){&election, 1};
	p.submit.starts_ms = net.time_ms + 3 * MS_DAY;
	assert_int_equal(gov_apply(&net, CAROL, &p, &board), ERR_OK);
	motion = gov_submit(&net, CAROL, TYPE_STANDARD, true, NULL);
	assert_int_equal(gov_publish(&net, CAROL, motion), ERR_OK);
	restart();
	gov_sleep(&net, 3 * MS_DAY);
	assert_int_equal(state_of(board), STATE_VOTING);
	assert_int_equal(state_of(motion), STATE_SUBMITTED);
	restart();
	gov_sleep(&net, 4 * MS_DAY);
	assert_int_equal(gov_see(&net, motion)->voting_end_ms,
			 net.time_ms + 7 * MS_DAY);
}

#define TEST(name) cmocka_unit_test_teardown(name, stop)

TEST_SUITE(test_governance_slots)
{
	const struct CMUnitTest tests[] = {
		TEST(a_full_network_refuses_every_type_before_version_9),
		TEST(a_full_network_takes_a_constitutional_proposal),
		TEST(reserved_proposals_count_only_while_in_voting),
		TEST(the_queue_opens_in_order_as_slots_become_free),
		TEST(a_flood_blocks_no_election_and_no_motion),
		TEST(votes_from_version_8_occupy_the_slots),
		TEST(an_account_has_as_many_drafts_as_open_proposals),
	};

	return cmocka_run_group_tests_name("governance slots", tests, NULL,
					   NULL);
}
