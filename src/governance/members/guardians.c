/* An account's guardians, who can approve the replacement of its key. SPEC
 * members 4.3. */
#include "governance/internal.h"

#include <string.h>

enum err guardians_check(const struct governance *g, uint32_t account,
			 const struct payload_guardians *p,
			 struct err_text *text)
{
	for (uint32_t i = 0; i < p->keys.count; i++) {
		uint32_t guardian;
		enum err err = member_find_signing(g, &guardian,
						   &p->keys.list[i], text);

		if (!err)
			err = member_check_standing(g, guardian, text);
		if (err)
			return err;
		if (guardian == account)
			return err_set(text, ERR_MALFORMED,
				       "an account cannot be its own guardian");
	}
	return ERR_OK;
}

const struct guardian_set *governance_guardians_at(const struct governance *g,
						   uint32_t account,
						   uint64_t time_ms)
{
	const struct member_profile *p = governance_profile(g, account);

	return time_ms < p->former_guardians_until_ms ? &p->former_guardians
						      : &p->guardians;
}

/* A thief who changes the guardians must not shut out the owner's guardians
 * before the owner has had time to notice. Further changes in that time do not
 * displace them. */
static void keep_in_charge(const struct governance *g, struct member_profile *p)
{
	uint64_t now_ms = g->advance.time_ms;

	if (now_ms < p->former_guardians_until_ms)
		return;
	p->former_guardians = p->guardians;
	p->former_guardians_until_ms =
		p->guardians.count == 0
			? 0
			: later(now_ms,
				governance_param_global(
					&g->params,
					PARAM_REGISTER_REPLACE_DELAY_MS));
}

static void changed(struct governance *g, uint32_t account)
{
	accounts_mark(&g->accounts, account);
	member_tell(g, account, MEMBER_STEP_GUARDIANS, 0);
}

void guardians_apply(struct governance *g, uint32_t account,
		     const struct payload_guardians *p)
{
	struct member_profile *profile = member_profile(g, account);

	if (rule_applies(g, PROTOCOL_KEY_RECOVERY))
		keep_in_charge(g, profile);
	profile->guardians.count = (uint8_t)p->keys.count;
	profile->guardians.threshold = (uint8_t)p->threshold;
	for (uint32_t i = 0; i < p->keys.count; i++)
		profile->guardians.accounts[i] =
			accounts_index(&g->accounts, &p->keys.list[i]);
	changed(g, account);
}

void guardians_clear(struct governance *g, uint32_t account)
{
	struct member_profile *profile = member_profile(g, account);

	profile->guardians = profile->former_guardians =
		(struct guardian_set){0};
	profile->former_guardians_until_ms = 0;
	changed(g, account);
}

const struct guardian_set *guardians_of_act(const struct governance *g,
					    const struct register_act *a)
{
	return a->has_guardians ? &a->guardians
				: governance_guardians_at(g, a->member,
							  g->advance.time_ms);
}

bool guardians_equal(const struct guardian_set *a, const struct guardian_set *b)
{
	return a->count == b->count && a->threshold == b->threshold &&
	       memcmp(a->accounts, b->accounts,
		      a->count * sizeof(a->accounts[0])) == 0;
}

bool guardians_contain(const struct guardian_set *set, uint32_t account)
{
	for (uint32_t i = 0; i < set->count; i++)
		if (set->accounts[i] == account)
			return true;
	return false;
}
