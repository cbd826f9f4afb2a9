/* Reported departures: exclusions that record a death or a resignation by
 * letter. They end roles sooner than other exclusions, and in return the member
 * can stop them without a vote. SPEC authority 2.10. */
#ifndef BCAI_GOVERNANCE_MEMBERS_DEPARTURE_H
#define BCAI_GOVERNANCE_MEMBERS_DEPARTURE_H

#include "governance/members/members.h"

/* "death" or "resignation" if the ground of an exclusion reports that event,
 * otherwise NULL. */
const char *departure_cause(const char *ground);
/* Whether a report about the account is approved or in effect. */
bool departure_is_reported(const struct governance *g, uint32_t account);

/* Set the flag of an act that is being proposed. */
void departure_classify(const struct governance *g, struct register_act *a);
/* Refuse a report that repeats a recently stopped one. */
enum err departure_check(const struct governance *g,
			 const struct register_act *a,
			 struct err_text *text) MUST_USE;
/* Call after the state of a report has changed. */
void departure_note_state(struct governance *g, const struct register_act *a);

#endif
