/* The act that replaces an account's key: by the key's holder, or as a recovery
 * by registrars or guardians. SPEC members 4.3, 4.5, 4.6. */
#include "governance/internal.h"

/* A thief must not be able to use up the key changes that a recovery needs. */
#define OWN_REPLACEMENTS_MAX (LIMIT_FORMER_KEYS / 2)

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

/* Whether only the key's holder has changed the account's key since. */
static bool leads_to_current_key(const struct governance *g, uint32_t account,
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

static bool was_stopped_by_holder(const struct register_act *a)
{
	return a->state == REGISTER_OBJECTED ||
	       (a->state == REGISTER_FAILED && a->failure == ERR_KEY_REPLACED);
}

static bool was_contested_since(const struct governance *g, uint32_t account,
				uint64_t time_ms)
{
	const struct register_act *a = first_done(g, account);

	while (a && !(a->is_contested && a->due_ms >= time_ms))
		a = next_done(g, a);
	return a != NULL;
}

/* The stopped attempt that this replacement repeats, or NULL. Only the latest
 * act with the same new key counts, so that a vote against it is final. */
static const struct register_act *find_attempt(const struct governance *g,
					       const struct register_act *a)
{
	uint64_t window_ms =
		governance_param_global(&g->params, PARAM_REGISTER_APPEAL_MS);
	const struct register_act *other =
		register_act_of(g, governance_profile(g, a->member)->last_act);

	for (; other && a->created_ms < later(other->created_ms, window_ms);
	     other = register_act_of(g, other->previous)) {
		if (other->kind != REGISTER_REPLACE ||
		    !public_key_equal(&other->new_key, &a->new_key))
			continue;
		if (!was_stopped_by_holder(other) ||
		    was_contested_since(g, a->member, other->due_ms))
			return NULL;
		return other;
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

/* The thief may have had replacements proposed through guardians of their own.
 * The registrars' contested replacement survives, because the thief cannot have
 * arranged it. */
static void fail_rivals(struct governance *g, const struct register_act *winner)
{
	uint32_t number = governance_profile(g, winner->member)->last_pending;

	while (number > 0) {
		struct register_act *a = register_act_of(g, number);
		const struct register_support s =
			governance_register_support(g, a);

		number = a->previous_pending;
		if (a == winner || a->kind != REGISTER_REPLACE ||
		    (a->is_contested && register_support_has_registrars(&s)))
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
	    (!a->is_own && leads_to_current_key(g, a->member, &a->old_key)))
		return ERR_OK;
	return member_find_signing(g, &account, &a->old_key, text);
}

/* Several authors can propose the same new key for one member. */
static bool has_reserved_key(const struct governance *g,
			     const struct register_act *a)
{
	const struct register_act *other = register_act_of(
		g, governance_profile(g, a->member)->last_pending);

	for (; other; other = register_act_of(g, other->previous_pending))
		if (other->kind == REGISTER_REPLACE &&
		    public_key_equal(&other->new_key, &a->new_key))
			return true;
	return false;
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
		err = member_check_rekey(g, a->member,
					 a->is_own ? OWN_REPLACEMENTS_MAX
						   : LIMIT_FORMER_KEYS,
					 text);
	if (!err)
		err = member_check_new_key(g, &a->new_key,
					   has_reserved_key(g, a), text);
	return err;
}

/* The account may have been in a thief's hands, so guardians that were named
 * recently cannot be trusted. */
static void secure_account(struct governance *g, struct register_act *a)
{
	const struct register_support s = governance_register_support(g, a);
	const struct member_profile *p = governance_profile(g, a->member);

	/* The act may have been proposed under an earlier version. */
	a->guardians = *guardians_of_act(g, a);
	a->has_guardians = true;
	a->holds_seat = !register_support_has_guardians(&s);
	if (a->is_contested)
		fail_rivals(g, a);
	if (a->is_contested || !guardians_equal(&a->guardians, &p->guardians))
		guardians_clear(g, a->member);
}

static void replace(struct governance *g, struct register_act *a)
{
	if (rule_applies(g, PROTOCOL_KEY_RECOVERY) && !a->is_own)
		secure_account(g, a);
	a->old_key = g->accounts.list[a->member].key;
	member_set_key(g, a->member, &a->new_key);
	member_tell(g, a->member, MEMBER_STEP_KEY, a->number);
}

/* Remove the guardians: either they approved the replacement, or the person who
 * took over the account named them. */
static void give_back(struct governance *g, const struct register_act *a)
{
	guardians_clear(g, a->member);
	member_set_key(g, a->member, &a->old_key);
	member_tell(g, a->member, MEMBER_STEP_KEY, a->number);
}

const struct register_effect REPLACE_EFFECT = {check_replace, replace,
					       give_back};
