/* The voting power that supports each option of an election, and the support
 * that each option needs by itself. SPEC elections 1.3 and 4. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_SUPPORT_H
#define BCAI_GOVERNANCE_ELECTIONS_SUPPORT_H

#include "governance/elections/definition.h"
#include "governance/elections/progress.h"
#include "governance/voting/marked.h"

/* A group of voters directs at most this multiple of its proportional share. */
#define SUPPORT_LEVERAGE 3U

/* The conditions for an option to win, from PROTOCOL_WINNER_SUPPORT on. */
struct support_needs {
	bool tally, majority, minimum, allowance;
};

struct support_needs support_needs(const struct election_definition *d,
				   uint32_t option);
/* Whether the option pays or awards, although the ballots cannot show that a
 * voter accepts it. */
bool support_is_unclear(const struct election_definition *d, uint32_t option);

struct support {
	struct proposal proposal; /* as at the end of voting */
	struct support_needs needs[COUNT_OPTIONS_MAX];
	struct option_set restricted, unclear;
	uint32_t default_option; /* from 1; 0 for none */
	uint32_t max_score;
	uint32_t min_support_bp;
	/* The budget and the costs. An office has the number of holders who can
	 * act together, and costs of 1. */
	uint64_t budget, costs[COUNT_OPTIONS_MAX];

	struct power marked; /* of the ballots with marks */
	struct power wasted; /* of those that mark only withdrawn candidates */
	struct power of[COUNT_OPTIONS_MAX];
};

void support_init(struct support *s, const struct proposal *p,
		  const struct election_definition *d, uint32_t min_support_bp);
/* List the options that a ballot supports. */
void support_list(const struct support *s, struct count_list *out,
		  const struct marks *marks);
void support_add(struct support *s, const struct marked_ballot *b);

/* The functions below need all ballots. */

uint64_t support_weight(const struct support *s, uint32_t option);
/* The weight of the ballots for and against. */
uint64_t support_voted(const struct support *s);
/* The tally in which only the option's supporters are in favour. */
enum tally_verdict support_verdict(const struct support *s, uint32_t option);
/* The tally in which ballots for withdrawn candidates alone are blank. */
enum tally_verdict support_acceptance(const struct support *s);
/* The first condition that the option misses, whichever other options win. */
enum shortfall support_shortfall(const struct support *s, uint32_t option);
/* With one vote each: the margin of the weakest winner, in votes. 0 if the
 * method does not order the options by their support, or if a candidate has
 * missed a seat that stays vacant. */
uint64_t support_lead(const struct support *s,
		      const struct count_list *winners);

#endif
