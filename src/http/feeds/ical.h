/* iCalendar encoder for voting deadlines (RFC 5545; SPEC http 8). It does no
 * I/O. */
#ifndef BCAI_HTTP_FEEDS_ICAL_H
#define BCAI_HTTP_FEEDS_ICAL_H

#include "http/buffer.h"
#include "http/feeds/words.h"

/* `name` is the name of the community, or "". */
void ical_begin(struct buffer *out, const struct words *words,
		const char *name);
/* `proposal` is a row of proposal.list; `origin` is like "https://host". */
void ical_add_vote(struct buffer *out, const struct words *words,
		   const json_t *proposal, const char *origin);
/* `meeting` is a row of meeting.list. */
void ical_add_meeting(struct buffer *out, const struct words *words,
		      const json_t *meeting, const char *origin);
void ical_end(struct buffer *out);

#endif
