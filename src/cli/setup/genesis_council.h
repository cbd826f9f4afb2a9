/* Who sits on the council of a new network, and who its registrars are.
 *
 * A seat is named as the genesis names the account, by a key in the folder
 * `keys`, or by a public key. ERR_USAGE, and what the keystore says. */
#ifndef BCAI_CLI_SETUP_GENESIS_COUNCIL_H
#define BCAI_CLI_SETUP_GENESIS_COUNCIL_H

#include "ledger/genesis.h"

/* "threshold=N [delayed=M] NAME,…" */
enum err genesis_parse_council(struct genesis *genesis, const char *keys,
			       const char *spec,
			       struct err_text *text) MUST_USE;
/* "[threshold=N] NAME,…"; without a threshold, more than half. */
enum err genesis_parse_registrars(struct genesis *genesis, const char *keys,
				  const char *spec,
				  struct err_text *text) MUST_USE;

#endif
