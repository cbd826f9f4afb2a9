/* Counts of ballots written as text, with their rounds as text. */
#ifndef BCAI_TESTS_COUNTING_TRACE_H
#define BCAI_TESTS_COUNTING_TRACE_H

#include "counting/count.h"

#include <stdint.h>

/* Count ballots such as "3:AB 2:A5C2": a weight, then options from A, each with
 * an optional value. The value is 1 by default, or the position for Schulze.
 * The caller frees the count. */
struct count *trace_count(const struct count_rules *rules, const char *ballots);

/* Start the count and run it to its end in small slices. */
const struct count_result *trace_finish(struct count *c);

/* Assert the rounds of a count, such as "+A most-votes/order -B no-support":
 * elected or excluded, the option, the reason and the tie rule. */
void trace_expect(const struct count_rules *rules, const char *ballots,
		  const char *rounds);

/* A reproducible pseudo-random number below `limit`. */
uint64_t trace_random(uint64_t *seed, uint64_t limit);

#endif
