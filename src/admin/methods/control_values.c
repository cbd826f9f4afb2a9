#include "admin/methods/control_values.h"

#include "admin/methods/values.h"
#include "base/arena.h"
#include "governance/governance.h"

#include <inttypes.h>
#include <stdlib.h>

#define ROWS_MAX 256U

struct listing {
	size_t count;
	size_t total; /* including the proposals that did not fit */
	struct admin_control_proposal rows[ROWS_MAX];
};

/* The caller frees the result. */
static struct listing *listing_new(const struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	struct listing *l = mem_take(sizeof(*l));

	l->count = l->total = 0;
	if (!call->conn->is_public && s->backend->control_proposals)
		l->count = s->backend->control_proposals(s->ctx, l->rows,
							 ROWS_MAX, &l->total);
	return l;
}

void put_control_proposals(json_t *o, const struct rpc_call *call)
{
	struct listing *l = listing_new(call);
	json_t *list = json_array();

	for (size_t i = 0; i < l->count; i++)
		json_push(list, json_pack("{so ss so}", "proposal",
					  json_count(l->rows[i].proposal),
					  "kind", l->rows[i].kind, "text",
					  json_cstring(l->rows[i].text)));
	if (l->total > 0) {
		json_put(o, "control_proposals", json_incref(list));
		json_put(o, "control_proposals_total", json_count(l->total));
	}
	json_decref(list);
	free(l);
}

/* An executed proposal stays in the list for an hour. */
static bool has_ended(const struct rpc_call *call, uint32_t number)
{
	const struct proposal *p =
		governance_proposal(call_governance(call), number);

	return p && p->ended_ms > 0;
}

json_t *control_warning_value(const struct rpc_call *call)
{
	struct listing *l = listing_new(call);
	const struct admin_control_proposal *first = NULL;
	size_t pending = l->total;
	json_t *text = NULL;

	for (size_t i = 0; i < l->count; i++) {
		if (has_ended(call, l->rows[i].proposal))
			pending--;
		else if (!first)
			first = &l->rows[i];
	}
	if (first && pending > 1)
		text = json_format(
			"%s Further proposals that change the "
			"control: %zu; see bcai-gov validator status",
			first->text, pending - 1);
	else if (first)
		text = json_format(
			"%s To review it, run: bcai-gov proposal show %" PRIu32,
			first->text, first->proposal);
	free(l);
	return text;
}
