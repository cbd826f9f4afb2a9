/* The report on the voters' signatures in a verified vote record. */
#ifndef BCAI_CLI_GOVERNANCE_SIGNATURE_REPORT_H
#define BCAI_CLI_GOVERNANCE_SIGNATURE_REPORT_H

#include "cli/core/render.h"
#include "cli/core/verdict.h"

/* Sets *gap to the cause of the report's first warning. Returns false, and
 * leaves *gap unchanged, if there is no warning. */
bool signature_report_gap(struct proof_gap *gap, const json_t *tally);
void signature_report_show(const json_t *tally);
/* Prints only the warnings of the report. It reads the fields "signatures" and
 * "binding". */
void signature_report_show_warnings(const json_t *tally);

#endif
