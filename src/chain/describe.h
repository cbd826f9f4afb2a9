/* Calls and refusals of contracts in words, for people.
 *
 * Never to decide by: four bytes name a function, and whoever writes a
 * contract can find another with the same four. What does not read as a known
 * one shows as hex. Text from a chain comes escaped; what is too long for
 * `out` ends in "…". */
#ifndef BCAI_CHAIN_DESCRIBE_H
#define BCAI_CHAIN_DESCRIBE_H

#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#include <jansson.h>

/* The function of our contracts that has the selector of `data`, or NULL. */
const char *chain_own_signature(struct bytes data);
/* What a call does: "Treasury.sendToken(0x…, 0x…, 1000)". The contract stands
 * there when `target` is one of `ours` (may be NULL). Calls that change who
 * controls the funds are followed by an explanation. */
void chain_call_describe(char *out, size_t size,
			 const struct evm_address *target, struct bytes data,
			 const struct chain_contracts *ours);
/* Whether the call pays or limits an asset whose decimals only the chain
 * knows; `token` is then that asset. */
bool chain_call_needs_decimals(struct evm_address *token,
			       const struct evm_address *target,
			       struct bytes data,
			       const struct chain_contracts *ours);
/* As chain_call_describe, with the name of the chain's coin, and the decimals
 * of that token; -1 if unknown. */
void chain_call_describe_scaled(char *out, size_t size,
				const struct evm_address *target,
				struct bytes data,
				const struct chain_contracts *ours,
				uint64_t chain, int decimals);
/* chain_call_describe in parts: {contract, function, arguments: [{type,
 * value}]}, with null for what is not known. A new reference. */
json_t *chain_call_decode(const struct evm_address *target, struct bytes data,
			  const struct chain_contracts *ours);

/* The description of a revert without data. */
#define CHAIN_NO_REASON "no reason given"
/* Why a contract refused, by its revert data, which may be cut behind
 * CHAIN_REASON_BYTES: "paused", "NonceNotNext(7)". */
void chain_revert_describe(char *out, size_t size, struct bytes data);

#endif
