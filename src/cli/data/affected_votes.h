/* The votes that can lose ballots if the only validator resumes from a backup.
 * SPEC authority 4.1. */
#ifndef BCAI_CLI_DATA_AFFECTED_VOTES_H
#define BCAI_CLI_DATA_AFFECTED_VOTES_H

#include "ledger/ledger.h"

#include <jansson.h>

#define AFFECTED_LISTED_MAX 64U

struct affected_vote {
	uint32_t number;
	bool is_hidden;
	char title[LIMIT_TITLE_BYTES + 1];
};

struct affected_votes {
	uint32_t count;	  /* 0 if the network has several validators */
	bool is_recorded; /* the protocol version records the gap */
	uint64_t from_ms;
	struct public_key validator;
	struct affected_vote list[AFFECTED_LISTED_MAX];
};

void affected_votes_find(struct affected_votes *out, const struct ledger *l);
/* Add them to the result of restoring `node`, if it is that validator. */
void affected_votes_put(json_t *o, const struct affected_votes *votes,
			const struct public_key *node);
void affected_votes_show(const json_t *o);

#endif
