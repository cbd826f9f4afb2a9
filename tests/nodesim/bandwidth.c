#include "tests/nodesim/bandwidth.h"

#include "base/clock.h"
#include "net/inflow.h"
#include "net/outflow.h"
#include "net/queue.h"
#include "net/send_window.h"
#include "tests/nodesim/network.h"
#include "tests/nodesim/planted.h"
#include "tests/nodesim/task.h"

#include <stdlib.h>

#define STEP (10 * MS)
/* The amount that a connection sends before the next one has its turn. */
#define QUANTUM_BYTES 32U
/* ZMTP, CURVE, TCP and IP, for a message in one packet. */
#define OVERHEAD_BYTES 94U
#define LARGE_BYTES    4096U
#define QUEUE_BYTES    ((size_t)16 << 20)
/* The limits of libzmq and the kernel. */
#define BUFFER_MESSAGES 16U
#define BUFFER_BYTES	(UINT64_C(512) * 1024)

struct buffered {
	struct buffered *next;
	struct net_frame *frame;
	enum net_class class_;
	uint64_t end; /* its position in the connection's stream */
	uint64_t since;
};

/* One direction of a connection. */
static struct wire {
	bool is_used;
	struct outbox outbox;
	struct send_window window;
	struct buffered *first, *last;
	uint64_t carried; /* of the stream */
	uint64_t wait;	  /* of the last message in the buffer */
} wires[HOSTS][HOSTS];

static uint64_t large_bytes[HOSTS][HOSTS];
static uint64_t step_bytes;
static uint64_t carried_bytes;
static bool is_running;

/* Release 0.6.0 had no send window, and its nodes no knowledge of the links. */
static bool is_blind(void)
{
	return planted == PLANTED_NO_SEND_WINDOW;
}

static struct wire *wire_of(const struct host *from, const struct host *to)
{
	return &wires[from - hosts][to - hosts];
}

static void pop(struct wire *w)
{
	struct buffered *b = w->first;

	w->first = b->next;
	frame_release(&b->frame);
	free(b);
}

void bandwidth_close(const struct host *from, const struct host *to)
{
	struct wire *w = wire_of(from, to);

	while (w->first)
		pop(w);
	outbox_clear(&w->outbox);
	*w = (struct wire){0};
}

static bool is_buffer_full(const struct wire *w)
{
	unsigned count = 0;

	if (w->window.sent <= w->carried + BUFFER_BYTES)
		return false;
	for (const struct buffered *b = w->first; b; b = b->next)
		count += b->end > w->carried + BUFFER_BYTES;
	return count >= BUFFER_MESSAGES;
}

static void fill_buffer(struct wire *w)
{
	while (!is_buffer_full(w)) {
		enum net_class class_ = NET_CONSENSUS;
		struct net_frame *f =
			send_window_is_full(&w->window) && !is_blind()
				? outbox_next_urgent(&w->outbox, &class_)
				: outbox_next(&w->outbox, &class_);

		if (!f)
			return;

		struct buffered *b = mem_alloc(sizeof(*b));

		w->window.sent += f->size + OVERHEAD_BYTES;
		*b = (struct buffered){NULL, frame_share(f), class_,
				       w->window.sent, sim.now};
		*(w->first ? &w->last->next : &w->first) = b;
		w->last = b;
		outbox_pop(&w->outbox, class_);
	}
}

bool bandwidth_take(const struct host *from, const struct host *to,
		    enum net_class class_, uint8_t kind, struct bytes body)
{
	static const size_t LIMITS[NET_CLASSES] = {QUEUE_BYTES, QUEUE_BYTES,
						   QUEUE_BYTES, QUEUE_BYTES};
	struct wire *w = wire_of(from, to);
	size_t dropped = 0;

	if (!is_running)
		return false;
	if (!w->is_used) {
		w->is_used = true;
		outbox_init(&w->outbox, LIMITS);
		send_window_init(&w->window, 0, sim.now / MS);
	}

	struct net_frame *f = frame_new(kind, body.data, body.size);

	f->made_ms = sim.now / MS;
	outbox_put(&w->outbox, class_, f, &dropped);
	frame_release(&f);
	fill_buffer(w);
	return true;
}

static uint64_t lesser(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* Carry at most that much of the first message, and return the amount. */
static uint64_t carry(const struct host *from, const struct host *to,
		      uint64_t most)
{
	struct wire *w = wire_of(from, to);
	const struct buffered *b = w->first;

	if (!b)
		return 0;

	const struct net_frame *f = b->frame;
	const uint64_t bytes = lesser(most, b->end - w->carried);

	w->carried += bytes;
	if (f->size >= LARGE_BYTES)
		large_bytes[from - hosts][to - hosts] += bytes;
	if (w->carried == b->end) {
		w->wait = sim.now - b->since;
		network_post(from, to, b->class_, f->data[0],
			     (struct bytes){f->data + 1, f->size - 1});
		pop(w);
	}
	return bytes;
}

static void share_links(void)
{
	const unsigned pairs = HOSTS * HOSTS;
	const unsigned start = (unsigned)sim_below(pairs);
	uint64_t sent[HOSTS] = {0};
	uint64_t received[HOSTS] = {0};

	for (unsigned i = start, idle = 0; idle < pairs; i = (i + 1) % pairs) {
		const unsigned from = i / HOSTS;
		const unsigned to = i % HOSTS;
		const uint64_t room = lesser(step_bytes - sent[from],
					     step_bytes - received[to]);
		const uint64_t bytes = carry(&hosts[from], &hosts[to],
					     lesser(room, QUANTUM_BYTES));

		sent[from] += bytes;
		received[to] += bytes;
		carried_bytes += bytes;
		idle = bytes > 0 ? 0 : idle + 1;
	}
}

static void acknowledge(struct wire *w)
{
	if (!w->is_used)
		return;
	send_window_update(&w->window, w->carried, 2 * network.delay / MS,
			   sim.now / MS);
	if (!is_blind())
		outbox_expire(&w->outbox, sim.now / MS);
	fill_buffer(w);
}

static void drain(const struct host *from, const struct host *to)
{
	do
		acknowledge(wire_of(from, to));
	while (carry(from, to, UINT64_MAX) > 0);
	bandwidth_close(from, to);
}

static void *run(void *unused)
{
	while (step_bytes > 0) {
		share_links();
		EACH_HOST (from) {
			EACH_HOST (to)
				acknowledge(wire_of(from, to));
		}
		task_sleep(STEP);
	}
	EACH_HOST (from) {
		EACH_HOST (to)
			drain(from, to);
	}
	is_running = false;
	return NULL;
}

void bandwidth_limit(uint64_t kbit_per_s)
{
	step_bytes = kbit_per_s * (STEP / MS) / 8;
	if (step_bytes == 0 || is_running)
		return;
	is_running = true;
	task_spawn(NULL, run, NULL);
}

uint64_t bandwidth_carried_bytes(void)
{
	return carried_bytes;
}

/* --- The interfaces of net/inflow.h and net/outflow.h --- */

struct transfer_sample net_inflow(struct net *net,
				  const struct public_key *peer)
{
	struct transfer_sample s = {.now_ms = clock_mono_ms()};

	EACH_HOST (from) {
		const uint64_t bytes =
			large_bytes[from - hosts][net->host - hosts];

		s.all_bytes += bytes;
		if (bytes > 0 && public_key_equal(host_key(from), peer))
			s.peer_bytes += bytes;
	}
	return s;
}

struct net_outflow net_outflow(struct net *net, const struct public_key *peer)
{
	if (!net_peer_is_up(net, peer))
		return (struct net_outflow){0};
	if (is_blind())
		return (struct net_outflow){.window_bytes = UINT32_MAX};

	const struct wire *w = wire_of(net->host, host_with_key(peer));
	const uint64_t unused_bytes =
		is_running ? SEND_WINDOW_FIRST_BYTES : SEND_WINDOW_MAX_BYTES;

	return (struct net_outflow){w->outbox.bytes +
					    send_window_used(&w->window),
				    w->is_used ? w->window.size : unused_bytes,
				    2 * network.delay + w->wait};
}

bool net_is_queued(const struct net *net, const struct public_key *peer,
		   uint8_t kind, struct bytes body)
{
	return !is_blind() && net_peer_is_up(net, peer) &&
	       outbox_contains(&wire_of(net->host, host_with_key(peer))->outbox,
			       kind, body);
}
