#include "cli/postgres/node_client.h"

#include "base/clock.h"
#include "cli/core/retry.h"
#include "cli/remote/remote.h"

#include <poll.h>

#define WINDOW	 32u   /* maximum requests in flight */
#define GRACE_MS 1000u /* so that the node's timeout comes first */

enum err node_client_open(struct node_client *s)
{
	struct cli *cli = s->cli;
	json_t *status;
	const enum err e = cli_ask(cli, "node.status", NULL, &status, s->error);

	json_decref(status);
	s->client = cli->client; /* The event stream opens its own. */
	cli->client = NULL;
	return e;
}

void node_client_close(struct node_client *s)
{
	admin_client_close(&s->client);
	admin_client_close(&s->cli->client);
}

static enum err ask_once(struct node_client *s, const char *method,
			 json_t *params, json_t **result)
{
	if (s->cli->remote)
		return remote_ask_unproven(s->cli->remote, method, params,
					   result, s->error);
	return admin_client_call(s->client, method, params,
				 s->cli->timeout_ms + GRACE_MS, result,
				 s->error);
}

enum err node_client_call(struct node_client *s, const char *method,
			  json_t *params, json_t **result)
{
	const uint64_t until_ms = clock_mono_ms() + s->cli->timeout_ms;

	for (;;) {
		const enum err e =
			ask_once(s, method, json_copy(params), result);

		if (!retry_pause(RETRY_EARLY, e, until_ms))
			return e;
	}
}

/* --- Pipelined requests --- */

struct pipeline {
	struct node_client *node;
	const char *method;
	const json_t *questions;
	node_client_visit *take;
	void *context;
	size_t sent, answered;
	json_t *later; /* indexes of the requests to retry */
};

static enum err ask_alone(struct pipeline *a, size_t index)
{
	json_t *result;
	enum err e =
		node_client_call(a->node, a->method,
				 json_array_get(a->questions, index), &result);

	/* A withheld transaction is copied without its content. */
	if (!e || e == ERR_WITHHELD)
		e = a->take(a->context, index, result);
	json_decref(result);
	return e == ERR_UNKNOWN_ACCOUNT ? ERR_OK : e;
}

static void fill_window(struct pipeline *a)
{
	for (; a->sent < json_array_size(a->questions) &&
	       a->sent - a->answered < WINDOW;
	     a->sent++)
		admin_client_request(
			a->node->client, a->sent, a->method,
			json_incref(json_array_get(a->questions, a->sent)));
}

static enum err take_answer(struct pipeline *a, const json_t *answer)
{
	const json_t *refusal = json_object_get(answer, "error");
	json_t *result = json_object_get(answer, "result");
	uint64_t index;
	const bool is_ours =
		json_get_u64(json_object_get(answer, "id"), &index) &&
		index < a->sent;
	enum err e;

	a->answered++;
	if (is_ours && result)
		return a->take(a->context, index, result);
	if (!refusal)
		return admin_error_set(
			a->node->error, ERR_RPC_PARSE,
			"the node's response does not match any request");
	e = admin_error_take(a->node->error, refusal);
	if (is_ours && retry_covers(RETRY_EARLY, e))
		json_push(a->later, json_count(index));
	else if (!is_ours || e != ERR_UNKNOWN_ACCOUNT)
		return e;
	return ERR_OK;
}

static enum err exchange(struct pipeline *a)
{
	const struct node_client *s = a->node;
	struct pollfd p = {.fd = admin_client_fd(s->client), .events = POLLIN};
	const uint64_t wait_ms = s->cli->timeout_ms + GRACE_MS;
	struct bytes line;
	enum err e = ERR_OK;

	if (admin_client_unsent(s->client) > 0)
		p.events |= POLLOUT;
	if (poll(&p, 1, wait_ms < INT32_MAX ? (int)wait_ms : INT32_MAX) == 0)
		return admin_error_set(s->error, ERR_TIMEOUT, a->method);
	if (admin_client_pump(s->client))
		return admin_error_set(s->error, ERR_UNREACHABLE,
				       "the connection was closed");
	while (!e && admin_client_line(s->client, &line)) {
		json_t *answer = json_loadb((const char *)line.data, line.size,
					    JSON_ALLOW_NUL, NULL);

		e = take_answer(a, answer);
		json_decref(answer);
	}
	return e;
}

enum err node_client_call_each(struct node_client *s, const char *method,
			       const json_t *questions, node_client_visit *take,
			       void *context)
{
	struct pipeline a = {s,	   method,  questions,
			     take, context, .later = json_array()};
	enum err e = ERR_OK;

	while (!e && a.answered < json_array_size(questions)) {
		if (s->client) {
			fill_window(&a);
			e = exchange(&a);
		} else {
			e = ask_alone(&a, a.answered++);
		}
	}
	for (size_t i = 0; !e && i < json_array_size(a.later); i++)
		e = ask_alone(&a, (size_t)json_integer_value(
					  json_array_get(a.later, i)));
	json_decref(a.later);
	return e;
}
