/* The option --record, with which a command reads an ended vote from its
 * verified record and contacts no node. */
#ifndef BCAI_CLI_GOVERNANCE_RECORD_SOURCE_H
#define BCAI_CLI_GOVERNANCE_RECORD_SOURCE_H

#include "admin/proven/recount.h"
#include "admin/proven/recount_report.h"
#include "cli/core/verdict.h"

#define OPTION_RECORD                                                          \
	{                                                                      \
		"record", "FILE", false,                                       \
			"Read the vote from this record instead of a node, "   \
			"with the checks and exit codes of \"tally --record\"" \
	}

/* --limit, --record and --trust-validators. */
extern const struct cli_option RECORD_LIST_OPTIONS[];

struct opened_record {
	struct hash genesis;
	json_t *tally; /* Owned; the result of recount_record. */
	struct record_report report;
	struct proof_gap gap;
};

/* recount_record, with the proofs of the epochs in `file`. */
enum err record_recount(json_t **tally, struct bulletin *bulletin,
			const json_t *file,
			const struct recount_subject *subject,
			struct err_text *text) MUST_USE;

/* Like cli_fail_code, with any hint in `text`. */
int record_fail(const struct cli *cli, enum err code,
		const struct err_text *text);

/* Verify the record of the proposal that the first argument names. It answers
 * all requests until record_close, which is needed after an error too. *r is
 * zeroed, except for a comparison in `report`. Returns an exit code, after
 * printing any error; a gap is no error. */
int record_open(struct cli *cli, struct opened_record *r);
void record_close(struct opened_record *r);

/* Run `command`, on the record if --record is given. Lists and ballot files
 * cannot carry a verdict, so a record that is not proven gives no output. */
int record_source_run(struct cli *cli, cli_handler *command);

/* Whether the option `output` names the same file as the option `input`. Then
 * sets *text. */
bool record_would_overwrite(const struct cli *cli, const char *output,
			    const char *input, struct err_text *text);

#endif
