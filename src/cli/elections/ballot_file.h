/* An election as a file records it: options, weighted ballots and any rules
 * that the file states (doc/guide/count.md).
 *
 * Ballots are kept as they were marked, with overvotes, repeats and skipped
 * ranks. ballot_clean.h adapts them to a method. No data about voters is
 * kept. */
#ifndef BCAI_CLI_ELECTIONS_BALLOT_FILE_H
#define BCAI_CLI_ELECTIONS_BALLOT_FILE_H

#include "base/bytes.h"
#include "base/error.h"

#include <jansson.h>

#define BALLOT_FILE_BYTES_MAX	(128u << 20)
#define BALLOT_FILE_LINE_MAX	(256u << 10)
#define BALLOT_FILE_NAME_MAX	1000u
#define BALLOT_FILE_OPTIONS_MAX 256u
#define BALLOT_FILE_BALLOTS_MAX 2000000u
#define BALLOT_FILE_MARKS_MAX	32000000u
#define BALLOT_FILE_WEIGHT_MAX	(UINT64_C(1) << 60)
#define BALLOT_FILE_PLACES_MAX	18u
/* In place of an option: several marks that the file does not identify. */
#define BALLOT_FILE_OVERVOTE UINT32_MAX

enum ballot_format {
	BALLOTS_DETECT,
	BALLOTS_BLT,
	BALLOTS_PABULIB,
	BALLOTS_CSV,
	BALLOTS_DEBIAN,
};

enum mark_kind {
	MARKS_RANKS,	 /* 1 is best */
	MARKS_APPROVALS, /* always 1 */
	MARKS_SCORES,	 /* or points; the highest is best */
};

enum ballot_layout {
	LAYOUT_DETECT,
	LAYOUT_RANKS,	/* a column for each option */
	LAYOUT_SCORES,	/* the same, with scores or marks */
	LAYOUT_CHOICES, /* the cells name options */
};

struct file_option {
	char *name; /* Owned, or NULL. */
	char *id;   /* Owned; NULL except in Pabulib files. */
	uint64_t cost;
	unsigned line;
	bool withdrawn;
};

struct file_mark {
	uint32_t option; /* from 0 */
	uint32_t value;	 /* never 0 */
};

struct file_ballot {
	uint64_t weight;
	uint32_t line;
	uint32_t first, count; /* its range in the file's marks */
};

struct ballot_file {
	const char *origin; /* Borrowed. */
	enum ballot_format format;
	enum mark_kind kind;
	char *title;	/* Owned, or NULL. */
	uint32_t seats; /* 0: not stated */
	struct file_option options[BALLOT_FILE_OPTIONS_MAX];
	uint32_t option_count;
	uint32_t tie_order[BALLOT_FILE_OPTIONS_MAX]; /* most favoured first */
	uint32_t tie_count;
	uint64_t work_limit;	 /* 0: not stated */
	uint32_t default_option; /* from 1; 0: not stated */

	bool has_budget;
	uint64_t budget;
	unsigned money_places; /* of the budget and the costs */
	char *rule;	       /* Owned, or NULL: Pabulib's name of the rule. */
	uint64_t min_support;  /* that this rule requires of a project */

	struct file_ballot *ballots;
	uint32_t ballot_count;
	struct file_mark *marks;
	uint32_t mark_count;
	uint64_t weight;
	unsigned weight_places; /* the weights are in units of 10^-places */
	bool has_no_opinion;	/* in a ranking, as CIVS and Elekto write it */
	json_t *notes; /* sentences about assumptions and skipped input */
};

/* Facts that a file cannot state. All zeros is a valid value. */
struct ballot_hints {
	enum ballot_format format;
	const char *encoding; /* as for text_decode */
	/* The other fields apply to CSV. */
	char decimal; /* '.', ',' or 0 */
	enum ballot_layout layout;
	enum mark_kind expected;   /* by the method */
	bool sums_points;	   /* the method is score or points */
	unsigned header_line;	   /* 0: search for it */
	const char *weight_column; /* a header, "none" or NULL */
	const json_t *columns;	   /* headers of the votes, or NULL */
	const json_t *ignored;	   /* array of headers, or NULL */
	const json_t *candidates;  /* array of names, or NULL */
};

/* *out is NULL after an error. Fails with ERR_MALFORMED and "FILE:LINE: cause",
 * or with an error of text_decode. `origin` must outlive the result. */
enum err ballot_file_parse(struct ballot_file **out, struct bytes raw,
			   const char *origin, const struct ballot_hints *hints,
			   struct err_text *text) MUST_USE;
struct ballot_file *ballot_file_new(const char *origin); /* empty */
void ballot_file_free(struct ballot_file **file);

void ballot_file_note(struct ballot_file *f, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Parse an amount of money into the budget or a cost of `f`. If it has more
 * decimal places than the other amounts, these are rescaled. Returns false if
 * it is invalid, ambiguous or too large; the amounts are then unspecified. */
bool ballot_file_set_money(struct ballot_file *f, uint64_t *amount,
			   const char *word);
/* Rescale all amounts to at least `places` decimal places; fails likewise. */
bool ballot_file_set_places(struct ballot_file *f, uint64_t places);

#endif
