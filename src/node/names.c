#include "node/names.h"

#include "governance/members/members.h"
#include "node/state.h"

#include <stdio.h>
#include <string.h>

#define UNKNOWN "(unknown)"

static const char *find_name(const struct node *n, const struct public_key *key)
{
	const struct governance *g = ledger_governance(n->ledger);
	const char *name = genesis_validator_name(n->genesis, key);
	uint32_t account;

	if (name[0])
		return name;
	return governance_find_account(g, &account, key)
		       ? governance_name(g, account)
		       : "";
}

const char *node_name_of(void *context, const struct public_key *key)
{
	return find_name(context, key);
}

const char *label_of_key(char out[NODE_LABEL_BYTES], const struct node *n,
			 const struct public_key *key)
{
	return node_label(out, find_name(n, key), key);
}

const char *label_of_voter(char out[NODE_LABEL_BYTES], const struct node *n,
			   uint32_t epoch, uint32_t voter)
{
	struct public_key key;

	return epoch_key(n, epoch, voter, &key) ? label_of_key(out, n, &key)
						: UNKNOWN;
}

const char *label_of_origin(char out[NODE_LABEL_BYTES], const struct node *n,
			    uint32_t origin)
{
	struct public_key key;

	return ledger_origin_key(n->ledger, origin, &key)
		       ? label_of_key(out, n, &key)
		       : UNKNOWN;
}

void label_voters(char *out, size_t size, const struct node *n,
		  const struct voter_set *who)
{
	const uint32_t count = voter_set_count(who);
	const char *before = count == 1 ? "validator " : "validators ";
	char label[NODE_LABEL_BYTES];
	uint32_t named = 0;
	size_t used = 0;

	out[0] = '\0';
	for (uint32_t i = 0; i < n->voters.count; i++) {
		if (!voter_set_has(who, i))
			continue;
		label_of_key(label, n, &n->voters.voters[i].key);
		if (used + strlen(before) + strlen(label) +
			    sizeof(" and 999 more") >
		    size)
			break;
		used += (size_t)snprintf(out + used, size - used, "%s%s",
					 before, label);
		before = ", ";
		named++;
	}
	if (named > 0 && named < count)
		snprintf(out + used, size - used, " and %u more",
			 count - named);
}
