/* A model of an EVM chain: blocks, finality, reorganisations and a transaction
 * pool. Its only contracts are those of gateway.h, and gas is not metered. */
#ifndef BCAI_NODESIM_EVM_H
#define BCAI_NODESIM_EVM_H

#include "tests/nodesim/gateway.h"

#define EVM_BLOCKS_MAX	     20000u
#define EVM_TRANSACTIONS_MAX 4000u
#define EVM_GWEI	     UINT64_C(1000000000)
/* Like geth, the pool refuses a transaction that could cost too much. */
#define EVM_OFFER_MAX (100 * EVM_GWEI)

struct evm_transaction {
	struct gateway_message message;
	struct hash hash;
	uint64_t nonce, fee_cap;
	bool is_relayed; /* signed by a node */
	bool is_pending;
	uint64_t block; /* 0: not mined */
	bool has_succeeded;
	json_t *logs;
};

struct evm_block {
	struct hash hash;
	uint64_t time;
	const struct gateway *state;
	json_t *logs; /* NULL in an empty block */
};

struct evm {
	struct gateway genesis;
	struct evm_block blocks[EVM_BLOCKS_MAX];
	uint64_t head, finalised;
	struct evm_transaction transactions[EVM_TRANSACTIONS_MAX];
	unsigned transaction_count;
	/* Faults: no blocks, no transactions from the pool, and no finality. */
	bool is_halted, is_congested, is_finality_stalled;
	bool is_pool_full;
	bool lacks_finalised_state; /* at every endpoint */
	uint64_t base_fee;	    /* in wei */
};
extern struct evm evm;

#define EACH_EVM_TRANSACTION(t)                                                \
	for (struct evm_transaction * (t) = evm.transactions;                  \
	     (t) < evm.transactions + evm.transaction_count; (t)++)

void evm_start(void);
const struct gateway *evm_latest(void);
const struct gateway *evm_finalised(void);
uint64_t evm_nonce(const struct evm_address *account, uint64_t block);
/* NULL unless somebody has signed the transaction. */
struct evm_transaction *evm_find(const struct hash *hash);
/* Add a transaction to the pool. Returns the error message, or NULL. */
const char *evm_broadcast(struct evm_transaction *t);
/* Mine a call of the gateway immediately, whatever the faults. Returns false if
 * it reverts. */
bool evm_transact(const struct evm_address *from, struct bytes data);
/* Replace the blocks after `kept` by empty blocks. The nodes' transactions
 * return to the pool, and the others are lost. */
void evm_reorganise(uint64_t kept);

#endif
