/* The `chain policy` command: shows the gateway policy (limits, delay, guards
 * and recovery), or prints the constitutional proposal that changes it. */
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/evm/gateway.h"
#include "cli/evm/terms_spec.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define DELAY_S	     (2u * CHAIN_DAY_S) /* default once a limit is set */
#define LIMIT_BYTES  14u		/* uint112 */
#define NAMED_ASSETS 3u
#define ASSETS_MAX   (LIMIT_ACTIONS - 1u)
/* Gas limits of the calls. They are generous because unused gas is free. */
#define LIMIT_GAS UINT64_C(300000)
#define TERMS_GAS UINT64_C(5000000)

struct limits {
	struct limit {
		const char *name; /* NULL: identified by address only */
		struct evm_address asset;
		struct u256 most;
		bool given;
	} list[ASSETS_MAX];
	unsigned count;
};

static struct u256 any_amount(void)
{
	struct u256 v = {{0}};

	memset(v.b + U256_BYTES - LIMIT_BYTES, 0xff, LIMIT_BYTES);
	return v;
}

/* ---- Limits ---- */

/* Find or add the asset. Returns NULL if `word` is not an asset or the list is
 * full. */
static struct limit *find_asset(struct limits *l, const char *word)
{
	struct evm_address asset;
	bool is_address = evm_address_parse(&asset, word);

	for (unsigned i = 0; i < l->count; i++)
		if (is_address ? evm_address_equal(&asset, &l->list[i].asset)
			       : i < NAMED_ASSETS &&
					 strcasecmp(word, l->list[i].name) == 0)
			return &l->list[i];
	if (!is_address || l->count == ASSETS_MAX)
		return NULL;
	l->list[l->count].asset = asset;
	return &l->list[l->count++];
}

/* Parse ASSET=AMOUNT. An asset without an amount is only displayed. */
static enum err take_limit(struct limits *l, const char *spec,
			   struct err_text *text)
{
	size_t size = strcspn(spec, "=");
	struct limit *limit;
	char word[64];

	snprintf(word, sizeof(word), "%.*s", (int)size, spec);
	limit = find_asset(l, word);
	if (!limit)
		return err_set(
			text, ERR_USAGE,
			"--limit: \"%s\" is not coin, token, stake or a token "
			"address, or more than %u addresses were given",
			word, ASSETS_MAX - NAMED_ASSETS);
	if (!spec[size])
		return ERR_OK;
	if (limit->given)
		return err_set(text, ERR_USAGE, "--limit: %s is given twice",
			       word);
	limit->given = true;
	spec += size + 1;
	if (strcasecmp(spec, "any") == 0)
		limit->most = any_amount();
	else if (!u256_parse_amount(&limit->most, spec) ||
		 u256_minimal(&limit->most).size > LIMIT_BYTES)
		return err_set(text, ERR_USAGE,
			       "--limit: invalid amount \"%.64s\"; use \"any\" "
			       "or base units below 5e33, such as 1.5e18",
			       spec);
	return ERR_OK;
}

static json_t *limit_value(const struct limit *l)
{
	const struct u256 any = any_amount();
	char digits[U256_TEXT_BYTES];
	json_t *o = json_object();

	u256_format(digits, &l->most);
	json_put(o, "name", l->name ? json_cstring(l->name) : json_null());
	json_put(o, "asset", json_address(&l->asset));
	json_put(o, "per_day",
		 memcmp(&l->most, &any, sizeof(any)) == 0
			 ? json_null()
			 : json_string(digits));
	return o;
}

static enum err read_or_set(struct gateway *g, struct limit *l, json_t *actions)
{
	struct hash words[2];
	struct writer w;

	writer_init(&w, words, sizeof(words));
	word_write_address(&w, &l->asset);
	word_write_u256(&w, &l->most);
	if (!l->given)
		return gateway_word(g, &l->most, "limits(address)", words, 0);
	return gateway_action(g, actions,
			      chain_encode_call(&g->arena,
						"setLimit(address,uint112)",
						words, 2),
			      LIMIT_GAS);
}

static enum err put_limits(struct gateway *g, json_t *result, json_t *actions)
{
	struct limits l = {{{.name = "coin"},
			    {.name = "token", .asset = g->contracts.token},
			    {.name = "stake", .asset = g->contracts.vault}},
			   NAMED_ASSETS};
	json_t *list = json_array();
	const char *spec;
	enum err e = ERR_OK;
	int at = 0;

	json_put(result, "limits", list);
	while (!e && (spec = cli_option_next(g->cli, "limit", &at)))
		e = take_limit(&l, spec, &g->text);
	for (unsigned i = 0; !e && i < l.count; i++) {
		e = read_or_set(g, &l.list[i], actions);
		json_push(list, limit_value(&l.list[i]));
	}
	return e;
}

/* ---- Policy ---- */

/* Check that delay plus retry is shorter than the execution window. Otherwise
 * every delayed chain batch would expire, including one that corrects the
 * policy. */
static enum err check_window(struct gateway *g, const struct chain_terms *t)
{
	uint64_t waits_ms = ((uint64_t)t->delay_s + t->retry_s) * 1000;
	struct admin_error error;
	const json_t *row;
	json_t *said;
	size_t i;
	enum err e = cli_ask(g->cli, "params.list", NULL, &said, &error);

	if (e) {
		cli_note(g->cli,
			 "cannot read execution.window_ms from a node; make "
			 "sure that it is longer than --delay plus --retry");
		return ERR_OK;
	}
	json_array_foreach (json_object_get(said, "params"), i, row)
		if (strcmp(json_get_text(row, "name"), "execution.window_ms") ==
			    0 &&
		    waits_ms >= json_get_number(row, "value"))
			e = err_set(
				&g->text, ERR_USAGE,
				"--delay plus --retry is %s, but a chain batch "
				"expires after %s (execution.window_ms); use "
				"shorter times",
				show_duration(waits_ms),
				show_duration(json_get_number(row, "value")));
	json_decref(said);
	return e;
}

static enum err change(struct gateway *g, struct chain_terms *t,
		       json_t *actions)
{
	bool has_limits = json_array_size(actions) > 0;
	bool had_delay = t->delay_s != 0;
	struct err_text why = {""};
	enum err e;

	if (has_limits && !had_delay)
		t->delay_s = DELAY_S;
	else if (!terms_are_given(g->cli))
		return ERR_OK;
	e = terms_take(g->cli, t, &g->text);
	if (!e && !t->delay_s &&
	    (has_limits || (t->guards.count && cli_option(g->cli, "guards"))))
		e = err_set(&g->text, ERR_USAGE,
			    "limits and guards have no effect without a delay; "
			    "set --delay");
	if (!e && !had_delay && t->delay_s && !cli_option(g->cli, "guards")) {
		e = terms_council(g->cli, &t->guards, &why);
		if (e)
			err_set(&g->text, e, "--guards: %s", why.text);
	}
	if (!e)
		e = check_window(g, t);
	return e ? e
		 : gateway_action(g, actions,
				  chain_encode_set_terms(&g->arena, t),
				  TERMS_GAS);
}

static enum err work(struct gateway *g, json_t *result)
{
	json_t *actions = json_array();
	uint64_t held = 0, heard_s = 0, from_s = 0;
	struct chain_terms t;
	enum err e =
		gateway_terms(&t, g->client, &g->contracts.gateway, &g->text);

	json_put(result, "actions", actions);
	if (!e)
		e = put_limits(g, result, actions);
	if (!e)
		e = change(g, &t, actions);
	if (!e)
		e = gateway_number(g, &held, "standing()", NULL, STANDING_HELD);
	if (!e)
		e = gateway_number(g, &heard_s, "heard()", NULL, 0);
	if (!e)
		e = gateway_number(g, &from_s, "recoveryFrom()", NULL, 0);
	if (e)
		return e;
	json_put(result, "terms", terms_value(&t));
	json_put(result, "held", json_u64(held));
	json_put(result, "heard_ms", json_u64(heard_s * 1000));
	json_put(result, "recovery_from_ms",
		 from_s ? json_u64(from_s * 1000) : json_null());
	return ERR_OK;
}

/* ---- Output ---- */

static void show_limit(const json_t *l)
{
	const char *name = json_get_text(l, "name");
	const char *most = json_get_text(l, "per_day");

	printf("limit       %s: ", name[0] ? name : json_get_text(l, "asset"));
	if (!most[0])
		puts("unlimited; payments are not delayed");
	else if (strcmp(most, "0") == 0)
		puts("every payment is delayed");
	else if (name[0])
		printf("%s a day\n", show_decimal(most, WEI_PLACES));
	else
		printf("%s base units a day\n", show_thousands(most));
}

static void show(struct cli *cli, const json_t *result)
{
	const json_t *terms = json_object_get(result, "terms"), *limit;
	const json_t *actions = json_object_get(result, "actions");
	size_t i;

	(void)cli;
	gateway_show(result);
	terms_show(terms);
	json_array_foreach (json_object_get(result, "limits"), i, limit)
		if (json_get_number(terms, "delay_ms"))
			show_limit(limit);
	if (json_array_size(actions) > 0) {
		gateway_show_proposal("Change the gateway policy", actions);
		return;
	}
	printf("active      validators last active on the gateway at %s\n",
	       show_time(json_get_number(result, "heard_ms")));
	if (json_get_number(result, "held"))
		printf("delayed     %s of the chain batches\n",
		       json_get_text(result, "held"));
	if (json_get_number(result, "recovery_from_ms"))
		printf("RECOVERY    in progress: new signers can take over at "
		       "%s\n",
		       show_time(json_get_number(result, "recovery_from_ms")));
}

static int cmd_CHAIN_TERMS(struct cli *cli)
{
	return gateway_command(cli, NULL, work, show);
}

static const struct cli_option CHAIN_TERMS_OPTIONS[] = {
	OPTION_ENDPOINT,
	OPTION_CHAIN,
	OPTION_GATEWAY,
	{"limit", "ASSET[=AMOUNT]", true,
	 "Base units per day that are paid without delay, such as 1.5e18, or "
	 "\"any\". ASSET is coin, token, stake or a token address; without "
	 "AMOUNT, show its limit (default: unchanged, initially 0)"},
	{"delay", "TIME", false,
	 "How long the gateway delays payments above the limit, or \"none\" "
	 "(default: unchanged; 2d when a limit is set and there is no delay "
	 "yet)"},
	{"guards", "GROUP", false,
	 "Addresses that can cancel a delayed chain batch, in the format of "
	 "--recovery (default: unchanged; the council when the delay is "
	 "switched on)"},
	OPTION_RETRY,
	OPTION_RECOVERY,
	OPTION_SILENCE,
	OPTION_NOTICE,
	OPTIONS_END};

const struct cli_command COMMAND_CHAIN_TERMS = {
	.words = "chain policy",
	.alias = "chain terms",
	.group = CLI_GROUP_CHAIN,
	.arguments = "",
	.doc = "Show the gateway policy or prepare a change to it",
	.details = "The gateway policy sets the payment limits, the delay for "
		   "larger payments, the guards who can cancel a delayed chain "
		   "batch, the retry period and the recovery set. With options "
		   "that change the policy, the command sends nothing: it "
		   "prints the command that submits the change as a "
		   "constitutional proposal.",
	.options = CHAIN_TERMS_OPTIONS,
	.run = cmd_CHAIN_TERMS,
};
