#include "http/feeds/ical.h"

#include "admin/json/json.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define LINE_OCTETS 75u

/* RFC 5545 3.1: fold the line, but never inside a UTF-8 character. Takes
 * ownership of `line`. */
static void put_line(struct buffer *out, struct buffer *line)
{
	const char *at = line->data, *end = at + line->size;

	while ((size_t)(end - at) >= LINE_OCTETS) {
		size_t size = LINE_OCTETS - 1;

		while ((at[size] & 0xc0) == 0x80)
			size--;
		buffer_print(out, "%.*s\r\n ", (int)size, at);
		at += size;
	}
	buffer_print(out, "%s\r\n", at);
	buffer_drop(&line);
}

/* RFC 5545 3.3.11. `ours` needs no escapes. */
static void put_text(struct buffer *out, const char *name, const char *ours,
		     const char *text)
{
	struct buffer *line = buffer_new("", 0);

	buffer_print(line, "%s:%s", name, ours);
	while (*text) {
		const size_t control = words_control_size(text);

		if (strchr("\\;,", *text))
			buffer_add(line, "\\", 1);
		buffer_add(line, control ? " " : text, 1);
		text += control ? control : 1;
	}
	put_line(out, line);
}

static void put_time(struct buffer *out, const char *name, uint64_t ms)
{
	const struct tm date = words_date(ms);
	char text[32];

	strftime(text, sizeof(text), "%Y%m%dT%H%M%SZ", &date);
	buffer_print(out, "%s:%s\r\n", name, text);
}

/* A calendar must have a component even if no vote is open, so it always
 * includes a time zone. */
void ical_begin(struct buffer *out, const struct words *words, const char *name)
{
	struct buffer *title = buffer_new("", 0);

	buffer_print(title, "%s%s%s", words->votes, name[0] ? " · " : "", name);
	buffer_print(out, "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n"
			  "PRODID:-//bcai-gov//deadlines//EN\r\n");
	put_text(out, "NAME", "", title->data);
	put_text(out, "X-WR-CALNAME", "", title->data);
	buffer_drop(&title);
	buffer_print(out, "REFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n"
			  "X-PUBLISHED-TTL:PT1H\r\n"
			  "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\n"
			  "DTSTART:19700101T000000\r\n"
			  "TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\n"
			  "END:STANDARD\r\nEND:VTIMEZONE\r\n");
}

static void put_alarm(struct buffer *out, const char *before,
		      const char *phrase, const char *title)
{
	buffer_print(out, "BEGIN:VALARM\r\nACTION:DISPLAY\r\nTRIGGER:-%s\r\n",
		     before);
	put_text(out, "DESCRIPTION", phrase, title);
	buffer_print(out, "END:VALARM\r\n");
}

void ical_add_vote(struct buffer *out, const struct words *words,
		   const json_t *proposal, const char *origin)
{
	const uint64_t submitted_ms = json_get_number(proposal, "submitted_ms");
	const uint64_t end_ms = json_get_number(proposal, "voting_end_ms");
	const char *title = json_get_text(proposal, "title");
	const char *ends = json_get_flag(proposal, "may_end_early")
				   ? words->ends_at_latest
				   : words->ends;
	struct buffer *url = buffer_new("", 0);

	buffer_print(url, "%s/#/proposal/%" PRIu64, origin,
		     json_get_number(proposal, "proposal"));
	buffer_print(out, "BEGIN:VEVENT\r\nTRANSP:TRANSPARENT\r\n");
	put_text(out, "UID", "", json_get_text(proposal, "id"));
	put_time(out, "DTSTAMP", submitted_ms);
	put_time(out, "DTSTART", end_ms);
	/* The sequence increases when the deadline is extended, so that
	 * calendars accept the update. */
	buffer_print(out, "SEQUENCE:%" PRIu64 "\r\n",
		     (end_ms - submitted_ms) / 60000);
	put_text(out, "SUMMARY", ends, title);
	/* No user text here, because some calendars render this field as
	 * HTML. */
	put_text(out, "DESCRIPTION", words->read, url->data);
	put_text(out, "URL", url->data, "");
	put_alarm(out, "P1D", ends, title);
	put_alarm(out, "PT2H", ends, title);
	buffer_print(out, "END:VEVENT\r\n");
	buffer_drop(&url);
}

void ical_add_meeting(struct buffer *out, const struct words *words,
		      const json_t *meeting, const char *origin)
{
	const uint64_t announced_ms = json_get_number(meeting, "announced_ms");
	const uint64_t number = json_get_number(meeting, "meeting");
	const char *title = json_get_text(meeting, "title");
	struct buffer *url = buffer_new("", 0);

	buffer_print(url, "%s/#/meeting/%" PRIu64, origin, number);
	buffer_print(out,
		     "BEGIN:VEVENT\r\nUID:bcai-gov-meeting-%" PRIu64 "-%" PRIu64
		     "\r\n",
		     number, announced_ms);
	put_time(out, "DTSTAMP", announced_ms);
	put_time(out, "DTSTART", json_get_number(meeting, "starts_ms"));
	put_time(out, "DTEND", json_get_number(meeting, "ends_ms"));
	put_text(out, "SUMMARY", "", title);
	put_text(out, "LOCATION", "", json_get_text(meeting, "place"));
	put_text(out, "DESCRIPTION", words->see_meeting, url->data);
	put_text(out, "URL", url->data, "");
	put_alarm(out, "P1D", "", title);
	put_alarm(out, "PT2H", "", title);
	buffer_print(out, "END:VEVENT\r\n");
	buffer_drop(&url);
}

void ical_end(struct buffer *out)
{
	buffer_print(out, "END:VCALENDAR\r\n");
}
