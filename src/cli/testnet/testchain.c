#include "cli/testnet/testchain.h"

#include "admin/json/json.h"
#include "base/clock.h"
#include "base/json_bounds.h"
#include "chain/values.h"
#include "cli/core/interrupt.h"
#include "cli/core/process.h"
#include "cli/evm/chain_client.h"
#include "cli/evm/deploy.h"
#include "cli/evm/terms_spec.h"
#include "cli/setup/setup.h"
#include "cli/testnet/network.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define START_TIMEOUT_MS 20000u
#define END_TIMEOUT_MS	 10000u
#define STATE_FILE	 "state.json"
#define STATE_BYTES_MAX	 ((size_t)64 << 20)
#define RETRY_S		 5u /* who tries things wants to see a failure soon */
#define SEND_TIMEOUT_MS	 30000u
#define FINAL_AFTER	 8u /* blocks: twice --slots-in-an-epoch */
#define POLL_MS		 20u
#define PORT_TRIES	 3
#define MICRO		 UINT64_C(1000000)
#define TREASURY_TOKENS	 1000000u
#define PAYER_COINS	 100u
#define TREASURY_COINS	 1000u
#define FAUCET_COINS	 10000u

static bool is_program(const char *path)
{
	return access(path, X_OK) == 0;
}

/* A name without a slash is searched in PATH when it is run. */
static void find_anvil(char out[FILE_PATH_BYTES])
{
	const char *dir = getenv("BCAI_GOV_EVM_BIN");

	if (!dir || file_path(out, dir, "anvil") || !is_program(out))
		snprintf(out, FILE_PATH_BYTES, "anvil");
}

static bool is_in_path(void)
{
	const char *at = getenv("PATH");
	char path[FILE_PATH_BYTES];

	while (at && *at) {
		size_t size = strcspn(at, ":");

		snprintf(path, sizeof(path), "%.*s/anvil", (int)size, at);
		if (is_program(path))
			return true;
		at += size + (at[size] == ':');
	}
	return false;
}

enum err testchain_check(struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	find_anvil(path);
	if (strchr(path, '/') || is_in_path())
		return ERR_OK;
	return err_set(
		text, ERR_NOT_FOUND,
		"anvil was not found in $BCAI_GOV_EVM_BIN or PATH; run "
		"contracts/packages to install it, then set BCAI_GOV_EVM_BIN "
		"to bin/ in the directory that it prints");
}

/* ---- The process ---- */

/* Processes that the manifest does not list yet. An interrupt stops them,
 * because `testnet down` could not find them. */
static _Atomic pid_t unlisted[NETWORK_CHAINS_MAX];

static void stop_unlisted(void)
{
	for (size_t i = 0; i < NETWORK_CHAINS_MAX; i++) {
		if (unlisted[i] > 0)
			kill(unlisted[i], SIGTERM);
	}
}

static void set_unlisted(const struct testchain *c, pid_t pid)
{
	unlisted[(c->id - TESTCHAIN_FIRST_ID) % NETWORK_CHAINS_MAX] = pid;
}

void testchain_mark_listed(const struct testchain *c)
{
	set_unlisted(c, 0);
}

bool testchain_is_running(const struct testchain *c)
{
	return process_is_running(c->pid, c->started);
}

static enum err wait_answer(const struct testchain *c, struct err_text *text)
{
	uint64_t deadline = clock_mono_ms() + START_TIMEOUT_MS;
	struct chain_client *client;

	while (chain_client_open(&client, c->end_point, c->id, text)) {
		if (!testchain_is_running(c))
			return err_set(text, ERR_CHECK_FAILED,
				       "%s exited; see %s/log", c->name,
				       c->dir);
		if (clock_mono_ms() > deadline)
			return err_set(text, ERR_TIMEOUT,
				       "%s does not respond; see %s/log",
				       c->name, c->dir);
		clock_sleep_ms(POLL_MS);
	}
	chain_client_close(&client);
	return ERR_OK;
}

static enum err run(struct testchain *c, const char *block_time,
		    struct err_text *text)
{
	char program[FILE_PATH_BYTES], log[FILE_PATH_BYTES];
	char state[FILE_PATH_BYTES], cache[FILE_PATH_BYTES], id[24];
	const char *port = strrchr(c->end_point, ':') + 1;
	/* The last three words are for blocks at intervals only. */
	const char *argv[] = {program,	   "--host",
			      "127.0.0.1", "--port",
			      port,	   "--chain-id",
			      id,	   "--accounts",
			      "0",	   "--slots-in-an-epoch",
			      "4",	   "--state",
			      state,	   "--state-interval",
			      "1",	   "--cache-path",
			      cache,	   "--color",
			      "never",	   block_time ? "--block-time" : NULL,
			      block_time,  NULL};
	enum err e = file_path(log, c->dir, "log");

	if (!e)
		e = file_path(state, c->dir, STATE_FILE);
	if (!e)
		e = file_path(cache, c->dir, "cache");
	if (e)
		return e;
	find_anvil(program);
	snprintf(id, sizeof(id), "%" PRIu64, c->id);
	interrupt_catch(stop_unlisted);
	interrupt_defer();
	e = process_spawn(&c->pid, &c->started, (char *const *)(uintptr_t)argv,
			  log, text);
	set_unlisted(c, e ? 0 : c->pid);
	interrupt_allow();
	return e ? e : wait_answer(c, text);
}

enum err testchain_start(struct testchain *c, struct err_text *text)
{
	if (testchain_is_running(c))
		return err_set(text, ERR_PROCESS_STATE, "%s is already running",
			       c->name);
	/* The chain of the network that this one was copied from would respond
	 * in place of a process that has failed to start. */
	if (process_port_is_taken(c->end_point))
		return err_set(text, ERR_CHECK_FAILED,
			       "%s cannot listen on %s: %s", c->name,
			       c->end_point, strerror(EADDRINUSE));
	return run(c, "1", text);
}

/* The state file, if it is complete and within the JSON limits; else NULL. The
 * caller frees it. */
static uint8_t *read_state(const char *path, size_t *size)
{
	uint8_t *data;
	json_t *value = NULL;

	if (file_read(&data, size, path, STATE_BYTES_MAX, NULL))
		return NULL;
	if (!json_bounds_check((struct bytes){data, *size}, JSON_BOUNDS_VALUES,
			       path, NULL))
		value = json_loadb((const char *)data, *size,
				   JSON_DECODE_INT_AS_REAL, NULL);
	if (!value) {
		free(data);
		return NULL;
	}
	json_decref(value);
	return data;
}

static enum err end(struct testchain *c, int number, struct err_text *text)
{
	uint64_t deadline = clock_mono_ms() + END_TIMEOUT_MS;

	kill(c->pid, number);
	set_unlisted(c, 0);
	while (testchain_is_running(c)) {
		if (clock_mono_ms() > deadline)
			return err_set(text, ERR_TIMEOUT,
				       "%s did not exit in time", c->name);
		clock_sleep_ms(POLL_MS);
	}
	c->started = 0;
	return ERR_OK;
}

/* anvil rewrites its state file in place every second, and does not start from
 * a truncated one. So keep a complete version, and put it back if the signal
 * interrupted a write. */
static enum err kill_keeping_state(struct testchain *c, struct err_text *text)
{
	const uint64_t deadline = clock_mono_ms() + END_TIMEOUT_MS;
	char path[FILE_PATH_BYTES];
	uint8_t *before, *after;
	size_t size, after_size;
	enum err e = file_path(path, c->dir, STATE_FILE);

	if (e)
		return e;
	while (!(before = read_state(path, &size)) &&
	       clock_mono_ms() < deadline)
		clock_sleep_ms(POLL_MS);
	e = end(c, SIGKILL, text);
	after = read_state(path, &after_size);
	if (!e && before && !after)
		e = file_replace(path, before, size, 0600, text);
	free(before);
	free(after);
	return e;
}

enum err testchain_end(struct testchain *c, int number, struct err_text *text)
{
	if (!testchain_is_running(c))
		return err_set(text, ERR_PROCESS_STATE, "%s is not running",
			       c->name);
	return number == SIGKILL ? kill_keeping_state(c, text)
				 : end(c, number, text);
}

static enum err run_somewhere(struct testchain *c, struct err_text *text)
{
	uint16_t port;
	int held;
	enum err e = process_free_port(&port, &held, text);

	if (e)
		return e;
	close(held);
	snprintf(c->end_point, sizeof(c->end_point), "http://127.0.0.1:%u",
		 (unsigned)port);
	return run(c, NULL, text);
}

enum err testchain_new(struct testchain *c, const char *dir, unsigned place,
		       struct err_text *text)
{
	enum err e;

	memset(c, 0, sizeof(*c));
	c->id = TESTCHAIN_FIRST_ID + place;
	snprintf(c->name, sizeof(c->name), place ? "chain%u" : "chain",
		 place + 1);
	e = file_path(c->dir, dir, c->name);
	if (!e)
		e = setup_folder(c->dir, text);
	if (!e)
		e = run_somewhere(c, text);
	/* Somebody else may take a port between our look and anvil's. */
	for (int i = 1; e == ERR_CHECK_FAILED && i < PORT_TRIES; i++)
		e = run_somewhere(c, text);
	return e;
}

/* ---- What is on it ---- */

/* Coins out of nothing: anvil can do that. */
enum err testchain_give_coins(struct chain_client *client,
			      const struct evm_address *to, uint64_t coins,
			      struct err_text *text)
{
	unsigned __int128 wei =
		(unsigned __int128)coins * UINT64_C(1000000000000000000);
	struct u256 amount = {{0}};
	json_t *result;
	enum err e;

	for (size_t i = U256_BYTES; wei; wei >>= 8)
		amount.b[--i] = (uint8_t)wei;
	e = chain_client_ask(client, &result, "anvil_setBalance",
			     json_pack("[oo]",
				       json_data(to->b, EVM_ADDRESS_BYTES),
				       json_quantity_u256(&amount)),
			     text);
	json_decref(result);
	return e;
}

static enum err deploy(struct testchain *c, struct chain_client *client,
		       const struct testchain_spec *spec, struct err_text *text)
{
	struct deploy_spec order = {
		.terms = TERMS_DEFAULT,
		.epoch = DEPLOY_EPOCH,
		.binding = spec->binding,
		.is_second = spec->is_second,
		.token = spec->token,
		.payer = spec->faucet,
		.members = spec->members,
		.member_count = spec->member_count,
		.supply_tokens =
			DEPLOY_SUPPLY_TOKENS + 2 * (spec->stake / MICRO),
		.timeout_ms = SEND_TIMEOUT_MS,
	};
	struct deployment made;
	enum err e;

	order.terms.retry_s = RETRY_S;
	e = deploy_contracts(&made, client, &order, text);
	c->contracts = made.contracts;
	c->start_block = made.block;
	return e;
}

static enum err give_tokens(struct testchain *c, struct chain_client *client,
			    const struct testchain_spec *spec,
			    struct err_text *text)
{
	struct deploy_stake order = {
		.key = spec->faucet,
		.contracts = &c->contracts,
		.micro_tokens = TREASURY_TOKENS * MICRO,
		.timeout_ms = SEND_TIMEOUT_MS,
	};
	struct chain_paid paid;
	enum err e = deploy_pay(client, &order, &c->contracts.treasury, text);

	/* Members have a micro-token each, less than the vault accepts. */
	order.micro_tokens = spec->stake < DEPLOY_DEPOSIT_MIN
				     ? DEPLOY_DEPOSIT_MIN
				     : spec->stake;
	if (!e && spec->stake)
		e = deploy_deposit(&paid, client, &order, text);
	return e;
}

/* Begun anew it has all this on the disk, whenever it is killed. */
static enum err settle(struct testchain *c, struct err_text *text)
{
	enum err e = testchain_end(c, SIGTERM, text);

	return e ? e : testchain_start(c, text);
}

/* The network counts the vault's backing only once its block is finalised, and
 * a token's votes once the next block is. */
static enum err finalise(const struct testchain *c, struct err_text *text)
{
	struct chain_client *client;
	json_t *result = NULL;
	enum err e = chain_client_open(&client, c->end_point, c->id, text);

	if (!e)
		e = chain_client_ask(
			client, &result, "anvil_mine",
			json_pack("[o]", json_quantity(FINAL_AFTER + 1)), text);
	json_decref(result);
	chain_client_close(&client);
	return e;
}

enum err testchain_furnish(struct testchain *c,
			   const struct testchain_spec *spec,
			   struct err_text *text)
{
	struct chain_client *client;
	enum err e = chain_client_open(&client, c->end_point, c->id, text);

	if (e)
		return e;
	e = testchain_give_coins(client, evm_key_address(spec->faucet),
				 FAUCET_COINS, text);
	for (uint32_t i = 0; !e && i < spec->payer_count; i++)
		e = testchain_give_coins(client, &spec->payers[i], PAYER_COINS,
					 text);
	if (!e)
		e = deploy(c, client, spec, text);
	if (!e)
		e = testchain_give_coins(client, &c->contracts.treasury,
					 TREASURY_COINS, text);
	if (!e)
		e = give_tokens(c, client, spec, text);
	chain_client_close(&client);
	if (!e)
		e = settle(c, text);
	return e || !(spec->stake || spec->token) ? e : finalise(c, text);
}

enum err testchain_release(struct testchain *c, struct err_text *text)
{
	const enum err e = settle(c, text);

	return e ? e : finalise(c, text);
}

/* ---- Remembered ---- */

json_t *testchain_value(const struct testchain *c)
{
	json_t *o = json_object();

	json_put(o, "name", json_string(c->name));
	json_put(o, "chain_id", json_u64(c->id));
	json_put(o, "endpoint", json_cstring(c->end_point));
	json_put(o, "pid", json_integer(c->pid));
	json_put(o, "started", json_u64(c->started));
	json_put(o, "start_block", json_u64(c->start_block));
	json_put(o, "contracts",
		 evm_address_is_zero(&c->contracts.gateway)
			 ? json_null()
			 : json_contracts(&c->contracts));
	return o;
}

void testchain_load(struct testchain *c, const char *dir, const json_t *value)
{
	memset(c, 0, sizeof(*c));
	snprintf(c->name, sizeof(c->name), "%s", json_get_text(value, "name"));
	snprintf(c->end_point, sizeof(c->end_point), "%s",
		 json_get_text(value, "endpoint"));
	if (file_path(c->dir, dir, c->name))
		c->dir[0] = '\0';
	c->id = json_get_number(value, "chain_id");
	c->pid = (pid_t)json_get_number(value, "pid");
	c->started = json_get_number(value, "started");
	c->start_block = json_get_number(value, "start_block");
	json_get_contracts(json_object_get(value, "contracts"), &c->contracts);
}
