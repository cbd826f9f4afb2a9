/* Decoder of the transaction that executed a chain batch. */
#ifndef BCAI_CHAIN_BATCH_INPUT_H
#define BCAI_CHAIN_BATCH_INPUT_H

#include "governance/bridge/stake_release.h"

/* Write the releases in the input of `execute` or `executeQueued`, as the list
 * of a chain report. Returns its size, or 0 unless the chain batch consists of
 * releases from this vault. */
size_t batch_input_releases(uint8_t out[RELEASES_BYTES_MAX], struct bytes input,
			    const struct evm_address *vault);

#endif
