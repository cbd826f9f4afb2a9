/* Comparison of fractions by their 256-bit cross products. */
#include "counting/fraction.h"

#include <stdint.h>

#define HALF_BITS 64

struct product {
	unsigned __int128 high, low;
};

static struct product multiply(unsigned __int128 a, unsigned __int128 b)
{
	unsigned __int128 a_low = (uint64_t)a;
	unsigned __int128 b_low = (uint64_t)b;
	unsigned __int128 a_high = a >> HALF_BITS;
	unsigned __int128 b_high = b >> HALF_BITS;
	unsigned __int128 low = a_low * b_low;
	unsigned __int128 first = a_high * b_low + (low >> HALF_BITS);
	unsigned __int128 second = a_low * b_high + (uint64_t)first;

	return (struct product){
		.high = a_high * b_high + (first >> HALF_BITS) +
			(second >> HALF_BITS),
		.low = second << HALF_BITS | (uint64_t)low,
	};
}

int count_fraction_compare(const struct count_fraction *a,
			   const struct count_fraction *b)
{
	struct product left = multiply(a->numerator, b->denominator);
	struct product right = multiply(b->numerator, a->denominator);

	if (left.high != right.high)
		return left.high < right.high ? -1 : 1;
	if (left.low != right.low)
		return left.low < right.low ? -1 : 1;
	return 0;
}
