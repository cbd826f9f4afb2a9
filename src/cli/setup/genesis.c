/* The `genesis` commands, with which several founders create a network: sign an
 * entry, make the genesis from all entries, and show a genesis. None of them
 * contacts a node. */
#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "cli/core/options.h"
#include "cli/setup/founders.h"
#include "cli/setup/genesis_review.h"
#include "cli/setup/new_network.h"
#include "cli/setup/setup.h"
#include "cli/setup/predecessor.h"
#include "cli/signing/sign.h"
#include "config/preflight.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define WEIGHT_DEFAULT 100u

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
	e = founder_make(&founder, chain_id, name, weight, address,
			 cli_option(cli, "account"), key, &text);
	secret_key_free(&key);
	return e ? cli_fail_code(cli, ERR_USAGE, text.text)
		 : cli_emit(cli, founder_value(&founder), show_entry);
}

static const struct cli_option ENTRY_OPTIONS[] = {
	{"chain-id", "ID", false, "Name of the network (required)"},
	{"name", "NAME", false, "Name of your organisation (required)"},
	{"address", "HOST:PORT", false,
	 "Address at which other nodes reach this node (required)"},
	{"account", "[NAME=]PUBKEY", false,
	 "Public key with which this founder votes. A name in a genesis can "
	 "never be erased"},
	{"weight", "N", false,
	 "Weight of this node in the validator set (default: 100)",
	 VALUE_NUMBER, 0, LIMIT_VALIDATOR_WEIGHT},
	OPTIONS_END};

static const struct cli_field GENESIS_ENTRY_OUTPUT[] = {
	OUT("chain_id", NONE),
	OUT("name", TEXT),
	OUT("key", NODE),
	OUT("weight", WEIGHT),
	OUT("account.name", TEXT),
	OUT("account.key", KEY),
	OUT_END,
};

const struct cli_command COMMAND_GENESIS_ENTRY = {
	.words = "genesis entry",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Sign this node's entry for a new genesis",
	.details = "Prints the name, key, weight, address and account of this "
		   "founder "
		   "as JSON, signed with the node's key. Send it to the "
		   "founder who runs \"genesis make\". Works offline.",
	.options = ENTRY_OPTIONS,
	.output = GENESIS_ENTRY_OUTPUT,
	.run = cmd_GENESIS_ENTRY,
};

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
		e = new_network_of_founders(cli, genesis, founders, text);
	if (!e)
		e = founders_check(founders, genesis, text);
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
		 : cli_emit(cli, genesis_review(cli, file, genesis, founders),
			    genesis_review_show);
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
	OUT("predecessor.time_ms", TIME),
	OUT("predecessor.earlier", ID),
	OUT("rules", NONE),
	OUT("founding_defaults.name", NONE),
	OUT("founding_defaults.doc", NONE),
	OUT("voting_stake", TOKENS),
	OUT("other_accounts.count", COUNT),
	OUT("other_accounts.stake", TOKENS),
	OUT("other_accounts.reputation", POINTS),
	OUT("all_accounts.name", TEXT),
	OUT("all_accounts.key", KEY),
	OUT("all_accounts.stake", TOKENS),
	OUT("all_accounts.reputation", POINTS),
	OUT("all_accounts.entry", TEXT),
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
		"stdin. Each founder becomes a validator. Without --accounts, "
		"each entry's account "
		"gets 100,000 tokens, or one vote as a member. With it, the "
		"list must contain "
		"each entry's account. Works offline, "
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
	.doc = "Show a genesis, its rules and its hash",
	.details = "Founders compare the short hash to confirm that they all "
		   "have the same genesis. With --entries, refuses a genesis "
		   "that contradicts an "
		   "entry, and shows whose account is whose. Lists only the "
		   "parameters that differ from the "
		   "founding defaults. JSON output lists every account. Works "
		   "offline.",
	.options = SHOW_OPTIONS,
	.output = GENESIS_OUTPUT,
	.run = cmd_GENESIS_SHOW,
};
