#include "chain/evm_tx.h"

#include "chain/rlp.h"

#include <string.h>

#define TYPE_FEE_MARKET 2 /* EIP-2718 */

/* Both kinds have these fields, in this order. */
static void write_call(struct writer *w, const struct evm_tx *tx)
{
	rlp_write_u64(w, tx->fee_cap_wei);
	rlp_write_u64(w, tx->gas);
	rlp_write_bytes(w, tx->to ? tx->to->b : NULL,
			tx->to ? EVM_ADDRESS_BYTES : 0);
	rlp_write_number(w, tx->value.b, U256_BYTES);
	rlp_write_bytes(w, tx->data.data, tx->data.size);
}

/* The parity is added to `v`; EIP-2098 keeps it in the top bit of s. */
static void write_signature(struct writer *w, unsigned __int128 v,
			    const struct evm_signature *signature)
{
	uint8_t wide[sizeof(v)], s[32];

	v += signature->b[32] >> 7;
	for (size_t i = sizeof(wide); i-- > 0; v >>= 8)
		wide[i] = (uint8_t)v;
	memcpy(s, signature->b + 32, sizeof(s));
	s[0] &= 0x7f;
	rlp_write_number(w, wide, sizeof(wide));
	rlp_write_number(w, signature->b, 32);
	rlp_write_number(w, s, sizeof(s));
}

/* EIP-1559 */
static void encode_typed(struct writer *w, const struct evm_tx *tx,
			 const struct evm_signature *signature)
{
	size_t fields, access_list;

	write_u8(w, TYPE_FEE_MARKET);
	fields = rlp_list_begin(w);
	rlp_write_u64(w, tx->chain);
	rlp_write_u64(w, tx->nonce);
	rlp_write_u64(w, tx->tip_wei);
	write_call(w, tx);
	access_list = rlp_list_begin(w);
	rlp_list_end(w, access_list);
	if (signature)
		write_signature(w, 0, signature);
	rlp_list_end(w, fields);
}

/* EIP-155 */
static void encode_legacy(struct writer *w, const struct evm_tx *tx,
			  const struct evm_signature *signature)
{
	size_t fields = rlp_list_begin(w);

	rlp_write_u64(w, tx->nonce);
	write_call(w, tx);
	if (signature) {
		write_signature(w, (unsigned __int128)tx->chain * 2 + 35,
				signature);
	} else {
		rlp_write_u64(w, tx->chain);
		rlp_write_u64(w, 0);
		rlp_write_u64(w, 0);
	}
	rlp_list_end(w, fields);
}

/* `signature` NULL gives what is signed. */
static void encode(struct writer *w, const struct evm_tx *tx,
		   const struct evm_signature *signature)
{
	if (tx->legacy)
		encode_legacy(w, tx, signature);
	else
		encode_typed(w, tx, signature);
}

void evm_tx_sign(struct writer *out, struct hash *tx_hash,
		 const struct evm_tx *tx, const struct evm_key *key)
{
	size_t begin = out->size;
	struct evm_signature signature;
	struct hash digest;

	memset(tx_hash, 0, sizeof(*tx_hash));
	encode(out, tx, NULL);
	if (out->bad)
		return;
	keccak256(&digest, out->data + begin, out->size - begin);
	evm_sign(&signature, key, &digest);
	out->size = begin;
	encode(out, tx, &signature);
	if (!out->bad)
		keccak256(tx_hash, out->data + begin, out->size - begin);
}

void evm_created_address(struct evm_address *out,
			 const struct evm_address *creator, uint64_t nonce)
{
	uint8_t data[1 + 1 + EVM_ADDRESS_BYTES + 1 + 8];
	struct hash hash;
	struct writer w;

	writer_init(&w, data, sizeof(data));
	rlp_write_bytes(&w, creator->b, EVM_ADDRESS_BYTES);
	rlp_write_u64(&w, nonce);
	rlp_list_end(&w, 0);
	keccak256(&hash, data, w.size);
	memcpy(out->b, hash.b + HASH_BYTES - EVM_ADDRESS_BYTES,
	       EVM_ADDRESS_BYTES);
}
