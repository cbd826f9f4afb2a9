#include "governance/authority/eligibility.h"

#include "base/span.h"
#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/hidden/internal.h"
#include "governance/query/voter_power.h"
#include "governance/token_text.h"

enum electorate_kind eligibility_kind(const struct proposal *p)
{
	if (p->electorate_ms > 0)
		return VOTE_ROLL;
	return proposal_is_list_vote(p) ? VOTE_LIST : VOTE_ORDINARY;
}

const char *electorate_kind_name(enum electorate_kind kind)
{
	if (kind == VOTE_ORDINARY)
		return NULL;
	return kind == VOTE_LIST ? "list" : "roll";
}

bool eligibility_has_list(const struct governance *g)
{
	return protection_applies(g) && rule_applies(g, PROTOCOL_LIST_VOTES);
}

void eligibility_plan(const struct governance *g, struct proposal *out,
		      const struct action_list *actions, uint64_t opens_ms)
{
	const uint64_t now_ms = g->advance.time_ms;

	*out = (struct proposal){
		.type = TYPE_STANDARD,
		.state = STATE_SUBMITTED,
		.submitted_ms = now_ms,
		.voting_start_ms = opens_ms > now_ms ? opens_ms : now_ms,
	};
	rules_from_params(&out->rules, &g->params, out->type);
	protection_classify_actions(g, actions, out);
	out->electorate_ms = electorate_time_of(g, actions, now_ms);
	roll_set_cutoff(g, out, out->electorate_ms > 0);
}

/* ---- Accounts ---- */

static bool invitations_vote(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_INVITATION_MAY_VOTE);
}

/* The snapshot that sees every change so far. */
static struct snapshot latest(const struct governance *g, uint64_t time_ms)
{
	return (struct snapshot){
		.height = EDGE_SUSPENDED - 1,
		.time_ms = time_ms,
		.vote_min_stake = g->accounts.vote_min_stake,
		.epoch = power_snapshot_epoch(g),
		.counts_heads = governance_counts_heads(g),
	};
}

struct snapshot eligibility_snapshot(const struct governance *g,
				     const struct proposal *p)
{
	struct snapshot at;

	if (proposal_was_opened(p)) {
		proposal_snapshot(&at, p);
		return at;
	}
	at = latest(g, p->voting_start_ms);
	at.electorate_ms = roll_electorate_ms(g, p);
	at.base_before_ms = roll_base_before_ms(g, p);
	at.is_protected = p->conditions.is_protected;
	at.is_list = proposal_is_list_vote(p);
	at.invitations_vote = p->rules.invitations_vote && !at.electorate_ms;
	return at;
}

static struct snapshot as_list(const struct governance *g, struct snapshot at)
{
	at.electorate_ms = 0;
	at.is_protected = at.is_list = true;
	at.invitations_vote = invitations_vote(g);
	return at;
}

static struct snapshot as_roll(struct snapshot at)
{
	at.electorate_ms = at.base_before_ms;
	at.is_list = at.invitations_vote = false;
	return at;
}

static bool counts_at(const struct governance *g, const struct snapshot *at,
		      uint32_t account)
{
	struct power power;

	return accounts_power_at(&g->accounts, account, at, &power);
}

bool eligibility_is_listed(const struct governance *g, uint32_t account)
{
	const struct snapshot at = as_list(g, latest(g, g->advance.time_ms));

	return counts_at(g, &at, account);
}

/* Whether an account that cannot vote is in the base all the same. */
static bool is_absent_member(const struct governance *g,
			     const struct snapshot *at, uint32_t account)
{
	if (at->base_before_ms == 0 || at->is_list)
		return false;
	if (at->electorate_ms == 0)
		return roll_counts_expired(g, account, at);

	const struct snapshot list = as_list(g, *at);

	return counts_at(g, &list, account) &&
	       !accounts_is_outside_base(&g->accounts, account, at);
}

enum base_place eligibility_place(const struct governance *g,
				  const struct snapshot *at, uint32_t account,
				  struct power *power)
{
	if (accounts_power_at(&g->accounts, account, at, power))
		return accounts_is_outside_base(&g->accounts, account, at)
			       ? OUTSIDE_BASE
			       : IN_BASE;
	if (!is_absent_member(g, at, account))
		return NOT_IN_TOTAL;
	*power = (struct power){1, power_quadratic(1), 0};
	return IN_BASE;
}

bool governance_is_on_probation(const struct governance *g,
				const struct proposal *p, uint32_t account)
{
	return accounts_is_newcomer(&g->accounts, account,
				    roll_electorate_ms(g, p));
}

/* ---- Keys ---- */

/* The key from before the earliest recovery since the cut-off, or NULL. */
static const struct public_key *key_before(const struct governance *g,
					   const struct proposal *p,
					   uint32_t account, uint64_t cutoff_ms)
{
	const struct public_key *former = NULL;
	const struct register_act *a;

	if (cutoff_ms == 0)
		return NULL;
	for (a = replacement_to(g, account, &g->accounts.list[account].key);
	     a && a->due_ms >= cutoff_ms;
	     a = replacement_to(g, account, &a->old_key))
		if (!a->is_own &&
		    !(p->conditions.trusts_guardians &&
		      key_had_trusted_recovery(g, account, &a->old_key)))
			former = &a->old_key;
	return former;
}

const struct public_key *
governance_voting_former_key(const struct governance *g,
			     const struct proposal *p, uint32_t account)
{
	return key_before(g, p, account, roll_electorate_ms(g, p));
}

/* Whoever recovers a key must not be able to overwrite what the member signed.
 * `was_taken` selects the recoveries. */
static bool would_overwrite(const struct governance *g, uint32_t account,
			    const struct governance_ballot *cast,
			    bool (*was_taken)(const struct governance *,
					      uint32_t,
					      const struct public_key *))
{
	const struct accounts *all = &g->accounts;

	for (const struct former_key *f =
		     accounts_former(all, all->list[account].former);
	     f && f->height > cast->height;
	     f = accounts_former(all, f->previous))
		if (was_taken(g, account, &f->key))
			return true;
	return false;
}

/* Whether the same person held the account before and after the change. */
static bool keeps_holder(const struct governance *g, const struct proposal *p,
			 const struct former_key *f,
			 const struct governance_ballot *cast)
{
	if (f->previous == 0 &&
	    governance_profile(g, f->account)->invited_by > 0)
		return p->rules.invitations_vote ||
		       f->account < g->accounts.founding_count;
	if (key_was_given_up(g, f->account, &f->key))
		return true;
	return (!cast || cast->height >= f->height) &&
	       key_had_trusted_recovery(g, f->account, &f->key);
}

/* SPEC members 6.3: the key of a vote that is neither a list nor a roll vote.
 */
static bool is_key_of_snapshot(const struct governance *g,
			       const struct proposal *p, uint32_t account,
			       const struct governance_ballot *cast)
{
	const struct accounts *all = &g->accounts;
	const struct former_key *f =
		accounts_former(all, all->list[account].former);

	/* An appeal has restored the key that the account had at the snapshot.
	 */
	if (f && rule_applies(g, PROTOCOL_TRUSTED_RECOVERY) &&
	    public_key_equal(
		    &all->list[account].key,
		    governance_key_at(g, account, p->snapshot_height - 1)))
		return true;
	for (; f && f->height >= p->snapshot_height;
	     f = accounts_former(all, f->previous))
		if (!keeps_holder(g, p, f, cast))
			return false;
	return true;
}

bool eligibility_may_replace(const struct governance *g,
			     const struct proposal *p, uint32_t account,
			     const struct governance_ballot *cast)
{
	const enum electorate_kind kind = eligibility_kind(p);

	if (kind == VOTE_ORDINARY)
		return is_key_of_snapshot(g, p, account, cast);
	if (!cast)
		return true;
	if (kind == VOTE_LIST)
		return ballot_is_by_pending_key(cast) ||
		       !would_overwrite(g, account, cast, key_was_recovered);
	return !p->conditions.trusts_guardians ||
	       !would_overwrite(g, account, cast, key_had_trusted_recovery);
}

static const struct governance_ballot *own_ballot(const struct governance *g,
						  const struct proposal *p,
						  uint32_t account)
{
	const struct governance_ballot *held =
		governance_ballot_of(g, p->number, account, NULL);

	return held && ballot_signer(entry_of(g, p->number), held) == account
		       ? held
		       : NULL;
}

bool governance_key_may_vote(const struct governance *g,
			     const struct proposal *p, uint32_t account)
{
	return g->accounts.list[account].former == 0 ||
	       (!governance_voting_former_key(g, p, account) &&
		eligibility_may_replace(g, p, account,
					own_ballot(g, p, account)));
}

/* ---- Recent ballots: SPEC authority 2.2 ---- */

bool eligibility_is_recent(const struct governance *g, const struct proposal *p,
			   uint32_t account, bool by_pending_key)
{
	if (!proposal_is_list_vote(p))
		return false;

	const struct snapshot roll = as_roll(eligibility_snapshot(g, p));

	return by_pending_key || !counts_at(g, &roll, account) ||
	       accounts_is_newcomer(&g->accounts, account,
				    roll.electorate_ms) ||
	       key_before(g, p, account, roll.electorate_ms);
}

bool eligibility_delegation_is_recent(const struct governance *g,
				      const struct proposal *p,
				      const struct edge *delegation)
{
	if (!proposal_is_list_vote(p))
		return false;

	const struct snapshot roll = as_roll(eligibility_snapshot(g, p));

	return delegation->recovery_ms >= roll.electorate_ms ||
	       !counts_at(g, &roll, delegation->principal);
}

/* ---- The verdict ---- */

static enum voter_verdict judge_key(const struct governance *g,
				    const struct proposal *p, uint32_t account,
				    enum signing_key key)
{
	if (key == KEY_FORMER)
		return governance_voting_former_key(g, p, account)
			       ? VOTER_ADMITTED
			       : VOTER_KEY_REPLACED;
	if (key == KEY_PENDING)
		return proposal_is_list_vote(p) &&
				       !governance_ballot_of(g, p->number,
							     account, NULL)
			       ? VOTER_ADMITTED
			       : VOTER_KEY_PENDING;
	/* Until the opening, only a roll vote refuses a key. */
	if (!proposal_was_opened(p) && p->electorate_ms == 0)
		return VOTER_ADMITTED;
	return governance_key_may_vote(g, p, account) ? VOTER_ADMITTED
						      : VOTER_KEY_TOO_NEW;
}

/* An account that has had a new link since a roll vote opened still counts in
 * it, so the probation is tested separately. */
static enum voter_verdict judge(const struct governance *g,
				const struct proposal *p, uint32_t account,
				enum signing_key key, bool counts)
{
	if (governance_is_on_probation(g, p, account))
		return VOTER_ON_PROBATION;
	if (!counts)
		return VOTER_NOT_COUNTED;
	if (!member_is_invitation(g, account))
		return judge_key(g, p, account, key);
	if (p->electorate_ms > 0 && governance_profile(g, account)->link_act)
		return VOTER_ON_PROBATION;
	return governance_member_state(g, account) == MEMBER_INVITED
		       ? VOTER_MUST_ACCEPT
		       : VOTER_NEEDS_LINK;
}

struct eligibility eligibility_of(const struct governance *g,
				  const struct proposal *p, uint32_t account,
				  enum signing_key key)
{
	const struct snapshot at = eligibility_snapshot(g, p);
	struct eligibility e = {
		.counts = counts_at(g, &at, account),
		.former_key = governance_voting_former_key(g, p, account),
	};

	e.verdict = judge(g, p, account, key, e.counts);
	if (e.verdict == VOTER_ON_PROBATION)
		e.until_ms = governance_probation_end_ms(g, account);
	else if (e.verdict == VOTER_KEY_TOO_NEW)
		e.until_ms = governance_key_wait_end_ms(g, p, account);
	return e;
}

/* ---- Refusals ---- */

/* SPEC members 5.4, 6.3. */
static enum err refuse_new_key(const struct proposal *p, uint64_t end_ms,
			       uint64_t now_ms, struct err_text *text)
{
	char left[SPAN_BYTES];

	if (proposal_is_list_vote(p))
		return err_set(text, ERR_KEY_TOO_NEW,
			       "the former key has cast this ballot on "
			       "proposal %u, and a recovered key cannot "
			       "replace it",
			       p->number);
	if (end_ms == 0)
		return err_set(text, ERR_KEY_TOO_NEW,
			       "the key was replaced after voting on proposal "
			       "%u opened",
			       p->number);
	return err_set(
		text, ERR_KEY_TOO_NEW,
		"proposal %u is a vote on %s, in which a "
		"recent key recovery does not count; cast this ballot "
		"with the former key, separately from your other "
		"ballots%s%s",
		p->number,
		p->conditions.trusts_guardians ? "offices, funds or rules"
					       : "the register",
		end_ms > now_ms ? "; for later votes, the wait ends in " : "",
		end_ms > now_ms ? span_text(left, end_ms - now_ms) : "");
}

static enum err refuse_probation(const struct proposal *p, uint64_t end_ms,
				 uint64_t now_ms, struct err_text *text)
{
	char left[SPAN_BYTES];

	if (p->conditions.is_on_authority && p->appeals == 0)
		return err_set(
			text, ERR_NOT_ELIGIBLE,
			"proposal %u decides on offices, funds or rules, and "
			"opened before the end of the account's probation "
			"(register.probation_ms); for later votes, the "
			"probation %s%s",
			p->number, end_ms > now_ms ? "ends in " : "has ended",
			end_ms > now_ms ? span_text(left, end_ms - now_ms)
					: "");
	if (end_ms <= now_ms)
		return err_set(text, ERR_NOT_ELIGIBLE,
			       "proposal %u concerns the membership register, "
			       "and it, or the act that it appeals, dates from "
			       "before the end of the account's probation "
			       "(register.probation_ms)",
			       p->number);
	return err_set(
		text, ERR_NOT_ELIGIBLE,
		"proposal %u concerns the membership register, and the "
		"account joined too recently ever to vote on it; for later "
		"proposals, its probation (register.probation_ms) ends in %s",
		p->number, span_text(left, end_ms - now_ms));
}

static enum err refuse_uncounted(const struct governance *g,
				 const struct proposal *p, uint32_t account,
				 struct err_text *text)
{
	char least[TOKEN_TEXT_BYTES];

	if (governance_token(g))
		return power_refuse_voter(g, account, p, text);
	if (governance_counts_heads(g) || g->accounts.list[account].standing)
		return err_set(
			text, ERR_NOT_ELIGIBLE,
			"it was not a member when voting on proposal %u opened",
			p->number);
	return err_set(text, ERR_NOT_ELIGIBLE,
		       "when voting on proposal %u opened, it had no "
		       "reputation and less than %s of mature stake",
		       p->number, token_text(least, p->rules.vote_min_stake));
}

static enum err refuse_pending_key(const struct proposal *p,
				   struct err_text *text)
{
	if (eligibility_kind(p) == VOTE_ORDINARY)
		return err_set(
			text, ERR_KEY_TOO_NEW,
			"proposal %u is an emergency vote, or was submitted "
			"before protocol version %u, so a key cannot vote "
			"on it while its recovery is pending",
			p->number, PROTOCOL_LIST_VOTES);
	if (proposal_is_list_vote(p))
		return err_set(text, ERR_KEY_TOO_NEW,
			       "the account has a ballot on proposal %u, which "
			       "this key cannot replace while its recovery is "
			       "pending",
			       p->number);
	return err_set(text, ERR_KEY_TOO_NEW,
		       "while its recovery is pending, this key can vote only "
		       "on resolutions and named offices, and not on proposal "
		       "%u",
		       p->number);
}

static enum signing_key key_of(const struct governance_context *ctx)
{
	if (ctx->pending_key)
		return KEY_PENDING;
	return ctx->former_key ? KEY_FORMER : KEY_CURRENT;
}

enum err eligibility_check(const struct governance *g,
			   const struct governance_context *ctx,
			   const struct proposal *p, struct err_text *text)
{
	const struct eligibility e =
		eligibility_of(g, p, ctx->account, key_of(ctx));

	switch (e.verdict) {
	case VOTER_ADMITTED:
		break;
	case VOTER_NOT_COUNTED:
		return refuse_uncounted(g, p, ctx->account, text);
	case VOTER_ON_PROBATION:
		return refuse_probation(p, e.until_ms, expected_ms(ctx), text);
	case VOTER_MUST_ACCEPT:
	case VOTER_NEEDS_LINK:
		return member_check_joined(g, ctx->account, text);
	case VOTER_KEY_TOO_NEW:
		return refuse_new_key(p, e.until_ms, expected_ms(ctx), text);
	case VOTER_KEY_REPLACED:
		return err_set(text, ERR_KEY_REPLACED,
			       "no former key votes on proposal %u", p->number);
	case VOTER_KEY_PENDING:
		return refuse_pending_key(p, text);
	}
	return ERR_OK;
}

enum err eligibility_check_proxy(const struct governance *g,
				 const struct governance_context *ctx,
				 const struct proposal *p,
				 const struct governance_ballot *cast,
				 struct err_text *text)
{
	if (eligibility_may_replace(g, p, ctx->account, cast))
		return ERR_OK;
	return refuse_new_key(p, governance_key_wait_end_ms(g, p, ctx->account),
			      expected_ms(ctx), text);
}
