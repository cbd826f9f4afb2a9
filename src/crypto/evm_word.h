/* Values as words of 32 bytes, as contracts hash them and are called with.
 *
 * Numbers and addresses stand right, what is fixed bytes fills its word. */
#ifndef BCAI_CRYPTO_EVM_WORD_H
#define BCAI_CRYPTO_EVM_WORD_H

#include "base/bytes.h"
#include "base/u256.h"
#include "crypto/evm.h"

#define EVM_WORD_BYTES	   32
#define ABI_SELECTOR_BYTES 4

void word_write_u64(struct writer *w, uint64_t v);
void word_write_u256(struct writer *w, const struct u256 *v);
void word_write_address(struct writer *w, const struct evm_address *a);
void word_write_hash(struct writer *w, const struct hash *h);

/* The reader turns bad where the word is no such value. */
uint64_t word_read_u64(struct reader *r);
void word_read_address(struct reader *r, struct evm_address *out);

/* The first bytes of the hash of "transfer(address,uint256)". */
void abi_selector(uint8_t out[ABI_SELECTOR_BYTES], const char *signature);
void abi_write_selector(struct writer *w, const char *signature);

/* Whether `data` is a call of that function, or that error. If so, `r` is set
 * to its arguments. */
bool abi_begin(struct reader *r, struct bytes data, const char *signature);
/* The same with a known selector, which saves hashing the signature. */
bool abi_begin_selector(struct reader *r, struct bytes data,
			const uint8_t selector[ABI_SELECTOR_BYTES]);

#endif
