#include "bridge/stops/replacements.h"

#include "base/arena.h"
#include "base/log.h"
#include "base/protocol.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "bridge/reading/reports.h"
#include "crypto/evm_word.h"

#include <inttypes.h>
#include <stdlib.h>
#include <utlist.h>

/* A validator that joined later may lack the evidence, and then neither report
 * might reach a quorum. This long after the deadline, the decision expires. */
#define GIVE_UP_MS (30 * MS_DAY)

struct arrival {
	uint64_t nonce, block;
	bool in_freeze; /* the next event Frozen ended a freeze */
	struct arrival *prev, *next;
};

static void drop(struct bridge_chain *c, struct arrival *a)
{
	DL_DELETE(c->arrivals, a);
	free(a);
}

static void on_frozen(struct bridge_chain *c, bool begins)
{
	struct arrival *a, *next;

	DL_FOREACH_SAFE(c->arrivals, a, next)
	{
		if (!begins)
			a->in_freeze = true;
		else if (!a->in_freeze)
			drop(c, a);
	}
}

void arrivals_on_log(struct bridge_chain *c, const struct chain_log *log)
{
	if (client_log_is(c, log, "Frozen(bool)", 1) &&
	    log->data.size == EVM_WORD_BYTES) {
		on_frozen(c, log->data.data[EVM_WORD_BYTES - 1] != 0);
	} else if (client_log_is(c, log, "Held(uint64,bytes32,uint64)", 3)) {
		struct arrival *a = mem_alloc(sizeof(*a));

		a->nonce = log_topic_u64(log, 1);
		a->block = log->block;
		DL_APPEND(c->arrivals, a);
	}
}

void arrivals_on_reading(struct bridge_chain *c,
			 const struct counter_reading *r)
{
	const bool is_frozen = r->has_safety && r->safety.frozen_since_s != 0;
	struct arrival *a, *next;

	DL_FOREACH_SAFE(c->arrivals, a, next)
	{
		const struct chain_batch *b = governance_batch(
			client_governance(c), c->config->chain_id, a->nonce);

		if ((b && (b->proposal == 0 || b->postponed)) ||
		    (!is_frozen && !a->in_freeze && a->block <= r->block &&
		     c->handed >= r->block))
			drop(c, a);
	}
}

void arrivals_forget(struct bridge_chain *c, uint64_t block)
{
	struct arrival *a, *next;

	DL_FOREACH_SAFE(c->arrivals, a, next)
	{
		if (a->block >= block)
			drop(c, a);
	}
}

bool arrivals_take(struct bridge_chain *c, uint64_t nonce, uint64_t *block)
{
	struct arrival *a;

	DL_SEARCH_SCALAR(c->arrivals, a, nonce, nonce);
	if (!a)
		return false;

	const bool in_freeze = a->in_freeze;

	if (in_freeze)
		*block = a->block;
	drop(c, a);
	return in_freeze;
}

uint64_t arrivals_first_block(const struct bridge_chain *c)
{
	return c->arrivals ? c->arrivals->block : UINT64_MAX;
}

bool replacement_is_possible(const struct bridge_chain *c,
			     const struct chain_batch *b)
{
	const struct governance *g = client_governance(c);

	return mainchain_protocol(c->main) >= PROTOCOL_POSTPONED_BATCHES &&
	       !client_state(c)->closing && b->proposal != 0 &&
	       b->settled.outcome == CHAIN_PENDING && !b->postponed &&
	       !b->cancel_certified &&
	       governance_proposal(g, b->proposal)->on_chain &&
	       !governance_batch_is_duplicate(g, b) &&
	       !governance_batch_is_overtaken(g, b) &&
	       ledger_last_block(c->main->host.ledger)->time_ms <
		       b->deadline_s * MS_SECOND + GIVE_UP_MS;
}

/* A start and a loss of finalised blocks both reset `finalised`. It is set
 * again once the events up to a recent block have been read. While a settlement
 * is undone, the gateway may delay the original again, which has no deadline.
 * A lost replacement is exempt, because it keeps `undone` set itself. */
bool replacement_must_wait(const struct chain_task *t)
{
	const struct bridge_chain *c = t->client;
	const struct governance *g = client_governance(c);

	return t->kind == CHAIN_BATCH &&
	       mainchain_protocol(c->main) >= PROTOCOL_POSTPONED_BATCHES &&
	       governance_batch_is_replacement(g, task_batch(t)) &&
	       (c->finalised.block == 0 || (c->undone && !t->lost) ||
		governance_batch_is_duplicate(g, task_batch(t)) ||
		reports_contradict(c, task_batch(t)->proposal));
}

bool replacement_alert_if_repeated(const struct bridge_chain *c,
				   const struct chain_batch *b)
{
	const struct governance *g = client_governance(c);
	const struct chain_state *state = client_state(c);

	if (b->proposal == 0 ||
	    (!b->postponed && !governance_batch_is_replacement(g, b)))
		return false;
	for (uint64_t n = state->first_nonce; n < state->next_nonce; n++) {
		const struct chain_batch *other =
			governance_batch(g, b->chain, n);

		if (other == b || other->proposal != b->proposal ||
		    other->option != b->option ||
		    other->settled.outcome != CHAIN_EXECUTED)
			continue;
		log_error(CHAIN,
			  "ALARM: %s: proposal %u took effect twice, in "
			  "batches %" PRIu64 " and %" PRIu64
			  ", unless the chain has lost one of them",
			  c->name, b->proposal, other->nonce, b->nonce);
		client_alert(c, "execution-differs", b->proposal);
		return true;
	}
	return false;
}
