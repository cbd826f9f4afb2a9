/* Preservation of a validator's unfinalised batches while state sync or
 * `db wipe` replaces its store. The node may have answered `accepted` for their
 * transactions, and may have the only copy. The batches wait in a file, so that
 * they also survive a crash between the two stores. SPEC snapshots 4.3. */
#ifndef BCAI_STATESYNC_OWN_BATCHES_H
#define BCAI_STATESYNC_OWN_BATCHES_H

#include "ledger/ledger.h"
#include "storage/store.h"

/* All borrowed. */
struct batch_owner {
	const char *data_dir;
	const struct hash *genesis;
	const struct public_key *key;
};

enum batch_relation {
	BATCH_FOREIGN, /* the owner has not signed it */
	BATCH_OWN_PENDING,
	BATCH_OWN_SPENT, /* each transaction is expired or a replay */
};

enum batch_relation own_batches_classify(const struct batch_owner *owner,
					 const struct ledger *ledger,
					 struct bytes raw);
/* Copy the batches from the store, if one exists, to the file. The store must
 * be closed. If a batch is unreadable, the others are still copied. */
enum err own_batches_save(const struct batch_owner *owner,
			  struct err_text *text) MUST_USE;
/* Move the pending batches from the file, if it exists, to the store. Call
 * before the writer starts. */
enum err own_batches_restore(const struct batch_owner *owner,
			     struct store *store, const struct ledger *ledger,
			     struct err_text *text) MUST_USE;

#endif
