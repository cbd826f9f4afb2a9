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

enum err refusals_add(const struct cli *cli, const struct hash *genesis,
		      const struct nonce_choice *choice,
		      const struct hash *id) MUST_USE;
/* Fail if a recorded transaction with a lower nonce than `next` has taken
 * effect, or may have. Returns the exit code. */
int refusals_check(struct cli *cli, const struct hash *genesis,
		   const struct nonce_choice *next);
/* Delete the record for the nonce of a later, successful transaction. If the
 * user has given that nonce, which confirms the request, delete the records for
 * lower nonces too. */
void refusals_forget(const struct cli *cli, const struct hash *genesis,
		     const struct public_key *key, uint64_t nonce,
		     bool is_confirmed);

#endif
