#include "node/driver/payload_record.h"

#include <string.h>

#define KIND	   128u
#define BARE_BYTES 9u

/* XOR with a SplitMix64 stream, low byte first. The mask need not be
 * cryptographic, because whoever chooses the bytes cannot read the log. */
static void mask(uint8_t *data, size_t size, uint64_t seed)
{
	for (size_t at = 0; at < size;) {
		uint64_t z;

		seed += UINT64_C(0x9e3779b97f4a7c15);
		z = (seed ^ seed >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
		z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
		z ^= z >> 31;
		for (unsigned i = 0; i < 8 && at < size; i++)
			data[at++] ^= (uint8_t)(z >> 8 * i);
	}
}

size_t payload_record_write(uint8_t out[SIGNLOG_PAYLOAD_MAX],
			    const struct payload_record *p)
{
	struct writer w;

	writer_init(&w, out, SIGNLOG_PAYLOAD_MAX);
	write_u8(&w, KIND);
	write_u64(&w, p->seed);
	write_u64(&w, p->height);
	write_blob(&w, p->block.data, p->block.size);
	for (uint32_t i = 0; i < p->batch_count; i++) {
		const struct batch_ref *ref = &p->batches[i].ref;

		write_u32(&w, ref->origin);
		write_u64(&w, ref->sequence);
		write_bytes(&w, ref->digest.b, HASH_BYTES);
		write_blob(&w, p->batches[i].raw.data, p->batches[i].raw.size);
	}
	if (w.bad)
		return 0;
	mask(out + BARE_BYTES, w.size - BARE_BYTES, p->seed);
	return w.size;
}

bool payload_record_read(struct payload_record *out,
			 uint8_t room[SIGNLOG_PAYLOAD_MAX], struct bytes record)
{
	struct reader r;

	if (!payload_record_is(record) || record.size < BARE_BYTES ||
	    record.size > SIGNLOG_PAYLOAD_MAX)
		return false;
	memcpy(room, record.data, record.size);
	reader_init(&r, room + 1, record.size - 1);
	out->seed = read_u64(&r);
	mask(room + BARE_BYTES, record.size - BARE_BYTES, out->seed);
	out->height = read_u64(&r);
	out->block = read_blob(&r, SIGNLOG_PAYLOAD_MAX);
	out->batch_count = 0;
	while (!r.bad && reader_left(&r) > 0 &&
	       out->batch_count < PAYLOAD_RECORD_BATCHES) {
		const uint32_t i = out->batch_count++;
		struct batch_ref *ref = &out->batches[i].ref;

		ref->origin = read_u32(&r);
		ref->sequence = read_u64(&r);
		read_copy(&r, ref->digest.b, HASH_BYTES);
		out->batches[i].raw = read_blob(&r, SIGNLOG_PAYLOAD_MAX);
	}
	return reader_done(&r) && out->block.size >= BLOCK_HEADER_BYTES;
}

bool payload_record_is(struct bytes record)
{
	return record.size > 0 && record.data[0] == KIND;
}
