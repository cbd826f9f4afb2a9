/* Translated phrases for the calendar and the news feed, and helpers that
 * sanitise user text. It does no I/O. */
#ifndef BCAI_HTTP_FEEDS_WORDS_H
#define BCAI_HTTP_FEEDS_WORDS_H

#include <stdint.h>
#include <time.h>

/* A phrase that ends in a space is followed by a title, a figure, a time, a
 * link or another sentence. */
struct words {
	const char *tag, *votes, *ends, *ends_at_latest, *read;
	const char *opened, *ending;
	const char *ends_if_attended, *continued, *repeat;
	const char *restored, *vote_again, *after_restore, *key_lost;
	const char *site_restored, *redo, *at_risk, *key_at_risk;
	const char *passed, *rejected, *cancelled, *expired, *see_result;
	const char *turnout, *decimal_mark, *percent_sign;
	const char *out_of, *of_all_power, *votes_for, *votes_against,
		*votes_abstain, *votes_none, *votes_blank;
	const char *no_quorum, *ended_early, *amended, *chair_decides;
	const char *lent_for, *lent_against, *lent_abstain;
	const char *counting, *elected, *no_winner, *incomplete, *not_executed,
		*consent;
	const char *nominations, *stand_until, *term_ends, *vacancy,
		*call_election;
	const char *meeting, *meeting_begins, *meeting_cancelled, *see_meeting,
		*was_planned, *advisory, *advisory_result;
	const char *advisory_passed, *advisory_rejected;
	const char *meeting_planned, *approve_until;
	const char *meeting_postponed, *election_keeps_date, *election_remains;
	const char *change_requested, *date_stays;
	const char *lent_marks, *lent_none, *lent_hidden, *lent_secret;
	const char *replacing, *object, *object_until, *replaced, *appeal;
	const char *delegate_left, *guardian_left, *choose_another;
	const char *recent_ballot, *not_your_ballot, *result_waits;
};

/* Return the phrases for a tag such as "de" or "fr-CH". Returns English for "",
 * and NULL for an unsupported language. */
const struct words *words_find(const char *tag);

/* Return the byte length of the character at `at` if it is a control character,
 * a line separator or forbidden in XML. Otherwise return 0. */
size_t words_control_size(const char *at);
/* Convert to UTC, clamped to the year 9999 so that years have four digits. */
struct tm words_date(uint64_t ms);

#endif
