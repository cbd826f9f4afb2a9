/* Polling of the latest and the finalised block of each RPC endpoint of a
 * chain. An endpoint that chain/freshness.h finds inferior is demoted in the
 * RPC client until it has caught up.
 *
 * A routine poll costs one call, to the first endpoint. Every tenth poll
 * includes the finalised block and the other endpoints, and so does every poll
 * while the first endpoint is in doubt or any endpoint is stale or fails. */
#ifndef BCAI_CHAIN_ENDPOINT_WATCH_H
#define BCAI_CHAIN_ENDPOINT_WATCH_H

#include "chain/freshness.h"
#include "chain/rpc.h"

struct endpoint_watch_config {
	struct freshness_limits limits;
	bool ignores_finality; /* the tag "finalized" is not used */
	uint64_t interval_ms;  /* within the call budget; 0: poll only once */
};

struct endpoint_report {
	unsigned count;
	struct endpoint_state {
		enum freshness freshness;
		bool responds; /* to its last poll */
		bool fails;    /* neither is set before its first poll ends */
		struct err_text why;
	} endpoint[CHAIN_URLS];
	unsigned stale; /* the number of stale or failing endpoints */
	/* The first of the best endpoints that respond; `count` if none does.
	 */
	unsigned best;
	uint64_t best_age_ms; /* of its latest block */
};

struct endpoint_watch;

/* The first poll starts immediately. `rpc` must outlive the watch. */
struct endpoint_watch *
endpoint_watch_new(struct ev_loop *loop, struct chain_rpc *rpc,
		   const struct endpoint_watch_config *config);
/* Frees and nulls *watch, which may be NULL. Demotions remain in effect. */
void endpoint_watch_free(struct endpoint_watch **watch);
/* `watch` may be NULL; the report then has no endpoints. */
void endpoint_watch_report(const struct endpoint_watch *watch,
			   struct endpoint_report *out);

/* Poll all endpoints once and wait for the result, for callers that can block.
 * Once an endpoint is known to be current, the others get two more seconds.
 * Endpoints that have not responded are demoted, too. */
void endpoint_survey(struct endpoint_report *out, struct ev_loop *loop,
		     struct chain_rpc *rpc,
		     const struct endpoint_watch_config *config);

/* Whether endpoints respond, but none of them is current. */
bool endpoint_report_is_stalled(const struct endpoint_report *r);

#endif
