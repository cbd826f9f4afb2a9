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

static bool is_among(const uint8_t *word, struct bytes values)
{
	for (size_t at = 0; at < values.size; at += WORD_BYTES)
		if (memcmp(word, values.data + at, WORD_BYTES) == 0)
			return true;
	return false;
}

static bool begins_with(struct bytes made, struct bytes code,
			struct bytes values)
{
	for (size_t i = 0; i < code.size; i++) {
		if (made.data[i] != code.data[i])
			return false;
		if (!is_placeholder(made.data + i, code.size - i))
			continue;
		if (values.size && !is_among(code.data + i + 1, values))
			return false;
		i += WORD_BYTES;
	}
	return true;
}

bool contract_code_is_made_with(struct bytes creation, struct bytes code,
				struct bytes values)
{
	if (code.size == 0)
		return false;
	for (; creation.size >= code.size; creation.data++, creation.size--)
		if (begins_with(creation, code, values))
			return true;
	return false;
}

bool contract_code_is_made_by(struct bytes creation, struct bytes code)
{
	return contract_code_is_made_with(creation, code,
					  (struct bytes){NULL, 0});
}
