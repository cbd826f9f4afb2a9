/* Reasons for which a deposit into the vault would be unsafe. Older vaults
 * accept every deposit, so clients rely on this check. */
#ifndef BCAI_BRIDGE_VAULT_DEPOSIT_CHECK_H
#define BCAI_BRIDGE_VAULT_DEPOSIT_CHECK_H

#include <stdbool.h>

struct bridge_chain;
struct err_text;

/* Whether unbacked stake can withdraw what other accounts deposit. */
bool unbacked_problem(const struct bridge_chain *c, struct err_text *text);
/* Whether a deposit would be unsafe now. */
bool deposits_refused(const struct bridge_chain *c, struct err_text *text);

#endif
