/* Voting power: transfers, delegations and reputation. */
#include "tests/generator/internal.h"

struct actor *gen_transfer(struct generator *gen, struct payload *p)
{
	struct actor *sender = gen_member(gen);
	const struct governance_account *a =
		governance_account(gen->g, gen_account(gen, &sender->key));

	p->transfer.to =
		(gen_one_in(gen, 6) ? gen_newcomer(gen) : gen_member(gen))->key;
	p->transfer.amount = (1 + gen_roll(gen, 30000)) * TOKEN;
	if (a && a->power.tokens > a->locked && gen_one_in(gen, 10))
		p->transfer.amount = a->power.tokens - a->locked;
	return sender;
}

struct actor *gen_delegate(struct generator *gen, struct payload *p)
{
	struct payload_delegate *d = &p->delegate;

	d->kind = 1 + gen_roll(gen, gen_count_names(delegation_kind_name));
	d->has_target = true;
	switch ((enum delegation_kind)d->kind) {
	case DELEGATION_FULL:
		break;
	case DELEGATION_CONDITIONAL:
		d->types = 1 + gen_roll(gen, DELEGATION_TYPES_ALL);
		d->has_target = !gen_one_in(gen, 4);
		break;
	case DELEGATION_LIMITED:
		d->amount = (1 + gen_roll(gen, 50000)) * TOKEN;
		break;
	}
	if (d->has_target)
		d->target = gen_member(gen)->key;
	if (gen_one_in(gen, 3))
		d->expires_ms = gen->now_ms + gen_roll(gen, 20000);
	return gen_member(gen);
}

struct actor *gen_undelegate(struct generator *gen, struct payload *p)
{
	struct governance_delegation *list =
		gen_alloc(gen, LIMIT_DELEGATIONS * sizeof(*list));
	struct actor *principal = gen_member(gen);
	const uint32_t account = gen_account(gen, &principal->key);

	if (account != NO_ACCOUNT && gen_one_in(gen, 2)) {
		const uint32_t count =
			governance_delegations(gen->g, list, account);

		if (count > 0 && gen_one_in(gen, 3)) {
			p->undelegate.has_principal = true;
			p->undelegate.principal = principal->key;
			return gen_owner(gen, list[0].target);
		}
		p->undelegate.serials = &list[gen_roll(gen, count)].serial;
		p->undelegate.count = 1;
	}
	return principal;
}

bool gen_action_reputation(struct generator *gen, struct action *a)
{
	a->reputation.account = gen_member(gen)->key;
	a->reputation.kind = 1 + gen_roll(gen, CONTRIBUTIONS);
	a->reputation.points = 1 + gen_roll(gen, 400 * POINT);
	return true;
}
