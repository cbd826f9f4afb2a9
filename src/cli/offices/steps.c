/* The commands that sign an `office` transaction. */
#include "cli/offices/offices.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/office_spec.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/sign.h"

static void explain(struct cli *cli, const json_t *office,
		    enum office_step step)
{
	const uint64_t endorsers = json_get_number(office, "endorsers");
	const uint64_t threshold = json_get_number(office, "threshold");
	const bool is_shortlisting =
		json_get_number(office, "shortlist_places") > 0;

	if (step == OFFICE_STAND && endorsers > 0 && !is_shortlisting)
		cli_note(cli, "a candidate needs %s by %s",
			 show_some(endorsers, "endorser"),
			 show_time(json_get_number(office,
						   "nominations_end_ms")));
	if (step == OFFICE_ENDORSE && is_shortlisting)
		cli_note(cli, "each voter can endorse only one candidate for "
			      "the shortlist");
	if (step == OFFICE_RESIGN &&
	    office_kind_of(json_get_text(office, "office")) == OFFICE_COUNCIL &&
	    office_count_holders(office) <= threshold)
		cli_note(cli,
			 "warning: the remaining holders cannot reach the "
			 "threshold of %s until the next election",
			 show_count(threshold));
}

static int send_step(struct cli *cli, enum office_step step,
		     const char *statement)
{
	struct payload payload = {
		.kind = PAYLOAD_OFFICE,
		.office = {.step = step, .statement = cli_bytes(statement)}};
	json_t *office = NULL;
	int failed = office_fetch(cli, &office, cli->words[0]);

	if (!failed && (step == OFFICE_STAND || step == OFFICE_ENDORSE)) {
		payload.office.proposal =
			(uint32_t)json_get_number(office, "proposal");
		if (json_get_number(office, "nominations_end_ms") == 0 &&
		    json_get_number(office, "shortlist_end_ms") == 0)
			failed = cli_fail_with(
				cli, ERR_WRONG_STATE,
				"nominations for this office are not open",
				"they last from `bcai-gov office elect` until "
				"voting opens");
	}
	if (!failed && cli->word_count > 1)
		failed = id_recipient(cli, cli->words[1],
				      &payload.office.account);
	if (!failed) {
		office_name_set(payload.office.name,
				cli_bytes(json_get_text(office, "office")));
		explain(cli, office, step);
		failed = cli_transact_show(cli, &payload);
	}
	if (!failed && step == OFFICE_APPOINT && cli->format == FORMAT_TABLE &&
	    cli->finalized && !cli->dry_run)
		office_show_appointment(cli, &payload.office.account);
	json_decref(office);
	return failed;
}

static const struct cli_option STAND_OPTIONS[] = {
	OPTION_AS,
	{"statement", "TEXT", false,
	 "Show this text on the ballot, at most 1,024 bytes"},
	OPTION_VALID,
	OPTION_NONCE,
	OPTIONS_END,
};

static int cmd_OFFICE_STAND(struct cli *cli)
{
	return send_step(cli, OFFICE_STAND, cli_option(cli, "statement"));
}

const struct cli_command COMMAND_OFFICE_STAND = {
	.words = "office stand",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OFFICE",
	.doc = "Nominate yourself in the pending election of an office",
	.details = "The statement is public and cannot be changed. \"election "
		   "consent --withdraw\" withdraws the candidacy.",
	.options = STAND_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_OFFICE_STAND,
};

static int cmd_OFFICE_ENDORSE(struct cli *cli)
{
	return send_step(cli, OFFICE_ENDORSE, NULL);
}

const struct cli_command COMMAND_OFFICE_ENDORSE = {
	.words = "office endorse",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "OFFICE MEMBER",
	.doc = "Endorse a candidate for an office",
	.details = "Candidates without enough endorsers leave the list when "
		   "voting opens. If more qualify than a hidden ballot can "
		   "list, each voter can endorse one for the shortlist. An "
		   "endorsement is public and final.",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_OFFICE_ENDORSE,
};

static int cmd_OFFICE_RESIGN(struct cli *cli)
{
	return send_step(cli, OFFICE_RESIGN, NULL);
}

const struct cli_command COMMAND_OFFICE_RESIGN = {
	.words = "office resign",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "OFFICE",
	.doc = "Give up your seat in an office",
	.details =
		"Takes effect immediately. The thresholds of the council "
		"and the registrars do not fall. If too few registrars would "
		"remain, the command needs a confirmation or --yes.",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_OFFICE_RESIGN,
};

static int cmd_OFFICE_APPOINT(struct cli *cli)
{
	return send_step(cli, OFFICE_APPOINT, NULL);
}

const struct cli_command COMMAND_OFFICE_APPOINT = {
	.words = "office appoint",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 2,
	.arguments_max = 2,
	.arguments = "OFFICE MEMBER",
	.doc = "Choose a member for a vacant seat of your office",
	.details = "The member is appointed once more than half of the holders "
		   "have made the same choice, and serves until the next "
		   "election. During the founding period, the founder alone "
		   "can appoint the first holders of a named office.",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_OFFICE_APPOINT,
};

static int cmd_OFFICE_DEFINE(struct cli *cli)
{
	struct payload payload = {.kind = PAYLOAD_OFFICE,
				  .office.step = OFFICE_DEFINE};
	struct payload_office *p = &payload.office;
	struct err_text text = {""};
	const enum err err = office_spec_parse(&p->rules, cli->words[0], &text);

	if (err)
		return cli_fail_code(cli, err, text.text);
	office_name_set(p->name, cli_bytes(p->rules.name));
	return cli_transact_show(cli, &payload);
}

const struct cli_command COMMAND_OFFICE_DEFINE = {
	.words = "office define",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "SPEC",
	.doc = "Define a new office without a vote, as the founder",
	.details =
		"SPEC is as for \"setup --office\", for example \"Board "
		"seats=5 term=730d\". After the founding period, and to change "
		"an office, submit a proposal with the action \"office\".",
	.options = CLI_SIGN_OPTIONS,
	.output = TX_OUTPUT,
	.run = cmd_OFFICE_DEFINE,
};
