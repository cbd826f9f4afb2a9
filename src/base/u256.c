#include "base/u256.h"

#include "base/assert.h"
#include "base/decimal.h"

#include <string.h>

bool u256_is_zero(const struct u256 *v)
{
	return u256_minimal(v).size == 0;
}

struct bytes u256_minimal(const struct u256 *v)
{
	size_t zeros = 0;

	while (zeros < U256_BYTES && v->b[zeros] == 0)
		zeros++;
	return (struct bytes){v->b + zeros, U256_BYTES - zeros};
}

bool u256_from_minimal(struct u256 *out, struct bytes minimal)
{
	memset(out, 0, sizeof(*out));
	if (minimal.size > U256_BYTES ||
	    (minimal.size > 0 && minimal.data[0] == 0))
		return false;
	if (minimal.size > 0)
		memcpy(out->b + U256_BYTES - minimal.size, minimal.data,
		       minimal.size);
	return true;
}

/* v = v / 10; the remainder. */
static unsigned divide_by_ten(struct u256 *v)
{
	unsigned rest = 0;

	for (size_t i = 0; i < U256_BYTES; i++) {
		unsigned part = rest << 8 | v->b[i];

		v->b[i] = (uint8_t)(part / 10);
		rest = part % 10;
	}
	return rest;
}

void u256_format(char out[U256_TEXT_BYTES], const struct u256 *v)
{
	char digits[U256_TEXT_BYTES];
	struct u256 left = *v;
	size_t at = sizeof(digits) - 1;

	digits[at] = '\0';
	do {
		digits[--at] = (char)('0' + divide_by_ten(&left));
	} while (!u256_is_zero(&left));
	memcpy(out, digits + at, sizeof(digits) - at);
}

/* v = v * 10 + digit; false when it does not fit. */
static bool push_digit(struct u256 *v, unsigned digit)
{
	unsigned carry = digit;

	for (size_t i = U256_BYTES; i-- > 0;) {
		unsigned part = v->b[i] * 10u + carry;

		v->b[i] = (uint8_t)part;
		carry = part >> 8;
	}
	return carry == 0;
}

void u256_format_decimal(char out[U256_DECIMAL_BYTES], const struct u256 *v,
			 unsigned places)
{
	char digits[U256_TEXT_BYTES];

	assert(places < U256_TEXT_BYTES - 1);
	u256_format(digits, v);
	decimal_format(out, U256_DECIMAL_BYTES, digits, places, DECIMAL_PLAIN);
}

bool u256_parse_amount(struct u256 *out, const char *text)
{
	const size_t mantissa = strspn(text, "0123456789.");
	const char *point = strchr(text, '.'), *end = text + mantissa;
	unsigned places = point ? (unsigned)(end - point - 1) : 0, exponent = 0;

	memset(out, 0, sizeof(*out));
	if (mantissa == 0 || text[0] == '.' || end[-1] == '.')
		return false;
	for (; text < end; text++)
		if (text != point &&
		    (*text == '.' || !push_digit(out, (unsigned)(*text - '0'))))
			return false;
	if (*end == 'e' && end[1] != '\0')
		for (end++; *end >= '0' && *end <= '9' && exponent < 100; end++)
			exponent = exponent * 10 + (unsigned)(*end - '0');
	if (*end != '\0' || places > exponent)
		return false;
	for (; places < exponent; places++)
		if (!push_digit(out, 0))
			return false;
	return true;
}
