/* The `chain status` command. */
#include "cli/core/cli.h"

#include "base/span.h"
#include "cli/core/render.h"
#include "cli/evm/gateway_state.h"
#include "governance/params.h"

#include <stdio.h>
#include <string.h>

static void show_calls(const json_t *calls)
{
	if (!json_is_object(calls))
		return;
	printf("  calls       %s in the last 24 hours, %s a day at the current "
	       "rate",
	       show_thousands(json_get_text(calls, "last_day")),
	       show_thousands(json_get_text(calls, "per_day")));
	if (json_get_number(calls, "budget"))
		printf(", budget of %s %s",
		       show_thousands(json_get_text(calls, "budget")),
		       show_mark(!json_get_flag(calls, "over_budget")));
	putchar('\n');
}

static void show_blocks(const json_t *c)
{
	if (!json_get_flag(c, "configured")) {
		puts("  this node is not configured for this chain; a "
		     "validator "
		     "needs \"chain adopt\" and then a restart");
		return;
	}
	/* A node does not reveal its RPC endpoint over HTTP. */
	printf("  endpoint    %s %s\n",
	       json_get_text(c, "endpoint")[0] ? json_get_text(c, "endpoint")
					       : "(not disclosed)",
	       json_get_flag(c, "reachable")	? show_mark(true)
	       : json_get_text(c, "problem")[0] ? "not used ✗"
						: "not contacted yet");
	show_calls(json_object_get(c, "calls"));
	if (json_get_number(c, "head")) {
		printf("  block       %s",
		       show_thousands(json_get_text(c, "head")));
		printf(", finalised %s\n",
		       show_thousands(json_get_text(c, "final")));
	}
	if (json_object_get(c, "gateway_age_ms"))
		printf("  gateway     last read %s ago; \"chain policy\" reads "
		       "it now\n",
		       show_duration(json_get_number(c, "gateway_age_ms")));
	if (json_get_text(c, "endpoint_warning")[0])
		printf("  warning     %s\n",
		       json_get_text(c, "endpoint_warning"));
	if (json_get_text(c, "problem")[0])
		printf("  problem     %s\n", json_get_text(c, "problem"));
}

/* Only where it does not yet count on the validators of now, or will soon count
 * on others. */
static void show_followers(const json_t *c)
{
	uint64_t epoch = json_get_number(c, "epoch");
	uint64_t there = json_get_number(c, "gateway_epoch");
	const json_t *r;
	size_t i;

	if (there > 0 && there < epoch)
		printf("  validators  the gateway is behind the validator set "
		       "by %s\n",
		       show_some(epoch - there, "change"));
	json_array_foreach (json_object_get(c, "rotations"), i, r) {
		const json_t *s = json_object_get(r, "signed");

		if (json_get_flag(r, "certified"))
			continue;
		printf("  next set    for gateway epoch %s, signed by weight "
		       "%s (%s required); %s missing\n",
		       json_get_text(r, "epoch"), json_get_text(s, "weight"),
		       json_get_text(s, "needed"),
		       show_some(json_array_size(json_object_get(r, "missing")),
				 "signature"));
	}
}

static void show_spending(const json_t *c)
{
	const uint64_t period_ms = json_get_number(c, "spent_period_ms");
	char span[SPAN_BYTES];

	if (!json_get_text(c, "spent_gas")[0])
		return;
	printf("  spent       %s",
	       show_coins(c, json_get_text(c, "spent_wei")));
	printf(" (%s gas, %s) ", show_thousands(json_get_text(c, "spent_gas")),
	       show_some(json_get_number(c, "spent_transactions"),
			 "transaction"));
	if (period_ms < MS_DAY)
		printf("in the %s since the node started\n",
		       span_text(span, period_ms));
	else
		puts("in the last 24 hours");
}

static void show_money(const json_t *c)
{
	const json_t *payer = json_object_get(c, "payer");
	const json_t *vault = json_object_get(c, "vault");

	/* Before anybody was asked, nobody knows what it has. */
	if (json_is_object(payer) && !json_get_number(c, "head"))
		printf("  payer       %s\n", json_get_text(payer, "address"));
	else if (json_is_object(payer))
		printf("  payer       %s, %s%s\n",
		       json_get_text(payer, "address"),
		       show_coins(c, json_get_text(payer, "balance_wei")),
		       json_get_flag(c, "payer_has_code")
			       ? ": has code, so it cannot relay ✗"
		       : json_get_flag(payer, "low") ? ": balance too low ✗"
						     : "");
	if (json_get_flag(payer, "low"))
		printf("              needs at least %s at the current fees\n",
		       show_coins(c, json_get_text(payer, "needed_wei")));
	show_spending(c);
	if (json_get_flag(c, "vault_closed")) {
		puts("  vault       closed: it accepts no deposits");
		return;
	}
	if (json_is_object(vault))
		printf("  vault       %s %s\n",
		       show_tokens(json_get_text(vault, "state")),
		       json_get_flag(vault, "equal")
			       ? show_mark(true)
			       : "in the ledger, but the contract differs ✗");
	if (json_is_object(vault) && !json_get_flag(vault, "equal") &&
	    json_get_text(c, "vault_tokens")[0])
		printf("              the contract counts %s and owns %s\n",
		       show_tokens(json_get_text(vault, "contract")),
		       show_tokens(json_get_text(c, "vault_tokens")));
	if (json_get_number(c, "unbacked") && !json_get_flag(c, "closing"))
		printf("  unbacked    %s of stake have no tokens in the "
		       "vault\n",
		       show_tokens(json_get_text(c, "unbacked")));
	/* The smallest deposit is one token, so backing the few micro-tokens of
	 * a membership network always leaves a fraction. */
	if (json_get_number(c, "excess_backing") >= TOKEN &&
	    !json_get_text(c, "reconcile")[0])
		printf("  excess      %s in the vault beyond all stake, which "
		       "no account can withdraw\n",
		       show_tokens(json_get_text(c, "excess_backing")));
	if (json_get_text(c, "deposits_refused")[0])
		printf("  deposits    refused: %s\n",
		       json_get_text(c, "deposits_refused"));
}

static void show_safeguards(const json_t *c)
{
	static const char *const TIMES[][2] = {
		{"frozen_since_ms", "FROZEN      by the guards since"},
		{"rotation_from_ms",
		 "rotation    delayed by the gateway until"},
		{"handover_from_ms",
		 "HANDOVER    another network can take over at"},
	};

	if (json_get_text(c, "safe")[0])
		printf("  Safe        %s\n", json_get_text(c, "safe"));
	if (json_get_flag(c, "module_disabled"))
		puts("  module      disabled: due payments are cancelled; "
		     "\"chain doctor\" lists the decisions that could still "
		     "execute");
	if (json_get_text(c, "retired_module")[0])
		printf("  ALARM       the closed contract %s can still spend "
		       "the Safe %s; its owners must call disableModule\n",
		       json_get_text(c, "retired_module"),
		       json_get_text(c, "retired_safe"));
	if (json_get_flag(c, "keys_stolen") &&
	    json_get_number(c, "frozen_since_ms"))
		puts("  ALARM       chain keys were stolen; the freeze must "
		     "remain until the gateway has new keys");
	else if (json_get_flag(c, "keys_stolen"))
		printf("  ALARM       chain keys were stolen, unless a restore "
		       "explains this; after a theft, the guards must run "
		       "\"%s\"\n",
		       gateway_stop_command(
			       json_get_number(c, "gateway_version")));
	for (size_t i = 0; i < sizeof(TIMES) / sizeof(TIMES[0]); i++)
		if (json_get_number(c, TIMES[i][0]))
			printf("  %s %s\n", TIMES[i][1],
			       show_time(json_get_number(c, TIMES[i][0])));
}

static const char *state_of(const json_t *c)
{
	if (json_get_flag(c, "closing"))
		return "closing";
	if (json_get_flag(c, "closed"))
		return "closed";
	return json_get_flag(c, "open") ? "open" : "not open yet";
}

static void show_chains(struct cli *cli, const json_t *list)
{
	const json_t *c;
	size_t i;

	(void)cli;
	if (json_array_size(list) == 0)
		puts("this network has no EVM chain; add one with \"chain "
		     "deploy\" or \"chain adopt\", and then restart the node");
	json_array_foreach (list, i, c) {
		printf("chain %s%s, %s\n", show_chain_id(c),
		       json_get_flag(c, "main") ? " (the main chain)" : "",
		       state_of(c));
		if (json_get_flag(c, "closed"))
			printf("  reopens     with gateway epoch %s and nonce "
			       "%s\n",
			       json_get_text(c, "first_epoch"),
			       json_get_text(c, "first_nonce"));
		/* The node counts the attestations of its own contracts. */
		if (!json_get_flag(c, "open") && json_get_flag(c, "configured"))
			printf("  attested    by %s so far\n",
			       show_some(json_get_number(c, "said"),
					 "validator"));
		show_blocks(c);
		if (json_get_flag(c, "anchor_only"))
			printf("  anchors     only, at the gateway %s\n",
			       json_get_text(json_object_get(c, "contracts"),
					     "gateway"));
		else if (!json_get_flag(c, "closed"))
			printf("  settled     the first %s of %s chain "
			       "batches\n",
			       json_get_text(c, "settled"),
			       json_get_text(c, "next_nonce"));
		if (json_get_number(c, "held"))
			printf("  delayed     %s by the gateway; \"execution "
			       "list\" shows until when\n",
			       json_get_text(c, "held"));
		show_safeguards(c);
		show_followers(c);
		show_money(c);
	}
}

static int cmd_CHAIN_STATUS(struct cli *cli)
{
	return cli_show(cli, "chain.status", NULL, show_chains);
}

const struct cli_command COMMAND_CHAIN_STATUS = {
	.words = "chain status",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Show the network's EVM chains as this node sees them",
	.output = OUTPUT_OF("chain.status"),
	.run = cmd_CHAIN_STATUS,
};
