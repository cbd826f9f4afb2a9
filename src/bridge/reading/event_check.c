#include "bridge/reading/event_check.h"

#include "base/log.h"
#include "bridge/reading/counters.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"
#include "bridge/checks/theft.h"

static bool is_settled_by(const struct chain_batch *b, uint64_t block)
{
	return b && b->settled.outcome != CHAIN_PENDING &&
	       b->settled.block <= block;
}

static void pass_bygone(struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	struct bygone *b = &c->bygone;

	if (block < b->block) /* The chain has lost blocks. */
		*b = (struct bygone){0};
	b->block = block;
	while (is_settled_by(governance_batch(g, c->config->chain_id, b->nonce),
			     block))
		b->nonce++;
}

/* Count the chain batches settled by `block`. They do not settle in nonce
 * order: emergencies settle early and delayed ones late. */
static uint64_t count_settled(struct bridge_chain *c, uint64_t block)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	uint64_t count = 0;

	pass_bygone(c, block);
	for (uint64_t n = c->bygone.nonce; n < state->next_nonce; n++)
		count +=
			is_settled_by(governance_batch(g, state->id, n), block);
	return c->bygone.nonce + count;
}

static uint64_t lower(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* Return the block from which to read the logs again. Until the counters have
 * matched once since start-up, the stored mark may be past a missing event, so
 * start no later than the last settled event. */
static uint64_t first_block(const struct bridge_chain *c, bool batch,
			    bool deposit)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	const struct chain_batch *b =
		governance_batch(g, state->id, state->settled - 1);
	const struct chain_deposit *d = deposit_last(c);
	uint64_t from = c->mark;

	if (c->whole != 0)
		return c->whole;
	if (batch)
		from = lower(from, b ? b->settled.block : 0);
	if (deposit)
		from = lower(from, d ? d->block : 0);
	return from;
}

bool event_check_compare(struct bridge_chain *c,
			 const struct counter_reading *r)
{
	const struct chain_state *state = client_state(c);
	/* A deferred report must not suspend the checks of the vault. */
	uint64_t settled =
		count_settled(c, r->block) + reports_deferred(c, r->block);
	uint64_t deposits = client_is_main(c)
				    ? chain_deposit_number(state, r->deposits)
				    : 0;
	bool rotation = theft_misses_events(c, r);
	bool batch = r->gateway.settled >
		     settled + reports_open(c, SEEN_BATCH, r->block);
	/* Deposits that replace lost ones have no sighting yet. */
	bool deposit =
		!c->lost_deposits.found &&
		deposits > state->next_deposit +
				   reports_open(c, SEEN_DEPOSIT, r->block);

	c->lost_nonce = r->gateway.next_nonce;
	c->lost = is_settled_by(governance_batch(client_governance(c),
						 state->id, c->lost_nonce),
				r->block);
	c->undone = r->gateway.settled < settled;
	if ((batch || deposit || rotation) && !c->missing)
		log_warn(CHAIN,
			 "%s: the RPC endpoint omitted contract events; "
			 "reading them again",
			 c->name);
	c->missing = batch || deposit || rotation;
	if (r->gateway.settled > settled || deposits > state->next_deposit ||
	    rotation) {
		reports_read_again(c, first_block(c, batch, deposit));
		return false;
	}
	c->whole = r->block;
	return !c->undone;
}
