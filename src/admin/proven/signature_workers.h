/* Threads that verify the signed transactions of a vote record while the caller
 * checks its proofs. They decide nothing: a transaction that they have not
 * accepted is verified again by the check that needs it. */
#ifndef BCAI_ADMIN_PROVEN_SIGNATURE_WORKERS_H
#define BCAI_ADMIN_PROVEN_SIGNATURE_WORKERS_H

#include "base/arena.h"
#include "ledger/tx.h"

#include <jansson.h>

struct signature_workers;

/* Start on the field `signatures` of the untrusted `file`, which must not
 * change or be freed before signature_workers_free(). */
struct signature_workers *signature_workers_start(const json_t *file,
						  const struct hash *genesis);
/* Take part in the remaining work, and wait for its end. */
void signature_workers_finish(struct signature_workers *w);
/* Decode the transaction in the field `name` of `row`, and return whether it is
 * correctly signed. Call signature_workers_finish() first. */
bool signature_workers_read(struct signature_workers *w, struct tx *tx,
			    const json_t *row, const char *name);
/* Drop the remaining work. */
void signature_workers_free(struct signature_workers *w);

#endif
