#include "cli/setup/founders.h"

#include "base/assert.h"
#include "base/bytes.h"
#include "base/hex.h"
#include "base/json_bounds.h"
#include "base/text.h"
#include "cli/core/people.h"
#include "cli/setup/setup.h"
#include "governance/members/name.h"
#include "net/address.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DOMAIN	    "bcai-gov/founder/1"
#define BYTES_MAX   (256u * 1024u)
#define ENTRY_PARTS 6u /* without the account */
/* 100,000 tokens: enough to propose, and to give node keys an account. */
#define FOUNDER_STAKE UINT64_C(100000000000)

const char *founder_address(const struct founder *f)
{
	return strchr(f->peer, '@') + 1;
}

/* SPEC ledger 10. */
static void digest_of(struct hash *out, const struct founder *f)
{
	uint8_t bytes[sizeof(*f)];
	struct writer w;

	writer_init(&w, bytes, sizeof(bytes));
	write_blob(&w, f->chain_id, strlen(f->chain_id));
	write_blob(&w, f->name, strlen(f->name));
	write_bytes(&w, f->key.b, PUBLIC_KEY_BYTES);
	write_u64(&w, f->weight);
	write_blob(&w, founder_address(f), strlen(founder_address(f)));
	if (f->account.is_given) {
		write_blob(&w, f->account.name, strlen(f->account.name));
		write_bytes(&w, f->account.key.b, PUBLIC_KEY_BYTES);
	}
	assert(!w.bad);
	hash_bytes(out, DOMAIN, bytes, w.size);
}

/* Copy a name if it is valid in a genesis: letters, digits, '.', '-' and
 * '_'. */
static bool copy_name(char *out, size_t max, const char *name)
{
	size_t size = strlen(name);

	if (size == 0 || size > max ||
	    strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
			 "0123456789.-_") != size)
		return false;
	memcpy(out, name, size + 1);
	return true;
}

/* Validate and set every field except the signature. f->key is already set. */
static enum err fill(struct founder *f, const char *chain_id, const char *name,
		     uint64_t weight, const char *address,
		     struct err_text *text)
{
	char given[FOUNDER_PEER_BYTES], taken[NET_ADDRESS_BYTES];
	struct public_key key;

	if (!copy_name(f->chain_id, LIMIT_CHAIN_ID_BYTES, chain_id))
		return err_set(text, ERR_GENESIS,
			       "the network name must consist of 1 to %u "
			       "letters, digits, '.', '-' or '_'",
			       LIMIT_CHAIN_ID_BYTES);
	if (!copy_name(f->name, GENESIS_NAME_BYTES, name))
		return err_set(text, ERR_GENESIS,
			       "a founder's name must consist of 1 to %u "
			       "letters, digits, '.', '-' or '_'",
			       GENESIS_NAME_BYTES);
	if (weight == 0 || weight > LIMIT_VALIDATOR_WEIGHT)
		return err_set(text, ERR_GENESIS,
			       "the weight must be between 1 and %" PRIu64,
			       (uint64_t)LIMIT_VALIDATOR_WEIGHT);
	peer_key_format(given, &f->key, &f->cert);
	snprintf(given + strlen(given), NET_ADDRESS_BYTES + 1, "@%s", address);
	if (strlen(address) >= NET_ADDRESS_BYTES ||
	    net_address_parse(&key, taken, given, NULL) != ERR_OK)
		return err_set(text, ERR_GENESIS,
			       "invalid address \"%.64s\": expected HOST:PORT",
			       address);
	f->weight = weight;
	memcpy(f->peer, given, sizeof(given));
	return ERR_OK;
}

/* Validate and set the account. f->key is already set. */
static enum err fill_account(struct founder *f, struct bytes name,
			     const char *key, struct err_text *text)
{
	struct founder_account *a = &f->account;
	struct err_text why = {""};

	if (!people_key(&a->key, key) || !public_key_is_usable(&a->key))
		return err_set(
			text, ERR_GENESIS,
			"the account key \"%.70s\" is not a valid public "
			"key; give NAME=PUBKEY, with the 64 hex digits from "
			"\"bcai-gov key show\"",
			key);
	if (public_key_equal(&a->key, &f->key))
		return err_set(text, ERR_GENESIS,
			       "the account key of %s is its node key; create "
			       "a separate key with \"bcai-gov key new NAME\", "
			       "on another machine",
			       f->name);
	if (name.size > 0 && name_check(name, &why))
		return err_set(text, ERR_GENESIS,
			       "invalid account name: %.200s", why.text);
	assert(name.size < sizeof(a->name));
	memcpy(a->name, name.data, name.size);
	a->name[name.size] = '\0';
	a->is_given = true;
	return ERR_OK;
}

/* A name can contain "=", and a key cannot. */
static enum err parse_account(struct founder *f, const char *word,
			      struct err_text *text)
{
	const char *equals = strrchr(word, '=');
	const char *key = equals ? equals + 1 : word;
	size_t size = equals ? (size_t)(equals - word) : 0;

	while (size > 0 && word[size - 1] == ' ')
		size--;
	return fill_account(f, (struct bytes){(const uint8_t *)word, size},
			    key + strspn(key, " "), text);
}

enum err founder_make(struct founder *out, const char *chain_id,
		      const char *name, uint64_t weight, const char *address,
		      const char *account, const struct secret_key *key,
		      struct err_text *text)
{
	char host[ADDRESS_HOST_BYTES];
	struct hash digest;
	uint16_t port;
	enum err e;

	out->key = *secret_key_public(key);
	out->cert = *secret_key_cert(key);
	out->account.is_given = false;
	e = fill(out, chain_id, name, weight, address, text);
	if (!e && account)
		e = parse_account(out, account, text);
	if (e)
		return e;
	if (address_split(host, &port, address) || !address_is_dialable(host))
		return err_set(text, ERR_GENESIS,
			       "other nodes cannot connect to \"%.64s\"; give "
			       "this machine's host name or IP address",
			       address);
	digest_of(&digest, out);
	return sign_digest(&out->signature, key, &digest, text);
}

json_t *founder_value(const struct founder *f)
{
	json_t *o = json_object();

	json_put(o, "chain_id", json_cstring(f->chain_id));
	json_put(o, "name", json_cstring(f->name));
	json_put(o, "key", json_peer_key(&f->key, &f->cert));
	json_put(o, "weight", json_u64(f->weight));
	json_put(o, "address", json_cstring(founder_address(f)));
	if (f->account.is_given)
		json_put(o, "account",
			 json_pack("{soso}", "name",
				   json_cstring(f->account.name), "key",
				   json_key(&f->account.key)));
	json_put(o, "signature", json_hex(f->signature.b, SIGNATURE_BYTES));
	return o;
}

static enum err read_entry(struct founder *f, const json_t *o,
			   struct err_text *text)
{
	const char *signature = json_get_text(o, "signature");
	const char *key = json_get_text(o, "key");
	const json_t *account = json_object_get(o, "account");
	struct hash digest;
	uint64_t weight;
	enum err e;

	if (!json_is_object(o) ||
	    json_object_size(o) != ENTRY_PARTS + (account != NULL) ||
	    (account && (json_object_size(account) != 2 ||
			 !json_is_string(json_object_get(account, "name")))) ||
	    strchr(key, '@') || !peer_key_parse(&f->key, &f->cert, key) ||
	    !json_get_u64(json_object_get(o, "weight"), &weight) ||
	    !hex_decode(f->signature.b, SIGNATURE_BYTES, signature,
			strlen(signature)))
		return err_set(
			text, ERR_GENESIS,
			"invalid founder entry: expected exactly the fields "
			"chain_id, name, key, weight, address and signature, "
			"and "
			"optionally an account with name and key");
	e = fill(f, json_get_text(o, "chain_id"), json_get_text(o, "name"),
		 weight, json_get_text(o, "address"), text);
	f->account.is_given = false;
	if (!e && account)
		e = fill_account(f, cli_bytes(json_get_text(account, "name")),
				 json_get_text(account, "key"), text);
	if (e)
		return e;
	digest_of(&digest, f);
	if (!sign_verify(&f->key, digest.b, HASH_BYTES, &f->signature))
		return err_set(text, ERR_GENESIS,
			       "the entry of %s has an invalid signature; it "
			       "may have been changed after signing",
			       f->name);
	return ERR_OK;
}

const struct founder *founders_find(const struct founders *f,
				    const struct public_key *key)
{
	for (uint32_t i = 0; i < f->count; i++) {
		if (public_key_equal(&f->list[i].key, key))
			return &f->list[i];
	}
	return NULL;
}

const struct founder *founders_find_account(const struct founders *f,
					    const struct public_key *key)
{
	for (uint32_t i = 0; i < f->count; i++) {
		if (f->list[i].account.is_given &&
		    public_key_equal(&f->list[i].account.key, key))
			return &f->list[i];
	}
	return NULL;
}

static enum err add_entry(struct founders *f, const json_t *o,
			  struct err_text *text)
{
	struct founder *new = &f->list[f->count];
	enum err e;

	if (f->count == LIMIT_VALIDATORS)
		return err_set(text, ERR_GENESIS, "more than %u founders",
			       LIMIT_VALIDATORS);
	e = read_entry(new, o, text);
	if (e)
		return e;
	if (strcmp(new->chain_id, f->list[0].chain_id) != 0)
		return err_set(text, ERR_GENESIS,
			       "the entry of %s is for network %s, but the "
			       "entry of %s is for %s",
			       new->name, new->chain_id, f->list[0].name,
			       f->list[0].chain_id);
	if (founders_find(f, &new->key))
		return err_set(text, ERR_GENESIS,
			       "the key of %s appears in two entries",
			       new->name);

	const struct founder *twin =
		new->account.is_given
			? founders_find_account(f, &new->account.key)
			: NULL;

	if (twin)
		return err_set(text, ERR_GENESIS,
			       "%s and %s have the same account key",
			       twin->name, new->name);
	for (uint32_t i = 0; i < f->count; i++) {
		if (strcmp(new->name, f->list[i].name) == 0)
			return err_set(text, ERR_GENESIS,
				       "two founders are named %s", new->name);
		if (strcmp(founder_address(new),
			   founder_address(&f->list[i])) == 0)
			return err_set(text, ERR_GENESIS,
				       "%s and %s have the same address",
				       f->list[i].name, new->name);
	}
	f->count++;
	return ERR_OK;
}

/* Skip white space, counting lines. */
static const char *skip_blanks(const char *at, const char *end, unsigned *line)
{
	for (; at < end && strchr(" \t\r\n", *at) && *at; at++)
		*line += *at == '\n';
	return at;
}

static enum err read_all(struct founders *f, const char *path, const char *data,
			 size_t size, struct err_text *text)
{
	const char *end = data + size;
	struct err_text why = {""};
	unsigned line = 1;
	enum err e = ERR_OK;

	if (skip_blanks(data, end, &line) == end)
		return err_set(text, ERR_GENESIS, "%s is empty", path);
	line = 1;
	for (const char *at = skip_blanks(data, end, &line); !e && at < end;
	     at = skip_blanks(at, end, &line)) {
		json_error_t wrong;
		json_t *o = json_loadb(at, (size_t)(end - at),
				       JSON_DISABLE_EOF_CHECK |
					       JSON_REJECT_DUPLICATES,
				       &wrong);

		if (!o)
			return err_set(text, ERR_GENESIS, "%s:%u: %.120s", path,
				       line + (unsigned)wrong.line - 1,
				       wrong.text);
		e = add_entry(f, o, &why);
		json_decref(o);
		if (e)
			return err_set(text, e, "%s:%u: %.200s", path, line,
				       why.text);
		for (int i = 0; i < wrong.position; i++)
			line += at[i] == '\n';
		at += wrong.position;
	}
	return e;
}

enum err founders_read(struct founders *f, const char *path,
		       struct err_text *text)
{
	char *plain;
	enum err e = text_read_once(&plain, path, BYTES_MAX, NULL, text);

	if (e)
		return e == ERR_MALFORMED ? ERR_GENESIS : e;
	e = plain[0] ? json_bounds_check(
			       (struct bytes){(uint8_t *)plain, strlen(plain)},
			       JSON_BOUNDS_VALUES, text_origin(path), text)
		     : err_set(text, ERR_MALFORMED, "%s is empty", path);
	if (!e)
		e = read_all(f, text_origin(path), plain, strlen(plain), text);
	free(plain);
	return e;
}

enum err founders_add_accounts(const struct founders *f,
			       struct genesis *genesis, struct err_text *text)
{
	const struct founder *first = &f->list[0];
	uint64_t stake = setup_counts_heads(genesis) ? 1 : FOUNDER_STAKE;
	enum err e = ERR_OK;

	if (genesis->token.source)
		stake = 0;
	for (uint32_t i = 0; !e && i < f->count; i++) {
		const struct founder *one = &f->list[i];
		const bool has = one->account.is_given;

		if (has != first->account.is_given)
			return err_set(text, ERR_GENESIS,
				       "the entry of %s has an account, but "
				       "that of %s "
				       "has none; let it sign a new entry with "
				       "--account, or "
				       "list all accounts with --accounts",
				       has ? one->name : first->name,
				       has ? first->name : one->name);
		if (has)
			e = genesis_add_account(genesis, &one->account.key,
						stake, 0, one->account.name,
						text);
	}
	return e;
}

static enum err check_account(const struct founder *f,
			      const struct genesis *genesis,
			      struct err_text *text)
{
	const struct founder_account *a = &f->account;
	char hex[(2 * PUBLIC_KEY_BYTES) + 1];
	uint32_t index = 0;

	hex_encode(hex, a->key.b, PUBLIC_KEY_BYTES);
	if (setup_validator(genesis, &a->key))
		return err_set(
			text, ERR_GENESIS,
			"the account key of %s is a validator's node key; "
			"it needs a new entry with a separate key",
			f->name);
	if (!setup_find_account(genesis, &index, &a->key))
		return err_set(text, ERR_GENESIS,
			       "%s signed for the account key %s, which is "
			       "missing from the accounts of the genesis",
			       f->name, hex);
	if (a->name[0] &&
	    strcmp(a->name, genesis_account_name(genesis, index)) != 0)
		return err_set(text, ERR_GENESIS,
			       "%s signed for the account name \"%s\", but the "
			       "genesis gives its key the name \"%s\"; to have "
			       "no name "
			       "there, sign the entry with --account PUBKEY",
			       f->name, a->name,
			       genesis_account_name(genesis, index));
	return ERR_OK;
}

enum err founders_check(const struct founders *f, const struct genesis *genesis,
			struct err_text *text)
{
	for (uint32_t i = 0; i < f->count; i++) {
		const struct founder *one = &f->list[i];
		const struct genesis_validator *v =
			setup_validator(genesis, &one->key);

		if (strcmp(one->chain_id, genesis->chain_id) != 0)
			return err_set(text, ERR_GENESIS,
				       "the entry of %s is for network %s, but "
				       "the genesis is for %s",
				       one->name, one->chain_id,
				       genesis->chain_id);
		if (!v)
			return err_set(
				text, ERR_GENESIS,
				"founder %s is not a validator in the genesis",
				one->name);
		if (v->weight != one->weight || strcmp(v->name, one->name) != 0)
			return err_set(text, ERR_GENESIS,
				       "%s signed for weight %" PRIu64
				       ", but the genesis has %s with %" PRIu64,
				       one->name, one->weight, v->name,
				       v->weight);
		if (one->account.is_given && check_account(one, genesis, text))
			return ERR_GENESIS;
	}
	return ERR_OK;
}
