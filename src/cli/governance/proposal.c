/* Proposals: listed, shown, and what is signed to bring them on their way. */
#include "cli/governance/proposal.h"

#include "admin/schema/unknown_name.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/waiting_text.h"
#include "cli/core/names.h"
#include "cli/core/network_rules.h"
#include "cli/core/input.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/policy_race.h"
#include "cli/governance/ballot_form.h"
#include "cli/governance/calls.h"
#include "cli/governance/review.h"
#include "cli/governance/tally.h"
#include "cli/members/register.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/call_defaults.h"
#include "cli/signing/newest_version.h"
#include "cli/signing/payload.h"
#include "cli/signing/losses.h"
#include "cli/signing/repeats.h"
#include "cli/signing/requirements.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"
#include "cli/signing/upgrades.h"
#include "cli/signing/validator_change.h"
#include "cli/core/choices.h"
#include "cli/elections/caveats.h"
#include "cli/elections/summary.h"
#include "cli/governance/record_source.h"
#include "cli/governance/representation.h"
#include "cli/signing/payment_text.h"
#include "governance/members/general_appeal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- Texts --- */

/* *out is the caller's, and NULL when neither option was given. */
static enum err take_description(struct cli *cli, char **out,
				 struct err_text *text)
{
	const char *file = cli_option(cli, "description-file");
	const char *given = cli_option(cli, "description");

	*out = NULL;
	if (file && given)
		return err_set(
			text, ERR_USAGE,
			"give --description or --description-file, not both");
	if (given) {
		*out = strdup(given);
		return ERR_OK;
	}
	if (!file)
		return ERR_OK;
	return input_text(cli, out, file, LIMIT_DESCRIPTION_BYTES, text);
}

/* --- Dates --- */

/* A date stays as it is without its option. */
static enum err take_dates(struct cli *cli, uint64_t *starts_ms,
			   uint64_t *ends_ms, struct err_text *text)
{
	*starts_ms = cli_value(cli, "from", *starts_ms);
	*ends_ms = cli_value(cli, "until", *ends_ms);
	if (*ends_ms && *ends_ms <= *starts_ms)
		return err_set(text, ERR_USAGE,
			       "--until must be later than --from");
	return ERR_OK;
}

/* --- Submission --- */

static void show_submitted(struct cli *cli, const json_t *value)
{
	uint64_t start = json_get_number(value, "voting_start_ms");
	uint64_t end = json_get_number(value, "voting_end_ms");

	if (json_get_number(value, "proposal") > 0)
		printf("proposal #%" PRIu64 "  id %s\n",
		       json_get_number(value, "proposal"),
		       json_get_text(value, "id"));
	if (start)
		printf("voting %s to %s%s\n", show_time(start), show_time(end),
		       tally_end_suffix(value));
	cli_show_sent(cli, value);
}

/* {"proposal","id","tx","height",…} from what tx.submit answered. */
int proposal_emit_submitted(struct cli *cli, json_t *result)
{
	static const char *const TIMES[] = {"voting_start_ms", "voting_end_ms"};
	json_t *number = json_object_get(result, "proposal"), *o, *shown;
	json_t *times = NULL;
	struct admin_error error;

	if (!number) {
		json_put(result, "proposal", json_null());
		json_put(result, "id", json_null());
		return cli_emit(cli, result, show_submitted);
	}
	o = json_object();
	json_object_set(o, "proposal", number);
	if (!cli_ask(cli, "proposal.get",
		     cli_params_number("proposal",
				       json_get_number(result, "proposal")),
		     &shown, &error)) {
		json_object_set(o, "id", json_object_get(shown, "id"));
		times = shown;
	}
	json_object_update(o, result);
	for (size_t i = 0; i < sizeof(TIMES) / sizeof(TIMES[0]); i++)
		json_object_set(o, TIMES[i], json_object_get(times, TIMES[i]));
	json_put_flag(o, "may_end_early",
		      json_get_flag(times, "may_end_early"));
	json_decref(times);
	json_decref(result);
	return cli_emit(cli, o, show_submitted);
}

int proposal_send(struct cli *cli, const struct payload *payload)
{
	struct payload completed = *payload;
	json_t *result;
	int failed = cli_takes(cli, "privacy")
			     ? privacy_complete(cli, &completed.submit,
						cli_flag(cli, "privacy"))
			     : CLI_EXIT_OK;

	if (failed)
		return failed;
	if (completed.kind == PAYLOAD_SUBMIT)
		calls_note_short_vote(cli, &completed.submit);
	failed = cli_transact(cli, &completed, &result);
	return failed || !result ? failed
				 : proposal_emit_submitted(cli, result);
}

enum err proposal_read_options(struct cli *cli, struct payload_submit *s,
			       char **description, struct err_text *text)
{
	const char *type =
		cli_takes(cli, "type") ? cli_option(cli, "type") : NULL;
	const char *title = cli_option(cli, "title");
	enum err e;

	s->type = proposal_type_from_name(type ? type : "standard");
	if (s->type == 0)
		return unknown_name_error(text, ERR_USAGE, "proposal type",
					  type, proposal_type_name);
	if (!title && !newest_version_is_requested(cli))
		return err_set(text, ERR_USAGE, "--title is required");
	e = take_description(cli, description, text);
	if (!e)
		e = take_dates(cli, &s->starts_ms, &s->ends_ms, text);
	if (!e)
		e = privacy_read_option(cli, &s->privacy, text);
	s->draft = cli_flag(cli, "draft");
	s->title = cli_bytes(title);
	s->description = cli_bytes(*description);
	return e;
}

enum err proposal_check_actions(struct cli *cli, const struct payload_submit *s,
				struct err_text *text)
{
	enum err e =
		actions_check(&s->actions, s->type, PROTOCOL_VERSION, text);

	if (!e)
		e = actions_admit(&s->actions, text);
	if (!e)
		e = call_targets_check(cli, s->type, &s->actions, text);
	return e ? e : policy_race_check_actions(cli, &s->actions, text);
}

static int cmd_PROPOSAL_SUBMIT(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_SUBMIT};
	struct err_text text = {""};
	char *description = NULL;
	struct arena arena;
	enum err e;
	int failed = CLI_EXIT_OK;

	arena_init(&arena, ACTION_SPECS_ARENA_BYTES);
	/* Whether a title is needed depends on the action, so a mistyped action
	 * is reported first. */
	if (!cli_option(cli, "title") && !newest_version_is_requested(cli) &&
	    action_specs_take(cli, "action", &payload.submit.actions, &arena,
			      &text) == ERR_USAGE)
		e = ERR_USAGE;
	else
		e = proposal_read_options(cli, &payload.submit, &description,
					  &text);
	if (!e && newest_version_is_requested(cli))
		failed = newest_version_fill(cli, &payload.submit, &arena);
	else if (!e)
		e = action_specs_take(cli, "action", &payload.submit.actions,
				      &arena, &text);
	if (!e && !failed && !cli_option(cli, "type"))
		e = requirements_derive_type(cli, &payload.submit.type,
					     &payload.submit.actions, 1, &text);
	if (!e && !failed)
		e = proposal_check_actions(cli, &payload.submit, &text);
	if (!failed)
		failed = e ? cli_fail_code(cli, e, text.text)
			   : proposal_send(cli, &payload);
	free(description);
	arena_fini(&arena);
	return failed;
}

#define OPTION_ACTION                                                          \
	{                                                                      \
		"action", "SPEC", true,                                        \
			"Action to execute if the proposal passes: a kind "    \
			"and its arguments; see ACTIONS in man bcai-gov"       \
	}

#define OPTION_ALLOW_UNSUPPORTED                                               \
	{                                                                      \
		"allow-unsupported", NULL, false,                              \
			"Allow an upgrade to a protocol version that the "     \
			"node does not support, even if the network cannot "   \
			"undo it"                                              \
	}

static const struct cli_option PROPOSE_OPTIONS[] = {
	OPTION_AS,
	{"type", "TYPE", false,
	 "Proposal type: standard, technical, emergency, constitutional, "
	 "treasury, parameter or crosschain (default: standard, or the type "
	 "that the actions need)"},
	OPTIONS_PROPOSAL,
	OPTION_ACTION,
	OPTION_PAY_AGAIN,
	OPTION_ACCEPT_LOSS,
	OPTION_ALLOW_UNSUPPORTED,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_PROPOSAL_SUBMIT = {
	.words = "proposal submit",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Submit a proposal or save it as a draft",
	.details = "Prints the number and the id of the new proposal. With "
		   "--action upgrade alone, it proposes the newest protocol "
		   "version, needs no title, and lists the rules that change "
		   "and the cases that could lock members out. Add --dry-run "
		   "to read that list first.",
	.options = PROPOSE_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_PROPOSAL_SUBMIT,
};

/* --- What becomes of it --- */

static int cmd_PROPOSAL_PUBLISH(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_PUBLISH};
	struct err_text text = {""};

	if (cli_word_ordinal(cli, 0, "proposals", &payload.publish.proposal,
			     &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_PROPOSAL_PUBLISH = {
	.words = "proposal publish",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Submit a draft for voting",
	.options = PAYING_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_PROPOSAL_PUBLISH,
};

/* What is not given stays as it is. */
static int current_contents(struct cli *cli, uint32_t number, json_t **out)
{
	struct admin_error error;

	if (cli_ask(cli, "proposal.get", cli_params_number("proposal", number),
		    out, &error))
		return cli_refused(cli, &error);
	return CLI_EXIT_OK;
}

/* Texts, actions and dates from the words, the rest from the draft. */
static int fill_amend(struct cli *cli, struct payload_amend *a,
		      const char *description, json_t **shown,
		      struct arena *arena)
{
	const char *title = cli_option(cli, "title");
	struct err_text text = {""};
	int failed = CLI_EXIT_OK;
	enum err e = ERR_OK;

	if (!title || !description || a->actions.count == 0 ||
	    !cli_signs_offline(cli))
		failed = current_contents(cli, a->proposal, shown);
	if (failed)
		return failed;
	if (a->actions.count == 0 && !cli_flag(cli, "no-actions"))
		e = proposal_actions(*shown, &a->actions, arena, &text);
	a->starts_ms = json_get_number(*shown, "starts_ms");
	a->ends_ms = json_get_number(*shown, "ends_ms");
	a->privacy = privacy_of(*shown);
	if (!e)
		e = take_dates(cli, &a->starts_ms, &a->ends_ms, &text);
	if (!e)
		e = privacy_read_option(cli, &a->privacy, &text);
	if (!e && !*shown && !cli_option(cli, "privacy"))
		cli_note(cli, "without a node, a hidden draft needs --privacy; "
			      "otherwise the network refuses the amendment");
	if (e)
		return cli_fail_code(cli, e, text.text);
	a->title = cli_bytes(title ? title : json_get_text(*shown, "title"));
	a->description =
		cli_bytes(description ? description
				      : json_get_text(*shown, "description"));
	caveat_warn_of_amendment(cli, *shown);
	return CLI_EXIT_OK;
}

static enum err read_amend(struct cli *cli, struct payload_amend *a,
			   char **description, struct arena *arena,
			   struct err_text *text)
{
	enum err e = cli_word_ordinal(cli, 0, "proposals", &a->proposal, text);

	if (!e)
		e = action_specs_take(cli, "action", &a->actions, arena, text);
	if (!e)
		e = actions_check_form(&a->actions, text);
	if (!e)
		e = actions_admit(&a->actions, text);
	if (!e)
		e = take_description(cli, description, text);
	if (!e && cli_flag(cli, "no-actions") && a->actions.count > 0)
		e = err_set(text, ERR_USAGE,
			    "give --action or --no-actions, not both");
	if (!e && !cli_option(cli, "title") && !*description &&
	    !cli_option(cli, "from") && !cli_option(cli, "until") &&
	    !cli_option(cli, "privacy") && a->actions.count == 0 &&
	    !cli_flag(cli, "no-actions"))
		e = err_set(text, ERR_USAGE,
			    "nothing to change; give --title, --description, "
			    "--description-file, --action, --no-actions, "
			    "--privacy, --from or --until");
	return e;
}

static int cmd_PROPOSAL_AMEND(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_AMEND};
	struct err_text text = {""};
	char *description = NULL;
	json_t *shown = NULL;
	struct arena arena;
	int failed;
	enum err e;

	arena_init(&arena, ACTION_SPECS_ARENA_BYTES);
	e = read_amend(cli, &payload.amend, &description, &arena, &text);
	failed = e ? cli_fail_code(cli, e, text.text)
		   : fill_amend(cli, &payload.amend, description, &shown,
				&arena);
	if (!failed)
		failed = cli_transact_show(cli, &payload);
	json_decref(shown);
	free(description);
	arena_fini(&arena);
	return failed;
}

static const struct cli_option AMEND_OPTIONS[] = {
	OPTION_AS,
	{"title", "TEXT", false, "New title: one line, at most 200 bytes"},
	{"description", "TEXT", false, "New description"},
	{"description-file", "FILE", false,
	 "Read the new description from a file, or from standard input with -"},
	OPTION_ACTION,
	{"from", "DATE", false,
	 "When voting opens, in local time, such as 2027-03-01 or \"1 March "
	 "2027 18:00\"; \"none\" uses the delay of the proposal type (default: "
	 "unchanged)",
	 VALUE_START_DATE},
	{"until", "DATE", false,
	 "When voting closes; a date without a time means the end of that day; "
	 "\"none\" uses the voting period of the proposal type (default: "
	 "unchanged)",
	 VALUE_END_DATE},
	OPTION_PRIVACY("unchanged"),
	{"no-actions", NULL, false, "Remove all actions"},
	OPTION_ALLOW_UNSUPPORTED,
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END};

const struct cli_command COMMAND_PROPOSAL_AMEND = {
	.words = "proposal amend",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Change the text, actions, dates or privacy of a draft",
	.details = "Anything that you do not specify is kept. --action "
		   "replaces all existing actions.",
	.options = AMEND_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_PROPOSAL_AMEND,
};

static int cmd_PROPOSAL_CANCEL(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_CANCEL};
	struct err_text text = {""};

	if (cli_word_ordinal(cli, 0, "proposals", &payload.cancel.proposal,
			     &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	payload.cancel.reason = cli_bytes(cli_option(cli, "reason"));
	return cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_PROPOSAL_CANCEL = {
	.words = "proposal cancel",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Cancel a proposal",
	.details = "The proposer can cancel a draft, or a submitted proposal "
		   "until voting opens. Anyone can cancel a submitted or open "
		   "proposal if its proposer's mature stake has fallen below "
		   "the minimum that applied at submission. A ratification "
		   "or an appeal cannot be cancelled.",
	.options = CLI_REASON_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_PROPOSAL_CANCEL,
};

static int cmd_PROPOSAL_VETO(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_VETO};
	struct err_text text = {""};
	enum err e = cli_word_ordinal(cli, 0, "proposals",
				      &payload.veto.proposal, &text);

	payload.veto.reason = cli_bytes(cli_option(cli, "reason"));
	if (!e && payload.veto.reason.size == 0)
		e = err_set(&text, ERR_USAGE, "--reason is required");
	return e ? cli_fail_code(cli, e, text.text)
		 : cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_PROPOSAL_VETO = {
	.words = "proposal veto",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Veto a proposal as a council member",
	.details = "--reason is required. Once enough council members have "
		   "vetoed a proposal, it is not executed even if it passes, "
		   "unless a constitutional proposal overrides the veto.",
	.options = CLI_REASON_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_PROPOSAL_VETO,
};

/* --- Lists --- */

static const char *state_text(struct cli *cli, const json_t *row)
{
	static char text[48];

	(void)cli;
	if (json_get_flag(row, "advisory")) {
		snprintf(text, sizeof(text), "%s, advisory",
			 json_get_text(row, "state"));
		return text;
	}
	if (review_shows_waiting(row))
		return "queued, waits for appeals";
	if (json_get_flag(row, "awaits_chair"))
		return "submitted, waits for the chair";
	return json_get_flag(row, "waits_for_slot")
		       ? "submitted, waits for a slot"
		       : json_get_text(row, "state");
}

static const char *type_text(struct cli *cli, const json_t *row)
{
	static char text[48];

	(void)cli;
	snprintf(text, sizeof(text), "%s%s%s%s", json_get_text(row, "type"),
		 choice_in_election(row) ? " election" : "",
		 privacy_of(row) ? ", " : "", json_get_text(row, "privacy"));
	return text;
}

/* An account can have a name in one row and none in that of an ended vote. */
static const char *proposer_text(struct cli *cli, const json_t *row)
{
	names_learn(row);
	return show_account(cli, json_get_text(row, "proposer"));
}

static const char *end_text(struct cli *cli, const json_t *row)
{
	static char text[64];

	(void)cli;
	snprintf(text, sizeof(text), "%s%s", show_time(tally_shown_end_ms(row)),
		 tally_end_suffix(row));
	return text;
}

static void show_proposals(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "proposal", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, state_text},
		{"TYPE", "type", CELL_TEXT, type_text},
		{"VOTING ENDS", "voting_end_ms", CELL_UNIT, end_text},
		{"TURNOUT", "turnout_ppm", CELL_UNIT, NULL},
		{"PROPOSER", "proposer", CELL_TEXT, proposer_text},
		{"TITLE", "title", CELL_TEXT, NULL},
	};

	SHOW_ROWS_OF(cli, "proposal", list, COLUMNS);
}

static void put_option(struct cli *cli, json_t *params, const char *option,
		       const char *name)
{
	const char *value = cli_option(cli, option);

	if (value)
		json_put(params, name, json_text(value, strlen(value)));
}

/* A state as it is shown at the top of a proposal, in capitals, is one, too. */
static void put_state(struct cli *cli, json_t *params)
{
	const char *value = cli_option(cli, "state");
	uint32_t state = value ? cli_named(value, proposal_state_name) : 0;

	if (state)
		json_put(params, "state",
			 json_string(proposal_state_name(state)));
	else
		put_option(cli, params, "state", "state");
}

static int cmd_PROPOSAL_LIST(struct cli *cli)
{
	json_t *params;
	int failed;

	if (cli_flag(cli, "open") && cli_option(cli, "state"))
		return cli_fail_code(cli, ERR_USAGE,
				     "give --open or --state, not both");
	params = json_object();
	put_state(cli, params);
	put_option(cli, params, "type", "type");
	put_option(cli, params, "sort", "sort");
	if (cli_flag(cli, "open"))
		json_put(params, "state", json_string("open"));
	if (cli_flag(cli, "ascending"))
		json_put(params, "ascending", json_true());
	failed = id_put_account(cli, params, "not-voted", "not_voted_by");
	if (!failed)
		failed = id_put_account(cli, params, "proposer", "proposer");
	if (failed) {
		json_decref(params);
		return failed;
	}
	return cli_list(cli, "proposal.list", params, "proposals",
			show_proposals);
}

static const struct cli_option PROPOSALS_OPTIONS[] = {
	{"state", "STATE", false,
	 "List only proposals in this state; \"open\" means submitted or "
	 "voting, \"accepted\" means passed, whether executed or not, and "
	 "\"decided\" means accepted or rejected"},
	{"open", NULL, false, "Same as --state open"},
	{"type", "TYPE", false, "List only proposals of this type"},
	{"proposer", "KEY", false,
	 "List only this account's proposals, ordered by number"},
	{"not-voted", "KEY", false,
	 "List only proposals that this account can vote on and has not voted "
	 "on"},
	{"sort", "ORDER", false,
	 "Sort in descending order by number, submitted, closing or turnout "
	 "(default: number)"},
	{"ascending", NULL, false, "Sort in ascending order"},
	OPTION_LIMIT,
	OPTIONS_END};

const struct cli_command COMMAND_PROPOSAL_LIST = {
	.words = "proposal list",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "List proposals, newest first",
	.options = PROPOSALS_OPTIONS,
	.list = {RPC_PROPOSAL_LIST, "proposals[]"},
	.run = cmd_PROPOSAL_LIST,
};

/* --- One --- */

static bool pays_separately(struct cli *cli, const json_t *p)
{
	const json_t *election = json_object_get(p, "election");

	return json_array_size(json_object_get(election, "winners")) > 1 &&
	       rules_protocol(cli) >= PROTOCOL_SEPARATE_PAYMENTS;
}

/* What the actions would do today, while they may still be executed. */
static void show_preview(struct cli *cli, const json_t *p)
{
	static const char *const ENDED[] = {"rejected", "cancelled", "expired",
					    "executed", "execution-failed"};
	uint64_t number = json_get_number(p, "proposal");
	const json_t *actions = json_object_get(p, "actions");
	struct admin_error error;
	json_t *preview, *enacted, *simulation;

	for (size_t i = 0; i < sizeof(ENDED) / sizeof(ENDED[0]); i++)
		if (strcmp(json_get_text(p, "state"), ENDED[i]) == 0)
			return;
	upgrades_print_wait(cli, stdout, actions);
	if (json_array_size(actions) == 0 ||
	    cli_ask(cli, "proposal.preview",
		    cli_params_number("proposal", number), &preview, &error))
		return;
	enacted = summary_enacted_actions(p);
	payment_text_show_changes(cli, preview, enacted);
	validator_change_show(stdout, json_object_get(preview, "validators"));
	validator_change_warn_of_weight(stdout, preview);
	json_decref(preview);
	simulation = cli_simulate(cli, enacted,
				  cli_params_number("proposal", number));
	if (simulation && pays_separately(cli, p))
		json_put(simulation, "separate", json_true());
	if (simulation)
		show_simulation(stdout, simulation);
	json_decref(simulation);
	json_decref(enacted);
}

static void warn_of_options(struct cli *cli, const json_t *p)
{
	const char *state = json_get_text(p, "state");

	if (strcmp(state, "draft") != 0 && strcmp(state, "submitted") != 0 &&
	    strcmp(state, "voting") != 0)
		return;

	json_t *preview = rules_lookup(
		cli, "proposal.preview",
		cli_params_number("proposal", json_get_number(p, "proposal")));

	show_repeats(stdout, preview);
	validator_change_warn_of_weight(stdout, preview);
	json_decref(preview);
}

/* What a chain has made of it, or how far it is on the way there and what keeps
 * it. Why it was refused stands at the top. */
static void show_execution(struct cli *cli, const json_t *p)
{
	struct admin_error error;
	const json_t *settled;
	const char *problem;
	json_t *o;

	if (json_array_size(json_object_get(p, "actions")) == 0 ||
	    cli_ask(cli, "execution.show",
		    cli_params_number("proposal",
				      json_get_number(p, "proposal")),
		    &o, &error))
		return;
	settled = json_object_get(o, "settled");
	printf("chain     %s: %s", show_chain_id(o), json_get_text(o, "state"));
	if (json_get_number(settled, "block"))
		printf(" in block %s, transaction %s",
		       show_thousands(json_get_text(settled, "block")),
		       json_get_text(settled, "tx"));
	problem = json_get_text(json_object_get(o, "relay"), "problem");
	printf("%s%s\n", problem[0] ? ": " : "", problem);
	if (json_get_text(o, "cause")[0])
		printf("cause     %s\n", json_get_text(o, "cause"));
	waiting_text_show(o);
	json_decref(o);
}

/* Vetoes of those who left the council do not count. */
static void show_vetoes(struct cli *cli, const json_t *p)
{
	const json_t *vetoes = json_object_get(p, "vetoes");
	const json_t *accounts = json_object_get(vetoes, "accounts"), *key;
	const json_t *reasons = json_object_get(vetoes, "reasons");
	size_t i;

	if (json_array_size(accounts) == 0)
		return;
	/* Only the minutes have the threshold of an ended proposal. */
	if (json_get_number(p, "ended_ms") && !json_object_get(p, "minutes"))
		printf("vetoes    %zu\n", json_array_size(accounts));
	else
		printf("vetoes    %" PRIu64 " of %" PRIu64 " needed\n",
		       json_get_number(vetoes, "of_members"),
		       json_get_number(vetoes, "needed"));
	json_array_foreach (accounts, i, key) {
		printf("          %s: \"",
		       representation_person(cli, json_string_value(key)));
		put_folded(json_string_value(json_array_get(reasons, i)));
		puts("\"");
	}
	if (json_get_flag(vetoes, "overridden"))
		puts("          overridden by a constitutional proposal");
}

static void show_asked_dates(const json_t *p)
{
	if (json_get_number(p, "starts_ms"))
		printf("opens     %s\n",
		       show_time(json_get_number(p, "starts_ms")));
	if (json_get_number(p, "ends_ms"))
		printf("closes    %s\n",
		       show_time(json_get_number(p, "ends_ms")));
}

/* An action's words only count them. */
static void show_seats(struct cli *cli, const json_t *actions)
{
	const json_t *action;
	size_t i;

	json_array_foreach (actions, i, action) {
		bool is_council =
			strcmp(json_get_text(action, "kind"), "council") == 0;

		register_show_accounts(cli,
				       is_council ? "council   " : "registrar ",
				       json_object_get(action, "members"));
	}
}

static void show_proposal(struct cli *cli, const json_t *p)
{
	bool tallied = json_get_number(p, "voting_start_ms") > 0;
	uint64_t ratifies = json_get_number(p, "ratifies");

	tally_show_headline(cli, p);
	printf("type      %s, %s\n", json_get_text(p, "type"),
	       json_get_text(p, "mechanism"));
	printf("proposer  %s\n",
	       json_get_number(p, "ended_ms")
		       ? representation_person(cli,
					       json_get_text(p, "proposer"))
		       : show_account(cli, json_get_text(p, "proposer")));
	if (json_get_number(p, "deposit") > 0)
		printf("deposit   %s\n",
		       show_tokens(json_get_text(p, "deposit")));
	if (json_get_number(p, "submitted_ms") > 0)
		printf("submitted %s\n",
		       show_time(json_get_number(p, "submitted_ms")));
	if (tallied && !json_get_flag(p, "waits_for_slot") &&
	    !json_get_flag(p, "awaits_chair"))
		printf("voting    %s to %s%s\n",
		       show_time(json_get_number(p, "voting_start_ms")),
		       show_time(tally_shown_end_ms(p)), tally_end_suffix(p));
	if (strcmp(json_get_text(p, "state"), "draft") == 0)
		printf("expires   %s\n",
		       show_time(json_get_number(p, "expires_ms")));
	if (ratifies)
		printf("ratifies  council act #%" PRIu64 "\n", ratifies);
	if (!tallied)
		show_asked_dates(p);
	if (json_get_number(p, "appeals") == APPEAL_GENERAL)
		puts("appeals   all appealable acts of the registrars; see "
		     "members acts");
	else if (json_get_number(p, "appeals"))
		printf("appeals   a register act; see members acts %" PRIu64
		       "\n",
		       json_get_number(p, "appeals"));
	show_vetoes(cli, p);
	representation_show_minutes(cli, p);
	tally_show_contents(cli, p, NULL);
	show_seats(cli, json_object_get(p, "actions"));
	if (!ratifies && (!choice_in_election(p) ||
			  strcmp(json_get_text(p, "state"), "queued") == 0))
		show_preview(cli, p);
	else if (!ratifies)
		warn_of_options(cli, p);
	if (strcmp(json_get_text(p, "state"), "executed") == 0)
		validator_change_show_result(stdout,
					     json_object_get(p, "validators"));
	show_execution(cli, p);
	if (tallied) {
		putchar('\n');
		if (json_object_get(p, "forecast"))
			tally_show_forecast(cli, json_object_get(p, "forecast"),
					    false);
		else if (!tally_show_unopened(p))
			tally_show_votes(cli, json_object_get(p, "tally"),
					 false);
	}
	summary_show_outcome(cli, p);
}

static int fetch_and_show(struct cli *cli)
{
	return cli_show_numbered(cli, "proposal.get", "proposal",
				 show_proposal);
}

static int cmd_PROPOSAL_SHOW(struct cli *cli)
{
	if (cli_option(cli, "voter") && cli_option(cli, "record"))
		return cli_fail_code(cli, ERR_USAGE,
				     "give --voter or --record, not both");
	if (cli_option(cli, "voter"))
		return ballot_form_show(cli, show_proposal);
	return record_source_run(cli, fetch_and_show);
}

static const struct cli_option SHOW_OPTIONS[] = {
	{"voter", "KEY", false,
	 "With -o json, add the proofs that this account needs to sign a "
	 "hidden ballot offline"},
	OPTION_RECORD,
	OPTION_TRUST_VALIDATORS,
	OPTIONS_END};

static const struct cli_field SHOW_OUTPUT[] = {
	OUT_FROM("", "proposal.get"),
	OUT_FROM("proofs", "state.proof"),
	OUT("head", NONE),
	OUT("accounts_hash", ID),
	OUT("epochs", NONE),
	OUT_END,
};

const struct cli_command COMMAND_PROPOSAL_SHOW = {
	.words = "proposal show",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Show a proposal with its text, actions and tally",
	.options = SHOW_OPTIONS,
	.output = SHOW_OUTPUT,
	.run = cmd_PROPOSAL_SHOW,
};
