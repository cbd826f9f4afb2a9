/* What this node says in the ledger by itself: transactions of its own
 * account, signed with the node's key.
 *
 * Whoever has something to say says it again until the state shows it: each is
 * idempotent, so nothing is kept on disk. One about a thing is under way at a
 * time; a refusal is waited out, longer each time. */
#ifndef BCAI_NODE_OWN_TXS_H
#define BCAI_NODE_OWN_TXS_H

#include "ledger/tx.h"
#include "node/mempool/txpool.h"

struct own_txs;

struct own_txs_config {
	const struct public_key *account; /* Borrowed, as the rest. */
	const struct hash *genesis;
	struct txpool *txpool;
	void *context;
	/* Returns false if the signature is not ready yet. */
	bool (*sign)(void *context, struct signature *out,
		     const struct hash *id);
	/* The account's nonces as of the last block. */
	struct nonce_window (*nonces)(void *context);
	/* Of the clock's time and the last block's the later. */
	uint64_t (*now_ms)(void *context);
	/* Something was decided: look again. */
	void (*decided)(void *context);
};

struct own_txs *own_txs_new(const struct own_txs_config *config);
/* After the pool, which answers what waits. Free and null. */
void own_txs_free(struct own_txs **o);

/* Have it said; true when it stands in the ledger, or need not any more. Of the
 * kinds from link to chain_report, which are about one thing each, a
 * declaration, and evidence: one piece against each validator of an epoch. A
 * trustee has one message for each proposal, round, step and part. The node can
 * also repeat its name, to cause a network's first checkpoint. */
bool own_txs_say(struct own_txs *o, const struct payload *payload);
/* What it says about the same thing is another now. */
void own_txs_take_back(struct own_txs *o, const struct payload *payload);
/* Why the last one of them is not in the ledger yet: ERR_OK when none was
 * refused. */
enum err own_txs_problem(const struct own_txs *o,
			 const struct payload *payload);

/* Describe a transaction that is still needed and keeps being refused, with the
 * cause and its remedy. Returns false if there is no such transaction. */
bool own_txs_explain(const struct own_txs *o, char out[ERR_TEXT_BYTES]);
/* Log such a transaction. */
void own_txs_on_second(struct own_txs *o);

/* The number of submitted transactions of that kind without an outcome. */
size_t own_txs_pending(const struct own_txs *o, enum payload_kind kind);

/* Whether a block up to `height` has a transaction that this process signed.
 * Later blocks are then younger than the process. */
bool own_txs_precede(const struct own_txs *o, uint64_t height);

/* Submit the transaction that waits for its signature, if that is ready. */
void own_txs_on_signature(struct own_txs *o);

/* Their tickets, apart from all others. */
bool own_txs_is_ticket(uint64_t ticket);
void own_txs_answer(struct own_txs *o, const struct txpool_outcome *outcome,
		    uint64_t ticket);

/* The lowest nonce that is neither used nor in `taken`; false when the window
 * has no room. Pure. */
bool own_txs_choose_nonce(uint64_t *out, const struct nonce_window *window,
			  const uint64_t *taken, size_t count);
/* How long to wait after that many refusals in a row: a second, twice that, up
 * to a minute. Pure. */
uint32_t own_txs_wait_ms(unsigned refusals);

#endif
