#include "bridge/batch_order.h"

#include "bridge/chain_tasks.h"
#include "bridge/lost_batch.h"
#include "bridge/mainchain.h"
#include "bridge/simulate.h"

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
	}
	free(memory);
}

bool batch_is_urgent(const struct chain_task *t)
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

static bool must_precede(struct chain_task *earlier, const struct chain_task *t)
{
	if (task_batch(earlier)->proposal == 0 ||
	    lost_batch_would_contradict(earlier))
		return false;
	if (!hold_is_known(earlier))
		return true;
	/* With version 2, waiting for a longer delay could cost the deadline.
	 */
	if (!(t->client->head.version >= GATEWAY_WITH_FREEZE
		      ? is_delayed(earlier)
		      : is_due(earlier)))
		return false;
	return !earlier->retry.yields ||
	       (makes_calls(earlier) && makes_calls(t));
}

const struct chain_task *batch_predecessor(const struct chain_task *t)
{
	if (!is_delayed(t) || batch_is_urgent(t) || precedes_urgent(t))
		return NULL;
	for (struct chain_task *x = t->client->tasks; x; x = x->next)
		if (x->kind == CHAIN_BATCH && x->number < t->number &&
		    must_precede(x, t))
			return x;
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

bool batch_blocks_another(const struct chain_task *t)
{
	bool is_awaited = false;

	if (t->order.is_superseded || is_delayed(t))
		return t->order.is_superseded;
	for (const struct chain_task *x = t->client->tasks; x; x = x->next) {
		/* After an outage, the funding may be just one block away. */
		if (x->number < t->number && is_due(x) && !x->dry_run.fails &&
		    !x->problem.text[0] && !x->proxies.problem.text[0] &&
		    !batch_predecessor(x) &&
		    t->client->head.safety.frozen_since_s == 0)
			return false;
		is_awaited |= x->number > t->number && needs_turn(x);
	}
	return is_awaited;
}
