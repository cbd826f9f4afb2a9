/* Verification of batches received by block sync.
 *
 * Checks that each batch matches its reference in a finalised block and is
 * signed by its origin. Fill a list, then check it once, on the calling thread
 * or in workers. The transactions are verified later (node/commit/verify.h), so
 * that a peer cannot cause that work with a response that is then rejected. */
#ifndef BCAI_NODE_SYNC_BATCHCHECK_H
#define BCAI_NODE_SYNC_BATCHCHECK_H

#include "ledger/batch.h"
#include "node/workers.h"

struct batchcheck;

struct batchcheck *batchcheck_new(const struct hash *genesis);
/* Must not be called between batchcheck_start() and its `done` callback. */
void batchcheck_free(struct batchcheck **c);

/* `raw` is borrowed until the check is over; the others are copied. */
void batchcheck_add(struct batchcheck *c, struct bytes raw,
		    const struct batch_ref *ref,
		    const struct public_key *origin);

/* Check the list on this thread. Returns ERR_BAD_BLOCK or an error of
 * batch_parse() or batch_digest(). */
enum err batchcheck_now(const struct batchcheck *c,
			struct err_text *text) MUST_USE;

typedef void batchcheck_done(void *context, enum err e,
			     const struct err_text *text);

/* Check the list in workers. `done` is called once, later, on the event loop,
 * and may free the list. Returns false without starting if the list is too
 * small to be worth a thread or the workers' queue is full. */
bool batchcheck_start(struct batchcheck *c, struct workers *workers,
		      batchcheck_done *done, void *context) MUST_USE;

#endif
