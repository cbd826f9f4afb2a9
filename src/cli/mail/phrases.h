/* Translated phrases that only mail uses. The others are in http/feeds/words.h.
 */
#ifndef BCAI_CLI_MAIL_PHRASES_H
#define BCAI_CLI_MAIL_PHRASES_H

#include "http/buffer.h"
#include "http/feeds/words.h"

/* A phrase that ends in a space is followed by a name, a time or a link. */
struct mail_phrases {
	const char *tag;
	const char *names; /* of the language, as in struct sheet_column */
	const char *greeting, *after_greeting;
	const char *invitation, *join_until, *join_to_vote;
	const char *excluding, *see_act, *excluded_from, *excluded,
		*appeal_until;
	const char *departing, *departed;
	const char *join_again, *moved, *fetch_code, *enter_code;
	const char *join_first, *ask_for_link;
	const char *joined, *object_to_joining;
	const char *roll_vote, *second_meeting, *voting_period;
	const char *previous_start, *second_meeting_by;
	const char *items_dropped, *keeps_date;
	const char *proxy_lapses, *renew_proxy, *replace_proxy;
	const char *proxies, *proxy_limit, *amended_text;
	const char *count, *first_preferences, *comparisons, *omitted, *colon;
	const char *of_marked_ballots, *hidden;
	const char *readdressed, *only_warnings;
	const char *unsubscribe;
	const char *test, *test_body;
};

/* Find a language by a tag such as "de-AT", or by a name such as "Deutsch".
 * Returns English for "", and NULL for an unsupported language. */
const struct words *mail_language_find(const char *text);
const struct mail_phrases *mail_phrases_of(const struct words *words);
/* Append a title or an option's label. Its links are not clickable, and the
 * placeholder of a hidden text is translated. */
void mail_add_title(struct buffer *out, const struct mail_phrases *p,
		    const char *title);

#endif
