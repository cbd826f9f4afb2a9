/* The hashes of the latest transactions that commands without a journal have
 * sent for a payer, in a file in the key directory.
 *
 * Most endpoints find a pending transaction only by its hash. The file is a
 * hint, because the endpoint confirms each transaction. File errors are
 * therefore ignored. */
#ifndef BCAI_CLI_EVM_SENT_HASHES_H
#define BCAI_CLI_EVM_SENT_HASHES_H

#include "cli/evm/chain_client.h"

#define SENT_HASHES_MAX 64U

struct sent_hashes {
	struct hash tx[SENT_HASHES_MAX]; /* newest first */
	size_t count;
};

void sent_hashes_read(struct sent_hashes *out, const struct chain_client *c,
		      const struct evm_key *payer);
/* Make `tx` the newest entry. A full list loses its oldest entry. */
void sent_hashes_add(const struct chain_client *c, const struct evm_key *payer,
		     const struct hash *tx);
void sent_hashes_clear(const struct chain_client *c,
		       const struct evm_key *payer);

#endif
