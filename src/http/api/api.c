/* Handlers for /api/METHOD, which exposes the admin socket's methods. */
#include "http/server.h"

#include "admin/json/json.h"
#include "base/clock.h"

static uint32_t charge(const struct request *r, enum rpc_method_id method,
		       const json_t *params)
{
	struct http_server *s = r->connection->server;

	if (method != RPC_POWER_REQUEST)
		return 0;
	return power_limit_charge(&s->power_limit, &s->clients, r->limits,
				  params, clock_mono_ms());
}

/* The admin server decides which methods are public. */
enum err api_serve(struct request *r, struct err_text *text)
{
	const char *name = r->path + strlen("/api/");
	const enum rpc_method_id method = rpc_method_find(name, strlen(name));
	json_t *params;
	enum err e;

	if (method == RPC_METHOD_COUNT)
		return err_set(text, ERR_RPC_METHOD, "\"%.64s\"", name);
	e = request_params(r, &params, rpc_method(method)->params, text);
	if (e)
		return e;

	const uint32_t wait_ms = charge(r, method, params);

	if (wait_ms) {
		json_decref(params);
		reply_error(r, ERR_HTTP_LIMIT, "too many new grants", wait_ms);
		return ERR_OK;
	}
	gate_name_reader(r, method, params);
	request_ask(r, method, params, reply_answer);
	return ERR_OK;
}
