/* The text of the calendar and of the news: our phrases in each language, and
 * what a user's text must not bring along. No I/O. */
#ifndef BCAI_HTTP_WORDS_H
#define BCAI_HTTP_WORDS_H

#include <stdint.h>
#include <time.h>

/* Those that end in a blank stand before a title, a time or a link. */
struct words {
	const char *tag, *votes, *ends, *read;
	const char *opened, *ending;
	const char *passed, *rejected, *cancelled, *expired, *see_result;
	const char *lent_for, *lent_against, *lent_abstain;
	const char *replacing, *object, *object_until, *replaced, *appeal;
};

/* For a tag like "de" or "fr-CH"; English for ""; NULL for one that we lack. */
const struct words *words_find(const char *tag);

/* The bytes of a control character, of what some readers take for the end of a
 * line, or of what XML forbids; 0 for other text. */
size_t words_control_size(const char *at);
/* In UTC, and no later than 9999: years have four digits. */
struct tm words_date(uint64_t ms);

#endif
