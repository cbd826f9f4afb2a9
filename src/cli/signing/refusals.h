/* Record of the transactions that a node behind --node has reported as refused.
 *
 * A refusal cannot be verified, so that node could submit the transaction
 * nevertheless, and a repeated or corrected payment would add to it. The key's
 * next request therefore has the same nonce, or is signed only after proof that
 * another transaction has used the nonce. Each key and nonce has one file.
 * SPEC transactions 5. */
#ifndef BCAI_CLI_SIGNING_REFUSALS_H
#define BCAI_CLI_SIGNING_REFUSALS_H

#include "cli/signing/nonce.h"

struct nonce_range {
	uint64_t first, end; /* `end` is excluded */
};

enum err refusals_add(const struct cli *cli, const struct hash *genesis,
		      const struct nonce_choice *choice,
		      const struct hash *id) MUST_USE;
/* Fail if a recorded transaction with a lower nonce than `next` has taken
 * effect, or may have. Returns the exit code. */
int refusals_check(struct cli *cli, const struct hash *genesis,
		   const struct nonce_choice *next);
/* Delete the key's records for these nonces. */
void refusals_forget(const struct cli *cli, const struct hash *genesis,
		     const struct public_key *key, struct nonce_range range);

#endif
