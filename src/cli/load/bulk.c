#include "cli/load/bulk.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/render.h"
#include "cli/core/retry.h"
#include "crypto/hash.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define SUBMIT_TIMEOUT_MS 120000u
#define RETRY_MS	  100u
#define TRIES_MAX	  300u
/* A node refuses what waits in its connection after an overload has begun, so
 * little should wait there. The default --in-flight fits into this size. */
#define UNSENT_BYTES_MAX ((size_t)512 * 1024)
/* After `busy`, so many more items than the nodes have accepted are sent. */
#define PROBE_ITEMS 256u
#define REDIAL_MS   250u
/* With no node left, as after a restart of all. */
#define ALONE_MS 10000u

struct secret_key *bulk_key(const char *text)
{
	struct secret_key *key;
	struct hash seed;

	hash_bytes(&seed, "bcai-gov/test-key/1", text, strlen(text));
	key = secret_key_from_seed(seed.b);
	secret_wipe(&seed, sizeof(seed));
	return key;
}

/* --- Items --- */

void bulk_init(struct bulk *b, const struct hash *genesis,
	       uint64_t valid_until_ms)
{
	memset(b, 0, sizeof(*b));
	b->genesis = *genesis;
	b->valid_until_ms = valid_until_ms;
	b->arena = mem_alloc(sizeof(*b->arena));
	arena_init(b->arena, CODEC_TX_ARENA_BYTES);
}

void bulk_clear(struct bulk *b)
{
	for (uint32_t i = 0; i < b->count; i++)
		free(b->items[i].line);
	b->count = 0;
}

void bulk_fini(struct bulk *b)
{
	bulk_clear(b);
	free(b->items);
	arena_fini(b->arena);
	free(b->arena);
}

enum err bulk_add(struct bulk *b, const struct secret_key *key, uint64_t nonce,
		  const struct payload *payload, struct err_text *text)
{
	struct codec_tx_request request = {key, &b->genesis, payload, nonce,
					   b->valid_until_ms};
	struct bulk_item *item;
	struct bytes raw;
	struct hash id;
	size_t room;
	enum err e;

	arena_reset(b->arena);
	e = codec_tx_sign(&raw, &id, b->arena, &request, text);
	if (e)
		return e;
	if (b->count == b->capacity) {
		b->capacity = b->capacity ? 2 * b->capacity : 1024;
		b->items =
			mem_resize(b->items, b->capacity * sizeof(*b->items));
	}
	item = &b->items[b->count];
	memset(item, 0, sizeof(*item));
	room = ADMIN_SUBMIT_LINE_BYTES(raw.size);
	item->line = mem_alloc(room);
	item->lane = b->count;
	item->size = (uint32_t)admin_submit_line(item->line, room, b->count,
						 raw, true, SUBMIT_TIMEOUT_MS);
	hex_encode(item->tx, id.b, HASH_BYTES);
	b->count++;
	return ERR_OK;
}

struct bytes bulk_item_hex(const struct bulk_item *item)
{
	static const char BEFORE[] = "\"tx\":\"";
	const char *hex =
		memmem(item->line, item->size, BEFORE, sizeof(BEFORE) - 1);
	const char *end;

	assert(hex);
	hex += sizeof(BEFORE) - 1;
	end = memchr(hex, '"', item->size - (size_t)(hex - item->line));
	assert(end);
	return (struct bytes){(const uint8_t *)hex, (size_t)(end - hex)};
}

/* --- Sending --- */

struct retry {
	uint32_t item;
	uint64_t at_us;
};

struct sender {
	struct bulk *bulk;
	struct bulk_run *run;
	struct admin_client *clients[NETWORK_NODES_MAX]; /* NULL: lost */
	struct pollfd polls[NETWORK_NODES_MAX];
	const char *sockets[NETWORK_NODES_MAX];
	uint32_t client_count, open_count;
	uint64_t redial_us, lost_us; /* when to dial, and when the last went */
	uint64_t paused_us;	     /* the end of a pause after `busy`, or 0 */
	uint64_t final_us;	     /* the last finalisation, or 0 */
	uint32_t next;		     /* first item never sent */
	uint32_t oldest;	     /* no item before it is unfinished */
	uint32_t window;       /* the limit of `flying`; lowered by `busy` */
	uint32_t flying;       /* sent and unanswered */
	struct retry *retries; /* a ring, in order of time */
	uint32_t retry_head, retry_count, retry_room;
};

static enum err connect_all(struct sender *s, struct err_text *text)
{
	const struct network *net = s->run->net;
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < net->count; i++) {
		struct admin_client **c = &s->clients[s->client_count];

		if (net->nodes[i].observer ||
		    !network_is_running(&net->nodes[i]))
			continue;
		e = admin_client_open(c, net->nodes[i].socket, text);
		if (e)
			break;
		s->sockets[s->client_count] = net->nodes[i].socket;
		s->polls[s->client_count++].fd = admin_client_fd(*c);
	}
	s->open_count = s->client_count;
	if (!e && s->client_count == 0)
		e = err_set(text, ERR_UNREACHABLE,
			    "no validator of the network is running");
	return e;
}

static void send_item(struct sender *s, uint32_t index)
{
	struct bulk_item *item = &s->bulk->items[index];

	item->via = item->lane % s->client_count;
	while (!s->clients[item->via])
		item->via = (item->via + 1) % s->client_count;
	admin_client_queue(s->clients[item->via], item->line, item->size);
	item->state = BULK_SENT;
	item->tries++;
	s->flying++;
}

static int by_item(const void *a, const void *b)
{
	const uint32_t x = ((const struct retry *)a)->item;
	const uint32_t y = ((const struct retry *)b)->item;

	return (x > y) - (x < y);
}

/* Repeat the refused items in their original order, because an account's later
 * ballot would invalidate its earlier ballot. */
static void end_pause(struct sender *s)
{
	struct retry *sorted = mem_alloc(s->retry_room * sizeof(*sorted));

	for (uint32_t i = 0; i < s->retry_count; i++)
		sorted[i].item =
			s->retries[(s->retry_head + i) % s->retry_room].item;
	qsort(sorted, s->retry_count, sizeof(*sorted), by_item);
	free(s->retries);
	s->retries = sorted;
	s->retry_head = 0;
	s->paused_us = 0;
	if (s->window > s->flying + PROBE_ITEMS)
		s->window = s->flying + PROBE_ITEMS;
}

static bool may_send(const struct sender *s)
{
	for (uint32_t i = 0; i < s->client_count; i++) {
		if (s->clients[i] &&
		    admin_client_unsent(s->clients[i]) > UNSENT_BYTES_MAX)
			return false;
	}
	return s->flying < s->window;
}

static bool is_within_span(struct sender *s)
{
	const struct bulk_item *items = s->bulk->items;

	while (s->oldest < s->next && items[s->oldest].state != BULK_WAITING &&
	       items[s->oldest].state != BULK_SENT)
		s->oldest++;
	return s->run->span == 0 || s->next - s->oldest < s->run->span;
}

/* Send what is due; returns how long until the next is, in microseconds. */
static uint64_t send_due(struct sender *s, uint64_t now)
{
	struct bulk_run *run = s->run;
	uint64_t wait = 1000000;

	if (s->open_count == 0)
		return REDIAL_MS * 1000;
	if (now < s->paused_us)
		return s->paused_us - now;
	if (s->paused_us)
		end_pause(s);
	while (s->retry_count > 0 && may_send(s)) {
		struct retry *r = &s->retries[s->retry_head];

		if (r->at_us > now) {
			wait = r->at_us - now;
			break;
		}
		s->retry_head = (s->retry_head + 1) % s->retry_room;
		s->retry_count--;
		send_item(s, r->item);
	}
	while (s->next < s->bulk->count && may_send(s) && is_within_span(s)) {
		struct bulk_item *item = &s->bulk->items[s->next];

		item->due_us = now;
		if (run->rate)
			item->due_us = run->started_us +
				       s->next * UINT64_C(1000000) / run->rate;
		if (item->due_us > now) {
			if (item->due_us - now < wait)
				wait = item->due_us - now;
			break;
		}
		send_item(s, s->next++);
		run->sent_us = now;
	}
	return wait;
}

static bool worth_another_try(int code)
{
	return code == ERR_NONCE_TOO_FAR ||
	       retry_covers(RETRY_EARLY | RETRY_CLOSING,
			    error_from_number(code));
}

static void try_again(struct sender *s, struct bulk_item *item, uint64_t now)
{
	uint32_t at = (s->retry_head + s->retry_count) % s->retry_room;

	s->retries[at] = (struct retry){(uint32_t)(item - s->bulk->items),
					now + RETRY_MS * 1000};
	s->retry_count++;
	item->state = BULK_WAITING;
}

/* A node that ended had sent it on: by now it is final, and this node says that
 * its nonce was used. What became of it stands in its block. */
static void ask_outcome(struct sender *s, struct bulk_item *item)
{
	admin_client_request(s->clients[item->via],
			     (uint64_t)(item - s->bulk->items), "tx.get",
			     cli_params_text("tx", item->tx));
}

static void finish(struct sender *s, struct bulk_item *item, uint64_t now,
		   enum bulk_state state)
{
	if (item->state != BULK_SENT)
		return;
	if (state == BULK_REFUSED &&
	    error_leaves_outcome_unknown(error_from_number(item->code)))
		item->may_be_held = true;
	if (item->may_be_held && item->code == ERR_REPLAY) {
		ask_outcome(s, item);
		return;
	}
	s->flying--;
	/* An overloaded network that makes progress gets to every item. */
	if (now < s->paused_us && now < s->final_us + s->run->timeout_ms * 1000)
		item->tries = 0;
	if (state == BULK_REFUSED && worth_another_try(item->code) &&
	    item->tries < TRIES_MAX) {
		try_again(s, item, now);
		return;
	}
	item->state = state;
	item->done_us = now;
	if (state == BULK_FINAL) {
		s->run->final++;
		s->final_us = now;
		s->window += s->window < s->run->in_flight;
	} else if (item->may_be_held) {
		item->state = BULK_UNKNOWN;
		item->code = ERR_TIMEOUT;
		s->run->unknown++;
	} else {
		s->run->refused++;
	}
}

/* Further items would only add to the load of a busy node. */
static void pause_if_busy(struct sender *s, const json_t *error, uint64_t now)
{
	const json_int_t code =
		json_integer_value(json_object_get(error, "code"));
	const uint64_t pause_ms = json_get_number(
		json_object_get(error, "data"), "retry_after_ms");

	if (code == ERR_BUSY && now >= s->paused_us)
		s->paused_us = now + pause_ms * 1000;
}

/* An answer that is not in our server's usual words. */
static void take_slowly(struct sender *s, struct bytes line, uint64_t now)
{
	json_t *o = json_loadb((const char *)line.data, line.size, 0, NULL);
	const json_t *result = json_object_get(o, "result");
	const json_t *outcome = json_object_get(result, "result");
	uint64_t id;

	if (json_get_u64(json_object_get(o, "id"), &id) &&
	    id < s->bulk->count) {
		struct bulk_item *item = &s->bulk->items[id];

		item->code = (int)json_integer_value(json_object_get(
			result ? outcome : json_object_get(o, "error"),
			"code"));
		item->proposal = (uint32_t)json_get_number(result, "proposal");
		item->height = json_get_number(result, "height");
		pause_if_busy(s, json_object_get(o, "error"), now);
		finish(s, item, now, result ? BULK_FINAL : BULK_REFUSED);
	}
	json_decref(o);
}

/* {"jsonrpc":"2.0","id":N,"result":{"tx":"…","height":"H","index":I,"result":
 * {"code":0,"name":"ok"}}}: thousands of these come in a second. */
static bool take_fast(struct sender *s, struct bytes line, uint64_t now)
{
	static const char HEAD[] = ADMIN_LINE_HEAD;
	static const char RESULT[] = ",\"result\":{\"tx\":\"";
	static const char HEIGHT[] = "\",\"height\":\"";
	static const char TAIL[] = "\"result\":{\"code\":0,\"name\":\"ok\"}}}";
	const char *at = (const char *)line.data, *end = at + line.size;
	struct bulk_item *item;
	uint64_t id = 0, height = 0;

	if (line.size < 160 || memcmp(at, HEAD, sizeof(HEAD) - 1) != 0 ||
	    memcmp(end - (sizeof(TAIL) - 1), TAIL, sizeof(TAIL) - 1) != 0)
		return false;
	for (at += sizeof(HEAD) - 1; *at >= '0' && *at <= '9'; at++)
		id = id * 10 + (uint64_t)(*at - '0');
	if (at + sizeof(RESULT) + 2 * HASH_BYTES + sizeof(HEIGHT) > end ||
	    memcmp(at, RESULT, sizeof(RESULT) - 1) != 0 || id >= s->bulk->count)
		return false;
	at += sizeof(RESULT) - 1 + 2 * HASH_BYTES;
	if (memcmp(at, HEIGHT, sizeof(HEIGHT) - 1) != 0)
		return false;
	for (at += sizeof(HEIGHT) - 1; *at >= '0' && *at <= '9'; at++)
		height = height * 10 + (uint64_t)(*at - '0');
	item = &s->bulk->items[id];
	item->code = 0;
	item->height = height;
	finish(s, item, now, BULK_FINAL);
	return true;
}

/* What had no answer yet goes through another node: a transaction is applied
 * once, however many have it, and each tells its outcome. */
static void lose_client(struct sender *s, uint32_t lost, uint64_t now)
{
	admin_client_close(&s->clients[lost]);
	s->polls[lost].fd = -1;
	s->open_count--;
	s->run->lost++;
	s->lost_us = now;
	s->redial_us = now + REDIAL_MS * 1000;
	for (uint32_t i = 0; i < s->next; i++) {
		struct bulk_item *item = &s->bulk->items[i];

		if (item->state != BULK_SENT || item->via != lost)
			continue;
		s->flying--;
		item->may_be_held = true;
		try_again(s, item, now);
	}
}

/* A node that was lost may be back. */
static void redial(struct sender *s, uint64_t now)
{
	struct err_text unused;

	if (s->open_count == s->client_count || now < s->redial_us)
		return;
	s->redial_us = now + REDIAL_MS * 1000;
	for (uint32_t i = 0; i < s->client_count; i++) {
		if (s->clients[i] ||
		    admin_client_open(&s->clients[i], s->sockets[i], &unused))
			continue;
		s->polls[i].fd = admin_client_fd(s->clients[i]);
		s->open_count++;
	}
}

static enum err pump_all(struct sender *s, struct err_text *text)
{
	uint64_t now = clock_mono_us();

	for (uint32_t i = 0; i < s->client_count; i++) {
		struct bytes line;
		enum err e;

		if (!s->clients[i])
			continue;
		e = admin_client_pump(s->clients[i]);
		now = clock_mono_us();
		while (admin_client_line(s->clients[i], &line)) {
			if (!take_fast(s, line, now))
				take_slowly(s, line, now);
		}
		if (e)
			lose_client(s, i, now);
	}
	redial(s, now);
	return s->open_count > 0 || now - s->lost_us < ALONE_MS * 1000
		       ? ERR_OK
		       : err_set(text, ERR_UNREACHABLE,
				 "lost the connection to every node");
}

/* Time is up: what was never sent will not be. */
static void drop_unsent(struct sender *s)
{
	struct bulk *b = s->bulk;

	while (b->count > s->next)
		free(b->items[--b->count].line);
}

/* Linux ends a poll late by a thousandth of its time or more, which would count
 * as latency. So this one ends early, and a short one follows. */
static void wait_some(struct sender *s, uint64_t until_us)
{
	uint64_t now = clock_mono_us();
	uint64_t wait_us = until_us > now ? (until_us - now) * 127 / 128 : 0;
	struct timespec t = {(time_t)(wait_us / 1000000),
			     (long)(wait_us % 1000000) * 1000};

	for (uint32_t i = 0; i < s->client_count; i++) {
		s->polls[i].events = POLLIN;
		if (s->clients[i] && admin_client_unsent(s->clients[i]) > 0)
			s->polls[i].events |= POLLOUT;
	}
	ppoll(s->polls, s->client_count, &t, NULL);
}

static uint32_t count_done(const struct bulk_run *run)
{
	return run->final + run->refused + run->unknown;
}

static void note_unknown(const struct bulk *b, const struct cli *cli)
{
	const char *first = NULL;
	uint32_t count = 0;

	for (uint32_t i = 0; i < b->count; i++) {
		const struct bulk_item *item = &b->items[i];
		const bool is_unknown =
			item->state == BULK_SENT ||
			(item->may_be_held && item->state != BULK_FINAL);

		if (is_unknown && count++ == 0)
			first = item->tx;
	}
	if (first)
		cli_note(cli,
			 "transactions with an unknown outcome: %" PRIu32
			 "; the first is %s; they may still be finalised, so "
			 "repeat the run on a new test network",
			 count, first);
}

static enum err send_all(struct sender *s, struct err_text *text)
{
	struct bulk_run *run = s->run;
	struct progress progress;
	uint64_t last_us = clock_mono_us();
	uint32_t last_done = 0;

	if (run->what)
		progress_begin(&progress, run->cli, run->what, "tx",
			       s->bulk->count);
	run->started_us = last_us;
	while (count_done(run) < s->bulk->count) {
		uint32_t done = count_done(run);
		uint64_t now = clock_mono_us();
		uint64_t wait = send_due(s, now);
		enum err e = pump_all(s, text);

		if (e)
			return e;
		if (run->limit_ms &&
		    now - run->started_us > run->limit_ms * 1000)
			drop_unsent(s);
		if (done != last_done || s->flying == 0)
			last_us = now;
		last_done = done;
		if (now - last_us > run->timeout_ms * 1000)
			return err_set(text, ERR_TIMEOUT,
				       "timeout: %" PRIu32
				       " transactions received no response",
				       s->flying);
		if (run->what)
			progress_step(&progress, done);
		if (count_done(run) == done)
			wait_some(s, now + wait);
	}
	run->ended_us = clock_mono_us();
	progress.total = s->bulk->count;
	if (run->what)
		progress_end(&progress, s->bulk->count);
	return ERR_OK;
}

enum err bulk_send(struct bulk *b, struct bulk_run *run, struct err_text *text)
{
	struct sender *s = mem_alloc(sizeof(*s));
	enum err e;

	run->final = run->refused = run->unknown = run->lost = 0;
	s->bulk = b;
	s->run = run;
	s->window = run->in_flight;
	s->retry_room = b->count + 1;
	s->retries = mem_alloc(s->retry_room * sizeof(*s->retries));
	e = connect_all(s, text);
	if (!e && b->count > 0)
		e = send_all(s, text);
	if (e)
		run->ended_us = clock_mono_us();
	for (uint32_t i = 0; i < s->client_count; i++)
		admin_client_close(&s->clients[i]);
	note_unknown(b, run->cli);
	free(s->retries);
	free(s);
	return e;
}
