/* Receipts and epoch proofs, built from the store. */
#ifndef BCAI_NODE_API_RECEIPTS_H
#define BCAI_NODE_API_RECEIPTS_H

#include "admin/admin.h"

struct node;

enum err backend_try_receipt(void *ctx, const struct hash *id,
			     struct admin_bytes *out);
enum err backend_receipt(void *ctx, const struct hash *id,
			 struct admin_bytes *out) MUST_USE;
enum err backend_epoch_proof(void *ctx, uint32_t epoch,
			     struct admin_bytes *out) MUST_USE;

#endif
