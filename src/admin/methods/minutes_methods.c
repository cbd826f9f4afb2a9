/* The minutes of an ended proposal: proposal.proxies, and a part of
 * proposal.get. Keys are those of the minutes' height. */
#include "admin/methods/values.h"
#include "governance/proposals/minutes.h"

static void put_person(json_t *o, const char *field, const struct governance *g,
		       const struct minutes *m, uint32_t account)
{
	json_put(o, field,
		 account == NO_ACCOUNT
			 ? json_null()
			 : json_key(governance_key_at(g, account, m->height)));
	put_name(o, field, g);
}

void put_minutes(json_t *result, const struct governance *g,
		 const struct proposal *p)
{
	const struct minutes *m = governance_minutes(g, p->number);

	if (!m)
		return;

	json_t *o = json_object();
	json_t *seats = json_array();

	json_put(o, "height", json_u64(m->height));
	put_person(o, "cancelled_by", g, m, m->cancelled_by);
	json_put(o, "proxies",
		 m->lists_proxies ? json_count(m->proxy_count) : json_null());
	for (uint32_t i = 0; i < m->unusable_count; i++)
		json_push(seats, json_key(governance_key_at(g, m->unusable[i],
							    m->height)));
	json_put(o, "unusable_seats", seats);
	put_name(o, "unusable_seats", g);
	json_put(result, "minutes", o);
}

enum err rpc_PROPOSAL_PROXIES_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p = NULL;
	uint32_t limit = 0;
	uint64_t at = 0;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_page(call, &limit, &at);
	if (e)
		return e;
	if (proposal_is_open(p) || p->state == STATE_DRAFT)
		return err_set(&call->text, ERR_WRONG_STATE,
			       "the proxies of proposal %u are recorded when "
			       "voting ends",
			       p->number);

	const struct minutes *m = governance_minutes(g, p->number);

	if (!m || !m->lists_proxies)
		return err_set(&call->text, ERR_WRONG_STATE,
			       "the proxies of proposal %u were not recorded; "
			       "that needs protocol version %u, one vote per "
			       "member and at most %u proxies",
			       p->number, PROTOCOL_MINUTES,
			       MINUTES_PROXIES_MAX);

	json_t *list = json_array();

	for (; at < m->proxy_count && page_has_room(call, list, limit); at++) {
		json_t *row = json_object();

		json_put(row, "position", json_count(at));
		put_person(row, "principal", g, m, m->proxies[at].principal);
		put_person(row, "holder", g, m, m->proxies[at].holder);
		json_push(list, row);
	}
	call->result = json_object();
	json_put(call->result, "proxies", list);
	json_put(call->result, "cursor",
		 at < m->proxy_count ? json_u64(at) : json_null());
	return ERR_OK;
}
