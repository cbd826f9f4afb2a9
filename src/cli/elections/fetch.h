/* The election that a command's first argument names. Functions print their
 * errors and return the exit code. */
#ifndef BCAI_CLI_ELECTIONS_FETCH_H
#define BCAI_CLI_ELECTIONS_FETCH_H

#include "cli/signing/verified_proposal.h"
#include "governance/elections/definition.h"

struct fetched_election {
	struct verified_proposal proposal;
	struct election_definition definition; /* borrows from `proposal` */
	json_t *state; /* election.get with all pages; NULL until fetched */
};

/* Read the definition from the node or from --definition, and verify it against
 * the proposal's id. election_close is needed after an error too. */
int election_open(struct cli *cli, struct fetched_election *e);
void election_close(struct fetched_election *e);
/* Call `command` with the open election. */
int election_run(struct cli *cli,
		 int (*command)(struct cli *, struct fetched_election *));
int election_fetch_state(struct cli *cli, struct fetched_election *e);
/* All pages of election.get, or NULL unless the node returns a complete result.
 * Prints no error. */
json_t *election_lookup_counted(struct cli *cli, uint64_t number);
/* Add a later page of election.get to the first page. */
void election_append_page(json_t *state, const json_t *page);

#endif
