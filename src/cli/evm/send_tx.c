/* Blocking submission of one EVM transaction from the command line: pricing,
 * signing, sending, fee increases and waiting for the receipt. */
#include "cli/evm/chain_client.h"

#include "base/arena.h"
#include "base/clock.h"
#include "chain/bid.h"
#include "chain/evm_tx.h"
#include "chain/rpc.h"
#include "chain/values.h"
#include "cli/evm/pool_check.h"
#include "cli/evm/sent_hashes.h"
#include "cli/evm/tx_journal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LOOK_MS_LEAST 200u
#define LOOK_MS_MOST  4000u
#define AGAIN_MS      2000u /* before resending a rejected transaction */
#define TELL_MS	      5000u
#define RAISE_MS      20000u
#define ATTEMPTS_MAX  16u /* per run */
#define TRIES	      4u
#define CATCH_UP_MS   10000u /* for an EVM node to see a used nonce */
/* A receipt can appear later than the nonce increase. Stop waiting only after
 * LOOKS_SURE polls over SURE_MS have found no receipt, or over VERY_SURE_MS if
 * the endpoint may have received the transaction. */
#define LOOKS_SURE   3u
#define SURE_MS	     1000u
#define VERY_SURE_MS 60000u

static void tell_note(void *context, const char *sentence)
{
	cli_note(context, "%s", sentence);
}

struct chain_teller cli_teller(struct cli *cli)
{
	return (struct chain_teller){tell_note, cli};
}

struct sending {
	struct chain_client *client;
	const struct chain_order *order;
	uint64_t gas;		   /* 0: not estimated yet */
	struct chain_attempt last; /* its raw bytes are owned */
	struct bid bid;
	struct hash *attempt;	  /* owned; includes earlier runs */
	unsigned attempts, made;  /* in total, and in this run */
	bool taken;		  /* the endpoint accepted the last attempt */
	bool handed;		  /* it may have received some attempt */
	struct hash seen;	  /* attempt found in a block */
	uint64_t seen_block;	  /* 0: none */
	enum fee_refusal refusal; /* of the last attempt */
	bool follows;		  /* the previous try was displaced */
	bool displaced;		  /* another transaction has used the nonce */
	unsigned unfound;    /* consecutive polls: nonce used, no receipt */
	uint64_t unfound_ms; /* time of the first such poll */
};

/* ---- Attempts ---- */

static void goal_of(struct hash *out, const struct chain_order *o)
{
	uint8_t both[HASH_BYTES + EVM_ADDRESS_BYTES] = {0};

	keccak256(out, o->data.data, o->data.size);
	memcpy(both, out->b, HASH_BYTES);
	if (o->to)
		memcpy(both + HASH_BYTES, o->to->b, EVM_ADDRESS_BYTES);
	keccak256(out, both, sizeof(both));
}

/* A write error is ignored, because the next run reaches the same result
 * again. */
void chain_order_forget(const struct chain_order *order)
{
	struct err_text unused;
	struct hash goal;

	goal_of(&goal, order);
	if (order->begun)
		(void)!tx_journal_forget(order->begun, &goal, &unused);
}

bool chain_order_begun(const struct chain_order *order, uint64_t *nonce)
{
	const struct chain_attempt *a;
	struct hash goal;

	goal_of(&goal, order);
	a = order->begun ? tx_journal_attempt(order->begun, &goal, 0) : NULL;
	*nonce = a ? a->nonce : 0;
	return a != NULL;
}

static void note_attempt(struct sending *s, const struct chain_attempt *a)
{
	s->attempt = mem_resize(s->attempt, (s->attempts + 1) * sizeof(a->tx));
	s->attempt[s->attempts++] = a->tx;
	bid_record(&s->bid, a, s->gas);
	if (!s->order->begun)
		sent_hashes_add(s->client, s->order->key, &a->tx);
}

static void add_attempt(struct sending *s, const struct chain_attempt *a)
{
	free((void *)(uintptr_t)s->last.raw.data);
	s->last = *a;
	s->last.data = s->order->data;
	s->last.raw.data = mem_copy(a->raw.data, a->raw.size);
	note_attempt(s, a);
}

static json_t *payer_data(const struct sending *s)
{
	return json_data(evm_key_address(s->order->key)->b, EVM_ADDRESS_BYTES);
}

static enum err estimate(struct sending *s, struct err_text *text)
{
	const struct chain_order *o = s->order;
	json_t *call = json_object(), *result;
	uint64_t gas = 0;
	enum err e;

	json_put(call, "from", payer_data(s));
	if (o->to)
		json_put(call, "to", json_data(o->to->b, EVM_ADDRESS_BYTES));
	json_put(call, "value", json_quantity_u256(&o->value));
	json_put(call, "data", json_data(o->data.data, o->data.size));
	e = chain_client_ask_gas(s->client, &result, call, text);
	if (!e)
		e = fee_market_read_gas(chain_client_market(s->client), &gas,
					result, text);
	json_decref(result);
	s->gas = e ? 0 : gas;
	return e;
}

/* Use the current market fees, or raise the fees of the previous attempt. */
static enum err price(struct sending *s, struct fees *fees,
		      struct err_text *text)
{
	const struct fee_market *m = chain_client_market(s->client);
	const struct chain_order *o = s->order;
	const struct evm_address *payer = evm_key_address(o->key);
	char address[EVM_ADDRESS_TEXT_BYTES], gwei[U256_DECIMAL_BYTES];
	uint64_t cap = chain_client_fee_cap_gwei(s->client);
	struct u256 cost, balance;
	enum err e = chain_client_ask_prices(s->client, o->data, text);

	if (!e && s->gas == 0)
		e = estimate(s, text);
	if (e)
		return e;
	fee_market_format_gwei(gwei, fee_market_price(m));
	e = fee_market_offer(m, fees, cap, text);
	fee_market_fit(m, fees, s->gas);
	if (e || !bid_raise(&s->bid, fees, m, s->last.nonce, cap))
		return err_set(text, ERR_CHAIN_FEE_CAP,
			       "gas costs %s gwei and the cap is %" PRIu64
			       " gwei; raise it with --fee-cap-gwei",
			       gwei, cap);
	e = chain_client_balance(s->client, &balance, payer, text);
	fee_market_need(m, &cost, s->gas, fees, o->data.size, &o->value);
	evm_address_format(address, payer);
	if (!e && memcmp(balance.b, cost.b, U256_BYTES) < 0)
		e = err_set(text, ERR_CHAIN_PAYER_LOW, "%s", address);
	return e;
}

/* Journal the attempt before it is sent, so that a run after a crash knows
 * every transaction that the chain may have. */
static enum err make_attempt(struct sending *s, struct err_text *text)
{
	struct chain_attempt a = s->last;
	enum err e = price(s, &a.fees, text);

	if (e)
		return e;
	chain_attempt_sign(&a, s->order->key, chain_client_id(s->client),
			   s->gas, chain_client_market(s->client)->legacy);
	if (s->order->begun)
		e = tx_journal_add(s->order->begun, &a, text);
	if (!e)
		add_attempt(s, &a);
	s->made++;
	free((void *)(uintptr_t)a.raw.data);
	return e;
}

/* A lost response does not mean that the transaction was lost. "Already known"
 * and "nonce used" are not errors either: the receipt, or its absence, decides
 * the outcome. */
static enum err send_last(struct sending *s, struct err_text *text)
{
	const struct bytes raw = s->last.raw;
	json_t *result;
	enum err e = chain_client_ask_once(
		s->client, &result, "eth_sendRawTransaction",
		json_pack("[o]", json_data(raw.data, raw.size)), text);

	json_decref(result);
	s->taken = !e;
	s->handed |= e != ERR_CHAIN_REFUSED;
	if (!e)
		bid_accepted(&s->bid);
	else if (e != ERR_CHAIN_REFUSED ||
		 chain_client_is_unconfirmed(s->client))
		bid_unconfirmed(&s->bid);
	s->refusal = FEE_REFUSAL_OTHER;
	if (e != ERR_CHAIN_REFUSED)
		return e == ERR_CHAIN_REVERTED ? e : ERR_OK;
	s->refusal = fee_market_refused(chain_client_market(s->client), text,
					&s->last.fees);
	s->bid.may_be_pooled |= s->order->is_urgent;
	bid_refused(&s->bid, s->refusal, text->text);
	s->handed |= s->refusal == FEE_REFUSAL_KNOWN;
	s->taken = s->refusal == FEE_REFUSAL_KNOWN ||
		   s->refusal == FEE_REFUSAL_NONCE_USED;
	/* One endpoint rejected it, but another may have received it. */
	if (chain_client_is_unconfirmed(s->client)) {
		s->handed = true;
		return ERR_OK;
	}
	return s->taken || s->bid.state == BID_TOO_LOW ? ERR_OK : e;
}

/* Whether the rejection states a limit that the next attempt can meet. */
static bool can_meet_limit(const struct sending *s)
{
	return s->refusal == FEE_REFUSAL_LEAST_TIP ||
	       bid_can_fit(&s->bid, chain_client_market(s->client));
}

/* Send a new attempt, and repeat immediately within a stated limit. */
static enum err offer(struct sending *s, struct err_text *text)
{
	enum err e;

	do {
		e = make_attempt(s, text);
		if (e)
			return e;
		e = send_last(s, text);
	} while (can_meet_limit(s) && s->made < ATTEMPTS_MAX);
	return e;
}

static enum err nonce_is_occupied(const struct sending *s,
				  struct err_text *text)
{
	return err_set(text, ERR_TIMEOUT,
		       "another transaction of this wallet is pending with "
		       "nonce %" PRIu64 "; wait for it, or speed it up in the "
		       "wallet, and run the command again",
		       s->last.nonce);
}

/* The wallet may have used the nonce since the last attempt. */
static enum err check_pool(const struct sending *s, struct err_text *text)
{
	if (s->order->is_urgent)
		return ERR_OK;

	bool found;
	enum err e = pool_has_other(s->client, &found, s->order, s->last.nonce,
				    s->attempt, s->attempts, text);

	return found ? nonce_is_occupied(s, text) : e;
}

static enum err resend(struct sending *s, struct err_text *text)
{
	enum err e = check_pool(s, text);

	return e ? e : send_last(s, text);
}

/* Send a new attempt, unless the last attempt has the same chance. */
static enum err offer_again(struct sending *s, struct err_text *text)
{
	struct chain_client *c = s->client;
	enum err e = check_pool(s, text);

	if (e)
		return e;
	if (!s->taken && (chain_client_ask_prices(c, s->order->data, text) ||
			  bid_is_current(&s->bid, chain_client_market(c),
					 s->gas, chain_client_fee_cap_gwei(c))))
		return send_last(s, text);
	return offer(s, text);
}

/* ---- Waiting ---- */

/* Receipts from before EIP-1559 contain no gas price, so the offered price is
 * used. */
static enum err read_receipt(const struct sending *s, struct chain_paid *out,
			     const json_t *receipt, struct err_text *text)
{
	uint64_t price_wei, l1_wei, status;

	if (!json_read_quantity(&out->gas,
				json_object_get(receipt, "gasUsed")) ||
	    !json_read_quantity(&status, json_object_get(receipt, "status")))
		return err_set(
			text, ERR_CHAIN_ANSWER,
			"unexpected result of eth_getTransactionReceipt");
	if (!json_read_quantity(&price_wei,
				json_object_get(receipt, "effectiveGasPrice")))
		price_wei = s->last.fees.cap;
	out->fee_wei = (unsigned __int128)out->gas * price_wei;
	if (json_read_quantity(&l1_wei, json_object_get(receipt, "l1Fee")))
		out->fee_wei += l1_wei;
	chain_client_reached(s->client, out->block);
	if (status != 1)
		return err_set(text, ERR_CHAIN_REVERTED,
			       "the transaction reverted in block %" PRIu64,
			       out->block);
	return ERR_OK;
}

/* Poll for the receipt of any attempt; *found stays false until there is one.
 * An error response, for example while the EVM node is indexing, does not count
 * as a missing receipt. */
static enum err look(struct sending *s, struct chain_paid *out, bool *found,
		     struct err_text *text)
{
	json_t *all = json_pack("[[s[os]]]", "eth_getTransactionCount",
				payer_data(s), "latest");
	json_t *results;
	uint64_t next;
	enum err e;

	for (unsigned i = 0; i < s->attempts; i++)
		json_array_append_new(
			all, json_pack("[s[o]]", "eth_getTransactionReceipt",
				       json_data(s->attempt[i].b, HASH_BYTES)));
	e = chain_client_each(s->client, &results, all, text);
	for (unsigned i = 0; results && !*found && i < s->attempts; i++) {
		const json_t *receipt = json_array_get(results, 1 + i);

		*found = json_read_quantity(
			&out->block, json_object_get(receipt, "blockNumber"));
		out->tx = s->attempt[i];
		if (*found)
			e = read_receipt(s, out, receipt, text);
		else if (!e)
			e = chain_result_error(receipt, text);
	}
	if (!e && json_read_quantity(&next, json_array_get(results, 0)) &&
	    next > s->last.nonce) {
		if (s->unfound++ == 0)
			s->unfound_ms = clock_mono_ms();
	} else if (results) {
		s->unfound = 0;
		s->seen_block = 0;
	}
	json_decref(results);
	return e;
}

/* A node may know a transaction's block before it has the receipt. */
static void look_by_hash(struct sending *s)
{
	json_t *all = json_array(), *results;
	struct err_text unused;
	uint64_t block;

	for (unsigned i = 0; i < s->attempts; i++)
		json_array_append_new(
			all, json_pack("[s[o]]", "eth_getTransactionByHash",
				       json_data(s->attempt[i].b, HASH_BYTES)));
	if (chain_client_each(s->client, &results, all, &unused))
		return;
	for (unsigned i = 0; i < s->attempts; i++)
		if (json_read_quantity(
			    &block, json_object_get(json_array_get(results, i),
						    "blockNumber"))) {
			s->seen_block = block;
			s->seen = s->attempt[i];
		}
	json_decref(results);
}

/* True if only the journal prevents the next run from paying again. */
static bool must_be_kept(const struct chain_order *o)
{
	return o->begun && !o->repeatable;
}

static bool stays_unfound(const struct sending *s)
{
	const struct chain_order *o = s->order;
	uint64_t ms = s->handed || must_be_kept(o) ? VERY_SURE_MS : SURE_MS;

	if (ms > o->timeout_ms / 2)
		ms = o->timeout_ms / 2;
	return !s->seen_block && s->unfound >= LOOKS_SURE &&
	       clock_mono_ms() - s->unfound_ms >= ms;
}

static enum err displaced(struct sending *s, struct err_text *text)
{
	s->displaced = true;
	return err_set(text, ERR_CHAIN_REFUSED,
		       "another transaction from this payer used the nonce; "
		       "check what it did before you try again");
}

static void tell(const struct sending *s, const char *what,
		 const struct hash *id)
{
	const struct chain_teller *teller = &s->order->teller;
	char tx[HASH_HEX_BYTES], said[160];

	hash_hex(tx, id);
	snprintf(said, sizeof(said), "%s transaction 0x%s", what, tx);
	if (teller->tell)
		teller->tell(teller->context, said);
}

/* A lagging or pruned receipt index cannot be distinguished from another
 * transaction having used the nonce. */
static enum err no_receipt(const struct sending *s, struct err_text *text)
{
	const char *path =
		must_be_kept(s->order) ? tx_journal_path(s->order->begun) : "";
	const char *slash = strrchr(path, '/');
	char tx[HASH_HEX_BYTES];

	hash_hex(tx, s->seen_block ? &s->seen : &s->last.tx);
	if (s->seen_block)
		return err_set(text, ERR_TIMEOUT,
			       "transaction 0x%s is in block %" PRIu64
			       ", but the endpoint has no receipt for it",
			       tx, s->seen_block);
	for (unsigned i = 0; i + 1 < s->attempts; i++)
		tell(s, "an earlier attempt was", &s->attempt[i]);
	if (!path[0])
		return err_set(text, ERR_TIMEOUT,
			       "no receipt for transaction 0x%s, but its nonce "
			       "is used: it was either mined or replaced by "
			       "another transaction",
			       tx);
	return err_set(
		text, ERR_TIMEOUT,
		"no receipt for 0x%s, but its nonce is used: it may be paid. "
		"Only if it was replaced, delete %s from the key directory",
		tx, slash ? slash + 1 : path);
}

/* Treat a missing receipt as displacement only if a mistake would be
 * harmless. */
static enum err give_up(struct sending *s, struct err_text *text)
{
	const struct chain_order *o = s->order;

	if (must_be_kept(o) || (s->handed && !o->repeatable && !o->no_later))
		return no_receipt(s, text);
	return displaced(s, text);
}

static enum err not_mined(const struct sending *s, const char *problem,
			  struct err_text *text)
{
	char tx[HASH_HEX_BYTES];

	if (s->unfound)
		return no_receipt(s, text);
	hash_hex(tx, &s->last.tx);
	return err_set(
		text, ERR_TIMEOUT,
		"transaction 0x%s is not mined yet, but may still be mined%s%s",
		tx, problem[0] ? "; " : "", problem);
}

/* True once in `every_ms`. */
static bool is_due(uint64_t *last_ms, uint64_t every_ms)
{
	if (clock_mono_ms() - *last_ms < every_ms)
		return false;
	*last_ms = clock_mono_ms();
	return true;
}

/* Poll less often the longer the wait lasts. */
static void pause_after(uint64_t waited_ms)
{
	uint64_t ms = LOOK_MS_LEAST + waited_ms / 16;

	clock_sleep_ms(ms < LOOK_MS_MOST ? (unsigned)ms : LOOK_MS_MOST);
}

/* Any attempt may already be in a block. Therefore neither an endpoint failure
 * nor the rejection of a later attempt ends the wait. */
static enum err wait_mined(struct sending *s, struct chain_paid *out,
			   uint64_t deadline_ms, struct err_text *text)
{
	const uint64_t since_ms = clock_mono_ms();
	uint64_t raised_ms = since_ms, sent_ms = since_ms;
	bool found = false, told = false;
	struct err_text refusal;
	enum err refused = ERR_OK;

	for (;;) {
		struct err_text problem = {""};
		enum err e = look(s, out, &found, &problem);

		if (found) {
			*text = problem;
			return e;
		}
		if (s->unfound && !s->seen_block)
			look_by_hash(s);
		if (!e && stays_unfound(s))
			return give_up(s, text);
		/* Print the hash, in case the user interrupts the command. */
		if (!told && clock_mono_ms() - since_ms > TELL_MS) {
			told = true;
			tell(s, "waiting for", &s->last.tx);
		}
		if (clock_mono_ms() > deadline_ms)
			return not_mined(
				s, refused ? refusal.text : problem.text, text);
		if (!s->unfound && s->made < ATTEMPTS_MAX &&
		    is_due(&raised_ms, RAISE_MS))
			refused = offer_again(s, &refusal);
		else if (!s->unfound && !s->taken && is_due(&sent_ms, AGAIN_MS))
			refused = resend(s, &refusal);
		pause_after(clock_mono_ms() - since_ms);
	}
}

/* ---- The order ---- */

/* Resend the attempt that an earlier run journalled, because it may not have
 * reached the chain. Returns false if the journal has no attempt. */
static bool resume(struct sending *s)
{
	const struct tx_journal *begun = s->order->begun;
	const struct chain_attempt *a;
	struct err_text unused;

	if (!begun)
		return false;
	while ((a = tx_journal_attempt(begun, &s->last.goal, s->attempts)))
		add_attempt(s, a);
	if (s->attempts == 0)
		return false;
	tell(s, "an earlier run was interrupted; resuming its", &s->last.tx);
	s->handed = true;
	if (resend(s, &unused))
		(void)!offer_again(s, &unused);
	return true;
}

/* Wait for the EVM node to reach `least_nonce`, because gas is estimated on the
 * same state. An EVM node that lacks the preceding transaction may estimate too
 * little, for example if that transaction used up an allowance. If it does not
 * catch up, continue while there is still time for mining. */
static enum err read_nonce(struct sending *s, uint64_t *next,
			   uint64_t least_nonce, struct err_text *text)
{
	const uint64_t half_ms = s->order->timeout_ms / 2;
	const uint64_t deadline_ms =
		clock_mono_ms() +
		(half_ms < CATCH_UP_MS ? half_ms : CATCH_UP_MS);

	for (;;) {
		enum err e = chain_client_nonce(
			s->client, next, evm_key_address(s->order->key), text);

		if (e || !s->follows || *next >= least_nonce ||
		    clock_mono_ms() > deadline_ms)
			return e;
		clock_sleep_ms(LOOK_MS_LEAST);
	}
}

/* Without a journal, only the pool shows the attempt of an earlier run. */
static bool adopt_pending(struct sending *s, bool is_occupied)
{
	struct chain_attempt a = s->last;

	if (s->order->begun ||
	    !pool_has_order(s->client, &a, s->order, is_occupied))
		return false;
	tell(s, "the same call is pending; raising the fee of", &a.tx);
	note_attempt(s, &a);
	bid_accepted(&s->bid);
	s->handed = true;
	return true;
}

static void report_pending(const struct chain_order *o)
{
	if (o->teller.tell)
		o->teller.tell(
			o->teller.context,
			o->is_urgent ? "warning: this vote cannot wait, so it "
				       "outbids a pending transaction of this "
				       "wallet; send that again if you need it"
				     : "waiting for another pending "
				       "transaction of this wallet");
}

/* Wait for the wallet's pending transactions instead of queueing after them,
 * because they can change the balance and the gas of this order. */
static enum err choose_nonce(struct sending *s, uint64_t least_nonce,
			     struct err_text *text)
{
	const struct chain_order *o = s->order;
	const uint64_t since_ms = clock_mono_ms();
	uint64_t occupied = UINT64_MAX;

	for (;;) {
		uint64_t next;
		bool found;
		enum err e = read_nonce(s, &next, least_nonce, text);

		if (e)
			return e;
		if (o->no_later && next > least_nonce)
			return displaced(s, text);
		s->last.nonce = next > least_nonce ? next : least_nonce;
		e = pool_has_other(s->client, &found, o, s->last.nonce, NULL, 0,
				   text);
		if (e ||
		    (occupied != s->last.nonce && adopt_pending(s, found)) ||
		    !found)
			return o->is_urgent ? ERR_OK : e;
		if (occupied == UINT64_MAX)
			report_pending(o);
		if (o->is_urgent)
			return ERR_OK;
		if (clock_mono_ms() - since_ms > o->timeout_ms)
			return nonce_is_occupied(s, text);
		occupied = s->last.nonce;
		pause_after(clock_mono_ms() - since_ms);
	}
}

static enum err begin(struct sending *s, uint64_t least_nonce,
		      struct err_text *text)
{
	const struct chain_order *o = s->order;
	enum err e = choose_nonce(s, least_nonce, text);

	if (e)
		return e;
	e = offer(s, text);
	/* The nonce came from a lagging EVM node. An identical order sent just
	 * before may have had the same bytes, and its receipt must not count
	 * for this order. */
	if (!e && o->repeatable && s->refusal == FEE_REFUSAL_NONCE_USED)
		return displaced(s, text);
	return e;
}

/* Execute the order with a single nonce, `least_nonce` or higher. */
static enum err carry_out(struct sending *s, struct chain_paid *out,
			  uint64_t least_nonce, struct err_text *text)
{
	const struct chain_order *o = s->order;
	enum err e;

	memset(out, 0, sizeof(*out));
	goal_of(&s->last.goal, o);
	if (o->to)
		s->last.to = *o->to;
	s->last.value = o->value;
	s->last.data = o->data;
	out->earlier = resume(s);
	e = out->earlier ? ERR_OK : begin(s, least_nonce, text);
	if (!e)
		e = wait_mined(s, out, clock_mono_ms() + o->timeout_ms, text);
	out->nonce = s->last.nonce;
	if (out->block)
		sent_hashes_clear(s->client, o->key);
	/* Only in these cases can no attempt succeed later. */
	if (s->displaced || (e == ERR_CHAIN_REVERTED && out->block))
		chain_order_forget(o);
	free((void *)(uintptr_t)s->last.raw.data);
	free(s->attempt);
	return e;
}

enum err chain_client_send(struct chain_client *c, struct chain_paid *out,
			   const struct chain_order *order,
			   struct err_text *text)
{
	uint64_t least_nonce = order->least_nonce;
	enum err e;

	for (unsigned tries = 1;; tries++) {
		struct sending s = {
			.client = c, .order = order, .follows = tries > 1};

		e = carry_out(&s, out, least_nonce, text);
		if (!s.displaced || !order->repeatable || tries == TRIES)
			break;
		least_nonce = out->nonce + 1;
	}
	if (!e && !order->to)
		evm_created_address(&out->created, evm_key_address(order->key),
				    out->nonce);
	return e;
}
