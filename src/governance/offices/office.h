/* The state of an office, for readers: its rules, its seats and its latest
 * election. The holders of the council and of the registrars are the keys in
 * struct settings. SPEC offices 6. */
#ifndef BCAI_GOVERNANCE_OFFICES_OFFICE_H
#define BCAI_GOVERNANCE_OFFICES_OFFICE_H

#include "governance/offices/rules.h"
#include "governance/proposals/proposal.h"
#include "governance/settings.h"

struct governance;

/* The longest time from the call of an election to its chosen end. */
#define OFFICE_ELECTION_MAX_MS (60 * MS_DAY)
/* The stored endorsements of a shortlisting period: one for every member of the
 * largest secret vote. */
#define SHORTLIST_ENDORSEMENTS_MAX 16384U

struct office_seat {
	uint32_t holder;  /* an account; NO_ACCOUNT if the seat is vacant */
	uint32_t choice;  /* the holder's choice for a vacancy, or NO_ACCOUNT */
	uint64_t ends_ms; /* 0: no term has begun */
	bool is_appointed;
};

struct endorsement {
	uint32_t candidate, endorser; /* accounts */
};

/* A holder whom a vote removed. */
struct dismissal {
	uint32_t account;
	uint64_t time_ms;
};

struct office {
	/* Without seats, a built-in office has no definition, and a named
	 * office is abolished. It keeps its slot, so that its events keep their
	 * name. A free slot has no name. */
	struct office_rules rules;
	struct office_seat seats[OFFICE_SEATS_MAX]; /* named offices only */
	uint32_t size;	  /* built-in: its seats when last filled, or 0 */
	uint64_t ends_ms; /* built-in: the end of the term, or 0 */
	/* When a proposal last replaced the holders or the rules. */
	uint64_t changed_ms;
	uint64_t vacated_ms; /* when a holder last left early, or 0 */
	uint32_t election;   /* the latest since then; 0: none */
	bool is_routine;     /* that election keeps seats and thresholds */
	uint32_t listed; /* options that its proposer named; they come first */
	bool was_shortened; /* its options were renumbered when voting opened */
	/* Built-in: the end of the period that earlier elections have reserved
	 * for routine elections. */
	uint64_t reserved_ms;
	/* The places on the ballot during a shortlisting period, otherwise 0.
	 */
	uint32_t shortlist;
	/* The latest dismissals since the last election, oldest first. */
	struct dismissal dismissals[OFFICE_SEATS_MAX];
	uint32_t dismissal_count;
	uint32_t endorsement_count;
	struct endorsement *endorsements; /* Owned; ascending by candidate. */
};

/* The subject of an EVENT_OFFICE. */
enum office_change {
	OFFICE_DEFINED = 1,
	OFFICE_ABOLISHED = 2,
	OFFICE_NOMINATED = 3,
	OFFICE_ENDORSED = 4,
	OFFICE_ELECTED = 5,
	OFFICE_CHOSEN = 6, /* by one holder, for a vacancy */
	OFFICE_APPOINTED = 7,
	OFFICE_RESIGNED = 8,
	OFFICE_REMOVED = 9,
	OFFICE_UNENDORSED = 10,
	OFFICE_SHORTLISTING = 11,
};

/* NULL for an unknown number. */
const char *office_change_name(uint32_t change);
const char *office_step_name(uint32_t step);

/* Slot 0 is the council and slot 1 the registrars; `slot` < OFFICES_MAX. */
const struct office *governance_office(const struct governance *g,
				       uint32_t slot);
/* Define an office at genesis. The rules must be valid, and a slot free. */
void governance_found_office(struct governance *g,
			     const struct office_rules *rules);

/* The keys of a built-in office; none for a named office. */
struct key_list office_keys(const struct office *o, const struct settings *s);
/* Whether the key only keeps a list as long as its threshold. It is nobody's.
 */
bool office_key_is_vacancy(const struct public_key *key);
uint32_t office_seat_count(const struct office *o, const struct settings *s);
/* How long before the end of its term a seat can be put up for election. */
uint64_t office_notice_ms(const struct office_rules *rules);
/* The time from which an election of a named office includes the seat. */
uint64_t office_seat_due_ms(const struct office *o, uint32_t seat);
/* Whether it is a named office whose holders no vote has elected or removed. */
bool office_is_new(const struct office *o);
bool office_election_is_pending(const struct proposal *p);

/* The checks of an `office` transaction that need no state. */
MUST_USE enum err office_check_form(const struct payload_office *p,
				    struct err_text *text);

/* The state of a slot that has no record. */
void office_init(struct office *o, uint32_t slot);
void office_fini(struct office *o);
void office_record_write(struct writer *w, const struct office *o);
/* Returns false if the record is corrupt. Call office_fini in either case. */
bool office_record_read(struct office *out, uint32_t slot, struct bytes value);

#endif
