#include "cli/evm/limits_spec.h"

#include "cli/core/render.h"
#include "cli/evm/log_search.h"
#include "cli/signing/address_spec.h"
#include "governance/bridge/chain_names.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define LIMIT_BYTES  14u /* uint112 */
#define DECIMALS_MAX 36

static struct u256 any_amount(void)
{
	struct u256 v = {{0}};

	memset(v.b + U256_BYTES - LIMIT_BYTES, 0xff, LIMIT_BYTES);
	return v;
}

void limits_init(struct limits *l, const struct evm_address *token,
		 const struct evm_address *vault)
{
	*l = (struct limits){
		.list = {[ASSET_COIN] = {.name = "coin"},
			 [ASSET_TOKEN] = {.name = "token", .asset = *token},
			 [ASSET_STAKE] = {.name = "stake", .asset = *vault}},
		.count = ASSETS_NAMED};
	for (unsigned i = 0; i < ASSETS_NAMED; i++)
		l->list[i].decimals = WEI_PLACES;
}

/* Find or add the asset. *out is NULL if the list is full. */
static enum err add_asset(struct limit **out, struct limits *l,
			  struct chain_client *c,
			  const struct evm_address *asset,
			  struct err_text *text)
{
	struct hash word;
	enum err e;

	*out = NULL;
	for (unsigned i = 0; i < l->count; i++)
		if (evm_address_equal(asset, &l->list[i].asset))
			*out = &l->list[i];
	if (*out || l->count == LIMITS_MAX)
		return ERR_OK;
	*out = &l->list[l->count++];
	(*out)->asset = *asset;
	e = chain_client_view(c, &word, 1, asset, "decimals()", NULL, text);
	(*out)->decimals = e || abi_word_number(&word) > DECIMALS_MAX
				   ? DECIMALS_UNKNOWN
				   : (int)abi_word_number(&word);
	return e == ERR_CHAIN_CONTRACTS ? ERR_OK : e;
}

/* ---- Parsing ---- */

enum err limits_parse_amount(struct u256 *out, const char *amount,
			     const char *unit, int decimals,
			     struct err_text *text)
{
	if (strcasecmp(amount, "any") == 0) {
		*out = any_amount();
		return ERR_OK;
	}
	if (amount_spec_has_unit(amount, unit) && decimals == DECIMALS_UNKNOWN)
		return err_set(text, ERR_USAGE,
			       "--limit: the token does not report its "
			       "decimals; check its address, or give the "
			       "amount in base units");
	if (!amount_spec_parse(out, amount, unit, decimals) ||
	    u256_minimal(out).size > LIMIT_BYTES)
		return err_set(
			text, ERR_USAGE,
			"--limit: invalid amount \"%.64s\"; use a number "
			"with the unit, such as 1.5%ss, or \"any\", or "
			"base units below 5e33",
			amount, unit);
	return ERR_OK;
}

static enum err check_base_units(const struct limit *l, const char *spec,
				 const char *unit, struct err_text *text)
{
	char whole[U256_DECIMAL_BYTES];

	if (!amount_spec_is_suspect(whole, strchr(spec, '=') + 1, l->decimals))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "--limit %.80s is in base units and means %s %ss; for "
		       "whole %ss, append the unit, as in 10%ss",
		       spec, whole, unit, unit, unit);
}

static enum err find_asset(struct limit **out, struct limits *l,
			   struct chain_client *c, const char *spec,
			   struct err_text *text)
{
	struct evm_address asset;
	char word[80];
	enum err e = ERR_OK;

	snprintf(word, sizeof(word), "%.*s", (int)strcspn(spec, "="), spec);
	*out = NULL;
	for (unsigned i = 0; i < ASSETS_NAMED; i++)
		if (strcasecmp(word, l->list[i].name) == 0)
			*out = &l->list[i];
	if (address_spec_parse(&asset, word))
		e = add_asset(out, l, c, &asset, text);
	if (!e && !*out)
		return err_set(
			text, ERR_USAGE,
			"--limit: \"%s\" is not coin, token, stake or a token "
			"address, or more than %u addresses were given",
			word, LIMITS_MAX - ASSETS_NAMED);
	if (!e && (*out)->given && strchr(spec, '='))
		return err_set(text, ERR_USAGE, "--limit: %s is given twice",
			       word);
	return e;
}

enum err limits_take(struct limits *l, struct cli *cli, struct chain_client *c,
		     bool strict, struct err_text *text)
{
	const char *spec;
	int at = 0;

	while ((spec = cli_option_next(cli, "limit", &at))) {
		const char *equals = strchr(spec, '='), *unit;
		struct limit *limit;
		enum err e = find_asset(&limit, l, c, spec, text);

		if (e || !limit)
			return e;
		if (!equals && strict)
			return err_set(text, ERR_USAGE,
				       "--limit %.64s lacks =AMOUNT", spec);
		if (!equals)
			continue;
		limit->given = true;
		unit = limit == &l->list[ASSET_COIN]
			       ? amount_spec_coin(equals + 1,
						  chain_client_id(c))
			       : "token";
		e = limits_parse_amount(&limit->most, equals + 1, unit,
					limit->decimals, text);
		if (e)
			return e;
		e = check_base_units(limit, spec, unit, text);
		if (e && strict)
			return e;
		if (e)
			cli_note(cli, "%s", text->text);
	}
	return ERR_OK;
}

/* ---- Reading ---- */

/* The gateway cannot enumerate its limits, so their assets come from its
 * logs. */
static enum err add_logged(struct limits *l, struct chain_client *c,
			   const struct evm_address *gateway,
			   struct err_text *text)
{
	const struct log_query query = {.contract = *gateway,
					.event = {"LimitSet(address,uint256)"}};
	struct log_list logs;
	enum err e = ERR_OK;

	l->partial = !log_search(&logs, c, &query);
	for (size_t i = logs.count; !e && i-- > 0;) {
		const struct evm_address asset =
			abi_word_address(&logs.log[i].topic[1]);
		struct limit *limit;

		e = add_asset(&limit, l, c, &asset, text);
		l->partial |= !limit;
	}
	log_list_fini(&logs);
	return e;
}

enum err limits_read(struct limits *l, struct chain_client *c,
		     const struct evm_address *gateway, struct err_text *text)
{
	enum err e = add_logged(l, c, gateway, text);

	for (unsigned i = 0; !e && i < l->count; i++) {
		struct hash asset = abi_address_word(&l->list[i].asset), most;

		if (l->list[i].given)
			continue;
		e = chain_client_view(c, &most, 1, gateway, "limits(address)",
				      &asset, text);
		memcpy(l->list[i].most.b, most.b, U256_BYTES);
	}
	return e;
}

/* ---- Output ---- */

static json_t *limit_value(const struct limit *l)
{
	const struct u256 any = any_amount();
	char digits[U256_TEXT_BYTES], whole[U256_DECIMAL_BYTES];
	bool is_any = memcmp(&l->most, &any, sizeof(any)) == 0;
	json_t *o = json_object();

	u256_format(digits, &l->most);
	json_put(o, "name", l->name ? json_cstring(l->name) : json_null());
	json_put(o, "asset", json_address(&l->asset));
	json_put(o, "per_day", is_any ? json_null() : json_string(digits));
	if (l->decimals == DECIMALS_UNKNOWN)
		return o;
	json_put(o, "decimals", json_count((uint64_t)l->decimals));
	u256_format_decimal(whole, &l->most, (unsigned)l->decimals);
	if (!is_any)
		json_put(o, "units_per_day", json_string(whole));
	return o;
}

void limits_put(json_t *result, const struct limits *l)
{
	json_t *list = json_array();

	for (unsigned i = 0; i < l->count; i++)
		json_push(list, limit_value(&l->list[i]));
	json_put(result, "limits", list);
	if (l->partial)
		json_put(result, "limits_partial", json_true());
}

static void show_limit(const json_t *l, const char *coin)
{
	const char *name = json_get_text(l, "name");
	const char *most = json_get_text(l, "per_day");
	const char *whole = json_get_text(l, "units_per_day");
	char integer[U256_DECIMAL_BYTES];
	size_t point = strcspn(whole, ".");

	snprintf(integer, sizeof(integer), "%.*s", (int)point, whole);
	printf("limit       %s: ", name[0] ? name : json_get_text(l, "asset"));
	if (!most[0])
		puts("unlimited; payments are not delayed");
	else if (strcmp(most, "0") == 0)
		puts("every payment is delayed");
	else if (coin && strcmp(name, "coin") == 0)
		printf("%s%s %s a day\n", show_thousands(integer),
		       whole + point, coin);
	else if (whole[0])
		printf("%s%s %s%s a day\n", show_thousands(integer),
		       whole + point,
		       strcmp(name, "coin") == 0 ? "coin" : "token",
		       strcmp(whole, "1") == 0 ? "" : "s");
	else
		printf("%s base units a day\n", show_thousands(most));
}

void limits_show(const json_t *result)
{
	const json_t *limit;
	size_t i;

	if (!json_get_number(json_object_get(result, "terms"), "delay_ms"))
		return;
	json_array_foreach (json_object_get(result, "limits"), i, limit)
		show_limit(limit,
			   chain_known_coin(json_get_number(result, "chain")));
	if (json_get_flag(result, "limits_partial"))
		puts("limit       other tokens could not be listed; \"chain "
		     "policy --limit ADDRESS\" shows the limit of a token");
}
