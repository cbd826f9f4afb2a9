#include "bridge/relay/batch_order.h"

#include "bridge/signing/chain_tasks.h"
#include "bridge/relay/lost_batch.h"
#include "bridge/mainchain.h"
#include "bridge/preview/payment_sums.h"
#include "bridge/signing/restored.h"
#include "bridge/preview/simulate.h"

#include <assert.h>
#include <stdlib.h>

void batch_order_init(struct chain_task *t)
{
	const struct chain_contracts *ours = &t->client->config->contracts;
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;

	if (t->kind != CHAIN_BATCH)
		return;
	task_batch_data(&batch, calls, &memory, t);
	t->order.only_pays = true;
	for (uint32_t i = 0; i < batch.call_count; i++) {
		t->order.only_pays &= call_is_payment(&calls[i], ours);
		t->order.calls_gateway |=
			evm_address_equal(&calls[i].target, &ours->gateway);
		t->order.uses_treasury |= call_uses_treasury(&calls[i], ours);
	}
	free(memory);
}

/* Whether it is an emergency, a release of stake or a request for guards. */
static bool batch_is_urgent(const struct chain_task *t)
{
	const struct chain_batch *b = task_batch(t);

	return b->emergency || b->proposal == 0 || t->requests_guards;
}

static bool makes_calls(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && !t->order.only_pays &&
	       task_batch(t)->proposal != 0;
}

static bool is_delayed(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && t->hold.until_s != 0 &&
	       t->hold.epoch != 0;
}

static bool is_due(const struct chain_task *t)
{
	return is_delayed(t) && t->client->head.at.time_s >= t->hold.until_s;
}

static bool is_set_aside(const struct chain_task *t)
{
	assert(t->hold.retried_until_s == 0 || t->hold.until_s != 0);
	return is_delayed(t) && t->hold.retried_until_s != 0;
}

static bool is_retried(const struct chain_task *t)
{
	return is_set_aside(t) || (is_delayed(t) && t->retry.yields);
}

static bool yields(const struct chain_task *t)
{
	return t->unsent.yields || (is_retried(t) && t->dry_run.fails);
}

/* Whether the call is due, or the gateway has settled it. */
static bool supersedes(const struct chain_task *later)
{
	return makes_calls(later) &&
	       (is_due(later) ||
		(relay_is_met(later) && hold_is_current(later)));
}

void batch_order_poll(struct chain_task *t)
{
	if (!makes_calls(t) || relay_is_met(t) || (is_delayed(t) && !is_due(t)))
		return;
	for (const struct chain_task *x = t->client->tasks; x; x = x->next)
		t->order.is_superseded |=
			x->number > t->number && supersedes(x);
}

/* The gateway executes its own calls in order, so an urgent call of the gateway
 * would inherit the wait of every earlier such call. */
static bool precedes_urgent(const struct chain_task *t)
{
	for (const struct chain_task *x = t->client->tasks; x; x = x->next)
		if (t->order.calls_gateway && x->order.calls_gateway &&
		    x->number > t->number && is_due(x) && batch_is_urgent(x))
			return true;
	return false;
}

/* Without a delay, `t` waits only for a call that it could overtake. */
static bool is_ordered_after(const struct chain_task *t,
			     const struct chain_task *earlier)
{
	return earlier->kind == CHAIN_BATCH && earlier->number < t->number &&
	       (is_delayed(t) || makes_calls(earlier));
}

/* Whether its next attempt is one within the limits, which needs no turn. */
static bool needs_no_turn(const struct chain_task *t)
{
	const struct dry_run *run = &t->dry_run;

	return is_set_aside(t) &&
	       (!is_due(t) ||
		(!run->held && (run->is_known || run->is_unsupported)));
}

static bool is_frozen(const struct chain_task *t)
{
	return t->client->head.safety.frozen_since_s != 0;
}

/* Whether nothing but its transaction is missing. */
static bool is_ready(const struct chain_task *t)
{
	return is_due(t) && !t->dry_run.fails && !t->order.is_obstructed &&
	       !t->proxies.differs && !t->proxies.is_unreadable &&
	       !t->order.is_blocked && !is_frozen(t);
}

/* Whether it is set aside, and the gateway may execute it now. */
static bool can_be_retried(const struct chain_task *t)
{
	return is_set_aside(t) && !yields(t) && !is_frozen(t) &&
	       (!t->dry_run.held || (is_due(t) && !t->order.is_blocked));
}

static bool must_precede(struct chain_task *earlier, const struct chain_task *t)
{
	assert(earlier->number < t->number);
	if (task_batch(earlier)->proposal == 0 ||
	    lost_batch_would_contradict(earlier))
		return false;
	if (!hold_is_known(earlier))
		return true;
	/* This wait must be short, because later nonces can depend on it. */
	if (!is_delayed(t) || needs_no_turn(t))
		return can_be_retried(earlier) ||
		       (is_delayed(t) && is_ready(earlier));
	if (is_set_aside(earlier))
		return !yields(earlier) &&
		       (is_due(earlier) || !earlier->dry_run.held);
	/* With version 2, waiting for a longer delay could cost the deadline.
	 */
	if (!(t->client->head.version >= GATEWAY_WITH_FREEZE
		      ? is_delayed(earlier)
		      : is_due(earlier)))
		return false;
	return !yields(earlier) || (makes_calls(earlier) && makes_calls(t));
}

static bool keeps_order(const struct chain_task *t)
{
	return (is_delayed(t) || makes_calls(t)) && !t->hold.may_settle &&
	       !batch_is_urgent(t) && !precedes_urgent(t);
}

const struct chain_task *batch_predecessor(const struct chain_task *t)
{
	if (!keeps_order(t))
		return NULL;
	for (struct chain_task *x = t->client->tasks; x; x = x->next)
		if (is_ordered_after(t, x) && must_precede(x, t))
			return x;
	return NULL;
}

const struct chain_task *batch_order_unchecked(const struct chain_task *t)
{
	if (!keeps_order(t))
		return NULL;
	for (struct chain_task *x = t->client->tasks; x; x = x->next) {
		if (!is_ordered_after(t, x) || !is_retried(x))
			continue;
		if (x->dry_run.started_ms < t->dry_run.started_ms)
			dry_run_ask(x);
		if (x->dry_run.state == DRY_RUN_ASKING ||
		    (dry_run_is_interrupted(&x->dry_run) && !x->unsent.yields))
			return x;
	}
	return NULL;
}

/* Whether `later` needs the gateway's next nonce to advance. A decision that
 * would fail counts too: its retry period starts only with its turn, and would
 * otherwise delay the next withdrawal or payment. */
static bool needs_turn(const struct chain_task *later)
{
	if (later->hold.ahead)
		return false;
	if (later->kind != CHAIN_BATCH)
		return later->kind == CHAIN_CANCEL;
	return !relay_has_turn(later);
}

/* Whether both are failing payments that a delayed call may fund. Ending the
 * first would not help the second. */
static bool await_funding(const struct chain_task *t,
			  const struct chain_task *later)
{
	if (!t->order.only_pays || !later->order.only_pays ||
	    (later->dry_run.is_known && !later->dry_run.fails))
		return false;
	for (const struct chain_task *x = t->client->tasks; x; x = x->next)
		if (x->number < t->number && makes_calls(x) &&
		    (is_delayed(x) || !hold_is_current(x)))
			return true;
	return false;
}

/* A later emergency for the same contract is not signed until this emergency
 * has ended. */
static bool precedes_emergency(const struct chain_task *t)
{
	for (const struct chain_task *x = t->client->tasks; x; x = x->next)
		if (x->kind == CHAIN_BATCH && x->number > t->number &&
		    task_batch(t)->emergency && task_batch(x)->emergency &&
		    tasks_share_a_target(t, x))
			return true;
	return false;
}

bool batch_blocks_another(const struct chain_task *t)
{
	bool is_awaited = false;

	assert(t->kind == CHAIN_BATCH);
	if (precedes_emergency(t))
		return true;
	if (restored_blocks_withdrawals(t))
		return true;
	if (t->order.is_superseded || is_delayed(t))
		return t->order.is_superseded;
	for (const struct chain_task *x = t->client->tasks; x; x = x->next) {
		/* After an outage, the funding may be just one block away. */
		if (x->number < t->number && is_ready(x))
			return false;
		is_awaited |= x->number > t->number && needs_turn(x) &&
			      !await_funding(t, x);
	}
	return is_awaited;
}
