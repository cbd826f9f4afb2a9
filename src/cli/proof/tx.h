/* Human-readable output of a transaction. `tx show` and `tx decode` print all
 * fields; `receipt verify` prints a summary with these functions. */
#ifndef BCAI_CLI_PROOF_TX_H
#define BCAI_CLI_PROOF_TX_H

#include "cli/core/cli.h"

/* Print the kind, type and title of a tx_value() result on one line. */
void tx_show_kind(const json_t *o);
void tx_show_ballots(const json_t *o);

#endif
