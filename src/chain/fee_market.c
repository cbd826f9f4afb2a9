#include "chain/fee_market.h"

#include "base/arena.h"
#include "base/assert.h"
#include "chain/abi.h"
#include "chain/rpc.h"
#include "chain/values.h"
#include "crypto/evm_word.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define GWEI	    UINT64_C(1000000000)
#define GWEI_PLACES 9u
/* The usual tip is the median, over HISTORY_BLOCKS blocks, of each block's 25th
 * percentile tip. A single sender who overpays does not affect it. */
#define HISTORY_BLOCKS	   9u
#define HISTORY_PERCENTILE 25
/* The GasPriceOracle of the OP Stack. It prices an unsigned transaction, which
 * is about ENVELOPE_BYTES longer than its data. */
#define L1_ORACLE      "0x420000000000000000000000000000000000000f"
#define ENVELOPE_BYTES 64u

enum question {
	BLOCK,
	HISTORY,
	ADVICE,
	PRICE,
	L1_FEE,
	OPERATOR_LEAST,
	OPERATOR_MOST
};

static const struct u256 NOTHING;

static uint64_t larger(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* ---- requests */

/* Rollups charge for the compressed size, so use incompressible filler. */
static void fill_with_noise(uint8_t *out, size_t size)
{
	struct hash h;

	for (size_t at = 0; at < size; at += HASH_BYTES) {
		keccak256(&h, &at, sizeof(at));
		memcpy(out + at, h.b, smaller(size - at, HASH_BYTES));
	}
}

static json_t *l1_question(struct bytes data)
{
	size_t size = data.size + ENVELOPE_BYTES;
	size_t room = ABI_SELECTOR_BYTES + U256_BYTES + abi_bytes_room(size);
	uint8_t *tx = mem_alloc(size), *call = mem_alloc(room);
	json_t *question;
	struct writer w;

	fill_with_noise(tx, data.data ? ENVELOPE_BYTES : size);
	if (data.data)
		memcpy(tx + ENVELOPE_BYTES, data.data, data.size);
	writer_init(&w, call, room);
	abi_write_selector(&w, "getL1Fee(bytes)");
	abi_offset_here(&w, abi_offset_keep(&w), ABI_SELECTOR_BYTES);
	abi_write_bytes(&w, tx, size);
	assert(!w.bad);
	question = json_pack("[s[{ssso}s]]", "eth_call", "to", L1_ORACLE,
			     "data", json_data(call, w.size), "latest");
	free(call);
	free(tx);
	return question;
}

static json_t *operator_question(uint64_t gas)
{
	uint8_t call[ABI_SELECTOR_BYTES + U256_BYTES];
	struct writer w;

	writer_init(&w, call, sizeof(call));
	abi_write_selector(&w, "getOperatorFee(uint256)");
	word_write_u64(&w, gas);
	return json_pack("[s[{ssso}s]]", "eth_call", "to", L1_ORACLE, "data",
			 json_data(call, w.size), "latest");
}

void fee_market_ask(struct fee_market *m, json_t *questions, struct bytes data)
{
	json_array_append_new(
		questions,
		json_pack("[s[sb]]", "eth_getBlockByNumber", "latest", 0));
	json_array_append_new(questions,
			      json_pack("[s[os[i]]]", "eth_feeHistory",
					json_quantity(HISTORY_BLOCKS), "latest",
					HISTORY_PERCENTILE));
	json_array_append_new(questions,
			      json_pack("[s[]]", "eth_maxPriorityFeePerGas"));
	json_array_append_new(questions, json_pack("[s[]]", "eth_gasPrice"));
	m->l1_asked_bytes = data.size + ENVELOPE_BYTES;
	if (m->no_rollup)
		return;
	json_array_append_new(questions, l1_question(data));
	json_array_append_new(questions, operator_question(0));
	json_array_append_new(questions, operator_question(FEES_GAS_MAX));
}

/* ---- responses */

static int by_size(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;

	return (x > y) - (x < y);
}

/* The last base fee in the history is that of the next block. */
static void read_history(struct fee_market *m, const json_t *history)
{
	const json_t *bases = json_object_get(history, "baseFeePerGas");
	const json_t *rewards = json_object_get(history, "reward");
	size_t count = json_array_size(bases);
	uint64_t tips[HISTORY_BLOCKS], next;

	if (count > 0 &&
	    json_read_quantity(&next, json_array_get(bases, count - 1)))
		m->base = next;
	for (size_t i = 0; i < HISTORY_BLOCKS; i++)
		if (!json_read_quantity(
			    &tips[i],
			    json_array_get(json_array_get(rewards, i), 0)))
			tips[i] = 0;
	qsort(tips, HISTORY_BLOCKS, sizeof(tips[0]), by_size);
	m->usual_tip = tips[HISTORY_BLOCKS / 2];
}

/* Returns false if no result contains a price. */
static bool read_prices(struct fee_market *m, const json_t *results, size_t at)
{
	uint64_t price;

	m->usual_tip = m->advised_tip = 0;
	if (!m->legacy) {
		read_history(m, json_array_get(results, at + HISTORY));
		if (json_read_quantity(&m->advised_tip,
				       json_array_get(results, at + ADVICE)))
			return true;
	}
	if (!json_read_quantity(&price, json_array_get(results, at + PRICE)))
		return m->usual_tip > 0;
	m->advised_tip = price - smaller(price, m->base);
	return true;
}

/* Divide, rounding up and saturating. The dividend can exceed 64 bits on chains
 * with a cheap coin. */
static uint64_t share(const struct u256 *whole, size_t parts)
{
	unsigned __int128 v = 0;

	if (u256_minimal(whole).size >= sizeof(v))
		return UINT64_MAX;
	for (size_t i = U256_BYTES - sizeof(v); i < U256_BYTES; i++)
		v = v << 8 | whole->b[i];
	v = (v + parts - 1) / parts;
	return v > UINT64_MAX ? UINT64_MAX : (uint64_t)v;
}

/* An empty result means that the oracle does not exist. After an error, the
 * previous fee is kept. */
static void read_l1_fee(struct fee_market *m, const json_t *result)
{
	const char *text = json_string_value(result);
	struct u256 wei;

	if (json_read_u256(&wei, result))
		m->l1_byte_wei = share(&wei, m->l1_asked_bytes);
	else if (text && strcmp(text, "0x") == 0 && m->l1_byte_wei == 0)
		m->no_rollup = true;
}

/* The fee is a constant plus a multiple of the gas, so two values determine it.
 * An oracle from before Isthmus reverts. After an error, the previous fee is
 * kept. */
static void read_operator_fee(struct fee_market *m, const json_t *results,
			      size_t at)
{
	struct u256 least, most;
	uint64_t per_gas;

	if (!json_read_u256(&least,
			    json_array_get(results, at + OPERATOR_LEAST)) ||
	    !json_read_u256(&most, json_array_get(results, at + OPERATOR_MOST)))
		return;
	m->operator_tx_wei = share(&least, 1);
	per_gas = share(&most, FEES_GAS_MAX);
	m->operator_gas_wei =
		per_gas - smaller(per_gas, m->operator_tx_wei / FEES_GAS_MAX);
}

static enum err unreadable(const json_t *result, const char *method,
			   struct err_text *text)
{
	enum err e = chain_result_error(result, text);

	return e ? e
		 : err_set(text, ERR_CHAIN_ANSWER, "unexpected result of %s",
			   method);
}

enum err fee_market_read(struct fee_market *m, const json_t *results, size_t at,
			 struct err_text *text)
{
	const json_t *block = json_array_get(results, at + BLOCK);
	struct fee_market now = *m;

	assert(m->l1_asked_bytes > 0);
	if (!json_read_quantity(&now.block_gas,
				json_object_get(block, "gasLimit")))
		return unreadable(block, "eth_getBlockByNumber", text);
	now.legacy = !json_read_quantity(
		&now.base, json_object_get(block, "baseFeePerGas"));
	if (!read_prices(&now, results, at))
		return unreadable(json_array_get(results, at + PRICE),
				  "eth_gasPrice", text);
	if (!now.no_rollup) {
		read_l1_fee(&now, json_array_get(results, at + L1_FEE));
		read_operator_fee(&now, results, at);
	}
	now.known = true;
	*m = now;
	return ERR_OK;
}

/* ---- costs */

static uint64_t needed_tip(const struct fee_market *m)
{
	return larger(m->advised_tip, m->limits.least_tip);
}

/* Match the usual tip, where it exceeds the required tip, only as far as the
 * cap allows. */
static uint64_t tip_below(const struct fee_market *m, uint64_t most)
{
	uint64_t room = most - smaller(most, m->base);

	return larger(needed_tip(m), smaller(m->usual_tip, room));
}

uint64_t fee_market_price(const struct fee_market *m)
{
	return m->base +
	       smaller(tip_below(m, UINT64_MAX), UINT64_MAX - m->base);
}

unsigned __int128 fee_market_l1_wei(const struct fee_market *m, size_t size)
{
	return (unsigned __int128)m->l1_byte_wei * (size + ENVELOPE_BYTES);
}

unsigned __int128 fee_market_operator_wei(const struct fee_market *m,
					  uint64_t gas)
{
	return (unsigned __int128)m->operator_gas_wei * gas +
	       m->operator_tx_wei;
}

void fee_market_need(const struct fee_market *m, struct u256 *out, uint64_t gas,
		     const struct fees *fees, size_t size,
		     const struct u256 *value)
{
	struct u256 with_data, with_constant, with_operator;

	fees_cost(&with_data, size + ENVELOPE_BYTES, m->l1_byte_wei, value);
	fees_cost(&with_constant, 1, m->operator_tx_wei, &with_data);
	fees_cost(&with_operator, gas, m->operator_gas_wei, &with_constant);
	fees_cost(out, gas, fees->cap, &with_operator);
}

void fee_market_reserve(const struct fee_market *m, struct u256 *out)
{
	const struct fees likely = {.cap = fee_market_price(m)};

	fee_market_need(m, out, FEES_GAS_LOW, &likely, FEES_BYTES_LOW,
			&NOTHING);
}

bool fee_market_is_low(const struct fee_market *m, const struct u256 *balance)
{
	struct u256 least;

	fee_market_reserve(m, &least);
	return memcmp(balance->b, least.b, U256_BYTES) < 0;
}

void fee_market_format_gwei(char out[U256_DECIMAL_BYTES], uint64_t wei)
{
	struct u256 wide;

	fees_cost(&wide, 1, wei, &NOTHING);
	u256_format_decimal(out, &wide, GWEI_PLACES);
}

/* ---- offers */

enum err fee_market_offer(const struct fee_market *m, struct fees *out,
			  uint64_t cap_gwei, struct err_text *text)
{
	uint64_t most = cap_gwei * GWEI;
	char price[U256_DECIMAL_BYTES];

	if (fees_first(out, m->base, tip_below(m, most), most))
		return ERR_OK;
	fee_market_format_gwei(price, fee_market_price(m));
	return err_set(text, ERR_CHAIN_FEE_CAP,
		       "gas costs %s gwei and the cap is %" PRIu64 " gwei",
		       price, cap_gwei);
}

bool fee_market_fit(const struct fee_market *m, struct fees *fees, uint64_t gas)
{
	if (m->limits.total_gwei == 0 || gas == 0)
		return false;

	const unsigned __int128 most =
		(unsigned __int128)m->limits.total_gwei * GWEI / gas;

	if (most >= fees->cap || most < (unsigned __int128)m->base + fees->tip)
		return false;
	fees->cap = (uint64_t)most;
	return true;
}

bool fee_market_has_passed(const struct fee_market *m, const struct fees *fees,
			   uint64_t cap_gwei)
{
	uint64_t tip = tip_below(m, cap_gwei * GWEI);

	return fees->tip < tip || fees->cap < m->base ||
	       fees->cap - m->base < tip;
}

bool fee_market_raise(const struct fee_market *m, struct fees *out,
		      const struct fees *before, uint64_t cap_gwei)
{
	uint64_t most = cap_gwei * GWEI, tip = tip_below(m, most);
	/* A rejected transaction does not have to be outbid. */
	bool refused = before->tip < m->limits.least_tip;

	return fees_raise(out, before, m->base, tip, most) ||
	       (refused && fees_first(out, m->base, tip, most));
}

enum err fee_market_gas(const struct fee_market *m, uint64_t *gas,
			uint64_t estimate, struct err_text *text)
{
	uint64_t most = m->block_gas;

	if (estimate <= FEES_GAS_MAX || m->limits.caps_gas)
		most = smaller(most, FEES_GAS_MAX);
	*gas = smaller(fees_gas(estimate), most);
	if (estimate <= most)
		return ERR_OK;
	return err_set(text, ERR_CHAIN_REFUSED,
		       "the transaction exceeds the chain's gas limit: it "
		       "needs %" PRIu64 " and the limit is %" PRIu64,
		       estimate, most);
}

/* ---- rejections: EVM nodes identify them by message, not by code */

static void explain_gas(struct err_text *said)
{
	const struct err_text words = *said;

	err_set(said, ERR_CHAIN_REFUSED,
		"the transaction exceeds the chain's gas limit: %s",
		words.text);
}

enum err fee_market_read_gas(const struct fee_market *m, uint64_t *gas,
			     const json_t *result, struct err_text *text)
{
	uint64_t estimate;
	enum err e;

	if (json_read_quantity(&estimate, result))
		return fee_market_gas(m, gas, estimate, text);
	e = unreadable(result, "eth_estimateGas", text);
	if (e == ERR_CHAIN_REFUSED &&
	    (strcasestr(text->text, "gas required exceeds") ||
	     strcasestr(text->text, "OutOfGas")))
		explain_gas(text);
	return e;
}

/* Return the minimum tip stated in an error message, or 0. */
static uint64_t named_tip(const char *said)
{
	static const char *const BEFORE[] = {
		"minimum needed ",    /* geth, Polygon */
		"tip needed ",	      /* bnb-chain/bsc#2387 */
		"pool gas tip cap (", /* ava-labs/coreth#382 */
	};

	/* "intrinsic gas too low" names a minimum, too. */
	if (!strcasestr(said, "tip"))
		return 0;
	for (size_t i = 0; i < sizeof(BEFORE) / sizeof(BEFORE[0]); i++) {
		const char *at = strcasestr(said, BEFORE[i]);
		const char *digits = at ? at + strlen(BEFORE[i]) : "";

		if (*digits >= '0' && *digits <= '9')
			return strtoull(digits, NULL, 10);
	}
	return 0;
}

/* Return the cap of --rpc.txfeecap from an error message, or 0. Geth states it
 * in ether, and Reth in wei. */
static uint64_t named_total_gwei(const char *said)
{
	const char *at = strstr(said, "configured cap (");
	char coins[10], hundredths[3], wei[29], unit[4];

	if (at && sscanf(at, "configured cap (%28[0-9] %3s", wei, unit) == 2 &&
	    strcmp(unit, "wei") == 0) {
		const size_t places = strlen("000000000");

		wei[strlen(wei) > places ? strlen(wei) - places : 0] = '\0';
		return strtoull(wei, NULL, 10);
	}
	if (!at || sscanf(at, "configured cap (%9[0-9].%2[0-9]", coins,
			  hundredths) != 2)
		return 0;
	return strtoull(coins, NULL, 10) * GWEI +
	       strtoull(hundredths, NULL, 10) * (GWEI / 100);
}

static enum fee_refusal kind_of(const char *said)
{
	static const struct {
		const char *words;
		enum fee_refusal kind;
	} KINDS[] = {
		{"already known", FEE_REFUSAL_KNOWN},
		{"AlreadyKnown", FEE_REFUSAL_KNOWN},
		{"already imported", FEE_REFUSAL_KNOWN},
		{"nonce too low", FEE_REFUSAL_NONCE_USED},
		{"OldNonce", FEE_REFUSAL_NONCE_USED},
		{"underpriced", FEE_REFUSAL_CHEAP},
		{"fee too low", FEE_REFUSAL_CHEAP},
		{"FeeTooLow", FEE_REFUSAL_CHEAP},
		{"price too low", FEE_REFUSAL_CHEAP},
		{"gas limit too high", FEE_REFUSAL_GAS},
		{"gas too high", FEE_REFUSAL_GAS},
	};

	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++)
		if (strcasestr(said, KINDS[i].words))
			return KINDS[i].kind;
	/* Hardhat and Besu; "unknown transaction type" must not match. */
	if (strcasestr(said, "known transaction") &&
	    !strcasestr(said, "unknown"))
		return FEE_REFUSAL_KNOWN;
	return FEE_REFUSAL_OTHER;
}

enum fee_refusal fee_market_refused(struct fee_market *m, struct err_text *said,
				    const struct fees *fees)
{
	enum fee_refusal kind = kind_of(said->text);
	uint64_t least = named_tip(said->text);
	uint64_t total_gwei = named_total_gwei(said->text);

	if (total_gwei) {
		m->limits.total_gwei = total_gwei;
		return FEE_REFUSAL_TOTAL;
	}
	if (least > fees->tip) {
		m->limits.least_tip = least;
		return FEE_REFUSAL_LEAST_TIP;
	}
	if (kind == FEE_REFUSAL_GAS) {
		m->limits.caps_gas = true;
		explain_gas(said);
	}
	return kind;
}
