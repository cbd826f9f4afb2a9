/* Deadlines of requests, and the limit on the buffer memory of all requests.
 *
 * A timeout that restarts with every byte cannot stop a client that sends or
 * reads very slowly, so a deadline covers a complete transfer. */
#include "http/server.h"

#include <utlist.h>

#define SLOWEST_BYTES_A_S 8000.
#define HELD_BYTES	  (32U << 20)

double transfer_seconds(const struct http_server *s, uint64_t bytes)
{
	return (double)s->settings->timeout_ms / 1000. +
	       (double)bytes / SLOWEST_BYTES_A_S;
}

void request_allow(struct request *r, uint64_t bytes)
{
	const struct http_server *s = r->connection->server;

	r->deadline.repeat = transfer_seconds(s, bytes);
	ev_timer_again(s->loop, &r->deadline);
}

void request_extend(struct request *r, uint64_t bytes)
{
	struct ev_loop *loop = r->connection->server->loop;
	const double left_s = ev_timer_remaining(loop, &r->deadline);

	if (left_s <= 0)
		return;
	r->deadline.repeat = left_s + (double)bytes / SLOWEST_BYTES_A_S;
	ev_timer_again(loop, &r->deadline);
}

void request_suspend(struct request *r)
{
	ev_timer_stop(r->connection->server->loop, &r->deadline);
	r->is_suspended = true;
}

void request_resume(struct request *r)
{
	if (!r->is_suspended)
		return;
	r->is_suspended = false;
	request_allow(r, 0);
	r->protocol->resume(r);
}

static void release(struct request *r)
{
	struct http_server *s = r->connection->server;

	if (r->held && r->held->size >= REQUEST_OWN_BYTES) {
		if (--r->held->holders == 0)
			s->held_bytes -= r->held->size;
		DL_DELETE2(s->holding, r, prev_holding, next_holding);
	}
	buffer_drop(&r->held);
}

void request_drop(struct request *r)
{
	release(r);
	if (r->is_dropped)
		return;
	r->is_dropped = true;
	r->protocol->drop(r);
	request_resume(r);
}

static void make_room(struct http_server *s)
{
	while (s->holding && s->held_bytes > HELD_BYTES)
		request_drop(s->holding);
}

static void count_held(struct request *r)
{
	struct http_server *s = r->connection->server;

	if (r->held->size < REQUEST_OWN_BYTES)
		return;
	if (r->held->holders++ == 0)
		s->held_bytes += r->held->size;
	DL_APPEND2(s->holding, r, prev_holding, next_holding);
	make_room(s);
}

void request_hold(struct request *r, struct buffer *b)
{
	release(r);
	if (!b)
		return;
	r->held = buffer_share(b);
	count_held(r);
}

void request_hold_more(struct request *r, const char *data, size_t size)
{
	if (!r->held)
		r->held = buffer_new("", 0);
	buffer_add(r->held, data, size);
	if (r->held->holders > 0) {
		r->connection->server->held_bytes += size;
		make_room(r->connection->server);
	} else {
		count_held(r);
	}
}
