/* Encoding and decoding of results (SPEC counting 11). */
#include "counting/encoding.h"

#include "base/arena.h"

#include <stdlib.h>

#define RESULT_BOUNDED	1U
#define RESULT_TOTALS	2U
#define RESULT_PAIRWISE 4U
#define ROUND_VOTES	1U
#define ROUND_AMOUNT	2U

#define DECIMALS_MAX	   9U
#define SHARE_DECIMALS_MAX 37U

static void write_figure(struct writer *w, unsigned __int128 value)
{
	for (; value >= 0x80; value >>= 7)
		write_u8(w, (uint8_t)(value | 0x80));
	write_u8(w, (uint8_t)value);
}

static void write_figures(struct writer *w, const unsigned __int128 *values,
			  uint32_t count)
{
	for (uint32_t i = 0; i < count; i++)
		write_figure(w, values[i]);
}

void count_list_write(struct writer *w, const struct count_list *list)
{
	write_u16(w, (uint16_t)list->count);
	write_bytes(w, list->options, list->count);
}

static void write_round(struct writer *w, const struct count_round *round,
			uint32_t options)
{
	write_varint(w, (round->votes ? ROUND_VOTES : 0) |
				(round->has_amount ? ROUND_AMOUNT : 0));
	write_varint(w, round->step);
	write_varint(w, round->reason);
	write_varint(w, round->tie);
	write_varint(w,
		     round->option == COUNT_NO_OPTION ? 0 : round->option + 1);
	count_list_write(w, &round->elected);
	count_list_write(w, &round->excluded);
	if (round->votes) {
		write_figures(w, round->votes, options);
		write_figure(w, round->quota);
		write_figure(w, round->exhausted);
	}
	if (round->has_amount)
		write_figure(w, round->amount);
}

void count_result_write(struct writer *w, const struct count_result *result,
			uint32_t options)
{
	write_varint(w, (result->bounded ? RESULT_BOUNDED : 0) |
				(result->totals ? RESULT_TOTALS : 0) |
				(result->pairwise ? RESULT_PAIRWISE : 0));
	write_varint(w, options);
	write_varint(w, result->ballots);
	write_varint(w, result->weight);
	write_varint(w, result->decimals);
	write_varint(w, result->spent);
	write_figure(w, result->share);
	write_varint(w, result->share_decimals);
	count_list_write(w, &result->winners);
	if (result->totals)
		write_figures(w, result->totals, options);
	for (uint32_t i = 0; result->pairwise && i < options * options; i++)
		write_varint(w, result->pairwise[i]);
	write_varint(w, result->round_count);
	for (uint32_t i = 0; i < result->round_count; i++)
		write_round(w, &result->rounds[i], options);
}

static unsigned __int128 read_figure(struct reader *r)
{
	unsigned __int128 value = 0;

	for (unsigned shift = 0;; shift += 7) {
		uint8_t byte = read_u8(r);

		/* Reject padding, and more than 128 bits. */
		r->bad |=
			(shift > 0 && byte == 0) || (shift == 126 && byte > 3);
		value |= (unsigned __int128)(byte & 0x7f) << shift;
		if (r->bad || byte < 0x80)
			return value;
	}
}

static unsigned __int128 *read_figures(struct reader *r, uint32_t count)
{
	unsigned __int128 *values = mem_take(count * sizeof(*values));

	for (uint32_t i = 0; i < count; i++)
		values[i] = read_figure(r);
	return values;
}

static uint32_t read_small(struct reader *r, uint32_t max)
{
	uint64_t value = read_varint_max(r, max);

	return r->bad ? 0 : (uint32_t)value;
}

bool count_list_is_valid(const struct count_list *list, uint32_t options)
{
	bool seen[COUNT_OPTIONS_MAX] = {0};

	for (uint32_t i = 0; i < list->count; i++) {
		if (list->options[i] >= options || seen[list->options[i]])
			return false;
		seen[list->options[i]] = true;
	}
	return true;
}

void count_list_read(struct reader *r, struct count_list *out, uint32_t options)
{
	uint32_t count = read_u16(r);

	r->bad |= count > COUNT_OPTIONS_MAX;
	out->count = r->bad ? 0 : count;
	read_copy(r, out->options, out->count);
	r->bad |= !count_list_is_valid(out, options);
}

static void read_round(struct reader *r, struct count_round *out,
		       uint32_t options)
{
	uint32_t flags = read_small(r, ROUND_VOTES | ROUND_AMOUNT);
	uint32_t option;

	out->step = (enum count_step)read_small(r, COUNT_STEP_ELECT);
	out->reason =
		(enum count_reason)read_small(r, COUNT_REASON_DEFAULT_WINS);
	out->tie = (enum count_tie)read_small(r, COUNT_TIE_ORDER);
	option = read_small(r, options);
	out->option = option == 0 ? COUNT_NO_OPTION : option - 1;
	count_list_read(r, &out->elected, options);
	count_list_read(r, &out->excluded, options);
	if (flags & ROUND_VOTES) {
		out->votes = read_figures(r, options);
		out->quota = read_figure(r);
		out->exhausted = read_figure(r);
	}
	out->has_amount = (flags & ROUND_AMOUNT) != 0;
	if (out->has_amount)
		out->amount = read_figure(r);
}

static uint64_t *read_pairwise(struct reader *r, size_t options)
{
	uint64_t *table = mem_take(options * options * sizeof(*table));

	for (size_t i = 0; i < options * options; i++)
		table[i] = read_varint_max(r, COUNT_WEIGHT_MAX);
	return table;
}

enum err count_result_read(struct count_result *out, uint32_t options,
			   struct bytes encoded)
{
	struct reader r;
	uint32_t flags;

	reader_init(&r, encoded.data, encoded.size);
	flags = read_small(&r,
			   RESULT_BOUNDED | RESULT_TOTALS | RESULT_PAIRWISE);
	*out = (struct count_result){.bounded = (flags & RESULT_BOUNDED) != 0};
	if (options == 0 || read_small(&r, COUNT_OPTIONS_MAX) != options)
		return ERR_DATA_DAMAGED;
	out->ballots = read_small(&r, COUNT_BALLOTS_MAX);
	out->weight = read_varint_max(&r, COUNT_WEIGHT_MAX);
	out->decimals = read_small(&r, DECIMALS_MAX);
	out->spent = read_varint_max(&r, COUNT_MONEY_MAX);
	out->share = read_figure(&r);
	out->share_decimals = read_small(&r, SHARE_DECIMALS_MAX);
	count_list_read(&r, &out->winners, options);
	if (flags & RESULT_TOTALS)
		out->totals = read_figures(&r, options);
	if (flags & RESULT_PAIRWISE)
		out->pairwise = read_pairwise(&r, options);
	out->round_count = read_small(&r, 2 * options + 2);
	if (out->round_count > 0)
		out->rounds =
			mem_alloc(out->round_count * sizeof(*out->rounds));
	for (uint32_t i = 0; i < out->round_count; i++)
		read_round(&r, &out->rounds[i], options);
	if (reader_done(&r))
		return ERR_OK;
	count_result_fini(out);
	return ERR_DATA_DAMAGED;
}

void count_result_fini(struct count_result *decoded)
{
	for (uint32_t i = 0; i < decoded->round_count; i++)
		free(decoded->rounds[i].votes);
	free(decoded->rounds);
	free(decoded->totals);
	free(decoded->pairwise);
	*decoded = (struct count_result){0};
}
