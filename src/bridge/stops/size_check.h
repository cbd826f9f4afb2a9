/* Detection of chain batches that are too large for an EVM transaction.
 *
 * Nodes reject such proposals at submission, but they are valid in a block, so
 * a faulty validator can include one. Its chain batch cannot be relayed and
 * would block all later ones until its deadline. Since protocol version 4,
 * validators therefore cancel it: SPEC main-chain 5. */
#ifndef BCAI_BRIDGE_STOPS_SIZE_CHECK_H
#define BCAI_BRIDGE_STOPS_SIZE_CHECK_H

#include "base/error.h"

#include <stdint.h>

struct chain_task;

/* Whether a chain batch fits into an EVM transaction. */
struct size_check {
	uint64_t epoch; /* of the members it was measured with; 0: not yet */
	bool too_large;
	struct err_text problem;
};

/* Sets t->size, and logs once when the chain batch is too large. */
void size_check_look(struct chain_task *t);
/* Whether this validator should sign the cancellation because of the size. */
bool size_check_objects(const struct chain_task *t);

#endif
