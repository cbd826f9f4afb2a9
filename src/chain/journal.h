/* What a payer has sent: every attempt, durable before the chain sees it.
 *
 * A file of records with length and CRC. Half a record at its end was never
 * sent and is cut off; damage anywhere else is an error. */
#ifndef BCAI_CHAIN_JOURNAL_H
#define BCAI_CHAIN_JOURNAL_H

#include "base/error.h"
#include "chain/fees.h"
#include "crypto/evm.h"

struct chain_attempt {
	struct hash goal;
	struct evm_address to; /* zeros: creates a contract */
	struct u256 value;
	uint64_t gas; /* as the goal says; 0: estimated */
	uint64_t nonce;
	struct fees fees;
	struct hash tx;
	struct bytes data;
	struct bytes raw; /* as sent */
};

/* Make `tx` and `raw` of the rest; raw.data is the caller's to free. `gas` is
 * what the transaction allows, `legacy` as in chain/evm_tx.h. */
void chain_attempt_sign(struct chain_attempt *a, const struct evm_key *payer,
			uint64_t chain, uint64_t gas, bool legacy);

/* Longest data of a transaction; nodes take no longer ones. */
#define JOURNAL_DATA_MAX (128u * 1024u)

/* ERR_TOO_LARGE when the data exceeds JOURNAL_DATA_MAX. */
enum err journal_check_data(struct bytes data, struct err_text *text) MUST_USE;

struct journal;

/* What the file holds, in order; what is in an attempt is lent. */
struct journal_reader {
	void (*on_attempt)(void *context, const struct chain_attempt *a);
	void (*on_drop)(void *context, const struct hash *goal);
	void *context;
};

/* Made when missing. What it told is durable when ERR_OK.
 * ERR_DATA_OTHER_NETWORK, ERR_DATA_OTHER_KEY: it is another chain's or payer's;
 * ERR_DATA_DAMAGED, ERR_IO, ERR_DISK_FULL. */
enum err journal_open(struct journal **out, const char *path, uint64_t chain,
		      const struct evm_address *payer,
		      const struct journal_reader *reader,
		      struct err_text *text) MUST_USE;
void journal_close(struct journal **j);

/* Durable when ERR_OK; else as if nothing had been written. ERR_IO also when
 * somebody has removed or replaced the file; ERR_TOO_LARGE as
 * journal_check_data(). */
enum err journal_attempt(struct journal *j, const struct chain_attempt *a,
			 struct err_text *text) MUST_USE;
/* The goal needs no attempts any more. */
enum err journal_drop(struct journal *j, const struct hash *goal,
		      struct err_text *text) MUST_USE;

size_t journal_size(const struct journal *j);
/* Replace all by these attempts. ERR_IO, ERR_DISK_FULL: it stands as it was,
 * or, when nobody knows whether it was replaced for good, takes nothing more.
 */
enum err journal_rewrite(struct journal *j,
			 const struct chain_attempt *const *live, size_t count,
			 struct err_text *text) MUST_USE;

#endif
