/* The state as of the newest certified checkpoint, kept beside the live one so
 * that readers get proofs at once (doc/adr/0019). */
#ifndef BCAI_NODE_COMMIT_CERTIFIED_STATE_H
#define BCAI_NODE_COMMIT_CERTIFIED_STATE_H

#include "admin/admin.h"
#include "storage/store.h"

struct node;

/* Both while store and ledger are open and no writer runs. */
void certified_state_open(struct node *n);
void certified_state_close(struct node *n);

/* The root of this checkpoint was just computed. */
void certified_state_on_checkpoint(struct node *n, uint64_t height);
/* Its certificate is stored. */
void certified_state_on_certificate(struct node *n, uint64_t height);
/* A block has ended, and this is its write. */
void certified_state_on_block(struct node *n, struct store_batch *to);
void certified_state_on_second(struct node *n);
/* True until the last checkpoint's block is written. An empty block waits for
 * that, because its undo list is read from there. */
bool certified_state_lacks_view(const struct node *n);

/* For struct admin_backend. */
const struct admin_genesis *backend_genesis(void *ctx);
enum err backend_certified(void *ctx, struct admin_certified *out,
			   struct err_text *text) MUST_USE;
enum err backend_prove(void *ctx, struct admin_bytes *record,
		       struct statetree_proof *path, struct arena *arena,
		       struct bytes key) MUST_USE;

#endif
