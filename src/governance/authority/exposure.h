/* The rules that a network lacks, and the proposal that adds them. This is
 * advice for clients, and no part of the protocol. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_EXPOSURE_H
#define BCAI_GOVERNANCE_AUTHORITY_EXPOSURE_H

#include "governance/governance.h"

/* The number of proposals that advice examines, from the newest. */
#define EXPOSURE_RECENT 256U

struct exposure {
	uint32_t protocol;     /* of the next block */
	uint32_t wanted;       /* the lowest version that needs no upgrade */
	bool needs_upgrade;    /* the remedy names the newest version */
	bool lacks_thresholds; /* SPEC authority 1.1 */
	bool needs_protection;
	/* False if nothing is needed, or if the next step is scheduled. */
	bool has_remedy;
	/* The next step. An upgrade comes first, because earlier versions
	 * refuse a proposal that names members.protection. It has no build. */
	enum proposal_type type;
	struct action action;
	uint32_t proposal; /* already submitted for that step, or 0 */
};

/* The time from now to a vote's chosen dates; 0 for the default. */
struct vote_offsets {
	uint64_t starts_ms, ends_ms;
};

/* `height` is that of the last block. A network needs an upgrade if its
 * protocol version is below `wanted`. */
struct exposure exposure_of(const struct governance *g, uint64_t height,
			    uint32_t wanted, struct vote_offsets dates);

/* The time in which an idle network makes `blocks`, at most UINT64_MAX. */
uint64_t exposure_idle_ms(uint64_t blocks, uint64_t heartbeat_ms);

/* Whether an idle network needs more than a year for `blocks`, beyond the
 * `vote_ms` until a proposal's execution. */
#define EXPOSURE_YEAR_MS (365 * MS_DAY)
bool exposure_is_too_far(uint64_t blocks, uint64_t heartbeat_ms,
			 uint64_t vote_ms);

/* If the network is too old for a refused payload, give the error the hint that
 * leads to the upgrade. `text` may be NULL. */
void exposure_advise(const struct governance *g, uint64_t height,
		     const struct payload *payload, struct err_text *text);

#endif
