/* Validators share the checking of signatures (SPEC consensus 18). This one
 * vouches for what it has checked, under load takes the others' word for what
 * is not its share, steps in when that does not come, and keeps evidence of a
 * word that was false. */
#ifndef BCAI_NODE_MEMPOOL_VOUCHING_H
#define BCAI_NODE_MEMPOOL_VOUCHING_H

#include "node/mempool/batchpool.h"

/* A vouch costs a signature and a message: smaller batches are checked by all.
 */
#define VOUCHING_TXS_MIN 8u

struct node;

void vouching_open(struct node *n, uint32_t threads);
void vouching_close(struct node *n);

/* The pool's `plan` and `checked`. */
enum batch_plan vouching_plan(void *context, const struct pooled_batch *b);
void vouching_on_checked(void *context, uint32_t signatures, uint64_t took_us,
			 uint64_t waited_us);
/* The batch is held now. */
void vouching_on_held(struct node *n, const struct pooled_batch *b);
/* It is invalid; `content` shows why (ledger/batch_fault.h). */
void vouching_on_invalid(struct node *n, struct bytes content);

/* From that validator. ERR_PEER_MALFORMED, ERR_BAD_SIGNATURE. */
enum err vouching_take(struct node *n, uint32_t voter,
		       struct bytes body) MUST_USE;

/* Others validate now: what was said counts no more. */
void vouching_turn(struct node *n);

/* Transactions of others' batches that are held: checked here, and not. */
uint64_t vouching_checked(const struct node *n);
uint64_t vouching_believed(const struct node *n);

/* Whether the protocol version at that height has vouches. */
bool vouching_applies_at(const struct node *n, uint64_t height);

#endif
