#include "admin/server/paused_calls.h"

#include "base/arena.h"

#include <stdlib.h>
#include <utlist.h>

/* All may resume in one iteration of the event loop. */
#define PAUSED_MAX 128U
#define TIMEOUT_MS 25000U

struct paused_call {
	struct admin_server *server;
	uint64_t ticket;
	enum rpc_method_id method;
	json_t *params;
	ev_timer timer;
	struct paused_call *prev, *next;
};

static void forget(struct admin_server *s, struct paused_call *p)
{
	ev_timer_stop(s->loop, &p->timer);
	DL_DELETE(s->paused, p);
	s->paused_count--;
	json_decref(p->params);
	free(p);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct paused_call *p = w->data;
	struct rpc_call call = {.server = p->server, .params = p->params};

	(void)loop;
	(void)events;
	if (!call_repeat(&call, p->method, p->ticket))
		older_add(&call, p->method, p->ticket);
	forget(p->server, p);
}

bool call_pause(struct rpc_call *call, enum rpc_method_id method, uint32_t ms)
{
	struct admin_server *s = call->server;
	struct paused_call *p;
	uint64_t ticket;

	if (call->is_repeated || s->paused_count == PAUSED_MAX ||
	    call_later(call, TIMEOUT_MS, &ticket))
		return false;
	p = mem_alloc(sizeof(*p));
	*p = (struct paused_call){.server = s,
				  .ticket = ticket,
				  .method = method,
				  .params = json_deep_copy(call->params)};
	ev_timer_init(&p->timer, on_timer, ms / 1000., 0.);
	p->timer.data = p;
	ev_timer_start(s->loop, &p->timer);
	DL_APPEND(s->paused, p);
	s->paused_count++;
	return true;
}

void paused_calls_fini(struct admin_server *server)
{
	while (server->paused)
		forget(server, server->paused);
}
