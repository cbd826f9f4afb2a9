#include "cli/data/history.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "consensus/certificate.h"
#include "db/blockstore.h"
#include "db/replay.h"
#include "db/stored_state.h"
#include "governance/bridge/mainchain.h"
#include "ledger/epochs.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct history {
	struct store *store;
	struct hash genesis;
	struct electorate voters; /* of the last block's epoch */
	bool sealed;		  /* that block ended it */
	struct block_replay replay;
	struct hash last; /* digest of the block before */
	uint64_t height;
	uint32_t protocol; /* that its transactions are verified for */
	struct verify_pool *pool;
	struct history_summary *sum;
	struct err_text *text;
	enum err error; /* of a visit */
};

static enum err damaged(const struct history *h, const char *what)
{
	return err_set(h->text, ERR_DATA_DAMAGED, "block %" PRIu64 ": %s",
		       h->height, what);
}

/* --- A block --- */

static void verify_tx(void *context, struct bytes raw)
{
	const struct history *h = context;

	verify_pool_add(h->pool, raw, h->height, h->protocol);
}

static enum err check_results(struct history *h, const struct stored_block *b)
{
	if (b->result_count != h->replay.update.result_count)
		return damaged(h, "the replay produced a different number of "
				  "transaction results");
	for (size_t i = 0; i < b->result_count; i++) {
		const struct ledger_result *was = &b->results[i];
		const struct ledger_result *is = &h->replay.update.results[i];

		if (!hash_equal(&was->id, &is->id) || was->code != is->code ||
		    was->account != is->account || was->nonce != is->nonce ||
		    was->proposal != is->proposal ||
		    was->place.batch != is->place.batch ||
		    was->place.index != is->place.index)
			return damaged(h, "the replay produced a different "
					  "transaction result");
	}
	return ERR_OK;
}

/* One at this height, if any, is of this state. */
static enum err check_checkpoint(struct history *h)
{
	struct store_key key = key_checkpoint(h->height);
	struct checkpoint_certificate c;
	struct reader r;
	struct hash root;
	uint8_t *raw = NULL;
	size_t size;
	enum err e = blockstore_get(h->store, &key, &raw, &size);

	if (e != ERR_OK)
		return e == ERR_NOT_FOUND ? ERR_OK : e;
	reader_init(&r, raw, size);
	checkpoint_certificate_read(&r, &c);
	ledger_root(h->replay.ledger, &root);
	if (!reader_done(&r))
		e = damaged(h, "its checkpoint cannot be read");
	else if (!hash_equal(&c.checkpoint.state_root, &root) ||
		 !hash_equal(&c.checkpoint.block, &h->last))
		e = damaged(h,
			    "its checkpoint does not match the replayed state");
	else if (checkpoint_certificate_verify(&c, &h->voters, &h->genesis,
					       epochs_check_signature, NULL))
		e = err_set(h->text, ERR_BAD_CERTIFICATE,
			    "the checkpoint of block %" PRIu64, h->height);
	h->sum->checkpoints++;
	h->sum->final_height = h->height;
	free(raw);
	return e;
}

/* The set that it names is the one that the state has as next, and what is
 * stored proves its end. */
static enum err check_seal(struct history *h, const struct block_header *header)
{
	const struct validator_set *next = governance_validators(
		ledger_governance(h->replay.ledger), header->epoch + 1);
	struct hash digest = {{0}};
	struct loaded_seal *l;
	enum err e;

	if (next)
		validator_set_hash(&digest, &h->genesis, next);
	if (!hash_equal(&digest, &header->set_change))
		return damaged(
			h, "its next validator set does not match the state");
	e = blockstore_load_seal(h->store, &l, header->epoch);
	if (e == ERR_NOT_FOUND)
		return damaged(h, "the proof of the end of its consensus epoch "
				  "is missing");
	if (e == ERR_DATA_DAMAGED)
		return damaged(h, "the proof of the end of its consensus epoch "
				  "cannot be read");
	if (e)
		return e;
	block_digest(&digest, &h->genesis, &l->seal.headers[0]);
	if (!hash_equal(&digest, &h->last))
		e = damaged(h, "the proof of the end of its consensus epoch is "
			       "for a different block");
	else if (epoch_seal_verify(&l->seal, &h->voters, &h->genesis,
				   epochs_check_signature, NULL))
		e = err_set(h->text, ERR_BAD_CERTIFICATE,
			    "the end of consensus epoch %u at block %" PRIu64,
			    header->epoch, h->height);
	free(l);
	h->sum->epochs++;
	h->sum->final_height = h->height;
	return e;
}

static enum err check_block(struct history *h, const struct stored_block *b)
{
	const uint32_t epoch =
		ledger_last_block(h->replay.ledger)->epoch + h->sealed;
	enum err e = ERR_OK;

	if (b->header.height != h->height || b->header.epoch != epoch)
		return damaged(
			h, "it is not a valid successor of the previous block");
	if (h->sealed)
		e = ledger_electorate(h->replay.ledger, &h->voters, epoch);
	h->protocol = governance_protocol(ledger_governance(h->replay.ledger),
					  h->height);
	if (!e)
		e = block_replay_apply(&h->replay, b, h->text);
	if (e)
		return e;
	h->last = ledger_last_block(h->replay.ledger)->digest;
	e = check_results(h, b);
	h->sum->blocks++;
	h->sum->transactions += b->result_count;
	h->sealed = block_seals(&b->header);
	if (!e && h->sealed)
		e = check_seal(h, &b->header);
	return e ? e : check_checkpoint(h);
}

/* A block must not also be in a pack, because that unverified copy would become
 * visible when the block is pruned. */
static enum err load_block(const struct history *h, struct loaded_block *out)
{
	struct block_header copy;
	enum err e = blockstore_load(h->store, out, h->height);

	if (e || out->is_packed ||
	    blockstore_packed_header(h->store, &copy, h->height) ==
		    ERR_NOT_FOUND)
		return e;
	loaded_block_fini(out);
	return ERR_DATA_DAMAGED;
}

static enum err check_blocks(struct history *h, struct progress *progress)
{
	enum err e = ERR_OK;

	for (h->height = h->sum->snapshot + 1; !e; h->height++) {
		struct loaded_block b;

		e = load_block(h, &b);
		if (e == ERR_NOT_FOUND)
			return ERR_OK;
		if (e)
			return damaged(h, "it cannot be read");
		e = check_block(h, &b.block);
		loaded_block_fini(&b);
		progress_step(progress, h->sum->old_blocks + h->sum->blocks);
	}
	return e;
}

/* --- Up to a snapshot --- */

static bool load_record(void *context, struct bytes key, struct bytes record)
{
	struct history *h = context;

	h->error = ledger_load(h->replay.ledger, key, record, h->text);
	return !h->error;
}

/* The state is not believed yet: it lends the sets that the seals name. */
static enum err enter_next_epoch(struct history *h)
{
	const uint32_t epoch = h->voters.epoch;
	struct block_header last;
	struct loaded_seal *l;
	enum err e = blockstore_load_seal(h->store, &l, epoch);

	if (e)
		return err_set(h->text, ERR_DATA_DAMAGED,
			       "the proof of the end of consensus epoch %u is "
			       "missing or cannot be read",
			       epoch);
	last = l->seal.headers[0];
	free(l);
	h->height = last.height;
	block_digest(&h->last, &h->genesis, &last);
	e = last.epoch == epoch ? check_seal(h, &last)
				: damaged(h, "it ends a different consensus "
					     "epoch than expected");
	if (!e && ledger_electorate(h->replay.ledger, &h->voters, epoch + 1))
		e = damaged(h, "its next validator set is invalid");
	return e;
}

static enum err check_snapshot(struct history *h,
			       const struct snapshot_head *head)
{
	enum err e = ERR_OK;

	while (!e && h->voters.epoch < head->header.epoch)
		e = enter_next_epoch(h);
	if (e)
		return e;
	h->height = head->header.height;
	if (checkpoint_certificate_verify(&head->certificate, &h->voters,
					  &h->genesis, epochs_check_signature,
					  NULL))
		return err_set(h->text, ERR_BAD_CERTIFICATE,
			       "the state snapshot of block %" PRIu64,
			       h->height);
	if (ledger_last_block(h->replay.ledger)->height != h->height)
		return damaged(h, "its state snapshot contains the state of a "
				  "different block");
	h->last = head->certificate.checkpoint.block;
	h->sum->state_root = head->certificate.checkpoint.state_root;
	h->sealed = block_seals(&head->header);
	h->sum->snapshot = h->sum->final_height = h->height;
	h->sum->checkpoints++;
	return h->sealed ? check_seal(h, &head->header) : ERR_OK;
}

static bool has_header(struct store *store, const struct hash *genesis,
		       uint64_t height, const struct hash *digest)
{
	struct block_header header;
	struct hash stored;

	if (blockstore_header(store, &header, height))
		return false;
	block_digest(&stored, genesis, &header);
	return hash_equal(&stored, digest);
}

static enum err open_snapshot(struct history *h,
			      const struct history_order *order)
{
	enum err e;

	h->replay.ledger = ledger_open(&h->genesis, order->genesis);
	e = snapshot_file_each(order->snapshot, load_record, h, h->text);
	if (!e)
		e = h->error ? h->error
			     : ledger_load_finish(h->replay.ledger, h->text);
	if (!e)
		e = check_snapshot(h, order->snapshot->head);
	if (!e && (h->height < h->sum->base ||
		   !has_header(h->store, &h->genesis, h->height, &h->last)))
		e = damaged(h, "the state snapshot refers to this block, but "
			       "it is not stored");
	return e;
}

/* Moves *wanted on to its parent. */
static enum err check_old_block(struct history *h, struct hash *wanted)
{
	struct loaded_block b;
	struct hash digest;
	enum err e = load_block(h, &b);

	if (e)
		return damaged(h, e == ERR_NOT_FOUND ? "it is missing"
						     : "it cannot be read");
	block_digest(&digest, &h->genesis, &b.block.header);
	e = hash_equal(&digest, wanted)
		    ? block_replay_check_batches(&h->replay, &b.block, h->text)
		    : damaged(h, "it is not the parent of the next block");
	*wanted = b.block.header.parent;
	loaded_block_fini(&b);
	return e;
}

/* Downwards, from the block that is certified. */
static enum err check_old_blocks(struct history *h, struct progress *progress)
{
	struct hash wanted = h->last;
	enum err e = ERR_OK;

	/* The versions only rise, so this is an upper bound. */
	h->protocol = governance_protocol(ledger_governance(h->replay.ledger),
					  h->sum->snapshot);
	for (h->height = h->sum->snapshot; !e && h->height > h->sum->base;
	     h->height--) {
		e = check_old_block(h, &wanted);
		progress_step(progress, ++h->sum->old_blocks);
	}
	if (!e && h->height > 0 &&
	    !has_header(h->store, &h->genesis, h->height, &wanted))
		e = damaged(h, "it is not the parent of the next block");
	return e;
}

enum err history_find_snapshot(struct snapshot_file **out, struct store *store,
			       const char *data_dir, const struct hash *genesis,
			       struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	uint64_t base, height = UINT64_MAX;
	enum err e = blockstore_base(store, &base);

	*out = NULL;
	while (!e && (height = snapshot_newest(data_dir, height - 1)) > 0 &&
	       height >= base) {
		if (!snapshot_path(path, data_dir, height) &&
		    !snapshot_file_open(out, path, O_RDONLY, genesis, NULL) &&
		    has_header(store, genesis, height,
			       &(*out)->head->certificate.checkpoint.block))
			return ERR_OK;
		snapshot_file_close(out);
	}
	if (e || base == 0)
		return e;
	/* Not as damage, whose hint would have the last copy wiped. */
	return err_set(text, ERR_CHECK_FAILED,
		       "the stored blocks begin after height %" PRIu64
		       ", and no state snapshot proves the state; start the "
		       "node, which creates a snapshot at its next checkpoint; "
		       "if the network is lost, copy db to the validators",
		       base);
}

static bool pass_record(void *context, struct bytes key, struct bytes record)
{
	(void)context;
	(void)key;
	(void)record;
	return true;
}

enum err history_check_chunks(const struct snapshot_file *f,
			      struct err_text *text)
{
	enum err e = snapshot_file_each(f, pass_record, NULL, text);

	if (e != ERR_DATA_DAMAGED)
		return e;
	return err_set(text, ERR_CHECK_FAILED,
		       "the node's file " SNAPSHOT_FOLDER "/%" PRIu64
		       " is corrupt; delete that file while the node is "
		       "stopped, but keep db; "
		       "the node creates a new snapshot at its next checkpoint",
		       f->head->header.height);
}

/* --- What all of it ends in --- */

/* The block says whose signatures count, never the certificate: the state also
 * has retired sets, and a next one that unproven blocks may have voted in. */
static enum err check_final_block(struct history *h, struct bytes raw)
{
	struct electorate voters = h->voters;
	struct block_header header;
	struct certificate c;
	struct hash digest;
	struct reader r;

	if (blockstore_header(h->store, &header, h->height))
		return damaged(h, "it is finalised but missing");
	if (h->height > h->sum->snapshot + h->sum->blocks)
		return damaged(h, "an earlier block is missing");
	if (header.epoch < voters.epoch &&
	    ledger_electorate(h->replay.ledger, &voters, header.epoch))
		return damaged(
			h,
			"the validator set of its consensus epoch is unknown");
	reader_init(&r, raw.data, raw.size);
	certificate_read(&r, &c);
	if (!reader_done(&r) || c.what.kind != VOTE_FINALIZE ||
	    c.what.epoch != header.epoch || c.what.view != header.view ||
	    certificate_verify(&c, &voters, &h->genesis, epochs_check_signature,
			       NULL))
		return err_set(h->text, ERR_BAD_CERTIFICATE,
			       "the finalization of block %" PRIu64, h->height);
	block_digest(&digest, &h->genesis, &header);
	if (!hash_equal(&digest, &c.what.digest))
		return damaged(h, "the finalization at this height is for a "
				  "different block");
	if (h->height > h->sum->final_height)
		h->sum->final_height = h->height;
	return ERR_OK;
}

static bool take_finalization(void *context, struct bytes key,
			      struct bytes value)
{
	struct history *h = context;

	h->height = key_height(key);
	if (h->height > h->sum->base) /* The snapshot covers the others. */
		h->error = check_final_block(h, value);
	return false;
}

static enum err check_finalization(struct history *h)
{
	enum err e =
		store_last(h->store, (struct bytes){(const uint8_t *)"f", 1},
			   take_finalization, h, h->text);

	/* A node may have none yet. */
	if (e == ERR_NOT_FOUND)
		return ERR_OK;
	return e ? e : h->error;
}

static bool refuse_record(void *context, struct bytes key, struct bytes value)
{
	struct history *h = context;

	(void)value;
	h->error = err_set(
		h->text, ERR_DATA_DAMAGED,
		"a record of kind '%c' refers to a height after the last block",
		key.data[0]);
	return false;
}

/* No replay comes by these, and a node would take them for its own. */
static enum err check_nothing_beyond(struct history *h)
{
	const uint64_t next = h->sum->snapshot + h->sum->blocks + 1;
	const struct store_key from[] = {key_block(next),
					 key_checkpoint(next),
					 key_term_proof(next),
					 key_events(next),
					 key_block_pack(next - 1),
					 key_seal(h->voters.epoch + h->sealed)};
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < sizeof(from) / sizeof(from[0]); i++)
		e = store_scan(h->store, (struct bytes){from[i].data, 1},
			       (struct bytes){from[i].data, from[i].size}, 1,
			       refuse_record, h, h->text);
	return e ? e : h->error;
}

struct summing {
	struct treestream tree;
	bool good;
};

static bool sum_record(void *context, struct bytes key, struct bytes record)
{
	struct summing *s = context;

	s->good = treestream_add(&s->tree, key, record, 0);
	return s->good;
}

/* The stored records are the state that the blocks make. */
static enum err check_state(struct history *h)
{
	struct summing *s = mem_alloc(sizeof(*s));
	struct hash stored = {{0}};
	enum err e = stored_state_each(h->store, sum_record, s, h->text);

	/* Otherwise it is the certified one, which the chunks have made. */
	if (h->sum->blocks > 0 || h->sum->snapshot == 0)
		ledger_root(h->replay.ledger, &h->sum->state_root);
	if (s->good)
		treestream_root(&s->tree, &stored);
	free(s);
	if (e || hash_equal(&stored, &h->sum->state_root))
		return e;
	return err_set(h->text, ERR_DATA_DAMAGED,
		       "the stored state does not match the result of "
		       "replaying %" PRIu64 " block%s%s",
		       h->sum->blocks, h->sum->blocks == 1 ? "" : "s",
		       h->sum->snapshot ? " after the state snapshot" : "");
}

static enum err open_history(struct history *h,
			     const struct history_order *order)
{
	struct block_header header;
	enum err e = blockstore_base(h->store, &h->sum->base);

	if (e)
		return err_set(
			h->text, e,
			"the height of the oldest stored block cannot be read");
	h->genesis = h->replay.genesis;
	if (epochs_first(&h->voters, order->genesis))
		return err_set(h->text, ERR_GENESIS,
			       "the validators' weights are invalid");
	if (order->snapshot)
		return open_snapshot(h, order);
	if (h->sum->base > 0)
		return err_set(
			h->text, ERR_DATA_DAMAGED,
			"neither block 1 nor a state snapshot is stored");
	block_genesis(&header, &h->last, &h->genesis, order->genesis->time_ms);
	return block_replay_from_genesis(&h->replay, order->genesis, h->text);
}

static void describe_end(struct history_summary *out,
			 const struct ledger *ledger)
{
	affected_votes_find(&out->affected, ledger);
	out->end.time_ms = ledger_last_block(ledger)->time_ms;
	out->end.digest = ledger_last_block(ledger)->digest;
	out->end.withdrawals =
		governance_withdrawal_count(ledger_governance(ledger));
}

enum err history_check(struct history_summary *out,
		       const struct history_order *order,
		       struct progress *progress, struct err_text *text)
{
	struct history *h = mem_alloc(sizeof(*h));
	enum err e;

	memset(out, 0, sizeof(*out));
	h->store = order->store;
	h->sum = out;
	h->text = text;
	block_replay_init(&h->replay, order->store, order->genesis);
	h->replay.on_tx = verify_tx;
	h->replay.context = h;
	e = blockstore_check_version(h->store, protocol_version_supported(),
				     text);
	if (!e)
		e = open_history(h, order);
	h->pool = verify_pool_new(&h->genesis);
	if (!e && order->depth >= HISTORY_ALL_BLOCKS)
		e = check_old_blocks(h, progress);
	if (!e)
		e = check_blocks(h, progress);
	verify_pool_finish(&h->pool, &out->signatures);
	if (!e)
		e = check_finalization(h);
	if (!e)
		e = check_state(h);
	if (!e) /* A node would refuse to start. */
		e = stored_state_verify(h->store, h->replay.ledger, text);
	if (!e)
		e = check_nothing_beyond(h);
	if (!e && order->depth == HISTORY_FULL)
		e = closed_ballots_check(&out->closed, h->store, text);
	if (!e && order->depth == HISTORY_FULL)
		e = retired_check(&out->retired, h->store, text);
	if (!e)
		describe_end(out, h->replay.ledger);
	if (!e && order->visitor.visit)
		e = order->visitor.visit(order->visitor.context,
					 h->replay.ledger, text);
	block_replay_fini(&h->replay);
	free(h);
	return e;
}

enum err history_require_valid(const struct history_summary *sum,
			       struct err_text *text)
{
	const struct verify_summary *s = &sum->signatures;
	struct err_text first;

	if (s->invalid == 0)
		return ERR_OK;
	tx_verdict_describe(&s->first, s->first_height, &first);
	return err_set(text, ERR_INVALID_FINAL_TX,
		       "%s; %" PRIu64 " invalid in all, other checks passed",
		       first.text, s->invalid);
}

/* --- What was checked --- */

static void put_signatures(json_t *o, const struct history_summary *sum)
{
	const struct verify_summary *s = &sum->signatures;
	struct err_text first;

	tx_verdict_describe(&s->first, s->first_height, &first);
	json_put(o, "signatures", json_u64(s->valid));
	json_put(o, "unverified_blocks",
		 json_u64(sum->snapshot - sum->old_blocks));
	json_put(o, "invalid_transactions", json_u64(s->invalid));
	json_put(o, "first_invalid",
		 s->invalid > 0 ? json_cstring(first.text) : json_null());
}

void history_put(json_t *o, const struct history_summary *sum)
{
	json_put(o, "blocks", json_u64(sum->blocks));
	json_put(o, "transactions", json_u64(sum->transactions));
	json_put(o, "checkpoints", json_u64(sum->checkpoints));
	json_put(o, "epochs", json_u64(sum->epochs));
	json_put(o, "final_height", json_u64(sum->final_height));
	json_put(o, "state_root", json_hash(&sum->state_root));
	json_put(o, "height", json_u64(sum->snapshot + sum->blocks));
	json_put(o, "first_height", json_u64(sum->base + 1));
	json_put(o, "snapshot_height", json_u64(sum->snapshot));
	json_put(o, "linked_blocks", json_u64(sum->old_blocks));
	json_put(o, "closed_votes", json_u64(sum->closed.votes));
	json_put(o, "closed_ballots", json_u64(sum->closed.ballots));
	json_put(o, "lacking_votes", json_u64(sum->closed.lacking));
	put_signatures(o, sum);
	json_put(o, "retired_records", json_u64(sum->retired.verified));
	json_put(o, "lacking_records", json_u64(sum->retired.lacking));
}

static const char *figure(const json_t *o, const char *name)
{
	return show_count(json_get_number(o, name));
}

static void show_signatures(const json_t *o)
{
	const uint64_t pruned = json_get_number(o, "first_height") - 1;
	const uint64_t invalid = json_get_number(o, "invalid_transactions");

	printf("%s verified %s\n",
	       show_some(json_get_number(o, "signatures"),
			 "transaction signature"),
	       show_mark(invalid == 0));
	if (invalid > 0)
		printf("warning: the finalised blocks contain %s; the first is "
		       "in %s\n",
		       show_some(invalid, "invalid transaction"),
		       json_get_text(o, "first_invalid"));
	if (pruned > 0)
		printf("signatures up to height %s were not verified: those "
		       "blocks were pruned or never downloaded\n",
		       show_count(pruned));
	if (json_get_number(o, "unverified_blocks") > pruned)
		printf("signatures in the stored blocks up to height %s were "
		       "not verified; `backup verify` verifies them\n",
		       figure(o, "unverified_blocks"));
}

void history_show(const json_t *o)
{
	const bool by_snapshot = json_get_number(o, "snapshot_height") > 0;
	const uint64_t unsigned_blocks = json_get_number(o, "height") -
					 json_get_number(o, "final_height");
	const char *good = show_mark(true);

	if (by_snapshot)
		printf("the state snapshot at height %s is certified by the "
		       "validators %s\n",
		       figure(o, "snapshot_height"), good);
	if (json_get_number(o, "linked_blocks"))
		printf("linked to the snapshot without a replay: %s from "
		       "height %s %s\n",
		       show_some(json_get_number(o, "linked_blocks"), "block"),
		       figure(o, "first_height"), good);
	printf("replaying %s and %s from the %s reproduces the stored state "
	       "%s\n",
	       show_some(json_get_number(o, "blocks"), "block"),
	       show_some(json_get_number(o, "transactions"), "transaction"),
	       by_snapshot ? "snapshot" : "genesis", good);
	show_signatures(o);
	if (json_get_number(o, "final_height"))
		printf("finalised up to height %s with a quorum of signatures; "
		       "%s "
		       "verified %s\n",
		       figure(o, "final_height"),
		       show_some(json_get_number(o, "checkpoints"),
				 "checkpoint"),
		       good);
	if (unsigned_blocks)
		printf("no stored certificate covers the %s after that "
		       "height\n",
		       show_some(unsigned_blocks, "block"));
	if (json_get_number(o, "epochs"))
		printf("%s ended with a valid certificate %s\n",
		       show_some(json_get_number(o, "epochs"),
				 "consensus epoch"),
		       good);
	if (json_get_number(o, "closed_votes"))
		printf("%s of %s matched the ballots that were counted %s\n",
		       show_some(json_get_number(o, "closed_ballots"),
				 "ballot"),
		       show_some(json_get_number(o, "closed_votes"),
				 "closed vote"),
		       good);
	if (json_get_number(o, "lacking_votes"))
		printf("the ballots of %s are still to be fetched from peers\n",
		       show_some(json_get_number(o, "lacking_votes"),
				 "closed vote"));
	if (json_get_number(o, "retired_records"))
		printf("verified against the state: %s of ended proposals and "
		       "old anchors %s\n",
		       show_some(json_get_number(o, "retired_records"),
				 "record"),
		       good);
	if (json_get_number(o, "lacking_records"))
		printf("still to be fetched from peers: %s of ended proposals "
		       "and old anchors\n",
		       show_some(json_get_number(o, "lacking_records"),
				 "record"));
	printf("state root %s\n", json_get_text(o, "state_root"));
}
