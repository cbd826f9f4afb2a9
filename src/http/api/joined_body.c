#include "http/api/joined_body.h"

#include "base/arena.h"
#include "base/assert.h"

#include <stdlib.h>
#include <string.h>
#include <zlib.h>

/* Below this size, setting up the compressor costs more than it saves. */
#define COMPRESSED_BYTES_MIN 2048U
#define MEMORY_LEVEL	     8
#define FLUSH_BYTES	     16U

static void add_little_endian(struct buffer *out, uint32_t value, unsigned size)
{
	for (unsigned i = 0; i < size; i++)
		buffer_add(out, &(uint8_t){(uint8_t)(value >> 8 * i)}, 1);
}

/* An uncompressed block: RFC 1951 3.2.4. */
static void add_stored(struct joined_body *body, const char *data, size_t size,
		       bool is_last)
{
	assert(size <= UINT16_MAX);
	add_little_endian(body->out, is_last, 1);
	add_little_endian(body->out, (uint32_t)size, 2);
	add_little_endian(body->out, ~(uint32_t)size, 2);
	buffer_add(body->out, data, size);
	body->crc = (uint32_t)crc32_z(body->crc, (const Bytef *)data, size);
	body->size += (uint32_t)size;
}

/* Z_SYNC_FLUSH ends on a byte boundary, and marks no block as the last. */
static void compress_part(struct buffer *part)
{
	z_stream z = {.next_in = (Bytef *)part->data,
		      .avail_in = (uInt)part->size};

	if (deflateInit2(&z, Z_BEST_SPEED, Z_DEFLATED, -MAX_WBITS, MEMORY_LEVEL,
			 Z_DEFAULT_STRATEGY) != Z_OK)
		mem_exhausted();
	z.avail_out = (uInt)deflateBound(&z, part->size) + FLUSH_BYTES;

	uint8_t *packed = z.next_out = mem_alloc(z.avail_out);
	const int code = deflate(&z, Z_SYNC_FLUSH);

	assert(code == Z_OK && z.avail_in == 0 && z.avail_out > 0);
	part->blocks.data = mem_resize(packed, z.total_out);
	part->blocks.size = z.total_out;
	part->blocks.crc =
		(uint32_t)crc32_z(0, (const Bytef *)part->data, part->size);
	deflateEnd(&z);
}

struct joined_body joined_body_begin(bool is_gzip)
{
	/* RFC 1952 2.3, without a time or an operating system. */
	static const uint8_t HEADER[10] = {0x1f, 0x8b, Z_DEFLATED, [9] = 0xff};

	return (struct joined_body){
		.out = buffer_new(HEADER, is_gzip ? sizeof(HEADER) : 0),
		.is_gzip = is_gzip};
}

void joined_body_add_text(struct joined_body *body, const char *text)
{
	if (body->is_gzip)
		add_stored(body, text, strlen(text), false);
	else
		buffer_add_text(body->out, text);
}

void joined_body_add(struct joined_body *body, struct buffer *part)
{
	if (!body->is_gzip) {
		buffer_add(body->out, part->data, part->size);
		return;
	}
	if (part->size < COMPRESSED_BYTES_MIN) {
		add_stored(body, part->data, part->size, false);
		return;
	}
	if (!part->blocks.data)
		compress_part(part);
	buffer_add(body->out, part->blocks.data, part->blocks.size);
	body->crc = (uint32_t)crc32_combine(body->crc, part->blocks.crc,
					    (z_off_t)part->size);
	body->size += (uint32_t)part->size;
}

struct buffer *joined_body_end(struct joined_body *body)
{
	if (body->is_gzip) {
		add_stored(body, "", 0, true);
		add_little_endian(body->out, body->crc, 4);
		add_little_endian(body->out, body->size, 4);
	}
	return body->out;
}
