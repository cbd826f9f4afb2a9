#include "tests/nodesim/rpc_client.h"

#include "admin/server/server.h"
#include "node/state.h"
#include "tests/nodesim/liveness.h"
#include "tests/nodesim/task.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define RESPONSE_BYTES_MAX (1U << 20)
#define RETRY_PAUSE	   (100 * MS)

/* The simulated event loop polls no descriptors, so a timer reports the request
 * and the end of the input. The server closes the connection after responding.
 */
static void on_request(struct ev_loop *loop, ev_timer *w, int events)
{
	struct admin_conn *c = w->data;

	free(w);
	while (ev_is_active(&c->read_io))
		c->read_io.cb(loop, &c->read_io, EV_READ);
}

/* Returns the client's end of the connection. */
static int send_request(struct node *n, const char *method, json_t *params)
{
	json_t *request = json_pack("{sssisssO}", "jsonrpc", "2.0", "id", 1,
				    "method", method, "params", params);
	char *line = json_dumps(request, JSON_COMPACT);
	const size_t size = strlen(line) + 1;
	ev_timer *timer = mem_alloc(sizeof(*timer));
	int ends[2];

	sim_log("request %s", line);
	line[size - 1] = '\n';
	MUST(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends));
	MUST(send(ends[0], line, size, 0) != (ssize_t)size);
	MUST(shutdown(ends[0], SHUT_WR));
	ev_timer_init(timer, on_request, 0, 0);
	timer->data = conn_new(&n->admin->readers, ends[1]);
	ev_timer_start(n->loop, timer);
	free(line);
	json_decref(request);
	return ends[0];
}

/* Returns NULL if no valid response arrives. A response must fit the socket's
 * buffer, because the server is never notified of free space. */
static json_t *await_response(int fd)
{
	static char line[RESPONSE_BYTES_MAX];

	for (uint64_t pause = MS; pause < MINUTE; pause += pause / 2) {
		task_sleep(pause);

		const ssize_t size = recv(fd, line, sizeof(line), 0);

		if (size >= 0)
			return json_loadb(line, (size_t)size, 0, NULL);
	}
	return NULL;
}

static enum err call_once(json_t **result, struct host *h, const char *method,
			  json_t *params, struct err_text *text)
{
	struct node *n = host_enter(h);

	*result = NULL;
	if (!n)
		return err_set(text, ERR_NOT_READY, "it does not respond");

	const int fd = send_request(n, method, params);

	host_leave();

	json_t *response = await_response(fd);
	const json_t *error = json_object_get(response, "error");
	const enum err e = error_from_number(
		(int)json_integer_value(json_object_get(error, "code")));

	close(fd);
	*result = json_incref(json_object_get(response, "result"));
	REQUIRE(e || *result, "readback: %s sent no valid response to %s",
		h->name, method);
	if (e) {
		err_set(text, e, "%s", json_get_text(error, "message"));
		sim_log("%s on %s: %s", method, h->name, text->text);
	}
	json_decref(response);
	return e;
}

enum err rpc_client_call(json_t **result, struct host *h, const char *method,
			 json_t *params, struct err_text *text)
{
	const uint64_t deadline = sim.now + LIVENESS_LIMIT;

	for (;;) {
		const enum err e = call_once(result, h, method, params, text);

		if ((e != ERR_NOT_READY && e != ERR_BUSY) || sim.now > deadline)
			return e;
		task_sleep(RETRY_PAUSE);
	}
}

json_t *rpc_client_get(struct host *h, const char *method, json_t *params)
{
	struct err_text text = {""};
	json_t *result = NULL;

	REQUIRE(!rpc_client_call(&result, h, method, params, &text),
		"readback: %s %s failed on %s: %s", method,
		json_dumps(params, JSON_COMPACT), h->name, text.text);
	json_decref(params);
	return result;
}

json_t *rpc_client_list(struct host *h, const char *method, json_t *params,
			const char *list)
{
	json_t *rows = json_array();

	do {
		json_t *page = rpc_client_get(h, method, json_incref(params));

		MUST(json_array_extend(rows, json_object_get(page, list)));
		MUST(json_object_set(params, "cursor",
				     json_object_get(page, "cursor")));
		json_decref(page);
	} while (!json_is_null(json_object_get(params, "cursor")));
	json_decref(params);
	return rows;
}
