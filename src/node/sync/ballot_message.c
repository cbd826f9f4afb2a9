#include "node/sync/ballot_message.h"

static void write_name(struct writer *w, const struct vote_place *place)
{
	write_u8(w, place->kind);
	write_u32(w, place->account);
}

static void read_name(struct reader *r, struct vote_place *out)
{
	out->kind = read_u8(r);
	out->account = read_u32(r);
	r->bad |= out->kind != RECORD_BALLOT && out->kind != RECORD_CARRIED;
}

void ballot_message_place_write(struct writer *w,
				const struct vote_place *place)
{
	write_u32(w, place->number);
	write_name(w, place);
}

void ballot_message_place_read(struct reader *r, struct vote_place *out)
{
	out->number = read_u32(r);
	read_name(r, out);
}

static bool add_record(void *context, const struct vote_place *place,
		       struct bytes value)
{
	struct writer *w = context;

	write_name(w, place);
	write_varint(w, value.size);
	write_bytes(w, value.data, value.size);
	return !w->bad && w->size < BALLOT_MESSAGE_BYTES_FULL;
}

enum err ballot_message_fill(struct writer *w, struct store *s,
			     struct vote_place from)
{
	enum err e = ballot_index_each(s, from, add_record, w);

	return w->bad ? ERR_DATA_DAMAGED : e;
}

bool ballot_message_each(struct bytes piece, vote_visit *visit, void *context)
{
	struct vote_place place;
	struct reader r;

	reader_init(&r, piece.data, piece.size);
	ballot_message_place_read(&r, &place);
	while (!r.bad && reader_left(&r) > 0 &&
	       r.offset < BALLOT_MESSAGE_BYTES_FULL) {
		struct bytes value;

		read_name(&r, &place);
		value.size =
			(size_t)read_varint_max(&r, BALLOT_MESSAGE_BYTES_MAX);
		value.data = read_lend(&r, value.size);
		if (r.bad || !visit(context, &place, value))
			return false;
	}
	return reader_done(&r);
}
