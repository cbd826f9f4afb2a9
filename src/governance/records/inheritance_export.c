/* The inherited records of a predecessor's state, without any reference to its
 * heights, epochs and proposals. SPEC successors 3. */
#include "governance/records/inheritance.h"

#include "base/arena.h"
#include "governance/authority/roll.h"
#include "governance/internal.h"
#include "governance/members/records.h"
#include "governance/offices/offices.h"

#include <stdlib.h>

struct output {
	inheritance_sink *sink;
	void *context;
	struct writer w;
	uint8_t record[GOVERNANCE_RECORD_BYTES_MAX];
};

static struct writer *begin(struct output *out, uint8_t kind, uint32_t number)
{
	writer_init(&out->w, out->record, sizeof(out->record));
	write_u8(&out->w, kind);
	write_u32(&out->w, number);
	return &out->w;
}

static void emit(const struct output *out)
{
	assert(!out->w.bad);
	out->sink(out->context, (struct bytes){out->w.data, out->w.size});
}

static void write_former_keys(struct writer *w, const struct accounts *all,
			      uint32_t account)
{
	const struct public_key *keys[UINT8_MAX];
	uint8_t count = 0;

	for (const struct former_key *f =
		     accounts_former(all, all->list[account].former);
	     f; f = accounts_former(all, f->previous))
		keys[count++] = &f->key;
	write_u8(w, count);
	while (count > 0)
		write_bytes(w, keys[--count], PUBLIC_KEY_BYTES);
}

static void export_account(struct output *out, const struct governance *g,
			   uint32_t account)
{
	const struct governance_account *x = &g->accounts.list[account];
	const struct member_profile *p = governance_profile(g, account);

	if (x->standing == MEMBER_ACTIVE && x->former == 0 &&
	    x->funder == NO_ACCOUNT && p->guardians.count == 0 &&
	    p->former_guardians.count == 0)
		return;

	struct writer *w = begin(out, RECORD_ACCOUNT, account);

	write_u8(w, x->standing);
	write_varint(w, p->standing_ms);
	write_varint(w, (uint32_t)(x->funder + 1));
	write_varint(w, p->invited_by);
	write_varint(w, p->removed_by);
	write_varint(w, p->joined_ms);
	guardian_set_write(w, &p->guardians);
	guardian_set_write(w, &p->former_guardians);
	write_varint(w, p->former_guardians_until_ms);
	write_former_keys(w, &g->accounts, account);
	if (p->link_until_ms > 0)
		member_link_write(w, p);
	emit(out);
}

static void export_act(struct output *out, const struct governance *g,
		       const struct register_act *old)
{
	const uint64_t now_ms = g->advance.time_ms;
	struct register_act a = *old;

	/* The appeal is lost, so it must be possible to repeat it. */
	if (a.state == REGISTER_DONE && governance_open_appeal(g, old) > 0)
		a.appeal_until_ms = later(now_ms, 1);
	/* The wallet's link is valid only for the old genesis. */
	if (a.by_wallet && register_act_is_pending(old)) {
		a.state = REGISTER_EXPIRED;
		a.due_ms = now_ms;
	}
	a.appeal = a.own_appeal = 0;
	register_act_record_write(begin(out, RECORD_REGISTER_ACT, a.number),
				  &a);
	emit(out);
}

static void export_office(struct output *out, const struct governance *g,
			  uint32_t slot)
{
	struct office o = g->offices[slot];

	if (o.rules.name[0] == '\0')
		return;
	o.election = o.listed = o.shortlist = o.endorsement_count = 0;
	o.is_routine = o.was_shortened = false;
	o.reserved_ms = 0;
	office_record_write(begin(out, RECORD_OFFICE, slot), &o);
	emit(out);
}

void inheritance_export(const struct governance *g, inheritance_sink *sink,
			void *context)
{
	struct output *out = mem_alloc(sizeof(*out));

	out->sink = sink;
	out->context = context;
	if (g->roll_state.protected_ms > 0) {
		write_u64(begin(out, RECORD_ROLL, 0),
			  roll_cutoff_ms(g, g->advance.time_ms));
		roll_record_write(&out->w, g);
		emit(out);
	}
	for (uint32_t i = 0; i < g->accounts.count; i++)
		export_account(out, g, i);
	if (g->treasury > 0) {
		write_u64(begin(out, RECORD_GLOBALS, 0), g->treasury);
		emit(out);
	}
	for (uint32_t n = 1; n <= g->roll.count; n++)
		export_act(out, g, register_act_of(g, n));
	for (uint32_t slot = 0; slot < OFFICES_MAX; slot++)
		export_office(out, g, slot);
	free(out);
}
