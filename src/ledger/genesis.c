#include "ledger/genesis.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/protocol.h"
#include "governance/members/directory.h"
#include "governance/param_value.h"

#include <stdlib.h>
#include <string.h>

#define VERSION		 1u
#define VERSION_PROTOCOL 2u /* names the version of the protocol */
#define VERSION_OFFICES	 3u /* also defines offices */
#define VERSION_TRUSTEES 4u /* also names trustees */
#define VERSION_LINEAGE	 5u /* also names earlier networks */
#define DOMAIN		 "bcai-gov/genesis/1"
#define DOMAIN_HEAD	 "bcai-gov/genesis-head/1"
#define DOMAIN_ACCOUNTS	 "bcai-gov/genesis-accounts/1"

#define ACCOUNT_BYTES_MIN (PUBLIC_KEY_BYTES + 8 + 8 + 1 + 1)
#define ACCOUNT_BYTES_MAX (ACCOUNT_BYTES_MIN + LIMIT_NAME_BYTES)
#define VALIDATOR_BYTES	  (PUBLIC_KEY_BYTES + 8 + 1 + GENESIS_NAME_BYTES)

_Static_assert(GENESIS_NAME_BYTES == LIMIT_CHAIN_ID_BYTES, "one rule of names");
_Static_assert(1 + 4 + 1 + LIMIT_CHAIN_ID_BYTES + 8 + NETWORK_PARAMS_BYTES_MAX +
			       GOVERNANCE_PARAMS_BYTES_MAX + 4 +
			       LIMIT_VALIDATORS * VALIDATOR_BYTES +
			       (LIMIT_COUNCIL + LIMIT_REGISTRARS +
				NAMED_TRUSTEES_MAX) *
				       PUBLIC_KEY_BYTES +
			       1 + OFFICES_MAX * OFFICE_RULES_BYTES_MAX +
			       LINEAGE_BYTES_MAX + POWER_TOKEN_BYTES_MAX + 6 +
			       4 <=
		       GENESIS_HEAD_BYTES_MAX,
	       "every head fits");

void genesis_init(struct genesis *g)
{
	memset(g, 0, sizeof(*g));
	g->protocol = PROTOCOL_VERSION_FIRST;
	network_params_default(&g->network);
	governance_params_default(&g->governance);
	g->names = mem_alloc(1);
	g->names_size = 1;
	g->names_room = 1;
}

void genesis_fini(struct genesis *g)
{
	free(g->accounts);
	free(g->names);
	free(g->records);
	g->records = NULL;
	g->records_size = 0;
	g->accounts = NULL;
	g->names = NULL;
	g->account_count = 0;
}

static bool is_name_byte(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
	       (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '_';
}

static bool is_name(const char *name)
{
	size_t size = 0;

	while (name[size] != '\0' && size <= GENESIS_NAME_BYTES &&
	       is_name_byte(name[size]))
		size++;
	return name[size] == '\0' && size <= GENESIS_NAME_BYTES;
}

static struct bytes bytes_of(const char *name)
{
	return (struct bytes){(const uint8_t *)name, strlen(name)};
}

enum err genesis_add_validator(struct genesis *g, const struct public_key *key,
			       uint64_t weight, const char *name,
			       struct err_text *text)
{
	struct genesis_validator *v;

	if (g->validator_count == LIMIT_VALIDATORS)
		return err_set(text, ERR_GENESIS, "more than %u validators",
			       LIMIT_VALIDATORS);
	if (!is_name(name))
		return err_set(text, ERR_GENESIS,
			       "validator %u: the name must be at most %u "
			       "letters, digits, '.', '-' and '_'",
			       g->validator_count, GENESIS_NAME_BYTES);
	v = &g->validators[g->validator_count++];
	v->key = *key;
	v->weight = weight;
	memcpy(v->name, name, strlen(name) + 1);
	return ERR_OK;
}

const char *genesis_validator_name(const struct genesis *g,
				   const struct public_key *key)
{
	for (uint32_t i = 0; i < g->validator_count; i++) {
		if (public_key_equal(&g->validators[i].key, key))
			return g->validators[i].name;
	}
	return "";
}

static uint32_t keep_name(struct genesis *g, const char *name)
{
	uint32_t size = (uint32_t)strlen(name) + 1;
	uint32_t at = g->names_size;

	if (size == 1)
		return 0;
	if (size > g->names_room - at) {
		g->names_room = 2 * g->names_room + size;
		g->names = mem_resize(g->names, g->names_room);
	}
	memcpy(g->names + at, name, size);
	g->names_size += size;
	return at;
}

enum err genesis_add_account(struct genesis *g, const struct public_key *key,
			     uint64_t stake, uint64_t reputation,
			     const char *name, struct err_text *text)
{
	struct genesis_account *a;
	struct err_text why;

	if (g->account_count == LIMIT_ACCOUNTS)
		return err_set(text, ERR_GENESIS, "more than %u accounts",
			       LIMIT_ACCOUNTS);
	if (!is_name(name) && name_check(bytes_of(name), &why))
		return err_set(text, ERR_GENESIS, "account %u: %.200s",
			       g->account_count, why.text);
	if (g->account_count == g->account_room) {
		g->account_room = g->account_room * 2 + 64;
		g->accounts =
			mem_resize(g->accounts, g->account_room * sizeof(*a));
	}
	a = &g->accounts[g->account_count++];
	a->key = *key;
	a->stake = stake;
	a->reputation = reputation;
	a->excluded = false;
	a->name = keep_name(g, name);
	return ERR_OK;
}

void genesis_exclude_account(struct genesis *g, uint32_t account)
{
	assert(account < g->account_count);
	g->accounts[account].excluded = true;
}

void genesis_add_record(struct genesis *g, struct bytes record)
{
	const size_t used = g->records_size;
	struct writer w;

	g->records_size += sizeof(uint32_t) + record.size;
	g->records = mem_grow(g->records, used, g->records_size);
	writer_init(&w, g->records + used, g->records_size - used);
	write_blob(&w, record.data, record.size);
}

const char *genesis_account_name(const struct genesis *g, uint32_t account)
{
	assert(account < g->account_count);
	return g->names + g->accounts[account].name;
}

/* ---- Parameters ---- */

void genesis_param_info(struct governance_param_info *out, size_t index)
{
	if (index < NETWORK_PARAM_COUNT)
		network_param_info(out, index);
	else
		governance_param_info(out, index - NETWORK_PARAM_COUNT);
}

uint64_t genesis_param_get(const struct genesis *g, size_t index)
{
	assert(index < GENESIS_PARAM_COUNT);
	if (index < NETWORK_PARAM_COUNT)
		return g->network.value[index];
	return g->governance.value[index - NETWORK_PARAM_COUNT];
}

bool genesis_param_is_left_out(const struct genesis *g, size_t index)
{
	struct governance_param_info info;

	if (index < NETWORK_PARAM_ALWAYS ||
	    (index >= NETWORK_PARAM_COUNT &&
	     index < NETWORK_PARAM_COUNT + PARAM_ALWAYS))
		return false;
	genesis_param_info(&info, index);
	return genesis_param_get(g, index) == info.value_default;
}

size_t genesis_param_find(const char *name)
{
	size_t index = network_param_find(name);

	if (index < NETWORK_PARAM_COUNT)
		return index;
	return NETWORK_PARAM_COUNT + governance_param_find(name);
}

enum err genesis_param_set(struct genesis *g, const char *name, uint64_t value,
			   struct err_text *text)
{
	size_t index = network_param_find(name);

	if (index < NETWORK_PARAM_COUNT)
		return network_param_set(&g->network, index, value, text);
	return governance_param_set(&g->governance, name, value, text);
}

void genesis_params_fast(struct genesis *g)
{
	governance_params_fast(&g->governance);
	g->network.value[NETWORK_CHECKPOINT_MS] = MS_SECOND;
	g->network.value[NETWORK_CONSENSUS_HEARTBEAT_MS] = 2 * MS_SECOND;
}

void genesis_register_fast(struct genesis *g)
{
	g->governance.value[PARAM_REGISTER_REPLACE_DELAY_MS] = 3 * MS_SECOND;
	g->governance.value[PARAM_REGISTER_EXCLUDE_DELAY_MS] = 3 * MS_SECOND;
	if (g->protocol >= PROTOCOL_KEY_RECOVERY)
		g->governance.value[PARAM_REGISTER_CONTESTED_DELAY_MS] =
			10 * MS_SECOND;
}

void genesis_preset_members(struct genesis *g)
{
	governance_params_members(&g->governance, g->protocol);
	for (uint32_t i = 0; i < g->account_count; i++) {
		g->accounts[i].stake = !g->accounts[i].excluded;
		g->accounts[i].reputation = 0;
	}
}

void genesis_set_token(struct genesis *g, const struct power_token *token)
{
	g->token = *token;
	power_params_require(&g->governance);
	for (uint32_t i = 0; i < g->account_count; i++) {
		g->accounts[i].stake = 0;
		g->accounts[i].reputation = 0;
	}
}

static bool has_token(const struct genesis *g)
{
	return g->governance.value[PARAM_POWER_TOKEN] != 0;
}

/* ---- Validity ---- */

static enum err check_validators(const struct genesis *g, struct err_text *text)
{
	if (g->validator_count == 0)
		return err_set(text, ERR_GENESIS,
			       "at least one validator is required");
	for (uint32_t i = 0; i < g->validator_count; i++) {
		const struct genesis_validator *v = &g->validators[i];

		if (v->weight == 0 || v->weight > LIMIT_VALIDATOR_WEIGHT)
			return err_set(text, ERR_GENESIS,
				       "validator %u: the weight must be "
				       "between 1 and 2^32",
				       i);
		for (uint32_t j = 0; j < i; j++) {
			if (public_key_equal(&v->key, &g->validators[j].key))
				return err_set(text, ERR_GENESIS,
					       "validators %u and %u have the "
					       "same key",
					       j, i);
		}
	}
	return ERR_OK;
}

/* SPEC governance 12: what a version brings is no part of an earlier one. */
static enum err check_later(const struct genesis *g, struct err_text *text)
{
	for (size_t i = 0; i < PARAM_COUNT; i++) {
		struct governance_param_info info;

		governance_param_info_in(&info, i, g->protocol);
		if (g->governance.value[i] > info.max)
			return err_set(
				text, ERR_GENESIS,
				"%s can be at most %s in protocol version %u",
				info.name,
				param_format(info.unit, info.max,
					     token_unit_of(&g->token))
					.text,
				g->protocol);
		if (info.since > g->protocol &&
		    g->governance.value[i] != info.value_default)
			return err_set(text, ERR_GENESIS,
				       "%s requires protocol version %u, but "
				       "the genesis specifies version %u",
				       info.name, info.since, g->protocol);
	}
	return ERR_OK;
}

static enum err check_council(const struct genesis *g, struct err_text *text)
{
	struct err_text why;

	return council_check(&g->council, &why)
		       ? err_set(text, ERR_GENESIS, "%.200s", why.text)
		       : ERR_OK;
}

static enum err check_registrars(const struct genesis *g, struct err_text *text)
{
	if (g->registrars.count > 0 && g->protocol < PROTOCOL_MEMBERS)
		return err_set(text, ERR_GENESIS,
			       "registrars require protocol version %u, but "
			       "the genesis specifies version %u",
			       PROTOCOL_MEMBERS, g->protocol);
	return registrars_check(&g->registrars, text) ? ERR_GENESIS : ERR_OK;
}

static enum err check_trustees(const struct genesis *g, struct err_text *text)
{
	if (g->trustees.count > 0 && g->protocol < PROTOCOL_HIDDEN_VOTES)
		return err_set(text, ERR_GENESIS,
			       "trustees require protocol version %u, but the "
			       "genesis specifies version %u",
			       PROTOCOL_HIDDEN_VOTES, g->protocol);
	return named_trustees_check(named_trustees_keys(&g->trustees), text)
		       ? ERR_GENESIS
		       : ERR_OK;
}

/* SPEC successors 1. ledger_new checks the records. */
static enum err check_lineage(const struct genesis *g, struct err_text *text)
{
	if (g->lineage.count == 0)
		return ERR_OK;
	if (g->protocol < PROTOCOL_SUCCESSORS)
		return err_set(text, ERR_GENESIS,
			       "a predecessor requires protocol version %u, "
			       "but the genesis specifies version %u",
			       PROTOCOL_SUCCESSORS, g->protocol);
	if (g->lineage.time_ms >= g->time_ms)
		return err_set(text, ERR_GENESIS,
			       "the predecessor's last block must be older "
			       "than the genesis");
	if (g->office_count > 0)
		return err_set(text, ERR_GENESIS,
			       "a successor inherits its offices, and cannot "
			       "define others");
	return ERR_OK;
}

enum err genesis_check_offices(const struct genesis *g, struct err_text *text)
{
	uint32_t named = 0;

	if (g->office_count > 0 && g->protocol < PROTOCOL_OFFICES)
		return err_set(text, ERR_GENESIS,
			       "offices require protocol version %u, but the "
			       "genesis specifies version %u",
			       PROTOCOL_OFFICES, g->protocol);
	for (uint32_t i = 0; i < g->office_count; i++) {
		const struct office_rules *o = &g->offices[i];

		if (office_rules_check(o, text))
			return ERR_GENESIS;
		if (office_rules_since(o) > g->protocol)
			return err_set(text, ERR_GENESIS,
				       "the rules of the office \"%s\" require "
				       "protocol version %u",
				       o->name, office_rules_since(o));
		if (o->seats == 0)
			return err_set(text, ERR_GENESIS,
				       "the office \"%s\" has no seats",
				       o->name);
		for (uint32_t k = 0; k < i; k++)
			if (office_names_match(o->name, g->offices[k].name))
				return err_set(
					text, ERR_GENESIS,
					"the office \"%s\" is defined twice",
					o->name);
		named += office_kind_of(o->name) == OFFICE_NAMED;
	}
	if (named > OFFICES_MAX - OFFICES_BUILT_IN)
		return err_set(text, ERR_GENESIS, "more than %u named offices",
			       OFFICES_MAX - OFFICES_BUILT_IN);
	return ERR_OK;
}

static enum err check_plain_name(const char *name, uint32_t account,
				 struct err_text *text)
{
	if (is_name(name))
		return ERR_OK;
	return err_set(
		text, ERR_GENESIS,
		"account %u: the name must be at most %u letters, digits, '.', "
		"'-' and '_'; other names require protocol version %u",
		account, GENESIS_NAME_BYTES, PROTOCOL_NAMES);
}

static enum err check_member_name(struct directory *seen, const char *name,
				  uint32_t account, struct err_text *text)
{
	struct err_text why;
	uint32_t namesake;

	if (name_check(bytes_of(name), &why))
		return err_set(text, ERR_GENESIS, "account %u: %.200s", account,
			       why.text);
	directory_set(seen, account, bytes_of(name));
	namesake = directory_next(seen, account);
	if (namesake != NO_ACCOUNT)
		return err_set(text, ERR_GENESIS,
			       "accounts %u and %u have the same name, \"%s\"",
			       namesake, account, name);
	return ERR_OK;
}

/* SPEC members 2.4. */
static enum err check_names(const struct genesis *g, struct err_text *text)
{
	struct directory seen = {0};
	enum err err = ERR_OK;

	for (uint32_t i = 0; !err && i < g->account_count; i++) {
		const char *name = genesis_account_name(g, i);

		if (g->protocol < PROTOCOL_NAMES)
			err = check_plain_name(name, i, text);
		else if (*name)
			err = check_member_name(&seen, name, i, text);
	}
	directory_fini(&seen);
	return err;
}

/* SPEC members 7. */
static enum err check_equal(const struct genesis *g, struct err_text *text)
{
	for (uint32_t i = 0; i < g->account_count; i++) {
		const struct genesis_account *a = &g->accounts[i];

		if (a->stake > (a->excluded ? 0 : 1) || a->reputation > 0)
			return err_set(
				text, ERR_GENESIS,
				"account %u: with members.equal, the stake "
				"must be 1 for a member and 0 for any other "
				"account, and the reputation must be 0",
				i);
	}
	return ERR_OK;
}

/* SPEC token-power 2. */
static enum err check_token(const struct genesis *g, struct err_text *text)
{
	const uint64_t supply = g->governance.value[PARAM_POWER_SUPPLY];
	const bool may_state_supply =
		g->token.source == TOKEN_SOURCE_BALANCES &&
		g->protocol >= PROTOCOL_STATED_SUPPLY;
	bool has_registrars = g->registrars.count > 0;

	if (has_token(g) != (g->token.source != TOKEN_SOURCE_NONE))
		return err_set(text, ERR_GENESIS,
			       "power.token must be 1 if and only if the "
			       "genesis names a token");
	if (g->token.source == TOKEN_SOURCE_BALANCES &&
	    g->protocol < PROTOCOL_TOKEN_BALANCES)
		return err_set(text, ERR_GENESIS,
			       "token: balances require protocol version %u",
			       PROTOCOL_TOKEN_BALANCES);
	if (!may_state_supply &&
	    (supply > 0 || g->protocol < PROTOCOL_READ_SUPPLY) &&
	    power_supply_check(&g->token, supply, text))
		return ERR_GENESIS;
	if (!has_token(g))
		return ERR_OK;
	for (uint32_t i = 0; i < g->account_count; i++)
		if (g->accounts[i].stake > 0 || g->accounts[i].reputation > 0)
			return err_set(text, ERR_GENESIS,
				       "account %u: with power.token, the "
				       "stake and the reputation must be 0",
				       i);
	for (uint32_t i = 0; i < g->office_count; i++)
		has_registrars |=
			office_kind_of(g->offices[i].name) == OFFICE_REGISTRARS;
	if (has_registrars)
		return err_set(text, ERR_GENESIS,
			       "a network with power.token has no registrars");
	return power_token_check(&g->token, text);
}

static enum err check_sums(const struct genesis *g, struct err_text *text)
{
	uint64_t stake = 0;
	uint64_t reputation = 0;

	for (uint32_t i = 0; i < g->account_count; i++) {
		const struct genesis_account *a = &g->accounts[i];

		if (a->stake > LIMIT_STAKE_TOTAL - stake)
			return err_set(text, ERR_GENESIS,
				       "account %u: the total stake exceeds "
				       "2^56 micro-tokens",
				       i);
		if (a->reputation > LIMIT_REPUTATION_TOTAL - reputation)
			return err_set(text, ERR_GENESIS,
				       "account %u: the total reputation "
				       "exceeds 2^40 milli-points",
				       i);
		stake += a->stake;
		reputation += a->reputation;
	}
	return ERR_OK;
}

enum err genesis_check(const struct genesis *g, struct err_text *text)
{
	enum err err;

	if (g->protocol < PROTOCOL_VERSION_FIRST)
		return err_set(text, ERR_GENESIS,
			       "protocol must be at least 1");
	if (g->chain_id[0] == '\0' || !is_name(g->chain_id))
		return err_set(text, ERR_GENESIS,
			       "chain_id must be 1 to %u letters, digits, '.', "
			       "'-' and '_'",
			       LIMIT_CHAIN_ID_BYTES);
	err = check_validators(g, text);
	if (!err && governance_params_check(&g->governance, text))
		err = ERR_GENESIS;
	if (!err)
		err = check_later(g, text);
	if (!err)
		err = check_council(g, text);
	if (!err)
		err = check_registrars(g, text);
	if (!err)
		err = genesis_check_offices(g, text);
	if (!err)
		err = check_trustees(g, text);
	if (!err)
		err = check_lineage(g, text);
	if (!err)
		err = check_names(g, text);
	if (!err && g->governance.value[PARAM_MEMBERS_EQUAL])
		err = check_equal(g, text);
	if (!err)
		err = check_token(g, text);
	return err ? err : check_sums(g, text);
}

/* ---- Canonical bytes ---- */

static void write_name(struct writer *w, const char *name)
{
	size_t size = strlen(name);

	write_u8(w, (uint8_t)size);
	write_bytes(w, name, size);
}

/* The first is not named: a genesis from before there were others keeps its
 * hash. */
static bool names_protocol(const struct genesis *g)
{
	return g->protocol != PROTOCOL_VERSION_FIRST;
}

static uint8_t format_of(const struct genesis *g)
{
	if (g->lineage.count > 0)
		return VERSION_LINEAGE;
	if (g->trustees.count > 0)
		return VERSION_TRUSTEES;
	if (g->office_count > 0)
		return VERSION_OFFICES;
	return names_protocol(g) ? VERSION_PROTOCOL : VERSION;
}

/* SPEC ledger 9. */
void genesis_write_head(struct writer *w, const struct genesis *g)
{
	write_u8(w, format_of(g));
	if (names_protocol(g))
		write_u32(w, g->protocol);
	write_name(w, g->chain_id);
	write_u64(w, g->time_ms);
	network_params_write(w, &g->network);
	governance_params_write(w, &g->governance);
	write_u32(w, g->validator_count);
	for (uint32_t i = 0; i < g->validator_count; i++) {
		write_bytes(w, g->validators[i].key.b, PUBLIC_KEY_BYTES);
		write_u64(w, g->validators[i].weight);
		write_name(w, g->validators[i].name);
	}
	council_write(w, &g->council);
	if (g->protocol >= PROTOCOL_MEMBERS)
		registrars_write(w, &g->registrars);
	if (format_of(g) >= VERSION_OFFICES)
		write_u8(w, (uint8_t)g->office_count);
	for (uint32_t i = 0; i < g->office_count; i++)
		office_rules_write(w, &g->offices[i]);
	if (format_of(g) >= VERSION_TRUSTEES)
		named_trustees_write(w, named_trustees_keys(&g->trustees));
	if (format_of(g) == VERSION_LINEAGE)
		lineage_write(w, &g->lineage);
	write_u32(w, g->account_count);
	if (has_token(g))
		power_token_write(w, &g->token);
}

void genesis_write_account(struct writer *w, const struct genesis *g,
			   uint32_t index)
{
	const struct genesis_account *a = &g->accounts[index];

	write_bytes(w, a->key.b, PUBLIC_KEY_BYTES);
	write_u64(w, a->stake);
	write_u64(w, a->reputation);
	write_u8(w, a->excluded);
	write_name(w, genesis_account_name(g, index));
}

size_t genesis_head_size(const struct genesis *g)
{
	size_t size = (names_protocol(g) ? 5u : 1u) + 1 + strlen(g->chain_id) +
		      8 + network_params_size(&g->network) +
		      governance_params_size(&g->governance) + 4 + 3 +
		      g->council.count * PUBLIC_KEY_BYTES + 4;

	if (has_token(g))
		size += POWER_TOKEN_BYTES_MAX - TOKEN_SYMBOL_BYTES +
			strlen(g->token.symbol);
	for (uint32_t i = 0; i < g->validator_count; i++)
		size += PUBLIC_KEY_BYTES + 8 + 1 +
			strlen(g->validators[i].name);
	if (g->protocol >= PROTOCOL_MEMBERS)
		size += 2 + g->registrars.count * PUBLIC_KEY_BYTES;
	for (uint32_t i = 0; i < g->office_count; i++)
		size += OFFICE_RULES_BYTES_MAX - OFFICE_NAME_BYTES +
			strlen(g->offices[i].name);
	if (format_of(g) == VERSION_LINEAGE)
		size += lineage_size(&g->lineage);
	if (format_of(g) >= VERSION_TRUSTEES)
		return size + 2 + g->trustees.count * PUBLIC_KEY_BYTES;
	return size + (g->office_count > 0);
}

void genesis_accounts_hash(struct hash *out, const struct genesis *g)
{
	struct hasher h;

	hasher_init(&h, DOMAIN_ACCOUNTS);
	for (uint32_t i = 0; i < g->account_count; i++) {
		uint8_t bytes[ACCOUNT_BYTES_MAX];
		struct writer w;

		writer_init(&w, bytes, sizeof(bytes));
		genesis_write_account(&w, g, i);
		assert(!w.bad);
		hasher_add(&h, bytes, w.size);
	}
	if (g->records_size > 0)
		hasher_add(&h, g->records, g->records_size);
	hasher_final(&h, out);
}

void genesis_hash_of(struct hash *out, struct bytes head,
		     const struct hash *accounts_hash)
{
	struct hash h;

	hash_bytes(&h, DOMAIN_HEAD, head.data, head.size);
	hash_two(out, DOMAIN, &h, accounts_hash);
}

void genesis_hash(struct hash *out, const struct genesis *g)
{
	uint8_t head[GENESIS_HEAD_BYTES_MAX];
	struct hash accounts;
	struct writer w;

	writer_init(&w, head, sizeof(head));
	genesis_write_head(&w, g);
	assert(!w.bad);
	genesis_accounts_hash(&accounts, g);
	genesis_hash_of(out, (struct bytes){head, w.size}, &accounts);
}

/* `out` has room for `max` bytes and a NUL. */
static void read_name(struct reader *r, char *out, size_t max)
{
	size_t size = read_u8(r);

	if (size > max) {
		r->bad = true;
		size = 0;
	}
	read_copy(r, out, size);
	out[size] = '\0';
	if (strlen(out) != size)
		r->bad = true;
}

static enum err read_validators(struct genesis *g, struct reader *r,
				struct err_text *text)
{
	uint32_t count = read_u32(r);

	for (uint32_t i = 0; i < count && !r->bad; i++) {
		char name[GENESIS_NAME_BYTES + 1];
		struct public_key key;
		uint64_t weight;
		enum err err;

		read_copy(r, key.b, PUBLIC_KEY_BYTES);
		weight = read_u64(r);
		read_name(r, name, GENESIS_NAME_BYTES);
		err = genesis_add_validator(g, &key, weight, name, text);
		if (err)
			return err;
	}
	return ERR_OK;
}

static void read_offices(struct genesis *g, struct reader *r, uint32_t least)
{
	const uint32_t count = read_u8(r);

	r->bad |= count < least || count > OFFICES_MAX;
	while (!r->bad && g->office_count < count)
		office_rules_read(r, &g->offices[g->office_count++]);
}

enum err genesis_parse_head(struct genesis *g, uint32_t *accounts,
			    struct reader *r, struct err_text *text)
{
	uint8_t version = read_u8(r);

	if (version >= VERSION_PROTOCOL && version <= VERSION_LINEAGE)
		g->protocol = read_u32(r);
	if (version != VERSION && !names_protocol(g))
		return err_set(
			text, ERR_GENESIS,
			"this release does not support genesis format %u",
			version);
	read_name(r, g->chain_id, LIMIT_CHAIN_ID_BYTES);
	g->time_ms = read_u64(r);
	if (network_params_read(&g->network, r, text) ||
	    governance_params_read(&g->governance, r, text) ||
	    read_validators(g, r, text))
		return ERR_GENESIS;
	if (!council_read(r, &g->council))
		return err_set(
			text, ERR_GENESIS,
			"invalid council: the keys must be in ascending order, "
			"and the thresholds valid for their number");
	if (g->protocol >= PROTOCOL_MEMBERS &&
	    !registrars_read(r, &g->registrars))
		return err_set(
			text, ERR_GENESIS,
			"invalid registrars: the keys must be in ascending "
			"order, and the threshold valid for their number");
	if (version >= VERSION_OFFICES)
		read_offices(g, r, version == VERSION_OFFICES);
	if (version >= VERSION_TRUSTEES &&
	    (!named_trustees_read(&g->trustees, r) ||
	     (version == VERSION_TRUSTEES && g->trustees.count == 0)))
		return err_set(text, ERR_GENESIS,
			       "invalid trustees: there must be 1 to %u keys, "
			       "in ascending order",
			       NAMED_TRUSTEES_MAX);
	if (version == VERSION_LINEAGE)
		lineage_read(r, &g->lineage);
	*accounts = read_u32(r);
	if (has_token(g))
		power_token_read(r, &g->token);
	if (r->bad)
		return err_set(text, ERR_GENESIS,
			       "the genesis header is truncated");
	if (*accounts > LIMIT_ACCOUNTS)
		return err_set(text, ERR_GENESIS, "more than %u accounts",
			       LIMIT_ACCOUNTS);
	return ERR_OK;
}

enum err genesis_read_head(struct genesis *g, uint32_t *accounts,
			   struct bytes head, struct err_text *text)
{
	struct reader r;
	enum err err;

	reader_init(&r, head.data, head.size);
	err = genesis_parse_head(g, accounts, &r, text);
	if (err)
		return err;
	if (!reader_done(&r))
		return err_set(text, ERR_GENESIS,
			       "unexpected bytes after the genesis header");
	return genesis_check(g, text);
}
