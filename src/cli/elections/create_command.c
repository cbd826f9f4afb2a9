/* The command `election create`: from a form to a signed definition. */
#include "base/numeral.h"
#include "base/text.h"
#include "base/u128.h"
#include "cli/core/network_rules.h"
#include "cli/elections/caveats.h"
#include "cli/elections/count_setup.h"
#include "cli/elections/decimal.h"
#include "cli/elections/form.h"
#include "cli/elections/marking.h"
#include "cli/elections/support_text.h"
#include "cli/governance/proposal.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/amount_spec.h"
#include "cli/signing/assets.h"
#include "cli/signing/losses.h"
#include "cli/signing/repeats.h"
#include "cli/signing/requirements.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"

#include <stdlib.h>
#include <string.h>

#define DEFAULT_MAX_SCORE  5U
#define TOKEN_DECIMALS_MAX 36U

struct creation {
	struct cli *cli;
	struct form form;
	struct arena arena;
	struct assets assets;
	struct election_definition definition;
	struct action_list actions[COUNT_OPTIONS_MAX];
	uint32_t token_decimals;
	bool has_payee;
	struct action election;
	struct payload payload;
	char *description;
	struct err_text text;
};

/* Begin the text of an error with the place of its cause. */
static enum err locate(struct creation *c, enum err e, const char *origin)
{
	const struct err_text cause = c->text;

	return e ? err_set(&c->text, e, "%s: %s", origin, cause.text) : ERR_OK;
}

static const char *origin_of(const struct creation *c, uint32_t option)
{
	return json_get_text(json_array_get(c->form.options, option), "origin");
}

/* --- Rules --- */

static enum err read_numbers(struct creation *c)
{
	struct election_definition *d = &c->definition;
	const struct {
		const char *name;
		uint32_t *value;
	} numbers[] = {
		{"seats", &d->seats},
		{"max-choices", &d->max_choices},
		{"max-score", &d->max_score},
		{"points", &d->points},
		{"threshold", &d->threshold},
		{"threshold-delayed", &d->threshold_delayed},
		{"min-support-bp", &d->min_support_bp},
		{"token-decimals", &c->token_decimals},
	};
	uint32_t majority;

	d->seats = count_method_is_budget(d->method) ? 0 : 1;
	d->max_score = d->method == COUNT_SCORE ? DEFAULT_MAX_SCORE : 0;
	for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++)
		*numbers[i].value = (uint32_t)cli_value(c->cli, numbers[i].name,
							*numbers[i].value);
	majority = d->seats / 2 + 1;
	if (d->office && !cli_flag(c->cli, "threshold"))
		d->threshold = majority;
	if (d->office == OFFICE_COUNCIL &&
	    !cli_flag(c->cli, "threshold-delayed"))
		d->threshold_delayed =
			majority < d->threshold ? majority : d->threshold;
	return ERR_OK;
}

static enum err read_rules(struct creation *c)
{
	struct election_definition *d = &c->definition;
	const char *method = cli_option(c->cli, "method");
	const char *office = cli_option(c->cli, "office");
	const char *misfit = cli_option(c->cli, "misfit");

	if (!method || !count_method_parse(&d->method, method))
		return err_set(&c->text, ERR_USAGE,
			       "give --method " CLI_COUNT_METHODS);
	if (d->method == COUNT_POINTS && !cli_flag(c->cli, "points"))
		return err_set(
			&c->text, ERR_USAGE,
			"give --points, the number that each voter divides");
	if (count_method_is_budget(d->method) != cli_flag(c->cli, "budget"))
		return err_set(&c->text, ERR_USAGE,
			       "greedy and equal-shares need --budget, and no "
			       "other method takes it");
	d->stop_at_first_misfit = misfit && strcmp(misfit, "stop") == 0;
	if (misfit && !d->stop_at_first_misfit && strcmp(misfit, "skip") != 0)
		return err_set(&c->text, ERR_USAGE,
			       "--misfit must be skip or stop");
	if (office) {
		d->office = cli_named(office, election_office_name);
		if (!d->office)
			return err_set(
				&c->text, ERR_USAGE,
				"--office must be council or registrars; for "
				"another office, use `office elect`");
		form_default(&c->form, "type", "constitutional");
	}
	return read_numbers(c);
}

/* --- Money --- */

/* A comma is refused, because 1,500 has two meanings. */
static enum err read_amount(struct creation *c, struct numeral *out,
			    const char *word)
{
	if (word[strspn(word, "0123456789.")] ||
	    !numeral_read(out, word, '.') || out->digits == 0)
		return err_set(
			&c->text, ERR_USAGE,
			"\"%.40s\" is not an amount above 0, such as 1234.5",
			word);
	for (; out->places > 0 && out->digits % 10 == 0; out->places--)
		out->digits /= 10;
	return ERR_OK;
}

/* All amounts get the decimals of the most precise amount. */
static enum err read_budget(struct creation *c)
{
	struct election_definition *d = &c->definition;
	struct numeral budget = {0}, costs[COUNT_OPTIONS_MAX] = {{0}};
	const char *word = cli_option(c->cli, "budget");
	char settled[DECIMAL_SETTLED_BYTES];
	bool fits;

	if (decimal_settle(c->cli, &word, settled, &c->text) ||
	    read_amount(c, &budget, word))
		return locate(c, ERR_USAGE, "--budget");
	d->decimals = budget.places;
	for (uint32_t i = 0; i < d->option_count; i++) {
		if (read_amount(
			    c, &costs[i],
			    json_get_text(json_array_get(c->form.options, i),
					  "cost")))
			return locate(c, ERR_USAGE, origin_of(c, i));
		if (costs[i].places > d->decimals)
			d->decimals = costs[i].places;
	}
	fits = numeral_scale(&d->budget, budget, d->decimals);
	for (uint32_t i = 0; fits && i < d->option_count; i++) {
		fits = numeral_scale(&d->options[i].cost, costs[i],
				     d->decimals);
		if (d->options[i].cost > d->budget)
			cli_note(c->cli,
				 "warning: %s: the cost exceeds the budget",
				 origin_of(c, i));
		if (c->has_payee && c->actions[i].count == 0)
			cli_note(c->cli,
				 "warning: %s: there is no payee, so the "
				 "project is not paid if it wins",
				 origin_of(c, i));
	}
	return fits ? ERR_OK
		    : err_set(&c->text, ERR_USAGE,
			      "the budget or a cost has too many digits; give "
			      "whole units, such as 1.5");
}

static void default_to_main_chain(struct creation *c)
{
	json_t *chains, *row;
	size_t i;

	if (cli_flag(c->cli, "chain") || cli_signs_offline(c->cli))
		return;
	chains = rules_lookup(c->cli, "chain.status", NULL);
	json_array_foreach (chains, i, row) {
		if (json_get_flag(row, "main"))
			form_default(&c->form, "chain",
				     json_get_text(row, "chain"));
	}
	json_decref(chains);
}

/* Turn a cost and a payee into the option's first action. */
static enum err add_payment(struct creation *c, const json_t *option)
{
	const char *token = cli_option(c->cli, "token");
	const char *cost = json_get_text(option, "cost");
	const char *payee = json_get_text(option, "payee");
	const uint32_t decimals = token ? c->token_decimals : U256_COIN_PLACES;
	struct evm_address address;
	struct numeral amount = {0};
	char digits[U128_TEXT_BYTES];

	if (read_amount(c, &amount, cost))
		return ERR_USAGE;
	if (!address_spec_parse(&address, payee))
		return err_set(&c->text, ERR_USAGE,
			       "the payee \"%.50s\" is not an EVM address, or "
			       "has a wrong checksum",
			       payee);
	if (token && (!address_spec_parse(&address, token) ||
		      !cli_flag(c->cli, "token-decimals")))
		return err_set(&c->text, ERR_USAGE,
			       "--token needs the token's address, and "
			       "--token-decimals");
	if (amount.places > decimals)
		return err_set(
			&c->text, ERR_USAGE,
			"the cost %.40s has more than the asset's %u decimals",
			cost, decimals);
	default_to_main_chain(c);
	if (!cli_flag(c->cli, "chain"))
		return err_set(&c->text, ERR_USAGE,
			       "the payee needs --chain, because no main chain "
			       "is known");
	u128_format(digits, amount.digits);
	c->has_payee = true;
	return json_array_insert_new(json_object_get(option, "actions"), 0,
				     json_format("transfer %s %s %s %se%u",
						 cli_option(c->cli, "chain"),
						 token ? token : "coin", payee,
						 digits,
						 decimals - amount.places))
		       ? ERR_NO_MEMORY
		       : ERR_OK;
}

/* Wrong decimals would change each payment by a power of ten. */
static enum err check_decimals(struct creation *c, const struct action *payment)
{
	const int reported = assets_decimals(&c->assets, c->cli, payment);

	if (!cli_flag(c->cli, "token-decimals"))
		return err_set(
			&c->text, ERR_USAGE,
			"a budget that pays a token needs --token-decimals");
	if (reported >= 0 && (uint32_t)reported != c->token_decimals)
		return err_set(&c->text, ERR_USAGE,
			       "--token-decimals is %u, but the node reports "
			       "%d for this token",
			       c->token_decimals, reported);
	return ERR_OK;
}

static enum err note_payments(struct creation *c,
			      const struct action_list *actions, bool has_payee)
{
	const bool is_budget = count_method_is_budget(c->definition.method);

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind != ACTION_TRANSFER)
			continue;
		if (a->transfer.has_token &&
		    (is_budget || (has_payee && i == 0)) &&
		    check_decimals(c, a))
			return ERR_USAGE;
		if (is_budget)
			c->definition.asset_decimals =
				a->transfer.has_token ? c->token_decimals
						      : U256_COIN_PLACES;
	}
	return ERR_OK;
}

/* --- Options --- */

static enum err read_candidate(struct creation *c, struct election_option *out,
			       const json_t *option)
{
	const char *account = json_get_text(option, "account");
	const char *colon = strchr(account, ':');

	if (!c->definition.office)
		return *account ? err_set(&c->text, ERR_USAGE,
					  "a candidate's account needs "
					  "--office; without an office, give "
					  "only a label, as with --option")
				: ERR_OK;
	/* An invitation link contains a secret, which a label would publish. */
	if (out->label.size == 0 && !strchr(account, '/'))
		out->label = cli_bytes(colon ? colon + 1 : account);
	return id_resolve_candidate(
		c->cli, &out->account,
		*account ? account : json_get_text(option, "label"), &c->text);
}

static enum err read_option(struct creation *c, uint32_t index)
{
	const json_t *option = json_array_get(c->form.options, index);
	struct election_option *out = &c->definition.options[index];
	const bool has_payee = json_object_get(option, "payee");
	const bool needs_cost =
		has_payee || count_method_is_budget(c->definition.method);
	enum err e;

	if (needs_cost != (json_object_get(option, "cost") != NULL))
		return err_set(&c->text, ERR_USAGE,
			       needs_cost ? "the cost is missing"
					  : "a cost needs a payee or a budget");
	out->label = cli_bytes(json_get_text(option, "label"));
	out->description = cli_bytes(json_get_text(option, "description"));
	e = read_candidate(c, out, option);
	if (!e && has_payee)
		e = add_payment(c, option);
	if (!e)
		e = action_specs_read(c->cli,
				      json_object_get(option, "actions"),
				      &c->actions[index], &c->arena, &c->text);
	return e ? e : note_payments(c, &c->actions[index], has_payee);
}

/* --unit converts nothing, so a cost of 500 EUR would pay 500 coins. */
static enum err check_unit(struct creation *c)
{
	const char *unit = cli_option(c->cli, "unit");
	uint64_t chain = 0;

	if (!c->has_payee || !unit || !unit[0] || cli_flag(c->cli, "token") ||
	    !parse_u64(cli_option(c->cli, "chain"), &chain) ||
	    amount_spec_has_unit(unit, amount_spec_coin(unit, chain)))
		return ERR_OK;
	return err_set(&c->text, ERR_PREDICTED_LOSS,
		       "a cost of 1 %.40s would pay 1 native coin; give the "
		       "costs in coins and omit --unit, or pay a token with "
		       "--token",
		       unit);
}

static enum err read_definition(struct creation *c)
{
	struct election_definition *d = &c->definition;
	const char *fallback = cli_option(c->cli, "default-option");
	enum err e = read_rules(c);

	d->unit = cli_bytes(cli_option(c->cli, "unit"));
	d->option_count = (uint32_t)json_array_size(c->form.options);
	for (uint32_t i = 0; !e && i < d->option_count; i++)
		e = locate(c, read_option(c, i), origin_of(c, i));
	if (!e && !c->has_payee &&
	    (cli_flag(c->cli, "chain") || cli_flag(c->cli, "token")))
		e = err_set(&c->text, ERR_USAGE,
			    "--chain and --token apply to payees, but no "
			    "option has a payee");
	if (!e && c->has_payee && !cli_flag(c->cli, "token") &&
	    cli_flag(c->cli, "token-decimals"))
		e = err_set(&c->text, ERR_USAGE,
			    "--token-decimals needs --token");
	if (!e)
		e = check_unit(c);
	if (!e && count_method_is_budget(d->method))
		e = read_budget(c);
	if (!e && fallback) {
		e = locate(c,
			   marking_find_option(&d->default_option, d, fallback,
					       &c->text),
			   "--default-option");
		d->default_option++;
	}
	return e;
}

/* An option's actions get the checks and defaults of a proposal's actions. */
static int pack_option(struct creation *c, uint32_t index)
{
	struct payload alone = c->payload;
	struct action room[ACTIONS_MAX];
	enum err e;

	alone.submit.actions = c->actions[index];
	e = proposal_check_actions(c->cli, &alone.submit, &c->text);
	if (!e) {
		const int failed = cli_complete_submit(c->cli, &alone, room);

		if (failed)
			return failed;
		e = election_pack_actions(&c->definition.options[index],
					  &c->arena, &alone.submit.actions,
					  &c->text);
	}
	return locate(c, e, origin_of(c, index))
		       ? cli_fail_code(c->cli, e, c->text.text)
		       : CLI_EXIT_OK;
}

static int create(struct creation *c)
{
	struct payload_submit *submit = &c->payload.submit;
	enum err e = form_read(&c->form, c->cli, &c->text);

	if (!e)
		e = read_definition(c);
	if (!e)
		e = proposal_read_options(c->cli, submit, &c->description,
					  &c->text);
	if (!e && !cli_option(c->cli, "type"))
		e = requirements_derive_type(c->cli, &submit->type, c->actions,
					     c->definition.option_count,
					     &c->text);
	for (uint32_t i = 0; !e && i < c->definition.option_count; i++) {
		const int failed =
			c->actions[i].count ? pack_option(c, i) : CLI_EXIT_OK;

		if (failed)
			return failed;
	}
	if (!e)
		e = election_pack(&c->election, &c->arena, &c->definition,
				  &c->text);
	submit->actions = (struct action_list){&c->election, 1};
	if (!e)
		e = proposal_check_actions(c->cli, submit, &c->text);
	if (e)
		return cli_fail_code(c->cli, e, c->text.text);
	support_present(c->cli, &c->definition, NULL);
	caveat_warn_of_labels(c->cli, &c->definition);
	caveat_warn_of_rules(c->cli, &c->definition);
	return proposal_send(c->cli, &c->payload);
}

static int cmd_ELECTION_CREATE(struct cli *cli)
{
	struct creation c = {.cli = cli, .payload.kind = PAYLOAD_SUBMIT};
	int failed;

	arena_init(&c.arena, ACTION_SPECS_ARENA_BYTES);
	failed = create(&c);
	free(c.description);
	assets_fini(&c.assets);
	form_fini(&c.form);
	arena_fini(&c.arena);
	return failed;
}

static const struct cli_option OPTIONS[] = {
	OPTION_AS,
	{"type", "TYPE", false,
	 "Proposal type (default: constitutional for an office, otherwise "
	 "standard or the type that the actions need)"},
	OPTIONS_PROPOSAL,
	OPTION_PAY_AGAIN,
	OPTION_ACCEPT_LOSS,
	{"method", "NAME", false,
	 "Counting method (required): " CLI_COUNT_METHODS},
	{"file", "FILE", false,
	 "Read the options from a CSV file, or the options and settings from a "
	 "JSON file"},
	{"column", "FIELD=HEADER", true,
	 "Read a field, such as label or cost, from this column of the CSV "
	 "file"},
	{"option", "LABEL", true, "Add an option"},
	{"candidate", "ACCOUNT", true,
	 "Add a candidate for the office, by name or public key"},
	{"about", "TEXT", true, "Description of the preceding option"},
	{"cost", "AMOUNT", true,
	 "Cost of the preceding option in whole units, such as 1.5"},
	{"payee", "ADDRESS", true,
	 "Pay the preceding option's cost to this address if the option wins"},
	{"action", "SPEC", true,
	 "Action to execute if the preceding option wins; see ACTIONS in man "
	 "bcai-gov"},
	{"seats", "N", false, "Number of winners (default: 1)", VALUE_NUMBER, 0,
	 COUNT_OPTIONS_MAX},
	{"max-choices", "N", false,
	 "Most options that a ballot may mark (default: no limit)",
	 VALUE_NUMBER, 0, COUNT_OPTIONS_MAX},
	{"max-score", "N", false,
	 "Highest score of the method score (default: 5)", VALUE_NUMBER, 0,
	 UINT32_MAX},
	{"points", "N", false,
	 "Points that each voter divides, with the method points or greedy",
	 VALUE_NUMBER, 0, UINT32_MAX},
	{"default-option", "OPTION", false,
	 "Option that every winner must beat under Schulze, such as \"No "
	 "change\""},
	{"budget", "AMOUNT", false, "Money to divide, in whole units"},
	{"unit", "TEXT", false, "Name of the budget's unit, such as EUR"},
	{"misfit", "RULE", false,
	 "At a project that exceeds the remaining budget, skip or stop "
	 "(default: skip)"},
	OPTION_CHAIN,
	{"token", "ADDRESS", false,
	 "Token that the payees receive (default: the native coin)"},
	{"token-decimals", "N", false, "Decimals of that token", VALUE_NUMBER,
	 0, TOKEN_DECIMALS_MAX},
	{"office", "NAME", false,
	 "Seat the winners as the council or the registrars; for other "
	 "offices, use office elect"},
	{"threshold", "N", false,
	 "Winners who must approve an act of the office (default: a majority "
	 "of the seats)",
	 VALUE_NUMBER, 0, LIMIT_COUNCIL},
	{"threshold-delayed", "N", false,
	 "Winners who must approve a delayed council act (default: a majority "
	 "of the seats, at most --threshold)",
	 VALUE_NUMBER, 0, LIMIT_COUNCIL},
	{"min-support-bp", "N", false,
	 "Share of the votes that every winner must exceed, in basis points. "
	 "It can only raise election.min_support_bp",
	 VALUE_SHARE, 0, BP_ONE - 1},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END,
};

const struct cli_command COMMAND_ELECTION_CREATE = {
	.words = "election create",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments = "",
	.doc = "Submit an election with several options",
	.details =
		"An election is a proposal. A "
		"CSV file has the column label, and optionally description, "
		"cost, payee, account and action. Settings on the command line "
		"override those of a JSON file, and options are appended.",
	.options = OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_ELECTION_CREATE,
};
