#include "bridge/reading/counters.h"

#include "base/clock.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/event_check.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/vault/lost_deposits.h"
#include "bridge/mainchain.h"
#include "bridge/stops/replacements.h"
#include "bridge/reading/reports.h"
#include "bridge/signing/restored.h"
#include "bridge/vault/vault_check.h"
#include "chain/abi.h"
#include "chain/values.h"

#define BEHIND	    3u	/* blocks; load-balanced EVM nodes differ */
#define IDLE_TURNS  10u /* times stagger_ms between idle readings */
#define DOUBT_TURNS 8u	/* times stagger_ms for reports to settle */
/* Timeout for a block that the endpoint reported but that is never
 * finalised. */
#define FINAL_WITHIN_MS (UINT64_C(48) * 3600 * 1000)

#define MICRO_TOKEN UINT64_C(1000000000000) /* base units */

/* The vault's token balance, safety(), queued() and the gateway's counters
 * follow, as far as they apply. */
enum { ASK_HEADER, ASK_TOTAL, ASK_SEQUENCE, ASK_OPTIONAL };

static json_t *header_question(uint64_t block)
{
	return json_pack("[s,[o,b]]", "eth_getBlockByNumber",
			 json_quantity(block), 0);
}

static bool read_hash(struct hash *out, const json_t *header)
{
	return json_read_data(out->b, HASH_BYTES,
			      json_object_get(header, "hash"));
}

static json_t *tokens_question(const struct chain_contracts *contracts,
			       const uint64_t *block)
{
	return view_request_about(&contracts->token, "balanceOf(address)",
				  &contracts->vault, block);
}

/* Convert a balance to whole micro-tokens, and saturate at 64 bits. */
static bool read_tokens(uint64_t *out, const json_t *answer)
{
	uint8_t word[EVM_WORD_BYTES];
	unsigned __int128 units = 0;

	if (!json_read_data(word, sizeof(word), answer))
		return false;
	for (size_t i = 0; i < sizeof(word); i++) {
		units = units << 8 | word[i];
		if (units / MICRO_TOKEN > UINT64_MAX) {
			*out = UINT64_MAX;
			return true;
		}
	}
	*out = (uint64_t)(units / MICRO_TOKEN);
	return true;
}

/* A revert does not fail the reading, because the check for missing events must
 * go on: the token may be broken, and the block may precede an upgrade of the
 * gateway. */
static bool read_optional(struct counter_reading *r, const json_t *answers,
			  size_t *at)
{
	const json_t *answer;

	if (r->has_tokens) {
		answer = json_array_get(answers, (*at)++);
		r->has_tokens = read_tokens(&r->tokens, answer);
		if (chain_result_error(answer, NULL) == ERR_CHAIN_REFUSED)
			return false;
	}
	if (r->has_safety) {
		answer = json_array_get(answers, (*at)++);
		r->has_safety = view_safety(&r->safety, answer);
		if (chain_result_error(answer, NULL) == ERR_CHAIN_REFUSED)
			return false;
	}
	if (r->has_queued) {
		answer = json_array_get(answers, (*at)++);
		r->has_queued = json_read_data(r->queued.b, HASH_BYTES, answer);
	}
	return true;
}

static void enter(struct counter_reading *r, enum reading_state state)
{
	r->state = state;
	r->since_ms = clock_mono_ms();
}

static void fail(struct counter_reading *r, enum reading_state back, enum err e,
		 const json_t *answers, const struct err_text *text)
{
	failures_note(&r->failures, e, answers, text);
	r->calm = false;
	enter(r, back);
}

static void on_header(void *context, enum err e, const json_t *header,
		      const char *data, const struct err_text *text)
{
	struct bridge_chain *c = context;
	struct counter_reading *r = &c->reading;
	struct hash hash;

	(void)data;
	if (e != ERR_OK || !read_hash(&hash, header)) {
		fail(r, READING_TAKEN, e, NULL, text);
		return;
	}
	r->failures.count = 0;
	r->calm = r->calm && hash_equal(&hash, &r->hash);
	enter(r, hash_equal(&hash, &r->hash) ? READING_FINAL : READING_NONE);
	mainchain_look(c->main);
}

/* Whether the vault has changed without a deposit or a chain batch. Tokens that
 * were merely sent to it do not count, because anybody can send them. */
static bool is_unexplained(const struct counter_reading *before,
			   const struct counter_reading *now)
{
	return now->deposits == before->deposits &&
	       now->gateway.settled == before->gateway.settled &&
	       (now->total != before->total || now->tokens < before->tokens);
}

static void on_counts(void *context, enum err e, const json_t *answers,
		      const char *data, const struct err_text *text)
{
	struct counter_reading *r = &((struct bridge_chain *)context)->reading;
	const json_t *header = json_array_get(answers, ASK_HEADER);
	const struct counter_reading before = *r;
	size_t at = ASK_OPTIONAL;

	(void)data;
	if (e != ERR_OK || !read_hash(&r->hash, header) ||
	    !view_number(&r->total, json_array_get(answers, ASK_TOTAL)) ||
	    !view_number(&r->deposits, json_array_get(answers, ASK_SEQUENCE)) ||
	    !read_optional(r, answers, &at) ||
	    !view_standing(&r->gateway, answers, at)) {
		fail(r, READING_NONE, e, answers, text);
		return;
	}
	r->failures.count = 0;
	/* Gateway version 1 does not return the time. */
	if (!r->gateway.has_terms &&
	    !json_read_quantity(&r->gateway.time_s,
				json_object_get(header, "timestamp")))
		r->gateway.time_s = 0;
	/* The block's finality is then awaited without the idle interval. */
	if (is_unexplained(&before, r))
		r->calm = false;
	enter(r, READING_TAKEN);
}

static json_t *queued_question(const struct bridge_chain *c)
{
	const struct hash nonce = abi_number_word(c->reading.queued_nonce);

	return view_request_with(&c->config->contracts.gateway,
				 "queued(uint64)", &nonce, 1,
				 &c->reading.block);
}

static void on_number(void *context, enum err e, const json_t *number,
		      const char *data, const struct err_text *text)
{
	struct bridge_chain *c = context;
	const struct evm_address *vault = &c->config->contracts.vault;
	struct counter_reading *r = &c->reading;
	json_t *questions;

	(void)data;
	if (e != ERR_OK || !json_read_quantity(&r->block, number)) {
		fail(r, READING_NONE, e, NULL, text);
		return;
	}
	if (r->block >= c->config->start_block + BEHIND)
		r->block -= BEHIND;
	/* Earlier counters may be those of a predecessor network. */
	if (c->range.uncertain && r->block < c->range.owned_by)
		r->block = c->range.owned_by;
	questions = json_pack("[o,o,o]", header_question(r->block),
			      view_request(vault, "total()", &r->block),
			      view_request(vault, "nextSequence()", &r->block));
	r->has_tokens = client_is_main(c);
	if (r->has_tokens)
		json_array_append_new(
			questions,
			tokens_question(&c->config->contracts, &r->block));
	r->has_safety = c->head.version >= GATEWAY_WITH_FREEZE;
	if (r->has_safety)
		json_array_append_new(
			questions, view_request(&c->config->contracts.gateway,
						"safety()", &r->block));
	r->has_queued = restored_awaits_delay(c, &r->queued_nonce);
	if (r->has_queued)
		json_array_append_new(questions, queued_question(c));
	view_add_standing(questions, &c->config->contracts.gateway,
			  c->head.at.has_terms, &r->block);
	chain_rpc_each(c->rpc, questions, on_counts, c);
}

/* Read again soon after a change or a mismatch, and rarely otherwise. */
static bool is_due(const struct bridge_chain *c)
{
	const struct counter_reading *r = &c->reading;
	uint64_t stagger_ms = c->config->stagger_ms;
	bool idle = r->calm &&
		    (!client_is_main(c) ||
		     c->vault.expected == client_state(c)->vault) &&
		    r->gateway.settled == c->head.at.settled;

	return r->since_ms == 0 ||
	       clock_mono_ms() >=
		       r->since_ms +
			       chain_rpc_pace(c->rpc,
					      idle ? IDLE_TURNS * stagger_ms
						   : stagger_ms);
}

static void conclude(struct bridge_chain *c)
{
	struct counter_reading *r = &c->reading;

	if (r->gateway.has_terms && c->digests_from == 0)
		c->digests_from = r->block;
	arrivals_on_reading(c, r);
	c->finalised.block = r->block;
	c->finalised.epoch = r->gateway.epoch;
	c->finalised.time_s = r->gateway.time_s;
	c->finalised.delayed =
		restored_shows_delay(c, r) ? r->queued_nonce + 1 : 0;
	if (client_is_main(c))
		lost_deposits_compare(c, r);
	r->calm = event_check_compare(c, r) &&
		  (!client_is_main(c) || vault_check_compare(c, r));
	enter(r, READING_NONE);
}

void reading_look(struct bridge_chain *c)
{
	struct counter_reading *r = &c->reading;
	uint64_t waited_ms = clock_mono_ms() - r->since_ms;

	/* The counters now belong to the network that took over. */
	if (c->range.left_at != 0)
		return;
	switch (r->state) {
	case READING_NONE:
		/* The request depends on the gateway's version. */
		if (!c->follower || c->head.version == 0 || !is_due(c) ||
		    (c->range.uncertain && c->range.owned_by == 0))
			return;
		enter(r, READING_ASKING);
		chain_rpc_call(c->rpc, "eth_blockNumber", json_array(),
			       on_number, c);
		return;
	case READING_ASKING:
		return;
	case READING_TAKEN:
		if (waited_ms > FINAL_WITHIN_MS) {
			enter(r, READING_NONE);
		} else if (c->handed >= r->block &&
			   (r->failures.count == 0 || is_due(c))) {
			enter(r, READING_ASKING);
			client_ask(c, header_question(r->block), on_header, c);
		}
		return;
	case READING_FINAL:
		/* Other validators may not have reported yet. */
		if (reports_open(c, SEEN_BATCH, r->block) +
				    reports_open(c, SEEN_DEPOSIT, r->block) ==
			    0 ||
		    waited_ms >= DOUBT_TURNS * c->config->stagger_ms)
			conclude(c);
		return;
	}
}

bool reading_problem(const struct bridge_chain *c, struct err_text *text)
{
	return failures_last(&c->head.failures, "cannot read the gateway",
			     text) ||
	       failures_last(&c->reading.failures,
			     "cannot verify the vault's total or check for "
			     "missing events",
			     text);
}
