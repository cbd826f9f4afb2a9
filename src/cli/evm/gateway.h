/* Access to one chain's gateway contract for the `chain` commands.
 *
 * With --gateway and --endpoint no node is contacted, because the network may
 * no longer be running. */
#ifndef BCAI_CLI_EVM_GATEWAY_H
#define BCAI_CLI_EVM_GATEWAY_H

#include "base/arena.h"
#include "chain/contracts.h"
#include "cli/evm/chain_client.h"
#include "governance/payload.h"

struct gateway {
	struct cli *cli;
	struct chain_client *client;
	struct chain_contracts contracts;
	uint64_t epoch; /* gateway epoch in the ledger; 0: no node queried */
	struct evm_key *key;
	struct arena arena;   /* for call data */
	struct err_text text; /* of the last error */
};

/* Run a gateway command and return its exit code. Opens the gateway of --chain
 * (default: the main chain) and, unless `key` is NULL, the EVM key given by the
 * option with that name. Then `work` fills the result and `show` prints it. */
int gateway_command(struct cli *cli, const char *key,
		    enum err (*work)(struct gateway *g, json_t *result),
		    void (*show)(struct cli *cli, const json_t *result));

/* Read the gateway policy. Returns ERR_WRONG_STATE for a gateway of the first
 * release, which has no policy. */
enum err gateway_terms(struct chain_terms *out, struct chain_client *c,
		       const struct evm_address *gateway,
		       struct err_text *text) MUST_USE;
/* Check whether the vault rejects all deposits, as it does on a second
 * chain. */
enum err gateway_vault_is_closed(bool *closed, struct chain_client *c,
				 const struct evm_address *vault,
				 struct err_text *text) MUST_USE;
/* Call a view function with at most one argument (NULL: no argument) and return
 * the EVM word at `index` of its result. */
enum err gateway_word(struct gateway *g, struct u256 *out, const char *function,
		      const struct hash *argument, unsigned index) MUST_USE;
enum err gateway_number(struct gateway *g, uint64_t *out, const char *function,
			const struct hash *argument, unsigned index) MUST_USE;
/* Word indices in the result of standing(). */
enum { STANDING_HELD = 4, STANDING_TIME = 6 };

/* Append the --action text for a proposal that makes the gateway call itself
 * with `data`. Fails if a simulation of that call fails. */
enum err gateway_action(struct gateway *g, json_t *actions, struct bytes data,
			uint64_t gas) MUST_USE;
/* Print the `proposal submit` command for these actions. */
void gateway_show_proposal(const char *title, const json_t *actions);

/* Send `data` to the gateway from g->key, or only simulate the call with
 * --dry-run. Adds `data` and `tx` to the result. */
enum err gateway_send(struct gateway *g, json_t *result,
		      struct bytes data) MUST_USE;
/* Return an order for g->key. The caller sets the recipient and data. */
struct chain_order gateway_order(const struct gateway *g);
/* Print the gateway's address, and the result of gateway_send(),
 * respectively. */
void gateway_show(const json_t *result);
void gateway_show_sent(const json_t *result);

#endif
