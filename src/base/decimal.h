/* Exact formatting of fixed-point numbers. */
#ifndef BCAI_BASE_DECIMAL_H
#define BCAI_BASE_DECIMAL_H

#include <stddef.h>

enum decimal_style {
	DECIMAL_PLAIN,	 /* 1234.5 */
	DECIMAL_GROUPED, /* 1,234.5 */
};

/* Write the integer `digits` divided by 10^places, without trailing zeros in
 * the fraction: "1500" with 3 places is "1.5". Like snprintf, it truncates the
 * text to `size` bytes, which must be at least 1. Returns `out`. */
const char *decimal_format(char *out, size_t size, const char *digits,
			   unsigned places, enum decimal_style style);
const char *decimal_format_u128(char *out, size_t size, unsigned __int128 value,
				unsigned places, enum decimal_style style);

#endif
