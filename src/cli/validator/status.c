#include "cli/validator/status.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/signing/validator_change.h"
#include "consensus/evidence.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static void tell_may_fail(uint64_t count)
{
	if (count > 0)
		printf("any %" PRIu64 " may fail", count);
	else
		fputs("none may fail", stdout);
}

static void show_epoch(const json_t *result)
{
	uint64_t now = json_get_number(result, "may_fail");
	uint64_t next = json_get_number(result, "may_fail_next");
	const char *wait = json_get_text(result, "waits_for");

	printf("epoch %" PRIu64 ": ", json_get_number(result, "epoch"));
	tell_may_fail(now);
	if (next != now) {
		fputs("; ", stdout);
		tell_may_fail(next);
		fputs(" when all counts that is decided", stdout);
	}
	putchar('\n');
	if (json_get_number(result, "next_epoch") > 0)
		printf("epoch %" PRIu64 " is decided: --history shows it\n",
		       json_get_number(result, "next_epoch"));
	if (wait[0])
		printf("what is decided waits for %s\n",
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
		       json_get_text(row, "node_id"),
		       vouched ? "vouched for a forgery"
			       : "contradicted itself",
		       kind, vouched ? "batch" : "view",
		       json_get_text(row, "view"),
		       json_get_number(row, "epoch"));
		if (out > 0)
			printf("out from epoch %" PRIu64 " on\n", out);
		else
			puts("it stays until the others can go on without it");
	}
}

void validator_status_show(struct cli *cli, const json_t *result)
{
	(void)cli;
	show_epoch(result);
	show_offences(json_object_get(result, "offences"));
}

static int cmd_VALIDATOR_STATUS(struct cli *cli)
{
	json_t *result;
	int failed = cli_call(cli, "validator.list", NULL, &result);

	if (failed)
		return failed;
	json_object_del(result, "validators");
	return cli_emit(cli, result, validator_status_show);
}

const struct cli_command COMMAND_VALIDATOR_STATUS = {
	.words = "validator status",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "which epoch it is, how many validators may fail, what a change "
	       "of them waits for, and whom evidence convicts",
	.is_local = true,
	.run = cmd_VALIDATOR_STATUS,
};
