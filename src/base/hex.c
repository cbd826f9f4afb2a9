#include "base/hex.h"

#include <string.h>
#include <strings.h>

void hex_encode(char *out, const void *data, size_t size)
{
	static const char DIGITS[] = "0123456789abcdef";
	const uint8_t *at = data;

	for (size_t i = 0; i < size; i++) {
		out[2 * i] = DIGITS[at[i] >> 4];
		out[2 * i + 1] = DIGITS[at[i] & 15];
	}
	out[2 * size] = '\0';
}

const char *hex_short(char out[HEX_SHORT_BYTES], const void *data, size_t size)
{
	hex_encode(out, data, 3);
	strcat(out, "…");
	hex_encode(out + strlen(out), (const uint8_t *)data + size - 2, 2);
	return out;
}

/* Each digit's value with this bit; 0 for what is none. A table, since a branch
 * on the digits of hashes and signatures is guessed wrong half of the time. */
#define IS_DIGIT 16u
static const uint8_t VALUE[256] = {
	['0'] = 16, 17, 18, 19, 20, 21,		22, 23, 24, 25, ['A'] = 26,
	27,	    28, 29, 30, 31, ['a'] = 26, 27, 28, 29, 30, 31,
};

bool hex_decode(void *out, size_t size, const char *text, size_t text_size)
{
	uint8_t *to = out;

	if (text_size != 2 * size)
		return false;
	for (size_t i = 0; i < size; i++) {
		unsigned high = VALUE[(uint8_t)text[2 * i]];
		unsigned low = VALUE[(uint8_t)text[2 * i + 1]];

		if (!(high & low & IS_DIGIT))
			return false;
		to[i] = (uint8_t)(high << 4 | (low & 15));
	}
	return true;
}

bool hex_fits(const char *digits, const char *begins, const char *ends)
{
	size_t size = strlen(digits), tail = strlen(ends);

	return strncasecmp(digits, begins, strlen(begins)) == 0 &&
	       tail <= size && strcasecmp(digits + size - tail, ends) == 0;
}
