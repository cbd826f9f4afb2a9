#include "net/zap.h"

#include "base/arena.h"
#include "base/bucket.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/log.h"
#include "crypto/keyed_uthash.h"

#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zmq.h>

#define ZAP_ENDPOINT "inproc://zeromq.zap.01"
#define ZAP_FRAMES                                                             \
	7 /* version, id, domain, address, routing id, mechanism,              \
	   * key */
#define ZAP_ID_BYTES 255

#define REFUSALS   64u
#define PROBE_USER "probe:"
/* The rate of probes from one IPv4 address or IPv6 /64 prefix. */
#define SOURCE_BUCKETS 256u
#define SOURCE_PER_S   2u
#define SOURCE_BURST   8u
#define WATCH_PAUSE_MS 10u
/* Longer than the life of a connection without a message; see incoming.h. */
#define WATCH_MS 15000u

struct probe_gate {
	uint8_t key[CURVE_KEY_BYTES];
	void (*watch)(void *context); /* NULL: there is no key */
	void *context;
	uint32_t allowed;
	/* Only for the handler's thread: */
	struct bucket sources[SOURCE_BUCKETS];
	uint64_t serial;
	uint64_t watch_at_ms, watch_until_ms; /* 0: no probe is open */
};

struct zap_entry {
	uint8_t key[CURVE_KEY_BYTES];
	bool known;
	uint32_t listings;
	uint64_t banned_until_ms;
	UT_hash_handle hh;
};

struct zap {
	void *socket; /* Used and closed by the thread. */
	pthread_t thread;
	pthread_mutex_t lock; /* Over all below. */
	struct zap_entry *entries;
	uint8_t *certified;
	size_t certified_count;
	bool admit_strangers;
	uint32_t strangers_per_s;
	uint64_t tokens_milli; /* strangers that may come now, times 1000 */
	uint64_t refilled_ms;
	struct zap_counters counters;
	uint8_t refusals[REFUSALS][CURVE_KEY_BYTES]; /* a ring */
	struct probe_gate probes;
};

struct zap_request {
	uint8_t id[ZAP_ID_BYTES];
	size_t id_size;
	uint8_t key[CURVE_KEY_BYTES];
	bool sound; /* CURVE, our domain, a key */
	char address[INET6_ADDRSTRLEN];
	uint64_t probe; /* the serial number, if admitted as a probe */
};

static bool take_stranger_token(struct zap *z)
{
	uint64_t now = clock_mono_ms();
	uint64_t most = (uint64_t)z->strangers_per_s * 1000;

	z->tokens_milli += (now - z->refilled_ms) * z->strangers_per_s;
	z->refilled_ms = now;
	if (z->tokens_milli > most)
		z->tokens_milli = most;
	if (z->tokens_milli < 1000)
		return false;
	z->tokens_milli -= 1000;
	return true;
}

static bool is_certified(const struct zap *z, const uint8_t *key)
{
	for (size_t i = 0; i < z->certified_count; i++) {
		if (memcmp(z->certified + i * CURVE_KEY_BYTES, key,
			   CURVE_KEY_BYTES) == 0)
			return true;
	}
	return false;
}

static bool is_known(const struct zap *z, const struct zap_entry *e,
		     const uint8_t *key)
{
	return (e && (e->known || e->listings > 0)) || is_certified(z, key);
}

static unsigned source_bucket(const char *address)
{
	struct in6_addr source = {0};
	unsigned hash;

	if (inet_pton(AF_INET, address, &source) != 1 &&
	    inet_pton(AF_INET6, address, &source) == 1 &&
	    !IN6_IS_ADDR_V4MAPPED(&source))
		memset(source.s6_addr + 8, 0, 8);
	HASH_VALUE(&source, sizeof(source), hash);
	return hash % SOURCE_BUCKETS;
}

static bool admit_probe(struct probe_gate *g, struct zap_request *r)
{
	const uint64_t now_ms = clock_mono_ms();

	if (g->allowed == 0 ||
	    !bucket_take(&g->sources[source_bucket(r->address)], now_ms, 1,
			 SOURCE_PER_S, SOURCE_BURST))
		return false;
	g->allowed--;
	g->watch_until_ms = now_ms + WATCH_MS;
	r->probe = ++g->serial;
	return true;
}

static const char *decide(struct zap *z, struct zap_request *r)
{
	const char *status = "300";
	struct zap_entry *e;

	if (!r->sound)
		return "400";
	pthread_mutex_lock(&z->lock);
	HASH_FIND(hh, z->entries, r->key, sizeof(r->key), e);
	if (z->probes.watch &&
	    memcmp(r->key, z->probes.key, sizeof(r->key)) == 0) {
		status = admit_probe(&z->probes, r) ? "200" : "300";
	} else if (e && e->banned_until_ms > clock_wall_ms()) {
		status = "400";
		z->counters.banned++;
	} else if (is_known(z, e, r->key) ||
		   (z->admit_strangers && take_stranger_token(z))) {
		status = "200";
		z->counters.admitted++;
	} else {
		memcpy(z->refusals[z->counters.refused++ % REFUSALS], r->key,
		       sizeof(r->key));
	}
	pthread_mutex_unlock(&z->lock);
	return status;
}

static bool frame_is(zmq_msg_t *m, const char *text)
{
	return zmq_msg_size(m) == strlen(text) &&
	       memcmp(zmq_msg_data(m), text, strlen(text)) == 0;
}

static void take_frame(struct zap_request *r, int index, zmq_msg_t *m)
{
	size_t size = zmq_msg_size(m);

	if (index == 0 && !frame_is(m, "1.0"))
		r->sound = false;
	if (index == 1 && size <= sizeof(r->id)) {
		memcpy(r->id, zmq_msg_data(m), size);
		r->id_size = size;
	}
	if (index == 2 && !frame_is(m, ZAP_DOMAIN))
		r->sound = false;
	if (index == 3 && size < sizeof(r->address))
		memcpy(r->address, zmq_msg_data(m), size);
	if (index == 5 && !frame_is(m, "CURVE"))
		r->sound = false;
	if (index == 6 && size == sizeof(r->key))
		memcpy(r->key, zmq_msg_data(m), size);
	else if (index == 6)
		r->sound = false;
}

/* False when the context is shutting down. */
static bool read_request(struct zap *z, struct zap_request *r)
{
	int count = 0;
	int more = 1;

	memset(r, 0, sizeof(*r));
	r->sound = true;
	while (more) {
		zmq_msg_t m;

		zmq_msg_init(&m);
		if (zmq_msg_recv(&m, z->socket, 0) < 0) {
			zmq_msg_close(&m);
			if (errno == EINTR)
				continue;
			return false;
		}
		take_frame(r, count++, &m);
		more = zmq_msg_more(&m);
		zmq_msg_close(&m);
	}
	if (count != ZAP_FRAMES)
		r->sound = false;
	return true;
}

static void reply(struct zap *z, const struct zap_request *r,
		  const char *status)
{
	char user[ZAP_USER_ID_BYTES] = "";

	if (r->probe > 0)
		snprintf(user, sizeof(user), PROBE_USER "%" PRIu64, r->probe);
	else if (strcmp(status, "200") == 0)
		hex_encode(user, r->key, sizeof(r->key));
	zmq_send(z->socket, "1.0", 3, ZMQ_SNDMORE);
	zmq_send(z->socket, r->id, r->id_size, ZMQ_SNDMORE);
	zmq_send(z->socket, status, 3, ZMQ_SNDMORE);
	zmq_send(z->socket, "", 0, ZMQ_SNDMORE);
	zmq_send(z->socket, user, strlen(user), ZMQ_SNDMORE);
	zmq_send(z->socket, "", 0, 0);
}

/* Watch until a request arrives. This thread does so because the event loop can
 * stall, and it pauses long enough to spend a tenth of its time at most. */
static void watch_probes(struct zap *z)
{
	zmq_pollitem_t request = {.socket = z->socket, .events = ZMQ_POLLIN};
	struct probe_gate *g = &z->probes;

	while (g->watch_until_ms > 0) {
		const uint64_t now_ms = clock_mono_ms();
		int ready;

		if (now_ms >= g->watch_at_ms) {
			g->watch(g->context);
			g->watch_at_ms =
				now_ms +
				WATCH_PAUSE_MS * (1 + clock_mono_ms() - now_ms);
			if (now_ms > g->watch_until_ms)
				g->watch_until_ms = 0;
		}
		ready = zmq_poll(&request, 1, WATCH_PAUSE_MS);
		if (ready > 0 || (ready < 0 && errno != EINTR))
			return;
	}
}

static void *run(void *argument)
{
	struct zap *z = argument;
	struct zap_request r;

	while (read_request(z, &r)) {
		reply(z, &r, decide(z, &r));
		watch_probes(z);
	}
	zmq_close(z->socket);
	return NULL;
}

enum err zap_start(struct zap **out, void *context, bool admit_strangers,
		   uint32_t strangers_per_s)
{
	struct zap *z = mem_alloc(sizeof(*z));

	z->admit_strangers = admit_strangers;
	z->strangers_per_s = strangers_per_s;
	z->tokens_milli = (uint64_t)strangers_per_s * 1000;
	z->refilled_ms = clock_mono_ms();
	pthread_mutex_init(&z->lock, NULL);
	z->socket = zmq_socket(context, ZMQ_REP);
	if (!z->socket)
		goto failed;
	if (zmq_bind(z->socket, ZAP_ENDPOINT) != 0 ||
	    pthread_create(&z->thread, NULL, run, z) != 0) {
		zmq_close(z->socket);
		goto failed;
	}
	*out = z;
	return ERR_OK;
failed:
	log_error(NET,
		  "failed to start the handler that authenticates peers: %s",
		  zmq_strerror(errno));
	pthread_mutex_destroy(&z->lock);
	free(z);
	return ERR_IO;
}

void zap_stop(struct zap **zap)
{
	struct zap *z = *zap;
	struct zap_entry *e, *next;

	if (!z)
		return;
	pthread_join(z->thread, NULL);
	HASH_ITER (hh, z->entries, e, next) {
		HASH_DEL(z->entries, e);
		free(e);
	}
	pthread_mutex_destroy(&z->lock);
	free(z->certified);
	free(z);
	*zap = NULL;
}

/* With the lock held. */
static struct zap_entry *entry_of(struct zap *z, const uint8_t *key)
{
	struct zap_entry *e;

	HASH_FIND(hh, z->entries, key, CURVE_KEY_BYTES, e);
	if (e)
		return e;
	e = mem_alloc(sizeof(*e));
	memcpy(e->key, key, CURVE_KEY_BYTES);
	HASH_ADD(hh, z->entries, key, CURVE_KEY_BYTES, e);
	return e;
}

static void drop_if_plain(struct zap *z, struct zap_entry *e)
{
	if (e->known || e->listings > 0 || e->banned_until_ms > 0)
		return;
	HASH_DEL(z->entries, e);
	free(e);
}

void zap_know(struct zap *z, const uint8_t key[CURVE_KEY_BYTES])
{
	pthread_mutex_lock(&z->lock);
	entry_of(z, key)->known = true;
	pthread_mutex_unlock(&z->lock);
}

void zap_forget(struct zap *z, const uint8_t key[CURVE_KEY_BYTES])
{
	struct zap_entry *e;

	pthread_mutex_lock(&z->lock);
	e = entry_of(z, key);
	e->known = false;
	drop_if_plain(z, e);
	pthread_mutex_unlock(&z->lock);
}

void zap_list(struct zap *z, const uint8_t key[CURVE_KEY_BYTES], bool adds)
{
	struct zap_entry *e;

	pthread_mutex_lock(&z->lock);
	e = entry_of(z, key);
	e->listings = adds ? e->listings + 1 : e->listings - 1;
	drop_if_plain(z, e);
	pthread_mutex_unlock(&z->lock);
}

void zap_set_certified(struct zap *z, uint8_t *keys, size_t count)
{
	pthread_mutex_lock(&z->lock);
	free(z->certified);
	z->certified = keys;
	z->certified_count = count;
	pthread_mutex_unlock(&z->lock);
}

void zap_ban(struct zap *z, const uint8_t key[CURVE_KEY_BYTES],
	     uint64_t until_ms)
{
	struct zap_entry *e;

	pthread_mutex_lock(&z->lock);
	e = entry_of(z, key);
	e->banned_until_ms = until_ms;
	drop_if_plain(z, e);
	pthread_mutex_unlock(&z->lock);
}

bool zap_admits(struct zap *z, const char *user_id)
{
	uint8_t key[CURVE_KEY_BYTES];
	struct zap_entry *e;
	bool admits;

	if (!hex_decode(key, sizeof(key), user_id, strlen(user_id)))
		return false;
	pthread_mutex_lock(&z->lock);
	HASH_FIND(hh, z->entries, key, sizeof(key), e);
	admits = is_known(z, e, key) &&
		 !(e && e->banned_until_ms > clock_wall_ms());
	pthread_mutex_unlock(&z->lock);
	return admits;
}

bool zap_take_refusal(struct zap *z, const uint8_t key[CURVE_KEY_BYTES])
{
	bool is_found = false;

	pthread_mutex_lock(&z->lock);
	for (size_t i = 0; i < REFUSALS; i++) {
		if (memcmp(z->refusals[i], key, CURVE_KEY_BYTES) != 0)
			continue;
		memset(z->refusals[i], 0, CURVE_KEY_BYTES);
		is_found = true;
	}
	pthread_mutex_unlock(&z->lock);
	return is_found;
}

void zap_set_probe_key(struct zap *z, const uint8_t key[CURVE_KEY_BYTES],
		       void (*watch)(void *context), void *context)
{
	pthread_mutex_lock(&z->lock);
	memcpy(z->probes.key, key, CURVE_KEY_BYTES);
	z->probes.watch = watch;
	z->probes.context = context;
	pthread_mutex_unlock(&z->lock);
}

void zap_allow_probes(struct zap *z, uint32_t count)
{
	pthread_mutex_lock(&z->lock);
	z->probes.allowed = count;
	pthread_mutex_unlock(&z->lock);
}

uint64_t zap_probe_serial(const char *user_id)
{
	const size_t size = strlen(PROBE_USER);

	return strncmp(user_id, PROBE_USER, size) == 0
		       ? strtoull(user_id + size, NULL, 10)
		       : 0;
}

void zap_count(struct zap *z, struct zap_counters *out)
{
	pthread_mutex_lock(&z->lock);
	*out = z->counters;
	pthread_mutex_unlock(&z->lock);
}
