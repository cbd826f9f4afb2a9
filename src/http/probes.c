/* Handlers for the liveness and readiness probes, /live and /ready. */
#include "http/server.h"

#include "admin/json/json.h"
#include "base/clock.h"

#include <inttypes.h>
#include <stdio.h>

/* The event loop publishes its readings once a second. */
#define HANG_MS 10000u

/* What the node's thread published last. */
struct published {
	uint64_t age_ms;
	bool is_ready;
	char not_ready[ERR_TEXT_BYTES];
};

/* During state sync there is no event loop yet, and the readings do not age. */
static struct published published_of(const struct request *r)
{
	struct http_metrics *m = &r->connection->server->metrics;
	struct published p = {0};

	pthread_mutex_lock(&m->lock);
	if (readings_has(&m->readings, METRIC_READINGS_AGE, 0))
		p.age_ms = clock_span_ms(m->taken_ms, clock_mono_ms());
	p.is_ready = readings_get(&m->readings, METRIC_READY, 0) > 0;
	memcpy(p.not_ready, m->readings.not_ready, sizeof(p.not_ready));
	pthread_mutex_unlock(&m->lock);
	return p;
}

static enum err check_loop(const struct published *p, struct err_text *text)
{
	if (p->age_ms < HANG_MS)
		return ERR_OK;
	return err_set(text, ERR_NOT_READY,
		       "the node hangs: its event loop has not run for %" PRIu64
		       " s",
		       p->age_ms / 1000);
}

static void reply_passed(struct request *r, const char *json)
{
	struct answer answer = {.body = buffer_new(json, strlen(json))};

	reply_answer(r, &answer);
	buffer_drop(&answer.body);
}

/* A restart cures neither a halted network nor a long sync, so this probe
 * ignores them. */
enum err live_serve(struct request *r, struct err_text *text)
{
	const struct published p = published_of(r);
	const enum err e = check_loop(&p, text);

	if (!e)
		reply_passed(r, "{\"live\":true}");
	return e;
}

/* The reason can contain the names of validators. */
static const char *reason_for(const struct request *r, const char *reason)
{
	return gate_is_open(r) ? reason : "";
}

static void on_ready(void *r, const struct answer *answer)
{
	json_t *result = answer_result(answer);

	if (result && !json_get_flag(result, "ready"))
		reply_error(r, ERR_NOT_READY,
			    reason_for(r, json_get_text(result, "text")), 0);
	else
		reply_answer(r, answer);
	json_decref(result);
}

/* The metrics listener cannot call the node, so it uses the readings. */
enum err ready_serve(struct request *r, struct err_text *text)
{
	const struct published p = published_of(r);
	const enum err e = check_loop(&p, text);

	if (e)
		return e;
	if (!r->connection->server->metrics.is_alone)
		request_ask(r, RPC_NODE_READY, json_object(), on_ready);
	else if (p.is_ready)
		reply_passed(r, "{\"ready\":true,\"text\":\"\"}");
	else
		return err_set(text, ERR_NOT_READY, "%s",
			       reason_for(r, p.not_ready));
	return ERR_OK;
}
