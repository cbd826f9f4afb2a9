/* Turns of one question at a time: look at the payer and at everything sent;
 * then at most one goal is estimated, written to the journal and sent. */
#include "chain/sender.h"

#include "base/arena.h"
#include "base/clock.h"
#include "chain/bid.h"
#include "chain/fee_market.h"
#include "chain/gas_search.h"
#include "chain/journal.h"
#include "chain/values.h"
#include "governance/bridge/chain_names.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#define GAS_LEAST     21000u
#define POLL_MS_LEAST 100u
#define POLL_MS_MOST  4000u
/* Pauses between looks, in times `resend_ms`. */
#define IDLE_TIMES  10u
#define LOW_TIMES   2u
#define MINED_TIMES 5u
#define STILL_TIMES 5u
/* One idle look in so many asks for prices, too. */
#define LOOKS_PRICED 12u
/* A tip that a refusal named counts for so many times `resend_ms`. */
#define LEAST_TIP_TIMES 10u
/* What a lagging end point would say, too, is believed when so many looks in a
 * row have said it, over half of `resend_ms`. */
#define LOOKS_SURE    3u
#define JOURNAL_BYTES (256u * 1024u)
/* What only the journal knows goes after so many times `resend_ms`. */
#define UNASKED_TIMES 60u
/* A search for a transaction covers this many blocks, so many in a request. */
#define SEARCH_BLOCKS 256u
#define SEARCH_STEP   8u

/* A search of the blocks' transaction lists for a goal whose nonce is used but
 * has no receipt. Endpoints index only recent transactions, and some index
 * late, so a missing receipt does not prove that the nonce went to another
 * transaction. */
struct search {
	enum search_state {
		SEARCH_NONE,
		SEARCH_RUNNING,
		SEARCH_FOUND, /* in the block `first` */
		SEARCH_ABSENT,
	} state;
	uint64_t first; /* the earliest block that can contain it; 0: unknown */
	uint64_t next, last;
};

struct doubt {
	unsigned looks;
	uint64_t since_ms;
};

struct goal {
	struct goal *prev, *next;
	struct chain_sent_info info;
	struct evm_address to;
	struct u256 value;
	uint64_t gas;
	struct bytes data;	       /* owned */
	struct chain_attempt *attempt; /* with their raw bytes */
	bool known;		       /* the chain has the last attempt */
	bool explained;		       /* why it was reverted */
	bool fills;		       /* a gap; see fill_gap */
	bool looked;		       /* the look of this turn asks for it */
	uint32_t older;		 /* attempts before the last that it asks for */
	bool priced;		 /* in this turn */
	bool displaced;		 /* somebody else has used its nonce */
	struct doubt no_receipt; /* though its nonce is used */
	struct search search;
	uint64_t mined_ms, look_ms; /* when it was found; the next look at it */
	uint64_t sent_ms;	    /* the last attempt */
	uint64_t sent_block;
	uint64_t again_ms;	/* what was refused is not sent before */
	uint64_t rest_until_ms; /* the chain refuses it now */
};

struct chain_sender {
	struct ev_loop *loop;
	struct chain_rpc *rpc;
	struct chain_sender_config config;
	struct journal *journal;
	struct goal *goals; /* in the order they came */
	ev_timer timer;
	bool asking;
	bool fresh_goal; /* one came since the last look began */
	bool changed;	 /* goals went while the chain was asked */
	uint64_t opened_ms;
	uint64_t moved_ms; /* when something last went forward */
	struct hash current;
	struct err_text estimate_refusal; /* of `current`, during a search */
	/* As last seen. */
	uint64_t nonce, block;
	uint64_t block_before; /* was read before `nonce`; 0: unknown */
	struct u256 balance;
	struct fee_market market;
	uint64_t least_tip_until_ms;
	struct doubt shorter; /* the chain is, than `block` */
	unsigned idle_looks;  /* that were answered */
	struct bid bid;	      /* the last offer, for whichever goal */
};

static chain_rpc_done on_idle, on_look, on_estimate, on_sent, on_reason,
	on_blocks, on_gas_search;
static bool act(struct chain_sender *s);

/* ---- goals */

static struct goal *find(const struct chain_sender *s, const struct hash *id)
{
	struct goal *g;

	DL_FOREACH (s->goals, g)
		if (hash_equal(&g->info.goal, id))
			return g;
	return NULL;
}

static struct goal *add_goal(struct chain_sender *s, const struct hash *id,
			     const struct evm_address *to,
			     const struct u256 *value, struct bytes data,
			     uint64_t gas)
{
	struct goal *g = mem_alloc(sizeof(*g));

	g->info.goal = *id;
	g->to = *to;
	g->value = *value;
	g->gas = gas;
	g->data.size = data.size;
	g->data.data = data.size ? mem_copy(data.data, data.size) : NULL;
	DL_APPEND(s->goals, g);
	return g;
}

static void free_bytes(struct bytes *b)
{
	free((void *)(uintptr_t)b->data);
	b->data = NULL;
}

static void remove_goal(struct chain_sender *s, struct goal *g)
{
	DL_DELETE(s->goals, g);
	for (uint32_t i = 0; i < g->info.attempts; i++)
		free_bytes(&g->attempt[i].raw);
	free(g->attempt);
	free_bytes(&g->data);
	free(g);
}

/* Takes the raw bytes. `gas` is as for bid_record(). */
static void add_attempt(struct chain_sender *s, struct goal *g,
			const struct chain_attempt *a, uint64_t gas)
{
	uint32_t count = g->info.attempts;

	g->attempt =
		mem_resize(g->attempt, (count + 1) * sizeof(g->attempt[0]));
	g->attempt[count] = *a;
	g->attempt[count].data = g->data;
	g->info.attempts++;
	if (count > 0 && a->nonce > g->info.nonce)
		g->info.lost++;
	g->info.tx = a->tx;
	g->info.nonce = a->nonce;
	g->known = false;
	g->again_ms = 0;
	g->displaced = false;
	g->no_receipt.looks = 0;
	g->search.state = SEARCH_NONE;
	g->sent_ms = clock_mono_ms();
	g->sent_block = s->block;
	bid_record(&s->bid, a, gas);
}

static bool is_mined(const struct goal *g)
{
	return g->info.state == CHAIN_SENT_MINED ||
	       g->info.state == CHAIN_SENT_REVERTED;
}

static bool is_too_dear(const struct goal *g)
{
	return g->info.error == ERR_CHAIN_FEE_CAP ||
	       g->info.error == ERR_CHAIN_PAYER_LOW;
}

static const struct chain_attempt *last_attempt(const struct goal *g)
{
	return &g->attempt[g->info.attempts - 1];
}

/* Whether the goal made the last offer for the payer's next nonce. */
static bool has_bid(const struct chain_sender *s, const struct goal *g)
{
	return g->info.attempts > 0 && s->bid.nonce == s->nonce &&
	       hash_equal(&last_attempt(g)->tx, &s->bid.tx);
}

static void set_waiting(struct goal *g)
{
	g->info.state = CHAIN_SENT_WAITING;
	g->info.error = ERR_OK;
	g->info.text.text[0] = '\0';
}

/* What kept it from its turn may be over; what the chain said of the goal
 * itself stands until it says something else. */
static void look_anew(struct goal *g)
{
	if (!is_mined(g) && !is_too_dear(g) &&
	    g->info.error != ERR_CHAIN_REVERTED &&
	    g->info.error != ERR_CHAIN_REFUSED)
		set_waiting(g);
}

static void set_stuck(struct goal *g, enum err e, const struct err_text *text)
{
	g->info.state = CHAIN_SENT_STUCK;
	g->info.error = e;
	g->info.text = *text;
}

/* ---- turns */

static void next_turn(struct chain_sender *s, uint64_t ms)
{
	s->asking = false;
	ev_timer_stop(s->loop, &s->timer);
	ev_timer_set(&s->timer, (double)ms / 1000., 0.);
	ev_timer_start(s->loop, &s->timer);
}

static uint64_t within(uint64_t least, uint64_t v, uint64_t most)
{
	return v < least ? least : v > most ? most : v;
}

static uint64_t resends_ms(const struct chain_sender *s, unsigned times)
{
	return (uint64_t)times * s->config.resend_ms;
}

static uint64_t poll_ms(const struct chain_sender *s)
{
	return within(POLL_MS_LEAST, s->config.resend_ms / 8, POLL_MS_MOST);
}

static uint64_t idle_ms(const struct chain_sender *s)
{
	bool low = fee_market_is_low(&s->market, &s->balance);

	if (!s->market.known)
		return 4 * poll_ms(s);
	return chain_rpc_pace(s->rpc,
			      resends_ms(s, low ? LOW_TIMES : IDLE_TIMES));
}

/* What has stood still for long is unlikely to move in the next moment. */
static uint64_t unmined_ms(const struct chain_sender *s, const struct goal *g)
{
	uint64_t still = clock_mono_ms() - s->moved_ms, ms = poll_ms(s);
	uint64_t slow = within(0, still / 8, resends_ms(s, STILL_TIMES));

	if (!g->info.asked || is_too_dear(g))
		ms *= 8;
	else if (still < s->config.resend_ms)
		return ms;
	return chain_rpc_pace(s->rpc, slow > ms ? slow : ms);
}

/* Often while something is to happen, seldom to see whether it stays. */
static uint64_t pause_ms(const struct chain_sender *s, const struct goal *g)
{
	uint64_t now = clock_mono_ms(), poll = poll_ms(s), ms;

	if (is_mined(g))
		return g->look_ms > now + poll
			       ? g->look_ms - now
			       : chain_rpc_pace(s->rpc, 4 * poll);
	ms = unmined_ms(s, g);
	return g->rest_until_ms > now + ms ? g->rest_until_ms - now : ms;
}

static void rest(struct chain_sender *s)
{
	uint64_t ms = s->fresh_goal && s->goals ? poll_ms(s) : idle_ms(s);
	const struct goal *g;

	DL_FOREACH (s->goals, g)
		ms = within(0, pause_ms(s, g), ms);
	next_turn(s, ms);
}

static json_t *hash_question(const char *method, const struct hash *h)
{
	return json_pack("[s[o]]", method, json_data(h->b, HASH_BYTES));
}

static json_t *payer_question(const struct chain_sender *s, const char *method)
{
	const struct evm_address *a = evm_key_address(s->config.payer);

	return json_pack("[s[os]]", method, json_data(a->b, sizeof(a->b)),
			 "latest");
}

enum look { BALANCE, NONCE, HEAD, GOALS };

/* How many attempts before the last may be in a block: their nonce is used. */
static uint32_t count_older(const struct chain_sender *s, const struct goal *g)
{
	uint32_t count = g->info.attempts - 1;

	while (count > 0 && !is_mined(g) &&
	       g->attempt[count - 1].nonce >= s->nonce)
		count--;
	return count;
}

static const struct chain_attempt *asked_attempt(const struct goal *g,
						 uint32_t i)
{
	return i < g->older ? &g->attempt[i] : last_attempt(g);
}

/* The receipts of those and of the last, and the last one itself. */
static void ask_goal(const struct chain_sender *s, json_t *all, struct goal *g)
{
	g->older = count_older(s, g);
	for (uint32_t i = 0; i <= g->older; i++)
		json_array_append_new(all,
				      hash_question("eth_getTransactionReceipt",
						    &asked_attempt(g, i)->tx));
	json_array_append_new(all, hash_question("eth_getTransactionByHash",
						 &last_attempt(g)->tx));
}

static void look(struct chain_sender *s)
{
	json_t *all =
		json_pack("[oo[s[]]]", payer_question(s, "eth_getBalance"),
			  payer_question(s, "eth_getTransactionCount"),
			  "eth_blockNumber");
	uint64_t soon = clock_mono_ms() + poll_ms(s);
	bool any_used = false;
	struct goal *g;

	DL_FOREACH (s->goals, g) {
		g->priced = false;
		g->looked = g->info.attempts > 0 &&
			    (!is_mined(g) || g->look_ms <= soon);
		if (g->looked)
			ask_goal(s, all, g);
		any_used |= g->looked && s->nonce > g->info.nonce;
	}
	s->changed = s->fresh_goal = false;
	/* Once a nonce is used, some endpoint should have the receipt. */
	if (any_used)
		chain_rpc_each(s->rpc, all, on_look, s);
	else
		chain_rpc_poll(s->rpc, all, on_look, s);
}

/* Only whether the payer is low. */
static void look_idle(struct chain_sender *s)
{
	json_t *all = json_pack("[o]", payer_question(s, "eth_getBalance"));

	if (s->idle_looks % LOOKS_PRICED == 0)
		fee_market_ask(&s->market, all, FEE_MARKET_ANY_DATA);
	chain_rpc_each(s->rpc, all, on_idle, s);
}

static void on_timer(struct ev_loop *loop, ev_timer *w, int events)
{
	struct chain_sender *s = w->data;

	(void)loop;
	(void)events;
	s->asking = true;
	if (clock_mono_ms() >= s->least_tip_until_ms)
		s->market.limits.least_tip = 0;
	if (s->goals && s->market.known)
		look(s);
	else
		look_idle(s);
}

/* ---- what the chain says */

static void on_idle(void *context, enum err e, const json_t *results,
		    const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct err_text unused;
	struct u256 balance;

	(void)data;
	(void)text;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (json_read_u256(&balance, json_array_get(results, BALANCE))) {
		s->balance = balance;
		if (s->idle_looks % LOOKS_PRICED != 0 ||
		    fee_market_read(&s->market, results, BALANCE + 1,
				    &unused) == ERR_OK)
			s->idle_looks++;
	}
	if (s->goals)
		look(s);
	else
		rest(s);
}

/* One more look says so; true when that settles it. */
static bool confirm(const struct chain_sender *s, struct doubt *d)
{
	uint64_t now = clock_mono_ms();

	if (d->looks++ == 0)
		d->since_ms = now;
	return d->looks >= LOOKS_SURE &&
	       now - d->since_ms >= s->config.resend_ms / 2;
}

/* *lags when it tells of an older block than the look before, as the nodes
 * behind a balancer do: then nothing is taken. */
static enum err read_payer(struct chain_sender *s, bool *lags,
			   const json_t *results, struct err_text *text)
{
	uint64_t nonce, block;
	struct u256 balance;

	for (size_t i = 0; i < GOALS; i++)
		if (chain_result_error(json_array_get(results, i), text))
			return ERR_CHAIN_ANSWER;
	if (!json_read_u256(&balance, json_array_get(results, BALANCE)) ||
	    !json_read_quantity(&nonce, json_array_get(results, NONCE)) ||
	    !json_read_quantity(&block, json_array_get(results, HEAD)))
		return err_set(text, ERR_CHAIN_ANSWER,
			       "unexpected result for the payer's balance, its "
			       "nonce or the block number");
	*lags = block < s->block && !confirm(s, &s->shorter);
	if (*lags)
		return ERR_OK;
	s->shorter.looks = 0;
	s->balance = balance;
	if (nonce != s->nonce)
		s->moved_ms = clock_mono_ms();
	s->nonce = nonce;
	s->block_before = s->block;
	s->block = block;
	return ERR_OK;
}

static bool take_receipt(struct goal *g, const struct chain_attempt *a,
			 const json_t *receipt)
{
	uint64_t status, block;

	if (!json_read_quantity(&status, json_object_get(receipt, "status")) ||
	    !json_read_quantity(&block,
				json_object_get(receipt, "blockNumber")))
		return false;
	if (!is_mined(g) || g->info.block != block)
		g->mined_ms = clock_mono_ms();
	g->no_receipt.looks = 0;
	g->search = (struct search){.first = block};
	if (status == 1)
		set_waiting(g);
	g->info.state = status == 1 ? CHAIN_SENT_MINED : CHAIN_SENT_REVERTED;
	if (status != 1)
		g->info.error = ERR_CHAIN_REVERTED;
	g->info.tx = a->tx;
	g->info.nonce = a->nonce;
	g->info.block = block;
	return true;
}

/* The deeper a block lies, the less likely the chain takes it back. */
static void plan_look(const struct chain_sender *s, struct goal *g)
{
	uint64_t now = clock_mono_ms();
	uint64_t ms = within(4 * poll_ms(s), (now - g->mined_ms) / 2,
			     resends_ms(s, MINED_TIMES));

	g->look_ms = now + chain_rpc_pace(s->rpc, ms);
}

static void set_unmined(struct goal *g)
{
	if (is_mined(g)) {
		set_waiting(g);
		g->explained = false;
		g->info.block = 0;
	}
	g->info.tx = last_attempt(g)->tx;
	g->info.nonce = last_attempt(g)->nonce;
}

/* Block `search.first` contains the goal's transaction, but no endpoint has the
 * receipt. An outcome that was read earlier remains valid. */
static void set_unindexed(const struct chain_sender *s, struct goal *g)
{
	struct err_text text;

	if (is_mined(g) && g->info.block == g->search.first) {
		plan_look(s, g);
		return;
	}
	set_unmined(g);
	err_set(&text, ERR_CHAIN_ANSWER,
		"the transaction is in block %" PRIu64
		", but no RPC endpoint has its receipt",
		g->search.first);
	set_stuck(g, ERR_CHAIN_ANSWER, &text);
}

/* The nonce is used, and no attempt has a receipt. */
static void take_no_receipt(const struct chain_sender *s, struct goal *g)
{
	struct search *search = &g->search;

	if (search->state == SEARCH_FOUND)
		set_unindexed(s, g);
	if (!confirm(s, &g->no_receipt) || search->state == SEARCH_RUNNING)
		return;
	if (search->state == SEARCH_ABSENT || search->first == 0 ||
	    search->first > s->block) {
		set_unmined(g);
		g->displaced = true;
		return;
	}
	search->state = SEARCH_RUNNING;
	search->next = search->first;
	search->last = within(0, s->block, search->first + SEARCH_BLOCKS - 1);
}

/* Reads the goal's answers, which begin at `at`. Its nonce counts as somebody
 * else's only when the end point keeps saying that it has no receipt of ours;
 * that it cannot tell, as while it is indexing, is not enough. The blocks must
 * not list the transaction either. */
static void take_goal(const struct chain_sender *s, struct goal *g,
		      const json_t *results, size_t at)
{
	const json_t *last = json_array_get(results, at + g->older + 1);
	struct err_text text;
	bool untold = false;

	g->displaced = false;
	for (uint32_t i = 0; i <= g->older; i++) {
		const json_t *receipt = json_array_get(results, at + i);

		if (take_receipt(g, asked_attempt(g, i), receipt)) {
			if (!g->info.has_receipt && s->config.on_receipt)
				s->config.on_receipt(s->config.context,
						     receipt);
			g->info.has_receipt = true;
			plan_look(s, g);
			return;
		}
		untold = untold || chain_result_error(receipt, &text);
	}
	if (s->nonce <= g->info.nonce) {
		set_unmined(g);
		g->no_receipt.looks = 0;
		g->search = (struct search){
			.first = s->block_before ? s->block_before + 1
						 : g->search.first};
		g->known = json_object_get(last, "hash") != NULL;
		if (g->known && !is_too_dear(g))
			set_waiting(g);
	} else if (untold ||
		   json_is_string(json_object_get(last, "blockNumber"))) {
		g->no_receipt.looks = 0;
		if (untold && !is_mined(g) &&
		    clock_mono_ms() - g->sent_ms >= s->config.resend_ms)
			set_stuck(g, ERR_CHAIN_ANSWER, &text);
	} else {
		take_no_receipt(s, g);
	}
}

/* False when one that was not asked for may have come into a block, or left it.
 */
static bool take_goals(const struct chain_sender *s, const json_t *results)
{
	size_t at = GOALS;
	bool whole = true;
	struct goal *g;

	DL_FOREACH (s->goals, g) {
		look_anew(g);
		if (g->looked) {
			take_goal(s, g, results, at);
			at += g->older + 2;
			if (!is_mined(g) && count_older(s, g) > g->older)
				whole = false;
		} else if (is_mined(g) && s->nonce <= g->info.nonce) {
			g->look_ms = 0;
			whole = false;
		}
	}
	return whole;
}

/* ---- attempts */

/* The fees of the next attempt, when cap and balance allow it; `gas` is what
 * it takes at least. */
static bool can_pay(const struct chain_sender *s, struct goal *g, uint64_t gas,
		    struct fees *fees)
{
	uint64_t cap_gwei = s->config.fee_cap_gwei;
	struct err_text text;
	struct u256 cost;
	char need[U256_DECIMAL_BYTES];

	if (fee_market_offer(&s->market, fees, cap_gwei, &text) != ERR_OK) {
		set_stuck(g, ERR_CHAIN_FEE_CAP, &text);
		return false;
	}
	if (is_too_dear(g))
		set_waiting(g);
	fee_market_fit(&s->market, fees, gas);
	/* At the cap, a goal keeps its own offer. The offer of another goal may
	 * have left the pool, so the market price is tried against it. */
	if (!bid_raise(&s->bid, fees, &s->market, s->nonce, cap_gwei) &&
	    g->info.attempts > 0 && g->info.nonce == s->nonce) {
		g->sent_ms = clock_mono_ms();
		return false;
	}
	fee_market_need(&s->market, &cost, gas, fees, g->data.size, &g->value);
	if (memcmp(cost.b, s->balance.b, U256_BYTES) <= 0)
		return true;
	u256_format_decimal(need, &cost, U256_COIN_PLACES);
	err_set(&text, ERR_CHAIN_PAYER_LOW,
		"the payer has %s and needs at least %s",
		coin_amount(s->config.chain, &s->balance).text, need);
	set_stuck(g, ERR_CHAIN_PAYER_LOW, &text);
	return false;
}

static json_t *call_json(const struct chain_sender *s, const struct goal *g)
{
	const struct evm_address *from = evm_key_address(s->config.payer);
	json_t *call = json_pack("{sososo}", "from",
				 json_data(from->b, sizeof(from->b)), "value",
				 json_quantity_u256(&g->value), "data",
				 json_data(g->data.data, g->data.size));

	if (!evm_address_is_zero(&g->to))
		json_object_set_new(call, "to",
				    json_data(g->to.b, sizeof(g->to.b)));
	return call;
}

/* Its gas and the prices of now; once in a turn. */
static bool estimate(struct chain_sender *s, struct goal *g)
{
	json_t *all;

	if (g->priced)
		return false;
	g->priced = true;
	s->current = g->info.goal;
	all = json_pack("[[s[os]]]", "eth_estimateGas", call_json(s, g),
			"latest");
	fee_market_ask(&s->market, all, g->data);
	chain_rpc_each(s->rpc, all, on_estimate, s);
	return true;
}

static void send_last(struct chain_sender *s, const struct goal *g)
{
	const struct chain_attempt *a = last_attempt(g);

	if (a->nonce == s->nonce && !has_bid(s, g))
		bid_record(&s->bid, a, 0);
	s->current = g->info.goal;
	chain_rpc_call(s->rpc, "eth_sendRawTransaction",
		       json_pack("[o]", json_data(a->raw.data, a->raw.size)),
		       on_sent, s);
}

/* The journal first: after a crash the chain has nothing we do not know. */
static bool attempt(struct chain_sender *s, struct goal *g, uint64_t gas)
{
	struct chain_attempt a = {
		.goal = g->info.goal,
		.to = g->to,
		.value = g->value,
		.gas = g->gas,
		.nonce = s->nonce,
		.data = g->data,
	};
	struct err_text text;
	enum err e;

	if (has_bid(s, g) &&
	    bid_is_current(&s->bid, &s->market, gas, s->config.fee_cap_gwei)) {
		g->sent_ms = clock_mono_ms();
		return false;
	}
	if (!can_pay(s, g, gas, &a.fees))
		return false;
	chain_attempt_sign(&a, s->config.payer, s->config.chain, gas,
			   s->market.legacy);
	e = journal_attempt(s->journal, &a, &text);
	if (e != ERR_OK) {
		free_bytes(&a.raw);
		set_stuck(g, e, &text);
		return false;
	}
	if (g->info.error != ERR_CHAIN_REFUSED) {
		set_waiting(g);
		s->moved_ms = clock_mono_ms();
	}
	if (g->info.attempts == 0 || a.nonce != g->info.nonce)
		g->search.first = s->block + 1;
	add_attempt(s, g, &a, gas);
	send_last(s, g);
	return true;
}

/* Others have their turn meanwhile. */
static void set_aside(const struct chain_sender *s, struct goal *g)
{
	g->rest_until_ms = clock_mono_ms() + s->config.resend_ms;
}

/* True when it was sent. */
static bool take_gas(struct chain_sender *s, struct goal *g,
		     const json_t *result)
{
	struct err_text text;
	uint64_t gas = 0;
	enum err e = fee_market_read_gas(&s->market, &gas, result, &text);

	if (e == ERR_OK)
		return attempt(s, g, g->gas ? g->gas : gas);
	set_stuck(g, e, &text);
	set_aside(s, g);
	return false;
}

static void search_gas(struct chain_sender *s, const struct goal *g,
		       const json_t *refusal)
{
	json_t *call = call_json(s, g);

	(void)chain_result_error(refusal, &s->estimate_refusal);
	chain_rpc_each(s->rpc, gas_search_requests(call), on_gas_search, s);
	json_decref(call);
}

static void on_gas_search(void *context, enum err e, const json_t *results,
			  const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &s->current);
	json_t *result;

	(void)data;
	(void)text;
	if (e == ERR_SHUTTING_DOWN)
		return;
	result = gas_search_result(results);
	if (g && !result) {
		set_stuck(g, ERR_CHAIN_REFUSED, &s->estimate_refusal);
		set_aside(s, g);
	}
	if (!g || !((result && take_gas(s, g, result)) || act(s)))
		rest(s);
	json_decref(result);
}

/* True when it was sent, or its gas is being searched. */
static bool take_estimate(struct chain_sender *s, struct goal *g,
			  const json_t *results)
{
	struct err_text text;
	struct fees fees;
	enum err e = fee_market_read(&s->market, results, 1, &text);

	if (e != ERR_OK) {
		set_stuck(g, e, &text);
		return false;
	}
	/* An estimate fails for want of coins, too, in less plain words. */
	if (!can_pay(s, g, g->gas ? g->gas : GAS_LEAST, &fees))
		return false;
	if (!gas_search_applies(json_array_get(results, 0)))
		return take_gas(s, g, json_array_get(results, 0));
	search_gas(s, g, json_array_get(results, 0));
	return true;
}

static void on_estimate(void *context, enum err e, const json_t *results,
			const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &s->current);

	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (g && e != ERR_OK)
		set_stuck(g, e, text);
	else if (g && (take_estimate(s, g, results) || act(s)))
		return;
	rest(s);
}

static void take_refusal(struct chain_sender *s, struct goal *g,
			 struct err_text said)
{
	uint64_t until_ms = clock_mono_ms() + resends_ms(s, LEAST_TIP_TIMES);
	const enum fee_refusal kind =
		fee_market_refused(&s->market, &said, &last_attempt(g)->fees);

	if (has_bid(s, g))
		bid_refused(&s->bid, kind, said.text);
	switch (kind) {
	case FEE_REFUSAL_KNOWN:
	case FEE_REFUSAL_NONCE_USED:
		return;
	case FEE_REFUSAL_LEAST_TIP:
		s->least_tip_until_ms = until_ms;
		return;
	case FEE_REFUSAL_GAS:
		set_aside(s, g);
		break;
	case FEE_REFUSAL_TOTAL:
		/* Smaller transactions are still accepted. */
		if (!g->known && !bid_can_fit(&s->bid, &s->market))
			set_aside(s, g);
		break;
	case FEE_REFUSAL_OTHER:
	case FEE_REFUSAL_CHEAP:
		break;
	}
	g->again_ms = clock_mono_ms() + s->config.resend_ms;
	if (!is_too_dear(g))
		set_stuck(g, ERR_CHAIN_REFUSED, &said);
}

static void take_sent(struct chain_sender *s, struct goal *g, enum err e,
		      const struct err_text *text)
{
	struct chain_rpc_status rpc;

	chain_rpc_status(s->rpc, &rpc);
	if (has_bid(s, g) && e == ERR_OK)
		bid_accepted(&s->bid);
	else if (has_bid(s, g) && (e != ERR_CHAIN_REFUSED || rpc.unconfirmed))
		bid_unconfirmed(&s->bid);
	if (e == ERR_CHAIN_REFUSED) {
		take_refusal(s, g, *text);
	} else if (e != ERR_OK) {
		set_stuck(g, e, text);
	} else if (g->info.error == ERR_CHAIN_REFUSED) {
		set_waiting(g);
		s->moved_ms = clock_mono_ms();
	}
}

/* A refusal says little: the next look tells whether the chain has it. */
static void on_sent(void *context, enum err e, const json_t *result,
		    const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &s->current);

	(void)result;
	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (g && g->info.attempts > 0)
		take_sent(s, g, e, text);
	rest(s);
}

/* ---- decisions */

/* Why it was reverted: the same call on the state it left. */
static void ask_reason(struct chain_sender *s, const struct goal *g)
{
	s->current = g->info.goal;
	chain_rpc_call(s->rpc, "eth_call",
		       json_pack("[oo]", call_json(s, g),
				 json_quantity(g->info.block)),
		       on_reason, s);
}

static void on_reason(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &s->current);

	(void)result;
	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (g && g->info.state == CHAIN_SENT_REVERTED) {
		g->explained = e == ERR_OK || e == ERR_CHAIN_REVERTED ||
			       e == ERR_CHAIN_REFUSED;
		if (e == ERR_OK)
			err_set(&g->info.text, e,
				"the call would succeed now; the transaction "
				"may have run out of gas");
		else
			g->info.text = *text;
	}
	rest(s);
}

static void ask_blocks(struct chain_sender *s, const struct goal *g)
{
	const struct search *search = &g->search;
	/* The first block is the most likely. */
	uint64_t count = search->next == search->first ? 1 : SEARCH_STEP;
	json_t *all = json_array();

	for (uint64_t i = 0; i < count && i <= search->last - search->next; i++)
		json_array_append_new(
			all, json_pack("[s[ob]]", "eth_getBlockByNumber",
				       json_quantity(search->next + i), 0));
	s->current = g->info.goal;
	chain_rpc_batch(s->rpc, all, on_blocks, s);
}

static bool lists_attempt(const json_t *hashes, const struct goal *g)
{
	const json_t *one;
	struct hash tx;
	size_t i;

	json_array_foreach (hashes, i, one) {
		if (!json_read_data(tx.b, HASH_BYTES, one))
			continue;
		for (uint32_t k = 0; k < g->info.attempts; k++)
			if (hash_equal(&tx, &g->attempt[k].tx))
				return true;
	}
	return false;
}

/* Advance the search. Returns false if a block is missing. */
static bool take_blocks(const struct chain_sender *s, struct goal *g,
			const json_t *blocks)
{
	struct search *search = &g->search;
	const json_t *block;
	size_t i;

	json_array_foreach (blocks, i, block) {
		const json_t *hashes = json_object_get(block, "transactions");

		if (!json_is_array(hashes))
			return false;
		if (lists_attempt(hashes, g)) {
			*search = (struct search){.state = SEARCH_FOUND,
						  .first = search->next};
			g->no_receipt.looks = 0;
			set_unindexed(s, g);
			return true;
		}
		if (search->next++ == search->last)
			search->state = SEARCH_ABSENT;
	}
	return true;
}

static void on_blocks(void *context, enum err e, const json_t *blocks,
		      const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &s->current);

	(void)data;
	(void)text;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (!g || g->search.state != SEARCH_RUNNING) {
		rest(s);
		return;
	}
	if (e != ERR_OK || !take_blocks(s, g, blocks)) {
		/* Nothing is proven. Start again later, so that other goals
		 * have their turn. */
		g->search.state = SEARCH_NONE;
		g->no_receipt.looks = 0;
	}
	if (g->search.state == SEARCH_RUNNING)
		ask_blocks(s, g);
	else
		rest(s);
}

/* The one under way: of those sent and not mined, that with the first nonce.
 * One that would revert by now leaves its nonce to others meanwhile. */
static struct goal *under_way(const struct chain_sender *s)
{
	uint64_t now = clock_mono_ms();
	struct goal *g, *first = NULL;

	DL_FOREACH (s->goals, g)
		if (g->info.asked && g->info.attempts > 0 && !is_mined(g) &&
		    now >= g->rest_until_ms &&
		    (!first || g->info.nonce < first->info.nonce))
			first = g;
	return first;
}

/* The chain lost a transaction whose goal was dropped: what was sent after it
 * waits for its nonce. With that nonce it would be paid twice, for the other
 * stays valid; so a transfer of nothing to the payer itself gets it. */
static bool fill_gap(struct chain_sender *s)
{
	static const struct u256 NOTHING;
	struct hash id;
	struct goal *g;

	hash_bytes(&id, "bcai-gov/chain/gap/1", &s->nonce, sizeof(s->nonce));
	g = find(s, &id);
	if (!g)
		g = add_goal(s, &id, evm_key_address(s->config.payer), &NOTHING,
			     (struct bytes){NULL, 0}, 0);
	g->info.asked = g->fills = true;
	return estimate(s, g);
}

/* True when the chain was asked something. */
static bool push(struct chain_sender *s, struct goal *g)
{
	uint64_t now = clock_mono_ms();
	bool late = now - g->sent_ms >= s->config.resend_ms;

	if (s->nonce > g->info.nonce)
		return g->displaced && estimate(s, g);
	if (g->known && s->nonce == g->info.nonce && s->bid.nonce != s->nonce)
		bid_record(&s->bid, last_attempt(g), 0);
	if (g->known && has_bid(s, g))
		bid_accepted(&s->bid);
	if (s->nonce == g->info.nonce && !g->known &&
	    (last_attempt(g)->fees.tip < s->market.limits.least_tip ||
	     (has_bid(s, g) && bid_can_fit(&s->bid, &s->market))) &&
	    estimate(s, g))
		return true;
	/* A block has come without it: waiting longer will not help. */
	if (late && s->block > g->sent_block &&
	    (s->nonce < g->info.nonce ? fill_gap(s) : estimate(s, g)))
		return true;
	if (g->known || now < g->again_ms)
		return false;
	send_last(s, g);
	return true;
}

static bool begin_next(struct chain_sender *s)
{
	uint64_t now = clock_mono_ms();
	struct goal *g;

	DL_FOREACH (s->goals, g)
		if (g->info.asked && g->info.attempts == 0 &&
		    now >= g->rest_until_ms && estimate(s, g))
			return true;
	return false;
}

static bool act(struct chain_sender *s)
{
	struct goal *g;

	DL_FOREACH (s->goals, g) {
		if (g->info.state == CHAIN_SENT_REVERTED && !g->explained) {
			ask_reason(s, g);
			return true;
		}
		if (g->search.state == SEARCH_RUNNING) {
			ask_blocks(s, g);
			return true;
		}
	}
	g = under_way(s);
	return g ? push(s, g) : begin_next(s);
}

/* What nobody has asked for, and gaps that are none any more. */
static void forget(struct chain_sender *s)
{
	uint64_t age = clock_mono_ms() - s->opened_ms;
	bool is_old = age >= resends_ms(s, UNASKED_TIMES);
	struct goal *g, *next;

	DL_FOREACH_SAFE(s->goals, g, next)
	if (g->fills ? s->nonce > g->info.nonce : is_old && !g->info.asked)
		chain_send_drop(s, &g->info.goal);
}

static void on_look(void *context, enum err e, const json_t *results,
		    const char *data, const struct err_text *text)
{
	struct chain_sender *s = context;
	struct err_text problem;
	bool lags = false;
	struct goal *g;

	(void)data;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (e == ERR_OK) {
		e = read_payer(s, &lags, results, &problem);
		text = &problem;
	}
	DL_FOREACH (s->goals, g)
		if (e != ERR_OK && !is_mined(g))
			set_stuck(g, e, text);
	if (e != ERR_OK || lags) {
		rest(s);
		return;
	}
	if (s->changed || !take_goals(s, results)) {
		look(s);
		return;
	}
	forget(s);
	if (!act(s))
		rest(s);
}

/* ---- for the owner */

static bool is_any_stuck(const struct chain_sender *s)
{
	const struct goal *g;

	DL_FOREACH (s->goals, g)
		if (g->info.state == CHAIN_SENT_STUCK)
			return true;
	return false;
}

enum err chain_send(struct chain_sender *s, const struct hash *goal,
		    const struct evm_address *to, const struct u256 *value,
		    struct bytes data, uint64_t gas, struct err_text *text)
{
	static const struct evm_address NOBODY;
	struct goal *g = find(s, goal);
	enum err e = journal_check_data(data, text);

	if (e != ERR_OK || (g && g->info.asked))
		return e;
	if (!g)
		g = add_goal(s, goal, to ? to : &NOBODY, value, data, gas);
	g->gas = gas;
	g->info.asked = true;
	if (!is_any_stuck(s))
		s->moved_ms = clock_mono_ms();
	s->fresh_goal = true;
	if (!s->asking)
		next_turn(s, 0);
	return ERR_OK;
}

static void compact(struct chain_sender *s)
{
	const struct chain_attempt **live = NULL;
	struct err_text text;
	const struct goal *g;
	size_t count = 0, bytes = 0;

	DL_FOREACH (s->goals, g) {
		live = mem_resize(live, (count + g->info.attempts + 1) *
						sizeof(live[0]));
		for (uint32_t i = 0; i < g->info.attempts; i++) {
			live[count++] = &g->attempt[i];
			bytes += 2 * g->attempt[i].raw.size;
		}
	}
	/* When it fails the long journal does as well. */
	if (journal_size(s->journal) > JOURNAL_BYTES + 2 * bytes)
		(void)!journal_rewrite(s->journal, live, count, &text);
	free(live);
}

void chain_send_drop(struct chain_sender *s, const struct hash *goal)
{
	struct goal *g = find(s, goal);
	struct err_text text;

	if (!g)
		return;
	/* When it is not written the goal is found again after a restart, and
	 * waits there to be asked for. */
	if (g->info.attempts > 0)
		(void)!journal_drop(s->journal, goal, &text);
	remove_goal(s, g);
	s->changed = true;
	compact(s);
}

bool chain_sent_info(const struct chain_sender *s, const struct hash *goal,
		     struct chain_sent_info *out)
{
	const struct goal *g = find(s, goal);

	if (g)
		*out = g->info;
	return g != NULL;
}

bool chain_payer_is_seen(const struct chain_sender *s)
{
	return s->market.known;
}

bool chain_payer_balance(const struct chain_sender *s, struct u256 *wei,
			 struct u256 *reserve)
{
	*wei = s->balance;
	fee_market_reserve(&s->market, reserve);
	return fee_market_is_low(&s->market, wei);
}

/* ---- beginning and end */

static void on_journal_attempt(void *context, const struct chain_attempt *a)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, &a->goal);
	struct chain_attempt copy = *a;

	if (!g)
		g = add_goal(s, &a->goal, &a->to, &a->value, a->data, a->gas);
	copy.raw.data = mem_copy(a->raw.data, a->raw.size);
	add_attempt(s, g, &copy, 0);
}

static void on_journal_drop(void *context, const struct hash *goal)
{
	struct chain_sender *s = context;
	struct goal *g = find(s, goal);

	if (g)
		remove_goal(s, g);
}

enum err chain_sender_open(struct chain_sender **out, struct ev_loop *loop,
			   struct chain_rpc *rpc,
			   const struct chain_sender_config *config,
			   struct err_text *text)
{
	struct chain_sender *s = mem_alloc(sizeof(*s));
	const struct journal_reader reader = {on_journal_attempt,
					      on_journal_drop, s};
	enum err e;

	s->loop = loop;
	s->rpc = rpc;
	s->config = *config;
	s->config.journal = NULL; /* The journal has its own copy. */
	s->opened_ms = s->moved_ms = clock_mono_ms();
	ev_timer_init(&s->timer, on_timer, 0., 0.);
	s->timer.data = s;
	e = journal_open(&s->journal, config->journal, config->chain,
			 evm_key_address(config->payer), &reader, text);
	if (e != ERR_OK)
		chain_sender_close(&s);
	else
		ev_timer_start(loop, &s->timer);
	*out = s;
	return e;
}

void chain_sender_close(struct chain_sender **owned)
{
	struct chain_sender *s = *owned;

	if (!s)
		return;
	*owned = NULL;
	chain_rpc_forget(s->rpc, s);
	ev_timer_stop(s->loop, &s->timer);
	while (s->goals)
		remove_goal(s, s->goals);
	journal_close(&s->journal);
	free(s);
}
