#include "node/driver/awaited.h"

#include "base/bytes.h"

void awaited_note_lag(struct awaited_batches *a, uint64_t now_ms)
{
	a->lags_until_ms = now_ms + AWAITED_LAG_MS;
}

static uint64_t wait_ms(const struct awaited_batch *b,
			struct awaited_facts facts, bool lags)
{
	if (lags && facts.is_origin_up && facts.is_coming &&
	    facts.transit_ms < AWAITED_COMING_MS)
		return AWAITED_COMING_MS;
	return b->is_requested || facts.is_origin_up ? facts.transit_ms : 0;
}

bool awaited_claim(struct awaited_batches *a, const struct hash *digest,
		   struct awaited_facts facts, uint64_t now_ms)
{
	struct reader r;

	reader_init(&r, digest->b, HASH_BYTES);

	const uint64_t id = read_u64(&r);
	struct awaited_batch *b = &a->batches[id % AWAITED_MAX];

	/* Two batches that displaced each other would wait forever. */
	if (b->id != id && b->id != 0 &&
	    now_ms < b->since_ms + 2 * (uint64_t)AWAITED_COMING_MS)
		return true;
	if (b->id != id)
		*b = (struct awaited_batch){.id = id, .since_ms = now_ms};
	if (now_ms < b->since_ms + wait_ms(b, facts, now_ms < a->lags_until_ms))
		return false;
	b->is_requested = true;
	b->since_ms = now_ms;
	return true;
}
