#include "cli/governance/repeat.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/governance/proposal.h"
#include "cli/offices/offices.h"
#include "cli/signing/repeats.h"
#include "cli/signing/sign.h"
#include "cli/signing/verified_proposal.h"
#include "governance/authority/second_call.h"
#include "governance/elections/definition.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static bool has(const json_t *o, const char *name, const char *value)
{
	return strcmp(json_get_text(o, name), value) == 0;
}

static bool has_lost_key(const json_t *o)
{
	return has(o, "state", "expired") &&
	       has(o, "reason", proposal_reason_text(REASON_KEY_LOST));
}

void repeat_show_losses(const json_t *o)
{
	const uint64_t recorded_ms = json_get_number(o, "lost_from_ms");
	const uint64_t reported_ms = json_get_number(o, "reported_loss_ms");
	/* After a fork, the reported loss begins before the ledger's gap. */
	const bool is_reported = reported_ms > 0 && (recorded_ms == 0 ||
						     reported_ms < recorded_ms);
	const uint64_t from_ms = is_reported ? reported_ms : recorded_ms;
	const bool is_open =
		has(o, "state", "voting") || has(o, "state", "submitted");

	if (from_ms > 0)
		printf("restored  from older data; ballots and candidacies "
		       "between %s and the restore may be lost%s\n",
		       show_time(from_ms),
		       !is_reported
			       ? ""
			       : " (reported by this node, not recorded in "
				 "the ledger)");
	if (reported_ms > 0 && !is_open)
		puts("          this outcome remains valid; any other "
		     "announced result is void");
	else if (from_ms > 0)
		puts("          any result announced before the restore is "
		     "void");
	if (from_ms > 0 && is_open)
		puts(!recorded_ms && privacy_of(o) != PRIVACY_PUBLIC
			     ? "          backups omit the key for the "
			       "ballots; if it is lost, this vote cannot be "
			       "counted and must be proposed again"
			     : "          if you voted or stood in that time, "
			       "please do so again");
	if (json_get_number(o, "repeated_in"))
		printf("repeated  as proposal %" PRIu64 "\n",
		       json_get_number(o, "repeated_in"));
	else if (has_lost_key(o))
		printf("repeat    it with `bcai-gov proposal repeat %" PRIu64
		       "`\n",
		       json_get_number(o, "proposal"));
}

/* The ledger adds the candidates, with their consent, to a call without any. */
static int call_again(struct cli *cli, struct verified_proposal *lost,
		      struct election_definition *d, struct action *out,
		      uint64_t now_ms)
{
	struct err_text text = {""};

	if (now_ms >= json_get_number(lost->shown, "ended_ms") + SECOND_CALL_MS)
		return cli_fail_code(cli, ERR_WRONG_STATE,
				     "the candidacies have lapsed after 30 "
				     "days; use `office elect`");
	d->option_count = d->max_choices = 0;

	const int failed = office_apply_rules(cli, d, now_ms);

	if (failed)
		return failed;

	const enum err err = election_pack(out, &lost->arena, d, &text);

	return err ? cli_fail_code(cli, err, text.text) : CLI_EXIT_OK;
}

static int repeat(struct cli *cli, struct verified_proposal *lost,
		  uint64_t now_ms)
{
	const json_t *o = lost->shown;
	struct payload payload = {
		.kind = PAYLOAD_SUBMIT,
		.submit = {.type = proposal_type_from_name(
				   json_get_text(o, "type")),
			   .title = cli_bytes(json_get_text(o, "title")),
			   .description =
				   cli_bytes(json_get_text(o, "description")),
			   .actions = lost->actions,
			   .privacy = privacy_of(o)},
	};
	struct election_definition d;
	struct action election;
	int failed = CLI_EXIT_OK;

	if (!has_lost_key(o))
		return cli_fail_code(
			cli, ERR_WRONG_STATE,
			"only a vote whose trustees have lost the key can be "
			"repeated; use `proposal submit`");
	if (json_get_number(o, "repeated_in")) {
		struct err_text text;
		const enum err e = err_set(
			&text, ERR_WRONG_STATE,
			"this vote was already repeated as proposal %" PRIu64,
			json_get_number(o, "repeated_in"));

		return cli_fail_code(cli, e, text.text);
	}
	if (election_of_actions(&d, &lost->actions) &&
	    d.office != OFFICE_NONE) {
		failed = call_again(cli, lost, &d, &election, now_ms);
		payload.submit.actions = (struct action_list){&election, 1};
	}
	return failed ? failed : proposal_send(cli, &payload);
}

static int cmd_PROPOSAL_REPEAT(struct cli *cli)
{
	struct verified_proposal lost;
	struct err_text text = {""};
	struct hash genesis;
	uint64_t now_ms = 0;
	uint32_t number = 0;

	if (cli_word_ordinal(cli, 0, "proposals", &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	verified_proposal_init(&lost, number);

	int failed = cli_network(cli, &genesis, &now_ms);

	if (!failed)
		failed = verified_proposal_fetch(&lost, cli, &genesis);
	if (!failed)
		failed = repeat(cli, &lost, now_ms);
	verified_proposal_fini(&lost);
	return failed;
}

const struct cli_command COMMAND_PROPOSAL_REPEAT = {
	.words = "proposal repeat",
	.group = CLI_GROUP_GOVERNANCE,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "NUMBER",
	.doc = "Repeat a vote whose trustees have lost the key",
	.details = "Submits its text, actions and privacy mode again, with the "
		   "default dates. The next election of an office keeps the "
		   "candidates, and reopens nominations. Everybody must vote "
		   "again.",
	.options = PAYING_OPTIONS,
	.output = PROPOSED_OUTPUT,
	.run = cmd_PROPOSAL_REPEAT,
};
