/* The gateway of one chain, for the commands that look after it. With
 * --gateway and --endpoint no node is asked: there may be none any more. */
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
	uint64_t epoch; /* that the network has for it; 0: no node was asked */
	struct evm_key *key;
	struct arena arena;   /* for calls */
	struct err_text text; /* of the last error */
};

/* A whole command: opens the gateway of --chain, or of the main chain, and the
 * EVM key that the option `key` names, unless that is NULL; lets `work` fill
 * the result, and shows it. Returns the exit code. */
int gateway_command(struct cli *cli, const char *key,
		    enum err (*work)(struct gateway *g, json_t *result),
		    void (*show)(struct cli *cli, const json_t *result));

/* ERR_WRONG_STATE: it has the code of the first release, and no terms. */
enum err gateway_terms(struct chain_terms *out, struct chain_client *c,
		       const struct evm_address *gateway,
		       struct err_text *text) MUST_USE;
/* Does its vault refuse all stake, as that of a second chain? */
enum err gateway_vault_is_closed(bool *closed, struct chain_client *c,
				 const struct evm_address *vault,
				 struct err_text *text) MUST_USE;
/* One word of what it answers to a function with this argument; NULL: none. */
enum err gateway_word(struct gateway *g, struct u256 *out, const char *function,
		      const struct hash *argument, unsigned index) MUST_USE;
enum err gateway_number(struct gateway *g, uint64_t *out, const char *function,
			const struct hash *argument, unsigned index) MUST_USE;
/* Words of standing(). */
enum { STANDING_HELD = 4, STANDING_TIME = 6 };

/* Append the --action by which a proposal lets it call itself so, having tried
 * that it could now. */
enum err gateway_action(struct gateway *g, json_t *actions, struct bytes data,
			uint64_t gas) MUST_USE;
/* The command that proposes them. */
void gateway_show_proposal(const char *title, const json_t *actions);

/* A transaction of the key, or with --dry-run whether it would work. Puts
 * `data` and `tx` into the result. */
enum err gateway_send(struct gateway *g, json_t *result,
		      struct bytes data) MUST_USE;
/* An order of the key without receiver and data. */
struct chain_order gateway_order(const struct gateway *g);
/* Two lines: which gateway; and what gateway_send did. */
void gateway_show(const json_t *result);
void gateway_show_sent(const json_t *result);

#endif
