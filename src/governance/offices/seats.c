/* The holders of seats: election, resignation and appointment. SPEC offices 4.
 */
#include "governance/offices/offices.h"

#include "governance/elections/progress.h"
#include "governance/meetings/meeting.h"

#include <stdlib.h>
#include <string.h>

static const struct office_seat VACANT = {.holder = NO_ACCOUNT,
					  .choice = NO_ACCOUNT};

uint32_t seat_holder(const struct governance *g, const struct office *o,
		     uint32_t seat)
{
	if (o - g->offices >= (ptrdiff_t)OFFICES_BUILT_IN)
		return o->seats[seat].holder;

	const struct key_list keys = office_keys(o, &g->settings);
	uint32_t account = NO_ACCOUNT;

	return seat < keys.count && !office_key_is_vacancy(&keys.list[seat]) &&
			       accounts_find(&g->accounts, &account,
					     &keys.list[seat])
		       ? account
		       : NO_ACCOUNT;
}

uint32_t seat_find(const struct governance *g, const struct office *o,
		   uint32_t account)
{
	for (uint32_t i = 0; i < OFFICE_SEATS_MAX; i++)
		if (seat_holder(g, o, i) == account)
			return i;
	return NO_SEAT;
}

static int compare_keys(const void *a, const void *b)
{
	return public_key_compare(a, b);
}

/* A record is invalid if its list is shorter than its threshold, and the
 * threshold must not fall. */
static void remove_key(struct public_key *keys, uint32_t *count,
		       uint32_t threshold, uint32_t seat)
{
	struct public_key vacancy = {.b[PUBLIC_KEY_BYTES - 1] = 1};

	memmove(keys + seat, keys + seat + 1,
		(--*count - seat) * sizeof(*keys));
	keys[*count] = (struct public_key){{0}};
	if (*count >= threshold)
		return;
	while (bsearch(&vacancy, keys, *count, sizeof(*keys), compare_keys))
		vacancy.b[PUBLIC_KEY_BYTES - 1]++;
	keys[(*count)++] = vacancy;
	qsort(keys, *count, sizeof(*keys), compare_keys);
}

static void vacate_built_in(struct governance *g, struct office *o,
			    uint32_t seat)
{
	struct council *c = &g->settings.council;
	struct registrars *r = &g->settings.registrars;
	struct governance_event event = {.kind = EVENT_SETTING,
					 .account = seat_holder(g, o, seat)};

	if (o->size == 0)
		o->size = office_keys(o, &g->settings).count;
	if (office_kind_of(o->rules.name) == OFFICE_COUNCIL) {
		remove_key(c->members, &c->count, c->threshold, seat);
		g->settings_pending = true;
		event.from = ACTION_COUNCIL;
	} else {
		remove_key(r->members, &r->count, r->threshold, seat);
		registrars_changed(g);
		event.from = ACTION_REGISTRARS;
	}
	event_add(g, &event);
}

/* A choice was made among certain holders, so it lapses when they change. */
static void set_holder(struct office *o, uint32_t seat, uint32_t account,
		       bool is_appointed)
{
	o->seats[seat].holder = account;
	o->seats[seat].is_appointed = is_appointed;
	for (uint32_t i = 0; i < OFFICE_SEATS_MAX; i++)
		o->seats[i].choice = NO_ACCOUNT;
}

void seat_vacate(struct governance *g, struct office *o, uint32_t seat,
		 enum office_change why)
{
	o->vacated_ms = g->advance.time_ms;
	handover_release(g, o);
	office_report(g, o, why, seat_holder(g, o, seat));
	if (office_kind_of(o->rules.name) == OFFICE_NAMED)
		set_holder(o, seat, NO_ACCOUNT, false);
	else
		vacate_built_in(g, o, seat);
}

void seats_reduce(struct governance *g, struct office *o, uint32_t seats)
{
	while (o->rules.seats > seats) {
		const uint32_t last = --o->rules.seats;
		uint32_t seat = seat_find(g, o, NO_ACCOUNT);

		if (seat > last) {
			seat = last;
			seat_vacate(g, o, seat, OFFICE_REMOVED);
		}
		scope_move_seat(g, o, last, seat);
		o->seats[seat] = o->seats[last];
		o->seats[last] = VACANT;
	}
}

/* Whole terms are added, so that a late election keeps the groups apart.
 * Without groups, member protection gives late winners a full term. */
static uint64_t next_end_ms(const struct office *o, uint32_t seat,
			    uint64_t now_ms, bool is_protected)
{
	const struct office_rules *r = &o->rules;
	const uint64_t ends_ms = o->seats[seat].ends_ms;
	const uint64_t near_ms = later(now_ms, office_notice_ms(r));

	if (r->term_ms == 0)
		return 0;
	if (ends_ms == 0)
		return later(now_ms, r->term_ms *
					     (r->groups - seat % r->groups) /
					     r->groups);
	if (ends_ms > near_ms)
		return ends_ms;
	if (is_protected && r->groups == 1 && ends_ms < now_ms)
		return later(now_ms, r->term_ms);
	return later(near_ms, r->term_ms - (near_ms - ends_ms) % r->term_ms);
}

/* The vacant seat with the latest end, or NO_SEAT. */
static uint32_t best_vacancy(const struct office *o)
{
	uint32_t best = NO_SEAT;

	for (uint32_t i = 0; i < o->rules.seats; i++)
		if (o->seats[i].holder == NO_ACCOUNT &&
		    (best == NO_SEAT ||
		     o->seats[i].ends_ms > o->seats[best].ends_ms))
			best = i;
	return best;
}

static void fill_named(struct governance *g, struct office *o,
		       const struct proposal *p, const uint32_t *winners,
		       uint32_t count)
{
	const struct item_terms *terms = meeting_item_terms(g, p);
	const struct office before = *o;

	for (uint32_t i = 0; i < o->rules.seats; i++) {
		if (!scope_includes(g, o, p, i))
			continue;
		set_holder(o, i, NO_ACCOUNT, false);
		if (terms && terms->all_seats)
			o->seats[i].ends_ms = 0;
		o->seats[i].ends_ms = next_end_ms(o, i, g->advance.time_ms,
						  p->conditions.is_protected);
	}
	for (uint32_t i = 0; i < count && best_vacancy(o) != NO_SEAT; i++) {
		const uint32_t own = seat_find(g, o, winners[i]);

		/* A winner can be appointed to another seat during the vote. */
		set_holder(o, terms && own != NO_SEAT ? own : best_vacancy(o),
			   winners[i], false);
	}
	for (uint32_t i = 0; i < o->rules.seats; i++) {
		const uint32_t former = before.seats[i].holder;

		if (former != NO_ACCOUNT && seat_find(g, o, former) == NO_SEAT)
			office_report(g, o, OFFICE_REMOVED, former);
	}
}

void seats_fill(struct governance *g, const struct entry *e)
{
	struct election_definition d;
	struct office *o =
		rule_applies(g, PROTOCOL_OFFICES) && contents_election(e, &d)
			? office_of_election(g, &d)
			: NULL;
	uint32_t winners[OFFICE_SEATS_MAX];

	if (!o)
		return;

	const struct count_list elected = e->progress->winners;

	o->election = e->p.number;
	for (uint32_t i = 0; i < elected.count; i++) {
		winners[i] = accounts_index(
			&g->accounts, &d.options[elected.options[i]].account);
		office_report(g, o, OFFICE_ELECTED, winners[i]);
	}
	if (d.office == OFFICE_NAMED)
		fill_named(g, o, &e->p, winners, elected.count);
	else
		o->size = d.seats;
	office_supersede(g, o);
	dismissals_settle(g, o, &e->p);
}

enum err appointment_check(const struct governance *g, const struct office *o,
			   uint32_t sender, const struct public_key *key,
			   struct err_text *text)
{
	const bool is_founder = founder_may_appoint(g, o, sender);
	uint32_t account = NO_ACCOUNT;

	if (!o->rules.appoints && !is_founder)
		return err_set(text, ERR_UNAUTHORISED,
			       "only an election can fill a vacancy in the "
			       "office \"%s\"",
			       o->rules.name);
	if (best_vacancy(o) == NO_SEAT)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "the office \"%s\" has no vacancy",
			       o->rules.name);

	const enum err err = member_find_signing(g, &account, key, text);

	if (err)
		return err;
	if (seat_find(g, o, account) != NO_SEAT)
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "that member already has a seat");
	if (dismissal_bars(o, account))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "after a dismissal by vote, only an election "
			       "can seat that member");
	if (!is_founder && o->seats[seat_find(g, o, sender)].choice == account)
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"this holder has already chosen that member; the "
			"appointment needs a majority of the holders");
	return office_check_candidate(g, o, account, 0, text);
}

/* Returns whether a majority of the holders has made this choice. */
static bool choose(struct office *o, uint32_t seat, uint32_t account)
{
	uint32_t holders = 0;
	uint32_t in_favour = 0;

	o->seats[seat].choice = account;
	for (uint32_t i = 0; i < o->rules.seats; i++) {
		holders += o->seats[i].holder != NO_ACCOUNT;
		in_favour += o->seats[i].choice == account;
	}
	return 2 * in_favour > holders;
}

void appointment_apply(struct governance *g, struct office *o, uint32_t sender,
		       const struct public_key *key)
{
	const uint32_t account = accounts_index(&g->accounts, key);

	if (!founder_may_appoint(g, o, sender) &&
	    !choose(o, seat_find(g, o, sender), account)) {
		office_report(g, o, OFFICE_CHOSEN, account);
		return;
	}
	set_holder(o, best_vacancy(o), account, true);
	office_report(g, o, OFFICE_APPOINTED, account);
}
