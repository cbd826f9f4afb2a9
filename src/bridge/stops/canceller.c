#include "bridge/stops/canceller.h"

#include "base/clock.h"
#include "bridge/reading/contract_calls.h"
#include "bridge/reading/gateway_head.h"
#include "bridge/mainchain.h"
#include "bridge/checks/theft.h"
#include "chain/abi.h"
#include "chain/contracts.h"
#include "chain/values.h"

#include <stdlib.h>

#define ASK_AGAIN_MS  1000u
#define ASK_SELDOM_MS 60000u
/* How far a chain's timestamps can lag behind the ledger's block time. */
#define CLOCK_LAG_S CHAIN_DAY_S

/* CANCELLER_UNKNOWN starts the search again later. */
static void finish(struct canceller *k, enum canceller_kind kind)
{
	k->asking = false;
	k->kind = kind;
	k->again_ms = clock_mono_ms() +
		      client_interval_ms(k->client, k->since_ms, ASK_AGAIN_MS,
					 ASK_SELDOM_MS);
	if (kind != CANCELLER_UNKNOWN)
		mainchain_look(k->client->main);
}

/* The results are stoppedUpTo(), then each guard's vote for this nonce and the
 * time of its last stopAll(). The gateway never deletes any of them. */
static void on_votes(void *context, enum err e, const json_t *answers,
		     const char *data, const struct err_text *text)
{
	struct canceller *k = context;
	const struct chain_batch *b =
		governance_batch(client_governance(k->client),
				 k->client->config->chain_id, k->nonce);
	enum canceller_kind kind =
		e == ERR_OK ? CANCELLER_CERTIFICATE : CANCELLER_UNKNOWN;
	uint64_t value;

	(void)data;
	(void)text;
	for (size_t i = 0;
	     kind == CANCELLER_CERTIFICATE && i < json_array_size(answers);
	     i++) {
		const bool is_time = i % 2 == 0;

		if (!view_number(&value, json_array_get(answers, i)))
			kind = CANCELLER_UNKNOWN;
		else if (value != 0 &&
			 (!is_time || value + CLOCK_LAG_S >= b->made_ms / 1000))
			kind = CANCELLER_GUARDS;
	}
	finish(k, kind);
}

static void on_terms(void *context, enum err e, const json_t *answer,
		     const char *data, const struct err_text *text)
{
	struct canceller *k = context;
	struct bridge_chain *c = k->client;
	const struct evm_address *gateway = &c->config->contracts.gateway;
	struct chain_terms terms;
	json_t *questions;

	(void)data;
	(void)text;
	if (e != ERR_OK || !view_terms(&terms, answer)) {
		finish(k, CANCELLER_UNKNOWN);
		return;
	}
	questions =
		json_pack("[o]", view_request(gateway, "stoppedUpTo()", NULL));
	for (uint32_t i = 0; i < terms.guards.count; i++) {
		const struct evm_address *guard = &terms.guards.member[i];
		const struct hash vote[] = {abi_number_word(k->nonce),
					    abi_address_word(guard)};

		json_array_append_new(
			questions,
			view_request_with(gateway, "stopping(uint64,address)",
					  vote, 2, NULL));
		json_array_append_new(questions,
				      view_request_about(gateway,
							 "stoppingAll(address)",
							 guard, NULL));
	}
	chain_rpc_each(c->rpc, questions, on_votes, k);
}

static void check_votes(struct canceller *k)
{
	struct bridge_chain *c = k->client;

	/* Guards respond to the alert with stopAll(), which is a vote. */
	if (theft_was_found_in(c, k->block))
		finish(k, CANCELLER_CERTIFICATE);
	/* With version 3, the end of a freeze cancels without such votes. */
	else if (k->has_stop_vote || c->head.version >= GATEWAY_WITH_FREEZE)
		finish(k, CANCELLER_GUARDS);
	else
		client_ask(c,
			   view_request(&c->config->contracts.gateway,
					"terms()", NULL),
			   on_terms, k);
}

static void on_transaction(void *context, enum err e, const json_t *tx,
			   const char *data, const struct err_text *text)
{
	struct canceller *k = context;
	struct bridge_chain *c = k->client;
	const struct evm_address *gateway = &c->config->contracts.gateway;
	struct evm_address to;
	struct bytes input;
	struct reader r;
	bool is_cancel;

	(void)data;
	(void)text;
	if (e != ERR_OK ||
	    !json_read_bytes(&input, json_object_get(tx, "input"))) {
		finish(k, CANCELLER_UNKNOWN);
		return;
	}
	is_cancel =
		abi_begin(&r, input, "cancel(uint64,(bytes,uint256,bytes))");
	free((void *)(uintptr_t)input.data);
	if (json_read_data(to.b, EVM_ADDRESS_BYTES,
			   json_object_get(tx, "to")) &&
	    evm_address_equal(&to, gateway))
		finish(k, is_cancel ? CANCELLER_CERTIFICATE : CANCELLER_GUARDS);
	else
		check_votes(k);
}

void canceller_find(struct canceller *k)
{
	/* The gateway's version must be no older than the event. */
	if (k->asking || clock_mono_ms() < k->again_ms ||
	    !head_is_seen(k->client, k->since_ms) ||
	    head_version(k->client) == 0)
		return;
	k->asking = true;
	chain_rpc_call(k->client->rpc, "eth_getTransactionByHash",
		       json_pack("[o]", json_data(k->tx.b, HASH_BYTES)),
		       on_transaction, k);
}
