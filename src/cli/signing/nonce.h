/* Choice of a transaction's nonce, and the conditions for signing again after
 * `replay`. SPEC transactions 4. */
#ifndef BCAI_CLI_NONCE_H
#define BCAI_CLI_NONCE_H

#include "cli/core/cli.h"
#include "governance/payload.h"

struct nonce_choice {
	struct public_key key;
	uint64_t account; /* the index of the key's account */
	uint64_t nonce;
	uint64_t height; /* at which the nonce was unused */
};

/* The finalised transaction that has used a nonce. */
struct nonce_rival {
	struct hash id;
	uint64_t height;
	bool has_succeeded;
};

/* Choose the key's lowest unused nonce, after waiting for a node that is
 * catching up. Reports an error, and returns the exit code. */
int nonce_choose(struct cli *cli, struct nonce_choice *out,
		 const struct public_key *key);
/* Fill in the account and the latest height for a given nonce, unverified. */
void nonce_locate(struct cli *cli, struct nonce_choice *choice,
		  const struct public_key *key);
/* Choose another nonce after the refusal `replay`, if `payload` cannot take
 * effect twice as a result. Otherwise reports the refusal. Returns the exit
 * code. */
int nonce_replace(struct cli *cli, struct nonce_choice *choice,
		  const struct hash *genesis, const struct payload *payload,
		  const struct admin_error *refusal);
/* Report the refusal `replay` of the SignedTx `raw`, with the transaction that
 * used its nonce if a short search finds it. Returns the exit code. */
int nonce_fail_used(struct cli *cli, const struct hash *genesis,
		    struct bytes raw, const struct admin_error *refusal);
/* Search for the transaction that has used the nonce, for at most --timeout.
 * With --node, the result is proven by a receipt. */
bool nonce_find_rival(struct cli *cli, struct nonce_rival *out,
		      const struct hash *genesis,
		      const struct nonce_choice *used);
/* Wait until the node has stored its applied blocks. It refuses a nonce as soon
 * as it has applied the block that used it, but returns only stored blocks. */
void nonce_await_stored(struct cli *cli, uint64_t until_ms);

/* Whether operators sign this kind with a node key, whose nonces the running
 * node uses too. None of these kinds can take effect twice. */
bool nonce_is_shared_with_node(const struct payload *p);

#endif
