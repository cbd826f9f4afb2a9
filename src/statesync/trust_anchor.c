/* Comparison of a peer's history with a trusted checkpoint ("witness" in the
 * code). The checkpoint must lead to the validator set of its consensus epoch.
 * That rules out a long-range attack, in which former validators forge the
 * history that the peer offers. SPEC snapshots 5. */
#include "statesync/steps.h"

#include <inttypes.h>
#include <stdlib.h>

/* About ten seconds of requests. */
#define WALK_MAX UINT64_C(200000)

struct comparison {
	struct join_peers *sources;
	struct join_source *peer;
	const struct join_witness *witness;
	const char *says; /* the source's name in messages */
	struct err_text *text;
	bool unsure; /* the hash may be of a checkpoint that it cannot show */
};

static enum err differs(const struct comparison *c, const char *what)
{
	return err_set(c->text, ERR_CHECK_FAILED,
		       "has %s at height %" PRIu64 " than %s", what,
		       c->witness->height, c->says);
}

static enum err cannot(const struct comparison *c, const char *why)
{
	return err_set(c->text, ERR_NOT_FOUND,
		       "cannot be verified against %s at height %" PRIu64
		       ": %s",
		       c->says, c->witness->height, why);
}

/* The caller owns the response, so that it outlives further requests. */
static bool fetch(const struct comparison *c, struct bytes *out,
		  enum snapshot_topic topic, uint64_t height)
{
	if (!join_source_call(c->sources, c->peer, out, topic, height))
		return false;
	out->data = mem_copy(out->data, out->size);
	return true;
}

/* The trusted checkpoint's epoch may be later than that of the peer's offer. */
static enum err prove_epoch(const struct comparison *c, uint32_t epoch)
{
	if (epoch > c->peer->vouched_epoch)
		c->peer->vouched_epoch = epoch;
	return offers_prove(c->sources, c->peer, epoch)
		       ? ERR_OK
		       : cannot(c, "it did not prove that consensus epoch");
}

/* A walk along parent hashes, starting at a trusted block. */
struct walk {
	uint64_t height;
	struct hash digest;	 /* of the block of that height */
	uint32_t epoch;		 /* of the first */
	struct block_header end; /* of the previous epoch, per the peer */
	bool done;
};

static enum err begin_walk(const struct comparison *c, struct walk *w,
			   uint32_t epoch)
{
	enum err e = prove_epoch(c, epoch);

	w->epoch = epoch;
	w->done = epoch == 0; /* The genesis names them. */
	if (e || w->done)
		return e;
	epoch_chain_end(&c->peer->lineage, &w->end, epoch - 1);
	if (w->end.height >= w->height)
		return differs(c, "a different validator set");
	return w->height - w->end.height <= WALK_MAX
		       ? ERR_OK
		       : cannot(c,
				"the consensus epoch began too many blocks "
				"earlier; use a recent checkpoint for --trust");
}

/* SPEC snapshots 5.3. */
static enum err step_down(const struct comparison *c, struct walk *w,
			  const struct block_header *h)
{
	struct hash digest;
	enum err e = ERR_OK;

	block_digest(&digest, &c->sources->order->genesis_hash, h);
	if (!hash_equal(&digest, &w->digest) || h->height != w->height)
		return c->unsure
			       ? cannot(c,
					"it does not have the certificate yet")
			       : differs(c, "a different history");
	if (w->height == c->witness->height) {
		e = begin_walk(c, w, h->epoch);
	} else if (w->height == w->end.height) {
		w->done = true;
		if (!hash_equal(&h->set_change, &w->end.set_change))
			e = differs(c, "a different validator set");
	}
	w->digest = h->parent;
	w->height--;
	return e;
}

static enum err by_headers(const struct comparison *c, struct hash block)
{
	struct walk w = {.height = c->witness->height, .digest = block};
	struct block_header header;
	struct bytes answer;
	struct reader r;
	enum err e = ERR_OK;

	while (!e && !w.done) {
		if (!fetch(c, &answer, SNAPSHOT_HEADERS, w.height))
			return cannot(c, "it does not have the blocks; use a "
					 "recent checkpoint for --trust");
		reader_init(&r, answer.data, answer.size);
		while (!e && !w.done && reader_left(&r) > 0) {
			block_header_read(&r, &header);
			e = step_down(c, &w, &header);
		}
		free((void *)answer.data);
	}
	return e;
}

static bool has_digest(const struct comparison *c, const struct checkpoint *k)
{
	struct hash digest;

	checkpoint_digest(&digest, &c->sources->order->genesis_hash, k);
	return hash_equal(&digest, &c->witness->hash);
}

static enum err check_record(const struct comparison *c,
			     const struct checkpoint *k)
{
	const struct join_witness *w = c->witness;

	/* SPEC snapshots 5.4. */
	if (!w->anchor && hash_equal(&k->state_root, &w->hash))
		return cannot(c, "the hash is a state root; use the "
				 "checkpoint's digest for --trust");
	if (k->height == w->height &&
	    (has_digest(c, k) ||
	     (!w->anchor && hash_equal(&k->block, &w->hash))))
		return ERR_OK;
	return differs(c, "a different checkpoint");
}

/* SPEC snapshots 5.2. */
static enum err by_checkpoint(const struct comparison *c,
			      const struct shown_checkpoint *shown)
{
	const struct checkpoint *k = &shown->certificate.checkpoint;
	const struct epoch_chain *lineage = &c->peer->lineage;
	enum err e = check_record(c, k);

	if (!e)
		e = prove_epoch(c, k->epoch);
	if (e)
		return e;
	if (!epoch_chain_certifies(lineage, &shown->certificate))
		return differs(c, "a different validator set");
	/* A block hash does not commit to the state, and earlier releases kept
	 * no proofs. */
	if (!has_digest(c, k) || (k->epoch > 0 && shown->proof.size == 0))
		return by_headers(c, k->block);
	return epoch_chain_is_in_state(lineage, shown)
		       ? ERR_OK
		       : differs(c, "a different validator set");
}

enum err witness_compare(struct join_peers *s, struct join_source *p,
			 const struct join_witness *w, struct err_text *text)
{
	struct comparison c = {
		s,
		p,
		w,
		w->anchor ? "the main chain's anchor" : "the trusted checkpoint",
		text,
		false};
	struct shown_checkpoint shown;
	struct bytes answer;
	enum err e = p->offer.height == w->height ? check_record(&c, &p->offer)
						  : ERR_OK;

	if (e)
		return e;
	if (fetch(&c, &answer, SNAPSHOT_CHECKPOINT, w->height)) {
		c.unsure = !shown_checkpoint_read(&shown, answer);
		e = c.unsure ? ERR_OK : by_checkpoint(&c, &shown);
		free((void *)answer.data);
		if (!c.unsure)
			return e;
	}
	return w->anchor ? cannot(&c, "it has no checkpoint at that height")
			 : by_headers(&c, w->hash);
}
