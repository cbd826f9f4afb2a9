/* Fixture that runs a complete node inside the test, in its own directory. The
 * test has the keys of all validators, builds their messages and passes them to
 * the node as if they had just arrived. It has to wait only for the node's own
 * threads. */
#ifndef BCAI_TESTS_NODE_FIXTURE_H
#define BCAI_TESTS_NODE_FIXTURE_H

#include "node/state.h"
#include "tests/unit/support/net_fixture.h"

struct scene {
	/* Has the event loop. Its first keys are the validators'. */
	struct bench b;
	size_t me; /* index of the node's key; the last index is an observer */
	char folder[32];
	struct config_set *config;
	struct node *node;
	struct hash genesis;
	uint64_t time_ms;   /* of height 0 */
	struct arena arena; /* owns everything built here */
	uint64_t made;	    /* transactions */
	size_t text_bytes;  /* per transaction (default: 4) */
	size_t txs;	    /* per batch (default: 1) */
	bool newer;  /* transactions have a field unknown to this release */
	bool forged; /* the last transaction of a batch is forged */
};

/* Create one validator per weight. The node is validator `me`, or an observer
 * if `me` equals `count`. */
struct scene *scene_new(const uint64_t *weights, size_t count, size_t me);
void scene_free(struct scene *s);
/* Shut the node down cleanly and restart it on its data. */
void scene_restart(struct scene *s);

/* Start a transport with that key and connect it to the node. */
void scene_connect(struct scene *s, size_t index);

/* Deliver a message from validator `from`, or from any other key of the
 * bench. */
void scene_say(struct scene *s, size_t from, uint8_t kind, struct bytes body);
/* Complete signing-history recovery with empty responses, so that the node can
 * sign. */
void scene_recall(struct scene *s);
/* The last fault for which the node blamed that peer, or "". Returns a static
 * buffer. */
const char *scene_blame(struct scene *s, size_t of);
/* Run the event loop until `done` returns true. Fails the test on timeout. */
void scene_wait(struct scene *s, bool (*done)(struct scene *s, void *context),
		void *context);

/* A valid proposal transaction. Each call uses the next nonce. */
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

/* Build a child of `parent`, or of the genesis if `parent` is NULL. */
void scene_block(struct scene *s, struct made_block *out,
		 const struct made_block *parent);
struct signature scene_sign(struct scene *s, size_t signer,
			    const struct statement *what);
/* Deliver a vote of `voter`, signed with its own key or with another. */
void scene_vote(struct scene *s, size_t from, uint32_t voter, size_t signer,
		const struct statement *what);
/* Deliver a proposal, signed by its leader or by another key. `proof` may be
 * NULL. */
void scene_propose(struct scene *s, size_t from, const struct made_block *b,
		   size_t signer, const struct bytes *proof);
/* A certificate signed by the validators whose bits are set. */
struct bytes scene_certificate(struct scene *s, enum vote_kind kind,
			       uint64_t view, const struct hash *digest,
			       uint32_t voters);

/* Deliver finalised blocks as a block sync response, with the given number of
 * batches for each block. */
void scene_tell_blocks(struct scene *s, size_t from,
		       const struct made_block *blocks, size_t count,
		       size_t batches, struct bytes certificate);

/* For scene_wait: whether the transaction with this hash is in a finalised
 * block. */
bool scene_tx_is_final(struct scene *s, void *id);
/* For scene_wait: whether the node has all batches that this made_block
 * lists. */
bool scene_batches_are_held(struct scene *s, void *block);
/* Set the protocol version, as if the network had decided on it. */
void scene_set_protocol(const struct scene *s, uint32_t version);
/* Set the first validator's weight from the next epoch on, as if a proposal had
 * passed. */
void scene_set_weight(const struct scene *s, uint64_t weight);

#endif
