/* Handlers for a member's view of their own account: voter.power, voter.agenda
 * and vote.get. */
#include "admin/methods/ballot_lookup.h"

#include "admin/json/early_end_json.h"
#include "admin/methods/hidden_texts.h"
#include "admin/methods/old_key_values.h"
#include "admin/methods/power_methods.h"
#include "admin/methods/election_methods.h"
#include "governance/authority/review.h"
#include "governance/bridge/mainchain.h"
#include "governance/delegation/ranking.h"
#include "governance/proposals/minutes.h"
#include "governance/query/offers.h"
#include "governance/query/voter_power.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define STORE_RETRY_MS 20u

static enum err take_account(struct rpc_call *call, uint32_t *account)
{
	bool given;

	return call_account(call, "account", account, &given);
}

static enum signing_key requested_key(const struct rpc_call *call)
{
	if (json_get_flag(call->params, "pending_key"))
		return KEY_PENDING;
	return json_get_flag(call->params, "former_key") ? KEY_FORMER
							 : KEY_CURRENT;
}

static json_t *obstacle_value(struct obstacle x)
{
	static const struct {
		const char *why, *remedy;
	} WORDS[] = {
#define OBSTACLE_WORDS(symbol, name, remedy)                                   \
	[OBSTACLE_##symbol] = {name, remedy},
		OBSTACLES(OBSTACLE_WORDS)
#undef OBSTACLE_WORDS
	};
	json_t *o;

	if (x.kind == OBSTACLE_NONE)
		return json_null();
	o = json_object();
	json_put(o, "why", json_string(WORDS[x.kind].why));
	json_put(o, "remedy", json_string(WORDS[x.kind].remedy));
	json_put(o, "until_ms", json_time(x.until_ms));
	json_put(o, "stake", x.stake ? json_u64(x.stake) : json_null());
	return o;
}

/* --- In one vote --- */

/* An account's position on a proposal in any state. */
struct part {
	const struct governance *g;
	const struct proposal *p;
	uint32_t account;
	const struct public_key *former_key; /* casts the ballot; or NULL */
	struct voter_power standing;
	bool has_voted;
	struct ballot_record ballot;
	struct admin_bytes raw; /* Owned, also after an error. */
};

/* The voting-power snapshot is discarded when voting ends. After that, only a
 * ballot records the account's power. */
static enum err find_part(struct rpc_call *call, struct part *out,
			  const struct proposal *p, uint32_t account)
{
	const struct ballot_record *b = &out->ballot;
	enum err e;

	*out = (struct part){.g = call_governance(call),
			     .p = p,
			     .account = account,
			     .standing.total = p->total.power};
	e = call_ballot(call, &out->ballot, &out->raw, p->number, account);
	out->has_voted = e == ERR_OK;
	if (proposal_is_open(p))
		out->former_key = governance_voting_former_key(
			call_governance(call), p, account);
	if (proposal_is_open(p))
		governance_key_power(call_governance(call), &out->standing, p,
				     account, requested_key(call));
	else if (out->has_voted)
		out->standing.own = (struct power){
			b->tokens, power_quadratic(b->tokens), b->reputation};
	return e == ERR_NOT_FOUND ? ERR_OK : e;
}

static json_t *weight_value(const struct part *x, const struct power *power)
{
	return json_u128(tally_weight(&x->p->rules, &x->standing.total, power));
}

static json_t *power_value(const struct part *x, const struct power *power)
{
	json_t *o = json_object();

	json_put(o, "stake", json_u64(power->tokens));
	json_put(o, "weight", weight_value(x, power));
	json_put_scale(o, proposal_was_opened(x->p)
				  ? x->p->conditions.power_scale
				  : governance_holding(x->g, x->account).scale);
	return o;
}

static json_t *ballot_value(const struct rpc_call *call, const struct part *x)
{
	const struct ballot_record *b = &x->ballot;
	json_t *o = power_value(x, &x->standing.own);

	json_put(o, "choice", json_word(recorded_choice_name(b->choice)));
	json_put(
		o, "reason",
		ballot_reason_value(call, x->p->number, x->account, b->reason));
	json_put(o, "changes", json_count(b->changes));
	json_put(o, "changes_left",
		 json_count(x->standing.may_vote
				    ? LIMIT_BALLOT_CHANGES - b->changes
				    : 0));
	json_put(o, "height", json_u64(b->height));
	json_put(o, "nonce", json_u64(b->nonce));
	election_put_marks(o, b->marks);
	json_put_flag(o, "spoiled", b->spoiled);
	call_put_proxy(call, o, x->account, b);
	return o;
}

static json_t *loans_value(const struct rpc_call *call, const struct part *x)
{
	const struct governance *g = call_governance(call);
	json_t *list = json_array();

	for (uint32_t i = 0; i < x->standing.loan_count; i++) {
		const struct loan *loan = &x->standing.loans[i];
		json_t *o = power_value(x, &loan->power);

		put_account(o, "to", g, loan->delegate);
		put_account(o, "carrier", g, loan->carrier);
		json_put(o, "choice",
			 loan->carrier == NO_ACCOUNT
				 ? json_null()
				 : json_word(
					   recorded_choice_name(loan->choice)));
		if (loan->chain_length > 1)
			put_accounts(o, "chain", g, loan->chain,
				     loan->chain_length);
		json_put_flag(o, "stranded", loan->is_stranded);
		json_push(list, o);
	}
	return list;
}

static json_t *borrowed_value(const struct part *x)
{
	const struct voter_power *s = &x->standing;
	struct power counted;
	json_t *o;

	if (!s->knows_borrowed)
		return json_null();
	tally_counted(&counted, &x->p->rules, &s->total, &s->borrowed);
	o = power_value(x, &s->borrowed);
	json_put(o, "counted", weight_value(x, &counted));
	return o;
}

static json_t *standing_value(struct rpc_call *call, const struct part *x)
{
	const struct voter_power *s = &x->standing;
	json_t *o = proposal_value(call, x->p);

	json_put(o, "may_vote", json_boolean(s->may_vote));
	json_put(o, "obstacle", obstacle_value(s->obstacle));
	if (x->former_key)
		json_put(o, "voting_key", json_key(x->former_key));
	json_put(o, "own",
		 proposal_is_open(x->p) || x->has_voted
			 ? power_value(x, &s->own)
			 : json_null());
	json_put(o, "ballot",
		 x->has_voted ? ballot_value(call, x) : json_null());
	json_put(o, "lent", loans_value(call, x));
	json_put(o, "borrowed", borrowed_value(x));
	if (s->may_vote)
		json_put_deciding_choices(o, x->g, x->p, x->account);
	return o;
}

static void put_eligibility(json_t *o, const struct part *x)
{
	const char *kind = electorate_kind_name(eligibility_kind(x->p));

	if (kind)
		json_put(o, "vote_kind", json_word(kind));
	json_put_flag(o, "recent", x->standing.is_recent);
	json_put_flag(o, "proxy_ignored", x->standing.ignores_delegation);
	json_put_flag(o, "may_appeal",
		      offer_result_appeal(x->g, x->account, x->p));
}

static void put_representation(json_t *o, const struct part *x)
{
	const struct voter_power *s = &x->standing;
	const struct minutes *m = governance_minutes(x->g, x->p->number);

	if (s->principal_count > 0)
		put_accounts(o, "principals", x->g, s->principals,
			     s->principal_count);
	if (s->proxy_ballots_left > 0)
		json_put(o, "proxy_ballots_left",
			 json_count(s->proxy_ballots_left));
	if (m && m->lists_proxies && !x->has_voted)
		put_account(o, "carrier", x->g,
			    minutes_holder_of(m, x->account));
}

static enum err find_standing(struct rpc_call *call, json_t **out,
			      const struct proposal *p, uint32_t account)
{
	struct part part;
	enum err e = find_part(call, &part, p, account);

	*out = e ? json_null() : standing_value(call, &part);
	if (!e && part.has_voted && !proposal_is_open(p))
		e = call_put_delegated(call, *out, p, account);
	if (!e)
		json_put_flag(*out, "represented",
			      governance_is_represented(call_governance(call),
							p, account));
	if (!e)
		e = call_put_candidacy(call, *out, p, account);
	if (!e && json_get_flag(call->params, "eligibility")) {
		put_eligibility(*out, &part);
		put_representation(*out, &part);
	}
	if (e) {
		json_decref(*out);
		*out = json_null();
	}
	free(part.raw.data);
	return e;
}

/* Find the account's position on the requested proposal. Sets *out to JSON null
 * if the request names no proposal. */
static enum err find_named(struct rpc_call *call, json_t **out,
			   uint32_t account)
{
	const struct proposal *p;
	enum err e;

	*out = json_null();
	if (!json_object_get(call->params, "proposal"))
		return ERR_OK;
	e = call_proposal(call, &p);
	return e ? e : find_standing(call, out, p, account);
}

/* --- voter.agenda --- */

static enum err list_open(struct rpc_call *call, json_t *list, uint32_t account)
{
	static const struct index_query OPEN = {
		.order = ORDER_CLOSING,
		.states = 1u << STATE_SUBMITTED | 1u << STATE_VOTING,
		.ascending = true,
	};
	const struct governance *g = call_governance(call);
	struct index_place last, at;
	struct index_walk walk;
	uint32_t limit;
	enum err e = call_limit(call, &limit);

	if (!e)
		e = call_place(call, &last);
	if (e)
		return e;
	index_begin(&walk, governance_index(g), &OPEN, &last);
	while (!e && index_next(&walk, &at)) {
		json_t *row;

		if (!page_has_room(call, list, limit)) {
			json_put(call->result, "cursor", place_value(&last));
			break;
		}
		e = find_standing(call, &row, governance_proposal(g, at.number),
				  account);
		json_push(list, row);
		last = at;
	}
	return e;
}

/* The item of a meeting ends before the member's mail is sent, so ended votes
 * are included. */
static void put_recent_ballots(struct rpc_call *call, uint32_t account)
{
	enum { ROWS_MAX = 64, AGE_MAX_DAYS = 14 };
	const struct governance *g = call_governance(call);
	const uint64_t now_ms = ledger_last_block(call_ledger(call))->time_ms;
	const uint64_t age_ms = AGE_MAX_DAYS * MS_DAY;
	uint32_t numbers[ROWS_MAX];
	const uint32_t count =
		governance_recent_votes(g, numbers, ROWS_MAX, account,
					now_ms > age_ms ? now_ms - age_ms : 0);

	if (count > 0)
		json_put(call->result, "recent_ballots", json_array());
	for (uint32_t i = 0; i < count; i++)
		json_push(json_object_get(call->result, "recent_ballots"),
			  proposal_value(call,
					 governance_proposal(g, numbers[i])));
}

enum err rpc_VOTER_AGENDA_handler(struct rpc_call *call)
{
	uint32_t account;
	json_t *list, *named;
	enum err e = take_account(call, &account);

	if (!e)
		e = find_named(call, &named, account);
	if (e)
		return e;
	list = json_array();
	call->result = json_object();
	json_put(call->result, "votes", list);
	json_put(call->result, "cursor", json_null());
	if (json_get_flag(call->params, "recent_ballots") &&
	    !json_object_get(call->params, "cursor"))
		put_recent_ballots(call, account);
	if (json_is_null(named))
		e = list_open(call, list, account);
	else
		json_push(list, named);
	if (!e && json_get_flag(call->params, "old_key_acts") &&
	    !json_object_get(call->params, "cursor"))
		e = call_put_old_key_acts(call, account,
					  requested_key(call) == KEY_PENDING
						  ? KEY_PENDING
						  : KEY_CURRENT);
	return e;
}

/* --- voter.power --- */

static json_t *lent_value(const struct rpc_call *call, uint32_t account)
{
	uint64_t now_ms = ledger_last_block(call_ledger(call))->time_ms;
	json_t *list = delegations_value(call, account), *row;
	size_t i;

	json_array_foreach (list, i, row) {
		uint32_t serial = (uint32_t)json_get_number(row, "serial");

		json_put(row, "stake",
			 json_u64(governance_lent_stake(call_governance(call),
							account, serial,
							now_ms)));
	}
	return list;
}

static json_t *entrusted_value(const struct governance *g, uint32_t account)
{
	struct delegate d =
		delegate_ranking_find(governance_delegates(g), account);
	json_t *o = json_object();

	json_put(o, "principals", json_count(d.principals));
	return o;
}

/* Stake may have left the account since it matured, so the lots can add up to
 * more than `stake`. */
static uint64_t undated_stake(uint64_t stake, const struct matured_lots *lots)
{
	for (uint32_t i = 0; i < lots->count; i++) {
		if (lots->list[i].amount >= stake)
			return 0;
		stake -= lots->list[i].amount;
	}
	return stake;
}

enum err rpc_VOTER_POWER_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	const struct governance *g = call_governance(call);
	const struct governance_account *a;
	struct matured_lots matured;
	uint32_t account;
	json_t *o, *vote;
	enum err e = take_account(call, &account);

	if (!e)
		e = s->backend->matured(s->ctx, account, &matured);
	if (!e)
		e = find_named(call, &vote, account);
	if (e)
		return e;
	a = governance_account(g, account);

	const struct holding holding = governance_holding(g, account);

	o = call->result = json_object();
	put_account(o, "account", g, account);
	json_put(o, "eligible", json_boolean(holding.is_eligible));
	json_put(o, "obstacle",
		 obstacle_value(governance_obstacle(g, account)));
	json_put(o, "stake", json_u64(holding.stake));
	json_put(o, "reputation", json_u64(a->power.reputation));
	json_put(o, "locked", json_u64(a->locked));
	if (governance_main_chain(g))
		json_put(o, "withdrawable",
			 json_u64(governance_withdrawable(g, account)));
	if (governance_claim(g, account) > 0)
		json_put(o, "claim", json_u64(governance_claim(g, account)));
	json_put(o, "maturing", lots_value(g, account));
	json_put(o, "min_stake",
		 json_u64(governance_param_global(governance_params(g),
						  PARAM_VOTE_MIN_STAKE)));
	json_put(o, "lent", lent_value(call, account));
	json_put(o, "borrowed", entrusted_value(g, account));
	json_put(o, "vote", vote);
	json_put(o, "undated",
		 json_u64(undated_stake(a->power.tokens, &matured)));
	json_put(o, "matured", lot_list_value(matured.list, matured.count));
	json_put(json_object_get(o, "borrowed"), "stake",
		 json_u64(put_castable(call, o, account)));
	put_ended_roles(call, o, account);
	json_put_flag(o, "power_unknown", holding.is_unknown);
	json_put_scale(o, holding.scale);
	return ERR_OK;
}

/* --- vote.get --- */

static enum err find_in_block(struct hash *out, const struct admin_block *block,
			      uint32_t account, uint64_t nonce)
{
	for (uint32_t i = 0; i < block->tx_count; i++) {
		const struct admin_block_tx *tx = &block->txs[i];

		if (tx->account == account && tx->nonce == nonce) {
			*out = tx->id;
			return ERR_OK;
		}
	}
	return ERR_DATA_DAMAGED;
}

/* A ballot records its block height and nonce, which identify its transaction
 * because each nonce has only one result. */
static enum err find_tx(struct rpc_call *call, struct hash *out,
			const struct ballot_record *b, uint32_t account)
{
	const struct admin_server *s = call->server;
	const struct admin_need need = {.kind = ADMIN_NEED_BLOCK,
					.height = b->height};
	struct admin_block block = {.txs = NULL};
	struct admin_fetched got;
	enum err e = call_fetch(call, &got, &need);

	if (!e)
		e = s->backend->block(s->ctx, b->height, &block);
	if (!e)
		e = find_in_block(out, &block, account, b->nonce);
	free(block.txs);
	free(block.signatures);
	if (e != ERR_NOT_FOUND)
		return e;
	call->retry_after_ms = STORE_RETRY_MS;
	return err_set(&call->text, ERR_NOT_READY,
		       "block %" PRIu64 " is not stored yet", b->height);
}

enum err rpc_VOTE_GET_handler(struct rpc_call *call)
{
	const struct proposal *p;
	struct part part;
	struct hash tx;
	bool is_pruned;
	uint32_t account;
	enum err e = take_account(call, &account);

	if (!e)
		e = call_proposal(call, &p);
	if (e)
		return e;
	e = find_part(call, &part, p, account);
	call->hint = "`bcai-gov voter ballots` lists the ballots of an account";
	if (!e && !part.has_voted)
		e = err_set(&call->text, ERR_NOT_FOUND,
			    "the account has no ballot on proposal %" PRIu32,
			    p->number);
	if (!e)
		e = find_tx(call, &tx, &part.ballot,
			    ballot_record_signer(&part.ballot, account));
	/* The ballot is kept permanently, unlike its transaction. */
	is_pruned = e == ERR_PRUNED && part.has_voted;
	if (is_pruned)
		e = ERR_OK;
	if (!e) {
		call->result = ballot_value(call, &part);
		json_put(call->result, "proposal", json_count(p->number));
		put_account(call->result, "account", call_governance(call),
			    account);
		json_put(call->result, "tx",
			 is_pruned ? json_null() : json_hash(&tx));
		e = call_put_counted(call, call->result, p, account,
				     &part.ballot);
	}
	free(part.raw.data);
	return e;
}
