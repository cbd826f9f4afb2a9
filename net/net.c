#include "net/internal.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/descriptors.h"
#include "base/files.h"
#include "base/log.h"
#include "net/peer_check.h"
#include "net/system_calls.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MIB		(1024u * 1024u)
#define CONTEXT_SOCKETS 4096
#define BOOK_SAVE_MS	2000u

static void set_default(uint32_t *value, uint32_t otherwise)
{
	if (*value == 0)
		*value = otherwise;
}

static void fill_limits(struct net_limits *l)
{
	static const size_t QUEUES[NET_CLASSES] = {[NET_CONSENSUS] = 4 * MIB,
						   [NET_CONTROL] = 1 * MIB,
						   [NET_BATCH] = 16 * MIB,
						   [NET_SYNC] = 8 * MIB};

	for (int i = 0; i < NET_CLASSES; i++) {
		if (l->queue_bytes[i] == 0)
			l->queue_bytes[i] = QUEUES[i];
	}
	if (l->queue_bytes_total == 0)
		l->queue_bytes_total = 256 * MIB;
	set_default(&l->inbound_max,
		    descriptors_allow(SHARE_UNKNOWN_PEERS, 64));
	set_default(&l->outbound_max, 4);
	set_default(&l->validators_max, 8);
	set_default(&l->strangers_per_s, 20);
}

/* The book. */

static void load_book(struct net *n)
{
	struct err_text why;
	uint8_t *text;
	size_t size;
	char aside[FILE_PATH_BYTES];
	enum err e = file_read(&text, &size, n->book_path, BOOK_TEXT_BYTES_MAX,
			       &why);

	if (e == ERR_NOT_FOUND)
		return;
	if (e == ERR_OK) {
		e = book_read(&n->book, (const char *)text, size,
			      clock_wall_ms(), &why);
		free(text);
	}
	if (e == ERR_OK)
		return;
	/* The file may be intact, so it must not be set aside. */
	if (e == ERR_NO_MEMORY)
		mem_exhausted();
	snprintf(aside, sizeof(aside), "%s.damaged", n->book_path);
	log_warn(NET, "the address book %s is corrupt (%s); renaming it to %s",
		 n->book_path, why.text, aside);
	if (rename(n->book_path, aside) != 0)
		log_warn(NET, "cannot rename the corrupt address book: %s",
			 strerror(errno));
}

static void *save_book(void *argument)
{
	struct book_saver *s = argument;
	struct err_text why;

	s->has_failed = file_replace(s->path, s->text, strlen(s->text), 0600,
				     &why) != ERR_OK;
	if (!s->has_failed) {
		if (lasting_is_over(&s->failing))
			log_info(NET, "saving the address book works again");
	} else if (lasting_is_due(&s->failing, clock_mono_ms())) {
		log_warn(NET, "failed to save the address book: %s", why.text);
	}
	atomic_store(&s->done, true);
	return NULL;
}

static void finish_save(struct net *n)
{
	struct book_saver *s = &n->saver;

	if (!s->running)
		return;
	pthread_join(s->thread, NULL);
	n->book.changed |= s->has_failed;
	free(s->text);
	s->text = NULL;
	s->running = false;
}

/* In a thread: a sync of the disk may take longer than the loop may wait. */
static void start_save(struct net *n)
{
	struct book_saver *s = &n->saver;

	s->text = book_text(&n->book);
	s->path = n->book_path;
	atomic_store(&s->done, false);
	s->running = pthread_create(&s->thread, NULL, save_book, s) == 0;
	if (s->running)
		return;
	free(s->text);
	s->text = NULL;
	n->book.changed = true;
}

void net_save_book(struct net *n, uint64_t now_ms)
{
	if (n->saver.running && atomic_load(&n->saver.done))
		finish_save(n);
	if (!n->book_path || !n->book.changed || n->saver.running ||
	    (!n->book.is_urgent && now_ms < n->saved_ms + BOOK_SAVE_MS))
		return;
	n->saved_ms = now_ms;
	start_save(n);
}

/* The second's tick. */

/* After a stop of the whole process silence means nothing. */
static void forgive_silence(struct net *n, uint64_t now_ms)
{
	struct dealer *d;
	struct route *r;

	for (d = n->dealers; d; d = d->next)
		d->link.heard_ms = now_ms;
	for (r = n->routes; r; r = r->hh.next)
		r->link.heard_ms = now_ms;
}

static void on_tick(struct ev_loop *loop, ev_timer *w, int revents)
{
	struct net *n = w->data;
	struct sock *s;
	uint64_t now = clock_mono_ms();

	(void)loop;
	(void)revents;
	if (now > n->ticked_ms + NET_PING_MS)
		forgive_silence(n, now);
	clock_was_stalled(n, now);
	n->ticked_ms = now;
	links_tick(n, now);
	certified_tick(n, now);
	dial_tick(n, now);
	probes_tick(n, now);
	introductions_tick(n);
	sentry_tick(n, now);
	tunnels_tick(n, now);
	gossip_tick(n);
	seen_tick(n, now);
	reach_tick(n, now);
	duplicate_tick(n, now);
	trouble_tick(n, now);
	peers_tick(n);
	net_save_book(n, now);
	for (s = n->socks; s; s = s->next)
		sock_mark(s);
}

/* Start and stop. */

/* One list serves all machines of a network, so a node may find itself in it.
 * Only what no node could use ends the start, as config_check() has it. */
static enum err take_bootstrap(struct net *n, const struct net_config *c,
			       struct err_text *why)
{
	for (size_t i = 0; i < c->bootstrap_count; i++) {
		char address[NET_ADDRESS_BYTES];
		struct public_key key;
		struct err_text problem;
		struct book_entry *entry;
		enum err e =
			net_address_parse(&key, address, c->bootstrap[i], why);

		if (e != ERR_OK)
			return e;
		if (public_key_equal(&key, &n->self))
			continue;
		entry = book_find(&n->book, &key);
		if (entry && entry->is_removed)
			log_info(NET,
				 "ignoring the bootstrap peer %s, which was "
				 "removed; \"peer add\" adds it again",
				 c->bootstrap[i]);
		else if (net_peer_add(n, c->bootstrap[i], &problem) != ERR_OK)
			log_warn(NET, "ignoring a bootstrap peer: %s",
				 problem.text);
		entry = book_find(&n->book, &key);
		if (entry)
			entry->is_bootstrap = true;
	}
	book_expire_removals(&n->book);
	return ERR_OK;
}

static bool is_wildcard(const char *host)
{
	return strcmp(host, "0.0.0.0") == 0 || strcmp(host, "::") == 0 ||
	       strcmp(host, "*") == 0;
}

static enum err make_own_address(struct net *n, const char *advertise,
				 struct err_text *why)
{
	const char *text = advertise && advertise[0] ? advertise : n->listen;
	struct address_record *own = &n->own;

	memset(own, 0, sizeof(*own));
	if (text[0] && (address_split(own->host, &own->port, text) != ERR_OK ||
			own->port == 0))
		return err_set(
			why, ERR_PEER_ADDRESS,
			"invalid advertise address %.100s: expected HOST:PORT",
			text);
	if (is_wildcard(own->host)) {
		n->seen.learns = true;
		n->seen.port = own->port;
		memset(own->host, 0, sizeof(own->host));
		own->port = 0;
	} else if (text != n->listen && strcmp(text, n->listen) != 0) {
		n->reach.checks = true;
		n->seen.port = own->port;
	}
	own->time_ms = clock_wall_ms();
	address_sign(own, &n->genesis, n->key);
	return ERR_OK;
}

static void take_config(struct net *n, const struct net_config *c)
{
	bool is_point;

	n->loop = c->loop;
	n->key = c->key;
	n->self = *secret_key_public(c->key);
	n->genesis = c->genesis;
	n->genesis_file = c->genesis_file;
	if (c->grant_sites && strlen(c->grant_sites) < sizeof(n->grant_sites))
		memcpy(n->grant_sites, c->grant_sites, strlen(c->grant_sites));
	n->admit_strangers = c->admit_strangers && c->sentry_count == 0;
	n->is_private = c->is_private && !n->admit_strangers;
	n->guest = c->guest;
	n->limits = c->limits;
	n->callbacks = c->callbacks;
	snprintf(n->version, sizeof(n->version), "%s", c->version);
	n->build = c->build;
	if (!c->yields)
		random_bytes(n->instance.b, WIRE_INSTANCE_BYTES);
	n->started_ms = clock_mono_ms();
	fill_limits(&n->limits);
	curve_secret_from_sign(n->curve_secret, secret_key_transport(c->key));
	is_point = curve_public_from_sign(
		n->curve_public,
		secret_key_public(secret_key_transport(c->key)));
	assert(is_point);
	if (c->book_path)
		n->book_path = mem_copy(c->book_path, strlen(c->book_path) + 1);
	book_init(&n->book, &n->genesis, &n->self);
	arena_init(&n->arena, LIMIT_DECODE_BYTES);
}

/* A ban for penalty points may stem from data that this node no longer has, and
 * consensus may need the peer. */
static void pardon(struct net *n, const struct peer *p)
{
	if (book_pardon(&n->book, &p->key))
		zap_ban(n->zap, p->curve, 0);
}

static void admit_remembered(struct net *n)
{
	for (struct book_entry *e = n->book.entries; e; e = e->hh.next) {
		struct peer *p =
			e->is_remembered ? peer_get(n, &e->record.key) : NULL;

		if (!p)
			continue;
		p->is_remembered = true;
		pardon(n, p);
		peer_update_admission(n, p);
	}
}

static void forget_remembered(struct net *n, struct peer *p)
{
	if (!p || !p->is_remembered)
		return;
	p->is_remembered = false;
	peer_update_admission(n, p);
}

static enum err start(struct net *n, const struct net_config *c,
		      struct err_text *why)
{
	struct book_entry *e;
	enum err result;

	n->context = net_context_new();
	zmq_ctx_set(n->context, ZMQ_MAX_SOCKETS, CONTEXT_SOCKETS);
	if (zap_start(&n->zap, n->context, n->admit_strangers,
		      n->limits.strangers_per_s) != ERR_OK)
		return err_set(
			why, ERR_IO,
			"failed to start the handler that authenticates peers");
	probes_init(n);
	if (n->book_path)
		load_book(n);
	for (e = n->book.entries; e; e = e->hh.next) {
		uint8_t curve[CURVE_KEY_BYTES];

		if (!curve_public_from_sign(curve, &e->record.key))
			continue;
		if (e->is_added)
			zap_know(n->zap, curve);
		if (e->banned_until_ms)
			zap_ban(n->zap, curve, e->banned_until_ms);
	}
	admit_remembered(n);
	net_set_validators(n, c->validators, c->validator_count);
	result = sentry_configure(n, c, why);
	if (result != ERR_OK)
		return result;
	certified_admit(n);
	if (net_is_hidden(n)) {
		result = n->guest ? ERR_OK : socket_listen(n, NULL, why);
		return result ? result : make_own_address(n, NULL, why);
	}
	result = c->listen ? socket_listen(n, c->listen, why) : ERR_OK;
	if (result == ERR_OK)
		result = make_own_address(n, c->advertise, why);
	if (result == ERR_OK)
		result = take_bootstrap(n, c, why);
	return result;
}

enum err net_new(struct net **out, const struct net_config *config,
		 struct err_text *why)
{
	struct net *n = mem_alloc(sizeof(*n));
	enum err e;

	descriptors_raise_limit();
	take_config(n, config);
	n->incoming = incoming_new();
	loop_join(n);
	ev_timer_init(&n->tick, on_tick, 0.05, 1.);
	n->tick.data = n;
	n->ticked_ms = clock_mono_ms();
	ev_timer_start(n->loop, &n->tick);
	e = start(n, config, why);
	if (e != ERR_OK) {
		net_free(&n);
		return e;
	}
	if (n->listen[0])
		log_info(NET, "listening on %s", n->listen);
	*out = n;
	return ERR_OK;
}

static void close_links(struct net *n)
{
	struct route *r, *next;
	struct dealer *d;

	for (d = n->dealers; d; d = d->next)
		dealer_close(d, "stopping");
	dealers_reap(n);
	probes_close(n);
	seen_close(n);
	lookup_drop(&n->reach.lookup);
	HASH_ITER (hh, n->routes, r, next) {
		route_free(n, r, "stopping");
	}
	if (n->router_monitor.zmq)
		zmq_socket_monitor(n->router.zmq, NULL, 0);
	sock_leave(&n->router_monitor);
	sock_leave(&n->router);
}

static void free_peers(struct net *n)
{
	struct peer *p, *next;

	HASH_ITER (hh, n->peers, p, next) {
		peer_free(n, p);
	}
}

void net_free(struct net **net)
{
	struct net *n = *net;

	if (!n)
		return;
	/* Notify the owner of nothing more, but keep peers' names in the log.
	 */
	n->callbacks = (struct net_callbacks){.context = n->callbacks.context,
					      .name_of = n->callbacks.name_of};
	ev_timer_stop(n->loop, &n->tick);
	loop_leave(n);
	close_links(n);
	zmq_ctx_shutdown(n->context);
	zap_stop(&n->zap);
	zmq_ctx_term(n->context);
	incoming_free(n->incoming);
	finish_save(n);
	if (n->book_path && n->book.changed) {
		start_save(n);
		finish_save(n);
	}
	free_peers(n);
	book_fini(&n->book);
	arena_fini(&n->arena);
	secret_wipe(n->curve_secret, sizeof(n->curve_secret));
	free(n->book_path);
	free(n);
	*net = NULL;
}

/* The rest of what others call. */

const char *net_listen_address(const struct net *net)
{
	return net->listen;
}

void net_set_first(struct net *net, uint64_t height)
{
	net->first = height;
}

void net_set_height(struct net *net, uint64_t height)
{
	net->height = height;
}

static void set_standing(struct net *n, struct peer *p, bool validator,
			 bool neighbour)
{
	if ((validator || neighbour) && !peer_validates(p))
		n->sentry.must_request = true;
	if ((validator && !p->validator) || (neighbour && !p->neighbour))
		pardon(n, p);
	p->validator = validator;
	p->neighbour = neighbour;
	peer_update_admission(n, p);
}

static bool is_among(const struct public_key *key,
		     const struct public_key *keys, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (public_key_equal(key, &keys[i]))
			return true;
	}
	return false;
}

void net_set_validators(struct net *net, const struct public_key *keys,
			size_t count)
{
	struct peer *p, *next;

	net->is_validator = is_among(&net->self, keys, count);
	HASH_ITER (hh, net->peers, p, next) {
		set_standing(net, p, is_among(&p->key, keys, count),
			     p->neighbour);
	}
	for (size_t i = 0; i < count; i++) {
		p = peer_get(net, &keys[i]);
		if (p)
			set_standing(net, p, true, p->neighbour);
	}
}

void net_set_neighbours(struct net *net, const struct public_key *keys,
			size_t count)
{
	struct peer *p, *next;

	net->is_neighbour = is_among(&net->self, keys, count);
	HASH_ITER (hh, net->peers, p, next) {
		set_standing(net, p, p->validator,
			     is_among(&p->key, keys, count));
	}
	for (size_t i = 0; i < count; i++) {
		p = peer_get(net, &keys[i]);
		if (p)
			set_standing(net, p, p->validator, true);
	}
}

void net_set_epoch(struct net *net, uint32_t epoch, uint64_t block_time_ms)
{
	book_set_epoch(&net->book, epoch, block_time_ms);
	if (net->book.is_ahead)
		return;
	for (struct peer *p = net->peers; p; p = p->hh.next)
		forget_remembered(net, p);
}

void net_set_declared(struct net *net, const struct public_key *key,
		      const char *host, uint16_t port)
{
	book_declare(&net->book, key, host, port);
}

bool net_own_address(const struct net *net, char out[NET_ADDRESS_BYTES])
{
	address_join(out, net->own.host, net->own.port);
	return out[0] != '\0';
}

enum err net_send(struct net *net, const struct public_key *peer,
		  enum net_class class_, uint8_t kind, const void *data,
		  size_t size)
{
	struct peer *p = peer_find(net, peer);
	struct net_frame *f;
	enum err e;

	if (size > LIMIT_MESSAGE_BYTES)
		return ERR_TOO_LARGE;
	if (!p || !p->up)
		return ERR_PEER_DOWN;
	f = frame_new(kind, data, size);
	e = peer_queue(net, p, class_, f);
	frame_release(&f);
	return e;
}

enum { TO_VALIDATORS = 1, TO_OBSERVERS = 2 };

static size_t broadcast(struct net *n, unsigned receivers,
			enum net_class class_, uint8_t kind, const void *data,
			size_t size)
{
	struct net_frame *f;
	struct peer *p;
	size_t count = 0;

	if (size > LIMIT_MESSAGE_BYTES)
		return 0;
	f = frame_new(kind, data, size);
	for (p = n->peers; p; p = p->hh.next) {
		if (p->up &&
		    (receivers &
		     (p->validator ? TO_VALIDATORS : TO_OBSERVERS)) &&
		    peer_queue(n, p, class_, f) == ERR_OK)
			count++;
	}
	frame_release(&f);
	return count;
}

size_t net_broadcast_validators(struct net *net, enum net_class class_,
				uint8_t kind, const void *data, size_t size)
{
	return broadcast(net, TO_VALIDATORS, class_, kind, data, size);
}

size_t net_broadcast_observers(struct net *net, enum net_class class_,
			       uint8_t kind, const void *data, size_t size)
{
	return broadcast(net, TO_OBSERVERS, class_, kind, data, size);
}

size_t net_broadcast_peers(struct net *net, enum net_class class_, uint8_t kind,
			   const void *data, size_t size)
{
	return broadcast(net, TO_VALIDATORS | TO_OBSERVERS, class_, kind, data,
			 size);
}

bool net_peer_is_up(const struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	return p && p->up;
}

bool net_peer_bans_us(const struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	return p && !p->up && p->bans_us;
}

enum net_origin net_peer_origin(const struct net *net,
				const struct public_key *peer)
{
	const struct book_entry *e = book_find(&net->book, peer);
	const struct peer *p = peer_find(net, peer);

	if (e && e->is_added)
		return NET_CONFIGURED;
	return p && p->dealer ? NET_DIALLED : NET_INCOMING;
}

uint64_t net_peer_height(const struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	return p ? p->height : 0;
}

uint64_t net_peer_first(const struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	return p ? p->first : 0;
}

size_t net_queued_bytes(const struct net *net, const struct public_key *peer,
			enum net_class class_)
{
	const struct peer *p = peer_find(net, peer);

	return p ? p->outbox.queues[class_].bytes : 0;
}

/* Like net_address_parse(), but a key alone gives an empty address. */
static enum err parse_added(struct public_key *key,
			    char address[NET_ADDRESS_BYTES], const char *text,
			    struct err_text *why)
{
	struct transport_cert cert;

	address[0] = '\0';
	return !strchr(text, '@') && peer_key_parse(key, &cert, text)
		       ? ERR_OK
		       : net_address_parse(key, address, text, why);
}

enum err net_peer_check_add(struct net *net, const char *address,
			    struct err_text *why)
{
	struct public_key key;
	char text[NET_ADDRESS_BYTES];
	struct peer *p;
	enum err e = parse_added(&key, text, address, why);

	if (e != ERR_OK)
		return e;
	if (book_is_banned(&net->book, &key, clock_wall_ms()))
		return err_set(why, ERR_PEER_BANNED, "%.160s is banned",
			       address);
	p = peer_get(net, &key);
	if (!p)
		return err_set(
			why, ERR_PEER_ADDRESS,
			"cannot add %.160s: its key is this node's own, or "
			"maps to the same transport key as another peer's",
			address);
	if (net_is_hidden(net) && !p->sentry.is_own)
		return err_set(
			why, ERR_PEER_ADDRESS,
			"this node connects only to its sentries; add "
			"the peer on a sentry, or change the setting sentries");
	return ERR_OK;
}

enum err net_peer_add(struct net *net, const char *address,
		      struct err_text *why)
{
	struct public_key key;
	char text[NET_ADDRESS_BYTES];
	char host[ADDRESS_HOST_BYTES];
	uint16_t port = 0;
	struct peer *p;
	enum err e = net_peer_check_add(net, address, why);

	if (e == ERR_OK)
		e = parse_added(&key, text, address, why);
	if (e == ERR_OK && text[0])
		e = address_split(host, &port, text);
	if (e != ERR_OK)
		return e;
	p = peer_get(net, &key);
	if (text[0])
		book_configure(&net->book, &key, host, port);
	else
		book_add(&net->book, &key);
	certified_configure(net, address);
	certified_admit(net);
	zap_know(net->zap, p->curve);
	if (p->dealer && p->dealer->link.state != LINK_UP)
		dealer_close(p->dealer,
			     "reconnecting to the address set by the operator");
	return ERR_OK;
}

enum err net_peer_check_remove(struct net *net, const struct public_key *peer)
{
	const struct peer *p = peer_find(net, peer);

	if (p && p->sentry.is_own)
		return ERR_CONFIG;
	return p || book_find(&net->book, peer) ? ERR_OK : ERR_PEER_UNKNOWN;
}

enum err net_peer_check_ban(struct net *net, const struct public_key *peer)
{
	return peer_get(net, peer) ? ERR_OK : ERR_PEER_UNKNOWN;
}

enum err net_peer_check_unban(struct net *net, const struct public_key *peer)
{
	const struct book_entry *e = book_find(&net->book, peer);

	return e && e->banned_until_ms > 0 ? ERR_OK : ERR_PEER_UNKNOWN;
}

enum err net_peer_remove(struct net *net, const struct public_key *peer)
{
	struct peer *p = peer_find(net, peer);
	const enum err e = net_peer_check_remove(net, peer);

	if (e != ERR_OK)
		return e;
	if (!book_remove(&net->book, peer) && !p)
		return ERR_PEER_UNKNOWN;
	forget_remembered(net, p);
	if (p && !p->is_admitted)
		zap_forget(net->zap, p->curve);
	certified_admit(net);
	if (p)
		peer_disconnect(net, p, "removed by the operator");
	return ERR_OK;
}

enum err net_peer_ban(struct net *net, const struct public_key *peer,
		      uint64_t seconds)
{
	struct peer *p = peer_get(net, peer);
	uint64_t now = clock_wall_ms();
	uint64_t until = UINT64_MAX;

	if (!p)
		return ERR_PEER_UNKNOWN;
	if (seconds > 0 && seconds < (UINT64_MAX - now) / 1000)
		until = now + seconds * 1000;
	book_ban(&net->book, peer, until);
	net->book.is_urgent |= book_admits(book_find(&net->book, peer));
	zap_ban(net->zap, p->curve, until);
	peer_disconnect(net, p, "banned");
	return ERR_OK;
}

enum err net_peer_unban(struct net *net, const struct public_key *peer)
{
	uint8_t curve[CURVE_KEY_BYTES];

	if (net_peer_check_unban(net, peer) != ERR_OK ||
	    !curve_public_from_sign(curve, peer))
		return ERR_PEER_UNKNOWN;
	book_ban(&net->book, peer, 0);
	net->book.is_urgent = true;
	zap_ban(net->zap, curve, 0);
	return ERR_OK;
}

void net_peer_penalise(struct net *net, const struct public_key *peer,
		       uint32_t points, const char *why)
{
	struct peer *p = peer_find(net, peer);

	if (p)
		peer_penalise(net, p, points, why);
}

size_t net_bans(const struct net *net, const char *preferred,
		struct net_ban *out)
{
	const struct book_entry *e;
	size_t count = 0;

	for (e = net->book.entries; e; e = e->hh.next) {
		if (e->banned_until_ms == 0 || !e->ban_reason[0])
			continue;
		if (count++ == 0 || strcmp(e->ban_reason, preferred) == 0)
			*out = (struct net_ban){e->record.key, e->ban_reason};
	}
	return count;
}

static void count_peers(const struct net *n, struct net_counters *out)
{
	const struct peer *p;

	for (p = n->peers; p; p = p->hh.next) {
		out->peers_up += p->up;
		out->validators_up += p->up && p->validator;
		out->private_peers += p->up && p->is_private &&
				      book_admits(book_find(&n->book, &p->key));
		out->peers_inbound += p->route != NULL;
		out->peers_outbound +=
			p->dealer && p->dealer->link.state == LINK_UP;
		for (int i = 0; i < NET_CLASSES; i++)
			out->queue_bytes[i] += p->outbox.queues[i].bytes;
	}
}

void net_counters(const struct net *net, struct net_counters *out)
{
	struct zap_counters zap;

	*out = net->counters;
	count_peers(net, out);
	zap_count(net->zap, &zap);
	out->handshakes_admitted = zap.admitted;
	out->handshakes_refused = zap.refused;
	out->handshakes_banned = zap.banned;
	out->book_entries = book_count(&net->book);
}
