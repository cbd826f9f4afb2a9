#include "admin/methods/exposure_methods.h"

#include "admin/json/action_json.h"
#include "admin/methods/values.h"
#include "base/protocol.h"
#include "base/span.h"
#include "governance/authority/exposure.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <stdio.h>

static struct exposure current(const struct rpc_call *call)
{
	return exposure_of(call_governance(call),
			   ledger_last_block(call_ledger(call))->height);
}

static json_t *remedy_value(const struct exposure *x)
{
	if (!x->has_remedy)
		return json_null();
	return json_pack("{sssoso}", "type", proposal_type_name(x->type),
			 "action", action_value(&x->action, TOKEN_UNIT_UNKNOWN),
			 "proposal", json_ordinal(x->proposal));
}

enum err rpc_EXPOSURE_GET_handler(struct rpc_call *call)
{
	const struct exposure x = current(call);

	call->result = json_pack("{sbsbso}", "needs_upgrade", x.needs_upgrade,
				 "needs_protection", x.needs_protection,
				 "remedy", remedy_value(&x));
	return ERR_OK;
}

static const char *risk(const struct exposure *x)
{
	if (!x->needs_protection)
		return "before protocol version 11, a vote with little support "
		       "can weaken the rules for payments";
	if (x->needs_upgrade)
		return "a small minority can take over the register and the "
		       "offices; this ends with protocol version 11 and then a "
		       "vote on members.protection";
	return "without members.protection, a small minority can take over the "
	       "register and the offices";
}

static const char *next_step(const struct exposure *x)
{
	if (x->has_remedy && x->needs_upgrade)
		return "install this release on all nodes and clients; "
		       "UPGRADING.md then leads to the newest version with one "
		       "vote, or else pass this proposal";
	if (x->has_remedy)
		return "install this release on all nodes and clients, and "
		       "pass this proposal";
	return x->needs_upgrade
		       ? "the upgrade is scheduled"
		       : "protection starts with the next governance epoch";
}

static json_t *command_value(const struct exposure *x)
{
	const struct action_upgrade *u = &x->action.upgrade;
	char build[HASH_HEX_BYTES];

	if (!x->has_remedy)
		return json_null();
	if (!x->needs_upgrade)
		return json_string(
			"bcai-gov proposal submit --type constitutional "
			"--title 'Enable member protection' --action "
			"'parameter members.protection=1' --as KEY");
	hash_hex(build, &u->build);
	return json_sprintf(
		"bcai-gov proposal submit --type technical --title 'Activate "
		"protocol version %u' --action 'upgrade %u %s %" PRIu64
		"' --as KEY",
		u->version, u->version, build, u->height);
}

/* An idle network makes about one block for each heartbeat. */
static json_t *timing_value(const struct exposure *x,
			    const struct rpc_call *call)
{
	const uint64_t heartbeat_ms =
		governance_settings(call_governance(call))
			->network.value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	char span[SPAN_BYTES];

	if (!x->has_remedy || !x->needs_upgrade || heartbeat_ms == 0)
		return json_string("");

	const uint64_t blocks = x->action.upgrade.height -
				ledger_last_block(call_ledger(call))->height;

	return json_sprintf(
		" (an idle network reaches its height in about %s; it fails if "
		"that height comes before its execution)",
		span_text(span, blocks * heartbeat_ms));
}

static void put_expired_members(json_t *health, const struct rpc_call *call)
{
	const uint32_t count = exposure_expired_members(call_governance(call));

	if (count > 0)
		json_put(health, "upgrade_warning",
			 json_sprintf(
				 "from protocol version %u, expired "
				 "invitations count in the quorum of elections "
				 "to named offices, and there are %u; before "
				 "the upgrade, withdraw those of people who "
				 "are not members (bcai-gov members list "
				 "--state expired)",
				 PROTOCOL_LISTED_INVITATIONS, count));
}

void put_exposure(json_t *health, const struct rpc_call *call)
{
	const struct exposure x = current(call);
	char submitted[64] = "";
	json_auto_t *timing = timing_value(&x, call);

	put_expired_members(health, call);
	if (!x.needs_upgrade && !x.needs_protection)
		return;
	if (x.proposal)
		snprintf(submitted, sizeof(submitted),
			 "proposal %u is in progress; if it fails, ",
			 x.proposal);
	json_put(
		health, "exposure",
		json_pack("{soso}", "text",
			  json_sprintf("%s; %s%s%s%s", risk(&x), submitted,
				       next_step(&x), json_string_value(timing),
				       x.has_remedy ? ":" : ""),
			  "command", command_value(&x)));
}
