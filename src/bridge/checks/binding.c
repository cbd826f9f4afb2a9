#include "bridge/checks/binding.h"

#include "base/hex.h"
#include "base/protocol.h"
#include "bridge/mainchain.h"

#include <inttypes.h>

bool binding_is_ours(const struct bridge_chain *c)
{
	return hash_equal(&c->binding.network, &c->main->host.genesis_hash);
}

static bool is_bound(const struct chain_binding *b)
{
	static const struct hash UNBOUND;

	return !hash_equal(&b->network, &UNBOUND);
}

enum err binding_check(const struct bridge_chain *c, struct err_text *text)
{
	const struct chain_binding *b = &c->binding;
	const struct chain_state *state = client_state(c);
	char network[2 * HASH_BYTES + 1];

	if (is_bound(b) && !binding_is_ours(c)) {
		hex_encode(network, b->network.b, HASH_BYTES);
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it belongs to another network, whose "
			       "genesis hash is %s",
			       network);
	}
	if (b->salted && mainchain_protocol(c->main) < PROTOCOL_BOUND_GATEWAYS)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: its signatures cover the genesis "
			       "hash, which requires a newer protocol version");
	if (client_is_open(c) &&
	    (b->salted != state->salted || b->nonce != state->first_nonce))
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it was bound again after the chain "
			       "opened; close the chain with a constitutional "
			       "proposal, so that it can be attested again");
	return ERR_OK;
}

enum err binding_check_unused(const struct bridge_chain *c, uint64_t epoch,
			      uint64_t next_nonce, uint64_t last_anchor,
			      struct err_text *text)
{
	const struct chain_state *state = client_state(c);
	const uint64_t first_epoch = state ? state->epoch : 1;
	const uint64_t first_nonce = state ? state->next_nonce : 0;

	if (state && state->closed &&
	    evm_address_equal(&state->contracts.gateway,
			      &c->config->contracts.gateway) &&
	    epoch != first_epoch)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "the chain is closed; remove it from the "
			       "configuration; after that, \"chain deploy\" or "
			       "\"chain adopt\" can open it again");
	if (epoch != first_epoch || c->binding.nonce != first_nonce)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it starts at epoch %" PRIu64
			       " and nonce %" PRIu64
			       ", but this network needs epoch %" PRIu64
			       " and nonce %" PRIu64
			       "; deploy new contracts or adopt the gateway",
			       epoch, c->binding.nonce, first_epoch,
			       first_nonce);
	if (next_nonce != first_nonce || last_anchor != 0)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it has already accepted chain batches "
			       "or anchors, so it may belong to another "
			       "network; deploy new contracts or adopt the "
			       "gateway");
	return ERR_OK;
}
