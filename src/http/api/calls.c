/* Fair queue and short-lived cache for calls to the node.
 *
 * A call is queued, then sent, and its result may then be cached for identical
 * requests.
 *
 * Calls are scheduled in rounds. A client's call goes into the round after its
 * previous call, so an occasional client overtakes the backlog of a busy
 * client. A large call takes the node longer, so its client then skips some
 * rounds. */
#include "http/api/calls.h"

#include "admin/json/json.h"
#include "admin/server/public.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "crypto/keyed_uthash.h"
#include "http/transport/head.h"
#include "http/api/link.h"

#include <inttypes.h>
#include <stdatomic.h>
#include <utlist.h>

#define UNREAD_ROUNDS 16u   /* also limits one client's unread lines */
#define UNREAD_MAX    128u  /* lines that the node has not read yet */
#define ROUNDS	      4096u /* also limits one client's queued calls */
#define QUEUED_MAX    8192u /* above this, only clients with no backlog */
#define ROUND_BYTES   8192u /* request and response bytes per round */
#define KEEP_MS	      200u  /* results also depend on time and peers */
#define KEPT_BYTES    (8u << 20)
#define BUSY_RETRY_MS 1000u

struct call {
	struct buffer *text; /* method and parameters */
	uint64_t round;
	uint64_t id; /* 0 until it is sent */
	uint64_t generation, sent_ms;
	struct buffer *result; /* set once it is cached */
	struct waiter *waiters;
	bool is_shared;		  /* it is in `by_text` */
	struct call *prev, *next; /* in its round, or in the cache */
	UT_hash_handle by_text, by_id;
};

struct calls {
	struct ev_loop *loop;
	struct calls_hooks hooks;
	struct link *link;
	struct call *rounds[ROUNDS], *by_text, *by_id, *kept;
	uint64_t round; /* current round; no earlier round has calls */
	uint64_t sent_rounds[UNREAD_MAX]; /* by id */
	uint64_t last_id, queued, unread;
	size_t kept_bytes;
	_Atomic uint64_t generation;
};

/* --- Responses --- */

static struct answer wrap_error(const json_t *error)
{
	const json_t *code = json_object_get(error, "code");
	const json_t *data = json_object_get(error, "data");
	struct answer a = {
		.code = error_from_number((int)json_integer_value(code)),
		.retry_after_ms =
			(uint32_t)json_get_number(data, "retry_after_ms"),
		.body = buffer_new("", 0),
	};

	buffer_print(a.body, "{\"error\":");
	buffer_add_json(a.body, error);
	buffer_print(a.body, "}");
	return a;
}

/* The general hints of these errors describe the admin socket's framing. */
static const char *http_hint(enum err code)
{
	if (code == ERR_RPC_PARSE)
		return "send the parameters as one JSON object in the request "
		       "body";
	if (code == ERR_RPC_TOO_LARGE)
		return "split it into smaller requests; the limit for a "
		       "request body is 1023 KiB";
	return NULL;
}

struct answer answer_of_error(enum err code, const char *text,
			      uint32_t retry_after_ms)
{
	json_t *error = rpc_error_value(code, text, retry_after_ms, 0);
	const char *hint = http_hint(code);
	struct answer a;

	if (hint)
		json_put(json_object_get(error, "data"), "hint",
			 json_string(hint));
	a = wrap_error(error);
	json_decref(error);
	return a;
}

json_t *answer_result(const struct answer *answer)
{
	return answer->code
		       ? NULL
		       : json_loads(answer->body->data, JSON_ALLOW_NUL, NULL);
}

/* --- Sharing --- */

static void unshare_call(struct calls *all, struct call *c)
{
	if (c->is_shared)
		HASH_DELETE(by_text, all->by_text, c);
	c->is_shared = false;
}

static void call_free(struct calls *all, struct call *c)
{
	unshare_call(all, c);
	buffer_drop(&c->text);
	buffer_drop(&c->result);
	free(c);
}

static bool is_fresh(const struct calls *all, const struct call *c)
{
	return c->id == 0 || (c->generation == all->generation &&
			      clock_mono_ms() - c->sent_ms < KEEP_MS);
}

static void forget_stale(struct calls *all)
{
	while (all->kept &&
	       (all->kept_bytes > KEPT_BYTES || !is_fresh(all, all->kept))) {
		struct call *c = all->kept;

		DL_DELETE(all->kept, c);
		all->kept_bytes -= c->text->size + c->result->size;
		call_free(all, c);
	}
}

static struct call *find_equal(struct calls *all, const struct buffer *text)
{
	struct call *c;

	HASH_FIND(by_text, all->by_text, text->data, (unsigned)text->size, c);
	if (!c || is_fresh(all, c))
		return c;
	unshare_call(all, c);
	return NULL;
}

void calls_invalidate(struct calls *calls)
{
	calls->generation++;
}

/* Charge a large call to its first requester only, because the others caused no
 * extra work for the node. */
static void charge(const struct call *c, const struct answer *a)
{
	const size_t rounds = (c->text->size + a->body->size) / ROUND_BYTES;

	if (c->waiters && c->waiters->round)
		*c->waiters->round +=
			rounds < UNREAD_ROUNDS ? rounds : UNREAD_ROUNDS - 1;
}

static void finish(struct calls *all, struct call *c, const struct answer *a)
{
	charge(c, a);
	if (a->code)
		unshare_call(all, c);
	else
		c->result = buffer_share(a->body);
	while (c->waiters) {
		struct waiter *w = c->waiters;

		DL_DELETE(c->waiters, w);
		w->call = NULL;
		w->done(w->arg, a);
	}
	if (a->code || !c->is_shared) {
		call_free(all, c);
		return;
	}
	DL_APPEND(all->kept, c);
	all->kept_bytes += c->text->size + c->result->size;
	forget_stale(all);
}

/* --- Rounds --- */

static void enqueue(struct calls *all, struct call *c, uint64_t round)
{
	c->round = round;
	DL_APPEND(all->rounds[round % ROUNDS], c);
	all->queued++;
}

static void dequeue(struct calls *all, struct call *c)
{
	DL_DELETE(all->rounds[c->round % ROUNDS], c);
	all->queued--;
}

/* Dequeue the first call within the next `rounds` rounds, or return NULL. */
static struct call *take_next(struct calls *all, uint64_t rounds)
{
	struct call *c = NULL;

	for (uint64_t i = 0; !c && i < rounds; i++)
		c = all->rounds[(all->round + i) % ROUNDS];
	if (!c)
		return NULL;
	dequeue(all, c);
	c->id = ++all->last_id;
	c->generation = all->generation;
	c->sent_ms = clock_mono_ms();
	all->sent_rounds[c->id % UNREAD_MAX] = c->round;
	HASH_ADD(by_id, all->by_id, id, sizeof(c->id), c);
	return c;
}

static void advance(struct calls *all, uint64_t to_round)
{
	while (all->round < to_round && !all->rounds[all->round % ROUNDS])
		all->round++;
}

static void send_queued(struct calls *all)
{
	/* Cancelled calls leave empty rounds. */
	if (all->queued > 0 && all->unread == 0)
		advance(all, UINT64_MAX);
	for (; all->unread < UNREAD_MAX; all->unread++) {
		const struct call *c = take_next(all, UNREAD_ROUNDS);

		if (!c)
			return;
		buffer_print(link_output(all->link),
			     "{\"jsonrpc\":\"2.0\",\"id\":%" PRIu64 ",%s}\n",
			     c->id, c->text->data);
	}
}

static void on_taken(struct calls *all, uint64_t lines)
{
	assert(lines <= all->unread);
	for (; lines > 0; lines--) {
		const uint64_t id = all->last_id - --all->unread;

		advance(all, all->sent_rounds[id % UNREAD_MAX]);
	}
	send_queued(all);
}

static uint64_t next_round(const struct calls *all, const struct question *q)
{
	if (!q->round)
		return all->round;
	if (all->unread == 0 || *q->round < all->round)
		return all->round + 1;
	return *q->round + 1;
}

static enum err admit(struct calls *all, struct call **out,
		      const struct question *q, struct buffer *text)
{
	const uint64_t round = next_round(all, q), ahead = round - all->round;
	struct call *c = q->is_shared ? find_equal(all, text) : NULL;

	*out = c;
	if (c && c->id == 0 && c->round > round) {
		/* Move the call forward, so that this client does not wait in
		 * another client's backlog. */
		dequeue(all, c);
	} else if (c) {
		return ERR_OK;
	} else if (ahead >= ROUNDS ||
		   (ahead > 1 && all->queued >= QUEUED_MAX)) {
		return ERR_BUSY;
	} else {
		c = *out = mem_alloc(sizeof(*c));
		c->text = buffer_share(text);
		c->is_shared = q->is_shared;
		if (c->is_shared)
			HASH_ADD_KEYPTR(by_text, all->by_text, text->data,
					(unsigned)text->size, c);
	}
	enqueue(all, c, round);
	if (q->round)
		*q->round = round;
	return ERR_OK;
}

void calls_ask(struct calls *calls, struct waiter *waiter,
	       const struct question *question)
{
	struct buffer *text = buffer_new("", 0);
	struct answer now = {ERR_OK};
	struct call *c = NULL;
	enum err e = ERR_NOT_READY;

	assert(!waiter->call);
	buffer_add_text(text, "\"method\":\"");
	buffer_add_text(text, question->method);
	buffer_add_text(text, "\",\"params\":");
	buffer_add_json(text, question->params);
	json_decref(question->params);
	if (text->size > HTTP_BODY_BYTES)
		e = ERR_RPC_TOO_LARGE;
	else if (calls->link)
		e = admit(calls, &c, question, text);
	buffer_drop(&text);
	waiter->has_joined = !e && (c->result || c->waiters);
	if (!e && !c->result) {
		waiter->call = c;
		waiter->round = question->round;
		DL_APPEND(c->waiters, waiter);
		send_queued(calls);
		return;
	}
	if (e)
		now = answer_of_error(
			e, NULL, e == ERR_RPC_TOO_LARGE ? 0 : BUSY_RETRY_MS);
	else
		now.body = buffer_share(c->result);
	waiter->done(waiter->arg, &now);
	buffer_drop(&now.body);
}

void calls_cancel(struct calls *calls, struct waiter *waiter)
{
	struct call *c = waiter->call;

	if (!c)
		return;
	DL_DELETE(c->waiters, waiter);
	waiter->call = NULL;
	if (!c->waiters && c->id == 0) {
		dequeue(calls, c);
		call_free(calls, c);
	}
}

/* --- Messages from the node --- */

static void take_answer(struct calls *all, uint64_t id, struct answer a)
{
	struct call *c;

	HASH_FIND(by_id, all->by_id, &id, sizeof(id), c);
	if (c) {
		HASH_DELETE(by_id, all->by_id, c);
		finish(all, c, &a);
	}
	buffer_drop(&a.body);
}

/* A result is passed on as the server wrote it, without being parsed. */
static bool take_result(struct calls *all, const char *line, size_t size)
{
	static const char ID[] = "{\"jsonrpc\":\"2.0\",\"id\":";
	static const char RESULT[] = ",\"result\":";
	struct answer a = {ERR_OK};
	uint64_t id;
	char *at;

	if (strncmp(line, ID, strlen(ID)) != 0)
		return false;
	id = strtoull(line + strlen(ID), &at, 10);
	if (strncmp(at, RESULT, strlen(RESULT)) != 0)
		return false;
	at += strlen(RESULT);
	a.body = buffer_new(at, size - (size_t)(at - line) - 1);
	take_answer(all, id, a);
	return true;
}

/* Almost every call causes this notification, so it is not parsed either. */
static bool take_count(struct calls *all, const char *line)
{
	static const char START[] = PUBLIC_TAKEN_START;

	if (strncmp(line, START, strlen(START)) != 0)
		return false;
	on_taken(all, strtoull(line + strlen(START), NULL, 10));
	return true;
}

static void take_other(struct calls *all, const char *line)
{
	json_t *o = json_loads(line, JSON_ALLOW_NUL, NULL);
	const json_t *params = json_object_get(o, "params");
	const json_t *error = json_object_get(o, "error");

	if (error) {
		take_answer(all, json_get_number(o, "id"), wrap_error(error));
	} else {
		assert(strcmp(json_get_text(o, "method"), PUBLIC_NOTICE) == 0);
		all->hooks.notice(all->hooks.arg, params);
	}
	json_decref(o);
}

static void on_line(void *all, const char *line, size_t size)
{
	if (!line)
		calls_attach(all, -1);
	else if (!take_result(all, line, size) && !take_count(all, line))
		take_other(all, line);
}

static void detach(struct calls *all)
{
	link_free(&all->link);
	all->unread = 0;
	calls_invalidate(all);
	forget_stale(all);
	all->hooks.detached(all->hooks.arg);
	while (all->queued > 0)
		take_next(all, ROUNDS);
	while (all->by_id)
		take_answer(all, all->by_id->id,
			    answer_of_error(ERR_SHUTTING_DOWN, NULL,
					    BUSY_RETRY_MS));
}

void calls_attach(struct calls *calls, int fd)
{
	if (calls->link)
		detach(calls);
	if (fd >= 0)
		calls->link = link_new(calls->loop, fd, on_line, calls);
}

bool calls_is_attached(const struct calls *calls)
{
	return calls->link != NULL;
}

struct calls *calls_new(struct ev_loop *loop, const struct calls_hooks *hooks)
{
	struct calls *all = mem_alloc(sizeof(*all));

	all->loop = loop;
	all->hooks = *hooks;
	return all;
}

void calls_free(struct calls **calls)
{
	calls_attach(*calls, -1);
	free(*calls);
	*calls = NULL;
}
