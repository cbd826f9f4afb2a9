/* A whole node inside the test, in a folder of its own, with the keys of all
 * validators: what another one would send is made here, and handed to the node
 * as if it had just come in. Nothing has to be waited for but the node's own
 * threads. */
#ifndef BCAI_TESTS_NODE_FIXTURE_H
#define BCAI_TESTS_NODE_FIXTURE_H

#include "node/state.h"
#include "tests/unit/support/net_fixture.h"

struct scene {
	struct bench b; /* its first keys are the validators'; its loop */
	size_t me;	/* whose key the node has; the last one: an observer */
	char folder[32];
	struct config_set *config;
	struct node *node;
	struct hash genesis;
	uint64_t time_ms;   /* of height 0 */
	struct arena arena; /* all that is made here */
	uint64_t made;	    /* transactions */
	size_t text_bytes;  /* in each; 4 */
	size_t txs;	    /* in each batch; 1 */
	bool newer;	    /* they have a field that this program lacks */
	bool forged;	    /* the last of a batch is not signed */
};

/* One validator a weight, `me` < count, or `count`: an observer. */
struct scene *scene_new(const uint64_t *weights, size_t count, size_t me);
void scene_free(struct scene *s);
/* Stop the node in order and start it again on its data. */
void scene_restart(struct scene *s);

/* Start a transport with that key and link it with the node. */
void scene_connect(struct scene *s, size_t index);

/* What came from validator `from`, or from anybody whose key is there. */
void scene_say(struct scene *s, size_t from, uint8_t kind, struct bytes body);
/* The others hold nothing of the node's key: it signs from now on. */
void scene_recall(struct scene *s);
/* What it was blamed for last; "" for nothing. In one buffer. */
const char *scene_blame(struct scene *s, size_t of);
/* Turn the loop until it is so; fails the test when that takes too long. */
void scene_wait(struct scene *s, bool (*done)(struct scene *s, void *context),
		void *context);

/* A proposal by an account that may submit it; each has the next nonce. */
struct bytes scene_tx(struct scene *s, struct hash *id);

/* A batch of such transactions by validator 0. */
struct bytes scene_batch(struct scene *s, uint64_t sequence,
			 struct batch_ref *ref);

#define MADE_BATCHES 3u

/* A block with its batches. */
struct made_block {
	struct block_header header;
	struct hash digest;
	struct batch_ref refs[MADE_BATCHES];
	struct bytes batches[MADE_BATCHES];
	struct bytes raw, payload;
};

/* After `parent`; NULL: after the genesis. */
void scene_block(struct scene *s, struct made_block *out,
		 const struct made_block *parent);
struct signature scene_sign(struct scene *s, size_t signer,
			    const struct statement *what);
/* The vote of `voter`, signed by itself or by somebody else. */
void scene_vote(struct scene *s, size_t from, uint32_t voter, size_t signer,
		const struct statement *what);
/* A proposal, signed by its leader or by somebody else; `proof` may be NULL. */
void scene_propose(struct scene *s, size_t from, const struct made_block *b,
		   size_t signer, const struct bytes *proof);
/* Signed by the validators whose bits are set. */
struct bytes scene_certificate(struct scene *s, enum vote_kind kind,
			       uint64_t view, const struct hash *digest,
			       uint32_t voters);

/* Tell the node of finalised blocks as an answer to its question; so many
 * batches go along with each. */
void scene_tell_blocks(struct scene *s, size_t from,
		       const struct made_block *blocks, size_t count,
		       size_t batches, struct bytes certificate);

/* For scene_wait: is this transaction (a hash) in a final block? */
bool scene_tx_is_final(struct scene *s, void *id);
/* The same: does the node hold all that this made_block lists? */
bool scene_batches_are_held(struct scene *s, void *block);
/* As if the network had decided on that version. */
void scene_set_protocol(const struct scene *s, uint32_t version);
/* The first validator's, from the next epoch on, as if a vote had had its way.
 */
void scene_set_weight(const struct scene *s, uint64_t weight);

#endif
