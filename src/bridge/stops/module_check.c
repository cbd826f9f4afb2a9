#include "bridge/stops/module_check.h"

#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "bridge/signing/chain_tasks.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/mainchain.h"
#include "chain/values.h"

#include <inttypes.h>

/* An endpoint with an older head lags, and may have missed enableModule. */
#define HEAD_AGE_MAX_S 300u

enum { AT_HEAD, AT_FINALISED, EARLIER_HEADER };

static bool needs_module(const struct chain_task *t)
{
	return t->kind == CHAIN_BATCH && t->order.uses_treasury && !t->lost &&
	       !t->is_stopped_by_safe && !relay_is_met(t) &&
	       task_is_wanted(t->client, t->kind, t->number) &&
	       task_batch(t)->proposal != 0;
}

static json_t *module_request(const struct bridge_chain *c,
			      const uint64_t *block)
{
	return view_request_about(&c->contract_check.safe,
				  "isModuleEnabled(address)",
				  &c->config->contracts.treasury, block);
}

/* Takes ownership of `block`, which is a number or a tag. */
static json_t *header_request(json_t *block)
{
	return json_pack("[s,[o,b]]", "eth_getBlockByNumber", block, 0);
}

static bool read_header(struct module_block *out, const json_t *header)
{
	return json_read_quantity(&out->number,
				  json_object_get(header, "number")) &&
	       json_read_quantity(&out->time_s,
				  json_object_get(header, "timestamp")) &&
	       json_read_data(out->hash.b, HASH_BYTES,
			      json_object_get(header, "hash"));
}

static bool is_disabled(const json_t *result)
{
	uint64_t enabled;

	return view_number(&enabled, result) && enabled == 0;
}

/* A block from before a decision was due does not concern that decision. */
static void stop_decisions(const struct module_check *m)
{
	struct bridge_chain *c = m->client;

	for (struct chain_task *t = c->tasks; t; t = t->next) {
		if (!needs_module(t) || !hold_is_known(t) ||
		    m->head.time_s < task_batch(t)->made_ms / MS_SECOND)
			continue;
		t->objects = t->is_stopped_by_safe = true;
		log_warn(CHAIN,
			 "%s, batch %" PRIu64 ": cancelling proposal %u, "
			 "because the Safe's module is disabled",
			 c->name, t->number, task_batch(t)->proposal);
	}
	mainchain_look(c->main);
}

static bool is_disabled_at_finality(struct module_check *m,
				    const json_t *results)
{
	struct module_block same;
	uint64_t enabled;

	if (view_number(&enabled, json_array_get(results, AT_FINALISED)))
		return enabled == 0;
	if (!m->asks_earlier ||
	    !read_header(&same, json_array_get(results, EARLIER_HEADER)))
		return false;
	if (hash_equal(&same.hash, &m->earlier.hash))
		return true;
	m->earlier = m->head;
	return false;
}

static void on_blocks(void *context, enum err e, const json_t *results,
		      const char *data, const struct err_text *text)
{
	struct module_check *m = context;

	(void)data;
	(void)text;
	m->asking = false;
	if (e != ERR_OK || !is_disabled(json_array_get(results, AT_HEAD)))
		return;
	if (m->earlier.number == 0)
		m->earlier = m->head;
	if (is_disabled_at_finality(m, results))
		stop_decisions(m);
}

/* The reads name their blocks, because another endpoint may answer them. */
static void on_head(void *context, enum err e, const json_t *header,
		    const char *data, const struct err_text *text)
{
	struct module_check *m = context;
	const struct bridge_chain *c = m->client;
	const uint64_t finalised = e == ERR_OK && c->follower
					   ? chain_follower_final(c->follower)
					   : 0;

	(void)data;
	(void)text;
	m->asking = finalised != 0 && read_header(&m->head, header) &&
		    m->head.number >= finalised &&
		    m->head.time_s >=
			    network_time_ms() / MS_SECOND - HEAD_AGE_MAX_S;
	if (!m->asking)
		return;

	json_t *requests = json_pack("[oo]", module_request(c, &m->head.number),
				     module_request(c, &finalised));

	m->asks_earlier =
		m->earlier.number != 0 && m->earlier.number <= finalised;
	if (m->asks_earlier)
		json_array_append_new(requests, header_request(json_quantity(
							m->earlier.number)));
	chain_rpc_each(c->rpc, requests, on_blocks, m);
}

/* While the module is enabled, a poll costs only this call. */
static void on_latest(void *context, enum err e, const json_t *result,
		      const char *data, const struct err_text *text)
{
	struct module_check *m = context;

	(void)data;
	(void)text;
	m->asking = e == ERR_OK && is_disabled(result);
	if (m->asking)
		client_ask(m->client, header_request(json_string("latest")),
			   on_head, m);
	else if (e == ERR_OK)
		m->earlier.number = 0;
}

void module_check_poll(struct bridge_chain *c)
{
	struct module_check *m = &c->module_check;
	bool is_needed = false;

	if (m->asking || evm_address_is_zero(&c->contract_check.safe))
		return;
	for (const struct chain_task *t = c->tasks; t; t = t->next)
		is_needed |= needs_module(t);
	/* Without polls, the module could be enabled unnoticed. */
	if (!is_needed)
		m->earlier.number = 0;
	if (!is_needed || m->asked_ms >= c->head.seen_ms)
		return;
	m->client = c;
	m->asking = true;
	m->asked_ms = clock_mono_ms();
	client_ask(c, module_request(c, NULL), on_latest, m);
}
