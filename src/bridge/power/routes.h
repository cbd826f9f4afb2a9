/* The way of a request for voting power from any node to the validators, and of
 * their results back. SPEC wire 5.10.
 *
 * A client repeats its request until it has a final state, and those
 * repetitions drive the timeouts. The module therefore needs no timer, and a
 * request that nobody repeats causes no further traffic. */
#ifndef BCAI_BRIDGE_POWER_ROUTES_H
#define BCAI_BRIDGE_POWER_ROUTES_H

#include "bridge/power/sponsor.h"

struct mainchain;
struct power_route;

/* A request with valid signatures by its voting key. */
struct checked_request {
	struct hash id;
	uint32_t reading;
	struct power_entry entry;
	bool is_renewal;   /* see power_entry_is_renewal() */
	bool needs_wallet; /* ERC-1271 decides about the grant */
	bool is_holder;	   /* it is from an address that has an account */
};

struct power_routes {
	struct power_route *by_id; /* owned; the least recently used first */
	struct bucket peers[POWER_PEER_SLOTS];
};

void power_routes_fini(struct power_routes *routes);
/* Send the sponsor's result to the peer, which may be this node. */
void power_routes_report(struct mainchain *m, const struct public_key *peer,
			 const struct checked_request *request, enum err code);
/* Whether the entry would give power to a known holder and leave its voting key
 * as it is. A contract wallet must then still accept the key's grant. */
bool power_entry_is_renewal(const struct power_work *w,
			    const struct power_entry *entry);
/* Whether the ledger has the entry's power and its grant, or a newer grant. */
bool power_entry_has_settled(const struct power_work *w, uint32_t reading,
			     const struct power_entry *entry);

#endif
