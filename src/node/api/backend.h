/* The node's implementation of the admin server's backend. */
#ifndef BCAI_NODE_API_BACKEND_H
#define BCAI_NODE_API_BACKEND_H

#include "admin/admin.h"
#include "node/mempool/txpool.h"

struct node;

extern const struct admin_backend NODE_BACKEND;
void backend_init(struct node *n);
void backend_fini(struct node *n);
void backend_answer(void *context, uint64_t ticket,
		    const struct txpool_outcome *outcome);
bool backend_find_final(void *context, uint64_t ticket, const struct hash *id,
			struct txpool_outcome *out);

#endif
