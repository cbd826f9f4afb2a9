/* Directed tests of the bridge. */
#include "bridge/mainchain.h"
#include "node/state.h"
#include "tests/nodesim/bridge.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/endpoints.h"
#include "tests/nodesim/evm_faults.h"

static void start_without_gateway(unsigned validators)
{
	plan_with(PROTOCOL_VERSION, validators);
	bridge_plan();
	world_set("execution.window_ms", 90 * SECOND / MS);
	evm.genesis.delay = evm.genesis.retry = 20;
	evm.genesis.version = 4;
	start();
	EXPECT(AWAIT(!hash_is_zero(&payments.signers), MINUTE));
}

static void start_with_gateway(void)
{
	start_without_gateway(FOUNDERS);
	EXPECT(bridge_open(MINUTE));
}

static void expect_end(const struct payment *p, enum proposal_state state,
		       unsigned batches)
{
	evm_faults_end();
	bridge_settle();
	EXPECT(p->state == state);
	EXPECT(p->batches == batches);
}

DIRECTED_TEST(a_delayed_payment_survives_a_rotation)
{
	const struct payment *p;

	start_with_gateway();
	p = bridge_decide(PAYMENT_LARGE);
	EXPECT(AWAIT(evm_latest()->held_count == 1, MINUTE));
	leave(&hosts[3]);
	expect_end(p, STATE_EXECUTED, 1);
	EXPECT(evm_latest()->epoch == 2);
}

DIRECTED_TEST(two_rotations_between_two_calls_raise_no_alarm)
{
	struct bridge_chain *c;

	start_with_gateway();
	for (unsigned i = 3; i > 1; i--) {
		leave(&hosts[i]);
		bridge_settle();
	}
	EXPECT(AWAIT(evm_latest()->epoch == 3, 2 * MINUTE));
	EXPECT(host_enter(hosts));
	c = hosts->node->mainchain->clients;
	theft_note_signers(c, 3, &evm.genesis.members);
	c->theft.signers.seen_ms = 0; /* The ledger is newer. */
	theft_look(c);
	EXPECT(!c->theft.signers.foreign);
	host_leave();
}

DIRECTED_TEST(stopped_failed_and_expired_payments_are_not_replaced)
{
	const struct payment *p;

	start_with_gateway();
	p = bridge_decide(PAYMENT_LARGE);
	EXPECT(AWAIT(evm_latest()->held_count == 1, MINUTE));
	evm_faults_stop_delayed();
	expect_end(p, STATE_EXPIRED, 1);
	expect_end(bridge_decide(PAYMENT_EXCESSIVE), STATE_EXECUTION_FAILED, 1);
	endpoints_set_all(ENDPOINT_IS_DOWN);
	p = bridge_decide(PAYMENT_SMALL);
	task_sleep(100 * SECOND);
	expect_end(p, STATE_EXPIRED, 1);
}

DIRECTED_TEST(a_payment_that_is_set_aside_outlives_its_deadline_and_signers)
{
	const struct payment *p;

	start_with_gateway();
	evm_faults_guard("drain()");
	p = bridge_decide(PAYMENT_SMALL);
	EXPECT(AWAIT(evm_latest()->waits[0].retried_until, 2 * MINUTE));
	sim.now += 20 * MINUTE;
	task_sleep(30 * SECOND);
	leave(&hosts[3]);
	EXPECT(AWAIT(evm_latest()->epoch == 2, 3 * MINUTE));
	expect_end(p, STATE_EXECUTED, 1);
}

DIRECTED_TEST(a_payment_is_made_after_refused_offers)
{
	const struct payment *p;

	start_with_gateway();
	evm.base_fee = EVM_OFFER_MAX * 3 / 4;
	p = bridge_decide(PAYMENT_SMALL);
	EXPECT(!AWAIT(evm_faults_pending_execution(), 30 * SECOND));
	expect_end(p, STATE_EXECUTED, 1);
}

DIRECTED_TEST(a_payment_that_a_freeze_cancels_is_replaced)
{
	struct bridge_race race;

	start_with_gateway();
	EXPECT(bridge_race_freeze(&race));
	expect_end(race.payment, STATE_EXECUTED, 2);
}

DIRECTED_TEST(a_postponed_payment_that_is_executed_is_not_replaced)
{
	struct bridge_race race;

	start_with_gateway();
	EXPECT(bridge_race_freeze(&race));
	evm_reorganise(race.block_before);
	EXPECT(evm_faults_replay(race.execution));
	expect_end(race.payment, STATE_EXECUTED, 1);
}

DIRECTED_TEST(a_lost_finalised_cancellation_causes_no_second_payment)
{
	struct bridge_race race;

	start_with_gateway();
	EXPECT(bridge_race_freeze(&race));
	evm_faults_end();
	EXPECT(AWAIT(evm_finalised()->waits[0].outcome == CHAIN_CANCELLED,
		     MINUTE));
	EXPECT(!AWAIT(race.payment->batches > 1, 30 * SECOND));
	evm_reorganise(race.block_before);
	EXPECT(evm_faults_replay(race.execution));
	expect_end(race.payment, STATE_EXECUTED, 1);
}

DIRECTED_TEST(a_gateway_of_former_validators_is_not_attested)
{
	start_without_gateway(3);
	endpoint_set(1, ENDPOINT_IS_DOWN);
	bridge_deploy();
	EXPECT(!AWAIT(payments.chain.open, 20 * SECOND));
	/* The two validators that have verified the gateway become a quorum. */
	endpoints_set_all(ENDPOINT_IS_DOWN);
	leave(&hosts[2]);
	EXPECT(!AWAIT(payments.chain.open, 20 * SECOND));
	evm_faults_end();
	EXPECT(bridge_open(MINUTE));
}

static bool passes_health_without_backing(enum preset preset)
{
	world_plan(preset, PROTOCOL_BACKED_STAKE - 1, FOUNDERS);
	bridge_plan();
	start();
	EXPECT(bridge_open(MINUTE));
	task_sleep(10 * SECOND);
	return reports_health_row(hosts, "chain 31337").ok;
}

DIRECTED_TEST(unbacked_stake_fails_the_health_check_before_claims)
{
	EXPECT(!passes_health_without_backing(PRESET_TOKENS));
}

DIRECTED_TEST(the_votes_of_members_need_no_backing)
{
	EXPECT(passes_health_without_backing(PRESET_MEMBERS));
}
