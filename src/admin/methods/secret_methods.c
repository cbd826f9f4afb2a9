/* The methods of secret votes: a proxy's members, and the anonymous ballots. */
#include "admin/json/hidden_json.h"
#include "admin/methods/retired_lookup.h"
#include "admin/methods/values.h"
#include "base/arena.h"
#include "governance/elections/definition.h"
#include "governance/hidden/proxy_ballots.h"
#include "governance/hidden/secret.h"

#include <stdlib.h>

static json_t *member_value(const struct governance *g,
			    const struct proxy_member *m)
{
	json_t *o = json_object();

	put_account(o, "account", g, m->account);
	json_put(o, "index", json_count(m->account));
	json_put(o, "cast_by",
		 m->signer == NO_ACCOUNT
			 ? json_null()
			 : json_string(m->signer == m->account ? "member"
							       : "proxy"));
	json_put(o, "can_cast", json_boolean(m->can_cast));
	return o;
}

static enum signing_key key_in_request(const struct rpc_call *call,
				       const struct proposal *p, uint32_t proxy)
{
	const struct public_key *former =
		governance_voting_former_key(call_governance(call), p, proxy);
	struct public_key key;

	return former &&
			       json_get_key(
				       json_object_get(call->params, "account"),
				       &key) &&
			       public_key_equal(&key, former)
		       ? KEY_FORMER
		       : KEY_CURRENT;
}

enum err rpc_PROXY_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct proposal *p = NULL;
	uint32_t proxy = 0;
	uint32_t limit = 0;
	uint32_t count = 0;
	uint64_t at = 0;
	bool is_given = false;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_account(call, "account", &proxy, &is_given);
	if (!e)
		e = call_page(call, &limit, &at);
	if (e)
		return e;

	struct proxy_member *members = governance_proxy_members(
		g, p, proxy, key_in_request(call, p, proxy), &count);
	const uint32_t cap = proxy_ballot_limit(p);
	json_t *list = json_array();

	for (; at < count && json_array_size(list) < limit; at++)
		json_push(list, member_value(g, &members[at]));
	free(members);
	call->result = json_object();
	json_put(call->result, "proposal", json_count(p->number));
	json_put(call->result, "limit",
		 cap == PROXY_NO_LIMIT ? json_null() : json_count(cap));
	json_put(call->result, "members", list);
	json_put(call->result, "cursor",
		 at < count ? json_u64(at) : json_null());
	return ERR_OK;
}

/* The plaintexts are in memory until the vote is closed. */
static enum err read_part(struct rpc_call *call, struct admin_bytes *out,
			  const struct hidden_vote *v,
			  const struct plaintext_page *page)
{
	const struct governance *g = call_governance(call);
	const uint32_t index = hidden_page_index(v, page->from);
	const uint32_t first = page->from - page->from % TRUSTEE_PART_ROWS;
	const size_t size = secret_part_size(v, index);

	if (governance_plaintext(g, page->proposal, first)) {
		struct plaintext *rows = mem_alloc(size);

		for (uint32_t i = 0; i < size / sizeof(*rows); i++)
			rows[i] = *governance_plaintext(g, page->proposal,
							first + i);
		*out = (struct admin_bytes){(uint8_t *)rows, size};
		return ERR_OK;
	}
	if (call_await_store(call))
		return ERR_NOT_READY;

	const enum err e = call_stored_record(
		call, out,
		(struct retired_id){RECORD_PART, page->proposal, index});

	if (e == ERR_NOT_FOUND || (!e && out->size != size))
		return err_set(&call->text, ERR_DATA_DAMAGED,
			       "cannot read the ballots of proposal %u",
			       page->proposal);
	return e;
}

static enum err read_rules(struct rpc_call *call, struct count_rules *out,
			   uint32_t number)
{
	struct admin_bytes layout = {NULL, 0};
	struct action room[ACTIONS_MAX];
	struct election_definition d;
	struct action_list list;
	enum err e = stored_actions(call, number, &layout);

	if (!e &&
	    actions_decode(&list, room,
			   (struct bytes){layout.data, layout.size}) &&
	    election_of_actions(&d, &list)) {
		election_count_rules(out, &d);
		json_put(call->result, "actions_layout",
			 json_hex(layout.data, layout.size));
	} else if (!e) {
		e = ERR_DATA_DAMAGED;
	}
	free(layout.data);
	return e;
}

enum err rpc_PLAINTEXT_LIST_handler(struct rpc_call *call)
{
	struct admin_bytes part = {NULL, 0};
	struct plaintext_page page = {0};
	const struct proposal *p = NULL;
	struct count_rules rules;
	uint64_t from = 0;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_page(call, &page.limit, &from);
	if (e)
		return e;

	const struct hidden_vote *v =
		governance_hidden_vote(call_governance(call), p->number);

	if (!v || !secret_is_decrypted(v))
		return err_set(&call->text, ERR_WRONG_STATE, "proposal %u %s",
			       p->number,
			       p->privacy == PRIVACY_SECRET
				       ? "has no decrypted ballots"
				       : "is not a secret vote");
	if (from >= v->mix.ballots)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"cursor\" is beyond the last ballot");
	call->result = json_object();
	page.proposal = p->number;
	page.from = (uint32_t)from;
	page.total = v->mix.ballots;
	page.rules = proposal_is_election(p) ? &rules : NULL;
	e = read_part(call, &part, v, &page);
	page.part = (struct bytes){part.data, part.size};
	if (!e && page.rules)
		e = read_rules(call, &rules, p->number);
	if (!e)
		hidden_put_plaintexts(call->result, &page);
	free(part.data);
	return e;
}
