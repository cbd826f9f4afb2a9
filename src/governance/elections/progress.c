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

bool governance_election_is_doubtful(const struct governance *g,
				     uint32_t number)
{
	const struct election_progress *p =
		governance_election_progress(g, number);

	return p && !p->terms.apply && !p->seen_supported;
}

const char *shortfall_name(uint32_t shortfall)
{
	static const char *const NAMES[] = {NULL,      "tally", "majority",
					    "minimum", "cost",	"allowance",
					    "recounts"};

	return shortfall <= SHORTFALL_RECOUNTS ? NAMES[shortfall] : NULL;
}

const char *payout_name(uint32_t payout)
{
	static const char *const NAMES[] = {NULL, "pending", "paid", "unpaid",
					    "unknown"};

	return payout <= PAYOUT_UNKNOWN ? NAMES[payout] : NULL;
}

/* Clients of protocol version 9 would misread such a result. They refuse the
 * extension, and can read every other record. */
static bool has_extension(const struct election_progress *p)
{
	for (uint32_t i = 0; i < p->options; i++)
		if (p->shortfalls.reason[i] || p->payouts[i])
			return true;
	return false;
}

static void write_extension(struct writer *w, const struct election_progress *p)
{
	write_u64(w, p->shortfalls.voted);
	for (uint32_t i = 0; i < p->options; i++) {
		write_u8(w, p->payouts[i]);
		write_u8(w, p->shortfalls.reason[i]);
		if (p->shortfalls.reason[i])
			write_u64(w, p->shortfalls.support[i]);
	}
}

static void read_extension(struct reader *r, struct election_progress *p)
{
	struct shortfalls *s = &p->shortfalls;

	s->voted = read_u64(r);
	for (uint32_t i = 0; !r->bad && i < p->options; i++) {
		const bool won =
			memchr(p->winners.options, (int)i, p->winners.count);

		p->payouts[i] = read_u8(r);
		s->reason[i] = read_u8(r);
		if (s->reason[i])
			s->support[i] = read_u64(r);
		r->bad |= p->payouts[i] > (won ? PAYOUT_UNKNOWN : 0) ||
			  s->reason[i] > (won ? 0 : SHORTFALL_RECOUNTS) ||
			  s->support[i] > s->voted;
	}
	r->bad |= !has_extension(p);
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
		if (has_extension(p))
			write_extension(w, p);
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
		if (!reader_done(&r))
			read_extension(&r, out);
	}
	return reader_done(&r) && counted <= 1 ? ERR_OK : ERR_DATA_DAMAGED;
}

void count_terms_write(struct writer *w, const struct count_terms *terms)
{
	write_u16(w, terms->min_support_bp);
	write_bytes(w, terms->opening_block.b, HASH_BYTES);
}

bool count_terms_read(struct election_progress *p, const struct hash *id,
		      struct bytes value)
{
	struct count_terms *terms = &p->terms;
	struct election_progress drawn = *p;
	struct reader r;

	reader_init(&r, value.data, value.size);
	terms->apply = true;
	terms->min_support_bp = read_u16(&r);
	read_copy(&r, terms->opening_block.b, HASH_BYTES);
	if (!hash_is_zero(&terms->opening_block))
		progress_draw_tie_order(&drawn, id, &terms->opening_block);
	return reader_done(&r) && terms->min_support_bp < BP_ONE &&
	       memcmp(drawn.tie_order, p->tie_order, p->options) == 0;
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
