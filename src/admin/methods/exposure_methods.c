#include "admin/methods/exposure_methods.h"

#include "admin/json/action_json.h"
#include "admin/methods/forecast_methods.h"
#include "admin/methods/values.h"
#include "base/clock.h"
#include "base/hex.h"
#include "governance/authority/exposure.h"
#include "governance/authority/upgrade_effects.h"
#include "ledger/ledger.h"

#include <stdio.h>
#include <string.h>

static uint64_t last_height(const struct rpc_call *call)
{
	return ledger_last_block(call_ledger(call))->height;
}

/* The commit that `bcai-gov version` prints, followed by zeros. Unlike the hash
 * of a program, it is the same on every platform. */
static struct hash own_build(const struct rpc_call *call)
{
	struct admin_status status = {.version = ""};
	struct hash build = {{0}};

	call->server->backend->status(call->server->ctx, &status);

	const char *commit = status.build.commit;
	const size_t size = strspn(commit, "0123456789abcdef") / 2;

	return size <= HASH_BYTES && hex_decode(build.b, size, commit, 2 * size)
		       ? build
		       : (struct hash){{0}};
}

static json_t *remedy_value(const struct exposure *x)
{
	if (!x->has_remedy)
		return json_null();
	return json_pack("{sssoso}", "type", proposal_type_name(x->type),
			 "action", action_value(&x->action, TOKEN_UNIT_UNKNOWN),
			 "proposal", json_ordinal(x->proposal));
}

static json_t *changes_value(const struct upgrade_effects *effects)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < effects->change_count; i++) {
		const struct upgrade_change *c = &effects->changes[i];

		json_push(list,
			  json_pack("{sssoss}", "id", c->id, "version",
				    json_count(c->version), "text", c->text));
	}
	return list;
}

static json_t *lockouts_value(const struct upgrade_effects *effects)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < effects->lockout_count; i++) {
		const struct upgrade_lockout *l = &effects->lockouts[i];

		json_push(list,
			  json_pack("{ssss?sososs}", "id", l->id, "type",
				    proposal_type_name(l->type), "count",
				    json_count(l->count), "limit",
				    json_count(l->limit), "text", l->text));
	}
	return list;
}

static json_t *upgrade_value(const struct exposure *x,
			     const struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	/* An idle network makes about one block for each heartbeat. */
	const uint64_t idle_ms =
		(x->action.upgrade.height - last_height(call)) *
		governance_settings(g)
			->network.value[NETWORK_CONSENSUS_HEARTBEAT_MS];
	struct upgrade_effects effects;
	json_t *o = json_object();

	upgrade_effects_find(&effects, g, x->protocol);
	json_put(o, "from", json_count(x->protocol));
	json_put(o, "to", json_count(x->action.upgrade.version));
	json_put(o, "idle_ms", json_time(x->has_remedy ? idle_ms : 0));
	json_put(o, "changes", changes_value(&effects));
	json_put(o, "lockouts", lockouts_value(&effects));
	return o;
}

enum err rpc_EXPOSURE_GET_handler(struct rpc_call *call)
{
	const uint64_t now_ms = call_now_ms(call);
	const struct vote_offsets dates = {
		clock_span_ms(now_ms, call_number(call, "starts_ms", 0)),
		clock_span_ms(now_ms, call_number(call, "ends_ms", 0))};
	struct exposure x =
		exposure_of(call_governance(call), last_height(call),
			    json_get_flag(call->params, "newest")
				    ? PROTOCOL_VERSION
				    : PROTOCOL_VERSION_ADVISED,
			    dates);

	if (x.needs_upgrade)
		x.action.upgrade.build = own_build(call);
	call->result = json_pack("{sbsbso}", "needs_upgrade", x.needs_upgrade,
				 "needs_protection", x.needs_protection,
				 "remedy", remedy_value(&x));
	if (x.needs_upgrade)
		json_put(call->result, "upgrade", upgrade_value(&x, call));
	return ERR_OK;
}

/* --- node.health --- */

static const char *risk(const struct exposure *x)
{
	if (x->needs_protection && x->needs_upgrade)
		return "a small minority can take over the register and the "
		       "offices; this ends with the newest protocol version "
		       "and then a "
		       "vote on members.protection";
	if (x->needs_protection)
		return "without members.protection, a small minority can take "
		       "over the "
		       "register and the offices";
	return x->lacks_thresholds
		       ? "under this protocol version, a vote with little "
			 "support "
			 "can weaken the rules for payments"
		       : "the network does not run the newest protocol version";
}

static const char *next_step(const struct exposure *x)
{
	if (x->has_remedy && x->needs_upgrade)
		return "install this release on all nodes and clients, and "
		       "pass this proposal (with --dry-run, it only lists the "
		       "rules that change):";
	if (x->has_remedy)
		return "install this release on all nodes and clients, and "
		       "pass this proposal:";
	return x->needs_upgrade
		       ? "the upgrade is scheduled"
		       : "protection starts with the next governance epoch";
}

static const char *command(const struct exposure *x)
{
	if (!x->has_remedy)
		return NULL;
	return x->needs_upgrade
		       ? "bcai-gov proposal submit --action upgrade --as KEY"
		       : "bcai-gov proposal submit --type constitutional "
			 "--title 'Enable member protection' --action "
			 "'parameter members.protection=1' --as KEY";
}

static void put_expired_members(json_t *health, const struct governance *g,
				uint32_t protocol)
{
	struct upgrade_effects effects;

	upgrade_effects_find(&effects, g, protocol);
	for (uint32_t i = 0; i < effects.lockout_count; i++)
		if (strcmp(effects.lockouts[i].id,
			   LOCKOUT_EXPIRED_INVITATIONS) == 0)
			json_put(health, "upgrade_warning",
				 json_sprintf("before the protocol upgrade: %s",
					      effects.lockouts[i].text));
}

void put_exposure(json_t *health, const struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct exposure x =
		exposure_of(g, last_height(call), PROTOCOL_VERSION_ADVISED,
			    (struct vote_offsets){0});
	char submitted[64] = "";

	if (!x.needs_upgrade && !x.needs_protection)
		return;
	put_expired_members(health, g, x.protocol);
	if (x.proposal)
		snprintf(submitted, sizeof(submitted),
			 "proposal %u is in progress; if it fails, ",
			 x.proposal);
	json_put(health, "exposure",
		 json_pack("{soss?}", "text",
			   json_sprintf("%s; %s%s", risk(&x), submitted,
					next_step(&x)),
			   "command", command(&x)));
}
