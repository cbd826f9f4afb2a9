#include "http/ical.h"

#include "admin/json.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define LINE_OCTETS 75u
#define LAST_MS	    UINT64_C(253402300799000) /* years have four digits */

struct ical_words {
	const char *tag, *calendar, *ends, *open;
};

static const struct ical_words LANGUAGES[] = {
	{"en", "Votes", "Voting ends: ", "Read the proposal and vote: "},
	{"de", "Abstimmungen",
	 "Abstimmung endet: ", "Antrag lesen und abstimmen: "},
	{"es", "Votaciones",
	 "Fin de la votación: ", "Leer la propuesta y votar: "},
	{"fr", "Votes", "Fin du vote : ", "Lire la proposition et voter : "},
};

const struct ical_words *ical_language(const char *tag)
{
	for (size_t i = 0; i < sizeof(LANGUAGES) / sizeof(LANGUAGES[0]); i++) {
		if (!tag[0] || (strcspn(tag, "-_") == 2 &&
				strncasecmp(tag, LANGUAGES[i].tag, 2) == 0))
			return &LANGUAGES[i];
	}
	return NULL;
}

/* RFC 5545 3.1: folded, and never inside a character. Takes the line. */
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

/* The bytes of a control character, or of what some readers take for the end of
 * a line; 0 for other text. */
static size_t control_size(const char *at)
{
	if (strncmp(at, "\u2028", 3) == 0 || strncmp(at, "\u2029", 3) == 0)
		return 3;
	if (strncmp(at, "\xc2\x85", 2) == 0)
		return 2;
	return (unsigned char)*at < ' ' || *at == 0x7f;
}

/* RFC 5545 3.3.11. `ours` needs no escapes. */
static void put_text(struct buffer *out, const char *name, const char *ours,
		     const char *text)
{
	struct buffer *line = buffer_new("", 0);

	buffer_print(line, "%s:%s", name, ours);
	while (*text) {
		const size_t control = control_size(text);

		if (strchr("\\;,", *text))
			buffer_add(line, "\\", 1);
		buffer_add(line, control ? " " : text, 1);
		text += control ? control : 1;
	}
	put_line(out, line);
}

static void put_time(struct buffer *out, const char *name, uint64_t ms)
{
	const time_t seconds = (time_t)((ms < LAST_MS ? ms : LAST_MS) / 1000);
	char text[32];
	struct tm tm;

	strftime(text, sizeof(text), "%Y%m%dT%H%M%SZ", gmtime_r(&seconds, &tm));
	buffer_print(out, "%s:%s\r\n", name, text);
}

/* A calendar needs a component even when nothing is open: hence the zone. */
void ical_begin(struct buffer *out, const struct ical_words *words)
{
	buffer_print(out,
		     "BEGIN:VCALENDAR\r\nVERSION:2.0\r\n"
		     "PRODID:-//bcai-gov//deadlines//EN\r\n"
		     "NAME:%s\r\nX-WR-CALNAME:%s\r\n"
		     "REFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n"
		     "X-PUBLISHED-TTL:PT1H\r\n"
		     "BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\n"
		     "DTSTART:19700101T000000\r\n"
		     "TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\n"
		     "END:STANDARD\r\nEND:VTIMEZONE\r\n",
		     words->calendar, words->calendar);
}

static void put_alarm(struct buffer *out, const char *before,
		      const struct ical_words *words, const char *title)
{
	buffer_print(out, "BEGIN:VALARM\r\nACTION:DISPLAY\r\nTRIGGER:-%s\r\n",
		     before);
	put_text(out, "DESCRIPTION", words->ends, title);
	buffer_print(out, "END:VALARM\r\n");
}

void ical_add_vote(struct buffer *out, const struct ical_words *words,
		   const json_t *proposal, const char *origin)
{
	const uint64_t submitted_ms = json_get_number(proposal, "submitted_ms");
	const uint64_t end_ms = json_get_number(proposal, "voting_end_ms");
	const char *title = json_get_text(proposal, "title");
	struct buffer *url = buffer_new("", 0);

	buffer_print(url, "%s/#/proposal/%" PRIu64, origin,
		     json_get_number(proposal, "proposal"));
	buffer_print(out, "BEGIN:VEVENT\r\nTRANSP:TRANSPARENT\r\n");
	put_text(out, "UID", "", json_get_text(proposal, "id"));
	put_time(out, "DTSTAMP", submitted_ms);
	put_time(out, "DTSTART", end_ms);
	/* It rises when the end is put off, so calendars take the new one. */
	buffer_print(out, "SEQUENCE:%" PRIu64 "\r\n",
		     (end_ms - submitted_ms) / 60000);
	put_text(out, "SUMMARY", words->ends, title);
	/* Some calendars show this one as HTML, so it has no user's text. */
	put_text(out, "DESCRIPTION", words->open, url->data);
	put_text(out, "URL", url->data, "");
	put_alarm(out, "P1D", words, title);
	put_alarm(out, "PT2H", words, title);
	buffer_print(out, "END:VEVENT\r\n");
	buffer_drop(&url);
}

void ical_end(struct buffer *out)
{
	buffer_print(out, "END:VCALENDAR\r\n");
}
