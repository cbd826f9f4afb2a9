/* Seeded sequences that compare forecasts and confirmations with the ledger.
 *
 * A sequence builds a state from generated transactions, and takes the
 * statements that a client would show. It then runs the ledger forward without
 * halts, and with only the transactions that the statement assumes. */
#ifndef BCAI_TESTS_GENERATOR_FORECAST_PROMISES_H
#define BCAI_TESTS_GENERATOR_FORECAST_PROMISES_H

#include "tests/generator/authority/club.h"

#define MINUTE_MS (60 * MS_SECOND)
/* The trustees of a hidden vote need a few blocks to generate its key. */
#define PROMISE_SLACK_MS MINUTE_MS

/* Bits in `sequence.situations`, of cases that the sequences must reach. */
enum promise_case {
	CASE_SURVIVING_ELECTION = 1,
	CASE_RELEASED_ITEM = 2,
	CASE_WITHDRAWAL = 4,
	CASE_POSTPONEMENT = 8,
	CASE_KEPT_CANDIDATES = 16,
	CASES_OF_CONFIRMATIONS = 31,

	CASE_EXACT_PLAN = 32,
	CASE_EXACT_ITEM = 64,
	CASE_ROLL_DOUBLES = 128,
	CASE_UNREACHABLE_QUORUM = 256,
	CASE_RETRY = 512,
	CASE_CONTINUATION = 1024,
	CASE_NO_CANDIDATE = 2048,
	CASE_UNANIMITY = 4096,
	CASE_OPEN_VOTE_CANCELLED = 8192,
	CASE_REPEATED_ITEM = 16384,
	CASE_DETECTOR_EXTENSION = 32768,
	CASE_LATE_REVERSAL = 65536,
	CASES_OF_FORECASTS = 131071 - CASES_OF_CONFIRMATIONS,
};

/* ---- history.c ---- */

/* A network of the preset that the seed selects, after random events. */
struct club *history_new(struct sequence *s);
void history_free(struct club **c);
/* Generate a submission that the caller can then forecast and send. It lasts
 * until the world waits. Returns the signer, or NULL. */
struct actor *history_choose_proposal(struct club *c, struct payload *out);
/* The same for a vote on the registrars, after a wave of invitations. */
struct actor *history_choose_strained(struct club *c, struct payload *out);
/* The same for the call of a meeting. */
struct actor *history_choose_call(struct club *c, struct payload *out);
/* The title of the item in that place of every agenda. */
const char *history_title(uint32_t place);
/* Let all conveners take a step. */
void history_agree(struct club *c, enum meeting_step step, uint32_t meeting);
/* Call a meeting, and let members stand. Returns its number, or 0. */
uint32_t history_announce(struct club *c);
/* Let up to `count` members, who may first accept a link, support a vote. */
void history_support(struct club *c, uint32_t number, uint32_t count);

static inline bool is_near(uint64_t actual_ms, uint64_t stated_ms)
{
	return actual_ms >= stated_ms &&
	       actual_ms - stated_ms <= PROMISE_SLACK_MS;
}

/* ---- The properties ---- */

/* After a cancellation, a withdrawal or the end of a meeting, exactly the
 * listed items open. A postponement that is offered succeeds. */
void play_confirmation(struct sequence *s);
/* A vote has the base, quorum, dates and cancellation of its forecast, and ends
 * as shown if nobody votes again. */
void play_forecast(struct sequence *s);

#endif
