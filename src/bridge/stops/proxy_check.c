#include "bridge/stops/proxy_check.h"

#include "base/clock.h"
#include "base/log.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/preview/effects.h"
#include "bridge/mainchain.h"
#include "bridge/relay/relay.h"
#include "chain/call_result.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

json_t *proxy_question(const struct evm_address *proxy)
{
	const struct effect e = {.kind = EFFECT_CODE, .at = *proxy};

	return effect_question(&e, NULL);
}

bool proxy_read(struct evm_address *out, const json_t *answer)
{
	struct u256 word;

	if (!effect_read(&word, answer))
		return false;
	memcpy(out->b, word.b + U256_BYTES - EVM_ADDRESS_BYTES,
	       EVM_ADDRESS_BYTES);
	return true;
}

bool proxy_differs(const struct proxy *named, const struct evm_address *found,
		   struct err_text *text)
{
	char at[EVM_ADDRESS_TEXT_BYTES], is[EVM_ADDRESS_TEXT_BYTES];
	char was[EVM_ADDRESS_TEXT_BYTES];

	if (evm_address_is_zero(&named->implementation) ||
	    evm_address_equal(found, &named->implementation))
		return false;
	evm_address_format(at, &named->at);
	evm_address_format(is, found);
	evm_address_format(was, &named->implementation);
	err_set(text, ERR_CHAIN_CONTRACTS,
		"proxy %s has implementation %s, but the call requires %s", at,
		is, was);
	return true;
}

static void on_answers(void *context, enum err e, const json_t *answers,
		       const char *data, const struct err_text *text)
{
	struct chain_task *t = context;
	struct proxy_check *p = &t->proxies;
	struct evm_address found;
	bool differs = false;

	(void)data;
	p->asking = false;
	for (uint32_t i = 0; i < p->count && !differs; i++) {
		if (e != ERR_OK ||
		    !proxy_read(&found, json_array_get(answers, i))) {
			p->is_unreadable = true;
			err_set(&p->problem, ERR_CHAIN_ANSWER,
				"cannot read the implementation of a proxy "
				"that the chain batch calls: %.160s",
				e ? text->text
				  : "the result is not an EVM word");
			return;
		}
		differs = proxy_differs(&p->list[i], &found, &p->problem);
	}
	if (!differs)
		p->problem.text[0] = '\0';
	else if (!p->differs)
		log_warn(CHAIN, "%s, batch %" PRIu64 ": %s", t->client->name,
			 t->number, p->problem.text);
	p->differs = differs;
	p->is_unreadable = false;
	p->seen_ms = p->asked_ms;
	mainchain_look(t->client->main);
}

void proxy_check_init(struct chain_task *t)
{
	struct proxy_check *p = &t->proxies;
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;

	if (t->kind != CHAIN_BATCH)
		return;
	task_batch_data(&batch, calls, &memory, t);
	for (uint32_t i = 0; i < batch.call_count; i++)
		if (!evm_address_is_zero(&calls[i].implementation))
			p->list[p->count++] = (struct proxy){
				call_as_proposed(&calls[i]).target,
				calls[i].implementation};
	free(memory);
}

static bool names(const struct chain_call *call,
		  const struct evm_address *address)
{
	return evm_address_equal(&call->target, address) ||
	       (call->data.size > 0 && memmem(call->data.data, call->data.size,
					      address->b, EVM_ADDRESS_BYTES));
}

/* An upgrade names the proxy or the implementation, also through a ProxyAdmin.
 * Waiting for other calls would needlessly block all later nonces. */
static bool may_upgrade(const struct chain_task *earlier,
			const struct proxy_check *p)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct chain_batch_data batch;
	uint8_t *memory;
	bool found = false;

	if (earlier->kind != CHAIN_BATCH || earlier->lost ||
	    earlier->order.only_pays ||
	    (earlier->hold.retried_until_s != 0 && earlier->dry_run.fails))
		return false;
	task_batch_data(&batch, calls, &memory, earlier);
	for (uint32_t i = 0; i < batch.call_count; i++)
		for (uint32_t k = 0; k < p->count; k++)
			found |= names(&calls[i], &p->list[k].at) ||
				 names(&calls[i], &p->list[k].implementation);
	free(memory);
	return found;
}

/* A task lasts until its outcome is finalised, so the wait also covers a
 * reorganisation. */
static void find_upgrade(struct chain_task *t)
{
	struct proxy_check *p = &t->proxies;

	p->awaits_upgrade = false;
	for (const struct chain_task *x = t->client->tasks; x; x = x->next) {
		if (!p->differs || x->number >= t->number || !may_upgrade(x, p))
			continue;
		p->awaits_upgrade = true;
		p->upgrade_nonce = x->number;
		p->awaited_ms = clock_mono_ms();
	}
}

/* Object only when this chain batch is next, and the endpoint has every block
 * in which an earlier chain batch could install the implementation. */
static bool is_hopeless(const struct chain_task *t)
{
	const struct proxy_check *p = &t->proxies;
	const struct bridge_chain *c = t->client;

	return p->differs && !p->awaits_upgrade && relay_has_turn(t) &&
	       p->seen_ms >= c->head.stirred_ms && p->seen_ms > p->awaited_ms &&
	       c->head.at.settled >= client_state(c)->settled;
}

void proxy_check_look(struct chain_task *t)
{
	struct proxy_check *p = &t->proxies;
	json_t *questions;

	if (p->count == 0 || relay_is_met(t))
		return;
	find_upgrade(t);
	if (is_hopeless(t))
		t->objects = true;
	if (p->asking || p->asked_ms >= t->client->head.seen_ms)
		return;
	p->asking = true;
	p->asked_ms = clock_mono_ms();
	questions = json_array();
	for (uint32_t i = 0; i < p->count; i++)
		json_array_append_new(questions,
				      proxy_question(&p->list[i].at));
	chain_rpc_batch(t->client->rpc, questions, on_answers, t);
}

bool proxy_check_holds(const struct chain_task *t, uint64_t since_ms)
{
	const struct proxy_check *p = &t->proxies;

	return p->count == 0 || (p->seen_ms >= since_ms && !p->differs);
}
