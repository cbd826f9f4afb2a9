/* Start-up and shutdown of a node. Start-up has three steps: load_data reads
 * the data directory, open_modules opens every module, and only then does
 * resume_work pass stored batches and blocks to them. */
#include "admin/methods/hidden_texts.h"
#include "node/state.h"

#include "bridge/bridge.h"
#include "config/privacy.h"
#include "node/open.h"
#include "admin/json/genesis_json.h"
#include "backup/unpack.h"
#include "base/arena.h"
#include "base/libc.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "config/config_peers.h"
#include "config/preflight.h"
#include "config/version.h"
#include "db/ballot_packing.h"
#include "db/deferred_votes.h"
#include "db/stored_state.h"
#include "ledger/epochs.h"
#include "node/api/backend.h"
#include "node/api/backup_stream.h"
#include "node/api/tx_reads.h"
#include "node/archive/archive.h"
#include "node/bridge_host.h"
#include "node/commit/certified_state.h"
#include "node/commit/commit.h"
#include "node/commit/local_anchors.h"
#include "node/driver/countdown_pause.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/driver/payload.h"
#include "node/driver/payload_record.h"
#include "node/driver/receive.h"
#include "node/driver/sign_recovery.h"
#include "node/epoch/later_epoch.h"
#include "node/epoch/proof_exchange.h"
#include "node/epoch/transition.h"
#include "node/epoch/upgrade.h"
#include "node/lost_files.h"
#include "node/mempool/admission.h"
#include "node/mempool/seal.h"
#include "node/monitor/alerts.h"
#include "node/monitor/monitor.h"
#include "node/notify/notify.h"
#include "node/pruning/pruning.h"
#include "node/peers/link_reports.h"
#include "node/socket_link.h"
#include "node/sync/closed_ballots.h"
#include "node/sync/serve.h"
#include "node/sync/snapshots.h"
#include "node/sync/state_sync.h"
#include "node/sync/sync.h"
#include "node/trustee/trustee.h"
#include "statesync/join.h"
#include "statesync/own_batches.h"
#include "storage/rehearsal.h"
#include "storage/reserve.h"
#include "storage/store_copy.h"
#include "storage/store_wipe.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define GENESIS_FILE  "genesis.json"
#define WORKERS_BYTES (64u * 1024u * 1024u)
#define ORIGIN_BYTES  (32u * 1024u * 1024u)
#define STATE_PIECE   65536u

/* --- Genesis and key --- */

static enum err open_genesis(struct node *n, struct err_text *text)
{
	uint8_t *data;
	size_t size;
	enum err e = file_read(&data, &size, node_path(n, GENESIS_FILE),
			       GENESIS_FILE_BYTES_MAX, text);

	if (e == ERR_NOT_FOUND)
		return err_set(text, ERR_GENESIS,
			       "%s is missing; create it with \"bcai-gov "
			       "init\" or \"bcai-gov join\"",
			       n->path);
	if (e != ERR_OK)
		return e == ERR_TOO_LARGE ? ERR_GENESIS : e;
	n->genesis_file = (struct bytes){data, size};
	n->genesis = mem_alloc(sizeof(*n->genesis));
	genesis_init(n->genesis);
	e = genesis_json_parse(n->genesis, n->genesis_file, n->path, text);
	if (e != ERR_OK)
		return e;
	genesis_hash(&n->genesis_hash, n->genesis);
	/* Until the state tells who came behind them. */
	if (epochs_first(&n->voters, n->genesis) != ERR_OK)
		return err_set(text, ERR_GENESIS,
			       "the genesis file gives the validators invalid "
			       "weights");
	return ERR_OK;
}

/* Damage says what to do about it: whoever removes more than the database loses
 * what the key signed, or the key. */
static enum err advise(enum err e, struct err_text *text, const char *what)
{
	struct err_text found = *text;

	return e == ERR_DATA_DAMAGED && !store_error_has_repair(found.text)
		       ? err_set(text, e, "%.120s; %s", found.text, what)
		       : e;
}

/* --- The sign log --- */

#define RENEW_SIGNLOG                                                          \
	"do not restore an old sign log; run "                                 \
	"\"bcai-gov key recover-sign-log --replace\""

static enum err keep_record(void *context, struct bytes payload)
{
	struct node *n = context;
	struct sign_records *r = &n->signed_before;

	if (writeahead_note(&n->ahead, payload))
		return ERR_OK;
	if (r->count == r->room) {
		r->room = 2 * r->room + 256;
		r->list = mem_resize(r->list, r->room * sizeof(*r->list));
	}
	r->list[r->count].data = mem_copy(payload.data, payload.size);
	r->list[r->count++].size = payload.size;
	return ERR_OK;
}

void node_forget_records(struct node *n)
{
	struct sign_records *r = &n->signed_before;

	for (size_t i = 0; i < r->count; i++)
		free((void *)r->list[i].data);
	free(r->list);
	*r = (struct sign_records){0};
}

/* Before anything is written. An observer's, too, for it may become a validator
 * while it runs; one that it cannot use stops only a founder. */
static enum err open_signlog(struct node *n, struct err_text *text)
{
	const struct signlog_identity identity = {
		.genesis = n->genesis_hash,
		.key = *secret_key_public(n->key),
	};
	struct signlog_summary summary;
	enum err e;

	epoch_init(n);
	link_reports_open(n);
	if (strcmp(n->config->role, "observer") == 0)
		return ERR_OK;
	e = signlog_bind(node_path(n, "keys/sign.log"), &identity, text);
	if (e == ERR_OK)
		e = signlog_open(&n->signlog, &summary, n->path, &identity,
				 keep_record, n, text);
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	if (e != ERR_OK && electorate_find(&n->voters, &identity.key) < 0) {
		log_warn(NODE,
			 "cannot open the sign log, so this node cannot become "
			 "a validator: %s",
			 text->text);
		node_forget_records(n);
		return ERR_OK;
	}
	if (e != ERR_OK)
		return advise(e, text, RENEW_SIGNLOG);
	if (summary.torn_bytes > 0)
		log_warn(NODE,
			 "removed an incomplete record of %zu bytes from the "
			 "end of the sign log",
			 summary.torn_bytes);
	return ERR_OK;
}

/* --- State --- */

struct first_state {
	struct node *n;
	struct store_batch batch;
	enum err error;
	struct err_text *text;
};

static void write_piece(struct first_state *f)
{
	const struct store_batch *list[] = {&f->batch};

	if (f->error == ERR_OK)
		f->error = store_write(f->n->store, list, 1, true, f->text);
	store_batch_clear(&f->batch);
}

static void put_first(void *context, struct bytes key, struct bytes value)
{
	struct first_state *f = context;
	struct store_key k = key_state(key);

	blockstore_put(&f->batch, &k, value.data, value.size);
	if (f->batch.count >= STATE_PIECE)
		write_piece(f);
}

/* Written in pieces; the mark comes last, so that a start cut short begins
 * again. */
static enum err make_state(struct node *n, struct err_text *text)
{
	struct first_state f = {.n = n, .text = text};
	const struct ledger_sink sink = {.put = put_first, .context = &f};
	enum err e;

	log_info(NODE, "the database is empty; writing the genesis state");
	store_batch_init(&f.batch);
	e = ledger_new(&n->ledger, n->genesis, &sink, text);
	store_batch_put(&f.batch, STORED_STATE_READY, 1, "1", 1);
	if (e == ERR_OK) {
		stored_state_put_checksum(&f.batch, n->ledger);
		write_piece(&f);
		e = f.error;
	}
	store_batch_fini(&f.batch);
	return e;
}

static enum err load_state(struct node *n, struct err_text *text)
{
	enum err e = blockstore_check_version(
		n->store, protocol_version_supported(), text);

	if (e != ERR_OK)
		return e;
	n->ledger = ledger_open(&n->genesis_hash, n->genesis);
	e = stored_state_load(n->store, n->ledger, text);
	/* What had to wait for its place left holes. */
	libc_release_free_memory();
	return e;
}

/* Leaves n->ledger NULL if the store has no state yet. */
static enum err read_state(struct node *n, const char *db,
			   struct err_text *text)
{
	uint8_t *value;
	size_t size;
	enum err e = store_open(&n->store, db, text);

	if (e == ERR_OK)
		e = store_claim(n->store, &n->genesis_hash, text);
	if (e != ERR_OK)
		return e;
	e = store_get(n->store, &value, &size, STORED_STATE_READY, 1, text);
	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	free(value);
	return load_state(n, text);
}

static enum err check_last_block(struct node *n, struct err_text *text)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct block_header header;
	struct hash digest;
	uint64_t base = 0;
	enum err e;

	if (last->height == 0)
		return ERR_OK;
	e = blockstore_base(n->store, &base);
	commit_set_base(n, base);
	if (e == ERR_OK)
		e = blockstore_header(n->store, &header, last->height);
	if (e != ERR_OK)
		return err_set(text, ERR_DATA_DAMAGED,
			       "block %llu, the last block applied to the "
			       "stored state, is missing",
			       (unsigned long long)last->height);
	block_digest(&digest, &n->genesis_hash, &header);
	if (!hash_equal(&digest, &last->digest))
		return err_set(text, ERR_DATA_DAMAGED,
			       "stored block %llu does not match the last "
			       "block applied to the stored state",
			       (unsigned long long)last->height);
	return ERR_OK;
}

static enum err open_state(struct node *n, struct err_text *text)
{
	enum err e = read_state(n, node_path(n, "db"), text);

	if (e == ERR_OK && !n->ledger)
		e = make_state(n, text);
	if (e == ERR_OK)
		e = check_last_block(n, text);
	if (e == ERR_OK)
		e = deferred_votes_resume(n->store, n->ledger, text);
	if (e == ERR_OK)
		e = ballot_packing_new(&n->packing, n->ledger, n->store, text);
	if (e == ERR_OK)
		e = closed_ballots_open(n, text);
	return advise(e, text, NODE_RENEW_STORE);
}

/* --- The state, checked without a start --- */

static enum err check_copy(struct node *n, const char *db,
			   struct err_text *text)
{
	struct store_copy copy;
	struct err_text why = {""};
	enum err e = store_copy_make(&copy, db, &why);

	if (e == ERR_OK)
		e = read_state(n, copy.path, &why);
	if (e == ERR_OK && n->ledger)
		e = check_last_block(n, &why);
	if (e == ERR_OK && n->ledger)
		e = upgrade_check(n, ledger_last_block(n->ledger)->height,
				  &why);
	store_close(&n->store);
	store_copy_remove(&copy, &why);
	if (e == ERR_OK)
		return e;
	err_set(text, e, "db: %s",
		why.text[0] ? why.text : error_info(e)->sentence);
	return advise(e, text, NODE_RENEW_STORE);
}

enum err node_check_data(const struct config *config, struct err_text *text)
{
	const char *dir = config->data_dir;
	char db[FILE_PATH_BYTES];
	struct node *n;
	enum err e = backup_check_restored(dir, text);

	if (e != ERR_OK || !file_is_there(dir, GENESIS_FILE))
		return e;
	if (file_path(db, dir, "db") != ERR_OK)
		return err_set(text, ERR_IO, "path too long");
	if (file_is_there(dir, JOIN_WITNESSED) && !store_exists(db))
		return err_set(text, ERR_CONFIG,
			       "\"bcai-gov join\" with --anchor or --trust did "
			       "not finish; run it again");
	if (!store_exists(db))
		return ERR_OK;
	/* The start may discard or refuse such a store. */
	if (file_is_there(dir, JOIN_FOLDER))
		return err_set(text, ERR_IO, "a join has not finished");
	n = mem_alloc(sizeof(*n));
	n->config = config;
	arena_init(&n->arena, LIMIT_DECODE_BYTES);
	arena_init(&n->arena_in, LIMIT_DECODE_BYTES);
	e = open_genesis(n, text);
	if (e == ERR_OK)
		e = check_copy(n, db, text);
	node_free(&n);
	return e;
}

/* --- Pools --- */

static bool is_syncing(void *context)
{
	const struct node *n = context;

	/* What is read back at the start was counted when it came. */
	return n->sync.syncing || n->phase == NODE_RESUMING;
}

static enum err open_pools(struct node *n, struct err_text *text)
{
	long cores = sysconf(_SC_NPROCESSORS_ONLN);
	unsigned threads = n->config->workers ? (unsigned)n->config->workers
			   : cores > 0	      ? (unsigned)cores
					      : 1;
	struct txpool_config tx = {
		.genesis = n->genesis_hash,
		.bytes_max = n->config->pool_bytes,
		.interval_ms = ledger_params(n->ledger)
				       ->value[NETWORK_CONSENSUS_INTERVAL_MS],
		.account_rate = n->config->account_rate,
		.source_rate = n->config->connection_rate,
		.context = n,
		.is_syncing = is_syncing,
		.rules = &ADMISSION_RULES,
		.find_final = backend_find_final,
		.answer = backend_answer,
		.ready = seal_on_ready,
	};
	struct batchpool_config batches = {
		.genesis = n->genesis_hash,
		.bytes_per_origin = ORIGIN_BYTES,
		.context = n,
		.write = seal_write_batch,
		.invalid = payload_invalid_batch,
		.forged = payload_forged_batch,
		.wanted = payload_wants_batch,
		.is_final = payload_had_batch,
	};

	n->workers = workers_new(n->loop, threads, WORKERS_BYTES);
	if (!n->workers)
		return err_set(text, ERR_NO_MEMORY,
			       "failed to start %u worker threads; lower the "
			       "setting \"workers\" or raise the resource "
			       "limits of the process",
			       threads);
	tx.workers = batches.workers = n->workers;
	n->txpool = txpool_new(&tx);
	n->batches = batchpool_new(&batches);
	batchpool_set_origins(n->batches, n->epoch.origins,
			      n->epoch.origin_count);
	n->blocks = blockpool_new(&n->genesis_hash);
	return ERR_OK;
}

struct restoring {
	struct node *n;
	struct write_job *job;	    /* removes what is of no use any more */
	struct store_batch invalid; /* deletes the invalid batches */
};

static struct batch_owner owner_of(const struct node *n)
{
	return (struct batch_owner){n->config->data_dir, &n->genesis_hash,
				    secret_key_public(n->key)};
}

static void delete_mark(struct restoring *restoring,
			const struct unfinished_batch *b)
{
	store_batch_delete(&restoring->job->changes, b->mark.data,
			   b->mark.size);
}

/* The contents of a verified batch stay, even without its mark: a block may
 * list it, and its origin keeps its number when it returns. */
static void place_verified(struct restoring *restoring,
			   const struct unfinished_batch *b, bool is_pooled)
{
	struct node *n = restoring->n;
	const struct batch_owner owner = owner_of(n);
	const enum batch_relation relation =
		own_batches_classify(&owner, n->ledger, b->raw);

	/* After a rollback, the origin number may belong to another key. */
	if (is_pooled &&
	    (relation == BATCH_FOREIGN || (relation == BATCH_OWN_PENDING &&
					   b->ref.origin == n->epoch.origin)))
		return;
	if (is_pooled) {
		batchpool_retire(n->batches, &b->ref.digest);
		batchpool_stored(n->batches, &b->ref.digest);
	}
	/* This may be the only copy of accepted transactions, so it keeps its
	 * mark until a later start finds them spent. */
	if (relation == BATCH_OWN_PENDING)
		txpool_restore(n->txpool, b->raw);
	else
		delete_mark(restoring, b);
}

static void restore_batch(void *context, const struct unfinished_batch *b)
{
	struct restoring *restoring = context;
	struct err_text text = {"its contents are missing"};
	const enum err e = b->error ? b->error
				    : batchpool_restore(restoring->n->batches,
							b->raw, &text);

	if (!e || e == ERR_NOT_VALIDATOR) {
		place_verified(restoring, b, !e);
		return;
	}
	/* Invalid contents without their mark would count as finalised, and
	 * this node would vote for a block that lists them. */
	if (!b->error)
		blockstore_delete_batch(&restoring->invalid, &b->ref);
	log_warn(NODE, "discarding a stored transaction batch: %s", text.text);
	delete_mark(restoring, b);
}

static bool is_over(const struct node *n, const struct block_header *h)
{
	return h->epoch != n->voters.epoch ||
	       (h->epoch == n->commit.final_epoch &&
		h->view <= n->commit.final_view);
}

static bool restore_block(void *context, struct bytes key, struct bytes value)
{
	struct restoring *restoring = context;
	struct node *n = restoring->n;
	struct block_header header;
	struct pooled_block *b;
	struct err_text text = {""};
	struct reader r;
	struct bytes payload;

	reader_init(&r, value.data, value.size);
	block_header_read(&r, &header);
	payload.size = reader_left(&r);
	payload.data = read_lend(&r, payload.size);
	if (r.bad || is_over(n, &header) ||
	    blockpool_add(n->blocks, &b, &header, payload, &text) != ERR_OK) {
		/* Of a view that is over: nothing else would remove it. */
		store_batch_delete(&restoring->job->changes, key.data,
				   key.size);
		return true;
	}
	b->stored = true;
	payload_block_known(n, b);
	return true;
}

static void restore_own_txs(void *txpool, const struct pooled_batch *batch)
{
	txpool_restore(txpool, (struct bytes){batch->raw, batch->size});
}

/* Stored work takes the same paths as new work, so it can reach any module. */
static enum err resume_work(struct node *n, struct err_text *text)
{
	const struct bytes nothing = {NULL, 0};
	struct restoring r = {.n = n, .job = write_job_new()};
	const struct store_batch *invalid[] = {&r.invalid};
	enum err e;

	n->phase = NODE_RESUMING;
	store_batch_init(&r.invalid);
	e = blockstore_each_unfinished(n->store, restore_batch, &r, text);
	/* Invalid batches must be gone before the first proposal arrives. The
	 * writer thread is idle until the event loop runs. */
	if (e == ERR_OK && r.invalid.count > 0)
		e = store_write(n->store, invalid, 1, true, text);
	store_batch_fini(&r.invalid);
	/* No block can list the batches of the transactions pooled so far. */
	txpool_forget_batches(n->txpool, 0);
	batchpool_each_of(n->batches, n->epoch.origin, restore_own_txs,
			  n->txpool);
	if (e == ERR_OK)
		e = store_scan(n->store,
			       (struct bytes){(const uint8_t *)"c", 1}, nothing,
			       0, restore_block, &r, text);
	drive_write(n, &r.job, NULL, NULL, NULL);
	if (e == ERR_OK)
		e = checkpoints_restore(n, text);
	if (e == ERR_OK)
		e = evidence_restore(n, text);
	n->phase = NODE_RUNNING;
	return e;
}

/* --- Consensus --- */

/* The last block of an epoch is view 0 of the next. */
static void set_root(struct node *n, struct consensus_root *root)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	struct block_header header;

	root->view = last->epoch == n->voters.epoch ? last->view : 0;
	root->height = last->height;
	root->time_ms = last->time_ms;
	root->digest = last->digest;
	if (last->height == 0)
		block_genesis(&header, &root->digest, &n->genesis_hash,
			      last->time_ms);
}

static enum err open_consensus(struct node *n, struct err_text *text)
{
	const struct sign_records *records = &n->signed_before;
	struct certificate certificate;
	struct consensus_config c;
	struct store_key key;
	uint8_t *raw = NULL;
	size_t size;
	enum err e;

	drive_configure(n, &c);
	c.recalls = true;
	c.log_position = records->count;
	set_root(n, &c.root);
	commit_set_root(n, &c.root.digest);
	key = key_finalization(c.root.height);
	if (c.root.view > 0 &&
	    blockstore_get(n->store, &key, &raw, &size) == ERR_OK) {
		struct reader r;

		reader_init(&r, raw, size);
		certificate_read(&r, &certificate);
		if (reader_done(&r)) {
			c.root_certificate = &certificate;
			drive_note_signers(n, &certificate, c.root.height);
		}
	}
	drive_set_log_position(n, records->count);
	e = drive_begin(n, &c);
	free(raw);
	if (e != ERR_OK)
		err_set(text, e, "keys/sign.log contains an invalid record");
	return advise(e, text, RENEW_SIGNLOG);
}

/* --- Adapters --- */

/* The store has every payload by now: drive_write. */
static bool keep_signed(struct writer_cut cut, struct bytes record)
{
	return !payload_record_is(record) &&
	       consensus_record_reaches(record, (uint32_t)cut.epoch, cut.view);
}

static enum err open_writer(struct node *n, struct err_text *text)
{
	const struct store_writer_options options = {
		.store = n->store,
		.signlog = n->signlog,
		.lock = n->lock,
		.signlog_keep = keep_signed,
		.queue_bytes = n->config->write_bytes,
		.waits_for_go = true,
		.notify = node_notify_written,
		.context = n,
	};

	return store_writer_start(&n->writer, &options, text);
}

static enum err open_net(struct node *n, struct err_text *text)
{
	const struct config *c = n->config;
	struct public_key validators[VOTERS_MAX];
	struct net_config net = {
		.loop = n->loop,
		.key = n->key,
		.genesis = n->genesis_hash,
		.version = version_release(),
		.build = version_build(),
		.listen = c->listen[0] ? c->listen : NULL,
		.advertise = c->advertise[0] ? c->advertise : NULL,
		.bootstrap = (const char *const *)c->bootstrap.items,
		.bootstrap_count = c->bootstrap.count,
		.sentries = (const char *const *)c->sentries.items,
		.sentry_count = c->sentries.count,
		.protected_keys = (const char *const *)c->sentry_for.items,
		.protected_count = c->sentry_for.count,
		.validators = validators,
		.validator_count = n->voters.count,
		.admit_strangers = strcmp(c->strangers, "allow") == 0,
		.is_private = config_is_private(c),
		.genesis_file = n->genesis_file,
		.grant_sites = c->grant_sites,
		.callbacks = {.context = n,
			      .on_message = receive_message,
			      .on_peer_up = receive_peer_up,
			      .on_peer_again = receive_peer_again,
			      .on_peer_down = receive_peer_down,
			      .name_of = node_name_of,
			      .signs = receive_signs,
			      .on_peer_refuses = proof_exchange_on_refusal,
			      .on_proof = proof_exchange_on_proof,
			      .on_outranked = receive_outranked},
	};

	for (uint32_t i = 0; i < n->voters.count; i++)
		validators[i] = n->voters.voters[i].key;
	net.book_path = node_path(n, "peers.json");
	return net_new(&n->net, &net, text);
}

static struct nonce_window own_nonces(void *context)
{
	const struct node *n = context;
	uint32_t account;

	if (!governance_find_account(ledger_governance(n->ledger), &account,
				     secret_key_public(n->key)))
		return (struct nonce_window){0, 0};
	return ledger_nonces(n->ledger, account);
}

static uint64_t own_now_ms(void *context)
{
	const struct node *n = context;
	uint64_t block_ms = ledger_last_block(n->ledger)->time_ms;
	uint64_t now_ms = network_time_ms();

	return now_ms > block_ms ? now_ms : block_ms;
}

static void on_own_decided(void *context)
{
	struct node *n = context;

	mainchain_on_decided(n->mainchain);
	trustee_wake(n);
}

static bool own_sign(void *context, struct signature *out,
		     const struct hash *id)
{
	const struct node *n = context;

	return signer_sign(n->signer, out, SIGNER_TRANSACTION,
			   (struct bytes){id->b, HASH_BYTES});
}

static void on_signature(void *context)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};
	struct node *n = context;

	if (n->stopping)
		return;
	drive_event(n, &ev);
	sign_recovery_on_signature(n);
	seal_on_signature(n);
	checkpoints_on_signature(n);
	own_txs_on_signature(n->own_txs);
}

static enum err open_signer(struct node *n, struct err_text *text)
{
	const struct signer_config config = {
		.loop = n->loop,
		.key = n->key,
		.pin_file = n->config->token_pin_file,
		.progress = on_signature,
		.context = n,
	};

	return signer_new(&n->signer, &config, text);
}

static void open_own_txs(struct node *n)
{
	const struct own_txs_config config = {
		.account = secret_key_public(n->key),
		.genesis = &n->genesis_hash,
		.txpool = n->txpool,
		.context = n,
		.nonces = own_nonces,
		.sign = own_sign,
		.now_ms = own_now_ms,
		.decided = on_own_decided,
	};

	n->own_txs = own_txs_new(&config);
}

static enum err open_admin(struct node *n, struct err_text *text)
{
	const struct config *c = n->config;
	char path[FILE_PATH_BYTES];
	struct admin_config a = {
		.socket = c->socket[0] ? c->socket : path,
		.socket_ro = c->socket_ro[0] ? c->socket_ro : NULL,
		.group = c->socket_group[0] ? c->socket_group : NULL,
		.height = ledger_last_block(n->ledger)->height,
	};
	enum err e = file_path(path, c->data_dir, "admin.sock");
	struct owner_ids previous;

	if (e == ERR_OK)
		e = auditlog_open(&n->audit, node_path(n, "audit.log"),
				  &n->genesis_hash, text);
	if (e != ERR_OK)
		return e;
	socket_link_remove(c);
	/* A daemon of root may have its sockets anywhere. The service's user
	 * can replace them. */
	previous = owner_enter(NULL);
	e = admin_server_new(&n->admin, n->loop, &a, &NODE_BACKEND, n, text);
	owner_leave(previous);
	if (e == ERR_OK)
		socket_link_create(c);
	return e ? e : admin_hide_texts(n->admin, c->http.site.hidden, text);
}

static enum err load_data(struct node *n, struct err_text *text)
{
	enum err e = data_lock_take(&n->lock, n->config->data_dir, text);

	if (e == ERR_OK)
		e = backup_at_start(n->config->data_dir, text);
	if (e == ERR_OK)
		e = open_genesis(n, text);
	if (e == ERR_OK)
		e = preflight_open_key(&n->key, n->config, text);
	if (e == ERR_OK)
		e = recovery_open(n, text);
	if (e == ERR_OK)
		e = open_signlog(n, text);
	if (e == ERR_OK)
		e = state_sync_at_start(n, text);
	if (e == ERR_OK)
		e = open_signer(n, text);
	if (e == ERR_OK)
		e = open_state(n, text);
	if (e == ERR_OK)
		e = epoch_open(n, text);
	if (e == ERR_OK)
		e = later_epoch_open(n, text);
	if (e == ERR_OK)
		e = upgrade_check(n, ledger_last_block(n->ledger)->height,
				  text);
	if (e == ERR_OK)
		e = writeahead_restore(n, text);
	if (e != ERR_OK)
		return e;

	const struct batch_owner owner = owner_of(n);

	return own_batches_restore(&owner, n->store, n->ledger, text);
}

/* A module may read the store and arm timers here, but must start no work. */
static enum err open_modules(struct node *n, void (*on_loaded)(struct node *),
			     struct err_text *text)
{
	struct err_text why = {""};
	enum err e;

	if (privacy_record(n->config, n->config->data_dir, &why))
		log_warn(NODE, "cannot record that the site is private: %s",
			 why.text);
	network_time_correct(0);
	clock_hold_open(n);
	drive_init(n);
	commit_init(n);
	checkpoints_init(n);
	certified_state_open(n);
	snapshots_open(n);
	backend_init(n);
	archive_open(n);
	backup_open(n);
	monitor_open(n);
	countdown_pause(n);
	alerts_open(n);
	node_watch(n);
	e = open_writer(n, text);
	if (e == ERR_OK)
		e = open_pools(n, text);
	if (e != ERR_OK)
		return e;
	open_own_txs(n);
	e = trustee_open(n, text);
	if (e == ERR_OK)
		e = seal_open(n, text);
	if (e == ERR_OK)
		e = open_consensus(n, text);
	if (e == ERR_OK)
		e = pruning_open(n, text);
	if (e == ERR_OK)
		e = open_net(n, text);
	if (e == ERR_OK)
		e = bridge_host_open(n, text);
	if (e == ERR_OK && on_loaded)
		on_loaded(n);
	if (e == ERR_OK)
		e = open_admin(n, text);
	if (e != ERR_OK)
		return e;
	sync_init(n);
	serve_init(n);
	sign_recovery_init(n);
	recovery_begin(n);
	notify_open(n);
	return ERR_OK;
}

enum err node_new(struct node **out, struct ev_loop *loop,
		  const struct config *config, void (*on_loaded)(struct node *),
		  struct err_text *text)
{
	struct node *n = mem_alloc(sizeof(*n));
	struct err_text link;
	enum err e;

	n->loop = loop;
	n->config = preflight_effective(&n->rehearsal, config);
	if (n->config != config)
		log_warn(NODE, REHEARSAL_EFFECT);
	arena_init(&n->arena, LIMIT_DECODE_BYTES);
	arena_init(&n->arena_in, LIMIT_DECODE_BYTES);
	n->phase = NODE_OPENING;
	e = load_data(n, text);
	if (e == ERR_OK)
		e = open_modules(n, on_loaded, text);
	if (e == ERR_OK)
		e = resume_work(n, text);
	if (e != ERR_OK) {
		if (n->lock)
			node_keep_reason(n, e, text->text);
		node_free(&n);
		return reserve_explain(e, config->data_dir, text);
	}
	last_word_forget(config->data_dir);
	if (store_check_link(node_path(n, "snapshots"), &link))
		log_warn(NODE, "cannot store state snapshots: %s", link.text);
	reserve_maintain(config->data_dir, store_size(n->store));
	net_set_first(n->net, commit_base(n) + 1);
	net_set_height(n->net, ledger_last_block(n->ledger)->height);
	log_info(NODE, "started as %s of network %s at height %llu, %s%s",
		 node_is_validator(n) ? "validator" : "observer",
		 n->genesis->chain_id,
		 (unsigned long long)ledger_last_block(n->ledger)->height,
		 net_is_hidden(n->net) ? "connecting only to its sentries"
				       : "listening on ",
		 net_listen_address(n->net));
	upgrade_remind(n);
	epoch_look(n);
	drive_start(n);
	node_update_work(n);
	monitor_on_second(n);
	*out = n;
	return ERR_OK;
}

/* Every part is NULL until it was opened, and closing NULL is fine. */
void node_free(struct node **pn)
{
	struct node *n = *pn;
	struct err_text text = {""};

	if (!n)
		return;
	node_mark_stopping(n);
	if (n->checkpoints) {
		sync_fini(n);
		serve_fini(n);
		node_unwatch(n);
	}
	workers_free(&n->workers);
	txpool_free(&n->txpool);
	tx_relay_close(n);
	notify_close(n);
	backup_check_close(n);
	bridge_host_close(n);
	own_txs_free(&n->own_txs);
	if (n->admin)
		socket_link_remove(n->config);
	admin_server_free(&n->admin);
	archive_close(n);
	tx_reads_close(n);
	net_free(&n->net);
	writeahead_release(n);
	writeahead_close(n);
	if (n->writer && store_writer_stop(&n->writer, &text) != ERR_OK)
		log_error(NODE,
			  "failed to flush pending writes at shutdown: %s",
			  text.text);
	if (n->checkpoints) {
		drive_fini(n);
		commit_fini(n);
		checkpoints_fini(n);
		certified_state_close(n);
		backend_fini(n);
	}
	trustee_close(n);
	pruning_close(n);
	backup_close(n);
	alerts_close(n);
	monitor_close(n);
	snapshots_close(n);
	batchpool_free(&n->batches);
	blockpool_free(&n->blocks);
	late_votes_clear(&n->late_votes);
	consensus_free(&n->consensus);
	node_forget_records(n);
	closed_ballots_free(n);
	ballot_packing_free(&n->packing);
	ledger_free(&n->ledger);
	if (n->lock && n->store)
		lost_files_handle(n);
	signlog_close(&n->signlog);
	store_close(&n->store);
	auditlog_close(&n->audit);
	local_anchors_close(n);
	evidence_fini(n);
	quarantine_fini(&n->quarantine);
	link_reports_close(n);
	epoch_close(n);
	later_epoch_close(n);
	transition_fini(n);
	signer_free(&n->signer);
	secret_key_free(&n->key);
	if (n->genesis)
		genesis_fini(n->genesis);
	free(n->genesis);
	free((void *)n->genesis_file.data);
	seal_close(n);
	arena_fini(&n->arena);
	arena_fini(&n->arena_in);
	data_lock_release(&n->lock);
	free(n);
	*pn = NULL;
}
