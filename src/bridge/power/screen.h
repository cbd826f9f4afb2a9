/* Screening of many requests for voting power in one RPC call, when a flood has
 * spent the allowance for single calls.
 *
 * A result only decides whether a request deserves its own calls, and is never
 * attested. SPEC wire 5.10. */
#ifndef BCAI_BRIDGE_POWER_SCREEN_H
#define BCAI_BRIDGE_POWER_SCREEN_H

#include "bridge/power/calls.h"

struct checked_request;

#define POWER_SCREEN_REQUESTS 1024U
/* With the code, this stays within the limit of EIP-3860. */
#define POWER_SCREEN_BYTES 46000U

/* Grants for contract wallets are screened separately, because a stranger can
 * make each of them large and expensive. */
enum { SCREEN_KEYS, SCREEN_WALLETS, SCREEN_KINDS };

struct power_screen {
	struct power_allowance allowances[SCREEN_KINDS];
	uint64_t next_ms[SCREEN_KINDS];
	uint64_t paused_ms; /* after a failure */
	bool has_failed;    /* the last call */

	/* The call that is being filled, or is in progress. */
	unsigned kind;
	uint32_t reading; /* the newest of its requests */
	struct history_check check;
	size_t count;
	struct hash ids[POWER_SCREEN_REQUESTS];
	struct writer items;
	uint8_t data[POWER_SCREEN_BYTES];
};

/* False if the endpoint has failed to screen recently, or is stalled. */
bool power_screen_is_available(const struct power_work *w);
/* Begin a call of that kind. Returns false, and schedules a poll, if it is too
 * early. */
bool power_screen_begin(struct power_work *w, unsigned kind);
/* Add the request to that call, unless the call is full or for another state.
 */
void power_screen_add(struct power_work *w, const struct checked_request *r);
/* Each result goes to power_sponsor_screened(). A request can remain without a
 * result. */
void power_screen_send(struct power_work *w);

#endif
