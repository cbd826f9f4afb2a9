/* What a transaction says, for people: `tx show` and `tx decode` tell all of
 * it, `receipt verify` the gist. */
#ifndef BCAI_CLI_PROOF_TX_H
#define BCAI_CLI_PROOF_TX_H

#include "cli/core/cli.h"

/* Of tx_value: its kind, type and title on a line. */
void tx_show_kind(const json_t *o);
void tx_show_ballots(const json_t *o);

#endif
