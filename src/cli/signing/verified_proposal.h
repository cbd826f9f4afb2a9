/* A proposal whose id has been computed from its contents, never taken from the
 * node (SPEC members 1.1). Functions print their errors and return the exit
 * code. */
#ifndef BCAI_CLI_SIGNING_VERIFIED_PROPOSAL_H
#define BCAI_CLI_SIGNING_VERIFIED_PROPOSAL_H

#include "base/arena.h"
#include "cli/signing/assets.h"

struct verified_proposal {
	uint32_t number;
	json_t *shown; /* the result of proposal.get */
	struct arena arena;
	struct action_list actions;
	struct hash id;
	struct hash genesis;
	bool is_saved; /* `shown` comes from a file, and only its id is verified
			*/
};

void verified_proposal_init(struct verified_proposal *r, uint32_t number);
void verified_proposal_fini(struct verified_proposal *r);

/* The id of a proposal with these fields of proposal.get. Prints no error, and
 * returns false if a field is invalid. */
bool verified_proposal_id(struct hash *id, json_t *contents,
			  const struct hash *genesis);

/* Read the proposal from the node, or from a saved result of proposal.get. */
int verified_proposal_fetch(struct verified_proposal *r, struct cli *cli,
			    const struct hash *genesis);
int verified_proposal_load(struct verified_proposal *r, struct cli *cli,
			   const struct hash *genesis, const char *path);

/* One attempt to fetch, for output that can do without the proposal. Prints no
 * error, and returns whether it succeeded. */
bool verified_proposal_lookup(struct verified_proposal *r, struct cli *cli);

/* Print the contents on stderr before signing. Fails if the id differs from
 * `expected`, which may be NULL. */
int verified_proposal_present(const struct verified_proposal *r,
			      struct cli *cli, struct assets *assets,
			      const struct hash *expected);

#endif
