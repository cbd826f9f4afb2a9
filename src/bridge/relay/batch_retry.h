/* Retries of a failing chain batch beyond the gateway's retry period (SPEC
 * main-chain 5).
 *
 * During that period, the gateway reverts a failing attempt. Afterwards,
 * relaying it has an effect that depends on the gateway's version:
 *
 * - Version 4 sets the chain batch aside, and reverts further failing attempts
 *   for two weeks. Whatever this gateway accepts is therefore sent.
 * - Earlier versions make the failure final. This relayer withholds the chain
 *   batch until it blocks another (batch_order.h) or its time runs out.
 *
 * In both cases it keeps its nonce, so it cannot execute twice. */
#ifndef BCAI_BRIDGE_RELAY_BATCH_RETRY_H
#define BCAI_BRIDGE_RELAY_BATCH_RETRY_H

#include <stdbool.h>
#include <stdint.h>

struct chain_task;

enum retry_verdict {
	RETRY_UNCHECKED,
	RETRY_CHECKING,
	RETRY_KEEP, /* the task's `problem` has the cause */
	RETRY_SEND,
};

struct batch_retry {
	enum retry_verdict verdict; /* reset for each try */
	bool yields; /* it is withheld beyond the gateway's retry period */
};

/* Decide on a chain batch that fails its dry run, although the gateway accepts
 * its transaction. Call again after RETRY_CHECKING. */
enum retry_verdict batch_retry_check(struct chain_task *t);
/* The end of the retries before gateway version 4, by the chain's clock. */
uint64_t batch_retry_end_s(const struct chain_task *t);

#endif
