/* Membership status of an account, and the permissions and quotas that follow
 * from it. */
#include "base/arena.h"
#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/internal.h"

#include <inttypes.h>
#include <string.h>

bool governance_counts_heads(const struct governance *g)
{
	return governance_param_global(&g->params, PARAM_MEMBERS_EQUAL) != 0;
}

const struct member_profile *governance_profile(const struct governance *g,
						uint32_t account)
{
	static const struct member_profile NONE;
	const struct member_profile *p = g->accounts.list[account].profile;

	return p ? p : &NONE;
}

struct member_profile *member_profile(struct governance *g, uint32_t account)
{
	struct governance_account *x = &g->accounts.list[account];

	if (!x->profile)
		x->profile = mem_alloc(sizeof(*x->profile));
	return x->profile;
}

void member_tell(struct governance *g, uint32_t account, enum member_step step,
		 uint32_t act)
{
	const struct governance_event event = {
		.kind = EVENT_MEMBER,
		.account = account,
		.from = step,
		.amount = act,
	};

	event_add(g, &event);
}

/* ---- Quotas ---- */

enum err member_quota_check(const struct governance *g, uint32_t account,
			    enum member_quota quota, uint32_t count,
			    uint64_t max, struct err_text *text)
{
	static const char *const WHAT[MEMBER_QUOTAS] = {
		[QUOTA_NAMES] = "name changes",
		[QUOTA_LONG_TEXTS] = "descriptions larger than 16 KiB",
		[QUOTA_ACTS] = "acts of the membership register",
		[QUOTA_INVITATIONS] = "invitations",
	};
	const struct member_profile *p = governance_profile(g, account);
	uint64_t used =
		p->quota_epoch == g->accounts.epoch ? p->used[quota] : 0;

	if (used + count <= max)
		return ERR_OK;
	return err_set(text, ERR_MEMBER_RATE,
		       "this would make %" PRIu64 " %s; the limit is %" PRIu64,
		       used + count, WHAT[quota], max);
}

void member_quota_use(struct governance *g, uint32_t account,
		      enum member_quota quota, uint32_t count)
{
	struct member_profile *p = member_profile(g, account);

	if (p->quota_epoch != g->accounts.epoch)
		memset(p->used, 0, sizeof(p->used));
	p->quota_epoch = g->accounts.epoch;
	p->used[quota] += count;
	accounts_mark(&g->accounts, account);
}

/* ---- Standing ---- */

enum member_state governance_member_state(const struct governance *g,
					  uint32_t account)
{
	const struct governance_account *x = &g->accounts.list[account];

	if (x->standing == MEMBER_INVITED &&
	    governance_link_expiry_ms(g, account) <= g->advance.time_ms)
		return MEMBER_EXPIRED;
	if (x->standing == MEMBER_ACTIVE &&
	    (x->excluded || (governance_counts_heads(g) && !x->eligible)))
		return MEMBER_OUTSIDE;
	return (enum member_state)x->standing;
}

/* The value of member_profile.standing_ms. */
static uint64_t standing_time(const struct governance *g, uint32_t account,
			      enum member_state standing, uint32_t removed_by)
{
	if (!rule_applies(g, PROTOCOL_ELECTORATES))
		return 0;
	if (standing == MEMBER_INVITED)
		return governance_link_expiry_ms(g, account);
	if (standing == MEMBER_EXCLUDED &&
	    register_act_of(g, removed_by)->kind == REGISTER_EXCLUDE)
		return g->advance.time_ms;
	/* The holder of a recovered key must not be able to resign in order to
	 * take the vote from the previous key. */
	if (standing == MEMBER_LEFT && latest_recovery(g, account))
		return latest_recovery(g, account)->due_ms;
	return 0;
}

void member_set_standing(struct governance *g, uint32_t account,
			 enum member_state standing, uint32_t removed_by)
{
	uint64_t had = g->accounts.list[account].power.tokens, stake = had;

	if (governance_counts_heads(g))
		stake = standing == MEMBER_ACTIVE;
	member_profile(g, account)->removed_by = removed_by;
	accounts_set_standing(
		&g->accounts, account, g->advance.height + 1, (uint8_t)standing,
		standing_time(g, account, standing, removed_by), stake);
	member_profile(g, account)->is_delisted = false;
	g->stake = g->stake - had + stake;
	g->globals_pending = true;
	roles_review(g, account);
}

bool member_is_new(const struct governance *g, uint32_t account)
{
	const uint64_t joined_ms = governance_profile(g, account)->joined_ms;
	const uint64_t probation_ms = governance_param_global(
		&g->params, PARAM_REGISTER_PROBATION_MS);

	if (protection_applies(g))
		return accounts_is_newcomer(
			&g->accounts, account,
			roll_cutoff_ms(g, g->advance.time_ms));
	return joined_ms > 0 &&
	       g->advance.time_ms < later(joined_ms, probation_ms);
}

bool member_is_invitation(const struct governance *g, uint32_t account)
{
	uint8_t standing = g->accounts.list[account].standing;

	return standing == MEMBER_INVITED || standing == MEMBER_WITHDRAWN;
}

enum err member_check_joined(const struct governance *g, uint32_t account,
			     struct err_text *text)
{
	if (member_is_invitation(g, account))
		return err_set(text, ERR_NOT_MEMBER,
			       "the key belongs to an invitation that has not "
			       "been accepted");
	return ERR_OK;
}

enum err member_check_standing(const struct governance *g, uint32_t account,
			       struct err_text *text)
{
	const struct governance_account *x = &g->accounts.list[account];

	if (x->standing == MEMBER_EXCLUDED || x->standing == MEMBER_LEFT)
		return err_set(text, ERR_NOT_MEMBER,
			       "the membership was ended by act %u of the "
			       "membership register",
			       x->profile->removed_by);
	return member_check_joined(g, account, text);
}

static bool moves_stake(const struct payload *p)
{
	return p->kind == PAYLOAD_TRANSFER || p->kind == PAYLOAD_WITHDRAW ||
	       (p->kind == PAYLOAD_DELEGATE &&
		p->delegate.kind == DELEGATION_LIMITED);
}

enum err member_check_signer(const struct governance *g, uint32_t account,
			     const struct payload *p, struct err_text *text)
{
	if (member_is_invitation(g, account) && p->kind != PAYLOAD_ACCEPT)
		return member_check_joined(g, account, text);
	if (moves_stake(p) && governance_counts_heads(g))
		return err_set(
			text, ERR_EQUAL_VOTES,
			"a member's vote cannot be transferred or split");
	if (p->kind == PAYLOAD_DELEGATE)
		return member_check_standing(g, account, text);
	if (p->kind == PAYLOAD_DECLARE)
		return member_check_declare(g, account, text);
	return ERR_OK;
}
