/* Threads that verify the signed transactions of a vote record while the caller
 * parses it and checks its proofs. They decide nothing: a transaction that they
 * have not accepted is verified by the check that needs it. */
#ifndef BCAI_ADMIN_PROVEN_SIGNATURE_WORKERS_H
#define BCAI_ADMIN_PROVEN_SIGNATURE_WORKERS_H

#include "base/arena.h"
#include "ledger/tx.h"

#include <jansson.h>

struct signature_workers;

/* Start on `rows`, the untrusted field `signatures` of a record or a copy of
 * it. The workers keep a reference, and `rows` must not change. */
struct signature_workers *signature_workers_start(json_t *rows,
						  const struct hash *genesis);
/* Decode the transaction in the field `name` of `row`, and return whether it is
 * correctly signed. */
bool signature_workers_read(struct signature_workers *w, struct tx *tx,
			    const json_t *row, const char *name);
/* Drop the remaining work. `w` may be NULL. */
void signature_workers_free(struct signature_workers *w);

#endif
