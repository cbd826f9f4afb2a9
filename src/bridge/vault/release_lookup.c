#include "bridge/vault/release_lookup.h"

#include "base/clock.h"
#include "base/hex.h"
#include "base/log.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/batch_input.h"
#include "chain/values.h"
#include "governance/token_text.h"

#include <stdlib.h>

static void log_releases(const struct release_lookup *l)
{
	char amount[TOKEN_TEXT_BYTES], to[EVM_ADDRESS_TEXT_BYTES];
	char owner[2 * PUBLIC_KEY_BYTES + 1];

	for (size_t i = 0; i < l->size / RELEASE_BYTES; i++) {
		const struct stake_release release =
			release_at((struct bytes){l->list, l->size}, i);

		evm_address_format(to, &release.to);
		hex_encode(owner, release.owner.b, PUBLIC_KEY_BYTES);
		log_warn(CHAIN,
			 "%s: unrecorded release of %s to %s names the account "
			 "%s",
			 l->client->name, token_text(amount, release.amount),
			 to, owner);
	}
}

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
	log_releases(l);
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
