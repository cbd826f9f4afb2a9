/* The text form of parameter values, such as "14 d", "25%" or "sealed". Every
 * formatted value parses to itself. doc/reference/parameter-values.md lists the
 * spellings. */
#ifndef BCAI_GOVERNANCE_PARAM_VALUE_H
#define BCAI_GOVERNANCE_PARAM_VALUE_H

#include "governance/power/token.h"

/* The unit in which a network stores amounts of tokens. */
struct token_unit {
	bool is_known;
	uint8_t places; /* a token is 10^places stored units */
	char symbol[TOKEN_SYMBOL_BYTES + 1]; /* empty for stake */
};

/* Amounts are then marked as raw, and cannot be given in tokens. */
#define TOKEN_UNIT_UNKNOWN ((struct token_unit){0})

/* `token` is NULL, or has no source, if the network is known to have none. */
struct token_unit token_unit_of(const struct power_token *token);

struct param_text {
	char text[64];
};

struct param_text param_format(enum param_unit unit, uint64_t value,
			       struct token_unit token);
/* The unit of the stored integer, such as "ms" or "0.0001 GOV". */
struct param_text param_unit_label(enum param_unit unit,
				   struct token_unit token);

/* A bare integer is the stored value. Does not check the range. Returns
 * ERR_USAGE, with the expected form in `text`. */
enum err param_parse(uint64_t *out, const struct governance_param_info *info,
		     const char *input, struct token_unit token,
		     struct err_text *text) MUST_USE;

/* Returns ERR_PARAMETER_BOUNDS. */
enum err param_check_range(const struct governance_param_info *info,
			   uint64_t value, struct token_unit token,
			   struct err_text *text) MUST_USE;

#endif
