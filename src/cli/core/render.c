/* Single values as text: numbers, times, shares and names. */
#include "cli/core/render.h"

#include "base/decimal.h"
#include "base/span.h"
#include "cli/core/amounts.h"
#include "cli/core/names.h"
#include "governance/bridge/chain_names.h"
#include "governance/node_label.h"
#include "governance/prose.h"
#include "governance/offices/office.h"
#include "base/hex.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#define RING	   16
#define TEXT_BYTES 256
#define DIGITS_MAX 78u /* of 256 bits */

static char *next_text(void)
{
	static char ring[RING][TEXT_BYTES];
	static unsigned at;

	at = (at + 1) % RING;
	ring[at][0] = '\0';
	return ring[at];
}

unsigned __int128 parse_u128(const char *digits)
{
	unsigned __int128 v = 0;

	for (; *digits >= '0' && *digits <= '9'; digits++)
		v = v * 10 + (unsigned)(*digits - '0');
	return v;
}

const char *show_thousands(const char *digits)
{
	if (!*digits)
		return "";
	return decimal_format(next_text(), TEXT_BYTES, digits, 0,
			      DECIMAL_GROUPED);
}

const char *show_count(uint64_t n)
{
	char digits[24];

	snprintf(digits, sizeof(digits), "%" PRIu64, n);
	return show_thousands(digits);
}

const char *show_some(uint64_t n, const char *thing)
{
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%s %s%s", show_count(n), thing,
		 n == 1 ? "" : "s");
	return out;
}

const char *show_decimal(const char *digits, unsigned places)
{
	const size_t size = strlen(digits);

	if (size == 0 || size > DIGITS_MAX || places > DIGITS_MAX ||
	    strspn(digits, "0123456789") != size)
		return "";
	return decimal_format(next_text(), TEXT_BYTES, digits, places,
			      DECIMAL_GROUPED);
}

const char *show_amount(const char *digits, unsigned places, const char *unit)
{
	char number[TEXT_BYTES / 2], *out;

	snprintf(number, sizeof(number), "%s", show_decimal(digits, places));
	out = next_text();
	snprintf(out, TEXT_BYTES, "%s %s%s", number, unit,
		 strcmp(number, "1") == 0 ? "" : "s");
	return out;
}

const char *show_coins_on(uint64_t chain, const char *wei)
{
	const char *coin = chain_known_coin(chain);
	char number[TEXT_BYTES / 2], *out;

	if (!coin)
		return show_amount(wei, WEI_PLACES, "coin");
	snprintf(number, sizeof(number), "%s", show_decimal(wei, WEI_PLACES));
	out = next_text();
	snprintf(out, TEXT_BYTES, "%s %s", number, coin);
	return out;
}

const char *show_coins(const json_t *object, const char *wei)
{
	return show_coins_on(json_get_number(object, "chain"), wei);
}

const char *show_chain_id(const json_t *object)
{
	const char *name = chain_known_name(json_get_number(object, "chain"));
	char *out = next_text();

	if (!name)
		return json_get_text(object, "chain");
	snprintf(out, TEXT_BYTES, "%s (%s)", json_get_text(object, "chain"),
		 name);
	return out;
}

const char *show_tokens(const char *micro)
{
	const char *symbol = amounts_symbol();

	if (!symbol)
		return show_amount(micro, 6, "token");

	const char *number = show_decimal(micro, amounts_places(UNIT_TOKENS));
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%.200s %s", number, symbol);
	return out;
}

const char *show_duration(uint64_t ms)
{
	return span_text(next_text(), ms);
}

const char *show_bytes(uint64_t bytes)
{
	const char *unit = "KMGTPE";
	double size = (double)bytes / 1024;
	char *text = next_text();

	for (; size >= 1024; unit++)
		size /= 1024;
	snprintf(text, TEXT_BYTES, "%.1f %ciB", size, *unit);
	return text;
}

const char *show_time(uint64_t ms)
{
	time_t s = (time_t)(ms / 1000);
	char *out = next_text();
	struct tm t;

	if (ms == 0)
		return "–";
	gmtime_r(&s, &t);
	strftime(out, TEXT_BYTES, "%Y-%m-%d %H:%M:%S UTC", &t);
	return out;
}

const char *show_short(const char *hex)
{
	char *out = next_text();
	size_t size = strlen(hex);

	if (size < 12)
		snprintf(out, TEXT_BYTES, "%s", hex);
	else
		snprintf(out, TEXT_BYTES, "%.6s…%s", hex, hex + size - 4);
	return out;
}

const char *show_label(const char *name, const char *hex)
{
	struct public_key key;

	if (!hex_decode(key.b, PUBLIC_KEY_BYTES, hex, strlen(hex)))
		return show_short(hex);
	return node_label(next_text(), name, &key);
}

const char *show_node(const json_t *row, const char *field)
{
	const char *key = json_get_text(row, field), *name;
	char beside[NAMES_MEMBER_BYTES];

	names_beside(beside, field, NULL);
	name = json_get_text(row, beside);
	return show_label(name[0] ? name : names_recorded(key), key);
}

/* Parts of 10,000, without overflow: both sides shrink together. */
static uint64_t ratio_bp(const char *part, const char *whole)
{
	unsigned __int128 p = parse_u128(part), w = parse_u128(whole);

	while (w >> 100) {
		p >>= 1;
		w >>= 1;
	}
	return w == 0 ? 0 : (uint64_t)(p * 10000 / w);
}

const char *show_bp(uint64_t bp)
{
	char *out = next_text();

	snprintf(out, TEXT_BYTES, "%" PRIu64 ".%0*" PRIu64 "%%", bp / 100,
		 bp % 10 ? 2 : 1, bp % 10 ? bp % 100 : bp % 100 / 10);
	return out;
}

/* Long division. Digits are cut, never rounded, so a share below the rule
 * shows below it; one above gets digits until it shows above. */
static const char *share_text(unsigned __int128 part, unsigned __int128 whole,
			      uint64_t rule_bp)
{
	char *out = next_text();
	unsigned __int128 rest;
	uint64_t bp;
	bool alike;
	int size;

	if (whole == 0)
		return "–";
	for (; whole >> 112; whole >>= 1)
		part >>= 1;
	bp = (uint64_t)(part * 10000 / whole);
	rest = part * 10000 % whole;
	if (bp / 10 != rule_bp / 10 && bp >= 10)
		return show_bp(bp - bp % 10);
	alike = rest != 0 && (bp == rule_bp || bp == 0);
	if (!alike)
		return show_bp(bp);
	size = snprintf(out, TEXT_BYTES, "%" PRIu64 ".%02" PRIu64, bp / 100,
			bp % 100);
	for (; alike; rest = rest * 10 % whole) {
		out[size] = (char)('0' + rest * 10 / whole);
		alike = out[size++] == '0';
	}
	strcpy(out + size, "%");
	return out;
}

const char *show_percent_beside(const char *part, const char *whole,
				uint64_t rule_bp)
{
	return share_text(parse_u128(part), parse_u128(whole), rule_bp);
}

const char *show_percent(const char *part, const char *whole)
{
	return show_percent_beside(part, whole, 0);
}

const char *show_ppm(uint64_t ppm)
{
	return share_text(ppm, 1000000, 0);
}

const char *show_bar(const char *part, const char *whole)
{
	uint64_t full = (ratio_bp(part, whole) * BAR_CELLS + 5000) / 10000;
	char *out = next_text();

	if (full > BAR_CELLS)
		full = BAR_CELLS;
	for (uint64_t i = 0; i < BAR_CELLS; i++)
		strcat(out, i < full ? "█" : "░");
	return out;
}

const char *show_mark(bool good)
{
	return good ? "✓" : "✗";
}

/* --- Names of keys --- */

const char *show_holder(const char *public_key)
{
	struct evm_address address;
	struct public_key key;

	if (!hex_decode(key.b, sizeof(key.b), public_key, strlen(public_key)) ||
	    !holder_account_address(&address, &key))
		return public_key;

	char *out = next_text();

	evm_address_format(out, &address);
	return out;
}

const char *show_account(struct cli *cli, const char *public_key)
{
	const char *name = names_find(cli, public_key);
	struct public_key key;
	char *out;

	if (hex_decode(key.b, sizeof(key.b), public_key, strlen(public_key)) &&
	    office_key_is_vacancy(&key))
		return "(vacant)";
	if (!name)
		return show_short(show_holder(public_key));
	out = next_text();
	snprintf(out, TEXT_BYTES, "%s", name);
	prose_fold(out);
	return out;
}

/* --- Values by unit --- */

enum field_unit unit_in_network(struct cli *cli, enum field_unit unit)
{
	static enum field_unit stake; /* requested once for a whole list */

	if (unit != UNIT_VOTING_STAKE)
		return unit;
	if (stake == UNIT_NONE)
		stake = cli_counts_heads(cli) ? UNIT_COUNT : UNIT_TOKENS;
	return stake;
}

const char *show_in_unit(struct cli *cli, const char *text,
			 enum field_unit unit)
{
	const uint64_t number = (uint64_t)parse_u128(text);

	if (unit == UNIT_ACCOUNT)
		return show_account(cli, text);
	if (unit == UNIT_TIME)
		return show_time(number);
	if (unit == UNIT_DURATION)
		return show_duration(number);
	if (unit == UNIT_PPM)
		return show_ppm(number);
	if (unit == UNIT_BP)
		return show_bp(number);
	if (!field_unit_is_quantity(unit))
		return text;
	return show_decimal(text, amounts_places(unit_in_network(cli, unit)));
}
