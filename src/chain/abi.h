/* The contract ABI, as far as our contracts need it.
 *
 * Selectors and single words come from crypto/evm_word.h. What has no
 * fixed size stands behind the words of the tuple that it belongs to, which
 * keep its offset. Offsets and lengths that lead outside end in an error. */
#ifndef BCAI_CHAIN_ABI_H
#define BCAI_CHAIN_ABI_H

#include "crypto/evm_word.h"

/* How much room `size` bytes take, with their length. */
size_t abi_bytes_room(size_t size);

/* Conversions of a single EVM word. A number that is too large becomes
 * UINT64_MAX, and an address ignores the word's first twelve bytes. */
struct hash abi_address_word(const struct evm_address *a);
struct hash abi_number_word(uint64_t number);
struct evm_address abi_word_address(const struct hash *word);
uint64_t abi_word_number(const struct hash *word);

/* Keep a word for an offset; what is written next is meant by it, counted
 * from where its tuple began (w->size there). */
size_t abi_offset_keep(struct writer *w);
void abi_offset_here(struct writer *w, size_t kept, size_t tuple);
/* Length, bytes, zeros up to a whole word. */
void abi_write_bytes(struct writer *w, const void *data, size_t size);

/* Read an offset and lend the bytes that it leads to. `r` must hold the whole
 * tuple and nothing in front of it. */
struct bytes abi_read_bytes(struct reader *r);

#endif
