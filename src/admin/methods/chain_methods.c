/* EVM chains: what the network has agreed on about them, and what this node
 * sees there. */
#include "admin/server/server.h"

#include "admin/methods/values.h"
#include "base/arena.h"
#include "governance/bridge/lost_nonces.h"
#include "governance/bridge/treasury_calls.h"
#include "governance/elections/enact.h"
#include "governance/validators/validators.h"
#include "ledger/ledger.h"

#include <stdlib.h>
#include <string.h>

#define CHAINS_MAX 8u

/* As EVM chains write bytes. */
json_t *data_value(const void *data, size_t size)
{
	json_t *hex = json_hex(data, size);
	json_t *value = json_sprintf("0x%s", json_string_value(hex));

	json_decref(hex);
	return value;
}

/* --- Chains --- */

/* How many validators said just that. */
static uint32_t count_said(const struct governance *g, uint64_t chain,
			   const struct chain_contracts *contracts)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		const struct chain_contracts *said =
			governance_chain_word(g, chain, i);

		count += said && memcmp(said, contracts, sizeof(*said)) == 0;
	}
	return count;
}

static json_t *calls_made(const struct admin_chain *c)
{
	json_t *o = json_object();

	json_put(o, "last_day", json_u64(c->calls));
	json_put(o, "per_day", json_u64(c->calls_per_day));
	json_put(o, "budget", c->budget ? json_u64(c->budget) : json_null());
	json_put(o, "over_budget", json_boolean(c->over_budget));
	return o;
}

static void put_seen(json_t *o, const struct admin_chain *c)
{
	json_t *payer = c && c->has_keys ? json_object() : json_null();

	if (c && c->has_keys) {
		json_put(payer, "address", json_address(&c->payer));
		json_put(payer, "balance_wei", json_u256(&c->balance));
		json_put(payer, "low", json_boolean(c->balance_low));
		json_put(payer, "needed_wei", json_u256(&c->reserve));
	}
	json_put(o, "configured", json_boolean(c != NULL));
	json_put(o, "endpoint", json_cstring(c ? c->endpoint : ""));
	json_put(o, "reachable", json_boolean(c && c->reachable));
	json_put(o, "head", json_u64(c ? c->head : 0));
	json_put(o, "final", json_u64(c ? c->final : 0));
	json_put(o, "problem",
		 c ? json_text(c->problem, strlen(c->problem))
		   : json_string(""));
	json_put(o, "signer",
		 c && c->has_keys ? json_address(&c->signer) : json_null());
	json_put(o, "payer", payer);
	json_put(o, "held", json_u64(c ? c->held : 0));
	json_put(o, "calls", c ? calls_made(c) : json_null());
}

static void put_time_s(json_t *o, const char *name, uint64_t time_s)
{
	if (time_s != 0)
		json_put(o, name, json_u64(time_s * 1000));
}

static void put_text(json_t *o, const char *name, const char *text)
{
	if (text[0])
		json_put(o, name, json_text(text, strlen(text)));
}

/* The state of the safeguards. Each field is absent unless it is set. */
static void put_safeguards(json_t *o, const struct admin_chain *c)
{
	static const struct hash UNBOUND;

	if (c->gateway_version != 0)
		json_put(o, "gateway_version", json_u64(c->gateway_version));
	if (!hash_equal(&c->network, &UNBOUND))
		json_put(o, "network", json_hex(c->network.b, HASH_BYTES));
	if (c->salted)
		json_put(o, "salted", json_true());
	put_time_s(o, "frozen_since_ms", c->frozen_since_s);
	put_time_s(o, "rotation_from_ms", c->rotation_from_s);
	put_time_s(o, "handover_from_ms", c->handover_from_s);
	if (!evm_address_is_zero(&c->safe))
		json_put(o, "safe", json_address(&c->safe));
	if (c->keys_stolen)
		json_put(o, "keys_stolen", json_true());
	if (c->payer_has_code)
		json_put(o, "payer_has_code", json_true());
	if (c->vault_tokens_known)
		json_put(o, "vault_tokens", json_u64(c->vault_tokens));
	put_text(o, "reconcile", c->reconcile);
	put_text(o, "deposits_refused", c->deposits_refused);
}

static void put_modules(json_t *o, const struct admin_chain *c)
{
	if (c->module_disabled)
		json_put(o, "module_disabled", json_true());
	if (evm_address_is_zero(&c->retired_module))
		return;
	json_put(o, "retired_module", json_address(&c->retired_module));
	json_put(o, "retired_safe", json_address(&c->retired_safe));
}

static void put_spending(json_t *o, const struct admin_chain *c)
{
	json_put(o, "spent_transactions", json_u64(c->spent_transactions));
	json_put(o, "spent_gas", json_u64(c->spent_gas));
	json_put(o, "spent_wei", json_u256(&c->spent_wei));
	json_put(o, "spent_period_ms", json_u64(c->spent_period_ms));
}

static json_t *vault_value(const struct chain_state *state,
			   const struct admin_chain *c)
{
	json_t *o;

	if (!state || !c || !c->vault_known)
		return json_null();
	o = json_object();
	json_put(o, "state", json_u64(state->vault));
	json_put(o, "contract", json_u64(c->vault));
	json_put(o, "equal", json_boolean(c->vault_equal));
	return o;
}

/* --- Its members follow the validators: SPEC main-chain 9 --- */

#define ROTATIONS_MAX 16u /* shown at once, the oldest first */

static json_t *rotation_value(const struct governance *g,
			      const struct chain_rotation *r)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count =
		governance_chain_signers(g, r->chain, r->epoch - 1, list);
	json_t *o = json_object(), *missing = json_array();

	for (uint32_t i = 0; i < count && !r->certified; i++)
		if (!chain_has_signed(&r->signatures, i))
			json_push(missing, json_key(&list[i].key));
	json_put(o, "epoch", json_u64(r->epoch));
	json_put(o, "made_ms",
		 json_u64(governance_term(g, r->signed_by + 1)->made_ms));
	json_put(o, "certified", json_boolean(r->certified));
	json_put(
		o, "signed",
		signed_value(g, r->chain, r->epoch - 1, &r->signatures, false));
	json_put(o, "missing", missing);
	return o;
}

/* Those from `from` on. 0: what the gateway has still to be told, as far as
 * anybody here knows where it stands; and what it cannot be told yet. */
static json_t *rotations_value(const struct governance *g,
			       const struct chain_state *state,
			       const struct admin_chain *seen, uint64_t from)
{
	json_t *list = json_array();
	uint64_t known = from ? from - 1 : seen ? seen->epoch : 0;
	const struct chain_rotation *r;
	/* No rotation leads to the first epoch of a chain's contracts. */
	const uint64_t first = state && state->open ? state->first_epoch : 1;

	for (uint64_t epoch = (known > first ? known : first) + 1;
	     state && json_array_size(list) < ROTATIONS_MAX &&
	     (r = governance_rotation(g, state->id, epoch));
	     epoch++)
		if (from > 0 || known > 0 || !r->certified)
			json_push(list, rotation_value(g, r));
	return list;
}

/* Backing and closure, from the state. Each field is absent unless it is set.
 */
static void put_lifecycle(json_t *o, const struct governance *g,
			  const struct chain_state *state)
{
	if (state->open && state == governance_main_chain(g) &&
	    governance_unbacked(g) > 0)
		json_put(o, "unbacked", json_u64(governance_unbacked(g)));
	if (state->open && state->closing)
		json_put(o, "closing", json_true());
	if (state->open || !state->closed)
		return;
	json_put(o, "closed", json_true());
	json_put(o, "first_epoch", json_u64(state->epoch));
	json_put(o, "first_nonce", json_u64(state->next_nonce));
}

/* One of both may be missing. */
static json_t *chain_value(const struct governance *g,
			   const struct chain_state *state,
			   const struct admin_chain *seen, uint64_t from)
{
	uint64_t id = state ? state->id : seen->chain;
	bool open = state && state->open;
	const struct chain_contracts *contracts = open	 ? &state->contracts
						  : seen ? &seen->contracts
							 : NULL;
	json_t *o = json_object();

	json_put(o, "chain", json_u64(id));
	json_put(o, "main",
		 json_boolean(state && state == governance_main_chain(g)));
	json_put(o, "open", json_boolean(open));
	json_put(o, "contracts",
		 contracts ? json_contracts(contracts) : json_null());
	json_put(o, "epoch", json_u64(open ? state->epoch : 0));
	json_put(o, "gateway_epoch",
		 seen && seen->epoch ? json_u64(seen->epoch) : json_null());
	json_put(o, "rotations", rotations_value(g, state, seen, from));
	json_put(o, "next_nonce", json_u64(open ? state->next_nonce : 0));
	json_put(o, "settled", json_u64(open ? state->settled : 0));
	put_seen(o, seen);
	if (state)
		put_lifecycle(o, g, state);
	if (seen)
		put_safeguards(o, seen);
	json_put(o, "vault", vault_value(state, seen));
	json_put(o, "said",
		 json_count(contracts ? count_said(g, id, contracts) : 0));
	if (seen && seen->has_read)
		json_put(o, "gateway_age_ms", json_u64(seen->read_age_ms));
	if (open && state == governance_main_chain(g) &&
	    governance_excess_backing(g) > 0)
		json_put(o, "excess_backing",
			 json_u64(governance_excess_backing(g)));
	if (seen)
		put_modules(o, seen);
	if (seen && seen->has_keys)
		put_spending(o, seen);
	if (seen)
		put_text(o, "endpoint_warning", seen->endpoint_warning);
	json_put_flag(o, "vault_closed", seen && seen->vault_closed);
	json_put_flag(o, "anchor_only", seen && seen->anchor_only);
	return o;
}

/* The attested Safe is also known without an RPC endpoint. */
static void put_treasury(json_t *o, const struct chain_state *state)
{
	json_put_flag(o, "treasury_calls", state->treasury_calls);
	if (!evm_address_is_zero(&state->safe))
		json_put(o, "safe", json_address(&state->safe));
}

static const struct admin_chain *find_seen(const struct admin_chain *list,
					   size_t count, uint64_t id)
{
	for (size_t i = 0; i < count; i++) {
		if (list[i].chain == id)
			return &list[i];
	}
	return NULL;
}

enum err rpc_CHAIN_STATUS_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	struct admin_chain *seen = mem_alloc(CHAINS_MAX * sizeof(*seen));
	size_t count = call->server->backend->chains(call->server->ctx, seen,
						     CHAINS_MAX);
	uint64_t from = call_number(call, "rotation", 0);

	call->result = json_array();
	for (uint32_t i = 0; i < governance_chain_count(g); i++) {
		const struct chain_state *state = governance_chain_at(g, i);

		json_push(call->result,
			  chain_value(g, state,
				      find_seen(seen, count, state->id), from));
		put_treasury(json_array_get(call->result, i), state);
	}
	for (size_t i = 0; i < count && i < CHAINS_MAX; i++) {
		if (!governance_chain(g, seen[i].chain))
			json_push(call->result,
				  chain_value(g, NULL, &seen[i], from));
	}
	free(seen);
	for (size_t i = 0; i < json_array_size(call->result); i++)
		put_node_names(json_object_get(json_array_get(call->result, i),
					       "rotations"),
			       "missing", call);
	return ERR_OK;
}

/* --- Members --- */

/* `address` is NULL if the validator has none yet. */
static json_t *member_value(const struct governance *g,
			    const struct public_key *key, uint64_t weight,
			    const struct evm_address *address)
{
	json_t *o = json_object();
	uint32_t account;

	json_put(o, "node_id", json_key(key));
	json_put(o, "weight", json_u64(weight));
	json_put(o, "address", address ? json_address(address) : json_null());
	json_put(o, "linked",
		 json_boolean(governance_find_account(g, &account, key) &&
			      governance_address(g, account)));
	return o;
}

static json_t *current_members(const struct governance *g)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		struct evm_address address;
		uint64_t weight;
		const struct public_key *key =
			governance_seat_key(g, i, &weight);
		const bool known = governance_member_address(g, i, &address);

		json_push(list, member_value(g, key, weight,
					     known ? &address : NULL));
	}
	return list;
}

/* The list is empty if the state has no such gateway epoch. */
static json_t *members_of_epoch(const struct governance *g, uint64_t chain,
				uint64_t epoch)
{
	struct chain_signer signers[LIMIT_VALIDATORS];
	const struct chain_state *state =
		chain ? governance_chain(g, chain) : governance_main_chain(g);
	const uint32_t count =
		state && epoch <= state->epoch + 1
			? governance_chain_signers(g, state->id, epoch, signers)
			: 0;
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(list, member_value(g, &signers[i].key,
					     signers[i].member.weight,
					     &signers[i].member.address));
	return list;
}

enum err rpc_CHAIN_MEMBERS_handler(struct rpc_call *call)
{
	const struct governance *g = call_governance(call);
	const uint64_t epoch = call_number(call, "epoch", 0);
	json_t *list = epoch ? members_of_epoch(
				       g, call_number(call, "chain", 0), epoch)
			     : current_members(g);
	uint64_t at_ms;
	bool fixed = governance_members_fixed(g, &at_ms);

	call->result = json_object();
	json_put(call->result, "fixed", json_boolean(fixed));
	json_put(call->result, "fixed_ms",
		 at_ms ? json_u64(at_ms) : json_null());
	if (epoch)
		json_put(call->result, "epoch", json_u64(epoch));
	put_node_names(list, "node_id", call);
	json_put(call->result, "members", list);
	return ERR_OK;
}

/* --- Batches --- */

static uint64_t total_weight(const struct governance *g)
{
	uint64_t total = 0, weight;

	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		governance_seat_key(g, i, &weight);
		total += weight;
	}
	return total;
}

/* SPEC main-chain 1: more than 2/3, of emergency batches 4/5. */
json_t *signed_value(const struct governance *g, uint64_t chain, uint64_t epoch,
		     const struct chain_signatures *s, bool emergency)
{
	struct chain_signer list[LIMIT_VALIDATORS];
	uint32_t count = governance_chain_signers(g, chain, epoch, list);
	uint64_t total = 0;
	json_t *o = json_object(), *who = json_array();

	for (uint32_t i = 0; i < count; i++) {
		total += list[i].member.weight;
		if (chain_has_signed(s, i))
			json_push(who, json_key(&list[i].key));
	}
	json_put(o, "weight", json_u64(s->weight));
	json_put(o, "needed",
		 json_u64(emergency ? total / 5 * 4 + total % 5 * 4 / 5 + 1
				    : total / 3 * 2 + total % 3 * 2 / 3 + 1));
	json_put(o, "validators", who);
	return o;
}

static const char *batch_state(const struct chain_batch *b)
{
	switch (b->settled.outcome) {
	case CHAIN_PENDING:
	case CHAIN_SKIPPED:
		break;
	case CHAIN_EXECUTED:
		return "executed";
	case CHAIN_FAILED:
		return "failed";
	case CHAIN_CANCELLED:
		return "cancelled";
	case CHAIN_ABANDONED:
		return "abandoned";
	case CHAIN_LOST:
		return "lost";
	}
	return b->certified ? "certified" : "signing";
}

/* Where it stands on the chain, or nulls. */
void put_settled(json_t *o, const struct chain_settled *s)
{
	bool is_there = chain_outcome_is_reported(s->outcome);

	json_put(o, "block", is_there ? json_u64(s->block) : json_null());
	json_put(o, "tx",
		 is_there ? data_value(s->tx.b, HASH_BYTES) : json_null());
	json_put(o, "relayer",
		 is_there ? json_address(&s->relayer) : json_null());
	json_put(o, "fee_wei", is_there ? json_u256(&s->fee) : json_null());
}

/* The gateway names a nonce, but people know the proposal. */
static void name_overtaker(const struct governance *g, char out[ERR_TEXT_BYTES],
			   const struct chain_batch *b)
{
	static const char LEAD[] = "Overtaken(";
	const size_t used = strlen(out);
	const struct chain_batch *later =
		strncmp(out, LEAD, strlen(LEAD)) == 0
			? governance_batch(
				  g, b->chain,
				  strtoull(out + strlen(LEAD), NULL, 10))
			: NULL;

	if (later && later->proposal)
		snprintf(out + used, ERR_TEXT_BYTES - used,
			 "; that was proposal %u", later->proposal);
}

void refusal_words(struct rpc_call *call, char out[ERR_TEXT_BYTES],
		   const struct chain_batch *b)
{
	const struct bytes reason = {b->settled.reason, b->settled.reason_size};

	out[0] = '\0';
	if (b->settled.outcome == CHAIN_FAILED)
		call->server->backend->describe_refusal(call->server->ctx, out,
							ERR_TEXT_BYTES, reason);
	name_overtaker(call_governance(call), out, b);
}

static json_t *settled_value(struct rpc_call *call, const struct chain_batch *b)
{
	char words[ERR_TEXT_BYTES];
	json_t *o;

	if (b->settled.outcome == CHAIN_PENDING)
		return json_null();
	o = json_object();
	refusal_words(call, words, b);
	json_put(o, "outcome", json_string(batch_state(b)));
	put_settled(o, &b->settled);
	json_put(o, "reason", json_text(words, strlen(words)));
	return o;
}

/* Validators that have seen at finality what came of it: SPEC main-chain 4.4.
 * Once enough have, it is settled. */
static json_t *reported_value(const struct governance *g,
			      const struct chain_batch *b)
{
	uint64_t seen = 0, weight;
	json_t *o;

	if (b->settled.outcome != CHAIN_PENDING)
		return json_null();
	for (uint32_t i = 0; i < governance_seat_count(g); i++) {
		governance_seat_key(g, i, &weight);
		if (governance_chain_reported(g, b->chain, SEEN_BATCH, b->nonce,
					      i))
			seen += weight;
	}
	o = json_object();
	json_put(o, "weight", json_u64(seen));
	json_put(o, "total", json_u64(total_weight(g)));
	return o;
}

static json_t *time_or_null(uint64_t time_s)
{
	return time_s ? json_u64(time_s * 1000) : json_null();
}

static void put_waiting(json_t *o, const struct admin_waiting *w)
{
	json_t *waiting;

	if (!w->cause)
		return;
	waiting = json_object();
	json_put(waiting, "cause", json_string(w->cause));
	json_put(waiting, "reason", json_text(w->reason, strlen(w->reason)));
	json_put(waiting, "next_ms", time_or_null(w->next_s));
	json_put(waiting, "last_ms", time_or_null(w->last_s));
	json_put(waiting, "set_aside", json_boolean(w->is_set_aside));
	json_put(waiting, "stop_requested", json_boolean(w->has_stop_vote));
	json_put(o, "waiting", waiting);
}

static void put_relay(struct rpc_call *call, json_t *o,
		      const struct chain_batch *b)
{
	enum chain_kind kind = b->cancelling ? CHAIN_CANCEL : CHAIN_BATCH;
	struct admin_relay r = {.state = NULL};
	json_t *relay = json_null(), *tried = json_null();
	bool takes_part = call->server->backend->relay(
		call->server->ctx, b->chain, kind, b->nonce, &r);

	if (takes_part) {
		relay = json_object();
		json_put(relay, "state", json_word(r.state));
		json_put(relay, "tx",
			 r.sent ? data_value(r.tx.b, HASH_BYTES) : json_null());
		json_put(relay, "attempts", json_count(r.attempts));
		json_put(relay, "held_until_ms",
			 r.held_until_s ? json_u64(r.held_until_s * 1000)
					: json_null());
		json_put(relay, "problem",
			 json_text(r.problem, strlen(r.problem)));
		json_put_flag(relay, "set_aside", r.is_set_aside);
	}
	if (takes_part && r.tried) {
		tried = json_object();
		json_put(tried, "ok", json_boolean(r.would_work));
		json_put(tried, "reason",
			 json_text(r.reason, strlen(r.reason)));
	}
	json_put(o, "relay", relay);
	json_put(o, "simulation", tried);
	put_waiting(o, &r.waiting);
}

/* Not the whole proposal: other winners of a budget may have been paid. */
#define SUBMIT_AGAIN "; to repeat this chain batch, propose its actions again"

/* Why a chain batch is or was cancelled, as far as the state shows; or "". */
static const char *cause_text(const struct governance *g,
			      const struct chain_batch *b)
{
	const struct proposal *p = governance_proposal(g, b->proposal);

	if (batch_has_taken_nonce(b) &&
	    nonce_may_be_lost(g, b->chain, b->nonce))
		return "the gateway has a chain batch under this nonce that "
		       "was lost in the restore or forged; check its "
		       "transaction before you repeat a payment";
	if (governance_batch_is_duplicate(g, b))
		return b->settled.outcome == CHAIN_EXECUTED
			       ? "an earlier chain batch of this decision was "
				 "executed too: the decision took effect "
				 "TWICE, unless the chain has lost one of them"
			       : "an earlier chain batch of this decision was "
				 "executed after all";
	if (b->postponed && b->settled.outcome == CHAIN_EXECUTED)
		return "executed after it had been replaced, because the chain "
		       "lost its cancellation";
	if (b->postponed && b->settled.outcome != CHAIN_PENDING)
		return "postponed; a later chain batch replaces it";
	if (b->postponed && (b->signatures.count > 0 || b->closed))
		return "postponed because of a freeze or a forged "
		       "cancellation; it has signatures, so a new chain batch "
		       "follows only after its deadline";
	if (b->postponed)
		return "postponed because of a freeze or a forged "
		       "cancellation; a new chain batch follows its "
		       "cancellation, after earlier postponed decisions";
	if (b->settled.outcome != CHAIN_CANCELLED || b->foreign)
		return "";
	if (p && (p->reason == REASON_MAY_HAVE_RUN ||
		  (p->on_chain && batch_is_in_doubt(g, b))))
		return "the decision may have been executed before the "
		       "restore; check \"treasury\" before you repeat a "
		       "payment";
	if (!b->cancelling)
		return "the guards stopped it or lifted a freeze, unless "
		       "\"health\" reports a theft" SUBMIT_AGAIN;
	if (!p)
		return b->cancel_certified ? "the validators cancelled it" : "";
	if (p->state == STATE_CANCELLED || p->overridden)
		return "";
	if (p->ended_ms / 1000 > b->deadline_s)
		return "it was not executed before its deadline, and was "
		       "cancelled" SUBMIT_AGAIN;
	return b->cancel_certified ? "the validators cancelled it, as they do "
				     "on request, if the "
				     "Safe's module is disabled or if a proxy "
				     "has changed" SUBMIT_AGAIN
				   : "cancelled and not replaced" SUBMIT_AGAIN;
}

static json_t *batch_value(struct rpc_call *call, const struct chain_batch *b)
{
	const struct governance *g = call_governance(call);
	json_t *o = json_object();

	json_put(o, "proposal",
		 b->proposal ? json_count(b->proposal) : json_null());
	json_put(o, "chain", json_u64(b->chain));
	json_put(o, "nonce", json_u64(b->nonce));
	json_put(o, "state", json_string(batch_state(b)));
	json_put(o, "deadline_ms", json_u64(b->deadline_s * 1000));
	json_put(o, "emergency", json_boolean(b->emergency));
	json_put(o, "cancelling", json_boolean(b->cancelling));
	json_put(o, "cancel_weight", json_u64(b->cancel.weight));
	json_put(o, "foreign", json_boolean(b->foreign));
	json_put(o, "signed",
		 signed_value(g, b->chain, b->epoch,
			      b->cancelling ? &b->cancel : &b->signatures,
			      b->emergency && !b->cancelling));
	json_put(o, "reported", reported_value(g, b));
	json_put(o, "settled", settled_value(call, b));
	put_relay(call, o, b);
	put_text(o, "cause", cause_text(g, b));
	return o;
}

/* A cursor is the place of the chain, then the nonce above the next row. */
#define NONCE_BITS 48
#define NONCE_MASK ((UINT64_C(1) << NONCE_BITS) - 1)

/* All separate payments of an election, the newest first. */
static void list_payouts(struct rpc_call *call, json_t *list,
			 const struct chain_batch *any)
{
	const struct chain_batch *all[LIMIT_EXECUTED_ACTIONS];
	const uint32_t count =
		governance_payouts(call_governance(call), any->proposal, all);

	for (uint32_t i = 0; i < count; i++)
		json_push(list, batch_value(call, all[i]));
}

static enum err list_of_proposal(struct rpc_call *call, json_t *list)
{
	uint64_t number = call_number(call, "proposal", 0);
	const struct chain_batch *b =
		number <= UINT32_MAX
			? governance_batch_of(call_governance(call),
					      (uint32_t)number)
			: NULL;

	if (b && b->option)
		list_payouts(call, list, b);
	else if (b)
		json_push(list, batch_value(call, b));
	return ERR_OK;
}

static uint64_t list_page(struct rpc_call *call, json_t *list, uint64_t at,
			  uint32_t limit)
{
	const struct governance *g = call_governance(call);
	uint32_t place = (uint32_t)(at >> NONCE_BITS);
	uint64_t above = at ? at & NONCE_MASK : NONCE_MASK;

	for (; place < governance_chain_count(g); place++) {
		const struct chain_state *c = governance_chain_at(g, place);

		if (above > c->next_nonce)
			above = c->next_nonce;
		for (; above > 0; above--) {
			if (json_array_size(list) == limit)
				return (uint64_t)place << NONCE_BITS | above;
			json_push(list, batch_value(call, governance_batch(
								  g, c->id,
								  above - 1)));
		}
		above = NONCE_MASK;
	}
	return 0;
}

enum err rpc_EXECUTION_LIST_handler(struct rpc_call *call)
{
	json_t *list = json_array();
	uint32_t limit;
	uint64_t at;
	enum err e = call_page(call, &limit, &at);

	if (!e && json_object_get(call->params, "proposal")) {
		e = list_of_proposal(call, list);
		at = 0;
	} else if (!e) {
		at = list_page(call, list, at, limit);
	}
	if (e) {
		json_decref(list);
		return e;
	}
	call->result = json_object();
	json_put(call->result, "executions", list);
	json_put(call->result, "cursor", at ? json_u64(at) : json_null());
	return ERR_OK;
}

static enum err explain_missing_batch(struct rpc_call *call, uint64_t number)
{
	const struct proposal *p =
		number <= UINT32_MAX
			? governance_proposal(call_governance(call),
					      (uint32_t)number)
			: NULL;

	if (!p)
		return err_set(&call->text, ERR_UNKNOWN_BATCH,
			       "this node has no proposal with that number");
	if (p->ended_ms != 0)
		return err_set(
			&call->text, ERR_UNKNOWN_BATCH,
			"the proposal has ended, and has no chain batch");
	return err_set(
		&call->text, ERR_UNKNOWN_BATCH,
		"a proposal gets a chain batch only if it has actions on "
		"an EVM chain, when its timelock ends; see \"proposal "
		"show\"");
}

static enum err call_batch(struct rpc_call *call,
			   const struct chain_batch **out)
{
	const struct governance *g = call_governance(call);
	uint64_t proposal = call_number(call, "proposal", 0);
	bool has_place = json_object_get(call->params, "chain") &&
			 json_object_get(call->params, "nonce");

	if (!proposal && !has_place)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "give either \"proposal\" or both \"chain\" and "
			       "\"nonce\"");
	if (proposal)
		*out = proposal <= UINT32_MAX
			       ? governance_batch_of(g, (uint32_t)proposal)
			       : NULL;
	else
		*out = governance_batch(g, call_number(call, "chain", 0),
					call_number(call, "nonce", 0));
	if (!*out && proposal)
		return explain_missing_batch(call, proposal);
	return *out ? ERR_OK : ERR_UNKNOWN_BATCH;
}

/* --- What a batch does --- */

static json_t *call_value(struct rpc_call *call, const struct chain_call *c,
			  const struct chain_contracts *ours)
{
	char words[ADMIN_CALL_WORDS_BYTES] = "";
	json_t *o = json_object();

	call->server->backend->describe_call(call->server->ctx, words,
					     sizeof(words), c, ours);
	json_put(o, "target", json_address(&c->target));
	json_put(o, "value_wei", json_u256(&c->value));
	json_put(o, "data", data_value(c->data.data, c->data.size));
	json_put(o, "gas", json_u64(c->gas));
	if (c->require_true)
		json_put(o, "require_true", json_true());
	json_put(o, "words", json_text(words, strlen(words)));
	return o;
}

static json_t *call_list(struct rpc_call *call, const struct chain_call *calls,
			 uint32_t count, const struct chain_contracts *ours)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++)
		json_push(list, call_value(call, &calls[i], ours));
	return list;
}

/* The state forgets a proposal's actions when it ends; the disk does not. */
static json_t *calls_value(struct rpc_call *call, const struct chain_batch *b)
{
	const struct governance *g = call_governance(call);
	const struct chain_contracts *ours =
		governance_chain_contracts(g, b->chain, b->epoch);
	struct admin_bytes record = {NULL, 0};
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct enactment enacted;
	uint8_t *memory;
	uint32_t count;
	json_t *list;

	count = governance_batch_calls(g, b, calls, &memory);
	if (count == 0 && b->proposal != 0 &&
	    stored_actions(call, b->proposal, &record) == ERR_OK &&
	    !enactment_of_batch(&enacted, g, b,
				(struct bytes){record.data, record.size})) {
		free(memory);
		count = chain_calls_of(
			ours, &enacted.actions,
			governance_proposal(g, b->proposal)->type, b->pay_gas,
			calls, &memory);
	}
	list = call_list(call, calls, count, ours);
	free(memory);
	free(record.data);
	return list;
}

static json_t *execution_value(struct rpc_call *call,
			       const struct chain_batch *b)
{
	json_t *o = batch_value(call, b);

	json_put(o, "calls", calls_value(call, b));
	return o;
}

enum err rpc_EXECUTION_SHOW_handler(struct rpc_call *call)
{
	const struct chain_batch *b;
	enum err e = call_batch(call, &b);

	if (!e)
		call->result = execution_value(call, b);
	return e;
}

enum err rpc_EXECUTION_RETRY_handler(struct rpc_call *call)
{
	const struct chain_batch *b;
	enum err e = call_batch(call, &b);

	if (!e)
		e = call->server->backend->relay_now(
			call->server->ctx, b->chain, b->nonce, &call->text);
	if (!e)
		call->result = execution_value(call, b);
	return e;
}

enum err rpc_EXECUTION_CANCEL_handler(struct rpc_call *call)
{
	const struct chain_batch *b;
	enum err e = call_batch(call, &b);

	if (!e)
		e = call->server->backend->object(call->server->ctx, b->chain,
						  b->nonce, &call->text);
	if (!e)
		call->result = execution_value(call, b);
	return e;
}

/* --- Simulation --- */

#define SIMULATE_MS 30000u

/* The one chain that they name; 0 for none. */
static uint64_t chain_of(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_chain(&actions->list[i]) != 0)
			return action_chain(&actions->list[i]);
	return 0;
}

/* The sockets get a reading of their own; the public shares one. */
static enum err ask_chain(struct rpc_call *call, uint64_t chain,
			  const struct chain_batch_data *batch)
{
	const struct admin_server *s = call->server;
	uint64_t ticket;
	enum err e;

	if (call->conn->is_public) {
		e = s->backend->simulate_shared(
			s->ctx, &call->result, chain, batch,
			!call_text(call, "actions"), &call->text);
		call->fetching = e == ERR_BUSY;
		return e;
	}
	e = call_later(call, SIMULATE_MS, &ticket);
	if (!e)
		s->backend->simulate(s->ctx, chain, batch, ticket);
	return e;
}

static enum err simulate(struct rpc_call *call, const struct preview *p)
{
	const struct chain_state *c = governance_chain(
		call_governance(call), chain_of(&p->enacted.actions));
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch = {
		.emergency = p->x.type == TYPE_EMERGENCY, .calls = calls};
	uint8_t *memory;
	enum err e;

	if (actions_are_election(&p->enacted.actions))
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "the election has no winners; give an option's "
			       "\"actions\" to simulate them");
	if (chain_of(&p->enacted.actions) == 0)
		return err_set(&call->text, ERR_NO_MAIN_CHAIN,
			       "there is nothing to simulate, because no "
			       "action is a payment or a call");
	if (!c || !c->open)
		return err_set(&call->text, ERR_NO_MAIN_CHAIN,
			       "the actions do not target an EVM chain that "
			       "the network has opened");
	/* An older treasury would revert without a reason. */
	for (uint32_t i = 0; i < p->enacted.actions.count; i++) {
		const struct action *a = &p->enacted.actions.list[i];

		if (a->kind == ACTION_TREASURY_CALL && !c->treasury_calls)
			return treasury_call_check(c, p->x.type, &a->call,
						   i + 1, &call->text);
	}
	batch.epoch = c->epoch;
	batch.nonce = c->next_nonce;
	batch.call_count =
		chain_calls_of(&c->contracts, &p->enacted.actions, p->x.type,
			       chain_pay_gas(governance_protocol(
				       call_governance(call), p->x.height)),
			       calls, &memory);
	e = ask_chain(call, c->id, &batch);
	free(memory);
	return e;
}

enum err rpc_ACTION_SIMULATE_handler(struct rpc_call *call)
{
	struct preview *p = mem_alloc(sizeof(*p));
	enum err e = take_preview(call, p);

	if (!e)
		e = simulate(call, p);
	free(p->layout);
	free(p);
	return e;
}
