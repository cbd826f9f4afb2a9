#include "db/availability_scan.h"

#include "base/arena.h"
#include "db/blockstore.h"
#include "ledger/epochs.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* More than an idle network makes in a minute by default, so that its history
 * is never sampled. */
#define SAMPLE_BLOCKS_MIN 16U

/* One call of availability_scan_read. */
struct interval {
	struct availability_scan *scan;
	struct availability_tally *tally;
	uint64_t from_ms, to_ms;
	struct err_text *text;
};

/* --- Tallies --- */

/* Epochs are added in ascending order, each with all its validators. */
static void add_times(struct availability_tally *t,
		      const struct availability_times *times)
{
	const struct availability_times *last =
		t->count > 0 ? &t->list[t->count - 1] : NULL;

	if (last && last->epoch == times->epoch &&
	    last->index >= times->index) {
		struct availability_times *sum =
			&t->list[t->count - 1 - (last->index - times->index)];

		sum->filled_ms += times->filled_ms;
		sum->missed_ms += times->missed_ms;
		return;
	}
	t->list = mem_grow(t->list, t->count * sizeof(*times),
			   (t->count + 1) * sizeof(*times));
	t->list[t->count++] = *times;
}

void availability_tally_add(struct availability_tally *sum,
			    const struct availability_tally *later)
{
	for (size_t i = 0; i < later->count; i++)
		add_times(sum, &later->list[i]);
	sum->halted_ms += later->halted_ms;
	sum->halts += later->halts;
}

void availability_tally_fini(struct availability_tally *t)
{
	free(t->list);
	*t = (struct availability_tally){0};
}

/* --- Blocks --- */

static enum err read_header(const struct interval *in, struct block_header *out,
			    uint64_t height)
{
	const enum err e =
		blockstore_header(in->scan->history->store, out, height);

	return e ? err_set(in->text, e, "block %" PRIu64 " cannot be read",
			   height)
		 : ERR_OK;
}

static enum err move_to(const struct interval *in, const struct block_header *h)
{
	struct availability_scan *s = in->scan;
	const struct availability_history *history = s->history;

	s->block = *h;
	if (s->voters.count > 0 && s->voters.epoch == h->epoch)
		return ERR_OK;
	s->turns_height = 0;
	if (h->epoch >= history->set_count || !history->sets[h->epoch] ||
	    epochs_electorate(&s->voters, history->sets[h->epoch]))
		return err_set(in->text, ERR_DATA_DAMAGED,
			       "block %" PRIu64 " has an unknown validator set",
			       h->height);
	return ERR_OK;
}

/* Move to the last block up to the start of the interval, or else to the first
 * block. */
static enum err seek(const struct interval *in)
{
	uint64_t low = in->scan->first_height, high = in->scan->history->height;
	struct block_header h;
	enum err e;

	while (low < high) {
		const uint64_t middle = high - (high - low) / 2;

		e = read_header(in, &h, middle);
		if (e)
			return e;
		if (h.time_ms <= in->from_ms)
			low = middle;
		else
			high = middle - 1;
	}
	e = read_header(in, &h, low);
	return e ? e : move_to(in, &h);
}

/* --- Turns --- */

static void note_turns(struct availability_scan *s,
		       const struct block_header *h)
{
	if (h->epoch != s->voters.epoch)
		return;
	for (uint32_t back = 1;
	     back < s->voters.count && h->parent_view + back < h->view; back++)
		s->turns[electorate_leader(&s->voters, h->view - back)] =
			TURN_MISSED;
	s->turns[electorate_leader(&s->voters, h->view)] = TURN_FILLED;
}

/* Bring the turns up to the current block. With n validators, the last n blocks
 * cover a turn of each. */
static enum err update_turns(const struct interval *in)
{
	struct availability_scan *s = in->scan;
	const uint64_t height = s->block.height, count = s->voters.count;
	uint64_t next = s->turns_height + 1;

	if (s->turns_height == 0 || height - s->turns_height > count) {
		memset(s->turns, 0, sizeof(s->turns));
		next = height - s->first_height >= count ? height - count + 1
							 : s->first_height;
	}
	for (; next < height; next++) {
		struct block_header h;
		const enum err e = read_header(in, &h, next);

		if (e)
			return e;
		note_turns(s, &h);
	}
	note_turns(s, &s->block);
	s->turns_height = height;
	return ERR_OK;
}

static enum err count_time(const struct interval *in, uint64_t ms)
{
	const struct availability_scan *s = in->scan;
	const enum err e = update_turns(in);

	for (uint32_t i = 0; i < s->voters.count && !e; i++) {
		const struct availability_times times = {
			.epoch = s->voters.epoch,
			.index = i,
			.filled_ms = s->turns[i] == TURN_FILLED ? ms : 0,
			.missed_ms = s->turns[i] == TURN_MISSED ? ms : 0,
		};

		add_times(in->tally, &times);
	}
	return e;
}

/* --- Single blocks --- */

/* Without a heartbeat, an idle network makes no blocks, so only the ledger's
 * event shows that a long gap was a halt. */
static enum err ends_halt(const struct interval *in, bool *out,
			  const struct block_header *next)
{
	const struct availability_history *history = in->scan->history;
	struct stored_event *events = NULL;
	size_t count = 0;
	enum err e;

	*out = next->time_ms - in->scan->block.time_ms > history->halt_limit_ms;
	if (!*out || history->has_heartbeat)
		return ERR_OK;
	*out = false;
	e = blockstore_get_events(history->store, next->height, &events,
				  &count);
	if (e)
		return err_set(in->text, e,
			       "the events of block %" PRIu64 " cannot be read",
			       next->height);
	for (size_t i = 0; i < count; i++)
		*out = *out || events[i].event.kind == EVENT_HALT;
	free(events);
	return ERR_OK;
}

/* Count the part of the gap before `next` that lies in the interval. */
static enum err count_gap(const struct interval *in,
			  const struct block_header *next)
{
	const uint64_t since_ms = in->scan->block.time_ms;
	const bool began_before = since_ms < in->from_ms;
	const uint64_t ms =
		(next->time_ms < in->to_ms ? next->time_ms : in->to_ms) -
		(began_before ? in->from_ms : since_ms);
	bool is_halt;
	const enum err e = ends_halt(in, &is_halt, next);

	if (e || !is_halt)
		return e ? e : count_time(in, ms);
	in->tally->halted_ms += ms;
	if (began_before)
		in->tally->begins_halted = true;
	else
		in->tally->halts++;
	return ERR_OK;
}

/* --- Samples --- */

/* The least power of two that contains a turn of each validator. */
static uint64_t least_stride(const struct availability_scan *s)
{
	uint64_t stride = SAMPLE_BLOCKS_MIN;

	while (stride < s->voters.count)
		stride *= 2;
	return stride;
}

/* Find the last block of a sample that starts at the current block. Its height
 * is 0 if the blocks are too far apart. */
static enum err find_sample(const struct interval *in, struct block_header *end)
{
	struct availability_scan *s = in->scan;
	const struct block_header *start = &s->block;
	const uint64_t least = least_stride(s);

	end->height = 0;
	if (start->height % least != 0 || start->time_ms < in->from_ms)
		return ERR_OK;
	if (s->stride < least)
		s->stride = least;
	for (; s->stride >= least; s->stride /= 2) {
		if (s->stride > s->history->height - start->height)
			continue;

		const enum err e =
			read_header(in, end, start->height + s->stride);

		if (e)
			return e;
		if (end->epoch != start->epoch || end->time_ms > in->to_ms ||
		    end->time_ms - start->time_ms > s->sample_ms)
			continue;
		if (end->time_ms - start->time_ms <= s->sample_ms / 2)
			s->stride *= 2;
		return ERR_OK;
	}
	end->height = 0;
	return ERR_OK;
}

static enum err count_sample(const struct interval *in,
			     const struct block_header *end)
{
	struct availability_scan *s = in->scan;
	const uint64_t ms = end->time_ms - s->block.time_ms;

	/* If no view was skipped, the turns are known without their blocks. */
	if (end->view - s->block.view == end->height - s->block.height) {
		for (uint32_t i = 0; i < s->voters.count; i++)
			s->turns[i] = TURN_FILLED;
		s->turns_height = end->height;
	}
	s->block = *end;
	return count_time(in, ms);
}

/* --- Intervals --- */

/* Count a sample or a gap, and move to its end if that is in the interval. */
static enum err advance(const struct interval *in, bool *is_done)
{
	struct block_header next;
	enum err e = find_sample(in, &next);

	if (e || next.height > 0)
		return e ? e : count_sample(in, &next);
	e = read_header(in, &next, in->scan->block.height + 1);
	if (!e)
		e = count_gap(in, &next);
	*is_done = e || next.time_ms > in->to_ms;
	return *is_done ? e : move_to(in, &next);
}

enum err availability_scan_read(struct availability_scan *s,
				struct availability_tally *out,
				uint64_t from_ms, uint64_t to_ms,
				struct err_text *text)
{
	const struct interval in = {s, out, from_ms, to_ms, text};
	enum err e = ERR_OK;
	bool is_done = false;

	if (s->time_ms == 0 || s->time_ms != from_ms) {
		s->turns_height = 0;
		e = seek(&in);
	}
	/* The result must not depend on the intervals that were read before. */
	s->stride = 0;
	while (!e && !is_done && s->block.time_ms < to_ms)
		e = advance(&in, &is_done);
	s->time_ms = to_ms;
	if (e)
		availability_tally_fini(out);
	return e;
}
