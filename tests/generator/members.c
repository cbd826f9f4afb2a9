/* A member's own account: name, invitation, guardians and wallet. */
#include "tests/generator/internal.h"

#include "governance/members/wallets.h"

/* Few names, so that they collide. */
static struct bytes name(struct generator *gen)
{
	static const char *const NAMES[] = {"",	  "",	 "ada",	    "ADA",
					    "bo", "cyd", "founder0"};

	return gen_text(NAMES[gen_roll(gen, sizeof(NAMES) / sizeof(*NAMES))]);
}

/* Usually by a registrar, and of a former member if there is any. */
static struct actor *remove_name(struct generator *gen,
				 struct payload_set_name *out)
{
	const struct registrars *all = governance_registrars(gen->g);

	out->has_member = true;
	out->member = gen_member(gen)->key;
	for (uint32_t i = 0; i < gen->actor_count; i++) {
		const uint32_t account = gen_account(gen, &gen->actors[i].key);

		if (account != NO_ACCOUNT &&
		    governance_is_former_member(gen->g, account) &&
		    gen_one_in(gen, 2))
			out->member = gen->actors[i].key;
	}
	return gen_one_in(gen, 4) ? gen_member(gen)
				  : gen_among(gen, all->members, all->count);
}

struct actor *gen_set_name(struct generator *gen, struct payload *p)
{
	if (gen->protocol >= PROTOCOL_NAME_REMOVAL && gen_one_in(gen, 3))
		return remove_name(gen, &p->set_name);
	p->set_name.name = name(gen);
	/* With a Cyrillic x and a, only the first imitates an address. */
	if (gen->options.token && gen_one_in(gen, 4))
		p->set_name.name =
			gen_text(gen_one_in(gen, 2) ? "0\u0445\u0430123"
						    : "0\u0445\u0430lice");
	return gen_member(gen);
}

void gen_prove_key(const struct generator *gen, struct signature *out,
		   const struct public_key *old, const struct actor *fresh)
{
	struct hash digest;

	member_key_digest(&digest, gen->genesis, old, &fresh->key);
	gen_sign(out, fresh, digest.b, HASH_BYTES);
}

struct actor *gen_accept(struct generator *gen, struct payload *p)
{
	struct actor *invitee = gen_invitee(gen);
	const struct actor *fresh = gen_newcomer(gen);

	p->accept.key = fresh->key;
	p->accept.name = name(gen);
	gen_prove_key(gen, &p->accept.proof, &invitee->key, fresh);
	return invitee;
}

struct actor *gen_guardians(struct generator *gen, struct payload *p)
{
	struct payload_guardians *guardians = &p->guardians;

	guardians->keys = gen_keys(gen, gen_roll(gen, 4), gen_member);
	if (guardians->keys.count > 0)
		guardians->threshold = 1 + gen_roll(gen, guardians->keys.count);
	return gen_member(gen);
}

/* Half of the founders stay, so that proposals can still pass late in a run. */
struct actor *gen_leaver(struct generator *gen)
{
	if (gen->options.guide)
		return gen_guided(gen, ROLE_LEAVER);

	struct actor *member = gen_member(gen);

	return gen_account(gen, &member->key) < GEN_FOUNDERS / 2 ? NULL
								 : member;
}

struct actor *gen_resign(struct generator *gen, struct payload *p)
{
	(void)p;
	return gen_one_in(gen, 4) ? gen_leaver(gen) : NULL;
}

struct actor *gen_link(struct generator *gen, struct payload *p)
{
	const bool is_node = !gen->options.live_nodes && !gen_one_in(gen, 4);
	struct actor *owner = is_node ? gen_node(gen) : gen_member(gen);
	const uint32_t account = gen_account(gen, &owner->key);
	const struct evm_key *wallet;
	struct hash digest;

	if (account == NO_ACCOUNT ||
	    (governance_address(gen->g, account) && !gen_one_in(gen, 16)))
		return NULL;
	wallet = gen_wallet(gen, owner, gen_roll(gen, GEN_WALLETS));
	p->link.address = *evm_key_address(wallet);
	p->link.recovery = !is_node && !gen_one_in(gen, 4);
	wallet_link_digest(&digest, gen->genesis, &owner->key,
			   p->link.recovery);
	evm_sign(&p->link.signature, wallet, &digest);
	return owner;
}

struct actor *gen_recover(struct generator *gen, struct payload *p)
{
	const struct actor *member = gen_member(gen);
	const uint32_t account = gen_account(gen, &member->key);
	struct payload_recover *r = &p->recover;
	struct actor *fresh;
	struct hash digest;

	if (account == NO_ACCOUNT || !governance_address(gen->g, account))
		return NULL;
	fresh = gen_newcomer(gen);
	r->member = member->key;
	r->address = *governance_address(gen->g, account);
	wallet_recover_digest(&digest, gen->genesis, &member->key, &fresh->key,
			      gen_nonce(gen, account));
	evm_sign(&r->signature, gen_find_wallet(gen, &r->address), &digest);
	return fresh;
}
