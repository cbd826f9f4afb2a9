/* The requests that this validator checks and puts into its pages, and its
 * probes. SPEC token-power 5 and 8. */
#ifndef BCAI_BRIDGE_POWER_SPONSOR_H
#define BCAI_BRIDGE_POWER_SPONSOR_H

#include "bridge/power/screen.h"

struct checked_request;
struct sponsored;
struct token_screened;

/* Peers whose keys have the same hash share their limits. */
#define POWER_PEER_SLOTS 256U
/* The same applies to the addresses of contract wallets. */
#define POWER_WALLET_SLOTS 4096U

struct power_sponsor {
	struct sponsored *by_id; /* owned; the oldest first */
	struct power_allowance holders, strangers, screened;
	struct power_allowance peers[POWER_PEER_SLOTS];
	/* The queued requests of each source, except those of known holders. */
	uint16_t queued[SCREEN_KINDS * POWER_PEER_SLOTS];
	struct bucket wallets[POWER_WALLET_SLOTS]; /* passes of the screening */
	struct payload_power_page entries, probe;  /* being submitted */
	uint8_t data[PAGE_DATA_BYTES];
	uint64_t next_page_ms, next_probe_ms;
	uint64_t probed_alive_ms; /* alive_ms when the last probe was sent */
	uint64_t limited;	  /* requests refused for an allowance */
};

size_t power_peer_slot(const struct public_key *peer);

/* Drop all requests. */
void power_sponsor_fini(struct power_sponsor *sponsor);
/* Queue a request of `peer`, which may be this node. If it fails later,
 * power_routes_report() is called. */
enum err power_sponsor_add(struct power_work *w,
			   const struct checked_request *request,
			   const struct public_key *peer) MUST_USE;
/* The result of the screening for a request, which may have been dropped. */
void power_sponsor_screened(struct power_work *w, const struct hash *id,
			    const struct token_screened *result);
void power_sponsor_poll(struct power_work *w);

#endif
