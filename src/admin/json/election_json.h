/* JSON fields of elections that follow from state records alone. The method
 * handlers and the verification of their responses share them. */
#ifndef BCAI_ADMIN_JSON_ELECTION_JSON_H
#define BCAI_ADMIN_JSON_ELECTION_JSON_H

#include "admin/json/json.h"
#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/governance.h"

/* A summary has the labels of this many winners at most. */
#define ELECTION_LABELS_MAX 8U

/* Add the summary "election", unless the proposal is an ordinary one. */
void election_put_summary(json_t *o, const struct proposal *p);
/* Add the fields that need the definition to that summary, if it has winners:
 * "labels" and "too_few_elected". */
void election_put_labels(json_t *o, const struct proposal *p,
			 const struct election_definition *d);

/* Add "marks", unless there are none. */
void election_put_marks(json_t *o, struct bytes marks);
/* Add "counted" and "marks" to the ballot of an election. `delegated` is before
 * the cap. */
void election_put_ballot(json_t *o, const struct proposal *p,
			 const struct ballot_record *b,
			 const struct power *delegated);

/* {option, consent}, for an option index from 0. */
json_t *election_consent_value(const struct proposal *p, uint32_t option);

/* Add the fields of election.get that need neither the definition nor the
 * rounds. `progress` is NULL before voting opens. */
void election_put_progress(json_t *o, const struct proposal *p,
			   const struct election_progress *progress);

/* Add "min_support_bp", "opening_block", "unsupported" and "payouts", each only
 * if it applies. `progress` may be NULL. */
void election_put_support(json_t *o, const struct election_progress *progress);

struct election_records {
	const struct proposal *proposal;
	const struct election_progress *progress; /* of a completed count */
	const struct election_definition *definition;
	struct bytes result;
};

/* Add "result" and "cursor" for the page that the parameters of election.get
 * select. Returns false, and adds nothing, unless the result has the hash in
 * `progress`. */
bool election_put_result(json_t *o, const struct election_records *records,
			 const json_t *params);

#endif
