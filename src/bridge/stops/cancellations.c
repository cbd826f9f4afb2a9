#include "bridge/stops/cancellations.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/relay/delayed_batches.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/relay/relay.h"
#include "bridge/signing/restored.h"
#include "bridge/stops/size_check.h"
#include "bridge/vault/vault_check.h"

#include <inttypes.h>

/* The time for repeating an attempt that another relayer spoilt with too little
 * gas, just before an emergency's deadline. */
#define EMERGENCY_GRACE_S 3600u

/* A release is not signed while the vault differs from the ledger, and would
 * block every later chain batch. The check includes validators that signed it
 * earlier, because otherwise neither message might reach a quorum. A release
 * that former signers certified blocks nothing once the gateway has it. */
static bool is_blocked_release(const struct chain_task *t)
{
	const struct chain_batch *b = task_batch(t);
	const struct gateway_head *head = &t->client->head;

	return b->proposal == 0 && !b->certified && vault_differs(t->client) &&
	       (!b->closed ||
		(head->seen_ms != 0 && b->nonce >= head->at.next_nonce));
}

/* Wait until the chain batch is next, because an earlier one may upgrade the
 * gateway. */
static bool needs_newer_gateway(const struct chain_task *t)
{
	const uint64_t version = head_version(t->client);

	return t->requires_true && version != 0 &&
	       version < GATEWAY_WITH_FREEZE && relay_has_turn(t) &&
	       !relay_is_met(t);
}

/* Without a report of the delay, withdrawals after a restore would wait for all
 * retries. An earlier gateway settles such a chain batch as failed. */
static bool retries_block_withdrawals(const struct chain_task *t)
{
	return t->hold.retried_until_s != 0 && t->dry_run.fails &&
	       restored_blocks_withdrawals(t);
}

static bool is_overdue_emergency(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && !t->lost && task_batch(t)->emergency &&
	       t->hold.retried_until_s != 0 &&
	       t->client->head.at.time_s > task_batch(t)->deadline_s;
}

bool emergency_is_too_late(const struct chain_task *t)
{
	if (!is_overdue_emergency(t))
		return false;

	uint64_t last_s = task_batch(t)->deadline_s;

	if (t->dry_run.held && t->hold.until_s > last_s)
		last_s = t->hold.until_s;
	return t->client->head.at.time_s > last_s + EMERGENCY_GRACE_S;
}

/* Only a dry run that starts after the deadline counts. If validators were
 * offline then, nobody saw the failure, so a late success ends it too. */
void cancellation_poll(struct chain_task *t)
{
	const struct dry_run *run = &t->dry_run;

	if (t->objects || !is_overdue_emergency(t))
		return;
	if (t->overdue_ms == 0)
		t->overdue_ms = clock_mono_ms();
	if (run->started_ms < t->overdue_ms) {
		if (t->state != RELAY_CHECKING)
			dry_run_ask(t);
		return;
	}
	t->objects = run->state == DRY_RUN_BAD ||
		     ((run->state == DRY_RUN_GOOD || run->is_unsupported) &&
		      emergency_is_too_late(t));
	if (t->objects)
		log_warn(CHAIN,
			 "%s, batch %" PRIu64 ": cancelling the emergency, "
			 "because it is still set aside after its deadline",
			 t->client->name, t->number);
}

bool cancellation_is_needed(const struct chain_task *t)
{
	return t->objects || size_check_objects(t) || is_blocked_release(t) ||
	       needs_newer_gateway(t) || retries_block_withdrawals(t);
}

/* The other reasons for cancelling are excluded as follows: a veto is possible
 * only before certification, a foreign chain batch is never certified, and an
 * early cancellation has a certificate of its own. */
bool batch_may_outlive_deadline(const struct bridge_chain *c,
				const struct chain_batch *b)
{
	const uint64_t now_s =
		ledger_last_block(c->main->host.ledger)->time_ms / 1000;

	return c->head.version >= GATEWAY_WITH_FREEZE && b->cancelling &&
	       (b->certified || b->closed) && !b->cancel_certified &&
	       now_s > b->deadline_s && !b->postponed &&
	       !governance_batch_is_duplicate(client_governance(c), b);
}

/* Whether closing may abandon a delayed chain batch that is past its deadline.
 * It would stay executable, so a new vote could pay twice. Unless it is set
 * aside, it gets half of the remaining time, and its cancellation the rest. */
static bool would_be_abandoned(const struct chain_task *t)
{
	const struct bridge_chain *c = t->client;
	const struct governance *g = client_governance(c);
	const struct chain_batch *b = task_batch(t);
	const uint64_t halfway_ms =
		b->deadline_s * MS_SECOND / 2 + batch_abandon_ms(g, b) / 2;

	return (network_time_ms() >= halfway_ms &&
		governance_closing_is_decided(g, client_state(c))) ||
	       (client_state(c)->closing && t->hold.retried_until_s != 0);
}

bool cancellation_is_withheld(struct chain_task *t)
{
	struct chain_task *batch = task_find(t->client, CHAIN_BATCH, t->number);

	if (!task_is_certified(t))
		t->problem.text[0] = '\0';
	/* The decision depends on the gateway's version and recent state. */
	if (!head_is_seen(t->client, t->created_ms))
		return true;
	/* The gateway has settled the nonce. A certificate would be useless,
	 * and would hide a forged cancellation from nodes that read it later.
	 */
	if (task_batch(t)->postponed && task_batch(t)->proposal != 0 &&
	    (!hold_is_known(t) || relay_is_met(t)))
		return true;
	if (!batch || batch->objects)
		return false;
	if (!hold_is_known(batch) || relay_is_met(batch))
		return true;
	if (batch->hold.until_s == 0 || batch->hold.epoch == 0)
		return false;
	if (would_be_abandoned(batch))
		return false;
	err_set(&t->problem, ERR_NOT_READY,
		"not cancelled: the gateway accepted the batch before its "
		"deadline, and executes it after the delay");
	return true;
}
