/* Tests of timing parameters that a proposal changes, and of epoch transitions
 * with an open EVM chain. The state is reloaded after every block.
 * SPEC governance 12.1. */
#include "tests/unit/support/mainchain_fixture.h"

#include "base/protocol.h"
#include "governance/proposals/execute.h"

#include <setjmp.h>
#include <stdarg.h>
#include <string.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define DELTA	  "consensus.delta_ms"
#define HEARTBEAT "consensus.heartbeat_ms"

static void start(struct test_chain *c, uint32_t protocol)
{
	chain_init_open(c, NULL);
	governance_set_protocol(c->n.g, protocol);
	gov_sleep(&c->n, 10);
}

static enum err execute_one(struct test_chain *c, enum proposal_type type,
			    struct action action)
{
	const struct action_list one = {&action, 1};
	const struct execution x = {
		.type = type,
		.height = c->n.height,
		.time_ms = c->n.time_ms,
	};

	return execute_actions(c->n.g, &x, &one, &c->n.text);
}

static enum err change(struct test_chain *c, const char *name, uint64_t value)
{
	return execute_one(c, TYPE_PARAMETER, set_param(name, value));
}

static uint64_t in_force(const struct test_chain *c, const char *name)
{
	return governance_settings(c->n.g)
		->network.value[network_param_find(name)];
}

/* Run until the first block of the next consensus epoch. */
static void next_epoch(struct test_chain *c)
{
	chain_next_block(c, false, 10);
	assert_non_null(governance_next_validators(c->n.g));
	governance_note_seal(c->n.g);
	chain_next_block(c, true, 10);
}

static void the_timing_is_fixed_before_version_9(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_TIMING_CHANGES - 1);
	assert_int_equal(change(&c, DELTA, 400), ERR_PARAMETER_BOUNDS);
	assert_non_null(strstr(c.n.text.text, "until protocol version 9"));
	chain_fini(&c);
}

static void a_change_is_bounded_by_a_factor_of_four(void **state)
{
	static const struct {
		const char *name;
		uint64_t value;
		enum err err;
	} CASES[] = {
		{DELTA, 800, ERR_OK},
		{DELTA, 801, ERR_PARAMETER_BOUNDS},
		{DELTA, 50, ERR_OK},
		{DELTA, 49, ERR_PARAMETER_BOUNDS},
		{DELTA, 0, ERR_PARAMETER_BOUNDS},
		{DELTA, (UINT64_C(1) << 62) + 200, ERR_PARAMETER_BOUNDS},
		{HEARTBEAT, 0, ERR_OK},
		{HEARTBEAT, 1, ERR_PARAMETER_BOUNDS},
		{"consensus.delta_max_ms", 20000, ERR_OK},
		{"checkpoint.blocks", 250, ERR_OK},
		{"checkpoint.ms", 8000, ERR_OK},
		{"consensus.interval_ms", 7, ERR_PARAMETER_BOUNDS},
		{"consensus.drift_ms", 2000, ERR_PARAMETER_BOUNDS},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct test_chain c;

		start(&c, PROTOCOL_TIMING_CHANGES);
		if (change(&c, CASES[i].name, CASES[i].value) != CASES[i].err)
			fail_msg("case %zu: %s", i, c.n.text.text);
		chain_fini(&c);
	}
}

static void only_a_parameter_proposal_changes_the_timing(void **state)
{
	const struct action action = set_param(DELTA, 400);

	(void)state;
	for (uint32_t type = 1; type <= PROPOSAL_TYPES; type++)
		assert_int_equal(action_is_allowed(type, &action,
						   PROTOCOL_TIMING_CHANGES),
				 type == TYPE_PARAMETER);
}

static void a_change_takes_effect_with_one_new_epoch(void **state)
{
	const struct action action = set_param(DELTA, 400);
	const struct governance_event *events;
	struct test_chain c;
	size_t count;

	(void)state;
	start(&c, PROTOCOL_TIMING_CHANGES);
	chain_decide(&c, TYPE_PARAMETER, &action, 1);
	chain_next_block(&c, false, 10);
	chain_next_block(&c, false, 10);
	assert_int_equal(in_force(&c, DELTA), 200);
	/* A change that follows the creation of the set joins the first. */
	assert_int_equal(change(&c, "checkpoint.ms", 500), ERR_OK);
	governance_note_seal(c.n.g);
	governance_settle(c.n.g);
	events = governance_events(c.n.g, &count);
	assert_int_equal(count, 2);
	assert_int_equal(events[1].kind, EVENT_PARAMETER);
	assert_int_equal(events[1].from,
			 EVENT_NETWORK_PARAMETER + NETWORK_CONSENSUS_DELTA_MS);
	assert_int_equal(events[1].amount, 400);
	chain_next_block(&c, true, 10);
	chain_next_block(&c, false, 10);
	assert_int_equal(in_force(&c, DELTA), 400);
	assert_int_equal(in_force(&c, "checkpoint.ms"), 500);
	assert_int_equal(governance_running_epoch(c.n.g), 1);
	assert_null(governance_validators(c.n.g, 2));
	/* The signers are the same, so the gateway needs no rotation. */
	assert_int_equal(governance_main_chain(c.n.g)->epoch, 1);
	assert_int_equal(change(&c, DELTA, 200), ERR_PARAMETER_COOLDOWN);
	chain_fini(&c);
}

static void a_heartbeat_restarts_with_at_least_a_second(void **state)
{
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_TIMING_CHANGES);
	assert_int_equal(change(&c, HEARTBEAT, 0), ERR_OK);
	next_epoch(&c);
	assert_int_equal(in_force(&c, HEARTBEAT), 0);
	chain_next_block(&c, false, 7 * MS_DAY);
	assert_int_equal(change(&c, HEARTBEAT, 999), ERR_PARAMETER_BOUNDS);
	assert_int_equal(change(&c, HEARTBEAT, MS_HOUR), ERR_OK);
	next_epoch(&c);
	assert_int_equal(in_force(&c, HEARTBEAT), MS_HOUR);
	chain_fini(&c);
}

static void a_corrupt_timing_record_is_refused(void **state)
{
	/* Offsets in the entry: position, value, time, pending, next value. */
	static const struct {
		size_t offset;
		uint8_t byte;
	} CASES[] = {{0, NETWORK_PARAM_COUNT}, {1, 1}, {17, 2}, {18, 1}};
	struct map_record *record;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_TIMING_CHANGES);
	assert_int_equal(change(&c, DELTA, 400), ERR_OK);
	chain_restart(&c);
	record = map_find(&c.disk, "F", 1);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		uint8_t *at =
			record->value + record->size - 26 + CASES[i].offset;
		const uint8_t good = *at;

		*at = CASES[i].byte;
		assert_int_equal(map_try_load(&c.disk, c.n.g),
				 ERR_DATA_DAMAGED);
		*at = good;
	}
	chain_fini(&c);
}

static enum err upgrade(struct test_chain *c, uint32_t version)
{
	const struct action action = {
		.kind = ACTION_UPGRADE,
		.upgrade = {.version = version, .height = c->n.height + 1},
	};

	return execute_one(c, TYPE_TECHNICAL, action);
}

/* A set that waits for rotation signatures already has its version. */
static void an_upgrade_stays_while_its_set_waits_for_a_chain(void **state)
{
	const uint32_t now = PROTOCOL_UPGRADE_CORRECTION;
	struct payload declare = {.kind = PAYLOAD_DECLARE};
	struct payload_declare *d = &declare.declare;
	struct test_chain c;

	(void)state;
	start(&c, now);
	*d = (struct payload_declare){.protocol = now + 2,
				      .height = c.n.height};
	governance_note_checkpoint(c.n.g, d->height, &d->checkpoint,
				   &d->checkpoint);
	for (uint32_t i = 0; i < c.seats; i++)
		assert_int_equal(gov_apply(&c.n, VALIDATOR + i, &declare, NULL),
				 ERR_OK);
	assert_int_equal(upgrade(&c, now + 2), ERR_OK);
	chain_next_block(&c, false, 10);
	chain_weigh(&c, 0, 2);
	chain_next_block(&c, false, 10);
	chain_propose_blocks(&c, c.seats);
	assert_int_equal(governance_validators_wait(c.n.g), WAIT_CHAIN);
	assert_int_equal(governance_validators(c.n.g, 1)->protocol, now + 2);
	assert_int_equal(upgrade(&c, now), ERR_UPGRADE);
	assert_int_equal(upgrade(&c, now + 1), ERR_UPGRADE);
	assert_int_equal(upgrade(&c, now + 2), ERR_OK);
	chain_fini(&c);
}

static void a_new_parameter_changes_only_the_supplement(void **state)
{
	static const struct {
		size_t offset;
		uint8_t byte;
	} CASES[] = {{0, 0xff}, {1, 0}, {2, 0xff}, {18, 2}, {19, 0xff}};
	struct map_record *record;
	struct test_chain c;

	(void)state;
	start(&c, PROTOCOL_HIDDEN_VOTES);
	chain_restart(&c);
	assert_null(map_find(&c.disk, "0", 1));

	const size_t size = map_find(&c.disk, "F", 1)->size;

	assert_int_equal(change(&c, "election.min_support_bp", 100), ERR_OK);
	chain_restart(&c);
	assert_int_equal(map_find(&c.disk, "F", 1)->size, size);
	record = map_find(&c.disk, "0", 1);
	assert_int_equal(record->size, 27);
	assert_true(governance_settings(c.n.g)
			    ->change[PARAM_ELECTION_MIN_SUPPORT]
			    .changed_ms > 0);
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		uint8_t *at = record->value + CASES[i].offset;
		const uint8_t good = *at;

		*at = CASES[i].byte;
		assert_int_equal(map_try_load(&c.disk, c.n.g),
				 ERR_DATA_DAMAGED);
		*at = good;
	}
	chain_fini(&c);
}

TEST_SUITE(test_governance_timing)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_timing_is_fixed_before_version_9),
		cmocka_unit_test(a_change_is_bounded_by_a_factor_of_four),
		cmocka_unit_test(only_a_parameter_proposal_changes_the_timing),
		cmocka_unit_test(a_change_takes_effect_with_one_new_epoch),
		cmocka_unit_test(a_heartbeat_restarts_with_at_least_a_second),
		cmocka_unit_test(a_corrupt_timing_record_is_refused),
		cmocka_unit_test(a_new_parameter_changes_only_the_supplement),
		cmocka_unit_test(
			an_upgrade_stays_while_its_set_waits_for_a_chain),
	};

	if (crypto_init())
		return 1;
	return cmocka_run_group_tests_name("governance timing", tests, NULL,
					   NULL);
}
