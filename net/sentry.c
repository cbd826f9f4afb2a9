#include "net/internal.h"

#include "base/clock.h"

#include <string.h>

#define LIST_DOMAIN "bcai-gov/sentries/1"
#define LIST_BYTES_MAX                                                         \
	((1 + NET_SENTRIES_MAX) * PUBLIC_KEY_BYTES + 9 + SIGNATURE_BYTES +     \
	 sizeof(struct transport_cert))
/* Lists of one owner, and requests of one peer: one a second after this burst.
 */
#define BURST 8u
/* Two processes with one key would otherwise correct each other endlessly. */
#define SIGN_EVERY_S 10u

_Static_assert(LIST_BYTES_MAX <= BOOK_SENTRY_LIST_BYTES,
	       "the address book stores lists");

enum operation { OP_LIST, OP_REQUEST, OP_CONFIRM };

/* --- Roles --- */

bool net_is_hidden(const struct net *net)
{
	return net->sentry.own.count > 0;
}

bool net_protects(const struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	return p && p->sentry.is_protected;
}

bool net_misses_protected(const struct net *net)
{
	const struct peer *p = net->peers;

	while (p && (p->up || !p->sentry.is_protected))
		p = p->hh.next;
	return p != NULL;
}

bool sentry_hides(const struct peer *p)
{
	return p && !p->sentry.is_own &&
	       (p->sentry.is_protected ||
		(p->sentry.list.count > 0 && !p->sentry.is_list_unconfirmed));
}

static bool may_have_list(const struct peer *p)
{
	return p && (peer_validates(p) || p->sentry.is_protected);
}

/* This creates no peer, because a listed key is unproven: the negation of an
 * honest key would take that key's place among the peers. */
static void set_listed(struct net *n, const struct sentry_list *list, bool adds)
{
	for (size_t i = 0; i < list->count; i++) {
		uint8_t curve[CURVE_KEY_BYTES];

		if (public_key_equal(&list->keys[i], &n->self) ||
		    !curve_public_from_sign(curve, &list->keys[i]))
			continue;
		zap_list(n->zap, curve, adds);
		book_list(&n->book, &list->keys[i], adds);
	}
}

size_t net_sentries(const struct net *net,
		    struct net_sentry_info out[NET_SENTRIES_MAX])
{
	const struct sentry_list *own = &net->sentry.own;

	for (size_t i = 0; i < own->count; i++) {
		const struct peer *p = peer_find(net, &own->keys[i]);

		out[i] = (struct net_sentry_info){p->key, p->up,
						  p->up && p->sentry.relays};
	}
	return own->count;
}

/* --- Signed lists --- */

static void write_signed(struct writer *w, const struct sentry_list *list)
{
	write_bytes(w, list->owner.b, PUBLIC_KEY_BYTES);
	write_u64(w, list->time_ms);
	write_u8(w, list->count);
	for (size_t i = 0; i < list->count; i++)
		write_bytes(w, list->keys[i].b, PUBLIC_KEY_BYTES);
}

static void write_list(struct writer *w, const struct sentry_list *list)
{
	write_signed(w, list);
	write_bytes(w, list->signature.b, SIGNATURE_BYTES);
	if (transport_cert_is_set(&list->cert))
		write_bytes(w, &list->cert, sizeof(list->cert));
}

static bool read_list(struct reader *r, struct sentry_list *list)
{
	read_copy(r, list->owner.b, PUBLIC_KEY_BYTES);
	list->time_ms = read_u64(r);
	list->count = read_u8(r);
	if (list->count > NET_SENTRIES_MAX)
		return false;
	for (size_t i = 0; i < list->count; i++)
		read_copy(r, list->keys[i].b, PUBLIC_KEY_BYTES);
	read_copy(r, list->signature.b, SIGNATURE_BYTES);
	if (reader_left(r) > 0)
		read_copy(r, &list->cert, sizeof(list->cert));
	return reader_done(r);
}

static struct hash digest_of(const struct net *n,
			     const struct sentry_list *list)
{
	uint8_t data[HASH_BYTES + LIST_BYTES_MAX];
	struct hash digest;
	struct writer w;

	writer_init(&w, data, sizeof(data));
	write_bytes(&w, n->genesis.b, HASH_BYTES);
	write_signed(&w, list);
	hash_bytes(&digest, LIST_DOMAIN, data, w.size);
	return digest;
}

/* Send to `p`, or to all peers if it is NULL. `list` is for OP_LIST. */
static void send_message(struct net *n, struct peer *p,
			 enum operation operation,
			 const struct sentry_list *list)
{
	uint8_t data[1 + LIST_BYTES_MAX];
	struct writer w;

	if (n->guest || (list && list->time_ms == 0))
		return;
	writer_init(&w, data, sizeof(data));
	write_u8(&w, (uint8_t)operation);
	if (list)
		write_list(&w, list);
	if (p)
		peer_post(n, p, WIRE_SENTRIES, (struct bytes){data, w.size});
	else
		net_broadcast_peers(n, wire_kind_class(WIRE_SENTRIES),
				    WIRE_SENTRIES, data, w.size);
}

static void sign_own(struct net *n, uint64_t after_ms)
{
	struct sentry_list *own = &n->sentry.own;
	const uint64_t now_ms = clock_wall_ms();
	struct hash digest;

	own->owner = n->self;
	own->time_ms = now_ms > after_ms ? now_ms : after_ms + 1;
	digest = digest_of(n, own);
	own->cert = *secret_key_cert(n->key);
	sign_message(&own->signature, secret_key_transport(n->key), digest.b,
		     HASH_BYTES);
	send_message(n, NULL, OP_LIST, own);
}

static void send_lists(struct net *n, struct peer *to)
{
	send_message(n, to, OP_LIST, &n->sentry.own);
	for (const struct peer *p = n->peers; p; p = p->hh.next)
		send_message(n, to, OP_LIST, &p->sentry.list);
}

/* `sender` is NULL unless the list is from a connected peer. */
static bool verify(struct net *n, struct peer *sender,
		   const struct sentry_list *list)
{
	const struct hash digest = digest_of(n, list);

	if (transport_cert_verify_signed(&list->cert, &list->owner, &digest,
					 &list->signature))
		return true;
	if (sender)
		peer_penalise(n, sender, NET_PENALTY_LIMIT,
			      "sent a sentry list with an invalid signature");
	return false;
}

static void store_list(struct net *n, const struct sentry_list *list)
{
	struct book_entry *e = book_find(&n->book, &list->owner);
	struct writer w;

	if (!e)
		return;
	writer_init(&w, e->sentry_list, sizeof(e->sentry_list));
	write_list(&w, list);
	e->sentry_list_size = w.size;
	n->book.changed = n->book.is_urgent = true;
}

static void load_list(struct net *n, struct peer *p)
{
	const struct book_entry *e = book_find(&n->book, &p->key);
	struct sentry_list list = {.count = 0};
	struct reader r;

	if (!e)
		return;
	reader_init(&r, e->sentry_list, e->sentry_list_size);
	if (read_list(&r, &list) && public_key_equal(&list.owner, &p->key) &&
	    !book_is_revoked(&n->book, &p->key, &list.cert) &&
	    verify(n, NULL, &list)) {
		p->sentry.list = list;
		p->sentry.is_list_unconfirmed = !net_is_hidden(n);
	}
}

static void confirm_lists(struct net *n)
{
	for (struct peer *p = n->peers; p; p = p->hh.next) {
		struct peer_sentry *s = &p->sentry;

		for (size_t i = 0; s->is_list_unconfirmed && i < s->list.count;
		     i++)
			s->is_list_unconfirmed =
				!net_peer_is_up(n, &s->list.keys[i]);
	}
}

void sentry_apply_list(struct net *n, struct peer *p)
{
	if (p->sentry.is_list_applied == may_have_list(p))
		return;
	p->sentry.is_list_applied = may_have_list(p);
	if (p->sentry.is_list_applied && p->sentry.list.time_ms == 0)
		load_list(n, p);
	set_listed(n, &p->sentry.list, p->sentry.is_list_applied);
}

static bool is_later(const struct sentry_list *a, const struct sentry_list *b)
{
	return transport_cert_record_is_later(&a->cert, a->time_ms, &b->cert,
					      b->time_ms);
}

/* A later list is from an earlier process whose clock was ahead, or from the
 * time before this node gave up its sentries. Another transport key may be
 * stolen, so only the time of its certificate counts. */
static void on_own_list(struct net *n, struct peer *sender,
			const struct sentry_list *list)
{
	struct net_sentry *s = &n->sentry;
	const uint64_t time_ms = memcmp(&list->cert, secret_key_cert(n->key),
					sizeof(list->cert)) == 0
					 ? list->time_ms
					 : transport_cert_authorised_ms(
						   &list->cert, list->time_ms);

	if (is_later(list, &s->own) && time_ms > s->other_ms &&
	    verify(n, sender, list))
		s->other_ms = time_ms;
}

static void on_list(struct net *n, struct peer *sender,
		    const struct sentry_list *list)
{
	struct peer *owner = peer_find(n, &list->owner);

	if (public_key_equal(&list->owner, &n->self))
		on_own_list(n, sender, list);
	if (!(may_have_list(owner) || sentry_hides(owner)) ||
	    !is_later(list, &owner->sentry.list) ||
	    book_is_revoked(&n->book, &list->owner, &list->cert) ||
	    !bucket_take(&owner->sentry.lists, clock_mono_ms(), 1, 1, BURST))
		return;
	if (!verify(n, sender, list)) {
		bucket_give_back(&owner->sentry.lists, 1, BURST);
		return;
	}
	if (owner->sentry.is_list_applied) {
		set_listed(n, list, true);
		set_listed(n, &owner->sentry.list, false);
	}
	owner->sentry.list = *list;
	owner->sentry.is_list_unconfirmed = false;
	store_list(n, list);
	book_certify(&n->book, &list->owner, &list->cert, list->time_ms,
		     clock_wall_ms());
	send_message(n, NULL, OP_LIST, list);
	/* Peers that refuse strangers have ignored these addresses so far. */
	for (size_t i = 0; i < list->count; i++)
		gossip_later(n, &list->keys[i]);
}

void sentry_write_protected(struct writer *w, const struct net *n)
{
	const struct sentry_list *lists[NET_SENTRIES_MAX];
	uint8_t count = 0;

	for (const struct peer *p = n->peers; p && count < NET_SENTRIES_MAX;
	     p = p->hh.next) {
		if (p->sentry.is_protected && p->sentry.list.count > 0)
			lists[count++] = &p->sentry.list;
	}
	write_u8(w, count);
	for (size_t i = 0; i < count; i++) {
		uint8_t data[LIST_BYTES_MAX];
		struct writer one;

		writer_init(&one, data, sizeof(data));
		write_list(&one, lists[i]);
		write_blob(w, data, one.size);
	}
}

/* A former sentry could replay a list. A connected owner sends its own list,
 * and a later record with a host shows that the owner has left its sentries. */
void sentry_on_introduced(struct net *n, struct bytes encoded)
{
	struct sentry_list list = {.count = 0};
	const struct book_entry *e;
	struct reader r;

	reader_init(&r, encoded.data, encoded.size);
	if (!read_list(&r, &list) || net_peer_is_up(n, &list.owner))
		return;
	e = book_find(&n->book, &list.owner);
	if (e && e->record.time_ms <= list.time_ms)
		on_list(n, NULL, &list);
}

void sentry_on_message(struct net *n, struct peer *p, struct bytes body)
{
	struct sentry_list list = {.count = 0};
	struct reader r;

	reader_init(&r, body.data, body.size);
	switch (read_u8(&r)) {
	case OP_LIST:
		if (read_list(&r, &list))
			on_list(n, p, &list);
		else
			peer_penalise(n, p, 20, "sent a malformed sentry list");
		break;
	case OP_REQUEST:
		if (!bucket_take(&p->sentry.requests, clock_mono_ms(), 1, 1,
				 BURST))
			break;
		send_lists(n, p);
		/* The peer may have ignored the addresses too. */
		gossip_send_sample(n, p);
		break;
	case OP_CONFIRM:
		p->sentry.relays = true;
		break;
	default:
		break;
	}
}

void sentry_on_hello(struct net *n, struct peer *p, bool is_first)
{
	confirm_lists(n);
	if (is_first)
		p->sentry.relays = false;
	if (p->sentry.is_protected)
		send_message(n, p, OP_CONFIRM, NULL);
	send_lists(n, p);
}

static void drop_revoked_lists(struct net *n)
{
	for (struct peer *p = n->peers; p; p = p->hh.next) {
		if (!book_is_revoked(&n->book, &p->key, &p->sentry.list.cert))
			continue;
		if (p->sentry.is_list_applied)
			set_listed(n, &p->sentry.list, false);
		p->sentry.list = (struct sentry_list){.count = 0};
	}
}

void sentry_tick(struct net *n, uint64_t now_ms)
{
	struct net_sentry *s = &n->sentry;

	drop_revoked_lists(n);
	confirm_lists(n);
	if (s->other_ms > s->own.time_ms &&
	    bucket_take(&s->signings, now_ms, SIGN_EVERY_S, 1, SIGN_EVERY_S))
		sign_own(n, s->other_ms);
	if (s->must_request)
		send_message(n, NULL, OP_REQUEST, NULL);
	s->must_request = false;
}

/* --- Configuration --- */

static enum err add_own(struct net *n, const char *text, struct err_text *why)
{
	struct sentry_list *own = &n->sentry.own;
	char address[NET_ADDRESS_BYTES], host[ADDRESS_HOST_BYTES];
	struct public_key key;
	uint16_t port;
	struct peer *p = NULL;

	if (!net_address_parse(&key, address, text, NULL) &&
	    !address_split(host, &port, address))
		p = peer_get(n, &key);
	if (!p || p->sentry.is_own || own->count == NET_SENTRIES_MAX)
		return err_set(why, ERR_PEER_ADDRESS,
			       "sentries: cannot use %.160s; list at most %u "
			       "different nodes, without this node",
			       text, NET_SENTRIES_MAX);
	book_remove(&n->book, &key); /* Only this address may be dialled. */
	book_configure(&n->book, &key, host, port);
	p->sentry.is_own = true;
	peer_update_admission(n, p);
	certified_configure(n, text);
	own->keys[own->count++] = key;
	return ERR_OK;
}

static enum err add_protected(struct net *n, const char *text,
			      struct err_text *why)
{
	struct public_key key;
	struct transport_cert cert;
	struct peer *p =
		peer_key_parse(&key, &cert, text) ? peer_get(n, &key) : NULL;

	if (!p)
		return err_set(why, ERR_PEER_ADDRESS,
			       "sentry_for: %.160s is not the key of another "
			       "node",
			       text);
	p->sentry.is_protected = true;
	peer_update_admission(n, p);
	certified_configure(n, text);
	n->sentry.protects = true;
	return ERR_OK;
}

enum err sentry_configure(struct net *n, const struct net_config *c,
			  struct err_text *why)
{
	enum err e = ERR_OK;

	for (size_t i = 0; !e && i < c->sentry_count; i++)
		e = add_own(n, c->sentries[i], why);
	for (size_t i = 0; !e && i < c->protected_count; i++)
		e = add_protected(n, c->protected_keys[i], why);
	if (net_is_hidden(n))
		sign_own(n, 0);
	return e;
}

/* --- Routes --- */

bool sentry_needs_tunnel(const struct net *n, const struct peer *p)
{
	return !n->guest && (n->is_validator || n->is_neighbour) &&
	       peer_validates(p) && !p->sentry.is_own &&
	       !p->sentry.is_protected && (net_is_hidden(n) || sentry_hides(p));
}

bool sentry_speaks_for(const struct net *n, const struct peer *p,
		       const struct public_key *origin)
{
	const struct peer *o = peer_find(n, origin);

	if (!o || !peer_validates(o))
		return false;
	for (size_t i = 0; i < o->sentry.list.count; i++) {
		if (public_key_equal(&o->sentry.list.keys[i], &p->key))
			return true;
	}
	return o == p;
}

/* A tunnel never runs inside another tunnel. */
static bool is_usable(const struct peer *hop)
{
	return hop && hop->up &&
	       (hop->sentry.is_own ? hop->sentry.relays : !sentry_hides(hop));
}

struct peer *sentry_route(const struct net *n, struct peer *target,
			  struct public_key *entry)
{
	const struct sentry_list *far = &target->sentry.list;
	const struct sentry_list *first =
		net_is_hidden(n) ? &n->sentry.own : far;

	for (size_t i = 0; i < first->count; i++) {
		const uint32_t attempt = target->sentry.attempts++;
		struct peer *hop =
			peer_find(n, &first->keys[attempt % first->count]);

		if (!is_usable(hop))
			continue;
		if (first == far)
			*entry = hop->key;
		else if (far->count > 0)
			*entry = far->keys[attempt / first->count % far->count];
		else
			*entry = target->key;
		return hop;
	}
	peer_error(target, "%s",
		   first == far ? "none of its sentries is connected"
				: "none of this node's sentries relays");
	return NULL;
}
