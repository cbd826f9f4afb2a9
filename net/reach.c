/* The check that peers can dial this node. SPEC wire 2.9.
 *
 * A router may not let a node dial its own external address, so a peer that has
 * connected through the advertised address also confirms it. */
#include "net/internal.h"

#include "base/clock.h"

#include <string.h>

/* Peers get this long to connect before the second failure is reported. */
#define SECOND_TRY_MS	  5000u
#define LATER_TRY_MS	  30000u
#define FAILURES_REPORTED 2u
/* Validators try the next address of a peer after NET_REDIAL_MS. */
#define UNDIALLED_MS (NET_REDIAL_MS + 10000u)

void reach_on_outcome(struct net *n, const char *failure)
{
	struct reach *r = &n->reach;

	if (failure && r->attempts < r->addresses.count)
		return; /* The next tick tries the next address. */
	resolve_place(r->place, n->own.host, n->own.port, &r->addresses,
		      r->attempts);
	r->attempts = 0;
	r->checks = r->checks && failure;
	r->failure = failure;
	r->failures++;
	r->next_ms = clock_mono_ms() + (r->failures < FAILURES_REPORTED
						? SECOND_TRY_MS
						: LATER_TRY_MS);
}

static void try_next(struct net *n)
{
	struct reach *r = &n->reach;
	char number[ADDRESS_NUMBER_BYTES];

	if (address_number_of(number, r->addresses.numbers[r->attempts++]))
		seen_try(n, number);
	else
		reach_on_outcome(n, "not the address of one machine");
}

static void try_advertised(struct net *n)
{
	struct reach *r = &n->reach;
	enum lookup_state state;

	if (r->attempts > 0) {
		try_next(n);
		return;
	}
	if (resolve_number(r->addresses.numbers[0], n->own.host)) {
		r->addresses.count = 1;
		try_next(n);
		return;
	}
	if (!r->lookup)
		r->lookup = lookup_start(n->own.host);
	state = r->lookup ? lookup_poll(r->lookup, &r->addresses)
			  : LOOKUP_PENDING;
	if (state == LOOKUP_PENDING)
		return;
	lookup_drop(&r->lookup);
	if (state == LOOKUP_FOUND) {
		try_next(n);
		return;
	}
	r->addresses.count = 0;
	reach_on_outcome(n, "cannot resolve the host name");
}

static bool is_own_number(const struct reach *r, const char *dialled)
{
	char number[ADDRESS_NUMBER_BYTES];

	for (unsigned i = 0; i < r->addresses.count; i++) {
		if (address_number_of(number, r->addresses.numbers[i]) &&
		    strcmp(number, dialled) == 0)
			return true;
	}
	return false;
}

/* A host name may resolve differently for a peer. */
static bool is_confirmed_by_peer(const struct net *n)
{
	const struct route *r;

	for (r = n->routes; r; r = r->hh.next) {
		if ((is_own_number(&n->reach, r->dialled) ||
		     r->dialled_own_host) &&
		    r->dialled_port == n->own.port)
			return true;
	}
	return false;
}

/* Validators dial each other, so a connected validator that does not dial back
 * has no working address for this node. */
static bool is_undialled(const struct net *n)
{
	const struct peer *p;
	bool connected = false;

	for (p = n->peers; p; p = p->hh.next) {
		if (p->validator && p->route)
			return false;
		connected = connected || (p->validator && p->up);
	}
	return connected && n->is_validator && !net_is_hidden(n);
}

void reach_tick(struct net *n, uint64_t now_ms)
{
	struct reach *r = &n->reach;

	if (r->checks && is_confirmed_by_peer(n))
		r->checks = false;
	if (r->checks && !n->seen.trying[0] && now_ms >= r->next_ms)
		try_advertised(n);
	if (!is_undialled(n))
		r->undialled_ms = 0;
	else if (r->undialled_ms == 0)
		r->undialled_ms = now_ms;
	r->undialled =
		r->undialled_ms > 0 && now_ms >= r->undialled_ms + UNDIALLED_MS;
}

bool net_needs_address(const struct net *net)
{
	return net->is_validator || net->is_neighbour;
}

bool net_is_undiallable(const struct net *net, struct err_text *why)
{
	const struct reach *r = &net->reach;
	char address[NET_ADDRESS_BYTES];
	const bool has_address = net_own_address(net, address);

	if (r->checks && r->failures >= FAILURES_REPORTED) {
		err_set(why, ERR_PEER_ADDRESS,
			"neither this node nor a peer can connect to the "
			"advertised address %.90s "
			"(%s); set advertise to the HOST:PORT that leads to "
			"listen, or open the firewall",
			r->place, r->failure);
		return true;
	}
	if (!r->undialled)
		return false;
	err_set(why, ERR_PEER_ADDRESS,
		"no validator has dialled this node for %u s; it advertises "
		"%.70s; set advertise and listen to an address that the others "
		"can reach, and open the firewall",
		UNDIALLED_MS / 1000, has_address ? address : "no address");
	return true;
}
