#include "bridge/reading/contract_calls.h"

#include "base/assert.h"
#include "base/clock.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"

#define POLL_LEAST_MS	 200u
#define POLL_MOST_MS	 5000u
#define FAILURES_LASTING 3u

void client_ask(struct bridge_chain *c, json_t *question, chain_rpc_done *done,
		void *context)
{
	chain_rpc_call(c->rpc, json_string_value(json_array_get(question, 0)),
		       json_incref(json_array_get(question, 1)), done, context);
	json_decref(question);
}

/* --- Logs --- */

bool client_log_is(const struct bridge_chain *c, const struct chain_log *log,
		   const char *signature, unsigned topics)
{
	return log->topic_count == topics &&
	       evm_address_equal(&log->address,
				 &c->config->contracts.gateway) &&
	       chain_log_is(log, signature);
}

uint64_t log_topic_u64(const struct chain_log *log, unsigned index)
{
	assert(index < log->topic_count);
	return abi_word_number(&log->topic[index]);
}

/* --- Polling intervals --- */

static uint64_t within(uint64_t value, uint64_t least, uint64_t most)
{
	if (value > most)
		value = most;
	return value < least ? least : value;
}

uint64_t client_poll_ms(const struct bridge_chain *c)
{
	return within(c->config->stagger_ms / 8, POLL_LEAST_MS, POLL_MOST_MS);
}

/* Poll at a quarter of the time waited so far, which bounds the relative delay
 * in noticing a change. */
uint64_t client_interval_ms(const struct bridge_chain *c, uint64_t since_ms,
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
