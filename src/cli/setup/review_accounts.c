#include "cli/setup/review_accounts.h"

#include "cli/core/render.h"
#include "cli/setup/setup.h"
#include "ledger/preset.h"

#include <stdio.h>
#include <string.h>

#define LARGEST 5U

/* ---- JSON ---- */

/* Store the indices of the accounts with the most stake, largest first, and
 * return their number. */
static uint32_t find_largest(const struct genesis *g, uint32_t out[LARGEST])
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < g->account_count; i++) {
		uint32_t at = count;

		while (at > 0 &&
		       g->accounts[out[at - 1]].stake < g->accounts[i].stake)
			at--;
		if (at == LARGEST)
			continue;
		count += count < LARGEST;
		memmove(&out[at + 1], &out[at],
			(count - 1 - at) * sizeof(out[0]));
		out[at] = i;
	}
	return count;
}

static json_t *account_value(const struct genesis *g, uint32_t index)
{
	const struct genesis_account *a = &g->accounts[index];
	json_t *row = json_object();

	json_put(row, "name", json_string(genesis_account_name(g, index)));
	json_put(row, "key", json_key(&a->key));
	json_put(row, "stake", json_u64(a->stake));
	json_put(row, "reputation", json_u64(a->reputation));
	json_put(row, "excluded", json_boolean(a->excluded));
	return row;
}

struct sum {
	uint32_t count;
	uint64_t stake;
	uint64_t reputation;
};

static void sum_add(struct sum *sum, const struct genesis_account *a,
		    bool counts_power)
{
	sum->count++;
	sum->stake += counts_power ? a->stake : 0;
	sum->reputation += counts_power ? a->reputation : 0;
}

static json_t *sum_value(const struct sum *sum)
{
	return json_pack("{sososo}", "count", json_count(sum->count), "stake",
			 json_u64(sum->stake), "reputation",
			 json_u64(sum->reputation));
}

json_t *review_accounts_summary(const struct genesis *g)
{
	uint32_t largest[LARGEST];
	const uint32_t count = find_largest(g, largest);
	json_t *list = json_array();
	struct sum all = {0};

	for (uint32_t i = 0; i < g->account_count; i++)
		sum_add(&all, &g->accounts[i], true);
	for (uint32_t i = 0; i < count; i++)
		json_push(list, account_value(g, largest[i]));

	json_t *o = sum_value(&all);

	json_put(o, "largest", list);
	return o;
}

void review_accounts_put(json_t *review, const struct genesis *g,
			 const struct founders *founders, bool is_for_text)
{
	uint32_t largest[LARGEST];
	/* Among members, no account is the largest. */
	const uint32_t largest_count =
		setup_counts_heads(g) ? 0 : find_largest(g, largest);
	struct sum all = {0};
	struct sum others = {0};
	json_t *list = json_array();

	for (uint32_t i = 0; i < g->account_count; i++) {
		const struct genesis_account *a = &g->accounts[i];

		sum_add(&all, a, !a->excluded);
		if (!founders_find_account(founders, &a->key))
			sum_add(&others, a, !a->excluded);
	}
	for (uint32_t i = 0; i < g->account_count; i++) {
		const struct public_key *key = &g->accounts[i].key;
		const struct founder *f = founders_find_account(founders, key);
		const bool is_node = setup_validator(g, key) != NULL;
		bool is_listed = f || is_node || !is_for_text ||
				 others.count <= PRESET_SMALL_ACCOUNTS;

		for (uint32_t k = 0; k < largest_count; k++)
			is_listed |= largest[k] == i;
		if (!is_listed)
			continue;

		json_t *row = account_value(g, i);

		json_put(row, "entry", f ? json_cstring(f->name) : json_null());
		json_put(row, "is_node_key", json_boolean(is_node));
		json_push(list, row);
	}
	json_put(review, "voting_stake", json_u64(all.stake));
	json_put(review, "other_accounts", sum_value(&others));
	json_put(review, "all_accounts", list);
}

/* ---- Text ---- */

static const char *share_text(const json_t *review, const json_t *row)
{
	return json_get_flag(row, "excluded")
		       ? "excluded"
		       : show_percent(json_get_text(row, "stake"),
				      json_get_text(review, "voting_stake"));
}

/* A key is printed in full, because the maker could search for another key with
 * the same first and last digits. */
static void show_table(struct cli *cli, const json_t *review, bool has_stake)
{
	static const struct column WITH_STAKE[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"ENTRY", "entry", CELL_TEXT, NULL},
		{"TOKENS", "stake", CELL_UNIT, NULL},
		{"POINTS", "reputation", CELL_UNIT, NULL},
		{"SHARE", "share", CELL_TEXT, NULL},
		{"KEY", "full_key", CELL_TEXT, NULL},
	};
	static const struct column WITHOUT_STAKE[] = {
		{"NAME", "name", CELL_TEXT, NULL},
		{"ENTRY", "entry", CELL_TEXT, NULL},
		{"SHARE", "share", CELL_TEXT, NULL},
		{"KEY", "full_key", CELL_TEXT, NULL},
	};
	json_auto_t *rows =
		json_deep_copy(json_object_get(review, "all_accounts"));

	if (json_array_size(rows) == 0)
		return;
	for (size_t i = 0; i < json_array_size(rows); i++) {
		json_t *row = json_array_get(rows, i);

		json_put(row, "share", json_string(share_text(review, row)));
		json_put(row, "full_key",
			 json_format("%s%s", json_get_text(row, "key"),
				     json_get_flag(row, "is_node_key")
					     ? " (a node key)"
					     : ""));
	}
	if (has_stake)
		SHOW_ROWS_OF(cli, ":all_accounts", rows, WITH_STAKE);
	else
		SHOW_ROWS(cli, rows, WITHOUT_STAKE);
}

static void show_others(const json_t *review, uint64_t count)
{
	const json_t *others = json_object_get(review, "other_accounts");
	const uint64_t other_count = json_get_number(others, "count");

	if (other_count == 0)
		puts("There is no other account.");
	else if (json_get_number(review, "voting_stake") == 0)
		printf("No entry names %s.\n",
		       show_some(other_count, "account"));
	else
		printf("No entry names %s, with a total share of %s.\n",
		       show_some(other_count, "account"),
		       share_text(review, others));
	if (json_array_size(json_object_get(review, "all_accounts")) < count)
		puts("The list is incomplete; add -o json to list every "
		     "account.");
}

void review_accounts_show(struct cli *cli, const json_t *review)
{
	const json_t *accounts = json_object_get(review, "accounts");
	const uint64_t count = json_get_number(accounts, "count");
	const bool is_equal = json_get_flag(review, "one_member_one_vote");
	const bool has_stake = !is_equal && !json_object_get(review, "token");

	/* SPEC members 7: a member's stake is 1. */
	if (is_equal)
		printf("\n%s with one vote each.\n",
		       show_some(json_get_number(accounts, "stake"), "member"));
	if (has_stake)
		printf("\n%s with %s and %s reputation points%s\n",
		       show_some(count, "account"),
		       show_tokens(json_get_text(accounts, "stake")),
		       show_decimal(json_get_text(accounts, "reputation"), 3),
		       count > 0 ? ":" : ".");
	if (count == 0)
		return;
	show_table(cli, review, has_stake);
	show_others(review, count);
}
