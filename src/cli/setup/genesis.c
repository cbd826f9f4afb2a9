/* The `genesis` commands, with which several founders create a network: sign an
 * entry, make the genesis from all entries, and show a genesis. None of them
 * contacts a node. */
#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/protocol.h"
#include "cli/core/amounts.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/power/founding.h"
#include "cli/setup/founders.h"
#include "cli/setup/new_network.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/rules_text.h"
#include "cli/setup/setup.h"
#include "cli/signing/sign.h"
#include "config/preflight.h"
#include "consensus/electorate.h"
#include "admin/json/action_json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define WEIGHT_DEFAULT 100u
#define LARGEST	       5u

/* ---- An entry ---- */

/* The output is meant for a file, so the table format prints JSON too. */
static void show_entry(struct cli *cli, const json_t *o)
{
	(void)cli;
	json_dumpf(o, stdout, JSON_INDENT(2));
	putchar('\n');
}

static int cmd_GENESIS_ENTRY(struct cli *cli)
{
	const char *chain_id = cli_option(cli, "chain-id");
	const char *name = cli_option(cli, "name");
	const char *address = cli_option(cli, "address");
	uint64_t weight = cli_value(cli, "weight", WEIGHT_DEFAULT);
	struct err_text text = {""};
	struct secret_key *key;
	struct founder founder;
	int failed;
	enum err e = ERR_OK;

	if (!chain_id || !name || !address)
		e = err_set(&text, ERR_USAGE,
			    "--chain-id, --name and --address are required");
	/* The node key is in the data directory, regardless of --keys. */
	if (!e)
		e = file_path(cli->keys, cli->data_dir, "keys");
	if (e)
		return cli_fail_code(cli, e, text.text);
	failed = cli_open_key(cli, "node", &key);
	if (failed)
		return failed;
	e = founder_make(&founder, chain_id, name, weight, address, key, &text);
	secret_key_free(&key);
	return e ? cli_fail_code(cli, ERR_USAGE, text.text)
		 : cli_emit(cli, founder_value(&founder), show_entry);
}

static const struct cli_option ENTRY_OPTIONS[] = {
	{"chain-id", "ID", false, "Name of the network (required)"},
	{"name", "NAME", false, "Name of your organisation (required)"},
	{"address", "HOST:PORT", false,
	 "Address at which other nodes reach this node (required)"},
	{"weight", "N", false,
	 "Weight of this node in the validator set (default: 100)",
	 VALUE_NUMBER, 0, LIMIT_VALIDATOR_WEIGHT},
	OPTIONS_END};

static const struct cli_field GENESIS_ENTRY_OUTPUT[] = {
	OUT("chain_id", NONE), OUT("name", TEXT), OUT("key", NODE),
	OUT("weight", WEIGHT), OUT_END,
};

const struct cli_command COMMAND_GENESIS_ENTRY = {
	.words = "genesis entry",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Sign this node's entry for a new genesis",
	.details = "Prints the name, key, weight and address of this founder "
		   "as JSON, signed with the node's key. Send it to the "
		   "founder who runs \"genesis make\". Works offline.",
	.options = ENTRY_OPTIONS,
	.output = GENESIS_ENTRY_OUTPUT,
	.run = cmd_GENESIS_ENTRY,
};

/* ---- A genesis as JSON ---- */

static json_t *validators_value(const struct genesis *g,
				const struct founders *founders)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < g->validator_count; i++) {
		const struct genesis_validator *v = &g->validators[i];
		const struct founder *f = founders_find(founders, &v->key);
		json_t *o = json_object();

		json_put(o, "name", json_string(v->name));
		json_put(o, "key", json_key(&v->key));
		json_put(o, "weight", json_u64(v->weight));
		json_put(o, "address",
			 f ? json_cstring(founder_address(f)) : json_null());
		json_push(list, o);
	}
	return list;
}

static int heavier(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return *x < *y ? 1 : *x > *y ? -1 : 0;
}

/* Add the total weight, the weight that may be faulty, and the number of
 * validators that may be faulty even if they are the heaviest. */
static void put_weights(json_t *o, const struct genesis *g)
{
	uint64_t weights[LIMIT_VALIDATORS], faulty, sum = 0;
	struct voter voters[LIMIT_VALIDATORS];
	struct electorate all;
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->validator_count; i++) {
		voters[i].key = g->validators[i].key;
		voters[i].weight = weights[i] = g->validators[i].weight;
	}
	/* This cannot fail, because the genesis has passed genesis_check. */
	if (electorate_init(&all, 0, voters, g->validator_count))
		return;
	faulty = electorate_faulty(&all);
	qsort(weights, g->validator_count, sizeof(weights[0]), heavier);
	while (count < g->validator_count && sum + weights[count] <= faulty)
		sum += weights[count++];
	json_put(o, "weight", json_u64(all.total));
	json_put(o, "weight_may_fail", json_u64(faulty));
	json_put(o, "validators_may_fail", json_count(count));
}

/* Store the indices of the accounts with the most stake, largest first, and
 * return their number. */
static uint32_t find_largest(const struct genesis *g, uint32_t out[LARGEST])
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->account_count; i++) {
		uint32_t at = count;

		while (at > 0 &&
		       g->accounts[out[at - 1]].stake < g->accounts[i].stake)
			at--;
		if (at == LARGEST)
			continue;
		count += count < LARGEST;
		memmove(&out[at + 1], &out[at],
			(count - 1 - at) * sizeof(out[0]));
		out[at] = i;
	}
	return count;
}

static json_t *accounts_value(const struct genesis *g)
{
	uint64_t stake = 0, reputation = 0;
	uint32_t largest[LARGEST], count = find_largest(g, largest);
	json_t *o = json_object(), *list = json_array();

	for (uint32_t i = 0; i < g->account_count; i++) {
		stake += g->accounts[i].stake;
		reputation += g->accounts[i].reputation;
	}
	for (uint32_t i = 0; i < count; i++) {
		const struct genesis_account *a = &g->accounts[largest[i]];
		json_t *row = json_object();

		json_put(row, "name",
			 json_string(genesis_account_name(g, largest[i])));
		json_put(row, "key", json_key(&a->key));
		json_put(row, "stake", json_u64(a->stake));
		json_put(row, "reputation", json_u64(a->reputation));
		json_put(row, "excluded", json_boolean(a->excluded));
		json_push(list, row);
	}
	json_put(o, "count", json_count(g->account_count));
	json_put(o, "stake", json_u64(stake));
	json_put(o, "reputation", json_u64(reputation));
	json_put(o, "largest", list);
	return o;
}

/* The parameters that differ from their defaults. */
static json_t *parameters_value(const struct genesis *g)
{
	json_t *list = json_array();

	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		struct governance_param_info info;
		json_t *row;

		genesis_param_info(&info, i);
		if (genesis_param_get(g, i) == info.value_default)
			continue;
		row = json_object();
		json_put(row, "name", json_string(info.name));
		json_put(row, "value", json_u64(genesis_param_get(g, i)));
		json_put(row, "default", json_u64(info.value_default));
		json_put(row, "unit", json_string(param_unit_name(info.unit)));
		json_put(row, "doc", json_string(info.sentence));
		json_push(list, row);
	}
	return list;
}

static const char *name_of_account(const struct genesis *g,
				   const struct public_key *key)
{
	for (uint32_t i = 0; i < g->account_count; i++) {
		if (public_key_equal(&g->accounts[i].key, key))
			return genesis_account_name(g, i);
	}
	return "";
}

struct seat {
	const char *name;
	const struct public_key *key;
};

static int by_name(const void *a, const void *b)
{
	const struct seat *x = a, *y = b;

	return strcmp(x->name, y->name);
}

static json_t *seats_value(const struct genesis *g,
			   const struct public_key *keys, uint32_t count)
{
	struct seat members[LIMIT_COUNCIL + LIMIT_REGISTRARS];
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++) {
		members[i].key = &keys[i];
		members[i].name = name_of_account(g, members[i].key);
	}
	qsort(members, count, sizeof(members[0]), by_name);
	for (uint32_t i = 0; i < count; i++) {
		json_t *row = json_object();

		json_put(row, "name", json_string(members[i].name));
		json_put(row, "key", json_key(members[i].key));
		json_push(list, row);
	}
	return list;
}

static json_t *council_value(const struct genesis *g)
{
	json_t *o = json_object();

	json_put(o, "threshold", json_count(g->council.threshold));
	json_put(o, "threshold_delayed",
		 json_count(g->council.threshold_delayed));
	json_put(o, "members",
		 seats_value(g, g->council.members, g->council.count));
	return o;
}

static json_t *registrars_value(const struct genesis *g)
{
	json_t *o = json_object();

	json_put(o, "threshold", json_count(g->registrars.threshold));
	json_put(o, "members",
		 seats_value(g, g->registrars.members, g->registrars.count));
	return o;
}

static json_t *genesis_value(const char *file, const struct genesis *g,
			     const struct founders *founders)
{
	char compare[SETUP_SHORT_BYTES];
	json_t *o = json_object();
	struct hash hash;

	genesis_hash(&hash, g);
	setup_short_hash(compare, &hash);
	json_put(o, "file", json_cstring(file));
	json_put(o, "chain_id", json_string(g->chain_id));
	json_put(o, "time_ms", json_u64(g->time_ms));
	json_put(o, "protocol", json_count(g->protocol));
	json_put(o, "genesis_hash", json_hash(&hash));
	json_put(o, "short_hash", json_string(compare));
	put_weights(o, g);
	json_put(o, "validators", validators_value(g, founders));
	json_put(o, "accounts", accounts_value(g));
	json_put(o, "parameters", parameters_value(g));
	json_put(o, "council", council_value(g));
	json_put(o, "registrars", registrars_value(g));
	if (g->trustees.count > 0)
		json_put(o, "trustees",
			 seats_value(g, g->trustees.keys, g->trustees.count));
	json_put(o, "one_member_one_vote", json_boolean(setup_counts_heads(g)));
	amounts_use_genesis(&g->token);
	if (g->token.source) {
		json_put(o, "token", voting_token_value(&g->token));
		amounts_use_token(json_object_get(o, "token"));
	}
	if (g->office_count > 0)
		json_put(o, "offices", json_array());
	for (uint32_t i = 0; i < g->office_count; i++)
		json_push(
			json_object_get(o, "offices"),
			action_value(&(struct action){ACTION_OFFICE,
						      .office = g->offices[i]},
				     token_unit_of(&g->token)));
	predecessor_put(o, g);
	json_put(o, "rules", rules_in_words(g));
	return o;
}

/* ---- A genesis as text ---- */

/* Names are optional, and accounts may be named by their key. */
static const char *name_text(struct cli *cli, const json_t *row)
{
	const char *name = json_get_text(row, "name");

	(void)cli;
	if (!name[0])
		name = json_get_text(row, "key");
	return strspn(name, "0123456789abcdefABCDEF") == 2 * PUBLIC_KEY_BYTES
		       ? show_short(name)
		       : name;
}

static const char *key_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_short(json_get_text(row, "key"));
}

static void show_validators(struct cli *cli, const json_t *o)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, name_text},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"NODE", "key", CELL_TEXT, key_text},
		{"ADDRESS", "address", CELL_TEXT, NULL},
	};
	const json_t *list = json_object_get(o, "validators");
	uint64_t count = json_get_number(o, "validators_may_fail");

	printf("\n%s with a total weight of %s. ",
	       show_some(json_array_size(list), "validator"),
	       show_thousands(json_get_text(o, "weight")));
	if (count)
		printf("The network tolerates any %" PRIu64
		       " being offline or malicious.",
		       count);
	else
		fputs("A single offline or malicious validator can disrupt the "
		      "network.",
		      stdout);
	printf("\nThe faulty validators may have a total weight of at most "
	       "%s.\n",
	       show_thousands(json_get_text(o, "weight_may_fail")));
	SHOW_ROWS(cli, list, COLUMNS);
}

static void show_accounts(struct cli *cli, const json_t *accounts)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, name_text},
		{"TOKENS", "stake", CELL_UNIT, NULL},
		{"POINTS", "reputation", CELL_UNIT, NULL},
		{"EXCLUDED", "excluded", CELL_FLAG, NULL},
	};
	uint64_t count = json_get_number(accounts, "count");

	printf("\n%s with %s and %s reputation points%s\n",
	       show_some(count, "account"),
	       show_tokens(json_get_text(accounts, "stake")),
	       show_decimal(json_get_text(accounts, "reputation"), 3),
	       count > LARGEST ? "; the largest:"
	       : count	       ? ":"
			       : ".");
	if (count)
		SHOW_ROWS_OF(cli, ":accounts.largest",
			     json_object_get(accounts, "largest"), COLUMNS);
}

/* The stored integer, followed by its text if that starts differently. */
static const char *value_text(const json_t *row, const char *member, char *out,
			      size_t size)
{
	const char *digits = json_get_text(row, member);
	const struct param_text shown = amounts_parameter(
		json_get_text(row, "name"), json_get_number(row, member));
	const size_t length = strcspn(shown.text, " ");

	if (length == strlen(digits) && memcmp(shown.text, digits, length) == 0)
		return digits;
	snprintf(out, size, "%s (%s)", digits, shown.text);
	return out;
}

static const char *chosen_text(struct cli *cli, const json_t *row)
{
	static char text[96];

	(void)cli;
	return value_text(row, "value", text, sizeof(text));
}

static const char *default_text(struct cli *cli, const json_t *row)
{
	static char text[96];

	(void)cli;
	return value_text(row, "default", text, sizeof(text));
}

static void show_parameters(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_DIGITS, chosen_text},
		{"DEFAULT", "default", CELL_DIGITS, default_text},
		{"UNIT", "unit", CELL_TEXT, amounts_unit_cell},
		{"DESCRIPTION", "doc", CELL_TEXT, NULL},
	};

	if (json_array_size(list) == 0) {
		puts("\nAll parameters have their defaults.");
		return;
	}
	printf("\n%s changed from the default:\n",
	       show_some(json_array_size(list), "parameter"));
	SHOW_ROWS(cli, list, COLUMNS);
}

static void show_seats(struct cli *cli, const json_t *members)
{
	const json_t *row;
	size_t i;

	json_array_foreach (members, i, row)
		printf("%s %s", i ? "," : "", name_text(cli, row));
	putchar('\n');
}

static void show_council(struct cli *cli, const json_t *council)
{
	const json_t *members = json_object_get(council, "members");

	if (json_array_size(members) == 0) {
		puts("\nThere is no emergency council.");
		return;
	}
	printf("\nEmergency council: %" PRIu64
	       " of %zu members can act immediately, %" PRIu64
	       " after a delay:",
	       json_get_number(council, "threshold"), json_array_size(members),
	       json_get_number(council, "threshold_delayed"));
	show_seats(cli, members);
}

static void show_register(struct cli *cli, const json_t *o)
{
	const json_t *registrars = json_object_get(o, "registrars");
	const json_t *members = json_object_get(registrars, "members");
	const json_t *accounts = json_object_get(o, "accounts");
	bool heads = json_get_flag(o, "one_member_one_vote");

	/* SPEC members 7: a member's stake is 1. */
	if (json_object_get(o, "token")) {
		fputs("\nVoting power comes from ", stdout);
		founding_show_token(json_object_get(o, "token"));
	} else if (heads)
		printf("\n%s with one vote each.\n",
		       show_some(json_get_number(accounts, "stake"), "member"));
	else
		show_accounts(cli, accounts);
	if (json_array_size(members) > 0) {
		printf("\nRegistrars: %" PRIu64 " of %zu must agree:",
		       json_get_number(registrars, "threshold"),
		       json_array_size(members));
		show_seats(cli, members);
	}
}

static void show_genesis(struct cli *cli, const json_t *o)
{
	uint64_t protocol = json_get_number(o, "protocol");

	printf("%s: network %s, created %s\n", json_get_text(o, "file"),
	       json_get_text(o, "chain_id"),
	       show_time(json_get_number(o, "time_ms")));
	if (protocol < PROTOCOL_VERSION_ADVISED || protocol > PROTOCOL_VERSION)
		printf("The network starts with protocol version %" PRIu64
		       "; this program supports up to version %u.\n",
		       protocol, PROTOCOL_VERSION);
	show_validators(cli, o);
	show_register(cli, o);
	show_parameters(cli, json_object_get(o, "parameters"));
	show_council(cli, json_object_get(o, "council"));
	if (json_object_get(o, "trustees")) {
		fputs("\nTrustees, of whom a majority can read hidden ballots:",
		      stdout);
		show_seats(cli, json_object_get(o, "trustees"));
	}
	if (json_object_get(o, "offices"))
		show_actions("Office ", json_object_get(o, "offices"));
	predecessor_show(o);
	rules_print(stdout, json_object_get(o, "rules"));
	printf("\nshort hash  %s\nAll founders must see the same hash. Compare "
	       "it over a different channel from the one that delivered the "
	       "file.\n",
	       json_get_text(o, "short_hash"));
}

/* ---- Making and showing ---- */

static enum err make(struct cli *cli, struct genesis *genesis,
		     struct founders *founders, struct err_text *text)
{
	const char *file = cli_option(cli, "file");
	enum err e = ERR_OK;

	if (!file)
		return err_set(
			text, ERR_USAGE,
			"--file is required: the path to write the genesis to");
	/* Never overwrite a genesis: other founders may already have a copy. */
	if (access(file, F_OK) == 0)
		return err_set(text, ERR_FILE_EXISTS, "%s", file);
	for (int i = 0; !e && i < cli->word_count; i++)
		e = founders_read(founders, cli->words[i], text);
	if (!e)
		e = setup_genesis(genesis, founders->list[0].chain_id, false,
				  text);
	for (uint32_t i = 0; !e && i < founders->count; i++) {
		const struct founder *f = &founders->list[i];

		e = genesis_add_validator(genesis, &f->key, f->weight, f->name,
					  text);
	}
	if (!e)
		e = new_network_decide(cli, genesis, text);
	if (!e)
		e = genesis_check(genesis, text);
	if (!e)
		e = preflight_genesis(genesis, text);
	return e ? e : genesis_json_write(genesis, file, text);
}

static enum err read_given(struct cli *cli, struct genesis *genesis,
			   struct founders *founders, struct err_text *text)
{
	const char *entries = cli_option(cli, "entries");
	enum err e = genesis_json_read(genesis, cli->words[0], text);

	if (!e)
		e = preflight_genesis(genesis, text);
	if (!e && entries)
		e = founders_read(founders, entries, text);
	return e ? e : founders_check(founders, genesis, text);
}

static int show_one(struct cli *cli,
		    enum err (*get)(struct cli *cli, struct genesis *genesis,
				    struct founders *founders,
				    struct err_text *text),
		    const char *file)
{
	struct founders *founders = mem_alloc(sizeof(*founders));
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	struct err_text text = {""};
	int code;
	enum err e;

	genesis_init(genesis);
	e = get(cli, genesis, founders, &text);
	code = e ? cli_fail_code(cli, e, text.text)
		 : cli_emit(cli, genesis_value(file, genesis, founders),
			    show_genesis);
	genesis_fini(genesis);
	free(genesis);
	free(founders);
	return code;
}

static int cmd_GENESIS_MAKE(struct cli *cli)
{
	return show_one(cli, make, cli_option(cli, "file"));
}

static const struct cli_option MAKE_OPTIONS[] = {
	{"file", "FILE", false,
	 "File to write the genesis to; must not exist (required)"},
	OPTION_SUCCESSOR_OF,
	OPTION_ACCOUNTS,
	OPTION_PARAM,
	OPTION_PRESET,
	OPTION_TOKEN,
	OPTION_BALANCES,
	OPTION_TOKEN_ENDPOINT,
	OPTION_REGISTRARS,
	OPTION_TRUSTEES,
	OPTION_OFFICE,
	OPTION_COUNCIL,
	OPTIONS_END};

static const struct cli_field GENESIS_OUTPUT[] = {
	OUT("file", NONE),
	OUT("chain_id", NONE),
	OUT("time_ms", TIME),
	OUT("protocol", ID),
	OUT("genesis_hash", ID),
	OUT("short_hash", ID),
	OUT("validators.name", TEXT),
	OUT("validators.key", NODE),
	OUT("validators.weight", WEIGHT),
	OUT("weight", WEIGHT),
	OUT("weight_may_fail", WEIGHT),
	OUT("validators_may_fail", COUNT),
	OUT("accounts.count", COUNT),
	OUT("accounts.stake", TOKENS),
	OUT("accounts.largest.stake", TOKENS),
	OUT("accounts.reputation", POINTS),
	OUT("accounts.largest.reputation", POINTS),
	OUT("accounts.largest.name", TEXT),
	OUT("council.members.name", TEXT),
	OUT("registrars.members.name", TEXT),
	OUT("accounts.largest.key", KEY),
	OUT("council.members.key", KEY),
	OUT("registrars.members.key", KEY),
	OUT("parameters.value", VARIES),
	OUT("parameters.default", VARIES),
	OUT("council.threshold", COUNT),
	OUT("council.threshold_delayed", COUNT),
	OUT("registrars.threshold", COUNT),
	OUT("trustees.name", TEXT),
	OUT("trustees.key", KEY),
	OUT_FROM("offices", "action"),
	OUT_FROM("token", "voting_token"),
	OUT("predecessor.genesis_hash", ID),
	OUT("predecessor.height", HEIGHT),
	OUT("predecessor.accounts_hash", ID),
	OUT("rules", NONE),
	OUT_END,
};

const struct cli_command COMMAND_GENESIS_MAKE = {
	.words = "genesis make",
	.group = CLI_GROUP_SETUP,
	.arguments_min = 1,
	.arguments_max = CLI_MANY,
	.arguments = "ENTRIES…",
	.doc = "Create a genesis from the founders' entries",
	.details =
		"ENTRIES are files written by \"genesis entry\", or \"-\" for "
		"stdin. Each founder becomes a validator. Works offline, "
		"except with --token.",
	.options = MAKE_OPTIONS,
	.no_dry_run = true,
	.output = GENESIS_OUTPUT,
	.run = cmd_GENESIS_MAKE,
};

static int cmd_GENESIS_SHOW(struct cli *cli)
{
	return show_one(cli, read_given, cli->words[0]);
}

static const struct cli_option SHOW_OPTIONS[] = {OPTION_ENTRIES, OPTIONS_END};

const struct cli_command COMMAND_GENESIS_SHOW = {
	.words = "genesis show",
	.group = CLI_GROUP_SETUP,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "FILE",
	.doc = "Show a genesis, its rules and its short hash",
	.details = "Founders compare the short hash to confirm that they all "
		   "have the same genesis. Works offline.",
	.options = SHOW_OPTIONS,
	.output = GENESIS_OUTPUT,
	.run = cmd_GENESIS_SHOW,
};
