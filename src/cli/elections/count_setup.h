/* The options of `count`, and the rules that follow from them and from a ballot
 * file. Every assumption becomes a note of the file. */
#ifndef BCAI_CLI_ELECTIONS_COUNT_SETUP_H
#define BCAI_CLI_ELECTIONS_COUNT_SETUP_H

#include "cli/core/cli.h"
#include "cli/elections/ballot_clean.h"

#define CLI_COUNT_METHODS                                                      \
	"stv, meek, irv, schulze, single, approval, score, points, greedy or " \
	"equal-shares"

/* The options that `replay` shares. */
/* clang-format off */
#define OPTIONS_BALLOT_FILE \
	{"seats", "N", false, \
	 "Number of winners (default: from the file, otherwise 1)", VALUE_NUMBER, 0, UINT64_MAX}, \
	{"overvote", "RULE", false, \
	 "At a rank with several marks, stop the ballot or skip the rank " \
	 "(default: stop)"}, \
	{"max-skipped", "N", false, \
	 "End a ballot after more than N consecutive empty ranks (default: no " \
	 "limit)", VALUE_NUMBER, 0, UINT64_MAX}, \
	{"budget", "AMOUNT", false, "Money to spend (default: from the file)"}, \
	{"costs", "LIST", true, \
	 "Cost of each option, in order (default: from the file)"}, \
	{"misfit", "RULE", false, \
	 "At a project that exceeds the remaining budget, skip or stop " \
	 "(default: the file's rule, otherwise skip)"}, \
	{"default-option", "OPTION", false, \
	 "Schulze's default option, or none (default: from the file, where it " \
	 "is the last option of a Debian sheet)"}, \
	{"format", "NAME", false, \
	 "File format: blt, pabulib, csv or debian (default: detected)"}, \
	{"layout", "NAME", false, \
	 "Content of a CSV file's cells: ranks, scores or choices (default: by " \
	 "the header and the method)"}, \
	{"candidate", "NAME", true, \
	 "Declare an option of a CSV file; other names are then refused"}, \
	{"ignore-column", "HEADER", true, "Ignore a column of a CSV file"}, \
	{"column", "HEADER", true, \
	 "Read the votes of a CSV file only from this column or question " \
	 "(default: every unrecognised column)"}, \
	{"weight-column", "HEADER", false, \
	 "Read the ballots' weights from this column, or none (default: by the " \
	 "header)"}, \
	{"header-line", "N", false, \
	 "Line number of a CSV file's header (default: detected)", VALUE_NUMBER, 0, UINT64_MAX}, \
	{"rank-points", "LIST", false, \
	 "Convert rankings to points, such as 3,2,1, or borda"}
/* clang-format on */

extern const struct cli_option CLI_COUNT_OPTIONS[];

/* Read and clean the file, and derive its rules. The caller frees *file, also
 * after an error. */
enum err count_setup(const struct cli *cli, struct ballot_file **file,
		     struct count_rules *rules, const char *path,
		     struct err_text *text) MUST_USE;

#endif
