/* A whole network on this machine, for trying things and for tests. */
#include "cli/testnet/network.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "chain/values.h"
#include "cli/core/local_node.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/chain_client.h"
#include "cli/setup/accounts.h"
#include "cli/setup/new_network.h"
#include "cli/setup/setup.h"
#include "cli/testnet/demo_token.h"
#include "cli/testnet/share.h"
#include "config/config.h"
#include "ledger/preset.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DEFAULT_DIR "testnet"

/* Report an error and return the exit code. Here ERR_CHECK_FAILED means that a
 * process exited during start-up, so its generic sentence and hint do not fit.
 */
static int fail(const struct cli *cli, enum err e, const struct err_text *text)
{
	if (e != ERR_CHECK_FAILED || !text->text[0])
		return cli_fail_code(cli, e, text->text);
	return cli_fail_with(
		cli, e, text->text,
		strstr(text->text, strerror(EADDRINUSE))
			? "another node or another program uses the port; "
			  "stop it, or configure a different port"
			: "resolve the cause, then run the command again");
}

/* --- Up --- */

/* Whether KEY=VALUE names a setting that differs between the nodes. */
static bool is_per_node(const char *pair)
{
	return strncmp(pair, "listen=", strlen("listen=")) == 0 ||
	       strncmp(pair, "node_name=", strlen("node_name=")) == 0;
}

/* --set KEY=VALUE… as lines of YAML; the caller frees. */
static bool is_set(const struct cli *cli, const char *start)
{
	const char *pair;

	for (int at = 0; (pair = cli_option_next(cli, "set", &at));) {
		if (strncmp(pair, start, strlen(start)) == 0)
			return true;
	}
	return false;
}

static bool is_association(const struct cli *cli)
{
	const char *name = cli_option(cli, "preset");

	return name && strcmp(name, preset_name(PRESET_ASSOCIATION)) == 0;
}

/* If there are too many observers to list, the validators must admit unknown
 * peers. */
static void put_private(FILE *f, const struct cli *cli,
			struct network_spec *spec)
{
	if (!is_set(cli, "http.access="))
		fputs("http.access: members\n", f);
	spec->admits_observers =
		!is_set(cli, "strangers=") &&
		(spec->observers == 0 ||
		 spec->validators + spec->observers <= NETWORK_BOOTSTRAP_MAX);
	if (spec->admits_observers)
		fputs("strangers: refuse\n", f);
}

static enum err take_settings(struct cli *cli, char **out,
			      struct network_spec *spec, struct err_text *text)
{
	const char *pair;
	size_t size = 0;
	FILE *f = open_memstream(out, &size);
	int at = 0;

	if (!f)
		return ERR_NO_MEMORY;
	if (is_association(cli))
		put_private(f, cli, spec);
	/* Earlier versions have only grants that name no site. */
	if (spec->genesis->token.source &&
	    spec->genesis->protocol >= PROTOCOL_SITE_GRANTS &&
	    !is_set(cli, "grant_sites="))
		fputs("grant_sites: localhost\n", f);
	while ((pair = cli_option_next(cli, "set", &at))) {
		const char *equals = strchr(pair, '=');

		if (!equals || pair[strcspn(pair, "=\n\"")] != '=') {
			fclose(f);
			return err_set(text, ERR_USAGE,
				       "--set takes KEY=VALUE, not \"%.64s\"",
				       pair);
		}
		if (is_per_node(pair)) {
			fclose(f);
			return err_set(text, ERR_USAGE,
				       "--set cannot change %.*s, because the "
				       "test network chooses it for each node",
				       (int)(equals - pair), pair);
		}
		if (strncmp(pair, "http.listen=", strlen("http.listen=")) ==
		    0) {
			spec->http_listen = equals + 1;
			continue;
		}
		fprintf(f, "%.*s: ", (int)(equals - pair), pair);
		config_print_quoted(equals + 1, f);
		fputc('\n', f);
	}
	fclose(f);
	return ERR_OK;
}

static void show_join(const char *command)
{
	if (command[0])
		printf("\nothers join with:\n%s\n", command);
}

static void show_network(struct cli *cli, const json_t *o)
{
	struct table *t = table_new(4);
	const json_t *row;
	size_t i;

	printf("%s in %s\n", json_get_text(o, "chain_id"),
	       json_get_text(o, "dir"));
	json_array_foreach (json_object_get(o, "nodes"), i, row) {
		table_cell(t, json_get_text(row, "name"));
		table_cell(t, json_get_text(row, "role"));
		table_cell(t, json_get_text(row, "p2p"));
		table_cell(t, json_get_text(row, "socket"));
	}
	json_array_foreach (json_object_get(o, "chains"), i, row) {
		table_cell(t, json_get_text(row, "name"));
		table_cell(t, "EVM chain");
		table_cell(t, json_get_text(row, "chain_id"));
		table_cell(t, json_get_text(row, "endpoint"));
	}
	table_print(&t, stdout);
	printf("\ntry: export BCAI_GOV_DATA_DIR=%s/node0 BCAI_GOV_KEYS=%s\n"
	       "     bcai-gov status\n",
	       json_get_text(o, "dir"), json_get_text(o, "keys"));
	if (demo_token_is_chosen(cli))
		puts("     bcai-gov power link alice --evm alice-wallet");
	row = json_array_get(json_object_get(o, "nodes"), 0);
	if (json_get_text(row, "http")[0])
		printf("     or open %s in a browser\n",
		       json_get_text(row, "http"));
	show_join(json_get_text(o, "join"));
}

static uint32_t take_chains(const struct cli *cli)
{
	return cli_flag(cli, "second-chain") ? 2u
	       : cli_flag(cli, "main-chain") ? 1u
					     : 0u;
}

static enum err check_token_options(const struct network_spec *spec,
				    struct err_text *text)
{
	if (spec->token_endpoint && (spec->demo_token || spec->chains))
		return err_set(
			text, ERR_USAGE,
			"--endpoint excludes --token demo, --main-chain "
			"and --second-chain, which start their own chain");
	return ERR_OK;
}

static enum err take_share(const struct cli *cli, struct network_spec *spec,
			   struct err_text *text)
{
	const char *share = cli_option(cli, "share");

	if (!share)
		return ERR_OK;
	if (is_set(cli, "advertise="))
		return err_set(text, ERR_USAGE,
			       "--share excludes --set advertise, because each "
			       "node announces its own port");
	if (is_set(cli, "strangers=refuse") ||
	    (is_association(cli) && !is_set(cli, "strangers=")))
		cli_note(cli, "warning: this network refuses unknown peers, so "
			      "admit each guest's node key with `bcai-gov peer "
			      "add`");
	return share_parse(spec, share, text);
}

static enum err up(struct cli *cli, struct network *net,
		   struct genesis *genesis, struct err_text *text)
{
	const char *dir = cli_option(cli, "dir");
	const char *name = cli_option(cli, "chain-id");
	uint64_t validators = 4, observers = 0;
	char keys[FILE_PATH_BYTES], *settings = NULL;
	struct network_spec spec;
	struct err_text why;
	json_t *earlier_keys;
	enum err e;

	dir = dir ? dir : DEFAULT_DIR;
	validators = cli_value(cli, "validators", validators);
	observers = cli_value(cli, "observers", observers);
	earlier_keys = network_list_keys(dir);
	spec = (struct network_spec){
		.dir = dir,
		.validators = (uint32_t)validators,
		.observers = (uint32_t)observers,
		.chains = take_chains(cli),
		.demo_token = demo_token_is_chosen(cli),
		.token_endpoint = cli_option(cli, "endpoint"),
		.tls = cli_flag(cli, "tls"),
		.observer_trustees = cli_flag(cli, "observer-trustees"),
		.fast = cli_flag(cli, "fast"),
		.genesis = genesis,
		.earlier_keys = earlier_keys,
	};
	e = check_token_options(&spec, text);
	if (!e)
		e = take_share(cli, &spec, text);
	if (!e)
		e = network_check_free(&spec, text);
	if (!e)
		e = setup_genesis(genesis, name ? name : "testnet-1",
				  cli_flag(cli, "fast"), text);
	if (!e)
		e = new_network_for_test(cli, genesis, text);
	if (!e)
		e = file_path(keys, dir, "keys");
	if (!e)
		e = setup_folder(dir, text);
	if (!e)
		e = accounts_for_testnet(cli, genesis, keys, text);
	if (!e)
		e = setup_council(cli, genesis, keys, text);
	if (!e)
		e = take_settings(cli, &settings, &spec, text);
	if (!e && (spec.chains || spec.demo_token))
		e = testchain_check(text);
	spec.settings = settings;
	if (!e)
		e = network_up(net, cli, &spec, text);
	if (!e && !spec.chains &&
	    new_network_check_proposer(cli, genesis, &why))
		cli_note(cli, "warning: %s", why.text);
	json_decref(earlier_keys);
	free(settings);
	return e;
}

static int cmd_TESTNET_UP(struct cli *cli)
{
	struct network *net = mem_alloc(sizeof(*net));
	struct genesis *genesis = mem_alloc(sizeof(*genesis));
	const char *dir = cli_option(cli, "dir");
	struct err_text text = {""}, unused;
	json_t *value = NULL;
	bool fresh;
	enum err e;

	dir = dir ? dir : DEFAULT_DIR;
	genesis_init(genesis);
	fresh = access(dir, F_OK) != 0;
	e = up(cli, net, genesis, &text);
	genesis_fini(genesis);
	/* What is left of a failure is in the way of the next try; the logs of
	 * nodes that did not get ready are not. */
	if (e && e != ERR_TIMEOUT && fresh && access(dir, F_OK) == 0 &&
	    network_remove(dir, &unused))
		cli_note(cli, "%s", unused.text);
	free(genesis);
	if (!e)
		value = network_value(net);
	free(net);
	if (e == ERR_TIMEOUT && text.text[0])
		return cli_fail_with(
			cli, e, text.text,
			"the network was stopped; a slow machine may need a "
			"larger --timeout. Before you try again, delete its "
			"directory or choose another --dir");
	if (e)
		return fail(cli, e, &text);
	return cli_emit(cli, value, show_network);
}

#define OPTION_DIR                                                             \
	{                                                                      \
		"dir", "DIR", false,                                           \
			"Directory of the network (default: ./testnet)"        \
	}

static const struct cli_option UP_OPTIONS[] = {
	OPTION_DIR,
	{"validators", "N", false, "Number of validators (default: 4)",
	 VALUE_NUMBER, 0, LIMIT_VALIDATORS},
	{"observers", "N", false,
	 "Number of observers, which follow the network without signing "
	 "(default: 0)",
	 VALUE_NUMBER, 0, 32},
	{"voters", "FILE.csv", false,
	 "CSV file of voters with the columns name, stake and reputation "
	 "(default: ten demo voters)"},
	{"chain-id", "ID", false, "Name of the network (default: testnet-1)"},
	{"fast", NULL, false,
	 "Shorten the voting delay, voting period and timelock from days to "
	 "seconds"},
	{"share", "HOST[:PORT]", false,
	 "Open the peer ports, and no others, on this address of the machine, "
	 "and print the command with which others join. The nodes use PORT "
	 "and the following ports (default: free ports)"},
	OPTION_PARAM,
	OPTION_PRESET,
	{"token", "ADDRESS|demo", false,
	 "Take voting power from this token at --endpoint; demo starts a local "
	 "EVM chain (anvil) with a token and the holders' keys alice-wallet, "
	 "bob-wallet, carol-wallet and dave-wallet"},
	OPTION_BALANCES,
	OPTION_TOKEN_ENDPOINT,
	OPTION_REGISTRARS,
	OPTION_TRUSTEES,
	{"observer-trustees", NULL, false,
	 "Name the observers as trustees of hidden votes"},
	OPTION_OFFICE,
	OPTION_COUNCIL,
	{"main-chain", NULL, false,
	 "Also start a local EVM chain (anvil), deploy the contracts and wait "
	 "until the validators have attested them"},
	{"second-chain", NULL, false,
	 "Like --main-chain, with a second EVM chain"},
	{"tls", NULL, false, "Serve HTTPS with a self-signed certificate"},
	{"set", "KEY=VALUE", true,
	 "Add this setting to the configuration of every node; "
	 "http.listen applies only to node0"},
	OPTIONS_END};

static const struct cli_field TESTNET_UP_OUTPUT[] = {
	OUT("dir", NONE),
	OUT("chain_id", NONE),
	OUT("nodes.pid", ID),
	OUT("chains.pid", ID),
	OUT("chains.chain_id", ID),
	OUT("chains.started", ID),
	OUT("nodes.node_id", NODE),
	OUT("chains.start_block", HEIGHT),
	OUT("chains.contracts{}", ADDRESS),
	OUT_END,
};

const struct cli_command COMMAND_TESTNET_UP = {
	.words = "testnet up",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Create and start a local test network",
	.details = "Creates keys, a genesis and a data directory for each "
		   "node, starts the nodes in the background and waits until "
		   "each is ready and reports all validators online (at most "
		   "120 seconds unless --timeout is given). The keys have no "
		   "passphrase.",
	.options = UP_OPTIONS,
	.no_dry_run = true,
	.output = TESTNET_UP_OUTPUT,
	.run = cmd_TESTNET_UP,
};

/* --- The others --- */

static enum err load(struct cli *cli, struct network **net,
		     struct err_text *text)
{
	const char *dir = cli_option(cli, "dir");
	enum err e;

	*net = mem_alloc(sizeof(**net));
	e = network_load(*net, dir ? dir : DEFAULT_DIR, text);
	if (e) {
		free(*net);
		*net = NULL;
	}
	return e;
}

/* What the first word names: "2" or "node2", or "chain". */
struct part {
	struct network_node *node; /* or */
	struct testchain *chain;
	uint32_t index; /* of the node */
};

static enum err take_part(struct cli *cli, struct network *net,
			  struct part *out, struct err_text *text)
{
	const char *word = cli->words[0];
	uint64_t n;

	*out = (struct part){NULL, NULL, 0};
	for (uint32_t i = 0; i < net->chain_count; i++)
		if (strcmp(word, net->chains[i].name) == 0)
			out->chain = &net->chains[i];
	if (out->chain)
		return ERR_OK;
	if (strncmp(word, "node", 4) == 0)
		word += 4;
	if (!parse_u64(word, &n) || n >= net->count)
		return err_set(text, ERR_USAGE,
			       "unknown node \"%.32s\": expected a number from "
			       "0 to %" PRIu32 "%s",
			       cli->words[0], net->count - 1,
			       net->chain_count ? ", or chain" : "");
	out->index = (uint32_t)n;
	out->node = &net->nodes[n];
	return ERR_OK;
}

static void show_done(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("%s: %s\n", json_get_text(o, "name"), json_get_text(o, "state"));
}

static void show_kept(struct cli *cli, const json_t *o)
{
	(void)cli;
	printf("%s: network removed, directory kept\n",
	       json_get_text(o, "name"));
}

static json_t *process_state(const char *name, pid_t pid, const char *state)
{
	json_t *o = json_object();

	json_put(o, "name", json_cstring(name));
	json_put(o, "state", json_string(state));
	json_put(o, "pid", json_integer(pid));
	return o;
}

static json_t *part_state(const struct part *p, const char *state)
{
	return p->chain ? process_state(p->chain->name, p->chain->pid, state)
			: process_state(p->node->name, p->node->pid, state);
}

static int cmd_TESTNET_DOWN(struct cli *cli)
{
	struct err_text text = {""};
	struct network *net;
	bool is_gone = true;
	json_t *o;
	enum err e = load(cli, &net, &text);

	if (e)
		return fail(cli, e, &text);
	network_down(net, cli->timeout_ms);
	e = cli_flag(cli, "remove") ? network_remove_own(net, &is_gone, &text)
				    : network_save(net, &text);
	if (!e && !is_gone)
		cli_note(cli,
			 "deleted the keys and data that `testnet up` created, "
			 "but kept the directory %s, because it contains files "
			 "that may be your own",
			 net->dir);
	o = json_object();
	json_put(o, "name", json_cstring(net->dir));
	json_put(o, "state",
		 json_string(cli_flag(cli, "remove") ? "removed" : "down"));
	free(net);
	if (!e)
		return cli_emit(cli, o, is_gone ? show_done : show_kept);
	json_decref(o);
	return fail(cli, e, &text);
}

static const struct cli_option DOWN_OPTIONS[] = {
	OPTION_DIR,
	{"remove", NULL, false,
	 "Also delete the keys and data that testnet up and the nodes created. "
	 "Other files, such as keys that you added, are kept"},
	OPTIONS_END};

static const struct cli_field PROCESS_OUTPUT[] = {
	OUT("pid", ID),
	OUT_FROM("", "node.status"),
	OUT_END,
};

const struct cli_command COMMAND_TESTNET_DOWN = {
	.words = "testnet down",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Stop a local test network",
	.details = "The data is kept unless --remove is given; \"testnet "
		   "start\" starts the network again.",
	.options = DOWN_OPTIONS,
	.no_dry_run = true,
	.output = PROCESS_OUTPUT,
	.run = cmd_TESTNET_DOWN,
};

static enum err kill_part(struct network *net, const struct part *p,
			  struct err_text *text)
{
	enum err e;

	if (p->node)
		return network_kill(net, p->index, text);
	e = testchain_end(p->chain, SIGKILL, text);
	return e ? e : network_save(net, text);
}

static enum err start_part(struct cli *cli, struct network *net,
			   const struct part *p, struct err_text *text)
{
	enum err e;

	if (p->node)
		return network_start(net, p->index, cli->timeout_ms, text);
	e = testchain_start(p->chain, text);
	return e ? e : network_save(net, text);
}

static int cmd_TESTNET_KILL(struct cli *cli)
{
	struct err_text text = {""};
	struct network *net;
	struct part part;
	json_t *o = NULL;
	enum err e = load(cli, &net, &text);

	if (!e)
		e = take_part(cli, net, &part, &text);
	if (!e)
		e = kill_part(net, &part, &text);
	if (!e)
		o = part_state(&part, "killed");
	free(net);
	if (e)
		return fail(cli, e, &text);
	return cli_emit(cli, o, show_done);
}

static const struct cli_option DIR_OPTIONS[] = {OPTION_DIR, OPTIONS_END};

const struct cli_command COMMAND_TESTNET_KILL = {
	.words = "testnet kill",
	.group = CLI_GROUP_SETUP,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "N|chain",
	.doc = "Kill a node or EVM chain of a test network",
	.details = "Sends SIGKILL, to simulate a crash. N is the number or "
		   "name of a node, such as 2 or node2; the EVM chains are "
		   "named chain and chain2.",
	.options = DIR_OPTIONS,
	.no_dry_run = true,
	.output = PROCESS_OUTPUT,
	.run = cmd_TESTNET_KILL,
};

static void show_started(struct cli *cli, const json_t *list)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		show_done(cli, row);
	}
	if (json_array_size(list) == 0)
		puts("everything is already running");
}

static enum err start_and_tell(struct cli *cli, struct network *net,
			       const struct part *p, json_t *list,
			       struct err_text *text)
{
	enum err e = start_part(cli, net, p, text);

	if (!e)
		json_push(list, part_state(p, "started"));
	return e;
}

/* All that is down, the chains first: nodes look for them. */
static int start_all(struct cli *cli)
{
	json_t *list = json_array();
	struct err_text text = {""};
	struct network *net;
	enum err e = load(cli, &net, &text);

	for (uint32_t i = 0; !e && i < net->chain_count; i++) {
		const struct part part = {.chain = &net->chains[i]};

		if (!testchain_is_running(part.chain))
			e = start_and_tell(cli, net, &part, list, &text);
	}
	for (uint32_t i = 0; !e && i < net->count; i++) {
		const struct part part = {.node = &net->nodes[i], .index = i};

		if (network_is_running(part.node))
			continue;
		e = start_and_tell(cli, net, &part, list, &text);
		if (!e && !network_confirm_clock(part.node))
			cli_note(cli,
				 "failed to confirm the time to %s, which may "
				 "wait a minute for its clock",
				 part.node->name);
	}
	free(net);
	if (!e)
		return cli_emit(cli, list, show_started);
	json_decref(list);
	return fail(cli, e, &text);
}

static int cmd_TESTNET_START(struct cli *cli)
{
	struct err_text text = {""};
	struct network *net;
	struct part part;
	json_t *o = NULL;
	enum err e;

	if (cli->word_count == 0)
		return start_all(cli);
	e = load(cli, &net, &text);
	if (!e)
		e = take_part(cli, net, &part, &text);
	if (!e)
		e = start_part(cli, net, &part, &text);
	if (!e)
		o = part_state(&part, "started");
	free(net);
	if (e)
		return fail(cli, e, &text);
	return cli_emit(cli, o, show_done);
}

const struct cli_command COMMAND_TESTNET_START = {
	.words = "testnet start",
	.group = CLI_GROUP_SETUP,
	.arguments_max = 1,
	.arguments = "[N|chain]",
	.doc = "Restart stopped nodes of a test network",
	.details = "Starts node N or the named EVM chain. Without an argument, "
		   "starts everything that is not running, and confirms the "
		   "time to nodes that have never seen a synchronised clock.",
	.options = DIR_OPTIONS,
	.no_dry_run = true,
	.output = PROCESS_OUTPUT,
	.run = cmd_TESTNET_START,
};

/* --- Status --- */

static json_t *status_row(struct network_node *n)
{
	static const char *const COPIED[] = {
		"height",  "view",	 "synced",	"peers",
		"mempool", "state_root", "state_height"};
	struct admin_client *client = NULL;
	struct admin_error error;
	json_t *o = process_state(n->name, n->pid,
				  network_is_running(n) ? "running" : "down");
	json_t *status = NULL;

	json_put(o, "role",
		 json_string(n->observer ? "observer" : "validator"));
	if (network_is_running(n) &&
	    !local_node_open(&client, n->socket, NULL) &&
	    !admin_client_call(client, "node.status", NULL, 5000, &status,
			       &error)) {
		for (size_t i = 0; i < sizeof(COPIED) / sizeof(COPIED[0]); i++)
			json_object_set(o, COPIED[i],
					json_object_get(status, COPIED[i]));
	}
	json_decref(status);
	admin_client_close(&client);
	return o;
}

/* Of a chain: what a node says of itself, as far as it has the like. */
static json_t *chain_row(const struct testchain *c)
{
	bool runs = testchain_is_running(c);
	json_t *o = process_state(c->name, c->pid, runs ? "running" : "down");
	struct chain_client *client;
	struct err_text text;
	json_t *head = NULL;
	uint64_t height;

	json_put(o, "role", json_string("EVM chain"));
	json_put(o, "chain_id", json_u64(c->id));
	json_put(o, "endpoint", json_cstring(c->end_point));
	if (!runs || chain_client_open(&client, c->end_point, c->id, &text))
		return o;
	if (!chain_client_ask(client, &head, "eth_blockNumber", json_array(),
			      &text) &&
	    json_read_quantity(&height, head))
		json_put(o, "height", json_u64(height));
	json_decref(head);
	chain_client_close(&client);
	return o;
}

/* The root, and its height when it is not that of the last block. */
static const char *root_text(struct cli *cli, const json_t *row)
{
	static char cell[64];
	uint64_t height = json_get_number(row, "state_height");
	const char *root = show_short(json_get_text(row, "state_root"));

	(void)cli;
	if (height == json_get_number(row, "height") || !root[0])
		return root;
	snprintf(cell, sizeof(cell), "%s at height %s", root,
		 show_count(height));
	return cell;
}

static void show_states(struct cli *cli, const json_t *list)
{
	static const struct column COLUMNS[] = {
		{"NODE", "name", CELL_TEXT, NULL},
		{"ROLE", "role", CELL_TEXT, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"HEIGHT", "height", CELL_NUMBER, NULL},
		{"SYNCED", "synced", CELL_FLAG, NULL},
		{"PEERS", "peers", CELL_NUMBER, NULL},
		{"STATE ROOT", NULL, CELL_TEXT, root_text},
	};

	SHOW_ROWS(cli, list, COLUMNS);
}

static int cmd_TESTNET_STATUS(struct cli *cli)
{
	struct err_text text = {""};
	json_t *list = json_array();
	struct network *net;
	enum err e = load(cli, &net, &text);

	for (uint32_t i = 0; !e && i < net->count; i++)
		json_push(list, status_row(&net->nodes[i]));
	for (uint32_t i = 0; !e && i < net->chain_count; i++)
		json_push(list, chain_row(&net->chains[i]));
	if (e) {
		json_decref(list);
		return fail(cli, e, &text);
	}

	const int code = cli_emit(cli, list, show_states);

	if (cli->format == FORMAT_TABLE)
		show_join(net->join);
	free(net);
	return code;
}

const struct cli_command COMMAND_TESTNET_STATUS = {
	.words = "testnet status",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Show the state of each node of a test network",
	.options = DIR_OPTIONS,
	.output = PROCESS_OUTPUT,
	.run = cmd_TESTNET_STATUS,
};

/* --- Logs --- */

static void print_tail(const char *dir, uint64_t lines)
{
	char path[FILE_PATH_BYTES], line[4096];
	uint64_t total = 0, at = 0;
	FILE *f;

	if (file_path(path, dir, "log"))
		return;
	f = fopen(path, "re");
	if (!f)
		return;
	printf("==> %s <==\n", path);
	while (fgets(line, sizeof(line), f))
		total++;
	rewind(f);
	while (fgets(line, sizeof(line), f)) {
		if (++at + lines > total)
			fputs(line, stdout);
	}
	fclose(f);
}

static int cmd_TESTNET_LOGS(struct cli *cli)
{
	struct err_text text = {""};
	uint64_t lines = cli_value(cli, "lines", 20);
	struct network *net;
	struct part part = {NULL, NULL, 0};
	enum err e = load(cli, &net, &text);

	if (!e && cli->word_count > 0)
		e = take_part(cli, net, &part, &text);
	if (e) {
		free(net);
		return fail(cli, e, &text);
	}
	for (uint32_t i = 0; i < net->count; i++) {
		if (cli->word_count == 0 || part.node == &net->nodes[i])
			print_tail(net->nodes[i].dir, lines);
	}
	for (uint32_t i = 0; i < net->chain_count; i++) {
		if (cli->word_count == 0 || part.chain == &net->chains[i])
			print_tail(net->chains[i].dir, lines);
	}
	free(net);
	return CLI_EXIT_OK;
}

static const struct cli_option LOGS_OPTIONS[] = {
	OPTION_DIR,
	{"lines", "N", false,
	 "Number of lines to show from each log (default: 20)", VALUE_NUMBER, 0,
	 UINT32_MAX},
	OPTIONS_END};

const struct cli_command COMMAND_TESTNET_LOGS = {
	.words = "testnet logs",
	.group = CLI_GROUP_SETUP,
	.arguments_max = 1,
	.arguments = "[N|chain]",
	.doc = "Show the logs of a test network",
	.details = "Prints the end of the log of node N or of the named EVM "
		   "chain. Without an argument, prints all logs.",
	.options = LOGS_OPTIONS,
	.output = PLAIN_OUTPUT,
	.run = cmd_TESTNET_LOGS,
};
