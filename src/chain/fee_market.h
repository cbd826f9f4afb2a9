/* Fee estimation: tracks the gas and data prices that an RPC endpoint reports,
 * and derives the fees for a transaction.
 *
 * The module does no I/O. It builds calls for chain_rpc_each() and parses their
 * results, for both the node's sender and the command line. */
#ifndef BCAI_CHAIN_FEE_MARKET_H
#define BCAI_CHAIN_FEE_MARKET_H

#include "base/error.h"
#include "chain/fees.h"

#include <jansson.h>

/* Limits that can only be learned from rejected transactions. */
struct fee_limits {
	uint64_t least_tip;
	bool caps_gas; /* at FEES_GAS_MAX */
	/* An endpoint's cap on the gas limit times the fee cap; 0: unknown. */
	uint64_t total_gwei;
};

/* Initialise with zeros. Prices are in wei per unit of gas. */
struct fee_market {
	bool known;
	bool legacy;	    /* no EIP-1559: the entire price counts as tip */
	uint64_t block_gas; /* block gas limit */
	uint64_t base;
	uint64_t advised_tip;
	uint64_t usual_tip; /* in recent blocks */
	/* An OP rollup charges for putting a transaction on Ethereum. */
	uint64_t l1_byte_wei;
	size_t l1_asked_bytes;
	/* Since Isthmus it can also charge an operator fee. */
	uint64_t operator_gas_wei, operator_tx_wei;
	bool no_rollup;
	struct fee_limits limits;
};

/* Placeholder data for callers that have no particular transaction. */
#define FEE_MARKET_ANY_DATA ((struct bytes){NULL, 1024})

/* Append the calls needed to price a transaction with this data. If `data.data`
 * is NULL, assume `data.size` incompressible bytes. */
void fee_market_ask(struct fee_market *m, json_t *questions, struct bytes data);
/* Parse the results of those calls, starting at index `at`. Missing results are
 * tolerated. If the block or all prices are missing, returns the result's error
 * or ERR_CHAIN_ANSWER and leaves `m` unchanged. */
enum err fee_market_read(struct fee_market *m, const json_t *results, size_t at,
			 struct err_text *text) MUST_USE;

/* Expected price of a unit of gas. */
uint64_t fee_market_price(const struct fee_market *m);
/* L1 data fee of a transaction with `size` bytes of data. */
unsigned __int128 fee_market_l1_wei(const struct fee_market *m, size_t size);
/* Operator fee of a transaction with this much gas. */
unsigned __int128 fee_market_operator_wei(const struct fee_market *m,
					  uint64_t gas);
/* Balance that the payer needs for the chain to accept such a transaction. */
void fee_market_need(const struct fee_market *m, struct u256 *out, uint64_t gas,
		     const struct fees *fees, size_t size,
		     const struct u256 *value);
/* Balance that pays for FEES_GAS_LOW and FEES_BYTES_LOW at the current fees. */
void fee_market_reserve(const struct fee_market *m, struct u256 *out);
/* Return true if the balance is below that reserve. */
bool fee_market_is_low(const struct fee_market *m, const struct u256 *balance);

/* Compute the fees of a first attempt. Returns ERR_CHAIN_FEE_CAP if the price
 * is above the cap. */
enum err fee_market_offer(const struct fee_market *m, struct fees *out,
			  uint64_t cap_gwei, struct err_text *text) MUST_USE;
/* Reduce the room for a rising base fee, so that a transaction with this gas
 * limit stays within `limits.total_gwei`. Returns false, without a change, if
 * that is unnecessary or would not pay the current price. */
bool fee_market_fit(const struct fee_market *m, struct fees *fees,
		    uint64_t gas);
/* Return true if `fees` are below the current market price. */
bool fee_market_has_passed(const struct fee_market *m, const struct fees *fees,
			   uint64_t cap_gwei);
/* Compute the fees that replace `before`. Returns false if the cap does not
 * allow a sufficient increase. */
bool fee_market_raise(const struct fee_market *m, struct fees *out,
		      const struct fees *before, uint64_t cap_gwei);

/* Compute the gas limit for an estimate. Adds a margin, up to the block gas
 * limit and, if the estimate is within it, up to FEES_GAS_MAX. A larger
 * estimate is left for the chain to check, because not every chain has that
 * cap.
 *
 * Returns ERR_CHAIN_REFUSED if the estimate exceeds a known limit of the
 * chain. */
enum err fee_market_gas(const struct fee_market *m, uint64_t *gas,
			uint64_t estimate, struct err_text *text) MUST_USE;
/* Like fee_market_gas(), for a result or error of eth_estimateGas. */
enum err fee_market_read_gas(const struct fee_market *m, uint64_t *gas,
			     const json_t *result,
			     struct err_text *text) MUST_USE;

enum fee_refusal {
	FEE_REFUSAL_OTHER,
	FEE_REFUSAL_KNOWN,	/* the transaction is already known */
	FEE_REFUSAL_NONCE_USED, /* by this or another transaction */
	FEE_REFUSAL_CHEAP,	/* underpriced; no minimum stated */
	FEE_REFUSAL_LEAST_TIP,	/* `limits` has the minimum tip */
	FEE_REFUSAL_GAS,	/* gas limit too high */
	FEE_REFUSAL_TOTAL,	/* `limits` has the cap on the total fee */
};

/* Classify the error message of a rejected transaction that offered `fees`, and
 * record any limit that it reveals. Adds an explanation to gas limit errors. */
enum fee_refusal fee_market_refused(struct fee_market *m, struct err_text *said,
				    const struct fees *fees);

/* Format wei as gwei for display, for example "0.001". */
void fee_market_format_gwei(char out[U256_DECIMAL_BYTES], uint64_t wei);

#endif
