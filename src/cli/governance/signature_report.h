/* The report on the voters' signatures in a verified vote record. */
#ifndef BCAI_CLI_GOVERNANCE_SIGNATURE_REPORT_H
#define BCAI_CLI_GOVERNANCE_SIGNATURE_REPORT_H

#include "cli/core/render.h"

/* With --require-signatures, whatever gives a warning is ERR_CHECK_FAILED. */
enum err signature_report_require(struct cli *cli, const json_t *tally,
				  struct err_text *text) MUST_USE;
void signature_report_show(const json_t *tally);
/* Prints only the warnings of the report. It reads the fields "signatures" and
 * "binding". */
void signature_report_show_warnings(const json_t *tally);

#endif
