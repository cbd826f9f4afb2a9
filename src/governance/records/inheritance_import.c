/* The initial register and offices of a successor network. The records come
 * from a genesis file, so they are untrusted input. SPEC successors 2. */
#include "governance/records/inheritance.h"

#include "governance/authority/roll.h"
#include "governance/internal.h"
#include "governance/members/key_limits.h"
#include "governance/members/records.h"
#include "governance/offices/offices.h"

static struct bytes rest_of(struct reader *r)
{
	const size_t size = reader_left(r);

	return (struct bytes){read_lend(r, size), size};
}

/* A gap without a length restarts the probation, and reports no lost blocks. */
static bool import_roll(struct governance *g, struct reader *r,
			const struct inheritance *in)
{
	const struct roll_state *s = &g->roll_state;
	const uint64_t cutoff_ms = read_u64(r);
	const struct bytes value = rest_of(r);

	if (cutoff_ms == 0 || roll_record_load(g, r, value, NULL))
		return false;
	for (uint32_t i = 0; i < s->halt_count; i++)
		if (s->halts[i].since_ms + s->halts[i].length_ms > in->from_ms)
			return false;
	g->gap = (struct gap_state){.last = {in->until_ms, in->until_ms},
				    .probation_from_ms = cutoff_ms,
				    .is_pending = true};
	roll_note_halt(g, in->from_ms, in->until_ms - in->from_ms);
	return true;
}

static void read_former_keys(struct reader *r, struct accounts *all,
			     uint32_t account)
{
	const uint32_t count = read_u8(r);

	r->bad |= count > 2 * RECOVERIES_MAX;
	for (uint32_t i = 0; i < count && !r->bad; i++) {
		struct former_key f = {.account = account};
		uint32_t owner = account;

		read_copy(r, f.key.b, PUBLIC_KEY_BYTES);
		r->bad |=
			accounts_find(all, &owner, &f.key) && owner != account;
		if (!r->bad)
			accounts_add_former(all, &f);
	}
}

static bool is_possible(const struct governance_account *x)
{
	const struct member_profile *p = x->profile;
	const bool has_time =
		x->standing != MEMBER_ACTIVE && x->standing != MEMBER_WITHDRAWN;

	return (x->standing == MEMBER_ACTIVE || x->excluded) &&
	       (p->standing_ms == 0 || has_time) &&
	       (p->joined_ms == 0 || p->invited_by > 0) &&
	       (p->former_guardians_until_ms > 0) ==
		       (p->former_guardians.count > 0);
}

static bool import_account(struct governance *g, struct reader *r,
			   uint32_t account)
{
	struct governance_account *all = g->accounts.list;
	struct governance_account *x = &all[account];
	struct member_profile *p = member_profile(g, account);

	x->standing = (uint8_t)read_varint_max(r, MEMBER_WITHDRAWN);
	p->standing_ms = read_varint(r);
	x->funder = (uint32_t)read_varint_max(r, account) - 1;
	p->invited_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->removed_by = (uint32_t)read_varint_max(r, UINT32_MAX);
	p->joined_ms = read_varint_max(r, g->advance.time_ms);
	guardian_set_read(r, &p->guardians);
	guardian_set_read(r, &p->former_guardians);
	p->former_guardians_until_ms = read_varint(r);
	read_former_keys(r, &g->accounts, account);
	if (reader_left(r) > 0)
		member_link_read(r, p);
	if (x->funder < account &&
	    all[x->funder].funded < LIMIT_SPONSORED_NODES)
		all[x->funder].funded++;
	return is_possible(x);
}

static bool import_treasury(struct governance *g, uint64_t amount)
{
	if (amount > LIMIT_STAKE_TOTAL - g->stake)
		return false;
	g->treasury = amount;
	g->stake += amount;
	return true;
}

static bool import_office(struct governance *g, struct reader *r, uint32_t slot)
{
	if (!office_load(g, slot, rest_of(r)))
		return false;
	office_touch(g, &g->offices[slot]);
	return g->offices[slot].shortlist == 0 &&
	       g->offices[slot].endorsement_count == 0;
}

static bool import_record(struct governance *g, struct reader *r, uint64_t key,
			  const struct inheritance *in)
{
	const uint32_t number = (uint32_t)key;

	switch (key >> 32) {
	case RECORD_ROLL:
		return number == 0 && import_roll(g, r, in);
	case RECORD_ACCOUNT:
		return number < g->accounts.count &&
		       import_account(g, r, number);
	case RECORD_GLOBALS:
		return number == 0 && import_treasury(g, read_u64(r));
	case RECORD_REGISTER_ACT:
		return number == g->roll.count + 1 &&
		       register_load_act(g, rest_of(r));
	case RECORD_OFFICE:
		return import_office(g, r, number);
	default:
		return false;
	}
}

static bool import_registrars(struct governance *g,
			      const struct registrars *registrars)
{
	uint8_t record[2 + LIMIT_REGISTRARS * PUBLIC_KEY_BYTES];
	struct writer w;

	if (registrars->count == 0 && g->roll.count == 0)
		return true;
	writer_init(&w, record, sizeof(record));
	registrars_write(&w, registrars);
	registrars_changed(g);
	return register_load_registrars(g, (struct bytes){record, w.size});
}

/* Objections and appeals may have been lost, as after a restore. */
static void restart_periods(struct governance *g, const struct inheritance *in)
{
	g->halt = (struct halt){.since_ms = in->from_ms,
				.length_ms = in->until_ms - in->from_ms,
				.is_gap = true};
	for (uint32_t n = 1; n <= g->roll.count; n++) {
		register_extend(g, register_act_of(g, n));
		pending_register(g, n);
	}
	g->halt = (struct halt){0};
	for (uint32_t i = 0; i < g->accounts.count; i++)
		roles_review(g, i);
}

enum err inheritance_import(struct governance *g, const struct inheritance *in,
			    struct err_text *text)
{
	uint64_t last_key = 0;
	struct reader all;

	governance_resume(g, 0, in->until_ms);
	reader_init(&all, in->records.data, in->records.size);
	for (uint32_t i = 0; reader_left(&all) > 0; i++) {
		const struct bytes record =
			read_blob(&all, GOVERNANCE_RECORD_BYTES_MAX);
		struct reader r;

		reader_init(&r, record.data, record.size);

		const uint64_t key = read_big_endian(&r, 5);

		if (key <= last_key || !import_record(g, &r, key, in) ||
		    !reader_done(&r))
			return err_set(text, ERR_GENESIS,
				       "predecessor: record %u is invalid or "
				       "out of order",
				       i);
		last_key = key;
	}
	if (!import_registrars(g, in->registrars) || !register_is_whole(g) ||
	    !roll_record_fits(g))
		return err_set(text, ERR_GENESIS,
			       "predecessor: the records do not match the "
			       "accounts and registrars");
	restart_periods(g, in);
	return ERR_OK;
}

uint64_t inheritance_treasury(struct bytes records)
{
	struct reader all;

	reader_init(&all, records.data, records.size);
	while (reader_left(&all) > 0) {
		const struct bytes record =
			read_blob(&all, GOVERNANCE_RECORD_BYTES_MAX);
		struct reader r;

		if (record.size == 0)
			break;
		reader_init(&r, record.data, record.size);
		if (read_u8(&r) == RECORD_GLOBALS && read_u32(&r) == 0)
			return read_u64(&r);
	}
	return 0;
}

enum err inheritance_check_node(const struct governance *g,
				const struct public_key *key,
				struct err_text *text)
{
	return member_check_node_key(g, key, text) ? ERR_GENESIS : ERR_OK;
}
