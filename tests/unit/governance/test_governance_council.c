/* The council: vetoes and what overrides them; acts, their approval, their
 * ratification and what undoes them. */
#include "tests/unit/support/governance_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

enum { MEMBERS = 5, AT_ONCE = 4, DELAYED = 3, OUTSIDER = MEMBERS };

static int by_bytes(const void *a, const void *b)
{
	return memcmp(a, b, PUBLIC_KEY_BYTES);
}

/* Accounts 0 to 4 are the council, 5 is not; all hold the same. */
static void council_init(struct test_gov *n)
{
	struct governance_params params;
	struct council council = {.count = MEMBERS,
				  .threshold = AT_ONCE,
				  .threshold_delayed = DELAYED};

	gov_params(&params);
	params.value[PARAM_PROPOSAL_DEPOSIT] = 1000 * TOKEN;
	params.value[PARAM_EPOCH_MS] = 365 * MS_DAY;
	gov_init(n, &params);
	for (uint32_t i = 0; i <= OUTSIDER; i++) {
		gov_account(n, 20000, 10);
		if (i < MEMBERS)
			council.members[i] = governance_account(n->g, i)->key;
	}
	qsort(council.members, MEMBERS, sizeof(council.members[0]), by_bytes);
	assert_int_equal(governance_set_council(n->g, &council, NULL), ERR_OK);
}

static enum err veto(struct test_gov *n, uint32_t account, uint32_t number,
		     const char *reason)
{
	const struct payload p = {.kind = PAYLOAD_VETO,
				  .veto = {number, text_of(reason)}};

	return gov_apply(n, account, &p, NULL);
}

static enum err act(struct test_gov *n, uint32_t account,
		    const struct action *does, const struct action *undoes)
{
	const struct payload p = {
		.kind = PAYLOAD_COUNCIL_ACT,
		.council_act = {.title = text_of("Flood"),
				.actions = {does, does ? 1 : 0},
				.revert = {undoes, undoes ? 1 : 0}},
	};

	return gov_apply(n, account, &p, NULL);
}

static enum err approve(struct test_gov *n, uint32_t account, uint32_t number)
{
	const struct payload p = {.kind = PAYLOAD_COUNCIL_APPROVE,
				  .council_approve = {number}};

	return gov_apply(n, account, &p, NULL);
}

static uint32_t submit(struct test_gov *n, uint32_t type,
		       const struct action *list, uint32_t count)
{
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = type,
			   .title = text_of("Act"),
			   .actions = {list, count}},
	};
	uint32_t number = 0;

	assert_int_equal(gov_apply(n, OUTSIDER, &payload, &number), ERR_OK);
	return number;
}

static void vote_all(struct test_gov *n, uint32_t number, uint32_t choice)
{
	for (uint32_t i = 0; i <= OUTSIDER; i++)
		assert_int_equal(gov_vote(n, i, number, choice), ERR_OK);
}

static void pass(struct test_gov *n, uint32_t number)
{
	if (gov_see(n, number)->state == STATE_SUBMITTED)
		gov_finish(n, number);
	vote_all(n, number, CHOICE_FOR);
	gov_finish(n, number);
}

static void a_majority_stops_what_waits_and_burns_the_deposit(void **state)
{
	const struct action set = set_param("treasury.quorum_bp", 1500);
	const struct governance_event *events;
	const uint32_t *who;
	struct test_gov n;
	size_t count;

	(void)state;
	council_init(&n);
	assert_int_equal(submit(&n, TYPE_PARAMETER, &set, 1), 1);
	pass(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_QUEUED);
	assert_int_equal(veto(&n, 0, 1, "no"), ERR_OK);
	assert_int_equal(veto(&n, 3, 1, "no"), ERR_OK);
	assert_int_equal(gov_see(&n, 1)->state, STATE_QUEUED);
	assert_int_equal(veto(&n, 1, 1, "never"), ERR_OK);
	assert_int_equal(gov_see(&n, 1)->state, STATE_CANCELLED);
	assert_int_equal(gov_see(&n, 1)->reason, REASON_VETOED);
	assert_int_equal(governance_treasury(n.g), 1000 * TOKEN);
	assert_int_equal(governance_account(n.g, OUTSIDER)->locked, 0);
	assert_int_equal(governance_vetoes(n.g, 1, &who), 3);
	assert_int_equal(who[0], 0);
	assert_int_equal(who[1], 3);
	assert_int_equal(who[2], 1);
	events = governance_events(n.g, &count);
	assert_int_equal(events[count - 3].kind, EVENT_VETO);
	assert_int_equal(events[count - 3].amount, 3);
	assert_int_equal(veto(&n, 2, 1, "too late"), ERR_WRONG_STATE);
	gov_block(&n, T0 + 400 * MS_DAY);
	assert_int_equal(gov_param(&n, "treasury.quorum_bp"), 1000);
	gov_fini(&n);
}

static void who_may_veto_what_and_how(void **state)
{
	const struct action set = set_param("treasury.quorum_bp", 1500);
	char long_reason[LIMIT_REASON_BYTES + 2];
	struct test_gov n;

	(void)state;
	memset(long_reason, 'x', sizeof(long_reason) - 1);
	long_reason[sizeof(long_reason) - 1] = '\0';
	council_init(&n);
	submit(&n, TYPE_PARAMETER, &set, 1);
	gov_submit(&n, OUTSIDER, TYPE_PARAMETER, true, NULL);
	assert_int_equal(veto(&n, 0, 1, ""), ERR_MALFORMED);
	assert_int_equal(veto(&n, 0, 1, "\x01"), ERR_MALFORMED);
	assert_int_equal(veto(&n, 0, 1, long_reason), ERR_TOO_LARGE);
	assert_int_equal(veto(&n, 0, 9, "no"), ERR_UNKNOWN_PROPOSAL);
	assert_int_equal(veto(&n, OUTSIDER, 1, "no"), ERR_UNAUTHORISED);
	assert_int_equal(veto(&n, 0, 2, "a draft"), ERR_WRONG_STATE);
	assert_int_equal(veto(&n, 0, 1, "no"), ERR_OK);
	assert_int_equal(veto(&n, 0, 1, "no"), ERR_WRONG_STATE);
	gov_fini(&n);
	gov_init(&n, NULL);
	gov_account(&n, 5000, 0);
	gov_submit(&n, 0, TYPE_STANDARD, false, NULL);
	assert_int_equal(veto(&n, 0, 1, "no"), ERR_UNAUTHORISED);
	gov_fini(&n);
}

static void a_veto_before_the_result_counts_when_it_passes(void **state)
{
	const struct action set = set_param("treasury.quorum_bp", 1500);
	struct test_gov n;

	(void)state;
	council_init(&n);
	submit(&n, TYPE_PARAMETER, &set, 1);
	submit(&n, TYPE_PARAMETER, NULL, 0);
	submit(&n, TYPE_PARAMETER, &set, 1);
	for (uint32_t p = 1; p <= 3; p++)
		assert_int_equal(veto(&n, 0, p, "no"), ERR_OK);
	gov_finish(&n, 1);
	for (uint32_t p = 1; p <= 3; p++) {
		assert_int_equal(veto(&n, 1, p, "no"), ERR_OK);
		assert_int_equal(veto(&n, 2, p, "no"), ERR_OK);
		assert_int_equal(gov_see(&n, p)->state, STATE_VOTING);
		vote_all(&n, p, p == 3 ? CHOICE_AGAINST : CHOICE_FOR);
	}
	gov_finish(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_CANCELLED);
	assert_int_equal(gov_see(&n, 1)->reason, REASON_VETOED);
	assert_int_equal(gov_see(&n, 2)->state, STATE_CANCELLED);
	assert_int_equal(gov_see(&n, 3)->state, STATE_REJECTED);
	gov_fini(&n);
}

static void a_constitutional_vote_overrides(void **state)
{
	const struct action set = set_param("treasury.quorum_bp", 1500);
	const struct action over = {.kind = ACTION_OVERRIDE, .override = {1}};
	uint64_t stake;
	struct test_gov n;

	(void)state;
	council_init(&n);
	stake = governance_account(n.g, OUTSIDER)->power.tokens;
	submit(&n, TYPE_PARAMETER, &set, 1);
	pass(&n, 1);
	for (uint32_t i = 0; i < DELAYED; i++)
		assert_int_equal(veto(&n, i, 1, "no"), ERR_OK);
	assert_int_equal(gov_see(&n, 1)->state, STATE_CANCELLED);
	assert_int_equal(submit(&n, TYPE_CONSTITUTIONAL, &over, 1), 2);
	/* The council cannot stop what overrides it. */
	assert_int_equal(veto(&n, 0, 2, "no"), ERR_WRONG_STATE);
	pass(&n, 2);
	gov_finish(&n, 2);
	assert_int_equal(gov_see(&n, 2)->state, STATE_EXECUTED);
	assert_int_equal(gov_see(&n, 1)->state, STATE_QUEUED);
	assert_int_equal(gov_see(&n, 1)->execute_after_ms, n.time_ms + MS_DAY);
	assert_int_equal(governance_treasury(n.g), 0);
	assert_int_equal(governance_account(n.g, OUTSIDER)->power.tokens,
			 stake);
	assert_int_equal(veto(&n, 3, 1, "again"), ERR_WRONG_STATE);
	gov_finish(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_EXECUTED);
	gov_block(&n, T0 + 400 * MS_DAY);
	assert_int_equal(gov_param(&n, "treasury.quorum_bp"), 1500);
	gov_fini(&n);
}

/* Each in a record of its own; vetoes by their place. */
static void reasons_of_vetoes_and_of_a_cancellation_stay_apart(void **state)
{
	static const struct {
		const char *key;
		size_t key_size;
		const char *value;
		size_t size;
	} kept[] = {
		{"R\0\0\0\1", 5, "\0\0\0\7mistake", 11},
		{"V\0\0\0\1\0\0\0\0", 9, "\1\0\0\0\4harm", 9},
		{"V\0\0\0\1\0\0\0\1", 9, "\0\0\0\0\5early", 10},
	};
	struct governance *copy;
	struct map map = {0};
	const uint32_t *who;
	struct test_gov n;

	(void)state;
	council_init(&n);
	submit(&n, TYPE_STANDARD, NULL, 0);
	assert_int_equal(veto(&n, 1, 1, "early"), ERR_OK);
	map_flush(&map, n.g);
	assert_int_equal(veto(&n, 0, 1, "harm"), ERR_OK);
	assert_null(map_find(&map, kept[0].key, kept[0].key_size));
	assert_int_equal(gov_cancel(&n, OUTSIDER, 1, "mistake"), ERR_OK);
	map_flush(&map, n.g);
	for (size_t i = 0; i < 3; i++) {
		struct map_record *r =
			map_find(&map, kept[i].key, kept[i].key_size);

		assert_non_null(r);
		assert_int_equal(r->size, kept[i].size);
		assert_memory_equal(r->value, kept[i].value, r->size);
	}
	copy = map_load(&map, n.g);
	assert_int_equal(governance_vetoes(copy, 1, &who), 2);
	assert_true(who[0] == 1 && who[1] == 0);
	governance_free(&copy);
	/* Two at one place; a gap; none there may be. */
	for (uint8_t place = 0; place <= LIMIT_COUNCIL; place++) {
		map_find(&map, kept[1].key, 9)->value[0] = place;
		assert_int_equal(map_try_load(&map, n.g),
				 place == 1 ? ERR_OK : ERR_DATA_DAMAGED);
	}
	map_fini(&map);
	gov_fini(&n);
}

static void an_override_needs_a_veto(void **state)
{
	const struct action over = {.kind = ACTION_OVERRIDE, .override = {1}};
	const struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_CONSTITUTIONAL,
			   .title = text_of("Over"),
			   .actions = {&over, 1}},
	};
	struct test_gov n;

	(void)state;
	council_init(&n);
	assert_int_equal(gov_apply(&n, OUTSIDER, &payload, NULL),
			 ERR_UNKNOWN_PROPOSAL);
	submit(&n, TYPE_STANDARD, NULL, 0);
	assert_int_equal(gov_apply(&n, OUTSIDER, &payload, NULL),
			 ERR_WRONG_STATE);
	gov_cancel(&n, OUTSIDER, 1, "");
	assert_int_equal(gov_apply(&n, OUTSIDER, &payload, NULL),
			 ERR_WRONG_STATE);
	gov_fini(&n);
}

static void enough_of_the_council_act_at_once(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);
	const struct governance_act *a;
	struct action_list actions, revert;
	struct action room[2 * ACTIONS_MAX];
	struct test_gov n;

	(void)state;
	council_init(&n);
	assert_int_equal(act(&n, OUTSIDER, &does, &undoes), ERR_UNAUTHORISED);
	assert_int_equal(act(&n, 0, NULL, &undoes), ERR_MALFORMED);
	assert_int_equal(act(&n, 0, &does, NULL), ERR_MALFORMED);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_OK);
	a = governance_act(n.g, 1);
	assert_int_equal(a->state, ACT_OPEN);
	assert_int_equal(approve(&n, 0, 1), ERR_WRONG_STATE);
	assert_int_equal(approve(&n, OUTSIDER, 1), ERR_UNAUTHORISED);
	assert_int_equal(approve(&n, 1, 2), ERR_UNKNOWN_ACT);
	assert_int_equal(approve(&n, 1, 1), ERR_OK);
	assert_int_equal(a->state, ACT_OPEN);
	assert_int_equal(approve(&n, 2, 1), ERR_OK);
	assert_int_equal(a->state, ACT_DELAYED);
	assert_int_equal(a->due_ms, n.time_ms + MS_DAY);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	assert_int_equal(approve(&n, 3, 1), ERR_OK);
	assert_int_equal(a->state, ACT_DONE);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 1);
	assert_int_equal(a->ratification, 1);
	assert_int_equal(gov_see(&n, 1)->ratifies, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_SUBMITTED);
	assert_int_equal(gov_see(&n, 1)->deposit, 0);
	/* It takes none of its author's room for proposals. */
	assert_int_equal(governance_account(n.g, 0)->open, 0);
	assert_int_equal(approve(&n, 4, 1), ERR_WRONG_STATE);
	governance_act_actions(n.g, 1, &actions, &revert, room);
	assert_int_equal(actions.count, 1);
	assert_int_equal(actions.list[0].parameter.value, 1);
	assert_int_equal(revert.list[0].parameter.value, 3);
	gov_sleep(&n, 0);
	assert_int_equal(gov_see(&n, 1)->state, STATE_VOTING);
	assert_int_equal(veto(&n, 0, 1, "no"), ERR_WRONG_STATE);
	gov_fini(&n);
}

static void do_act(struct test_gov *n)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);

	assert_int_equal(act(n, 0, &does, &undoes), ERR_OK);
	for (uint32_t i = 1; i < AT_ONCE; i++)
		assert_int_equal(approve(n, i, 1), ERR_OK);
	gov_sleep(n, 1);
	assert_int_equal(gov_see(n, 1)->state, STATE_VOTING);
}

static void what_is_ratified_stays(void **state)
{
	struct test_gov n;

	(void)state;
	council_init(&n);
	do_act(&n);
	vote_all(&n, 1, CHOICE_FOR);
	gov_finish(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_PASSED);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 1);
	gov_fini(&n);
}

/* Nobody but the council need have done anything. */
static void what_is_not_ratified_is_undone(void **state)
{
	struct test_gov n;

	(void)state;
	council_init(&n);
	do_act(&n);
	gov_finish(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_REJECTED);
	assert_int_equal(gov_see(&n, 1)->failure, ERR_OK);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	assert_int_equal(governance_treasury(n.g), 0);
	gov_fini(&n);
}

static void a_majority_acts_after_the_delay_to_the_ms(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);
	struct test_gov n;

	(void)state;
	council_init(&n);
	act(&n, 0, &does, &undoes);
	approve(&n, 1, 1);
	approve(&n, 2, 1);
	assert_int_equal(governance_next_deadline_ms(n.g), n.time_ms + MS_DAY);
	gov_sleep(&n, MS_DAY - 1);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	gov_sleep(&n, 1);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 1);
	assert_int_equal(governance_act(n.g, 1)->state, ACT_DONE);
	/* Its vote opens in the same block. */
	assert_int_equal(gov_see(&n, 1)->state, STATE_VOTING);
	gov_fini(&n);
}

static void an_act_that_few_approve_expires(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);
	struct test_gov n;

	(void)state;
	council_init(&n);
	act(&n, 0, &does, &undoes);
	approve(&n, 1, 1);
	gov_sleep(&n, 7 * MS_DAY - 1);
	assert_int_equal(governance_act(n.g, 1)->state, ACT_OPEN);
	gov_sleep(&n, 1);
	assert_int_equal(governance_act(n.g, 1)->state, ACT_EXPIRED);
	assert_int_equal(approve(&n, 2, 1), ERR_WRONG_STATE);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	gov_fini(&n);
}

static void an_act_touches_nothing_outside_the_whitelist(void **state)
{
	static const char *const forbidden[] = {
		"treasury.quorum_bp",	 "vote.min_stake",
		"tokens_floor_bp",	 "standard.approval_bp",
		"parameter.cooldown_ms", "council.delay_ms"};
	const struct action fine = set_param("proposal.max_open", 3);
	struct action council = {.kind = ACTION_COUNCIL};
	struct test_gov n;

	(void)state;
	council_init(&n);
	for (size_t i = 0; i < sizeof(forbidden) / sizeof(forbidden[0]); i++) {
		const struct action a = set_param(forbidden[i], 1000);

		assert_int_equal(act(&n, 0, &a, &fine), ERR_ACTION_NOT_ALLOWED);
		assert_int_equal(act(&n, 0, &fine, &a), ERR_ACTION_NOT_ALLOWED);
	}
	assert_int_equal(act(&n, 0, &council, &fine), ERR_ACTION_NOT_ALLOWED);
	assert_int_equal(governance_act_count(n.g), 0);
	gov_fini(&n);
}

/* Whatever one member does, the others can act. */
static void a_member_has_two_acts_undecided_at_a_time(void **state)
{
	const struct action does = set_param("proposal.deposit_growth_bp", 200);
	const struct action undoes =
		set_param("proposal.deposit_growth_bp", 100);
	struct map map = {0};
	struct governance *copy;
	struct test_gov n;

	(void)state;
	council_init(&n);
	do_act(&n);
	/* That one is done, and its vote is not over: it counts. */
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_OK);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_TOO_MANY_OPEN);
	map_flush(&map, n.g);
	copy = map_load(&map, n.g);
	governance_free(&n.g);
	n.g = copy;
	map_fini(&map);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_TOO_MANY_OPEN);
	assert_int_equal(act(&n, 1, &does, &undoes), ERR_OK);
	gov_finish(&n, 1);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_OK);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_TOO_MANY_OPEN);
	gov_sleep(&n, 6 * MS_DAY);
	assert_int_equal(governance_act(n.g, 2)->state, ACT_EXPIRED);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_OK);
	gov_fini(&n);
}

/* Otherwise what nobody ratifies would stay, or harm in its turn. */
static void what_undoes_an_act_puts_back_what_it_sets(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action call = {.kind = ACTION_CALL,
				    .call = {.chain = 1, .gas = 1}};
	const struct action back[] = {
		set_param("proposal.max_open", 3),
		call,
		set_param("proposal.deposit_growth_bp", 100),
	};
	const struct action bad[] = {
		set_param("proposal.max_open", 4),
		set_param("proposal.max_open", UINT64_MAX),
		set_param("proposal.min_stake", 5000 * TOKEN),
		call,
	};
	struct payload p = {
		.kind = PAYLOAD_COUNCIL_ACT,
		.council_act = {.title = text_of("Flood"),
				.actions = {&does, 1},
				.revert = {back, 3}},
	};
	struct test_gov n;

	(void)state;
	council_init(&n);
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++)
		assert_int_equal(act(&n, 0, &does, &bad[i]), ERR_NO_WAY_BACK);
	assert_int_equal(gov_apply(&n, 0, &p, NULL), ERR_NO_WAY_BACK);
	p.council_act.revert.count = 2;
	assert_int_equal(gov_apply(&n, 0, &p, NULL), ERR_ACTION_NOT_ALLOWED);
	p.council_act.revert.count = 1;
	assert_int_equal(gov_apply(&n, 0, &p, NULL), ERR_OK);
	gov_fini(&n);
}

static void an_act_fails_when_it_would_put_back_what_is_past(void **state)
{
	const struct action slow = set_param("proposal.max_open", 1);
	const struct action quick = set_param("proposal.max_open", 2);
	const struct action back = set_param("proposal.max_open", 3);
	struct test_gov n;

	(void)state;
	council_init(&n);
	assert_int_equal(act(&n, 0, &slow, &back), ERR_OK);
	assert_int_equal(act(&n, 1, &quick, &back), ERR_OK);
	for (uint32_t i = 1; i < DELAYED; i++)
		assert_int_equal(approve(&n, i, 1), ERR_OK);
	for (uint32_t i = 2; i <= AT_ONCE; i++)
		assert_int_equal(approve(&n, i, 2), ERR_OK);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 2);
	gov_sleep(&n, MS_DAY);
	assert_int_equal(governance_act(n.g, 1)->state, ACT_FAILED);
	assert_int_equal(governance_act(n.g, 1)->failure, ERR_NO_WAY_BACK);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 2);
	gov_fini(&n);
}

/* Two of the largest council, whoever sits there next. */
static void acts_of_all_members_have_a_most(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);
	struct council council = {.count = LIMIT_COUNCIL,
				  .threshold = LIMIT_COUNCIL,
				  .threshold_delayed = LIMIT_COUNCIL};
	struct council next = {
		.count = 1, .threshold = 1, .threshold_delayed = 1};
	struct map map = {0};
	struct governance *copy;
	struct test_gov n;

	(void)state;
	gov_init(&n, NULL);
	for (uint32_t i = 0; i <= LIMIT_COUNCIL; i++) {
		gov_account(&n, 20000, 10);
		if (i < LIMIT_COUNCIL)
			council.members[i] = governance_account(n.g, i)->key;
	}
	qsort(council.members, council.count, sizeof(council.members[0]),
	      by_bytes);
	next.members[0] = governance_account(n.g, LIMIT_COUNCIL)->key;
	assert_int_equal(governance_set_council(n.g, &council, NULL), ERR_OK);
	gov_sleep(&n, 0);
	for (uint32_t i = 0; i < LIMIT_ACTS_OPEN; i++)
		assert_int_equal(act(&n, i / 2, &does, &undoes), ERR_OK);
	assert_int_equal(governance_set_council(n.g, &next, NULL), ERR_OK);
	assert_int_equal(act(&n, LIMIT_COUNCIL, &does, &undoes),
			 ERR_TOO_MANY_OPEN);
	map_flush(&map, n.g);
	copy = map_load(&map, n.g);
	governance_free(&n.g);
	n.g = copy;
	assert_int_equal(act(&n, LIMIT_COUNCIL, &does, &undoes),
			 ERR_TOO_MANY_OPEN);
	gov_sleep(&n, 7 * MS_DAY);
	assert_int_equal(act(&n, LIMIT_COUNCIL, &does, &undoes), ERR_OK);
	map_fini(&map);
	gov_fini(&n);
}

/* A member needs no stake to act: its vote must not be anybody's to end. */
static void nobody_cancels_a_ratification(void **state)
{
	const struct payload sell = {
		.kind = PAYLOAD_TRANSFER,
		.transfer = {.amount = 19000 * TOKEN},
	};
	struct payload p = sell;
	struct test_gov n;

	(void)state;
	council_init(&n);
	do_act(&n);
	p.transfer.to = governance_account(n.g, OUTSIDER)->key;
	assert_int_equal(gov_apply(&n, 0, &p, NULL), ERR_OK);
	for (uint32_t i = 0; i <= OUTSIDER; i++)
		assert_int_equal(gov_cancel(&n, i, 1, "over"),
				 ERR_UNAUTHORISED);
	gov_finish(&n, 1);
	assert_int_equal(gov_see(&n, 1)->state, STATE_REJECTED);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	gov_fini(&n);
}

/* The least stake is among what the council may set. */
static void an_act_makes_nobody_cancel_what_is_open(void **state)
{
	const struct action does =
		set_param("proposal.min_stake", 30000 * TOKEN);
	const struct action undoes =
		set_param("proposal.min_stake", 5000 * TOKEN);
	struct test_gov n;
	uint32_t open;

	(void)state;
	council_init(&n);
	open = submit(&n, TYPE_STANDARD, NULL, 0);
	assert_int_equal(act(&n, 0, &does, &undoes), ERR_OK);
	for (uint32_t i = 1; i < AT_ONCE; i++)
		assert_int_equal(approve(&n, i, 1), ERR_OK);
	assert_int_equal(gov_param(&n, "proposal.min_stake"), 30000 * TOKEN);
	assert_int_equal(gov_cancel(&n, 0, open, "mine"), ERR_UNAUTHORISED);
	gov_fini(&n);
}

/* A network read back at every step goes the same way. */
static void the_council_survives_restarts(void **state)
{
	const struct action does = set_param("proposal.max_open", 1);
	const struct action undoes = set_param("proposal.max_open", 3);
	struct map straight = {0};
	struct test_gov n;

	(void)state;
	council_init(&n);
	act(&n, 0, &does, &undoes);
	submit(&n, TYPE_STANDARD, NULL, 0);
	for (uint32_t step = 0; step < 8; step++) {
		struct governance *copy;
		struct map again = {0};

		if (step < 3)
			veto(&n, step, 1, "no");
		if (step >= 2 && step < 5)
			approve(&n, step - 1, 1);
		gov_sleep(&n, step == 6 ? 9 * MS_DAY : 1);
		map_flush(&straight, n.g);
		copy = map_load(&straight, n.g);
		assert_int_equal(map_flush(&again, copy), 0);
		assert_int_equal(governance_act(copy, 1)->state,
				 governance_act(n.g, 1)->state);
		governance_free(&n.g);
		n.g = copy;
		map_fini(&again);
	}
	assert_int_equal(gov_see(&n, 2)->state, STATE_REJECTED);
	assert_int_equal(gov_param(&n, "proposal.max_open"), 3);
	map_fini(&straight);
	gov_fini(&n);
}

TEST_SUITE(test_governance_council)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_majority_stops_what_waits_and_burns_the_deposit),
		cmocka_unit_test(who_may_veto_what_and_how),
		cmocka_unit_test(
			a_veto_before_the_result_counts_when_it_passes),
		cmocka_unit_test(a_constitutional_vote_overrides),
		cmocka_unit_test(
			reasons_of_vetoes_and_of_a_cancellation_stay_apart),
		cmocka_unit_test(an_override_needs_a_veto),
		cmocka_unit_test(enough_of_the_council_act_at_once),
		cmocka_unit_test(what_is_ratified_stays),
		cmocka_unit_test(what_is_not_ratified_is_undone),
		cmocka_unit_test(a_majority_acts_after_the_delay_to_the_ms),
		cmocka_unit_test(an_act_that_few_approve_expires),
		cmocka_unit_test(an_act_touches_nothing_outside_the_whitelist),
		cmocka_unit_test(a_member_has_two_acts_undecided_at_a_time),
		cmocka_unit_test(acts_of_all_members_have_a_most),
		cmocka_unit_test(what_undoes_an_act_puts_back_what_it_sets),
		cmocka_unit_test(
			an_act_fails_when_it_would_put_back_what_is_past),
		cmocka_unit_test(nobody_cancels_a_ratification),
		cmocka_unit_test(an_act_makes_nobody_cancel_what_is_open),
		cmocka_unit_test(the_council_survives_restarts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
