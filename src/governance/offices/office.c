/* Queries on one office, and its record. */
#include "governance/offices/office.h"

#include "base/arena.h"
#include "counting/count.h"
#include "governance/governance.h"
#include "governance/prose.h"
#include "governance/records/records.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

_Static_assert(sizeof(struct office) + SHORTLIST_ENDORSEMENTS_MAX *
					       sizeof(struct endorsement) <=
		       GOVERNANCE_RECORD_BYTES_MAX,
	       "a record has room for all endorsements");

const char *office_change_name(uint32_t change)
{
	static const char *const names[] = {
		[OFFICE_DEFINED] = "defined",
		[OFFICE_ABOLISHED] = "abolished",
		[OFFICE_NOMINATED] = "nominated",
		[OFFICE_ENDORSED] = "endorsed",
		[OFFICE_ELECTED] = "elected",
		[OFFICE_CHOSEN] = "chosen",
		[OFFICE_APPOINTED] = "appointed",
		[OFFICE_RESIGNED] = "resigned",
		[OFFICE_REMOVED] = "removed",
		[OFFICE_UNENDORSED] = "unendorsed",
		[OFFICE_SHORTLISTING] = "shortlisting",
	};

	return change < sizeof(names) / sizeof(*names) ? names[change] : NULL;
}

const char *office_step_name(uint32_t step)
{
	static const char *const names[] = {
		[OFFICE_STAND] = "stand",   [OFFICE_ENDORSE] = "endorse",
		[OFFICE_RESIGN] = "resign", [OFFICE_APPOINT] = "appoint",
		[OFFICE_DEFINE] = "define",
	};

	return step < sizeof(names) / sizeof(*names) ? names[step] : NULL;
}

struct key_list office_keys(const struct office *o, const struct settings *s)
{
	const enum election_office kind = office_kind_of(o->rules.name);

	if (kind == OFFICE_COUNCIL)
		return (struct key_list){s->council.members, s->council.count};
	return (struct key_list){s->registrars.members,
				 kind == OFFICE_REGISTRARS ? s->registrars.count
							   : 0};
}

bool office_key_is_vacancy(const struct public_key *key)
{
	static const uint8_t zeros[PUBLIC_KEY_BYTES - 1];
	const uint8_t last = key->b[sizeof(zeros)];

	return memcmp(key->b, zeros, sizeof(zeros)) == 0 && last >= 1 &&
	       last <= OFFICE_SEATS_MAX;
}

uint32_t office_seat_count(const struct office *o, const struct settings *s)
{
	if (o->rules.seats > 0)
		return o->rules.seats;
	return o->size > 0 ? o->size : office_keys(o, s).count;
}

uint64_t office_notice_ms(const struct office_rules *rules)
{
	const uint64_t half_ms = rules->term_ms / rules->groups / 2;

	return half_ms < OFFICE_ELECTION_MAX_MS ? half_ms
						: OFFICE_ELECTION_MAX_MS;
}

uint64_t office_seat_due_ms(const struct office *o, uint32_t seat)
{
	const struct office_seat *s = &o->seats[seat];

	if (s->holder == NO_ACCOUNT || s->is_appointed ||
	    s->ends_ms < office_notice_ms(&o->rules))
		return 0;
	return s->ends_ms - office_notice_ms(&o->rules);
}

bool office_is_new(const struct office *o)
{
	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (o->seats[i].ends_ms > 0 ||
		    (o->seats[i].holder != NO_ACCOUNT &&
		     !o->seats[i].is_appointed))
			return false;
	return o->dismissal_count == 0 &&
	       office_kind_of(o->rules.name) == OFFICE_NAMED;
}

bool office_election_is_pending(const struct proposal *p)
{
	return p->state != STATE_DRAFT && p->ended_ms == 0;
}

enum err office_check_form(const struct payload_office *p,
			   struct err_text *text)
{
	const bool has_account =
		!public_key_equal(&p->account, &(struct public_key){{0}});

	if (!office_step_name(p->step) ||
	    (p->proposal > 0) !=
		    (p->step == OFFICE_STAND || p->step == OFFICE_ENDORSE) ||
	    has_account !=
		    (p->step == OFFICE_ENDORSE || p->step == OFFICE_APPOINT) ||
	    (p->statement.size > 0 && p->step != OFFICE_STAND))
		return err_set(text, ERR_MALFORMED,
			       "the fields of the office transaction do not "
			       "fit its step");
	if (p->statement.size > OFFICE_STATEMENT_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the statement has %zu bytes; the limit is %u",
			       p->statement.size, OFFICE_STATEMENT_BYTES);
	if (!prose_is_text(p->statement))
		return err_set(text, ERR_MALFORMED,
			       "the statement must be plain UTF-8 text");
	if (p->step != OFFICE_DEFINE)
		return office_check_name(p->name, text);
	if (p->rules.seats == 0 || strcmp(p->rules.name, p->name) != 0)
		return err_set(text, ERR_MALFORMED,
			       "the rules need the office's name and at least "
			       "one seat");
	return office_rules_check(&p->rules, text);
}

void office_init(struct office *o, uint32_t slot)
{
	*o = (struct office){0};
	if (slot < OFFICES_BUILT_IN)
		(void)snprintf(o->rules.name, sizeof(o->rules.name), "%s",
			       election_office_name(slot + 1));
	for (uint32_t i = 0; i < OFFICE_SEATS_MAX; i++)
		o->seats[i].holder = o->seats[i].choice = NO_ACCOUNT;
}

void office_fini(struct office *o)
{
	free(o->endorsements);
	o->endorsements = NULL;
	o->endorsement_count = 0;
	o->shortlist = 0;
}

static uint32_t stored_seats(const struct office *o)
{
	return office_kind_of(o->rules.name) == OFFICE_NAMED ? o->rules.seats
							     : 0;
}

void office_record_write(struct writer *w, const struct office *o)
{
	office_rules_write(w, &o->rules);
	write_u8(w, (uint8_t)o->size);
	write_u64(w, o->ends_ms);
	write_u64(w, o->changed_ms);
	write_u64(w, o->vacated_ms);
	write_u32(w, o->election);
	write_u8(w, o->is_routine);
	if (office_kind_of(o->rules.name) != OFFICE_NAMED)
		write_u64(w, o->reserved_ms);
	for (uint32_t i = 0; i < stored_seats(o); i++) {
		write_u32(w, o->seats[i].holder);
		write_u32(w, o->seats[i].choice);
		write_u64(w, o->seats[i].ends_ms);
		write_u8(w, o->seats[i].is_appointed);
	}
	write_u16(w, (uint16_t)o->endorsement_count);
	for (uint32_t i = 0; i < o->endorsement_count; i++) {
		write_u32(w, o->endorsements[i].candidate);
		write_u32(w, o->endorsements[i].endorser);
	}
	write_u8(w, (uint8_t)o->listed);
	write_u8(w, o->was_shortened);
	if (o->shortlist > 0 || o->dismissal_count > 0)
		write_u8(w, (uint8_t)o->shortlist);
	for (uint32_t i = 0; i < o->dismissal_count; i++) {
		write_u32(w, o->dismissals[i].account);
		write_u64(w, o->dismissals[i].time_ms);
	}
}

static bool read_flag(struct reader *r)
{
	const uint8_t flag = read_u8(r);

	r->bad |= flag > 1;
	return flag == 1;
}

static void read_tail(struct reader *r, struct office *o)
{
	o->shortlist = read_u8(r);
	while (reader_left(r) > 0 && o->dismissal_count < OFFICE_SEATS_MAX) {
		struct dismissal *d = &o->dismissals[o->dismissal_count++];

		d->account = read_u32(r);
		d->time_ms = read_u64(r);
	}
	r->bad |= o->shortlist == 0 && o->dismissal_count == 0;
}

bool office_record_read(struct office *out, uint32_t slot, struct bytes value)
{
	struct reader r;

	office_init(out, slot);
	reader_init(&r, value.data, value.size);
	office_rules_read(&r, &out->rules);
	if (office_rules_check(&out->rules, NULL) ||
	    office_kind_of(out->rules.name) !=
		    (slot < OFFICES_BUILT_IN ? slot + 1 : OFFICE_NAMED))
		return false;
	out->size = read_u8(&r);
	out->ends_ms = read_u64(&r);
	out->changed_ms = read_u64(&r);
	out->vacated_ms = read_u64(&r);
	out->election = read_u32(&r);
	out->is_routine = read_flag(&r);
	if (slot < OFFICES_BUILT_IN)
		out->reserved_ms = read_u64(&r);
	for (uint32_t i = 0; i < stored_seats(out); i++) {
		out->seats[i].holder = read_u32(&r);
		out->seats[i].choice = read_u32(&r);
		out->seats[i].ends_ms = read_u64(&r);
		out->seats[i].is_appointed = read_flag(&r);
	}

	const uint32_t count = read_u16(&r);

	if (count > SHORTLIST_ENDORSEMENTS_MAX ||
	    out->size > (slot < OFFICES_BUILT_IN ? OFFICE_SEATS_MAX : 0))
		return false;
	out->endorsement_count = count;
	if (count > 0)
		out->endorsements =
			mem_take(count * sizeof(*out->endorsements));
	for (uint32_t i = 0; i < count; i++) {
		out->endorsements[i].candidate = read_u32(&r);
		out->endorsements[i].endorser = read_u32(&r);
	}
	out->listed = read_u8(&r);
	out->was_shortened = read_flag(&r);
	if (!reader_done(&r))
		read_tail(&r, out);
	return reader_done(&r) && out->listed <= COUNT_OPTIONS_MAX / 2 &&
	       (out->shortlist > 0 ||
		count <= COUNT_OPTIONS_MAX * out->rules.endorsers);
}
