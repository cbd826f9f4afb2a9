/* When a chain batch is executed, is everything as its calls say? Looked at in
 * the block that has it and in the one before, or, where their state is gone,
 * in the events of its receipt; and told in the log: what an event says is
 * reported either way, for others may have touched the same since. */
#include "bridge/preview/effect_check.h"

#include "base/arena.h"
#include "base/log.h"
#include "bridge/preview/effects.h"
#include "bridge/mainchain.h"
#include "chain/values.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

struct effect_check {
	struct bridge_chain *client;
	uint64_t nonce;
	struct effect effects[LIMIT_EXECUTED_ACTIONS];
	uint32_t count;
	bool has_treasury_call;
};

static bool tell(const struct effect_check *b, const struct effect *e,
		 const struct u256 *before, const struct u256 *after)
{
	char what[EFFECT_WORDS_BYTES], from[EFFECT_WORDS_BYTES];
	char to[EFFECT_WORDS_BYTES];
	bool good = effect_is_expected(e, before, after);

	effect_words(what, e);
	effect_value_words(from, e, before);
	effect_value_words(to, e, after);
	log_write(LOG_CHAIN, good ? LOG_INFO : LOG_WARN,
		  "chain %" PRIu64 ", batch %" PRIu64 ": %s: %s -> %s%s",
		  b->client->config->chain_id, b->nonce, what, from, to,
		  good ? ""
		       : "; this differs from the expected effect of the batch "
			 "alone");
	return good;
}

static bool tell_by_events(const struct effect_check *b, const struct effect *e,
			   const json_t *logs)
{
	static const struct u256 NOTHING;
	char what[EFFECT_WORDS_BYTES], words[EFFECT_WORDS_BYTES];
	struct u256 value;
	bool good;

	effect_words(what, e);
	if (!effect_in_logs(&value, e, logs, &b->client->config->contracts)) {
		log_info(CHAIN,
			 "%s, batch %" PRIu64
			 ": %s: unknown; the RPC endpoint has no state for "
			 "that block, and no event records the value",
			 b->client->name, b->nonce, what);
		return true;
	}
	good = effect_is_expected(e, &NOTHING, &value);
	effect_value_words(words, e, &value);
	log_write(
		LOG_CHAIN, good ? LOG_INFO : LOG_WARN,
		"%s, batch %" PRIu64 ": %s: %s%s, according to events%s",
		b->client->name, b->nonce, what,
		e->kind == EFFECT_COINS || e->kind == EFFECT_TOKENS ? "+" : "",
		words,
		good ? ""
		     : "; this differs from the expected effect of the batch");
	return good;
}

/* A treasury call can move a payee's funds on, or add to them. The payment is
 * then verified by its events instead of the balance. */
static bool is_paid_beside_calls(const struct effect_check *b,
				 const struct effect *e, const json_t *logs)
{
	char what[EFFECT_WORDS_BYTES], words[EFFECT_WORDS_BYTES];
	struct u256 paid;

	if (!b->has_treasury_call ||
	    (e->kind != EFFECT_COINS && e->kind != EFFECT_TOKENS) ||
	    !effect_in_logs(&paid, e, logs, &b->client->config->contracts) ||
	    memcmp(paid.b, e->expected.b, U256_BYTES) < 0)
		return false;
	effect_words(what, e);
	effect_value_words(words, e, &paid);
	log_info(CHAIN, "%s, batch %" PRIu64 ": %s: +%s, according to events",
		 b->client->name, b->nonce, what, words);
	return true;
}

/* Two answers for each effect, then the receipt. */
static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	struct effect_check *b = context;
	const json_t *logs =
		json_object_get(json_array_get(answers, 2 * b->count), "logs");
	bool good = true;

	(void)data;
	if (e != ERR_OK && e != ERR_SHUTTING_DOWN)
		log_info(CHAIN,
			 "chain %" PRIu64 ", batch %" PRIu64
			 ": cannot read its effects: %s",
			 b->client->config->chain_id, b->nonce, text->text);
	for (uint32_t i = 0; e == ERR_OK && i < b->count; i++) {
		struct u256 before, after;

		if (is_paid_beside_calls(b, &b->effects[i], logs))
			continue;
		if (effect_read(&before, json_array_get(answers, 2 * i)) &&
		    effect_read(&after, json_array_get(answers, 2 * i + 1)))
			good = tell(b, &b->effects[i], &before, &after) && good;
		else
			good = tell_by_events(b, &b->effects[i], logs) && good;
	}
	if (!good)
		client_alert(b->client, "execution-differs", 0);
	free(b);
}

/* Drop the payments to a Safe and to its module, which passes coins on. The
 * Safe pays them itself, so no balance grows by their amount. */
static void drop_circular(struct effect_check *b)
{
	const struct evm_address *safe = &b->client->contract_check.safe;
	const struct evm_address *module =
		&b->client->config->contracts.treasury;
	uint32_t kept = 0;

	if (evm_address_is_zero(safe))
		return;
	for (uint32_t i = 0; i < b->count; i++) {
		const struct effect *e = &b->effects[i];

		if (!evm_address_equal(&e->who, safe) &&
		    !(e->kind == EFFECT_COINS &&
		      evm_address_equal(&e->who, module)))
			b->effects[kept++] = *e;
	}
	b->count = kept;
}

void effect_check_begin(struct bridge_chain *c,
			const struct payload_chain_report *r)
{
	const uint64_t nonce = r->number, block = r->block;
	const struct governance *g = client_governance(c);
	const struct chain_batch *batch =
		governance_batch(g, c->config->chain_id, nonce);
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct effect_check *b;
	json_t *questions;
	uint64_t before = block - 1;
	uint8_t *memory;
	uint32_t count;

	if (!batch || block == 0)
		return;
	b = mem_alloc(sizeof(*b));
	b->client = c;
	b->nonce = nonce;
	count = governance_batch_calls(g, batch, calls, &memory);
	b->count = effects_of(b->effects, calls, count, &c->config->contracts);
	for (uint32_t i = 0; i < count; i++)
		b->has_treasury_call |= calls[i].by_treasury;
	free(memory);
	drop_circular(b);
	if (b->count == 0) {
		free(b);
		return;
	}
	questions = json_array();
	for (uint32_t i = 0; i < b->count; i++) {
		json_array_append_new(questions,
				      effect_question(&b->effects[i], &before));
		json_array_append_new(questions,
				      effect_question(&b->effects[i], &block));
	}
	json_array_append_new(questions,
			      json_pack("[s,[o]]", "eth_getTransactionReceipt",
					json_data(r->tx.b, HASH_BYTES)));
	chain_rpc_each(c->rpc, questions, on_answers, b);
}
