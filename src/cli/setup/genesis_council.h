/* Parsers for the emergency council and the registrars of a new network.
 *
 * Each member is given as an account name in the genesis, the name of a key in
 * the directory `keys`, or a public key. The functions return ERR_USAGE or an
 * error of the keystore. */
#ifndef BCAI_CLI_SETUP_GENESIS_COUNCIL_H
#define BCAI_CLI_SETUP_GENESIS_COUNCIL_H

#include "ledger/genesis.h"

/* "threshold=N [delayed=M] NAME,…" */
enum err genesis_parse_council(struct genesis *genesis, const char *keys,
			       const char *spec,
			       struct err_text *text) MUST_USE;
/* "[threshold=N] NAME,…"; the default threshold is more than half. */
enum err genesis_parse_registrars(struct genesis *genesis, const char *keys,
				  const char *spec,
				  struct err_text *text) MUST_USE;
/* NODE,… */
enum err genesis_parse_trustees(struct genesis *genesis, const char *keys,
				const char *spec,
				struct err_text *text) MUST_USE;

#endif
