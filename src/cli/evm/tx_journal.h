/* Journal of the EVM transactions that a command has sent but not yet reported
 * to the user.
 *
 * The file (see chain/journal.h) outlives the process. If the same command runs
 * again, it resumes these transactions instead of paying a second time. */
#ifndef BCAI_CLI_EVM_TX_JOURNAL_H
#define BCAI_CLI_EVM_TX_JOURNAL_H

#include "chain/journal.h"

struct tx_journal;

/* Open the journal, creating it if necessary. Returns the errors of
 * journal_open(), or ERR_DATA_LOCKED if another process has it open. */
enum err tx_journal_open(struct tx_journal **out, const char *path,
			 uint64_t chain, const struct evm_address *payer,
			 struct err_text *text) MUST_USE;
/* Free the journal and set *b to NULL. Deletes the file if it is empty or the
 * result was reported to the user (`told`). */
void tx_journal_close(struct tx_journal **b, bool told);
/* The path is valid until the journal is closed. */
const char *tx_journal_path(const struct tx_journal *b);

/* Return attempt number `index` for a goal, oldest first and without its
 * `data`, or NULL after the last. Valid until the journal changes. */
const struct chain_attempt *tx_journal_attempt(const struct tx_journal *b,
					       const struct hash *goal,
					       unsigned index);
/* Both functions have synced the change to disk when they return ERR_OK. */
enum err tx_journal_add(struct tx_journal *b, const struct chain_attempt *a,
			struct err_text *text) MUST_USE;
enum err tx_journal_forget(struct tx_journal *b, const struct hash *goal,
			   struct err_text *text) MUST_USE;

#endif
