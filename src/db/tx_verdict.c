#include "db/tx_verdict.h"

#include "base/hex.h"
#include "base/protocol.h"
#include "proto/codec_tx.h"

#include <inttypes.h>

/* The envelope usually identifies even a transaction whose body is invalid. */
static void identify(struct tx_verdict *out, const struct hash *genesis,
		     struct bytes raw)
{
	struct signature signature;
	struct bytes body;

	if (tx_split(&body, &signature, raw, NULL))
		return;
	tx_compute_id(&out->id, genesis, body);
	(void)tx_body_account(&out->signer, body);
}

void tx_verify(struct tx_verdict *out, struct arena *arena,
	       const struct hash *genesis, struct bytes raw)
{
	struct tx tx;

	*out = (struct tx_verdict){.fault = TX_FAULT_NONE};
	arena_reset(arena);
	if (codec_tx_decode_as(&tx, arena, genesis, raw,
			       protocol_version_supported(), NULL)) {
		out->fault = TX_FAULT_ENCODING;
		identify(out, genesis, raw);
		return;
	}
	out->since = payload_since(&tx.payload);
	out->id = tx.id;
	out->signer = tx.account;
	if (!tx_is_signed(&tx, genesis))
		out->fault = TX_FAULT_SIGNATURE;
}

void tx_verdict_merge(struct tx_verdict *worst, const struct tx_verdict *next)
{
	if (worst->fault == TX_FAULT_NONE &&
	    (next->fault != TX_FAULT_NONE || next->since > worst->since))
		*worst = *next;
}

bool tx_verdict_is_valid(const struct tx_verdict *v, uint32_t protocol)
{
	return v->fault == TX_FAULT_NONE && v->since <= protocol;
}

static const char *reason_of(const struct tx_verdict *v)
{
	switch (v->fault) {
	case TX_FAULT_ENCODING:
		return "cannot be decoded";
	case TX_FAULT_SIGNATURE:
		return "has an invalid signature";
	case TX_FAULT_NONE:
		break;
	}
	return "is not allowed in the block's protocol version";
}

enum err tx_verdict_describe(const struct tx_verdict *v, uint64_t height,
			     struct err_text *text)
{
	const struct public_key nobody = {{0}};
	char signer[(2 * PUBLIC_KEY_BYTES) + 1] = "unknown";
	char id[HASH_HEX_BYTES] = "without an id";

	if (!hash_is_zero(&v->id))
		hash_hex(id, &v->id);
	if (!public_key_equal(&v->signer, &nobody))
		hex_encode(signer, v->signer.b, PUBLIC_KEY_BYTES);
	return err_set(text, ERR_INVALID_FINAL_TX,
		       "block %" PRIu64 ": transaction %s (signer %s) %s",
		       height, id, signer, reason_of(v));
}
