/* From a payload to what became of it: key, nonce, signature, submission. */
#ifndef BCAI_CLI_SIGN_H
#define BCAI_CLI_SIGN_H

#include "cli/core/cli.h"

#include "crypto/evm.h"
#include "crypto/hash.h"
#include "crypto/sign.h"
#include "governance/payload.h"
#include "governance/types.h"

/* Open cli->keys/NAME.key, asking for the passphrase when there is one. The
 * error was told; the return is the exit code. */
int cli_open_key(struct cli *cli, const char *name, struct secret_key **out);
/* The same for one of an EVM chain. */
int cli_open_evm_key(struct cli *cli, const char *name, struct evm_key **out);
/* Sign with a key from cli_open_key, which may be in a token. */
int cli_sign_digest(struct cli *cli, struct signature *out,
		    const struct secret_key *key, const struct hash *digest);
/* A public key in hex, or the name of a key in the folder `keys`. The errors
 * are those of keystore_info, and ERR_USAGE for a key that is shortened. */
enum err cli_find_key(struct public_key *out, const char *keys,
		      const char *word, struct err_text *text) MUST_USE;
/* The same in cli->keys. The error was told; the return is the exit code. */
int cli_public_key(struct cli *cli, const char *word, struct public_key *out);

/* The only key in the folder that is not a node's; false when there is none, or
 * more. */
bool cli_only_key(struct cli *cli, struct public_key *out);

/* As input_genesis, or the one that is pinned for --node. Asks no node. */
enum err cli_known_network(struct cli *cli, struct hash *genesis,
			   struct err_text *text) MUST_USE;
/* --dry-run and --nonce are given, and no node answers: nothing can be looked
 * up. */
bool cli_signs_offline(struct cli *cli);
/* The network that is signed for, and its time; also without a node. The error
 * was told; the return is the exit code. */
int cli_network(struct cli *cli, struct hash *genesis, uint64_t *now_ms);
int cli_network_now(struct cli *cli, uint64_t *ms);

/* Sign `payload` with the key of --as, tell on stderr what it does, submit,
 * wait. *result is what tx.submit answered, with an outcome of ok, and the
 * nonce that was used; NULL with
 * --dry-run, after which nothing more is to be done. The error was told; the
 * return is the exit code. */
int cli_transact(struct cli *cli, const struct payload *payload,
		 json_t **result);
/* Check a submission's actions against the network and fill in their defaults,
 * as cli_transact() does. The payload then borrows `room`. Returns the exit
 * code. */
int cli_complete_submit(struct cli *cli, struct payload *payload,
			struct action *room);
/* Like cli_transact(), for a payload without actions that is valid with only
 * one nonce. */
int cli_transact_with_nonce(struct cli *cli, const struct payload *payload,
			    uint64_t nonce, json_t **result);
/* For --dry-run: check `count` invitations, of which `first` is the first act.
 * Prints only errors and warnings. Returns the exit code. */
int cli_check_invitations(struct cli *cli, const struct payload *first,
			  uint64_t count);

/* What tx.submit answered, for people. */
void cli_show_sent(struct cli *cli, const json_t *value);
/* Sign, send, and show what the network said; the exit code. */
int cli_transact_show(struct cli *cli, const struct payload *payload);

/* What a transaction says. */
struct tx;
json_t *tx_value(const struct tx *tx);

/* The parameters of proposal.preview and action.simulate for these actions. */
json_t *cli_preview_params(const struct action_list *actions, uint32_t type);

#endif
