/* What a chain has lost though it was final there: nothing later can follow it,
 * and the state has dropped its signatures. They still stand in the ledger,
 * so they are read out of the stored blocks again, and the chain batch is
 * relayed as before. The state, which has seen it settled, does not change.
 *
 * A chain batch that was open while validators changed was signed by those of
 * before and of after; what counts is whom the gateway has now. If it heard of
 * others since, these sign it once more. */
#include "bridge/relay/lost_batch.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "bridge/signing/chain_keys.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/host.h"
#include "bridge/mainchain.h"
#include "bridge/signing/rotations.h"
#include "db/blockstore.h"
#include "governance/elections/enact.h"
#include "ledger/tx.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define TURN_MS	     20u   /* the node has other things to do, too */
#define ASK_AGAIN_MS 5000u /* for blocks that no peer gave */

struct lost_batch *lost_batch_begin(const struct bridge_host *host,
				    const struct chain_batch *b,
				    struct err_text *text)
{
	struct lost_batch *l = mem_alloc(sizeof(*l));
	struct governance_key actions;
	struct store_key key;
	enum err e = ERR_OK;

	l->pay_gas = b->pay_gas;
	l->signatures.by_seat =
		mem_alloc(LIMIT_VALIDATORS * sizeof(struct evm_signature));
	if (b->proposal != 0) {
		governance_key_actions(&actions, b->proposal);
		key = key_state((struct bytes){actions.data, actions.size});
		e = host->read_retired(
			host->context, &l->actions, &l->actions_size,
			(struct bytes){actions.data, actions.size});
		if (e == ERR_NOT_FOUND)
			e = blockstore_get(host->store, &key, &l->actions,
					   &l->actions_size);
	}
	if (e != ERR_OK) {
		err_set(text, e, "cannot read the actions of proposal %u%s",
			b->proposal,
			e == ERR_NOT_READY
				? ": they have not been fetched from peers yet"
				: "");
		lost_batch_free(&l);
	}
	return l;
}

void lost_batch_free(struct lost_batch **l)
{
	if (!*l)
		return;
	free((*l)->signatures.by_seat);
	free((*l)->actions);
	free(*l);
	*l = NULL;
}

uint32_t lost_batch_calls(const struct chain_task *t,
			  struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			  uint8_t **memory)
{
	const struct lost_batch *l = t->lost;
	const struct governance *g = client_governance(t->client);
	struct enactment enacted;

	enactment_of_batch(&enacted, g, task_batch(t),
			   (struct bytes){l->actions, l->actions_size});
	return chain_calls_of(
		&t->client->config->contracts, &enacted.actions,
		governance_proposal(g, task_batch(t)->proposal)->type,
		l->pay_gas, out, memory);
}

/* --- Signatures --- */

static void name_digest(struct chain_task *t)
{
	const struct chain_state *c = client_state(t->client);
	struct hash *digest = &t->lost->signatures.digest, domain;

	governance_chain_domain(client_governance(t->client), &domain, c->id,
				t->lost->epoch);
	if (t->kind == CHAIN_CANCEL)
		chain_cancel_digest(digest, &domain, t->lost->epoch, t->number);
	else
		task_batch_digest(digest, t, t->lost->epoch);
}

void lost_batch_seek(struct chain_task *t, uint64_t epoch)
{
	struct lost_batch *l = t->lost;
	struct chain_signatures *s = &l->signatures;

	l->epoch = epoch;
	l->height = task_batch(t)->made_height;
	l->older = l->older_end = l->missed = l->missed_end = 0;
	l->unread = 0;
	l->found = false;
	s->count = 0;
	s->weight = 0;
	memset(s->by_seat, 0, LIMIT_VALIDATORS * sizeof(*s->by_seat));
	name_digest(t);
}

/* As the gateway judges: SPEC main-chain 1. */
static bool is_enough(const struct chain_task *t, unsigned __int128 weight,
		      unsigned __int128 total)
{
	const struct chain_batch *b = task_batch(t);

	return t->kind == CHAIN_BATCH && b->emergency ? weight * 5 > total * 4
						      : weight * 3 > total * 2;
}

static void take(struct chain_task *t, const struct tx *tx)
{
	const struct payload_chain_sign *s = &tx->payload.chain_sign;
	struct chain_signatures *to = &t->lost->signatures;
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count = governance_chain_signers(client_governance(t->client),
						  t->client->config->chain_id,
						  t->lost->epoch, list);
	uint64_t total = 0;

	if (tx->payload.kind != PAYLOAD_CHAIN_SIGN ||
	    s->chain != t->client->config->chain_id || s->kind != t->kind ||
	    s->number != t->number || !hash_equal(&s->digest, &to->digest))
		return;
	for (uint32_t i = 0; i < count; i++) {
		total += list[i].member.weight;
		if (!public_key_equal(&list[i].key, &tx->account) ||
		    chain_has_signed(to, i))
			continue;
		to->by_seat[i] = s->signature;
		to->count++;
		to->weight += list[i].member.weight;
	}
	t->lost->found = is_enough(t, to->weight, total);
}

struct search {
	struct chain_task *task;
	const struct stored_block *block;
	struct arena arena;
};

static void on_tx(void *context, uint32_t result, struct bytes raw)
{
	struct search *s = context;
	const struct bridge_host *host = &s->task->client->main->host;
	struct signature signature;
	struct public_key key;
	struct bytes body;
	struct tx tx;

	/* Not the result's account, which a peer's block may leave unverified.
	 */
	if (s->block->results[result].code != ERR_OK ||
	    tx_split(&body, &signature, raw, NULL) ||
	    !tx_body_account(&key, body) ||
	    gateway_place(s->task->client, s->task->lost->epoch, &key, NULL) ==
		    UINT32_MAX)
		return;
	arena_reset(&s->arena);
	if (codec_tx_decode_as(&tx, &s->arena, &host->genesis_hash, raw,
			       protocol_version_supported(), NULL) == ERR_OK)
		take(s->task, &tx);
}

/* ERR_NOT_FOUND and others: not all of the block is here. */
static enum err search_block(struct chain_task *t, struct store *store,
			     uint64_t height)
{
	struct search s = {.task = t};
	struct loaded_block b;
	enum err e = blockstore_load(store, &b, height);

	if (e != ERR_OK)
		return e;
	s.block = &b.block;
	arena_init(&s.arena, CODEC_TX_ARENA_BYTES);
	e = blockstore_each_tx(store, &b.block, on_tx, &s);
	arena_fini(&s.arena);
	loaded_block_fini(&b);
	return e;
}

void lost_batches_sign(struct bridge_chain *c)
{
	const struct governance *g = client_governance(c);
	uint64_t epoch = client_state(c)->epoch, nonce = c->lost_nonce;
	struct payload p = {.kind = PAYLOAD_CHAIN_SIGN};
	const struct chain_batch *b;
	enum chain_kind kind;
	uint32_t place;

	if (!c->lost || c->head.at.next_nonce != nonce ||
	    c->head.at.epoch != epoch ||
	    !governance_batch_again(g, c->config->chain_id, nonce, &kind,
				    &p.chain_sign.digest))
		return;
	b = governance_batch(g, c->config->chain_id, nonce);
	/* A quorum of these signatures declares an executed or failed chain
	 * batch lost. That is true only if the gateway can no longer accept it.
	 * A duplicate cannot wait that long, and its record can be corrected.
	 */
	if (kind == CHAIN_CANCEL && !b->foreign &&
	    !governance_batch_is_duplicate(g, b) &&
	    b->settled.outcome != CHAIN_CANCELLED &&
	    (b->settled.outcome != CHAIN_FAILED ||
	     governance_batch_has_expired(g, b)) &&
	    c->finalised.time_s <= b->deadline_s)
		return;
	place = chain_keys_place(c, epoch);
	if (place == UINT32_MAX ||
	    (b->epoch == epoch &&
	     chain_has_signed(kind == CHAIN_CANCEL ? &b->cancel
						   : &b->signatures,
			      place)))
		return;
	p.chain_sign.chain = c->config->chain_id;
	p.chain_sign.kind = kind;
	p.chain_sign.number = nonce;
	p.chain_sign.lost = governance_batch_has_expired(g, b);
	if (chain_keys_sign(&p.chain_sign.signature, c, epoch,
			    &p.chain_sign.digest))
		mainchain_say(c->main, &p);
}

bool lost_batch_is_nowhere(const struct chain_task *t)
{
	const struct bridge_host *host = &t->client->main->host;
	const struct lost_batch *l = t->lost;

	return !l->found && l->unread == 0 && l->older == l->older_end &&
	       !l->missed_end &&
	       l->height > host->durable_height(host->context);
}

bool lost_batch_would_contradict(const struct chain_task *t)
{
	return t->lost && t->kind == CHAIN_BATCH &&
	       task_batch(t)->settled.outcome == CHAIN_FAILED &&
	       t->dry_run.state != DRY_RUN_BAD;
}

static void tell_missing(struct chain_task *t)
{
	const struct lost_batch *l = t->lost;

	if (l->unread > 0)
		err_set(&t->problem, ERR_NOT_FOUND,
			"found only %u signatures for the batch, and this node "
			"lacks %" PRIu64
			" blocks; try a node that has all blocks",
			l->signatures.count, l->unread);
	else
		err_set(&t->problem, ERR_NOT_FOUND,
			"too few signers of the gateway's epoch %" PRIu64
			" have signed the batch so far",
			l->epoch);
}

/* Later blocks may have the signatures all the same. */
static void skip_older(struct chain_task *t, const struct err_text *why)
{
	const struct bridge_host *host = &t->client->main->host;
	struct lost_batch *l = t->lost;
	uint64_t next = host->next_height(host->context, l->older);

	if (!l->missed_end) {
		l->missed = l->older;
		err_set(&t->problem, ERR_PRUNED,
			"this node lacks the batch's signatures: %s",
			why->text);
	}
	l->missed_end = l->older = next < l->older_end ? next : l->older_end;
	l->again_ms = clock_mono_ms() + ASK_AGAIN_MS;
}

/* The blocks that this node does not keep. ERR_BUSY: there are more to read.
 * ERR_PRUNED: no peer gave some of them. */
static enum err search_older(struct chain_task *t, uint64_t end_ms)
{
	const struct bridge_host *host = &t->client->main->host;
	struct lost_batch *l = t->lost;

	if (l->older == l->older_end && l->missed_end &&
	    clock_mono_ms() >= l->again_ms) {
		l->older = l->missed;
		l->older_end = l->missed_end;
		l->missed_end = 0;
	}
	if (l->height <= host->base_height(host->context)) {
		if (l->older == l->older_end)
			l->older = l->height;
		l->height = l->older_end = host->base_height(host->context) + 1;
	}
	while (!l->found && l->older < l->older_end) {
		struct err_text why = {""};
		struct store *store;
		enum err e = host->fetch_block(host->context, &store, l->older,
					       &why);

		if (e == ERR_BUSY)
			return e;
		if (e)
			skip_older(t, &why);
		else
			l->unread +=
				search_block(t, store, l->older++) != ERR_OK;
		if (clock_mono_ms() >= end_ms)
			return ERR_BUSY;
	}
	return l->missed_end ? ERR_PRUNED : ERR_OK;
}

void lost_batch_look(struct chain_task *t)
{
	const struct bridge_host *host = &t->client->main->host;
	struct lost_batch *l = t->lost;
	uint64_t last = host->durable_height(host->context);
	uint64_t end = clock_mono_ms() + TURN_MS;
	enum err older;

	if (head_is_seen(t->client, 1) && l->epoch != t->client->head.at.epoch)
		lost_batch_seek(t, t->client->head.at.epoch);
	if (l->found)
		return;
	older = search_older(t, end);
	while (!l->found && l->height <= last && clock_mono_ms() < end)
		l->unread +=
			search_block(t, host->store, l->height++) != ERR_OK;
	if (l->found)
		t->problem.text[0] = '\0';
	else if (l->height <= last)
		mainchain_look(t->client->main);
	else if (older == ERR_BUSY)
		mainchain_look_at(t->client->main, clock_mono_ms() + TURN_MS);
	else if (older)
		mainchain_look_at(t->client->main, l->again_ms);
	else
		tell_missing(t);
}
