/* The audit log of a node: `audit verify` needs none that runs. */
#include "cli/core/input.h"

#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/core/verdict.h"
#include "storage/auditlog.h"

#include <stdio.h>

static const char *outcome_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return json_get_text(json_object_get(row, "result"), "name");
}

static void show_audit(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"#", "number", CELL_NUMBER, NULL},
		{"TIME", "time_ms", CELL_UNIT, NULL},
		{"USER", "uid", CELL_DIGITS, NULL},
		{"PROCESS", "pid", CELL_DIGITS, NULL},
		{"METHOD", "method", CELL_TEXT, NULL},
		{"OUTCOME", NULL, CELL_TEXT, outcome_text},
	};

	SHOW_ROWS_OF(cli, "audit.tail:entries", list, COLUMNS);
}

static int cmd_AUDIT_TAIL(struct cli *cli)
{
	const uint64_t count = cli_value(cli, "count", 20);

	return cli_list_whole(cli, "audit.tail",
			      cli_params_number("count", count), "entries",
			      show_audit);
}

static const struct cli_option TAIL_OPTIONS[] = {
	{"count", "N", false,
	 "Number of entries to show, at most 1000 (default: 20)", VALUE_NUMBER,
	 0, 1000},
	OPTIONS_END};

const struct cli_command COMMAND_AUDIT_TAIL = {
	.words = "audit tail",
	.group = CLI_GROUP_PROOF,
	.arguments = "",
	.doc = "Show the newest entries of the audit log",
	.options = TAIL_OPTIONS,
	.is_local = true,
	.list = {RPC_AUDIT_TAIL, "entries[]"},
	.run = cmd_AUDIT_TAIL,
};

static void show_chain(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("%s entries, hash chain intact %s\nnewest hash %s\n",
	       show_thousands(json_get_text(o, "entries")), show_mark(true),
	       json_get_text(o, "last"));
}

static int cmd_AUDIT_VERIFY(struct cli *cli)
{
	char own[FILE_PATH_BYTES];
	const char *path = cli->word_count ? cli->words[0] : own;
	struct audit_summary summary;
	struct proof_gap gap = {0};
	struct err_text text = {""};
	json_t *o;
	enum err e = file_path(own, cli->data_dir, "audit.log");

	if (!e)
		e = input_check(path, &text);
	if (!e)
		e = auditlog_verify(&summary, path, NULL, &text);
	if (e)
		return cli_fail_code(cli, e, text.text);
	o = json_object();
	json_put(o, "entries", json_u64(summary.entries));
	json_put(o, "last", json_hash(&summary.last));
	if (summary.is_cut)
		gap.why = (struct err_text){
			"the log ends with an incomplete entry",
			"copy or verify the log again; after a crash, the node "
			"removes that entry when it starts"};
	return verdict_emit(cli, o, show_chain, &gap);
}

static const struct cli_field AUDIT_VERIFY_OUTPUT[] = {
	OUT("entries", COUNT),
	OUT("last", ID),
	OUT("error.code", ID),
	OUT_END,
};

const struct cli_command COMMAND_AUDIT_VERIFY = {
	.words = "audit verify",
	.group = CLI_GROUP_PROOF,
	.arguments_max = 1,
	.arguments = "[FILE]",
	.doc = "Verify the hash chain of the audit log",
	.details = "FILE defaults to audit.log in the data directory. Exits "
		   "with 6 if the log is corrupt, or ends with an incomplete "
		   "entry. Works offline.",
	.output = AUDIT_VERIFY_OUTPUT,
	.run = cmd_AUDIT_VERIFY,
};
