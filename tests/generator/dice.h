/* Seeded random numbers (SplitMix64).
 *
 * C leaves the order of arguments, operands and initialisers open. Roll at most
 * once in such a list, so that a seed means the same with every compiler. */
#ifndef BCAI_TESTS_GENERATOR_DICE_H
#define BCAI_TESTS_GENERATOR_DICE_H

#include <stdbool.h>
#include <stdint.h>

struct dice {
	uint64_t state;
};

/* A number below `sides`, or 0 if `sides` is 0. */
static inline uint32_t dice_roll(struct dice *dice, uint32_t sides)
{
	uint64_t x = dice->state += UINT64_C(0x9e3779b97f4a7c15);

	x = (x ^ (x >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
	x = (x ^ (x >> 27)) * UINT64_C(0x94d049bb133111eb);
	return (uint32_t)(((x >> 32) * sides) >> 32);
}

static inline bool dice_one_in(struct dice *dice, uint32_t n)
{
	return dice_roll(dice, n) == 0;
}

#endif
