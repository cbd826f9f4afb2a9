/* Directed tests of stopping decisions, in each documented way and at each
 * stage. The treasury is the module of a Safe. */
#include "bridge/bridge.h"
#include "tests/nodesim/bridge.h"
#include "tests/nodesim/directed.h"
#include "tests/nodesim/endpoints.h"
#include "tests/nodesim/evm_faults.h"

#define MONTH_DAYS 31u

enum stage { IN_TIMELOCK, UNSENT, FAILING, DELAYED, SET_ASIDE };

static void start_with_safe(void)
{
	plan();
	bridge_plan();
	payments_plan_council();
	world_set("treasury.timelock_ms", 5 * SECOND / MS);
	world_set("execution.window_ms", 20 * MINUTE / MS);
	evm.genesis.delay = 120;
	evm.genesis.retry = 40;
	evm.genesis.version = 4;
	evm.genesis.has_safe = true;
	start();
	EXPECT(bridge_open(2 * MINUTE));
}

static const struct payment *reach(enum stage stage)
{
	const uint64_t nonce = payments.chain.next_nonce;
	const struct payment *p;

	evm.is_pool_full = stage == UNSENT;
	if (stage == FAILING || stage == SET_ASIDE)
		evm_faults_guard("drain()");
	p = payments_pass(stage == DELAYED ? PAYMENT_LARGE : PAYMENT_SMALL);
	EXPECT(p);
	if (stage == IN_TIMELOCK)
		EXPECT(p->batches == 0);
	else if (stage == UNSENT)
		task_sleep(15 * SECOND);
	else if (stage == SET_ASIDE)
		EXPECT(AWAIT(evm_latest()->waits[nonce].retried_until,
			     3 * MINUTE));
	else
		EXPECT(AWAIT(evm_latest()->waits[nonce].queued_at, 2 * MINUTE));
	return p;
}

static unsigned times_paid(const struct payment *p)
{
	return evm_latest()->payees[p - payments.list].payments;
}

/* The obstacles end as soon as the stop is final, and an outsider then tries
 * every certificate. */
static void stop_at(enum stage stage, void (*stop)(const struct payment *p))
{
	const uint64_t nonce = payments.chain.next_nonce;
	const struct payment *p = reach(stage);

	sim_log("stop proposal %u at stage %d", p->submission->proposal, stage);
	payments_expect_stop(p);
	stop(p);
	if (stage == UNSENT)
		task_sleep(MINUTE);
	evm.is_pool_full = false;
	EXPECT(AWAIT(p->state == STATE_CANCELLED ||
			     evm_finalised()->waits[nonce].outcome ==
				     CHAIN_CANCELLED,
		     5 * MINUTE));
	evm_faults_end();
	evm_faults_replay_all();
	bridge_settle();
	task_sleep(10 * SECOND);
}

/* Besides the stopped decisions, one is executed and one can never be paid. */
static void run_for_a_month(void)
{
	const unsigned stopped = payments.count;
	const struct payment *good = bridge_decide(PAYMENT_LARGE);
	const struct payment *hopeless = bridge_decide(PAYMENT_EXCESSIVE);
	unsigned unexecuted = 1;

	bridge_settle();
	for (unsigned day = 0; day < MONTH_DAYS; day++) {
		sim.now += 24 * HOUR;
		task_sleep(10 * SECOND);
		evm_faults_replay_all();
	}
	payments_check();
	for (const struct payment *p = payments.list;
	     p < payments.list + stopped; p++) {
		EXPECT(times_paid(p) == 0);
		EXPECT(p->state == STATE_EXPIRED ||
		       p->state == STATE_CANCELLED);
		unexecuted += p->state == STATE_EXPIRED;
	}
	EXPECT(good->state == STATE_EXECUTED && times_paid(good) == 1);
	EXPECT(hopeless->state == STATE_EXECUTION_FAILED);
	EXPECT((unsigned)reports_metric(hosts, METRIC_DECISIONS_FAILED) ==
	       unexecuted);
}

static void stop_from(enum stage first, void (*stop)(const struct payment *p))
{
	start_with_safe();
	for (enum stage stage = first; stage <= SET_ASIDE; stage++)
		stop_at(stage, stop);
	run_for_a_month();
}

/* --- The ways to stop a decision --- */

static void disable_module(const struct payment *p)
{
	evm_faults_guard("disableModule()");
}

static void cancel_as_validators(const struct payment *p)
{
	struct err_text text;

	for (struct host *h = hosts; h < hosts + FOUNDERS - 1; h++) {
		EXPECT(host_enter(h));
		MUST(mainchain_object(h->node->mainchain, GATEWAY_CHAIN,
				      payments.chain.next_nonce - 1, &text));
		host_leave();
	}
}

static void stop_as_guard(const struct payment *p)
{
	evm_faults_stop_delayed();
}

static void stop_all_as_guard(const struct payment *p)
{
	evm_faults_guard("stopAll()");
}

static void freeze_and_lift(const struct payment *p)
{
	evm_faults_guard("freeze()");
	task_sleep(30 * SECOND);
	evm_faults_guard("unfreeze()");
}

DIRECTED_TEST(a_disabled_module_stops_a_payment_at_every_stage)
{
	stop_from(IN_TIMELOCK, disable_module);
}

DIRECTED_TEST(a_payment_that_the_validators_cancel_stays_stopped)
{
	stop_from(UNSENT, cancel_as_validators);
}

DIRECTED_TEST(a_payment_that_a_guard_stops_stays_stopped)
{
	stop_from(DELAYED, stop_as_guard);
}

DIRECTED_TEST(payments_that_a_guard_stops_together_stay_stopped)
{
	stop_from(DELAYED, stop_all_as_guard);
}

DIRECTED_TEST(a_delayed_payment_stays_stopped_after_a_freeze)
{
	stop_from(DELAYED, freeze_and_lift);
}

DIRECTED_TEST(a_vetoed_payment_stays_stopped)
{
	start_with_safe();
	stop_at(IN_TIMELOCK, payments_veto);
	run_for_a_month();
}

DIRECTED_TEST(a_disabled_module_needs_no_state_of_finalised_blocks)
{
	start_with_safe();
	evm.lacks_finalised_state = true;
	stop_at(DELAYED, disable_module);
	EXPECT(payments.list->state == STATE_EXPIRED);
}

/* --- Reads that must cancel nothing --- */

static void expect_payment_without_objection(const struct payment *p)
{
	task_sleep(90 * SECOND);
	EXPECT(host_enter(hosts));
	EXPECT(governance_batch_of(ledger_governance(hosts->node->ledger),
				   p->submission->proposal)
		       ->cancel.weight == 0);
	host_leave();
	evm_faults_end();
	bridge_settle();
	EXPECT(p->state == STATE_EXECUTED);
}

static void disable_until_finalised(void)
{
	evm_faults_guard("disableModule()");
	EXPECT(AWAIT(evm_finalised()->is_module_disabled, MINUTE));
	task_sleep(30 * SECOND);
}

/* Each endpoint last showed a disabled module, before the decision was due. */
DIRECTED_TEST(a_failing_or_stale_endpoint_cancels_nothing)
{
	start_with_safe();
	for (enum endpoint_condition fault = ENDPOINT_IS_DOWN;
	     fault < ENDPOINT_CONDITIONS; fault++) {
		disable_until_finalised();
		endpoints_set_all(fault);
		evm_faults_guard("enableModule()");
		expect_payment_without_objection(bridge_decide(PAYMENT_SMALL));
	}
	EXPECT(payments_executed_count() == payments.count);
}

DIRECTED_TEST(an_endpoint_that_lags_behind_a_pause_cancels_nothing)
{
	const struct payment *p;

	start_with_safe();
	p = reach(DELAYED);
	endpoints_set_all(ENDPOINT_IS_DOWN);
	disable_until_finalised();
	endpoints_set_all(ENDPOINT_IS_STALE);
	evm_faults_guard("enableModule()");
	sim.now += 10 * MINUTE;
	expect_payment_without_objection(p);
}

DIRECTED_TEST(a_module_that_is_disabled_only_at_the_head_cancels_nothing)
{
	const struct payment *p;

	start_with_safe();
	p = reach(DELAYED);
	evm.is_finality_stalled = true;
	evm_faults_guard("disableModule()");
	expect_payment_without_objection(p);
}

DIRECTED_TEST(a_module_that_is_enabled_only_at_the_head_cancels_nothing)
{
	start_with_safe();
	disable_until_finalised();
	evm.is_finality_stalled = true;
	evm_faults_guard("enableModule()");
	expect_payment_without_objection(bridge_decide(PAYMENT_LARGE));
}
