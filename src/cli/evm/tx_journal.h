/* What a command has sent to a chain and not yet told of: a journal
 * (chain/journal.h) that outlives the process, so that the same command, run
 * again, goes on with those transactions instead of paying a second time. */
#ifndef BCAI_CLI_BEGUN_H
#define BCAI_CLI_BEGUN_H

#include "chain/journal.h"

struct begun;

/* Made when missing. The errors of journal_open, and ERR_DATA_LOCKED while
 * another process has it. */
enum err begun_open(struct begun **out, const char *path, uint64_t chain,
		    const struct evm_address *payer,
		    struct err_text *text) MUST_USE;
/* Free and null. The file goes when the result was `told`, or nothing is in it.
 */
void begun_close(struct begun **b, bool told);
/* Lent. */
const char *begun_path(const struct begun *b);

/* The attempts for a goal, oldest first, without their `data`; NULL behind the
 * last. Lent until the next change. */
const struct chain_attempt *
begun_attempt(const struct begun *b, const struct hash *goal, unsigned index);
/* Both are durable when ERR_OK. */
enum err begun_add(struct begun *b, const struct chain_attempt *a,
		   struct err_text *text) MUST_USE;
enum err begun_forget(struct begun *b, const struct hash *goal,
		      struct err_text *text) MUST_USE;

#endif
