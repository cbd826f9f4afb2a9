/* The `chain approve` command: the guards or the recovery set end the delay of
 * a rotation.
 *
 * A thief's rotation has a valid certificate too, so the command compares the
 * new signers with those that the network has decided on. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/terms_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define PENDING_HINT                                                           \
	"`bcai-gov chain doctor` on a node shows whether a rotation is "       \
	"waiting for approval"

struct approval {
	struct members members;
	struct hash hash;
	bool is_guard;	/* otherwise a member of the recovery set */
	bool certified; /* the network has decided on this rotation */
};

/* Returns ERR_NOT_FOUND unless the network has decided on the gateway's next
 * signers. */
static enum err ask_next_signers(struct gateway *g, struct members *out)
{
	if (!g->known)
		return err_set(&g->text, ERR_NOT_FOUND,
			       "the next signers are unknown without a node; "
			       "specify them with --members");
	if (g->epoch <= g->state.at.epoch)
		return err_set(&g->text, ERR_NOT_FOUND,
			       "the network has not decided on signers after "
			       "the gateway's epoch %" PRIu64
			       "; do not approve any pending rotation",
			       g->state.at.epoch);
	return members_ask_epoch(g->cli, out, g->known, g->state.at.epoch + 1,
				 &g->text);
}

static enum err take_members(struct gateway *g, struct approval *a)
{
	const char *file = cli_option(g->cli, "members");
	struct hash decided = {{0}};
	enum err e = ask_next_signers(g, &a->members);

	if (!e)
		chain_members_hash(&decided, a->members.list, a->members.count);
	if (file)
		e = members_read(&a->members, file, &g->text);
	else if (e == ERR_NOT_FOUND)
		g->hint = PENDING_HINT;
	if (e)
		return e;
	chain_members_hash(&a->hash, a->members.list, a->members.count);
	a->certified = hash_equal(&a->hash, &decided);
	return ERR_OK;
}

static enum err take_role(struct gateway *g, struct approval *a, json_t *result)
{
	struct chain_terms t;
	enum err e =
		gateway_terms(&t, g->client, &g->contracts.gateway, &g->text);

	if (e)
		return e;
	a->is_guard = terms_group_has(&t.guards, &g->from);
	if (!a->is_guard && !terms_group_has(&t.recovery, &g->from))
		return err_set(
			&g->text, ERR_USAGE,
			"this key is neither a gateway guard nor in the "
			"recovery set; \"chain policy\" lists both groups");
	json_put(result, "threshold",
		 json_count(a->is_guard ? t.guards.needed : t.recovery.needed));
	return ERR_OK;
}

static enum err work(struct gateway *g, json_t *result)
{
	struct approval a = {.certified = false};
	uint64_t epoch = g->state.at.epoch + 1, from_s = 0;
	enum err e = gateway_require_freeze(g);

	if (!e)
		e = take_role(g, &a, result);
	if (!e)
		e = take_members(g, &a);
	if (!e)
		e = gateway_number(g, &from_s, "rotationFrom(bytes32)", &a.hash,
				   0);
	if (e)
		return e;
	/* The recovery set can also approve a rotation that was stopped. */
	if (from_s == 0 && a.is_guard) {
		g->hint = PENDING_HINT;
		return err_set(&g->text, ERR_NOT_READY,
			       "the gateway has no pending rotation to these "
			       "signers; a validator must relay it first");
	}
	if (!a.certified && !g->cli->dry_run &&
	    !cli_confirm(g->cli, "No node confirms that the network decided on "
				 "these signers. Give them control anyway?"))
		return err_set(
			&g->text, ERR_USAGE,
			"no node confirms that the network decided on "
			"these signers; verify them with the validators' "
			"operators, and confirm with --yes");
	if (a.certified && members_confirm_unproven(g->cli, &a.members,
						    gateway_sends(g), &g->text))
		return ERR_USAGE;
	gateway_note_handover(g);
	e = gateway_send(
		g, result,
		chain_encode_with_members(&g->arena, "approveRotation(bytes)",
					  a.members.list, a.members.count));
	json_put(result, "members", members_value(&a.members));
	json_put(result, "epoch", json_u64(epoch));
	json_put(result, "certified", json_boolean(a.certified));
	if (a.certified && g->epoch > epoch)
		json_put(result, "warnings",
			 json_pack(
				 "[o]",
				 json_sprintf(
					 "these are not the current validators "
					 "yet, and may include replaced keys; "
					 "repeat this command for %s",
					 show_some(g->epoch - epoch,
						   "further rotation"))));
	json_put(result, "from_ms",
		 from_s ? json_u64(from_s * 1000) : json_null());
	json_put(result, "rotated",
		 json_boolean(g->state.at.epoch == epoch &&
			      hash_equal(&g->state.members, &a.hash)));
	if (g->cli->remote)
		json_put(result, "signers_proven", json_false());
	return e;
}

static void show(struct cli *cli, const json_t *result)
{
	/* The signers in chain.members have no state proof. */
	const char *source = cli->remote
				     ? "as the remote node reports (NOT proven)"
				     : "as the network has decided ✓";

	gateway_show(result);
	printf("signers     for gateway epoch %s, %s\n",
	       json_get_text(result, "epoch"),
	       json_get_flag(result, "certified")
		       ? source
		       : "NOT confirmed by the network ✗");
	members_show(json_object_get(result, "members"));
	gateway_show_warnings(result);
	if (!gateway_show_sent(result))
		return;
	if (json_get_flag(result, "rotated"))
		puts("the gateway now uses these signers");
	else
		printf("the rotation is still pending until %" PRIu64
		       " members of this group have approved it\n",
		       json_get_number(result, "threshold"));
}

static int cmd_CHAIN_APPROVE(struct cli *cli)
{
	return gateway_command(cli, "from", work, show);
}

static const struct cli_option CHAIN_APPROVE_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	OPTION_FROM("EVM key of a guard or of a member of the recovery set, "
		    "with coins for gas (required)"),
	{"members", "FILE.csv", false,
	 "CSV file with address,weight of each new signer (default: the "
	 "signers that the network has decided on)"},
	OPTION_FEE_CAP,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_APPROVE = {
	.words = "chain approve",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Approve a delayed change of gateway signers",
	.details = "The gateway switches to the new signers as soon as the "
		   "threshold of the guards or of the recovery set is reached, "
		   "even while it is frozen. "
		   "Signers that the node does not report as the network's "
		   "decision need a confirmation, because they may be a "
		   "thief's. With --node, the signers are not proven, so a "
		   "user at a terminal must confirm them. With --gateway, "
		   "--endpoint and --members, no node "
		   "is needed.",
	.options = CHAIN_APPROVE_OPTIONS,
	.output = GATEWAY_OUTPUT,
	.run = cmd_CHAIN_APPROVE,
};
