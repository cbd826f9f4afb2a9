/* The contents of a verified vote record, for readers without a node. SPEC
 * proofs 6.18 and 6.19. */
#ifndef BCAI_ADMIN_PROVEN_RECOUNT_REPORT_H
#define BCAI_ADMIN_PROVEN_RECOUNT_REPORT_H

#include "admin/proven/ballot_status.h"
#include "admin/proven/recount_hidden.h"
#include "governance/elections/count_job.h"
#include "governance/power/token.h"

/* All parts are borrowed, and have passed every check. */
struct verified_vote {
	const struct recorded_vote *record;
	const json_t *file;
	const json_t *tally; /* the result of recount_record */
	const struct anonymous_ballots *anonymous;
	/* Both are NULL unless an election was counted. */
	const struct election_progress *progress;
	const struct count_decision *decision;
};

struct record_report {
	/* Unless NULL, sets the flag `doubted` in each of the `members` whom
	 * the reader does not accept. */
	void (*compare)(const void *context, json_t *members);
	const void *context;

	/* The results of the node's methods for this vote, by method. A list
	 * has all its rows. A string is the reason why there is no result. */
	json_t *responses;
	/* The counted members, by account index. A row has its account's
	 * `keys`, and no choice in a secret vote. */
	json_t *members;
	json_t *influence; /* of the doubted members; NULL without `compare` */
	struct power_token token;
};

/* The members who voted through a proxy, as rows of proposal.proxies. */
json_t *report_represented(const struct recorded_vote *record);
void report_fill(struct record_report *report, const struct verified_vote *v);
void report_fini(struct record_report *report);

#endif
