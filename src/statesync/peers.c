#include "statesync/peers.h"

#include "base/clock.h"
#include "base/hex.h"
#include "config/config.h"
#include "config/version.h"
#include "ledger/snapshot.h"
#include "net/inflow.h"

#include <stdarg.h>
#include <stdlib.h>

#define TICK_S 0.02
/* Retry intervals after a "later" response, and after no response. */
#define AGAIN_MS 40u
#define LOST_MS	 7000u
/* Timeout multiplier for all proofs of one peer; the others wait meanwhile. */
#define PROVING_PATIENCE 4u

bool ask_is_open(const struct ask *ask)
{
	return ask->state == ASK_SENT || ask->state == ASK_PUT_OFF;
}

bool ask_is_arriving(const struct ask *ask)
{
	return ask->state == ASK_SENT &&
	       transfer_timer_is_receiving(&ask->timer);
}

void ask_clear(struct ask *ask)
{
	free((void *)ask->answer.data);
	*ask = (struct ask){.state = ASK_FREE};
}

void join_source_forget(struct join_source *p)
{
	for (size_t i = 0; i < JOIN_SOURCE_ASKS; i++)
		ask_clear(&p->asks[i]);
	p->has_head = p->lacked_head = false;
}

void join_peers_forget(struct join_peers *s)
{
	for (size_t i = 0; i < s->count; i++)
		join_source_forget(&s->list[i]);
}

/* ---- Faults ---- */

__attribute__((format(printf, 3, 0))) static void tell(struct join_peers *s,
						       struct join_source *p,
						       const char *format,
						       va_list args)
{
	const struct join_teller *teller = &s->order->teller;
	char sentence[2 * ERR_TEXT_BYTES];

	vsnprintf(p->peer->fault.text, ERR_TEXT_BYTES, format, args);
	snprintf(sentence, sizeof(sentence), "peer %s %s", p->name,
		 p->peer->fault.text);
	teller->note(teller->context, sentence);
}

void join_source_name(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
{
	va_list args;

	if (p->peer->fault.text[0])
		return;
	va_start(args, format);
	tell(s, p, format, args);
	va_end(args);
}

void join_source_drop(struct join_peers *s, struct join_source *p,
		      const char *format, ...)
{
	va_list args;

	if (p->dropped)
		return;
	va_start(args, format);
	tell(s, p, format, args);
	va_end(args);
	p->dropped = true;
	join_source_forget(p);
}

/* ---- What comes ---- */

/* NULL when there is no room for another. */
static struct join_source *source_of(struct join_peers *s,
				     const struct public_key *key)
{
	struct join_source *p;

	for (size_t i = 0; i < s->count; i++) {
		if (public_key_equal(&s->list[i].peer->key, key))
			return &s->list[i];
	}
	if (s->count == JOIN_PEERS_MAX)
		return NULL;
	p = &s->list[s->count];
	p->peer = &s->result->peers[s->count];
	p->peer->key = *key;
	node_label(p->name, genesis_validator_name(s->order->genesis, key),
		   key);
	p->lineage.genesis = s->order->genesis;
	p->lineage.genesis_hash = &s->order->genesis_hash;
	s->result->peer_count = ++s->count;
	return p;
}

static void on_up(void *context, const struct public_key *key)
{
	struct join_peers *s = context;
	struct join_source *p = source_of(s, key);

	s->result->connected = true;
	if (p)
		p->up = true;
}

static void on_down(void *context, const struct public_key *key)
{
	struct join_source *p = source_of(context, key);

	if (!p)
		return;
	if (p->has_head)
		join_source_name(context, p,
				 "disconnected during the download");
	p->up = false;
	join_source_forget(p);
}

static struct ask *find_ask(struct join_source *p,
			    const struct snapshot_question *q)
{
	for (size_t i = 0; i < JOIN_SOURCE_ASKS; i++) {
		const struct snapshot_question *asked = &p->asks[i].question;

		if (ask_is_open(&p->asks[i]) && asked->topic == q->topic &&
		    asked->number == q->number && asked->index == q->index)
			return &p->asks[i];
	}
	return NULL;
}

static void on_message(void *context, const struct public_key *key,
		       uint8_t kind, struct bytes body)
{
	struct join_source *p = source_of(context, key);
	struct snapshot_question q;
	struct reader r;
	struct ask *ask;
	uint8_t status;

	if (!p || kind != WIRE_SNAPSHOT)
		return;
	reader_init(&r, body.data, body.size);
	snapshot_question_read(&r, &q);
	status = read_u8(&r);
	ask = r.bad ? NULL : find_ask(p, &q);
	if (!ask)
		return;
	p->heard_ms = clock_mono_ms();
	p->answered_ms = ask->sent_ms;
	ask->state = status == SNAPSHOT_LATER ? ASK_PUT_OFF : ASK_NONE;
	if (status != SNAPSHOT_HERE || reader_left(&r) == 0)
		return;
	ask->state = ASK_HERE;
	ask->answer.size = reader_left(&r);
	ask->answer.data = mem_copy(body.data + r.offset, ask->answer.size);
}

/* ---- Questions ---- */

bool join_source_is_usable(const struct join_peers *s,
			   const struct join_source *p)
{
	return p->up && !p->dropped &&
	       net_peer_first(s->net, &p->peer->key) > 0;
}

static void send_ask(struct join_peers *s, struct join_source *p,
		     struct ask *ask)
{
	uint8_t raw[SNAPSHOT_QUESTION_BYTES];
	struct writer w;
	enum err e;

	writer_init(&w, raw, sizeof(raw));
	snapshot_question_write(&w, &ask->question);
	e = net_send(s->net, &p->peer->key,
		     wire_kind_class(WIRE_SNAPSHOT_REQUEST),
		     WIRE_SNAPSHOT_REQUEST, raw, w.size);
	ask->state = e ? ASK_PUT_OFF : ASK_SENT;
	ask->sent_ms = clock_mono_ms();
	/* Every peer may be sending a chunk over the same link. */
	transfer_timer_start(
		&ask->timer, net_inflow(s->net, &p->peer->key), JOIN_OVERDUE_MS,
		(s->count + JOIN_SOURCE_ASKS) * SNAPSHOT_CHUNK_BYTES_MAX);
}

void join_source_ask(struct join_peers *s, struct join_source *p,
		     struct ask *ask, struct snapshot_question question)
{
	ask_clear(ask);
	ask->question = question;
	ask->began_ms = clock_mono_ms();
	send_ask(s, p, ask);
}

/* Responses arrive in order. Avoid requesting a merely slow chunk twice. */
static bool is_due_again(const struct join_source *p, const struct ask *ask,
			 uint64_t quiet_ms)
{
	const uint64_t waited_ms = clock_mono_ms() - ask->sent_ms;

	if (ask->state == ASK_PUT_OFF)
		return waited_ms > AGAIN_MS;
	return p->answered_ms > ask->sent_ms ||
	       (waited_ms > LOST_MS && quiet_ms > LOST_MS);
}

static void follow_progress(struct join_peers *s, const struct join_source *p,
			    struct ask *ask)
{
	const struct transfer_sample sample = net_inflow(s->net, &p->peer->key);

	if (!transfer_timer_expired(&ask->timer, &s->pace, sample) &&
	    ask_is_arriving(ask))
		s->chunk_ms = sample.now_ms;
}

static void follow_up(struct join_peers *s, struct join_source *p,
		      struct ask *ask)
{
	const uint64_t now = clock_mono_ms(), patience = s->order->patience_ms;
	const uint64_t age = now - ask->began_ms;
	const bool heavy = ask->question.topic == SNAPSHOT_HEAD ||
			   ask->question.topic == SNAPSHOT_CHUNK;
	/* While others' chunks come, it may be our link that is full. */
	const uint64_t quiet =
		now - (s->chunk_ms > p->heard_ms ? s->chunk_ms : p->heard_ms);

	if (ask_is_arriving(ask) && age <= patience * MAKING_PATIENCE)
		return;
	if (age > patience &&
	    (quiet > patience || !heavy || age > patience * MAKING_PATIENCE))
		join_source_drop(s, p,
				 p->heard_ms + patience > now
					 ? "kept postponing its response"
					 : "stopped responding");
	else if (is_due_again(p, ask, quiet))
		send_ask(s, p, ask);
}

void join_peers_turn(struct join_peers *s)
{
	ev_run(s->loop, EVRUN_ONCE);
	for (size_t i = 0; i < s->count; i++) {
		struct join_source *p = &s->list[i];

		for (size_t k = 0; k < JOIN_SOURCE_ASKS; k++) {
			if (p->asks[k].state == ASK_SENT)
				follow_progress(s, p, &p->asks[k]);
			if (ask_is_open(&p->asks[k]))
				follow_up(s, p, &p->asks[k]);
		}
	}
}

bool join_source_call(struct join_peers *s, struct join_source *p,
		      struct bytes *answer, enum snapshot_topic topic,
		      uint64_t number)
{
	const uint64_t began_ms = clock_mono_ms();
	struct ask *ask = &p->asks[0];

	if (!join_source_is_usable(s, p))
		return false;
	join_source_ask(s, p, ask,
			(struct snapshot_question){(uint8_t)topic, number, 0});
	while (ask_is_open(ask))
		join_peers_turn(s);

	const uint64_t took_ms = clock_mono_ms() - began_ms;
	const uint64_t link_ms = transfer_pace_ms(&s->pace, ask->answer.size);

	p->called_ms += took_ms > link_ms ? took_ms - link_ms : 0;
	if (p->called_ms > PROVING_PATIENCE * s->order->patience_ms)
		join_source_drop(s, p, "took too long to send its proofs");
	*answer = ask->answer;
	return ask->state == ASK_HERE;
}

/* ---- Start and end ---- */

void join_peers_prefer(struct join_peers *s,
		       const struct electorate *validators)
{
	struct public_key keys[VOTERS_MAX];

	for (uint32_t i = 0; i < validators->count; i++)
		keys[i] = validators->voters[i].key;
	net_set_validators(s->net, keys, validators->count);
}

static enum err add_named(struct join_peers *s, struct err_text *text)
{
	for (size_t i = 0; i < s->order->peer_count; i++) {
		char address[NET_ADDRESS_BYTES];
		struct public_key key;
		struct join_source *p = NULL;
		enum err e = net_address_parse(&key, address,
					       s->order->peers[i], text);

		if (e)
			return e;
		if (!public_key_equal(&key, secret_key_public(s->order->key)))
			p = source_of(s, &key);
		if (p)
			p->named = true;
	}
	return ERR_OK;
}

void join_use_sentries(struct join_order *order, const struct config *config)
{
	if (config->sentries.count == 0)
		return;
	order->is_hidden = true;
	order->peers = (const char *const *)config->sentries.items;
	order->peer_count = config->sentries.count;
}

static enum err open_net(struct join_peers *s, struct err_text *text)
{
	const struct join_order *order = s->order;
	struct public_key founders[LIMIT_VALIDATORS];
	const struct net_config config = {
		.loop = s->loop,
		.key = order->key,
		.genesis = order->genesis_hash,
		.version = version_release(),
		.build = version_build(),
		.bootstrap = order->peers,
		.bootstrap_count = order->peer_count,
		.sentries = order->peers,
		.sentry_count = order->is_hidden ? order->peer_count : 0,
		.book_path = order->book_path,
		.validators = founders,
		.validator_count = order->genesis->validator_count,
		.admit_strangers = !order->no_strangers,
		.guest = true,
		.yields = order->yields,
		.callbacks = {.context = s,
			      .on_message = on_message,
			      .on_peer_up = on_up,
			      .on_peer_down = on_down},
	};

	for (size_t i = 0; i < config.validator_count; i++)
		founders[i] = order->genesis->validators[i].key;
	return net_new(&s->net, &config, text);
}

/* The timer only ends the event-loop iteration. */
static void on_tick(struct ev_loop *loop, ev_timer *w, int events)
{
	(void)loop;
	(void)w;
	(void)events;
}

enum err join_peers_open(struct join_peers **out, struct join_result *result,
			 const struct join_order *order, struct err_text *text)
{
	struct join_peers *s = mem_alloc(sizeof(*s));
	enum err e;

	s->order = order;
	s->result = result;
	s->loop = ev_loop_new(EVFLAG_AUTO);
	ev_timer_init(&s->tick, on_tick, TICK_S, TICK_S);
	ev_timer_start(s->loop, &s->tick);
	e = add_named(s, text);
	if (!e)
		e = open_net(s, text);
	if (e)
		join_peers_close(&s);
	*out = s;
	return e;
}

void join_peers_close(struct join_peers **s)
{
	if (!*s)
		return;
	join_peers_forget(*s);
	for (size_t i = 0; i < (*s)->count; i++)
		epoch_chain_fini(&(*s)->list[i].lineage);
	net_free(&(*s)->net);
	ev_loop_destroy((*s)->loop);
	free(*s);
	*s = NULL;
}
