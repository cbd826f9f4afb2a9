#include "cli/signing/upgrades.h"

#include "admin/json/action_json.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/remote/remote.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/newest_version.h"
#include "cli/signing/sign.h"
#include "governance/authority/exposure.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* SPEC consensus 10: a heartbeat can cause two empty blocks. */
#define BLOCKS_PER_HEARTBEAT 2u

struct versions {
	uint64_t in_force;
	uint64_t supported; /* the highest version of the node's release */
	bool is_final;	    /* a scheduled version can only be raised */
	bool is_scheduled;  /* an upgrade is waiting to activate */
};

static bool is_cancellation(const struct action_upgrade *u)
{
	return u->height == UPGRADE_CANCEL_HEIGHT &&
	       hash_equal(&u->build, &(struct hash){{0}});
}

static int check_cancellation(struct cli *cli, struct action_upgrade *u,
			      const struct versions *v)
{
	if (v->is_final)
		return cli_fail_with(cli, ERR_UPGRADE,
				     "cancelling an upgrade requires a newer "
				     "protocol version",
				     "on this network, a scheduled version can "
				     "only be raised");
	if (!v->is_scheduled)
		return cli_fail_with(cli, ERR_UPGRADE,
				     "no upgrade is scheduled",
				     "to withdraw a proposal before its vote "
				     "opens, use `bcai-gov proposal cancel`");
	if (u->version != UPGRADE_VERSION_IN_FORCE && u->version != v->in_force)
		return cli_fail_with(
			cli, ERR_UPGRADE,
			"a version after \"upgrade cancel\" must be the "
			"version in force, not the scheduled version",
			"write --action \"upgrade cancel\", without a version");
	u->version = (uint32_t)v->in_force;
	return CLI_EXIT_OK;
}

static int check_version(struct cli *cli, uint32_t version,
			 const struct versions *v)
{
	char message[ERR_TEXT_BYTES];

	if (version <= v->supported)
		return CLI_EXIT_OK;
	snprintf(message, sizeof(message),
		 "version %" PRIu32 " may be mistyped: the node supports "
		 "protocol versions up to %" PRIu64 "%s",
		 version, v->supported,
		 v->is_final ? ", and this network cannot lower or cancel a "
			       "scheduled version"
			     : "");
	if (v->is_final && !(cli_takes(cli, "allow-unsupported") &&
			     cli_flag(cli, "allow-unsupported")))
		return cli_fail_with(
			cli, ERR_UPGRADE, message,
			"correct the version, or install a release that "
			"supports it first; --allow-unsupported overrides "
			"this check");
	cli_note(cli, "warning: %s", message);
	return CLI_EXIT_OK;
}

static void format_wait(char out[ERR_TEXT_BYTES], uint64_t height,
			uint64_t blocks, uint64_t heartbeat_ms)
{
	const uint64_t ms = exposure_idle_ms(blocks, heartbeat_ms);
	char time[ERR_TEXT_BYTES / 2];

	if (heartbeat_ms == 0)
		snprintf(time, sizeof(time),
			 "only if transactions cause %s, because it has no "
			 "heartbeat",
			 show_some(blocks, "more block"));
	else if (ms < 2 * EXPOSURE_YEAR_MS)
		snprintf(time, sizeof(time), "in about %s", show_duration(ms));
	else
		snprintf(time, sizeof(time), "in %s %s years",
			 ms == UINT64_MAX ? "more than" : "about",
			 show_count(ms / EXPOSURE_YEAR_MS));
	snprintf(out, ERR_TEXT_BYTES,
		 "an idle network reaches the upgrade's height %" PRIu64 " %s",
		 height, time);
}

/* Without a proof, because a failed verification would block a ballot. */
static json_t *peek(struct cli *cli, const char *method, json_t *params)
{
	return cli->remote ? remote_peek(cli->remote, method, params)
			   : rules_lookup(cli, method, params);
}

static void print_wait(struct cli *cli, FILE *out, uint64_t height)
{
	json_auto_t *status = peek(cli, "node.status", json_object());
	json_auto_t *network = peek(cli, "network.get", json_object());
	json_auto_t *params = peek(cli, "params.list", json_object());
	const uint64_t now = json_get_number(status, "height");
	char wait[ERR_TEXT_BYTES];

	if (!status || !network || !params || height <= now)
		return;
	format_wait(wait, height, height - now,
		    rules_listed_param(params, "consensus.heartbeat_ms"));
	fprintf(out, "%s%s%s\n", cli->remote ? "according to the node, " : "",
		wait,
		json_get_number(network, "protocol") <
				PROTOCOL_UPGRADE_CORRECTION
			? "; once scheduled, that height cannot be lowered or "
			  "cancelled"
			: "");
}

void upgrades_print_wait(struct cli *cli, FILE *out, const json_t *actions)
{
	for (size_t i = 0; i < json_array_size(actions); i++) {
		const json_t *a = json_array_get(actions, i);

		if (strcmp(json_get_text(a, "kind"), "upgrade") == 0 &&
		    json_get_number(a, "height") > UPGRADE_CANCEL_HEIGHT &&
		    !cli_signs_offline(cli))
			print_wait(cli, out, json_get_number(a, "height"));
	}
}

void upgrades_print_wait_of(struct cli *cli, uint32_t proposal)
{
	json_auto_t *p = peek(cli, "proposal.get",
			      cli_params_number("proposal", proposal));

	upgrades_print_wait(cli, stderr, json_object_get(p, "actions"));
}

static int refuse_height(struct cli *cli, const char *wait)
{
	char message[2 * ERR_TEXT_BYTES];

	snprintf(message, sizeof(message),
		 "%s; this network cannot lower or cancel a scheduled upgrade, "
		 "so that height would block every upgrade",
		 wait);
	return cli_fail_with(
		cli, ERR_UPGRADE, message,
		"use --action upgrade, which works out the height, or "
		"choose a height within a year after the vote");
}

/* Refuse a height that is out of reach and final. Warn if even an idle network
 * can reach `height` before the execution. */
static int check_height(struct cli *cli, uint64_t height, const json_t *status,
			uint64_t ends_ms, bool is_final)
{
	const uint64_t now = json_get_number(status, "height");
	json_auto_t *params = NULL;
	char wait[ERR_TEXT_BYTES];

	if (height <= now)
		return CLI_EXIT_OK;

	const int failed = cli_call(cli, "params.list", NULL, &params);

	if (failed)
		return failed;

	const uint64_t heartbeat_ms =
		rules_listed_param(params, "consensus.heartbeat_ms");
	const uint64_t ms =
		rules_listed_param(params, "technical.timelock_ms") +
		(ends_ms ? clock_span_ms(cli_network_ms(status), ends_ms)
			 : rules_listed_param(params, "technical.delay_ms") +
				   rules_listed_param(params,
						      "technical.voting_ms"));
	const uint64_t reached =
		now +
		(heartbeat_ms ? BLOCKS_PER_HEARTBEAT * (ms / heartbeat_ms) : 0);

	format_wait(wait, height, height - now, heartbeat_ms);
	/* The node's own height can be further, to allow for every ballot. */
	if (is_final && !newest_version_is_requested(cli) &&
	    exposure_is_too_far(height - now, heartbeat_ms, ms))
		return refuse_height(cli, wait);
	cli_note(cli, "%s", wait);
	if (height <= reached)
		cli_note(
			cli,
			"warning: the proposal fails if the network reaches "
			"height %" PRIu64 " before the execution, in %s "
			"%s; even an idle network can reach height %" PRIu64
			" by then",
			height,
			!ends_ms && rules_listed_param(params, "vote.early_end")
				? "at most"
				: "about",
			show_duration(ms), reached);
	return CLI_EXIT_OK;
}

static int check_upgrade(struct cli *cli, struct action_upgrade *u,
			 uint64_t ends_ms)
{
	const json_t *protocol;
	struct versions v;
	json_t *status;
	int failed;

	if (cli_signs_offline(cli))
		return u->version != UPGRADE_VERSION_IN_FORCE
			       ? CLI_EXIT_OK
			       : cli_fail_code(cli, ERR_USAGE,
					       "without a node, name the "
					       "version in force, as in "
					       "\"upgrade cancel 9\"");
	failed = cli_call(cli, "node.status", NULL, &status);
	if (failed)
		return failed;
	protocol = json_object_get(status, "protocol");
	v = (struct versions){
		.in_force = rules_protocol(cli),
		.supported = json_get_number(protocol, "version"),
		.is_scheduled = json_get_flag(protocol, "waits"),
	};
	v.is_final = v.in_force < PROTOCOL_UPGRADE_CORRECTION;
	failed = is_cancellation(u) ? check_cancellation(cli, u, &v)
				    : check_version(cli, u->version, &v);
	if (!failed && u->version > v.in_force)
		failed = check_height(cli, u->height, status, ends_ms,
				      v.is_final);
	json_decref(status);
	return failed;
}

int upgrades_check(struct cli *cli, struct action_list *actions,
		   struct action room[ACTIONS_MAX], uint64_t ends_ms)
{
	int failed = CLI_EXIT_OK;

	for (uint32_t i = 0; !failed && i < actions->count; i++) {
		room[i] = actions->list[i];
		if (room[i].kind == ACTION_UPGRADE)
			failed = check_upgrade(cli, &room[i].upgrade, ends_ms);
	}
	actions->list = room;
	return failed;
}
