/* Exact comparison of fractions with 128-bit terms. */
#ifndef BCAI_COUNTING_FRACTION_H
#define BCAI_COUNTING_FRACTION_H

struct count_fraction {
	unsigned __int128 numerator;
	unsigned __int128 denominator; /* at least 1 */
};

/* Returns -1, 0 or 1 if `a` is less than, equal to or greater than `b`. */
int count_fraction_compare(const struct count_fraction *a,
			   const struct count_fraction *b);

#endif
