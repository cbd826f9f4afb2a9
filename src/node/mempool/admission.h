/* The checks of the mempool that depend on the ledger and on the state of the
 * node. */
#ifndef BCAI_NODE_MEMPOOL_ADMISSION_H
#define BCAI_NODE_MEMPOOL_ADMISSION_H

#include "node/mempool/txpool.h"

/* The context of these callbacks is the struct node. */
extern const struct txpool_rules ADMISSION_RULES;

#endif
