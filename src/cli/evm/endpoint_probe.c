#include "cli/evm/endpoint_probe.h"

#include "base/clock.h"
#include "chain/gas_search.h"
#include "chain/rpc.h"
#include "chain/values.h"
#include "cli/core/render.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* An EVM node briefly has no finalised block after it starts. */
#define WAKING_TRIES	5u
#define WAKING_MS	400u
#define LOG_BLOCKS	2048u /* largest range that the node requests */
#define BATCH_QUESTIONS 8u
/* Every EVM node behind a load balancer should have a block this old. */
#define LAG_BLOCKS 4u
/* Pruning is not probed in a chain's first blocks, because a test chain is set
 * up in those blocks and then restarted without their state. */
#define FIRST_BLOCKS 8u
/* Creation code: STOP alone, and STOP preceded by a no-op TSTORE and MCOPY. */
#define PLAIN_CODE  "0x00"
#define CANCUN_CODE "0x5f5f5d5f5f5f5e00"
/* An empty RLP list, which no EVM node can mistake for a transaction. */
#define NO_TRANSACTION "0xc0"
#define NO_CONTRACT    "0x000000000000000000000000000000000000dead"

static bool is_refusal(enum err e)
{
	return e == ERR_CHAIN_REFUSED || e == ERR_CHAIN_REVERTED;
}

static bool says(const struct err_text *said, const char *const *phrases)
{
	for (; *phrases; phrases++)
		if (strcasestr(said->text, *phrases))
			return true;
	return false;
}

/* Send a request and discard its result. */
static enum err ask(struct chain_client *c, const char *method, json_t *params,
		    struct err_text *text)
{
	json_t *result;
	enum err e = chain_client_ask(c, &result, method, params, text);

	json_decref(result);
	return e;
}

enum err endpoint_probe_final_block(struct chain_client *c, uint64_t *block,
				    struct err_text *text)
{
	for (unsigned tries = 1;; tries++) {
		json_t *result;
		enum err e = chain_client_ask(
			c, &result, "eth_getBlockByNumber",
			json_pack("[sb]", "finalized", 0), text);

		if (!e && !json_read_quantity(
				  block, json_object_get(result, "number")))
			e = err_set(text, ERR_CHAIN_REFUSED, "block not found");
		json_decref(result);
		if (!is_refusal(e) || tries == WAKING_TRIES ||
		    !strstr(text->text, "not found"))
			return e;
		clock_sleep_ms(WAKING_MS);
	}
}

static enum err estimate_creation(struct chain_client *c, const char *code,
				  struct err_text *text)
{
	return ask(c, "eth_estimateGas", json_pack("[{ss}]", "data", code),
		   text);
}

/* Uses eth_estimateGas, because some endpoints reject eth_call without `to`. */
enum err endpoint_probe_check_cancun(struct chain_client *c,
				     struct err_text *text)
{
	struct err_text said;
	enum err e = estimate_creation(c, CANCUN_CODE, text);

	if (!is_refusal(e))
		return e;
	said = *text;
	/* If the endpoint also rejects trivial code, for example from unknown
	 * senders, the probe is inconclusive. */
	e = estimate_creation(c, PLAIN_CODE, text);
	if (e)
		return is_refusal(e) ? ERR_OK : e;
	return err_set(text, ERR_CHAIN_REFUSED,
		       "this chain cannot run the contracts: they require the "
		       "Cancun EVM or later (%.100s)",
		       said.text);
}

/* ---- Findings ---- */

struct trial {
	json_t *findings;
	struct chain_client *client;
	const struct endpoint_probe_use *use;
	uint64_t head, final; /* final 0: no finalised block */
	bool no_logs;
	struct hash tx; /* from the latest block; zero if it is empty */
	struct err_text said;
};

__attribute__((format(printf, 4, 5))) static enum err
found(struct trial *t, const char *name, bool ok, const char *format, ...)
{
	char text[2 * ERR_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	add_finding(t->findings, name, ok, "%s%s", t->use->prefix, text);
	return ERR_OK;
}

static json_t *gateway(const struct trial *t)
{
	return json_data(t->use->gateway.b, EVM_ADDRESS_BYTES);
}

static uint64_t back(uint64_t block, uint64_t count)
{
	return block > count ? block - count : 0;
}

static enum err try_head(struct trial *t)
{
	json_t *block;
	enum err e = chain_client_ask(t->client, &block, "eth_getBlockByNumber",
				      json_pack("[sb]", "latest", 0), &t->said);
	const json_t *txs = json_object_get(block, "transactions");

	if (!e &&
	    !json_read_quantity(&t->head, json_object_get(block, "number")))
		e = err_set(&t->said, ERR_CHAIN_ANSWER, "no latest block");
	if (!json_read_data(t->tx.b, HASH_BYTES, json_array_get(txs, 0)))
		memset(&t->tx, 0, sizeof(t->tx));
	json_decref(block);
	return e;
}

static enum err try_state(struct trial *t, uint64_t final)
{
	enum err e = ask(t->client, "eth_getBalance",
			 json_pack("[oo]", gateway(t), json_quantity(final)),
			 &t->said);

	if (!is_refusal(e))
		return e;
	return found(t, "old state", true,
		     "not available at the finalised block, %" PRIu64
		     " behind the head: the vault is checked near the head, "
		     "and the effects of a chain batch may not be verifiable",
		     back(t->head, final));
}

static enum err try_finality(struct trial *t)
{
	uint64_t depth = t->use->finality_depth, final = 0;
	enum err e = endpoint_probe_final_block(t->client, &final, &t->said);

	if (is_refusal(e) && depth == 0)
		return found(t, "finality", false,
			     "no \"finalized\" block (%.100s), so nothing can "
			     "be confirmed; use another endpoint, or set "
			     "finality_depth if the chain has no finality",
			     t->said.text);
	if (is_refusal(e))
		e = found(t, "finality", true,
			  "no \"finalized\" block: a block is treated as final "
			  "after %" PRIu64 " more blocks (finality_depth)",
			  depth);
	if (depth)
		final = back(t->head, depth);
	t->final = final;
	return e || final < FIRST_BLOCKS ? e : try_state(t, final);
}

static enum err ask_logs(struct trial *t, uint64_t last, uint64_t blocks)
{
	return ask(t->client, "eth_getLogs",
		   json_pack("[{sososo}]", "address", gateway(t), "fromBlock",
			     json_quantity(last + 1 - blocks), "toBlock",
			     json_quantity(last)),
		   &t->said);
}

/* Try the widest range first, which most endpoints accept. Otherwise find the
 * limit by bisection. */
static enum err try_logs(struct trial *t)
{
	uint64_t last = back(t->head, LAG_BLOCKS);
	uint64_t taken = 0, refused = last < LOG_BLOCKS ? last + 1 : LOG_BLOCKS;
	enum err e = ask_logs(t, last, refused);

	if (!is_refusal(e))
		return e;
	while (taken + 1 < refused) {
		uint64_t blocks = (taken + refused) / 2;

		e = ask_logs(t, last, blocks);
		if (!e)
			taken = blocks;
		else if (is_refusal(e))
			refused = blocks;
		else
			return e;
	}
	t->no_logs = taken == 0;
	if (t->no_logs)
		return found(t, "logs", false,
			     "not available (%.100s), so the node cannot see "
			     "deposits or outcomes; use another endpoint",
			     t->said.text);
	return found(t, "logs", true,
		     "limited to %s per request: catching up takes more calls",
		     show_some(taken, "block"));
}

/* Some endpoints keep only the logs of recent blocks. */
static enum err try_old_logs(struct trial *t)
{
	uint64_t start = t->use->start_block, near = back(t->head, LAG_BLOCKS);
	enum err e = ERR_OK;

	if (t->no_logs)
		return ERR_OK;
	if (t->final && t->final < near)
		e = ask_logs(t, t->final, 1);
	if (is_refusal(e))
		return found(
			t, "old logs", false,
			"not available at the finalised block, %" PRIu64
			" behind the head (%.100s), so deposits and outcomes "
			"cannot be confirmed; use another endpoint",
			t->head - t->final, t->said.text);
	if (!e && start && start < near)
		e = ask_logs(t, start, 1);
	if (!is_refusal(e))
		return e;
	add_finding_warning(
		t->findings, "old logs",
		"%snot available at start_block %" PRIu64
		" (%.100s): a node that has to read expired logs, for "
		"example after a long outage, needs another endpoint",
		t->use->prefix, start, t->said.text);
	return ERR_OK;
}

static enum err try_batches(struct trial *t)
{
	json_t *questions = json_array(), *results;
	unsigned most;
	enum err e;

	for (unsigned i = 0; i < BATCH_QUESTIONS; i++)
		json_array_append_new(questions,
				      json_pack("[s[]]", "eth_blockNumber"));
	e = chain_client_each(t->client, &results, questions, &t->said);
	json_decref(results);
	most = chain_client_batch_max(t->client);
	if (e || most == 0 || most > BATCH_QUESTIONS)
		return e;
	if (most == 1)
		return found(t, "batches", true,
			     "JSON-RPC batches are not supported: each call is "
			     "a separate request");
	return found(t, "batches", true,
		     "large JSON-RPC batches are rejected: at most %u calls "
		     "are sent per request",
		     most);
}

static enum err try_fees(struct trial *t)
{
	const struct fee_market *m = chain_client_market(t->client);
	uint64_t cap = t->use->fee_cap_gwei;
	char gwei[U256_DECIMAL_BYTES];
	enum err e = chain_client_ask_prices(t->client, FEE_MARKET_ANY_DATA,
					     &t->said);

	if (is_refusal(e))
		return found(t, "fees", false,
			     "no gas price available (%.100s), so transactions "
			     "cannot be sent; use another endpoint",
			     t->said.text);
	if (e)
		return e;
	if (cap && fee_market_price(m) > cap * UINT64_C(1000000000)) {
		fee_market_format_gwei(gwei, fee_market_price(m));
		found(t, "fees", false,
		      "gas costs %s gwei including the usual tip, above the "
		      "cap of %" PRIu64
		      " gwei, so transactions will wait; raise fee_cap_gwei",
		      gwei, cap);
	} else if (m->legacy) {
		found(t, "fees", true,
		      "no EIP-1559 fee market: legacy transactions are sent at "
		      "the endpoint's suggested gas price");
	}
	fee_market_format_gwei(gwei, m->l1_byte_wei);
	if (m->l1_byte_wei)
		found(t, "L1 fee", true,
		      "about %s gwei per byte in addition to gas; included in "
		      "the balance that the payer needs",
		      gwei);
	return ERR_OK;
}

static enum err try_receipts(struct trial *t)
{
	enum err e =
		ask(t->client, "eth_getTransactionReceipt",
		    json_pack("[o]", json_data(t->tx.b, HASH_BYTES)), &t->said);

	if (!is_refusal(e))
		return e;
	if (strstr(t->said.text, "indexing"))
		return found(t, "receipts", true,
			     "the endpoint is still indexing: receipts are "
			     "polled until they are available");
	return found(t, "receipts", false,
		     "not available (%.100s), so the outcome of a transaction "
		     "cannot be read; use another endpoint",
		     t->said.text);
}

static enum err try_creation_call(struct trial *t)
{
	enum err e = ask(t->client, "eth_call",
			 json_pack("[{ss}s]", "data", PLAIN_CODE, "latest"),
			 &t->said);

	if (!is_refusal(e))
		return e;
	return found(t, "calls", true,
		     "eth_call without \"to\" is not supported; the node does "
		     "not need it");
}

static enum err try_simulation(struct trial *t)
{
	enum err e = ask(t->client, "eth_simulateV1",
			 json_pack("[{s[{s[]}]}s]", "blockStateCalls", "calls",
				   "latest"),
			 &t->said);

	if (!is_refusal(e))
		return e;
	return found(t, "simulation", true,
		     "no eth_simulateV1: simulations show the result of a "
		     "chain batch, but not the changes made by each call");
}

static enum err try_storage(struct trial *t)
{
	struct evm_address code;
	enum err e = chain_client_behind_proxy(t->client, &code,
					       &t->use->gateway, &t->said);

	if (!is_refusal(e))
		return e;
	return found(
		t, "storage", !t->use->sends,
		"no eth_getStorageAt (%.100s): a proxy's implementation cannot "
		"be checked, upgraded or verified through this endpoint",
		t->said.text);
}

static enum err cannot_send(struct trial *t, const char *method)
{
	return found(t, "sending", !t->use->sends,
		     "no %s (%.100s), so transactions cannot be sent; %s",
		     method, t->said.text,
		     t->use->sends ? "use another endpoint"
				   : "only validators need to send them");
}

/* Some providers block a method with only an HTTP status. */
static bool is_barred(enum err e, const struct err_text *said)
{
	static const char *const STATUS[] = {"status 401", "status 403",
					     "status 405", NULL};

	return e == ERR_CHAIN_UNREACHABLE && says(said, STATUS);
}

static bool can_search_gas(struct trial *t)
{
	json_t *call =
		json_pack("{ssss}", "from", NO_CONTRACT, "to", NO_CONTRACT);
	json_t *results, *gas;
	struct err_text unused;
	bool can;

	(void)!chain_client_each(t->client, &results, gas_search_requests(call),
				 &unused);
	gas = gas_search_result(results);
	can = json_is_string(gas);
	json_decref(gas);
	json_decref(results);
	json_decref(call);
	return can;
}

static enum err try_estimate(struct trial *t)
{
	static const char *const OF_THE_CALL[] = {"funds", "balance", "sender",
						  NULL};
	enum err e = ask(t->client, "eth_estimateGas",
			 json_pack("[{ssss}s]", "from", NO_CONTRACT, "to",
				   NO_CONTRACT, "latest"),
			 &t->said);
	const bool lacks =
		e == ERR_CHAIN_REFUSED && !says(&t->said, OF_THE_CALL);

	if (lacks && can_search_gas(t))
		return found(t, "sending", true,
			     "no eth_estimateGas (%.100s): gas limits are "
			     "found with eth_call",
			     t->said.text);
	if (lacks || is_barred(e, &t->said))
		return cannot_send(t, "eth_estimateGas");
	return is_refusal(e) ? ERR_OK : e;
}

/* An error about the transaction's encoding shows that the method is
 * available. */
static enum err try_sending(struct trial *t)
{
	static const char *const OF_THE_BYTES[] = {"rlp",
						   "decod",
						   "pars",
						   "param",
						   "unmarshal",
						   "too short",
						   "invalid transaction",
						   NULL};
	static const char *const OF_THE_METHOD[] = {
		"method",   "allow",	 "support",   "whitelist",
		"disabled", "forbidden", "available", "authori",
		"denied",   "read-only", "read only", NULL};
	enum err e = ask(t->client, "eth_sendRawTransaction",
			 json_pack("[s]", NO_TRANSACTION), &t->said);

	if (is_barred(e, &t->said))
		return cannot_send(t, "eth_sendRawTransaction");
	if (!is_refusal(e))
		return e;
	if (says(&t->said, OF_THE_BYTES))
		return ERR_OK;
	if (says(&t->said, OF_THE_METHOD))
		return cannot_send(t, "eth_sendRawTransaction");
	return found(t, "sending", true,
		     "could not be confirmed: the response to an invalid test "
		     "transaction was \"%.100s\"",
		     t->said.text);
}

void endpoint_probe_add_failure(json_t *findings, const char *prefix,
				enum err e, const struct err_text *text)
{
	static const char *const QUOTA[] = {"status 402", "payment required",
					    "quota",	  "daily",
					    "monthly",	  NULL};

	if (e == ERR_CHAIN_UNREACHABLE && says(text, QUOTA))
		add_finding(findings, "quota", false,
			    "exhausted (%s); wait for the quota to reset, "
			    "upgrade the provider plan or add another endpoint",
			    text->text);
	else if (e == ERR_CHAIN_UNREACHABLE && prefix[0])
		add_finding(findings, "end point", false,
			    "%s; this endpoint is not available, so repair or "
			    "replace it",
			    text->text);
	else
		add_finding(findings, "end point", false, "%s%s: %s; %s",
			    prefix, error_info(e)->sentence, text->text,
			    error_info(e)->hint);
}

bool endpoint_probe_run(json_t *findings, struct chain_client *c,
			const struct endpoint_probe_use *use)
{
	static enum err (*const STEPS[])(struct trial *) = {
		try_head,	try_finality, try_logs,	    try_old_logs,
		try_batches,	try_fees,     try_receipts, try_creation_call,
		try_simulation, try_storage,  try_estimate, try_sending,
	};
	struct trial t = {.findings = findings, .client = c, .use = use};
	size_t before = json_array_size(findings);
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		e = STEPS[i](&t);
	if (e)
		endpoint_probe_add_failure(findings, use->prefix, e, &t.said);
	else if (json_array_size(findings) == before)
		found(&t, "limits", true, "no endpoint limits found");
	return !e;
}
