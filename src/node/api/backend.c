/* The admin socket's questions, answered from the node's parts. */
#include "node/state.h"

#include "bridge/bridge.h"
#include "node/api/backend.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/log_level.h"
#include "base/network_time.h"
#include "net/peer_check.h"
#include "base/protocol.h"
#include "chain/describe.h"
#include "config/version.h"
#include "db/ballot_packing.h"
#include "ledger/receipt.h"
#include "node/api/backup_stream.h"
#include "node/api/can_stop.h"
#include "node/api/chains.h"
#include "node/api/events.h"
#include "node/api/health.h"
#include "node/api/receipts.h"
#include "node/api/tx_reads.h"
#include "node/archive/archive.h"
#include "node/commit/certified_state.h"
#include "node/commit/commit.h"
#include "node/commit/local_anchors.h"
#include "node/driver/clocks.h"
#include "node/epoch/upgrade.h"
#include "node/mempool/forward.h"
#include "node/monitor/alerts.h"
#include "node/monitor/availability.h"
#include "node/monitor/control_watch.h"
#include "node/monitor/monitor.h"
#include "node/monitor/overview.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/sync/closed_ballots.h"
#include "node/sync/sync.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

/* Hashes that an answer may wait for: about 2 ms. */
#define ROOT_HASHES_MAX 8192u

struct backend_state {
	struct hash state_root; /* as last computed */
	uint64_t state_height;
	char advertise[NET_ADDRESS_BYTES];
};

void backend_init(struct node *n)
{
	n->backend = mem_alloc(sizeof(*n->backend));
	ledger_root(n->ledger, &n->backend->state_root);
	n->backend->state_height = ledger_last_block(n->ledger)->height;
}

void backend_fini(struct node *n)
{
	free(n->backend);
	n->backend = NULL;
}

/* --- Where the node stands --- */

/* The root of the last block, unless much changed since it was last computed:
 * then the one before, and the next time it will be a later one. */
static void look_at_root(struct node *n)
{
	struct backend_state *b = n->backend;

	if (ledger_is_in_block(n->ledger) ||
	    !ledger_root_some(n->ledger, ROOT_HASHES_MAX)) {
		commit_want_root(n);
		return;
	}
	ledger_root(n->ledger, &b->state_root);
	b->state_height = ledger_last_block(n->ledger)->height;
}

static void get_status(void *ctx, struct admin_status *out)
{
	struct node *n = ctx;
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const struct governance *g = ledger_governance(n->ledger);
	struct consensus_status c;
	struct net_counters counters;

	memset(out, 0, sizeof(*out));
	consensus_status(n->consensus, &c);
	net_counters(n->net, &counters);
	out->version = version_release();
	out->build = version_build();
	out->chain_id = n->genesis->chain_id;
	out->role = node_is_validator(n) ? "validator" : "observer";
	out->name = n->config->node_name;
	out->genesis_hash = n->genesis_hash;
	out->node_id = *secret_key_public(n->key);
	out->transport = *secret_key_cert(n->key);
	out->block_hash = n->commit.durable_digest;
	look_at_root(n);
	out->state_root = n->backend->state_root;
	out->state_height = n->backend->state_height;
	out->epoch = c.epoch;
	out->view = c.view;
	out->height = commit_durable_height(n);
	out->block_time_ms = commit_durable_time_ms(n);
	out->now_ms = network_time_ms();
	out->clock_compared = clocks_ahead_ms(n, &out->clock_ahead_ms);
	out->sync_target =
		n->sync.target > last->height ? n->sync.target : last->height;
	out->first_height = commit_base(n) + 1;
	out->keep = n->config->keep;
	out->stranded = sync_is_stranded(n);
	out->voters = governance_account_count(g);
	out->mempool = txpool_count(n->txpool);
	out->weight = node_is_validator(n) ? n->voters.voters[n->me].weight : 0;
	out->weight_total = n->voters.total;
	out->peers = counters.peers_up;
	out->peers_in = counters.peers_inbound;
	out->peers_out = counters.peers_outbound;
	if (net_own_address(n->net, n->backend->advertise))
		out->advertise = n->backend->advertise;
	out->sentries = n->config->sentries.count;
	out->strangers = n->config->strangers;
	out->validators = n->voters.count;
	out->proposals_open = governance_open_count(g);
	health_fill_status(out, n);
	out->protocol = protocol_version_supported();
	out->protocol_needed = upgrade_plan(n)->version;
	out->protocol_height = upgrade_plan_from(upgrade_plan(n));
	out->protocol_waits = upgrade_waits(n);
	out->protocol_lacking = upgrade_lacking(n, NULL, 0);
	out->protocol_build = upgrade_plan(n)->build;
	out->protocol_urgency = urgency_name(upgrade_urgency(n));
}

static const struct ledger *get_ledger(void *ctx)
{
	return ((struct node *)ctx)->ledger;
}

static size_t get_validators(void *ctx, struct admin_validator *out, size_t max,
			     struct admin_quorum *quorum)
{
	struct node *n = ctx;
	const size_t count = n->voters.count < max ? n->voters.count : max;

	for (uint32_t i = 0; i < count; i++) {
		memset(&out[i], 0, sizeof(out[i]));
		out[i].node_id = n->voters.voters[i].key;
		out[i].weight = n->voters.voters[i].weight;
		out[i].pending_weight = validator_plan_weight(
			&governance_settings(ledger_governance(n->ledger))
				 ->validators,
			&out[i].node_id);
		out[i].epoch = n->voters.epoch;
		out[i].last_signed_height = n->drive.signed_height[i];
	}
	health_fill_validators(out, count, quorum, n);
	return n->voters.count;
}

/* --- Peers --- */

static bool reaches(void *ctx, const struct public_key *node, uint64_t *height)
{
	struct node *n = ctx;
	uint64_t told = sync_claimed_height(n, node);

	*height = net_peer_height(n->net, node);
	if (told > *height)
		*height = told;
	if (!public_key_equal(node, secret_key_public(n->key)))
		return net_peer_is_up(n->net, node);
	*height = ledger_last_block(n->ledger)->height;
	return true;
}

static bool are_up(void *ctx, const struct validator_set *set)
{
	return epoch_can_begin(ctx, set);
}

/* Append the refused nodes to a complete list, and return its new length. */
static size_t add_refused(const struct node *n, struct net_peer_info *list,
			  size_t count)
{
	struct net_peer_info refused[NET_REFUSED_MAX];
	const size_t refused_count = net_refused_peers(n->net, refused);

	for (size_t i = 0; i < refused_count; i++) {
		size_t at = 0;

		while (at < count &&
		       !public_key_equal(&list[at].key, &refused[i].key))
			at++;
		if (at == count)
			list[count++] = refused[i];
		else if (list[at].state == NET_PEER_KNOWN)
			list[at] = refused[i];
	}
	return count;
}

static size_t get_peers(void *ctx, struct admin_peer *out, size_t max)
{
	struct node *n = ctx;
	const size_t known = net_peers(n->net, NULL, 0);
	struct net_peer_info *list =
		mem_alloc((known + NET_REFUSED_MAX) * sizeof(*list));
	const size_t count =
		add_refused(n, list, net_peers(n->net, list, known));

	for (size_t i = 0; i < count && i < max; i++) {
		const struct net_peer_info *p = &list[i];
		uint64_t told = sync_claimed_height(n, &p->key);
		struct admin_peer *o = &out[i];

		memset(o, 0, sizeof(*o));
		o->node_id = p->key;
		snprintf(o->address, sizeof(o->address), "%.127s", p->address);
		o->role = p->validator ? "validator" : "observer";
		o->height = told > p->height ? told : p->height;
		snprintf(o->version, sizeof(o->version), "%.63s", p->version);
		o->build = p->build;
		o->first = p->first;
		o->connected_ms = p->connected_ms;
		o->latency_us = p->latency_us;
		o->banned_until_ms = p->banned_until_ms;
		o->bytes_in = p->bytes_in;
		o->bytes_out = p->bytes_out;
		o->connected = p->state == NET_PEER_UP;
		o->is_added = p->is_added;
		o->is_hidden = p->is_hidden;
		o->is_relayed = p->is_relayed;
		o->sentry = p->sentry;
		o->outgoing = p->outbound;
		memcpy(o->last_error, p->last_error, sizeof(o->last_error));
	}
	free(list);
	return count;
}

static bool admits(void *ctx, const struct public_key *key)
{
	const struct node *n = ctx;

	if (public_key_equal(key, secret_key_public(n->key)))
		return true;
	/* Only a banned peer can be unbanned. */
	return net_peer_origin(n->net, key) == NET_CONFIGURED &&
	       net_peer_check_unban(n->net, key) != ERR_OK;
}

static enum err peer_add(void *ctx, const char *address, struct err_text *text)
{
	return net_peer_add(((struct node *)ctx)->net, address, text);
}

static enum err explain_removal(enum err e, struct err_text *text)
{
	return e == ERR_CONFIG
		       ? err_set(text, e,
				 "the peer is a sentry of this node; remove it "
				 "from the setting sentries, or ban it")
		       : e;
}

static enum err peer_remove(void *ctx, const struct public_key *id,
			    struct err_text *text)
{
	return explain_removal(net_peer_remove(((struct node *)ctx)->net, id),
			       text);
}

static enum err peer_ban(void *ctx, const struct public_key *id,
			 uint64_t ban_ms, struct err_text *text)
{
	(void)text;
	return net_peer_ban(((struct node *)ctx)->net, id,
			    (ban_ms + 999) / 1000);
}

static enum err peer_unban(void *ctx, const struct public_key *id,
			   struct err_text *text)
{
	(void)text;
	return net_peer_unban(((struct node *)ctx)->net, id);
}

/* --- Evidence --- */

struct evidence_list {
	struct node *n;
	struct admin_evidence *out;
	size_t count, max;
};

/* One piece against a validator stands in the ledger, that brought last. */
static void add_outcome(struct admin_evidence *out, const struct node *n,
			const struct evidence *e)
{
	const struct offence *o =
		governance_offence(ledger_governance(n->ledger), &out->signer);

	if (!o || o->charge.epoch != e->epoch || o->charge.view != e->view ||
	    o->charge.kind != e->kind)
		return;
	out->height = o->height;
	out->out = o->out;
}

static bool add_evidence(void *context, struct bytes key, struct bytes value)
{
	struct evidence_list *l = context;
	struct public_key signer;
	struct evidence e;
	struct reader r;

	reader_init(&r, value.data, value.size);
	evidence_read(&r, &e);
	if (reader_done(&r) && l->count < l->max &&
	    epoch_key(l->n, e.epoch, e.signer, &signer)) {
		struct admin_evidence *o = &l->out[l->count];

		memset(o, 0, sizeof(*o));
		hash_bytes(&o->id, "bcai-gov/evidence-id/1", key.data + 1,
			   key.size - 1);
		o->signer = signer;
		o->kind = evidence_kind_name(e.kind);
		o->epoch = e.epoch;
		o->view = e.view;
		add_outcome(o, l->n, &e);
	}
	l->count++;
	return true;
}

static size_t get_evidence(void *ctx, struct admin_evidence *out, size_t max)
{
	struct evidence_list l = {.n = ctx, .out = out, .max = max};

	if (store_scan(l.n->store, (struct bytes){(const uint8_t *)"e", 1},
		       (struct bytes){NULL, 0}, 0, add_evidence, &l,
		       NULL) != ERR_OK)
		log_error(STORAGE, "failed to read evidence from the store");
	return l.count;
}

/* --- Submission --- */

static void submit(void *ctx, struct bytes raw, enum admin_wait wait,
		   uint64_t ticket, struct bucket *source)
{
	struct node *n = ctx;

	if (n->recovery.is_outvoted) {
		const struct admin_submit_result refusal = {
			.refused = ERR_NOT_READY, .text = RECOVERY_OUTVOTED};

		admin_submit_done(n->admin, ticket, &refusal);
		return;
	}
	txpool_submit(n->txpool, raw, wait == ADMIN_WAIT_FINALIZED, ticket,
		      source);
}

static void why_late(void *ctx, struct err_text *text)
{
	health_why_late(ctx, text);
}

void backend_answer(void *context, uint64_t ticket,
		    const struct txpool_outcome *outcome)
{
	struct node *n = context;
	const struct admin_submit_result result = {
		.tx = outcome->id,
		.refused = outcome->refused,
		.retry_after_ms = outcome->retry_after_ms,
		.text = outcome->text,
		.hint = outcome->hint,
		.cause = outcome->cause,
		.height = outcome->height,
		.index = outcome->index,
		.code = outcome->code,
		.proposal = outcome->proposal,
	};

	if (forward_is_ticket(ticket))
		forward_answer(n, ticket, outcome);
	else if (own_txs_is_ticket(ticket))
		own_txs_answer(n->own_txs, outcome, ticket);
	else
		admin_submit_done(n->admin, ticket, &result);
}

/* --- Stored blocks and transactions --- */

static bool find_outcome(struct node *n, struct store *s, const struct hash *id,
			 struct txpool_outcome *out)
{
	struct block_cache *cache = tx_reads_begin(n, s);
	const struct stored_block *b;
	uint32_t index;
	const bool found = !block_cache_find_tx(cache, &b, &index, id);

	if (found)
		*out = (struct txpool_outcome){
			.id = *id,
			.height = b->header.height,
			.index = index,
			.code = (uint32_t)b->results[index].code,
			.proposal = b->results[index].proposal};
	tx_reads_end(n, cache);
	return found;
}

bool backend_find_final(void *context, uint64_t ticket, const struct hash *id,
			struct txpool_outcome *out)
{
	struct node *n = context;

	/* A whole block may be read for it: not for whoever forwards. */
	return ticket != 0 && !forward_is_ticket(ticket) &&
	       find_outcome(n, n->store, id, out);
}

static enum err get_tx_location(void *ctx, const struct hash *id,
				struct admin_location *out)
{
	struct txpool_outcome o;
	struct shelf shelf;
	enum err e = archive_tx(ctx, &shelf, id, NULL);

	if (e != ERR_OK)
		return e;
	if (!find_outcome(ctx, shelf.store, id, &o))
		return ERR_NOT_FOUND;
	*out = (struct admin_location){.height = o.height,
				       .index = o.index,
				       .code = o.code,
				       .proposal = o.proposal};
	return ERR_OK;
}

static enum err each_tx(void *ctx, const struct hash *from, admin_id_sink *sink,
			void *arg)
{
	return blockstore_each_id(((struct node *)ctx)->store, from, sink, arg);
}

static enum err each_account(void *ctx, const struct hash *from,
			     admin_id_sink *sink, void *arg)
{
	return blockstore_each_account(((struct node *)ctx)->store, from, sink,
				       arg);
}

static enum err get_tx_raw(void *ctx, const struct hash *id,
			   struct admin_bytes *out)
{
	const struct stored_block *b;
	const struct batch *batch;
	struct block_cache *cache;
	struct shelf shelf;
	uint32_t index;
	enum err e = archive_tx(ctx, &shelf, id, NULL);

	if (e != ERR_OK)
		return e;
	cache = tx_reads_begin(ctx, shelf.store);
	e = block_cache_find_tx(cache, &b, &index, id);
	if (e == ERR_OK)
		e = block_cache_batch_of(cache, &batch, b, index);
	if (e == ERR_OK) {
		struct bytes tx = batch->txs[b->results[index].place.index];

		out->data = mem_copy(tx.data, tx.size);
		out->size = tx.size;
	}
	tx_reads_end(ctx, cache);
	return e;
}

static enum err get_matured(void *ctx, uint32_t account,
			    struct matured_lots *out)
{
	struct node *n = ctx;

	return stake_maturity_get(&n->maturity, out, n->store, account);
}

static enum err get_state_record(void *ctx, struct bytes key,
				 struct admin_bytes *out)
{
	struct node *n = ctx;
	const enum err e =
		closed_ballots_get_retired(n, &out->data, &out->size, key);

	if (e != ERR_NOT_FOUND)
		return e;
	return ballot_packing_get(n->packing, n->store, &out->data, &out->size,
				  key, commit_durable_height(n));
}

/* The caller frees them. */
static struct admin_signature *signatures_of(const struct electorate *voters,
					     const struct voter_set *signed_by,
					     const struct signature *list,
					     uint32_t count)
{
	struct admin_signature *out = mem_alloc((count + 1) * sizeof(*out));
	uint32_t at = 0;

	for (uint32_t i = 0; i < voters->count && at < count; i++) {
		if (!voter_set_has(signed_by, i))
			continue;
		out[at].node_id = voters->voters[i].key;
		out[at].weight = voters->voters[i].weight;
		out[at].signature = list[at];
		at++;
	}
	return out;
}

static void put_certificate(struct node *n, struct admin_block *out,
			    const struct certificate *c, uint64_t height)
{
	struct electorate room;
	const struct electorate *voters = epoch_voters(n, c->what.epoch, &room);

	if (!voters)
		return;
	out->final_height = height;
	out->weight_signed = electorate_weight(voters, &c->voters);
	out->weight_total = voters->total;
	out->signature_count = c->count;
	out->signatures =
		signatures_of(voters, &c->voters, c->signatures, c->count);
}

/* Who made it final: the first finalization from there on, or what ended the
 * epoch. */
static void put_finality(struct node *n, struct admin_block *out,
			 struct store *s)
{
	struct loaded_seal *seal;
	struct certificate c;
	struct next_record f;
	struct reader r;

	if (!records_next(s, &f, key_finalization(out->height))) {
		reader_init(&r, f.data, f.size);
		certificate_read(&r, &c);
		if (reader_done(&r) && c.what.epoch == out->epoch)
			put_certificate(n, out, &c, f.height);
	}
	free(f.data);
	if (out->final_height > 0 ||
	    blockstore_load_seal(n->store, &seal, (uint32_t)out->epoch))
		return;
	put_certificate(n, out, &seal->seal.certificate,
			seal->seal.headers[seal->seal.count - 1].height);
	free(seal);
}

static enum err get_block(void *ctx, uint64_t height, struct admin_block *out)
{
	struct node *n = ctx;
	struct loaded_block b;
	const struct block_header *h;
	struct shelf shelf;
	enum err e;

	if (height > commit_durable_height(n))
		return ERR_NOT_FOUND;
	e = archive_block(n, &shelf, height, NULL);
	/* SPEC archive 4: a block's response cannot be marked as unverified. */
	if (e == ERR_OK && shelf.has_unverified_account)
		return ERR_PRUNED;
	if (e == ERR_OK)
		e = blockstore_load(shelf.store, &b, height);
	if (e != ERR_OK)
		return e;
	memset(out, 0, sizeof(*out));
	h = &b.block.header;
	block_digest(&out->hash, &n->genesis_hash, h);
	out->parent = h->parent;
	out->payload_root = h->payload;
	if (!epoch_key(n, h->epoch, h->proposer, &out->proposer))
		log_debug(NODE, "cannot identify the proposer of block %llu",
			  (unsigned long long)height);
	out->height = h->height;
	out->epoch = h->epoch;
	out->view = h->view;
	out->time_ms = h->time_ms;
	out->batch_count = (uint32_t)b.block.ref_count;
	out->tx_count = (uint32_t)b.block.result_count;
	out->txs = mem_alloc((b.block.result_count + 1) * sizeof(*out->txs));
	for (size_t i = 0; i < b.block.result_count; i++) {
		out->txs[i].id = b.block.results[i].id;
		out->txs[i].account = b.block.results[i].account;
		out->txs[i].nonce = b.block.results[i].nonce;
		out->txs[i].code = (uint32_t)b.block.results[i].code;
	}
	loaded_block_fini(&b);
	put_finality(n, out, shelf.store);
	return ERR_OK;
}

/* --- Checkpoints --- */

static enum err get_checkpoint(void *ctx, uint64_t height,
			       struct admin_checkpoint *out)
{
	struct node *n = ctx;
	const struct electorate *voters;
	struct electorate room;
	struct checkpoint_certificate c;
	struct shelf shelf;
	struct store_key key;
	struct reader r;
	uint8_t *raw;
	size_t size;
	enum err e;

	if (height == 0)
		height = checkpoints_certified_height(n);
	key = key_checkpoint(height);
	e = archive_checkpoint(n, &shelf, height, NULL);
	if (e == ERR_OK)
		e = blockstore_get(shelf.store, &key, &raw, &size);
	if (e != ERR_OK)
		return e;
	reader_init(&r, raw, size);
	checkpoint_certificate_read(&r, &c);
	voters = epoch_voters(n, c.checkpoint.epoch, &room);
	if (!reader_done(&r) || !voters) {
		free(raw);
		return ERR_DATA_DAMAGED;
	}
	memset(out, 0, sizeof(*out));
	checkpoint_digest(&out->digest, &n->genesis_hash, &c.checkpoint);
	out->block_hash = c.checkpoint.block;
	out->state_root = c.checkpoint.state_root;
	out->outcome_root = c.checkpoint.outcome_root;
	out->height = c.checkpoint.height;
	out->previous = c.checkpoint.previous;
	out->time_ms = c.checkpoint.time_ms;
	out->epoch = c.checkpoint.epoch;
	out->weight_signed = electorate_weight(voters, &c.voters);
	out->weight_total = voters->total;
	out->certified = true;
	out->signature_count = c.count;
	out->signatures =
		signatures_of(voters, &c.voters, c.signatures, c.count);
	free(raw);
	return ERR_OK;
}

/* --- Health --- */

static size_t get_health(void *ctx, struct admin_check *out, size_t max)
{
	struct node *n = ctx;
	size_t count = health_look(n, out, max);

	return count + mainchain_health(n->mainchain, &out[count], max - count);
}

static enum err get_ready(void *ctx, struct err_text *text)
{
	return health_is_ready(ctx, text);
}

static enum err get_whole(void *ctx, struct err_text *text)
{
	return health_is_whole(ctx, text);
}

static void get_metrics(void *ctx, struct readings *out)
{
	monitor_read(ctx, out);
}

static size_t get_db_stats(void *ctx, struct admin_figure *out, size_t max)
{
	struct node *n = ctx;
	struct store_writer_stats w;
	size_t count = 0;

	store_writer_stats(n->writer, &w);
	const struct admin_figure rows[] = {
		{"write_groups", w.groups},
		{"write_jobs", w.jobs},
		{"store_us", w.store_us},
		{"signlog_us", w.signlog_us},
		{"signlog_bytes", store_writer_signlog_bytes(n->writer)},
		{"slowest_us", w.slowest_us},
		{"queued_bytes", store_writer_queued_bytes(n->writer)},
		{"pool_transactions", txpool_count(n->txpool)},
		{"pool_batches", batchpool_count(n->batches)},
		{"ledger_bytes", ledger_memory(n->ledger)},
		{"results", ledger_result_count(n->ledger)},
	};

	for (; count < sizeof(rows) / sizeof(rows[0]) && count < max; count++)
		out[count] = rows[count];
	return count + pruning_figures(n, &out[count], max - count);
}

static enum err check_log_level(const char *spec, struct err_text *text)
{
	if (log_is_level(spec))
		return ERR_OK;
	return err_set(
		text, ERR_RPC_PARAMS,
		"invalid log level \"%s\": expected LEVEL or SUBSYSTEM=LEVEL, "
		"where LEVEL is error, warn, info or debug",
		spec);
}

static enum err set_log_level(void *ctx, const char *spec,
			      struct err_text *text)
{
	const enum err e = check_log_level(spec, text);

	(void)ctx;
	return e ? e : log_set_level(spec);
}

static enum err check_request(void *ctx, const char *method, const char *value,
			      const struct public_key *peer,
			      struct err_text *text)
{
	struct node *n = ctx;

	if (strcmp(method, "log.level") == 0)
		return check_log_level(value, text);
	if (strcmp(method, "peer.add") == 0)
		return net_peer_check_add(n->net, value, text);
	if (strcmp(method, "peer.remove") == 0)
		return explain_removal(net_peer_check_remove(n->net, peer),
				       text);
	if (strcmp(method, "peer.ban") == 0)
		return net_peer_check_ban(n->net, peer);
	if (strcmp(method, "peer.unban") == 0)
		return net_peer_check_unban(n->net, peer);
	if (strcmp(method, "monitor.test") == 0 && !n->notify)
		return err_set(text, ERR_CHECK_FAILED,
			       "no alert receiver is configured");
	return ERR_OK;
}

static void stop(void *ctx)
{
	struct node *n = ctx;

	log_info(NODE, "stopping on request from the admin socket");
	/* The answer leaves first. */
	ev_timer_stop(n->loop, &n->stop_soon);
	ev_timer_set(&n->stop_soon, 0.05, 0.);
	ev_timer_start(n->loop, &n->stop_soon);
}

/* --- The audit log --- */

static void audit(void *ctx, const struct admin_audit *entry)
{
	struct node *n = ctx;
	struct audit_entry e = {.time_ms = clock_wall_ms(),
				.uid = (uint32_t)entry->uid,
				.pid = (uint32_t)entry->pid,
				.code = entry->code};
	struct err_text text = {""};

	snprintf(e.method, sizeof(e.method), "%s", entry->method);
	hash_bytes(&e.params, "bcai-gov/audit-params/1", entry->params,
		   strlen(entry->params));
	/* Any local user can cause a forbidden call, so it must not make the
	 * event loop wait for the disk. */
	if (auditlog_append(n->audit, &e, &text) != ERR_OK ||
	    (entry->code != ERR_RPC_FORBIDDEN &&
	     auditlog_sync(n->audit, &text) != ERR_OK))
		log_error(ADMIN, "failed to write the audit log: %s",
			  text.text);
}

static void add_audit_line(void *context, const struct audit_entry *e)
{
	char hash[HASH_HEX_BYTES], params[HASH_HEX_BYTES];
	char number[24], time_ms[24];
	FILE *out = context;
	json_t *o;
	char *line;

	hash_hex(hash, &e->hash);
	hash_hex(params, &e->params);
	snprintf(number, sizeof(number), "%" PRIu64, e->number);
	snprintf(time_ms, sizeof(time_ms), "%" PRIu64, e->time_ms);
	o = json_pack("{s:s,s:s,s:I,s:I,s:s,s:s,s:{s:i,s:s},s:s}", "number",
		      number, "time_ms", time_ms, "uid", (json_int_t)e->uid,
		      "pid", (json_int_t)e->pid, "method", e->method,
		      "params_hash", params, "result", "code", (int)e->code,
		      "name", error_name((enum err)e->code), "hash", hash);
	line = json_dumps(o, JSON_COMPACT);
	fprintf(out, "%s\n", line);
	free(line);
	json_decref(o);
}

static enum err audit_tail(void *ctx, uint32_t count, struct admin_bytes *out)
{
	struct node *n = ctx;
	char *data = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&data, &size);
	enum err e = auditlog_tail(n->audit, count, add_audit_line, f, NULL);

	fclose(f);
	if (e != ERR_OK) {
		free(data);
		return e;
	}
	out->data = (uint8_t *)data;
	out->size = size;
	return ERR_OK;
}

const struct admin_backend NODE_BACKEND = {
	.status = get_status,
	.overview = monitor_overview,
	.ledger = get_ledger,
	.local_gap = lost_history_local_gap,
	.extend_gap = lost_history_extend_gap,
	.peers = get_peers,
	.admits = admits,
	.peer_add = peer_add,
	.peer_remove = peer_remove,
	.peer_ban = peer_ban,
	.peer_unban = peer_unban,
	.validators = get_validators,
	.availability = availability_submit,
	.reaches = reaches,
	.are_up = are_up,
	.evidence = get_evidence,
	.submit = submit,
	.why_late = why_late,
	.closed_ready = backend_closed_ready,
	.closed_voters = backend_closed_voters,
	.closed_records = backend_closed_records,
	.closed_path = backend_closed_path,
	.closed_votes = backend_closed_votes,
	.signed_ballot = backend_signed_ballot,
	.signed_delegations = backend_signed_delegations,
	.state_record = get_state_record,
	.await_store = pending_reads_await_store,
	.matured = get_matured,
	.genesis = backend_genesis,
	.node_name = node_name_of,
	.certified = backend_certified,
	.suspend_proof = backend_suspend_proof,
	.resume_proof = backend_resume_proof,
	.prove = backend_prove,
	.fetch = archive_fetch,
	.block = get_block,
	.tx_location = get_tx_location,
	.tx_raw = get_tx_raw,
	.each_tx = each_tx,
	.each_account = each_account,
	.receipt = backend_receipt,
	.try_receipt = backend_try_receipt,
	.epoch_proof = backend_epoch_proof,
	.checkpoint = get_checkpoint,
	.health = get_health,
	.ready = get_ready,
	.can_stop = can_stop_check,
	.recovery = recovery_report,
	.resume = recovery_resume,
	.whole = get_whole,
	.db_stats = get_db_stats,
	.db_compact = pruning_compact,
	.log_level = set_log_level,
	.backup = backup_begin,
	.backup_verified = backup_verified,
	.clock_confirm = clock_hold_confirm,
	.metrics = get_metrics,
	.verdicts = alerts_verdicts,
	.control_proposals = control_watch_rows,
	.test_alerts = notify_test,
	.check_request = check_request,
	.stop = stop,
	.audit = audit,
	.audit_tail = audit_tail,
	.events_at = backend_events_at,
	.chains = backend_chains,
	.relay = backend_relay,
	.relay_now = backend_relay_now,
	.object = backend_object,
	.describe_call = backend_describe_call,
	.describe_refusal = backend_describe_refusal,
	.simulate = backend_simulate,
	.simulate_shared = backend_simulate_shared,
	.balance = backend_balance,
	.account = backend_account,
	.request_power = backend_request_power,
	.payments = backend_payments,
	.decode_call = chain_call_decode,
	.local_anchors = backend_local_anchors,
};
