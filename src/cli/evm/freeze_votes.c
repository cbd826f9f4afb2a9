#include "cli/evm/freeze_votes.h"

#include "chain/abi.h"
#include "chain/terms.h"
#include "chain/values.h"

/* The slot of `freezeVotes` in GatewayState.sol. It cannot move, because
 * upgrades keep the proxy's storage layout. */
#define VOTES_SLOT 31U

struct timed_vote {
	uint64_t round;
	uint64_t lapses_s;
};

static bool read_vote(struct gateway *g, struct timed_vote *out,
		      const struct evm_address *guard)
{
	const struct hash key[2] = {abi_address_word(guard),
				    abi_number_word(VOTES_SLOT)};
	struct err_text unused;
	struct hash slot;
	struct hash word;
	struct reader r;
	json_t *result = NULL;
	bool is_read;

	keccak256(&slot, key, sizeof(key));
	is_read = !chain_client_read(g->client, &result,
				     json_pack("[s[oos]]", "eth_getStorageAt",
					       json_data(g->contracts.gateway.b,
							 EVM_ADDRESS_BYTES),
					       json_data(slot.b, HASH_BYTES),
					       "latest"),
				     &unused) &&
		  json_read_data(word.b, HASH_BYTES, result);
	json_decref(result);
	if (!is_read)
		return false;
	/* Solidity packs a struct's first member into the last bytes. */
	reader_init(&r, word.b + HASH_BYTES / 2, HASH_BYTES / 2);
	out->round = read_u64(&r);
	out->lapses_s = read_u64(&r);
	return true;
}

uint32_t freeze_votes_count(struct gateway *g)
{
	const uint64_t now_s = g->state.at.time_s;
	struct chain_terms terms;
	struct err_text unused;
	struct timed_vote own;
	uint32_t count = 0;

	/* The sender's vote gives the current round, and confirms the layout.
	 */
	if (gateway_terms(&terms, g->client, &g->contracts.gateway, &unused) ||
	    !read_vote(g, &own, &g->from) || own.lapses_s <= now_s)
		return 0;
	for (uint32_t i = 0; i < terms.guards.count; i++) {
		struct timed_vote vote;

		if (!read_vote(g, &vote, &terms.guards.member[i]))
			return 0;
		count += vote.round == own.round && now_s < vote.lapses_s;
	}
	return count;
}
