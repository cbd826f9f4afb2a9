/* Detection of two processes with the same node key. SPEC wire 2.8.
 *
 * The two processes never connect to each other, so a peer that has a HELLO
 * from both relays an exchange between them. The peer keeps the links of the
 * first process while that process responds. Each process signs a value that
 * the other has just chosen, so the peer can neither invent nor replay a second
 * process. */
#include "net/internal.h"

#include "base/clock.h"
#include "base/log.h"

#include <stdio.h>
#include <string.h>

#define NOTICE_DOMAIN "bcai-gov/duplicate/1"
#define SIGNED_BYTES_MAX                                                       \
	(HASH_BYTES + 2 * WIRE_INSTANCE_BYTES + WIRE_ADDRESS_BYTES_MAX + 32)
/* A connected process that ignores a challenge for this long has gone. */
#define SILENT_MS 4000u
/* The lifetime of a held HELLO, and of a signed notice. */
#define FRESH_MS 10000u
/* The greater instance id adds this to its uptime, which decides between
 * processes that start together. */
#define HEAD_START_MS 100u
/* Uptimes are differences of rounded times. */
#define ROUNDING_MS 2u
/* Notices per second from one peer, and in a burst. */
#define NOTICE_RATE  4u
#define NOTICE_BURST 16u

enum step { STEP_CHALLENGE, STEP_FIRST, STEP_RIVAL, STEP_LAST };

static bool is_same(const struct wire_instance *a,
		    const struct wire_instance *b)
{
	return memcmp(a->b, b->b, WIRE_INSTANCE_BYTES) == 0;
}

static bool is_missing(const struct wire_instance *instance)
{
	return is_same(instance, &(const struct wire_instance){{0}});
}

static struct bytes bytes_of(const char *text)
{
	return (struct bytes){(const uint8_t *)text, strlen(text)};
}

static void send_notice(struct net *n, const struct peer *p,
			const struct path *to, const struct wire_duplicate *m)
{
	struct arena arena;

	arena_init(&arena, LIMIT_DECODE_BYTES);
	path_write(n, p, to, WIRE_DUPLICATE, wire_encode_duplicate(&arena, m));
	arena_fini(&arena);
}

/* --- The peer that relays --- */

static bool has_dealer_link(const struct peer *p)
{
	return p->dealer && p->dealer->link.state == LINK_UP;
}

static void send_to_first(struct net *n, const struct peer *p,
			  struct wire_duplicate *m)
{
	struct path to = {.id_size = 0};

	if (!has_dealer_link(p) && p->route) {
		to.id_size = p->route->id_size;
		memcpy(to.id, p->route->id, to.id_size);
	}
	m->relayed = true;
	m->seen = bytes_of(p->rival.number);
	send_notice(n, p, &to, m);
}

static uint64_t last_heard_ms(const struct peer *p)
{
	const uint64_t out = has_dealer_link(p) ? p->dealer->link.heard_ms : 0;
	const uint64_t in = p->route ? p->route->link.heard_ms : 0;

	return out > in ? out : in;
}

static bool has_rival(const struct peer *p, uint64_t now_ms)
{
	return p->rival.hello_ms > 0 && now_ms < p->rival.hello_ms + FRESH_MS;
}

/* Release the links that cannot lead to the first process any more. */
static void release_closed(struct net *n, struct peer *p,
			   const struct path *from)
{
	struct route *r = p->route;

	if (from->id_size == 0 && has_dealer_link(p))
		link_turn(n, &p->dealer->link, p, LINK_CONNECTED, "restarted");
	if (r && r->id_size == from->id_size &&
	    memcmp(r->id, from->id, r->id_size) == 0)
		route_free(n, r, "restarted");
	else if (r)
		route_probe(n, r);
}

static void challenge(struct net *n, struct peer *p, const struct wire_hello *h,
		      uint64_t now_ms)
{
	struct wire_duplicate m = {.step = STEP_CHALLENGE,
				   .instance = h->instance,
				   .uptime_ms = h->uptime_ms};

	if (!has_rival(p, now_ms) || p->rival.asked_ms <= last_heard_ms(p))
		p->rival.asked_ms = now_ms;
	p->rival.hello_ms = now_ms;
	p->rival.instance = h->instance;
	send_to_first(n, p, &m);
}

bool duplicate_holds(struct net *n, struct peer *p, const struct wire_hello *h,
		     const struct path *from, const char *number)
{
	const uint64_t now = clock_mono_ms();
	struct rival *rival = &p->rival;

	/* A process that was dropped must not return before its rival. */
	if (is_same(&h->instance, &p->instance))
		return !p->up && rival->preferred_ms > 0 &&
		       now < rival->preferred_ms + SILENT_MS;
	/* `join` sends no instance, and would not respond to a challenge. */
	if (p->up && !is_missing(&p->instance)) {
		release_closed(n, p, from);
		if (p->up) {
			rival->path = *from;
			address_number_of(rival->number, number);
			challenge(n, p, h, now);
			return true;
		}
	}
	*rival = (struct rival){.hello_ms = 0};
	return false;
}

static void drop_first(struct net *n, struct peer *p, const char *why)
{
	peer_error(p, "%s", why);
	if (p->route)
		route_free(n, p->route, why);
	if (has_dealer_link(p))
		dealer_close(p->dealer, why);
}

static const char *shown(const char *number)
{
	return number[0] ? number : "a hidden address";
}

static void relay_from_first(struct net *n, struct peer *p,
			     struct wire_duplicate *m)
{
	char label[NODE_LABEL_BYTES], text[ERR_TEXT_BYTES];

	snprintf(text, sizeof(text),
		 "two processes use the key of %s: the first at %s, and "
		 "another at %s",
		 peer_label(label, n, &p->key), shown(p->number),
		 shown(p->rival.number));
	trouble_denied(n, &p->key, text);
	p->rival.first_signs = m->signs;
	m->relayed = true;
	m->seen = bytes_of(p->number);
	if (!is_missing(&p->rival.instance))
		send_notice(n, p, &p->rival.path, m);
}

static void relay_from_rival(struct net *n, struct peer *p,
			     struct wire_duplicate *m)
{
	send_to_first(n, p, m);
	if (!m->signs || p->rival.first_signs)
		return;
	p->rival.preferred_ms = clock_mono_ms();
	drop_first(n, p, "another process with its key acts as the validator");
}

static void relay(struct net *n, struct peer *p, struct wire_duplicate *m)
{
	if (!p->up || !has_rival(p, clock_mono_ms()))
		return;
	if (is_same(&m->instance, &p->instance))
		relay_from_first(n, p, m);
	else if (is_same(&m->instance, &p->rival.instance))
		relay_from_rival(n, p, m);
}

void duplicate_tick(struct net *n, uint64_t now_ms)
{
	struct peer *p;

	for (p = n->peers; p; p = p->hh.next) {
		const struct rival *rival = &p->rival;

		if (!has_rival(p, now_ms))
			continue;
		if (p->up && rival->asked_ms > last_heard_ms(p) &&
		    now_ms >= rival->asked_ms + SILENT_MS)
			drop_first(n, p,
				   "no response; the peer has started again or "
				   "moved");
		if (!p->up)
			path_greet(n, p, &rival->path);
	}
}

/* --- One of the two processes --- */

static uint64_t uptime_ms(const struct net *n)
{
	return clock_mono_ms() - n->started_ms;
}

static bool signs(const struct net *n)
{
	return n->callbacks.signs && n->callbacks.signs(n->callbacks.context);
}

static void digest_of(struct hash *out, const struct net *n,
		      const struct wire_duplicate *m)
{
	uint8_t layout[SIGNED_BYTES_MAX];
	struct writer w;

	writer_init(&w, layout, sizeof(layout));
	write_bytes(&w, n->genesis.b, HASH_BYTES);
	write_bytes(&w, m->instance.b, WIRE_INSTANCE_BYTES);
	write_u64(&w, m->uptime_ms);
	write_u8(&w, m->signs);
	write_blob(&w, m->address.data, m->address.size);
	write_u64(&w, m->address_ms);
	write_bytes(&w, m->echo_instance.b, WIRE_INSTANCE_BYTES);
	write_u64(&w, m->echo_uptime_ms);
	hash_bytes(out, NOTICE_DOMAIN, layout, w.size);
}

static void respond(struct net *n, const struct peer *p, const struct path *to,
		    const struct wire_duplicate *previous)
{
	char address[NET_ADDRESS_BYTES];
	struct wire_duplicate m = {.step = previous->step + 1,
				   .instance = n->instance,
				   .uptime_ms = uptime_ms(n),
				   .signs = signs(n),
				   .address_ms = n->own.time_ms,
				   .echo_instance = previous->instance,
				   .echo_uptime_ms = previous->uptime_ms};
	struct hash digest;

	address_join(address, n->own.host, n->own.port);
	m.address = bytes_of(address);
	digest_of(&digest, n, &m);
	sign_message(&m.signature, secret_key_transport(n->key), digest.b,
		     HASH_BYTES);
	send_notice(n, p, to, &m);
}

static bool is_proof(const struct net *n, const struct wire_duplicate *m)
{
	const uint64_t uptime = uptime_ms(n);
	struct hash digest;

	if (!is_same(&m->echo_instance, &n->instance) ||
	    m->echo_uptime_ms > uptime || uptime - m->echo_uptime_ms > FRESH_MS)
		return false;
	digest_of(&digest, n, m);
	return sign_verify(&n->self, digest.b, HASH_BYTES, &m->signature) ||
	       (transport_cert_is_set(&n->own.cert) &&
		sign_verify(&n->own.cert.key, digest.b, HASH_BYTES,
			    &m->signature));
}

/* A notice can only understate an uptime, so a peer that delays notices cannot
 * make both processes give way. */
static bool outranks(const struct net *n, const struct wire_duplicate *m)
{
	const uint64_t own = uptime_ms(n) + ROUNDING_MS;

	if (m->signs != signs(n))
		return m->signs;
	if (memcmp(m->instance.b, n->instance.b, WIRE_INSTANCE_BYTES) > 0)
		return m->uptime_ms + HEAD_START_MS > own;
	return m->uptime_ms > own + HEAD_START_MS;
}

/* A copy usually has the same `advertise`, so add the IP address. */
static void describe(char out[ERR_TEXT_BYTES], const struct wire_duplicate *m)
{
	char number[ADDRESS_NUMBER_BYTES];
	const struct bytes address =
		m->address.size > 0 ? m->address : bytes_of("no address");

	address_number(number, m->seen);
	snprintf(out, ERR_TEXT_BYTES, "advertises %.*s%s%s",
		 (int)(address.size < 80 ? address.size : 80),
		 (const char *)address.data,
		 number[0] ? ", and a peer sees it at " : "", number);
}

static void note_proof(struct net *n, const struct wire_duplicate *m)
{
	struct net_duplicate *d = &n->duplicate;
	const uint64_t now = clock_mono_ms();

	if (now > d->proven_ms + FRESH_MS)
		lasting_is_over(&n->duplicate_log);
	d->proven_ms = now;
	d->outranks = outranks(n, m);
	d->signs = m->signs;
	describe(d->text, m);
	if (lasting_is_due(&n->duplicate_log, now))
		log_warn(NET,
			 "another process uses this node's key: it %s; stop %s",
			 d->text,
			 d->outranks
				 ? "this process, unless the other is the copy"
				 : "that process, unless this one is the copy");
	/* Replace the other's record at peers that have accepted it. */
	if (!d->outranks && n->own.host[0] && m->address_ms >= n->own.time_ms &&
	    m->address_ms < clock_wall_ms() + ADDRESS_AHEAD_MAX_MS)
		gossip_renew(n, m->address_ms);
}

static void on_relayed(struct net *n, struct peer *p, const struct path *from,
		       const struct wire_duplicate *m)
{
	if (is_same(&m->instance, &n->instance))
		return;
	if (m->step != STEP_CHALLENGE) {
		if (!is_proof(n, m)) {
			/* The first process may have a transport key, and can
			 * still verify this process. */
			if (m->step < STEP_RIVAL)
				respond(n, p, from, m);
			return;
		}
		note_proof(n, m);
		if (!p->up)
			peer_error(p, "it is connected to another process with "
				      "this node's key");
	}
	if (m->step != STEP_LAST)
		respond(n, p, from, m);
	/* From this step on, the other process has this process's address. */
	if (m->step >= STEP_RIVAL && n->duplicate.outranks &&
	    n->callbacks.on_outranked)
		n->callbacks.on_outranked(n->callbacks.context,
					  n->duplicate.text);
}

void duplicate_on_notice(struct net *n, struct peer *p, const struct path *from,
			 struct bytes body)
{
	struct wire_duplicate m;

	if (!p || !bucket_take(&p->notices, clock_mono_ms(), 1, NOTICE_RATE,
			       NOTICE_BURST))
		return;
	if (wire_decode_duplicate(&m, &n->arena, body, NULL) != ERR_OK) {
		n->counters.malformed++;
		peer_penalise(n, p, 20,
			      "sent a malformed duplicate-key notice");
	} else if (m.relayed) {
		on_relayed(n, p, from, &m);
	} else {
		relay(n, p, &m);
	}
}

const struct net_duplicate *net_duplicate(const struct net *net)
{
	return &net->duplicate;
}
