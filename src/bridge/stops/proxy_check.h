/* Implementation check for calls to third-party proxies (SPEC main-chain 5).
 *
 * A proxy keeps its code hash when its implementation changes, and a contract
 * cannot read another contract's storage. Validators therefore compare the
 * implementation address before they sign and before they relay. */
#ifndef BCAI_BRIDGE_STOPS_PROXY_CHECK_H
#define BCAI_BRIDGE_STOPS_PROXY_CHECK_H

#include "base/error.h"
#include "base/limits.h"
#include "crypto/evm.h"

#include <jansson.h>

struct chain_task;

struct proxy {
	struct evm_address at;
	struct evm_address implementation; /* that a call names; zeros: any */
};

struct proxy_check {
	struct proxy list[LIMIT_EXECUTED_ACTIONS];
	uint32_t count;
	bool asking;
	uint64_t asked_ms;
	uint64_t seen_ms; /* when the last answer was asked for */
	bool differs;
	bool is_unreadable; /* the last request failed */
	/* An earlier chain batch may install the required implementation. */
	bool awaits_upgrade;
	uint64_t upgrade_nonce;
	uint64_t awaited_ms; /* the last time that this was so */
	struct err_text problem;
};

/* The request for a proxy's implementation (ERC-1967). Other contracts return
 * zeros. */
json_t *proxy_question(const struct evm_address *proxy);
bool proxy_read(struct evm_address *out, const json_t *answer);
bool proxy_differs(const struct proxy *named, const struct evm_address *found,
		   struct err_text *text);
void proxy_check_init(struct chain_task *t);
/* Repeat the comparison after each poll of the gateway. */
void proxy_check_look(struct chain_task *t);
/* Whether all implementations matched the calls at or after `since_ms`. */
bool proxy_check_holds(const struct chain_task *t, uint64_t since_ms);

#endif
