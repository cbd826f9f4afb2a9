/* Are these the batches that final blocks list, each signed by its origin?
 * Their transactions are not verified: a quorum has done that.
 *
 * A list is filled, then checked once: on the caller's thread or by workers. */
#ifndef BCAI_NODE_SYNC_BATCHCHECK_H
#define BCAI_NODE_SYNC_BATCHCHECK_H

#include "ledger/batch.h"
#include "node/workers.h"

struct batchcheck;

struct batchcheck *batchcheck_new(const struct hash *genesis);
/* Not between batchcheck_start and its `done`. */
void batchcheck_free(struct batchcheck **c);

/* `raw` is borrowed until the check is over; the others are copied. */
void batchcheck_add(struct batchcheck *c, struct bytes raw,
		    const struct batch_ref *ref,
		    const struct public_key *origin);

/* ERR_BAD_BLOCK, and those of batch_parse and batch_digest. */
enum err batchcheck_now(const struct batchcheck *c,
			struct err_text *text) MUST_USE;

typedef void batchcheck_done(void *context, enum err e,
			     const struct err_text *text);

/* The same in workers. `done` is called once, later, on the loop, and may free
 * the list. False, and nothing has begun: it is too little to be worth another
 * thread, or the workers are full. */
bool batchcheck_start(struct batchcheck *c, struct workers *workers,
		      batchcheck_done *done, void *context) MUST_USE;

#endif
