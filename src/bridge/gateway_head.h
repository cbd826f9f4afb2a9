/* Poller for the gateway's state at the latest block.
 *
 * RPC calls cost money, so the polling interval grows while nothing changes. */
#ifndef BCAI_BRIDGE_GATEWAY_HEAD_H
#define BCAI_BRIDGE_GATEWAY_HEAD_H

#include "base/error.h"
#include "base/span.h"
#include "bridge/contract_calls.h"

#include <jansson.h>

struct chain_client;

/* The first gateway version with bindings, freezes and delayed rotations. */
#define GATEWAY_SAFEGUARDS 3u

/* The result of safety(). All zeros before gateway version 3. */
struct gateway_safety {
	uint64_t frozen_since_s;
	uint64_t handover_from_s;
	uint64_t rotations_held;  /* number of RotationHeld events so far */
	uint64_t guards_requests; /* and of GuardsRequested events */
};

/* The gateway's counters, from standing(). */
struct gateway_standing {
	bool has_terms; /* false for version 1, which lacks standing() */
	uint64_t epoch; /* lags behind the state's during a rotation */
	uint64_t next_nonce;
	uint64_t last_anchor;
	uint64_t settled;    /* number of settled chain batches */
	uint64_t held;	     /* number of delayed chain batches */
	uint64_t recovery_s; /* when the recovery set's members may sign */
	uint64_t time_s;     /* of the block */
};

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

/* Append the last requests of a chain_rpc_each(), and decode their results from
 * index `at`. With a `block`, only the counts of chain batches are guaranteed.
 */
void standing_ask(json_t *questions, const struct chain_client *c,
		  const uint64_t *block);
bool standing_read(struct gateway_standing *out, const json_t *answers,
		   size_t at);
void head_look(struct chain_client *c);
/* Poll often for a while, because a change is expected. */
void head_stir(struct chain_client *c);
/* Whether the head was read at or after `since_ms`. Requests it otherwise. */
bool head_is_seen(struct chain_client *c, uint64_t since_ms);
/* Format the time left until `until_s` of the chain's clock. Returns `out`. */
const char *head_time_left(char out[SPAN_BYTES], const struct chain_client *c,
			   uint64_t until_s);
/* The gateway's version, or 0 if a chain batch may have changed it since it was
 * read. */
uint64_t head_version(const struct chain_client *c);
bool safety_read(struct gateway_safety *out, const json_t *answer);
/* Whether the gateway is frozen, or a recovery or a handover is pending. */
bool head_problem(const struct chain_client *c, struct err_text *text);

#endif
