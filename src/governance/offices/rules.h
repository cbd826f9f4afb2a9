/* The rules of an office, as the genesis or an `office` action defines them.
 * This module reads no state. SPEC offices 1. */
#ifndef BCAI_GOVERNANCE_OFFICES_RULES_H
#define BCAI_GOVERNANCE_OFFICES_RULES_H

#include "base/bytes.h"
#include "base/error.h"
#include "governance/elections/summary.h"

#define OFFICE_NAME_BYTES      64U
#define OFFICE_SEATS_MAX       32U
#define OFFICE_ENDORSERS_MAX   20U
#define OFFICE_STATEMENT_BYTES 1024U
#define OFFICE_RULES_BYTES_MAX (25U + OFFICE_NAME_BYTES)
/* The council, the registrars and 30 named offices, including abolished ones.
 */
#define OFFICES_BUILT_IN 2U
#define OFFICES_MAX	 32U

struct office_rules {
	char name[OFFICE_NAME_BYTES + 1];
	bool appoints;	 /* the holders can fill a vacancy */
	uint32_t seats;	 /* 0 removes the definition */
	uint32_t method; /* 1 + enum count_method */
	uint32_t groups; /* of seats whose terms end together */
	uint32_t endorsers;
	uint64_t term_ms; /* 0: until the next election */
	uint64_t nomination_ms;
	bool limits_marks; /* a ballot has at most one mark for each seat */
	bool plurality;	   /* a single seat needs no majority */
	bool convenes;	   /* the holders call meetings */
};

/* OFFICE_NAMED for any name other than "council" and "registrars". */
enum election_office office_kind_of(const char *name);
/* The powers of the holders, as a sentence. */
const char *office_powers(enum election_office kind);

/* Returns false if the name is too long or contains a NUL. */
bool office_name_set(char out[OFFICE_NAME_BYTES + 1], struct bytes name);
/* Compare like members' names.  */
bool office_names_match(const char *a, const char *b);

/* Both fail with ERR_MALFORMED. */
MUST_USE enum err office_check_name(const char *name, struct err_text *text);
MUST_USE enum err office_rules_check(const struct office_rules *rules,
				     struct err_text *text);

/* The first protocol version that accepts the rules. */
uint32_t office_rules_since(const struct office_rules *rules);

void office_rules_write(struct writer *w, const struct office_rules *rules);
/* Checks only the structure. */
void office_rules_read(struct reader *r, struct office_rules *out);

#endif
