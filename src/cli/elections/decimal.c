#include "cli/elections/decimal.h"

#include "base/u128.h"
#include "cli/core/render.h"

const char *decimal_text(unsigned __int128 value, unsigned places)
{
	static char text[3 * U128_TEXT_BYTES];
	char digits[U128_TEXT_BYTES];
	size_t size = 0;

	u128_format(digits, value);
	for (const char *c = show_decimal(digits, places);
	     *c && size + 1 < sizeof(text); c++) {
		if (*c != ',')
			text[size++] = *c;
	}
	text[size] = '\0';
	return text;
}
