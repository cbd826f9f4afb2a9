/* Subscriptions: live events, and those of past blocks.
 *
 * A subscription always knows the height of the next block it owes. While
 * that lies behind the newest block it is fed from storage, as fast as its
 * reader takes it; once level it gets each block as it is published. So there
 * is no gap at the change-over, and one sequence counts both. */
#include "admin/server/server.h"

#include "admin/json/election_json.h"
#include "admin/json/json.h"
#include "admin/json/writer.h"
#include "admin/schema/unknown_name.h"
#include "base/arena.h"
#include "base/clock.h"
#include "governance/governance.h"
#include "governance/hidden/hidden.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BLOCKS_A_TURN	64u
#define REPLAY_SLICE_US 2000u

static const char *const TYPE_NAMES[ADMIN_EVENT_TYPES] = {
#define TYPE_NAME(symbol, name) [ADMIN_EVENT_##symbol] = name,
	RPC_EVENTS(TYPE_NAME)
#undef TYPE_NAME
};

const char *admin_event_name(uint32_t type)
{
	return type < ADMIN_EVENT_TYPES ? TYPE_NAMES[type] : NULL;
}

void admin_events_add(struct admin_events *events,
		      const struct admin_event *event)
{
	const struct bytes marks = event->marks;
	struct admin_event *copy;

	if (events->count == events->capacity) {
		events->capacity = 2 * events->capacity + 64;
		events->list = mem_resize(events->list,
					  events->capacity * sizeof(*copy));
	}
	copy = &events->list[events->count++];
	*copy = *event;
	copy->marks.data = marks.size ? mem_copy(marks.data, marks.size) : NULL;
}

void admin_events_fini(struct admin_events *events)
{
	for (size_t i = 0; i < events->count; i++)
		free((void *)(uintptr_t)events->list[i].marks.data);
	free(events->list);
}

static void put_reason(json_t *o, const char *name, const char *reason)
{
	if (reason)
		json_put(o, name, json_text(reason, strlen(reason)));
}

static void put_word(json_t *o, const char *name, const char *word)
{
	json_put(o, name, json_string(word ? word : "unknown"));
}

/* The others come when they come and are told once. */
static bool is_of_block(const struct admin_event *e)
{
	return e->type != ADMIN_EVENT_CHECKPOINT &&
	       e->type != ADMIN_EVENT_PEER && e->type != ADMIN_EVENT_EVIDENCE &&
	       (e->type != ADMIN_EVENT_ALERT || e->index > 0);
}

/* As in alert.list: what there is none of is null. */
static void put_alert(json_t *o, const struct admin_event *e)
{
	static const struct public_key NOBODY;

	json_put(o, "alert", e->index ? json_count(e->index) : json_null());
	put_reason(o, "kind", e->reason);
	json_put(o, "proposal",
		 e->proposal ? json_count(e->proposal) : json_null());
	json_put(o, "account",
		 public_key_equal(&e->account, &NOBODY)
			 ? json_null()
			 : json_key(&e->account));
}

/* Everybody follows a meeting, so no field has a name that streams filter by.
 */
static void put_meeting(json_t *o, const struct admin_event *e)
{
	json_put(o, "meeting", json_count(e->amount));
	put_reason(o, "step", e->reason);
	if (e->proposal > 0)
		json_put(o, "item", json_count(e->proposal));
	if (!public_key_equal(&e->account, &(struct public_key){{0}}))
		json_put(o, "by", json_key(&e->account));
}

/* `amount` is an epoch of consensus. */
static void put_setting(json_t *o, const struct admin_event *e)
{
	static const struct public_key NOBODY;

	put_reason(o, "what", e->reason);
	if (!public_key_equal(&e->account, &NOBODY))
		json_put(o, "account", json_key(&e->account));
	if (e->amount > 0)
		json_put(o, "epoch", json_u64(e->amount));
	if (e->proposal > 0)
		json_put(o, "proposal", json_count(e->proposal));
}

/* `number` is the chain's id, a nonce, a height, or micro-tokens. */
static void put_chain(json_t *o, const struct admin_event *e)
{
	static const struct public_key NOBODY;

	put_word(o, "what", governance_event_name(e->index));
	put_reason(o, "step", e->reason);
	json_put(o, "number", json_u64(e->amount));
	if (e->proposal > 0)
		json_put(o, "proposal", json_count(e->proposal));
	if (!public_key_equal(&e->account, &NOBODY))
		json_put(o, "account", json_key(&e->account));
}

/* NULL for one that this version does not know. */
static const char *param_name(struct governance_param_info *info,
			      uint32_t index)
{
	if (index < PARAM_COUNT)
		governance_param_info(info, index);
	else if (index - EVENT_NETWORK_PARAMETER < NETWORK_PARAM_COUNT)
		network_param_info(info, index - EVENT_NETWORK_PARAMETER);
	else
		return NULL;
	return info->name;
}

static bool names_trustee(const char *reason)
{
	static const enum trustee_event EVENTS[] = {
		TRUSTEE_EVENT_ABSENT,	 TRUSTEE_EVENT_BARRED,
		TRUSTEE_EVENT_SHUFFLED,	 TRUSTEE_EVENT_DECRYPTED,
		TRUSTEE_EVENT_ABANDONED, TRUSTEE_EVENT_LOST};

	for (size_t i = 0; reason && i < sizeof(EVENTS) / sizeof(*EVENTS); i++)
		if (strcmp(reason, trustee_event_name(EVENTS[i])) == 0)
			return true;
	return false;
}

json_t *event_value(const struct admin_event *e)
{
	struct governance_param_info info;
	json_t *o = json_object();

	json_put(o, "type", json_string(TYPE_NAMES[e->type]));
	json_put(o, "height", json_u64(e->height));
	json_put(o, "time_ms", json_u64(e->time_ms));
	if (is_of_block(e))
		json_put(o, "position", json_count(e->position));
	switch (e->type) {
	case ADMIN_EVENT_BLOCK:
		json_put(o, "hash", json_hash(&e->hash));
		json_put(o, "txs", json_count(e->count));
		break;
	case ADMIN_EVENT_TX:
		json_put(o, "tx", json_hash(&e->hash));
		json_put(o, "account", json_key(&e->account));
		json_put(o, "index", json_count(e->index));
		json_put(o, "result", json_outcome(e->code));
		break;
	case ADMIN_EVENT_PROPOSAL:
		json_put(o, "proposal", json_count(e->proposal));
		put_word(o, "state", proposal_state_name(e->state));
		put_reason(o, "reason", e->reason);
		if (e->amount > 0) /* the end of voting has moved */
			json_put(o, "voting_end_ms", json_u64(e->amount));
		json_put_flag(o, "election", e->is_election);
		if (e->option > 0) {
			json_put(o, "account", json_key(&e->account));
			json_put(o, "option", json_count(e->option));
		}
		if (names_trustee(e->reason))
			json_put(o, "account", json_key(&e->account));
		json_put_flag(o, "advisory", e->is_advisory);
		break;
	case ADMIN_EVENT_BALLOT:
		json_put(o, "proposal", json_count(e->proposal));
		json_put(o, "account", json_key(&e->account));
		put_word(o, "choice", recorded_choice_name(e->choice));
		json_put(o, "tx", json_hash(&e->hash));
		json_put_flag(o, "election", e->is_election);
		election_put_marks(o, e->marks);
		if (!public_key_equal(&e->other, &(struct public_key){{0}}))
			json_put(o, "proxy", json_key(&e->other));
		break;
	case ADMIN_EVENT_CHECKPOINT:
		json_put(o, "state_root", json_hash(&e->hash));
		break;
	case ADMIN_EVENT_PEER:
		json_put(o, "node_id", json_key(&e->account));
		put_reason(o, "what", e->reason);
		break;
	case ADMIN_EVENT_EVIDENCE:
		json_put(o, "signer", json_key(&e->account));
		put_reason(o, "kind", e->reason);
		break;
	case ADMIN_EVENT_ALERT:
		put_alert(o, e);
		break;
	case ADMIN_EVENT_DELEGATION:
		json_put(o, "account", json_key(&e->account));
		break;
	case ADMIN_EVENT_TRANSFER:
		json_put(o, "account", json_key(&e->account));
		json_put(o, "to", json_key(&e->other));
		json_put(o, "amount", json_u64(e->amount));
		break;
	case ADMIN_EVENT_DEPOSIT:
		json_put(o, "proposal", json_count(e->proposal));
		json_put(o, "account", json_key(&e->account));
		put_reason(o, "what", e->reason);
		json_put(o, "amount", json_u64(e->amount));
		break;
	case ADMIN_EVENT_PARAMETER:
		put_word(o, "name", param_name(&info, e->index));
		json_put(o, "value", json_u64(e->amount));
		break;
	case ADMIN_EVENT_REPUTATION:
		json_put(o, "account", json_key(&e->account));
		json_put(o, "amount", json_u64(e->amount));
		break;
	case ADMIN_EVENT_SETTING:
		put_setting(o, e);
		break;
	case ADMIN_EVENT_VETO:
		json_put(o, "proposal", json_count(e->proposal));
		json_put(o, "account", json_key(&e->account));
		json_put(o, "vetoes", json_u64(e->amount));
		break;
	case ADMIN_EVENT_ACT:
		json_put(o, "act", json_count(e->index));
		put_reason(o, "state", e->reason);
		json_put(o, "author", json_key(&e->account));
		if (e->proposal > 0)
			json_put(o, "ratification", json_count(e->proposal));
		break;
	case ADMIN_EVENT_REGISTER:
		json_put(o, "act", json_count(e->index));
		put_reason(o, "state", e->reason);
		json_put(o, "account", json_key(&e->account));
		break;
	case ADMIN_EVENT_MEMBER:
		json_put(o, "account", json_key(&e->account));
		put_reason(o, "step", e->reason);
		if (e->index > 0)
			json_put(o, "act", json_count(e->index));
		break;
	case ADMIN_EVENT_OFFICE:
		put_reason(o, "office", e->office);
		put_reason(o, "step", e->reason);
		if (!public_key_equal(&e->account, &(struct public_key){{0}}))
			json_put(o, "account", json_key(&e->account));
		if (e->proposal > 0)
			json_put(o, "proposal", json_count(e->proposal));
		break;
	case ADMIN_EVENT_MEETING:
		put_meeting(o, e);
		break;
	case ADMIN_EVENT_CHAIN:
		put_chain(o, e);
		break;
	case ADMIN_EVENT_MATURITY:
		json_put(o, "lots", json_count(e->index));
		json_put(o, "amount", json_u64(e->amount));
		break;
	case ADMIN_EVENT_HALT:
		json_put(o, "extended_ms", json_u64(e->amount));
		break;
	case ADMIN_EVENT_EPOCH:
		json_put(o, "epoch", json_u64(e->amount));
		break;
	}
	if (e->told_by)
		json_put(o, "told_by", json_key(e->told_by));
	if (e->has_tx)
		json_put(o, "tx", json_hash(&e->hash));
	return o;
}

static void write_event(struct json_writer *w, const struct admin_event *event)
{
	json_t *value = event_value(event);

	json_write(w, value);
	json_decref(value);
}

/* One notification. The connection may be closing or dead afterwards, its
 * subscriptions gone: look no further. */
static void notify(struct admin_conn *c, struct subscription *sub,
		   const struct json_writer *text)
{
	char head[160];
	size_t size = text->size;
	char *line;
	int n = snprintf(head, sizeof(head),
			 "{\"jsonrpc\":\"2.0\",\"method\":\"event\",\"params\":"
			 "{\"subscription\":%" PRIu64 ",\"seq\":%" PRIu64
			 ",\"event\":",
			 sub->id, ++sub->seq);

	line = mem_take((size_t)n + size + 3);
	memcpy(line, head, (size_t)n);
	memcpy(line + n, text->data, size);
	memcpy(line + (size_t)n + size, "}}\n", 3);
	conn_write(c, line, (size_t)n + size + 3);
	free(line);
}

static bool wants(const struct subscription *sub, enum admin_event_type type)
{
	return sub->types >> type & 1;
}

/* `height` 0: it belongs to no block. */
static bool is_due(const struct subscription *sub,
		   const struct admin_event *event, uint64_t height)
{
	if (!wants(sub, event->type))
		return false;
	return !height ||
	       (sub->next_height == height && event->position >= sub->skip);
}

/* All of its block was told. */
static void go_on(struct subscription *sub)
{
	sub->next_height++;
	sub->skip = 0;
}

bool admin_has_subscribers(const struct admin_server *server)
{
	return server->subscriptions > 0;
}

/* To every subscription that is due this block, or to all of them when
 * `height` is 0. */
static void broadcast(struct admin_server *s, const struct admin_event *event,
		      uint64_t height)
{
	/* Written for the first subscription that wants it. */
	struct json_writer text = {NULL, 0, 0};

	for (struct admin_conn *c = s->conns; c; c = c->next) {
		struct subscription *sub = c->subscriptions, *next;

		for (; sub && !c->closing && !c->dead; sub = next) {
			next = sub->next;
			if (!is_due(sub, event, height))
				continue;
			if (text.size == 0)
				write_event(&text, event);
			notify(c, sub, &text);
		}
	}
	free(text.data);
}

void admin_publish_block(struct admin_server *server, uint64_t height,
			 const struct admin_event *events, size_t count)
{
	for (size_t i = 0; i < count && server->subscriptions; i++)
		broadcast(server, &events[i], height);
	for (struct admin_conn *c = server->conns; c; c = c->next) {
		struct subscription *sub = c->subscriptions;

		for (; sub; sub = sub->next) {
			if (sub->next_height == height)
				go_on(sub);
		}
	}
	server->height = height;
	public_changed(server);
	/* It may have a record or transaction that calls wait for. */
	older_resume(server);
}

void admin_publish_later(struct admin_server *server, uint64_t height)
{
	server->height = height;
	public_changed(server);
	older_resume(server);
	events_resume(server);
}

void admin_publish(struct admin_server *server, const struct admin_event *event)
{
	if (server->subscriptions)
		broadcast(server, event, 0);
	public_changed(server);
	if (server->public_conn && event->type != ADMIN_EVENT_PEER)
		rpc_notify(server->public_conn, PUBLIC_NOTICE,
			   event_value(event));
}

uint64_t events_resume_height(const struct admin_conn *c)
{
	uint64_t height = 0;

	for (const struct subscription *s = c->subscriptions; s; s = s->next) {
		if (!height || s->next_height < height)
			height = s->next_height;
	}
	return height;
}

/* --- Past blocks --- */

static void end_block(struct replayed_block *r)
{
	block_events_fini(&r->block);
	*r = (struct replayed_block){0};
}

static void drop(struct admin_conn *c, struct subscription *sub)
{
	struct subscription **at = &c->subscriptions;

	while (*at != sub)
		at = &(*at)->next;
	*at = sub->next;
	if (c->server->replayed.sub == sub)
		end_block(&c->server->replayed);
	c->subscription_count--;
	c->server->subscriptions--;
	free(sub);
}

/* Read the subscription's next block into s->replayed. After an error, the
 * subscription has ended, and possibly its connection. */
static void begin_block(struct admin_conn *c, struct subscription *sub)
{
	struct admin_server *s = c->server;
	struct err_text text = {
		"this node does not have the events of that block"};
	char line[1024];
	const enum err e = block_events_read(s, &s->replayed.block,
					     sub->next_height, &text);

	if (!e) {
		s->replayed.conn = c;
		s->replayed.sub = sub;
		return;
	}
	end_block(&s->replayed);
	if (e == ERR_BUSY) {
		sub->rests_until = s->older.resumed + 1;
		return;
	}
	drop(c, sub);
	conn_write(c, line,
		   rpc_error_line(line, sizeof(line), e, text.text, 0));
}

/* Send events until the block or the time ends. A notification can close the
 * connection, which ends the block too. */
static void continue_block(struct replayed_block *r, uint64_t until_us)
{
	struct json_writer text = {NULL, 0, 0};

	while (r->sub && r->next < r->block.events.count) {
		const struct admin_event event =
			block_events_at(&r->block, r->next++);

		if (!is_due(r->sub, &event, r->sub->next_height))
			continue;
		text.size = 0;
		write_event(&text, &event);
		notify(r->conn, r->sub, &text);
		if (clock_mono_us() >= until_us)
			break;
	}
	free(text.data);
	if (r->sub && r->next == r->block.events.count) {
		go_on(r->sub);
		end_block(r);
	}
}

/* It has past blocks to be told, and its reader takes them. */
static bool is_hungry(const struct admin_conn *c,
		      const struct subscription *sub)
{
	return sub->next_height <= c->server->height &&
	       sub->rests_until <= c->server->older.resumed && !c->dead &&
	       !c->closing && c->out_size - c->out_start <= ADMIN_PAUSE_BYTES;
}

/* The next in turn: the first above the one fed last, or the first of all;
 * NULL when nobody is hungry. */
static struct subscription *next_hungry(const struct admin_server *s,
					struct admin_conn **conn)
{
	struct subscription *next = NULL;

	for (struct admin_conn *c = s->conns; c; c = c->next) {
		struct subscription *sub = c->subscriptions;

		for (; sub; sub = sub->next) {
			/* Those at or below it wrap to the end. */
			if (!is_hungry(c, sub) ||
			    (next &&
			     sub->id - s->fed - 1 > next->id - s->fed - 1))
				continue;
			next = sub;
			*conn = c;
		}
	}
	return next;
}

static void on_replay(struct ev_loop *loop, ev_timer *w, int events)
{
	struct admin_server *s = w->data;
	uint64_t until_us = clock_mono_us() + REPLAY_SLICE_US;
	struct subscription *sub = NULL;
	struct admin_conn *c = NULL;

	(void)loop;
	(void)events;
	for (unsigned n = 0; n < BLOCKS_A_TURN; n++) {
		if (!s->replayed.sub) {
			sub = next_hungry(s, &c);
			/* A slice rarely ends between two blocks, so requests
			 * would otherwise wait for the end of the replay. */
			if (sub && conn_serve_waiting(c))
				sub = next_hungry(s, &c);
			if (!sub)
				return;
			s->fed = sub->id;
			begin_block(c, sub);
		}
		continue_block(&s->replayed, until_us);
		if (clock_mono_us() >= until_us)
			break;
	}
	events_resume(s);
}

void events_resume(struct admin_server *server)
{
	if (server->subscriptions && !ev_is_active(&server->replay))
		ev_timer_start(server->loop, &server->replay);
}

void events_init(struct admin_server *server)
{
	ev_timer_init(&server->replay, on_replay, 0., 0.);
	server->replay.data = server;
}

void events_fini(struct admin_server *server)
{
	ev_timer_stop(server->loop, &server->replay);
	end_block(&server->replayed);
}

void events_forget(struct admin_conn *c)
{
	while (c->subscriptions)
		drop(c, c->subscriptions);
}

/* --- Methods --- */

static enum err take_types(struct rpc_call *call, uint32_t *types)
{
	const json_t *list = json_object_get(call->params, "types");
	const json_t *item;
	size_t i;

	*types = list ? 0 : UINT32_MAX;
	json_array_foreach (list, i, item) {
		const char *name = json_string_value(item);
		unsigned t = 0;

		while (t < ADMIN_EVENT_TYPES &&
		       strcmp(TYPE_NAMES[t], name) != 0)
			t++;
		if (t == ADMIN_EVENT_TYPES)
			return unknown_name_error(&call->text, ERR_RPC_PARAMS,
						  "event type", name,
						  admin_event_name);
		*types |= UINT32_C(1) << t;
	}
	return ERR_OK;
}

enum err rpc_EVENTS_SUBSCRIBE_handler(struct rpc_call *call)
{
	struct admin_conn *c = call->conn;
	struct admin_server *s = call->server;
	uint64_t from = call_number(call, "from_height", s->height + 1);
	struct subscription *sub;
	uint32_t types;
	enum err e = take_types(call, &types);

	if (e)
		return e;
	if (c->subscription_count >= ADMIN_SUBSCRIPTIONS_MAX)
		return err_set(&call->text, ERR_BUSY,
			       "a connection can have at most %u subscriptions",
			       ADMIN_SUBSCRIPTIONS_MAX);
	sub = mem_alloc(sizeof(*sub));
	sub->id = ++s->subscription_ids;
	sub->types = types;
	sub->next_height = from ? from : 1;
	sub->skip = call_number(call, "from_position", 0);
	sub->next = c->subscriptions;
	c->subscriptions = sub;
	c->subscription_count++;
	s->subscriptions++;
	call->result = json_object();
	json_put(call->result, "subscription", json_count(sub->id));
	json_put(call->result, "from_height", json_u64(sub->next_height));
	events_resume(s);
	return ERR_OK;
}

enum err rpc_EVENTS_UNSUBSCRIBE_handler(struct rpc_call *call)
{
	uint64_t id = call_number(call, "subscription", 0);
	struct subscription *sub = call->conn->subscriptions;

	while (sub && sub->id != id)
		sub = sub->next;
	call->hint =
		"use an ID that events.subscribe returned on this connection";
	if (!sub)
		return ERR_NOT_FOUND;
	drop(call->conn, sub);
	return ERR_OK;
}
