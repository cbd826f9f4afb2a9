#include "governance/token_text.h"

#include "governance/params.h"

#include <inttypes.h>
#include <stdio.h>

const char *token_text(char out[TOKEN_TEXT_BYTES], uint64_t micro)
{
	char whole[sizeof("18446744073709")];
	int count = snprintf(whole, sizeof(whole), "%" PRIu64, micro / TOKEN);
	uint64_t fraction = micro % TOKEN;
	size_t used = 0;

	for (int i = 0; i < count; i++) {
		if (i > 0 && (count - i) % 3 == 0)
			out[used++] = ',';
		out[used++] = whole[i];
	}
	if (fraction > 0)
		out[used++] = '.';
	for (uint64_t place = TOKEN / 10; fraction > 0; place /= 10) {
		out[used++] = (char)('0' + fraction / place);
		fraction %= place;
	}
	snprintf(out + used, TOKEN_TEXT_BYTES - used, " token%s",
		 micro == TOKEN ? "" : "s");
	return out;
}
