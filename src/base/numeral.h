/* Numbers as people write them: 1,234.5 or 1.234,5 or 1 234,5 or 1'234.5.
 *
 * Exact and never negative. Which mark is the decimal one is the caller's to
 * know. An exponent that may stand for lost digits is refused. */
#ifndef BCAI_BASE_NUMERAL_H
#define BCAI_BASE_NUMERAL_H

#include <stdbool.h>
#include <stdint.h>

struct numeral {
	unsigned __int128 digits; /* all of them, as one integer */
	unsigned places;	  /* how many stand behind the decimal mark */
};

/* `decimal` is '.' or ','. False unless the whole word is a number whose
 * thousands, if separated, are separated in the right places. */
bool numeral_read(struct numeral *out, const char *word, char decimal);
/* The number times 10^places; false when that is no integer of 64 bits. */
bool numeral_scale(uint64_t *out, struct numeral n, unsigned places);

#endif
