#include "cli/core/cli.h"

#include "admin/proven/proof.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/network_time.h"
#include "cli/core/input.h"
#include "cli/core/local_node.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "cli/core/saved_responses.h"
#include "cli/remote/remote.h"
#include "governance/actions/descriptor.h"
#include "ledger/genesis.h"
#include "storage/lastword.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CLOCK_TOLERANCE_MS 2000U

#define FETCH_WAIT_MS 5000u
#define PROBE_MS      1000u

/* A command with such an option of its own has its own use for it. */
static bool names_network(const struct cli *cli)
{
	for (const struct cli_option *o =
		     cli_options_of(cli_command(cli->command));
	     o->name; o++) {
		if (strncmp(o->name, "genesis", strlen("genesis")) == 0)
			return false;
	}
	return cli_option(cli, "genesis") || cli_option(cli, "genesis-hash");
}

/* A request can also time out because it is slow. The process hangs only if it
 * does not respond to a trivial request on a new connection either. */
static bool is_hanging(const struct cli *cli)
{
	struct admin_client *probe;
	struct admin_error error;
	struct err_text text;
	json_t *result;
	enum err e;

	if (admin_client_open(&probe, cli->socket, &text))
		return false;
	e = admin_client_call(probe, "node.ready", NULL, PROBE_MS, &result,
			      &error);
	json_decref(result);
	admin_client_close(&probe);
	return e == ERR_TIMEOUT;
}

static enum err call_socket(struct cli *cli, const char *method, json_t *params,
			    json_t **result, struct admin_error *error)
{
	const uint64_t timeout_ms = cli->timeout_ms + 1000;
	const uint64_t deadline_ms = clock_mono_ms() + timeout_ms;
	const enum err e = admin_client_call(cli->client, method, params,
					     timeout_ms, result, error);

	if (e == ERR_TIMEOUT && clock_mono_ms() >= deadline_ms &&
	    is_hanging(cli))
		return admin_client_hang_error(cli->client, error);
	return e;
}

static enum err check_network(struct cli *cli, struct admin_error *error)
{
	struct hash wanted = cli->link_genesis, found;
	struct err_text text = {""};
	json_t *status;
	enum err e = names_network(cli) ? input_genesis(cli, &wanted, &text)
					: ERR_OK;

	if (e)
		return cli_error_set(error, e, text.text);
	e = call_socket(cli, "node.status", NULL, &status, error);
	if (!e &&
	    !(json_get_hash(json_object_get(status, "genesis_hash"), &found) &&
	      hash_equal(&found, &wanted)))
		e = admin_error_set(error, ERR_CHECK_FAILED,
				    "the node belongs to a different network: "
				    "its genesis hash does not match");
	json_decref(status);
	return e;
}

/* The usual hint, to start the node, is wrong if its data needs a repair. */
static enum err fail_unreachable(const struct cli *cli, enum err e,
				 const char *text, struct admin_error *error)
{
	char own[FILE_PATH_BYTES];
	struct last_word word;

	admin_error_set(error, e, text);
	if (e == ERR_UNREACHABLE &&
	    !file_path(own, cli->data_dir, "admin.sock") &&
	    strcmp(own, cli->socket) == 0 &&
	    last_word_read(&word, cli->data_dir) &&
	    word.code == ERR_DATA_DAMAGED)
		snprintf(error->hint, sizeof(error->hint),
			 "the node last stopped because of lost or corrupt "
			 "data; `bcai-gov doctor` shows the next step");
	return e;
}

static enum err open_socket(struct cli *cli, struct admin_error *error)
{
	struct err_text text = {""};
	enum err e = local_node_open(&cli->client, cli->socket, &text);

	if (e)
		return fail_unreachable(cli, e, text.text, error);
	cli->knows_protocol = false;
	if (names_network(cli) || !hash_is_zero(&cli->link_genesis))
		e = check_network(cli, error);
	if (e)
		admin_client_close(&cli->client);
	return e;
}

enum err cli_ask_raw(struct cli *cli, const char *method, json_t *params,
		     json_t **result, struct admin_error *error)
{
	if (saved_responses_are_used())
		return saved_responses_ask(method, params, result, error);
	if (cli->remote)
		return remote_ask(cli->remote, method, params, result, error);
	*result = NULL;
	if (!cli->client && open_socket(cli, error)) {
		json_decref(params);
		return error->code;
	}
	return call_socket(cli, method, params, result, error);
}

/* Measure deadlines with the node's corrected clock if this machine's clock is
 * wrong. `network` has block time if that is later, so it only raises the
 * question, and node.status decides. */
static void follow_node_clock(struct cli *cli, const json_t *network)
{
	const uint64_t node_ms = json_get_number(network, "now_ms");
	const uint64_t wall_ms = clock_wall_ms();
	json_auto_t *status = NULL;
	struct admin_error error;

	network_time_correct(0);
	if (!saved_responses_are_used() &&
	    (clock_span_ms(node_ms, wall_ms) > CLOCK_TOLERANCE_MS ||
	     clock_span_ms(wall_ms, node_ms) > CLOCK_TOLERANCE_MS) &&
	    !cli_ask_raw(cli, "node.status", NULL, &status, &error))
		network_time_correct(json_get_number(status, "now_ms"));
}

enum err cli_check_protocol(struct cli *cli, struct admin_error *error)
{
	json_auto_t *network = NULL;
	enum err e;

	/* With --node, the first request has this check. */
	if (cli->remote || (cli->client && cli->knows_protocol))
		return ERR_OK;
	e = cli_ask_raw(cli, "network.get", NULL, &network, error);
	if (!e)
		e = rules_check_protocol(network, error);
	cli->knows_protocol = !e;
	if (!e)
		follow_node_clock(cli, network);
	return e;
}

/* The other methods operate the node or pass its events on, which works under
 * any protocol version. */
static bool reads_ledger(const char *method)
{
	const enum rpc_method_id id = rpc_method_find(method, strlen(method));

	return id != RPC_METHOD_COUNT &&
	       rpc_method(id)->exposure == RPC_PUBLIC &&
	       strncmp(method, "node.", strlen("node.")) != 0;
}

enum err cli_ask(struct cli *cli, const char *method, json_t *params,
		 json_t **result, struct admin_error *error)
{
	if (reads_ledger(method) && cli_check_protocol(cli, error)) {
		json_decref(params);
		*result = NULL;
		return error->code;
	}
	return cli_ask_raw(cli, method, params, result, error);
}

int cli_call(struct cli *cli, const char *method, json_t *params,
	     json_t **result)
{
	struct admin_error error;

	if (cli_ask(cli, method, params, result, &error))
		return cli_fail(cli, &error);
	return CLI_EXIT_OK;
}

static bool is_for_chain(const json_t *action)
{
	const struct action_descriptor *d = action_descriptor(
		action_kind_from_name(json_get_text(action, "kind")));

	return d && (d->traits.flags & ACTION_CALLS_CHAIN);
}

json_t *cli_simulate(struct cli *cli, const json_t *actions, json_t *params)
{
	struct admin_error error;
	json_t *result, *told;
	const json_t *row;
	bool wanted = false;
	size_t i;

	json_array_foreach (actions, i, row)
		wanted = wanted || is_for_chain(row);
	if (!wanted) {
		json_decref(params);
		return NULL;
	}
	if (!cli_ask(cli, "action.simulate", params, &result, &error))
		return result;
	told = json_object();
	json_put(told, "name", json_cstring(error.name));
	json_put(told, "message",
		 json_text(error.message, strlen(error.message)));
	result = json_object();
	json_put(result, "error", told);
	return result;
}

static bool is_fetching(const struct admin_error *error)
{
	return retry_covers(RETRY_NOT_READY, error->code) &&
	       error->retry_after_ms > 0;
}

enum err cli_ask_page(struct cli *cli, const char *method, json_t *params,
		      uint64_t *wait_ms, json_t **page,
		      struct admin_error *error)
{
	json_t *cursor;

	while (cli_ask(cli, method, json_copy(params), page, error)) {
		if (!is_fetching(error) || error->retry_after_ms > *wait_ms) {
			json_object_del(params, "cursor");
			*page = NULL;
			return error->code;
		}
		*wait_ms -= error->retry_after_ms;
		clock_sleep_ms(error->retry_after_ms);
	}
	cursor = json_object_get(*page, "cursor");
	if (json_is_string(cursor))
		json_object_set(params, "cursor", cursor);
	else
		json_object_del(params, "cursor");
	return ERR_OK;
}

int cli_next_page(struct cli *cli, const char *method, json_t *params,
		  json_t **page)
{
	uint64_t wait_ms = cli->timeout_ms;
	struct admin_error error;

	return cli_ask_page(cli, method, params, &wait_ms, page, &error)
		       ? cli_fail(cli, &error)
		       : CLI_EXIT_OK;
}

int cli_call_pages_held(struct cli *cli, const char *method, json_t *params,
			const char *member, uint64_t limit, uint64_t wait_ms,
			json_t **list, struct admin_error *lacking)
{
	json_t *all = json_array(), *page;
	struct admin_error error;
	enum err e;

	lacking->code = ERR_OK;
	if (wait_ms > cli->timeout_ms)
		wait_ms = cli->timeout_ms;
	if (!params)
		params = json_object();
	do {
		uint64_t left =
			limit ? limit - json_array_size(all) : CLI_PAGE_ROWS;

		json_put(params, "limit",
			 json_count(left < CLI_PAGE_ROWS ? left
							 : CLI_PAGE_ROWS));
		e = cli_ask_page(cli, method, params, &wait_ms, &page, &error);
		json_array_extend(all, json_object_get(page, member));
		json_decref(page);
	} while (json_object_get(params, "cursor") &&
		 (!limit || json_array_size(all) < limit));
	json_decref(params);
	if (e && !is_fetching(&error)) {
		json_decref(all);
		*list = NULL;
		return cli_fail(cli, &error);
	}
	if (e)
		*lacking = error;
	*list = all;
	return CLI_EXIT_OK;
}

/* Takes the rows that came before the lacking ones. */
static int fail_short(struct cli *cli, json_t **rows,
		      struct admin_error *lacking)
{
	if (json_array_size(*rows) > 0) {
		lacking->retry_after_ms = 0; /* The rest may take hours. */
		snprintf(lacking->hint, sizeof(lacking->hint),
			 "use --limit %zu to request only the rows that the "
			 "node already has",
			 json_array_size(*rows));
	}
	json_decref(*rows);
	*rows = NULL;
	return cli_fail(cli, lacking);
}

int cli_call_pages(struct cli *cli, const char *method, json_t *params,
		   const char *member, uint64_t limit, json_t **list)
{
	struct admin_error lacking;
	int failed = cli_call_pages_held(cli, method, params, member, limit,
					 FETCH_WAIT_MS, list, &lacking);

	return lacking.code ? fail_short(cli, list, &lacking) : failed;
}

int cli_list(struct cli *cli, const char *method, json_t *params,
	     const char *member,
	     void (*table)(struct cli *cli, const json_t *value))
{
	struct admin_error lacking;
	const uint64_t limit = cli_value(cli, "limit", 0);
	json_t *rows;
	int failed;

	failed = cli_call_pages_held(cli, method, params, member, limit,
				     FETCH_WAIT_MS, &rows, &lacking);
	if (!lacking.code)
		return failed ? failed : cli_emit(cli, rows, table);
	/* A program might take a part for the whole: it gets the error alone.
	 */
	if (cli->format == FORMAT_TABLE && json_array_size(rows) > 0) {
		cli->has_shown = true;
		table(cli, rows);
		fflush(stdout);
	}
	return fail_short(cli, &rows, &lacking);
}

int cli_list_whole(struct cli *cli, const char *method, json_t *params,
		   const char *member,
		   void (*table)(struct cli *cli, const json_t *value))
{
	json_t *result, *list;
	int failed = cli_call(cli, method, params, &result);

	if (failed)
		return failed;
	list = json_incref(json_object_get(result, member));
	json_decref(result);
	return cli_emit(cli, list, table);
}

static void show_request(struct cli *cli, const json_t *o)
{
	char *text = json_dumps(json_object_get(o, "params"), JSON_COMPACT);

	(void)cli;
	printf("would call %s %s\n", json_get_text(o, "method"),
	       text ? text : "");
	free(text);
}

static bool changes_something(const char *method)
{
	enum rpc_method_id id = rpc_method_find(method, strlen(method));

	return id != RPC_METHOD_COUNT && rpc_method(id)->audited;
}

/* Returns the exit code of the node's check of a request. */
static int check_request(struct cli *cli, const char *method, json_t *params)
{
	json_t *request = params ? json_copy(params) : json_object(), *result;
	int failed;

	json_put(request, "method", json_cstring(method));
	failed = cli_call(cli, "node.check", request, &result);
	json_decref(result);
	return failed;
}

int cli_show(struct cli *cli, const char *method, json_t *params,
	     void (*table)(struct cli *cli, const json_t *value))
{
	json_t *result;
	int failed;

	if (cli->dry_run && changes_something(method)) {
		failed = check_request(cli, method, params);
		if (failed) {
			json_decref(params);
			return failed;
		}
		result = json_object();
		json_put(result, "method", json_cstring(method));
		json_put(result, "params", params ? params : json_object());
		return cli_emit(cli, result, show_request);
	}
	failed = cli_call(cli, method, params, &result);

	return failed ? failed : cli_emit(cli, result, table);
}

/* "#7", "1,234,567": as such numbers are shown. */
bool cli_shown_number(const char *word, uint64_t *out)
{
	char digits[32];
	size_t used = 0;

	word += word[0] == '#';
	if (!strchr(word, ','))
		return parse_u64(word, out);
	for (const char *at = word; *at && used + 1 < sizeof(digits); at++) {
		if (*at != ',')
			digits[used++] = *at;
	}
	digits[used] = '\0';
	return parse_u64(digits, out) &&
	       strcmp(show_thousands(digits), word) == 0;
}

enum err cli_word_number(const struct cli *cli, int index, uint64_t *out,
			 struct err_text *text)
{
	const struct cli_command *c = cli_command(cli->command);

	if (!cli_shown_number(cli->words[index], out))
		return err_set(text, ERR_USAGE,
			       "\"%.64s\" is not a number; usage: bcai-gov %s "
			       "%s",
			       cli->words[index], c->words, c->arguments);
	return ERR_OK;
}

enum err cli_word_ordinal(const struct cli *cli, int index, const char *things,
			  uint32_t *out, struct err_text *text)
{
	uint64_t number = 0;
	enum err e = cli_word_number(cli, index, &number, text);

	if (!e && (number == 0 || number > UINT32_MAX))
		e = err_set(text, ERR_USAGE,
			    "number out of range: %s are numbered from 1",
			    things);
	*out = (uint32_t)number;
	return e;
}

int cli_show_numbered(struct cli *cli, const char *method, const char *name,
		      void (*table)(struct cli *cli, const json_t *value))
{
	struct err_text text = {""};
	uint64_t number;

	if (cli_word_number(cli, 0, &number, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);
	return cli_show(cli, method, cli_params_number(name, number), table);
}

json_t *cli_params_number(const char *name, uint64_t value)
{
	json_t *o = json_object();

	json_put(o, name, json_u64(value));
	return o;
}

json_t *cli_params_text(const char *name, const char *value)
{
	json_t *o = json_object();

	json_put(o, name, json_text(value, strlen(value)));
	return o;
}

uint64_t cli_network_ms(const json_t *status)
{
	uint64_t now = json_get_number(status, "now_ms");
	uint64_t block = json_get_number(status, "block_time_ms");

	return now < block ? block : now;
}

struct bytes cli_bytes(const char *text)
{
	return (struct bytes){(const uint8_t *)text, text ? strlen(text) : 0};
}

bool cli_counts_heads(struct cli *cli)
{
	struct admin_error error;
	json_t *o;
	bool heads = !cli_ask(cli, "registrars.get", NULL, &o, &error) &&
		     json_get_flag(o, "one_member_one_vote");

	json_decref(o);
	return heads;
}

bool cli_has_node(const struct cli *cli)
{
	return cli->remote ? remote_genesis_head(cli->remote) != NULL
			   : cli->client != NULL;
}

/* On a connection of its own, because the command's may carry events. */
static void ask_token(struct cli *cli)
{
	struct genesis *head = mem_alloc(sizeof(*head));
	struct admin_client *client = NULL;
	struct admin_error error;
	struct err_text text;
	json_t *network = NULL;
	struct hash hash;
	uint32_t accounts;

	genesis_init(head);
	if (!local_node_open(&client, cli->socket, &text)) {
		const enum err e =
			admin_client_call(client, "network.get", NULL,
					  cli->timeout_ms, &network, &error);

		cli->knows_token =
			!e && proof_read_network(head, &accounts, &hash,
						 network, &text);
		cli->has_requested_token = true;
	}
	if (cli->knows_token)
		cli->token = head->token;
	admin_client_close(&client);
	json_decref(network);
	genesis_fini(head);
	free(head);
}

const struct power_token *cli_power_token(struct cli *cli)
{
	if (cli->remote && !cli->offline && !cli_has_node(cli))
		(void)remote_is_shut_out(cli->remote);
	if (cli->remote && cli_has_node(cli))
		cli->token = remote_genesis_head(cli->remote)->token;
	else if (!cli->remote && !cli->has_requested_token)
		ask_token(cli);
	return cli->token.source ? &cli->token : NULL;
}

bool cli_is_testnet_node(const char *socket)
{
	const char *slash = strrchr(socket, '/');
	char path[2 * FILE_PATH_BYTES];

	snprintf(path, sizeof(path), "%.*s/../" CLI_TESTNET_FILE,
		 slash ? (int)(slash - socket) : 1, slash ? socket : ".");
	return access(path, F_OK) == 0;
}
