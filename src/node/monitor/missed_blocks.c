#include "node/monitor/missed_blocks.h"

#include <string.h>

/* After this many failed leader slots, assume that the others do not receive
 * our messages. A single slot can fail by chance. */
#define TURNS_UNHEARD 2u

static bool is_judged(const struct missed_blocks *a, uint64_t view)
{
	return a->from_view > 0 && view >= a->from_view;
}

static struct own_vote *vote_of(struct missed_blocks *a, uint64_t view)
{
	return &a->votes[view % CONSENSUS_DEFAULT_WINDOW];
}

void missed_blocks_begin(struct missed_blocks *a, uint64_t view)
{
	if (a->from_view == 0)
		a->from_view = view;
}

void missed_blocks_turn(struct missed_blocks *a, bool has_seat)
{
	memset(a->votes, 0, sizeof(a->votes));
	a->from_view = has_seat && a->from_view > 0 ? 1 : 0;
	if (has_seat)
		return;
	a->turns_unheard = 0;
	a->consecutive = 0;
}

void missed_blocks_vote(struct missed_blocks *a, const struct statement *s,
			uint64_t time_ms)
{
	struct own_vote *v = vote_of(a, s->view);

	if (s->kind == VOTE_NULLIFY || s->view < v->view ||
	    (s->view == v->view && hash_equal(&v->digest, &s->digest)))
		return;
	*v = (struct own_vote){s->view, time_ms, s->digest};
}

void missed_blocks_turn_failed(struct missed_blocks *a, uint64_t view,
			       bool is_alone)
{
	if (!is_judged(a, view))
		return;
	a->turns_failed++;
	if (is_alone && a->turns_unheard < TURNS_UNHEARD)
		a->turns_unheard++;
}

void missed_blocks_vote_was_needed(struct missed_blocks *a)
{
	a->turns_unheard = 0;
}

bool missed_blocks_is_heard(const struct missed_blocks *a)
{
	return a->turns_unheard < TURNS_UNHEARD;
}

static uint64_t judged_count(const struct missed_blocks *a)
{
	return a->signed_blocks + a->missed_blocks;
}

void missed_blocks_block(struct missed_blocks *a, const struct block_header *h,
			 const struct hash *digest, bool is_own,
			 uint64_t grace_ms)
{
	const struct own_vote *v = vote_of(a, h->view);
	const bool voted = v->view == h->view && hash_equal(&v->digest, digest);
	const bool in_time = voted && v->time_ms <= h->time_ms + grace_ms;
	/* The first late vote counts, because a leader can backdate its block
	 * as far as the previous block's time. */
	const bool counts = in_time || (voted && !a->lagged);
	enum strip_mark mark = STRIP_MISSED;

	if (!is_judged(a, h->view))
		return;
	/* If this validator did not vote in time, its failed leader slots have
	 * another cause than lost messages. */
	if (is_own || !in_time)
		a->turns_unheard = 0;
	a->lagged = !is_own && !in_time;
	if (is_own)
		mark = STRIP_PROPOSED;
	else if (counts && missed_blocks_is_heard(a))
		mark = STRIP_SIGNED;
	a->strip[judged_count(a) % STRIP_BLOCKS] =
		(struct strip_block){h->height, mark};
	a->turns_made += is_own;
	if (mark == STRIP_MISSED) {
		a->missed_blocks++;
		a->consecutive++;
		return;
	}
	a->signed_blocks++;
	a->consecutive = 0;
	a->last_signed = h->height;
}

size_t missed_blocks_strip(const struct missed_blocks *a,
			   struct strip_block out[STRIP_BLOCKS])
{
	const uint64_t end = judged_count(a);
	size_t count = 0;

	for (uint64_t i = end > STRIP_BLOCKS ? end - STRIP_BLOCKS : 0; i < end;
	     i++)
		out[count++] = a->strip[i % STRIP_BLOCKS];
	return count;
}
