/* Poller for the gateway's state at the latest block.
 *
 * RPC calls cost money, so the polling interval grows while nothing changes. */
#ifndef BCAI_BRIDGE_READING_GATEWAY_HEAD_H
#define BCAI_BRIDGE_READING_GATEWAY_HEAD_H

#include "base/error.h"
#include "base/span.h"
#include "bridge/reading/contract_calls.h"
#include "chain/views.h"

struct bridge_chain;

/* The gateway as of the latest block. Times are monotonic; 0: never. */
struct gateway_head {
	struct gateway_standing at;
	struct gateway_safety safety;
	uint64_t version;	  /* 0: not read yet */
	uint64_t version_settled; /* `at.settled` before `version` was read */
	bool asks_version, asks_safety; /* parts of the current request */
	bool asking;
	uint64_t asked_ms;
	uint64_t seen_ms;
	uint64_t stirred_ms; /* last actual or expected change */
	struct failures failures;
};

void head_look(struct bridge_chain *c);
/* Poll often for a while, because a change is expected. */
void head_stir(struct bridge_chain *c);
/* Whether the head was read at or after `since_ms`. Requests it otherwise. */
bool head_is_seen(struct bridge_chain *c, uint64_t since_ms);
/* Format the time left until `until_s` of the chain's clock. Returns `out`. */
const char *head_time_left(char out[SPAN_BYTES], const struct bridge_chain *c,
			   uint64_t until_s);
/* The gateway's version, or 0 if a chain batch may have changed it since it was
 * read. From GATEWAY_WITH_FREEZE on, it is a lower bound instead. */
uint64_t head_version(const struct bridge_chain *c);
/* Whether the gateway sets a failing chain batch aside, even if a
 * reorganisation replaces the blocks that are not finalised. */
bool head_sets_aside(const struct bridge_chain *c);
/* Whether the gateway is frozen, or a recovery or a handover is pending. */
bool head_problem(const struct bridge_chain *c, struct err_text *text);

#endif
