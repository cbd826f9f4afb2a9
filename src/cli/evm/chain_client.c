#include "cli/evm/chain_client.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "chain/abi.h"
#include "chain/blocking.h"
#include "chain/gas_search.h"
#include "chain/values.h"
#include "chain/views.h"
#include "cli/evm/chain_config.h"
#include "cli/signing/address_spec.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LAG_LOOK_MS 250u
#define LAG_MS_MOST 60000u

#define FEE_CAP_GWEI 500u

struct chain_client {
	struct chain_blocking link;
	const struct cli *cli;
	uint64_t reached; /* no older state is read */
	uint64_t head;	  /* at the last fresh answer */
	unsigned lagging; /* endpoints that were below `reached`, a bit each */
	struct fee_market market;
	uint64_t fee_cap_gwei;
	struct endpoint_watch_config watch;
	struct endpoint_report report; /* no endpoints: not compared yet */
};

/* ---- Questions ---- */

enum err chain_client_ask_once(struct chain_client *c, json_t **result,
			       const char *method, json_t *params,
			       struct err_text *text)
{
	return chain_ask_once(&c->link, result, method, params, text);
}

enum err chain_client_ask(struct chain_client *c, json_t **result,
			  const char *method, json_t *params,
			  struct err_text *text)
{
	return chain_ask(&c->link, result, method, params, text);
}

enum err chain_client_each(struct chain_client *c, json_t **results,
			   json_t *questions, struct err_text *text)
{
	return chain_client_ask(c, results, NULL, questions, text);
}

static enum err no_answer(const char *method, struct err_text *text)
{
	return err_set(text, ERR_CHAIN_ANSWER, "unexpected result of %s",
		       method);
}

/* Demote the endpoint whose head was too low. Returns false if no other
 * endpoint took the request; all then get another chance. */
static bool leave_lagging(struct chain_client *c)
{
	struct chain_rpc_status status;

	chain_rpc_status(c->link.rpc, &status);
	if (c->report.count > 1 && !(c->lagging >> status.in_use & 1)) {
		c->lagging |= 1U << status.in_use;
		chain_rpc_demote(c->link.rpc, status.in_use, true);
		return true;
	}
	for (unsigned i = 0; i < c->report.count; i++)
		if (c->lagging >> i & 1)
			chain_rpc_demote(c->link.rpc, i, false);
	c->lagging = 0;
	return false;
}

enum err chain_client_read_each(struct chain_client *c, json_t **results,
				json_t *requests, struct err_text *text)
{
	uint64_t deadline = clock_mono_ms() + LAG_MS_MOST;
	enum err e = ERR_OK;

	*results = NULL;
	json_array_insert_new(requests, 0,
			      json_pack("[s[]]", "eth_blockNumber"));
	while (!e && !*results) {
		json_t *all;

		e = chain_client_each(c, &all, json_incref(requests), text);
		if (e)
			break;
		if (!json_read_quantity(&c->head, json_array_get(all, 0)))
			e = no_answer("eth_blockNumber", text);
		else if (c->head >= c->reached)
			*results = json_incref(all);
		else if (clock_mono_ms() > deadline)
			e = err_set(
				text, ERR_CHAIN_ANSWER,
				"the chain head went back from block %" PRIu64
				" to %" PRIu64,
				c->reached, c->head);
		else if (!leave_lagging(c))
			clock_sleep_ms(LAG_LOOK_MS);
		json_decref(all);
	}
	json_decref(requests);
	if (!e)
		json_array_remove(*results, 0);
	return e;
}

enum err chain_client_ask_fresh(struct chain_client *c, json_t **result,
				const char *method, json_t *params,
				struct err_text *text)
{
	json_t *results;
	enum err e = chain_client_read_each(
		c, &results, json_pack("[[so]]", method, params), text);

	*result = json_incref(json_array_get(results, 0));
	json_decref(results);
	return e;
}

enum err chain_client_head(struct chain_client *c, uint64_t *block,
			   struct err_text *text)
{
	json_t *results;
	enum err e;

	/* The state that was read last must not be newer than this block. */
	chain_client_reached(c, c->head);
	e = chain_client_read_each(c, &results, json_array(), text);
	json_decref(results);
	chain_client_reached(c, c->head);
	*block = c->head;
	return e;
}

/* A question about the newest state. */
static enum err ask_state(struct chain_client *c, json_t **result,
			  const char *method, json_t *params,
			  struct err_text *text)
{
	enum err e;

	if (c->reached == 0)
		return chain_client_ask(c, result, method, params, text);
	e = chain_client_ask_fresh(c, result, method, params, text);
	return e ? e : chain_result_error(*result, text);
}

void chain_client_reached(struct chain_client *c, uint64_t block)
{
	if (block > c->reached)
		c->reached = block;
}

unsigned chain_client_batch_max(const struct chain_client *c)
{
	struct chain_rpc_status status;

	chain_rpc_status(c->link.rpc, &status);
	return status.batch_max;
}

bool chain_client_is_unconfirmed(const struct chain_client *c)
{
	struct chain_rpc_status status;

	chain_rpc_status(c->link.rpc, &status);
	return status.unconfirmed;
}

static struct chain_client *client_new(void)
{
	struct chain_client *c = mem_alloc(sizeof(*c));

	c->fee_cap_gwei = FEE_CAP_GWEI;
	c->link.loop = ev_loop_new(EVFLAG_AUTO);
	c->watch.limits = FRESHNESS_LIMITS_DEFAULT;
	/* Only the configuration shows whether the chain's finality is used. */
	c->watch.ignores_finality = true;
	return c;
}

static void take_limits(struct chain_client *c,
			const struct config_chain *config)
{
	c->watch.limits = (struct freshness_limits){
		config->max_block_age_ms, config->max_finality_lag_ms};
	c->watch.ignores_finality = config->finality_depth > 0;
}

static struct chain_client *client_of(const struct config_chain *config)
{
	struct chain_rpc_config rpc = {.chain = config->chain_id,
				       .url_count = config->endpoint_count};
	struct chain_client *c = client_new();

	for (unsigned i = 0; i < config->endpoint_count; i++)
		rpc.url[i] = config->endpoints[i];
	c->link.rpc = chain_rpc_new(c->link.loop, &rpc);
	take_limits(c, config);
	endpoint_survey(&c->report, c->link.loop, c->link.rpc, &c->watch);
	return c;
}

void chain_client_survey(struct endpoint_report *out,
			 const struct config_chain *config)
{
	struct chain_client *c = client_of(config);

	*out = c->report;
	chain_client_close(&c);
}

const struct endpoint_report *chain_client_report(const struct chain_client *c)
{
	return &c->report;
}

static void open_rpc(struct chain_client *c, const char *url, uint64_t chain)
{
	struct chain_rpc_config config = {
		.chain = chain, .url = {url}, .url_count = 1};

	c->link.rpc = chain_rpc_new(c->link.loop, &config);
}

enum err chain_client_open(struct chain_client **out, const char *url,
			   uint64_t chain, struct err_text *text)
{
	struct chain_client *c = client_new();
	struct chain_rpc_status status;
	json_t *result;
	enum err e;

	open_rpc(c, url, chain);
	e = chain_client_ask(c, &result, "eth_chainId", json_array(), text);
	json_decref(result);
	if (e == ERR_CHAIN_WRONG_ID && chain == 0) {
		/* No chain has the id 0: now we know which this is. */
		chain_rpc_status(c->link.rpc, &status);
		chain_rpc_free(&c->link.rpc);
		open_rpc(c, url, status.seen_id);
		e = ERR_OK;
	}
	if (e)
		chain_client_close(&c);
	*out = c;
	return e;
}

enum err chain_client_take_options(struct chain_client *c,
				   const struct cli *cli, struct err_text *text)
{
	const enum err e =
		address_spec_check_command(cli, chain_client_id(c), text);

	c->cli = cli;
	if (c->report.count == 0)
		endpoint_survey(&c->report, c->link.loop, c->link.rpc,
				&c->watch);
	/* The doctor reports this as a finding. */
	if (endpoint_report_is_stalled(&c->report) &&
	    cli->command != CLI_CHAIN_DOCTOR)
		cli_note(cli,
			 "warning: the RPC endpoint %s; results may be "
			 "outdated, so consider another --endpoint",
			 c->report.endpoint[c->report.best].why.text);
	if (cli_takes(cli, "fee-cap-gwei"))
		c->fee_cap_gwei =
			cli_value(cli, "fee-cap-gwei", c->fee_cap_gwei);
	return e;
}

const struct cli *chain_client_cli(const struct chain_client *c)
{
	return c->cli;
}

uint64_t chain_client_fee_cap_gwei(const struct chain_client *c)
{
	return c->fee_cap_gwei;
}

/* `config` is NULL if this machine has no configuration for the chain. */
static enum err open_configured(struct chain_client **out, const char *url,
				uint64_t chain,
				const struct config_chain *config,
				struct err_text *text)
{
	json_t *result;
	enum err e;

	if (!url && config->endpoint_count > 1) {
		*out = client_of(config);
		e = chain_client_ask(*out, &result, "eth_chainId", json_array(),
				     text);
		json_decref(result);
		return e;
	}
	e = chain_client_open(out, url ? url : config->endpoints[0], chain,
			      text);
	if (!e && config)
		take_limits(*out, config);
	return e;
}

enum err chain_client_open_known(struct chain_client **out, struct cli *cli,
				 const json_t *chain, struct err_text *text)
{
	const char *url = cli_option(cli, "endpoint");
	uint64_t id = json_get_number(chain, "chain");
	struct config_set *set = config_new();
	const struct config_chain *config = NULL;
	char path[FILE_PATH_BYTES];
	enum err e;

	*out = NULL;
	if (!file_path(path, cli->data_dir, "config.yaml"))
		config = chain_config_read(set, path, id);
	if (!url && !config && json_get_text(chain, "endpoint")[0])
		url = json_get_text(chain, "endpoint");
	e = url || config
		    ? open_configured(out, url, id, config, text)
		    : err_set(text, ERR_CHAIN_UNREACHABLE,
			      "this node has no RPC endpoint for the chain; "
			      "specify one with --endpoint");
	config_free(&set);
	if (!e)
		e = chain_client_take_options(*out, cli, text);
	if (e)
		chain_client_close(out);
	return e;
}

const json_t *chain_client_main(const json_t *chains)
{
	const json_t *c;
	size_t i;

	json_array_foreach (chains, i, c)
		if (json_get_flag(c, "main"))
			return c;
	return NULL;
}

void chain_client_close(struct chain_client **pc)
{
	struct chain_client *c = *pc;

	if (!c)
		return;
	chain_rpc_free(&c->link.rpc);
	ev_loop_destroy(c->link.loop);
	free(c);
	*pc = NULL;
}

uint64_t chain_client_id(const struct chain_client *c)
{
	return chain_rpc_chain(c->link.rpc);
}

/* ---- Reading ---- */

/* As the node's own requests have it: bytes, whose digits check nothing. */
static json_t *account_data(const struct evm_address *a)
{
	return json_data(a->b, EVM_ADDRESS_BYTES);
}

enum err chain_client_read(struct chain_client *c, json_t **result,
			   json_t *request, struct err_text *text)
{
	enum err e = ask_state(c, result,
			       json_string_value(json_array_get(request, 0)),
			       json_incref(json_array_get(request, 1)), text);

	if (!e && !json_is_string(*result))
		e = no_answer(json_string_value(json_array_get(request, 0)),
			      text);
	json_decref(request);
	return e;
}

static enum err not_implemented(const char *signature, struct err_text *text)
{
	return err_set(text, ERR_CHAIN_CONTRACTS,
		       "the contract does not implement %s", signature);
}

enum err chain_client_word(struct chain_client *c, struct hash *out,
			   const struct evm_address *to, const char *signature,
			   struct err_text *text)
{
	json_t *result;
	enum err e = chain_client_read(c, &result,
				       view_request(to, signature, NULL), text);

	if (!e && !json_read_data(out->b, HASH_BYTES, result))
		e = not_implemented(signature, text);
	json_decref(result);
	return e;
}

enum err chain_client_view(struct chain_client *c, struct hash *out,
			   size_t count, const struct evm_address *to,
			   const char *signature, const struct hash *argument,
			   struct err_text *text)
{
	json_t *result;
	enum err e =
		chain_client_read(c, &result,
				  view_request_with(to, signature, argument,
						    argument != NULL, NULL),
				  text);

	memset(out, 0, count * sizeof(*out));
	if (e == ERR_CHAIN_REVERTED || (!e && !view_words(out, count, result)))
		e = not_implemented(signature, text);
	json_decref(result);
	return e;
}

enum err chain_client_address(struct chain_client *c, struct evm_address *out,
			      const struct evm_address *to,
			      const char *signature, struct err_text *text)
{
	struct hash word;
	enum err e = chain_client_view(c, &word, 1, to, signature, NULL, text);

	*out = abi_word_address(&word);
	return e;
}

enum err chain_client_ask_gas(struct chain_client *c, json_t **result,
			      json_t *call, struct err_text *text)
{
	json_t *results = NULL, *found;
	enum err e = chain_client_ask_fresh(c, result, "eth_estimateGas",
					    json_pack("[O]", call), text);

	if (!e && gas_search_applies(*result))
		e = chain_client_read_each(c, &results,
					   gas_search_requests(call), text);
	found = gas_search_result(results);
	if (found) {
		json_decref(*result);
		*result = found;
	}
	json_decref(results);
	json_decref(call);
	return e;
}

enum err chain_client_estimate(struct chain_client *c, uint64_t *gas,
			       const struct evm_address *from,
			       const struct evm_address *to, struct bytes data,
			       struct err_text *text)
{
	json_t *call = json_object(), *result;
	enum err e;

	json_put(call, "from", account_data(from));
	if (to)
		json_put(call, "to", account_data(to));
	json_put(call, "data", json_data(data.data, data.size));
	e = chain_client_ask_gas(c, &result, call, text);
	if (!e)
		e = chain_result_error(result, text);
	if (!e && !json_read_quantity(gas, result))
		e = no_answer("eth_estimateGas", text);
	json_decref(result);
	return e;
}

/* Of an account, at the newest block. */
static enum err ask_account(struct chain_client *c, json_t **result,
			    const char *method,
			    const struct evm_address *account,
			    struct err_text *text)
{
	return ask_state(c, result, method,
			 json_pack("[os]", account_data(account), "latest"),
			 text);
}

enum err chain_client_code(struct chain_client *c, struct bytes *out,
			   const struct evm_address *account,
			   struct err_text *text)
{
	json_t *result;
	enum err e = ask_account(c, &result, "eth_getCode", account, text);

	*out = (struct bytes){NULL, 0};
	if (!e && !json_read_bytes(out, result))
		e = no_answer("eth_getCode", text);
	json_decref(result);
	return e;
}

enum err chain_client_code_hash(struct chain_client *c, struct hash *out,
				const struct evm_address *account,
				struct err_text *text)
{
	struct bytes code;
	enum err e = chain_client_code(c, &code, account, text);

	memset(out, 0, sizeof(*out));
	if (!e && code.size > 0)
		keccak256(out, code.data, code.size);
	free((void *)(uintptr_t)code.data);
	return e;
}

enum err chain_client_behind_proxy(struct chain_client *c,
				   struct evm_address *out,
				   const struct evm_address *proxy,
				   struct err_text *text)
{
	json_t *result;
	struct hash word;
	enum err e = chain_client_read(
		c, &result, view_request_implementation(proxy, NULL), text);

	if (!e && !json_read_data(word.b, HASH_BYTES, result))
		e = no_answer("eth_getStorageAt", text);
	if (!e)
		*out = abi_word_address(&word);
	json_decref(result);
	return e;
}

enum err chain_client_balance(struct chain_client *c, struct u256 *wei,
			      const struct evm_address *account,
			      struct err_text *text)
{
	json_t *result;
	enum err e = ask_account(c, &result, "eth_getBalance", account, text);

	if (!e && !json_read_u256(wei, result))
		e = no_answer("eth_getBalance", text);
	json_decref(result);
	return e;
}

enum err chain_client_nonce(struct chain_client *c, uint64_t *nonce,
			    const struct evm_address *account,
			    struct err_text *text)
{
	json_t *result;
	enum err e = chain_client_ask_fresh(
		c, &result, "eth_getTransactionCount",
		json_pack("[os]", account_data(account), "latest"), text);

	if (!e)
		e = chain_result_error(result, text);
	if (!e && !json_read_quantity(nonce, result))
		e = no_answer("eth_getTransactionCount", text);
	if (!e)
		chain_client_reached(c, c->head);
	json_decref(result);
	return e;
}

/* ---- Prices ---- */

enum err chain_client_ask_prices(struct chain_client *c, struct bytes data,
				 struct err_text *text)
{
	json_t *questions = json_array(), *results;
	enum err e;

	fee_market_ask(&c->market, questions, data);
	e = chain_client_each(c, &results, questions, text);
	if (!e)
		e = fee_market_read(&c->market, results, 0, text);
	json_decref(results);
	return e;
}

struct fee_market *chain_client_market(struct chain_client *c)
{
	return &c->market;
}

enum err chain_client_reckon(struct chain_client *c, unsigned __int128 *fee_wei,
			     uint64_t gas, struct bytes data,
			     struct err_text *text)
{
	uint64_t allowed;
	enum err e = chain_client_ask_prices(c, data, text);

	*fee_wei = (unsigned __int128)gas * fee_market_price(&c->market) +
		   fee_market_l1_wei(&c->market, data.size) +
		   fee_market_operator_wei(&c->market, gas);
	return e ? e : fee_market_gas(&c->market, &allowed, gas, text);
}
