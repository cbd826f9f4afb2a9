#include "cli/setup/setup.h"

#include "base/owner.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/input.h"
#include "cli/setup/genesis_council.h"
#include "crypto/keystore.h"
#include "governance/param_value.h"
#include "storage/signlog.h"
#include "cli/signing/action_spec.h"
#include "cli/signing/office_spec.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum err setup_folder(const char *path, struct err_text *text)
{
	if (owner_mkdir(path, 0700) == 0)
		return file_sync_folder(path, text);
	return errno == EEXIST
		       ? ERR_OK
		       : file_fail(text, errno, "create directory", path);
}

/* The key first: a log beside a key that was there would let it sign twice. */
enum err setup_node_key(const char *keys, const struct secret_key *key,
			const struct passphrase *passphrase,
			struct err_text *text)
{
	const enum err e = keystore_create(keys, "node", key, passphrase,
					   KEY_COST_MODERATE, text);

	return e ? e : setup_first_sign_log(keys, secret_key_public(key), text);
}

enum err setup_first_sign_log(const char *keys, const struct public_key *key,
			      struct err_text *text)
{
	const struct signlog_identity identity = {.key = *key};
	char path[FILE_PATH_BYTES], log[FILE_PATH_BYTES];
	enum err e = file_path(log, keys, "sign.log");

	if (!e)
		e = keystore_path(path, keys, "node");
	if (e)
		return e;
	e = signlog_create(log, &identity, text);
	if (e == ERR_FILE_EXISTS)
		err_set(text, e,
			"%s belongs to a previous node key; restore that key, "
			"or move the sign log to where that key is",
			log);
	if (e)
		unlink(path);
	return e;
}

enum err setup_sign_log(const char *dir, const struct genesis *genesis,
			const struct public_key *key, struct err_text *text)
{
	struct signlog_identity identity = {.key = *key};
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, dir, "keys/sign.log");

	genesis_hash(&identity.genesis, genesis);
	return e ? e : signlog_create(path, &identity, text);
}

enum err setup_genesis(struct genesis *genesis, const char *chain_id, bool fast,
		       struct err_text *text)
{
	size_t size = strlen(chain_id);

	if (size == 0 || size >= sizeof(genesis->chain_id))
		return err_set(text, ERR_GENESIS,
			       "the network name (--chain-id) must have 1 to "
			       "%zu characters",
			       sizeof(genesis->chain_id) - 1);
	memcpy(genesis->chain_id, chain_id, size + 1);
	genesis->time_ms = clock_wall_ms();
	genesis->protocol = PROTOCOL_VERSION;
	if (fast)
		genesis_params_fast(genesis);
	return ERR_OK;
}

const struct genesis_validator *setup_validator(const struct genesis *genesis,
						const struct public_key *key)
{
	for (uint32_t i = 0; i < genesis->validator_count; i++) {
		if (public_key_equal(&genesis->validators[i].key, key))
			return &genesis->validators[i];
	}
	return NULL;
}

bool setup_find_account(const struct genesis *genesis, uint32_t *index,
			const struct public_key *key)
{
	for (*index = 0; *index < genesis->account_count; ++*index) {
		if (public_key_equal(&genesis->accounts[*index].key, key))
			return true;
	}
	return false;
}

void setup_short_hash(char out[SETUP_SHORT_BYTES], const struct hash *hash)
{
	char hex[HASH_HEX_BYTES];

	hash_hex(hex, hash);
	for (int i = 0; i < SETUP_SHORT_BYTES; i++)
		out[i] = i % 5 == 4 ? '-' : hex[i / 5 * 4 + i % 5];
	out[SETUP_SHORT_BYTES - 1] = '\0';
}

enum err setup_check_hash(const char *given, const struct hash *hash,
			  struct err_text *text)
{
	char digits[HASH_HEX_BYTES], expected[SETUP_SHORT_BYTES];
	uint8_t bytes[HASH_BYTES];
	size_t size = 0;

	for (const char *c = given; *c && size < sizeof(digits); c++) {
		if (*c != '-' && *c != ' ')
			digits[size++] = *c;
	}
	if ((size != SETUP_SHORT_DIGITS && size != 2 * HASH_BYTES) ||
	    !hex_decode(bytes, size / 2, digits, size))
		return err_set(text, ERR_USAGE,
			       "--genesis-hash takes 64 hex digits, or the "
			       "%d-digit short hash that genesis show prints",
			       SETUP_SHORT_DIGITS);
	if (memcmp(bytes, hash->b, size / 2) == 0)
		return ERR_OK;
	setup_short_hash(expected, hash);
	return err_set(
		text, ERR_CHECK_FAILED,
		"the genesis has the short hash %s, which does not match "
		"--genesis-hash; check that everyone has the same file",
		expected);
}

enum err setup_offices(struct cli *cli, struct genesis *genesis,
		       struct err_text *text)
{
	const char *office;
	enum err e = ERR_OK;

	for (int at = 0;
	     !e && (office = cli_option_next(cli, "office", &at));) {
		if (genesis->office_count == OFFICES_MAX)
			return err_set(text, ERR_USAGE, "more than %u offices",
				       OFFICES_MAX);
		e = office_spec_parse(
			&genesis->offices[genesis->office_count++], office,
			text);
	}
	return e;
}

enum err setup_council(struct cli *cli, struct genesis *genesis,
		       const char *keys, struct err_text *text)
{
	const char *council = cli_option(cli, "council");
	const char *registrars = cli_option(cli, "registrars");
	enum err e =
		council ? genesis_parse_council(genesis, keys, council, text)
			: ERR_OK;
	const char *trustees = cli_option(cli, "trustees");

	if (!e && registrars)
		e = genesis_parse_registrars(genesis, keys, registrars, text);
	if (!e && trustees)
		e = genesis_parse_trustees(genesis, keys, trustees, text);
	return e;
}

/* Earlier versions have known faults. A test network may have them, so that
 * operators can rehearse an upgrade. */
static enum err set_protocol(const struct cli *cli, struct genesis *genesis,
			     uint64_t value, struct err_text *text)
{
	if (value < PROTOCOL_VERSION_FIRST || value > PROTOCOL_VERSION)
		return err_set(
			text, ERR_PARAMETER_BOUNDS,
			"protocol: this program supports versions %u to %u",
			PROTOCOL_VERSION_FIRST, PROTOCOL_VERSION);
	if (value != genesis->protocol && cli->command != CLI_TESTNET_UP)
		return err_set(
			text, ERR_USAGE,
			"omit --param protocol: a new network gets the newest "
			"version, and only a vote changes it; to rehearse an "
			"upgrade, give that "
			"parameter to `bcai-gov testnet up`");
	genesis->protocol = (uint32_t)value;
	return ERR_OK;
}

static enum err set_param(const struct cli *cli, struct genesis *genesis,
			  const char *name, const char *input,
			  struct err_text *text)
{
	const struct token_unit token = token_unit_of(&genesis->token);
	const size_t index = genesis_param_find(name);
	struct governance_param_info info = {.name = "protocol",
					     .unit = PARAM_UNIT_NUMBER,
					     .max = UINT64_MAX};
	uint64_t value;

	if (index < GENESIS_PARAM_COUNT)
		genesis_param_info(&info, index);
	if (strcmp(name, info.name) != 0) {
		action_spec_unknown_parameter(name, text);
		return parse_u64(input, &value) ? ERR_PARAMETER_BOUNDS
						: ERR_USAGE;
	}
	if (param_parse(&value, &info, input, token, text))
		return ERR_USAGE;
	if (param_check_range(&info, value, token, text))
		return ERR_PARAMETER_BOUNDS;
	return index < GENESIS_PARAM_COUNT
		       ? genesis_param_set(genesis, name, value, text)
		       : set_protocol(cli, genesis, value, text);
}

bool setup_counts_heads(const struct genesis *genesis)
{
	return genesis->governance.value[PARAM_MEMBERS_EQUAL] != 0;
}

static enum err take_params(struct cli *cli, struct genesis *genesis,
			    bool is_early, struct err_text *text)
{
	const char *pair;
	enum err e = ERR_OK;
	int at = 0;

	while (!e && (pair = cli_option_next(cli, "param", &at))) {
		const char *equals = strchr(pair, '=');
		char *name;

		if (!equals)
			return err_set(text, ERR_USAGE,
				       "--param takes KEY=VALUE, not "
				       "\"%.64s\"",
				       pair);
		name = strndup(pair, (size_t)(equals - pair));
		if (!name)
			return ERR_NO_MEMORY;
		if (!is_early || strcmp(name, "protocol") == 0 ||
		    strcmp(name, "members.equal") == 0)
			e = set_param(cli, genesis, name, equals + 1, text);
		free(name);
	}
	return e;
}

enum err setup_early_params(struct cli *cli, struct genesis *genesis,
			    struct err_text *text)
{
	return take_params(cli, genesis, true, text);
}

enum err setup_params(struct cli *cli, struct genesis *genesis,
		      struct err_text *text)
{
	return take_params(cli, genesis, false, text);
}

enum err setup_passphrase(struct cli *cli, struct passphrase **out,
			  const char *prompt, struct err_text *text)
{
	const char *given = getenv(PASSPHRASE_ENVIRONMENT);

	*out = NULL;
	if (!cli_flag(cli, "encrypt") && !cli_option(cli, "passphrase-file")) {
		if (!given || !given[0])
			return ERR_OK;
		cli_note(cli,
			 "encrypting the key with the passphrase in %s, "
			 "because that variable is set",
			 PASSPHRASE_ENVIRONMENT);
	}
	return input_passphrase(cli, out, prompt, true, text);
}
