#include "cli/signing/recipients.h"

#include "admin/json/json.h"
#include "chain/abi.h"
#include "chain/call_result.h"
#include "cli/core/network_rules.h"
#include "cli/signing/assets.h"
#include "cli/signing/sign.h"
#include "governance/elections/definition.h"

#include <stdio.h>

/* Ethereum's precompiled contracts have the addresses 0x1 to 0x11 and 0x100.
 * Other chains use the addresses in between. */
#define PRECOMPILE_LAST 0x100u

static bool is_precompile(const struct evm_address *address)
{
	unsigned number = 0;

	for (size_t i = 0; i < EVM_ADDRESS_BYTES; i++) {
		number = number << 8 | address->b[i];
		if (number > PRECOMPILE_LAST)
			return false;
	}
	return number != 0;
}

/* `token` is NULL for the native coin. */
static const char *payment_problem(const struct evm_address *to,
				   const struct evm_address *token,
				   const struct chain_contracts *ours)
{
	if (evm_address_is_zero(to))
		return "the address zero";
	if (is_precompile(to))
		return "an address reserved for precompiled contracts";
	if (token && evm_address_equal(to, token))
		return "the token's own contract";
	if (token && ours && evm_address_equal(to, &ours->token))
		return "the contract of the network's token";
	if (ours && evm_address_equal(to, &ours->vault))
		return "the stake vault";
	if (ours && evm_address_equal(to, &ours->parameters))
		return "the parameters contract";
	return NULL;
}

/* A call may pay the vault, which replaces tokens that the vault has lost. */
static const char *call_problem(const struct action_call *action)
{
	const struct chain_call outer = {.target = action->target,
					 .data = action->data};
	const struct chain_call call = call_unwrap(&outer);
	struct evm_address to, token = call.target;
	struct reader r;

	if (!u256_is_zero(&action->value) &&
	    evm_address_is_zero(&action->target))
		return payment_problem(&action->target, NULL, NULL);
	if (abi_begin(&r, call.data, "sendNative(address,uint256)"))
		token = (struct evm_address){{0}};
	else if (abi_begin(&r, call.data,
			   "sendToken(address,address,uint256)") ||
		 abi_begin(&r, call.data,
			   "sendERC721(address,address,uint256)"))
		word_read_address(&r, &token);
	else if (!abi_begin(&r, call.data, "transfer(address,uint256)"))
		return NULL;
	word_read_address(&r, &to);
	return r.bad ? NULL : payment_problem(&to, &token, NULL);
}

const char *recipient_problem(const struct action *action,
			      const struct chain_contracts *ours)
{
	const struct action_transfer *t = &action->transfer;

	if (action->kind == ACTION_TRANSFER)
		return payment_problem(&t->to, t->has_token ? &t->token : NULL,
				       ours);
	return action->kind == ACTION_CALL ? call_problem(&action->call) : NULL;
}

/* The contracts of a chain, and its Safe or zeros. If *chain is 0, it is set to
 * the main chain.
 * Returns false if the node does not report the contracts. */
static bool find_contracts(struct cli *cli, struct chain_contracts *out,
			   struct evm_address *safe, uint64_t *chain)
{
	json_t *chains = cli_signs_offline(cli)
				 ? NULL
				 : rules_lookup(cli, "chain.status", NULL);
	const json_t *row;
	bool found = false;
	size_t i;

	json_array_foreach (chains, i, row) {
		const json_t *c = json_object_get(row, "contracts");

		if (*chain ? json_get_number(row, "chain") != *chain
			   : !json_get_flag(row, "main"))
			continue;
		*chain = json_get_number(row, "chain");
		found = json_get_contracts(c, out);
		if (!evm_address_parse(safe, json_get_text(row, "safe")))
			*safe = (struct evm_address){{0}};
	}
	json_decref(chains);
	return found;
}

/* Funds at these addresses are not lost, because a proposal can move them, but
 * the sender has probably made a mistake. Returns NULL for other addresses. */
static const char *own_recipient(const struct evm_address *to,
				 const struct chain_contracts *ours,
				 const struct evm_address *safe)
{
	const bool has_safe = !evm_address_is_zero(safe);

	if (evm_address_equal(to, &ours->gateway))
		return "the gateway, where only a proposal with a call can "
		       "move the funds";
	if (evm_address_equal(to, &ours->treasury))
		return has_safe ? "the treasury contract, where tokens remain "
				  "until somebody calls forward(token) to move "
				  "them to the Safe"
				: "the network's own treasury";
	if (has_safe && evm_address_equal(to, safe))
		return "the Safe that is the network's own treasury";
	return NULL;
}

static enum err check_withdrawal(struct cli *cli, struct assets *assets,
				 const struct evm_address *to,
				 struct err_text *text)
{
	struct chain_contracts ours = {0};
	struct evm_address safe = {{0}};
	uint64_t chain = 0;
	const char *own;

	if (is_precompile(to))
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "cannot withdraw to an address reserved for "
			       "precompiled contracts, because the tokens "
			       "would be lost");
	if (!find_contracts(cli, &ours, &safe, &chain))
		return ERR_OK;
	if (evm_address_equal(to, &ours.vault) ||
	    evm_address_equal(to, &ours.token))
		return err_set(text, ERR_MALFORMED,
			       "cannot withdraw to the vault or the token "
			       "contract, because the tokens would be lost");
	if (evm_address_equal(to, &ours.parameters))
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "cannot withdraw to the parameters contract, "
			       "because the tokens would be lost");
	if (assets_has_token(assets, cli, chain, to))
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "cannot withdraw to another token's contract, "
			       "because the tokens would be lost");
	own = own_recipient(to, &ours, &safe);
	if (own)
		cli_note(cli, "warning: the withdrawal goes to %s", own);
	return ERR_OK;
}

/* The native coin is exempt, because a wrapped coin accepts it as a deposit. */
static bool is_paid_to_token(struct cli *cli, struct assets *assets,
			     const struct action *a)
{
	return a->kind == ACTION_TRANSFER && a->transfer.has_token &&
	       assets_has_token(assets, cli, a->transfer.chain,
				&a->transfer.to);
}

/* The contracts of the chain that was looked up last. */
struct known_chain {
	uint64_t id;
	bool is_known;
	struct chain_contracts ours;
	struct evm_address safe;
};

static enum err check_actions(struct cli *cli, struct assets *assets,
			      struct known_chain *chain, const char *prefix,
			      const struct action_list *actions,
			      struct err_text *text)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const char *problem, *own = NULL;

		if (a->kind == ACTION_TRANSFER &&
		    a->transfer.chain != chain->id) {
			chain->id = a->transfer.chain;
			chain->is_known = find_contracts(
				cli, &chain->ours, &chain->safe, &chain->id);
		}
		problem = recipient_problem(a, chain->is_known ? &chain->ours
							       : NULL);
		if (!problem && is_paid_to_token(cli, assets, a))
			problem = "another token's contract";
		if (problem)
			return err_set(text, ERR_UNUSABLE_RECIPIENT,
				       "%saction %u pays to %s, where nobody "
				       "could use the funds",
				       prefix, i + 1, problem);
		if (a->kind == ACTION_TRANSFER && chain->is_known)
			own = own_recipient(&a->transfer.to, &chain->ours,
					    &chain->safe);
		if (own)
			cli_note(cli, "warning: %saction %u pays to %s", prefix,
				 i + 1, own);
	}
	return ERR_OK;
}

static enum err check_payload(struct cli *cli, struct assets *assets,
			      const struct payload *payload,
			      const struct action_list *actions,
			      struct err_text *text)
{
	struct election_definition d;
	struct known_chain chain = {0};
	enum err e = ERR_OK;

	if (payload->kind == PAYLOAD_WITHDRAW)
		return check_withdrawal(cli, assets, &payload->withdraw.to,
					text);
	if (payload->kind == PAYLOAD_TRANSFER &&
	    !public_key_is_usable(&payload->transfer.to))
		return err_set(text, ERR_UNUSABLE_RECIPIENT,
			       "the recipient is not a valid public key, so "
			       "the stake would be lost; an EVM address cannot "
			       "receive stake");
	if (!election_of_actions(&d, actions))
		return check_actions(cli, assets, &chain, "", actions, text);
	for (uint32_t i = 0; !e && i < d.option_count; i++) {
		struct action room[LIMIT_ACTIONS];
		const struct action_list own =
			election_option_actions(&d.options[i], room);
		char prefix[32];

		snprintf(prefix, sizeof(prefix), "option %u: ", i + 1);
		e = check_actions(cli, assets, &chain, prefix, &own, text);
	}
	return e;
}

enum err recipients_check(struct cli *cli, const struct payload *payload,
			  const struct action_list *actions,
			  struct err_text *text)
{
	struct assets assets = {0};
	const enum err e = check_payload(cli, &assets, payload, actions, text);

	assets_fini(&assets);
	return e;
}
