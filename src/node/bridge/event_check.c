/* Whoever misses an event reports nothing, and whoever was lied to reports
 * something else than the others: a third of such validators keeps a chain
 * batch unsettled for ever. So the contracts' own counts are compared with what
 * was seen; what is missing, or stays unsettled for long, is read again. */
#include "node/bridge/mainchain.h"

#include "base/log.h"

static bool is_settled_by(const struct chain_batch *b, uint64_t block)
{
	return b && b->settled.outcome != CHAIN_PENDING &&
	       b->settled.block <= block;
}

static void pass_bygone(struct chain_client *c, uint64_t block)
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

/* Not by nonce: emergencies overtake, and what is held falls behind. */
static uint64_t count_settled(struct chain_client *c, uint64_t block)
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

/* Until a reading has agreed in this run, a mark that was written without one
 * may be past what is missing: then from the one before it. */
static uint64_t first_block(const struct chain_client *c, bool batch,
			    bool deposit)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);
	const struct chain_batch *b =
		governance_batch(g, state->id, state->settled - 1);
	const struct chain_deposit *d =
		governance_chain_deposit(g, state->next_deposit - 1);
	uint64_t from = c->mark;

	if (c->whole != 0)
		return c->whole;
	if (batch)
		from = lower(from, b ? b->settled.block : 0);
	if (deposit)
		from = lower(from, d ? d->block : 0);
	return from;
}

bool event_check_compare(struct chain_client *c, const struct reading *r)
{
	const struct chain_state *state = client_state(c);
	uint64_t settled = count_settled(c, r->block);
	uint64_t deposits = client_is_main(c) ? r->deposits : 0;
	bool batch = r->gateway.settled >
		     settled + reports_open(c, SEEN_BATCH, r->block);
	bool deposit =
		deposits >
		state->next_deposit + reports_open(c, SEEN_DEPOSIT, r->block);

	c->lost_nonce = r->gateway.next_nonce;
	c->lost = is_settled_by(governance_batch(client_governance(c),
						 state->id, c->lost_nonce),
				r->block);
	c->undone = r->gateway.settled < settled;
	if ((batch || deposit) && !c->missing)
		log_warn(CHAIN,
			 "%s: the end point has left out events of the "
			 "contracts; they are read again",
			 c->name);
	c->missing = batch || deposit;
	if (r->gateway.settled > settled || deposits > state->next_deposit) {
		reports_read_again(c, first_block(c, batch, deposit));
		return false;
	}
	c->whole = r->block;
	return !c->undone;
}
