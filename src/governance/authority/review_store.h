/* The reviews within the governance state, and their records.
 * SPEC authority 2.11. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_REVIEW_STORE_H
#define BCAI_GOVERNANCE_AUTHORITY_REVIEW_STORE_H

#include "governance/authority/review.h"
#include "governance/proposals/deadlines.h"
#include "governance/voting/voters.h"

struct review_entry {
	uint32_t number; /* of the proposal */
	struct review review;
	struct voters recent;
	struct voters changed_pages; /* of `recent`, to be written */
};

struct reviews {
	struct review_entry *list; /* Owned; ascending by number. */
	uint32_t count;
	struct deadlines changed; /* records to be written */
};

void reviews_fini(struct reviews *all);
/* NULL if the proposal has no review. Lent until the next review_add. */
struct review_entry *review_find(const struct governance *g, uint32_t number);
void review_add(struct governance *g, uint32_t number);
/* Have the record written. */
void review_touch(struct governance *g, const struct review_entry *x);
/* Enter the account among the recent voters, or remove it. */
void review_set_recent(struct governance *g, struct review_entry *x,
		       uint32_t account, bool is_recent);

/* Produce the next changed record. Returns false if none is left. */
bool review_flush_next(struct governance *g, struct governance_key *key,
		       struct writer *value);
enum err review_load(struct governance *g, struct reader *key,
		     struct bytes value, struct err_text *text);
/* Whether the loaded reviews fit the proposals and accounts. */
bool reviews_fit(const struct governance *g);

#endif
