#include "governance/authority/roll_state.h"

#include "governance/internal.h"

void roll_record_write(struct writer *w, const struct governance *g)
{
	const struct roll_state *s = &g->roll_state;

	write_u64(w, s->protected_ms);
	write_u64(w, s->founding_end_ms);
	write_u32(w, s->founder);
	write_u32(w, g->accounts.founding_count);
	for (uint32_t i = 0; i < s->halt_count; i++) {
		write_u64(w, s->halts[i].since_ms);
		write_u64(w, s->halts[i].length_ms);
	}
}

enum err roll_record_load(struct governance *g, struct reader *key,
			  struct bytes value, struct err_text *text)
{
	struct roll_state *s = &g->roll_state;
	uint64_t end_ms = 0;
	struct reader r;

	reader_init(&r, value.data, value.size);
	s->protected_ms = g->accounts.listed_after_ms = read_u64(&r);
	s->founding_end_ms = read_u64(&r);
	s->founder = read_u32(&r);
	g->accounts.founding_count = read_u32(&r);
	while (!r.bad && reader_left(&r) > 0 &&
	       s->halt_count < ROLL_HALTS_MAX) {
		struct roll_halt *h = &s->halts[s->halt_count++];

		h->since_ms = read_u64(&r);
		h->length_ms = read_u64(&r);
		r.bad |= h->since_ms < end_ms ||
			 h->length_ms > UINT64_MAX - h->since_ms;
		end_ms = later(h->since_ms, h->length_ms);
	}
	if (!reader_done(key) || !reader_done(&r) || s->protected_ms == 0)
		return err_set(text, ERR_DATA_DAMAGED,
			       "governance state: the roll record is invalid");
	return ERR_OK;
}

bool roll_record_fits(const struct governance *g)
{
	return g->accounts.founding_count <= g->accounts.count &&
	       (g->roll_state.founding_end_ms == 0 ||
		g->roll_state.founder < g->accounts.count);
}
