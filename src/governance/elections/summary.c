/* The election fields of a proposal's record. */
#include "governance/elections/summary.h"

#include "counting/count.h"

_Static_assert(8 * sizeof(struct option_set) == COUNT_OPTIONS_MAX,
	       "a set has one bit for each option");

const char *election_office_name(uint32_t office)
{
	if (office == OFFICE_COUNCIL)
		return "council";
	return office == OFFICE_REGISTRARS ? "registrars" : NULL;
}

void option_set_put(struct option_set *set, uint32_t option, bool is_member)
{
	if (option_set_has(set, option) != is_member)
		set->bits[option / 8] ^= (uint8_t)(1U << option % 8);
}

bool election_is_withdrawn(const struct election_summary *s, uint32_t option)
{
	return s->office != OFFICE_NONE &&
	       !option_set_has(&s->consented, option);
}

void election_summary_write(struct writer *w, const struct election_summary *s)
{
	write_u8(w, (uint8_t)(s->method + 1));
	write_u16(w, s->options);
	write_u16(w, s->seats);
	write_u8(w, s->office);
	write_bytes(w, &s->consented, sizeof(s->consented));
	write_bytes(w, &s->declined, sizeof(s->declined));
	write_bytes(w, &s->winners, sizeof(s->winners));
}

static bool has_valid_sets(const struct election_summary *s)
{
	uint32_t winners = 0;

	for (uint32_t i = 0; i < COUNT_OPTIONS_MAX; i++) {
		bool is_candidate = i < s->options && s->office != OFFICE_NONE;
		int answers = option_set_has(&s->consented, i) +
			      option_set_has(&s->declined, i);

		if (answers > (is_candidate ? 1 : 0))
			return false;
		if (!option_set_has(&s->winners, i))
			continue;
		if (i >= s->options || election_is_withdrawn(s, i))
			return false;
		winners++;
	}
	return s->seats == 0 || winners <= s->seats;
}

void election_summary_read(struct reader *r, struct election_summary *s)
{
	s->method = (uint8_t)(read_u8(r) - 1);
	s->options = read_u16(r);
	s->seats = read_u16(r);
	s->office = read_u8(r);
	read_copy(r, &s->consented, sizeof(s->consented));
	read_copy(r, &s->declined, sizeof(s->declined));
	read_copy(r, &s->winners, sizeof(s->winners));
	if (!count_method_name(s->method) ||
	    (s->options == 0 && s->office == OFFICE_NONE) ||
	    s->options > COUNT_OPTIONS_MAX || s->seats > COUNT_OPTIONS_MAX ||
	    s->office > OFFICE_NAMED || !has_valid_sets(s))
		r->bad = true;
}
