#include "governance/token_text.h"

#include "base/decimal.h"
#include "governance/params.h"

#include <stdio.h>
#include <string.h>

const char *token_text(char out[TOKEN_TEXT_BYTES], uint64_t micro)
{
	const size_t used = strlen(decimal_format_u128(
		out, TOKEN_TEXT_BYTES, micro, 6, DECIMAL_GROUPED));

	snprintf(out + used, TOKEN_TEXT_BYTES - used, " token%s",
		 micro == TOKEN ? "" : "s");
	return out;
}
