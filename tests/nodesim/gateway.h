/* A model of the gateway and the treasury in contracts/src.
 *
 * It has one guard, no recovery set and an empty vault. Each chain batch pays
 * native coins to one payee. The state is a plain value, so the caller reverts
 * a call by discarding its copy. */
#ifndef BCAI_NODESIM_GATEWAY_H
#define BCAI_NODESIM_GATEWAY_H

#include "chain/contracts.h"

#define GATEWAY_CHAIN	     31337u
#define GATEWAY_NONCES	     128u
#define GATEWAY_PAYEES	     128u
#define GATEWAY_OUTPUT_BYTES 512u
/* In wei: the treasury's initial balance, and its daily spending limit. */
#define GATEWAY_FUNDS 1000000u
#define GATEWAY_LIMIT 1000u
/* Scaled down, like `retry`: version 4 sets aside unless `retry` is 0. */
#define GATEWAY_SET_ASIDE_S 1800u

extern const struct chain_contracts GATEWAY_CONTRACTS;
extern const struct evm_address GATEWAY_GUARD;

/* `Wait` of the contract, with the digest and the outcome of its nonce. */
struct gateway_wait {
	struct hash digest;
	uint64_t queued_at, held_until, epoch, freezes_lifted;
	uint64_t retried_until, unblocked_at;
	bool is_ordered;   /* later delayed chain batches wait for it */
	bool is_excessive; /* the treasury can never pay it */
	bool was_revoked;  /* a certificate cancelled it while it was set aside
			    */
	enum chain_outcome outcome;
};

/* Times are in seconds. */
struct gateway {
	struct hash network, members;
	bool is_salted;
	bool is_short; /* the treasury's funds are away */
	bool has_safe; /* the treasury is the module of a Safe */
	bool is_module_disabled;
	uint64_t version, retry, delay;
	uint64_t epoch; /* 0: not deployed */
	uint64_t next_nonce, next_since, last_anchor, held_count;
	uint64_t frozen_since, freeze_round, stopped_up_to, rotations_held;
	struct gateway_rotation {
		struct hash members;
		uint64_t held_at, freeze_round;
	} rotation;
	const struct stored_anchor *anchors; /* an immutable list */
	struct gateway_wait waits[GATEWAY_NONCES];
	struct gateway_payee {
		uint64_t balance;
		unsigned payments;
	} payees[GATEWAY_PAYEES];
};

struct gateway_message {
	struct evm_address from, to;
	struct bytes data;
};

/* Run a call. Appends its result or revert data to `out`, and its events to
 * `logs`, which may be NULL. Returns false if it reverts. */
bool gateway_call(struct gateway *g, const struct gateway_message *m,
		  uint64_t time, struct writer *out, json_t *logs);
/* The signature of the called function; empty if there is no such function. */
const char *gateway_function(const struct gateway_message *m);
bool gateway_has_code(const struct gateway *g, const struct evm_address *a);
uint64_t gateway_balance(const struct gateway *g, const struct evm_address *a);
struct evm_address gateway_payee(unsigned index);

#endif
