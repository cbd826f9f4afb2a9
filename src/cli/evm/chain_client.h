/* An EVM chain, asked from the command line: each call waits for its answer.
 *
 * The node's own way is chain/rpc.h inside its loop and chain/sender.h with a
 * journal; here a person waits, and what was begun can be found on the chain
 * by who sent it. No message holds credentials of the URL.
 *
 * A request that fails in passing is repeated. The nodes behind a balancer may
 * lag: once a nonce or a receipt has told of a block, no older state is read.
 */
#ifndef BCAI_CLI_CHAIN_CLIENT_H
#define BCAI_CLI_CHAIN_CLIENT_H

#include "cli/core/cli.h"

#include "base/bytes.h"
#include "base/u256.h"
#include "chain/endpoint_watch.h"
#include "chain/fee_market.h"
#include "crypto/evm.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct config_chain;
struct tx_journal;
struct chain_client;

/* `chain` is the EIP-155 id that it must have; 0 takes any. The errors are
 * those of chain_rpc_done. */
enum err chain_client_open(struct chain_client **out, const char *url,
			   uint64_t chain, struct err_text *text) MUST_USE;
/* The main chain of chain.status; NULL: there is none. Borrowed. */
const json_t *chain_client_main(const json_t *chains);
/* Open a chain of chain.status through --endpoint, else through all endpoints
 * in this node's configuration, else through the endpoint that the node
 * reports. */
enum err chain_client_open_known(struct chain_client **out, struct cli *cli,
				 const json_t *chain,
				 struct err_text *text) MUST_USE;
/* Apply --fee-cap-gwei if the command has it, check the chain prefixes of its
 * addresses, borrow `cli` for searches of logs, and warn if no endpoint is
 * current. chain_client_open_known does this itself. ERR_USAGE. */
enum err chain_client_take_options(struct chain_client *c,
				   const struct cli *cli,
				   struct err_text *text) MUST_USE;
/* Compare the endpoints of a configured chain. */
void chain_client_survey(struct endpoint_report *out,
			 const struct config_chain *config);
/* The comparison of this client's endpoints, after
 * chain_client_take_options(). */
const struct endpoint_report *chain_client_report(const struct chain_client *c);
/* Whether an endpoint may have acted on the last request without a response. */
bool chain_client_is_unconfirmed(const struct chain_client *c);
/* NULL before chain_client_take_options(). */
const struct cli *chain_client_cli(const struct chain_client *c);
/* Most that a unit of gas may cost. */
uint64_t chain_client_fee_cap_gwei(const struct chain_client *c);
/* Free and null. */
void chain_client_close(struct chain_client **c);
uint64_t chain_client_id(const struct chain_client *c);

/* Takes `params`, an array; *result is the caller's. Who makes a contract
 * refuse gets its reason in words, as far as it is known. */
enum err chain_client_ask(struct chain_client *c, json_t **result,
			  const char *method, json_t *params,
			  struct err_text *text) MUST_USE;
/* The same for chain_rpc_each(). */
enum err chain_client_each(struct chain_client *c, json_t **results,
			   json_t *questions, struct err_text *text) MUST_USE;
/* As chain_client_ask, but not repeated when no answer comes. */
enum err chain_client_ask_once(struct chain_client *c, json_t **result,
			       const char *method, json_t *params,
			       struct err_text *text) MUST_USE;
/* One result of chain_rpc_each(), from a node that does not lag. */
enum err chain_client_ask_fresh(struct chain_client *c, json_t **result,
				const char *method, json_t *params,
				struct err_text *text) MUST_USE;
/* The chain has this block. */
void chain_client_reached(struct chain_client *c, uint64_t block);
/* As chain_rpc_status has it. */
unsigned chain_client_batch_max(const struct chain_client *c);

/* The number of the latest block. No older state is read afterwards. */
enum err chain_client_head(struct chain_client *c, uint64_t *block,
			   struct err_text *text) MUST_USE;
/* Send a request of chain/views.h, and take it. The caller frees *result, also
 * after an error. */
enum err chain_client_read(struct chain_client *c, json_t **result,
			   json_t *request, struct err_text *text) MUST_USE;
/* The same for a list of requests, with the results of chain_rpc_each(). */
enum err chain_client_read_each(struct chain_client *c, json_t **results,
				json_t *requests,
				struct err_text *text) MUST_USE;
/* Call a function without arguments. ERR_CHAIN_CONTRACTS unless it returns
 * exactly one EVM word. */
enum err chain_client_word(struct chain_client *c, struct hash *out,
			   const struct evm_address *to, const char *signature,
			   struct err_text *text) MUST_USE;
/* Call a view function with `argument` (NULL: none), and return the first
 * `count` EVM words. ERR_CHAIN_CONTRACTS if the call reverts or returns fewer,
 * as it does at an address without that function. */
enum err chain_client_view(struct chain_client *c, struct hash *out,
			   size_t count, const struct evm_address *to,
			   const char *signature, const struct hash *argument,
			   struct err_text *text) MUST_USE;
/* The same for a function without arguments that returns an address. */
enum err chain_client_address(struct chain_client *c, struct evm_address *out,
			      const struct evm_address *to,
			      const char *signature,
			      struct err_text *text) MUST_USE;
/* The result of eth_estimateGas for `call`, as chain_client_ask_fresh() returns
 * it, or of chain/gas_search.h if the endpoints refuse. Takes `call`. */
enum err chain_client_ask_gas(struct chain_client *c, json_t **result,
			      json_t *call, struct err_text *text) MUST_USE;
/* Estimate the gas of a call, or of a creation if `to` is NULL. */
enum err chain_client_estimate(struct chain_client *c, uint64_t *gas,
			       const struct evm_address *from,
			       const struct evm_address *to, struct bytes data,
			       struct err_text *text) MUST_USE;
/* An account's code, empty for one without; out->data is the caller's. */
enum err chain_client_code(struct chain_client *c, struct bytes *out,
			   const struct evm_address *account,
			   struct err_text *text) MUST_USE;
/* Keccak-256 of an account's code; zeros for an account without code. */
enum err chain_client_code_hash(struct chain_client *c, struct hash *out,
				const struct evm_address *account,
				struct err_text *text) MUST_USE;
/* Where a proxy's code stands: ERC-1967. */
enum err chain_client_behind_proxy(struct chain_client *c,
				   struct evm_address *out,
				   const struct evm_address *proxy,
				   struct err_text *text) MUST_USE;
enum err chain_client_balance(struct chain_client *c, struct u256 *wei,
			      const struct evm_address *account,
			      struct err_text *text) MUST_USE;
/* Bring the market up to date; `data` as fee_market_ask takes it. */
enum err chain_client_ask_prices(struct chain_client *c, struct bytes data,
				 struct err_text *text) MUST_USE;
/* Lent as long as the client lives. */
struct fee_market *chain_client_market(struct chain_client *c);
/* About what a transaction with so much gas and this data costs now, with
 * a rollup's fees. ERR_CHAIN_REFUSED if the chain does not allow so much gas.
 */
enum err chain_client_reckon(struct chain_client *c, unsigned __int128 *fee_wei,
			     uint64_t gas, struct bytes data,
			     struct err_text *text) MUST_USE;
/* How many transactions of the account are in blocks. */
enum err chain_client_nonce(struct chain_client *c, uint64_t *nonce,
			    const struct evm_address *account,
			    struct err_text *text) MUST_USE;

/* ---- Sending (send_tx.c) ---- */

/* For whoever waits; may be NULL. */
struct chain_teller {
	void (*tell)(void *context, const char *sentence);
	void *context;
};

/* By notes on stderr. */
struct chain_teller cli_teller(struct cli *cli);

struct chain_order {
	const struct evm_key *key;    /* pays; borrowed */
	const struct evm_address *to; /* NULL makes a contract; borrowed */
	struct u256 value;
	struct bytes data; /* Borrowed. */
	uint64_t timeout_ms;
	struct chain_teller teller; /* names it when that takes long */
	/* Where its attempts are written before they are sent, and found again
	 * by `to` and `data`; NULL: nowhere. Borrowed. */
	struct tx_journal *begun;
	uint64_t least_nonce; /* Those below are known to be used. */
	bool no_later;	      /* It has that nonce, or is not sent. */
	bool repeatable;      /* Done twice it does no harm. */
	/* It may replace any pending transaction of the payer. */
	bool is_urgent;
};

struct chain_paid {
	struct hash tx;
	uint64_t block;
	uint64_t gas;
	uint64_t nonce;
	bool earlier; /* a run before had begun it; set after an error, too */
	unsigned __int128 fee_wei;  /* with the L1 data fee */
	struct evm_address created; /* when `to` was NULL */
};

/* Sign, send, and wait until it is in a block. The fee is raised while nothing
 * happens; the nonce stays, so it is never done twice.
 *
 * ERR_CHAIN_REVERTED   it would, or did; `text` has the reason
 * ERR_CHAIN_REFUSED    also when another transaction has used its nonce
 * ERR_CHAIN_PAYER_LOW
 * ERR_CHAIN_FEE_CAP    gas costs more than chain_client_fee_cap_gwei()
 * ERR_TIMEOUT          `text` names it: it may still get into a block, or be in
 *                      one without a receipt; it stays in `begun` */
enum err chain_client_send(struct chain_client *c, struct chain_paid *out,
			   const struct chain_order *order,
			   struct err_text *text) MUST_USE;
/* The nonce that it has in `order->begun`; false when it is not there. */
bool chain_order_begun(const struct chain_order *order, uint64_t *nonce);
/* Take it out of `order->begun`: the same order is a new one then. */
void chain_order_forget(const struct chain_order *order);

#endif
