/* A data directory for a new network, or for one whose genesis is at hand. */
#include "cli/core/cli.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/protocol.h"
#include "cli/core/options.h"
#include "cli/power/founding.h"
#include "cli/server/site.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/founders.h"
#include "cli/setup/grant_sites.h"
#include "cli/setup/new_network.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/rules_text.h"
#include "cli/setup/setup.h"
#include "config/config.h"
#include "config/config_file.h"
#include "config/preflight.h"
#include "config/privacy.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define NODE_WEIGHT 100u
#define FOUNDING_MS (30 * MS_DAY)

/* "PUBKEY=WEIGHT" */
static enum err add_validator(struct genesis *genesis, const char *word,
			      struct err_text *text)
{
	const char *equals = strchr(word, '=');
	struct public_key key;
	uint64_t weight;

	if (!equals || !parse_u64(equals + 1, &weight) ||
	    !hex_decode(key.b, PUBLIC_KEY_BYTES, word, (size_t)(equals - word)))
		return err_set(text, ERR_USAGE,
			       "--validator takes PUBKEY=WEIGHT");
	return genesis_add_validator(genesis, &key, weight, "", text);
}

static enum err new_network(struct cli *cli, struct genesis *genesis,
			    const struct public_key *node,
			    struct err_text *text)
{
	const char *validator;
	int at = 0;
	enum err e = setup_genesis(genesis, cli_option(cli, "chain-id"), false,
				   text);

	while (!e && (validator = cli_option_next(cli, "validator", &at)))
		e = add_validator(genesis, validator, text);
	if (!e && genesis->validator_count == 0)
		e = genesis_add_validator(genesis, node, NODE_WEIGHT, "", text);
	if (!e)
		e = new_network_decide(cli, genesis, text);
	return e ? e : genesis_check(genesis, text);
}

/* The genesis of --genesis, if it is the one that --genesis-hash names and the
 * one that the founders of --entries signed for. */
static enum err given_network(struct cli *cli, struct genesis *genesis,
			      struct founders *founders, struct err_text *text)
{
	const char *wanted = cli_option(cli, "genesis-hash");
	const char *entries = cli_option(cli, "entries");
	struct hash hash;
	enum err e =
		genesis_json_read(genesis, cli_option(cli, "genesis"), text);

	if (!e && wanted) {
		genesis_hash(&hash, genesis);
		e = setup_check_hash(wanted, &hash, text);
	}
	if (!e && entries)
		e = founders_read(founders, entries, text);
	return e ? e : founders_check(founders, genesis, text);
}

/* Listen on all interfaces unless the address is loopback. [::] accepts both
 * families, and means 0.0.0.0 on a system without IPv6. */
static const char *listen_for(const char *address)
{
	static char text[32];

	if (strncmp(address, "127.", 4) == 0 ||
	    strncmp(address, "[::1]", 5) == 0)
		return address;
	snprintf(text, sizeof(text), "[::]%s", strrchr(address, ':'));
	return text;
}

static bool is_config_linked(const struct cli *cli)
{
	char path[FILE_PATH_BYTES];

	return file_path(path, cli->data_dir, "config.yaml") == ERR_OK &&
	       config_file_is_link(path);
}

/* A linked config.yaml, as the package's is, keeps its word. */
static enum err add_to_config(const struct cli *cli,
			      const struct data_dir_settings *settings,
			      struct err_text *text)
{
	static const char *const KEYS[] = {"listen", "advertise", "role",
					   "bootstrap"};

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++) {
		if (cli_option(cli, KEYS[i]) &&
		    data_dir_config_sets(cli, KEYS[i]))
			return err_set(text, ERR_FILE_EXISTS,
				       "config.yaml already sets %s; change it "
				       "there, or omit --%s",
				       KEYS[i], KEYS[i]);
	}
	return data_dir_config_add(cli, settings, text);
}

/* Later, a founder who sets up a lost machine again would miss the sites that
 * the others have added. */
static bool is_founding(const struct cli *cli, const struct genesis *genesis,
			const struct founders *founders,
			const struct public_key *node)
{
	return !cli_option(cli, "genesis") ||
	       ((founders->count > 0 || setup_validator(genesis, node)) &&
		genesis->protocol >= PROTOCOL_VERSION_ADVISED &&
		clock_span_ms(genesis->time_ms, clock_wall_ms()) < FOUNDING_MS);
}

static bool has_role_observer(const struct cli *cli)
{
	const char *role = cli_option(cli, "role");

	return role && strcmp(role, "observer") == 0;
}

/* The node keys are in the same files, so one is easily pasted as the owner. */
static enum err check_owner(const struct cli *cli,
			    const struct genesis *genesis, const char *owner,
			    struct err_text *text)
{
	struct public_key key;

	if (!hex_decode(key.b, PUBLIC_KEY_BYTES, owner, strlen(owner)))
		return ERR_OK;
	if (setup_validator(genesis, &key))
		return err_set(
			text, ERR_USAGE,
			"--owner is the node key of a validator, who could "
			"then take this node's seat; give the public key "
			"of your offline owner key");
	if (has_role_observer(cli))
		return err_set(
			text, ERR_USAGE,
			"a node with --role observer signs nothing, and "
			"cannot declare an owner; omit one of the two options");
	return ERR_OK;
}

static enum err configure(struct cli *cli, const struct genesis *genesis,
			  const struct founders *founders,
			  const struct public_key *node, struct err_text *text)
{
	const bool is_private = new_network_is_private(genesis);
	const struct founder *own = founders_find(founders, node);
	const char *peers[CONFIG_BOOTSTRAP_MAX];
	char sites[NET_GRANT_SITES_BYTES], owner[DATA_DIR_OWNER_BYTES];
	struct data_dir_settings settings = {
		.listen = cli_option(cli, "listen"),
		.advertise = cli_option(cli, "advertise"),
		.role = cli_option(cli, "role"),
		.owner = owner,
		.strangers = is_private ? "refuse" : NULL,
		.access = is_private ? "members" : NULL,
		.peers = peers,
	};
	int at = 0, count = 0;
	enum err e = data_dir_owner(cli, owner, text);

	if (!e)
		e = check_owner(cli, genesis, owner, text);
	if (e)
		return e;
	while (count < CONFIG_BOOTSTRAP_MAX &&
	       (peers[count] = cli_option_next(cli, "bootstrap", &at)))
		count++;
	for (uint32_t i = 0;
	     i < founders->count && count < CONFIG_BOOTSTRAP_MAX; i++) {
		if (&founders->list[i] != own)
			peers[count++] = founders->list[i].peer;
	}
	settings.peer_count = count;
	if (is_private)
		cli_note(cli, "this network is private, so the node "
			      "serves only members and admitted peers "
			      "(http.access and strangers in config.yaml)");
	if (own && !settings.listen)
		settings.listen = listen_for(founder_address(own));
	if (own && !settings.advertise)
		settings.advertise = founder_address(own);
	if (genesis->token.source &&
	    is_founding(cli, genesis, founders, node)) {
		if (grant_sites_of_founders(sites, founders, &settings, text))
			return ERR_CONFIG;
		settings.grant_sites = sites;
		grant_sites_report(cli, sites);
	} else if (genesis->token.source &&
		   !data_dir_config_sets(cli, "grant_sites")) {
		cli_note(cli, "copy the line grant_sites from another node's "
			      "config.yaml, because only the running network "
			      "knows its sites");
	}
	return is_config_linked(cli) ? add_to_config(cli, &settings, text)
				     : data_dir_config(cli, &settings, text);
}

static enum err check_words(const struct cli *cli, struct err_text *text)
{
	bool given = cli_option(cli, "genesis");

	if (given == (cli_option(cli, "chain-id") != NULL))
		return err_set(text, ERR_USAGE,
			       "give either --genesis FILE for an existing "
			       "network or --chain-id ID for a new one; with "
			       "--genesis, --genesis-hash verifies the file");
	if (given &&
	    (cli_option(cli, "preset") || cli_option(cli, "registrars")))
		return err_set(
			text, ERR_USAGE,
			"--preset and --registrars require --chain-id ID");
	if (given && cli_option(cli, "successor-of"))
		return err_set(text, ERR_USAGE,
			       "--successor-of requires --chain-id ID");
	if (given && cli_option(cli, "office"))
		return err_set(text, ERR_USAGE,
			       "--office requires --chain-id ID");
	if (given && cli_option(cli, "token"))
		return err_set(text, ERR_USAGE,
			       "--token requires --chain-id ID");
	if (given && cli_flag(cli, "balances"))
		return err_set(text, ERR_USAGE,
			       "--balances requires --chain-id ID");
	if (given && cli_option(cli, "accounts"))
		cli_note(cli, "ignoring --accounts: the genesis already "
			      "defines the accounts");
	if (!given &&
	    (cli_option(cli, "genesis-hash") || cli_option(cli, "entries")))
		return err_set(
			text, ERR_USAGE,
			"--genesis-hash and --entries require --genesis FILE");
	return ERR_OK;
}

static enum err check_endpoint(struct cli *cli, const struct genesis *genesis,
			       const struct public_key *node,
			       struct err_text *text)
{
	const bool is_given = cli_option(cli, "endpoint") != NULL;

	if (!genesis->token.source)
		return is_given ? err_set(text, ERR_USAGE,
					  "--endpoint requires a genesis with "
					  "a token")
				: ERR_OK;
	if (!is_given && setup_validator(genesis, node))
		cli_note(cli, "warning: this validator needs an RPC endpoint "
			      "for the token; run `bcai-gov power connect "
			      "--endpoint URL`");
	return is_given ? founding_check_endpoint(cli, &genesis->token, text)
			: ERR_OK;
}

/* Such a validator would listen on loopback, and know no peer. */
static enum err check_reachable(const struct cli *cli,
				const struct genesis *genesis,
				const struct public_key *node,
				struct err_text *text)
{
	static const char *const KEYS[] = {"listen", "bootstrap"};

	if (!cli_option(cli, "genesis") || cli_option(cli, "entries") ||
	    genesis->validator_count == 1 || !setup_validator(genesis, node) ||
	    data_dir_config_sets(cli, "sentries"))
		return ERR_OK;
	for (size_t i = 0; i < sizeof(KEYS) / sizeof(*KEYS); i++)
		if (cli_option(cli, KEYS[i]) ||
		    data_dir_config_sets(cli, KEYS[i]))
			return ERR_OK;
	return err_set(
		text, ERR_USAGE,
		"this node is a validator, and could not reach the others; add "
		"--entries FILE "
		"with the founders' entries, or --listen and --bootstrap");
}

/* Without its entry, nothing verifies a validator's weight and account. A
 * founder whose key the genesis lacks must not become an observer unnoticed. It
 * has a key already, or names an owner. */
static enum err check_own_entry(const struct cli *cli,
				const struct genesis *genesis,
				const struct founders *founders,
				const struct public_key *node, bool is_new_key,
				struct err_text *text)
{
	if (!cli_option(cli, "entries") || founders_find(founders, node))
		return ERR_OK;
	if (setup_validator(genesis, node))
		return err_set(text, ERR_GENESIS,
			       "this node is a validator, but its entry is "
			       "missing from --entries; append the entry that "
			       "you signed to that file, and run the command "
			       "again");
	if ((is_new_key && !cli_option(cli, "owner")) ||
	    has_role_observer(cli) || data_dir_config_sets(cli, "role"))
		return ERR_OK;
	return err_set(
		text, ERR_GENESIS,
		"neither the entries nor the genesis have this node's key; a "
		"founder uses the --data-dir of the entry, or else rejects "
		"this genesis; "
		"an observer adds --role observer, and a later validator uses "
		"`join`");
}

static bool is_genesis_of_node(const char *path)
{
	const char *slash = strrchr(path, '/');
	const char *name = slash ? slash + 1 : path;
	char dir[FILE_PATH_BYTES];

	snprintf(dir, sizeof(dir), "%.*s.", (int)(name - path), path);
	return strcmp(name, "genesis.json") == 0 &&
	       file_is_there(dir, "keys/node.key") &&
	       file_is_there(dir, "config.yaml");
}

/* The entries do not cover the stakes and the rules, so the sender of the
 * file could choose them. The error omits the hash, which must come from
 * another source. A local node's genesis was verified when it was installed. */
static enum err check_verified(const struct cli *cli, struct err_text *text)
{
	const char *path = cli_option(cli, "genesis");

	if (!path || cli_option(cli, "genesis-hash") ||
	    is_genesis_of_node(path))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "the genesis is not verified; add --genesis-hash with "
		       "the short hash that the other founders or an operator "
		       "give you separately from the file (\"genesis show\" "
		       "prints it)");
}

/* Once the genesis is written, it may name the new key as a validator. */
static void drop_unused_key(const struct cli *cli)
{
	if (!file_is_there(cli->data_dir, "genesis.json"))
		data_dir_drop_key(cli);
}

/* A lost config.yaml must not publish the register. */
static enum err record_privacy(const struct cli *cli, struct err_text *text)
{
	struct config_set *set = site_config(cli->data_dir);
	const enum err e = privacy_record(config_get(set), cli->data_dir, text);

	config_free(&set);
	return e;
}

static enum err init(struct cli *cli, struct genesis *genesis,
		     struct founders *founders, struct public_key *node,
		     struct err_text *text)
{
	bool made = false;
	enum err e = check_words(cli, text);

	if (!e)
		e = data_dir_begin(cli, text);
	if (!e)
		e = data_dir_key(cli, node, &made, text);
	if (made)
		cli->undo = drop_unused_key;
	if (!e)
		e = cli_option(cli, "genesis")
			    ? given_network(cli, genesis, founders, text)
			    : new_network(cli, genesis, node, text);
	if (!e)
		e = preflight_genesis(genesis, text);
	if (!e)
		e = check_own_entry(cli, genesis, founders, node, made, text);
	if (!e)
		e = check_reachable(cli, genesis, node, text);
	if (!e)
		e = check_endpoint(cli, genesis, node, text);
	if (!e)
		e = check_verified(cli, text);
	if (!e)
		e = configure(cli, genesis, founders, node, text);
	if (!e && new_network_is_private(genesis))
		e = record_privacy(cli, text);
	if (!e && cli_option(cli, "endpoint"))
		e = founding_add_endpoint(cli, &genesis->token, NULL, text);
	if (!e)
		e = data_dir_finish(cli, genesis, node, text);
	if (e && made)
		data_dir_drop_key(cli);
	return e;
}

static int cmd_INIT(struct cli *cli)
{
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	struct founders *founders = mem_alloc(sizeof(*founders));
	struct err_text text = {""};
	struct public_key node;
	int code;
	enum err e;

	genesis_init(genesis);
	e = init(cli, genesis, founders, &node, &text);
	code = e ? cli_fail_code(cli, e, text.text)
		 : data_dir_emit(cli, &node, genesis,
				 cli_option(cli, "genesis")
					 ? NULL
					 : json_pack("{so}", "rules",
						     rules_in_words(genesis)));
	genesis_fini(genesis);
	free(genesis);
	free(founders);
	return code;
}

static const struct cli_option INIT_OPTIONS[] = {
	OPTION_GENESIS,
	{"genesis-hash", "HASH", false,
	 "Expected hash of the --genesis file: in full, or the short hash from "
	 "genesis show. Required unless the file is in a node's data "
	 "directory"},
	OPTION_ENTRIES,
	{"chain-id", "ID", false, "Create a new network with this name"},
	OPTION_SUCCESSOR_OF,
	OPTION_ACCOUNTS,
	{"validator", "PUBKEY=WEIGHT", true,
	 "Validator of the new network (default: only this node, with weight "
	 "100)"},
	OPTION_PARAM,
	OPTION_PRESET,
	OPTION_TOKEN,
	OPTION_BALANCES,
	{"endpoint", "URL", false,
	 "RPC endpoint of the token's chain, which every validator needs; also "
	 "written to the configuration"},
	OPTION_REGISTRARS,
	OPTION_TRUSTEES,
	OPTION_OFFICE,
	OPTION_COUNCIL,
	OPTION_OWNER,
	OPTION_LISTEN,
	OPTION_ADVERTISE,
	{"bootstrap", "PEER", true,
	 "Peer to connect to at start-up, as PUBKEY@HOST:PORT"},
	{"role", "ROLE", false,
	 "Either auto, to validate when in the validator set, or observer, to "
	 "never sign (default: auto)"},
	OPTION_ENCRYPT,
	OPTIONS_END};

const struct cli_command COMMAND_INIT = {
	.words = "init",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Create a node's data directory",
	.details = "Writes a node key (unless there is one), the genesis and "
		   "config.yaml. Use --chain-id and --accounts to create a new "
		   "network, or "
		   "--genesis to set up a node for an existing one. Works "
		   "offline, except with --endpoint.",
	.options = INIT_OPTIONS,
	.no_dry_run = true,
	.output = DATA_DIR_OUTPUT,
	.run = cmd_INIT,
};
