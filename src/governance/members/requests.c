/* The transactions that propose, approve and stop acts. SPEC members 3.3. */
#include "base/arena.h"
#include "governance/internal.h"
#include "governance/members/departure.h"
#include "governance/members/records.h"

/* Limited because anybody can be made a guardian, and acts are stored
 * permanently. */
#define GUARDIAN_ACTS_PER_EPOCH 4

/* Build the act. The caller passes it to register_add or register_act_fini. */
static struct register_act draft_act(const struct governance *g,
				     const struct governance_context *ctx,
				     const struct payload_register_act *p)
{
	uint64_t lasts_ms =
		governance_param_global(&g->params, PARAM_INVITATION_EXPIRY_MS);
	struct register_act a = {
		.kind = (enum register_kind)p->kind,
		.state = REGISTER_OPEN,
		.author = ctx->account,
		.nonce = ctx->nonce,
		.created_ms = ctx->time_ms,
		.count = p->keys.count,
		.first_account = NO_ACCOUNT,
		.member = NO_ACCOUNT,
	};

	register_act_keep(&a, p->ground, p->keys.list);
	register_add_approval(g, &a, ctx->account);
	departure_classify(g, &a);
	if (a.kind == REGISTER_LINK)
		a.accounts = mem_copy(p->accounts, a.count * sizeof(uint32_t));
	if (act_gives_access(&a))
		a.expires_ms = p->expires_ms
				       ? p->expires_ms
				       : later(expected_ms(ctx), lasts_ms);
	if (!register_kind_has_keys(a.kind))
		a.member = accounts_index(&g->accounts, &p->member);
	if (a.kind == REGISTER_REPLACE) {
		a.old_key = p->member;
		a.new_key = p->key;
		if (rule_applies(g, PROTOCOL_KEY_RECOVERY))
			replacement_classify(g, &a);
	}
	return a;
}

/* A second exclusion would bypass the suspension of the first by an appeal.
 * Several key replacements may be pending, because otherwise one guardian could
 * block the others. For the same reason, a thief's guardians cannot crowd out a
 * contested replacement. */
static enum err check_room(const struct governance *g,
			   const struct register_act *a, struct err_text *text)
{
	const struct register_act *other = register_act_of(
		g, governance_profile(g, a->member)->last_pending);
	uint32_t count = 0;

	for (; other; other = register_act_of(g, other->previous_pending)) {
		if (other->kind == a->kind &&
		    (a->kind == REGISTER_EXCLUDE || other->author == a->author))
			return err_set(text, ERR_TOO_MANY_OPEN,
				       "act %u about this member is still "
				       "pending; its author can withdraw it "
				       "with `members object`",
				       other->number);
		count++;
	}
	if (count >= LIMIT_GUARDIANS && !a->is_contested &&
	    !governance_is_registrar(g, a->author))
		return err_set(text, ERR_TOO_MANY_OPEN,
			       "%u acts about this member are pending", count);
	return ERR_OK;
}

enum err register_check_pace(const struct governance *g,
			     const struct register_act *a,
			     struct err_text *text)
{
	uint64_t acts = governance_param_global(&g->params,
						PARAM_REGISTER_MAX_PER_EPOCH);
	uint64_t invitations = governance_param_global(
		&g->params, PARAM_INVITATION_MAX_PER_EPOCH);
	enum err err;

	if (!governance_is_registrar(g, a->author))
		acts = GUARDIAN_ACTS_PER_EPOCH;
	err = member_quota_check(g, a->author, QUOTA_ACTS, 1, acts, text);
	if (err || !act_gives_access(a))
		return err;
	return member_quota_check(g, a->author, QUOTA_INVITATIONS, a->count,
				  invitations, text);
}

enum err register_act_check(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_register_act *p,
			    struct err_text *text)
{
	struct register_act a;
	uint32_t member;
	enum err err;

	if (!register_kind_has_keys(p->kind) &&
	    !accounts_find(&g->accounts, &member, &p->member))
		return err_set(text, ERR_UNKNOWN_ACCOUNT,
			       "the member has no account");
	a = draft_act(g, ctx, p);
	err = register_check_say(g, &a, ctx->account, text);
	if (!err)
		err = register_effect_of(&a)->check(g, &a, expected_ms(ctx),
						    text);
	if (!err && a.member != NO_ACCOUNT && !a.is_own)
		err = check_room(g, &a, text);
	if (!err && a.is_departure)
		err = departure_check(g, &a, text);
	if (!err)
		err = register_check_pace(g, &a, text);
	register_act_fini(&a);
	return err;
}

void register_propose(struct governance *g, const struct register_act *draft)
{
	struct register_act *a = register_add(g, draft);
	uint64_t expiry_ms =
		governance_param_global(&g->params, PARAM_REGISTER_EXPIRY_MS);

	if (!g->roll.begun)
		registrars_changed(g);
	g->globals_pending = true;
	member_quota_use(g, a->author, QUOTA_ACTS, 1);
	if (act_gives_access(a))
		member_quota_use(g, a->author, QUOTA_INVITATIONS, a->count);
	register_become(g, a, REGISTER_OPEN, later(a->created_ms, expiry_ms));
	register_consider(g, a);
}

void register_act_apply(struct governance *g,
			const struct governance_context *ctx,
			const struct payload_register_act *p)
{
	const struct register_act draft = draft_act(g, ctx, p);

	register_propose(g, &draft);
}

/* ---- Leaving ---- */

enum err resign_check(const struct governance *g,
		      const struct governance_context *ctx,
		      struct err_text *text)
{
	const struct register_act a = {.kind = REGISTER_LEAVE,
				       .member = ctx->account};

	return REMOVE_EFFECT.check(g, &a, ctx->time_ms, text);
}

void resign_apply(struct governance *g, const struct governance_context *ctx)
{
	const struct payload_register_act leave = {
		.kind = REGISTER_LEAVE,
		.member = g->accounts.list[ctx->account].key,
	};

	register_act_apply(g, ctx, &leave);
}

/* ---- Approving and objecting ---- */

static enum err refuse_state(const struct register_act *a,
			     struct err_text *text)
{
	return err_set(text, ERR_WRONG_STATE, "act %u is %s", a->number,
		       register_state_name(a->state));
}

enum err register_approve_check(const struct governance *g, uint32_t account,
				uint32_t number, struct err_text *text)
{
	const struct register_act *a = register_act_of(g, number);
	enum err err;

	if (!a)
		return err_set(text, ERR_UNKNOWN_ACT,
			       "act %u of the membership register", number);
	err = register_check_say(g, a, account, text);
	if (err)
		return err;
	if (a->state != REGISTER_OPEN)
		return refuse_state(a, text);
	for (uint32_t i = 0; i < a->approval_count; i++)
		if (a->approvals[i] == account)
			return err_set(
				text, ERR_WRONG_STATE,
				"the account has already approved act %u",
				number);
	if (a->approval_count == REGISTER_APPROVALS)
		return err_set(text, ERR_WRONG_STATE,
			       "act %u has reached the limit of %u approvals",
			       number, REGISTER_APPROVALS);
	return ERR_OK;
}

bool governance_may_approve(const struct governance *g,
			    const struct register_act *a, uint32_t account)
{
	return register_approve_check(g, account, a->number, NULL) == ERR_OK;
}

void register_approve_apply(struct governance *g, uint32_t account,
			    uint32_t number)
{
	struct register_act *a = register_act_of(g, number);

	register_add_approval(g, a, account);
	pending_register(g, number);
	register_consider(g, a);
}

static bool may_object(const struct register_act *a, uint32_t account)
{
	return (a->kind == REGISTER_REPLACE || a->is_departure) &&
	       a->member == account;
}

enum err register_object_check(const struct governance *g, uint32_t account,
			       uint32_t number, struct err_text *text)
{
	const struct register_act *a = register_act_of(g, number);

	if (!a)
		return err_set(text, ERR_UNKNOWN_ACT,
			       "act %u of the membership register", number);
	if (!may_object(a, account) && a->author != account)
		return err_set(
			text, ERR_UNAUTHORISED,
			"only the author of an act, or the key that it would "
			"replace, can object to it; appeal against it instead "
			"(bcai-gov members appeal)");
	if (!register_act_is_pending(a))
		return refuse_state(a, text);
	if (a->is_contested && may_object(a, account))
		return err_set(
			text, ERR_WRONG_STATE,
			"act %u was repeated after an objection, so only an "
			"appeal can stop it (bcai-gov members appeal %u)",
			number, number);
	return may_object(a, account) ? ERR_OK
				      : roles_check(g, account, "author", text);
}

void register_object_apply(struct governance *g, uint32_t account,
			   uint32_t number)
{
	struct register_act *a = register_act_of(g, number);

	register_become(g, a,
			may_object(a, account) ? REGISTER_OBJECTED
					       : REGISTER_RETRACTED,
			g->advance.time_ms);
	/* The thief of a wallet gets only one attempt. */
	if (a->by_wallet)
		wallet_revoke(g, a->member);
}
