/* The `validator resume` command: the operator's confirmation for a validator
 * that doubts its own history. */
#include "cli/core/cli.h"

#include "base/clock.h"
#include "storage/datadir.h"
#include "storage/lastword.h"
#include "db/recovery_file.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define POLL_MS	   200U
#define RESTART_MS 6000U
#define GUIDE	   "see \"Resume signing\" in doc/operations/recovery.md"

static const char DOUBLE_SIGN[] = "A silent validator may have a vote that "
				  "this key has forgotten. If it\n"
				  "          returns, this validator can be "
				  "removed for double signing. The ledger\n"
				  "          is safe only while confirming and "
				  "faulty validators together have\n"
				  "          less than a third of the weight.";
static const char RESTORE_INSTEAD[] =
	"To keep the later ballots, do not confirm, but restore that backup,\n"
	"          even if a newer file exists. Find the symptom under\n"
	"          \"A node has returned to old data\"\n"
	"          in doc/operations/recovery.md.";
static const char ROLLBACK[] =
	"A rollback: blocks that this node lacks are abandoned with their\n"
	"          ballots, and a gap is reported. To keep them, restore a "
	"backup of\n"
	"          the node that has them, or start that node if they do not "
	"conflict.\n"
	"          If validators still run elsewhere, this starts a second "
	"history.\n"
	"          A silent validator that returns after a quorum has "
	"confirmed "
	"is\n"
	"          ignored. If it returns earlier, the network takes its "
	"blocks.\n"
	"          Abandoned signatures stay valid:\n"
	"          - A validator that deliberately replays abandoned votes can "
	"halt the\n"
	"            network, or have validators removed for double signing.\n"
	"          - Abandoned receipts still verify offline.\n"
	"          - A gateway still accepts an abandoned rotation or payment "
	"that was\n"
	"            signed.";

static bool has(const json_t *o, const char *name, const char *value)
{
	return strcmp(json_get_text(o, name), value) == 0;
}

static void print_report(FILE *out, const json_t *o)
{
	const json_t *silent = json_object_get(o, "silent");

	fprintf(out, "evidence  %s\n", json_get_text(o, "text"));
	for (size_t i = 0; i < json_array_size(silent); i++)
		fprintf(out, "silent    %s\n",
			json_get_text(json_array_get(silent, i), "label"));
	if (json_get_flag(o, "should_restore"))
		fprintf(out, "instead   %s\n", RESTORE_INSTEAD);
	if (!has(o, "risk", "none"))
		fprintf(out, "risk      %s\n",
			has(o, "risk", "rollback") ? ROLLBACK : DOUBLE_SIGN);
}

static void show(struct cli *cli, const json_t *o)
{
	(void)cli;
	if (json_get_flag(o, "confirmed"))
		puts("confirmed; the row signing of \"bcai-gov health\" shows "
		     "the result");
	else
		print_report(stdout, o);
	if (json_object_get(o, "obstacle"))
		printf("obstacle  %s\n", json_get_text(o, "obstacle"));
}

/* A peer that has just confirmed the same loss is silent while it restarts. */
static bool may_change(const json_t *report, uint64_t waited_ms)
{
	return json_get_flag(report, "pending") ||
	       (waited_ms < RESTART_MS && json_object_get(report, "obstacle") &&
		(has(report, "evidence", "lost-blocks") ||
		 has(report, "evidence", "later-set")));
}

static int await_report(struct cli *cli, json_t **report)
{
	const uint64_t start_ms = clock_mono_ms();

	for (;;) {
		const int failed =
			cli_call(cli, "validator.recovery", NULL, report);
		const uint64_t waited_ms = clock_mono_ms() - start_ms;

		if (failed || !may_change(*report, waited_ms) ||
		    waited_ms >= cli->timeout_ms)
			return failed;
		json_decref(*report);
		clock_sleep_ms(POLL_MS);
	}
}

/* A node that has stopped with other_history cannot start to receive the call.
 */
static int abandon_at_start(struct cli *cli)
{
	struct err_text text = {""};
	struct data_lock *lock = NULL;
	const struct recovery_event event = {.kind = RECOVERY_SET_ABANDONED};
	enum err e = data_lock_take(&lock, cli->data_dir, &text);

	if (!e)
		e = recovery_file_deliver(cli->data_dir, &event, &text);
	data_lock_release(&lock);
	if (e)
		return cli_fail_code(cli, e, text.text);
	cli_note(cli, "start the node; it then ignores that validator set");
	return 0;
}

static int confirm(struct cli *cli, const json_t *report, bool is_stopped)
{
	json_t *result = NULL;

	print_report(stderr, report);
	if (json_object_get(report, "obstacle"))
		return cli_fail_with(cli, ERR_NOT_READY,
				     json_get_text(report, "obstacle"), GUIDE);
	if (!cli_confirm(cli, "Accept this risk, and resume signing?"))
		return cli_fail_with(cli, ERR_USAGE,
				     "not confirmed, so nothing has changed; "
				     "to confirm, answer \"y\" at a terminal",
				     GUIDE);
	if (is_stopped)
		return abandon_at_start(cli);

	const int failed =
		cli_call(cli, "validator.resume",
			 json_pack("{s:s,s:s}", "evidence",
				   json_get_text(report, "evidence"), "risk",
				   json_get_text(report, "risk")),
			 &result);

	json_decref(result);
	return failed;
}

static int cmd_VALIDATOR_RESUME(struct cli *cli)
{
	struct last_word last;
	json_t *report = NULL;
	const bool is_stopped = access(cli->socket, F_OK) != 0 &&
				last_word_read(&last, cli->data_dir) &&
				last.code == ERR_OTHER_HISTORY;
	int failed = is_stopped ? 0 : await_report(cli, &report);

	if (failed)
		return failed;
	if (is_stopped)
		report = json_pack(
			"{s:s,s:o,s:[],s:s,s:b,s:b}", "evidence", "later-set",
			"text", json_cstring(last.text.text), "silent", "risk",
			"rollback", "pending", 0, "should_restore", 0);

	const bool asks = !cli->dry_run && !has(report, "evidence", "none");

	failed = asks ? confirm(cli, report, is_stopped) : 0;
	if (failed) {
		json_decref(report);
		return failed;
	}
	json_put(report, "confirmed", json_boolean(asks));
	return cli_emit(cli, report, show);
}

const struct cli_command COMMAND_VALIDATOR_RESUME = {
	.words = "validator resume",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "Resume a validator that doubts its own history",
	.details =
		"Shows the evidence, the peers that have not responded and the "
		"risk, and asks for confirmation; --dry-run only shows them. "
		"The responding validators must form a quorum with this node. "
		"The node must be running, unless it has stopped with the "
		"error other_history. Changes nothing on a node without doubt.",
	.is_local = true,
	.output = OUTPUT_OF("validator.recovery"),
	.run = cmd_VALIDATOR_RESUME,
};
