/* Requests for the contracts' view functions, and decoders of their results.
 *
 * The module does no I/O. A request is a new JSON array [method, params], which
 * the daemon sends through chain/rpc.h and a command through chain/blocking.h.
 * A decoder takes one result of chain_rpc_each(), which may be an error or
 * NULL, and returns false unless that result has the expected encoding. */
#ifndef BCAI_CHAIN_VIEWS_H
#define BCAI_CHAIN_VIEWS_H

#include "chain/contracts.h"

/* The first gateway versions with these features. */
#define GATEWAY_WITH_POLICY 2u
#define GATEWAY_WITH_FREEZE 3u /* also binding, handover, delayed rotations */
/* Also the order of all delayed chain batches. */
#define GATEWAY_WITH_SET_ASIDE 4u

#define VIEW_ARGUMENTS_MAX 2u
#define VIEW_NUMBERS_MAX   8u

/* The result of standing(). Times are those of the chain. */
struct gateway_standing {
	bool has_terms; /* false for version 1: the last three fields are 0 */
	uint64_t epoch;
	uint64_t next_nonce;
	uint64_t last_anchor;
	uint64_t settled;    /* number of settled chain batches */
	uint64_t held;	     /* number of delayed chain batches */
	uint64_t recovery_s; /* end of a recovery's notice period, or 0 */
	uint64_t time_s;     /* of the block */
};

/* The result of safety(). All zeros before GATEWAY_WITH_FREEZE. */
struct gateway_safety {
	uint64_t frozen_since_s;  /* 0: not frozen */
	uint64_t handover_from_s; /* end of a handover's notice period, or 0 */
	uint64_t rotations_held;  /* RotationHeld events since the handover */
	uint64_t guards_requests; /* GuardsRequested events since then */
};

/* The result of anchored(uint64). All zeros for a height without an anchor. */
struct gateway_anchor {
	struct hash checkpoint, state_root, outcome_root;
};

/* The state of a gateway of any version. Fields that it lacks are zero. */
struct gateway_state {
	uint64_t version;
	struct hash members;
	struct gateway_standing at;
	struct gateway_safety safety;
	struct chain_binding binding;
};

/* ---- Requests. A `block` of NULL selects the latest block. ---- */

/* A call without value. `from` may be NULL. */
json_t *view_call(const struct evm_address *from, const struct evm_address *to,
		  struct bytes data, const uint64_t *block);
/* A call of a function without arguments, such as "epoch()". */
json_t *view_request(const struct evm_address *to, const char *function,
		     const uint64_t *block);
/* A call of a function whose arguments are `count` EVM words. */
json_t *view_request_with(const struct evm_address *to, const char *function,
			  const struct hash *arguments, size_t count,
			  const uint64_t *block);
/* A call of a function whose only argument is an address. */
json_t *view_request_about(const struct evm_address *to, const char *function,
			   const struct evm_address *argument,
			   const uint64_t *block);
/* The EVM word with the address of an ERC-1967 proxy's code. */
json_t *view_request_implementation(const struct evm_address *proxy,
				    const uint64_t *block);
json_t *view_request_anchor(const struct evm_address *gateway, uint64_t height);
/* Append the requests for view_standing(), which must be the last of the list.
 * Fewer are needed if the gateway is known to have a policy (`has_terms`).
 * With a `block`, only the counts of chain batches are guaranteed. */
void view_add_standing(json_t *requests, const struct evm_address *gateway,
		       bool has_terms, const uint64_t *block);
/* A new list of the requests for view_state(). */
json_t *view_state_requests(const struct evm_address *gateway);

/* ---- Results ---- */

/* Exactly `count` numbers of at most 64 bits. */
bool view_numbers(uint64_t *out, size_t count, const json_t *result);
bool view_number(uint64_t *out, const json_t *result);
/* The first `count` EVM words of a result that may be longer. */
bool view_words(struct hash *out, size_t count, const json_t *result);
/* `at` is the index of the first request that view_add_standing() added. */
bool view_standing(struct gateway_standing *out, const json_t *results,
		   size_t at);
/* The result of version(), which version 1 lacks. `standing` comes from the
 * same JSON-RPC batch. */
bool view_version(uint64_t *out, const struct gateway_standing *standing,
		  const json_t *result);
bool view_safety(struct gateway_safety *out, const json_t *result);
/* A gateway that lacks binding() is unbound. *out is unchanged on failure. */
bool view_binding(struct chain_binding *out, const json_t *result);
bool view_anchor(struct gateway_anchor *out, const json_t *result);
bool view_terms(struct chain_terms *out, const json_t *result);
/* The result of pendingTakeover(): sets the network, nonce and guards. */
bool view_takeover(struct chain_takeover *out, const json_t *result);
/* Returns ERR_CHAIN_REFUSED or ERR_CHAIN_ANSWER if the endpoint failed, and
 * ERR_CHAIN_CONTRACTS if the results are not those of a gateway. */
enum err view_state(struct gateway_state *out, const json_t *results,
		    struct err_text *text) MUST_USE;

#endif
