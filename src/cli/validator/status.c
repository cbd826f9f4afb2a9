#include "cli/validator/status.h"

#include "cli/core/health_row.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/validator_change.h"
#include "consensus/evidence.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void show_margin(const json_t *result)
{
	const json_t *quorum = json_object_get(result, "quorum");
	const uint64_t may_fail = json_get_number(result, "may_fail");

	if (!quorum)
		puts("this node does not report which validators are online");
	else if (!json_is_true(quorum))
		puts("NO QUORUM: too few validators are online");
	else if (may_fail == 0)
		puts("no validator may fail now; the next failure can halt the "
		     "network");
	else
		printf("%s may fail now\n", show_some(may_fail, "validator"));
}

static void show_epoch(const json_t *result)
{
	const uint64_t now = json_get_number(result, "may_fail_all_online");
	const uint64_t next = json_get_number(result, "may_fail_next");
	const char *wait = json_get_text(result, "waits_for");
	const json_t *row;
	size_t i;

	printf("consensus epoch %" PRIu64 ": ",
	       json_get_number(result, "epoch"));
	show_margin(result);
	json_array_foreach (json_object_get(result, "missing"), i, row)
		printf("offline: %s (%s)\n", show_node(row, "node_id"),
		       json_get_text(row, "reason"));
	if (next != now)
		printf("once all decided changes take effect, %s may fail if "
		       "all are online\n",
		       show_some(next, "validator"));
	if (json_get_number(result, "next_epoch") > 0)
		printf("the validator set of epoch %" PRIu64
		       " is decided; see validators --history\n",
		       json_get_number(result, "next_epoch"));
	if (wait[0])
		printf("a change of the validator set is waiting for %s\n",
		       validator_change_wait_text(wait));
}

static void show_offences(const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		uint64_t out = json_get_number(row, "out_epoch");
		const char *kind = json_get_text(row, "kind");
		bool vouched =
			strcmp(kind,
			       evidence_kind_name(EVIDENCE_FALSE_VOUCH)) == 0;

		printf("%s %s (%s, %s %s of epoch %" PRIu64 "): ",
		       show_node(row, "node_id"),
		       vouched ? "vouched for a forged transaction"
			       : "signed conflicting messages",
		       kind, vouched ? "batch" : "view",
		       json_get_text(row, "view"),
		       json_get_number(row, "epoch"));
		if (out > 0)
			printf("excluded from epoch %" PRIu64 " onwards\n",
			       out);
		else
			puts("it stays in the validator set until the others "
			     "can continue without it");
	}
}

static void show_control_proposals(const json_t *result)
{
	const json_t *list = json_object_get(result, "control_proposals"), *row;
	const uint64_t total =
		json_get_number(result, "control_proposals_total");
	size_t i;

	if (total > 0)
		puts("proposals that change the control of the network (see "
		     "proposal show NUMBER):");
	json_array_foreach (list, i, row)
		printf("  %s\n", json_get_text(row, "text"));
	if (total > json_array_size(list))
		printf("  and %" PRIu64 " less urgent; see proposal list\n",
		       total - json_array_size(list));
}

void validator_status_show(struct cli *cli, const json_t *result)
{
	(void)cli;
	if (json_get_flag(result, "duplicate_key"))
		puts("DUPLICATE KEY: another process uses this node's key; see "
		     "bcai-gov health");
	show_epoch(result);
	show_offences(json_object_get(result, "offences"));
}

static void show_status(struct cli *cli, const json_t *result)
{
	validator_status_show(cli, result);
	show_control_proposals(result);
}

static int cmd_VALIDATOR_STATUS(struct cli *cli)
{
	char refusal[ERR_TEXT_BYTES];
	json_t *result;
	int failed = cli_call(cli, "validator.list", NULL, &result);

	if (failed)
		return failed;
	if (health_row_text(refusal, cli, "submissions"))
		cli_note(cli, "warning: %s", refusal);
	json_object_del(result, "validators");
	return cli_emit(cli, result, show_status);
}

const struct cli_command COMMAND_VALIDATOR_STATUS = {
	.words = "validator status",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "Show fault tolerance and pending validator changes",
	.details =
		"Shows the consensus epoch, how many validators may fail now, "
		"which validators are offline, what a pending change of the "
		"validator set is waiting for, and "
		"which validators have evidence of misbehaviour against them. "
		"It also lists the open and recently passed proposals that "
		"change the validators, the protocol, the voting rules, the "
		"council, the registrars or the trustees.",
	.is_local = true,
	.output = OUTPUT_OF("validator.list"),
	.run = cmd_VALIDATOR_STATUS,
};
