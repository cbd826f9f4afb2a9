/* Requests for the voting power in a token (ERC-5805 or Compound style) and for
 * ERC-1271 signature checks, and decoders of their results.
 *
 * The module does no I/O, and follows the conventions of chain/views.h. All
 * calls read the latest state, because the token keeps its own history. */
#ifndef BCAI_CHAIN_TOKEN_VOTES_H
#define BCAI_CHAIN_TOKEN_VOTES_H

#include "chain/views.h"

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

/* getPastVotes, or getPriorVotes if `is_compound`. */
json_t *token_request_votes(const struct evm_address *token, bool is_compound,
			    const struct evm_address *holder,
			    uint64_t timepoint);
json_t *token_request_supply(const struct evm_address *token,
			     uint64_t timepoint);
/* clock() of ERC-6372. A `block` of NULL selects the latest block. */
json_t *token_request_clock(const struct evm_address *token,
			    const uint64_t *block);
/* isValidSignature, with TOKEN_SIGNATURE_GAS. */
json_t *token_request_signature(const struct evm_address *wallet,
				const struct hash *digest,
				struct bytes signature);
/* The header of a block. */
json_t *token_request_header(uint64_t number);
/* The same for a tag such as "latest". */
json_t *token_request_tagged(const char *tag);

/* Returns false unless the result is exactly one EVM word, so an error, a
 * revert or the empty result of an address without code is never zero. */
bool token_amount(struct u256 *out, const json_t *result);
enum token_verdict token_signature_verdict(const json_t *result);
bool token_header(struct token_header *out, const json_t *result);

#endif
