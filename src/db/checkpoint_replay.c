#include "db/checkpoint_replay.h"

#include "db/checkpoint_note.h"
#include "db/replay.h"

#include <inttypes.h>
#include <stdlib.h>

static bool is_voter(const struct checkpoint_replay *job,
		     const struct block_replay *r, uint32_t epoch)
{
	struct electorate voters;

	return !ledger_electorate(r->ledger, &voters, epoch) &&
	       electorate_find(&voters, &job->validator) >= 0;
}

/* Returns false if the store contradicts the checkpoint. */
static bool take_checkpoint(struct checkpoint_replay *job,
			    const struct block_replay *r,
			    const struct checkpoint *own)
{
	const struct store_key key = key_checkpoint(own->height);
	struct checkpoint_note note;
	struct hash digest;
	uint8_t *raw;
	size_t size;

	checkpoint_digest(&digest, &r->genesis, own);
	if (!blockstore_get(job->view, &key, &raw, &size)) {
		struct checkpoint certified;
		struct hash signed_digest;
		struct reader reader;

		reader_init(&reader, raw, size);
		checkpoint_read(&reader, &certified);
		free(raw);
		checkpoint_digest(&signed_digest, &r->genesis, &certified);
		return hash_equal(&digest, &signed_digest);
	}
	(void)checkpoint_note_get(job->view, &note, &r->genesis, own->height);
	if (job->count < CHECKPOINT_REPLAY_MAX &&
	    is_voter(job, r, own->epoch) &&
	    !checkpoint_note_is_signed(&note, &job->validator))
		job->found[job->count++] = *own;
	return hash_is_zero(&note.digest) || hash_equal(&digest, &note.digest);
}

static enum err advance(struct checkpoint_replay *job, struct block_replay *r,
			uint64_t height, struct err_text *text)
{
	struct loaded_block b;
	struct checkpoint own;
	bool good = !blockstore_load(job->view, &b, height);

	if (good) {
		good = !block_replay_apply(r, &b.block, NULL);
		loaded_block_fini(&b);
	}
	if (!good ||
	    (height == job->height &&
	     !hash_equal(&ledger_last_block(r->ledger)->digest, &job->digest)))
		return err_set(text, ERR_DATA_DAMAGED,
			       "stored block %" PRIu64 " is missing or corrupt",
			       height);
	if (ledger_checkpoint(r->ledger, &own) &&
	    !take_checkpoint(job, r, &own))
		return err_set(text, ERR_ROOT_DIVERGED,
			       "the replayed state at height %" PRIu64
			       " differs from the stored checkpoint",
			       height);
	return ERR_OK;
}

enum err checkpoint_replay_run(struct checkpoint_replay *job,
			       const atomic_bool *stop, struct err_text *text)
{
	struct block_replay r;
	enum err e;

	job->count = 0;
	block_replay_init(&r, job->view, job->genesis);
	e = block_replay_from_genesis(&r, job->genesis, text);
	for (uint64_t height = 1; !e && height <= job->height; height++)
		e = atomic_load(stop) ? ERR_SHUTTING_DOWN
				      : advance(job, &r, height, text);
	block_replay_fini(&r);
	return e;
}
