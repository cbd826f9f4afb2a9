/* Lookup of the validator set of an epoch, and of the key that signs batches
 * under an origin number. SPEC ledger 2. */
#include "ledger/epochs.h"
#include "ledger/ledger.h"

enum err ledger_electorate(const struct ledger *l, struct electorate *out,
			   uint32_t epoch)
{
	const struct validator_set *s =
		governance_validators(ledger_governance(l), epoch);

	return s ? epochs_electorate(out, s) : ERR_NOT_FOUND;
}

static bool find_founder(const struct ledger *l, const struct public_key *key,
			 uint32_t *place)
{
	const struct validator_set *s =
		governance_validators(ledger_governance(l), 0);

	*place = s ? validator_set_find(s, key) : 0;
	return s && *place < s->count;
}

bool ledger_origin_key(const struct ledger *l, uint32_t origin,
		       struct public_key *out)
{
	const struct governance *g = ledger_governance(l);
	const struct validator_set *founders = governance_validators(g, 0);
	const struct governance_account *account;
	uint32_t place;

	if (origin < LIMIT_VALIDATORS) {
		if (!founders || origin >= founders->count)
			return false;
		*out = founders->list[origin].key;
		return true;
	}
	account = governance_account(g, origin - LIMIT_VALIDATORS);
	if (!account || find_founder(l, &account->key, &place))
		return false;
	*out = account->key;
	return true;
}

bool ledger_origin_of(const struct ledger *l, const struct public_key *key,
		      uint32_t *origin)
{
	uint32_t account;

	if (find_founder(l, key, origin))
		return true;
	if (!governance_find_account(ledger_governance(l), &account, key))
		return false;
	*origin = LIMIT_VALIDATORS + account;
	return true;
}
