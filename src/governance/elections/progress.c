/* The progress record of an election, and its tie order. */
#include "governance/elections/progress.h"

#include "counting/encoding.h"
#include "governance/internal.h"

#include <string.h>

const struct election_progress *
governance_election_progress(const struct governance *g, uint32_t number)
{
	const struct entry *e = entry_of(g, number);

	return e ? e->progress : NULL;
}

void progress_record_write(struct writer *w, const struct election_progress *p)
{
	write_u16(w, (uint16_t)p->options);
	write_bytes(w, p->tie_order, p->options);
	write_u64(w, p->work);
	write_u8(w, p->counted);
	if (p->counted) {
		count_list_write(w, &p->winners);
		write_bytes(w, p->result_hash.b, HASH_BYTES);
	}
}

enum err progress_record_read(struct election_progress *out, struct bytes value)
{
	struct count_list order;
	struct reader r;
	uint8_t counted;

	memset(out, 0, sizeof(*out));
	reader_init(&r, value.data, value.size);
	count_list_read(&r, &order, COUNT_OPTIONS_MAX);
	if (order.count == 0 || !count_list_is_valid(&order, order.count))
		return ERR_DATA_DAMAGED;
	out->options = order.count;
	memcpy(out->tie_order, order.options, order.count);
	out->work = read_u64(&r);
	counted = read_u8(&r);
	out->counted = counted == 1;
	if (out->counted) {
		count_list_read(&r, &out->winners, out->options);
		read_copy(&r, out->result_hash.b, HASH_BYTES);
	}
	return reader_done(&r) && counted <= 1 ? ERR_OK : ERR_DATA_DAMAGED;
}

void progress_result_hash(struct hash *out, struct bytes encoded)
{
	hash_bytes(out, "bcai-gov/count-result/1", encoded.data, encoded.size);
}

void progress_draw_tie_order(struct election_progress *p, const struct hash *id,
			     const struct hash *block)
{
	struct hash lots[COUNT_OPTIONS_MAX];
	uint8_t *order = p->tie_order;

	for (uint32_t i = 0; i < p->options; i++) {
		const uint8_t option = (uint8_t)i;
		uint32_t at = i;
		struct hasher h;

		hasher_init(&h, "bcai-gov/tie-order/1");
		hasher_add(&h, id->b, HASH_BYTES);
		hasher_add(&h, block->b, HASH_BYTES);
		hasher_add(&h, &option, 1);
		hasher_final(&h, &lots[i]);
		for (; at > 0 &&
		       memcmp(lots[order[at - 1]].b, lots[i].b, HASH_BYTES) > 0;
		     at--)
			order[at] = order[at - 1];
		order[at] = option;
	}
}
