/* The part of a vote record's verdict that lists the certified rules. */
#ifndef BCAI_CLI_GOVERNANCE_CERTIFIED_RULES_H
#define BCAI_CLI_GOVERNANCE_CERTIFIED_RULES_H

#include <jansson.h>

/* Print the facts that decide the outcome, but that neither the voters'
 * signatures nor the genesis establish. `tally` is from recount_record. */
void certified_rules_show(const json_t *tally);

#endif
