/* Handlers for /api/METHOD, which exposes the admin socket's methods, and for
 * /ready. */
#include "http/server.h"

#include "admin/json/json.h"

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
	request_ask(r, method, params, reply_answer);
	return ERR_OK;
}

static void on_ready(void *r, const struct answer *answer)
{
	json_t *result = answer_result(answer);

	if (result && !json_get_flag(result, "ready"))
		reply_error(r, ERR_NOT_READY, json_get_text(result, "text"), 0);
	else
		reply_answer(r, answer);
	json_decref(result);
}

enum err ready_serve(struct request *r, struct err_text *text)
{
	(void)text;
	request_ask(r, RPC_NODE_READY, json_object(), on_ready);
	return ERR_OK;
}
