#include "base/decimal.h"

#include "base/u128.h"

#include <string.h>

static void put(char **at, const char *last, char c)
{
	if (*at < last)
		*(*at)++ = c;
}

const char *decimal_format(char *out, size_t size, const char *digits,
			   unsigned places, enum decimal_style style)
{
	const size_t count = strlen(digits);
	const size_t whole = count > places ? count - places : 0;
	const char *last = out + size - 1;
	size_t end = count;
	char *at = out;

	if (whole == 0)
		put(&at, last, '0');
	for (size_t i = 0; i < whole; i++) {
		if (style == DECIMAL_GROUPED && i > 0 && (whole - i) % 3 == 0)
			put(&at, last, ',');
		put(&at, last, digits[i]);
	}
	while (end > whole && digits[end - 1] == '0')
		end--;
	if (end > whole) {
		put(&at, last, '.');
		for (size_t i = count; i < places; i++)
			put(&at, last, '0');
		for (size_t i = whole; i < end; i++)
			put(&at, last, digits[i]);
	}
	*at = '\0';
	return out;
}

const char *decimal_format_u128(char *out, size_t size, unsigned __int128 value,
				unsigned places, enum decimal_style style)
{
	char digits[U128_TEXT_BYTES];

	u128_format(digits, value);
	return decimal_format(out, size, digits, places, style);
}
