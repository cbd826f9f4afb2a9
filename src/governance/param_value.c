#include "governance/param_value.h"

#include "base/decimal.h"
#include "base/numeral.h"
#include "base/span.h"
#include "governance/voting/tally.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define COUNT_OF(array) (sizeof(array) / sizeof(*(array)))
#define STAKE_PLACES	6U
#define POINT_PLACES	3U
#define PERCENT_PLACES	2U
#define PRIVACY_MODES	(PRIVACY_SECRET + 1U)
#define RAW_UNITS	"raw units"

enum notation {
	AS_NUMBER,
	AS_COUNT,
	AS_DURATION,
	AS_SHARE,
	AS_MAJORITY,
	AS_OPTIONAL_SHARE,
	AS_TOKENS,
	AS_POINTS,
	AS_FLAG,
	AS_AUTO_FLAG,
	AS_MECHANISM,
	AS_PRIVACY,
};

static const struct {
	const char *name;
	enum notation notation;
} UNITS[] = {
#define UNIT_ROW(symbol, name, notation) {name, AS_##notation},
	PARAM_UNITS(UNIT_ROW)
#undef UNIT_ROW
};

static const struct {
	uint64_t ms;
	const char *symbol;
} PERIODS[] = {{MS_DAY, "d"},
	       {MS_HOUR, "h"},
	       {60 * MS_SECOND, "min"},
	       {MS_SECOND, "s"},
	       {1, "ms"}};

/* The first word for a value is the one that is printed. */
static const struct {
	enum notation notation;
	uint32_t value;
	const char *word;
} WORDS[] = {
	{AS_FLAG, 0, "no"},
	{AS_FLAG, 1, "yes"},
	{AS_FLAG, 0, "off"},
	{AS_FLAG, 1, "on"},
	{AS_FLAG, 0, "false"},
	{AS_FLAG, 1, "true"},
	{AS_AUTO_FLAG, 0, "auto"},
	{AS_AUTO_FLAG, 1, "yes"},
	{AS_AUTO_FLAG, 2, "no"},
	{AS_OPTIONAL_SHARE, PARAM_SHARE_UNSET, "unset"},
};

const char *param_unit_name(enum param_unit unit)
{
	return UNITS[unit].name;
}

struct token_unit token_unit_of(const struct power_token *token)
{
	struct token_unit unit = {.is_known = true, .places = STAKE_PLACES};

	if (!token || !token->source)
		return unit;
	/* A client can have the description from an untrusted node. */
	if (token->decimals > TOKEN_DECIMALS_MAX ||
	    token->unit_exponent > token->decimals)
		return TOKEN_UNIT_UNKNOWN;
	unit.places = (uint8_t)(token->decimals - token->unit_exponent);
	memcpy(unit.symbol, token->symbol, TOKEN_SYMBOL_BYTES);
	return unit;
}

/* ---- Formatting ---- */

static void append(struct param_text *t, const char *word)
{
	size_t used = strlen(t->text);

	while (*word && used < sizeof(t->text) - 1)
		t->text[used++] = *word++;
	t->text[used] = '\0';
}

static struct param_text text_of(const char *word)
{
	struct param_text t = {""};

	append(&t, word);
	return t;
}

static struct param_text join(struct param_text t, const char *separator,
			      const char *word)
{
	if (t.text[0])
		append(&t, separator);
	append(&t, word);
	return t;
}

static struct param_text integer(uint64_t value)
{
	struct param_text t;

	snprintf(t.text, sizeof(t.text), "%" PRIu64, value);
	return t;
}

static struct param_text decimal(uint64_t value, unsigned places)
{
	struct param_text t;

	decimal_format_u128(t.text, sizeof(t.text), value, places,
			    DECIMAL_GROUPED);
	return t;
}

static struct param_text singular(const char *plural)
{
	struct param_text t = text_of(plural);

	t.text[strlen(t.text) - 1] = '\0';
	return t;
}

static struct param_text counted(struct param_text number, const char *plural)
{
	if (strcmp(number.text, "1") == 0)
		return join(number, " ", singular(plural).text);
	return join(number, " ", plural);
}

/* In the largest unit that divides it, so that nothing is rounded. */
static struct param_text format_duration(uint64_t ms)
{
	size_t i = 0;

	if (ms == 0)
		return text_of("0 s");
	while (ms % PERIODS[i].ms != 0)
		i++;
	return join(decimal(ms / PERIODS[i].ms, 0), " ", PERIODS[i].symbol);
}

static struct param_text format_tokens(uint64_t value, struct token_unit token)
{
	if (!token.is_known)
		return counted(integer(value), RAW_UNITS);
	if (token.symbol[0])
		return join(decimal(value, token.places), " ", token.symbol);
	return counted(decimal(value, token.places), "tokens");
}

static struct param_text format_word(enum notation notation, uint64_t value)
{
	for (size_t i = 0; i < COUNT_OF(WORDS); i++)
		if (WORDS[i].notation == notation && WORDS[i].value == value)
			return text_of(WORDS[i].word);
	return integer(value);
}

static struct param_text format_privacy(uint64_t modes)
{
	struct param_text t = {""};

	if (modes == 0 || modes >> PRIVACY_MODES)
		return integer(modes);
	for (uint32_t mode = 0; mode < PRIVACY_MODES; mode++)
		if (modes >> mode & 1)
			t = join(t, "+", privacy_name(mode));
	return t;
}

struct param_text param_format(enum param_unit unit, uint64_t value,
			       struct token_unit token)
{
	const enum notation notation = UNITS[unit].notation;

	switch (notation) {
	case AS_NUMBER:
		break;
	case AS_COUNT:
		return counted(decimal(value, 0), UNITS[unit].name);
	case AS_DURATION:
		return format_duration(value);
	case AS_SHARE:
	case AS_MAJORITY:
	case AS_OPTIONAL_SHARE:
		if (notation == AS_OPTIONAL_SHARE && value == PARAM_SHARE_UNSET)
			return format_word(notation, value);
		if (notation == AS_MAJORITY && value == BP_TWO_THIRDS)
			return text_of("2/3");
		return join(decimal(value, PERCENT_PLACES), "", "%");
	case AS_TOKENS:
		return format_tokens(value, token);
	case AS_POINTS:
		return counted(decimal(value, POINT_PLACES), "points");
	case AS_FLAG:
	case AS_AUTO_FLAG:
		return format_word(notation, value);
	case AS_MECHANISM:
		if (value >= MECHANISM_TOKEN && value <= MECHANISM_HYBRID)
			return text_of(mechanism_name((uint32_t)value));
		break;
	case AS_PRIVACY:
		return format_privacy(value);
	}
	return integer(value);
}

struct param_text param_unit_label(enum param_unit unit,
				   struct token_unit token)
{
	if (unit != PARAM_UNIT_TOKENS || token.places == STAKE_PLACES)
		return text_of(UNITS[unit].name);
	return token.is_known ? format_tokens(1, token) : text_of(RAW_UNITS);
}

enum err param_check_range(const struct governance_param_info *info,
			   uint64_t value, struct token_unit token,
			   struct err_text *text)
{
	if (value >= info->min && value <= info->max)
		return ERR_OK;
	return err_set(text, ERR_PARAMETER_BOUNDS,
		       "%s would be %s; the allowed range is %s to %s",
		       info->name, param_format(info->unit, value, token).text,
		       param_format(info->unit, info->min, token).text,
		       param_format(info->unit, info->max, token).text);
}

/* ---- Parsing ---- */

/* The first `size` bytes without surrounding spaces; empty if too long. */
static struct param_text trimmed(const char *input, size_t size)
{
	struct param_text t = {""};

	for (; size > 0 && *input == ' '; size--)
		input++;
	while (size > 0 && input[size - 1] == ' ')
		size--;
	if (size < sizeof(t.text))
		memcpy(t.text, input, size);
	return t;
}

static bool parse_integer(uint64_t *out, const char *input)
{
	struct numeral n;

	return input[strspn(input, "0123456789")] == '\0' &&
	       numeral_read(&n, input, '.') && numeral_scale(out, n, 0);
}

/* A unit that is worth factor * 10^places stored units. */
struct scale {
	uint64_t factor;
	unsigned places;
};

static bool parse_suffixed(uint64_t *out, const char *input, const char *suffix,
			   struct scale scale)
{
	const size_t size = strlen(input);
	const size_t tail = strlen(suffix);
	struct numeral n;

	return size > tail && strcasecmp(input + size - tail, suffix) == 0 &&
	       numeral_read(&n, trimmed(input, size - tail).text, '.') &&
	       !__builtin_mul_overflow(n.digits, scale.factor, &n.digits) &&
	       numeral_scale(out, n, scale.places);
}

static bool parse_counted(uint64_t *out, const char *input, const char *plural,
			  struct scale scale)
{
	return parse_suffixed(out, input, plural, scale) ||
	       parse_suffixed(out, input, singular(plural).text, scale);
}

/* A share is rounded down, so that 4 of 12 meet a quorum of 1/3. A majority
 * must be exact, because a rule can require more than it. */
static bool parse_share(uint64_t *out, const char *input,
			enum notation notation)
{
	const char *slash = strchr(input, '/');
	uint64_t part;
	uint64_t whole;

	if (!slash)
		return parse_suffixed(out, input, "%",
				      (struct scale){1, PERCENT_PLACES}) ||
		       parse_suffixed(out, input, "bp", (struct scale){1, 0});
	if (!parse_integer(&part,
			   trimmed(input, (size_t)(slash - input)).text) ||
	    !parse_integer(&whole,
			   trimmed(slash + 1, strlen(slash + 1)).text) ||
	    whole == 0 || whole > BP_ONE || part > whole)
		return false;
	if (3 * part == 2 * whole) {
		*out = BP_TWO_THIRDS;
		return true;
	}
	*out = part * BP_ONE / whole;
	return notation == AS_SHARE || part * BP_ONE % whole == 0;
}

static bool parse_tokens(uint64_t *out, const char *input,
			 struct token_unit token)
{
	const struct scale scale = {1, token.places};

	return (token.symbol[0] &&
		parse_suffixed(out, input, token.symbol, scale)) ||
	       (token.is_known && parse_counted(out, input, "tokens", scale)) ||
	       parse_counted(out, input, RAW_UNITS, (struct scale){1, 0});
}

static bool parse_word(uint64_t *out, const char *input, enum notation notation)
{
	for (size_t i = 0; i < COUNT_OF(WORDS); i++) {
		*out = WORDS[i].value;
		if (WORDS[i].notation == notation &&
		    strcasecmp(WORDS[i].word, input) == 0)
			return true;
	}
	return false;
}

static bool parse_mechanism(uint64_t *out, const char *input)
{
	for (*out = MECHANISM_TOKEN; *out <= MECHANISM_HYBRID; ++*out)
		if (strcasecmp(mechanism_name((uint32_t)*out), input) == 0)
			return true;
	return false;
}

static bool parse_privacy(uint64_t *out, const char *input)
{
	*out = 0;
	do {
		const size_t size = strcspn(input, "+,");
		const struct param_text word = trimmed(input, size);
		uint32_t mode = 0;

		while (strcasecmp(privacy_name(mode), word.text) != 0)
			if (++mode == PRIVACY_MODES)
				return false;
		*out |= 1U << mode;
		input += size;
	} while (*input++);
	return true;
}

static bool parse_notation(uint64_t *out, enum param_unit unit,
			   const char *input, struct token_unit token)
{
	const enum notation notation = UNITS[unit].notation;

	switch (notation) {
	case AS_NUMBER:
		break;
	case AS_COUNT:
		return parse_counted(out, input, UNITS[unit].name,
				     (struct scale){1, 0});
	case AS_DURATION:
		return span_parse_in(out, input, 1);
	case AS_SHARE:
	case AS_MAJORITY:
		return parse_share(out, input, notation);
	case AS_OPTIONAL_SHARE:
		return parse_word(out, input, notation) ||
		       (parse_share(out, input, AS_SHARE) &&
			*out != PARAM_SHARE_UNSET);
	case AS_TOKENS:
		return parse_tokens(out, input, token);
	case AS_POINTS:
		return parse_counted(out, input, "points",
				     (struct scale){1, POINT_PLACES});
	case AS_FLAG:
	case AS_AUTO_FLAG:
		return parse_word(out, input, notation);
	case AS_MECHANISM:
		return parse_mechanism(out, input);
	case AS_PRIVACY:
		return parse_privacy(out, input);
	}
	return false;
}

static const char *expected_form(enum param_unit unit, struct token_unit token)
{
	switch (UNITS[unit].notation) {
	case AS_NUMBER:
	case AS_COUNT:
		break;
	case AS_DURATION:
		return "a duration such as 500ms, 45s, 90m, 12h or 30d";
	case AS_SHARE:
	case AS_MAJORITY:
		return "a share such as 62.5% or 2/3, in steps of 0.01%";
	case AS_OPTIONAL_SHARE:
		return "a share from 0% to 100% in steps of 0.01%, or unset";
	case AS_TOKENS:
		return token.is_known
			       ? "an amount such as 9000tokens, in steps of "
			       : "a whole number of raw units, because the "
				 "token's unit is unknown without a node or a "
				 "genesis file";
	case AS_POINTS:
		return "an amount such as 12.5points, in steps of 0.001 points";
	case AS_FLAG:
		return "yes or no";
	case AS_AUTO_FLAG:
		return "yes, no or auto";
	case AS_MECHANISM:
		return "token-weighted, quadratic, reputation-weighted or "
		       "hybrid";
	case AS_PRIVACY:
		return "public, sealed, secret or several, as in sealed+secret";
	}
	return "a whole number";
}

enum err param_parse(uint64_t *out, const struct governance_param_info *info,
		     const char *input, struct token_unit token,
		     struct err_text *text)
{
	const struct param_text word = trimmed(input, strlen(input));
	struct param_text step = {""};
	uint64_t value = 0;

	if (parse_integer(&value, word.text) ||
	    parse_notation(&value, info->unit, word.text, token)) {
		*out = value;
		return ERR_OK;
	}
	if (info->unit == PARAM_UNIT_TOKENS && token.is_known)
		step = format_tokens(1, token);
	return err_set(text, ERR_USAGE,
		       "%s: invalid value \"%.32s\"; expected %s%s", info->name,
		       input, expected_form(info->unit, token), step.text);
}
