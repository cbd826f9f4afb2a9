/* The options of `count`, and the rules that follow from them and from a ballot
 * file. Every assumption becomes a note of the file. */
#ifndef BCAI_CLI_ELECTIONS_COUNT_SETUP_H
#define BCAI_CLI_ELECTIONS_COUNT_SETUP_H

#include "cli/core/cli.h"
#include "cli/elections/ballot_clean.h"

extern const struct cli_option CLI_COUNT_OPTIONS[];

/* Read and clean the file, and derive its rules. The caller frees *file, also
 * after an error. */
enum err count_setup(const struct cli *cli, struct ballot_file **file,
		     struct count_rules *rules, const char *path,
		     struct err_text *text) MUST_USE;

#endif
