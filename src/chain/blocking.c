#include "chain/blocking.h"

#include "base/clock.h"

#define TRIES 4u
/* rpc.c does not use a failed endpoint for one second. */
#define RETRY_MS 1100u

struct answer {
	bool done;
	enum err error;
	json_t *result;
	struct err_text text;
};

static void take_answer(void *context, enum err e, const json_t *result,
			const char *data, const struct err_text *text)
{
	struct answer *a = context;

	a->done = true;
	a->error = e;
	a->result = json_deep_copy(result);
	(void)data; /* `text` contains the decoded reason. */
	if (text)
		a->text = *text;
}

enum err chain_ask_once(struct chain_blocking *c, json_t **result,
			const char *method, json_t *params,
			struct err_text *text)
{
	struct answer a = {.done = false};

	ev_now_update(c->loop);
	if (method)
		chain_rpc_call(c->rpc, method, params, take_answer, &a);
	else
		chain_rpc_each(c->rpc, params, take_answer, &a);
	while (!a.done)
		ev_run(c->loop, EVRUN_ONCE);
	c->answered |= a.error != ERR_CHAIN_UNREACHABLE;
	*result = a.result;
	return a.error ? err_set(text, a.error, "%s", a.text.text) : ERR_OK;
}

enum err chain_ask(struct chain_blocking *c, json_t **result,
		   const char *method, json_t *params, struct err_text *text)
{
	struct err_text said;
	enum err e;

	for (unsigned tries = 1;; tries++) {
		e = chain_ask_once(c, result, method, json_deep_copy(params),
				   &said);
		/* If no endpoint has ever responded, the URL is probably
		 * wrong. */
		if (e != ERR_CHAIN_UNREACHABLE || !c->answered ||
		    tries == TRIES)
			break;
		clock_sleep_ms(RETRY_MS);
	}
	json_decref(params);
	return e ? err_set(text, e, "%s", said.text) : ERR_OK;
}
