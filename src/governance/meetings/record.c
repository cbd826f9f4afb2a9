/* The records of a meeting, and the names of its values. SPEC meetings 6. */
#include "governance/meetings/meeting.h"

#include "governance/prose.h"

#include <string.h>

const char *meeting_state_name(uint32_t state)
{
	static const char *const NAMES[] = {
		[MEETING_PLANNED] = "planned",
		[MEETING_ANNOUNCED] = "announced",
		[MEETING_ENDED] = "ended",
		[MEETING_CANCELLED] = "cancelled",
		[MEETING_EXPIRED] = "expired",
	};

	return state <= MEETING_EXPIRED ? NAMES[state] : NULL;
}

const char *meeting_event_name(uint32_t event)
{
	static const char *const NAMES[] = {
		[MEETING_EVENT_PLANNED] = "planned",
		[MEETING_EVENT_APPROVED] = "approved",
		[MEETING_EVENT_ANNOUNCED] = "announced",
		[MEETING_EVENT_CANCEL_REQUESTED] = "cancel_requested",
		[MEETING_EVENT_CANCELLED] = "cancelled",
		[MEETING_EVENT_EXPIRED] = "expired",
		[MEETING_EVENT_CHAIR_CHOSEN] = "chair_chosen",
		[MEETING_EVENT_CHAIR_CHANGED] = "chair_changed",
		[MEETING_EVENT_ITEM_ADDED] = "item_added",
		[MEETING_EVENT_ITEM_OPENED] = "item_opened",
		[MEETING_EVENT_ITEM_CLOSING] = "item_closing",
		[MEETING_EVENT_ITEM_EXTENDED] = "item_extended",
		[MEETING_EVENT_DEMANDED] = "demanded",
		[MEETING_EVENT_FULL_BALLOT] = "full_ballot",
		[MEETING_EVENT_ENDED] = "ended",
		[MEETING_EVENT_ITEM_WITHDRAWN] = "item_withdrawn",
	};

	return event <= MEETING_EVENT_ITEM_WITHDRAWN ? NAMES[event] : NULL;
}

static void write_numbers(struct writer *w, const uint32_t *list,
			  uint32_t count)
{
	write_u8(w, (uint8_t)count);
	for (uint32_t i = 0; i < count; i++)
		write_u32(w, list[i]);
}

void meeting_record_write(struct writer *w, const struct meeting *m)
{
	write_u8(w, (uint8_t)m->state);
	write_u8(w, m->is_full_ballot);
	write_u32(w, m->author);
	write_u32(w, m->chair);
	write_u64(w, m->approve_by_ms);
	write_u64(w, m->announced_ms);
	write_u64(w, m->starts_ms);
	write_u64(w, m->ends_ms);
	write_u64(w, m->ended_ms);
	write_blob(w, m->title, strlen(m->title));
	write_blob(w, m->place, strlen(m->place));
	write_numbers(w, m->items, m->item_count);
	write_u8(w, (uint8_t)m->position_count);
	for (uint32_t i = 0; i < m->position_count; i++) {
		write_u32(w, m->positions[i].account);
		write_u8(w, m->positions[i].approves);
		write_u8(w, m->positions[i].cancels);
		write_u32(w, m->positions[i].chair);
	}
	write_u8(w, (uint8_t)m->demands_needed);
	write_numbers(w, m->demands, m->demand_count);
}

/* Returns 0 for a byte above `max`. */
static uint32_t read_bounded(struct reader *r, uint32_t max)
{
	const uint8_t value = read_u8(r);

	r->bad |= value > max;
	return r->bad ? 0 : value;
}

static uint32_t read_numbers(struct reader *r, uint32_t *list, uint32_t max)
{
	const uint32_t count = read_bounded(r, max);

	for (uint32_t i = 0; i < count; i++)
		list[i] = read_u32(r);
	return count;
}

static void read_line(struct reader *r, char out[LIMIT_TITLE_BYTES + 1])
{
	const struct bytes line = read_blob(r, LIMIT_TITLE_BYTES);

	if (r->bad || line.size == 0)
		return;
	r->bad = !prose_is_line(line);
	memcpy(out, line.data, line.size);
}

static bool is_consistent(const struct meeting *m)
{
	return meeting_state_name(m->state) && m->title[0] &&
	       m->item_count > 0 && m->starts_ms < m->ends_ms &&
	       meeting_is_pending(m) == (m->ended_ms == 0) &&
	       (m->is_full_ballot || m->demand_count < m->demands_needed);
}

bool meeting_record_read(struct meeting *out, uint32_t number,
			 struct bytes value)
{
	struct reader r;

	*out = (struct meeting){.number = number};
	reader_init(&r, value.data, value.size);
	out->state = (enum meeting_state)read_bounded(&r, MEETING_EXPIRED);
	out->is_full_ballot = read_bounded(&r, 1);
	out->author = read_u32(&r);
	out->chair = read_u32(&r);
	out->approve_by_ms = read_u64(&r);
	out->announced_ms = read_u64(&r);
	out->starts_ms = read_u64(&r);
	out->ends_ms = read_u64(&r);
	out->ended_ms = read_u64(&r);
	read_line(&r, out->title);
	read_line(&r, out->place);
	out->item_count = read_numbers(&r, out->items, MEETING_ITEMS_MAX);
	out->position_count = read_bounded(&r, MEETING_CONVENERS_MAX);
	for (uint32_t i = 0; i < out->position_count; i++) {
		out->positions[i].account = read_u32(&r);
		out->positions[i].approves = read_bounded(&r, 1);
		out->positions[i].cancels = read_bounded(&r, 1);
		out->positions[i].chair = read_u32(&r);
	}
	out->demands_needed = read_bounded(&r, MEETING_DEMANDS_MAX);
	out->demand_count = read_numbers(&r, out->demands, MEETING_DEMANDS_MAX);
	return reader_done(&r) && is_consistent(out);
}

void item_terms_record_write(struct writer *w, const struct meeting *m)
{
	for (uint32_t i = 0; i < m->item_count; i++) {
		write_u32(w, m->terms[i].repeats);
		write_u8(w, m->terms[i].all_seats);
		write_u32(w, m->terms[i].due_seats);
	}
}

bool item_terms_record_read(struct meeting *m, struct bytes value)
{
	struct reader r;

	reader_init(&r, value.data, value.size);
	for (uint32_t i = 0; i < m->item_count; i++) {
		m->terms[i].repeats = read_u32(&r);
		m->terms[i].all_seats = read_bounded(&r, 1);
		m->terms[i].due_seats = read_u32(&r);
	}
	m->has_terms = true;
	return reader_done(&r) && m->announced_ms > 0;
}
