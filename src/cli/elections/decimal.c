#include "cli/elections/decimal.h"

#include "base/decimal.h"
#include "base/u128.h"

const char *decimal_text(unsigned __int128 value, unsigned places)
{
	static char text[3 * U128_TEXT_BYTES];

	return decimal_format_u128(text, sizeof(text), value, places,
				   DECIMAL_PLAIN);
}
