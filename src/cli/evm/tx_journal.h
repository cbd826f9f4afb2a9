/* What a command has sent to a chain and not yet told of: a journal
 * (chain/journal.h) that outlives the process, so that the same command, run
 * again, goes on with those transactions instead of paying a second time. */
#ifndef BCAI_CLI_EVM_TX_JOURNAL_H
#define BCAI_CLI_EVM_TX_JOURNAL_H

#include "chain/journal.h"

struct tx_journal;

/* Made when missing. The errors of journal_open, and ERR_DATA_LOCKED while
 * another process has it. */
enum err tx_journal_open(struct tx_journal **out, const char *path,
			 uint64_t chain, const struct evm_address *payer,
			 struct err_text *text) MUST_USE;
/* Free and null. The file goes when the result was `told`, or nothing is in it.
 */
void tx_journal_close(struct tx_journal **b, bool told);
/* Lent. */
const char *tx_journal_path(const struct tx_journal *b);

/* The attempts for a goal, oldest first, without their `data`; NULL behind the
 * last. Lent until the next change. */
const struct chain_attempt *begun_attempt(const struct tx_journal *b,
					  const struct hash *goal,
					  unsigned index);
/* Both are durable when ERR_OK. */
enum err tx_journal_add(struct tx_journal *b, const struct chain_attempt *a,
			struct err_text *text) MUST_USE;
enum err tx_journal_forget(struct tx_journal *b, const struct hash *goal,
			   struct err_text *text) MUST_USE;

#endif
