/* The guards' votes that take no argument: `chain freeze`, `chain unfreeze` and
 * `chain oppose` (SPEC main-chain 3).
 *
 * The transactions go directly to the EVM chain, because they are needed when
 * the validators cannot be trusted. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/freeze_votes.h"
#include "cli/evm/gateway.h"

#include <inttypes.h>
#include <stdio.h>

static bool has_takeover(const struct gateway_state *s)
{
	return s->at.recovery_s || s->safety.handover_from_s;
}

/* `obstacle` is the reason why the vote would be pointless, or NULL. */
static enum err vote(struct gateway *g, json_t *result, const char *function,
		     const char *obstacle)
{
	enum err e = gateway_require_freeze(g);

	if (!e)
		e = gateway_require_guard(g, result);
	if (!e && obstacle)
		e = err_set(&g->text, ERR_USAGE, "%s", obstacle);
	if (!e)
		e = gateway_send(
			g, result,
			chain_encode_call(&g->arena, function, NULL, 0));
	json_put(result, "frozen",
		 json_boolean(g->state.safety.frozen_since_s != 0));
	json_put(result, "takeover_pending",
		 json_boolean(has_takeover(&g->state)));
	return e;
}

/* Like vote(), and adds `votes` if the vote was sent and more are needed. */
static enum err vote_on_freeze(struct gateway *g, json_t *result,
			       const char *function, const char *obstacle)
{
	const uint64_t before_s = g->state.safety.frozen_since_s;
	const enum err e = vote(g, result, function, obstacle);
	const uint32_t votes =
		!e && gateway_sends(g) &&
				g->state.safety.frozen_since_s == before_s
			? freeze_votes_count(g)
			: 0;

	if (votes > 0)
		json_put(result, "votes", json_count(votes));
	return e;
}

static void show_vote(const json_t *result, bool decided, const char *outcome,
		      const char *otherwise)
{
	gateway_show(result);
	if (!gateway_show_sent(result))
		return;
	if (decided)
		puts(outcome);
	else
		printf("%s until %" PRIu64 " guards have run this command\n",
		       otherwise, json_get_number(result, "threshold"));
	if (json_object_get(result, "votes"))
		printf("votes       %" PRIu64 " of %" PRIu64
		       " so far; a vote lapses after 7 days\n",
		       json_get_number(result, "votes"),
		       json_get_number(result, "threshold"));
}

static const struct cli_option GUARD_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	OPTION_FROM("EVM key of the guard, with coins for gas (required)"),
	OPTION_FEE_CAP,
	OPTIONS_END};

/* ---- Freeze ---- */

static enum err freeze(struct gateway *g, json_t *result)
{
	g->is_urgent = true;
	return vote_on_freeze(g, result, "freeze()",
			      g->state.safety.frozen_since_s
				      ? "the gateway is already frozen"
				      : NULL);
}

static void show_freeze(struct cli *cli, const json_t *result)
{
	(void)cli;
	show_vote(result, json_get_flag(result, "frozen"),
		  "the gateway is frozen", "the gateway is NOT frozen");
}

static int cmd_CHAIN_FREEZE(struct cli *cli)
{
	return gateway_command(cli, "from", freeze, show_freeze);
}

const struct cli_command COMMAND_CHAIN_FREEZE = {
	.words = "chain freeze",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Vote as a gateway guard to stop all payments",
	.details = "The gateway is frozen once the guards' threshold is "
		   "reached within 7 days. It then executes no chain batch, "
		   "accepts no anchor and stops pending rotations, until the "
		   "guards lift the freeze or the recovery set completes a "
		   "recovery. Without a recovery set, the signers can overrule "
		   "a freeze after 90 days. With --gateway and --endpoint, no "
		   "node is needed.",
	.options = GUARD_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_FREEZE,
};

/* ---- Unfreeze ---- */

/* The reason why a theft cannot be ruled out, or NULL. */
static const char *unfreeze_risk(const struct gateway *g)
{
	if (!g->known)
		return "without a node, this command cannot check whether "
		       "stolen keys still control the gateway; run \"chain "
		       "doctor\" on a validator first";
	if (!json_get_text(g->known, "signer")[0])
		return "this node does not read the gateway's events, so it "
		       "can miss a theft; run \"chain doctor\" on a validator "
		       "first";
	return NULL;
}

static enum err unfreeze(struct gateway *g, json_t *result)
{
	const char *risk = unfreeze_risk(g);
	char question[ERR_TEXT_BYTES] = "";

	if (!g->state.safety.frozen_since_s)
		return vote(g, result, "unfreeze()",
			    "the gateway is not frozen");
	if (json_get_flag(g->known, "keys_stolen"))
		return err_set(&g->text, ERR_PREDICTED_LOSS,
			       "stolen keys can still control the gateway; "
			       "replace them first");
	if (g->state.at.held)
		cli_note(g->cli, "lifting the freeze cancels every delayed "
				 "chain batch; \"execution list\" shows them");
	if (risk)
		snprintf(question, sizeof(question),
			 "Warning: %s. Lift the freeze anyway?", risk);
	if (risk && (g->cli->dry_run || g->cli->yes))
		cli_note(g->cli, "warning: %s", risk);
	else if (risk && !cli_confirm(g->cli, question))
		return err_set(&g->text, ERR_USAGE, "%s, or confirm with --yes",
			       risk);
	return vote_on_freeze(g, result, "unfreeze()", NULL);
}

static void show_unfreeze(struct cli *cli, const json_t *result)
{
	(void)cli;
	show_vote(result, !json_get_flag(result, "frozen"),
		  "the freeze is lifted", "the gateway remains frozen");
}

static int cmd_CHAIN_UNFREEZE(struct cli *cli)
{
	return gateway_command(cli, "from", unfreeze, show_unfreeze);
}

const struct cli_command COMMAND_CHAIN_UNFREEZE = {
	.words = "chain unfreeze",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Vote as a gateway guard to lift a freeze",
	.details = "The freeze ends once the guards' threshold is reached "
		   "within 7 days. That cancels every delayed chain batch and "
		   "every pending rotation, recovery and handover. The command "
		   "refuses while stolen keys can control the gateway. With "
		   "--gateway and --endpoint, no node "
		   "is needed, but the command then cannot check for stolen "
		   "keys and asks for confirmation.",
	.options = GUARD_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_UNFREEZE,
};

/* ---- Oppose ---- */

static enum err oppose(struct gateway *g, json_t *result)
{
	g->is_urgent = true;
	return vote(
		g, result, "stopRecovery()",
		has_takeover(&g->state)
			? NULL
			: "no recovery or handover is in its notice period");
}

static void show_oppose(struct cli *cli, const json_t *result)
{
	(void)cli;
	show_vote(result, !json_get_flag(result, "takeover_pending"),
		  "no recovery or handover is pending any more",
		  "the notice period continues");
}

static int cmd_CHAIN_OPPOSE(struct cli *cli)
{
	return gateway_command(cli, "from", oppose, show_oppose);
}

const struct cli_command COMMAND_CHAIN_OPPOSE = {
	.words = "chain oppose",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Vote as a guard against a recovery or handover",
	.details = "The pending recovery or handover ends once the guards' "
		   "threshold is reached. A freeze remains in place. With "
		   "--gateway and --endpoint, no node is needed.",
	.options = GUARD_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_OPPOSE,
};
