#include "bridge/signing/restored.h"

#include "base/network_time.h"
#include "base/protocol.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"
#include "governance/authority/gap.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/withdrawal_rounds.h"

static bool is_delayed(const struct bridge_chain *c,
		       const struct chain_batch *b)
{
	const struct chain_task *t = task_find(c, CHAIN_BATCH, b->nonce);

	return t && t->hold.until_s != 0 && t->hold.epoch != 0;
}

/* Whether a nonce that the gateway has used cannot hide a lost chain batch of
 * which the state knows nothing. A chain batch from before the last gap is no
 * exception, because it may follow an earlier gap. */
static bool is_explained(const struct bridge_chain *c,
			 const struct chain_batch *b)
{
	return b->settled.outcome != CHAIN_PENDING ||
	       (b->postponed && b->cancel_certified) || is_delayed(c, b) ||
	       reports_defers_own(c, b->nonce);
}

/* Whether the gateway has accepted the chain batch out of order. */
static bool is_ahead(const struct bridge_chain *c, const struct chain_batch *b)
{
	const struct chain_task *t = task_find(
		c, b->cancelling ? CHAIN_CANCEL : CHAIN_BATCH, b->nonce);

	return (b->emergency || batch_has_taken_nonce(b)) &&
	       (b->settled.outcome != CHAIN_PENDING || (t && t->hold.ahead));
}

/* Whether the state explains every nonce that the gateway has used. The first
 * nonce after the gap does not suffice: it may be a lost cancellation, and an
 * emergency can skip it. */
static bool are_lost_nonces_known(struct bridge_chain *c)
{
	const struct chain_state *state = client_state(c);
	const struct gateway_standing *at = &c->head.at;
	uint64_t explained = at->next_nonce;

	if (!head_is_seen(c, 1) || at->next_nonce > state->next_nonce)
		return false;
	for (uint64_t n = state->settled; n < state->next_nonce; n++) {
		const struct chain_batch *b =
			governance_batch(client_governance(c), state->id, n);

		if (n < at->next_nonce && !is_explained(c, b))
			return false;
		if (n > at->next_nonce && is_ahead(c, b) && is_explained(c, b))
			explained++;
	}
	return at->settled + at->held <= explained;
}

static bool withhold(struct chain_task *t, const char *reason)
{
	err_set(&t->problem, ERR_NOT_READY, "not signed: %s", reason);
	return false;
}

bool restored_allows_signing(struct chain_task *t)
{
	const struct governance *g = client_governance(t->client);
	const struct chain_batch *b = task_batch(t);

	if (!batch_proposal_precedes_gap(g, b))
		return true;
	/* The gateway may be delaying a chain batch of the backup. It must not
	 * be cancelled, and its used nonce cannot repeat anything. */
	if (!batch_follows_gap(g, b)) {
		if (!hold_is_known(t))
			return withhold(t, "waiting for the gateway's state");
		if (b->nonce < t->client->head.at.next_nonce || t->hold.ahead)
			return true;
	}
	if (batch_is_in_doubt(g, b))
		t->objects = true;
	else if (are_lost_nonces_known(t->client))
		return true;
	return withhold(t, "the proposal may have been executed before the "
			   "restore");
}

bool restored_defers_release(const struct bridge_chain *c, uint64_t nonce)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);

	for (uint64_t n = state->settled; n < nonce; n++) {
		const struct chain_batch *b = governance_batch(g, state->id, n);

		if (batch_nonce_is_open(g, b) &&
		    !(b->proposal != 0 && is_delayed(c, b)))
			return true;
	}
	return false;
}

bool restored_awaits_delay(const struct bridge_chain *c, uint64_t *nonce)
{
	const struct chain_batch *b =
		lost_nonce_first_open(client_governance(c));

	if (!b || b->proposal == 0 || !client_is_main(c) ||
	    mainchain_protocol(c->main) < PROTOCOL_DELAY_REPORTS)
		return false;
	*nonce = b->nonce;
	return true;
}

/* Below its next nonce, the gateway keeps only delayed chain batches. */
bool restored_shows_delay(const struct bridge_chain *c,
			  const struct counter_reading *r)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);

	return r->has_queued && r->queued_nonce < r->gateway.next_nonce &&
	       r->gateway.next_nonce <= state->next_nonce &&
	       governance_batch_is(
		       g, governance_batch(g, state->id, r->queued_nonce),
		       &r->queued);
}

void restored_report_delay(struct bridge_chain *c)
{
	struct payload p = {.kind = PAYLOAD_CHAIN_REPORT,
			    .chain_report = {.chain = c->config->chain_id,
					     .kind = SEEN_DELAYED}};

	/* The state must first know every nonce that the gateway has used. */
	if (restored_awaits_delay(c, &p.chain_report.number) &&
	    c->finalised.delayed == p.chain_report.number + 1 &&
	    c->head.at.next_nonce <= client_state(c)->next_nonce)
		reports_say(c, &p);
}

bool restored_blocks_withdrawals(const struct chain_task *t)
{
	const struct governance *g = client_governance(t->client);
	const bool will_be_reported =
		t->hold.until_s != 0 &&
		mainchain_protocol(t->client->main) >= PROTOCOL_DELAY_REPORTS;

	return !will_be_reported && withdrawal_is_due(g, network_time_ms()) &&
	       lost_nonce_first_open(g) == task_batch(t);
}

bool restored_may_explain_anchor(const struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	const uint64_t restored_ms = gap_last(g).until_ms;

	if (restored_ms == 0)
		return false;
	for (uint32_t i = 0; i < governance_anchor_count(g); i++) {
		const struct chain_anchor *a = governance_anchor_at(g, i);

		if (a->made_ms >= restored_ms &&
		    a->settled.outcome == CHAIN_EXECUTED &&
		    a->settled.block <= block)
			return false;
	}
	return true;
}
