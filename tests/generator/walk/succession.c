#include "tests/generator/walk/succession.h"

#include "governance/authority/protection.h"
#include "governance/authority/roll.h"
#include "governance/offices/offices.h"

#include <string.h>

static bool are_same_guardians(const struct guardian_set *a,
			       const struct guardian_set *b)
{
	return a->count == b->count && a->threshold == b->threshold &&
	       memcmp(a->accounts, b->accounts,
		      a->count * sizeof(*a->accounts)) == 0;
}

static void check_account(const struct twins *t, const struct governance *old,
			  uint32_t i)
{
	const struct governance *g = ledger_governance(t->reloaded.ledger);
	const struct governance_account *a = governance_account(old, i);
	const struct governance_account *b = governance_account(g, i);
	const bool has_same_probation =
		protection_applies(old) && protection_applies(g) &&
		old->params.value[PARAM_REGISTER_PROBATION_MS] ==
			g->params.value[PARAM_REGISTER_PROBATION_MS];

	twins_require(t,
		      public_key_equal(&a->key, &b->key) &&
			      a->standing == b->standing &&
			      a->excluded == b->excluded &&
			      strcmp(governance_name(old, i),
				     governance_name(g, i)) == 0,
		      "the successor changed a member");
	twins_require(t, b->power.tokens >= a->power.tokens + a->maturing,
		      "the successor lost stake");
	twins_require(t,
		      are_same_guardians(&governance_profile(old, i)->guardians,
					 &governance_profile(g, i)->guardians),
		      "the successor changed guardians");
	/* Without a probation, only an appeal keeps a member off the roll, and
	 * the successor has no appeals. */
	twins_require(
		t,
		!has_same_probation ||
			member_is_new(old, i) == member_is_new(g, i) ||
			(member_is_new(old, i) &&
			 g->params.value[PARAM_REGISTER_PROBATION_MS] == 0),
		"the successor began or ended a probation");
	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++)
		twins_require(t,
			      seat_find(old, &old->offices[slot], i) ==
				      seat_find(g, &g->offices[slot], i),
			      "the successor moved a seat");
}

static void check_act(const struct twins *t, const struct governance *old,
		      const struct register_act *a)
{
	const struct governance *g = ledger_governance(t->reloaded.ledger);
	const struct register_act *b = register_act_of(g, a->number);
	const bool was_open =
		governance_open_appeal(old, a) > 0 ||
		governance_appeal_end_ms(old, a) > old->advance.time_ms;

	twins_require(t,
		      a->state != REGISTER_DONE ||
			      was_open == (governance_appeal_end_ms(g, b) >
					   g->advance.time_ms),
		      "the successor opened or closed an appeal period");
}

void walk_check_succession(const struct twins *t, const struct governance *old)
{
	const struct governance *g = ledger_governance(t->reloaded.ledger);

	for (uint32_t i = 0; i < old->accounts.count; i++)
		check_account(t, old, i);
	for (uint32_t i = 0; i < old->accounts.former_count; i++) {
		const struct former_key *f = &old->accounts.formers[i];

		twins_require(
			t, accounts_index(&g->accounts, &f->key) == f->account,
			"the successor released a former key");
	}
	for (uint32_t n = 1; n <= old->roll.count; n++)
		check_act(t, old, register_act_of(old, n));
	twins_require(t, roll_is_founding(old) || !roll_is_founding(g),
		      "the successor began a founding period");
	twins_require(t, gap_last(g).until_ms == 0,
		      "the successor reports a restore");
}
