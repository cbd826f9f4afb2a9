/* Holders' accounts: their voting keys and attested power. SPEC token-power 4
 * and 6. */
#include "governance/internal.h"

#include "base/arena.h"
#include "base/span.h"

#include <string.h>

/* ---- Queries ---- */

bool holder_power_in(const struct holder *holder, uint32_t reading,
		     uint64_t *out)
{
	for (uint32_t i = holder->power_count; i > 0; i--) {
		if (holder->powers[i - 1].reading == reading) {
			*out = holder->powers[i - 1].power;
			return true;
		}
	}
	return false;
}

const struct holder *governance_holder(const struct governance *g,
				       uint32_t account)
{
	return account < g->accounts.count ? g->accounts.list[account].holder
					   : NULL;
}

/* NO_ACCOUNT if the address has none. */
static uint32_t account_of(const struct governance *g,
			   const struct evm_address *address)
{
	struct public_key key;
	uint32_t account;

	holder_account_key(&key, address);
	return accounts_find(&g->accounts, &account, &key) ? account
							   : NO_ACCOUNT;
}

const struct holder *governance_find_holder(const struct governance *g,
					    uint32_t *account,
					    const struct evm_address *address)
{
	const uint32_t found = account_of(g, address);
	const struct holder *holder = governance_holder(g, found);

	if (holder && account)
		*account = found;
	return holder;
}

const struct reading *governance_current_reading(const struct governance *g,
						 uint32_t account)
{
	const struct holder *holder = governance_holder(g, account);
	uint64_t unused;

	for (uint32_t i = 0; holder && i < 2; i++) {
		const struct reading *reading = governance_live_reading(g, i);

		if (reading && holder_power_in(holder, reading->epoch, &unused))
			return reading;
	}
	return NULL;
}

bool governance_current_power(const struct governance *g, uint32_t account,
			      uint64_t *out)
{
	const struct reading *reading = governance_current_reading(g, account);

	return reading && holder_power_in(governance_holder(g, account),
					  reading->epoch, out);
}

uint64_t governance_holder_minimum(const struct governance *g, uint64_t now_ms)
{
	const struct power_status *status = &g->power.status;
	uint64_t minimum = g->params.value[PARAM_VOTE_MIN_STAKE];

	if (status->new_epoch != power_epoch_at(g, now_ms))
		return minimum;
	for (uint64_t n = status->new_holders /
			  g->params.value[PARAM_HOLDER_PER_EPOCH];
	     n > 0 && minimum <= LIMIT_STAKE_TOTAL; n--)
		minimum *= 2;
	return minimum;
}

bool power_reserves_key(const struct governance *g,
			const struct public_key *key)
{
	return governance_token(g) &&
	       (holder_account_address(NULL, key) ||
		key_index_find(&g->power.keys, NULL, key));
}

enum err holder_check_key(const struct holder *holder,
			  const struct public_key *key, uint64_t now_ms,
			  struct err_text *text)
{
	if (holder_is_revoked(holder))
		return err_set(text, ERR_KEY_REPLACED,
			       "the grant was revoked; sign a new grant to "
			       "vote again");
	if (!public_key_equal(&holder->key, key))
		return err_set(text, ERR_KEY_REPLACED,
			       "the wallet has granted its vote to another "
			       "key; sign a new grant to use this key again");
	if (now_ms >= holder_expires_ms(holder))
		return err_set(text, ERR_GRANT_EXPIRED,
			       "the voting key is older than 180 days");
	return ERR_OK;
}

/* ---- Checks ---- */

static enum err check_grant_time(const struct power_grant *grant,
				 uint64_t now_ms, struct err_text *text)
{
	const uint64_t now_s = now_ms / MS_SECOND;

	if (grant->issued_s > now_s + GRANT_SKEW_S)
		return err_set(text, ERR_GRANT_EXPIRED,
			       "its time of issue is in the future; check the "
			       "clock of the device");
	if (grant->issued_s + GRANT_LIFETIME_S <= now_s)
		return err_set(text, ERR_GRANT_EXPIRED,
			       "it is older than 180 days");
	return ERR_OK;
}

static enum err check_key_rate(const struct holder *holder, uint64_t now_ms,
			       struct err_text *text)
{
	char wait[SPAN_BYTES];

	if (holder->retired_count <
	    HOLDER_RETIRED_KEYS + holder_is_revoked(holder))
		return ERR_OK;

	const uint64_t free_ms =
		later(holder->retired[0].retired_ms, HOLDER_RETIRED_MS + 1);

	if (now_ms >= free_ms)
		return ERR_OK;
	return err_set(text, ERR_KEY_RATE, "the next change is possible in %s",
		       span_text(wait, free_ms - now_ms));
}

/* A surrender names its grant, so a replay cannot end a later grant for the
 * same key. */
static enum err check_revocation(const struct holder *holder,
				 const struct power_grant *grant,
				 struct err_text *text)
{
	if (grant->kind == GRANT_SURRENDER &&
	    (!holder || grant->issued_s != holder->issued_s ||
	     !public_key_equal(&grant->key, &holder->key)))
		return err_set(text, ERR_KEY_REPLACED,
			       "only the wallet or the current voting key can "
			       "revoke a grant");
	if (holder && grant->issued_s < holder->issued_s)
		return err_set(text, ERR_GRANT_OUTDATED,
			       "it was issued after this revocation; sign a "
			       "new revocation");
	return ERR_OK;
}

static enum err check_grant(const struct governance *g, uint32_t account,
			    const struct power_grant *grant, uint64_t now_ms,
			    struct err_text *text)
{
	const struct holder *holder = governance_holder(g, account);
	const enum err err = check_grant_time(grant, now_ms, text);
	uint32_t owner;

	if (err)
		return err;
	if (grant->kind != GRANT_LINK)
		return check_revocation(holder, grant, text);
	if (holder && (grant->issued_s < holder->issued_s ||
		       (grant->issued_s == holder->issued_s &&
			!public_key_equal(&grant->key, &holder->key))))
		return err_set(
			text, ERR_GRANT_OUTDATED,
			"a new grant must be issued after Unix time %llu",
			(unsigned long long)holder->issued_s);
	if (!governance_find_account(g, &owner, &grant->key))
		return holder ? check_key_rate(holder, now_ms, text) : ERR_OK;
	if (owner != account)
		return err_set(text, ERR_KEY_IN_USE,
			       "the voting key belongs to another account; "
			       "sign a grant for a new key");
	return ERR_OK;
}

static bool is_on_council(const struct governance *g,
			  const struct evm_address *address)
{
	const struct council *council = &g->settings.council;
	struct public_key key;

	holder_account_key(&key, address);
	for (uint32_t i = 0; i < council->count; i++)
		if (public_key_equal(&council->members[i], &key))
			return true;
	return false;
}

static enum err check_new_account(const struct governance *g, uint32_t epoch,
				  const struct power_entry *entry,
				  uint64_t now_ms, struct err_text *text)
{
	const uint64_t minimum = governance_holder_minimum(g, now_ms);
	const struct power_token token = reading_token(g, epoch);
	char has[POWER_TEXT_BYTES], needs[POWER_TEXT_BYTES];

	if (g->accounts.count >= LIMIT_ACCOUNTS)
		return err_set(text, ERR_TOO_MANY_ACCOUNTS, "%u",
			       g->accounts.count);
	if (entry->power >= minimum || is_on_council(g, &entry->address))
		return ERR_OK;
	return err_set(text, ERR_BELOW_MINIMUM_STAKE,
		       "the address had votes of %s; a new voter needs %s",
		       power_text(has, &token, entry->power),
		       power_text(needs, &token, minimum));
}

static uint64_t attested_limit(const struct governance *g,
			       const struct reading *reading)
{
	return governance_protocol(g, g->advance.height) >= PROTOCOL_READ_SUPPLY
		       ? LIMIT_STAKE_TOTAL
		       : reading->point.base;
}

/* Every check except those of the grant. */
static enum err check_power(const struct governance *g, uint32_t epoch,
			    const struct power_entry *entry, uint64_t now_ms,
			    struct err_text *text)
{
	const struct reading *reading = governance_reading(g, epoch);
	const uint32_t account = account_of(g, &entry->address);
	const struct holder *holder = governance_holder(g, account);
	uint64_t known;

	if (!governance_reading_is_live(g, epoch))
		return err_set(text, ERR_NO_READING, "reading %u is not live",
			       epoch);
	if (!holder && !entry->has_grant)
		return err_set(text, ERR_POWER_UNKNOWN,
			       "the first request of an address needs a grant");
	if (holder && holder_power_in(holder, epoch, &known))
		return ERR_OK;
	if (reading->is_lost && holder && entry->has_grant)
		return ERR_OK;
	if (reading->is_lost)
		return err_set(text, ERR_NO_READING,
			       "reading %u is lost; use the next reading",
			       epoch);
	if (entry->power > attested_limit(g, reading) - reading->attested)
		return err_set(text, ERR_ABOVE_SUPPLY, "in reading %u", epoch);
	return account == NO_ACCOUNT
		       ? check_new_account(g, epoch, entry, now_ms, text)
		       : ERR_OK;
}

enum err governance_check_entry(const struct governance *g, uint32_t reading,
				const struct power_entry *entry,
				uint64_t now_ms, struct err_text *text)
{
	const enum err err = check_power(g, reading, entry, now_ms, text);

	if (err || !entry->has_grant)
		return err;
	return check_grant(g, account_of(g, &entry->address), &entry->grant,
			   now_ms, text);
}

/* ---- Changes ---- */

static void key_changed(struct token_power *t, const struct public_key *key)
{
	t->changed_keys = power_list_grow(t->changed_keys, t->changed_key_count,
					  sizeof(*key));
	t->changed_keys[t->changed_key_count++] = *key;
}

static void add_key(struct token_power *t, const struct public_key *key,
		    uint32_t account)
{
	key_index_add(&t->keys, key, account);
	key_changed(t, key);
}

static uint32_t make_account(struct governance *g,
			     const struct evm_address *address)
{
	struct power_status *status = &g->power.status;
	struct public_key key;

	if (status->new_epoch != g->accounts.epoch)
		status->new_holders = 0;
	status->new_epoch = g->accounts.epoch;
	status->new_holders++;
	holder_account_key(&key, address);

	const uint32_t account =
		account_make(g, &key, g->advance.height, NO_ACCOUNT);

	accounts_mark(&g->accounts, account);
	return account;
}

/* The new holder has no voting key yet. */
static void make_holder(struct governance *g, uint32_t account)
{
	struct holder *holder = mem_alloc(sizeof(*holder));

	holder->key = g->accounts.list[account].key;
	g->accounts.list[account].holder = holder;
	g->power.status.holders++;
	g->power.status_changed = true;
}

static void forget_retired(struct holder *holder, uint32_t index)
{
	holder->retired_count--;
	memmove(&holder->retired[index], &holder->retired[index + 1],
		(holder->retired_count - index) * sizeof(*holder->retired));
}

/* The list can exceed its limit by this key, so that the rate of changes never
 * prevents a revocation. */
static void retire_key(struct governance *g, uint32_t account)
{
	struct holder *holder = g->accounts.list[account].holder;

	if (holder_is_revoked(holder))
		return;
	holder->retired =
		mem_resize(holder->retired, (holder->retired_count + 1) *
						    sizeof(*holder->retired));
	holder->retired[holder->retired_count++] =
		(struct retired_key){holder->key, g->advance.time_ms};
	holder->key = g->accounts.list[account].key;
}

static void drop_oldest_key(struct token_power *t, struct holder *holder)
{
	key_index_remove(&t->keys, &holder->retired[0].key);
	key_changed(t, &holder->retired[0].key);
	forget_retired(holder, 0);
}

static void revoke_key(struct governance *g, uint32_t account)
{
	struct holder *holder = g->accounts.list[account].holder;

	retire_key(g, account);
	if (holder->retired_count > HOLDER_RETIRED_KEYS &&
	    check_key_rate(holder, g->advance.time_ms, NULL) == ERR_OK)
		drop_oldest_key(&g->power, holder);
}

static void replace_key(struct governance *g, uint32_t account,
			const struct public_key *key)
{
	struct holder *holder = g->accounts.list[account].holder;
	uint32_t at = 0;

	retire_key(g, account);
	while (at < holder->retired_count &&
	       !public_key_equal(&holder->retired[at].key, key))
		at++;
	if (at < holder->retired_count)
		forget_retired(holder, at);
	else
		add_key(&g->power, key, account);
	if (holder->retired_count > HOLDER_RETIRED_KEYS)
		drop_oldest_key(&g->power, holder);
	holder->key = *key;
}

/* Returns the account, which this creates if necessary. */
static uint32_t apply_grant(struct governance *g, uint32_t account,
			    const struct power_entry *entry)
{
	const struct power_grant *grant = &entry->grant;

	if (account == NO_ACCOUNT)
		account = make_account(g, &entry->address);
	if (!governance_holder(g, account))
		make_holder(g, account);

	struct holder *holder = g->accounts.list[account].holder;

	if (grant->kind != GRANT_LINK)
		revoke_key(g, account);
	else if (!public_key_equal(&holder->key, &grant->key))
		replace_key(g, account, &grant->key);
	holder->issued_s = grant->issued_s;
	return account;
}

static void drop_dead_powers(const struct governance *g, struct holder *holder)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < holder->power_count; i++)
		if (governance_reading_is_live(g, holder->powers[i].reading))
			holder->powers[kept++] = holder->powers[i];
	holder->power_count = kept;
}

static void add_power(struct governance *g, struct holder *holder,
		      struct holder_power value)
{
	struct reading_entry *entry = reading_find(g, value.reading);
	uint32_t at = holder->power_count++;

	holder->powers =
		mem_resize(holder->powers, holder->power_count * sizeof(value));
	for (; at > 0 && holder->powers[at - 1].reading > value.reading; at--)
		holder->powers[at] = holder->powers[at - 1];
	holder->powers[at] = value;
	entry->reading.attested += value.power;
	entry->reading.holders++;
	reading_changed(g, entry);
}

void entry_settle(struct governance *g, uint32_t reading,
		  const struct power_entry *entry)
{
	const uint64_t now_ms = g->advance.time_ms;
	uint32_t account = account_of(g, &entry->address);
	uint64_t known;

	if (check_power(g, reading, entry, now_ms, NULL))
		return;
	if (entry->has_grant &&
	    check_grant(g, account, &entry->grant, now_ms, NULL) == ERR_OK)
		account = apply_grant(g, account, entry);
	if (!governance_holder(g, account))
		return;

	struct holder *holder = g->accounts.list[account].holder;

	number_queue_push(&g->power.changed_holders, account + 1);
	/* Dead values stay too, because the record needs at least one. */
	if (governance_reading(g, reading)->is_lost)
		return;
	drop_dead_powers(g, holder);
	if (!holder_power_in(holder, reading, &known))
		add_power(g, holder,
			  (struct holder_power){reading, entry->power});
}
