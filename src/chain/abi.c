#include "chain/abi.h"

#include "base/assert.h"

#include <string.h>

static size_t to_whole_words(size_t size)
{
	return (size + EVM_WORD_BYTES - 1) / EVM_WORD_BYTES * EVM_WORD_BYTES;
}

size_t abi_bytes_room(size_t size)
{
	return EVM_WORD_BYTES + to_whole_words(size);
}

struct hash abi_address_word(const struct evm_address *a)
{
	struct hash word = {{0}};

	memcpy(word.b + HASH_BYTES - EVM_ADDRESS_BYTES, a->b, sizeof(a->b));
	return word;
}

struct hash abi_number_word(uint64_t number)
{
	struct hash word;
	struct writer w;

	writer_init(&w, word.b, HASH_BYTES);
	word_write_u64(&w, number);
	return word;
}

struct evm_address abi_word_address(const struct hash *word)
{
	struct evm_address a;

	memcpy(a.b, word->b + HASH_BYTES - EVM_ADDRESS_BYTES, sizeof(a.b));
	return a;
}

uint64_t abi_word_number(const struct hash *word)
{
	struct reader r;
	uint64_t number;

	reader_init(&r, word->b, HASH_BYTES);
	number = word_read_u64(&r);
	return r.bad ? UINT64_MAX : number;
}

size_t abi_offset_keep(struct writer *w)
{
	size_t kept = w->size;

	word_write_u64(w, 0);
	return kept;
}

void abi_offset_here(struct writer *w, size_t kept, size_t tuple)
{
	struct writer word;

	if (w->bad)
		return;
	assert(tuple <= kept && kept + EVM_WORD_BYTES <= w->size);
	writer_init(&word, w->data + kept, EVM_WORD_BYTES);
	word_write_u64(&word, w->size - tuple);
}

void abi_write_bytes(struct writer *w, const void *data, size_t size)
{
	static const uint8_t zeros[EVM_WORD_BYTES];

	word_write_u64(w, size);
	write_bytes(w, data, size);
	write_bytes(w, zeros, to_whole_words(size) - size);
}

struct bytes abi_read_bytes(struct reader *r)
{
	uint64_t offset = word_read_u64(r);
	struct bytes out = {NULL, 0};
	struct reader behind;
	uint64_t size;

	if (r->bad || offset > r->size) {
		r->bad = true;
		return out;
	}
	reader_init(&behind, r->data + offset, r->size - offset);
	size = word_read_u64(&behind);
	out.data = read_lend(&behind, size);
	out.size = behind.bad ? 0 : size;
	r->bad = behind.bad;
	return out;
}
