/* What gas and data cost on a chain now, as its end point tells, and what a
 * transaction therefore offers.
 *
 * No I/O: it writes questions for chain_rpc_each() and reads their results, for
 * the node's sender and for the command line alike. */
#ifndef BCAI_CHAIN_FEE_MARKET_H
#define BCAI_CHAIN_FEE_MARKET_H

#include "base/error.h"
#include "chain/fees.h"

#include <jansson.h>

/* What only refusals tell. */
struct fee_limits {
	uint64_t least_tip;
	bool caps_gas; /* at FEES_GAS_MAX */
};

/* Begins as zeros. Prices are wei of a unit of gas. */
struct fee_market {
	bool known;
	bool legacy;	    /* no EIP-1559: all of the price counts as tip */
	uint64_t block_gas; /* most that a block holds */
	uint64_t base;
	uint64_t advised_tip;
	uint64_t usual_tip; /* in the last blocks */
	/* An OP rollup charges for putting a transaction on Ethereum. */
	uint64_t l1_byte_wei;
	size_t l1_asked_bytes;
	bool no_rollup;
	struct fee_limits limits;
};

/* For whoever asks without a transaction in mind. */
#define FEE_MARKET_ANY_DATA ((struct bytes){NULL, 1024})

/* Append the questions for a transaction with this data. `data.data` NULL: so
 * many bytes that do not compress. */
void fee_market_ask(struct fee_market *m, json_t *questions, struct bytes data);
/* Read their results, which begin at `at`. It does with those that the end
 * point gave; without a block or any price, the error is that of the result or
 * ERR_CHAIN_ANSWER, and `m` stays as it was. */
enum err fee_market_read(struct fee_market *m, const json_t *results, size_t at,
			 struct err_text *text) MUST_USE;

/* What a unit of gas is likely to cost. */
uint64_t fee_market_price(const struct fee_market *m);
/* The L1 data fee of a transaction with so much data. */
unsigned __int128 fee_market_l1_wei(const struct fee_market *m, size_t size);
/* What the payer must have for the chain to take such a transaction. */
void fee_market_need(const struct fee_market *m, struct u256 *out, uint64_t gas,
		     const struct fees *fees, size_t size,
		     const struct u256 *value);
/* Whether that is too little for FEES_GAS_LOW and FEES_BYTES_LOW. */
bool fee_market_is_low(const struct fee_market *m, const struct u256 *balance);

/* The fees of a transaction that replaces none. ERR_CHAIN_FEE_CAP. */
enum err fee_market_offer(const struct fee_market *m, struct fees *out,
			  uint64_t cap_gwei, struct err_text *text) MUST_USE;
/* Whether these are less than what the chain asks now. */
bool fee_market_has_passed(const struct fee_market *m, const struct fees *fees,
			   uint64_t cap_gwei);
/* Those that replace `before`; false when the cap leaves no room for that. */
bool fee_market_raise(const struct fee_market *m, struct fees *out,
		      const struct fees *before, uint64_t cap_gwei);

/* The gas to allow for an estimate: some more, but no more than a block holds,
 * nor than FEES_GAS_MAX where the estimate fits that. One that does not is
 * left to the chain, for not all have this cap.
 *
 * ERR_CHAIN_REFUSED  the estimate is more than the chain is known to take */
enum err fee_market_gas(const struct fee_market *m, uint64_t *gas,
			uint64_t estimate, struct err_text *text) MUST_USE;
/* The same of a result of eth_estimateGas, or its error. */
enum err fee_market_read_gas(const struct fee_market *m, uint64_t *gas,
			     const json_t *result,
			     struct err_text *text) MUST_USE;

enum fee_refusal {
	FEE_REFUSAL_OTHER,
	FEE_REFUSAL_KNOWN,	/* it has this transaction already */
	FEE_REFUSAL_NONCE_USED, /* by this one or another */
	FEE_REFUSAL_CHEAP,	/* without saying what would do */
	FEE_REFUSAL_LEAST_TIP,	/* `limits` has what would do */
	FEE_REFUSAL_GAS,	/* more than a transaction may have */
};

/* Learn from the words with which a transaction that offered `fees` was
 * refused. Those about gas are made plain. */
enum fee_refusal fee_market_refused(struct fee_market *m, struct err_text *said,
				    const struct fees *fees);

/* Wei as gwei, for people: "0.001". */
void fee_market_format_gwei(char out[U256_DECIMAL_BYTES], uint64_t wei);

#endif
