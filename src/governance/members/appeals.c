/* Appeals: proposals that put a register act to a vote. SPEC members 5. */
#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/internal.h"

/* Number of open proposals at which check_free_room starts to refuse. */
#define OPEN_BEFORE_FREE_APPEAL 64u
/* A higher quorum would let a boycott protect an act. SPEC authority 2.4. */
#define APPEAL_QUORUM_MAX_BP 1000u

uint32_t appeal_of(const struct action_list *actions)
{
	if (actions->count != 1)
		return 0;
	if (actions->list->kind == ACTION_APPEAL_RESULT)
		return APPEAL_RESULT;
	return actions->list->kind == ACTION_APPEAL ? actions->list->appeal.act
						    : 0;
}

bool appeal_has_own_slot(uint32_t appeals)
{
	return appeals == APPEAL_GENERAL || appeals == APPEAL_RESULT;
}

static bool is_running(const struct governance *g, uint32_t proposal)
{
	return proposal > 0 && entry_of(g, proposal)->p.ended_ms == 0;
}

uint32_t appeal_individual(const struct governance *g,
			   const struct register_act *a)
{
	if (is_running(g, a->own_appeal))
		return a->own_appeal;
	return is_running(g, a->appeal) ? a->appeal : 0;
}

uint32_t governance_open_appeal(const struct governance *g,
				const struct register_act *a)
{
	const uint32_t individual = appeal_individual(g, a);

	return individual > 0 ? individual : general_appeal_against(g, a);
}

static bool has_replaced(const struct register_act *a)
{
	return a->kind == REGISTER_REPLACE && a->state == REGISTER_DONE;
}

/* Someone who took over an account must not be able to use up the appeal of its
 * former owner. */
bool appeal_is_own(const struct governance *g,
		   const struct governance_context *ctx, uint32_t number)
{
	const struct register_act *a = register_act_of(g, number);

	return a && a->member == ctx->account &&
	       has_replaced(a) == ctx->former_key;
}

bool appeal_is_free(const struct governance *g, const struct proposal *p)
{
	return p->appeals > 0 && !appeal_has_own_slot(p->appeals) &&
	       register_act_of(g, p->appeals)->own_appeal == p->number;
}

bool appeal_is_guaranteed(const struct governance *g,
			  const struct governance_context *ctx, uint32_t number)
{
	const struct register_act *a = register_act_of(g, number);

	return appeal_is_own(g, ctx, number) && !a->is_own &&
	       (ctx->former_key ||
		governance_register_support(g, a).registrars > 0 ||
		a->kind == REGISTER_EXCLUDE);
}

uint64_t governance_appeal_end_ms(const struct governance *g,
				  const struct register_act *a)
{
	if (a->appeal_until_ms > 0)
		return a->appeal_until_ms;
	return later(a->due_ms, governance_param_global(
					&g->params, PARAM_REGISTER_APPEAL_MS));
}

/* Registrars could otherwise use up the appeal before their accounts join. */
static bool has_admitted_since(const struct governance *g,
			       const struct register_act *a, uint32_t appeal)
{
	return rule_applies(g, PROTOCOL_ELECTORATES) && act_gives_access(a) &&
	       invite_last_joined_ms(g, a) >=
		       entry_of(g, appeal)->p.submitted_ms;
}

/* SPEC members 5.1. A pending act has at most two appeals, so that it cannot be
 * suspended indefinitely. */
static enum err check_turn(const struct governance *g,
			   const struct register_act *a, bool own,
			   uint64_t time_ms, struct err_text *text)
{
	uint32_t earlier = own ? a->own_appeal : a->appeal;

	if (!own && (a->kind == REGISTER_LEAVE || a->is_own) &&
	    protection_applies(g))
		return err_set(text, ERR_NO_APPEAL,
			       "act %u is the member's own, so only %s can "
			       "appeal against it",
			       a->number,
			       a->is_own ? "the replaced key" : "that member");
	if (earlier == 0 || has_admitted_since(g, a, earlier))
		earlier = appeal_individual(g, a);
	if (earlier > 0)
		return err_set(text, ERR_NO_APPEAL,
			       "proposal %u is already an appeal against act "
			       "%u; a general appeal (members appeal all) can "
			       "still cover a recent act",
			       earlier, a->number);
	if (a->state == REGISTER_DONE &&
	    time_ms >= governance_appeal_end_ms(g, a))
		return err_set(text, ERR_NO_APPEAL,
			       "the appeal period for act %u has ended",
			       a->number);
	return ERR_OK;
}

/* Any account can resign, or have its own guardian propose a key, and then
 * appeal without a deposit. Such appeals must not exhaust the network's limit
 * of open proposals. From version 9 on, slots.c bounds them instead. */
static enum err check_free_room(const struct governance *g,
				const struct register_act *a,
				struct err_text *text)
{
	if (rule_applies(g, PROTOCOL_RESERVED_SLOTS) ||
	    g->open < OPEN_BEFORE_FREE_APPEAL || a->kind == REGISTER_EXCLUDE ||
	    governance_register_support(g, a).registrars > 0)
		return ERR_OK;
	return err_set(text, ERR_TOO_MANY_OPEN,
		       "the network has %u open proposals; wait until there "
		       "are fewer than %u, or ask another member to appeal",
		       g->open, OPEN_BEFORE_FREE_APPEAL);
}

bool governance_may_appeal(const struct governance *g,
			   const struct register_act *a, bool own)
{
	return (!own || a->member != NO_ACCOUNT) &&
	       check_turn(g, a, own, g->advance.time_ms, NULL) == ERR_OK &&
	       overturn_check(g, a->number, NULL) == ERR_OK;
}

enum err appeal_check(const struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_submit *s, struct err_text *text)
{
	uint32_t number = appeal_of(&s->actions);
	const struct register_act *a = register_act_of(g, number);
	bool own = appeal_is_own(g, ctx, number);
	enum err err;

	if (!a && !appeal_has_own_slot(number))
		return ERR_OK;
	if (s->draft || s->starts_ms > 0 || s->ends_ms > 0)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "an appeal cannot be a draft or set its own "
			       "voting dates");
	if (number == APPEAL_RESULT)
		return result_appeal_check(
			g, ctx->account,
			s->actions.list->appeal_result.proposal, text);
	if (!a)
		return general_appeal_check(g, text);
	err = check_turn(g, a, own, ctx->time_ms, text);
	return err || !own ? err : check_free_room(g, a, text);
}

void appeal_lodge(struct governance *g, const struct governance_context *ctx,
		  struct proposal *p)
{
	struct register_act *a = register_act_of(g, p->appeals);

	if (p->appeals == APPEAL_GENERAL) {
		general_appeal_lodge(g, p);
		return;
	}
	if (p->appeals == APPEAL_RESULT) {
		result_appeal_lodge(g, p);
		return;
	}
	if (appeal_is_own(g, ctx, a->number))
		a->own_appeal = p->number;
	else
		a->appeal = p->number;
	register_arm(g, a);
	pending_register(g, a->number);
}

void appeal_ended(struct governance *g, const struct proposal *p)
{
	if (p->appeals == APPEAL_GENERAL)
		general_appeal_arm(g, p);
	else if (p->appeals != APPEAL_RESULT)
		register_arm(g, register_act_of(g, p->appeals));
	review_note_verdict(g, p);
}

void appeal_adapt_rules(const struct governance *g, struct proposal *p)
{
	const struct proposal *result =
		governance_proposal(g, p->conditions.contests);

	if (p->appeals == 0 || !p->conditions.is_protected)
		return;
	if (p->rules.quorum_bp > APPEAL_QUORUM_MAX_BP)
		p->rules.quorum_bp = APPEAL_QUORUM_MAX_BP;
	/* The members who could decide must also be able to appeal. */
	if (result && p->rules.quorum_bp > result->rules.quorum_bp)
		p->rules.quorum_bp = result->rules.quorum_bp;
	p->rules.ballots_needed = p->conditions.ballots_needed;
	if (appeal_has_own_slot(p->appeals))
		general_appeal_limit_periods(&p->rules);
}

/* A restored founding invitation would vote without probation, and its inviter
 * knows its key. SPEC authority 2.3. */
static bool is_final_withdrawal(const struct governance *g,
				const struct register_act *a)
{
	uint32_t account;

	if (a->kind != REGISTER_WITHDRAW || roll_is_founding(g))
		return false;
	for (uint32_t i = 0; i < a->count; i++)
		if (accounts_find(&g->accounts, &account, &a->keys[i]) &&
		    account < g->accounts.founding_count &&
		    governance_profile(g, account)->removed_by == a->number)
			return true;
	return false;
}

/* SPEC members 5.3. */
enum err overturn_check(const struct governance *g, uint32_t number,
			struct err_text *text)
{
	const struct register_act *a = register_act_of(g, number);

	if (!a)
		return err_set(text, ERR_UNKNOWN_ACT,
			       "act %u of the membership register", number);
	if (register_act_is_pending(a))
		return ERR_OK;
	if (a->state != REGISTER_DONE)
		return err_set(text, ERR_NO_APPEAL, "act %u is %s", number,
			       register_state_name(a->state));
	if (a->member != NO_ACCOUNT &&
	    (member_is_invitation(g, a->member) ||
	     a->due_ms < governance_profile(g, a->member)->joined_ms))
		return err_set(text, ERR_NO_APPEAL,
			       "a vote has removed the account's access since "
			       "act %u",
			       number);
	if (a->kind == REGISTER_REPLACE && member_key_was_revoked(g, a))
		return err_set(text, ERR_NO_APPEAL,
			       "a vote has already restored a key that the "
			       "account had before act %u",
			       number);
	if ((a->kind == REGISTER_EXCLUDE || a->kind == REGISTER_LEAVE) &&
	    governance_profile(g, a->member)->removed_by != number)
		return err_set(text, ERR_NO_APPEAL,
			       "a vote has overturned the member's invitation");
	if (is_final_withdrawal(g, a))
		return err_set(text, ERR_NO_APPEAL,
			       "act %u withdrew founding invitations, and the "
			       "founding period has ended; ask the registrars "
			       "for new invitations",
			       number);
	if (act_gives_access(a))
		return uninvite_check(g, a, text);
	return ERR_OK;
}

void overturn_apply(struct governance *g, uint32_t number)
{
	struct register_act *a = register_act_of(g, number);

	if (a->state == REGISTER_DONE)
		register_effect_of(a)->undo(g, a);
	register_become(g, a, REGISTER_OVERTURNED, g->advance.time_ms);
	if (a->by_wallet)
		wallet_revoke(g, a->member);
	registrars_follow_keys(g);
}
