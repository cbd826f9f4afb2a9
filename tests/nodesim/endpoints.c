#include "tests/nodesim/endpoints.h"

#include "chain/http.h"
#include "tests/nodesim/evm.h"
#include "tests/nodesim/evm_rpc.h"
#include "tests/nodesim/loop.h"

#include <stdlib.h>
#include <utlist.h>

#define ROUND_TRIP (40 * MS)

const char *const ENDPOINT_URLS[ENDPOINTS] = {"https://first.invalid",
					      "https://second.invalid"};

static struct endpoint {
	enum endpoint_condition condition;
	struct evm_view view;
} endpoints[ENDPOINTS];

struct chain_http {
	struct ev_loop *loop;
	ev_async arrival;
	uint64_t timeout;
	struct chain_post *posts;
};

struct chain_post {
	struct chain_http *http;
	uint64_t due;
	struct chain_reply reply;
	char *body;
	chain_post_done *done;
	void *context;
	struct chain_post *next;
};

static void follow_chain(struct endpoint *e)
{
	if (e->condition != ENDPOINT_IS_STALE)
		e->view = (struct evm_view){evm.head, evm.finalised};
}

void endpoint_set(unsigned index, enum endpoint_condition condition)
{
	static const char *const TEXTS[ENDPOINT_CONDITIONS] = {
		"works", "is down", "is overloaded", "loses responses",
		"is stale"};

	if (endpoints[index].condition != condition)
		sim_log("%s %s", ENDPOINT_URLS[index], TEXTS[condition]);
	follow_chain(&endpoints[index]);
	endpoints[index].condition = condition;
}

void endpoints_set_all(enum endpoint_condition condition)
{
	for (unsigned i = 0; i < ENDPOINTS; i++)
		endpoint_set(i, condition);
}

static struct endpoint *endpoint_at(const char *url)
{
	for (unsigned i = 0; i < ENDPOINTS; i++) {
		if (strcmp(url, ENDPOINT_URLS[i]) == 0)
			return &endpoints[i];
	}
	sim_fail("set-up: %s is not simulated", url);
}

static void serve(struct chain_post *p, struct endpoint *e, const char *request)
{
	p->due = sim.now + sim_delay(ROUND_TRIP);
	p->reply.body = "";
	if (e->condition == ENDPOINT_IS_DOWN) {
		p->reply.failure = "connection refused";
		return;
	}
	if (e->condition == ENDPOINT_IS_OVERLOADED) {
		p->reply.status = sim_one_in(2) ? 429 : 503;
		return;
	}
	follow_chain(e);
	p->body = evm_rpc_respond(request, e->view);
	if (e->condition == ENDPOINT_LOSES_RESPONSES) {
		p->due = sim.now + p->http->timeout;
		p->reply.failure = "timeout";
		return;
	}
	p->reply = (struct chain_reply){
		.status = 200, .body = p->body, .size = strlen(p->body)};
}

WRAP(chain_post_cancel);
void wrap_chain_post_cancel(struct chain_post **post)
{
	if (!*post)
		return;
	LL_DELETE((*post)->http->posts, *post);
	free((*post)->body);
	free(*post);
	*post = NULL;
}

/* Delivers one response at a time, because its callback can cancel others. */
static void on_arrival(struct ev_loop *loop, ev_async *w, int events)
{
	const struct chain_http *http = w->data;
	struct chain_post *ready = NULL;

	for (struct chain_post *p = http->posts; p; p = p->next) {
		if (!ready && p->due <= sim.now)
			ready = p;
		else
			loop_signal_at(loop, w, p->due);
	}
	if (ready)
		ready->done(ready->context, &ready->reply);
	wrap_chain_post_cancel(&ready);
}

WRAP(chain_http_new);
struct chain_http *wrap_chain_http_new(struct ev_loop *loop,
				       uint32_t timeout_ms)
{
	struct chain_http *http = mem_alloc(sizeof(*http));

	http->loop = loop;
	http->timeout = timeout_ms * MS;
	ev_async_init(&http->arrival, on_arrival);
	http->arrival.data = http;
	ev_async_start(loop, &http->arrival);
	return http;
}

WRAP(chain_http_free);
void wrap_chain_http_free(struct chain_http **http)
{
	if (*http)
		ev_async_stop((*http)->loop, &(*http)->arrival);
	free(*http);
	*http = NULL;
}

WRAP(chain_http_post);
struct chain_post *wrap_chain_http_post(struct chain_http *http,
					const char *url, const char *body,
					size_t bytes_max, chain_post_done *done,
					void *context)
{
	struct chain_post *p = mem_alloc(sizeof(*p));

	*p = (struct chain_post){http, .done = done, .context = context};
	serve(p, endpoint_at(url), body);
	LL_APPEND(http->posts, p);
	loop_signal_at(http->loop, &http->arrival, p->due);
	return p;
}

WRAP(chain_http_send);
struct chain_post *
wrap_chain_http_send(struct chain_http *http,
		     const struct chain_http_request *request,
		     chain_post_done *done, void *context)
{
	sim_fail("set-up: webhooks are not simulated");
}
