#include "cli/data/backup_recipients.h"

#include "base/arena.h"
#include "config/config_peers.h"
#include "config/privacy.h"
#include "governance/members/members.h"
#include "governance/validators/validators.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

bool backup_is_private(struct bytes yaml, const char *data_dir)
{
	char *text = mem_alloc(yaml.size + 1);
	struct config_set *set = config_new();
	struct err_text unused;

	if (yaml.size > 0)
		memcpy(text, yaml.data, yaml.size);

	/* A mistake in the file must not publish the ledger. */
	const bool may_be_private = config_load_text(set, "", text, &unused) &&
				    strstr(text, "members");
	const bool is_private =
		may_be_private ||
		(data_dir && privacy_was_overridden(data_dir)) ||
		(data_dir && privacy_apply(set, data_dir, &unused)) ||
		config_is_private(config_get(set));

	config_free(&set);
	free(text);
	return is_private;
}

/* A seat can keep a key that was replaced because it was lost or stolen. */
static bool is_current_key(const struct governance *g,
			   const struct public_key *key)
{
	uint32_t account = 0;

	return governance_find_account(g, &account, key) &&
	       public_key_equal(&governance_account(g, account)->key, key);
}

static unsigned add_validators(struct backup_cipher *cipher,
			       const struct validator_set *set,
			       const struct validator_set *added)
{
	unsigned count = 0;

	for (uint32_t i = 0; set && i < set->count; i++) {
		const struct public_key *key = &set->list[i].key;

		if (!public_key_equal(key, &cipher->front.label.node) &&
		    !(added && validator_set_find(added, key) < added->count))
			count += backup_cipher_add(cipher, key);
	}
	return count;
}

unsigned backup_add_recipients(struct backup_cipher *cipher,
			       const struct public_key *own,
			       const struct ledger *ledger)
{
	const struct governance *g = ledger_governance(ledger);
	const struct registrars *registrars = governance_registrars(g);
	const uint32_t epoch = ledger_last_block(ledger)->epoch;
	const struct validator_set *current = governance_validators(g, epoch);
	unsigned count = 0;

	(void)backup_cipher_add(cipher, own);
	for (uint32_t i = 0; i < registrars->count; i++) {
		const struct public_key *key = &registrars->members[i];

		count += is_current_key(g, key) &&
			 backup_cipher_add(cipher, key);
	}
	count += add_validators(cipher, current, NULL);
	return count + add_validators(cipher,
				      governance_validators(g, epoch + 1),
				      current);
}
