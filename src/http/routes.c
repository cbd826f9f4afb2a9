/* The routing table, and the rate-limit cost of each route class. */
#include "http/server.h"

#include "base/clock.h"
#include "http/transport/head.h"
#include "http/members/reminders.h"
#include "http/members/roster.h"

#define GET  "GET, HEAD, OPTIONS"
#define POST "POST, OPTIONS"
#define ANY  "GET, HEAD, POST, OPTIONS"

#define BODY_BYTES_A_REQUEST 2048u

/* The first matching route is used. The last route matches every path. */
static const struct route ROUTES[] = {
	{"/api/tx.submit", ROUTE_SUBMIT, POST, api_serve},
	{"/api/action.simulate", ROUTE_SIMULATE, ANY, api_serve},
	{"/api/events", ROUTE_EVENTS, GET, stream_serve},
	{"/api/calendar.ics", ROUTE_DIGEST, GET, calendar_serve},
	{"/api/feed.atom", ROUTE_DIGEST, GET, news_serve},
	{"/api/batch", ROUTE_READ, POST, batch_serve},
	{"/api/relay.open", ROUTE_READ, POST, relay_open_serve},
	{"/api/relay.exchange", ROUTE_READ, POST, relay_exchange_serve},
	{"/api/openapi.json", ROUTE_READ, GET, openapi_serve},
	{"/api/", ROUTE_READ, ANY, api_serve},
	{REMINDERS_ROUTE, ROUTE_READ, ANY, reminders_serve},
	{ROSTER_ROUTE, ROUTE_READ, ANY, roster_serve},
	{"/live", ROUTE_READY, GET, live_serve},
	{"/ready", ROUTE_READY, GET, ready_serve},
	{"/metrics", ROUTE_METRICS, GET, metrics_serve},
	{"/", ROUTE_FILE, GET, assets_serve},
};

/* SPEC http 6 */
static const unsigned COSTS[] = {
	[ROUTE_FILE] = COST_FILE,      [ROUTE_READ] = COST_REQUEST,
	[ROUTE_SUBMIT] = COST_REQUEST, [ROUTE_SIMULATE] = 5 * COST_REQUEST,
	[ROUTE_EVENTS] = COST_REQUEST, [ROUTE_DIGEST] = 5 * COST_REQUEST,
	[ROUTE_READY] = COST_FILE,     [ROUTE_METRICS] = COST_REQUEST,
};

static bool fits(const struct route *route, const char *path)
{
	const size_t size = strlen(route->path);

	return strncmp(path, route->path, size) == 0 &&
	       (route->path[size - 1] == '/' || !path[size]);
}

const struct route *route_find(const char *path)
{
	const struct route *route = ROUTES;

	while (route->class != ROUTE_FILE && !fits(route, path))
		route++;
	return route;
}

static bool takes_verb(const struct route *route, const char *verb)
{
	const char *list = route->verbs;

	for (size_t size; (size = list_word(&list)); list += size) {
		if (strlen(verb) == size && memcmp(verb, list, size) == 0)
			return true;
	}
	return false;
}

/* Charge the client for the request. Returns 0, or the milliseconds to wait. */
static uint32_t charge(const struct request *r)
{
	const struct clients *all = &r->connection->server->clients;
	struct client *client = r->limits;
	const uint64_t now_ms = clock_mono_ms();
	const uint64_t cost =
		COSTS[r->route->class] +
		r->body_size / BODY_BYTES_A_REQUEST * COST_REQUEST;
	const uint32_t wait_ms = client_spend(all, client, cost, now_ms);

	if (wait_ms || r->route->class != ROUTE_SUBMIT ||
	    strcmp(r->verb, "POST") != 0)
		return wait_ms;
	return client_submit(all, client, now_ms);
}

static void reply_options(struct request *r)
{
	reply_empty(r, MHD_HTTP_NO_CONTENT, TYPE_JSON);
	reply_header(r, "Allow", r->route->verbs);
	reply_header(r, "Access-Control-Allow-Methods", r->route->verbs);
	reply_header(r, "Access-Control-Allow-Headers",
		     "Content-Type, If-None-Match, "
		     "Last-Event-ID, " READ_PASS_HEADER);
	reply_header(r, "Access-Control-Max-Age", "86400");
}

void route_serve(struct request *r)
{
	const uint32_t wait_ms = charge(r);
	struct err_text text = {""};
	enum err e = ERR_OK;

	if (wait_ms)
		e = ERR_HTTP_LIMIT;
	else if (r->connection->server->metrics.is_alone &&
		 r->route->class != ROUTE_METRICS &&
		 r->route->class != ROUTE_READY)
		e = err_set(
			&text, ERR_NOT_FOUND,
			"this listener serves only /metrics, /live and /ready");
	else if (r->body_size > HTTP_BODY_BYTES)
		e = ERR_RPC_TOO_LARGE;
	else if (!takes_verb(r->route, r->verb))
		e = err_set(&text, ERR_HTTP_VERB, "allowed methods: %s",
			    r->route->verbs);
	else if (strcmp(r->verb, "OPTIONS") == 0)
		reply_options(r);
	else
		e = gate_serve(r, &text);
	if (e)
		reply_error(r, e, text.text, wait_ms);
	if (e == ERR_HTTP_VERB)
		reply_header(r, "Allow", r->route->verbs);
}
