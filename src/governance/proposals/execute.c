#include "governance/proposals/execute.h"

#include "base/arena.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "base/span.h"
#include "governance/actions/descriptor.h"
#include "governance/authority/floors.h"
#include "governance/bridge/chain_names.h"
#include "governance/internal.h"
#include "governance/elections/enact.h"
#include "governance/offices/offices.h"
#include "governance/param_value.h"
#include "governance/power/thresholds.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct award {
	uint32_t account;
	uint64_t points;
};

/* The state as it would be. */
struct stage {
	const struct governance *g;
	const struct execution *x;
	struct governance_params params;
	struct settings settings;
	struct award awards[LIMIT_EXECUTED_ACTIONS + 1];
	uint32_t award_count;
	uint32_t overrides[LIMIT_ACTIONS]; /* numbers of proposals */
	uint32_t override_count;
	uint64_t awarded; /* milli-points, all together */
	/* They get an account. */
	struct public_key newborn[LIMIT_ACTIONS + NAMED_TRUSTEES_MAX];
	uint32_t newborn_count;
	bool params_changed;
	bool settings_changed;
	bool registrars_changed;
	bool trustees_changed;
	uint32_t overturned; /* an act of the register; 0: none */
};

static uint32_t epoch_of(const struct governance *g)
{
	return g->accounts.epoch;
}

/* ---- Parameters: SPEC governance 12 ---- */

static enum err check_step(const struct stage *s,
			   const struct governance_param_info *info,
			   uint64_t from, uint64_t to, struct err_text *text)
{
	const struct token_unit token = token_unit_of(governance_token(s->g));
	uint64_t step = to > from ? to - from : from - to;

	if (param_check_range(info, to, token, text))
		return ERR_PARAMETER_BOUNDS;
	if (info->step != 0 && step > info->step)
		return err_advise(
			text,
			err_set(text, ERR_PARAMETER_BOUNDS,
				"%s would change from %s to %s; the largest "
				"allowed "
				"step is %s, so this takes %" PRIu64
				" successive votes, the first for %s",
				info->name,
				param_format(info->unit, from, token).text,
				param_format(info->unit, to, token).text,
				param_format(info->unit, info->step, token)
					.text,
				(step - 1) / info->step + 1,
				param_format(info->unit,
					     to > from ? from + info->step
						       : from - info->step,
					     token)
					.text),
			"submit each step once the previous step is in force "
			"and parameter.cooldown_ms has passed");
	return ERR_OK;
}

static enum err check_cooldown(const struct stage *s,
			       const struct governance_param_info *info,
			       const struct param_change *c,
			       struct err_text *text)
{
	uint64_t wait_ms = governance_param_global(&s->g->params,
						   PARAM_PARAMETER_COOLDOWN_MS);
	uint64_t since_ms = s->x->time_ms > c->changed_ms
				    ? s->x->time_ms - c->changed_ms
				    : 0;
	char ago[SPAN_BYTES];

	if (c->changed_ms == 0 || since_ms >= wait_ms || s->x->reverts)
		return ERR_OK;
	return err_set(
		text, ERR_PARAMETER_COOLDOWN,
		"%s was changed %s ago; the minimum interval is %s", info->name,
		span_text(ago, since_ms),
		param_format(PARAM_UNIT_MS, wait_ms, TOKEN_UNIT_UNKNOWN).text);
}

static void describe_parameter(struct change *out, const struct stage *s,
			       const struct governance_param_info *info,
			       uint64_t from, uint64_t to)
{
	snprintf(out->what, sizeof(out->what), "%s (%s)", info->name,
		 param_unit_label(info->unit,
				  token_unit_of(governance_token(s->g)))
			 .text);
	snprintf(out->from, sizeof(out->from), "%" PRIu64, from);
	snprintf(out->to, sizeof(out->to), "%" PRIu64, to);
	snprintf(out->when, sizeof(out->when), "%s",
		 s->x->type == TYPE_EMERGENCY ? "immediately" : "next epoch");
}

/* Refuse a parameter that the protocol version in force does not have. */
static enum err refuse_unknown(const struct stage *s, struct bytes name,
			       struct err_text *text)
{
	size_t index = governance_param_find_bytes(name);
	struct governance_param_info info;

	if (network_param_changeable(name, PROTOCOL_TIMING_CHANGES) <
	    NETWORK_PARAM_COUNT)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "%.*s is fixed by the genesis until protocol "
			       "version %u",
			       (int)name.size, (const char *)name.data,
			       PROTOCOL_TIMING_CHANGES);
	if (index == PARAM_COUNT)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "unknown or fixed parameter \"%.*s\"",
			       (int)name.size, (const char *)name.data);
	governance_param_info(&info, index);
	err_set(text, ERR_PARAMETER_BOUNDS,
		"%s requires protocol version %u, but the network runs "
		"version %u",
		info.name, info.since, governance_protocol(s->g, s->x->height));
	return err_advise(text, ERR_PARAMETER_BOUNDS, HINT_ACTIVATE_VERSION);
}

/* A mistyped value could slow the network too much for a vote to correct it. */
#define TIMING_FACTOR_MAX 4u

/* Only the heartbeat can be 0, which turns it off. */
static enum err check_factor(const struct governance_param_info *info,
			     uint64_t from, uint64_t to, struct err_text *text)
{
	if (from == 0 && to > 0 && to < MS_SECOND)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "%s is turned off and must restart with at "
			       "least 1 s",
			       info->name);
	if (from == 0 || to == 0 ||
	    (to <= from * TIMING_FACTOR_MAX && from <= to * TIMING_FACTOR_MAX))
		return ERR_OK;
	return err_set(text, ERR_PARAMETER_BOUNDS,
		       "%s would change from %s to %s; "
		       "one change can multiply or divide it by at most %u",
		       info->name,
		       param_format(info->unit, from, TOKEN_UNIT_UNKNOWN).text,
		       param_format(info->unit, to, TOKEN_UNIT_UNKNOWN).text,
		       TIMING_FACTOR_MAX);
}

/* SPEC governance 12.1. */
static enum err stage_timing(struct stage *s, struct change *out, size_t index,
			     uint64_t to, struct err_text *text)
{
	struct param_change *c = &s->settings.network_change[index];
	uint64_t from = s->settings.network.value[index];
	struct governance_param_info info;
	enum err err;

	network_param_info(&info, index);
	err = check_step(s, &info, from, to, text);
	if (!err)
		err = check_factor(&info, from, to, text);
	if (!err)
		err = check_cooldown(s, &info, c, text);
	if (err)
		return err;
	describe_parameter(out, s, &info, from, to);
	snprintf(out->when, sizeof(out->when), "next consensus epoch");
	*c = (struct param_change){s->x->time_ms, to, true};
	s->params_changed = true;
	return ERR_OK;
}

static enum err stage_parameter(struct stage *s, struct change *out,
				const struct action_parameter *p,
				struct err_text *text)
{
	const uint32_t protocol = governance_protocol(s->g, s->x->height);
	size_t timing = network_param_changeable(p->key, protocol);
	size_t index = governance_param_known(p->key, protocol);
	struct governance_param_info info;
	struct param_change *c;
	enum err err;

	if (timing < NETWORK_PARAM_COUNT)
		return stage_timing(s, out, timing, p->value, text);
	if (index == PARAM_COUNT)
		return refuse_unknown(s, p->key, text);
	governance_param_info_in(&info, index, protocol);
	power_adapt_step(&info, s->g, index);
	if (s->x->reverts && protocol >= PROTOCOL_FULL_REVERT)
		info.step = 0;
	c = &s->settings.change[index];
	if (info.class == PARAM_FIXED)
		return err_set(
			text, ERR_PARAMETER_BOUNDS,
			"%s is fixed by the genesis and cannot be changed",
			info.name);
	err = check_step(s, &info, s->params.value[index], p->value, text);
	if (!err)
		err = check_cooldown(s, &info, c, text);
	if (err)
		return err;
	describe_parameter(out, s, &info, s->params.value[index], p->value);
	c->changed_ms = s->x->time_ms;
	c->pending = s->x->type != TYPE_EMERGENCY;
	c->next = c->pending ? p->value : 0;
	if (!c->pending)
		s->params.value[index] = p->value;
	s->params_changed = true;
	return ERR_OK;
}

/* What holds between parameters must hold now and after the turn. */
static enum err check_invariants(const struct stage *s, struct err_text *text)
{
	struct governance_params next;
	enum err err = governance_params_check(&s->params, text);

	settings_pending_params(&next, &s->params, &s->settings);
	return err ? err : governance_params_check(&next, text);
}

/* ---- Reputation ---- */

static enum err stage_award(struct stage *s, enum contribution kind,
			    uint32_t account, uint64_t points,
			    struct err_text *text)
{
	uint64_t cap = governance_param_global(
		&s->g->params, PARAM_REPUTATION_CAP_CODE_COMMIT + kind - 1);
	uint64_t given = settings_awarded(&s->settings, kind, epoch_of(s->g));
	uint64_t room = LIMIT_REPUTATION_TOTAL - s->g->accounts.reputation;

	if (governance_counts_heads(s->g))
		return err_set(text, ERR_EQUAL_VOTES,
			       "reputation cannot be awarded to members");
	if (points > cap || given > cap - points)
		return err_set(text, ERR_AWARD_CAP,
			       "%s: %" PRIu64 " of at most %" PRIu64
			       " milli-points have been awarded in this "
			       "governance epoch",
			       contribution_name(kind), given, cap);
	if (s->awarded > room || points > room - s->awarded)
		return err_set(text, ERR_AWARD_CAP,
			       "the total reputation would exceed its limit");
	settings_award(&s->settings, kind, epoch_of(s->g), points);
	s->awards[s->award_count].account = account;
	s->awards[s->award_count++].points = points;
	s->awarded += points;
	s->settings_changed = true;
	return ERR_OK;
}

/* SPEC members 4.4: else a receiver, by leaving, or the registrars could make
 * a whole proposal fail that has passed. */
static bool may_be_awarded(const struct stage *s, uint32_t account)
{
	const struct governance_account *a = &s->g->accounts.list[account];

	return !a->excluded || (s->x->decided && a->standing != MEMBER_ACTIVE);
}

static enum err stage_reputation(struct stage *s, struct change *out,
				 const struct action_reputation *r,
				 struct err_text *text)
{
	uint32_t account;
	uint64_t has;
	char key[2 * PUBLIC_KEY_BYTES + 1];
	enum err err;

	hex_encode(key, r->account.b, PUBLIC_KEY_BYTES);
	if (!accounts_find(&s->g->accounts, &account, &r->account))
		return err_set(text, ERR_UNKNOWN_ACCOUNT, "%s", key);
	if (!may_be_awarded(s, account))
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "account %s is excluded from governance and "
			       "cannot receive reputation",
			       key);
	has = s->g->accounts.list[account].power.reputation;
	for (uint32_t i = 0; i < s->award_count; i++)
		if (s->awards[i].account == account)
			has += s->awards[i].points;
	err = stage_award(s, (enum contribution)r->kind, account, r->points,
			  text);
	if (err)
		return err;
	snprintf(out->what, sizeof(out->what), "reputation of %s", key);
	snprintf(out->from, sizeof(out->from), "%" PRIu64, has);
	snprintf(out->to, sizeof(out->to), "%" PRIu64, has + r->points);
	snprintf(out->when, sizeof(out->when), "immediately");
	return ERR_OK;
}

/* ---- Validators, council, version ---- */

static bool validators_turn(const struct stage *s)
{
	return governance_protocol(s->g, s->x->height) >=
	       PROTOCOL_VALIDATOR_CHANGES;
}

/* Who is to validate can say so: only accounts send transactions. */
static enum err stage_newborn(struct stage *s, const struct public_key *key,
			      struct err_text *text)
{
	uint32_t account;

	if (!validators_turn(s) ||
	    accounts_find(&s->g->accounts, &account, key))
		return ERR_OK;
	/* One proposal can make a node both a validator and a trustee. */
	for (uint32_t i = 0; i < s->newborn_count; i++)
		if (public_key_equal(&s->newborn[i], key))
			return ERR_OK;
	if (s->g->accounts.count + s->newborn_count >= LIMIT_ACCOUNTS)
		return err_set(text, ERR_TOO_MANY_ACCOUNTS, "%u",
			       s->g->accounts.count);
	s->newborn[s->newborn_count++] = *key;
	return ERR_OK;
}

const struct public_key *execute_validator(const struct governance *g,
					   const struct action_list *actions,
					   const struct action_validators *v)
{
	const struct public_key *holder = candidate_holder(g, &v->key);

	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == ACTION_VALIDATORS &&
		    public_key_equal(&actions->list[i].validators.key, holder))
			return &v->key;
	return holder;
}

/* Does the action find nobody any more? Once it is decided that is no reason
 * against the others: else one who goes could save another. */
static enum err check_gone(const struct stage *s, bool *gone,
			   const struct public_key *whose, uint64_t weight)
{
	enum err err = ERR_OK;

	if (weight > 0 && candidate_is_retired(s->g, whose))
		err = ERR_KEY_RETIRED;
	else if (weight > 0)
		err = member_check_node_key(s->g, whose, NULL);
	else if (validator_plan_weight(&s->settings.validators, whose) == 0)
		err = ERR_NOT_VALIDATOR;
	*gone = err != ERR_OK;
	return s->x->decided && validators_turn(s) ? ERR_OK : err;
}

static enum err stage_validators(struct stage *s, struct change *out,
				 const struct action_list *actions,
				 const struct action_validators *v,
				 struct err_text *text)
{
	struct validator_plan *plan = &s->settings.validators;
	const struct public_key *whose = execute_validator(s->g, actions, v);
	uint64_t had = validator_plan_weight(plan, whose);
	char key[2 * PUBLIC_KEY_BYTES + 1];
	bool gone;
	enum err err = check_gone(s, &gone, whose, v->weight);

	hex_encode(key, whose->b, PUBLIC_KEY_BYTES);
	if (err)
		return err_set(text, err, "%s", key);
	if (!gone)
		err = validator_plan_set(plan, whose, v->weight, text);
	if (!err && !gone && v->weight > 0)
		err = stage_newborn(s, whose, text);
	if (err)
		return err;
	snprintf(out->what, sizeof(out->what), "weight of validator %s", key);
	snprintf(out->from, sizeof(out->from), "%" PRIu64, had);
	snprintf(out->to, sizeof(out->to), "%" PRIu64, gone ? had : v->weight);
	snprintf(out->when, sizeof(out->when), "%s",
		 validators_turn(s) ? "with the next validator set"
				    : "recorded as pending");
	s->settings_changed = true;
	return ERR_OK;
}

static void describe_council(char text[CHANGE_TEXT_BYTES],
			     const struct council *c)
{
	if (c->count == 0)
		snprintf(text, CHANGE_TEXT_BYTES, "none");
	else
		snprintf(text, CHANGE_TEXT_BYTES,
			 "%u members; %u approvals to act immediately, %u to "
			 "act after a delay",
			 c->count, c->threshold, c->threshold_delayed);
}

static enum err stage_council(struct stage *s, struct change *out,
			      const struct action_council *c)
{
	snprintf(out->what, sizeof(out->what), "council");
	describe_council(out->from, &s->settings.council);
	council_set(&s->settings.council, c);
	describe_council(out->to, &s->settings.council);
	snprintf(out->when, sizeof(out->when), "immediately");
	s->settings_changed = true;
	return ERR_OK;
}

static void describe_upgrade(char text[CHANGE_TEXT_BYTES],
			     const struct settings *s)
{
	const struct upgrade_plan *plan = &s->upgrade;

	if (plan->version == 0)
		snprintf(text, CHANGE_TEXT_BYTES, "%u",
			 settings_protocol(s, 0));
	else
		snprintf(text, CHANGE_TEXT_BYTES, "%u %s height %" PRIu64,
			 plan->version,
			 plan->not_before ? "not before" : "from",
			 upgrade_plan_from(plan));
}

/* The version in force never falls, and a validator set that was already
 * created keeps its version. Naming the version in force cancels the scheduled
 * upgrade. */
static uint32_t least_version(const struct stage *s)
{
	/* Unlike governance_next_validators, this includes a set that waits for
	 * rotation signatures. */
	const struct validator_set *next =
		governance_validators(s->g, governance_running_epoch(s->g) + 1);
	uint32_t now = settings_protocol(&s->settings, s->x->height);
	uint32_t scheduled = settings_protocol(&s->settings, UINT64_MAX);

	if (now < PROTOCOL_UPGRADE_CORRECTION)
		return scheduled + 1;
	if (next && next->protocol > now)
		return next->protocol;
	return scheduled > now ? now : now + 1;
}

static enum err stage_upgrade(struct stage *s, struct change *out,
			      const struct action_upgrade *u,
			      struct err_text *text)
{
	bool cancels =
		u->version == settings_protocol(&s->settings, s->x->height) &&
		u->version >= PROTOCOL_UPGRADE_CORRECTION;
	uint32_t least = least_version(s);

	if (cancels && u->version < least)
		return err_set(text, ERR_UPGRADE,
			       "version %u is already in force, and there is "
			       "no upgrade that can still be cancelled",
			       u->version);
	if (u->version < least)
		return err_set(text, ERR_UPGRADE,
			       "version %u is too low; the next version must "
			       "be at least %u",
			       u->version, least);
	if (u->height <= s->x->height && !cancels)
		return err_set(text, ERR_UPGRADE,
			       "height %" PRIu64 " has already been reached",
			       u->height);
	snprintf(out->what, sizeof(out->what), "protocol version");
	describe_upgrade(out->from, &s->settings);
	if (cancels)
		settings_cancel_upgrade(&s->settings, s->x->height);
	else
		settings_upgrade(&s->settings, u, s->x->height);
	describe_upgrade(out->to, &s->settings);
	if (cancels)
		snprintf(out->when, sizeof(out->when), "immediately");
	else if (validators_turn(s))
		snprintf(out->when, sizeof(out->when),
			 "once validators support it");
	else
		snprintf(out->when, sizeof(out->when), "height %" PRIu64,
			 u->height);
	s->settings_changed = true;
	return ERR_OK;
}

static enum err stage_text(struct change *out, const struct action_text *t)
{
	int size = t->text.size < sizeof(out->to) - 1
			   ? (int)t->text.size
			   : (int)sizeof(out->to) - 1;

	snprintf(out->what, sizeof(out->what), "resolutions");
	out->from[0] = '\0';
	snprintf(out->to, sizeof(out->to), "%.*s", size,
		 (const char *)t->text.data);
	snprintf(out->when, sizeof(out->when), "immediately");
	return ERR_OK;
}

/* ---- Overrides: SPEC governance 14 ---- */

static enum err stage_override(struct stage *s, struct change *out,
			       const struct action_override *o,
			       struct err_text *text)
{
	enum err err = override_check(s->g, o->proposal, text);

	if (err)
		return err;
	s->overrides[s->override_count++] = o->proposal;
	*out = (struct change){.to = "veto overridden", .when = "immediately"};
	snprintf(out->what, sizeof(out->what), "proposal %" PRIu32,
		 o->proposal);
	snprintf(out->from, sizeof(out->from), "%s",
		 proposal_state_name(entry_of(s->g, o->proposal)->p.state));
	return ERR_OK;
}

/* ---- The register: SPEC members 3 ---- */

static void describe_registrars(char text[CHANGE_TEXT_BYTES],
				const struct registrars *all)
{
	if (all->count == 0)
		snprintf(text, CHANGE_TEXT_BYTES, "none");
	else
		snprintf(text, CHANGE_TEXT_BYTES, "%u, of whom %u must approve",
			 all->count, all->threshold);
}

/* Once it is decided, a key that was replaced since does not make it fail: else
 * registrars could keep their seats by replacing a successor's key. */
static enum err stage_registrars(struct stage *s, struct change *out,
				 const struct action_registrars *all,
				 struct err_text *text)
{
	enum err err = ERR_OK;

	if (!s->x->decided)
		err = registrars_check_accounts(s->g, &all->members, text);
	if (err)
		return err;
	*out = (struct change){.what = "registrars", .when = "immediately"};
	describe_registrars(out->from, &s->settings.registrars);
	registrars_set(&s->settings.registrars, all);
	describe_registrars(out->to, &s->settings.registrars);
	s->registrars_changed = true;
	return ERR_OK;
}

static void describe_trustees(char text[CHANGE_TEXT_BYTES], uint32_t count)
{
	if (count == 0)
		snprintf(text, CHANGE_TEXT_BYTES, "the validators");
	else
		snprintf(text, CHANGE_TEXT_BYTES,
			 "%u named, of whom %u can decrypt", count,
			 count / 2 + 1);
}

/* All keys are checked again at execution, because a shorter list would lower
 * the threshold that the voters approved. */
static enum err stage_trustees(struct stage *s, struct change *out,
			       struct key_list keys, struct err_text *text)
{
	struct named_trustees *named = &s->settings.trustees;

	*out = (struct change){.what = "trustees", .when = "for later votes"};
	describe_trustees(out->from, named->count);
	describe_trustees(out->to, keys.count);
	*named = (struct named_trustees){.count = keys.count};
	for (uint32_t i = 0; i < keys.count; i++) {
		const struct public_key *key = &keys.list[i];
		enum err err = member_check_node_key(s->g, key, text);

		if (!err)
			err = stage_newborn(s, key, text);
		if (err)
			return err;
		named->keys[i] = *key;
	}
	s->trustees_changed = true;
	return ERR_OK;
}

static enum err stage_appeal(struct stage *s, struct change *out,
			     const struct action_appeal *appeal,
			     struct err_text *text)
{
	const struct register_act *a = register_act_of(s->g, appeal->act);
	enum err err;

	/* general_appeal_undo_some has the effect, and cannot fail. */
	if (appeal->act == APPEAL_GENERAL &&
	    rule_applies(s->g, PROTOCOL_GENERAL_APPEALS)) {
		*out = (struct change){
			.what = "all appealable acts of the registrars",
			.from = "pending or done",
			.to = "overturned",
			.when = "immediately"};
		return ERR_OK;
	}
	err = overturn_check(s->g, appeal->act, text);
	if (err)
		return err;
	s->overturned = a->number;
	*out = (struct change){.to = "overturned", .when = "immediately"};
	snprintf(out->what, sizeof(out->what),
		 "act %u of the membership register (%s)", a->number,
		 register_kind_name(a->kind));
	snprintf(out->from, sizeof(out->from), "%s",
		 register_state_name(a->state));
	return ERR_OK;
}

/* review_note_verdict has the effect, and cannot fail. */
static void stage_appeal_result(struct change *out,
				const struct action_appeal_result *appeal)
{
	*out = (struct change){
		.from = "waiting", .to = "cancelled", .when = "immediately"};
	snprintf(out->what, sizeof(out->what), "result of proposal %u",
		 appeal->proposal);
}

/* ---- What a chain does: SPEC main-chain 5 ---- */

static void stage_transfer(struct change *out, const struct action_transfer *t)
{
	char to[EVM_ADDRESS_TEXT_BYTES], token[EVM_ADDRESS_TEXT_BYTES];
	char amount[U256_DECIMAL_BYTES];

	evm_address_format(to, &t->to);
	evm_address_format(token, &t->token);
	u256_format(amount, &t->amount);
	snprintf(out->what, sizeof(out->what), "treasury on %s",
		 chain_label(t->chain).text);
	if (t->has_token)
		snprintf(out->from, sizeof(out->from), "%s base units of %s",
			 amount, token);
	else
		snprintf(out->from, sizeof(out->from), "%s",
			 coin_amount(t->chain, &t->amount).text);
	snprintf(out->to, sizeof(out->to), "%s", to);
	snprintf(out->when, sizeof(out->when), "when executed on the chain");
}

static void stage_call(struct change *out, const struct action *a)
{
	const struct action_call *c = &a->call;
	char target[EVM_ADDRESS_TEXT_BYTES], selector[9] = "no data";

	evm_address_format(target, &c->target);
	if (c->data.size >= 4)
		hex_encode(selector, c->data.data, 4);
	snprintf(out->what, sizeof(out->what), "contract %s on %s", target,
		 chain_label(c->chain).text);
	out->from[0] = '\0';
	snprintf(out->to, sizeof(out->to),
		 "called with %s, %zu bytes, by the %s", selector, c->data.size,
		 a->kind == ACTION_CALL ? "gateway" : "treasury");
	snprintf(out->when, sizeof(out->when), "when executed on the chain");
}

static enum err stage_reconcile(const struct stage *s, struct change *out,
				const struct action_reconcile *a,
				struct err_text *text)
{
	const enum err err = reconcile_check(s->g, a, text);

	if (err)
		return err;
	*out = (struct change){
		.what = "correction of the vault balance (micro-tokens)",
		.when = "immediately"};
	snprintf(out->from, sizeof(out->from), "%" PRId64,
		 governance_main_chain(s->g)->correction);
	snprintf(out->to, sizeof(out->to), "%" PRId64, a->correction);
	return ERR_OK;
}

static enum err stage_close_chain(const struct stage *s, struct change *out,
				  const struct action_close_chain *a,
				  struct err_text *text)
{
	*out = (struct change){.from = "open",
			       .to = "closed",
			       .when = "after its chain batches end"};
	snprintf(out->what, sizeof(out->what), "chain %" PRIu64, a->chain);
	return close_chain_check(s->g, a, text);
}

/* An election is only previewed. Execution gets the winners' actions instead.
 */
static enum err stage_election(const struct stage *s, struct change *out,
			       const struct action_election *a,
			       struct err_text *text)
{
	struct election_definition d;
	bool is_valid = election_read(&d, a->definition);

	assert(is_valid);
	*out = (struct change){.what = "election",
			       .to = "the winners",
			       .when = "after the count"};
	snprintf(out->from, sizeof(out->from), "%u options", d.option_count);
	return election_check_effects(s->g, s->x, &d, text);
}

static enum err stage_office(const struct stage *s, struct change *out,
			     const struct action_list *actions,
			     const struct office_rules *rules,
			     struct err_text *text)
{
	const struct office *o = office_find(s->g, rules->name);

	*out = (struct change){.when = "immediately"};
	snprintf(out->what, sizeof(out->what), "seats of office %s",
		 rules->name);
	snprintf(out->from, sizeof(out->from), "%u", o ? o->rules.seats : 0);
	snprintf(out->to, sizeof(out->to), "%u", rules->seats);
	return office_check_action(s->g, actions, rules, text);
}

/* Once it is decided, one holder's resignation must not save the others. */
static enum err stage_dismiss(const struct stage *s, struct change *out,
			      const struct action_dismiss *a,
			      struct err_text *text)
{
	*out = (struct change){.to = "vacant", .when = "immediately"};
	snprintf(out->what, sizeof(out->what), "seat of office %s", a->name);
	hex_encode(out->from, a->account.b, PUBLIC_KEY_BYTES);
	return s->x->decided ? ERR_OK : dismissal_check(s->g, a, text);
}

static enum err stage_one(struct stage *s, struct change *out,
			  const struct action_list *actions, uint32_t place,
			  struct err_text *text)
{
	const struct action *a = &actions->list[place];
	const enum err err = power_check_action(s->g, a, text);

	if (err)
		return err;
	switch (a->kind) {
	case ACTION_TEXT:
		return stage_text(out, &a->text);
	case ACTION_PARAMETER:
		return stage_parameter(s, out, &a->parameter, text);
	case ACTION_REPUTATION:
		return stage_reputation(s, out, &a->reputation, text);
	case ACTION_VALIDATORS:
		return stage_validators(s, out, actions, &a->validators, text);
	case ACTION_COUNCIL:
		return stage_council(s, out, &a->council);
	case ACTION_UPGRADE:
		return stage_upgrade(s, out, &a->upgrade, text);
	case ACTION_TRANSFER:
		stage_transfer(out, &a->transfer);
		return ERR_OK;
	case ACTION_CALL:
	case ACTION_TREASURY_CALL:
		stage_call(out, a);
		return ERR_OK;
	case ACTION_OVERRIDE:
		return stage_override(s, out, &a->override, text);
	case ACTION_REGISTRARS:
		return stage_registrars(s, out, &a->registrars, text);
	case ACTION_ELECTION:
		return stage_election(s, out, &a->election, text);
	case ACTION_OFFICE:
		return stage_office(s, out, actions, &a->office, text);
	case ACTION_DISMISS:
		return stage_dismiss(s, out, &a->dismiss, text);
	case ACTION_TRUSTEES:
		return stage_trustees(s, out, a->trustees, text);
	case ACTION_APPEAL:
		return stage_appeal(s, out, &a->appeal, text);
	case ACTION_APPEAL_RESULT:
		stage_appeal_result(out, &a->appeal_result);
		return ERR_OK;
	case ACTION_RECONCILE:
		return stage_reconcile(s, out, &a->reconcile, text);
	case ACTION_CLOSE_CHAIN:
		return stage_close_chain(s, out, &a->close_chain, text);
	}
	return err_set(text, ERR_ACTION_NOT_ALLOWED,
		       "the action %s cannot be executed",
		       action_kind_name(a->kind));
}

static enum err stage_all(struct stage *s, const struct action_list *actions,
			  struct change *out, struct err_text *text)
{
	bool members = false;
	enum err err = chain_actions_check(s->g, s->x->type, s->x->height,
					   actions, text);

	if (err)
		return err;
	for (uint32_t i = 0; !err && i < actions->count; i++) {
		struct err_text why = {""};
		struct change change;

		err = stage_one(s, &change, actions, i, &why);
		if (err && actions_are_election(actions))
			err_set(text, err, "%s", why.text);
		else if (err)
			err_set(text, err, "action %u: %s", i + 1, why.text);
		if (err)
			return err_advise(text, err, why.hint);
		if (out)
			out[i] = change;
		members = members || actions->list[i].kind == ACTION_VALIDATORS;
	}
	if (members && s->settings.validators.count == 0)
		return err_set(text, ERR_BAD_ELECTORATE,
			       "no validator would remain");
	if (!s->params_changed)
		return ERR_OK;
	err = floors_enforce(&s->settings, s->g, actions, text);
	return err ? err : check_invariants(s, text);
}

static struct stage *stage_new(const struct governance *g,
			       const struct execution *x)
{
	struct stage *s = mem_alloc(sizeof(*s));

	s->g = g;
	s->x = x;
	s->params = g->params;
	s->settings = g->settings;
	return s;
}

enum err execute_preview(const struct governance *g, const struct execution *x,
			 const struct action_list *actions, struct change *out,
			 struct err_text *text)
{
	struct stage *s = stage_new(g, x);
	enum err err = stage_all(s, actions, out, text);

	free(s);
	return err;
}

/* Whoever proposed what was built and executed has earned it, as far as the
 * epoch has points left. */
static void reward_proposer(struct stage *s)
{
	const enum contribution kind = CONTRIBUTION_GOVERNANCE_PROPOSAL;
	uint64_t points = governance_param_global(
		&s->g->params, PARAM_REPUTATION_TECHNICAL_PROPOSAL);
	uint64_t cap = governance_param_global(
		&s->g->params, PARAM_REPUTATION_CAP_GOVERNANCE_PROPOSAL);
	uint64_t given = settings_awarded(&s->settings, kind, epoch_of(s->g));

	if (given < cap && points > cap - given)
		points = cap - given;
	if (points > 0 && stage_award(s, kind, s->x->proposer, points, NULL))
		return; /* nothing is left */
}

/* Parameters that are in force now and were not `before`. */
static void tell_params(struct governance *g,
			const struct governance_params *before)
{
	for (uint32_t i = 0; i < PARAM_COUNT; i++) {
		const struct governance_event event = {
			.kind = EVENT_PARAMETER,
			.from = i,
			.amount = g->params.value[i],
		};

		if (g->params.value[i] != before->value[i])
			event_add(g, &event);
	}
}

/* Awards are told where they are made. */
static void tell_settings(struct governance *g, const struct execution *x,
			  const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct governance_event event = {
			.kind = EVENT_SETTING,
			.account = x->proposer,
			.from = actions->list[i].kind,
		};

		if (action_has_flag(&actions->list[i], ACTION_EMITS_SETTING))
			event_add(g, &event);
	}
}

static void commit(struct governance *g, const struct stage *s)
{
	const struct governance_params before = g->params;

	g->params = s->params;
	g->settings = s->settings;
	g->params_pending = g->params_pending || s->params_changed;
	g->settings_pending = g->settings_pending || s->settings_changed;
	g->named_trustees_pending |= s->trustees_changed;
	for (uint32_t i = 0; i < s->award_count; i++) {
		const struct governance_account *a =
			&g->accounts.list[s->awards[i].account];

		accounts_set(&g->accounts, s->awards[i].account,
			     s->x->height + 1, a->power.tokens,
			     a->power.reputation + s->awards[i].points);
		g->globals_pending = true;
		event_add(g, &(struct governance_event){
				     .kind = EVENT_REPUTATION,
				     .account = s->awards[i].account,
				     .amount = s->awards[i].points,
			     });
	}
	for (uint32_t i = 0; i < s->newborn_count; i++)
		accounts_mark(&g->accounts,
			      account_make(g, &s->newborn[i], s->x->height,
					   NO_ACCOUNT));
	tell_params(g, &before);
	for (uint32_t i = 0; i < s->override_count; i++)
		override_apply(g, s->overrides[i], s->x->height, s->x->time_ms);
	if (s->registrars_changed) {
		registrars_changed(g);
		registrars_follow_keys(g);
	}
	if (s->overturned > 0)
		overturn_apply(g, s->overturned);
	council_follow_keys(g);
}

/* These actions have nothing to stage, because they cannot affect each other's
 * checks. */
static void commit_chains(struct governance *g,
			  const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_RECONCILE)
			reconcile_apply(g, &a->reconcile);
		else if (a->kind == ACTION_CLOSE_CHAIN)
			close_chain_apply(g, &a->close_chain);
	}
}

enum err execute_actions(struct governance *g, const struct execution *x,
			 const struct action_list *actions,
			 struct err_text *text)
{
	struct stage *s = stage_new(g, x);
	enum err err = stage_all(s, actions, NULL, text);

	assert(err || !actions_need_chain(actions));
	if (!err && x->type == TYPE_TECHNICAL)
		reward_proposer(s);
	if (!err) {
		commit(g, s);
		commit_chains(g, actions);
		offices_commit(g, actions);
		tell_settings(g, x, actions);
	}
	free(s);
	return err;
}

void params_turn(struct governance *g)
{
	const struct governance_params before = g->params;

	if (!settings_turn(&g->params, &g->settings))
		return;
	g->params_pending = true;
	tell_params(g, &before);
}

void network_params_turn(struct governance *g)
{
	for (uint32_t i = 0; i < NETWORK_PARAM_COUNT; i++) {
		struct param_change *c = &g->settings.network_change[i];
		const struct governance_event event = {
			.kind = EVENT_PARAMETER,
			.from = EVENT_NETWORK_PARAMETER + i,
			.amount = c->next,
		};

		if (!c->pending)
			continue;
		g->settings.network.value[i] = c->next;
		*c = (struct param_change){.changed_ms = c->changed_ms};
		g->params_pending = true;
		event_add(g, &event);
	}
}
