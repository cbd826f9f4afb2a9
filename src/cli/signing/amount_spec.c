#include "cli/signing/amount_spec.h"

#include "governance/bridge/chain_names.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/* Fewer base units than 10^(decimals - 9) are less than a billionth of the
 * asset. */
#define TINY_PLACES 9

/* The text after the digits of `amount`. */
static const char *suffix_of(const char *amount)
{
	amount += strspn(amount, "0123456789.");
	return amount + strspn(amount, " ");
}

bool amount_spec_has_unit(const char *amount, const char *unit)
{
	const char *word = suffix_of(amount);
	const size_t size = strlen(unit);

	return strncasecmp(word, unit, size) == 0 &&
	       (!word[size] || strcasecmp(word + size, "s") == 0);
}

const char *amount_spec_coin(const char *amount, uint64_t chain)
{
	const char *coin = chain_known_coin(chain);

	return coin && amount_spec_has_unit(amount, coin) ? coin : "coin";
}

bool amount_spec_parse(struct u256 *out, const char *amount, const char *unit,
		       int decimals)
{
	const size_t digits = strspn(amount, "0123456789.");
	char scaled[U256_DECIMAL_BYTES + 16];

	if (!amount_spec_has_unit(amount, unit))
		return u256_parse_amount(out, amount);
	if (decimals == DECIMALS_UNKNOWN || digits >= U256_DECIMAL_BYTES)
		return false;
	snprintf(scaled, sizeof(scaled), "%.*se%d", (int)digits, amount,
		 decimals);
	return u256_parse_amount(out, scaled);
}

bool amount_spec_is_suspect(char whole[U256_DECIMAL_BYTES], const char *amount,
			    int decimals)
{
	const char *suffix = suffix_of(amount);
	char digits[U256_TEXT_BYTES];
	struct u256 value;

	if (decimals == DECIMALS_UNKNOWN ||
	    !u256_parse_amount(&value, amount) || u256_is_zero(&value))
		return false;
	u256_format(digits, &value);
	u256_format_decimal(whole, &value, (unsigned)decimals);
	if (!suffix[0])
		return (int)strlen(digits) + TINY_PLACES <= decimals;
	return strcmp(suffix, "e18") == 0 && decimals != (int)U256_COIN_PLACES;
}
