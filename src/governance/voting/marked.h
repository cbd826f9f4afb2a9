/* Ballots with marks: their validity in an election, and their weight in its
 * count. The rules are in doc/spec/elections.md. */
#ifndef BCAI_GOVERNANCE_VOTING_MARKED_H
#define BCAI_GOVERNANCE_VOTING_MARKED_H

#include "governance/governance.h"
#include "governance/voting/marks.h"

struct marked_ballot {
	uint32_t account;
	/* Own power, plus delegated power as far as it counts. The powers of
	 * all marked ballots add up to the tally of CHOICE_FOR. */
	struct power power;
	uint64_t weight; /* marked_weight() of `power` */
	struct marks marks;
};

/* The weight that a part of the proposal's total power has in the count.
 * Disjoint parts add up to at most COUNT_WEIGHT_MAX. SPEC elections 2.4. */
uint64_t marked_weight(const struct proposal *p, const struct power *power);

/* For display: a weight is in 10^-decimals of the unit. */
struct marked_unit {
	const char *name; /* "members", "tokens", "reputation" or "weight" */
	unsigned decimals;
};
struct marked_unit marked_unit(enum mechanism mechanism);

/* Read the ballot at `position`, from 0 to governance_ballot_count(). Returns
 * false if it has no marks, or if the vote is closed (closed.h). The power is
 * final once voting has ended, and needs no voting-power snapshot. */
bool governance_marked_ballot(const struct governance *g,
			      struct marked_ballot *out, uint32_t number,
			      uint32_t position);

/* The encoded marks of the ballot that governance_ballot_at() returns, lent
 * until the next change. After the vote is released, only the ballot's record
 * has them. */
struct bytes governance_ballot_marks(const struct governance *g,
				     uint32_t number, uint32_t position);

/* ---- Inside the governance ---- */

struct entry;

/* Check a well-formed ballot against its proposal, which must be submitted, in
 * voting or being counted. Fails with ERR_MALFORMED. SPEC elections 2.2. */
MUST_USE enum err marked_check(const struct entry *e, uint32_t choice,
			       struct bytes marks, struct err_text *text);
/* Whether all loaded ballots pass that check. */
bool marked_are_valid(const struct governance *g);
/* The option that valid marks favour most, from 1; 0 without marks. SPEC
 * elections 2.5. */
uint16_t marked_leading_option(const struct entry *e, struct bytes marks);

#endif
