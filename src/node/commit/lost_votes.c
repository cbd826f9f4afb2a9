#include "node/commit/lost_votes.h"

#include "base/background_job.h"
#include "base/log.h"
#include "db/checkpoint_note.h"
#include "db/checkpoint_replay.h"
#include "node/commit/checkpoints.h"
#include "node/state.h"

#include <inttypes.h>
#include <stdlib.h>

static enum err run_replay(void *context, const atomic_bool *stop,
			   struct err_text *text)
{
	const struct lost_votes *l = context;

	return checkpoint_replay_run(l->replay, stop, text);
}

static void free_replay(struct lost_votes *l)
{
	if (l->replay)
		store_close(&l->replay->view);
	free(l->replay);
	l->replay = NULL;
}

static void on_stored(struct node *n, struct pending_write *w)
{
	struct lost_votes *l = w->subject;

	if (w->dropped)
		return;
	/* Allow another replay: there may be more checkpoints, or an empty note
	 * that was queued meanwhile may have overwritten a vote. */
	l->tried = l->replay->count == 0;
	free_replay(l);
	l->stored(n);
}

/* Returns false if a signature is not ready yet. *job is created on demand. */
static bool note_votes(struct lost_votes *l, struct write_job **job)
{
	struct node *n = l->node;

	for (; l->signed_count < l->replay->count; l->signed_count++) {
		const struct checkpoint *own =
			&l->replay->found[l->signed_count];
		const struct store_key key = key_checkpoint(own->height);
		struct signature signature;

		if (blockstore_has(n->store, &key))
			continue;
		if (!checkpoints_sign(n, &signature, own))
			return false;
		if (!*job)
			*job = write_job_new();
		checkpoint_note_put(&(*job)->changes, &n->genesis_hash, own,
				    &signature);
	}
	return true;
}

void lost_votes_on_signature(struct lost_votes *l)
{
	struct write_job *job = NULL;
	struct node *n = l->node;

	if (!l->is_signing || !note_votes(l, &job)) {
		if (job)
			drive_write(n, &job, NULL, NULL, NULL);
		return;
	}
	l->is_signing = false;
	if (!job)
		job = write_job_new();
	log_info(LEDGER, "uncertified checkpoints recomputed: %zu",
		 l->replay->count);
	drive_write(n, &job, on_stored, l, NULL);
}

static void on_replayed(void *context, enum err e, const char *text)
{
	struct lost_votes *l = context;

	if (e)
		log_warn(LEDGER, "cannot recompute uncertified checkpoints: %s",
			 text);
	l->is_signing = !e && !l->node->stopping;
	l->signed_count = 0;
	if (l->is_signing)
		lost_votes_on_signature(l);
	else
		free_replay(l);
}

static bool lacks_vote(struct node *n, uint64_t height)
{
	struct checkpoint_note note;
	struct block_header header;

	return checkpoint_note_get(n->store, &note, &n->genesis_hash, height) &&
	       !checkpoint_note_is_signed(&note, secret_key_public(n->key)) &&
	       !checkpoint_note_is_attested(&note, n->key) &&
	       !blockstore_header(n->store, &header, height) &&
	       epoch_me(n, header.epoch) != CONSENSUS_OBSERVER;
}

void lost_votes_recover(struct lost_votes *l, struct node *n, uint64_t height,
			void (*stored)(struct node *n))
{
	if (l->tried || !lacks_vote(n, height))
		return;
	l->tried = true;
	if (commit_base(n) > 0) {
		log_warn(LEDGER,
			 "no peer sent the certificate of checkpoint %" PRIu64
			 ", and this node cannot vote on it, because it does "
			 "not have all blocks since the genesis",
			 height);
		return;
	}
	log_info(
		LEDGER,
		"no peer sent the certificate of checkpoint %" PRIu64
		"; replaying the stored blocks in the background to vote on it",
		height);
	l->node = n;
	l->stored = stored;
	l->replay = mem_alloc(sizeof(*l->replay));
	l->replay->view = store_view(n->store);
	l->replay->genesis = n->genesis;
	l->replay->validator = *secret_key_public(n->key);
	l->replay->height = commit_durable_height(n);
	l->replay->digest = n->commit.durable_digest;
	background_job_start(&l->job, n->loop, run_replay, on_replayed, l);
}

void lost_votes_fini(struct lost_votes *l)
{
	background_job_cancel(&l->job);
	free_replay(l);
}
