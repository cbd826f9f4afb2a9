/* Conversion of ballots as voters marked them into ballots that a counting
 * method accepts. */
#ifndef BCAI_CLI_ELECTIONS_BALLOT_CLEAN_H
#define BCAI_CLI_ELECTIONS_BALLOT_CLEAN_H

#include "cli/elections/ballot_file.h"
#include "counting/count.h"

enum overvote_rule {
	OVERVOTE_UNSET, /* stop a ranking; refuse a single-choice ballot */
	OVERVOTE_STOP,
	OVERVOTE_SKIP,
};

struct clean_rules {
	enum count_method method;
	enum overvote_rule overvote;
	uint64_t max_skipped; /* consecutive empty ranks */
};

/* Rewrite the ballots of `f` in place, and note each kind of change. Afterwards
 * no ballot names an option twice. Fails with ERR_USAGE if the method cannot
 * count such ballots, or with ERR_MALFORMED and the line. */
enum err ballots_clean(struct ballot_file *f, const struct clean_rules *rules,
		       struct err_text *text) MUST_USE;

/* A cleaned ballot, which borrows `marks`. */
struct count_ballot ballots_get(struct count_mark marks[COUNT_OPTIONS_MAX],
				const struct ballot_file *f, size_t index);

/* Count cleaned ballots. The caller frees *out, also after an error. An error
 * in a ballot names its line. */
enum err ballots_count(struct count **out, const struct ballot_file *f,
		       const struct count_rules *rules,
		       struct err_text *text) MUST_USE;

#endif
