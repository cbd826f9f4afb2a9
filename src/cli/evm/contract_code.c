#include "cli/evm/contract_code.h"

#include <string.h>

#define PUSH32	   0x7f
#define PUSH1	   0x60
#define PUSH2	   0x61
#define WORD_BYTES 32u

#define PUSH0	       "\x5f"
#define CODECOPY       "\x39"
#define DUP1	       "\x80"
#define DUP2_DUP2      "\x81\x81"
#define ADD_MSTORE     "\x01\x52"
#define RETURN_INVALID "\xf3\xfe"

static bool is_placeholder(const uint8_t *at, size_t left)
{
	static const uint8_t ZEROS[WORD_BYTES];

	return left > WORD_BYTES && at[0] == PUSH32 &&
	       memcmp(at + 1, ZEROS, WORD_BYTES) == 0;
}

static bool begins_with(const uint8_t *made, struct bytes code)
{
	for (size_t i = 0; i < code.size; i++) {
		if (made[i] != code.data[i])
			return false;
		if (is_placeholder(made + i, code.size - i))
			i += WORD_BYTES;
	}
	return true;
}

/* Remove these opcodes from the end of `rest`. */
static bool take(struct bytes *rest, const char *opcodes)
{
	const size_t size = strlen(opcodes);

	if (rest->size < size ||
	    memcmp(rest->data + rest->size - size, opcodes, size) != 0)
		return false;
	rest->size -= size;
	return true;
}

/* Remove a PUSH1 or PUSH2, and return its value, or else SIZE_MAX. */
static size_t take_push(struct bytes *rest)
{
	const uint8_t *end = rest->data + rest->size;

	if (rest->size >= 3 && end[-3] == PUSH2) {
		rest->size -= 3;
		return (size_t)end[-2] << 8 | end[-1];
	}
	if (rest->size < 2 || end[-2] != PUSH1)
		return SIZE_MAX;
	rest->size -= 2;
	return end[-1];
}

/* Whether all copies of one immutable are equal, and equal `value` unless that
 * is NULL. */
static bool take_immutable(struct bytes *rest, struct bytes code,
			   const uint8_t *value)
{
	do {
		const size_t at =
			take(rest, ADD_MSTORE) ? take_push(rest) : SIZE_MAX;

		if (at > code.size || code.size - at < WORD_BYTES ||
		    (value && memcmp(value, code.data + at, WORD_BYTES) != 0))
			return false;
		value = code.data + at;
		(void)take(rest, DUP2_DUP2);
	} while (!take(rest, PUSH0));
	return true;
}

/* solc ends a constructor, directly before the runtime code, by copying that
 * code, storing each immutable at its offsets, and returning the code's length.
 * Reading these instructions backwards gives the length and the offsets, also
 * for releases whose artefacts lack them. */
static bool returns(struct bytes constructor, struct bytes code,
		    struct bytes values)
{
	struct bytes *rest = &constructor;

	if (!take(rest, PUSH0 RETURN_INVALID))
		return false;
	if (take(rest, PUSH0 CODECOPY))
		return take_push(rest) != SIZE_MAX && take(rest, DUP1) &&
		       take_push(rest) == code.size && values.size == 0;
	if (take_push(rest) != code.size)
		return false;
	for (size_t at = 0; !take(rest, PUSH0 CODECOPY); at += WORD_BYTES)
		if (!take_immutable(rest, code,
				    at < values.size ? values.data + at : NULL))
			return false;
	return true;
}

bool contract_code_is_made_with(struct bytes creation, struct bytes code,
				struct bytes values)
{
	for (size_t at = 0; code.size > 0 && at + code.size <= creation.size;
	     at++)
		if (begins_with(creation.data + at, code) &&
		    returns((struct bytes){creation.data, at}, code, values))
			return true;
	return false;
}

bool contract_code_is_made_by(struct bytes creation, struct bytes code)
{
	return contract_code_is_made_with(creation, code,
					  (struct bytes){NULL, 0});
}
