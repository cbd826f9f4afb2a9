#include "net/book.h"

#include "base/arena.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void book_init(struct book *b, const struct hash *genesis,
	       const struct public_key *self)
{
	memset(b, 0, sizeof(*b));
	b->genesis = *genesis;
	b->self = *self;
	random_bytes(b->salt.b, HASH_BYTES);
}

static void entry_free(struct book *b, struct book_entry *e)
{
	HASH_DEL(b->entries, e);
	free(e);
}

void book_fini(struct book *b)
{
	struct book_entry *e, *next;

	HASH_ITER (hh, b->entries, e, next) {
		entry_free(b, e);
	}
}

struct book_entry *book_find(const struct book *b, const struct public_key *key)
{
	struct book_entry *e;

	HASH_FIND(hh, b->entries, key->b, PUBLIC_KEY_BYTES, e);
	return e;
}

uint32_t book_count(const struct book *b)
{
	return (uint32_t)HASH_COUNT(b->entries);
}

bool book_admits(const struct book_entry *e)
{
	return e && (e->pinned || e->is_remembered || e->listings > 0 ||
		     e->is_added);
}

bool book_accepts(const struct book *b, const struct public_key *key,
		  bool admit_strangers, uint64_t now_ms)
{
	return !book_is_banned(b, key, now_ms) &&
	       (admit_strangers || book_admits(book_find(b, key)));
}

static bool stays(const struct book_entry *e)
{
	return book_admits(e) || e->banned_until_ms > 0 || e->is_removed;
}

static unsigned bucket_of(const struct book *b, const struct public_key *source)
{
	struct hash h;

	_Static_assert(sizeof(struct hash) == sizeof(struct public_key),
		       "hash_two takes both");
	memcpy(h.b, source->b, HASH_BYTES);
	hash_two(&h, "bcai-gov/book-bucket/1", &b->salt, &h);
	return h.b[0] % BOOK_BUCKETS;
}

/* Rather the one never reached, then the one longest ago. */
static bool goes_before(const struct book_entry *a, const struct book_entry *b)
{
	if (a->seen_ms != b->seen_ms)
		return a->seen_ms < b->seen_ms;
	return a->record.time_ms < b->record.time_ms;
}

static void make_room(struct book *b, unsigned bucket)
{
	struct book_entry *worst = NULL;
	struct book_entry *e, *next;
	unsigned count = 0;

	HASH_ITER (hh, b->entries, e, next) {
		if (stays(e) || e->bucket != bucket)
			continue;
		count++;
		if (!worst || goes_before(e, worst))
			worst = e;
	}
	if (count >= BOOK_BUCKET_ENTRIES)
		entry_free(b, worst);
}

static struct book_entry *entry_add(struct book *b,
				    const struct public_key *key)
{
	struct book_entry *e = mem_alloc(sizeof(*e));

	e->record.key = *key;
	e->source = b->self;
	e->bucket = bucket_of(b, &b->self);
	HASH_ADD(hh, b->entries, record.key, PUBLIC_KEY_BYTES, e);
	b->changed = true;
	return e;
}

struct book_entry *book_get(struct book *b, const struct public_key *key)
{
	struct book_entry *e = book_find(b, key);

	return e ? e : entry_add(b, key);
}

void book_certify(struct book *b, const struct public_key *key,
		  const struct transport_cert *cert, uint64_t record_ms,
		  uint64_t now_ms)
{
	const uint64_t at_ms = transport_cert_authorised_ms(cert, record_ms);
	const bool is_set = transport_cert_is_set(cert);
	struct book_entry *e = book_find(b, key);

	if (!e || at_ms <= e->authorised_ms ||
	    at_ms > now_ms + ADDRESS_AHEAD_MAX_MS ||
	    (is_set && !curve_public_from_sign(e->cert_curve, &cert->key)))
		return;
	if (is_set || transport_cert_is_set(&e->cert)) {
		b->changed = true;
		b->is_urgent |= book_admits(e);
	}
	e->cert = *cert;
	e->is_cert_foreign = false;
	e->authorised_ms = at_ms;
}

bool book_is_revoked(const struct book *b, const struct public_key *key,
		     const struct transport_cert *cert)
{
	const struct book_entry *e = book_find(b, key);

	return e && transport_cert_is_set(cert) &&
	       transport_cert_time_ms(cert) < e->authorised_ms;
}

enum book_learnt book_learn(struct book *b, const struct address_record *r,
			    const struct public_key *source, uint64_t now_ms)
{
	struct book_entry *e = book_find(b, &r->key);
	/* A record from a time when both clocks were ahead must not outrank the
	 * peer's later addresses. */
	const bool is_misdated =
		e && e->record.time_ms > now_ms + ADDRESS_AHEAD_MAX_MS;
	bool newer = !e ||
		     transport_cert_record_is_later(
			     &r->cert, r->time_ms, &e->record.cert,
			     is_misdated ? 0 : e->record.time_ms) ||
		     e->record.host[0] == '\0';

	if (public_key_equal(&r->key, &b->self) || r->host[0] == '\0')
		return BOOK_NOTHING;
	if (!newer || book_is_revoked(b, &r->key, &r->cert))
		return BOOK_NOTHING;
	if (r->time_ms > now_ms + ADDRESS_AHEAD_MAX_MS ||
	    transport_cert_time_ms(&r->cert) > now_ms + ADDRESS_AHEAD_MAX_MS ||
	    !address_verify(r, &b->genesis))
		return BOOK_REFUSED;
	if (!e) {
		unsigned bucket = bucket_of(b, source);

		make_room(b, bucket);
		e = entry_add(b, &r->key);
		e->source = *source;
		e->bucket = bucket;
	}
	e->record = *r;
	book_certify(b, &r->key, &r->cert, r->time_ms, now_ms);
	e->failures = 0;
	b->changed = true;
	return BOOK_NEWER;
}

void book_configure(struct book *b, const struct public_key *key,
		    const char *host, uint16_t port)
{
	struct book_entry *e = book_get(b, key);

	memset(e->configured_host, 0, sizeof(e->configured_host));
	memcpy(e->configured_host, host, strlen(host));
	e->configured_port = port;
	e->failures = 0;
	book_add(b, key);
}

void book_add(struct book *b, const struct public_key *key)
{
	struct book_entry *e = book_get(b, key);

	e->is_added = true;
	e->is_removed = false;
	b->changed = b->is_urgent = true;
}

struct place {
	const char *host;
	uint16_t port;
};

/* Where it may be, in the order in which that is tried. */
static uint32_t places_of(const struct book_entry *e, struct place out[3])
{
	uint32_t count = 0;

	if (e->configured_host[0])
		out[count++] =
			(struct place){e->configured_host, e->configured_port};
	if (e->record.host[0])
		out[count++] = (struct place){e->record.host, e->record.port};
	if (e->declared_host[0] && !e->forgotten)
		out[count++] =
			(struct place){e->declared_host, e->declared_port};
	return count;
}

bool book_has_address(const struct book_entry *e)
{
	struct place all[3];

	return places_of(e, all) > 0;
}

int book_address_index(const struct book_entry *e, const char *host,
		       uint16_t port)
{
	struct place all[3];
	const uint32_t count = places_of(e, all);

	for (uint32_t i = 0; i < count; i++) {
		if (all[i].port == port && strcmp(all[i].host, host) == 0)
			return (int)i;
	}
	return -1;
}

bool book_address(const struct book_entry *e, char host[ADDRESS_HOST_BYTES],
		  uint16_t *port)
{
	struct place all[3] = {{"", 0}};
	uint32_t count = places_of(e, all);
	const struct place *p = &all[count ? e->failures % count : 0];

	snprintf(host, ADDRESS_HOST_BYTES, "%s", p->host);
	*port = p->port;
	return count > 0;
}

static void drop_if_empty(struct book *b, struct book_entry *e)
{
	if (!stays(e) && e->record.host[0] == '\0')
		entry_free(b, e);
}

void book_pin(struct book *b, const struct public_key *key, bool pinned)
{
	struct book_entry *e = book_get(b, key);

	e->pinned = pinned;
	if (!pinned && e->is_remembered && !b->is_ahead) {
		e->is_remembered = false;
		b->changed = b->is_urgent = true;
	}
	if (!pinned && !e->is_remembered)
		e->declared_host[0] = '\0';
	drop_if_empty(b, e);
}

/* A network that was rolled back may never reach the epoch again, but its first
 * new block has a later time. */
static bool has_caught_up(const struct book *b, uint32_t epoch,
			  uint64_t block_time_ms)
{
	return epoch > b->epoch || block_time_ms > b->block_time_ms ||
	       (epoch == b->epoch && block_time_ms == b->block_time_ms);
}

void book_set_epoch(struct book *b, uint32_t epoch, uint64_t block_time_ms)
{
	struct book_entry *e, *next;

	if (b->is_ahead && !has_caught_up(b, epoch, block_time_ms))
		return;
	b->is_ahead = false;
	b->changed |= epoch != b->epoch;
	b->epoch = epoch;
	b->block_time_ms = block_time_ms;
	HASH_ITER (hh, b->entries, e, next) {
		if (e->is_remembered == (e->pinned && !e->is_paired))
			continue;
		e->is_remembered = !e->is_remembered;
		b->changed = b->is_urgent = true;
		if (!e->pinned)
			book_pin(b, &e->record.key, false);
	}
}

void book_list(struct book *b, const struct public_key *key, bool adds)
{
	struct book_entry *e = book_get(b, key);

	if (!adds && e->listings == 1)
		make_room(b, e->bucket);
	e->listings = adds ? e->listings + 1 : e->listings - 1;
	drop_if_empty(b, e);
}

bool book_is_listed(const struct book *b, const struct public_key *key)
{
	const struct book_entry *e = book_find(b, key);

	return e && e->listings > 0;
}

void book_declare(struct book *b, const struct public_key *key,
		  const char *host, uint16_t port)
{
	struct book_entry *e = book_find(b, key);
	size_t size = strlen(host);

	if (!e || !(e->pinned || e->is_remembered) ||
	    (b->is_ahead && e->is_remembered && e->declared_host[0]) ||
	    (port == e->declared_port && strcmp(host, e->declared_host) == 0) ||
	    (size > 0 && (port == 0 || !address_host_is_valid(host, size))))
		return;
	memcpy(e->declared_host, host, size + 1);
	e->declared_port = port;
	e->forgotten = false;
	b->changed = true;
}

void book_seen(struct book *b, const struct public_key *key, uint64_t now_ms)
{
	struct book_entry *e = book_find(b, key);

	if (!e)
		return;
	e->seen_ms = now_ms;
	e->failures = 0;
}

static void limit_bans(struct book *b)
{
	struct book_entry *first = NULL;
	struct book_entry *e, *next;
	unsigned count = 0;

	HASH_ITER (hh, b->entries, e, next) {
		if (e->banned_until_ms == 0)
			continue;
		count++;
		if (!first || e->banned_until_ms < first->banned_until_ms)
			first = e;
	}
	if (count > BOOK_BANS_MAX)
		book_ban(b, &first->record.key, 0);
}

void book_ban(struct book *b, const struct public_key *key, uint64_t until_ms)
{
	struct book_entry *e = book_get(b, key);

	e->banned_until_ms = until_ms;
	e->ban_reason[0] = '\0';
	b->changed = true;
	if (until_ms > 0)
		limit_bans(b);
	else
		drop_if_empty(b, e);
}

void book_explain_ban(struct book *b, const struct public_key *key,
		      const char *reason)
{
	struct book_entry *e = book_find(b, key);
	char text[WIRE_TEXT_BYTES_MAX];
	const struct bytes plain = wire_text(text, reason);

	if (!e || e->banned_until_ms == 0)
		return;
	snprintf(e->ban_reason, sizeof(e->ban_reason), "%.*s", (int)plain.size,
		 text);
	b->changed = true;
}

bool book_pardon(struct book *b, const struct public_key *key)
{
	const struct book_entry *e = book_find(b, key);

	if (!e || !e->ban_reason[0])
		return false;
	book_ban(b, key, 0);
	return true;
}

bool book_is_banned(const struct book *b, const struct public_key *key,
		    uint64_t now_ms)
{
	const struct book_entry *e = book_find(b, key);

	return e && e->banned_until_ms > now_ms;
}

bool book_remove(struct book *b, const struct public_key *key)
{
	struct book_entry *e = book_find(b, key);

	if (!e || !(e->is_added || e->is_remembered || book_has_address(e)))
		return false;
	e->is_added = false;
	e->is_removed = e->is_bootstrap;
	memset(e->record.host, 0, sizeof(e->record.host));
	memset(e->configured_host, 0, sizeof(e->configured_host));
	e->forgotten = true;
	e->is_remembered = false;
	b->changed = b->is_urgent = true;
	drop_if_empty(b, e);
	return true;
}

void book_expire_removals(struct book *b)
{
	struct book_entry *e, *next;

	HASH_ITER (hh, b->entries, e, next) {
		if (!e->is_removed || e->is_bootstrap)
			continue;
		e->is_removed = false;
		b->changed = true;
		drop_if_empty(b, e);
	}
}
