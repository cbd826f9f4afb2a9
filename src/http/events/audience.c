#include "http/events/audience.h"

#include "base/arena.h"
#include "crypto/keyed_uthash.h"

#include <utlist.h>

struct subject {
	uint64_t types, proposal, has_account, has_voters;
};

struct group {
	union {
		struct subject subject;
		struct public_key account;
	} key;
	struct seat *seats; /* never empty */
	UT_hash_handle hh;
};

static void sit(struct group **table, struct seat *seat, const void *key,
		unsigned size)
{
	struct group *g;

	HASH_FIND(hh, *table, key, size, g);
	if (!g) {
		g = mem_alloc(sizeof(*g));
		memcpy(&g->key, key, size);
		HASH_ADD(hh, *table, key, size, g);
	}
	seat->group = g;
	DL_APPEND(g->seats, seat);
}

static void rise(struct group **table, struct seat *seat)
{
	struct group *g = seat->group;

	if (!g)
		return;
	seat->group = NULL;
	DL_DELETE(g->seats, seat);
	if (g->seats)
		return;
	HASH_DEL(*table, g);
	free(g);
}

void audience_join(struct audience *audience, struct listener *listener)
{
	const struct filter *f = &listener->filter;
	const struct subject subject = {f->types, f->proposal, f->has_account,
					f->voter_count > 0};

	listener->by_subject.listener = listener->by_account.listener =
		listener;
	sit(&audience->by_subject, &listener->by_subject, &subject,
	    sizeof(subject));
	if (f->has_account)
		sit(&audience->by_account, &listener->by_account, &f->account,
		    sizeof(f->account));
	for (uint32_t i = 0; i < f->voter_count; i++) {
		listener->by_voter[i].listener = listener;
		sit(&audience->by_voter, &listener->by_voter[i], &f->voters[i],
		    sizeof(f->voters[i]));
	}
}

void audience_leave(struct audience *audience, struct listener *listener)
{
	rise(&audience->by_subject, &listener->by_subject);
	rise(&audience->by_account, &listener->by_account);
	for (uint32_t i = 0; i < listener->filter.voter_count; i++)
		rise(&audience->by_voter, &listener->by_voter[i]);
}

static void tell_seats(struct audience *audience, struct seat *seat,
		       const struct event *event, audience_wake *wake)
{
	for (struct seat *next; seat; seat = next) {
		struct listener *l = seat->listener;

		next = seat->next;
		if (!filter_passes(&l->filter, event))
			continue;
		audience_leave(audience, l);
		wake(l->arg, seat != &l->by_subject);
	}
}

void audience_tell(struct audience *audience, const struct event *event,
		   audience_wake *wake)
{
	struct group *g, *next;

	for (uint32_t i = 0; i < event->account_count; i++) {
		HASH_FIND(hh, audience->by_account, &event->accounts[i],
			  sizeof(event->accounts[i]), g);
		if (g)
			tell_seats(audience, g->seats, event, wake);
	}
	if (event->type == ADMIN_EVENT_BALLOT) {
		HASH_FIND(hh, audience->by_voter, &event->accounts[0],
			  sizeof(event->accounts[0]), g);
		if (g)
			tell_seats(audience, g->seats, event, wake);
	}
	/* Listeners whose account the event names have already left, so a
	 * group's first listener represents the whole group. */
	HASH_ITER (hh, audience->by_subject, g, next) {
		if (filter_passes(&g->seats->listener->filter, event))
			tell_seats(audience, g->seats, event, wake);
	}
}
