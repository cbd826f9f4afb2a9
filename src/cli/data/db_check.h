/* The data of a node that does not run, for `db check` and `backup create`. */
#ifndef BCAI_CLI_DATA_DB_CHECK_H
#define BCAI_CLI_DATA_DB_CHECK_H

#include "db/snapshot_file.h"
#include "ledger/genesis.h"
#include "storage/datadir.h"

/* All owned. */
struct stopped_node {
	struct genesis genesis;
	struct hash hash;
	struct data_lock *lock;
	struct store *store;
	uint64_t base;
	struct snapshot_file *snapshot; /* may be NULL without a base */
};

/* ERR_DATA_LOCKED: it runs. ERR_NOT_FOUND, and those of store_open, store_claim
 * and history_find_snapshot. */
enum err stopped_node_open(struct stopped_node **out, const char *dir,
			   struct err_text *text) MUST_USE;
void stopped_node_close(struct stopped_node **n);

/* ERR_USAGE for root in another user's directory: opening a store makes files,
 * which the node could not use. */
enum err stopped_node_check_user(const char *dir,
				 struct err_text *text) MUST_USE;

#endif
