/* Connections with certified transport keys. The address book has the key that
 * is in force for each node; this file applies it. SPEC wire 1.7. */
#include "net/internal.h"

#include "base/clock.h"
#include "base/hex.h"

#include <stdio.h>
#include <string.h>

#define ANNOUNCE_MS   UINT64_C(2000)
#define DOUBLINGS_MAX 8u

static const char REPLACED[] = "the peer has a new transport key";

void certified_configure(struct net *n, const char *text)
{
	struct transport_cert cert;
	struct public_key key;

	if (peer_key_parse(&key, &cert, text))
		book_certify(&n->book, &key, &cert, 0, clock_wall_ms());
}

const uint8_t *certified_select(const struct net *n, struct dealer *d)
{
	const struct book_entry *e = book_find(&n->book, &d->peer->key);

	if (!e || !transport_cert_is_set(&e->cert))
		return d->peer->curve;
	d->link.cert = e->cert;
	return e->cert_curve;
}

bool certified_matches(const struct peer *p, const struct transport_cert *cert,
		       const char *user_id)
{
	char expected[ZAP_USER_ID_BYTES];
	uint8_t curve[CURVE_KEY_BYTES];

	if (!transport_cert_is_set(cert))
		return strcmp(p->user_id, user_id) == 0;
	if (!curve_public_from_sign(curve, &cert->key))
		return false;
	hex_encode(expected, curve, sizeof(curve));
	return strcmp(expected, user_id) == 0 &&
	       transport_cert_verify(cert, &p->key);
}

/* A working link with the node key stays, because that key cannot be revoked.
 */
static bool is_outdated(const struct net *n, const struct peer *p,
			const struct link *l)
{
	const struct book_entry *e = book_find(&n->book, &p->key);

	if (transport_cert_is_set(&l->cert))
		return book_is_revoked(&n->book, &p->key, &l->cert);
	return l->state != LINK_UP && e && transport_cert_is_set(&e->cert);
}

static void close_outdated(struct net *n, struct peer *p)
{
	if (p->route && is_outdated(n, p, &p->route->link))
		route_free(n, p->route, REPLACED);
	if (p->dealer && p->dealer->socket.zmq &&
	    is_outdated(n, p, &p->dealer->link))
		dealer_close(p->dealer, REPLACED);
}

void certified_on_hello(struct net *n, struct peer *p,
			const struct transport_cert *cert, const char *user_id)
{
	if (!transport_cert_is_set(cert))
		return;
	snprintf(p->certified_id, sizeof(p->certified_id), "%s", user_id);
	book_certify(&n->book, &p->key, cert, 0, clock_wall_ms());
	close_outdated(n, p);
}

/* Each HELLO on that connection would replace this node's real connection at
 * the other node. */
void certified_on_mismatch(struct net *n, const struct dealer *d)
{
	struct book_entry *e = book_find(&n->book, &d->peer->key);

	if (e && transport_cert_is_set(&e->cert) &&
	    memcmp(&e->cert, &d->link.cert, sizeof(e->cert)) == 0)
		e->is_cert_foreign = true;
}

/* A ban is enforced at HELLO and never applied to a certified key, because a
 * node can certify the key of another. */
void certified_admit(struct net *n)
{
	uint8_t *keys = NULL;
	size_t count = 0;

	for (const struct book_entry *e = n->book.entries; e; e = e->hh.next) {
		if (!transport_cert_is_set(&e->cert) ||
		    e->banned_until_ms > 0 || !book_admits(e))
			continue;
		keys = mem_resize(keys, (count + 1) * CURVE_KEY_BYTES);
		memcpy(keys + count++ * CURVE_KEY_BYTES, e->cert_curve,
		       CURVE_KEY_BYTES);
	}
	zap_set_certified(n->zap, keys, count);
}

/* A validator that is not connected may lack this node's certificate: it
 * ignored the address record before this node's election, or did not receive
 * it. */
static void announce(struct net *n, uint64_t now_ms)
{
	if (!transport_cert_is_set(&n->own.cert) || !n->own.host[0] ||
	    now_ms < n->announced_ms + (ANNOUNCE_MS << n->announcements))
		return;
	n->announced_ms = now_ms;
	if (n->announcements < DOUBLINGS_MAX)
		n->announcements++;
	gossip_renew(n, n->own.time_ms);
}

void certified_tick(struct net *n, uint64_t now_ms)
{
	bool misses_validator = false;

	for (struct peer *p = n->peers; p; p = p->hh.next) {
		close_outdated(n, p);
		misses_validator = misses_validator || (p->validator && !p->up);
	}
	certified_admit(n);
	if (misses_validator && (n->is_validator || n->is_neighbour))
		announce(n, now_ms);
	else
		n->announcements = 0;
}
