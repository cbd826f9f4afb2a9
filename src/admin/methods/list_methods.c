/* Lists of proposals and of ballots, by pages, from indexes. */
#include "admin/methods/ballot_lookup.h"
#include "admin/methods/hidden_texts.h"
#include "admin/methods/power_methods.h"
#include "admin/methods/election_methods.h"
#include "admin/methods/values.h"
#include "admin/schema/enums.h"
#include "admin/schema/unknown_name.h"
#include "admin/server/rows.h"

#include "base/hex.h"
#include "governance/query/voter_power.h"
#include "governance/voting/closed.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

/* --- Proposals --- */

struct listing {
	struct index_query query;
	struct index_place place; /* where the page before ended */
	uint32_t limit;
	uint32_t voter;
	bool by_voter; /* only what waits for that account */
};

static enum err take_states(struct rpc_call *call, uint32_t *states)
{
	const char *name = call_text(call, "state");

	*states = 0;
	if (!name)
		return ERR_OK;
	*states = proposal_filter_states(name);
	return *states ? ERR_OK
		       : unknown_name_error(&call->text, ERR_RPC_PARAMS,
					    "state", name,
					    proposal_filter_name);
}

static enum err take_types(struct rpc_call *call, uint32_t *types)
{
	const char *name = call_text(call, "type");
	uint32_t type = name ? proposal_type_from_name(name) : 0;

	*types = type ? 1u << type : 0;
	return type || !name ? ERR_OK
			     : unknown_name_error(&call->text, ERR_RPC_PARAMS,
						  "proposal type", name,
						  proposal_type_name);
}

static enum err take_order(struct rpc_call *call, struct index_query *query)
{
	const char *name = call_text(call, "sort");
	uint32_t order = ORDER_NUMBER;

	while (name && proposal_order_name(order) &&
	       strcmp(proposal_order_name(order), name) != 0)
		order++;
	if (!proposal_order_name(order))
		return unknown_name_error(&call->text, ERR_RPC_PARAMS, "order",
					  name, proposal_order_name);
	query->order = order;
	query->ascending =
		json_is_true(json_object_get(call->params, "ascending"));
	return ERR_OK;
}

/* Most pending register acts that are searched for an unknown key. */
#define PENDING_SCAN_MAX 4096u

/* The pending replacement that introduces the key, or NULL. Several authors can
 * propose the same key, so an approved act is preferred. */
static const struct register_act *find_introducing(const struct governance *g,
						   const struct public_key *key)
{
	const struct register_act *found = NULL;
	const struct register_act *a =
		governance_register_act(g, governance_register_pending(g));

	for (uint32_t i = 0; a && i < PENDING_SCAN_MAX; i++) {
		if (a->kind == REGISTER_REPLACE &&
		    public_key_equal(&a->new_key, key) &&
		    (!found || a->state == REGISTER_DELAYED))
			found = a;
		a = governance_register_act(g, a->older);
	}
	return found;
}

static enum err refuse_pending_key(struct rpc_call *call, const char *key,
				   const struct register_act *a)
{
	const uint32_t appeal =
		governance_open_appeal(call_governance(call), a);
	const time_t due = (time_t)(a->due_ms / 1000);
	char when[64] = "after its approval and a delay";
	struct tm utc;

	if (a->state == REGISTER_DELAYED && appeal > 0)
		snprintf(when, sizeof(when), "only if appeal #%u fails",
			 appeal);
	else if (a->state == REGISTER_DELAYED && gmtime_r(&due, &utc))
		strftime(when, sizeof(when), "at %Y-%m-%d %H:%M:%S UTC", &utc);
	return err_set(&call->text, ERR_UNKNOWN_ACCOUNT,
		       "%s is not valid yet: it is the new key of register act "
		       "#%u, which takes effect %s",
		       key, a->number, when);
}

enum err call_unknown_account(struct rpc_call *call,
			      const struct public_key *key)
{
	const struct register_act *a =
		find_introducing(call_governance(call), key);
	char digits[2 * PUBLIC_KEY_BYTES + 1];

	hex_encode(digits, key->b, PUBLIC_KEY_BYTES);
	if (a)
		return refuse_pending_key(call, digits, a);
	return err_set(&call->text, ERR_UNKNOWN_ACCOUNT, "%s", digits);
}

enum err call_unknown_proposal(struct rpc_call *call, uint64_t number)
{
	return err_set(&call->text, ERR_UNKNOWN_PROPOSAL, "#%llu",
		       (unsigned long long)number);
}

enum err call_account(struct rpc_call *call, const char *name,
		      uint32_t *account, bool *given)
{
	struct public_key key;

	*given = json_object_get(call->params, name) != NULL;
	if (!*given)
		return ERR_OK;
	call_key(call, name, &key);
	return governance_find_account(call_governance(call), account, &key)
		       ? ERR_OK
		       : call_unknown_account(call, &key);
}

enum err call_place(struct rpc_call *call, struct index_place *place)
{
	const char *text = call_text(call, "cursor");
	int end = 0;

	*place = (struct index_place){0, 0};
	if (text && (sscanf(text, "%" SCNu64 ".%" SCNu32 "%n", &place->key,
			    &place->number, &end) != 2 ||
		     text[end] || place->number == 0))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "invalid \"cursor\"; use the value from the "
			       "previous page");
	return ERR_OK;
}

static enum err take_listing(struct rpc_call *call, struct listing *l)
{
	struct index_query *q = &l->query;
	bool by_proposer;
	enum err e = call_limit(call, &l->limit);

	if (!e)
		e = take_states(call, &q->states);
	if (!e)
		e = take_types(call, &q->types);
	if (!e)
		e = take_order(call, q);
	if (!e)
		e = call_place(call, &l->place);
	if (!e)
		e = call_account(call, "not_voted_by", &l->voter, &l->by_voter);
	if (!e)
		e = call_account(call, "proposer", &q->proposer, &by_proposer);
	if (e || !by_proposer)
		return e;
	if (q->order != ORDER_NUMBER)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"proposer\" can only be combined with sorting "
			       "by number");
	q->order = ORDER_PROPOSER;
	return ERR_OK;
}

bool vote_waits_for(const struct governance *g, uint32_t number,
		    uint32_t account)
{
	const struct proposal *p = governance_proposal(g, number);

	return (governance_may_vote(g, p, account) ||
		governance_awaits_power(g, p, account)) &&
	       !governance_ballot_of(g, number, account, NULL);
}

static bool is_without_votes(uint32_t states)
{
	return states != 0 && !(states >> STATE_VOTING & 1);
}

bool page_has_room(const struct rpc_call *call, const json_t *list,
		   uint32_t limit)
{
	size_t size = json_array_size(list);

	return size < limit && (size == 0 || !call_is_late(call));
}

json_t *place_value(const struct index_place *place)
{
	char text[48];

	snprintf(text, sizeof(text), "%" PRIu64 ".%" PRIu32, place->key,
		 place->number);
	return json_string(text);
}

/* Expired drafts, and hidden votes that were not decrypted, share their state
 * with proposals that passed and expired. */
static bool lacks_result(const struct listing *l, const struct proposal *p)
{
	return (l->query.states & ACCEPTED_STATES) == ACCEPTED_STATES &&
	       (!proposal_was_opened(p) || p->reason == REASON_NOT_DECRYPTED ||
		p->reason == REASON_KEY_LOST);
}

/* The cursor is where the last row stands in its order, so nothing that comes
 * or goes meanwhile shifts a page. */
enum err rpc_PROPOSAL_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	struct listing l;
	struct index_walk w;
	struct index_place at;
	json_t *list;
	bool more;
	enum err e = take_listing(call, &l);

	if (e)
		return e;
	/* What is not in voting waits for nobody; no proposal has state 0. */
	if (l.by_voter && is_without_votes(l.query.states))
		l.query.states = 1u << 0;
	else if (l.by_voter)
		l.query.states = 1u << STATE_VOTING;
	rows_begin();
	list = json_array();
	index_begin(&w, governance_index(g), &l.query, &l.place);
	at = l.place;
	while ((more = index_next(&w, &at)) &&
	       page_has_room(call, list, l.limit)) {
		const struct proposal *p = governance_proposal(g, at.number);

		l.place = at;
		if (l.by_voter && (!vote_waits_for(g, at.number, l.voter) ||
				   governance_is_represented(g, p, l.voter)))
			continue;
		if (!lacks_result(&l, p))
			json_push(list, proposal_value(call, p));
		else if (call_is_late(call))
			break;
	}
	rows_end();
	call->result = json_object();
	json_put(call->result, "proposals", list);
	json_put(call->result, "cursor",
		 more ? place_value(&l.place) : json_null());
	return ERR_OK;
}

/* --- Ballots --- */

/* A page of an account's ballots looks at so many proposals at most. */
#define VOTES_LOOK 8192u

/* One that an index names must be there. `raw` is to be freed, also after an
 * error. */
static enum err find_ballot(struct rpc_call *call, struct ballot_record *out,
			    struct admin_bytes *raw, uint32_t number,
			    uint32_t account)
{
	enum err e = call_ballot(call, out, raw, number, account);

	if (e == ERR_NOT_READY ||
	    (!e && governance_account(call_governance(call), account)))
		return e;
	return err_set(&call->text, e == ERR_IO ? e : ERR_DATA_DAMAGED,
		       "cannot read a ballot on proposal %u", number);
}

/* While the vote is open the register says what a ballot weighs, and for good
 * its record. */
static json_t *weight_value(const struct governance *g,
			    const struct proposal *p, uint32_t account,
			    const struct ballot_record *stored)
{
	const struct power power = {stored->tokens,
				    power_quadratic(stored->tokens),
				    stored->reputation};

	if (p->state == STATE_VOTING)
		return json_u128(governance_ballot_weight(g, p, account));
	return json_u128(tally_weight(&p->rules, &p->total.power, &power));
}

typedef json_t *ballot_row(struct rpc_call *call, const struct proposal *p,
			   uint32_t account, const struct ballot_record *b);

static enum err push_ballot(struct rpc_call *call, json_t *list,
			    ballot_row *row, uint32_t number, uint32_t account)
{
	const struct proposal *p =
		governance_proposal(call_governance(call), number);
	struct admin_bytes raw;
	struct ballot_record b;
	enum err e = find_ballot(call, &b, &raw, number, account);

	if (!e) {
		json_t *o = row(call, p, account, &b);

		e = call_put_counted(call, o, p, account, &b);
		json_put_scale(o, p->conditions.power_scale);
		json_push(list, o);
	}
	free(raw.data);
	return e;
}

static json_t *ballot_value(struct rpc_call *call, const struct proposal *p,
			    uint32_t account, const struct ballot_record *b)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();

	put_account(o, "account", g, account);
	json_put(o, "choice", json_word(recorded_choice_name(b->choice)));
	json_put(o, "weight", weight_value(g, p, account, b));
	json_put(o, "stake", json_u64(b->tokens));
	json_put(o, "reputation", json_u64(b->reputation));
	json_put(o, "height", json_u64(b->height));
	json_put(o, "position", json_count(b->position));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "changes", json_count(b->changes));
	json_put(o, "reason",
		 ballot_reason_value(call, p->number, account, b->reason));
	json_put(o, "proposal", json_count(p->number));
	return o;
}

/* Whose ballots stand at these positions: from memory while they are there. */
static enum err find_voters(struct rpc_call *call, uint32_t *out,
			    uint32_t number, uint32_t position, uint32_t count)
{
	const struct governance *g = call_governance(call);
	const struct admin_server *s = call->server;
	enum err e;

	if (count == 0 || governance_ballot_at(g, number, position)) {
		for (uint32_t i = 0; i < count; i++)
			out[i] = governance_ballot_at(g, number, position + i)
					 ->account;
		return ERR_OK;
	}
	e = call_ballots_ready(call, number);
	return e ? e
		 : s->backend->closed_voters(s->ctx, out, number, position,
					     count);
}

enum err rpc_VOTE_LIST_handler(struct rpc_call *call)
{
	const struct proposal *p;
	uint32_t accounts[ADMIN_PAGE_MAX];
	uint32_t limit, count;
	uint64_t at, left;
	json_t *list;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_page(call, &limit, &at);
	if (e)
		return e;
	count = governance_ballot_count(call_governance(call), p->number);
	left = at < count ? count - at : 0;
	if (limit > left)
		limit = (uint32_t)left;
	e = find_voters(call, accounts, p->number, (uint32_t)at, limit);
	rows_begin();
	list = json_array();
	for (uint32_t i = 0;
	     !e && i < limit && page_has_room(call, list, limit); i++, at++)
		e = push_ballot(call, list, ballot_value, p->number,
				accounts[i]);
	rows_end();
	call->result = json_object();
	json_put(call->result, "votes", list);
	json_put(call->result, "cursor",
		 at < count ? json_u64(at) : json_null());
	return e;
}

static json_t *cast_value(struct rpc_call *call, const struct proposal *p,
			  uint32_t account, const struct ballot_record *b)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();

	json_put(o, "proposal", json_count(p->number));
	json_put(o, "type", json_word(proposal_type_name(p->type)));
	json_put(o, "state", json_word(proposal_state_name(p->state)));
	json_put(o, "choice", json_word(recorded_choice_name(b->choice)));
	json_put(o, "weight", weight_value(g, p, account, b));
	json_put(o, "height", json_u64(b->height));
	json_put(o, "changes", json_count(b->changes));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "reason",
		 ballot_reason_value(call, p->number, account, b->reason));
	put_title(call, o, p);
	call_put_election(call, o, p);
	return o;
}

/* Those in memory and those that are stored, in one order. A vote that this
 * node lacks ends the page before it, and fails one that has no row yet. */
static enum err find_votes(struct rpc_call *call, struct ballot_search *v,
			   bool *is_cut)
{
	const struct governance *g = call_governance(call);
	const struct admin_server *s = call->server;
	uint32_t numbers[ADMIN_PAGE_MAX], next = 0;
	struct ballot_search stored = *v;
	enum err e = ERR_OK;

	stored.numbers = numbers;
	if (governance_closes(g))
		e = s->backend->closed_votes(s->ctx, &stored);
	for (uint32_t n = v->most; !e && n >= v->least && v->count < v->room;
	     n--) {
		bool is_stored = next < stored.count && numbers[next] == n;

		next += is_stored;
		if (is_stored || governance_ballot_of(g, n, v->account, NULL))
			v->numbers[v->count++] = n;
		else
			e = call_ballots_ready(call, n);
	}
	*is_cut = e == ERR_NOT_READY && v->count > 0;
	return *is_cut ? ERR_OK : e;
}

/* Where one page looks. True when that leaves older proposals to the next. */
static bool set_range(struct ballot_search *v, const struct governance *g,
		      uint64_t below, uint32_t limit)
{
	const struct governance_account *a = governance_account(g, v->account);

	v->room = a->voted < limit ? a->voted : limit;
	v->most = governance_proposal_count(g);
	if (below > 0 && below <= v->most)
		v->most = (uint32_t)below - 1;
	v->least = a->first_vote;
	if (v->most < VOTES_LOOK || v->most - VOTES_LOOK < v->least)
		return false;
	v->least = v->most - VOTES_LOOK + 1;
	return true;
}

/* The cursor is the number of the last proposal shown, or looked at. */
enum err rpc_VOTER_BALLOTS_handler(struct rpc_call *call)
{
	uint32_t numbers[ADMIN_PAGE_MAX];
	struct ballot_search v = {.numbers = numbers};
	uint32_t limit, row = 0, cursor = 0;
	uint64_t below;
	json_t *list;
	bool given, has_older, is_cut = false;
	enum err e = call_account(call, "account", &v.account, &given);

	if (!e)
		e = call_page(call, &limit, &below);
	if (!e && below > UINT32_MAX)
		e = err_set(&call->text, ERR_RPC_PARAMS,
			    "invalid \"cursor\"; use the value from the "
			    "previous page");
	if (e)
		return e;
	has_older = set_range(&v, call_governance(call), below, limit);
	if (v.room > 0)
		e = find_votes(call, &v, &is_cut);
	rows_begin();
	list = json_array();
	for (; !e && row < v.count && page_has_room(call, list, limit); row++)
		e = push_ballot(call, list, cast_value, numbers[row],
				v.account);
	rows_end();
	if (row > 0 && (row < v.count || v.count == limit || is_cut))
		cursor = numbers[row - 1];
	else if (has_older && v.count < v.room)
		cursor = v.least;
	call->result = json_object();
	json_put(call->result, "ballots", list);
	json_put(call->result, "cursor",
		 cursor ? json_u64(cursor) : json_null());
	return e;
}
