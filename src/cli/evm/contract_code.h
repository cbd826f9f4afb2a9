/* Whether a contract on a chain is one that we know. */
#ifndef BCAI_CLI_CONTRACT_CODE_H
#define BCAI_CLI_CONTRACT_CODE_H

#include "base/bytes.h"

#include <stdbool.h>

/* Whether `code` is the complete runtime code of a contract that `creation`
 * deploys. An immutable may have any value, but all its copies must agree. */
bool contract_code_is_made_by(struct bytes creation, struct bytes code);
/* The same, but the first immutables must equal the EVM words in `values`, in
 * the order of their declaration. */
bool contract_code_is_made_with(struct bytes creation, struct bytes code,
				struct bytes values);

#endif
