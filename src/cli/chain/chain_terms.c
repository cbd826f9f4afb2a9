/* The `chain policy` command: shows the gateway policy (limits, delay, guards
 * and recovery), or prints the constitutional proposal that changes it. */
#include "cli/core/network_rules.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_members.h"
#include "cli/evm/gateway.h"
#include "cli/evm/group_check.h"
#include "cli/evm/guards_requests.h"
#include "cli/evm/limits_spec.h"
#include "cli/evm/policy_race.h"
#include "cli/evm/terms_spec.h"

#include <stdio.h>
#include <string.h>

/* ---- Limits ---- */

static enum err set_limit(struct gateway *g, const struct limit *l,
			  json_t *actions)
{
	struct hash words[2] = {abi_address_word(&l->asset)};

	memcpy(words[1].b, l->most.b, U256_BYTES);
	return gateway_action(g, actions,
			      chain_encode_call(&g->arena,
						"setLimit(address,uint112)",
						words, 2));
}

static enum err take_limits(struct gateway *g, struct limits *l,
			    json_t *actions)
{
	enum err e;

	limits_init(l, &g->contracts.token, &g->contracts.vault);
	e = limits_take(l, g->cli, g->client, false, &g->text);
	if (!e)
		e = limits_read(l, g->client, &g->contracts.gateway, &g->text);
	for (unsigned i = 0; !e && i < l->count; i++)
		if (l->list[i].given)
			e = set_limit(g, &l->list[i], actions);
	return e;
}

/* ---- Policy ---- */

/* Check that a chain batch cannot expire while it waits. Otherwise even a chain
 * batch that corrects the policy would expire. From gateway version 3, the
 * delay does not count against the deadline. */
static enum err check_window(struct gateway *g, const struct chain_terms *t)
{
	bool counts_delay = g->state.version < GATEWAY_WITH_FREEZE;
	uint64_t waits_ms =
		((uint64_t)(counts_delay ? t->delay_s : 0) + t->retry_s) * 1000;
	const char *options = counts_delay ? "--delay plus --retry" : "--retry";
	uint64_t window_ms = 0;

	if (!counts_delay && !cli_option(g->cli, "retry"))
		return ERR_OK;
	if (!rules_param(g->cli, "execution.window_ms", &window_ms))
		cli_note(g->cli,
			 "cannot read execution.window_ms from a node; make "
			 "sure that it is longer than %s",
			 options);
	else if (waits_ms >= window_ms)
		return err_set(&g->text, ERR_USAGE,
			       "%s is %s, but a chain batch expires after %s "
			       "(execution.window_ms); use shorter times",
			       options, show_duration(waits_ms),
			       show_duration(window_ms));
	return ERR_OK;
}

/* Gateway version 3 rejects groups that overlap. The other problems only weaken
 * the policy, and must not block a change that improves it. */
static enum err check_groups(struct gateway *g, const struct chain_terms *t,
			     const struct limits *l, uint8_t fields)
{
	struct err_text why;

	if (terms_check_disjoint(t, &g->text)) {
		if (g->state.version >= GATEWAY_WITH_FREEZE &&
		    (fields & (CHAIN_TERMS_GUARDS | CHAIN_TERMS_RECOVERY)))
			return ERR_USAGE;
		cli_note(g->cli, "%s", g->text.text);
	}
	if (terms_check_rollup(t, chain_client_id(g->client), &why))
		cli_note(g->cli, "warning: %s", why.text);
	if (t->delay_s && json_get_flag(g->known, "main") &&
	    !l->list[ASSET_STAKE].given &&
	    u256_is_zero(&l->list[ASSET_STAKE].most))
		cli_note(g->cli,
			 "stake has no limit, so every withdrawal waits "
			 "for the delay; add --limit stake=AMOUNT");
	return ERR_OK;
}

static enum err set_terms(struct gateway *g, const struct chain_terms *t,
			  uint8_t fields, json_t *actions)
{
	if (g->state.version >= GATEWAY_WITH_FREEZE)
		return gateway_action(
			g, actions,
			chain_encode_amend_terms(&g->arena, fields, t));
	if (policy_race_check(g->cli, chain_client_id(g->client),
			      &g->contracts.gateway, &g->text))
		return ERR_USAGE;
	cli_note(g->cli, "this gateway can only replace its whole policy, so "
			 "prepare the proposal again if the policy changes "
			 "before you submit it; \"chain upgrade\" removes this "
			 "restriction");
	return gateway_action(g, actions, chain_encode_set_terms(&g->arena, t));
}

static enum err change(struct gateway *g, struct chain_terms *t,
		       const struct limits *l, json_t *actions)
{
	bool has_limits = json_array_size(actions) > 0;
	bool had_delay = t->delay_s != 0;
	uint8_t fields = terms_given(g->cli);
	struct err_text why = {""};
	enum err e;

	if (has_limits && !had_delay) {
		t->delay_s = TERMS_DELAY_S;
		fields |= CHAIN_TERMS_DELAY;
	}
	if (!fields)
		return ERR_OK;
	e = terms_take(g->cli, t, &g->text);
	if (!e && !t->delay_s &&
	    (has_limits || (t->guards.count && cli_option(g->cli, "guards"))))
		e = err_set(&g->text, ERR_USAGE,
			    "limits and guards have no effect without a delay; "
			    "set --delay");
	if (!e && !had_delay && t->delay_s && !cli_option(g->cli, "guards")) {
		fields |= CHAIN_TERMS_GUARDS;
		e = terms_council(g->cli, &t->guards, &why);
		if (e)
			err_set(&g->text, e, "--guards: %s", why.text);
	}
	if (!e)
		e = check_window(g, t);
	if (!e)
		e = check_groups(g, t, l, fields);
	return e ? e : set_terms(g, t, fields, actions);
}

static void put_time(json_t *result, const char *name, uint64_t time_s)
{
	if (time_s)
		json_put(result, name, json_u64(time_s * 1000));
}

/* The pending recovery, so that the guards can decide whether to oppose it. */
static enum err put_nomination(struct gateway *g, json_t *result)
{
	struct hash nominated, validators = {{0}};
	struct chain_takeover t;
	struct members members;
	json_t *o;
	enum err e = gateway_pending_recovery(g, &t, &nominated);

	if (e)
		return e;
	if (g->known && !members_ask(g->cli, &members, &g->text)) {
		members_warn_unproven(g->cli);
		chain_members_hash(&validators, members.list, members.count);
	}
	o = json_object();
	json_put(o, "members_hash", json_hash(&nominated));
	json_put(o, "epoch", json_u64(t.epoch));
	json_put(o, "are_validators",
		 json_boolean(hash_equal(&nominated, &validators)));
	if (!hash_is_zero(&t.network))
		json_put(o, "network", json_hash(&t.network));
	if (t.guards.count)
		json_put(o, "guards", terms_group_value(&t.guards));
	json_put(result, "nomination", o);
	return ERR_OK;
}

/* Check the policy that is shown, whether it is in force or proposed. */
static void put_readiness(struct gateway *g, json_t *result,
			  const struct chain_terms *t)
{
	json_t *warnings = json_array();
	struct group_readiness ready;
	struct members signers;

	ready = group_check(warnings, g->cli, g->client, t,
			    gateway_check_signers(g, t, &signers));
	group_readiness_put(result, &ready);
	if (json_array_size(warnings) > 0)
		json_put(result, "warnings", json_incref(warnings));
	json_decref(warnings);
}

static enum err work(struct gateway *g, json_t *result)
{
	const struct gateway_state *s = &g->state;
	json_t *actions = json_array();
	struct limits limits;
	struct chain_terms t;
	uint64_t heard_s = 0;
	enum err e =
		gateway_terms(&t, g->client, &g->contracts.gateway, &g->text);

	json_put(result, "actions", actions);
	if (!e)
		e = take_limits(g, &limits, actions);
	if (!e)
		e = change(g, &t, &limits, actions);
	if (!e)
		e = gateway_number(g, &heard_s, "heard()", NULL, 0);
	if (!e && s->at.recovery_s)
		e = put_nomination(g, result);
	if (!e)
		e = guards_requests_put(result, g->client,
					&g->contracts.gateway, s, &g->text);
	if (e)
		return e;
	limits_put(result, &limits);
	json_put(result, "terms", terms_value(&t));
	json_put(result, "held", json_u64(s->at.held));
	json_put(result, "heard_ms", json_u64(heard_s * 1000));
	json_put(result, "recovery_from_ms",
		 s->at.recovery_s ? json_u64(s->at.recovery_s * 1000)
				  : json_null());
	put_time(result, "frozen_since_ms", s->safety.frozen_since_s);
	put_time(result, "handover_from_ms", s->safety.handover_from_s);
	if (s->at.recovery_s && g->cli->remote)
		json_put(result, "signers_proven", json_false());
	put_readiness(g, result, &t);
	return ERR_OK;
}

/* ---- Output ---- */

static void show_time_of(const json_t *result, const char *field,
			 const char *text)
{
	if (json_get_number(result, field))
		printf("%s %s\n", text,
		       show_time(json_get_number(result, field)));
}

static void show_nomination(const struct cli *cli, const json_t *o)
{
	if (!o)
		return;
	printf("nominated   %s, for gateway epoch %s\n",
	       json_get_flag(o, "are_validators")
		       ? "the network's current validators"
		       : "signers NOT confirmed as the current validators",
	       json_get_text(o, "epoch"));
	if (cli->remote && json_get_flag(o, "are_validators"))
		puts("            as the remote node reports (NOT proven)");
	if (json_get_text(o, "network")[0])
		printf("successor   %s\n", json_get_text(o, "network"));
	if (json_object_get(o, "guards")) {
		puts("            with these new guards:");
		terms_show_guards(o);
	}
}

static void show_guards_requests(const json_t *result)
{
	const json_t *request;
	size_t i;

	json_array_foreach (json_object_get(result, "guards_requests"), i,
			    request) {
		if (json_get_number(request, "from_ms"))
			show_time_of(request, "from_ms",
				     "NEW GUARDS  requested by the signers; "
				     "they can take over at");
		else
			puts("NEW GUARDS  requested by the signers; the "
			     "recovery set has not approved them");
		terms_show_guards(request);
	}
	if (json_get_flag(result, "guards_requests_unread"))
		puts("NEW GUARDS  may be pending: not all of the signers' "
		     "requests could be read from the gateway's logs");
}

static void show(struct cli *cli, const json_t *result)
{
	const json_t *actions = json_object_get(result, "actions");

	gateway_show(result);
	terms_show(json_object_get(result, "terms"));
	group_readiness_show(result);
	limits_show(result);
	gateway_show_warnings(result);
	if (json_array_size(actions) > 0) {
		gateway_show_proposal("Change the gateway policy", actions);
		return;
	}
	show_time_of(result, "heard_ms",
		     "active      validators last active on the gateway at");
	if (json_get_number(result, "held"))
		printf("delayed     %s of the chain batches\n",
		       json_get_text(result, "held"));
	show_time_of(result, "frozen_since_ms",
		     "FROZEN      by the guards since");
	show_time_of(result, "recovery_from_ms",
		     "RECOVERY    in progress: new signers can take over at");
	show_nomination(cli, json_object_get(result, "nomination"));
	show_time_of(
		result, "handover_from_ms",
		"HANDOVER    in progress: another network can take over at");
	show_guards_requests(result);
}

static int cmd_CHAIN_TERMS(struct cli *cli)
{
	return gateway_command(cli, NULL, work, show);
}

static const struct cli_option CHAIN_TERMS_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"limit", "ASSET[=AMOUNT]", true,
	 "Amount per day that is paid without delay: whole units such as "
	 "10coins or 2.5tokens, base units such as 1.5e18, or \"any\". ASSET "
	 "is "
	 "coin, token, stake or a token address; without AMOUNT, show its "
	 "limit "
	 "(default: unchanged, initially 0)"},
	{"delay", "TIME", false,
	 "How long the gateway delays payments above the limit, or \"none\" "
	 "(default: unchanged; 2d when a limit is set and there is no delay "
	 "yet)",
	 VALUE_DURATION},
	{"guards", "GROUP", false,
	 "Addresses that can cancel a delayed chain batch and freeze the "
	 "gateway, in the format of "
	 "--recovery (default: unchanged; the council when the delay is "
	 "switched on)"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	OPTIONS_END};

static const struct cli_field CHAIN_TERMS_OUTPUT[] = {
	OUT_GROUP("", GATEWAY_OUTPUT),
	OUT("held", COUNT),
	OUT("heard_ms", TIME),
	OUT("recovery_from_ms", TIME),
	OUT("frozen_since_ms", TIME),
	OUT("handover_from_ms", TIME),
	OUT_GROUP("nomination", GATEWAY_OUTPUT),
	OUT("nomination.members_hash", ID),
	OUT_END,
};

const struct cli_command COMMAND_CHAIN_TERMS = {
	.words = "chain policy",
	.alias = "chain terms",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Show the gateway policy or prepare a change to it",
	.details = "The gateway policy sets the payment limits, the delay for "
		   "larger payments, the guards who can cancel a delayed chain "
		   "batch, the retry period and the recovery set. With options "
		   "that change the policy, the command sends nothing: it "
		   "prints the command that submits the change as a "
		   "constitutional proposal.",
	.options = CHAIN_TERMS_OPTIONS,
	.output = CHAIN_TERMS_OUTPUT,
	.run = cmd_CHAIN_TERMS,
};
