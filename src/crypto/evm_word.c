#include "crypto/evm_word.h"

#include <string.h>

/* Up to where a value of `size` bytes stands right. */
static void write_zeros(struct writer *w, size_t size)
{
	static const uint8_t zeros[EVM_WORD_BYTES];

	write_bytes(w, zeros, EVM_WORD_BYTES - size);
}

void word_write_u64(struct writer *w, uint64_t v)
{
	write_zeros(w, sizeof(v));
	write_u64(w, v);
}

void word_write_u256(struct writer *w, const struct u256 *v)
{
	write_bytes(w, v->b, U256_BYTES);
}

void word_write_address(struct writer *w, const struct evm_address *a)
{
	write_zeros(w, EVM_ADDRESS_BYTES);
	write_bytes(w, a->b, EVM_ADDRESS_BYTES);
}

void word_write_hash(struct writer *w, const struct hash *h)
{
	write_bytes(w, h->b, HASH_BYTES);
}

static void read_zeros(struct reader *r, size_t size)
{
	for (size_t i = size; i < EVM_WORD_BYTES; i++) {
		if (read_u8(r) != 0)
			r->bad = true;
	}
}

uint64_t word_read_u64(struct reader *r)
{
	uint64_t v;

	read_zeros(r, sizeof(v));
	v = read_u64(r);
	return r->bad ? 0 : v;
}

void word_read_address(struct reader *r, struct evm_address *out)
{
	read_zeros(r, EVM_ADDRESS_BYTES);
	read_copy(r, out->b, EVM_ADDRESS_BYTES);
}

void abi_selector(uint8_t out[ABI_SELECTOR_BYTES], const char *signature)
{
	struct hash hash;

	keccak256(&hash, signature, strlen(signature));
	memcpy(out, hash.b, ABI_SELECTOR_BYTES);
}

void abi_write_selector(struct writer *w, const char *signature)
{
	uint8_t selector[ABI_SELECTOR_BYTES];

	abi_selector(selector, signature);
	write_bytes(w, selector, sizeof(selector));
}

bool abi_begin_selector(struct reader *r, struct bytes data,
			const uint8_t selector[ABI_SELECTOR_BYTES])
{
	if (data.size < ABI_SELECTOR_BYTES ||
	    memcmp(data.data, selector, ABI_SELECTOR_BYTES) != 0)
		return false;
	reader_init(r, data.data + ABI_SELECTOR_BYTES,
		    data.size - ABI_SELECTOR_BYTES);
	return true;
}

bool abi_begin(struct reader *r, struct bytes data, const char *signature)
{
	uint8_t selector[ABI_SELECTOR_BYTES];

	abi_selector(selector, signature);
	return abi_begin_selector(r, data, selector);
}
