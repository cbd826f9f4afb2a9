/* Comparison of the vault with the ledger's vault balance, as of the same
 * finalised block (SPEC main-chain 7). */
#ifndef BCAI_BRIDGE_VAULT_VAULT_CHECK_H
#define BCAI_BRIDGE_VAULT_VAULT_CHECK_H

#include "admin/admin.h"

struct bridge_chain;
struct err_text;
struct counter_reading;

struct vault_check {
	bool known; /* `equal` and `total` are valid; main chain only */
	bool equal;
	uint64_t total; /* the vault's counter at the last reading */
	bool has_tokens;
	uint64_t tokens;    /* the vault's token balance, in micro-tokens */
	uint64_t expected;  /* the ledger's balance as of the same block */
	int64_t correction; /* the ledger's correction at the comparison */
};

/* Compare the vault with a finalised reading. Returns true if the ledger has
 * the same total. */
bool vault_check_compare(struct bridge_chain *c,
			 const struct counter_reading *r);
/* Whether the vault is known to differ from the ledger. */
bool vault_differs(const struct bridge_chain *c);
/* The action that removes that difference. Returns false if none is needed, or
 * the protocol version has none. */
bool vault_reconcile_action(char out[ADMIN_RECONCILE_BYTES],
			    const struct bridge_chain *c);
/* Whether the vault may own fewer tokens than it counts. A deposit would then
 * cover other accounts' losses. */
bool vault_is_short(const struct bridge_chain *c, struct err_text *text);
bool vault_problem(const struct bridge_chain *c, struct err_text *text);

#endif
