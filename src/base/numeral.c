#include "base/numeral.h"

#include "base/text.h"

#include <string.h>

/* Append a run of digits and return their count. Stops early to avoid
 * overflow. */
static unsigned take_digits(struct numeral *n, const char **at)
{
	unsigned count = 0;

	for (; **at >= '0' && **at <= '9' && !(n->digits >> 124); ++*at) {
		n->digits = n->digits * 10 + (unsigned)(**at - '0');
		count++;
	}
	return count;
}

static size_t separator_size(const char *at, char decimal)
{
	if (*at == (decimal == '.' ? ',' : '.') || *at == '\'')
		return 1;
	if (strncmp(at, "’", strlen("’")) == 0)
		return strlen("’");
	return *at == '\n' || *at == '\t' ? 0 : text_blank_size(at);
}

/* Digits come in groups of three with the same separator. Indian notation has
 * groups of two before the last group: 12,34,567. */
static bool take_groups(struct numeral *n, const char **at, size_t size)
{
	const char *separator = *at;
	unsigned count = 0;

	while (strncmp(*at, separator, size) == 0) {
		*at += size;
		count = take_digits(n, at);
		if (count != 3 && (count != 2 || *separator != ','))
			return false;
	}
	return count == 3;
}

/* R and Python write 1e+05 for an exact value. A spreadsheet writes 1.23E+11
 * for a number that did not fit its column, and the hidden digits are lost. */
static bool take_exponent(struct numeral *n, const char *at)
{
	bool rounded = *at == 'E', negative = at[1] == '-';
	struct numeral exponent = {0, 0};
	unsigned count;

	at += negative || at[1] == '+' ? 2 : 1;
	count = take_digits(&exponent, &at);
	if (count == 0 || count > 3 || *at)
		return false;
	for (; exponent.digits > 0; exponent.digits--) {
		if (negative)
			n->places++;
		else if (n->places > 0)
			n->places--;
		else if (rounded || n->digits >> 124)
			return false;
		else
			n->digits *= 10;
	}
	return true;
}

bool numeral_read(struct numeral *out, const char *word, char decimal)
{
	const char *start = word + (*word == '+'), *at = start;
	unsigned first;
	size_t separator;

	*out = (struct numeral){0, 0};
	first = take_digits(out, &at);
	separator = separator_size(at, decimal);
	if (separator && (first == 0 || first > 3 || *start == '0' ||
			  !take_groups(out, &at, separator)))
		return false;
	if (*at == decimal) {
		at++;
		out->places = take_digits(out, &at);
		if (out->places == 0)
			return false;
	}
	if (at == start)
		return false;
	if (!separator && (*at == 'e' || *at == 'E'))
		return take_exponent(out, at);
	return !*at;
}

bool numeral_scale(uint64_t *out, struct numeral n, unsigned places)
{
	for (; n.places > places && n.digits % 10 == 0; n.places--)
		n.digits /= 10;
	for (; n.places < places && n.digits <= UINT64_MAX; n.places++)
		n.digits *= 10;
	*out = (uint64_t)n.digits;
	return n.places == places && n.digits <= UINT64_MAX;
}
