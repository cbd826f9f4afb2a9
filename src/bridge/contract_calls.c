#include "bridge/contract_calls.h"

#include "base/assert.h"
#include "base/clock.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <string.h>

#define WORDS_MAX	 8u
#define POLL_LEAST_MS	 200u
#define POLL_MOST_MS	 5000u
#define FAILURES_LASTING 3u

json_t *client_question(const struct evm_address *from,
			const struct evm_address *to, struct bytes data,
			const uint64_t *block)
{
	json_t *call = json_object();

	if (from)
		json_object_set_new(call, "from",
				    json_data(from->b, EVM_ADDRESS_BYTES));
	json_object_set_new(call, "to", json_data(to->b, EVM_ADDRESS_BYTES));
	json_object_set_new(call, "data", json_data(data.data, data.size));
	return json_pack("[s,[o,o]]", "eth_call", call,
			 block ? json_quantity(*block) : json_string("latest"));
}

json_t *client_question_of(const struct evm_address *to, const char *function,
			   const uint64_t *block)
{
	uint8_t selector[ABI_SELECTOR_BYTES];

	abi_selector(selector, function);
	return client_question(
		NULL, to, (struct bytes){selector, sizeof(selector)}, block);
}

json_t *client_question_about(const struct evm_address *to,
			      const char *function, const uint64_t *number,
			      const struct evm_address *address)
{
	uint8_t data[ABI_SELECTOR_BYTES + 2 * EVM_WORD_BYTES];
	struct writer w;

	writer_init(&w, data, sizeof(data));
	abi_write_selector(&w, function);
	if (number)
		word_write_u64(&w, *number);
	word_write_address(&w, address);
	return client_question(NULL, to, (struct bytes){data, w.size}, NULL);
}

void client_ask(struct chain_client *c, json_t *question, chain_rpc_done *done,
		void *context)
{
	chain_rpc_call(c->rpc, json_string_value(json_array_get(question, 0)),
		       json_incref(json_array_get(question, 1)), done, context);
	json_decref(question);
}

bool answer_words(uint64_t *out, size_t count, const json_t *words)
{
	uint8_t bytes[WORDS_MAX * EVM_WORD_BYTES];
	struct reader r;

	assert(count <= WORDS_MAX);
	if (!json_read_data(bytes, count * EVM_WORD_BYTES, words))
		return false;
	reader_init(&r, bytes, count * EVM_WORD_BYTES);
	for (size_t i = 0; i < count; i++)
		out[i] = word_read_u64(&r);
	return !r.bad;
}

bool answer_u64(uint64_t *out, const json_t *word)
{
	return answer_words(out, 1, word);
}

/* --- Logs --- */

bool client_log_is(const struct chain_client *c, const struct chain_log *log,
		   const char *signature, unsigned topics)
{
	struct hash topic;

	assert(topics > 0);
	if (log->topic_count != topics ||
	    !evm_address_equal(&log->address, &c->config->contracts.gateway))
		return false;
	keccak256(&topic, signature, strlen(signature));
	return hash_equal(&log->topic[0], &topic);
}

uint64_t log_topic_u64(const struct chain_log *log, unsigned index)
{
	struct reader r;
	uint64_t value;

	assert(index < log->topic_count);
	reader_init(&r, log->topic[index].b, HASH_BYTES);
	value = word_read_u64(&r);
	return r.bad ? UINT64_MAX : value;
}

/* --- Polling intervals --- */

static uint64_t within(uint64_t value, uint64_t least, uint64_t most)
{
	if (value > most)
		value = most;
	return value < least ? least : value;
}

uint64_t client_poll_ms(const struct chain_client *c)
{
	return within(c->config->stagger_ms / 8, POLL_LEAST_MS, POLL_MOST_MS);
}

/* Poll at a quarter of the time waited so far, which bounds the relative delay
 * in noticing a change. */
uint64_t client_interval_ms(const struct chain_client *c, uint64_t since_ms,
			    uint64_t least_ms, uint64_t most_ms)
{
	return chain_rpc_pace(c->rpc, within((clock_mono_ms() - since_ms) / 4,
					     least_ms, most_ms));
}

/* --- Failures --- */

void failures_note(struct failures *f, enum err e, const json_t *answers,
		   const struct err_text *text)
{
	f->count++;
	if (e != ERR_OK) {
		f->why = *text;
		return;
	}
	for (size_t i = 0; i < json_array_size(answers); i++)
		if (chain_result_error(json_array_get(answers, i), &f->why))
			return;
	err_set(&f->why, ERR_CHAIN_ANSWER,
		"the RPC endpoint returned an unexpected result");
}

bool failures_last(const struct failures *f, const char *what,
		   struct err_text *text)
{
	if (f->count < FAILURES_LASTING)
		return false;
	err_set(text, ERR_CHAIN_ANSWER, "%s: %.170s", what, f->why.text);
	return true;
}
