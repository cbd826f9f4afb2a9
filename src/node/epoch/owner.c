#include "node/state.h"

#include "base/hex.h"
#include "config/config_owner.h"
#include "governance/bridge/mainchain.h"
#include "node/epoch/owner.h"

#include <stdio.h>

/* NULL if the ledger has no owner for this node's key. */
static const struct public_key *declared_owner(const struct node *n)
{
	static const struct public_key NOBODY;
	const struct candidate *x = governance_candidate(
		ledger_governance(n->ledger), secret_key_public(n->key));

	return x && !public_key_equal(&x->owner, &NOBODY) ? &x->owner : NULL;
}

/* With a main chain, only a validator can declare without a linked address. */
static bool can_declare(const struct node *n)
{
	const struct governance *g = ledger_governance(n->ledger);
	uint32_t account = 0;

	return governance_find_account(g, &account,
				       secret_key_public(n->key)) &&
	       (!governance_main_chain(g) || governance_address(g, account) ||
		node_is_validator(n));
}

/* A node key is online, and another validator's would control two seats. */
static bool is_node_key(const struct node *n, const struct public_key *key)
{
	return public_key_equal(key, secret_key_public(n->key)) ||
	       electorate_find(&n->voters, key) >= 0;
}

bool owner_to_declare(const struct node *n, struct public_key *out)
{
	struct public_key owner;

	if (!n->config->owner[0] || declared_owner(n) || !can_declare(n) ||
	    !config_owner(n->config, &owner) || is_node_key(n, &owner))
		return false;
	*out = owner;
	return true;
}

bool owner_explain_conflict(const struct node *n, char out[ERR_TEXT_BYTES])
{
	const struct public_key *declared = declared_owner(n);
	char hex[(2 * PUBLIC_KEY_BYTES) + 1];
	struct public_key owner;

	if (!config_owner(n->config, &owner))
		return false;
	if (declared && !public_key_equal(declared, &owner)) {
		hex_encode(hex, declared->b, PUBLIC_KEY_BYTES);
		(void)snprintf(out, ERR_TEXT_BYTES,
			       "the ledger's owner of this node is %s, which "
			       "differs from the setting owner; if that key is "
			       "yours, correct the setting and restart, or "
			       "else replace the node key by proposal",
			       hex);
		return true;
	}
	if (declared || !is_node_key(n, &owner))
		return false;
	(void)snprintf(
		out, ERR_TEXT_BYTES,
		"the setting owner is a node key, so it is not declared; "
		"set it to an offline key and restart");
	return true;
}
