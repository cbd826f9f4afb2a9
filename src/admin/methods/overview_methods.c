/* Handler for node.overview, which returns the data for the dashboard's first
 * screen. */
#include "admin/json/hidden_json.h"
#include "admin/json/thresholds_json.h"
#include "admin/methods/forecast_methods.h"
#include "admin/methods/overview_text.h"

#include "admin/methods/values.h"
#include "base/arena.h"

#include <stdlib.h>
#include <string.h>

#define VOTES_SHOWN 5u

static json_t *text_value(const char *text)
{
	return text ? json_text(text, strlen(text)) : json_string("");
}

static json_t *lines_value(const struct admin_overview *o,
			   const struct admin_status *st, bool is_public)
{
	struct overview_line lines[OVERVIEW_LINES];
	json_t *list = json_array();

	overview_lines(lines, o, st, is_public);
	for (size_t i = 0; i < OVERVIEW_LINES; i++) {
		json_t *row = json_object();

		json_put(row, "topic", json_string(lines[i].topic));
		json_put(row, "question", json_string(lines[i].question));
		json_put(row, "level", json_string(lines[i].level));
		json_put(row, "answer", json_cstring(lines[i].answer));
		json_put(row, "detail", text_value(lines[i].detail));
		json_push(list, row);
	}
	return list;
}

static json_t *seats_value(const struct admin_overview *o)
{
	json_t *list = json_array();

	for (size_t i = 0; i < o->seat_count; i++) {
		json_t *row = json_object();

		json_put(row, "node_id", json_key(&o->seats[i].node_id));
		json_put(row, "presence", json_string(o->seats[i].presence));
		json_push(list, row);
	}
	return list;
}

static json_t *alerts_value(const struct admin_overview *o)
{
	json_t *list = json_array();

	for (size_t i = 0; i < o->alert_count; i++) {
		const struct overview_alert *a = &o->alerts[i];
		json_t *row;

		if (!a->is_firing)
			continue;
		row = json_object();
		json_put(row, "name", json_string(a->rule->name));
		json_put(row, "severity",
			 json_string(severity_name(a->rule->severity)));
		json_put(row, "summary", text_value(a->sentence));
		json_put(row, "command", json_string(a->rule->command));
		json_put(row, "since_ms", json_u64(a->since_ms));
		json_push(list, row);
	}
	return list;
}

static const char *standing_of(const json_t *tally)
{
	if (hidden_tally_conceals(tally))
		return "hidden";
	if (json_get_flag(tally, "would_pass"))
		return json_object_get(tally, "election") ? "would be counted"
							  : "would pass";
	return thresholds_meet_quorums(tally) ? "would fail" : "no quorum yet";
}

static json_t *vote_value(struct rpc_call *call, uint32_t number)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p = governance_proposal(g, number);
	json_t *row = json_object(), *tally = tally_value(g, p);

	json_put(row, "proposal", json_count(number));
	put_title(call, row, p);
	json_put(row, "voting_end_ms", json_u64(p->voting_end_ms));
	json_put(row, "turnout_ppm",
		 json_count(index_turnout(governance_index(g), number)));
	json_put(row, "standing", json_string(standing_of(tally)));
	json_put(row, "tally", tally);
	put_end_outlook(row, g, p);
	return row;
}

/* The overview must not wait for a stalled disk. A proposal whose title is not
 * stored yet is omitted; it was not in voting at the reported height. */
static json_t *votes_value(struct rpc_call *call)
{
	const struct index_query query = {.order = ORDER_CLOSING,
					  .states = 1u << STATE_VOTING,
					  .ascending = true};
	struct index_place at = {0};
	struct index_walk w;
	json_t *list = json_array();

	index_begin(&w, governance_index(call_governance(call)), &query, &at);
	while (json_array_size(list) < VOTES_SHOWN && index_next(&w, &at)) {
		json_t *row = vote_value(call, at.number);

		if (call->unstored)
			json_decref(row);
		else
			json_push(list, row);
		call->unstored = false;
	}
	return list;
}

static void push_root(json_t *list, uint64_t height, const struct hash *root)
{
	json_t *row = json_object();

	json_put(row, "height", json_u64(height));
	json_put(row, "state_root", json_hash(root));
	json_push(list, row);
}

/* The checkpoint is included because it changes rarely, so the roots of two
 * nodes can be compared at the same height. */
static json_t *roots_value(const struct admin_server *s,
			   const struct admin_status *st)
{
	struct admin_checkpoint c = {0};
	json_t *list = json_array();

	if (s->backend->checkpoint(s->ctx, 0, &c) == ERR_OK)
		push_root(list, c.height, &c.state_root);
	free(c.signatures);
	push_root(list, st->state_height, &st->state_root);
	return list;
}

static const char *access_of(const struct admin_conn *c)
{
	if (c->is_public)
		return "public";
	return c->role == RPC_OPERATE ? "operator" : "reader";
}

enum err rpc_NODE_OVERVIEW_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	struct admin_overview *o = mem_alloc(sizeof(*o));
	struct admin_status st = {0};
	json_t *all = call->result = json_object();

	s->backend->overview(s->ctx, o);
	s->backend->status(s->ctx, &st);
	if (call->conn->is_public)
		overview_make_public(o, &st);
	json_put(all, "name", text_value(st.name));
	json_put(all, "node_id", json_key(&st.node_id));
	json_put(all, "role", text_value(st.role));
	json_put(all, "version", text_value(st.version));
	json_put(all, "chain_id", text_value(st.chain_id));
	json_put(all, "genesis_hash", json_hash(&st.genesis_hash));
	json_put(all, "access", json_string(access_of(call->conn)));
	json_put(all, "now_ms", json_u64(st.now_ms));
	json_put(all, "height", json_u64(st.height));
	json_put(all, "peers", json_count(st.peers));
	json_put(all, "lines", lines_value(o, &st, call->conn->is_public));
	json_put(all, "strip", json_cstring(o->strip));
	json_put(all, "validators", seats_value(o));
	json_put(all, "alerts", alerts_value(o));
	json_put(all, "votes", votes_value(call));
	json_put(all, "roots", roots_value(s, &st));
	free(o);
	return ERR_OK;
}
