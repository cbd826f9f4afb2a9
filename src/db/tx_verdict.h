/* Verification of the transactions of finalised blocks, shared by the node and
 * the offline commands. It needs no state and is usable from any thread. SPEC
 * ledger 2.1. */
#ifndef BCAI_DB_TX_VERDICT_H
#define BCAI_DB_TX_VERDICT_H

#include "base/arena.h"
#include "ledger/tx.h"

enum tx_fault {
	TX_FAULT_NONE,
	TX_FAULT_ENCODING,
	TX_FAULT_SIGNATURE,
};

/* The result for one transaction. A zeroed verdict is valid in any version. */
struct tx_verdict {
	enum tx_fault fault;
	uint32_t since; /* the protocol version that the transaction needs */
	struct hash id; /* zeros if the envelope is malformed */
	struct public_key signer; /* zeros if the body names no account */
};

/* Decode a transaction and verify all of its signatures. Resets `arena`, which
 * must have the limit CODEC_TX_ARENA_BYTES. */
void tx_verify(struct tx_verdict *out, struct arena *arena,
	       const struct hash *genesis, struct bytes raw);

/* Summarise transactions, in their order, for a block whose protocol version is
 * not known yet. `worst` keeps the first fault, or else the transaction that
 * needs the highest version. */
void tx_verdict_merge(struct tx_verdict *worst, const struct tx_verdict *next);

/* True if a block of this protocol version may contain the transaction. */
bool tx_verdict_is_valid(const struct tx_verdict *v, uint32_t protocol);

/* Describe an invalid transaction of the block at `height`. Returns
 * ERR_INVALID_FINAL_TX. */
enum err tx_verdict_describe(const struct tx_verdict *v, uint64_t height,
			     struct err_text *text);

#endif
