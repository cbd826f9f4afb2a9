#include "chain/token_history.h"

#include "chain/rpc.h"

#include <inttypes.h>

/* Positions from the end of the batch. The reading's header comes last, so that
 * it also reveals a reorganisation during the batch. */
enum { AT_HEADER = 1, AT_NEWEST, AT_LATEST };

void history_check_request(const struct history_check *check, json_t *requests)
{
	const uint64_t block = check->reading.point.block;

	if (check->token->source == TOKEN_SOURCE_BALANCES)
		json_array_append_new(
			requests,
			check->is_supply_stated
				? token_request_collection(
					  &check->token->address, &block)
				: token_request_total(&check->token->address,
						      &block));
	if (check->is_pruned) {
		json_array_append_new(requests, token_request_tagged("latest"));
		json_array_append_new(
			requests,
			token_request_header(check->newest.point.block));
	}
	json_array_append_new(requests, token_request_header(block));
}

/* A lagging endpoint lacks the header too. */
static bool has_later_blocks(const struct history_check *check,
			     const json_t *results)
{
	const json_t *newest = token_last_result(results, AT_NEWEST);
	struct token_header header;

	if (!token_header(&header, token_last_result(results, AT_LATEST)) ||
	    header.number <= check->newest.point.block)
		return false;
	return check->newest.is_lost || token_header_is_missing(newest) ||
	       (token_header(&header, newest) &&
		hash_equal(&header.hash, &check->newest.point.block_hash));
}

static enum history_verdict check_header(const struct history_check *check,
					 const json_t *results)
{
	const json_t *result = token_last_result(results, AT_HEADER);
	struct token_header header;

	if (token_header(&header, result) &&
	    header.number == check->reading.point.block)
		return hash_equal(&header.hash,
				  &check->reading.point.block_hash)
			       ? HISTORY_PRESENT
			       : HISTORY_REPLACED;
	if (!token_header_is_missing(result))
		return HISTORY_MISSING;
	if (!check->is_pruned)
		return HISTORY_REPEAT;
	return has_later_blocks(check, results) ? HISTORY_PRESENT_PRUNED
						: HISTORY_MISSING;
}

/* The base exceeds the supply only if the attested sum has raised it. */
static bool has_state(const struct history_check *check, const json_t *result)
{
	const struct reading *r = &check->reading;
	const struct power_token token =
		power_token_scaled(check->token, r->point.scale);
	struct u256 supply;
	uint64_t base = 0;

	if (check->is_supply_stated)
		return token_is_collection(result);
	return token_amount(&supply, result) &&
	       power_from_votes(&base, &token, &supply) && base > 0 &&
	       (base == r->point.base ||
		(base < r->point.base && r->attested == r->point.base));
}

enum history_verdict history_check_result(const struct history_check *check,
					  const json_t *results,
					  struct err_text *text)
{
	const enum history_verdict verdict = check_header(check, results);
	const json_t *supply = token_last_result(
		results, 1U + (check->is_pruned ? AT_LATEST : AT_HEADER));
	struct err_text why = {"it does not return the reading's supply"};
	const struct reading *r = &check->reading;

	if (verdict == HISTORY_REPLACED || verdict == HISTORY_MISSING) {
		err_set(text, ERR_CHAIN_ANSWER,
			"block %" PRIu64 " of reading %" PRIu32 " %s",
			r->point.block, r->epoch,
			verdict == HISTORY_REPLACED
				? "has another hash at the RPC endpoint, which "
				  "is on a fork, or the chain was reorganised"
				: "is not available at the RPC endpoint");
		return verdict;
	}
	if (check->token->source != TOKEN_SOURCE_BALANCES ||
	    has_state(check, supply))
		return verdict;
	if (check->is_supply_stated)
		err_set(&why, ERR_CHAIN_ANSWER, "it returns no ERC-721 token");
	(void)chain_result_error(supply, &why);
	err_set(text, ERR_CHAIN_ANSWER,
		"the RPC endpoint lacks the state of block %" PRIu64
		" for reading %" PRIu32 "; use an archive endpoint (%s)",
		r->point.block, r->epoch, why.text);
	return HISTORY_MISSING;
}
