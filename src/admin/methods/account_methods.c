/* Accounts, and totals over all of them and their proposals. */
#include "admin/methods/values.h"
#include "admin/methods/power_methods.h"
#include "admin/server/rows.h"
#include "governance/accounts/budget.h"

#include "base/arena.h"
#include "governance/members/key_limits.h"
#include "governance/members/wallets.h"
#include "governance/power/power.h"
#include "governance/query/voter_power.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

#define TURNOUT_ROWS 20u
/* Of all withdrawals, how many are looked through, and how many shown. */
#define WITHDRAWALS_LOOK 65536u
#define WITHDRAWAL_ROWS	 16u

_Static_assert(ADMIN_PAGE_MAX <= LARGEST_READ_MAX, "a page can be filled");

json_t *participation_value(const struct governance *g,
			    const struct governance_account *a)
{
	/* Votes that opened since there is the account. */
	const uint32_t opened =
		a->eligible || a->voted > 0
			? index_opened_after(governance_index(g), a->birth)
			: 0;
	json_t *o = json_object();

	json_put(o, "voted", json_count(a->voted));
	/* A token holder can also take part in votes that opened earlier. */
	json_put(o, "eligible",
		 json_count(opened > a->voted ? opened : a->voted));
	return o;
}

json_t *lot_list_value(const struct stake_lot *lots, uint32_t count)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++) {
		json_t *row = json_object();

		json_put(row, "amount", json_u64(lots[i].amount));
		json_put(row, "mature_ms", json_u64(lots[i].mature_ms));
		json_push(list, row);
	}
	return list;
}

json_t *lots_value(const struct governance *g, uint32_t account)
{
	uint32_t count;
	const struct stake_lot *lots = governance_lots(g, account, &count);

	return lot_list_value(lots, count);
}

/* Its stake on the way to the main chain, newest first. */
static void put_withdrawals(json_t *o, const struct governance *g,
			    uint32_t account)
{
	const uint32_t last = governance_withdrawal_count(g);
	json_t *list = json_array(), *ended = json_array();

	for (uint32_t i = 0; i < last && i < WITHDRAWALS_LOOK &&
			     json_array_size(list) < WITHDRAWAL_ROWS;
	     i++) {
		const struct chain_withdrawal *w =
			governance_withdrawal(g, last - i);
		json_t *row;

		if (w->account != account)
			continue;
		if (w->state == WITHDRAWAL_RELEASED ||
		    w->state == WITHDRAWAL_RETURNED) {
			if (json_array_size(ended) < WITHDRAWAL_ROWS)
				json_push(ended, json_count(w->number));
			continue;
		}
		row = json_object();
		json_put(row, "number", json_count(w->number));
		json_put(row, "to", json_address(&w->to));
		json_put(row, "amount", json_u64(w->amount));
		json_put(row, "due_ms", json_u64(w->due_ms));
		json_put(row, "state",
			 json_word(withdrawal_state_name(w->state)));
		json_push(list, row);
	}
	json_put(o, "withdrawals", list);
	if (json_array_size(ended) > 0)
		json_put(o, "ended_withdrawals", ended);
	else
		json_decref(ended);
}

/* What the next turn of the epoch leaves. */
static json_t *decay_value(const struct governance *g,
			   const struct governance_account *a)
{
	uint64_t kept_bp = governance_param_global(governance_params(g),
						   PARAM_REPUTATION_KEPT_BP);
	uint64_t ends_ms;
	uint32_t epoch = governance_epoch(g, &ends_ms);
	json_t *o = json_object();

	json_put(o, "epoch", json_count(epoch));
	json_put(o, "at_ms", json_u64(ends_ms));
	json_put(o, "kept_bp", json_count(kept_bp));
	json_put(o, "left", json_u64(a->power.reputation * kept_bp / 10000));
	return o;
}

static void put_budget(json_t *o, struct rpc_call *call, uint32_t account)
{
	const struct governance *g = call_governance(call);

	if (!budget_applies(g))
		return;
	json_put(o, "bytes_used",
		 json_u64(ledger_bytes_used(call_ledger(call), account, 0)));
	json_put(o, "bytes_limit", json_u64(budget_limit(g, account)));
}

enum err rpc_VOTER_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct governance_account *a;
	struct public_key key;
	uint32_t account;
	json_t *o;

	call_key(call, "account", &key);
	if (!governance_find_account(g, &account, &key))
		return call_unknown_account(call, &key);
	a = governance_account(g, account);

	const struct holding holding = governance_holding(g, account);

	o = json_object();
	put_account(o, "account", g, account);
	json_put(o, "index", json_count(account));
	json_put(o, "stake", json_u64(holding.stake + a->maturing));
	json_put(o, "stake_mature", json_u64(holding.stake));
	json_put(o, "quadratic", json_u64(power_quadratic(holding.stake)));
	json_put(o, "reputation", json_u64(a->power.reputation));
	json_put(o, "reputation_decay", decay_value(g, a));
	json_put(o, "eligible", json_boolean(holding.is_eligible));
	json_put(o, "excluded", json_boolean(a->excluded));
	json_put(o, "state",
		 json_word(member_state_name(
			 governance_member_state(g, account))));
	json_put(o, "one_member_one_vote",
		 json_boolean(governance_counts_heads(g)));
	json_put(o, "stake_locked", json_u64(a->locked));
	json_put(o, "lots", lots_value(g, account));
	put_withdrawals(o, g, account);
	json_put(o, "eth_address", linked_value(g, &key));
	json_put_flag(o, "wallet_recovery",
		      governance_wallet_may_recover(g, account));
	if (governance_key_changes(g, account) >= KEY_CHANGES_SHOWN_FROM)
		json_put(o, "key_changes",
			 json_count(governance_key_changes(g, account)));
	json_put(o, "nonce",
		 json_u64(ledger_nonces(call_ledger(call), account).base));
	json_put(o, "nonces_used",
		 json_u64(ledger_nonces(call_ledger(call), account).used));
	put_budget(o, call, account);
	json_put(o, "delegations", delegations_value(call, account));
	json_put(o, "delegations_received", received_value(call, account));
	json_put(o, "participation", participation_value(g, a));
	json_put(o, "proposals_open", json_count(a->open));
	json_put(o, "drafts", json_count(a->drafts));
	json_put_flag(o, "power_unknown", holding.is_unknown);
	json_put_scale(o, holding.scale);
	call->result = o;
	return ERR_OK;
}

/* --- The largest --- */

static json_t *holder_value(const struct governance *g, uint32_t account)
{
	const struct governance_account *a = governance_account(g, account);
	const struct holding holding = governance_holding(g, account);
	json_t *o = json_object();

	put_account(o, "account", g, account);
	json_put(o, "stake", json_u64(holding.stake));
	json_put(o, "reputation", json_u64(a->power.reputation));
	json_put(o, "eligible", json_boolean(holding.is_eligible));
	json_put(o, "participation", participation_value(g, a));
	if (a->maturing > 0)
		json_put(o, "stake_maturing", json_u64(a->maturing));
	json_put_flag(o, "power_unknown", holding.is_unknown);
	json_put_scale(o, holding.scale);
	return o;
}

struct ranked_holder {
	uint64_t power;
	uint32_t account;
};

static int compare_holders(const void *left, const void *right)
{
	const struct ranked_holder *a = left;
	const struct ranked_holder *b = right;

	if (a->power != b->power)
		return a->power < b->power ? 1 : -1;
	return (a->account > b->account) - (a->account < b->account);
}

/* The ledger keeps no ranking of holders, because every reading changes it. One
 * pass finds the `end` largest, with memory for twice as many. Returns the rank
 * after the last row. */
static uint64_t push_largest_holders(json_t *list, const struct governance *g,
				     uint64_t first, uint32_t limit)
{
	const size_t end = first + limit;
	struct ranked_holder *best = mem_alloc(2 * end * sizeof(*best));
	uint64_t least = 0;
	size_t count = 0;

	for (uint32_t i = 0; i < governance_account_count(g); i++) {
		const uint64_t power = governance_holding(g, i).stake;

		if (power >= least)
			best[count++] = (struct ranked_holder){power, i};
		if (count < 2 * end)
			continue;
		qsort(best, count, sizeof(*best), compare_holders);
		count = end;
		least = best[end - 1].power + 1;
	}
	qsort(best, count, sizeof(*best), compare_holders);
	if (count > end)
		count = end;
	for (size_t rank = first; rank < count; rank++)
		json_push(list, holder_value(g, best[rank].account));
	free(best);
	return count;
}

/* Returns the rank behind the last row. */
static uint64_t push_largest(json_t *list, const struct governance *g,
			     enum governance_unit unit, uint64_t first,
			     uint32_t limit)
{
	struct largest_walk *w = mem_alloc(sizeof(*w));
	uint32_t rank = 0, account;

	governance_largest(g, w, unit);
	for (; rank < first + limit && largest_next(w, &account); rank++) {
		if (rank >= first)
			json_push(list, holder_value(g, account));
	}
	free(w);
	return rank;
}

static uint64_t push_by_index(json_t *list, const struct governance *g,
			      uint64_t at, uint32_t limit)
{
	for (;
	     at < governance_account_count(g) && json_array_size(list) < limit;
	     at++)
		json_push(list, holder_value(g, (uint32_t)at));
	return at;
}

enum err rpc_VOTER_LIST_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const char *by = call_text(call, "by");
	const bool by_index = by && strcmp(by, "index") == 0;
	const bool by_reputation = by && strcmp(by, "reputation") == 0;
	uint32_t limit;
	uint64_t at;
	json_t *list;
	enum err e = call_page(call, &limit, &at);

	if (e)
		return e;
	if (by && !by_index && !by_reputation && strcmp(by, "stake") != 0)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"by\" must be stake, reputation or index");
	if (!by_index && at >= LARGEST_READ_MAX)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "only the %u largest accounts are ranked; use "
			       "\"by\": \"index\" to list all accounts",
			       LARGEST_READ_MAX);
	list = json_array();
	rows_begin();
	if (by_index)
		at = push_by_index(list, g, at, limit);
	else if (!by_reputation && governance_token(g))
		at = push_largest_holders(list, g, at, limit);
	else
		at = push_largest(list, g,
				  by_reputation ? UNIT_REPUTATION : UNIT_STAKE,
				  at, limit);
	rows_end();
	call->result = json_object();
	json_put(call->result, "voters", list);
	json_put(call->result, "cursor",
		 at < governance_account_count(g) ? json_u64(at) : json_null());
	return ERR_OK;
}

/* --- Totals --- */

static json_t *states_value(const struct proposal_index *ix, uint32_t type)
{
	json_t *o = json_object();

	for (uint32_t s = STATE_DRAFT; proposal_state_name(s); s++) {
		uint64_t sum = 0;

		for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
			if (type == 0 || t == type)
				sum += index_count(ix, t, s);
		}
		json_put(o, proposal_state_name(s), json_count(sum));
	}
	return o;
}

static json_t *types_value(const struct governance *g)
{
	const struct governance_params *params = governance_params(g);
	const struct proposal_index *ix = governance_index(g);
	json_t *all = json_object();

	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		uint64_t mechanism =
			governance_counts_heads(g)
				? MECHANISM_HEADS
				: governance_param_type(params, t,
							PARAM_TYPE_MECHANISM);
		uint64_t sum = 0;
		json_t *o = json_object();

		for (uint32_t s = STATE_DRAFT; proposal_state_name(s); s++)
			sum += index_count(ix, t, s);
		json_put(o, "proposals", json_count(sum));
		json_put(o, "mechanism",
			 json_word(mechanism_name((uint32_t)mechanism)));
		json_put(o, "states", states_value(ix, t));
		json_put(all, proposal_type_name(t), o);
	}
	return all;
}

static uint64_t mean(uint64_t sum, uint64_t count)
{
	return count ? sum / count : 0;
}

static json_t *ended_value(const struct proposal_index *ix)
{
	const struct index_ended *ended = index_ended(ix);
	json_t *o = json_object();

	json_put(o, "votes", json_count(ended->votes));
	json_put(o, "turnout_ppm",
		 json_count(mean(ended->turnout_sum, ended->votes)));
	json_put(o, "ballots", json_u64(ended->voters_sum));
	json_put(o, "eligible", json_u64(ended->eligible_sum));
	return o;
}

/* The votes that ended last, the latest first. */
static json_t *turnout_value(const struct governance *g)
{
	const struct index_query query = {
		.order = ORDER_CLOSING,
		.states = ~(1u << STATE_DRAFT | 1u << STATE_SUBMITTED |
			    1u << STATE_VOTING | 1u << STATE_CANCELLED |
			    1u << STATE_EXPIRED),
	};
	const struct proposal_index *ix = governance_index(g);
	struct index_place at = {0, 0};
	struct index_walk w;
	json_t *list = json_array();

	index_begin(&w, ix, &query, &at);
	while (json_array_size(list) < TURNOUT_ROWS && index_next(&w, &at)) {
		const struct proposal *p = governance_proposal(g, at.number);
		json_t *o = json_object();

		json_put(o, "proposal", json_count(p->number));
		json_put(o, "type", json_word(proposal_type_name(p->type)));
		json_put(o, "state", json_word(proposal_state_name(p->state)));
		json_put(o, "voting_end_ms", json_u64(p->voting_end_ms));
		json_put(o, "turnout_ppm",
			 json_count(index_turnout(ix, p->number)));
		json_put(o, "ballots",
			 json_count(governance_ballot_count(g, p->number)));
		json_put(o, "eligible", json_eligible(&p->total));
		json_push(list, o);
	}
	return list;
}

enum err rpc_STATS_GET_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const struct proposal_index *ix = governance_index(g);
	const struct power_sum *total = governance_total(g);
	const struct ledger_block *last = ledger_last_block(call_ledger(call));
	json_t *o = json_object();
	uint64_t epoch_ends_ms;

	json_put(o, "height", json_u64(last->height));
	json_put(o, "block_time_ms", json_u64(last->time_ms));
	json_put(o, "epoch", json_count(governance_epoch(g, &epoch_ends_ms)));
	json_put(o, "epoch_ends_ms", json_u64(epoch_ends_ms));
	json_put(o, "accounts", json_count(governance_account_count(g)));
	json_put(o, "voters", json_eligible(total));
	json_put(o, "stake", json_u64(total->power.tokens));
	json_put(o, "quadratic", json_u64(total->power.quadratic));
	json_put(o, "reputation", json_u64(total->power.reputation));
	json_put(o, "treasury", json_u64(governance_treasury(g)));
	json_put(o, "deposits", json_u64(index_deposits(ix)));
	json_put(o, "deposit_next", json_u64(governance_deposit(g)));
	json_put(o, "proposals", json_count(governance_proposal_count(g)));
	json_put(o, "proposals_open", json_count(governance_open_count(g)));
	json_put(o, "states", states_value(ix, 0));
	json_put(o, "types", types_value(g));
	json_put(o, "ended", ended_value(ix));
	json_put(o, "turnout", turnout_value(g));
	json_put(o, "ballots", json_u64(governance_ballot_total(g)));
	json_put(o, "transactions",
		 json_u64(ledger_result_count(call_ledger(call))));
	call->result = o;
	return ERR_OK;
}
