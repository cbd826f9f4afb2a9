#include "bridge/relay/waiting.h"

#include "base/arena.h"
#include "base/clock.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"

#include <stdlib.h>
#include <string.h>

/* SET_ASIDE_PERIOD of the gateway. */
#define SET_ASIDE_S (14 * MS_DAY / MS_SECOND)

static bool is_observer(const struct bridge_chain *c)
{
	return mainchain_seat(c->main) == UINT32_MAX;
}

struct chain_task *waiting_task(const struct bridge_chain *c, uint64_t nonce)
{
	struct chain_task *t = is_observer(c) ? c->observed : c->tasks;

	while (t && (t->kind != CHAIN_BATCH || t->number != nonce))
		t = t->next;
	return t && task_is_wanted(c, CHAIN_BATCH, nonce) ? t : NULL;
}

void waiting_note_stop_vote(const struct bridge_chain *c, uint64_t nonce)
{
	struct chain_task *t = waiting_task(c, nonce);

	if (t)
		t->has_stop_vote = true;
}

/* --- Observers --- */

static void drop(struct chain_task **at)
{
	struct chain_task *t = *at;

	*at = t->next;
	chain_rpc_forget(t->client->rpc, t);
	free(t);
}

void waiting_free(struct bridge_chain *c)
{
	while (c->observed)
		drop(&c->observed);
}

static void observe(struct bridge_chain *c, uint64_t nonce)
{
	struct chain_task *t = mem_alloc(sizeof(*t));

	t->client = c;
	t->kind = CHAIN_BATCH;
	t->number = nonce;
	t->is_observed = true;
	t->created_ms = clock_mono_ms();
	t->requests_guards = governance_batch_requests_guards(
		client_governance(c), task_batch(t));
	t->next = c->observed;
	c->observed = t;
	batch_order_init(t);
	head_stir(c);
}

void waiting_poll(struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);

	if (!is_observer(c)) {
		waiting_free(c);
		return;
	}
	for (struct chain_task **at = &c->observed; *at;)
		if (task_is_wanted(c, CHAIN_BATCH, (*at)->number))
			at = &(*at)->next;
		else
			drop(at);
	for (uint64_t n = state->settled; n < state->next_nonce; n++)
		if (task_is_wanted(c, CHAIN_BATCH, n) && !waiting_task(c, n))
			observe(c, n);
	for (struct chain_task *t = c->observed; t; t = t->next) {
		hold_look(t);
		if (!relay_is_met(t))
			forecast_refresh(t);
	}
}

/* --- Descriptions --- */

static const char *cause_of(const struct chain_task *t)
{
	const struct gateway_head *head = &t->client->head;
	const bool is_held = t->hold.until_s != 0;

	if (task_batch(t)->cancelling && !is_held)
		return "cancellation";
	if (head->safety.frozen_since_s != 0)
		return "freeze";
	if (t->dry_run.fails && !t->proxies.awaits_upgrade)
		return "failure";
	if (t->hold.until_s > head->at.time_s)
		return "delay";
	return t->proxies.awaits_upgrade || t->order.is_blocked ||
			       !relay_has_turn(t)
		       ? "order"
		       : NULL;
}

/* Until the gateway has set a chain batch aside, the result is a lower bound,
 * because the period starts only then. */
static uint64_t last_attempt_s(const struct chain_task *t)
{
	const struct chain_batch *b = task_batch(t);
	const uint64_t until_s = t->hold.until_s;

	if (b->emergency)
		return until_s > b->deadline_s && !t->dry_run.fails
			       ? until_s
			       : b->deadline_s;
	if (t->hold.retried_until_s != 0)
		return t->hold.retried_until_s;
	if (b->proposal == 0 || t->requests_guards)
		return until_s ? until_s : b->deadline_s;
	if (t->client->head.version < GATEWAY_WITH_SET_ASIDE)
		return batch_retry_end_s(t);
	if (until_s != 0)
		return until_s + SET_ASIDE_S;
	return b->certified && t->dry_run.fails && relay_has_turn(t)
		       ? b->made_ms / MS_SECOND + SET_ASIDE_S
		       : b->deadline_s;
}

void waiting_describe(struct admin_waiting *out, const struct bridge_chain *c,
		      uint64_t nonce)
{
	struct chain_task *t = waiting_task(c, nonce);

	*out = (struct admin_waiting){.cause = NULL};
	if (task_is_wanted(c, CHAIN_CANCEL, nonce) &&
	    !task_is_wanted(c, CHAIN_BATCH, nonce)) {
		const struct chain_batch *b = governance_batch(
			client_governance(c), c->config->chain_id, nonce);

		out->cause = b->postponed ? "freeze" : "cancellation";
		return;
	}
	if (!t || !hold_is_known(t) || relay_is_met(t) ||
	    (t->hold.until_s != 0 && t->hold.epoch == 0))
		return;
	out->cause = cause_of(t);
	if (t->dry_run.fails)
		memcpy(out->reason, t->dry_run.reason.text, ERR_TEXT_BYTES);
	if (t->hold.until_s > c->head.at.time_s)
		out->next_s = t->hold.until_s;
	out->last_s = last_attempt_s(t);
	out->is_set_aside = t->hold.retried_until_s != 0;
	out->has_stop_vote = t->has_stop_vote;
}
