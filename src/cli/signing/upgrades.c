#include "cli/signing/upgrades.h"

#include "admin/json/action_json.h"
#include "base/clock.h"
#include "base/protocol.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/sign.h"

#include <inttypes.h>
#include <stdio.h>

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

/* Warn if even an idle network can reach `height` before the execution. */
static void check_height(struct cli *cli, uint64_t height, const json_t *status,
			 uint64_t ends_ms)
{
	const uint64_t now = json_get_number(status, "height");
	uint64_t heartbeat_ms, delay_ms, voting_ms, timelock_ms, ms, reached;

	if (height <= now ||
	    !rules_param(cli, "consensus.heartbeat_ms", &heartbeat_ms) ||
	    heartbeat_ms == 0 ||
	    !rules_param(cli, "technical.delay_ms", &delay_ms) ||
	    !rules_param(cli, "technical.voting_ms", &voting_ms) ||
	    !rules_param(cli, "technical.timelock_ms", &timelock_ms))
		return;
	ms = timelock_ms +
	     (ends_ms ? clock_span_ms(cli_network_ms(status), ends_ms)
		      : delay_ms + voting_ms);
	reached = now + BLOCKS_PER_HEARTBEAT * (ms / heartbeat_ms);
	if (height <= reached)
		cli_note(cli,
			 "warning: the proposal fails if the network reaches "
			 "height %" PRIu64 " before the execution, in about "
			 "%s; even an idle network can reach height %" PRIu64
			 " by then",
			 height, show_duration(ms), reached);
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
		check_height(cli, u->height, status, ends_ms);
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
