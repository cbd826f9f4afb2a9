#include "bridge/stops/freeze.h"

#include "base/protocol.h"
#include "bridge/stops/cancellations.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"

static bool is_frozen(const struct bridge_chain *c)
{
	return c->head.safety.frozen_since_s != 0;
}

static bool can_postpone(const struct bridge_chain *c)
{
	return mainchain_protocol(c->main) >= PROTOCOL_POSTPONED_BATCHES &&
	       !client_state(c)->closing;
}

/* The gateway accepts chain batches in order, so this nonce must be used before
 * it can receive the request. */
static bool blocks_guards_request(const struct bridge_chain *c, uint64_t nonce)
{
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		if (t->requests_guards && t->number > nonce &&
		    !task_batch(t)->cancelling)
			return true;
	return false;
}

bool freeze_keeps_back(const struct chain_task *t)
{
	const struct bridge_chain *c = t->client;

	if (!is_frozen(c) || t->kind != CHAIN_BATCH || t->requests_guards ||
	    t->number < c->head.at.next_nonce || t->hold.ahead)
		return false;
	/* Without postponement, the request is the only way out of a freeze
	 * that the guards never lift, so it takes precedence. */
	return (can_postpone(c) && !t->lost) ||
	       !blocks_guards_request(c, t->number);
}

bool freeze_allows_signing(struct chain_task *t)
{
	struct bridge_chain *c = t->client;

	return (head_is_seen(c, t->created_ms) || c->head.failures.count > 0) &&
	       !freeze_keeps_back(t);
}

/* Half of the lifetime must remain when the freeze ends, so that the chain
 * batch can still be signed, relayed and retried. */
static bool is_running_out(const struct bridge_chain *c,
			   const struct chain_batch *b)
{
	const uint64_t now_ms =
		ledger_last_block(c->main->host.ledger)->time_ms;

	return c->head.safety.frozen_since_s <= b->deadline_s &&
	       now_ms >= b->made_ms / 2 + b->deadline_s * MS_SECOND / 2;
}

/* Anybody can relay an earlier certificate into the frozen gateway, and so can
 * a validator that has not seen the freeze yet. The guards did not aim at such
 * a chain batch. */
static bool arrived_during_freeze(const struct chain_task *t)
{
	return t->hold.until_s != 0 && !t->requests_guards &&
	       t->hold.since_s >= t->client->head.safety.frozen_since_s;
}

static bool needs_postponing(const struct bridge_chain *c,
			     const struct chain_batch *b)
{
	const struct chain_task *t = task_find(c, CHAIN_BATCH, b->nonce);

	if (b->settled.outcome != CHAIN_PENDING || b->postponed || b->foreign ||
	    b->cancel_certified)
		return false;
	/* The gateway delays a thief's chain batch under this nonce. */
	if (t && t->hold.until_s != 0 && t->hold.epoch == 0)
		return true;
	if (t && arrived_during_freeze(t))
		return true;
	if (b->nonce < c->head.at.next_nonce ||
	    (t && (!freeze_keeps_back(t) || cancellation_is_needed(t))))
		return false;
	return is_running_out(c, b) ||
	       (!b->cancelling && blocks_guards_request(c, b->nonce));
}

void freeze_report_nonce(struct bridge_chain *c, uint64_t nonce)
{
	const struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
				  .chain_report = {.chain = c->config->chain_id,
						   .kind = SEEN_FROZEN,
						   .number = nonce}};

	reports_say(c, &p);
}

void freeze_report(struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);

	if (!is_frozen(c) || !can_postpone(c))
		return;
	for (uint64_t n = state->settled; n < state->next_nonce; n++)
		if (needs_postponing(c, governance_batch(g, state->id, n)))
			freeze_report_nonce(c, n);
}

static bool awaits_replacement(const struct bridge_chain *c,
			       const struct chain_batch *b)
{
	if (!b->postponed || b->settled.outcome != CHAIN_PENDING ||
	    client_state(c)->closing)
		return false;
	return b->proposal == 0 ||
	       governance_proposal(client_governance(c), b->proposal)->on_chain;
}

/* Replacements are created in the order of settlement. */
static bool follows_postponed_decision(const struct bridge_chain *c,
				       const struct chain_batch *b)
{
	for (uint64_t n = client_state(c)->settled; n < b->nonce; n++) {
		const struct chain_batch *earlier =
			governance_batch(client_governance(c), b->chain, n);

		if (earlier->proposal != 0 && awaits_replacement(c, earlier) &&
		    (!b->emergency || earlier->emergency))
			return true;
	}
	return false;
}

/* If the chain loses the cancellation, anybody can execute a signed chain batch
 * until its deadline, so its replacement must not exist before then. One
 * signature is enough, because others may be public without being in the state.
 */
bool freeze_defers_outcome(const struct bridge_chain *c,
			   const struct chain_batch *b)
{
	if (!b || !awaits_replacement(c, b))
		return false;
	if ((b->signatures.count > 0 || b->closed) &&
	    c->finalised.time_s <= b->deadline_s)
		return true;
	return b->proposal != 0 && follows_postponed_decision(c, b);
}
