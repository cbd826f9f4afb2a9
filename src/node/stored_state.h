/* The records of the state as a store holds them. For any thread. */
#ifndef BCAI_NODE_STORED_STATE_H
#define BCAI_NODE_STORED_STATE_H

#include "ledger/ledger.h"
#include "storage/store.h"

/* The key that is there once the first state is complete. */
#define STORED_STATE_READY "m"

/* All of them, ascending, by their keys in the state. Those of store_scan. */
enum err stored_state_each(struct store *s, store_visit visit, void *context,
			   struct err_text *text) MUST_USE;
/* Into a ledger fresh from ledger_open, with ledger_load_finish. */
enum err stored_state_load(struct store *s, struct ledger *ledger,
			   struct err_text *text) MUST_USE;

#endif
