/* What init, join, testnet up, replay and load share when they make a
 * network. */
#ifndef BCAI_CLI_SETUP_H
#define BCAI_CLI_SETUP_H

#include "cli/core/cli.h"

#include "crypto/passphrase.h"
#include "crypto/sign.h"
#include "ledger/genesis.h"

/* Fill an empty genesis with the time, its name and, for a network on one
 * desk, short periods. ERR_GENESIS when it is no name. */
enum err setup_genesis(struct genesis *genesis, const char *chain_id, bool fast,
		       struct err_text *text) MUST_USE;
/* The validator with this key, or NULL. */
const struct genesis_validator *setup_validator(const struct genesis *genesis,
						const struct public_key *key);

/* Get the index of the account with this key. Returns false if there is none.
 */
bool setup_find_account(const struct genesis *genesis, uint32_t *index,
			const struct public_key *key);

/* What people compare of a genesis hash: its first half, in groups of four.
 * Less would let whoever collects the entries find two genesis files alike in
 * it. */
#define SETUP_SHORT_DIGITS HASH_BYTES
#define SETUP_SHORT_BYTES  (SETUP_SHORT_DIGITS / 4 * 5)
void setup_short_hash(char out[SETUP_SHORT_BYTES], const struct hash *hash);
/* Whether `given` is the hash, whole or short.
 *
 * ERR_USAGE         it is neither form
 * ERR_CHECK_FAILED  it is of another genesis */
enum err setup_check_hash(const char *given, const struct hash *hash,
			  struct err_text *text) MUST_USE;

/* One member, one vote. */
bool setup_counts_heads(const struct genesis *genesis);

/* Apply --param KEY=VALUE…. ERR_USAGE, ERR_PARAMETER_BOUNDS. */
enum err setup_params(struct cli *cli, struct genesis *genesis,
		      struct err_text *text) MUST_USE;
/* Only the parameters on which a preset and a token depend. The others follow
 * them, because they override the preset and need the token's unit. */
enum err setup_early_params(struct cli *cli, struct genesis *genesis,
			    struct err_text *text) MUST_USE;
/* Apply --council and --registrars (genesis_council.h), behind the last
 * account. */
enum err setup_council(struct cli *cli, struct genesis *genesis,
		       const char *keys, struct err_text *text) MUST_USE;
/* Add the offices of --office. */
MUST_USE enum err setup_offices(struct cli *cli, struct genesis *genesis,
				struct err_text *text);
/* The passphrase of a new key: when --encrypt asks for one, or a file or the
 * environment has one. Else *out is NULL, and the key is not encrypted. */
enum err setup_passphrase(struct cli *cli, struct passphrase **out,
			  const char *prompt, struct err_text *text) MUST_USE;
/* Make a folder (0700) when it is missing; its parent must be there. */
enum err setup_folder(const char *path, struct err_text *text) MUST_USE;
/* Create the empty sign log of a node key that was just written and has never
 * signed. On failure, the key file is removed. */
enum err setup_first_sign_log(const char *keys, const struct public_key *key,
			      struct err_text *text) MUST_USE;
/* Write the key of a node, made just now, into the folder `keys` as "node", and
 * beside it a sign log that belongs to no network yet: a key that never signed
 * is known by nothing else. Neither is there after an error, which is one of
 * keystore_create or signlog_create. */
enum err setup_node_key(const char *keys, const struct secret_key *key,
			const struct passphrase *passphrase,
			struct err_text *text) MUST_USE;
/* Make DIR/keys/sign.log for a key that was made just now and never signed. */
enum err setup_sign_log(const char *dir, const struct genesis *genesis,
			const struct public_key *key,
			struct err_text *text) MUST_USE;

#endif
