/* One finalised block on its way through the ledger into the store, in slices
 * that keep the loop free: its transactions, the records they changed, and
 * then, in one write, everything. */
#include "node/commit/apply.h"

#include "base/protocol.h"
#include "bridge/bridge.h"
#include "db/ballot_packing.h"
#include "db/stored_state.h"
#include "db/vote_signatures.h"
#include "node/api/events.h"
#include "node/commit/certified_state.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/driver/payload.h"
#include "node/epoch/transition.h"
#include "node/epoch/upgrade.h"
#include "node/monitor/hooks.h"
#include "node/pruning/pruning.h"
#include "node/state.h"
#include "node/sync/closed_ballots.h"
#include "node/sync/sync.h"
#include "node/trustee/trustee.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/log.h"
#include "db/replay.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

/* Records emitted between two looks at the clock: about half a ms. */
#define FLUSH_RECORDS 512u
/* Units of the ledger's work between two looks at the clock: well below it. */
#define WORK_UNITS 1024u

struct outcomes {
	struct txpool_outcome *list; /* owned */
	size_t count, room;
};

/* What waits for the block to be durable. */
struct applied {
	uint64_t height;
	uint32_t epoch;
	uint64_t view;
	uint64_t time_ms;
	uint32_t closed_votes;
	struct batch_ref *refs; /* owned */
	uint32_t ref_count;
	struct outcomes results;
	/* Told after the results: one block may carry a transaction twice, and
	 * its second copy is refused. */
	struct outcomes refusals;
};

struct apply {
	struct node *n;
	struct commit_item *item; /* borrowed: the first of the queue */
	struct batch_ref *refs;	  /* owned */
	uint32_t ref_count;
	struct write_job *job;
	struct ledger_sink sink; /* into that */
	struct applied *applied;
	struct arena batch_arena;
	struct arena tx_arena;
	uint32_t next_batch;
	uint32_t next_tx;
	size_t next_lot;    /* of those that matured */
	struct batch batch; /* in hand when raw.data is set */
	struct bytes raw;   /* owned: the pool may change meanwhile */
	struct hash *ids;   /* owned; of its transactions, when known */
	bool keeps_signatures;
};

/* One step; true when none was left. */
static bool date_some(struct apply *a)
{
	struct node *n = a->n;
	size_t count;
	const struct matured_lot *lots =
		governance_matured(ledger_governance(n->ledger), &count);

	if (a->next_lot == count)
		return !stake_maturity_release_one(&n->maturity,
						   commit_durable_height(n));
	stake_maturity_add(&n->maturity, &a->job->changes, n->store,
			   a->applied->height, &lots[a->next_lot++]);
	return false;
}

/* What the node keeps for readers beside the state; true when it is done. */
static bool index_some(struct apply *a)
{
	return date_some(a) &&
	       closed_ballots_index_some(a->n, &a->job->changes,
					 &a->applied->closed_votes);
}

static struct txpool_outcome *add_outcome(struct outcomes *o)
{
	if (o->count == o->room) {
		o->room = 2 * o->room + 64;
		o->list = mem_resize(o->list, o->room * sizeof(*o->list));
	}
	memset(&o->list[o->count], 0, sizeof(*o->list));
	return &o->list[o->count++];
}

static void applied_free(struct applied *applied)
{
	free(applied->results.list);
	free(applied->refusals.list);
	free(applied->refs);
	free(applied);
}

struct apply *apply_begin(struct node *n, struct commit_item *item,
			  const struct pooled_block *body)
{
	const struct ledger_block block =
		ledger_block_from_header(&item->header, &item->digest);
	struct err_text text = {""};
	struct apply *a;

	if (ledger_block_check(n->ledger, &block, &text)) {
		node_fail(n, ERR_BAD_BLOCK,
			  "finalised block %llu cannot be applied: %s",
			  (unsigned long long)block.height, text.text);
		return NULL;
	}
	a = mem_alloc(sizeof(*a));
	a->n = n;
	a->item = item;
	a->keeps_signatures = strcmp(n->config->vote_signatures, "keep") == 0;
	a->ref_count = body->ref_count;
	if (body->ref_count > 0)
		a->refs = mem_copy(body->refs,
				   body->ref_count * sizeof(*body->refs));
	a->job = write_job_new();
	a->applied = mem_alloc(sizeof(*a->applied));
	a->applied->height = block.height;
	a->applied->epoch = block.epoch;
	a->applied->view = block.view;
	a->applied->time_ms = block.time_ms;
	arena_init(&a->batch_arena, CODEC_BATCH_ARENA_BYTES);
	arena_init(&a->tx_arena, CODEC_TX_ARENA_BYTES);
	lost_history_on_block(n, &block);
	ledger_block_begin(n->ledger, &block);
	a->sink = ballot_packing_begin(n->packing, &a->job->changes);
	return a;
}

void apply_free(struct apply **pa)
{
	struct apply *a = *pa;

	if (!a)
		return;
	if (a->job)
		write_job_free(&a->job);
	if (a->applied)
		applied_free(a->applied);
	arena_fini(&a->batch_arena);
	arena_fini(&a->tx_arena);
	free((void *)a->raw.data);
	free(a->ids);
	free(a->refs);
	free(a);
	*pa = NULL;
}

/* --- Transactions --- */

static enum err decode(struct apply *a, struct tx *tx, uint32_t index)
{
	const struct bytes raw = a->batch.txs[index];

	arena_reset(&a->tx_arena);
	if (a->ids)
		return codec_tx_decode_known(tx, &a->tx_arena, &a->ids[index],
					     raw, protocol_version_supported(),
					     NULL);
	return codec_tx_decode_as(tx, &a->tx_arena, &a->n->genesis_hash, raw,
				  protocol_version_supported(), NULL);
}

static void apply_tx(struct apply *a, struct tx_place place)
{
	struct node *n = a->n;
	struct tx tx;
	enum err code = ERR_OK;
	enum err e = decode(a, &tx, place.index);

	/* This can happen with a batch that was read from the store. */
	if (e != ERR_OK) {
		verify_reject_tx(n, a->item->header.height,
				 a->batch.txs[place.index]);
		return;
	}
	e = ledger_apply_tx(n->ledger, &code, &tx, place, NULL);
	if (e == ERR_OK && code == ERR_OK && a->keeps_signatures)
		vote_signatures_put(&a->job->changes,
				    ledger_governance(n->ledger), &tx,
				    a->applied->height, place);
	if (e != ERR_OK) {
		struct txpool_outcome *o = add_outcome(&a->applied->refusals);

		o->id = tx.id;
		o->refused = e;
		o->is_unexpired_vote = tx.payload.kind == PAYLOAD_VOTE &&
				       tx.valid_until_ms >= a->applied->time_ms;
	}
}

/* The bytes of the next batch into a->raw. */
static enum err take_batch(struct apply *a)
{
	const struct batch_ref *ref = &a->refs[a->next_batch];
	const struct pooled_batch *b;
	struct store_key key = key_batch(ref);
	uint8_t *value;
	size_t size;
	enum err e;

	if (a->item->batches) { /* Sync brought it: the store has it not. */
		const struct bytes *raw = &a->item->batches[a->next_batch];

		blockstore_put_batch(&a->job->changes, ref, *raw);
		a->raw = (struct bytes){mem_copy(raw->data, raw->size),
					raw->size};
		return ERR_OK;
	}
	b = batchpool_find(a->n->batches, &ref->digest);
	if (b && b->raw) {
		a->raw = (struct bytes){mem_copy(b->raw, b->size), b->size};
		if (b->ids)
			a->ids = mem_copy(b->ids, b->count * sizeof(*b->ids));
		return ERR_OK;
	}
	e = blockstore_get(a->n->store, &key, &value, &size);
	if (e != ERR_OK)
		return e;
	a->raw = (struct bytes){value, size};
	return ERR_OK;
}

static bool next_batch(struct apply *a)
{
	const struct batch_ref *ref = &a->refs[a->next_batch];
	enum err e = take_batch(a);
	char label[NODE_LABEL_BYTES];

	arena_reset(&a->batch_arena);
	if (e == ERR_OK)
		e = batch_parse(&a->batch, &a->batch_arena, a->raw, NULL);
	if (e != ERR_OK) {
		node_fail(a->n, ERR_DATA_DAMAGED,
			  "cannot read transaction batch %llu of validator %s; "
			  "%s",
			  (unsigned long long)ref->sequence,
			  label_of_origin(label, a->n, ref->origin),
			  e == ERR_IO ? NODE_CHECK_DISK : NODE_RENEW_STORE);
		return false;
	}
	a->next_tx = 0;
	return true;
}

/* One transaction; false when there is none left. */
static bool apply_next(struct apply *a)
{
	if (!a->raw.data) {
		if (a->next_batch == a->ref_count || !next_batch(a))
			return false;
	}
	if (a->next_tx < a->batch.count) {
		const struct tx_place place = {.batch = a->next_batch,
					       .index = a->next_tx++};

		apply_tx(a, place);
		return true;
	}
	free((void *)a->raw.data);
	a->raw = (struct bytes){NULL, 0};
	free(a->ids);
	a->ids = NULL;
	a->next_batch++;
	return true;
}

/* --- The write --- */

static void put_block(struct apply *a, const struct ledger_update *up)
{
	const struct commit_item *item = a->item;
	const struct stored_block s = {
		.header = item->header,
		.refs = a->refs,
		.ref_count = a->ref_count,
		.results = up->results,
		.result_count = up->result_count,
	};
	struct store_key key = key_block(item->header.height);
	size_t size = stored_block_size(&s);
	uint8_t *raw = mem_alloc(size);
	struct writer w;

	writer_init(&w, raw, size);
	stored_block_write(&w, &s);
	assert(!w.bad);
	blockstore_put(&a->job->changes, &key, raw, w.size);
	free(raw);
	if (item->certificate) {
		key = key_finalization(item->header.height);
		blockstore_put(&a->job->changes, &key, item->certificate,
			       item->certificate_size);
	}
	if (item->seal) {
		key = key_seal(item->header.epoch);
		blockstore_put(&a->job->changes, &key, item->seal,
			       item->seal_size);
	}
	key = key_candidate(item->header.view, &item->digest);
	store_batch_delete(&a->job->changes, key.data, key.size);
	for (uint32_t i = 0; i < a->ref_count; i++) {
		key = key_unfinished(&a->refs[i]);
		store_batch_delete(&a->job->changes, key.data, key.size);
	}
	for (size_t i = 0; i < up->result_count; i++)
		blockstore_put_tx(&a->job->changes, &up->results[i].id,
				  item->header.height, (uint32_t)i);
	blockstore_put_events(&a->job->changes, item->header.height, up);
}

static void add_results(struct apply *a, const struct ledger_update *up)
{
	for (size_t i = 0; i < up->result_count; i++) {
		const struct ledger_result *r = &up->results[i];
		struct txpool_outcome *o = add_outcome(&a->applied->results);

		o->id = r->id;
		o->height = up->block.height;
		o->index = (uint32_t)i;
		o->code = (uint32_t)r->code;
		o->proposal = r->proposal;
	}
}

static void tell(struct node *n, const struct outcomes *o)
{
	for (size_t i = 0; i < o->count; i++)
		txpool_decided(n->txpool, &o->list[i]);
}

/* The block is durable: now it may be acknowledged. */
static void block_is_durable(struct node *n, struct pending_write *w)
{
	struct applied *applied = w->subject;

	if (w->dropped) {
		applied_free(applied);
		return;
	}
	commit_on_durable(n, &(struct ledger_block){.height = applied->height,
						    .digest = w->digest,
						    .time_ms = applied->time_ms,
						    .epoch = applied->epoch,
						    .view = applied->view});
	for (uint32_t i = 0; i < applied->ref_count; i++)
		batchpool_stored(n->batches, &applied->refs[i].digest);
	net_set_height(n->net, applied->height);
	sync_tell(n);
	monitor_on_durable(n);
	checkpoints_on_durable(n, applied->height);
	closed_ballots_on_durable(n, applied->closed_votes);
	upgrade_remind(n);
	tell(n, &applied->results);
	tell(n, &applied->refusals);
	backend_publish(n, applied->height);
	pending_reads_on_durable(n);
	mainchain_on_block(n->mainchain);
	trustee_wake(n);
	applied_free(applied);
	upgrade_stop_if_due(n);
}

static void forget_candidate(void *context, const struct pooled_block *block)
{
	struct write_job *job = context;
	struct store_key key =
		key_candidate(block->header.view, &block->digest);

	if (block->stored)
		store_batch_delete(&job->changes, key.data, key.size);
}

static void end(struct apply *a)
{
	struct node *n = a->n;
	bool seals = block_seals(&a->item->header);
	struct ledger_update up;

	ledger_block_end(n->ledger, &up, &a->sink);
	ballot_packing_end(n->packing);
	while (!index_some(a)) /* Should the end itself have brought more. */
		continue;
	put_block(a, &up);
	stored_state_put_checksum(&a->job->changes, n->ledger);
	certified_state_on_block(n, &a->job->changes);
	add_results(a, &up);
	monitor_on_applied(n, &up, a->applied->refusals.count);
	trustee_on_applied(n, &up);
	for (uint32_t i = 0; i < a->ref_count; i++)
		batchpool_retire(n->batches, &a->refs[i].digest);
	pruning_on_block(n, a->refs, a->ref_count);
	a->applied->refs = a->refs;
	a->applied->ref_count = a->ref_count;
	a->refs = NULL;
	/* What stands behind the last block of an epoch only helped it. */
	blockpool_prune(n->blocks, up.block.epoch,
			seals ? UINT64_MAX : up.block.view, forget_candidate,
			a->job);
	payload_on_pruned(n);
	drive_write(n, &a->job, block_is_durable, a->applied, &a->item->digest);
	a->applied = NULL;
	if (seals)
		transition_is_due(n, a->item);
}

bool apply_some(struct apply *a, uint64_t until_us)
{
	do {
		while (!ledger_work_some(a->n->ledger, WORK_UNITS)) {
			if (clock_mono_us() >= until_us)
				return false;
		}
		if (clock_mono_us() >= until_us)
			return false;
	} while (apply_next(a));
	if (a->n->stopping)
		return false;
	while (!ledger_block_flush_some(a->n->ledger, &a->sink,
					FLUSH_RECORDS)) {
		if (clock_mono_us() >= until_us)
			return false;
	}
	while (!index_some(a)) {
		if (clock_mono_us() >= until_us)
			return false;
	}
	end(a);
	return true;
}
