#include "ledger/vouch.h"

#include "base/assert.h"
#include "ledger/batch_fault.h"

#include <string.h>

#define SIGN_DOMAIN "bcai-gov/vouch/1"

/* Kind, epoch, view and signer; two lengths and signatures; origin and
 * sequence; a proof in a batch of 2^12. */
#define FAULT_FRAME_BYTES                                                      \
	(17u + 2u * (4u + SIGNATURE_BYTES) + VOUCH_SIGN_BYTES + 12u + 17u +    \
	 12u * HASH_BYTES)

_Static_assert(LIMIT_BATCH_TXS <= 1u << 12 &&
		       FAULT_FRAME_BYTES + LIMIT_VOUCHED_TX_BYTES <=
			       LIMIT_EVIDENCE_BYTES,
	       "what refutes a vouch fits into a transaction");

static void sign_bytes(uint8_t out[VOUCH_SIGN_BYTES], const struct vouch *v)
{
	struct writer w;

	writer_init(&w, out, VOUCH_SIGN_BYTES);
	write_bytes(&w, SIGN_DOMAIN, sizeof(SIGN_DOMAIN) - 1);
	write_u32(&w, v->epoch);
	write_bytes(&w, v->digest.b, HASH_BYTES);
	assert(!w.bad && w.size == VOUCH_SIGN_BYTES);
}

void vouch_sign(struct vouch *v, const struct secret_key *key)
{
	uint8_t message[VOUCH_SIGN_BYTES];

	sign_bytes(message, v);
	sign_message(&v->signature, key, message, sizeof(message));
}

bool vouch_verify(const struct vouch *v, const struct public_key *signer)
{
	uint8_t message[VOUCH_SIGN_BYTES];

	sign_bytes(message, v);
	return sign_verify(signer, message, sizeof(message), &v->signature);
}

void vouch_write(struct writer *w, const struct vouch *v)
{
	write_u32(w, v->epoch);
	write_bytes(w, v->digest.b, HASH_BYTES);
	write_bytes(w, v->signature.b, SIGNATURE_BYTES);
}

void vouch_read(struct reader *r, struct vouch *v)
{
	v->epoch = read_u32(r);
	read_copy(r, v->digest.b, HASH_BYTES);
	read_copy(r, v->signature.b, SIGNATURE_BYTES);
}

bool vouch_covers(struct bytes tx)
{
	return tx.size <= LIMIT_VOUCHED_TX_BYTES;
}

/* Every release parses the envelope and the account in the same way. */
bool vouch_is_refuted_by(struct bytes tx, const struct hash *genesis)
{
	struct public_key account;
	struct signature signature;
	struct bytes body;
	struct hash id;

	if (!vouch_covers(tx) ||
	    tx_split(&body, &signature, tx, NULL) != ERR_OK)
		return false;
	if (!tx_body_account(&account, body))
		return true;
	tx_compute_id(&id, genesis, body);
	return !sign_verify(&account, id.b, HASH_BYTES, &signature);
}

static bool is_enough(const struct electorate *voters, uint64_t weight)
{
	return 3 * weight > voters->total;
}

bool vouch_is_enough(const struct electorate *voters,
		     const struct voter_set *who)
{
	return is_enough(voters, electorate_weight(voters, who));
}

uint32_t vouch_turn(const struct electorate *voters, const struct voter_set *up,
		    uint32_t origin, uint64_t sequence, uint32_t me)
{
	const bool has_origin = origin < voters->count;
	uint64_t weight = has_origin ? voters->voters[origin].weight : 0;
	uint32_t row[VOTERS_MAX], count = 0, turn = 0;

	assert(me < voters->count);
	if (me == origin)
		return 0;
	for (uint32_t i = 0; i < voters->count; i++) {
		if (i != origin && (i == me || voter_set_has(up, i)))
			row[count++] = i;
	}
	assert(count > 0);
	for (uint32_t at = (uint32_t)(sequence % count);;
	     at = (at + 1) % count) {
		turn += is_enough(voters, weight);
		if (row[at] == me)
			return turn;
		weight += voters->voters[row[at]].weight;
	}
}

void vouch_fault_make(struct evidence *out, uint8_t buffer[VOUCH_SIGN_BYTES],
		      const struct vouch *v, uint32_t signer, uint64_t sequence,
		      struct bytes content)
{
	sign_bytes(buffer, v);
	*out = (struct evidence){
		.kind = EVIDENCE_FALSE_VOUCH,
		.epoch = v->epoch,
		.view = sequence,
		.signer = signer,
		.first = {buffer, VOUCH_SIGN_BYTES},
		.first_signature = v->signature,
		.second = content,
	};
}

bool vouch_fault_check(const struct evidence *e, const struct hash *genesis,
		       const struct public_key *signer)
{
	static const struct signature NONE;
	struct vouch v = {.epoch = e->epoch, .signature = e->first_signature};
	uint8_t message[VOUCH_SIGN_BYTES];
	struct batch_ref batch;
	struct bytes tx;

	if (e->kind != EVIDENCE_FALSE_VOUCH ||
	    memcmp(e->second_signature.b, NONE.b, SIGNATURE_BYTES) != 0 ||
	    !batch_fault_read(&batch, &tx, e->second, genesis) ||
	    batch.sequence != e->view)
		return false;
	v.digest = batch.digest;
	sign_bytes(message, &v);
	return e->first.size == sizeof(message) &&
	       memcmp(e->first.data, message, sizeof(message)) == 0 &&
	       vouch_verify(&v, signer) && vouch_is_refuted_by(tx, genesis);
}
