#include "cli/evm/terms_spec.h"

#include "base/arena.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/signing/address_spec.h"
#include "crypto/keystore.h"
#include "governance/offices/office.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SEPARATORS ",; \t\r\n"
#define THRESHOLD  "threshold="
#define LONGEST_S  (3650u * CHAIN_DAY_S)

const struct chain_terms TERMS_DEFAULT = {
	.retry_s = 3600,
	.silence_s = 180 * CHAIN_DAY_S,
	.notice_s = 30 * CHAIN_DAY_S,
};

static const char *given(const struct cli *cli, const char *name)
{
	return cli_takes(cli, name) ? cli_option(cli, name) : NULL;
}

uint8_t terms_given(const struct cli *cli)
{
	return (uint8_t)((given(cli, "retry") ? CHAIN_TERMS_RETRY : 0) |
			 (given(cli, "delay") ? CHAIN_TERMS_DELAY : 0) |
			 (given(cli, "silence") ? CHAIN_TERMS_SILENCE : 0) |
			 (given(cli, "notice") ? CHAIN_TERMS_NOTICE : 0) |
			 (given(cli, "guards") ? CHAIN_TERMS_GUARDS : 0) |
			 (given(cli, "recovery") ? CHAIN_TERMS_RECOVERY : 0));
}

bool terms_are_given(const struct cli *cli)
{
	return terms_given(cli) != 0;
}

/* ---- Groups ---- */

bool terms_group_has(const struct chain_group *g, const struct evm_address *who)
{
	for (uint32_t i = 0; i < g->count; i++)
		if (evm_address_equal(&g->member[i], who))
			return true;
	return false;
}

static enum err group_add(struct chain_group *g, const struct evm_address *who,
			  struct err_text *text)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];
	uint32_t at = g->count;

	evm_address_format(shown, who);
	if (terms_group_has(g, who))
		return err_set(text, ERR_USAGE, "%s is listed twice", shown);
	if (evm_address_is_zero(who))
		return err_set(text, ERR_USAGE,
			       "the zero address %s is not allowed", shown);
	if (g->count == CHAIN_GROUP_MAX)
		return err_set(text, ERR_USAGE, "more than %u addresses",
			       CHAIN_GROUP_MAX);
	for (; at > 0 && evm_address_compare(&g->member[at - 1], who) > 0; at--)
		g->member[at] = g->member[at - 1];
	g->member[at] = *who;
	g->count++;
	return ERR_OK;
}

static enum err add_linked(struct cli *cli, struct chain_group *g,
			   const char *account, struct err_text *text)
{
	struct admin_error error;
	struct evm_address who;
	json_t *voter;
	enum err e =
		cli_ask(cli, "voter.get", cli_params_text("account", account),
			&voter, &error);

	if (e)
		return err_set(text, e, "%s", error.message);
	if (evm_address_parse(&who, json_get_text(voter, "eth_address")))
		e = group_add(g, &who, text);
	else
		e = err_set(text, ERR_USAGE,
			    "council member %s has not linked an EVM address; "
			    "the member must run \"key link\"",
			    show_account(cli, account));
	json_decref(voter);
	return e;
}

enum err terms_council(struct cli *cli, struct chain_group *out,
		       struct err_text *text)
{
	struct admin_error error;
	const json_t *members;
	json_t *council;
	enum err e = cli_ask(cli, "council.get", NULL, &council, &error);

	memset(out, 0, sizeof(*out));
	if (e)
		return err_set(text, e, "%s", error.message);
	members = json_object_get(council, "members");
	out->needed = (uint32_t)json_get_number(council, "threshold_delayed");
	for (size_t i = 0; !e && i < json_array_size(members); i++) {
		const json_t *seat = json_array_get(members, i);
		struct public_key key;

		if (json_get_key(seat, &key) && office_key_is_vacancy(&key))
			e = err_set(text, ERR_USAGE,
				    "the council has too few members; elect it "
				    "first, or give a list of addresses");
		else
			e = add_linked(cli, out, json_string_value(seat), text);
	}
	json_decref(council);
	if (!e && out->count == 0)
		e = err_set(text, ERR_USAGE,
			    "this network has no council; give a list of "
			    "addresses or \"none\"");
	return e;
}

static enum err take_word(const struct cli *cli, struct chain_group *g,
			  const char *word, struct err_text *text)
{
	struct key_info key;
	uint64_t needed;

	if (strncasecmp(word, THRESHOLD, strlen(THRESHOLD)) == 0) {
		if (g->needed ||
		    !parse_u64(word + strlen(THRESHOLD), &needed) ||
		    needed == 0 || needed > CHAIN_GROUP_MAX)
			return err_set(text, ERR_USAGE,
				       "threshold= must be given at most once "
				       "and be between 1 and %u",
				       CHAIN_GROUP_MAX);
		g->needed = (uint32_t)needed;
		return ERR_OK;
	}
	if (!address_spec_parse(&key.address, word) &&
	    keystore_info_evm(&key, cli->keys, word, NULL) != ERR_OK)
		return err_set(text, ERR_USAGE,
			       "\"%.64s\" is neither an address with a valid "
			       "checksum nor the name of a local EVM key",
			       word);
	return group_add(g, &key.address, text);
}

enum err terms_read_group(struct cli *cli, struct chain_group *g,
			  const char *spec, struct err_text *text)
{
	char *copy, *rest;
	enum err e = ERR_OK;

	memset(g, 0, sizeof(*g));
	if (strcasecmp(spec, "none") == 0)
		return ERR_OK;
	if (strcasecmp(spec, "council") == 0)
		return terms_council(cli, g, text);
	copy = mem_copy(spec, strlen(spec) + 1);
	for (const char *word = strtok_r(copy, SEPARATORS, &rest); !e && word;
	     word = strtok_r(NULL, SEPARATORS, &rest))
		e = take_word(cli, g, word, text);
	free(copy);
	if (g->needed == 0)
		g->needed = g->count / 2 + 1;
	if (!e && g->needed > g->count)
		e = err_set(text, ERR_USAGE,
			    "the group has %u addresses, fewer than its "
			    "threshold of %u",
			    g->count, g->needed);
	return e;
}

/* ---- Options ---- */

static enum err take_group(struct cli *cli, const char *name,
			   struct chain_group *g, struct err_text *text)
{
	const char *spec = given(cli, name);
	struct err_text why = {""};
	enum err e = spec ? terms_read_group(cli, g, spec, &why) : ERR_OK;

	return e ? err_set(text, e, "--%s: %s", name, why.text) : ERR_OK;
}

static enum err take_time(const struct cli *cli, const char *name,
			  uint32_t *seconds, uint32_t least, uint32_t most,
			  struct err_text *text)
{
	const char *spec = given(cli, name);
	uint64_t ms = 0;

	if (!spec)
		return ERR_OK;
	if (strcasecmp(spec, "none") != 0 && cli_duration(spec, &ms, text))
		return ERR_USAGE;
	if (least == 0 && ms / 1000 > most)
		return err_set(text, ERR_USAGE,
			       "--%s must be between 1s and %ud, or none", name,
			       most / CHAIN_DAY_S);
	if (ms / 1000 < least || ms / 1000 > most)
		return err_set(text, ERR_USAGE,
			       "--%s must be between %ud and %ud", name,
			       least / CHAIN_DAY_S, most / CHAIN_DAY_S);
	*seconds = (uint32_t)(ms / 1000);
	return ERR_OK;
}

enum err terms_take(struct cli *cli, struct chain_terms *t,
		    struct err_text *text)
{
	enum err e =
		take_time(cli, "retry", &t->retry_s, 0, CHAIN_WAIT_MAX_S, text);

	if (!e)
		e = take_time(cli, "delay", &t->delay_s, 0, CHAIN_WAIT_MAX_S,
			      text);
	if (!e)
		e = take_time(cli, "silence", &t->silence_s,
			      CHAIN_SILENCE_MIN_S, LONGEST_S, text);
	if (!e)
		e = take_time(cli, "notice", &t->notice_s, CHAIN_NOTICE_MIN_S,
			      LONGEST_S, text);
	if (!e)
		e = take_group(cli, "guards", &t->guards, text);
	if (!e)
		e = take_group(cli, "recovery", &t->recovery, text);
	if (!e && t->recovery.count &&
	    t->recovery.needed <= t->recovery.count / 2)
		e = err_set(text, ERR_USAGE,
			    "--recovery: the threshold must be more than half "
			    "of the group");
	if (!e && !t->recovery.count &&
	    (given(cli, "silence") || given(cli, "notice")))
		e = err_set(text, ERR_USAGE,
			    "--silence and --notice require a recovery set; "
			    "specify it with --recovery");
	return e;
}

/* ---- Checks ---- */

enum err terms_check_disjoint(const struct chain_terms *t,
			      struct err_text *text)
{
	char shown[EVM_ADDRESS_TEXT_BYTES];

	for (uint32_t i = 0; i < t->guards.count; i++) {
		if (!terms_group_has(&t->recovery, &t->guards.member[i]))
			continue;
		evm_address_format(shown, &t->guards.member[i]);
		return err_set(
			text, ERR_USAGE,
			"%s is both a guard and in the recovery set; the "
			"groups must be disjoint, because together they "
			"can take over the gateway",
			shown);
	}
	return ERR_OK;
}

/* `role` names the validator's key that has this address. */
static enum err check_separate(const struct chain_terms *t,
			       const struct evm_address *address,
			       const char *role, struct err_text *text)
{
	const bool is_guard = terms_group_has(&t->guards, address);
	char shown[EVM_ADDRESS_TEXT_BYTES];

	if (!is_guard && !terms_group_has(&t->recovery, address))
		return ERR_OK;
	evm_address_format(shown, address);
	return err_set(text, ERR_USAGE,
		       "%s is both %s and %s, so one theft would take both; "
		       "use a separate key",
		       shown, role,
		       is_guard ? "a guard" : "in the recovery set");
}

/* The key can have any name, and the node another data directory. */
static enum err check_reported_payers(struct cli *cli,
				      const struct chain_terms *t,
				      struct err_text *text)
{
	json_t *chains = rules_lookup(cli, "chain.status", NULL), *row;
	struct evm_address payer;
	enum err e = ERR_OK;
	size_t i;

	json_array_foreach (chains, i, row)
		if (!e &&
		    evm_address_parse(
			    &payer, json_get_text(json_object_get(row, "payer"),
						  "address")))
			e = check_separate(t, &payer, "this node's payer key",
					   text);
	json_decref(chains);
	return e;
}

enum err terms_check_node_keys(struct cli *cli, const struct chain_terms *t,
			       const struct chain_member *signers,
			       uint32_t count, struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	struct key_info payer;
	enum err e = ERR_OK;

	for (uint32_t i = 0; !e && i < count; i++)
		e = check_separate(t, &signers[i].address,
				   "a validator's chain key", text);
	if (!e && !file_path(keys, cli->data_dir, "keys") &&
	    !keystore_info_evm(&payer, keys, "payer", NULL))
		e = check_separate(t, &payer.address, "this node's payer key",
				   text);
	return e ? e : check_reported_payers(cli, t, text);
}

enum err terms_check_rollup(const struct chain_terms *t, uint64_t chain,
			    struct err_text *text)
{
	/* The time after which a transaction submitted on Ethereum must be
	 * included. */
	static const struct {
		uint64_t chain;
		uint32_t hours;
	} ROLLUPS[] = {
		{42161, 24},	/* Arbitrum One */
		{42170, 24},	/* Arbitrum Nova */
		{421614, 24},	/* Arbitrum Sepolia */
		{10, 12},	/* OP Mainnet */
		{11155420, 12}, /* OP Sepolia */
		{8453, 12},	/* Base */
		{84532, 12},	/* Base Sepolia */
	};

	for (size_t i = 0; i < sizeof(ROLLUPS) / sizeof(ROLLUPS[0]); i++)
		if (ROLLUPS[i].chain == chain && t->delay_s &&
		    t->delay_s < 2 * ROLLUPS[i].hours * 3600)
			return err_set(
				text, ERR_USAGE,
				"the delay is too short for this rollup: "
				"without its sequencer, a guard's "
				"transaction takes up to %u h; use a "
				"delay of at least %u h",
				ROLLUPS[i].hours, 2 * ROLLUPS[i].hours);
	return ERR_OK;
}

bool terms_missing(char out[TERMS_MISSING_BYTES], const struct chain_terms *t)
{
	int size = snprintf(out, TERMS_MISSING_BYTES, "%s%s%s",
			    t->delay_s ? "" : "no delay, ",
			    t->guards.count ? "" : "no guards, ",
			    t->recovery.count ? "" : "no recovery set, ");

	if (size > 0)
		out[size - 2] = '\0';
	return size > 0;
}

/* ---- Output ---- */

json_t *terms_group_value(const struct chain_group *g)
{
	json_t *o = json_object(), *members = json_array();

	for (uint32_t i = 0; i < g->count; i++)
		json_push(members, json_address(&g->member[i]));
	json_put(o, "threshold", json_count(g->needed));
	json_put(o, "members", members);
	return o;
}

json_t *terms_value(const struct chain_terms *t)
{
	json_t *o = json_object();

	json_put(o, "retry_ms", json_u64(t->retry_s * UINT64_C(1000)));
	json_put(o, "delay_ms", json_u64(t->delay_s * UINT64_C(1000)));
	json_put(o, "silence_ms", json_u64(t->silence_s * UINT64_C(1000)));
	json_put(o, "notice_ms", json_u64(t->notice_s * UINT64_C(1000)));
	json_put(o, "guards", terms_group_value(&t->guards));
	json_put(o, "recovery", terms_group_value(&t->recovery));
	return o;
}

static void show_group(const json_t *terms, const char *name, const char *may,
		       const char *without)
{
	const json_t *group = json_object_get(terms, name), *member;
	const json_t *members = json_object_get(group, "members");
	size_t i;

	if (json_array_size(members) == 0)
		printf("%-11s none: %s\n", name, without);
	else
		printf("%-11s any %" PRIu64 " of these can %s\n", name,
		       json_get_number(group, "threshold"), may);
	json_array_foreach (members, i, member)
		printf("            %s\n", json_string_value(member));
}

void terms_show_guards(const json_t *value)
{
	show_group(value, "guards", "cancel a delayed chain batch",
		   "only the validators can cancel a delayed chain batch");
}

void terms_show(const json_t *value)
{
	uint64_t retry_ms = json_get_number(value, "retry_ms");
	uint64_t delay_ms = json_get_number(value, "delay_ms");
	char may[160];

	if (retry_ms)
		printf("retry       a failing batch blocks others for %s\n",
		       show_duration(retry_ms));
	else
		puts("retry       none: a failed chain batch is not retried");
	if (delay_ms) {
		printf("delay       %s for payments above a limit and for "
		       "privileged calls\n",
		       show_duration(delay_ms));
		terms_show_guards(value);
	} else {
		puts("delay       none: keys with over two thirds of the "
		     "weight can move all funds immediately");
	}
	snprintf(
		may, sizeof(may),
		"replace the signers after %s of inactivity, with %s of notice",
		show_duration(json_get_number(value, "silence_ms")),
		show_duration(json_get_number(value, "notice_ms")));
	show_group(value, "recovery", may,
		   "losing keys with a third of the weight locks all "
		   "funds permanently");
}
