/* The limit on new requests for voting power from one network prefix.
 *
 * A request with a grant can cost the validators an RPC call, but a client must
 * be free to repeat it. Only requests that are not remembered are charged. SPEC
 * http 6. */
#ifndef BCAI_HTTP_ACCESS_POWER_LIMIT_H
#define BCAI_HTTP_ACCESS_POWER_LIMIT_H

#include "http/access/clients.h"

#include <jansson.h>

#define POWER_REQUESTS_SEEN 16384U
#define POWER_PREFIX_SLOTS  4096U

/* Zeroed, it is empty. */
struct power_limit {
	uint32_t seen[POWER_REQUESTS_SEEN];
	/* By the hash of the prefix, because they must outlast its connections.
	 */
	struct bucket prefixes[POWER_PREFIX_SLOTS];
};

/* Charge the parameters of power.request to the client's prefix. Returns 0, or
 * the milliseconds to wait. */
uint32_t power_limit_charge(struct power_limit *limit,
			    const struct clients *all,
			    const struct client *client, const json_t *params,
			    uint64_t now_ms);

#endif
