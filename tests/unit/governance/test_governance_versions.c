/* Tests of protocol upgrades. A version activates with a consensus epoch in
 * which enough validators support it. */
#include "tests/unit/support/validators_fixture.h"

#include "base/protocol.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define NOW   PROTOCOL_VALIDATOR_CHANGES
#define LATER (PROTOCOL_VALIDATOR_CHANGES + 1)
#define NEW   7u /* not a founder */

/* A block in which the validator declares the version that it supports. */
static void declare(struct net *t, uint32_t validator, uint32_t version)
{
	struct payload p = {.kind = PAYLOAD_DECLARE};
	struct public_key key = validator_key_of(validator);
	uint32_t account;

	p.declare.protocol = version;
	assert_true(governance_last_checkpoint(t->n.g, &p.declare.height,
					       &p.declare.checkpoint));
	assert_true(governance_find_account(t->n.g, &account, &key));
	net_begin(t, NOBODY);
	assert_int_equal(gov_apply(&t->n, account, &p, NULL), ERR_OK);
	net_end(t);
}

static enum err decide_version(struct net *t, uint32_t version, uint64_t height)
{
	const struct action action = {
		.kind = ACTION_UPGRADE,
		.upgrade = {.version = version, .height = height},
	};
	const struct action_list one = {&action, 1};
	struct execution x = {.type = TYPE_TECHNICAL};
	enum err err;

	net_begin(t, NOBODY);
	x.height = t->n.height;
	x.time_ms = t->n.time_ms;
	err = execute_actions(t->n.g, &x, &one, &t->n.text);
	net_end(t);
	return err;
}

/* Four validators in version `now`, of which the first `have` support the next
 * version. */
static void begin_in(struct net *t, uint32_t now, uint32_t have)
{
	struct hash digest = {{1}};

	net_init(t, 4, now);
	net_rounds(t, 1, NOBODY);
	governance_note_checkpoint(t->n.g, t->n.height, &digest, &digest);
	for (uint32_t i = 0; i < have; i++)
		declare(t, i, now + 1);
}

static void begin(struct net *t, uint32_t have)
{
	begin_in(t, NOW, have);
}

/* The protocol version of the next epoch, or 0 if there is no next epoch. */
static uint32_t next_version(const struct net *t)
{
	const struct validator_set *next = governance_next_validators(t->n.g);

	return next ? next->protocol : 0;
}

static void a_version_activates_when_enough_support_it(void **state)
{
	static const struct {
		const char *name;
		uint32_t have;
		uint32_t down;
		uint64_t weight; /* the weight that the first validator gets */
		uint32_t version;
	} CASES[] = {
		{"nobody", 0, NOBODY, 100, 0},
		{"two of four", 2, NOBODY, 100, 0},
		{"three of four", 3, NOBODY, 100, LATER},
		{"three, one of them down", 3, 1, 100, 0},
		{"three, and the fourth is down", 3, 3, 100, LATER},
		{"two that will weigh enough", 2, NOBODY, 400, LATER},
		{"two, while weights change", 2, NOBODY, 200, NOW},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct net t;

		begin(&t, CASES[i].have);
		gov_sleep(&t.n, CANDIDATE_FRESH_MS);
		net_rounds(&t, ROUNDS, CASES[i].down);
		assert_int_equal(decide_version(&t, LATER, t.n.height + 2),
				 ERR_OK);
		net_decide(&t, 0, CASES[i].weight);
		net_rounds(&t, 1, CASES[i].down);
		if (next_version(&t) != CASES[i].version)
			fail_msg("%s: %u", CASES[i].name, next_version(&t));
		assert_int_equal(governance_protocol(t.n.g, t.n.height + 1),
				 NOW);
		net_fini(&t);
	}
}

static void the_last_needed_declaration_starts_the_epoch(void **state)
{
	struct net t;

	(void)state;
	begin(&t, 2);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 2), ERR_OK);
	net_rounds(&t, 3, NOBODY);
	assert_int_equal(next_version(&t), 0);
	declare(&t, 3, LATER);
	assert_int_equal(next_version(&t), LATER);
	net_fini(&t);
}

static void a_downgraded_validator_does_not_count(void **state)
{
	struct net t;

	(void)state;
	begin(&t, 3);
	declare(&t, 2, NOW);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 2), ERR_OK);
	net_rounds(&t, 3, NOBODY);
	assert_int_equal(next_version(&t), 0);
	net_fini(&t);
}

static void a_version_does_not_activate_before_its_height(void **state)
{
	struct net t;
	uint64_t height;

	(void)state;
	begin(&t, 4);
	height = t.n.height + 10;
	assert_int_equal(decide_version(&t, LATER, height), ERR_OK);
	while (t.n.height < height) {
		assert_int_equal(next_version(&t), 0);
		net_rounds(&t, 1, NOBODY);
	}
	assert_int_equal(next_version(&t), LATER);
	assert_in_range(governance_term(t.n.g, 1)->made_height, height, height);
	net_fini(&t);
}

/* A validator that does not support the version would only count as absent. */
static void a_joining_validator_must_support_the_version(void **state)
{
	struct net t;

	(void)state;
	begin(&t, 4);
	net_decide(&t, NEW, 100);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 3), ERR_OK);
	declare(&t, NEW, NOW);
	assert_int_equal(next_version(&t), NOW);
	assert_int_equal(next_weight(&t, NEW), 100);
	net_fini(&t);

	begin(&t, 4);
	net_decide(&t, NEW, 100);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 2), ERR_OK);
	declare(&t, NEW, NOW);
	assert_int_equal(next_version(&t), LATER);
	assert_int_equal(next_weight(&t, NEW), 0);
	assert_int_equal(governance_validators_wait(t.n.g), WAIT_JOINING);
	net_fini(&t);
}

static void check_versions(const struct net *t, uint64_t last, uint32_t version)
{
	struct governance *back = map_load(&t->map, t->n.g);

	for (int i = 0; i < 2; i++) {
		const struct governance *g = i == 0 ? t->n.g : back;

		assert_int_equal(governance_protocol(g, last), NOW);
		assert_int_equal(governance_protocol(g, last + 1), version);
	}
	governance_free(&back);
}

/* The state records the version, so that an older release knows where to
 * stop. */
static void a_version_is_in_force_after_the_epochs_last_block(void **state)
{
	struct net t;
	uint64_t last;

	(void)state;
	begin(&t, 3);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 2), ERR_OK);
	check_versions(&t, t.n.height, NOW);
	net_rounds(&t, 1, NOBODY);
	check_versions(&t, t.n.height, NOW);
	net_begin(&t, 0);
	governance_note_seal(t.n.g);
	net_end(&t);
	last = t.n.height;
	check_versions(&t, last, LATER);
	t.epoch = 1;
	net_begin(&t, 0);
	net_end(&t);
	check_versions(&t, last, LATER);
	assert_null(governance_next_validators(t.n.g));
	assert_int_equal(decide_version(&t, LATER, t.n.height + 9),
			 ERR_UPGRADE);
	net_fini(&t);
}

/* The next set is already built, so a later decision applies to the set after
 * it. */
static void another_upgrade_may_be_decided_meanwhile(void **state)
{
	struct net t;

	(void)state;
	begin(&t, 4);
	assert_int_equal(decide_version(&t, LATER, t.n.height + 2), ERR_OK);
	net_rounds(&t, 1, NOBODY);
	assert_int_equal(decide_version(&t, LATER + 1, t.n.height + 2), ERR_OK);
	net_begin(&t, 0);
	governance_note_seal(t.n.g);
	net_end(&t);
	assert_int_equal(governance_protocol(t.n.g, t.n.height + 1), LATER);
	t.epoch = 1;
	net_begin(&t, 0);
	net_end(&t);
	for (uint32_t i = 0; i < 4; i++) {
		assert_int_equal(next_version(&t), i < 3 ? 0 : LATER + 1);
		if (i < 3)
			declare(&t, i, LATER + 1);
	}
	net_fini(&t);
}

/* --- Correction and cancellation: SPEC governance 11.1 --- */

#define CORRECTS PROTOCOL_UPGRADE_CORRECTION

/* The scheduled version or 0, which a reloaded state must have too. */
static uint32_t scheduled(const struct net *t)
{
	const struct settings *now = governance_settings(t->n.g);
	struct governance *back = map_load(&t->map, t->n.g);

	assert_int_equal(governance_settings(back)->upgrade.version,
			 now->upgrade.version);
	assert_int_equal(governance_protocol(back, t->n.height),
			 governance_protocol(t->n.g, t->n.height));
	governance_free(&back);
	return now->upgrade.version;
}

static void end_epoch(struct net *t)
{
	net_begin(t, 0);
	governance_note_seal(t->n.g);
	net_end(t);
	t->epoch++;
}

static void a_scheduled_version_only_rises_before_version_9(void **state)
{
	struct net t;

	(void)state;
	begin_in(&t, CORRECTS - 1, 0);
	assert_int_equal(decide_version(&t, 90, 1000), ERR_OK);
	for (uint32_t version = CORRECTS - 1; version <= 90; version++)
		assert_int_equal(decide_version(&t, version, 1000),
				 ERR_UPGRADE);
	assert_int_equal(scheduled(&t), 90);
	net_fini(&t);
}

static void a_mistyped_version_or_height_is_corrected(void **state)
{
	struct net t;

	(void)state;
	begin_in(&t, CORRECTS, 4);
	assert_int_equal(decide_version(&t, UINT32_MAX, 1000), ERR_OK);
	assert_int_equal(decide_version(&t, CORRECTS - 1, 1000), ERR_UPGRADE);
	assert_int_equal(decide_version(&t, CORRECTS + 1, 1000), ERR_OK);
	assert_int_equal(scheduled(&t), CORRECTS + 1);
	assert_int_equal(decide_version(&t, CORRECTS + 1, 1), ERR_UPGRADE);
	assert_int_equal(decide_version(&t, CORRECTS + 1, t.n.height + 2),
			 ERR_OK);
	net_rounds(&t, 1, NOBODY);
	assert_int_equal(next_version(&t), CORRECTS + 1);
	net_fini(&t);
}

static void the_version_in_force_cancels_an_upgrade(void **state)
{
	struct net t;

	(void)state;
	begin_in(&t, CORRECTS, 0);
	assert_int_equal(decide_version(&t, CORRECTS, 1000), ERR_UPGRADE);
	assert_int_equal(decide_version(&t, CORRECTS + 1, t.n.height + 2),
			 ERR_OK);
	assert_int_equal(decide_version(&t, CORRECTS, 1), ERR_OK);
	assert_int_equal(scheduled(&t), 0);
	for (uint32_t i = 0; i < 4; i++)
		declare(&t, i, CORRECTS + 1);
	assert_int_equal(next_version(&t), 0);
	assert_int_equal(governance_protocol(t.n.g, UINT64_MAX), CORRECTS);
	net_fini(&t);
}

static void an_upgrade_stays_once_its_validator_set_exists(void **state)
{
	struct net t;

	(void)state;
	begin_in(&t, CORRECTS, 4);
	assert_int_equal(decide_version(&t, CORRECTS + 1, t.n.height + 2),
			 ERR_OK);
	net_rounds(&t, 1, NOBODY);
	assert_int_equal(decide_version(&t, CORRECTS, 1), ERR_UPGRADE);
	assert_int_equal(decide_version(&t, 90, 1000), ERR_OK);
	assert_int_equal(decide_version(&t, CORRECTS + 1, 1000), ERR_OK);
	end_epoch(&t);
	assert_int_equal(governance_protocol(t.n.g, t.n.height + 1),
			 CORRECTS + 1);
	net_fini(&t);
}

static void version_9_cancels_a_version_mistyped_in_version_8(void **state)
{
	struct net t;

	(void)state;
	begin_in(&t, CORRECTS - 1, 4);
	assert_int_equal(decide_version(&t, CORRECTS, t.n.height + 2), ERR_OK);
	net_rounds(&t, 1, NOBODY);
	assert_int_equal(decide_version(&t, 90, 1000), ERR_OK);
	end_epoch(&t);
	assert_int_equal(decide_version(&t, CORRECTS, 1), ERR_OK);
	assert_int_equal(scheduled(&t), 0);
	assert_int_equal(governance_protocol(t.n.g, t.n.height), CORRECTS);
	net_fini(&t);
}

/* A network is most likely to halt at an upgrade, when too few validators run
 * the new release. */
static void a_halt_before_the_first_block_of_version_9_counts(void **state)
{
	uint64_t end_ms;
	uint32_t number;
	struct net t;

	(void)state;
	begin_in(&t, PROTOCOL_HALT_EXTENSION - 1, 4);
	number = gov_open(&t.n, ALICE, TYPE_STANDARD);
	end_ms = gov_see(&t.n, number)->voting_end_ms;
	assert_int_equal(
		decide_version(&t, PROTOCOL_HALT_EXTENSION, t.n.height + 2),
		ERR_OK);
	net_rounds(&t, 1, NOBODY);
	end_epoch(&t);
	governance_note_block(t.n.g, t.epoch, 0);
	governance_note_gap(t.n.g, t.n.time_ms, t.n.time_ms + 30 * MS_DAY);
	gov_sleep(&t.n, 30 * MS_DAY);
	assert_int_equal(gov_see(&t.n, number)->voting_end_ms,
			 end_ms + 30 * MS_DAY);
	net_fini(&t);
}

static enum err check_upgrade_to(struct test_gov *n, uint32_t version,
				 bool admits)
{
	const struct action action = {
		.kind = ACTION_UPGRADE,
		.upgrade = {.version = version, .height = 1000},
	};
	const struct payload submit = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = TYPE_TECHNICAL,
			   .title = text_of("Upgrade"),
			   .actions = {&action, 1}},
	};
	const struct governance_context ctx = {
		.account = ALICE,
		.height = n->height,
		.time_ms = n->time_ms,
		.admits = admits,
	};

	return governance_check(n->g, &ctx, &submit, &n->text);
}

static void a_version_8_node_does_not_admit_a_mistyped_version(void **state)
{
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	governance_set_protocol(n.g, CORRECTS - 1);
	assert_int_equal(check_upgrade_to(&n, PROTOCOL_VERSION + 1, true),
			 ERR_OK);
	assert_int_equal(check_upgrade_to(&n, 90, true), ERR_UPGRADE);
	assert_int_equal(check_upgrade_to(&n, 90, false), ERR_OK);
	governance_set_protocol(n.g, CORRECTS);
	assert_int_equal(check_upgrade_to(&n, 90, true), ERR_OK);
	gov_fini(&n);
}

static void a_later_transaction_kind_is_refused_by_name(void **state)
{
	const struct payload leave = {.kind = PAYLOAD_LEAVE};
	struct test_gov n;

	(void)state;
	gov_init_five(&n);
	governance_set_protocol(n.g, PROTOCOL_VALIDATOR_CHANGES - 1);
	assert_int_equal(gov_apply(&n, ALICE, &leave, NULL), ERR_MALFORMED);
	assert_string_equal(n.text.text,
			    "this \"leave\" transaction requires protocol "
			    "version 3, but the network runs version 2");
	governance_set_protocol(n.g, PROTOCOL_VALIDATOR_CHANGES);
	assert_int_equal(governance_check_version(n.g, n.height, &leave, NULL),
			 ERR_OK);
	gov_fini(&n);
}

TEST_SUITE(test_governance_versions)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_version_activates_when_enough_support_it),
		cmocka_unit_test(the_last_needed_declaration_starts_the_epoch),
		cmocka_unit_test(a_downgraded_validator_does_not_count),
		cmocka_unit_test(a_version_does_not_activate_before_its_height),
		cmocka_unit_test(a_joining_validator_must_support_the_version),
		cmocka_unit_test(
			a_version_is_in_force_after_the_epochs_last_block),
		cmocka_unit_test(another_upgrade_may_be_decided_meanwhile),
		cmocka_unit_test(
			a_scheduled_version_only_rises_before_version_9),
		cmocka_unit_test(a_mistyped_version_or_height_is_corrected),
		cmocka_unit_test(the_version_in_force_cancels_an_upgrade),
		cmocka_unit_test(
			an_upgrade_stays_once_its_validator_set_exists),
		cmocka_unit_test(
			version_9_cancels_a_version_mistyped_in_version_8),
		cmocka_unit_test(
			a_halt_before_the_first_block_of_version_9_counts),
		cmocka_unit_test(
			a_version_8_node_does_not_admit_a_mistyped_version),
		cmocka_unit_test(a_later_transaction_kind_is_refused_by_name),
	};

	return cmocka_run_group_tests_name("governance versions", tests, NULL,
					   NULL);
}
