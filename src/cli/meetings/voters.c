/* The people of a meeting, as text: the notice's explanation of proxies, and
 * the minutes' lists of voters and proxies. */
#include "cli/meetings/meetings.h"

#include "base/arena.h"
#include "cli/core/names.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define LINE_BYTES   (2 * LIMIT_NAME_BYTES + 256)
#define ROWS_WAIT_MS 5000U

/* ---- The notice ---- */

static bool awaits_first_vote(const json_t *meeting)
{
	const json_t *agenda = json_object_get(meeting, "agenda");

	for (size_t i = 0; i < json_array_size(agenda); i++)
		if (json_get_number(json_array_get(agenda, i),
				    "snapshot_height") > 0)
			return false;
	return strcmp(json_get_text(meeting, "state"), "announced") == 0;
}

void voters_explain_proxies(struct cli *cli, const json_t *meeting)
{
	uint64_t limit = 0;

	if (!awaits_first_vote(meeting))
		return;
	puts("proxies   if you cannot attend, run `delegate set MEMBER "
	     "--expires TIME` before voting opens\n"
	     "          that member then votes for you, unless you vote "
	     "yourself\n"
	     "          a proxy sees these members with `delegate list "
	     "--received`");
	if (json_get_number(meeting, "postponed_from") > 0)
		puts("          a proxy for the old date may expire too early; "
		     "check `delegate list`, and name it again");
	if (rules_param(cli, "delegation.max_proxies", &limit) && limit > 0)
		printf("          a proxy represents at most %s\n",
		       show_some(limit, "member"));
}

/* ---- The minutes ---- */

int voters_add_later_name(struct cli *cli, json_t *row, const char *field)
{
	const char *key = json_get_text(row, field);
	char beside[NAMES_MEMBER_BYTES];
	json_auto_t *member = NULL;

	names_beside(beside, field, NULL);
	if (!*key || *json_get_text(row, beside))
		return CLI_EXIT_OK;

	const int failed = cli_call(cli, "member.get",
				    cli_params_text("account", key), &member);

	if (*json_get_text(member, "name"))
		json_put(row, beside,
			 json_format("%s (name taken after the vote; key %s)",
				     json_get_text(member, "name"),
				     show_short(key)));
	return failed;
}

static int add_later_names(struct cli *cli, const json_t *rows,
			   const char *member, const char *proxy)
{
	int failed = CLI_EXIT_OK;

	for (size_t i = 0; !failed && i < json_array_size(rows); i++) {
		json_t *row = json_array_get(rows, i);

		failed = voters_add_later_name(cli, row, member);
		if (!failed)
			failed = voters_add_later_name(cli, row, proxy);
	}
	return failed;
}

/* The number of ballots in a tally. */
static uint64_t ballots_of(const json_t *tally)
{
	json_t *choices = json_object_get(tally, "choices");
	const char *name;
	const json_t *choice;
	uint64_t count = 0;

	json_object_foreach (choices, name, choice)
		count += json_get_number(choice, "voters");
	return count;
}

/* Rows that the node is still fetching from its peers are omitted, so that they
 * do not cost the rest of the minutes. Returns the exit code. */
static int read_rows(struct cli *cli, json_t *item, const char *method,
		     const char *field)
{
	struct admin_error lacking;
	json_t *rows = NULL;
	const int failed = cli_call_pages_held(
		cli, method,
		cli_params_number("proposal",
				  json_get_number(item, "proposal")),
		field, 0, ROWS_WAIT_MS, &rows, &lacking);

	if (!failed)
		json_put(item, field, rows);
	return failed;
}

/* Append the ballots and proxies of an item that has closed. A proof covers
 * each row, but not the completeness of a list. The rows are therefore counted
 * against the proposal, which has its own proof. */
static int read_item(struct cli *cli, json_t *items, uint64_t number)
{
	json_auto_t *proposal = NULL;
	int failed = cli_call(cli, "proposal.get",
			      cli_params_number("proposal", number), &proposal);
	const json_t *minutes = json_object_get(proposal, "minutes");
	const uint64_t cast = ballots_of(json_object_get(proposal, "tally"));
	/* In a secret vote, the proxy signs a ballot of the member. */
	const bool is_secret =
		strcmp(json_get_text(proposal, "privacy"), "secret") == 0;
	const bool lists_proxies =
		is_secret ||
		json_is_integer(json_object_get(minutes, "proxies"));
	const uint64_t carried =
		is_secret ? 0 : json_get_number(minutes, "proxies");

	if (failed || cast == 0 ||
	    strcmp(json_get_text(proposal, "state"), "voting") == 0)
		return failed;

	json_t *item = cli_params_number("proposal", number);

	json_push(items, item);
	failed = read_rows(cli, item, "vote.list", "votes");
	if (!failed && carried > 0)
		failed = read_rows(cli, item, "proposal.proxies", "proxies");
	if (!failed)
		failed = add_later_names(cli, json_object_get(item, "votes"),
					 "account", "proxy");
	if (!failed)
		failed = add_later_names(cli, json_object_get(item, "proxies"),
					 "principal", "holder");

	const size_t votes = json_array_size(json_object_get(item, "votes"));
	const size_t proxies =
		json_array_size(json_object_get(item, "proxies"));

	json_put(item, "complete",
		 json_boolean(lists_proxies && votes == cast &&
			      proxies == carried));
	return failed;
}

/* The keys of both objects are the lines to print, so that a member who has
 * replaced a key between two items still occurs once. */
struct attendance {
	json_t *voters;
	json_t *proxies; /* the values are arrays of proposal numbers */
};

static void add_vote(struct cli *cli, struct attendance *a, const char *member,
		     const char *proxy, uint64_t number)
{
	char line[LINE_BYTES];

	json_object_set_new(a->voters,
			    show_account(cli, *proxy ? proxy : member),
			    json_true());
	if (!*proxy)
		return;
	(void)snprintf(line, sizeof(line), "%s represented %s",
		       show_account(cli, proxy), show_account(cli, member));
	if (!json_object_get(a->proxies, line))
		json_object_set_new(a->proxies, line, json_array());
	json_push(json_object_get(a->proxies, line), json_count(number));
}

static void add_item(struct cli *cli, struct attendance *a, const json_t *item)
{
	const uint64_t number = json_get_number(item, "proposal");
	const json_t *row;
	size_t i;

	json_array_foreach (json_object_get(item, "votes"), i, row)
		add_vote(cli, a, json_get_text(row, "account"),
			 json_get_text(row, "proxy"), number);
	json_array_foreach (json_object_get(item, "proxies"), i, row)
		add_vote(cli, a, json_get_text(row, "principal"),
			 json_get_text(row, "holder"), number);
}

static int by_name(const void *left, const void *right)
{
	const char *const *a = left, *const *b = right;

	return strcasecmp(*a, *b);
}

static void print_numbers(const json_t *numbers)
{
	for (size_t i = 0; i < json_array_size(numbers); i++)
		printf("%s#%" JSON_INTEGER_FORMAT, i > 0 ? ", " : " in ",
		       json_integer_value(json_array_get(numbers, i)));
	putchar('\n');
}

static void print_sorted(json_t *lines)
{
	const char **sorted = (const char **)mem_alloc(
		(json_object_size(lines) + 1) * sizeof(*sorted));
	const char *line;
	const json_t *numbers;
	size_t count = 0;

	json_object_foreach (lines, line, numbers)
		sorted[count++] = line;
	qsort((void *)sorted, count, sizeof(*sorted), by_name);
	for (size_t i = 0; i < count; i++) {
		printf("  %s", sorted[i]);
		print_numbers(json_object_get(lines, sorted[i]));
	}
	free((void *)sorted);
}

static void print_attendance(struct cli *cli, const json_t *items)
{
	json_auto_t *voters = json_object(), *proxies = json_object(),
		    *incomplete = json_array();
	struct attendance a = {voters, proxies};
	const json_t *item;
	size_t i;

	json_array_foreach (items, i, item) {
		add_item(cli, &a, item);
		if (!json_get_flag(item, "complete"))
			json_push(incomplete, json_count(json_get_number(
						      item, "proposal")));
	}
	printf("\n%s cast a ballot on at least one item that has closed:\n",
	       show_some(json_object_size(voters), "member"));
	print_sorted(voters);
	if (json_object_size(proxies) > 0) {
		puts("\nproxies:");
		print_sorted(proxies);
	}
	if (json_array_size(incomplete) > 0) {
		fputs("\nwarning: the node did not return all voters and "
		      "proxies",
		      stdout);
		print_numbers(incomplete);
	}
}

int voters_print(struct cli *cli, const json_t *agenda)
{
	json_auto_t *items = json_array();
	int failed = CLI_EXIT_OK;

	for (size_t i = 0; !failed && i < json_array_size(agenda); i++)
		failed = read_item(
			cli, items,
			json_get_number(json_array_get(agenda, i), "proposal"));
	return failed || json_array_size(items) == 0
		       ? failed
		       : cli_emit(cli, json_incref(items), print_attendance);
}
