#include "cli/signing/action_spec.h"

#include "admin/json/action_json.h"
#include "admin/json/genesis_json.h"
#include "admin/json/json.h"
#include "base/hex.h"
#include "base/nearest.h"
#include "base/protocol.h"
#include "base/text.h"
#include "chain/abi.h"
#include "cli/core/amounts.h"
#include "cli/core/network_rules.h"
#include "cli/core/option_values.h"
#include "cli/signing/address_spec.h"
#include "cli/signing/amount_spec.h"
#include "cli/signing/assets.h"
#include "cli/signing/call_arguments.h"
#include "cli/signing/call_defaults.h"
#include "cli/signing/payload.h"
#include "cli/signing/resolve_id.h"
#include "cli/signing/resolve_node.h"
#include "cli/signing/safe_import.h"
#include "cli/signing/sign.h"
#include "cli/signing/office_spec.h"
#include "governance/bridge/chain_names.h"
#include "governance/hidden/named_trustees.h"
#include "governance/members/general_appeal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WORDS_MAX      12
#define CALL_WORDS_MAX 40
#define LINE_MAX       (2 * LIMIT_CALL_BYTES + 2048)

/* One SPEC, taken apart at its blanks. */
struct spec {
	struct arena *arena;
	const char *keys;
	struct cli *cli;	     /* NULL: no node is asked for names */
	char *words[CALL_WORDS_MAX]; /* in the arena; the first is the kind */
	int count;
	const char *form; /* what the kind takes, for errors */
	struct call_omitted omitted;
	uint64_t chain; /* the action's EVM chain, once it is read */
	struct err_text *text;
};

static enum err bad(const struct spec *s, const char *what, const char *word)
{
	return err_set(s->text, ERR_USAGE,
		       "--action '%s': %s \"%.66s\"; expected: %s", s->words[0],
		       what, word, s->form);
}

/* strsep, but a name in double quotes stays whole. */
static char *next_word(char **rest, const char *separators)
{
	char *word = *rest, *at = word;
	bool is_quoted = false;

	if (!word)
		return NULL;
	for (; *at && (is_quoted || !strchr(separators, *at)); at++)
		is_quoted ^= *at == '"';
	*rest = *at ? at + 1 : NULL;
	*at = '\0';
	return word;
}

/* In a call, signatures and lists can contain blanks too. */
static char *next_call_word(char **rest)
{
	char *word = *rest, *at = word;
	bool is_quoted = false;
	int depth = 0;

	if (!word)
		return NULL;
	for (; *at && (is_quoted || depth > 0 || !strchr(" \t", *at)); at++) {
		is_quoted ^= *at == '"';
		if (!is_quoted)
			depth += !!strchr("([", *at) - !!strchr(")]", *at);
		else if (*at == '\\' && at[1])
			at++;
	}
	*rest = *at ? at + 1 : NULL;
	*at = '\0';
	return word;
}

static enum err split(struct spec *s, const char *line)
{
	size_t size = strlen(line);
	char *copy = arena_alloc(s->arena, size + 1), *rest = copy, *word;
	const bool is_call = !strncmp(line, "call", 4) ||
			     !strncmp(line, "treasury-call", 13);

	if (!copy)
		return ERR_NO_MEMORY;
	memcpy(copy, line, size + 1);
	while ((word = is_call ? next_call_word(&rest)
			       : next_word(&rest, " \t")) != NULL) {
		if (word[0] == '\0')
			continue;
		if (s->count == (is_call ? CALL_WORDS_MAX : WORDS_MAX))
			return err_set(s->text, ERR_USAGE,
				       "--action '%.40s…': too many arguments",
				       line);
		s->words[s->count++] = word;
	}
	return ERR_OK;
}

/* ---- Words ---- */

static enum err take_number(const struct spec *s, const char *word,
			    uint64_t max, uint64_t *out)
{
	if (!parse_u64(word, out) || *out > max)
		return bad(s, "invalid or out-of-range number", word);
	return ERR_OK;
}

static enum err take_u32(const struct spec *s, const char *word, uint32_t *out)
{
	uint64_t number;
	enum err e = take_number(s, word, UINT32_MAX, &number);

	if (!e)
		*out = (uint32_t)number;
	return e;
}

static const char *unquote(char *word)
{
	size_t size = strlen(word);

	if (size < 2 || word[0] != '"' || word[size - 1] != '"')
		return word;
	word[size - 1] = '\0';
	return word + 1;
}

static enum err take_account(const struct spec *s, char *word,
			     struct public_key *out)
{
	const char *name = unquote(word);

	return s->cli ? id_resolve_candidate(s->cli, out, name, s->text)
		      : cli_find_key(out, s->keys, name, s->text);
}

static enum err take_node(const struct spec *s, char *word,
			  struct public_key *out)
{
	const char *name = unquote(word);

	return s->cli ? resolve_node(s->cli, out, name, s->text)
		      : cli_find_key(out, s->keys, name, s->text);
}

static enum err take_hash(const struct spec *s, const char *word,
			  struct hash *out)
{
	if (hex_decode(out->b, HASH_BYTES, word, strlen(word)))
		return ERR_OK;
	return bad(s, "invalid hash (not 64 hex digits)", word);
}

static const char *without_0x(const char *word)
{
	return strncmp(word, "0x", 2) == 0 ? word + 2 : word;
}

static enum err take_address(const struct spec *s, const char *word,
			     struct evm_address *out)
{
	char text[EVM_ADDRESS_TEXT_BYTES + 1]; /* one more: too long */

	snprintf(text, sizeof(text), "0x%s",
		 without_0x(address_spec_bare(word)));
	if (evm_address_parse(out, text))
		return address_spec_check(word, s->chain, s->text);
	return bad(s, "invalid address (not 40 hex digits, or wrong checksum)",
		   word);
}

static enum err take_chain(struct spec *s, uint64_t *out)
{
	const enum err e = take_number(s, s->words[1], UINT64_MAX, &s->chain);

	*out = s->chain;
	return e;
}

static void warn_of_base_units(const struct spec *s, const char *word,
			       const char *unit, int decimals)
{
	char whole[U256_DECIMAL_BYTES];

	if (s->cli && amount_spec_is_suspect(whole, word, decimals))
		cli_note(s->cli,
			 "warning: the amount %.80s is in base units and means "
			 "%s %ss; for whole %ss, append the unit, as in 10%ss",
			 word, whole, unit, unit, unit);
}

static enum err take_coins(const struct spec *s, const char *word,
			   struct u256 *out)
{
	const char *coin = amount_spec_coin(word, s->chain);

	if (!amount_spec_parse(out, word, coin, U256_COIN_PLACES))
		return bad(s, "invalid amount", word);
	warn_of_base_units(s, word, "coin", U256_COIN_PLACES);
	return ERR_OK;
}

static int token_decimals(const struct spec *s, const struct action *payment)
{
	/* Shared by all actions, because an election reads up to 64 lists. */
	static struct assets assets;
	struct action trial = *payment;

	/* A simulation needs a valid amount. */
	trial.transfer.amount.b[U256_BYTES - 1] = 1;
	return s->cli ? assets_decimals(&assets, s->cli, &trial)
		      : DECIMALS_UNKNOWN;
}

static enum err take_tokens(const struct spec *s, const char *word,
			    struct action *a)
{
	const int decimals = token_decimals(s, a);
	char whole[U256_DECIMAL_BYTES];

	if (!amount_spec_parse(&a->transfer.amount, word, "token", decimals))
		return err_set(
			s->text, ERR_USAGE,
			"--action '%s': invalid amount \"%.40s\"; %s base "
			"units: 1.5 tokens are 1.5e6 if the token has 6 "
			"decimals, and 1.5e18 if it has 18",
			s->words[0], word,
			decimals == DECIMALS_UNKNOWN
				? "no node reports the token's decimals; check "
				  "its address, or give"
				: "write 1.5tokens, or give");
	if (decimals < (int)U256_COIN_PLACES && strstr(word, "e18") &&
	    amount_spec_is_suspect(whole, word, decimals))
		return err_set(
			s->text, ERR_PREDICTED_LOSS,
			"the amount %.40s would pay %.80s tokens, because "
			"the token has %d decimals; give whole tokens, "
			"as in 10tokens",
			word, whole, decimals);
	warn_of_base_units(s, word, "token", decimals);
	if (amount_spec_has_unit(word, "token"))
		cli_note(s->cli,
			 "%.80s is converted with %d decimals, according to "
			 "the node",
			 word, decimals);
	return ERR_OK;
}

/* The asset `token` is the network's token on the action's chain. */
static enum err take_token(const struct spec *s, const char *word,
			   struct evm_address *out)
{
	struct chain_contracts contracts;
	json_t *chains, *row;
	bool found = false;
	size_t i;

	if (strlen(word) >= EVM_ADDRESS_BYTES)
		return take_address(s, word, out);
	if (strcasecmp(word, "token") != 0)
		return bad(s,
			   "the asset must be coin, token or a token's "
			   "address, not",
			   word);
	chains = s->cli ? rules_lookup(s->cli, "chain.status", NULL) : NULL;
	json_array_foreach (chains, i, row)
		if (json_get_number(row, "chain") == s->chain)
			found = json_get_contracts(
				json_object_get(row, "contracts"), &contracts);
	json_decref(chains);
	if (!found)
		return bad(s,
			   "no node reports the network's token on this chain, "
			   "so give its address instead of",
			   word);

	/* With a voting token, the contracts may have a placeholder. */
	const struct power_token *voting = cli_power_token(s->cli);

	if (voting && voting->chain != s->chain)
		return bad(s,
			   "the network's token is on another chain, so give "
			   "an address instead of",
			   word);
	*out = voting ? voting->address : contracts.token;
	return ERR_OK;
}

static enum err take_points(const struct spec *s, const char *word,
			    uint64_t *out)
{
	const struct bytes text = {(const uint8_t *)word, strlen(word)};

	return decimal_parse(out, text, 3)
		       ? ERR_OK
		       : bad(s, "invalid points (at most three decimals)",
			     word);
}

/* ---- Kinds ---- */

static enum err read_text(struct spec *s, struct action *a, const char *line)
{
	const char *text = line + strlen("text");
	size_t size;
	char *copy;

	text += strspn(text, " \t");
	size = strlen(text);
	copy = arena_alloc(s->arena, size + 1);
	if (!copy)
		return ERR_NO_MEMORY;
	memcpy(copy, text, size + 1);
	a->text.text = (struct bytes){(const uint8_t *)copy, size};
	return ERR_OK;
}

#define SUGGEST_DISTANCE_MAX 4u

enum err action_spec_unknown_parameter(const char *name, struct err_text *text)
{
	struct governance_param_info info, best = {.name = ""};
	size_t least = SUGGEST_DISTANCE_MAX + 1;

	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		size_t distance;

		genesis_param_info(&info, i);
		distance = nearest_distance(name, info.name);
		if (distance < least) {
			least = distance;
			best = info;
		}
	}
	if (!best.name[0])
		return err_set(text, ERR_USAGE,
			       "unknown parameter \"%.47s\"; the params "
			       "command lists all parameters",
			       name);
	return err_set(text, ERR_USAGE,
		       "unknown parameter \"%.47s\"; did you mean \"%s\"? The "
		       "params command lists all parameters",
		       name, best.name);
}

/* The value can contain spaces, as in "14 d". */
static enum err read_parameter(struct spec *s, struct action *a)
{
	char *name = s->words[1], *value;
	struct governance_param_info info;

	for (char *at = name; at < s->words[s->count - 1]; at++)
		if (*at == '\0')
			*at = ' ';
	value = strchr(name, '=');
	if (!value)
		return bad(s, "missing =VALUE after", name);
	*value++ = '\0';
	name = text_trim(name);
	a->parameter.key = cli_bytes(name);
	if (genesis_param_find(name) == GENESIS_PARAM_COUNT)
		return action_spec_unknown_parameter(name, s->text);
	if (!governance_param_lookup(&info, a->parameter.key, PROTOCOL_VERSION))
		return err_set(s->text, ERR_USAGE,
			       "%.47s is fixed by the genesis", name);
	if (s->cli && info.unit == PARAM_UNIT_TOKENS)
		amounts_find_unit(s->cli);
	return param_parse(&a->parameter.value, &info, value, amounts_unit(),
			   s->text);
}

static enum err read_reputation(struct spec *s, struct action *a)
{
	enum err e = take_account(s, s->words[1], &a->reputation.account);

	a->reputation.kind = contribution_from_name(s->words[2]);
	if (!e && a->reputation.kind == 0)
		return bad(s,
			   "CONTRIBUTION is code_commit, bug_report, "
			   "security_audit, documentation, community_support, "
			   "research or governance_proposal, not",
			   s->words[2]);
	if (!e)
		e = take_points(s, s->words[3], &a->reputation.points);
	return e;
}

static enum err read_validators(struct spec *s, struct action *a)
{
	bool adds = strcmp(s->words[1], "add") == 0;
	enum err e;

	if (!adds && strcmp(s->words[1], "remove") != 0)
		return bad(s, "unknown operation", s->words[1]);
	if (s->count != (adds ? 4 : 3))
		return bad(s, "wrong number of arguments after", s->words[1]);
	e = take_node(s, s->words[2], &a->validators.key);
	if (!e && adds)
		e = take_number(s, s->words[3], LIMIT_VALIDATOR_WEIGHT,
				&a->validators.weight);
	if (!e && adds && a->validators.weight == 0)
		e = bad(s, "the weight must be above 0, not", s->words[3]);
	return e;
}

_Static_assert(LIMIT_COUNCIL == LIMIT_REGISTRARS, "one reader serves both");

static enum err read_members(struct spec *s, struct key_list *out, char *list)
{
	struct public_key *members =
		arena_alloc(s->arena, LIMIT_COUNCIL * sizeof(*members));
	char *rest = list, *word;
	uint32_t count = 0;

	if (!members)
		return ERR_NO_MEMORY;
	if (out->count > 0)
		return bad(s, "unexpected second list of members", list);
	while ((word = next_word(&rest, ",")) != NULL) {
		enum err e;

		if (count == LIMIT_COUNCIL)
			return bad(s, "more than 32 members, starting at",
				   word);
		e = take_account(s, word, &members[count++]);
		if (e)
			return e;
	}
	*out = payload_key_list(members, count);
	return ERR_OK;
}

/* Without `delayed`, more than half may act with a delay. */
static enum err read_council(struct spec *s, struct action *a)
{
	struct key_list members = {NULL, 0};
	uint64_t at_once = 0, delayed = 0;
	enum err e = ERR_OK;

	if (s->count == 2 && strcmp(s->words[1], "none") == 0)
		return ERR_OK;
	for (int i = 1; !e && i < s->count; i++) {
		char *word = s->words[i];

		if (strncmp(word, "threshold=", 10) == 0)
			e = take_number(s, word + 10, LIMIT_COUNCIL, &at_once);
		else if (strncmp(word, "delayed=", 8) == 0)
			e = take_number(s, word + 8, LIMIT_COUNCIL, &delayed);
		else
			e = read_members(s, &members, word);
	}
	if (e)
		return e;
	if (at_once == 0)
		return bad(s, "missing threshold=N near", s->words[1]);
	a->council.members = members.list;
	a->council.count = members.count;
	if (delayed == 0)
		delayed = a->council.count / 2 + 1;
	a->council.threshold = (uint32_t)at_once;
	a->council.threshold_delayed =
		(uint32_t)(delayed < at_once ? delayed : at_once);
	return ERR_OK;
}

static enum err read_registrars(struct spec *s, struct action *a)
{
	uint64_t threshold = 0;
	enum err e = ERR_OK;

	if (s->count == 2 && strcmp(s->words[1], "none") == 0)
		return ERR_OK;
	for (int i = 1; !e && i < s->count; i++) {
		char *word = s->words[i];

		if (strncmp(word, "threshold=", 10) == 0)
			e = take_number(s, word + 10, LIMIT_REGISTRARS,
					&threshold);
		else
			e = read_members(s, &a->registrars.members, word);
	}
	if (!e && threshold == 0)
		return bad(s, "missing threshold=N near", s->words[1]);
	a->registrars.threshold = (uint32_t)threshold;
	return e;
}

static enum err read_trustees(struct spec *s, struct action *a)
{
	struct public_key *keys =
		arena_alloc(s->arena, NAMED_TRUSTEES_MAX * sizeof(*keys));
	char *rest = s->words[1], *word = NULL;
	uint32_t count = 0;
	enum err e = keys ? ERR_OK : ERR_NO_MEMORY;

	if (strcmp(rest, "validators") == 0)
		return ERR_OK;
	while (!e && (word = next_word(&rest, ",")) != NULL) {
		if (count == NAMED_TRUSTEES_MAX)
			return bad(s, "more than 7 trustees, starting at",
				   word);
		e = take_node(s, word, &keys[count++]);
	}
	if (!e && count == 0)
		return bad(s, "missing node keys after", s->words[0]);
	if (!e)
		a->trustees = payload_key_list(keys, count);
	return e;
}

static enum err read_appeal(struct spec *s, struct action *a)
{
	if (strcmp(s->words[1], "all") != 0)
		return take_u32(s, s->words[1], &a->appeal.act);
	a->appeal.act = APPEAL_GENERAL;
	return ERR_OK;
}

static enum err read_appeal_result(struct spec *s, struct action *a)
{
	return take_u32(s, s->words[1], &a->appeal_result.proposal);
}

static enum err read_upgrade(struct spec *s, struct action *a)
{
	const bool cancels = strcmp(s->words[1], "cancel") == 0;
	enum err e;

	if (cancels ? s->count > 3 : s->count != 4)
		return bad(s, "wrong number of arguments after", s->words[0]);
	if (cancels) {
		a->upgrade.height = UPGRADE_CANCEL_HEIGHT;
		a->upgrade.version = UPGRADE_VERSION_IN_FORCE;
		return s->count == 2
			       ? ERR_OK
			       : take_u32(s, s->words[2], &a->upgrade.version);
	}
	e = take_u32(s, s->words[1], &a->upgrade.version);
	if (!e)
		e = take_hash(s, s->words[2], &a->upgrade.build);
	if (!e)
		e = take_number(s, s->words[3], UINT64_MAX, &a->upgrade.height);
	return e;
}

static enum err read_transfer(struct spec *s, struct action *a)
{
	struct action_transfer *t = &a->transfer;
	enum err e = take_chain(s, &t->chain);
	const char *coin = e ? NULL : chain_known_coin(t->chain);

	t->has_token = strcasecmp(s->words[2], "coin") != 0 &&
		       (!coin || strcasecmp(s->words[2], coin) != 0);
	if (!e && t->has_token)
		e = take_token(s, s->words[2], &t->token);
	if (!e)
		e = take_address(s, s->words[3], &t->to);
	if (!e)
		e = t->has_token ? take_tokens(s, s->words[4], a)
				 : take_coins(s, s->words[4], &t->amount);
	return e;
}

static enum err read_data(struct spec *s, struct bytes *out, const char *word)
{
	const char *digits = without_0x(word);
	size_t size = strlen(digits) / 2;
	uint8_t *data = arena_alloc(s->arena, size + 1);

	if (!data)
		return ERR_NO_MEMORY;
	if (digits[0] && !hex_decode(data, size, digits, strlen(digits)))
		return bad(s, "DATA must be hexadecimal, not", word);
	*out = (struct bytes){data, size};
	return ERR_OK;
}

/* Zeros are what the slot of a contract that is no proxy holds. Taken as "none"
 * they would promise a comparison that nobody makes. */
static enum err read_implementation(struct spec *s, struct evm_address *out,
				    const char *word)
{
	enum err e = take_address(s, word, out);

	if (!e && evm_address_is_zero(out))
		return bad(s, "the implementation cannot be the zero address",
			   word);
	return e;
}

static enum err read_returns(struct spec *s, struct action_call *c,
			     const char *word)
{
	c->require_true = strcmp(word, "true") == 0;
	s->omitted.returns = false;
	return c->require_true || strcmp(word, "any") == 0
		       ? ERR_OK
		       : bad(s, "returns= takes true or any, not", word);
}

/* Remove the return types from "name(types)(return types)". */
static void take_return_types(struct spec *s, char *word)
{
	char *returns = strstr(word, ")(");

	if (!returns)
		return;
	s->omitted.is_boolean = strcmp(returns, ")(bool)") == 0;
	if (!s->omitted.is_boolean)
		s->omitted.returns = false;
	returns[1] = '\0';
}

/* The signature must match the selector. It is kept only if it also decodes the
 * arguments. */
static enum err read_signature(struct spec *s, struct action_call *c,
			       char *word)
{
	struct abi_signature signature;
	struct reader r;

	take_return_types(s, word);

	const bool is_valid = abi_signature_parse(&signature, cli_bytes(word));

	if (!abi_begin(&r, c->data, is_valid ? signature.canonical : word))
		return bad(s, "DATA does not start with the selector of", word);

	json_t *arguments = is_valid ? abi_decode(&signature, c->data) : NULL;

	if (arguments)
		c->signature = cli_bytes(word);
	else if (s->cli)
		cli_note(s->cli,
			 "warning: DATA is not the standard encoding for "
			 "%.80s, so voters will see only hex digits",
			 word);
	json_decref(arguments);
	return ERR_OK;
}

/* Replace Solidity's aliases uint and int, because selectors use full types. */
static struct bytes expand_aliases(struct arena *arena, const char *word)
{
	const size_t capacity = 2 * strlen(word);
	uint8_t *out = arena_alloc(arena, capacity);
	struct writer w;

	if (!out)
		return cli_bytes(word);
	writer_init(&w, out, capacity);
	while (*word) {
		const size_t size = strcspn(word, "(),[ ");

		write_bytes(&w, word, size);
		if ((size == 3 && strncmp(word, "int", size) == 0) ||
		    (size == 4 && strncmp(word, "uint", size) == 0))
			write_bytes(&w, "256", 3);
		word += size;
		if (*word)
			write_bytes(&w, word++, 1);
	}
	return (struct bytes){out, w.size};
}

/* Read a signature and its arguments in place of DATA, and advance *next. */
static enum err read_function(struct spec *s, struct action_call *c, int *next)
{
	char *const *arguments = s->words + *next;
	char *word = arguments[-1];
	struct abi_signature signature;
	struct err_text cause = {""};

	take_return_types(s, word);
	c->signature = expand_aliases(s->arena, word);
	if (!abi_signature_parse(&signature, c->signature))
		return err_set(
			s->text, ERR_USAGE,
			"--action '%s': invalid signature \"%.80s\"; write "
			"full types, as in approve(address,uint256)",
			s->words[0], word);
	*next += (int)signature.arguments->size;
	if (*next > s->count)
		return bad(s, "too few arguments for", word);
	if (call_arguments_encode_words(&c->data, s->arena, &signature,
					arguments, &cause))
		return err_set(s->text, ERR_USAGE, "--action '%s': %.60s: %s",
			       s->words[0], word, cause.text);
	return ERR_OK;
}

/* An older network would refuse a call with a signature. */
static void drop_unsupported_signature(const struct spec *s, struct action *a)
{
	if (a->kind != ACTION_CALL || a->call.signature.size == 0 ||
	    (s->cli && !cli_signs_offline(s->cli) &&
	     rules_protocol(s->cli) >= PROTOCOL_CALL_SIGNATURES))
		return;
	a->call.signature = (struct bytes){NULL, 0};
	if (s->cli)
		cli_note(s->cli,
			 "the proposal omits the function signature, because "
			 "no node reports a protocol version that stores it");
}

static enum err read_call(struct spec *s, struct action *a)
{
	struct action_call *c = &a->call;
	enum err e = take_chain(s, &c->chain);
	int next = 4;

	s->omitted = (struct call_omitted){
		.gas = true, .code = true, .returns = true};
	if (!e)
		e = take_address(s, s->words[2], &c->target);
	if (!e)
		e = strchr(s->words[3], '(')
			    ? read_function(s, c, &next)
			    : read_data(s, &c->data, s->words[3]);
	for (int i = next; !e && i < s->count; i++) {
		char *word = s->words[i];

		if (strncmp(word, "gas=", 4) == 0) {
			e = take_number(s, word + 4, UINT64_MAX, &c->gas);
			if (!e && c->gas == 0)
				e = bad(s, "the gas must be above 0, not",
					word + 4);
			s->omitted.gas = false;
		} else if (strncmp(word, "value=", 6) == 0) {
			e = take_coins(s, word + 6, &c->value);
		} else if (strncmp(word, "code=", 5) == 0) {
			e = take_hash(s, without_0x(word + 5), &c->code_hash);
			s->omitted.code = false;
		} else if (strncmp(word, "returns=", 8) == 0) {
			e = read_returns(s, c, word + 8);
		} else if (strncmp(word, "sig=", 4) == 0) {
			e = read_signature(s, c, word + 4);
		} else if (strncmp(word, "implementation=", 15) == 0) {
			e = read_implementation(s, &c->implementation,
						word + 15);
		} else {
			e = bad(s, "unknown argument", word);
		}
	}
	if (!e && !s->cli && (s->omitted.gas || s->omitted.code))
		e = bad(s, "gas=N and code=HASH are required to call",
			s->words[2]);
	if (!e)
		drop_unsupported_signature(s, a);
	return e;
}

static enum err read_reconcile(struct spec *s, struct action *a)
{
	const char *word = s->words[2];
	const char *digits = word + (word[0] == '-' || word[0] == '+');
	uint64_t micro;

	if (!option_value_tokens(&micro, digits) ||
	    micro > (uint64_t)RECONCILE_MAX)
		return bad(s, "invalid or out-of-range number of tokens", word);
	a->reconcile.correction =
		word[0] == '-' ? -(int64_t)micro : (int64_t)micro;
	return take_number(s, s->words[1], UINT64_MAX, &a->reconcile.chain);
}

static enum err read_close_chain(struct spec *s, struct action *a)
{
	struct action_close_chain *c = &a->close_chain;
	enum err e = take_chain(s, &c->chain);

	if (e || s->count == 2)
		return e;
	if (strncmp(s->words[2], "stake-to=", 9) != 0)
		return bad(s, "unknown argument", s->words[2]);
	e = take_address(s, s->words[2] + 9, &c->stake_to);
	/* Zeros would be signed as "no recipient". */
	if (!e && evm_address_is_zero(&c->stake_to))
		return bad(s, "stake-to cannot be the zero address",
			   s->words[2] + 9);
	return e;
}

static enum err read_office(struct spec *s, struct action *a)
{
	return office_spec_read(&a->office, s->words + 1, s->count - 1,
				s->text);
}

static enum err read_dismiss(struct spec *s, struct action *a)
{
	const enum err e =
		office_spec_name(a->dismiss.name, s->words[1], s->text);

	return e ? e : take_account(s, s->words[2], &a->dismiss.account);
}

static enum err read_override(struct spec *s, struct action *a)
{
	return take_u32(s, s->words[1], &a->override.proposal);
}

/* ---- The table ---- */

static const struct {
	enum action_kind kind;
	int fewest, most; /* words, with the kind */
	const char *form;
	enum err (*read)(struct spec *s, struct action *a);
} KINDS[] = {
	{ACTION_PARAMETER, 2, WORDS_MAX, "parameter KEY=VALUE", read_parameter},
	{ACTION_REPUTATION, 4, 4, "reputation KEY CONTRIBUTION POINTS",
	 read_reputation},
	{ACTION_VALIDATORS, 3, 4,
	 "validators add NODE WEIGHT, or validators remove NODE",
	 read_validators},
	{ACTION_COUNCIL, 2, 4,
	 "council threshold=N [delayed=M] KEY,KEY,…, or council none",
	 read_council},
	{ACTION_REGISTRARS, 2, 3,
	 "registrars threshold=N KEY,\"A NAME\",…, or registrars none",
	 read_registrars},
	{ACTION_DISMISS, 3, 3, "dismiss OFFICE MEMBER", read_dismiss},
	{ACTION_OFFICE, 3, 11,
	 "office " OFFICE_SPEC_FORM ", or office NAME none", read_office},
	{ACTION_TRUSTEES, 2, 2, "trustees NODE,NODE,…, or trustees validators",
	 read_trustees},
	{ACTION_APPEAL, 2, 2, "appeal ACT, or appeal all", read_appeal},
	{ACTION_APPEAL_RESULT, 2, 2, "appeal-result NUMBER",
	 read_appeal_result},
	{ACTION_UPGRADE, 2, 4,
	 "upgrade VERSION BUILD HEIGHT, upgrade cancel or, as the only action "
	 "of proposal submit, upgrade",
	 read_upgrade},
	{ACTION_TRANSFER, 5, 5,
	 "transfer CHAIN TOKEN|coin TO AMOUNT, with AMOUNT such as 1.5coins, "
	 "1.5tokens or, in base units, 1.5e18",
	 read_transfer},
	{ACTION_TREASURY_CALL, 4, CALL_WORDS_MAX,
	 "treasury-call CHAIN TARGET SIGNATURE [ARGUMENT…] [value=N], or the "
	 "arguments of call",
	 read_call},
	{ACTION_CALL, 4, CALL_WORDS_MAX,
	 "call CHAIN TARGET DATA [gas=N] [code=HASH] [value=N] "
	 "[implementation=ADDRESS] [returns=true|any] [sig=SIGNATURE]",
	 read_call},
	{ACTION_RECONCILE, 3, 3,
	 "reconcile CHAIN TOKENS, with at most six decimals, such as -12.5",
	 read_reconcile},
	{ACTION_CLOSE_CHAIN, 2, 3, "close-chain CHAIN [stake-to=ADDRESS]",
	 read_close_chain},
	{ACTION_OVERRIDE, 2, 2, "override NUMBER", read_override},
};

static enum err read_kind(struct spec *s, struct action *out)
{
	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
		if (KINDS[i].kind != out->kind)
			continue;
		s->form = KINDS[i].form;
		if (s->count < KINDS[i].fewest || s->count > KINDS[i].most)
			return bad(s, "wrong number of arguments after",
				   s->words[0]);
		return KINDS[i].read(s, out);
	}
	return ERR_USAGE;
}

static enum err read_spec(struct spec *s, struct action *out, const char *spec)
{
	enum err e;

	memset(out, 0, sizeof(*out));
	spec += strspn(spec, " \t");
	if (strncmp(spec, "text", 4) == 0 && strchr(" \t", spec[4])) {
		out->kind = ACTION_TEXT;
		return read_text(s, out, spec);
	}
	if (strlen(spec) > LINE_MAX)
		return err_set(s->text, ERR_TOO_LARGE, "--action is too long");
	e = split(s, spec);
	if (e)
		return e;
	if (s->count > 0)
		out->kind =
			(enum action_kind)action_kind_from_name(s->words[0]);
	if (s->count == 0 || out->kind == 0)
		return err_set(s->text, ERR_USAGE,
			       "--action '%.40s': unknown action; expected "
			       "text, parameter, reputation, validators, "
			       "council, registrars, trustees, office, appeal, "
			       "appeal-result, upgrade, "
			       "transfer, treasury-call, import, call, "
			       "reconcile, close-chain or "
			       "override",
			       spec);
	if (out->kind == ACTION_ELECTION)
		return err_set(s->text, ERR_USAGE,
			       "--action cannot define an election; use "
			       "election create");
	return read_kind(s, out);
}

enum err action_spec_read(struct action *out, struct arena *arena,
			  const char *keys, const char *spec,
			  struct err_text *text)
{
	struct spec s = {.arena = arena, .keys = keys, .text = text};

	return read_spec(&s, out, spec);
}

static enum err read_specs(struct cli *cli, const json_t *specs,
			   bool may_import, struct action_list *out,
			   struct arena *arena, struct err_text *text)
{
	struct action *list = arena_alloc(arena, ACTIONS_MAX * sizeof(*list));
	struct call_omitted omitted[ACTIONS_MAX];

	out->list = list;
	out->count = 0;
	if (!list)
		return ERR_NO_MEMORY;
	for (size_t i = 0; i < json_array_size(specs); i++) {
		const char *spec = json_string_value(json_array_get(specs, i));
		const char *path = safe_import_path(spec);
		struct spec s = {.arena = arena,
				 .keys = cli->keys,
				 .cli = cli,
				 .text = text};
		enum err e;

		if (out->count == ACTIONS_MAX)
			return err_set(text, ERR_TOO_LARGE,
				       "a proposal has at most %u actions",
				       ACTIONS_MAX);
		if (path && !may_import)
			return err_set(text, ERR_USAGE,
				       "import works only in --action");
		e = path ? safe_import(cli, path, list, omitted, &out->count,
				       arena, text)
			 : read_spec(&s, &list[out->count], spec);
		if (e)
			return e;
		if (!path)
			omitted[out->count++] = s.omitted;
	}
	return call_defaults_fill(cli, list, omitted, out->count, arena, text);
}

/* These strings can come from a file, which must not open other files. */
enum err action_specs_read(struct cli *cli, const json_t *specs,
			   struct action_list *out, struct arena *arena,
			   struct err_text *text)
{
	return read_specs(cli, specs, false, out, arena, text);
}

enum err action_specs_take(struct cli *cli, const char *option,
			   struct action_list *out, struct arena *arena,
			   struct err_text *text)
{
	json_t *specs = json_array();
	const char *spec;
	enum err e;

	/* Invalid UTF-8 is kept, so that the action's check refuses it. */
	for (int at = 0; (spec = cli_option_next(cli, option, &at));)
		json_push(specs, json_string_nocheck(spec));
	e = read_specs(cli, specs, true, out, arena, text);
	json_decref(specs);
	return e;
}
