/* The review of a genesis, which `genesis make` and `genesis show` print.
 *
 * The founder who makes a genesis may be dishonest, so the text must change
 * with every field. test_genesis_review.py enforces that. */
#ifndef BCAI_CLI_SETUP_GENESIS_REVIEW_H
#define BCAI_CLI_SETUP_GENESIS_REVIEW_H

#include "cli/core/cli.h"

#include "cli/setup/founders.h"

/* `founders` may be empty, and has passed founders_check. */
json_t *genesis_review(const struct cli *cli, const char *file,
		       const struct genesis *g,
		       const struct founders *founders);
void genesis_review_show(struct cli *cli, const json_t *o);

#endif
