/* Shared signature verification among validators (SPEC consensus 18).
 *
 * This node vouches for the batches that it has verified. Under load it accepts
 * other validators' vouches for batches that are not assigned to it, and
 * verifies a batch itself if the vouches do not arrive in time. A false vouch
 * is recorded as evidence. */
#ifndef BCAI_NODE_MEMPOOL_VOUCHING_H
#define BCAI_NODE_MEMPOOL_VOUCHING_H

#include "node/mempool/batchpool.h"

/* Every validator verifies smaller batches itself, because a vouch costs a
 * signature and a message. */
#define VOUCHING_TXS_MIN 8u

struct node;

void vouching_open(struct node *n, uint32_t threads);
void vouching_close(struct node *n);

/* The batch pool's `plan` and `checked` callbacks. */
enum batch_plan vouching_plan(void *context, const struct pooled_batch *b);
void vouching_on_checked(void *context, uint32_t signatures, uint64_t took_us,
			 uint64_t waited_us);
/* Call when a batch has become available (BATCH_HELD). */
void vouching_on_held(struct node *n, const struct pooled_batch *b);
/* Call when a batch is invalid. `content` is the proof
 * (ledger/batch_fault.h). */
void vouching_on_invalid(struct node *n, struct bytes content);

/* Process a vouch from validator `voter`. Returns ERR_PEER_MALFORMED or
 * ERR_BAD_SIGNATURE for an invalid vouch. */
enum err vouching_take(struct node *n, uint32_t voter,
		       struct bytes body) MUST_USE;

/* Discard all vouches at an epoch transition. */
void vouching_turn(struct node *n);

/* Numbers of transactions in other validators' batches that this node verified
 * itself, and that it accepted on the basis of vouches. */
uint64_t vouching_checked(const struct node *n);
uint64_t vouching_believed(const struct node *n);

/* Whether the protocol version at that height has vouches. */
bool vouching_applies_at(const struct node *n, uint64_t height);

#endif
