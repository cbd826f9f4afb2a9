/* Read and write fixed layouts: bounded, big-endian, with a sticky error.
 *
 * A reader or writer that runs out of room turns bad, returns zeros or
 * ignores what follows, and stays bad: check once at the end. Nothing here
 * allocates. Everything that is signed or hashed goes through this module,
 * never through protobuf. */
#ifndef BCAI_BASE_BYTES_H
#define BCAI_BASE_BYTES_H

#include <endian.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct bytes { /* Borrowed. */
	const uint8_t *data;
	size_t size;
};

struct reader {
	const uint8_t *data; /* Borrowed. */
	size_t size;
	size_t offset;
	bool bad;
};

struct writer {
	uint8_t *data; /* Borrowed. */
	size_t capacity;
	size_t size;
	bool bad;
};

/* What is inline runs many times for each ballot, and does less than a call. */

static inline void reader_init(struct reader *r, const void *data, size_t size)
{
	r->data = data;
	r->size = size;
	r->offset = 0;
	r->bad = false;
}

/* Lend the next `size` bytes; NULL when there are not as many left. */
static inline const uint8_t *read_lend(struct reader *r, size_t size)
{
	const uint8_t *at;

	if (r->bad || size > r->size - r->offset) {
		r->bad = true;
		return NULL;
	}
	at = r->data + r->offset;
	r->offset += size;
	return at;
}

/* Of 1 to 8 bytes. */
static inline uint64_t read_big_endian(struct reader *r, size_t size)
{
	const uint8_t *at = read_lend(r, size);
	uint64_t big = 0;

	if (!at)
		return 0;
	memcpy(&big, at, size);
	return be64toh(big) >> (64 - 8 * size);
}

static inline uint8_t read_u8(struct reader *r)
{
	return (uint8_t)read_big_endian(r, 1);
}

static inline uint16_t read_u16(struct reader *r)
{
	return (uint16_t)read_big_endian(r, 2);
}

static inline uint32_t read_u32(struct reader *r)
{
	return (uint32_t)read_big_endian(r, 4);
}

static inline uint64_t read_u64(struct reader *r)
{
	return read_big_endian(r, 8);
}

/* Seven bits a byte, the low ones first, the top bit set on all but the last
 * (unsigned LEB128). Bad when longer than needed or beyond 64 bits: a number
 * has one encoding. */
uint64_t read_varint(struct reader *r);
/* The same; bad when above `max`. */
uint64_t read_varint_max(struct reader *r, uint64_t max);
/* Copy exactly `size` bytes; zeros when there are not as many left. */
void read_copy(struct reader *r, void *out, size_t size);
/* A u32 length followed by that many bytes; bad when above `max`. */
struct bytes read_blob(struct reader *r, size_t max);

static inline size_t reader_left(const struct reader *r)
{
	return r->bad ? 0 : r->size - r->offset;
}

/* All read, nothing left, nothing wrong. */
static inline bool reader_done(const struct reader *r)
{
	return !r->bad && r->offset == r->size;
}

static inline void writer_init(struct writer *w, void *data, size_t capacity)
{
	w->data = data;
	w->capacity = capacity;
	w->size = 0;
	w->bad = false;
}

static inline void write_bytes(struct writer *w, const void *data, size_t size)
{
	if (w->bad || size > w->capacity - w->size) {
		w->bad = true;
		return;
	}
	w->size += size;
	if (size > 0)
		memcpy(w->data + w->size - size, data, size);
}

/* Of 1 to 8 bytes. */
static inline void write_big_endian(struct writer *w, uint64_t v, size_t size)
{
	const uint64_t big = htobe64(v << (64 - 8 * size));

	write_bytes(w, &big, size);
}

static inline void write_u8(struct writer *w, uint8_t v)
{
	write_big_endian(w, v, 1);
}

static inline void write_u16(struct writer *w, uint16_t v)
{
	write_big_endian(w, v, 2);
}

static inline void write_u32(struct writer *w, uint32_t v)
{
	write_big_endian(w, v, 4);
}

static inline void write_u64(struct writer *w, uint64_t v)
{
	write_big_endian(w, v, 8);
}

#define VARINT_BYTES_MAX 10
static inline void write_varint(struct writer *w, uint64_t v)
{
	const size_t size = (size_t)(70 - __builtin_clzll(v | 1)) / 7;
	uint8_t *to;

	if (w->bad || size > w->capacity - w->size) {
		w->bad = true;
		return;
	}
	to = w->data + w->size;
	w->size += size;
	for (; v >= 0x80; v >>= 7)
		*to++ = (uint8_t)(v | 0x80);
	*to = (uint8_t)v;
}

void write_blob(struct writer *w, const void *data, size_t size);

/* CRC-32C (Castagnoli), for records in files; `crc` is 0 at the start. */
uint32_t crc32c(uint32_t crc, const void *data, size_t size);

#endif
