/* What was decided for chains, and what came of it there. */
#include "cli/core/cli.h"

#include "cli/core/waiting_text.h"
#include "cli/core/options.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/payment_text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* The state discards the signatures at the deadline, which a delayed chain
 * batch outlasts. */
static bool has_lost_signatures(const json_t *row)
{
	const json_t *s = json_object_get(row, "signed");
	const char *state = json_get_text(row, "state");

	return json_get_number(s, "weight") == 0 &&
	       !json_get_flag(row, "foreign") &&
	       (!strcmp(state, "certified") || !strcmp(state, "executed") ||
		!strcmp(state, "failed"));
}

static const char *signed_text(struct cli *cli, const json_t *row)
{
	static char cell[64];
	const json_t *s = json_object_get(row, "signed");

	(void)cli;
	if (has_lost_signatures(row))
		return "yes";
	snprintf(cell, sizeof(cell), "%s (%s needed)",
		 json_get_text(s, "weight"), json_get_text(s, "needed"));
	return cell;
}

/* The explanation of an outcome that has no transaction on the chain, or
 * NULL. */
static const char *unsettled_text(const json_t *row)
{
	const char *state = json_get_text(row, "state");

	if (strcmp(state, "abandoned") == 0)
		return "result unknown: the chain was closed; check the old "
		       "gateway before you pay again";
	if (strcmp(state, "lost") == 0)
		return "the EVM chain lost this chain batch, so it has no "
		       "effect";
	return NULL;
}

/* Whether the chain batch has no outcome yet and its gateway is frozen. */
static bool is_frozen(struct cli *cli, const json_t *batch)
{
	const json_t *row;
	bool frozen = false;
	json_t *chains;
	size_t i;

	if (unsettled_text(batch) ||
	    json_is_object(json_object_get(batch, "settled")))
		return false;
	chains = rules_lookup(cli, "chain.status", NULL);
	json_array_foreach (chains, i, row)
		if (json_get_number(row, "chain") ==
		    json_get_number(batch, "chain"))
			frozen = json_get_number(row, "frozen_since_ms") != 0;
	json_decref(chains);
	return frozen;
}

static bool is_set_aside(const json_t *batch)
{
	return json_get_flag(json_object_get(batch, "relay"), "set_aside");
}

/* What came of it, or what keeps it. */
static const char *news_text(struct cli *cli, const json_t *row)
{
	const json_t *settled = json_object_get(row, "settled");
	const json_t *relay = json_object_get(row, "relay");
	const char *problem = json_get_text(relay, "problem");
	const char *failure =
		json_get_text(json_object_get(row, "simulation"), "reason");
	static char cell[64 + ERR_TEXT_BYTES];

	if (unsettled_text(row))
		return unsettled_text(row);
	if (json_get_text(row, "cause")[0])
		return json_get_text(row, "cause");
	if (json_get_text(settled, "reason")[0])
		return json_get_text(settled, "reason");
	if (!json_get_flag(row, "foreign") &&
	    strcmp(json_get_text(json_object_get(row, "waiting"), "cause"),
		   "cancellation") == 0)
		return waiting_text_cause(row);
	if (json_get_number(relay, "held_until_ms")) {
		if (is_frozen(cli, row))
			return json_get_flag(row, "foreign")
				       ? "UNAUTHORISED, the gateway is frozen"
				       : "the gateway is frozen";
		if (failure[0] && problem[0])
			return problem;
		snprintf(cell, sizeof(cell), "%sdelayed until %s",
			 json_get_flag(row, "foreign") ? "UNAUTHORISED, " : "",
			 show_time(json_get_number(relay, "held_until_ms")));
		return cell;
	}
	if (json_get_flag(row, "foreign"))
		return "UNAUTHORISED";
	if (is_set_aside(row) && is_frozen(cli, row))
		return "the gateway is frozen";
	if (json_get_number(settled, "block") == 0) {
		if (!json_is_object(relay) && json_object_get(row, "waiting"))
			return waiting_text_cause(row);
		if (problem[0] || !failure[0])
			return problem;
		snprintf(cell, sizeof(cell), "would fail: %s", failure);
		return cell;
	}
	snprintf(cell, sizeof(cell), "block %s",
		 show_thousands(json_get_text(settled, "block")));
	return cell;
}

static void show_list(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"CHAIN", "chain", CELL_DIGITS, NULL},
		{"NONCE", "nonce", CELL_NUMBER, NULL},
		{"PROPOSAL", "proposal", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"SIGNED", "signed", CELL_TEXT, signed_text},
		{"", "state", CELL_TEXT, news_text},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

static int cmd_EXECUTION_LIST(struct cli *cli)
{
	json_t *params = json_object();
	const uint64_t proposal = cli_value(cli, "proposal", 0);

	if (proposal)
		json_put(params, "proposal", json_u64(proposal));
	return cli_list(cli, "execution.list", params, "executions", show_list);
}

static const struct cli_option EXECUTIONS_OPTIONS[] = {
	{"proposal", "NUMBER", false,
	 "List only the chain batches of this proposal", VALUE_SERIAL, 0,
	 UINT32_MAX},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_EXECUTION_LIST = {
	.words = "execution list",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "List chain batches, newest first",
	.details =
		"A chain batch contains the calls that a proposal or a stake "
		"withdrawal makes on an EVM chain. SIGNED shows the validator "
		"weight that has signed it and the weight required.",
	.options = EXECUTIONS_OPTIONS,
	.list = {RPC_EXECUTION_LIST, "executions[]"},
	.run = cmd_EXECUTION_LIST,
};

/* ---- One ---- */

static void show_settled(const json_t *batch)
{
	static const char TAKEN[] = "NonceTaken";
	const json_t *s = json_object_get(batch, "settled");

	if (!json_is_object(s))
		return;
	printf("%-9s in block %s, transaction %s\n",
	       strncmp(json_get_text(s, "reason"), TAKEN, strlen(TAKEN)) == 0
		       ? "not run:  another chain batch took its nonce"
		       : json_get_text(s, "outcome"),
	       show_thousands(json_get_text(s, "block")),
	       json_get_text(s, "tx"));
	if (json_get_text(s, "reason")[0])
		printf("reason    %s\n", json_get_text(s, "reason"));
	printf("relayed   by %s for %s\n", json_get_text(s, "relayer"),
	       show_coins(batch, json_get_text(s, "fee_wei")));
}

/* From the transaction to what follows from it nothing else happens. */
static void show_reported(const json_t *o)
{
	const json_t *r = json_object_get(o, "reported");

	if (json_is_object(r) &&
	    strcmp(json_get_text(o, "state"), "certified") == 0)
		printf("reported  as finalised by weight %s of %s\n",
		       json_get_text(r, "weight"), json_get_text(r, "total"));
}

static void show_relay(const json_t *r, bool frozen)
{
	if (!json_is_object(r))
		return;
	printf("this node %s", json_get_text(r, "state"));
	if (json_get_number(r, "attempts"))
		printf(", %s",
		       show_some(json_get_number(r, "attempts"), "attempt"));
	if (json_get_text(r, "tx")[0])
		printf(", last %s", json_get_text(r, "tx"));
	putchar('\n');
	if (json_get_number(r, "held_until_ms") && !frozen)
		printf("delayed   by the gateway until %s\n",
		       show_time(json_get_number(r, "held_until_ms")));
	if (json_get_text(r, "problem")[0])
		printf("problem   %s\n", json_get_text(r, "problem"));
}

static void show_trial(const json_t *s, bool frozen)
{
	if (!json_is_object(s))
		return;
	if (!json_get_flag(s, "ok"))
		printf("simulated it would FAIL %s  %s\n", show_mark(false),
		       json_get_text(s, "reason"));
	else if (!frozen)
		printf("simulated it would succeed %s\n", show_mark(true));
}

/* The description of a call that the node cannot decode is only its data. */
static void show_calls(struct cli *cli, const json_t *batch)
{
	const json_t *calls = json_object_get(batch, "calls");
	struct payment_text payments = {.cli = cli};
	const json_t *call;
	size_t i;

	json_array_foreach (calls, i, call) {
		const char *words = json_get_text(call, "words");

		printf("call      %-2zu %s\n", i + 1, words);
		if (strncmp(words, "0x", 2) == 0)
			printf("             to %s\n",
			       json_get_text(call, "target"));
		payment_text_show_call(&payments,
				       json_get_number(batch, "chain"), call);
	}
	assets_fini(&payments.assets);
}

static void show_proposal(struct cli *cli, uint64_t number)
{
	json_t *all = rules_lookup(cli, "execution.list",
				   cli_params_number("proposal", number));
	const size_t count =
		json_array_size(json_object_get(all, "executions"));

	printf("proposal  #%" PRIu64, number);
	if (count > 1)
		printf(", one of %zu separate payments; see `execution list`",
		       count);
	putchar('\n');
	json_decref(all);
}

static void show_execution(struct cli *cli, const json_t *o)
{
	const json_t *who = json_object_get(json_object_get(o, "signed"),
					    "validators"),
		     *key;
	const bool frozen = is_frozen(cli, o);
	size_t i;

	printf("chain %s, nonce %s: %s%s\n", show_chain_id(o),
	       json_get_text(o, "nonce"), json_get_text(o, "state"),
	       json_get_flag(o, "emergency") ? ", emergency" : "");
	if (json_get_number(o, "proposal"))
		show_proposal(cli, json_get_number(o, "proposal"));
	else if (json_get_flag(o, "foreign"))
		puts("WARNING   unauthorised: this nonce was used with the "
		     "validators' keys, but the ledger has no decision for it");
	else
		puts("purpose   stake withdrawals that were due, refunds, or "
		     "the vault's payout for close-chain");
	show_calls(cli, o);
	/* Retries outlast the signed deadline. */
	if (!is_set_aside(o) &&
	    strcmp(json_get_text(o, "state"), "failed") != 0)
		printf("deadline  %s\n",
		       show_time(json_get_number(o, "deadline_ms")));
	if (has_lost_signatures(o))
		puts("signed    yes; the ledger no longer keeps the "
		     "signatures");
	else
		printf("signed    by weight %s (%s required)\n",
		       json_get_text(json_object_get(o, "signed"), "weight"),
		       json_get_text(json_object_get(o, "signed"), "needed"));
	json_array_foreach (who, i, key)
		printf("          %s\n",
		       show_account(cli, json_string_value(key)));
	if (json_get_number(o, "cancel_weight") &&
	    !json_get_flag(o, "cancelling"))
		printf("cancel    signed by weight %s\n",
		       json_get_text(o, "cancel_weight"));
	if (frozen)
		puts("FROZEN    the gateway executes nothing, and lifting the "
		     "freeze cancels every delayed chain batch");
	show_trial(json_object_get(o, "simulation"), frozen);
	show_relay(json_object_get(o, "relay"), frozen);
	waiting_text_show(o);
	show_reported(o);
	if (json_get_text(o, "cause")[0])
		printf("cause     %s\n", json_get_text(o, "cause"));
	if (unsettled_text(o))
		printf("outcome   %s\n", unsettled_text(o));
	else
		show_settled(o);
}

/* PROPOSAL, or CHAIN NONCE. */
static json_t *take_batch(struct cli *cli, struct err_text *text)
{
	uint64_t first = 0, second = 0;
	json_t *params;

	if (cli_word_number(cli, 0, &first, text) ||
	    (cli->word_count > 1 && cli_word_number(cli, 1, &second, text)))
		return NULL;
	if (cli->word_count == 1)
		return cli_params_number("proposal", first);
	params = cli_params_number("chain", first);
	json_put(params, "nonce", json_u64(second));
	return params;
}

static int with_batch(struct cli *cli, const char *method)
{
	struct err_text text = {""};
	json_t *params = take_batch(cli, &text);

	return params ? cli_show(cli, method, params, show_execution)
		      : cli_fail_code(cli, ERR_USAGE, text.text);
}

static int cmd_EXECUTION_SHOW(struct cli *cli)
{
	return with_batch(cli, "execution.show");
}

static const struct cli_field EXECUTION_SHOW_OUTPUT[] = {
	OUT_FROM("", "execution.show"),
	OUT_GROUP("", REQUEST_OUTPUT),
	OUT_END,
};

const struct cli_command COMMAND_EXECUTION_SHOW = {
	.words = "execution show",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 1,
	.arguments_max = 2,
	.arguments = "PROPOSAL | CHAIN NONCE",
	.doc = "Show a chain batch's calls, signers and outcome",
	.output = EXECUTION_SHOW_OUTPUT,
	.run = cmd_EXECUTION_SHOW,
};

static int cmd_EXECUTION_RETRY(struct cli *cli)
{
	return with_batch(cli, "execution.retry");
}

const struct cli_command COMMAND_EXECUTION_RETRY = {
	.words = "execution retry",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "CHAIN NONCE",
	.doc = "Relay a chain batch from this node now",
	.is_local = true,
	.details = "The node sends the chain batch without waiting for its "
		   "relayer slot. Also use this command to resend a chain "
		   "batch that the EVM chain lost after it was finalised.",
	.output = EXECUTION_SHOW_OUTPUT,
	.run = cmd_EXECUTION_RETRY,
};

static int cmd_EXECUTION_CANCEL(struct cli *cli)
{
	int failed = with_batch(cli, "execution.cancel");

	if (!failed && !cli->dry_run)
		cli_note(cli, "this validator will sign the cancellation; it "
			      "takes effect once more than two thirds of the "
			      "validator weight has signed");
	return failed;
}

const struct cli_command COMMAND_EXECUTION_CANCEL = {
	.words = "execution cancel",
	.group = CLI_GROUP_CHAIN,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "CHAIN NONCE",
	.doc = "Sign a chain batch's cancellation as this validator",
	.is_local = true,
	.details = "The chain batch is cancelled once validators with more "
		   "than two thirds of the weight have signed. This also works "
		   "for a chain batch that the gateway is delaying.",
	.output = EXECUTION_SHOW_OUTPUT,
	.run = cmd_EXECUTION_CANCEL,
};
