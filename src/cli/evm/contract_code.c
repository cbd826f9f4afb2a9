#include "cli/evm/contract_code.h"

#include <string.h>

#define PUSH32	   0x7f
#define WORD_BYTES 32u

static bool is_placeholder(const uint8_t *at, size_t left)
{
	static const uint8_t ZEROS[WORD_BYTES];

	return left > WORD_BYTES && at[0] == PUSH32 &&
	       memcmp(at + 1, ZEROS, WORD_BYTES) == 0;
}

static bool begins_with(struct bytes made, struct bytes code)
{
	size_t i = 0;

	while (i < code.size && made.data[i] == code.data[i])
		i += is_placeholder(made.data + i, code.size - i)
			     ? 1 + WORD_BYTES
			     : 1;
	return i >= code.size;
}

bool contract_code_is_made_by(struct bytes creation, struct bytes code)
{
	if (code.size == 0)
		return false;
	for (; creation.size >= code.size; creation.data++, creation.size--)
		if (begins_with(creation, code))
			return true;
	return false;
}
