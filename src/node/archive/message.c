#include "node/archive/message.h"

#include "base/assert.h"
#include "base/hex.h"

#include <string.h>

bool archive_question_equal(const struct archive_question *a,
			    const struct archive_question *b)
{
	return a->topic == b->topic && a->height == b->height &&
	       a->count == b->count && a->begins == b->begins &&
	       a->ends == b->ends && hash_equal(&a->id, &b->id);
}

bool archive_question_set_id(struct archive_question *q, const char *begins,
			     const char *ends)
{
	char hex[HASH_HEX_BYTES] = "";

	assert(strlen(begins) <= ARCHIVE_DIGITS &&
	       strlen(ends) <= ARCHIVE_DIGITS);
	q->begins = (uint8_t)strlen(begins);
	q->ends = (uint8_t)strlen(ends);
	memset(hex, '0', ARCHIVE_DIGITS);
	memcpy(hex, begins, q->begins);
	memcpy(hex + ARCHIVE_DIGITS - q->ends, ends, q->ends);
	return hex_fits(hex, begins, ends) &&
	       hex_decode(q->id.b, HASH_BYTES, hex, ARCHIVE_DIGITS);
}

static bool same_digits(const struct hash *a, const struct hash *b, size_t from,
			size_t to)
{
	for (size_t i = from; i < to; i++)
		if ((a->b[i / 2] ^ b->b[i / 2]) & (i % 2 ? 0x0f : 0xf0))
			return false;
	return true;
}

bool archive_id_begins(const struct archive_question *q, const struct hash *id)
{
	return same_digits(&q->id, id, 0, q->begins);
}

bool archive_id_fits(const struct archive_question *q, const struct hash *id)
{
	return archive_id_begins(q, id) &&
	       same_digits(&q->id, id, ARCHIVE_DIGITS - (size_t)q->ends,
			   ARCHIVE_DIGITS);
}

void archive_request_write(struct writer *w, const struct archive_message *m)
{
	const struct archive_question *q = &m->question;

	write_u8(w, q->topic);
	write_u64(w, q->height);
	write_u8(w, q->count);
	write_bytes(w, q->id.b, HASH_BYTES);
	write_u8(w, q->begins);
	write_u8(w, q->ends);
	write_u32(w, m->offset);
}

void archive_answer_write(struct writer *w, const struct archive_message *m)
{
	archive_request_write(w, m);
	write_u8(w, m->status);
	write_u32(w, m->total);
	write_bytes(w, m->piece.data, m->piece.size);
}

static bool read_request(struct reader *r, struct archive_message *m)
{
	struct archive_question *q = &m->question;

	memset(m, 0, sizeof(*m));
	q->topic = read_u8(r);
	q->height = read_u64(r);
	q->count = read_u8(r);
	read_copy(r, q->id.b, HASH_BYTES);
	q->begins = read_u8(r);
	q->ends = read_u8(r);
	m->offset = read_u32(r);
	return q->height <= INT64_MAX && q->count <= ARCHIVE_BLOCKS_MAX &&
	       q->begins <= ARCHIVE_DIGITS && q->ends <= ARCHIVE_DIGITS;
}

bool archive_request_read(struct archive_message *m, struct bytes body)
{
	struct reader r;

	reader_init(&r, body.data, body.size);
	return read_request(&r, m) && reader_done(&r);
}

size_t archive_piece_size(const struct archive_message *m)
{
	size_t left = m->total - m->offset;

	return left < ARCHIVE_PIECE_BYTES ? left : ARCHIVE_PIECE_BYTES;
}

bool archive_answer_read(struct archive_message *m, struct bytes body)
{
	struct reader r;

	reader_init(&r, body.data, body.size);
	if (!read_request(&r, m))
		return false;
	m->status = read_u8(&r);
	m->total = read_u32(&r);
	if (m->status != ARCHIVE_HERE)
		return m->status <= ARCHIVE_NONE && reader_done(&r);
	if (m->total > ARCHIVE_DOCUMENT_BYTES || m->offset > m->total)
		return false;
	m->piece.size = archive_piece_size(m);
	m->piece.data = read_lend(&r, m->piece.size);
	return reader_done(&r);
}

bool archive_places_read(struct archive_places *out,
			 const struct archive_question *q, struct bytes raw)
{
	struct reader r;

	reader_init(&r, raw.data, raw.size);
	out->count = 0;
	while (reader_left(&r) > 0 && out->count < ARCHIVE_PLACES_MAX) {
		struct archive_place *p = &out->list[out->count++];

		read_copy(&r, p->id.b, HASH_BYTES);
		p->height = read_u64(&r);
		if (p->height == 0 || p->height > q->height ||
		    !archive_id_fits(q, &p->id))
			return false;
	}
	return reader_done(&r);
}
