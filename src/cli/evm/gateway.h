/* Access to one chain's gateway contract for the `chain` commands.
 *
 * With --gateway and --endpoint no node is contacted, because the network may
 * no longer be running. */
#ifndef BCAI_CLI_EVM_GATEWAY_H
#define BCAI_CLI_EVM_GATEWAY_H

#include "base/arena.h"
#include "chain/contracts.h"
#include "cli/evm/gateway_state.h"
#include "governance/payload.h"

struct gateway {
	struct cli *cli;
	struct chain_client *client;
	struct chain_contracts contracts;
	uint64_t epoch; /* gateway epoch in the ledger; 0: no node queried */
	json_t *known;	/* the chain's row of chain.status, or NULL */
	struct gateway_state state; /* as of the last gateway_send() */
	struct evm_key *key;	    /* NULL if a wallet will send */
	struct evm_address from;    /* zeros: no sender was given */
	struct arena arena;	    /* for call data */
	struct err_text text;	    /* of the last error */
	const char *hint; /* replaces that error's generic hint, or NULL */
	/* Set for a guard's vote whose delay could let a theft through. */
	bool is_urgent;
};

/* Run a gateway command and return its exit code. Opens the gateway of --chain
 * (default: the main chain) and, unless `key` is NULL, the EVM key given by the
 * option with that name, which is then required. --from can also be the address
 * of a wallet. Then `work` fills the result and `show` prints it. */
int gateway_command(struct cli *cli, const char *key,
		    enum err (*work)(struct gateway *g, json_t *result),
		    void (*show)(struct cli *cli, const json_t *result));

struct members;

/* Warn if a group of the policy contains a validator's key. Returns `signers`,
 * filled with the validators' chain keys, or NULL if no node was queried. */
const struct members *gateway_check_signers(struct gateway *g,
					    const struct chain_terms *t,
					    struct members *signers);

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
 * the number at `index` of its result, which is below VIEW_NUMBERS_MAX. */
enum err gateway_number(struct gateway *g, uint64_t *out, const char *function,
			const struct hash *argument, unsigned index) MUST_USE;

/* Read the latest recovery that reached its notice period. The gateway stores
 * only the hash of its signers, so t->members is NULL. */
enum err gateway_pending_recovery(struct gateway *g, struct chain_takeover *t,
				  struct hash *members) MUST_USE;

/* Returns ERR_WRONG_STATE unless the gateway can be frozen and handed over. */
enum err gateway_require_freeze(struct gateway *g) MUST_USE;
/* Read the policy, and return ERR_USAGE unless the sender is a guard. Adds the
 * guards' `threshold` to the result. */
enum err gateway_require_guard(struct gateway *g, json_t *result) MUST_USE;

/* Append the --action text for a proposal that makes the gateway call itself
 * with `data`. Fails if a simulation of that call fails. The gas limit is
 * derived from the chain's estimate. */
enum err gateway_action(struct gateway *g, json_t *actions,
			struct bytes data) MUST_USE;
/* The same for a call that only an earlier action makes possible. It cannot be
 * simulated, and gets the gas of the call `like`. */
enum err gateway_later_action(struct gateway *g, json_t *actions,
			      struct bytes data, struct bytes like) MUST_USE;
/* Print the `proposal submit` command for these actions. */
void gateway_show_proposal(const char *title, const json_t *actions);

/* Send `data` to the gateway and read g->state again. With --dry-run or for a
 * wallet, only simulate the call. Adds `data` and `tx` to the result. */
enum err gateway_send(struct gateway *g, json_t *result,
		      struct bytes data) MUST_USE;
/* Return an order for g->key. The caller sets the recipient and data. */
struct chain_order gateway_order(const struct gateway *g);
/* Print the gateway's address, and the result of gateway_send(),
 * respectively. */
void gateway_show(const json_t *result);
/* Print the result's `warnings`, if it has any. */
void gateway_show_warnings(const json_t *result);
/* Warn that a pending handover survives the command's transaction. */
void gateway_note_handover(const struct gateway *g);
/* Returns false if nothing was sent. */
bool gateway_show_sent(const json_t *result);
/* Whether gateway_send() sends transactions. */
bool gateway_sends(const struct gateway *g);

#define OPTION_FROM(who)                                                       \
	{                                                                      \
		"from", "KEY|ADDRESS", false,                                  \
			who ". With the address of a Safe or another wallet, " \
			    "print the transaction for that wallet instead "   \
			    "of sending it"                                    \
	}

#endif
