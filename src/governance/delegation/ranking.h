/* Delegates in the order of what is entrusted to them: by stake, then by the
 * number of principals, then by index. The order is the same on every node, so
 * a list may go on at another one.
 *
 * Derived and in memory only; accounts without principals take no room. */
#ifndef BCAI_GOVERNANCE_DELEGATION_RANKING_H
#define BCAI_GOVERNANCE_DELEGATION_RANKING_H

#include <stdbool.h>
#include <stdint.h>

struct governance;

struct delegate {
	uint64_t stake; /* as governance_received_stake */
	uint32_t principals;
	uint32_t account;
};

/* Zeroed it is empty. Two trees of tsearch over the same delegates. */
struct delegate_ranking {
	void *by_account; /* Owns them. */
	void *by_rank;
};

void delegate_ranking_fini(struct delegate_ranking *d);
/* One principal gives that stake, or takes back what it gave. */
void delegate_ranking_entrust(struct delegate_ranking *d, uint32_t account,
			      uint64_t stake, bool gives);
/* Zeros, but for the account, when nobody delegates to it. */
struct delegate delegate_ranking_find(const struct delegate_ranking *d,
				      uint32_t account);
/* The first behind that place, which need not be taken any more. NULL at the
 * end. Lent until the next change. */
const struct delegate *delegate_ranking_next(const struct delegate_ranking *d,
					     const struct delegate *place);

const struct delegate_ranking *governance_delegates(const struct governance *g);

#endif
