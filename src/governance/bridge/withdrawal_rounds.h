/* Limits on the gas that withdrawals cost the validators: shared rounds, and
 * few open withdrawals for each account. SPEC main-chain 7. */
#ifndef BCAI_GOVERNANCE_BRIDGE_WITHDRAWAL_ROUNDS_H
#define BCAI_GOVERNANCE_BRIDGE_WITHDRAWAL_ROUNDS_H

#include "governance/bridge/mainchain.h"

#define OPEN_WITHDRAWALS_MAX 3U

/* Count a withdrawal that has become open, or has ended. Ignores NO_ACCOUNT. */
void open_withdrawals_count(struct governance *g, uint32_t account,
			    bool is_open);
/* ERR_TOO_MANY_OPEN if the account cannot open another withdrawal. */
enum err open_withdrawals_check(const struct governance *g, uint32_t account,
				struct err_text *text);

/* Whether withdrawals leave in rounds. A closing chain has no rounds. */
bool rounds_apply(const struct governance *g);
/* The time from which waiting withdrawals can leave; UINT64_MAX: unknown. */
uint64_t withdrawals_next_ms(const struct governance *g);
/* Whether a waiting withdrawal is due at that time. */
bool withdrawal_is_due(const struct governance *g, uint64_t time_ms);
/* Select the largest due withdrawals, at most `count`. Returns their number. */
uint32_t round_select_largest(const struct governance *g, uint32_t *numbers,
			      uint32_t count);
/* Put the withdrawals of a round into the order of its calls. */
void round_sort(uint32_t *numbers, uint32_t count);

#endif
