/* Current and former keys of accounts. SPEC members 6. */
#include "base/hex.h"
#include "governance/internal.h"

/* SPEC members 1.2. */
void member_key_digest(struct hash *out, const struct hash *genesis,
		       const struct public_key *old,
		       const struct public_key *fresh)
{
	struct hasher h;

	hasher_init(&h, "bcai-gov/member-key/1");
	hasher_add(&h, genesis->b, HASH_BYTES);
	hasher_add(&h, old->b, PUBLIC_KEY_BYTES);
	hasher_add(&h, fresh->b, PUBLIC_KEY_BYTES);
	hasher_final(&h, out);
}

static bool proves(const struct signature *proof, const struct hash *genesis,
		   const struct public_key *old, const struct public_key *fresh)
{
	struct hash digest;

	member_key_digest(&digest, genesis, old, fresh);
	return sign_verify(fresh, digest.b, HASH_BYTES, proof);
}

bool member_key_is_proven(const struct payload *payload,
			  const struct hash *genesis,
			  const struct public_key *signer)
{
	const struct payload_register_act *act = &payload->register_act;

	if (payload->kind == PAYLOAD_ACCEPT)
		return proves(&payload->accept.proof, genesis, signer,
			      &payload->accept.key);
	if (payload->kind == PAYLOAD_REGISTER_ACT &&
	    act->kind == REGISTER_REPLACE)
		return proves(&act->proof, genesis, &act->member, &act->key);
	return true;
}

/* ---- Which key, when ---- */

static const struct former_key *latest_former(const struct governance *g,
					      uint32_t account)
{
	return accounts_former(&g->accounts, g->accounts.list[account].former);
}

const struct public_key *governance_key_at(const struct governance *g,
					   uint32_t account, uint64_t height)
{
	const struct public_key *key = &g->accounts.list[account].key;
	const struct former_key *f = latest_former(g, account);

	for (; f && f->height > height;
	     f = accounts_former(&g->accounts, f->previous))
		key = &f->key;
	return key;
}

/* SPEC members 6.4. */
const struct public_key *governance_proposer_key(const struct governance *g,
						 const struct proposal *p)
{
	const struct public_key *key = &g->accounts.list[p->proposer].key;
	const struct former_key *f = latest_former(g, p->proposer);

	for (; f && f->proposals >= p->number;
	     f = accounts_former(&g->accounts, f->previous))
		key = &f->key;
	return key;
}

/* SPEC members 6.5. */
uint32_t member_count_seated(const struct governance *g, struct key_list seats,
			     const uint32_t *accounts, uint32_t count)
{
	uint64_t seated = 0; /* a bit for each of the accounts */

	assert(count <= 64);
	for (uint32_t s = 0; s < seats.count; s++) {
		uint32_t holder;

		if (!accounts_find(&g->accounts, &holder, &seats.list[s]))
			continue;
		for (uint32_t i = 0; i < count; i++)
			seated |= (uint64_t)(accounts[i] == holder) << i;
	}
	return (uint32_t)__builtin_popcountll(seated);
}

/* ---- What a key may be used for ---- */

static enum err refuse_key(struct err_text *text, enum err err,
			   const struct public_key *key)
{
	char hex[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(hex, key->b, PUBLIC_KEY_BYTES);
	return err_set(text, err, "key %s", hex);
}

enum err member_find_signing(const struct governance *g, uint32_t *account,
			     const struct public_key *key,
			     struct err_text *text)
{
	*account = NO_ACCOUNT;
	if (!accounts_find(&g->accounts, account, key))
		return refuse_key(text, ERR_UNKNOWN_ACCOUNT, key);
	if (!public_key_equal(&g->accounts.list[*account].key, key))
		return refuse_key(text, ERR_KEY_REPLACED, key);
	return ERR_OK;
}

enum err member_check_new_key(const struct governance *g,
			      const struct public_key *key, bool has_reserved,
			      struct err_text *text)
{
	uint32_t account;

	if (accounts_find(&g->accounts, &account, key) ||
	    power_reserves_key(g, key) ||
	    validator_plan_weight(&g->settings.validators, key) > 0)
		return refuse_key(text, ERR_KEY_IN_USE, key);
	if (!has_reserved && key_is_reserved(g, key))
		return refuse_key(text, ERR_KEY_RESERVED, key);
	return ERR_OK;
}

/* SPEC members 6.6: batches and evidence identify a node by its account
 * permanently. */
enum err member_check_node_key(const struct governance *g,
			       const struct public_key *key,
			       struct err_text *text)
{
	uint32_t account;

	if (power_reserves_key(g, key))
		return err_set(
			text, ERR_KEY_FIXED,
			"a node cannot use a holder's address or voting key");
	if (accounts_find(&g->accounts, &account, key) &&
	    (member_is_invitation(g, account) || latest_former(g, account)))
		return err_set(text, ERR_KEY_FIXED,
			       "a node cannot use the key of an invitation, or "
			       "of an account whose key was set through the "
			       "membership register");
	return ERR_OK;
}

static bool is_node(const struct governance *g, uint32_t account)
{
	const struct public_key *key = &g->accounts.list[account].key;
	const struct validator_set *founders = governance_validators(g, 0);

	return candidate_of(&g->candidates, account) ||
	       named_trustees_include(&g->settings.trustees, key) ||
	       validator_plan_weight(&g->settings.validators, key) > 0 ||
	       (founders &&
		validator_set_find(founders, key) < founders->count);
}

/* A node's key cannot be replaced, so a thief could escape every recovery with
 * one declaration. */
enum err member_check_declare(const struct governance *g, uint32_t account,
			      struct err_text *text)
{
	const struct governance_account *x = &g->accounts.list[account];
	enum err err = member_check_node_key(g, &x->key, text);

	if (err || !rule_applies(g, PROTOCOL_KEY_RECOVERY) ||
	    is_node(g, account))
		return err;
	if ((governance_counts_heads(g) && x->eligible) ||
	    governance_wallet_may_recover(g, account) ||
	    governance_guardians_at(g, account, g->advance.time_ms)->count > 0)
		return err_set(text, ERR_KEY_FIXED,
			       "the account has guardians, a recovery wallet "
			       "or a member's vote, "
			       "so its key must remain replaceable; give the "
			       "node a key of its own");
	return ERR_OK;
}

void member_set_key(struct governance *g, uint32_t account,
		    const struct public_key *key)
{
	accounts_rekey(&g->accounts, account, key, g->advance.height,
		       g->entry_count);
}

enum err member_check_rekey(const struct governance *g, uint32_t account,
			    uint32_t most, struct err_text *text)
{
	if (is_node(g, account))
		return err_set(text, ERR_KEY_FIXED,
			       "the account belongs to a node");
	/* Otherwise registrars could make the vote expire. */
	if (hidden_needs_account(g, account))
		return err_set(text, ERR_KEY_FIXED,
			       "the account is a trustee of a hidden vote that "
			       "has not ended");
	if (accounts_former_count(&g->accounts, account) >= most)
		return err_set(
			text, ERR_KEY_FIXED,
			"the account has reached the limit of %u key changes",
			most);
	return ERR_OK;
}

/* Walk back from the current key. Each return to an earlier key skips the keys
 * in between. */
bool member_key_was_revoked(const struct governance *g,
			    const struct register_act *a)
{
	const struct public_key *key = &g->accounts.list[a->member].key;
	const struct former_key *before = latest_former(g, a->member);

	while (!public_key_equal(key, &a->new_key)) {
		for (const struct former_key *f = before; f;
		     f = accounts_former(&g->accounts, f->previous))
			if (public_key_equal(&f->key, key))
				before = accounts_former(&g->accounts,
							 f->previous);
		if (!before)
			return true;
		key = &before->key;
		before = accounts_former(&g->accounts, before->previous);
	}
	return false;
}
