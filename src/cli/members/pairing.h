/* The pairing of a list's rows with known people. Each person gets at most one
 * row, so that a listed namesake is still new. */
#ifndef BCAI_CLI_MEMBERS_PAIRING_H
#define BCAI_CLI_MEMBERS_PAIRING_H

#include "cli/members/known_people.h"

struct paired_row {
	struct person person;
	const struct known_person *known; /* Borrowed; NULL for a new person. */
	enum likeness likeness;
	bool is_ambiguous; /* another row, which is new, fits equally well */
	bool is_uncertain; /* another known person fits equally well */
};

struct pairing {
	struct paired_row *rows; /* Owned; one for each row of the list. */
	size_t count;
	json_t *listed; /* Owned; the set of the paired people's ids. */
};

/* Pair the rows that are at least as alike as `weakest`. */
void pairing_init(struct pairing *out, const struct sheet *list,
		  const struct known_people *known, enum likeness weakest);
void pairing_fini(struct pairing *p);

#endif
