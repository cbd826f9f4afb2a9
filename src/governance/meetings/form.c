/* The form of the transaction `meeting`. SPEC meetings 1. */
#include "governance/meetings/meeting.h"

#include "governance/internal.h"

#include <string.h>

const char *meeting_step_name(uint32_t step)
{
	static const char *const NAMES[] = {
		[MEETING_CALL] = "call",     [MEETING_APPROVE] = "approve",
		[MEETING_CANCEL] = "cancel", [MEETING_CHAIR] = "chair",
		[MEETING_OPEN] = "open",     [MEETING_CLOSE] = "close",
		[MEETING_MOTION] = "motion", [MEETING_DEMAND] = "demand",
		[MEETING_END] = "end",	     [MEETING_WITHDRAW] = "withdraw",
		[MEETING_AMEND] = "amend",
	};

	return step <= MEETING_AMEND ? NAMES[step] : NULL;
}

static bool has_fields_of_step(const struct payload_meeting *p)
{
	static const struct public_key NOBODY;
	const bool names_item =
		p->step == MEETING_OPEN || p->step == MEETING_CLOSE ||
		p->step == MEETING_WITHDRAW || p->step == MEETING_AMEND;

	if ((p->proposal > 0) != names_item ||
	    public_key_equal(&p->chair, &NOBODY) ==
		    meeting_step_names_chair(p->step))
		return false;
	if (p->step == MEETING_CALL)
		return p->meeting == 0;
	return p->meeting > 0 && p->title.size == 0 && p->place.size == 0 &&
	       p->starts_ms == 0 && p->ends_ms == 0 &&
	       p->item_count ==
		       (p->step == MEETING_MOTION || p->step == MEETING_AMEND);
}

static enum err check_call(const struct payload_meeting *p,
			   struct err_text *text)
{
	if (p->item_count == 0 || p->item_count > MEETING_AGENDA_MAX)
		return err_set(text, ERR_MALFORMED,
			       "a meeting needs 1 to %u items",
			       MEETING_AGENDA_MAX);
	if (p->starts_ms == 0 || p->ends_ms <= p->starts_ms ||
	    p->ends_ms - p->starts_ms > MEETING_WINDOW_MAX_MS)
		return err_set(text, ERR_MALFORMED,
			       "a meeting must end after its start, and within "
			       "12 hours");
	if (p->place.size > LIMIT_TITLE_BYTES || !prose_is_line(p->place))
		return err_set(text, ERR_MALFORMED,
			       "the place must be one line of at most %u bytes",
			       LIMIT_TITLE_BYTES);
	return check_title(p->title, text);
}

/* The items share a nonce, so only their contents distinguish their ids. */
static bool repeats_title(const struct payload_submit *items, uint32_t index)
{
	const struct bytes title = items[index].title;

	for (uint32_t i = 0; title.size > 0 && i < index; i++)
		if (items[i].title.size == title.size &&
		    memcmp(items[i].title.data, title.data, title.size) == 0)
			return true;
	return false;
}

static const char *flaw_of_item(const struct payload_submit *items,
				uint32_t index)
{
	const struct payload_submit *s = &items[index];

	if (!proposal_type_name(s->type))
		return "has an unknown type";
	if (s->draft || s->starts_ms > 0 || s->ends_ms > 0)
		return "cannot be a draft or have its own dates";
	if (s->type == TYPE_EMERGENCY || appeal_of(&s->actions) > 0)
		return "cannot be an appeal or an emergency proposal";
	if (payload_contents_are_long(s->description, &s->actions))
		return "is too long; link to a document instead";
	return repeats_title(items, index) ? "repeats the title of another item"
					   : NULL;
}

enum err meeting_check_form(const struct payload_meeting *p,
			    struct err_text *text)
{
	if (!meeting_step_name(p->step))
		return err_set(text, ERR_MALFORMED, "meeting: unknown step %u",
			       p->step);
	if (!has_fields_of_step(p))
		return err_set(text, ERR_MALFORMED,
			       "meeting %s: a field is missing, or belongs to "
			       "another step",
			       meeting_step_name(p->step));

	enum err err = p->step == MEETING_CALL ? check_call(p, text) : ERR_OK;

	for (uint32_t i = 0; !err && i < p->item_count; i++) {
		const char *flaw = flaw_of_item(p->items, i);

		if (flaw)
			err = err_set(text, ERR_MALFORMED, "item %u %s", i + 1,
				      flaw);
	}
	return err;
}
