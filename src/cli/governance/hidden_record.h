/* The parts of `tally --record` for hidden votes: progress, the report of the
 * checks, and the Belenios archive. */
#ifndef BCAI_CLI_GOVERNANCE_HIDDEN_RECORD_H
#define BCAI_CLI_GOVERNANCE_HIDDEN_RECORD_H

#include "cli/core/cli.h"
#include "cli/core/render.h"
#include "crypto/bulletin.h"

struct hidden_record {
	struct bulletin bulletin;
	struct cli *cli;
	struct progress progress;
	bool is_in_stage;
	uint32_t done;
};

/* The record has an empty bulletin that reports its progress on stderr. */
struct hidden_record *hidden_record_new(struct cli *cli);
void hidden_record_free(struct hidden_record *r);

/* Save the verified bulletin as a Belenios archive, and note that in `tally`.
 * Fails with ERR_WRONG_STATE if there are no decrypted ballots. */
MUST_USE enum err hidden_record_export(const struct hidden_record *r,
				       json_t *tally, const char *path,
				       struct err_text *text);

/* Both print nothing for a public vote. */
void hidden_record_show_checks(const json_t *tally);
void hidden_record_show_limits(const json_t *tally);

#endif
