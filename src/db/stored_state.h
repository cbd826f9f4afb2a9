/* Access to the replicated state in the store. Usable from any thread. */
#ifndef BCAI_DB_STORED_STATE_H
#define BCAI_DB_STORED_STATE_H

#include "ledger/ledger.h"
#include "storage/store.h"

/* This key exists once the initial state is completely written. */
#define STORED_STATE_READY "m"

/* True if the store has neither that key nor a block. False if it cannot be
 * read. */
bool stored_state_is_absent(struct store *s);

/* Visit all state records in the order of their state keys. The records of
 * closed votes and retired records are stored among them but are not part of
 * the state, and are skipped unread. That takes several scans, so `s` must be a
 * view or have no writer. Errors of store_scan and ballot_pages_each_open. */
enum err stored_state_each(struct store *s, store_visit visit, void *context,
			   struct err_text *text) MUST_USE;
/* Load the state into a ledger fresh from ledger_open. Also calls
 * stored_state_verify and ledger_load_finish. */
enum err stored_state_load(struct store *s, struct ledger *ledger,
			   struct err_text *text) MUST_USE;

/* Add the checksum of the ledger's records to the write that completes them:
 *
 *	!checksum	u64 height, u64 statetree_checksum() */
void stored_state_put_checksum(struct store_batch *to, struct ledger *ledger);
/* ERR_DATA_DAMAGED when the stored checksum contradicts the ledger's records.
 * Earlier releases write none, so a missing checksum, or that of a lower
 * height, is no error. */
enum err stored_state_verify(struct store *s, struct ledger *ledger,
			     struct err_text *text) MUST_USE;

/* Numbers of proposals, ascending. */
struct vote_numbers {
	uint32_t *list; /* Owned. */
	uint32_t count;
};

/* The numbers in the keys of all state records of a kind. The caller frees the
 * list, also after an error. */
enum err stored_state_numbers(struct store *s, struct vote_numbers *out,
			      uint8_t kind, struct err_text *text) MUST_USE;
/* The same for the closed votes. */
enum err stored_state_closed(struct store *s, struct vote_numbers *out,
			     struct err_text *text) MUST_USE;
/* The number of entries below `number`. */
uint32_t vote_numbers_below(const struct vote_numbers *v, uint32_t number);
bool vote_numbers_has(const struct vote_numbers *v, uint32_t number);
/* `number` must be in the list. */
void vote_numbers_remove(struct vote_numbers *v, uint32_t number);

#endif
