/* Validity and layout of an office's rules. */
#include "governance/offices/rules.h"

#include "counting/count.h"
#include "governance/members/name.h"
#include "governance/params.h"

#include <string.h>

#define TERM_MAX_MS	  (3660 * MS_DAY)
#define NOMINATION_MAX_MS (60 * MS_DAY)

enum {
	FLAG_APPOINTS = 1,
	FLAG_LIMITS_MARKS = 2,
	FLAG_PLURALITY = 4,
	FLAG_CONVENES = 8
};

static uint8_t flags_of(const struct office_rules *r)
{
	return (r->appoints ? FLAG_APPOINTS : 0) |
	       (r->limits_marks ? FLAG_LIMITS_MARKS : 0) |
	       (r->plurality ? FLAG_PLURALITY : 0) |
	       (r->convenes ? FLAG_CONVENES : 0);
}

uint32_t office_rules_since(const struct office_rules *rules)
{
	if (rules->convenes)
		return PROTOCOL_MEETINGS;
	return rules->limits_marks || rules->plurality ? PROTOCOL_OFFICE_BALLOTS
						       : PROTOCOL_OFFICES;
}

enum election_office office_kind_of(const char *name)
{
	if (strcmp(name, "council") == 0)
		return OFFICE_COUNCIL;
	return strcmp(name, "registrars") == 0 ? OFFICE_REGISTRARS
					       : OFFICE_NAMED;
}

const char *office_powers(enum election_office kind)
{
	if (kind == OFFICE_COUNCIL)
		return "The council can veto proposals and take emergency "
		       "measures.";
	if (kind == OFFICE_REGISTRARS)
		return "The registrars can admit and exclude members and "
		       "replace their keys.";
	return "This office has no powers in the ledger, unless it is defined "
	       "to call meetings.";
}

static struct bytes bytes_of(const char *name)
{
	return (struct bytes){(const uint8_t *)name, strlen(name)};
}

bool office_name_set(char out[OFFICE_NAME_BYTES + 1], struct bytes name)
{
	memset(out, 0, OFFICE_NAME_BYTES + 1);
	if (name.size > 0 && name.size <= OFFICE_NAME_BYTES)
		memcpy(out, name.data, name.size);
	return strlen(out) == name.size;
}

bool office_names_match(const char *a, const char *b)
{
	char folded[2][NAME_FOLDED_BYTES];

	return name_fold(folded[0], bytes_of(a)) &&
	       name_fold(folded[1], bytes_of(b)) &&
	       strcmp(folded[0], folded[1]) == 0;
}

enum err office_check_name(const char *name, struct err_text *text)
{
	struct err_text why = {""};

	if (name_check(bytes_of(name), &why))
		return err_set(text, ERR_MALFORMED, "invalid office name: %s",
			       why.text);
	if (office_kind_of(name) == OFFICE_NAMED &&
	    (office_names_match(name, "council") ||
	     office_names_match(name, "registrars")))
		return err_set(text, ERR_MALFORMED,
			       "\"%s\" resembles a built-in office; write "
			       "council or registrars, or choose another name",
			       name);
	return ERR_OK;
}

static bool has_usable_method(const struct office_rules *r)
{
	const uint32_t m = r->method - 1;

	return m == COUNT_SINGLE || m == COUNT_APPROVAL || m == COUNT_STV ||
	       m == COUNT_MEEK || m == COUNT_SCHULZE ||
	       (m == COUNT_IRV && r->seats == 1);
}

static const char *flaw_of_ballots(const struct office_rules *r)
{
	if (r->limits_marks && r->method != COUNT_APPROVAL + 1)
		return "only the method approval can limit the marks";
	if (r->plurality && office_kind_of(r->name) != OFFICE_NAMED)
		return "the only holder of an office with powers always needs "
		       "a majority";
	return NULL;
}

static const char *flaw_of(const struct office_rules *r)
{
	if (r->seats == 0)
		return r->method || r->groups || r->endorsers || flags_of(r) ||
				       r->term_ms || r->nomination_ms
			       ? "an office without seats has no other rules"
			       : NULL;
	if (r->seats > OFFICE_SEATS_MAX)
		return "the limit is 32 seats";
	if (!has_usable_method(r))
		return "the method must be single, approval, stv, meek, "
		       "schulze or, for one seat, irv";
	if (r->term_ms > TERM_MAX_MS ||
	    (r->term_ms > 0 && r->term_ms < MS_SECOND))
		return "the term must be from 1 second to 3660 days";
	if (r->groups == 0 || r->groups > r->seats)
		return "the number of groups must be from 1 to the number of "
		       "seats";
	if (r->groups > 1 && r->term_ms == 0)
		return "staggered seats need a term";
	if (r->endorsers > OFFICE_ENDORSERS_MAX)
		return "the limit is 20 endorsers";
	if (r->nomination_ms < MS_SECOND ||
	    r->nomination_ms > NOMINATION_MAX_MS)
		return "the nomination period must be from 1 second to 60 days";
	if (office_kind_of(r->name) != OFFICE_NAMED &&
	    (r->groups > 1 || r->appoints))
		return "an office with powers is elected as a whole, without "
		       "groups or appointments";
	return flaw_of_ballots(r);
}

enum err office_rules_check(const struct office_rules *rules,
			    struct err_text *text)
{
	const enum err err = office_check_name(rules->name, text);
	const char *flaw = flaw_of(rules);

	if (err || !flaw)
		return err;
	return err_set(text, ERR_MALFORMED, "office \"%s\": %s", rules->name,
		       flaw);
}

void office_rules_write(struct writer *w, const struct office_rules *rules)
{
	write_blob(w, rules->name, strlen(rules->name));
	write_u8(w, (uint8_t)rules->seats);
	write_u8(w, (uint8_t)rules->method);
	write_u8(w, (uint8_t)rules->groups);
	write_u8(w, (uint8_t)rules->endorsers);
	write_u8(w, flags_of(rules));
	write_u64(w, rules->term_ms);
	write_u64(w, rules->nomination_ms);
}

void office_rules_read(struct reader *r, struct office_rules *out)
{
	const bool has_name =
		office_name_set(out->name, read_blob(r, OFFICE_NAME_BYTES));

	out->seats = read_u8(r);
	out->method = read_u8(r);
	out->groups = read_u8(r);
	out->endorsers = read_u8(r);

	const uint8_t flags = read_u8(r);

	out->appoints = flags & FLAG_APPOINTS;
	out->limits_marks = flags & FLAG_LIMITS_MARKS;
	out->plurality = flags & FLAG_PLURALITY;
	out->convenes = flags & FLAG_CONVENES;
	out->term_ms = read_u64(r);
	out->nomination_ms = read_u64(r);
	r->bad |= !has_name || flags != flags_of(out);
}
