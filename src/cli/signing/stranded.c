#include "cli/signing/stranded.h"

#include "admin/json/json.h"
#include "cli/core/network_rules.h"
#include "cli/signing/recipients.h"
#include "cli/signing/sign.h"

#include <strings.h>

#define CAUSE "the network cannot reach the contracts of a closed chain"

static const json_t *find_chain(const json_t *rows, uint64_t chain)
{
	for (size_t i = 0; i < json_array_size(rows); i++)
		if (json_get_number(json_array_get(rows, i), "chain") == chain)
			return json_array_get(rows, i);
	return NULL;
}

static void add_unreadable(struct losses *losses)
{
	losses_add(
		losses, (struct loss){.kind = LOSS_UNKNOWN},
		"no node reports all balances on the chain to be closed",
		"use the admin socket of a validator that reaches the chain");
}

static struct loss loss_of_balance(const json_t *balance, const json_t *status)
{
	const char *token = json_get_text(balance, "token");
	const json_t *contracts = json_object_get(status, "contracts");
	struct loss loss = {.kind = LOSS_COIN};

	if (evm_address_parse(&loss.token, token))
		loss.kind = strcasecmp(token, json_get_text(contracts, "token"))
				    ? LOSS_TOKEN
				    : LOSS_STAKE;
	if (!u256_parse_amount(&loss.amount, json_get_text(balance, "amount")))
		loss.kind = LOSS_UNKNOWN;
	return loss;
}

static void add_treasury(struct losses *losses, struct cli *cli,
			 const json_t *status, const char *remedy)
{
	json_t *treasury = rules_lookup(cli, "treasury.get",
					json_pack("{sb}", "fresh", true));
	const json_t *row = find_chain(json_object_get(treasury, "chains"),
				       json_get_number(status, "chain"));
	const json_t *balances = json_object_get(row, "balances");

	/* A Safe keeps its funds. Contracts for anchors have no row. */
	if (!json_object_get(status, "safe") && !json_object_get(row, "safe")) {
		for (size_t i = 0; i < json_array_size(balances); i++)
			losses_add(losses,
				   loss_of_balance(json_array_get(balances, i),
						   status),
				   CAUSE, remedy);
		if (!treasury || json_get_text(row, "problem")[0])
			add_unreadable(losses);
	}
	json_decref(treasury);
}

static bool takes_deposits(struct cli *cli, const json_t *status)
{
	return !json_get_flag(status, "vault_closed") &&
	       !json_get_flag(status, "anchor_only") && !cli_power_token(cli) &&
	       !rules_has_equal_votes(cli);
}

void stranded_add(struct losses *losses, struct cli *cli,
		  const struct action_close_chain *action)
{
	json_t *chains = cli_signs_offline(cli)
				 ? NULL
				 : rules_lookup(cli, "chain.status", NULL);
	const json_t *status = find_chain(chains, action->chain);
	const json_t *vault = json_object_get(status, "vault");
	const bool loses_vault = json_get_flag(status, "main") &&
				 recipient_is_ownerless(&action->stake_to);
	/* The node's reading of the vault may precede the latest deposit. */
	const uint64_t read = json_get_number(status, "vault_tokens");
	const uint64_t recorded = json_get_number(vault, "state");
	const uint64_t stake = read > recorded ? read : recorded;

	if (!chains)
		add_unreadable(losses);
	/* The ledger refuses to close any other chain. */
	if (json_get_flag(status, "open") &&
	    !json_get_flag(status, "closing")) {
		add_treasury(losses, cli, status,
			     loses_vault && stake
				     ? "pay out the treasury first, and give "
				       "close-chain a usable stake-to=ADDRESS"
				     : "pay out the treasury first");
		if (loses_vault)
			losses_add(
				losses, loss_of_stake(stake), CAUSE,
				"give close-chain a usable stake-to=ADDRESS");
		if (loses_vault && !json_is_object(vault) &&
		    !json_object_get(status, "vault_tokens") &&
		    takes_deposits(cli, status))
			add_unreadable(losses);
	}
	json_decref(chains);
}
