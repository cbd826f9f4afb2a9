#include "governance/voting/marks.h"

#include "governance/types.h"

_Static_assert(COUNT_OPTIONS_MAX == UINT8_MAX + 1,
	       "ascending one-byte options cannot overflow the list");

/* Nearly every value is a single byte. */
static uint32_t read_value(struct reader *r)
{
	if (reader_left(r) > 0 && r->data[r->offset] < 0x80)
		return r->data[r->offset++];
	return (uint32_t)read_varint_max(r, UINT32_MAX);
}

enum err marks_decode(struct marks *out, struct bytes encoded,
		      struct err_text *why)
{
	uint32_t lowest = 0;
	struct reader r;

	out->count = 0;
	reader_init(&r, encoded.data, encoded.size);
	while (reader_left(&r) > 0) {
		const uint32_t option = read_u8(&r);
		const uint32_t value = read_value(&r);

		if (option < lowest)
			return err_set(why, ERR_MALFORMED,
				       "the mark for option %u is repeated or "
				       "not in ascending order",
				       option + 1);
		if (r.bad || value == 0)
			return err_set(why, ERR_MALFORMED,
				       "the mark for option %u needs a minimal "
				       "LEB128 value from 1 to 4294967295",
				       option + 1);
		out->list[out->count++] = (struct count_mark){option, value};
		lowest = option + 1;
	}
	return ERR_OK;
}

enum err marks_encode(struct bytes *out, uint8_t buffer[MARKS_BYTES_MAX],
		      const struct count_mark *list, size_t count,
		      struct err_text *why)
{
	const struct count_mark *by_option[COUNT_OPTIONS_MAX] = {NULL};
	struct writer w;

	for (size_t i = 0; i < count; i++) {
		const uint32_t option = list[i].option;

		if (option >= COUNT_OPTIONS_MAX)
			return err_set(why, ERR_MALFORMED,
				       "options are numbered from 1 to %u",
				       COUNT_OPTIONS_MAX);
		if (by_option[option])
			return err_set(why, ERR_MALFORMED,
				       "the ballot marks option %u twice",
				       option + 1);
		by_option[option] = &list[i];
	}
	writer_init(&w, buffer, MARKS_BYTES_MAX);
	for (uint32_t option = 0; option < COUNT_OPTIONS_MAX; option++) {
		if (!by_option[option] || by_option[option]->value == 0)
			continue;
		write_u8(&w, (uint8_t)option);
		write_varint(&w, by_option[option]->value);
	}
	*out = (struct bytes){buffer, w.size};
	return ERR_OK;
}

enum err marks_check_form(uint32_t choice, struct bytes encoded,
			  struct err_text *why)
{
	struct marks marks;

	if (encoded.size == 0)
		return ERR_OK;
	if (choice != CHOICE_FOR)
		return err_set(why, ERR_MALFORMED,
			       "only a ballot with the choice \"for\" can mark "
			       "options");
	return marks_decode(&marks, encoded, why);
}
