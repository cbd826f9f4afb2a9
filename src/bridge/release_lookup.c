#include "bridge/release_lookup.h"

#include "base/clock.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/batch_input.h"
#include "chain/values.h"

#include <stdlib.h>

static void on_transaction(void *context, enum err e, const json_t *tx,
			   const char *data, const struct err_text *text)
{
	struct release_lookup *l = context;
	struct bridge_chain *c = l->client;
	struct bytes input = {0};

	(void)data;
	l->is_asking = false;
	if (e == ERR_SHUTTING_DOWN)
		return;
	if (e || !json_read_bytes(&input, json_object_get(tx, "input")) ||
	    input.size <= ABI_SELECTOR_BYTES) {
		free((void *)input.data);
		failures_note(&l->failures, e, NULL, text);
		l->again_ms = clock_mono_ms() +
			      client_interval_ms(c, l->since_ms, MS_SECOND,
						 60 * MS_SECOND);
		return;
	}
	l->size = batch_input_releases(l->list, input,
				       &c->config->contracts.vault);
	l->is_known = true;
	free((void *)input.data);
	mainchain_look(c->main);
}

bool release_lookup_fill(struct release_lookup *l, struct bridge_chain *c,
			 struct payload_chain_report *r)
{
	const struct bytes list = {l->list, l->size};

	if (l->is_known) {
		if (releases_are_valid(list, r->amount))
			r->releases = list;
		return true;
	}
	if (l->is_asking || clock_mono_ms() < l->again_ms)
		return false;
	if (!l->client)
		l->since_ms = clock_mono_ms();
	l->client = c;
	l->is_asking = true;
	chain_rpc_call(c->rpc, "eth_getTransactionByHash",
		       json_pack("[o]", json_data(r->tx.b, HASH_BYTES)),
		       on_transaction, l);
	return false;
}

bool release_lookup_problem(const struct release_lookup *l,
			    struct err_text *text)
{
	return !l->is_known &&
	       failures_last(&l->failures,
			     "cannot read the transaction of a lost withdrawal",
			     text);
}
