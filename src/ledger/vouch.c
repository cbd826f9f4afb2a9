#include "ledger/vouch.h"

#include "base/assert.h"
#include "ledger/batch_fault.h"

#include <string.h>

#define SIGN_DOMAIN	 "bcai-gov/vouch/1"
#define VOUCH_SIGN_BYTES (16u + 4u + HASH_BYTES)

/* Kind, epoch, view and signer; two lengths and signatures; origin and
 * sequence; a proof in a batch of 2^12. */
#define FAULT_FRAME_BYTES                                                      \
	(17u + 2u * (4u + SIGNATURE_BYTES) + VOUCH_SIGN_BYTES + 12u + 17u +    \
	 12u * HASH_BYTES)

_Static_assert(LIMIT_BATCH_TXS <= 1u << 12 &&
		       FAULT_FRAME_BYTES + LIMIT_VOUCHED_TX_BYTES <=
			       LIMIT_EVIDENCE_BYTES,
	       "what refutes a vouch fits into a transaction");

static void sign_bytes(uint8_t out[VOUCH_SIGN_BYTES], uint32_t epoch,
		       const struct hash *digest)
{
	struct writer w;

	writer_init(&w, out, VOUCH_SIGN_BYTES);
	write_bytes(&w, SIGN_DOMAIN, sizeof(SIGN_DOMAIN) - 1);
	write_u32(&w, epoch);
	write_bytes(&w, digest->b, HASH_BYTES);
	assert(!w.bad && w.size == VOUCH_SIGN_BYTES);
}

/* Every release parses the envelope and the account in the same way. */
bool vouch_is_refuted_by(struct bytes tx, const struct hash *genesis)
{
	struct public_key account;
	struct signature signature;
	struct bytes body;
	struct hash id;

	if (tx.size > LIMIT_VOUCHED_TX_BYTES ||
	    tx_split(&body, &signature, tx, NULL) != ERR_OK)
		return false;
	if (!tx_body_account(&account, body))
		return true;
	tx_compute_id(&id, genesis, body);
	return !sign_verify(&account, id.b, HASH_BYTES, &signature);
}

bool vouch_fault_check(const struct evidence *e, const struct hash *genesis,
		       const struct public_key *signer)
{
	static const struct signature NONE;
	uint8_t message[VOUCH_SIGN_BYTES];
	struct batch_ref batch;
	struct bytes tx;

	if (e->kind != EVIDENCE_FALSE_VOUCH ||
	    memcmp(e->second_signature.b, NONE.b, SIGNATURE_BYTES) != 0 ||
	    !batch_fault_read(&batch, &tx, e->second, genesis) ||
	    batch.sequence != e->view)
		return false;
	sign_bytes(message, e->epoch, &batch.digest);
	return e->first.size == sizeof(message) &&
	       memcmp(e->first.data, message, sizeof(message)) == 0 &&
	       sign_verify(signer, message, sizeof(message),
			   &e->first_signature) &&
	       vouch_is_refuted_by(tx, genesis);
}
