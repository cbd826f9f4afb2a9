/* Batches: what is decided for a chain, from the end of the timelock until
 * enough validators saw what came of it. SPEC main-chain 5. */
#include "governance/bridge/chains.h"

#include "base/arena.h"
#include "base/protocol.h"
#include "crypto/evm_word.h"
#include "governance/internal.h"
#include "governance/proposals/execute.h"
#include "governance/elections/enact.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A chain may come to ask more for what is new in its state, and no gas can be
 * added to what is signed: so it has far more than it needs. What it does not
 * use costs nothing. */
#define PAY_GAS	      600000u
#define PAY_GAS_FIRST 100000u /* before PROTOCOL_PAYMENT_GAS */

/* Of all that one does. Ethereum gives a transaction 2^24 (EIP-7825); the rest
 * is for the certificate, for data and for what the gateway keeps back. */
#define CALLS_GAS_MAX 12000000u

#define SEND_TOKEN "sendToken(address,address,uint256)"

/* ---- For readers ---- */

struct chain_batch_entry *chain_batch_of(const struct governance *g,
					 uint64_t chain, uint64_t nonce)
{
	const struct chain_entry *c = chain_of(g, chain);

	return c && nonce < c->s.next_nonce ? c->batches[nonce] : NULL;
}

const struct chain_batch *governance_batch(const struct governance *g,
					   uint64_t chain, uint64_t nonce)
{
	const struct chain_batch_entry *b = chain_batch_of(g, chain, nonce);

	return b ? &b->b : NULL;
}

const struct chain_batch *governance_batch_of(const struct governance *g,
					      uint32_t proposal)
{
	const struct entry *e = entry_of(g, proposal);

	return e && e->batch ? &e->batch->b : NULL;
}

/* ---- What a chain batch does ---- */

uint64_t chain_pay_gas(uint32_t protocol)
{
	return protocol >= PROTOCOL_PAYMENT_GAS ? PAY_GAS : PAY_GAS_FIRST;
}

/* The winners of an election can have more payments than fit with `most` gas
 * each. They then share the limit equally. SPEC elections 1.5. */
static uint64_t gas_per_payment(const struct action_list *actions,
				uint64_t most)
{
	return actions->count * most > CALLS_GAS_MAX
		       ? CALLS_GAS_MAX / actions->count
		       : most;
}

static void write_selector(struct writer *w, const char *signature)
{
	struct hash hash;

	keccak256(&hash, signature, strlen(signature));
	write_bytes(w, hash.b, 4);
}

static void give_transfer(struct chain_call *out, struct writer *w,
			  const struct chain_contracts *contracts,
			  const struct action_transfer *t, uint64_t gas)
{
	const uint8_t *data = w->data + w->size;
	size_t size = w->size;

	if (t->has_token) {
		write_selector(w, SEND_TOKEN);
		word_write_address(w, &t->token);
	} else {
		write_selector(w, "sendNative(address,uint256)");
	}
	word_write_address(w, &t->to);
	word_write_u256(w, &t->amount);
	*out = (struct chain_call){
		.target = contracts->treasury,
		.data = {data, w->size - size},
		.gas = gas,
	};
}

bool chain_call_token(struct evm_address *out, const struct chain_call *call,
		      const struct chain_contracts *contracts)
{
	struct hash selector;
	struct reader r;

	if (!evm_address_equal(&call->target, &contracts->treasury) ||
	    call->data.size < 4)
		return false;
	keccak256(&selector, SEND_TOKEN, strlen(SEND_TOKEN));
	if (memcmp(call->data.data, selector.b, 4) != 0)
		return false;
	reader_init(&r, call->data.data + 4, call->data.size - 4);
	word_read_address(&r, out);
	return !r.bad;
}

static void give_call(struct chain_call *out, struct writer *w,
		      const struct action_call *c)
{
	const uint8_t *data = w->data + w->size;

	write_bytes(w, c->data.data, c->data.size);
	*out = (struct chain_call){
		.target = c->target,
		.value = c->value,
		.data = {data, c->data.size},
		.gas = c->gas,
		.code_hash = c->code_hash,
		.implementation = c->implementation,
		.require_true = c->require_true,
	};
}

static void give_release(struct chain_call *out, struct writer *w,
			 const struct chain_contracts *contracts,
			 const struct chain_withdrawal *x, uint64_t gas)
{
	const uint8_t *data = w->data + w->size;
	size_t size = w->size;

	write_selector(w, "release(address,uint64)");
	word_write_address(w, &x->to);
	word_write_u64(w, x->amount);
	*out = (struct chain_call){
		.target = contracts->vault,
		.data = {data, w->size - size},
		.gas = gas,
	};
}

/* Of a payment: selector and three words. */
#define PAY_BYTES (4u + 3u * EVM_WORD_BYTES)

uint32_t chain_calls_of(const struct chain_contracts *contracts,
			const struct action_list *actions, uint64_t pay_gas,
			struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			uint8_t **memory)
{
	size_t size = actions->count * PAY_BYTES + actions_size(actions);
	uint32_t count = 0;
	struct writer w;

	*memory = mem_alloc(size);
	writer_init(&w, *memory, size);
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (a->kind == ACTION_TRANSFER)
			give_transfer(&out[count++], &w, contracts,
				      &a->transfer,
				      gas_per_payment(actions, pay_gas));
		else if (a->kind == ACTION_CALL)
			give_call(&out[count++], &w, &a->call);
	}
	assert(!w.bad);
	return count;
}

static uint32_t calls_of(const struct governance *g,
			 const struct chain_batch_entry *b,
			 struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			 uint8_t **memory)
{
	const struct entry *e = entry_of(g, b->b.proposal);
	const struct chain_contracts *contracts =
		governance_chain_contracts(g, b->b.chain, b->b.epoch);
	struct enactment enacted;
	struct writer w;

	if (e) {
		enactment_of(&enacted, g, e);
		return chain_calls_of(contracts, &enacted.actions, b->b.pay_gas,
				      out, memory);
	}
	*memory = mem_alloc(LIMIT_ACTIONS * PAY_BYTES);
	writer_init(&w, *memory, LIMIT_ACTIONS * PAY_BYTES);
	for (uint32_t i = 0; i < b->withdrawal_count; i++)
		give_release(&out[i], &w, contracts,
			     governance_withdrawal(g, b->withdrawals[i]),
			     b->b.pay_gas);
	assert(!w.bad);
	return b->withdrawal_count;
}

uint32_t governance_batch_calls(const struct governance *g,
				const struct chain_batch *b,
				struct chain_call out[LIMIT_EXECUTED_ACTIONS],
				uint8_t **memory)
{
	return calls_of(g, chain_batch_of(g, b->chain, b->nonce), out, memory);
}

/* ---- What a proposal may hold ---- */

static uint64_t chain_named(const struct action *a)
{
	if (a->kind == ACTION_TRANSFER)
		return a->transfer.chain;
	return a->kind == ACTION_CALL ? a->call.chain : 0;
}

bool actions_need_chain(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (chain_named(&actions->list[i]) != 0)
			return true;
	return false;
}

static enum err check_one_chain(const struct governance *g,
				const struct action *a, enum proposal_type type,
				uint32_t protocol, struct err_text *text)
{
	uint64_t id = chain_named(a);
	const struct chain_entry *c = chain_of(g, id);
	/* Each chain has contracts of ours. */
	bool any = type == TYPE_CONSTITUTIONAL &&
		   protocol >= PROTOCOL_OWN_CONTRACTS;

	if (c && (c->s.closing || c->s.closed))
		return chain_check_usable(g, id, text);
	if (!c || !c->s.open)
		return err_set(text, ERR_NO_MAIN_CHAIN,
			       "%s: the validators have not attested contracts "
			       "on chain %" PRIu64 "%s",
			       action_kind_name(a->kind), id,
			       g->chains.main ? "" : " or on any other chain");
	if (!any && (type == TYPE_CROSSCHAIN) == (c == g->chains.main))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "chain %" PRIu64
			       " is%s the main chain; crosschain proposals act "
			       "on other chains, and all other types act on "
			       "the main chain",
			       id, c == g->chains.main ? "" : " not");
	return ERR_OK;
}

#define SELECTOR_BYTES 4u

static bool has_selector(struct bytes data, const char *signature)
{
	uint8_t selector[SELECTOR_BYTES];
	struct writer w;

	writer_init(&w, selector, sizeof(selector));
	write_selector(&w, signature);
	return data.size >= sizeof(selector) &&
	       memcmp(data.data, selector, sizeof(selector)) == 0;
}

/* To the gateway a call by itself is no stranger's: a chain batch within a
 * chain batch would do what nobody has looked at. */
static bool runs_a_batch(const struct chain_state *c,
			 const struct action_call *call)
{
	return evm_address_equal(&call->target, &c->contracts.gateway) &&
	       has_selector(call->data,
			    "run((uint64,uint64,uint64,bool,"
			    "(address,uint256,bytes,uint64,bytes32)[]))");
}

/* Gateway and treasury obey the gateway alone, and whoever gives them or the
 * parameters new code, or new rights to emergencies, has all that they hold.
 * What parameters are there for is no such thing. A contract in between is
 * of no use: it is the caller then, and a stranger. */
static bool takes_power(const struct chain_contracts *ours,
			const struct action_call *call)
{
	if (evm_address_equal(&call->target, &ours->parameters))
		return !has_selector(call->data, "set(bytes32,uint256)") &&
		       !has_selector(call->data, "pause()") &&
		       !has_selector(call->data, "unpause()");
	return evm_address_equal(&call->target, &ours->gateway) ||
	       evm_address_equal(&call->target, &ours->treasury);
}

static enum err check_powers(const struct chain_state *c,
			     enum proposal_type type,
			     const struct action_list *actions,
			     struct err_text *text)
{
	if (type == TYPE_CONSTITUTIONAL)
		return ERR_OK;
	for (uint32_t i = 0; i < actions->count; i++) {
		if (actions->list[i].kind == ACTION_CALL &&
		    takes_power(&c->contracts, &actions->list[i].call))
			return err_set(
				text, ERR_ACTION_NOT_ALLOWED,
				"action %u calls a function of the network's "
				"own contracts that is reserved for the "
				"gateway; this needs a constitutional proposal",
				i + 1);
	}
	return ERR_OK;
}

/* The state counts the stake in the main chain's vault, and sweep takes none
 * of it. What another has taken was credited to nobody. */
static bool leaves_stake(const struct governance *g,
			 const struct chain_state *c,
			 const struct action_call *call)
{
	return c != governance_main_chain(g) ||
	       has_selector(call->data, "sweep(address,address,uint256)");
}

static enum err check_call(const struct chain_state *c, uint32_t number,
			   const struct action_call *call, bool vault_too,
			   struct err_text *text)
{
	if (!vault_too && evm_address_equal(&call->target, &c->contracts.vault))
		return err_set(text, ERR_ACTION_NOT_ALLOWED,
			       "action %u calls the vault; stake can leave the "
			       "vault only by a withdrawal",
			       number);
	if (runs_a_batch(c, call))
		return err_set(
			text, ERR_ACTION_NOT_ALLOWED,
			"action %u nests a batch inside the chain batch; add "
			"its calls to the proposal as separate actions",
			number);
	return ERR_OK;
}

/* Nobody can move funds out of these addresses. */
static bool burns_funds(const struct chain_contracts *ours,
			const struct action *a)
{
	const struct action_transfer *t = &a->transfer;

	if (a->kind == ACTION_CALL)
		return evm_address_is_zero(&a->call.target) &&
		       !u256_is_zero(&a->call.value);
	return a->kind == ACTION_TRANSFER &&
	       (evm_address_is_zero(&t->to) ||
		(t->has_token && evm_address_equal(&t->to, &t->token)) ||
		evm_address_equal(&t->to, &ours->vault) ||
		evm_address_equal(&t->to, &ours->parameters));
}

/* That counts towards what all of them may have. */
static uint64_t gas_counted(const struct action_list *actions,
			    const struct action *a, uint32_t protocol)
{
	if (a->kind == ACTION_CALL)
		return a->call.gas;
	return a->kind == ACTION_TRANSFER && protocol >= PROTOCOL_PAYMENT_GAS
		       ? gas_per_payment(actions, chain_pay_gas(protocol))
		       : 0;
}

static enum err check_calls(const struct governance *g,
			    const struct chain_state *c,
			    enum proposal_type type,
			    const struct action_list *actions,
			    uint32_t protocol, struct err_text *text)
{
	bool vault_too = protocol >= PROTOCOL_OTHER_VAULTS &&
			 type == TYPE_CONSTITUTIONAL;
	uint64_t left = CALLS_GAS_MAX;

	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		uint64_t gas = gas_counted(actions, a, protocol);
		enum err err =
			a->kind == ACTION_CALL
				? check_call(
					  c, i + 1, &a->call,
					  vault_too &&
						  leaves_stake(g, c, &a->call),
					  text)
				: ERR_OK;

		if (err)
			return err;
		if (protocol >= PROTOCOL_USABLE_RECIPIENTS &&
		    burns_funds(&c->contracts, a))
			return err_set(text, ERR_UNUSABLE_RECIPIENT,
				       "action %u pays to the address zero, "
				       "the token's own contract, the vault or "
				       "the parameters contract",
				       i + 1);
		if (gas > left)
			return err_set(
				text, ERR_TOO_LARGE,
				"the calls and payments together need more "
				"than the limit of %u gas per chain batch",
				CALLS_GAS_MAX);
		left -= gas;
	}
	return ERR_OK;
}

enum err chain_actions_check(const struct governance *g,
			     enum proposal_type type, uint64_t height,
			     const struct action_list *actions,
			     struct err_text *text)
{
	uint32_t protocol = governance_protocol(g, height);
	uint32_t first = 0;
	uint64_t chain;
	enum err err;

	while (first < actions->count && !chain_named(&actions->list[first]))
		first++;
	if (first == actions->count)
		return ERR_OK;
	chain = chain_named(&actions->list[first]);
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];

		if (chain_named(a) != chain && a->kind != ACTION_TEXT)
			return err_set(text, ERR_MIXED_ACTIONS,
				       "action %u (%s) cannot be combined with "
				       "actions for chain %" PRIu64,
				       i + 1, action_kind_name(a->kind), chain);
	}
	err = check_one_chain(g, &actions->list[first], type, protocol, text);
	if (!err)
		err = check_calls(g, governance_chain(g, chain), type, actions,
				  protocol, text);
	if (!err && protocol >= PROTOCOL_OWN_CONTRACTS)
		err = check_powers(governance_chain(g, chain), type, actions,
				   text);
	return err;
}

/* Return the call that accompanies upgradeToAndCall(address,bytes), or no bytes
 * if the encoding is invalid. */
static struct bytes call_of_upgrade(struct bytes data)
{
	struct bytes call = {NULL, 0};
	struct reader r;
	uint64_t offset;

	reader_init(&r, data.data, data.size);
	(void)read_lend(&r, SELECTOR_BYTES + EVM_WORD_BYTES);
	offset = word_read_u64(&r);
	if (r.bad)
		return call;
	reader_init(&r, data.data + SELECTOR_BYTES, data.size - SELECTOR_BYTES);
	(void)read_lend(&r, offset);
	call.size = word_read_u64(&r);
	call.data = read_lend(&r, call.size);
	return r.bad ? (struct bytes){NULL, 0} : call;
}

static bool binds_another_network(const struct governance *g, struct bytes data)
{
	while (has_selector(data, "upgradeToAndCall(address,bytes)"))
		data = call_of_upgrade(data);
	return has_selector(data, "bind(bytes32)") &&
	       data.size >= SELECTOR_BYTES + HASH_BYTES &&
	       memcmp(data.data + SELECTOR_BYTES, g->genesis.b, HASH_BYTES) !=
		       0;
}

enum err chain_actions_admit(const struct governance *g,
			     const struct action_list *actions,
			     struct err_text *text)
{
	for (uint32_t i = 0; i < actions->count; i++) {
		const struct action *a = &actions->list[i];
		const struct chain_state *c =
			a->kind == ACTION_CALL
				? governance_chain(g, a->call.chain)
				: NULL;

		if (c &&
		    evm_address_equal(&a->call.target, &c->contracts.gateway) &&
		    binds_another_network(g, a->call.data))
			return err_set(
				text, ERR_ACTION_NOT_ALLOWED,
				"action %u binds the gateway to a different "
				"genesis hash, so this network could never "
				"use it again; create the action with \"chain "
				"upgrade\"",
				i + 1);
	}
	return ERR_OK;
}

enum err governance_batch_check(const struct governance *g,
				const struct chain_batch *b,
				struct err_text *text)
{
	const struct entry *e = entry_of(g, b->proposal);
	struct enactment enacted;
	enum err err;

	if (!e)
		return ERR_OK;
	enactment_of(&enacted, g, e);
	err = check_powers(governance_chain(g, b->chain), e->p.type,
			   &enacted.actions, text);
	return err ? err : chain_actions_admit(g, &enacted.actions, text);
}

/* ---- Life ---- */

struct chain_batch_entry *chain_batch_add(struct governance *g,
					  struct chain_entry *c)
{
	struct chain_batch_entry *b = mem_alloc(sizeof(*b));

	if (c->s.next_nonce == c->room) {
		c->room = c->room ? 2 * c->room : 8;
		c->batches = mem_resize(
			c->batches,
			c->room * sizeof(struct chain_batch_entry *));
	}
	b->b.chain = c->s.id;
	b->b.nonce = c->s.next_nonce;
	c->batches[c->s.next_nonce++] = b;
	g->chains.batches++;
	return b;
}

static void changed(struct governance *g, struct chain_batch_entry *b,
		    enum chain_step step)
{
	uint32_t place = chain_of(g, b->b.chain)->place;
	const struct entry *e = entry_of(g, b->b.proposal);
	const struct governance_event event = {
		.kind = EVENT_BATCH,
		.proposal = b->b.proposal,
		.account = e ? e->p.proposer : NO_ACCOUNT,
		.from = step,
		.state = e ? e->p.state : 0,
		.other = place - 1,
		.amount = b->b.nonce,
	};

	pending_chain(g, PENDING_BATCH, place, (uint32_t)b->b.nonce,
		      &b->pending);
	if (step)
		event_add(g, &event);
}

/* A fifth of the weight can refuse an emergency, and with it holds up all that
 * comes behind until the deadline. */
#define EMERGENCY_WINDOW_MS MS_DAY

/* From a deadline on: to cancel one that is stuck, and to settle the next. */
#define SETTLE_S (MS_HOUR / MS_SECOND)
/* Many that are made at once must not put off deadlines for ever. */
#define BEHIND_MAX_S (MS_DAY / MS_SECOND)

static uint64_t deadline_s(const struct governance *g,
			   const struct chain_batch_entry *b)
{
	const struct chain_entry *c = chain_of(g, b->b.chain);
	uint64_t window_ms =
		governance_param_global(&g->params, PARAM_EXECUTION_WINDOW);
	uint64_t own_s, behind_s = 0;

	if (b->b.foreign)
		return g->advance.time_ms / MS_SECOND;
	if (b->b.emergency && window_ms > EMERGENCY_WINDOW_MS)
		window_ms = EMERGENCY_WINDOW_MS;
	own_s = later(g->advance.time_ms, window_ms) / MS_SECOND;
	for (uint64_t n = c->s.settled; n < b->b.nonce; n++) {
		const struct chain_batch *before = &c->batches[n]->b;

		if (before->settled.outcome == CHAIN_PENDING &&
		    !before->foreign &&
		    before->deadline_s + SETTLE_S > behind_s)
			behind_s = before->deadline_s + SETTLE_S;
	}
	return behind_s > own_s && behind_s - own_s <= BEHIND_MAX_S ? behind_s
								    : own_s;
}

/* What its chain's members of that epoch sign. */
static void find_digests(const struct governance *g,
			 const struct chain_batch_entry *b, uint64_t epoch,
			 struct hash *batch, struct hash *cancel)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {
		.epoch = epoch,
		.nonce = b->b.nonce,
		.deadline_s = b->b.deadline_s,
		.emergency = b->b.emergency,
		.calls = calls,
	};
	struct hash domain, what = b->calls;
	uint8_t *memory = NULL;

	if (!b->calls_kept) {
		data.call_count = calls_of(g, b, calls, &memory);
		chain_calls_hash(&what, &data);
		free(memory);
	}
	governance_chain_domain(g, &domain, b->b.chain, b->b.epoch);
	chain_batch_digest_of(batch, &domain, &data, &what);
	chain_cancel_digest(cancel, &domain, epoch, b->b.nonce);
}

static void name_digests(struct governance *g, struct chain_batch_entry *b)
{
	b->b.epoch = governance_chain(g, b->b.chain)->epoch;
	find_digests(g, b, b->b.epoch, &b->b.signatures.digest,
		     &b->b.cancel.digest);
}

/* What one did that was settled before PROTOCOL_VALIDATOR_CHANGES is not known
 * any more. */
bool chain_batch_had_digest(const struct governance *g,
			    const struct chain_batch_entry *b,
			    const struct hash *digest)
{
	uint64_t first =
		governance_chain_epoch_at(g, b->b.chain, b->b.made_height);
	/* Until it expired, the current signers could sign it again too. */
	const uint64_t end = governance_chain(g, b->b.chain)->epoch +
			     governance_batch_has_expired(g, &b->b);

	if (b->b.settled.outcome != CHAIN_PENDING && !b->calls_kept)
		return first < b->b.epoch;
	for (uint64_t epoch = first; epoch < end; epoch++) {
		struct hash batch, cancel;

		find_digests(g, b, epoch, &batch, &cancel);
		if (hash_equal(&batch, digest) || hash_equal(&cancel, digest))
			return true;
	}
	return false;
}

/* Also epochs from before it was made: a gateway that has not turned yet does
 * the same calls for the members that it has. */
bool governance_batch_is(const struct governance *g,
			 const struct chain_batch *b, const struct hash *digest)
{
	const struct chain_batch_entry *entry =
		chain_batch_of(g, b->chain, b->nonce);

	if (b->foreign ||
	    (b->settled.outcome != CHAIN_PENDING && !entry->calls_kept))
		return false;
	for (uint64_t epoch = governance_chain(g, b->chain)->epoch; epoch > 0;
	     epoch--) {
		struct hash batch, cancel;

		find_digests(g, entry, epoch, &batch, &cancel);
		if (hash_equal(&batch, digest))
			return true;
	}
	return false;
}

static struct chain_signatures *signatures_of(struct chain_batch_entry *b,
					      enum chain_kind kind)
{
	return kind == CHAIN_CANCEL ? &b->b.cancel : &b->b.signatures;
}

static uint64_t cancel_ms(const struct chain_batch *b)
{
	return later(b->deadline_s * MS_SECOND, CANCEL_AFTER_MS);
}

/* Whether the state already records that this settled chain batch did not run.
 */
static bool is_only_cancelled(const struct chain_batch *b)
{
	return b->foreign || b->settled.outcome == CHAIN_CANCELLED ||
	       b->settled.outcome == CHAIN_LOST;
}

bool governance_batch_has_expired(const struct governance *g,
				  const struct chain_batch *b)
{
	return chain_outcome_is_reported(b->settled.outcome) &&
	       !is_only_cancelled(b) && g->advance.time_ms >= cancel_ms(b) &&
	       rule_applies(g, PROTOCOL_LOST_BATCHES);
}

/* What fills its nonce on a chain that has lost it. */
enum chain_kind governance_batch_resend_kind(const struct governance *g,
					     const struct chain_batch *b)
{
	return is_only_cancelled(b) || governance_batch_has_expired(g, b)
		       ? CHAIN_CANCEL
		       : CHAIN_BATCH;
}

bool chain_batch_again(const struct governance *g,
		       const struct chain_batch_entry *b, enum chain_kind kind,
		       struct hash *digest)
{
	const struct chain_state *c = governance_chain(g, b->b.chain);
	uint64_t epoch = c->epoch;
	bool cancelled = governance_batch_resend_kind(g, &b->b) == CHAIN_CANCEL;
	struct hash batch, cancel;

	if (b->b.settled.outcome == CHAIN_PENDING || !b->calls_kept ||
	    b->b.settled.outcome == CHAIN_ABANDONED ||
	    b->b.nonce < c->first_nonce ||
	    (kind == CHAIN_CANCEL) != cancelled ||
	    (b->b.epoch == epoch && !governance_batch_has_expired(g, &b->b) &&
	     (cancelled ? b->b.cancel_certified : b->b.certified)))
		return false;
	find_digests(g, b, epoch, &batch, &cancel);
	*digest = cancelled ? cancel : batch;
	return true;
}

bool governance_batch_again(const struct governance *g, uint64_t chain,
			    uint64_t nonce, enum chain_kind *kind,
			    struct hash *digest)
{
	const struct chain_batch_entry *b = chain_batch_of(g, chain, nonce);

	if (!b)
		return false;
	*kind = governance_batch_resend_kind(g, &b->b);
	return chain_batch_again(g, b, *kind, digest);
}

void chain_batch_renew(struct governance *g, struct chain_batch_entry *b,
		       enum chain_kind kind)
{
	if (b->b.epoch == governance_chain(g, b->b.chain)->epoch &&
	    signatures_of(b, kind)->by_seat)
		return;
	/* One validator's signature must not erase that it was certified. */
	if (b->b.epoch == governance_chain(g, b->b.chain)->epoch &&
	    governance_batch_has_expired(g, &b->b)) {
		const struct hash digest = b->b.cancel.digest;

		b->b.cancel_certified = false;
		signatures_restart(&b->b.cancel);
		b->b.cancel.digest = digest;
		return;
	}
	b->b.certified = b->b.cancel_certified = false;
	signatures_restart(&b->b.signatures);
	signatures_restart(&b->b.cancel);
	name_digests(g, b);
}

/* It was said of the nonce before. */
static void forget_taken(struct governance *g, struct chain_entry *c)
{
	if (seats_are_none(&c->taken))
		return;
	memset(&c->taken, 0, sizeof(c->taken));
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
}

/* What it does is settled: from now on it can be signed. */
static void chain_batch_make(struct governance *g, struct chain_batch_entry *b)
{
	forget_taken(g, chain_of(g, b->b.chain));
	b->b.made_ms = g->advance.time_ms;
	b->b.made_height = g->advance.height;
	b->b.pay_gas = chain_pay_gas(governance_protocol(g, g->advance.height));
	b->b.deadline_s = deadline_s(g, b);
	name_digests(g, b);
	changed(g, b, STEP_MADE);
}

/* Some had signed what a chain has lost; now others would have to. */
static void forget_again(struct governance *g, struct chain_batch_entry *b)
{
	if (!b->b.signatures.by_seat && !b->b.cancel.by_seat)
		return;
	signatures_drop(&b->b.signatures);
	signatures_drop(&b->b.cancel);
	changed(g, b, 0);
}

/* The old certificate is in the ledger, and works where the gateway has not
 * turned yet. */
void chain_batches_turn(struct governance *g, struct chain_entry *c)
{
	for (uint64_t n = 0; n < c->s.next_nonce; n++) {
		struct chain_batch_entry *b = c->batches[n];

		if (b->b.settled.outcome != CHAIN_PENDING) {
			forget_again(g, b);
			continue;
		}
		b->b.closed = b->b.closed || b->b.certified;
		b->b.certified = b->b.cancel_certified = false;
		signatures_restart(&b->b.signatures);
		signatures_restart(&b->b.cancel);
		reports_fini(&b->reports);
		name_digests(g, b);
		changed(g, b, 0);
	}
}

static void wait_for_chain(struct governance *g, struct entry *e, bool wait,
			   uint64_t until_ms)
{
	entry_delist(g, e);
	e->p.on_chain = wait;
	e->p.execute_after_ms = until_ms;
	entry_enlist(g, e);
	pending_proposal(g, e);
}

/* Its chain did it. Who built what was decided has earned it: execution of
 * nothing else. */
static void end_executed(struct governance *g, struct entry *e)
{
	const struct execution x = {.type = e->p.type,
				    .proposer = e->p.proposer,
				    .height = g->advance.height,
				    .time_ms = g->advance.time_ms};
	const struct action_list nothing = {NULL, 0};
	enum err err;

	deposit_return(g, e);
	err = execute_actions(g, &x, &nothing, NULL);
	assert(!err);
	end_proposal(g, e, STATE_EXECUTED, REASON_NONE, x.time_ms);
}

static void end_abandoned(struct governance *g, struct entry *e)
{
	deposit_return(g, e);
	end_proposal(g, e, STATE_EXPIRED, REASON_ABANDONED, g->advance.time_ms);
}

static enum err check_type(const struct entry *e, uint32_t protocol)
{
	struct action room[LIMIT_ACTIONS];
	struct action_list actions;

	contents_actions(e, &actions, room);
	return actions_check(&actions, e->p.type, protocol, NULL);
}

/* One that a veto stopped and an override brought back has a chain batch
 * already: what is to happen once waits until it is known that this did not. */
enum err chain_carry(struct governance *g, struct entry *e, uint64_t time_ms)
{
	struct enactment enacted;
	struct chain_batch_entry *b = e->batch;
	struct chain_entry *c;
	uint32_t protocol = governance_protocol(g, g->advance.height), i = 0;
	enum err err;

	if (b && b->b.settled.outcome == CHAIN_PENDING) {
		wait_for_chain(g, e, false, later(time_ms, CANCEL_AFTER_MS));
		return ERR_OK;
	}
	if (b && b->b.settled.outcome == CHAIN_EXECUTED) {
		end_executed(g, e);
		return ERR_OK;
	}
	if (b && b->b.settled.outcome == CHAIN_ABANDONED) {
		end_abandoned(g, e);
		return ERR_OK;
	}
	enactment_of(&enacted, g, e);
	while (chain_named(&enacted.actions.list[i]) == 0)
		i++;
	c = chain_of(g, chain_named(&enacted.actions.list[i]));
	err = chain_check_usable(g, c->s.id, NULL);
	if (!err && protocol >= PROTOCOL_ASSET_CALLS)
		err = check_type(e, protocol);
	if (!err && protocol >= PROTOCOL_CALL_DATA_LIMIT)
		err = actions_admit(&enacted.actions, NULL);
	if (!err && protocol >= PROTOCOL_OWN_CONTRACTS)
		err = check_powers(&c->s, e->p.type, &enacted.actions, NULL);
	if (!err && protocol >= PROTOCOL_PAYMENT_GAS)
		err = check_calls(g, &c->s, e->p.type, &enacted.actions,
				  protocol, NULL);
	if (err)
		return err;
	b = chain_batch_add(g, c);
	b->b.proposal = e->p.number;
	b->b.emergency = e->p.type == TYPE_EMERGENCY;
	e->batch = b;
	wait_for_chain(g, e, true, e->p.execute_after_ms);
	chain_batch_make(g, b);
	return ERR_OK;
}

void chain_batch_release(struct governance *g, const uint32_t *numbers,
			 uint32_t count)
{
	struct chain_batch_entry *b = chain_batch_add(g, g->chains.main);

	memcpy(b->withdrawals, numbers, count * sizeof(*numbers));
	b->withdrawal_count = count;
	chain_batch_make(g, b);
}

/* ---- Cancelling ---- */

static void start_cancelling(struct governance *g, struct chain_batch_entry *b)
{
	b->b.cancelling = true;
	changed(g, b, STEP_CANCELLING);
}

void chain_recall(struct governance *g, struct entry *e)
{
	if (e->batch && e->batch->b.settled.outcome == CHAIN_PENDING &&
	    !e->batch->b.cancelling)
		start_cancelling(g, e->batch);
}

void chain_nonce_taken(struct governance *g, struct chain_entry *c,
		       uint32_t seat)
{
	struct chain_batch_entry *b;

	seats_put(&c->taken, seat, true);
	pending_chain(g, PENDING_CHAIN, c->place, 0, &c->pending);
	if (!is_quorum(&g->chains, seats_weight(&g->chains, &c->taken), false))
		return;
	b = chain_batch_add(g, c);
	b->b.foreign = true;
	chain_batch_make(g, b);
	start_cancelling(g, b);
}

/* The first that time will cancel. They are few: a chain settles one after the
 * other, and all that are later made have later deadlines but where the window
 * became shorter. */
static struct chain_batch_entry *next_to_cancel(const struct governance *g)
{
	struct chain_batch_entry *next = NULL;

	for (uint32_t i = 0; i < g->chains.count; i++) {
		const struct chain_entry *c = g->chains.list[i];

		for (uint64_t n = c->s.settled; n < c->s.next_nonce; n++) {
			struct chain_batch_entry *b = c->batches[n];

			if (b->b.settled.outcome == CHAIN_PENDING &&
			    !b->b.cancelling &&
			    (!next || cancel_ms(&b->b) < cancel_ms(&next->b)))
				next = b;
		}
	}
	return next;
}

uint64_t chain_batches_next_ms(const struct governance *g)
{
	const struct chain_batch_entry *b = next_to_cancel(g);

	return b ? cancel_ms(&b->b) : UINT64_MAX;
}

bool chain_batches_do_next_due(struct governance *g, uint64_t time_ms)
{
	struct chain_batch_entry *b = next_to_cancel(g);

	if (!b || cancel_ms(&b->b) > time_ms)
		return false;
	start_cancelling(g, b);
	return true;
}

/* ---- Signed, and settled ---- */

/* A quorum has signed the cancellation of a chain batch that had run, which
 * validators do only if the chain has lost it. A failure had no effect to undo.
 */
static void mark_lost(struct governance *g, struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);
	const bool executed = b->b.settled.outcome == CHAIN_EXECUTED;

	b->b.settled = (struct chain_settled){.outcome = CHAIN_LOST};
	signatures_drop(&b->b.signatures);
	changed(g, b, STEP_LOST);
	if (!executed)
		return;
	if (e && e->p.state == STATE_EXECUTED)
		end_proposal(g, e, STATE_EXPIRED, REASON_NOT_CARRIED_OUT,
			     g->advance.time_ms);
	withdrawals_undo(g, b);
}

void chain_batch_signed(struct governance *g, struct chain_batch_entry *b,
			enum chain_kind kind)
{
	struct chain_signatures *s = signatures_of(b, kind);
	bool *certified =
		kind == CHAIN_BATCH ? &b->b.certified : &b->b.cancel_certified;
	bool before = *certified;

	*certified = is_quorum(&g->chains, s->weight,
			       kind == CHAIN_BATCH && b->b.emergency);
	/* It was settled before: whoever brings it finds them in the ledger. */
	if (b->b.settled.outcome != CHAIN_PENDING) {
		if (*certified)
			signatures_drop(s);
		changed(g, b, 0);
		if (*certified && governance_batch_has_expired(g, &b->b))
			mark_lost(g, b);
		return;
	}
	if (b->b.cancel_certified && !b->b.cancelling) {
		start_cancelling(g, b);
		return;
	}
	changed(g, b,
		*certified && !before && kind == CHAIN_BATCH ? STEP_CERTIFIED
							     : 0);
}

/* A proposal that was vetoed meanwhile has ended already. */
static void tell_proposal(struct governance *g,
			  const struct governance_context *ctx,
			  struct chain_batch_entry *b)
{
	struct entry *e = entry_of(g, b->b.proposal);
	enum chain_outcome outcome = b->b.settled.outcome;

	if (!e || !e->p.on_chain)
		return;
	if (outcome == CHAIN_EXECUTED) {
		end_executed(g, e);
		return;
	}
	if (outcome == CHAIN_ABANDONED) {
		end_abandoned(g, e);
		return;
	}
	deposit_return(g, e);
	if (outcome == CHAIN_FAILED) {
		e->p.failure = ERR_CHAIN_REVERTED;
		end_proposal(g, e, STATE_EXECUTION_FAILED, REASON_EXECUTION,
			     ctx->time_ms);
	} else {
		end_proposal(g, e, STATE_EXPIRED, REASON_NOT_CARRIED_OUT,
			     ctx->time_ms);
	}
}

/* A proposal's actions are forgotten when it ends. */
static void keep_calls(const struct governance *g, struct chain_batch_entry *b)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data data = {.calls = calls};
	uint8_t *memory;

	data.call_count = calls_of(g, b, calls, &memory);
	chain_calls_hash(&b->calls, &data);
	b->calls_kept = true;
	free(memory);
}

/* The chain batch has just got its outcome. */
static void conclude(struct governance *g, const struct governance_context *ctx,
		     struct chain_batch_entry *b)
{
	static const enum chain_step steps[] = {
		[CHAIN_EXECUTED] = STEP_EXECUTED,
		[CHAIN_FAILED] = STEP_FAILED,
		[CHAIN_CANCELLED] = STEP_CANCELLED,
		[CHAIN_ABANDONED] = STEP_ABANDONED,
	};
	struct chain_entry *c = chain_of(g, b->b.chain);

	signatures_drop(&b->b.signatures);
	signatures_drop(&b->b.cancel);
	reports_fini(&b->reports);
	while (c->s.settled < c->s.next_nonce &&
	       c->batches[c->s.settled]->b.settled.outcome != CHAIN_PENDING)
		c->s.settled++;
	changed(g, b, steps[b->b.settled.outcome]);
	tell_proposal(g, ctx, b);
	withdrawals_settle(g, ctx, b);
}

void chain_batch_settle(struct governance *g,
			const struct governance_context *ctx,
			struct chain_batch_entry *b)
{
	const struct said *said = reports_settled(&g->chains, &b->reports);

	if (!said) {
		changed(g, b, 0);
		return;
	}
	if (g->validators.begun)
		keep_calls(g, b);
	settled_from(&b->b.settled, said);
	if (chain_of(g, b->b.chain) == g->chains.main)
		vault_write_off(g, said);
	conclude(g, ctx, b);
}

void chain_batch_abandon(struct governance *g, struct chain_batch_entry *b)
{
	const struct governance_context ctx = block_context(g);

	keep_calls(g, b);
	b->b.settled.outcome = CHAIN_ABANDONED;
	conclude(g, &ctx, b);
}
