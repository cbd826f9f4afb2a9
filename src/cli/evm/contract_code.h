/* Whether a contract on a chain is one that we know. */
#ifndef BCAI_CLI_CONTRACT_CODE_H
#define BCAI_CLI_CONTRACT_CODE_H

#include "base/bytes.h"

#include <stdbool.h>

/* Whether `creation`, the code that makes one or several contracts, holds the
 * code of this one. What a constructor puts into a contract stands there as
 * PUSH32 and zeros, and may be anything in `code`. False for no code. */
bool contract_code_is_made_by(struct bytes creation, struct bytes code);
/* The same, but each value from the constructor must be one of the EVM words in
 * `values`, unless that is empty. */
bool contract_code_is_made_with(struct bytes creation, struct bytes code,
				struct bytes values);

#endif
