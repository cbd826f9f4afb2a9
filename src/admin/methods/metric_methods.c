/* Handler for node.metrics (doc/reference/metrics.md). */
#include "admin/server/server.h"

#include "admin/json/json.h"
#include "monitor/exposition.h"

#include <stdlib.h>

static void add_sample(void *list, const struct sample *s)
{
	json_t *row = json_object(), *labels = json_object();

	if (s->label)
		json_put(labels, s->label, json_cstring(s->label_value));
	json_put(row, "name", json_string(s->name));
	json_put(row, "labels", labels);
	json_put(row, "value", json_string(s->value));
	json_push(list, row);
}

enum err rpc_NODE_METRICS_handler(struct rpc_call *call)
{
	json_t *samples = json_array();
	struct readings r;
	char *text;

	call->server->backend->metrics(call->server->ctx, &r);
	exposition_each(&r, add_sample, samples);
	text = exposition_text(&r);
	call->result = json_object();
	json_put(call->result, "samples", samples);
	json_put(call->result, "text", json_cstring(text));
	free(text);
	return ERR_OK;
}
