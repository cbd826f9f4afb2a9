/* The act that replaces an account's key: by the key's holder, or as a recovery
 * by registrars, guardians or the wallet. SPEC members 4.3, 4.5 to 4.7. */
#include "governance/internal.h"
#include "governance/members/key_limits.h"

#include <inttypes.h>

/* ---- Executed replacements ---- */

static const struct register_act *skip_undone(const struct governance *g,
					      uint32_t number)
{
	const struct register_act *a = register_act_of(g, number);

	while (a && a->state != REGISTER_DONE)
		a = register_act_of(g, a->previous_replacement);
	return a;
}

static const struct register_act *first_done(const struct governance *g,
					     uint32_t account)
{
	return skip_undone(g, governance_profile(g, account)->last_replacement);
}

static const struct register_act *next_done(const struct governance *g,
					    const struct register_act *a)
{
	return skip_undone(g, a->previous_replacement);
}

const struct register_act *replacement_to(const struct governance *g,
					  uint32_t account,
					  const struct public_key *key)
{
	const struct register_act *a = first_done(g, account);

	while (a && !public_key_equal(&a->new_key, key))
		a = next_done(g, a);
	return a;
}

bool key_was_given_up(const struct governance *g, uint32_t account,
		      const struct public_key *key)
{
	const struct register_act *a = first_done(g, account);

	while (a && !(a->is_own && public_key_equal(&a->old_key, key)))
		a = next_done(g, a);
	return a != NULL;
}

bool key_was_recovered(const struct governance *g, uint32_t account,
		       const struct public_key *key)
{
	const struct register_act *a = first_done(g, account);

	while (a && (a->is_own || !public_key_equal(&a->old_key, key)))
		a = next_done(g, a);
	return a != NULL;
}

const struct register_act *latest_recovery(const struct governance *g,
					   uint32_t account)
{
	const struct register_act *a =
		replacement_to(g, account, &g->accounts.list[account].key);

	while (a && a->is_own)
		a = replacement_to(g, account, &a->old_key);
	return a;
}

bool replacement_was_undone(const struct register_act *a)
{
	return a->kind == REGISTER_REPLACE && a->state == REGISTER_OVERTURNED &&
	       a->appeal_until_ms > 0;
}

bool key_leads_to_current(const struct governance *g, uint32_t account,
			  const struct public_key *key)
{
	const struct public_key *at = &g->accounts.list[account].key;

	while (!public_key_equal(at, key)) {
		const struct register_act *a = replacement_to(g, account, at);

		if (!a || !a->is_own)
			return false;
		at = &a->old_key;
	}
	return true;
}

/* ---- Contested replacements: SPEC members 4.6 ---- */

bool replacement_was_stopped(const struct register_act *a)
{
	if (a->by_wallet || a->is_departure)
		return false; /* Nobody can insist on it. */
	return a->state == REGISTER_OBJECTED ||
	       (a->state == REGISTER_FAILED && a->failure == ERR_KEY_REPLACED);
}

bool replacement_is_recent(const struct governance *g,
			   const struct register_act *a)
{
	return g->advance.time_ms <
	       later(a->created_ms,
		     governance_param_global(&g->params,
					     PARAM_REGISTER_APPEAL_MS));
}

/* The author decides this, and not the approvals: a thief's guardian can
 * complete the approval before the second registrar does. */
static bool is_by_registrar(const struct register_act *a)
{
	return a->has_guardians && !a->is_own && !(a->not_registrars & 1);
}

/* Whether executing the recovery ends the dispute over the account. */
static bool is_decisive(const struct register_act *a)
{
	return a->is_contested || is_by_registrar(a);
}

/* Whether a decisive recovery, or a vote that undid a recovery, has settled who
 * holds the account at or after this time. */
static bool was_settled_since(const struct governance *g, uint32_t account,
			      uint64_t time_ms)
{
	const struct register_act *a = register_act_of(
		g, governance_profile(g, account)->last_replacement);

	for (; a; a = register_act_of(g, a->previous_replacement))
		if (a->due_ms >= time_ms && !a->is_own &&
		    (replacement_was_undone(a) ||
		     (a->state == REGISTER_DONE && is_decisive(a))))
			return true;
	return false;
}

static bool may_repeat(const struct governance *g,
		       const struct register_act *attempt, uint32_t account)
{
	return replacement_was_stopped(attempt) &&
	       (governance_is_registrar(g, account) ||
		guardians_contain(guardians_of_act(g, attempt), account));
}

/* The stopped attempt that this replacement repeats, or NULL. The proof of the
 * new key is public, so a thief's guardians can propose the same key. Their
 * acts must not hide the attempt; only a vote against the key does. */
static const struct register_act *find_attempt(const struct governance *g,
					       const struct register_act *a)
{
	const struct register_act *other =
		register_act_of(g, governance_profile(g, a->member)->last_act);

	if (!reserved_keys_attempt(g, &a->new_key))
		return NULL;
	for (; other && replacement_is_recent(g, other);
	     other = register_act_of(g, other->previous)) {
		if (other->kind != REGISTER_REPLACE ||
		    !public_key_equal(&other->new_key, &a->new_key))
			continue;
		if (other->state == REGISTER_OVERTURNED)
			return NULL;
		if (may_repeat(g, other, a->author))
			return was_settled_since(g, a->member, other->due_ms)
				       ? NULL
				       : other;
	}
	return NULL;
}

void replacement_classify(const struct governance *g, struct register_act *a)
{
	const struct register_act *attempt;

	a->is_own = a->author == a->member;
	a->has_guardians = true;
	if (a->is_own)
		return;
	attempt = find_attempt(g, a);
	a->is_contested = attempt != NULL;
	a->guardians =
		attempt ? *guardians_of_act(g, attempt)
			: *governance_guardians_at(g, a->member, a->created_ms);
}

/* The previous holder may have had replacements proposed through guardians of
 * their own. A registrar's contested replacement survives another recovery,
 * because a thief cannot have arranged it, but it does not survive a vote. */
static void fail_rivals(struct governance *g, const struct register_act *winner,
			bool by_vote)
{
	uint32_t number = governance_profile(g, winner->member)->last_pending;

	while (number > 0) {
		struct register_act *a = register_act_of(g, number);

		number = a->previous_pending;
		if (a == winner || a->kind != REGISTER_REPLACE ||
		    (!by_vote && a->is_contested && is_by_registrar(a)))
			continue;
		a->failure = ERR_KEY_REPLACED;
		register_become(g, a, REGISTER_FAILED, g->advance.time_ms);
	}
}

/* ---- The effect ---- */

/* A change of key does not let a thief escape a recovery. */
static enum err check_old_key(const struct governance *g,
			      const struct register_act *a,
			      struct err_text *text)
{
	uint32_t account;

	if (a->is_contested ||
	    (!a->is_own && !a->by_wallet &&
	     key_leads_to_current(g, a->member, &a->old_key)))
		return ERR_OK;
	return member_find_signing(g, &account, &a->old_key, text);
}

/* Several authors can propose the same new key for one member. */
static bool has_reserved_key(const struct governance *g,
			     const struct register_act *a)
{
	const struct register_act *other =
		reserved_keys_attempt(g, &a->new_key);

	if (other && other->member == a->member)
		return true;
	for (other = register_act_of(
		     g, governance_profile(g, a->member)->last_pending);
	     other; other = register_act_of(g, other->previous_pending))
		if (other->kind == REGISTER_REPLACE &&
		    public_key_equal(&other->new_key, &a->new_key))
			return true;
	return false;
}

static uint32_t former_keys_max(const struct governance *g,
				const struct register_act *a)
{
	if (a->by_wallet)
		return wallet_replacements_max(
			governance_protocol(g, g->advance.height));
	if (a->is_own)
		return OWN_REPLACEMENTS_MAX +
		       governance_profile(g, a->member)->link_count;
	return rule_applies(g, PROTOCOL_PACED_RECOVERY) ? RECOVERIES_MAX
							: LIMIT_FORMER_KEYS;
}

/* Before PROTOCOL_PACED_RECOVERY, the wallet's limit is reached earlier. */
static enum err check_wallet_pace(const struct governance *g, uint32_t account,
				  struct err_text *text)
{
	const struct register_act *last = first_done(g, account);

	if (accounts_former_count(&g->accounts, account) < WALLET_PACED_FROM)
		return ERR_OK;
	while (last && !last->by_wallet)
		last = next_done(g, last);

	const uint64_t from_ms =
		last ? later(last->created_ms, WALLET_PACE_DAYS * MS_DAY) : 0;

	if (g->advance.time_ms >= from_ms)
		return ERR_OK;
	return err_set(text, ERR_KEY_FIXED,
		       "after %u key changes, the wallet can replace the key "
		       "once in %u days; try again in %" PRIu64 " days",
		       WALLET_PACED_FROM, WALLET_PACE_DAYS,
		       (uint64_t)((from_ms - g->advance.time_ms + MS_DAY - 1) /
				  MS_DAY));
}

static enum err check_replace(const struct governance *g,
			      const struct register_act *a, uint64_t time_ms,
			      struct err_text *text)
{
	enum err err = check_old_key(g, a, text);

	(void)time_ms;
	if (!err)
		err = member_check_joined(g, a->member, text);
	if (!err)
		err = member_check_rekey(g, a->member, former_keys_max(g, a),
					 text);
	if (!err && a->by_wallet)
		err = check_wallet_pace(g, a->member, text);
	if (!err)
		err = member_check_new_key(g, &a->new_key,
					   has_reserved_key(g, a), text);
	return err;
}

/* The account may have been in a thief's hands, so its guardians are kept only
 * if they carried out the recovery themselves. The thief may also have linked a
 * wallet. */
static void secure_account(struct governance *g, struct register_act *a)
{
	const struct register_support s = governance_register_support(g, a);
	const struct member_profile *p = governance_profile(g, a->member);

	/* An act from before version 9 has neither roles nor guardians. */
	if (!a->has_guardians) {
		a->not_registrars |= !governance_is_registrar(g, a->author);
		a->guardians = *guardians_of_act(g, a);
		a->has_guardians = true;
	}
	a->holds_seat = !register_support_has_guardians(&s);
	wallet_revoke(g, a->member);
	if (is_decisive(a))
		fail_rivals(g, a, false);
	if (p->guardians.count + p->former_guardians.count > 0 &&
	    (is_decisive(a) || !guardians_equal(&a->guardians, &p->guardians)))
		guardians_clear(g, a->member);
}

static void replace(struct governance *g, struct register_act *a)
{
	if (a->by_wallet)
		a->holds_seat = true;
	else if (a->is_own)
		wallet_object(g, a->member);
	else if (rule_applies(g, PROTOCOL_KEY_RECOVERY))
		secure_account(g, a);
	a->old_key = g->accounts.list[a->member].key;
	member_set_key(g, a->member, &a->new_key);
	member_tell(g, a->member, MEMBER_STEP_KEY, a->number);
}

/* Whoever took over the account must not be able to end the membership. */
static void undo_resignation(struct governance *g, const struct register_act *a)
{
	struct register_act *leave = register_act_of(
		g, governance_profile(g, a->member)->removed_by);

	if (!leave || leave->kind != REGISTER_LEAVE ||
	    leave->number < a->number || leave->due_ms < a->due_ms)
		return;
	REMOVE_EFFECT.undo(g, leave);
	register_become(g, leave, REGISTER_OVERTURNED, g->advance.time_ms);
}

/* Remove the guardians: either they approved the replacement, or the person who
 * took over the account named them. */
static void give_back(struct governance *g, const struct register_act *a)
{
	guardians_clear(g, a->member);
	member_set_key(g, a->member, &a->old_key);
	member_tell(g, a->member, MEMBER_STEP_KEY, a->number);
	if (!rule_applies(g, PROTOCOL_KEY_RECOVERY))
		return;
	wallet_revoke(g, a->member);
	council_return_seat(g, a);
	undo_resignation(g, a);
	/* A thief has the key from before an own replacement too, so a pending
	 * recovery is still needed then. */
	if (!a->is_own)
		fail_rivals(g, a, true);
}

const struct register_effect REPLACE_EFFECT = {check_replace, replace,
					       give_back};
