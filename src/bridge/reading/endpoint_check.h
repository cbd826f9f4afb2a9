/* Reports on a chain's stale or failing RPC endpoints, for `health`, `chain
 * status` and the metrics. An endpoint is named by its position in the
 * configuration, because `chain status` is public. */
#ifndef BCAI_BRIDGE_READING_ENDPOINT_CHECK_H
#define BCAI_BRIDGE_READING_ENDPOINT_CHECK_H

#include "base/error.h"
#include "monitor/readings.h"

struct bridge_chain;

/* Start to watch the endpoints, and log when the first stale one appears or the
 * last one recovers. */
void endpoint_check_poll(struct bridge_chain *c);
/* Returns true, with the reason, if no responding endpoint is current. */
bool endpoint_check_problem(const struct bridge_chain *c,
			    struct err_text *text);
/* Returns true, with the reason, if an endpoint is stale or fails but another
 * is current. */
bool endpoint_check_warning(const struct bridge_chain *c,
			    struct err_text *text);
void endpoint_check_measure(const struct bridge_chain *c, size_t series,
			    struct readings *out);

#endif
