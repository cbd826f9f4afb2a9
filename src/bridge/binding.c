#include "bridge/binding.h"

#include "base/hex.h"
#include "base/protocol.h"
#include "bridge/mainchain.h"
#include "chain/abi.h"
#include "chain/values.h"

#include <inttypes.h>
#include <string.h>

#define BINDING_WORDS 5u

bool binding_read(struct gateway_binding *out, const json_t *answer)
{
	uint8_t words[BINDING_WORDS * EVM_WORD_BYTES];
	struct gateway_binding binding = {0};
	struct reader r;

	/* Gateways before version 3 lack the function. */
	if (chain_result_error(answer, NULL) == ERR_CHAIN_REVERTED) {
		*out = binding;
		return true;
	}
	if (!json_read_data(words, sizeof(words), answer))
		return false;
	reader_init(&r, words, sizeof(words));
	read_copy(&r, binding.network.b, HASH_BYTES);
	binding.salted = word_read_u64(&r) != 0;
	binding.first_nonce = word_read_u64(&r);
	binding.first_sequence = word_read_u64(&r);
	binding.first_total = word_read_u64(&r);
	if (r.bad)
		return false;
	*out = binding;
	return true;
}

bool binding_is_ours(const struct chain_client *c)
{
	return hash_equal(&c->binding.network, &c->main->host.genesis_hash);
}

static bool is_bound(const struct gateway_binding *b)
{
	static const struct hash UNBOUND;

	return !hash_equal(&b->network, &UNBOUND);
}

enum err binding_check(const struct chain_client *c, struct err_text *text)
{
	const struct gateway_binding *b = &c->binding;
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
			       "hash, which requires protocol version %u",
			       PROTOCOL_BOUND_GATEWAYS);
	if (client_is_open(c) && (b->salted != state->salted ||
				  b->first_nonce != state->first_nonce))
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it was bound again after the chain "
			       "opened; close the chain with a constitutional "
			       "proposal, so that it can be attested again");
	return ERR_OK;
}

enum err binding_check_unused(const struct chain_client *c, uint64_t epoch,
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
			       "the chain is closed; to open it again, deploy "
			       "new contracts with \"chain deploy\", or else "
			       "remove it from the configuration");
	if (epoch != first_epoch || c->binding.first_nonce != first_nonce)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it starts at epoch %" PRIu64
			       " and nonce %" PRIu64
			       ", but this network needs epoch %" PRIu64
			       " and nonce %" PRIu64
			       "; deploy new contracts or adopt the gateway",
			       epoch, c->binding.first_nonce, first_epoch,
			       first_nonce);
	if (next_nonce != first_nonce || last_anchor != 0)
		return err_set(text, ERR_CHAIN_CONTRACTS,
			       "gateway: it has already accepted chain batches "
			       "or anchors, so it may belong to another "
			       "network; deploy new contracts or adopt the "
			       "gateway");
	return ERR_OK;
}
