/* The generator's keys, and the choice of a key by its role in the state. */
#include "tests/generator/internal.h"

#include "governance/power/power.h"

static struct hash derive(const struct generator *gen, const char *domain,
			  uint64_t index)
{
	const uint64_t input[] = {htobe64(gen->options.seed), htobe64(index)};
	struct hash secret;

	hash_bytes(&secret, domain, input, sizeof(input));
	return secret;
}

static struct actor *add(struct generator *gen, struct secret_key *secret)
{
	struct actor *actor = &gen->actors[gen->actor_count];

	assert(secret && gen->actor_count < GEN_ACTORS_MAX);
	gen->actor_count++;
	actor->secret = secret;
	actor->key = *secret_key_public(secret);
	return actor;
}

/* The key ends with its index, so that gen_find needs no search. */
static struct actor *add_without_secret(struct generator *gen)
{
	const uint32_t index = gen->actor_count++;
	struct dice dice = {gen->options.seed ^ (uint64_t)index << 40};
	struct actor *actor = &gen->actors[index];

	assert(index < GEN_ACTORS_MAX);
	for (size_t i = 0; i < PUBLIC_KEY_BYTES - 2; i++)
		actor->key.b[i] = (uint8_t)dice_roll(&dice, 256);
	actor->key.b[PUBLIC_KEY_BYTES - 2] = (uint8_t)index;
	actor->key.b[PUBLIC_KEY_BYTES - 1] = (uint8_t)(index >> 8);
	return actor;
}

struct actor *gen_add_person(struct generator *gen)
{
	if (gen->options.guide)
		return add_without_secret(gen);

	const struct hash seed = derive(gen, "generator/key", gen->actor_count);

	return add(gen, secret_key_from_seed(seed.b));
}

void gen_actors_init(struct generator *gen)
{
	for (size_t i = 0; i < gen->options.node_count; i++)
		if (gen->options.guide)
			add_without_secret(gen);
		else
			add(gen, gen->options.nodes[i]);
	for (uint32_t i = 0; i < GEN_FOUNDERS; i++)
		gen_add_person(gen);
}

void gen_actors_fini(struct generator *gen)
{
	for (uint32_t i = 0; i < gen->actor_count; i++) {
		if (i >= gen->options.node_count)
			secret_key_free(&gen->actors[i].secret);
		for (uint32_t k = 0; k < GEN_WALLETS; k++)
			evm_key_free(&gen->actors[i].wallets[k]);
	}
}

void gen_sign(struct signature *out, const struct actor *actor,
	      const uint8_t *message, size_t size)
{
	if (actor->secret)
		sign_message(out, actor->secret, message, size);
}

struct actor *gen_guided(struct generator *gen, enum gen_role role)
{
	const struct gen_guide *guide = gen->options.guide;

	return guide->actor(guide->context, role);
}

uint32_t gen_account(const struct generator *gen, const struct public_key *key)
{
	uint32_t account;

	return governance_find_account(gen->g, &account, key) ? account
							      : NO_ACCOUNT;
}

const struct evm_key *gen_wallet(struct generator *gen, struct actor *actor,
				 uint32_t index)
{
	if (!actor->wallets[index]) {
		const uint64_t owner = (uint64_t)(actor - gen->actors);
		const struct hash secret = derive(gen, "generator/wallet",
						  owner * GEN_WALLETS + index);

		actor->wallets[index] = evm_key_from_secret(secret.b);
	}
	return actor->wallets[index];
}

const struct evm_key *gen_find_wallet(const struct generator *gen,
				      const struct evm_address *address)
{
	for (uint32_t i = 0; i < gen->actor_count; i++) {
		for (uint32_t k = 0; k < GEN_WALLETS; k++) {
			const struct evm_key *w = gen->actors[i].wallets[k];

			if (w && evm_address_equal(evm_key_address(w), address))
				return w;
		}
	}
	return NULL;
}

struct actor *gen_find(struct generator *gen, const struct public_key *key)
{
	const uint8_t *end = &key->b[PUBLIC_KEY_BYTES - 2];
	const uint32_t first = gen->options.guide ? end[0] + 256U * end[1] : 0;

	for (uint32_t i = first; i < gen->actor_count; i++)
		if (public_key_equal(&gen->actors[i].key, key))
			return &gen->actors[i];
	return NULL;
}

struct actor *gen_owner(struct generator *gen, uint32_t account)
{
	const struct governance_account *a =
		governance_account(gen->g, account);

	if (a && a->holder)
		return gen_find(gen, &a->holder->key);
	return a ? gen_find(gen, &a->key) : NULL;
}

struct actor *gen_among(struct generator *gen, const struct public_key *keys,
			uint32_t count)
{
	if (count == 0)
		return NULL;
	return gen_owner(gen, gen_account(gen, &keys[gen_roll(gen, count)]));
}

struct actor *gen_founder(struct generator *gen, uint32_t index)
{
	return &gen->actors[gen->options.node_count + index];
}

struct actor *gen_node(struct generator *gen)
{
	return &gen->actors[gen_roll(gen, (uint32_t)gen->options.node_count)];
}

/* The current key of a person in this state, or else any person's key. */
static struct actor *find_person(struct generator *gen, enum member_state state)
{
	const struct actor *people = gen_founder(gen, 0);
	const uint32_t count =
		gen->actor_count - (uint32_t)gen->options.node_count;
	const uint32_t start =
		gen_roll(gen, gen_one_in(gen, 2) ? GEN_FOUNDERS : count);

	for (uint32_t i = 0; i < count; i++) {
		const uint32_t account =
			gen_account(gen, &people[(start + i) % count].key);
		struct actor *owner = gen_owner(gen, account);

		if (owner && governance_member_state(gen->g, account) == state)
			return owner;
	}
	return &gen->actors[gen->options.node_count + start];
}

struct actor *gen_member(struct generator *gen)
{
	if (gen->options.guide)
		return gen_guided(gen, ROLE_MEMBER);
	if (gen_one_in(gen, 20))
		return find_person(gen, gen_roll(gen, MEMBER_OUTSIDE + 1));
	return find_person(gen, MEMBER_ACTIVE);
}

struct actor *gen_invitee(struct generator *gen)
{
	if (gen->options.guide)
		return gen_guided(gen, ROLE_INVITEE);
	return find_person(gen, MEMBER_INVITED);
}

/* Recent keys come up repeatedly, so that pending acts compete for a key. */
struct actor *gen_newcomer(struct generator *gen)
{
	if (gen->options.guide)
		return gen_guided(gen, ROLE_NEWCOMER);

	struct actor *actor =
		&gen->actors[gen->actor_count - 1 - gen_roll(gen, 4)];

	if (gen->actor_count < GEN_ACTORS_MAX &&
	    (gen_account(gen, &actor->key) != NO_ACCOUNT || gen_one_in(gen, 8)))
		return gen_add_person(gen);
	return actor;
}

struct key_list gen_keys(struct generator *gen, uint32_t max,
			 struct actor *(*choose)(struct generator *gen))
{
	struct public_key *keys = gen_alloc(gen, (max + 1) * sizeof(*keys));
	uint32_t count = 0;

	for (uint32_t i = 0; i < max; i++) {
		const struct public_key identity =
			gen_identity(gen, choose(gen));
		const struct public_key *key = &identity;
		uint32_t at = 0;

		while (at < count && public_key_compare(&keys[at], key) < 0)
			at++;
		if (at < count && public_key_equal(&keys[at], key))
			continue;
		memmove(&keys[at + 1], &keys[at], (count - at) * sizeof(*keys));
		keys[at] = *key;
		count++;
	}
	return (struct key_list){keys, count};
}
