/* The `validator can-stop` command: the go-ahead for stopping a node. */
#include "cli/core/cli.h"

#include "base/clock.h"
#include "cli/core/options.h"

#include <stdio.h>

#define POLL_MS 200u
/* Time for every validator to vote, if it takes part at all. */
#define CONFIRM_MS 10000u

static enum err ask(struct cli *cli, uint64_t elapsed_ms, json_t **result,
		    struct admin_error *error)
{
	json_t *params = cli_params_number("max_age_ms", elapsed_ms < CONFIRM_MS
								 ? elapsed_ms
								 : CONFIRM_MS);

	return cli_ask(cli, "validator.can_stop", params, result, error);
}

static bool is_permitted(const struct cli *cli, const json_t *result)
{
	return json_get_flag(result, "can_stop") ||
	       (cli_flag(cli, "restart") &&
		json_get_flag(result, "can_restart"));
}

static void show_verdict(struct cli *cli, const json_t *result)
{
	const char *verdict = "do NOT stop this node";

	if (json_get_flag(result, "can_stop"))
		verdict = "this node can be stopped";
	else if (is_permitted(cli, result))
		verdict = "this node can be restarted, but must not stay down";
	else if (json_get_flag(result, "observer"))
		verdict = "stopping this observer does not affect the quorum, "
			  "but the network is not confirmed to be working";
	printf("%s: %s\n", verdict, json_get_text(result, "text"));
	if (json_object_get(result, "trustee"))
		printf("this node is a trustee: %s\n",
		       json_get_text(result, "trustee"));
	if (json_get_flag(result, "trustee_needed"))
		puts("the vote expires unless this node runs with its seeds "
		     "when voting has ended");
	if (json_get_flag(result, "can_restart") && !is_permitted(cli, result))
		puts("a restart is harmless; to check for one, give --restart");
}

static bool is_final(const struct cli *cli, const json_t *result,
		     uint64_t elapsed_ms)
{
	if (is_permitted(cli, result))
		return true;
	if (cli_flag(cli, "wait"))
		return elapsed_ms >= cli->timeout_ms;
	return !json_get_flag(result, "unconfirmed") ||
	       elapsed_ms >= CONFIRM_MS;
}

/* Only evidence from after `since_ms` counts, because a validator may have
 * failed a moment before the command started. */
static int cmd_VALIDATOR_CAN_STOP(struct cli *cli)
{
	const uint64_t began_ms = clock_mono_ms();
	uint64_t since_ms = began_ms;
	struct admin_error error;
	json_t *result;
	bool can_stop;
	int failed;

	for (;;) {
		if (ask(cli, clock_mono_ms() - since_ms, &result, &error))
			return cli_fail(cli, &error);
		if (is_final(cli, result, clock_mono_ms() - began_ms))
			break;
		if (!json_get_flag(result, "unconfirmed"))
			since_ms = clock_mono_ms();
		json_decref(result);
		clock_sleep_ms(POLL_MS);
	}
	can_stop = is_permitted(cli, result);
	failed = cli_emit(cli, result, show_verdict);
	return can_stop ? failed : CLI_EXIT_CHECK_FAILED;
}

static const struct cli_option CAN_STOP_OPTIONS[] = {
	{"wait", NULL, false,
	 "Wait until the node can be stopped, at most for --timeout"},
	{"restart", NULL, false,
	 "Check for a restart with the same data directory, which a hidden "
	 "vote "
	 "permits during voting even without a spare trustee"},
	OPTIONS_END};

const struct cli_command COMMAND_VALIDATOR_CAN_STOP = {
	.words = "validator can-stop",
	.group = CLI_GROUP_CONSENSUS,
	.arguments = "",
	.doc = "Check that a quorum remains without this node",
	.details =
		"Counts only validators that confirm, after the command has "
		"started, that they take part in consensus and reach each "
		"other. This takes up to 10 seconds. Also checks the next "
		"validator set if it is decided. Exits with 6, and names the "
		"missing validators, if the others are not a quorum. Succeeds "
		"on a duplicate that signs nothing, if the other process "
		"confirms that it signs. A sentry does not count the "
		"validators that it protects. A trustee of a hidden vote "
		"must not stop during key generation, or while the vote needs "
		"it and has no spare trustee.",
	.options = CAN_STOP_OPTIONS,
	.is_local = true,
	.output = OUTPUT_OF("validator.can_stop"),
	.run = cmd_VALIDATOR_CAN_STOP,
};
