#include "bridge/relay/relay_gas.h"

#include "bridge/signing/chain_tasks.h"
#include "bridge/mainchain.h"
#include "chain/fees.h"
#include "chain/values.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define LIMITS 16u
/* For the gateway's own records, which a dry run does not write. */
#define MARGIN_PARTS 16u

static chain_rpc_done on_results;

static uint64_t limit_at(size_t index)
{
	uint64_t gas = FEES_GAS_MAX;

	while (index-- > 0)
		gas += gas / 8;
	return gas;
}

static void request(struct chain_task *t, size_t count)
{
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	json_t *requests = json_array();
	struct chain_batch_data batch;
	uint8_t *memory;

	task_batch_data(&batch, calls, &memory, t);
	for (size_t i = 0; i < count; i++) {
		json_t *one = dry_run_question(
			&batch, &t->client->config->contracts.gateway);

		json_object_set_new(json_array_get(json_array_get(one, 1), 0),
				    "gas", json_quantity(limit_at(i)));
		json_array_append_new(requests, one);
	}
	free(memory);
	t->gas.state = RELAY_GAS_CHECKING;
	chain_rpc_each(t->client->rpc, requests, on_results, t);
}

static bool succeeds(const json_t *result)
{
	struct err_text text = {""};
	struct dry_run run = {0};
	const enum err e = chain_result_error(result, &text);

	dry_run_judge(&run, e, chain_result_data(result), &text);
	return run.state == DRY_RUN_GOOD;
}

static void evaluate(struct chain_task *t, const json_t *results)
{
	const json_t *first = json_array_get(results, 0);
	struct err_text text = {""};

	/* A chain that refuses this much gas has no reserve above it. */
	if (chain_result_error(first, &text) == ERR_CHAIN_REFUSED &&
	    !strcasestr(text.text, "gas")) {
		err_set(&t->problem, ERR_CHAIN_ANSWER,
			"the RPC endpoint failed to simulate batch %" PRIu64
			": %.160s",
			t->number, text.text);
		return;
	}
	t->gas.state = RELAY_GAS_KNOWN;
	/* Any other error reverts the transaction, so an estimate avoids it. */
	if (!dry_run_is_action_failure(chain_result_data(first)))
		return;
	if (json_array_size(results) == 1) {
		request(t, LIMITS);
		return;
	}
	for (size_t i = 1; i < LIMITS; i++) {
		if (succeeds(json_array_get(results, i))) {
			t->gas.limit = limit_at(i) + limit_at(i) / MARGIN_PARTS;
			return;
		}
	}
	t->gas.state = RELAY_GAS_UNKNOWN;
	err_set(&t->problem, ERR_CHAIN_REVERTED,
		"found no gas limit with which the batch succeeds");
}

static void on_results(void *context, enum err e, const json_t *results,
		       const char *data, const struct err_text *text)
{
	struct chain_task *t = context;

	(void)data;
	if (e == ERR_SHUTTING_DOWN || t->gas.state != RELAY_GAS_CHECKING)
		return;
	t->gas.state = RELAY_GAS_UNKNOWN;
	if (e != ERR_OK)
		t->problem = *text;
	else if (t->lost || task_is_wanted(t->client, t->kind, t->number))
		evaluate(t, results);
	mainchain_look(t->client->main);
}

enum relay_gas_state relay_gas_check(struct chain_task *t)
{
	assert(t->kind == CHAIN_BATCH && t->state == RELAY_CHECKING);
	assert(t->dry_run.state == DRY_RUN_GOOD);
	if (t->gas.state == RELAY_GAS_UNCHECKED)
		request(t, 1);
	return t->gas.state;
}
