/* Requests for the voting power in a token and for ERC-1271 signature checks,
 * and decoders of their results.
 *
 * The module does no I/O, and follows the conventions of chain/views.h. A token
 * with votes keeps its own history, so only balances need old state. */
#ifndef BCAI_CHAIN_TOKEN_VOTES_H
#define BCAI_CHAIN_TOKEN_VOTES_H

#include "chain/views.h"
#include "governance/power/token.h"

#define TOKEN_SIGNATURE_GAS 500000U

enum token_verdict {
	TOKEN_SIGNATURE_UNKNOWN, /* the endpoint failed, or the gas ran out */
	TOKEN_SIGNATURE_VALID,
	TOKEN_SIGNATURE_INVALID,
};

struct token_header {
	uint64_t number;
	uint64_t time_s;
	uint64_t l1_number; /* 0 unless the chain reports l1BlockNumber */
	struct hash hash, parent;
};

/* One request of a screening; see contracts/src/PowerScreen.sol. */
struct token_screen_item {
	const struct evm_address *holder;
	uint64_t timepoint;
	const struct hash *digest; /* NULL: the wallet is not called */
	struct bytes signature;
};

struct token_screened {
	bool has_power; /* false if the token's call has failed */
	bool wallet_refuses;
	uint64_t power;
};

/* getPastVotes, getPriorVotes, or balanceOf in the block `timepoint`. */
json_t *token_request_votes(const struct power_token *token,
			    const struct evm_address *holder,
			    uint64_t timepoint);
/* totalSupply(). A `block` of NULL selects the latest block. */
json_t *token_request_total(const struct evm_address *token,
			    const uint64_t *block);
/* The supply for a reading with that block and timepoint. It needs old state
 * unless the token follows ERC-5805. */
json_t *token_request_base(const struct power_token *token, uint64_t block,
			   uint64_t timepoint);
/* supportsInterface for ERC-721. Without a supply, its result true shows that
 * the endpoint has the block's state. */
json_t *token_request_collection(const struct evm_address *token,
				 const uint64_t *block);
bool token_is_collection(const json_t *result);
/* getPastTotalSupply. */
json_t *token_request_supply(const struct evm_address *token,
			     uint64_t timepoint);
/* clock() of ERC-6372. A `block` of NULL selects the latest block. */
json_t *token_request_clock(const struct evm_address *token,
			    const uint64_t *block);
/* The code at an address in the latest block. */
json_t *token_request_code(const struct evm_address *address);
/* isValidSignature, with TOKEN_SIGNATURE_GAS. */
json_t *token_request_signature(const struct evm_address *wallet,
				const struct hash *digest,
				struct bytes signature);
size_t token_screen_item_bytes(const struct token_screen_item *item);
void token_screen_item_write(struct writer *w,
			     const struct token_screen_item *item);
/* One call for all `items`. A `block` of NULL selects the latest block. */
json_t *token_request_screen(const struct power_token *token,
			     struct bytes items, const uint64_t *block);
/* The header of a block. */
json_t *token_request_header(uint64_t number);
/* The same for a tag such as "latest". */
json_t *token_request_tagged(const char *tag);

/* A result of a batch by its position from the end, where the last is 1. */
const json_t *token_last_result(const json_t *results, size_t position);
/* Returns false unless the result is exactly one EVM word, so an error, a
 * revert or the empty result of an address without code is never zero. */
bool token_amount(struct u256 *out, const json_t *result);
/* Whether that code is a contract's. An address without code, or with a
 * delegation of EIP-7702, has its own key. Returns false if the call failed. */
bool token_is_contract(bool *out, const json_t *result);
enum token_verdict token_signature_verdict(const json_t *result);
/* The number of results in the output of a screening; 0 if it is malformed. */
size_t token_screen_count(struct bytes output);
struct token_screened token_screened(struct bytes output, size_t index);
bool token_header(struct token_header *out, const json_t *result);
/* Whether the result for a header shows that the endpoint lacks the block. */
bool token_header_is_missing(const json_t *result);
/* The value of the token's clock in a block; 0 if the header has no such value.
 */
uint64_t token_clock_at(const struct power_token *token,
			const struct token_header *header);
/* The timepoint of a reading of that block, whose clock is above 0. */
uint64_t token_timepoint(const struct power_token *token,
			 const struct token_header *header);

#endif
