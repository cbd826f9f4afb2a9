/* The part of a proposal's record that describes its election. It remains when
 * the definition has left the state. SPEC elections 1.6. */
#ifndef BCAI_GOVERNANCE_ELECTIONS_SUMMARY_H
#define BCAI_GOVERNANCE_ELECTIONS_SUMMARY_H

#include "base/bytes.h"

enum election_office {
	OFFICE_NONE = 0,
	OFFICE_COUNCIL = 1,
	OFFICE_REGISTRARS = 2,
	OFFICE_NAMED = 3, /* without powers; the definition has its name */
};

/* "council" or "registrars"; otherwise NULL. */
const char *election_office_name(uint32_t office);

/* Option i, counted from 0, is bit i % 8 of byte i / 8. */
struct option_set {
	uint8_t bits[32];
};

static inline bool option_set_has(const struct option_set *set, uint32_t option)
{
	return (set->bits[option / 8] >> option % 8 & 1) != 0;
}

void option_set_put(struct option_set *set, uint32_t option, bool is_member);

struct election_summary {
	uint16_t options; /* 0 without an office: no election */
	uint16_t seats;
	uint8_t method;			       /* enum count_method */
	uint8_t office;			       /* enum election_office */
	struct option_set consented, declined; /* offices only */
	/* Empty until the count has ended, and in a rejected election. */
	struct option_set winners;
};

/* Whether the option is a candidate who has not consented. */
bool election_is_withdrawn(const struct election_summary *s, uint32_t option);

void election_summary_write(struct writer *w, const struct election_summary *s);
void election_summary_read(struct reader *r, struct election_summary *s);

#endif
