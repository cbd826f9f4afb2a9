/* Parser for numbers in local notations: 1,234.5, 1.234,5, 1 234,5 or 1'234.5.
 *
 * Values are exact and never negative. The caller specifies the decimal mark.
 * An exponent is rejected if it may hide digits that were lost by rounding. */
#ifndef BCAI_BASE_NUMERAL_H
#define BCAI_BASE_NUMERAL_H

#include <stdbool.h>
#include <stdint.h>

struct numeral {
	unsigned __int128 digits; /* all of them, as one integer */
	unsigned places;	  /* how many stand behind the decimal mark */
};

/* `decimal` is '.' or ','. Returns false unless the entire string is a number
 * with any thousands separators in the right places. */
bool numeral_read(struct numeral *out, const char *word, char decimal);
/* Multiply the number by 10^places. Returns false if the result is not an
 * integer that fits in 64 bits. */
bool numeral_scale(uint64_t *out, struct numeral n, unsigned places);

#endif
