/* Creation of a store from a state snapshot. It writes the state, the proof of
 * the end of each consensus epoch, and the checkpoints that the next joining
 * node needs for its comparison with an anchor. */
#include "statesync/steps.h"

#include "db/blockstore.h"
#include "db/stored_state.h"
#include "governance/records/records.h"
#include "statesync/own_batches.h"
#include "storage/datadir.h"

#define PIECE_BYTES ((size_t)4 << 20)
/* The gateway's newest is among the last few of the state. */
#define ANCHORS_KEPT 16u

struct installing {
	struct join_peers *sources;
	const struct epoch_chain *lineage;
	const struct snapshot_head *head;
	struct store *store;
	struct store_batch batch;
	uint64_t anchors[ANCHORS_KEPT]; /* heights; a ring */
	size_t anchor_count;
	enum err error;
	struct err_text *text;
};

static void put(struct installing *in, struct store_key key, struct bytes value)
{
	blockstore_put(&in->batch, &key, value.data, value.size);
}

static enum err write_piece(struct installing *in)
{
	const struct store_batch *list = &in->batch;
	enum err e = store_write(in->store, &list, 1, true, in->text);

	store_batch_clear(&in->batch);
	return e;
}

/* False if the record's validator set differs from the proven set of its
 * epoch. */
static bool look_at(struct installing *in, struct bytes key,
		    struct bytes record)
{
	struct reader r;
	uint32_t epoch;

	reader_init(&r, key.data + 1, key.size - 1);
	if (key.data[0] == RECORD_ANCHOR)
		in->anchors[in->anchor_count++ % ANCHORS_KEPT] = read_u64(&r);
	epoch = key.data[0] == RECORD_TERM ? read_u32(&r) : 0;
	return epoch == 0 || epoch > in->head->header.epoch ||
	       epoch_chain_has_term(in->lineage, epoch, record);
}

static bool put_record(void *context, struct bytes key, struct bytes record)
{
	struct installing *in = context;

	if (!look_at(in, key, record)) {
		in->error = ERR_NO_SOURCE;
		return false;
	}
	put(in, key_state(key), record);
	if (in->batch.size >= PIECE_BYTES) {
		in->error = write_piece(in);
		join_peers_turn(in->sources); /* Keep the connections alive. */
	}
	return in->error == ERR_OK;
}

static bool put_checkpoint_of(struct installing *in, struct join_source *p,
			      uint64_t height)
{
	struct shown_checkpoint shown;
	struct bytes answer;

	if ((p->peer->fault.text[0] && &p->lineage != in->lineage) ||
	    !join_source_call(in->sources, p, &answer, SNAPSHOT_CHECKPOINT,
			      height) ||
	    !shown_checkpoint_read(&shown, answer) ||
	    shown.certificate.checkpoint.height != height ||
	    !epoch_chain_certifies(in->lineage, &shown.certificate))
		return false;
	put(in, key_checkpoint(height), shown.raw);
	if (!epoch_chain_is_in_state(in->lineage, &shown))
		return false;
	if (shown.certificate.checkpoint.epoch > 0)
		put(in, key_term_proof(height), shown.proof);
	return true;
}

/* Fetch the checkpoint from the first peer that has it. It is optional. */
static void put_checkpoint(struct installing *in, uint64_t height)
{
	if (height == 0 || height > in->head->header.height)
		return;
	for (size_t i = 0; i < in->sources->count; i++) {
		if (put_checkpoint_of(in, &in->sources->list[i], height))
			return;
	}
}

static void put_proofs(struct installing *in)
{
	const struct join_order *order = in->sources->order;
	const struct block_header *header = &in->head->header;
	const struct hash nothing = {{0}};

	for (uint32_t i = 0; i < header->epoch + block_seals(header); i++)
		put(in, key_seal(i), epoch_chain_seal(in->lineage, i));
	for (size_t i = 0; i < ANCHORS_KEPT; i++)
		put_checkpoint(in, in->anchors[i]);
	for (size_t i = 0; i < order->witness_count; i++)
		put_checkpoint(in, order->witnesses[i].height);
	if (header->epoch > 0)
		put_checkpoint(in, header->height);
	put(in, key_checkpoint(header->height), in->head->certificate_raw);
	/* The gaps between these are not to be filled. */
	put(in, key_missing_checkpoint(0),
	    (struct bytes){nothing.b, HASH_BYTES});
}

static enum err fill_store(struct installing *in, const struct snapshot_file *f)
{
	const struct hash *genesis = &in->sources->order->genesis_hash;
	enum err e = store_claim(in->store, genesis, in->text);

	blockstore_put_base(&in->batch, genesis, &f->head->header);
	if (!e)
		e = snapshot_file_each(f, put_record, in, in->text);
	if (e || in->error)
		return e ? e : in->error;
	put_proofs(in);
	store_batch_put(&in->batch, STORED_STATE_READY, 1, "1", 1);
	return write_piece(in);
}

enum err install(struct join_peers *s, const struct snapshot_file *file,
		 struct join_source *by, struct err_text *text)
{
	const char *dir = s->order->data_dir;
	struct installing in = {.sources = s,
				.lineage = &by->lineage,
				.head = file->head,
				.text = text};
	const struct batch_owner owner = {dir, &s->order->genesis_hash,
					  s->order->node};
	char path[FILE_PATH_BYTES];
	enum err e = own_batches_save(&owner, text);

	store_batch_init(&in.batch);
	if (!e)
		e = stage_begin_store(dir, text);
	if (!e)
		e = file_path(path, dir, "db");
	if (!e)
		e = store_open(&in.store, path, text);
	if (!e)
		e = fill_store(&in, file);
	if (e == ERR_NO_SOURCE)
		join_source_drop(
			s, by,
			"sent past validator sets that do not match the state");
	store_close(&in.store);
	store_batch_fini(&in.batch);
	if (!e)
		e = file_path(path, dir, JOIN_SNAPSHOT);
	if (!e)
		e = snapshot_file_publish(file, path, dir, text);
	return e ? e : stage_end_store(dir, text);
}
