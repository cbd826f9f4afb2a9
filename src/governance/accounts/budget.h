/* The byte budget: a limit on the total size of the transactions that one
 * account can put into blocks in a governance epoch.
 *
 * Transactions that exercise a member's rights are exempt, because other rules
 * bound their number. The ledger stores each account's usage with its nonces,
 * because both change with every transaction. SPEC governance 18. */
#ifndef BCAI_GOVERNANCE_ACCOUNTS_BUDGET_H
#define BCAI_GOVERNANCE_ACCOUNTS_BUDGET_H

#include "governance/governance.h"

/* The size up to which a transaction other than a vote can be exempt. */
#define BUDGET_EXEMPT_BYTES 4096u

/* Charged for a withdrawal in addition to its size. */
#define BUDGET_WITHDRAWAL_BYTES (16u * 1024u)

struct budget_usage {
	uint32_t epoch;
	uint32_t bytes; /* charged in that governance epoch */
};

/* Whether the current block, or else the last block, has a byte budget. */
bool budget_applies(const struct governance *g);

/* Whether such a transaction is charged whatever the state and the signer. */
bool budget_always_charges(const struct payload *payload, size_t size);

/* Whether a transaction of `size` bytes is accepted regardless of the budget.
 */
bool budget_exempts(const struct governance *g, uint32_t account,
		    const struct payload *payload, size_t size);

/* The bytes that are charged for a transaction of `size` bytes. */
size_t budget_charge_of(const struct payload *payload, size_t size);

/* The bytes charged to the account in the governance epoch of `time_ms`, which
 * must not be before the last block. */
uint32_t budget_used(const struct governance *g, struct budget_usage usage,
		     uint64_t time_ms);

/* The size of the account's budget. */
uint64_t budget_limit(const struct governance *g, uint32_t account);

/* Check that `size` more bytes fit. Fails with ERR_BYTE_BUDGET. */
enum err budget_check(const struct governance *g, uint32_t account,
		      uint32_t used, size_t size,
		      struct err_text *text) MUST_USE;

/* Charge a transaction of the current block. */
void budget_charge(const struct governance *g, struct budget_usage *usage,
		   size_t size);

#endif
