#include "db/vote_signatures.h"

#include "governance/members/members.h"

#define ACCOUNT_PREFIX_BYTES 5U

struct store_key vote_signatures_key(uint32_t number, uint32_t signer,
				     const struct ballot_record *ballot)
{
	struct store_key key = {.size = 0};
	struct writer w;

	writer_init(&w, key.data, sizeof(key.data));
	write_u8(&w, 'x');
	write_u64(&w, ballot->height);
	write_u32(&w, signer);
	write_u64(&w, ballot->nonce);
	if (ballot->nonce >= PENDING_NONCE_MIN)
		write_u32(&w, number);
	key.size = w.size;
	return key;
}

static struct store_key delegation_key(uint32_t account, uint64_t height,
				       uint64_t place)
{
	struct store_key key = {.size = 0};
	struct writer w;

	writer_init(&w, key.data, sizeof(key.data));
	write_u8(&w, 'y');
	write_u32(&w, account);
	write_u64(&w, ~height);
	write_u64(&w, ~place);
	key.size = w.size;
	return key;
}

static void put_vote(struct store_batch *to, const struct tx *tx,
		     uint32_t signer, uint64_t height)
{
	const struct ballot_record cast = {.nonce = tx->nonce,
					   .height = height};
	const struct payload_vote *v = &tx->payload.vote;
	const uint32_t copies = tx->nonce >= PENDING_NONCE_MIN ? v->count : 1;

	for (uint32_t i = 0; i < copies; i++) {
		const struct store_key key = vote_signatures_key(
			v->ballots[i].proposal, signer, &cast);

		blockstore_put(to, &key, tx->raw.data, tx->raw.size);
	}
}

void vote_signatures_put(struct store_batch *to, const struct governance *g,
			 const struct tx *tx, uint64_t height,
			 struct tx_place place)
{
	const bool is_vote = tx->payload.kind == PAYLOAD_VOTE;
	uint32_t signer = NO_ACCOUNT;

	if (!is_vote && (tx->payload.kind != PAYLOAD_DELEGATE ||
			 !governance_counts_heads(g)))
		return;
	if (!governance_find_account(g, &signer, &tx->account) &&
	    !governance_find_pending_key(g, &signer, &tx->account))
		return;
	if (is_vote) {
		put_vote(to, tx, signer, height);
		return;
	}

	const struct store_key key = delegation_key(
		signer, height, (uint64_t)place.batch << 32 | place.index);

	blockstore_put(to, &key, tx->raw.data, tx->raw.size);
}

enum err vote_signatures_each_delegation(struct store *s, uint32_t account,
					 uint64_t height, store_visit visit,
					 void *context)
{
	const struct store_key from =
		delegation_key(account, height - 1, UINT64_MAX);

	return store_scan(s, (struct bytes){from.data, ACCOUNT_PREFIX_BYTES},
			  (struct bytes){from.data, from.size}, 0, visit,
			  context, NULL);
}
