/* The membership register: registrars, their acts, objections and appeals. */
#include "tests/generator/internal.h"

#include "governance/members/general_appeal.h"

static struct actor *registrar(struct generator *gen)
{
	const struct registrars *all = governance_registrars(gen->g);

	return gen_among(gen, all->members, all->count);
}

static struct actor *guardian_or_registrar(struct generator *gen,
					   uint32_t account)
{
	const struct guardian_set *set;

	if (account == NO_ACCOUNT || gen_one_in(gen, 2))
		return registrar(gen);
	set = governance_guardians_at(gen->g, account, gen->now_ms);
	if (set->count == 0)
		return registrar(gen);
	return gen_owner(gen, set->accounts[gen_roll(gen, set->count)]);
}

/* A recent act of the generator, or NULL. */
static const struct register_act *recent_act(struct generator *gen)
{
	const uint32_t number =
		gen_recent(gen, governance_register_count(gen->g));
	const struct register_act *act =
		governance_register_act(gen->g, number);

	return act && gen_owner(gen, act->author) ? act : NULL;
}

static struct actor *replace_key(struct generator *gen,
				 struct payload_register_act *out)
{
	const struct register_act *earlier = recent_act(gen);
	const bool contests = earlier && earlier->state == REGISTER_OBJECTED &&
			      earlier->kind == REGISTER_REPLACE;
	struct actor *member =
		contests ? gen_owner(gen, earlier->member) : gen_member(gen);
	const struct actor *fresh =
		contests ? gen_find(gen, &earlier->new_key) : gen_newcomer(gen);

	if (!member || !fresh)
		return NULL;
	out->member = member->key;
	out->key = fresh->key;
	gen_prove_key(gen, &out->proof, &member->key, fresh);
	if (gen_one_in(gen, 4))
		return member;
	return guardian_or_registrar(gen, gen_account(gen, &member->key));
}

static struct actor *exclude(struct generator *gen,
			     struct payload_register_act *out)
{
	const struct actor *member = gen_leaver(gen);

	if (!member)
		return NULL;
	out->member = member->key;
	out->ground =
		gen_text(gen_one_in(gen, 2) ? "Death: letter" : "Unpaid dues");
	return registrar(gen);
}

/* Usually for members without access, whether or not their links work. */
static struct actor *renew_links(struct generator *gen,
				 struct payload_register_act *out)
{
	const uint32_t all = governance_account_count(gen->g);
	const uint32_t start = gen_roll(gen, all);
	uint32_t *accounts = gen_alloc(gen, 2 * sizeof(*accounts));
	uint32_t count = 0;

	out->keys = gen_keys(gen, 1 + gen_roll(gen, 2), gen_newcomer);
	for (uint32_t i = 0; i < all && count < out->keys.count; i++) {
		const uint32_t account = (start + i) % all;

		if (gen_owner(gen, account) &&
		    (governance_account(gen->g, account)->standing ==
			     MEMBER_INVITED ||
		     gen_one_in(gen, 100)))
			accounts[count++] = account;
	}
	out->accounts = accounts;
	out->account_count = out->keys.count = count;
	if (gen_one_in(gen, 4))
		out->expires_ms = gen->now_ms + gen_roll(gen, 15000);
	return count > 0 ? registrar(gen) : NULL;
}

struct actor *gen_pending_key(struct generator *gen, uint32_t *account)
{
	if (gen->options.guide || gen->protocol < PROTOCOL_PENDING_KEYS)
		return NULL;
	for (const struct register_act *a = governance_register_act(
		     gen->g, governance_register_pending(gen->g));
	     a; a = governance_register_act(gen->g, a->older))
		if (a->kind == REGISTER_REPLACE && gen_find(gen, &a->new_key) &&
		    gen_one_in(gen, 3)) {
			*account = a->member;
			return gen_find(gen, &a->new_key);
		}
	return NULL;
}

struct actor *gen_register_act(struct generator *gen, struct payload *p)
{
	struct payload_register_act *act = &p->register_act;

	act->kind = 1 + gen_roll(gen,
				 gen->protocol < PROTOCOL_NEW_LINKS
					 ? REGISTER_LEAVE
					 : gen_count_names(register_kind_name));
	switch ((enum register_kind)act->kind) {
	case REGISTER_INVITE:
		act->keys = gen_keys(gen, 1 + gen_roll(gen, 3), gen_newcomer);
		if (gen_one_in(gen, 3))
			act->expires_ms = gen->now_ms + gen_roll(gen, 15000);
		return registrar(gen);
	case REGISTER_WITHDRAW:
		act->keys = gen_keys(gen, 1 + gen_roll(gen, 2), gen_invitee);
		return registrar(gen);
	case REGISTER_REPLACE:
		return replace_key(gen, act);
	case REGISTER_EXCLUDE:
		return exclude(gen, act);
	case REGISTER_LINK:
		return renew_links(gen, act);
	case REGISTER_LEAVE: /* created by gen_resign */
		break;
	}
	return NULL;
}

struct actor *gen_register_approve(struct generator *gen, struct payload *p)
{
	const struct register_act *act = recent_act(gen);

	if (!act)
		return NULL;
	p->register_approve.act = act->number;
	return guardian_or_registrar(gen, act->member);
}

struct actor *gen_register_object(struct generator *gen, struct payload *p)
{
	const struct register_act *act = recent_act(gen);

	if (!act)
		return NULL;
	p->register_object.act = act->number;
	return gen_owner(gen, gen_one_in(gen, 4) ? act->author : act->member);
}

bool gen_action_registrars(struct generator *gen, struct action *a)
{
	struct action_registrars *all = &a->registrars;

	if (gen_one_in(gen, 10))
		return true; /* abolishes the office */
	all->members = gen_keys(gen, 1 + gen_roll(gen, 3), gen_member);
	all->threshold = 1 + gen_roll(gen, all->members.count);
	return true;
}

bool gen_action_appeal(struct generator *gen, struct action *a)
{
	const struct register_act *act = recent_act(gen);

	if (!act)
		return false;
	a->appeal.act = gen_one_in(gen, 4) ? APPEAL_GENERAL : act->number;
	return true;
}

struct actor *gen_appellant(struct generator *gen, uint32_t number)
{
	const struct register_act *act =
		governance_register_act(gen->g, number);

	if (!act)
		return gen_member(gen);
	return act->kind == REGISTER_REPLACE ? gen_find(gen, &act->old_key)
					     : gen_owner(gen, act->member);
}
