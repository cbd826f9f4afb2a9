/* Ranking of delegates by delegated stake, then by number of principals
 * (delegating accounts), then by account index.
 *
 * The order is the same on every node, so a client can continue a paged list on
 * another node. The ranking is derived data, kept only in memory. Accounts
 * without principals use no space. */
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

/* Two tsearch trees over the same delegates. A zeroed struct is empty. */
struct delegate_ranking {
	void *by_account; /* Owns them. */
	void *by_rank;
};

void delegate_ranking_fini(struct delegate_ranking *d);
/* Add or remove the stake that one principal delegates. */
void delegate_ranking_entrust(struct delegate_ranking *d, uint32_t account,
			      uint64_t stake, bool gives);
/* If nobody delegates to the account, all fields except the account are
 * zero. */
struct delegate delegate_ranking_find(const struct delegate_ranking *d,
				      uint32_t account);
/* The first entry after the given position, which need not exist any more, or
 * NULL at the end. Valid until the next change. */
const struct delegate *delegate_ranking_next(const struct delegate_ranking *d,
					     const struct delegate *place);

const struct delegate_ranking *governance_delegates(const struct governance *g);

#endif
