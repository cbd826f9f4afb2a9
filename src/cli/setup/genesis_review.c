#include "cli/setup/genesis_review.h"

#include "admin/json/action_json.h"
#include "admin/methods/power_methods.h"
#include "base/protocol.h"
#include "cli/core/amounts.h"
#include "cli/core/render.h"
#include "cli/power/founding.h"
#include "cli/setup/founding_defaults.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/review_accounts.h"
#include "cli/setup/rules_text.h"
#include "cli/setup/setup.h"
#include "consensus/electorate.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- A genesis as JSON ---- */

static json_t *validators_value(const struct genesis *g,
				const struct founders *founders)
{
	json_t *list = json_array();

	for (uint32_t i = 0; i < g->validator_count; i++) {
		const struct genesis_validator *v = &g->validators[i];
		const struct founder *f = founders_find(founders, &v->key);
		json_t *o = json_object();

		json_put(o, "name", json_string(v->name));
		json_put(o, "key", json_key(&v->key));
		json_put(o, "weight", json_u64(v->weight));
		json_put(o, "address",
			 f ? json_cstring(founder_address(f)) : json_null());
		json_push(list, o);
	}
	return list;
}

static int heavier(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return *x < *y ? 1 : *x > *y ? -1 : 0;
}

/* Add the total weight, the weight that may be faulty, and the number of
 * validators that may be faulty even if they are the heaviest. */
static void put_weights(json_t *o, const struct genesis *g)
{
	uint64_t weights[LIMIT_VALIDATORS], faulty, sum = 0;
	struct voter voters[LIMIT_VALIDATORS];
	struct electorate all;
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->validator_count; i++) {
		voters[i].key = g->validators[i].key;
		voters[i].weight = weights[i] = g->validators[i].weight;
	}
	/* This cannot fail, because the genesis has passed genesis_check. */
	if (electorate_init(&all, 0, voters, g->validator_count))
		return;
	faulty = electorate_faulty(&all);
	qsort(weights, g->validator_count, sizeof(weights[0]), heavier);
	while (count < g->validator_count && sum + weights[count] <= faulty)
		sum += weights[count++];
	json_put(o, "weight", json_u64(all.total));
	json_put(o, "weight_may_fail", json_u64(faulty));
	json_put(o, "validators_may_fail", json_count(count));
}

/* The parameters that differ from the founding defaults. */
static json_t *parameters_value(const struct genesis *g,
				const struct founding_defaults *defaults)
{
	json_t *list = json_array();

	for (size_t i = 0; i < GENESIS_PARAM_COUNT; i++) {
		struct governance_param_info info;
		json_t *row;

		genesis_param_info(&info, i);
		if (genesis_param_get(g, i) == defaults->value[i])
			continue;
		row = json_object();
		json_put(row, "name", json_string(info.name));
		json_put(row, "value", json_u64(genesis_param_get(g, i)));
		json_put(row, "default", json_u64(defaults->value[i]));
		json_put(row, "unit", json_string(param_unit_name(info.unit)));
		json_put(row, "doc", json_string(info.sentence));
		json_push(list, row);
	}
	return list;
}

static const char *name_of_account(const struct genesis *g,
				   const struct public_key *key)
{
	uint32_t index = 0;

	return setup_find_account(g, &index, key)
		       ? genesis_account_name(g, index)
		       : "";
}

struct seat {
	const char *name;
	const struct public_key *key;
};

static int by_name(const void *a, const void *b)
{
	const struct seat *x = a, *y = b;

	return strcmp(x->name, y->name);
}

static json_t *seats_value(const struct genesis *g,
			   const struct public_key *keys, uint32_t count)
{
	struct seat members[LIMIT_COUNCIL + LIMIT_REGISTRARS];
	json_t *list = json_array();

	for (uint32_t i = 0; i < count; i++) {
		members[i].key = &keys[i];
		members[i].name = name_of_account(g, members[i].key);
	}
	qsort(members, count, sizeof(members[0]), by_name);
	for (uint32_t i = 0; i < count; i++) {
		json_t *row = json_object();

		json_put(row, "name", json_string(members[i].name));
		json_put(row, "key", json_key(members[i].key));
		json_push(list, row);
	}
	return list;
}

static json_t *council_value(const struct genesis *g)
{
	json_t *o = json_object();

	json_put(o, "threshold", json_count(g->council.threshold));
	json_put(o, "threshold_delayed",
		 json_count(g->council.threshold_delayed));
	json_put(o, "members",
		 seats_value(g, g->council.members, g->council.count));
	return o;
}

static json_t *registrars_value(const struct genesis *g)
{
	json_t *o = json_object();

	json_put(o, "threshold", json_count(g->registrars.threshold));
	json_put(o, "members",
		 seats_value(g, g->registrars.members, g->registrars.count));
	return o;
}

json_t *genesis_review(const struct cli *cli, const char *file,
		       const struct genesis *g, const struct founders *founders)
{
	struct founding_defaults defaults;
	char compare[SETUP_SHORT_BYTES];
	json_t *o = json_object();
	struct hash hash;

	founding_defaults_find(&defaults, g);
	genesis_hash(&hash, g);
	setup_short_hash(compare, &hash);
	json_put(o, "file", json_cstring(file));
	json_put(o, "chain_id", json_string(g->chain_id));
	json_put(o, "time_ms", json_u64(g->time_ms));
	json_put(o, "protocol", json_count(g->protocol));
	json_put(o, "genesis_hash", json_hash(&hash));
	json_put(o, "short_hash", json_string(compare));
	put_weights(o, g);
	json_put(o, "validators", validators_value(g, founders));
	json_put(o, "accounts", review_accounts_summary(g));
	json_put(o, "parameters", parameters_value(g, &defaults));
	json_put(o, "council", council_value(g));
	json_put(o, "registrars", registrars_value(g));
	if (g->trustees.count > 0)
		json_put(o, "trustees",
			 seats_value(g, g->trustees.keys, g->trustees.count));
	json_put(o, "one_member_one_vote", json_boolean(setup_counts_heads(g)));
	amounts_use_genesis(&g->token);
	if (g->token.source) {
		json_put(o, "token", voting_token_value(&g->token));
		amounts_use_token(json_object_get(o, "token"));
	}
	if (g->office_count > 0)
		json_put(o, "offices", json_array());
	for (uint32_t i = 0; i < g->office_count; i++)
		json_push(
			json_object_get(o, "offices"),
			action_value(&(struct action){ACTION_OFFICE,
						      .office = g->offices[i]},
				     token_unit_of(&g->token)));
	predecessor_put(o, g);
	json_put(o, "rules", rules_in_words(g));
	json_put(o, "founding_defaults",
		 json_pack("{ssss}", "name", defaults.name, "doc",
			   defaults.doc));
	review_accounts_put(o, g, founders, cli->format == FORMAT_TABLE);
	return o;
}

/* ---- A genesis as text ---- */

static const char *key_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_short(json_get_text(row, "key"));
}

static const char *validator_name(struct cli *cli, const json_t *row)
{
	const char *name = json_get_text(row, "name");

	return name[0] ? name : key_text(cli, row);
}

static void show_validators(struct cli *cli, const json_t *o)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, validator_name},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"NODE", "key", CELL_TEXT, key_text},
		{"ADDRESS", "address", CELL_TEXT, NULL},
	};
	const json_t *list = json_object_get(o, "validators");
	uint64_t count = json_get_number(o, "validators_may_fail");

	printf("\n%s with a total weight of %s. ",
	       show_some(json_array_size(list), "validator"),
	       show_thousands(json_get_text(o, "weight")));
	if (count)
		printf("The network tolerates any %" PRIu64
		       " being offline or malicious.",
		       count);
	else
		(void)fputs("A single offline or malicious validator can "
			    "disrupt the "
			    "network.",
			    stdout);
	printf("\nThe faulty validators may have a total weight of at most "
	       "%s.\n",
	       show_thousands(json_get_text(o, "weight_may_fail")));
	SHOW_ROWS(cli, list, COLUMNS);

	size_t unsigned_count = 0;

	for (size_t i = 0; i < json_array_size(list); i++)
		unsigned_count += json_is_null(
			json_object_get(json_array_get(list, i), "address"));
	if (unsigned_count > 0 && unsigned_count < json_array_size(list))
		printf("No entry was given for %s, shown without an address.\n",
		       show_some(unsigned_count, "validator"));
}

/* The stored integer, followed by its text if that starts differently. */
static const char *value_text(const json_t *row, const char *member, char *out,
			      size_t size)
{
	const char *digits = json_get_text(row, member);
	const struct param_text shown = amounts_parameter(
		json_get_text(row, "name"), json_get_number(row, member));
	const size_t length = strcspn(shown.text, " ");

	if (length == strlen(digits) && memcmp(shown.text, digits, length) == 0)
		return digits;
	(void)snprintf(out, size, "%s (%s)", digits, shown.text);
	return out;
}

static const char *chosen_text(struct cli *cli, const json_t *row)
{
	static char text[96];

	(void)cli;
	return value_text(row, "value", text, sizeof(text));
}

static const char *default_text(struct cli *cli, const json_t *row)
{
	static char text[96];

	(void)cli;
	return value_text(row, "default", text, sizeof(text));
}

static void show_parameters(struct cli *cli, const json_t *o)
{
	static const struct column COLUMNS[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"VALUE", "value", CELL_DIGITS, chosen_text},
		{"DEFAULT", "default", CELL_DIGITS, default_text},
		{"UNIT", "unit", CELL_TEXT, amounts_unit_cell},
		{"DESCRIPTION", "doc", CELL_TEXT, NULL},
	};

	const json_t *list = json_object_get(o, "parameters");

	printf("\nFounding defaults: %s.\n",
	       json_get_text(json_object_get(o, "founding_defaults"), "doc"));
	if (json_array_size(list) == 0) {
		puts("No parameter differs from them.");
		return;
	}
	printf("They are changed in %s:\n",
	       show_some(json_array_size(list), "parameter"));
	SHOW_ROWS(cli, list, COLUMNS);
}

/* Names can look alike, and so can the first and last digits of keys. */
static void show_seats(const json_t *members)
{
	putchar('\n');
	for (size_t i = 0; i < json_array_size(members); i++) {
		const json_t *row = json_array_get(members, i);
		const char *name = json_get_text(row, "name");

		printf("  %s%s%s\n", json_get_text(row, "key"),
		       name[0] ? "  " : "", name);
	}
}

static void show_council(const json_t *council)
{
	const json_t *members = json_object_get(council, "members");

	if (json_array_size(members) == 0) {
		puts("\nThere is no emergency council.");
		return;
	}
	printf("\nEmergency council: %" PRIu64
	       " of %zu members can act immediately, %" PRIu64
	       " after a delay:",
	       json_get_number(council, "threshold"), json_array_size(members),
	       json_get_number(council, "threshold_delayed"));
	show_seats(members);
}

static void show_register(struct cli *cli, const json_t *o)
{
	const json_t *registrars = json_object_get(o, "registrars");
	const json_t *members = json_object_get(registrars, "members");
	const json_t *token = json_object_get(o, "token");

	if (token) {
		(void)fputs("\nVoting power comes from ", stdout);
		founding_show_token(token);
		printf("One unit of voting power is 10^%" PRIu64
		       " base units.\n",
		       json_get_number(token, "unit_exponent"));
	}
	review_accounts_show(cli, o);
	if (json_array_size(members) > 0) {
		printf("\nRegistrars: %" PRIu64 " of %zu must agree:",
		       json_get_number(registrars, "threshold"),
		       json_array_size(members));
		show_seats(members);
	}
}

void genesis_review_show(struct cli *cli, const json_t *o)
{
	uint64_t protocol = json_get_number(o, "protocol");

	printf("%s: network %s, created %s\n", json_get_text(o, "file"),
	       json_get_text(o, "chain_id"),
	       show_time(json_get_number(o, "time_ms")));
	if (protocol != PROTOCOL_VERSION)
		printf("The network starts with protocol version %" PRIu64
		       "; this program supports up to version %u.\n",
		       protocol, PROTOCOL_VERSION);
	show_validators(cli, o);
	show_register(cli, o);
	show_parameters(cli, o);
	show_council(json_object_get(o, "council"));
	if (json_object_get(o, "trustees")) {
		(void)fputs("\nTrustees, of whom a majority can read hidden "
			    "ballots:",
			    stdout);
		show_seats(json_object_get(o, "trustees"));
	}
	if (json_object_get(o, "offices"))
		show_actions("Office ", json_object_get(o, "offices"));
	predecessor_show(o);
	rules_print(stdout, json_object_get(o, "rules"));
	printf("\ngenesis hash  %s\nshort hash    %s\n"
	       "All founders must see the same hash. Compare it over a "
	       "different channel from\n"
	       "the one that delivered the file, and record the full hash in "
	       "the minutes.\n",
	       json_get_text(o, "genesis_hash"),
	       json_get_text(o, "short_hash"));
}
