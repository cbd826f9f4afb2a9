#include "cli/report/report_text.h"

#include "base/arena.h"
#include "cli/core/choices.h"
#include "cli/core/render.h"
#include "cli/elections/result.h"
#include "cli/elections/summary.h"
#include "cli/governance/tally.h"
#include "cli/report/member_list.h"
#include "governance/params.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static bool counts_heads(const json_t *report)
{
	return strcmp(json_get_text(report, "mechanism"),
		      mechanism_name(MECHANISM_HEADS)) == 0;
}

static void show_proposal(struct cli *cli, const json_t *report)
{
	tally_show_headline(cli, report);
	printf("network   %s\n", json_get_text(report, "genesis_hash"));
	tally_show_contents(cli, report, NULL);
}

static void show_result(struct cli *cli, const json_t *report)
{
	tally_show_votes(cli, report, false);
	summary_show_recounted(report);
}

static void show_rounds(struct cli *cli, const json_t *report)
{
	result_show(cli, json_object_get(report, "count"));
}

static void show_ties(struct cli *cli, const json_t *report)
{
	const json_t *ties = json_object_get(report, "ties");

	(void)cli;
	if (json_array_size(ties) == 0)
		puts("The count had no tie.");
	if (json_object_get(report, "export_command"))
		printf("To try another order, first write the ballot file:\n"
		       "  %s\n",
		       json_get_text(report, "export_command"));
	for (size_t i = 0; i < json_array_size(ties); i++) {
		const json_t *tie = json_array_get(ties, i);

		printf("Round %" PRIu64 ": ", json_get_number(tie, "round"));
		put_folded(json_get_text(tie, "text"));
		putchar('\n');
		if (json_object_get(tie, "command"))
			printf("  %s\n", json_get_text(tie, "command"));
	}
}

/* --- The members --- */

static json_t *name_of(const json_t *member)
{
	const char *name = json_get_text(member, "name");

	return *name ? json_string(name)
		     : json_format("(account %" PRIu64 ")",
				   json_get_number(member, "index"));
}

static const char *proxy_of(const json_t *member)
{
	const char *name = json_get_text(member, "proxy_name");
	const char *key = json_get_text(member, "proxy");

	if (!json_get_flag(member, "by_proxy"))
		return "–";
	return *key ? show_label(name, key) : "unknown";
}

static json_t *share_of(const json_t *report, const json_t *member,
			const char *field)
{
	const char *weight = json_get_text(member, field);
	const char *base =
		json_get_text(json_object_get(report, "eligible"), "weight");

	return json_string(*weight ? show_percent(weight, base) : "–");
}

/* Takes ownership of `cell`. With no member, the row is the header. */
static void add_cell(json_t *row, const json_t *member, const char *head,
		     json_t *cell)
{
	json_push(row, member ? json_incref(cell) : json_string(head));
	json_decref(cell);
}

static bool is_signed(const json_t *member)
{
	return *json_get_text(member, "signing_key") != '\0';
}

static json_t *cells_of_member(const json_t *report, const json_t *member,
			       bool lacks_signatures)
{
	const char *key = json_get_text(member, "account");
	json_t *row = json_array();

	add_cell(row, member, "MEMBER", name_of(member));
	if (counts_heads(report)) {
		add_cell(row, member, "PROXY", json_string(proxy_of(member)));
	} else {
		add_cell(row, member, "SHARE",
			 share_of(report, member, "weight"));
		add_cell(row, member, "DELEGATED",
			 share_of(report, member, "delegated"));
	}
	if (strcmp(json_get_text(report, "privacy"), "secret") != 0)
		add_cell(row, member, "VOTE",
			 json_string(json_get_text(member, "vote")));
	if (lacks_signatures)
		add_cell(
			row, member, "SIGNATURE",
			json_string(is_signed(member) ? "present" : "MISSING"));
	if (json_object_get(report, "comparison"))
		add_cell(row, member, "LIST",
			 json_string(listing_text(listing_of(member))));
	add_cell(row, member, "KEY",
		 json_string(*key ? show_holder(key) : "not in the record"));
	return row;
}

json_t *report_member_cells(const json_t *report)
{
	const json_t *members = json_object_get(report, "members");
	json_t *rows = json_array();
	bool lacks_signatures = false;

	for (size_t i = 0; i < json_array_size(members); i++)
		lacks_signatures |= !is_signed(json_array_get(members, i));
	json_push(rows, cells_of_member(report, NULL, lacks_signatures));
	for (size_t i = 0; i < json_array_size(members); i++)
		json_push(rows,
			  cells_of_member(report, json_array_get(members, i),
					  lacks_signatures));
	return rows;
}

static void show_members(const json_t *report)
{
	json_auto_t *rows = report_member_cells(report);
	const size_t width = json_array_size(json_array_get(rows, 0));
	struct table *t = table_new((int)width);

	for (size_t i = 0; i < json_array_size(rows); i++)
		for (size_t k = 0; k < width; k++)
			table_cell(t, json_string_value(json_array_get(
					      json_array_get(rows, i), k)));
	table_print(&t, stdout);
}

static void show_unnamed(struct cli *cli, const json_t *report)
{
	(void)cli;
	printf("The record does not identify %s.\n",
	       json_get_text(report, "unidentified"));
}

/* --- The comparison --- */

static void show_mismatch(const json_t *member)
{
	json_auto_t *name = name_of(member);

	printf("%s: ", listing_text(listing_of(member)));
	put_folded(json_string_value(name));
	if (*json_get_text(member, "account"))
		printf(" (%s)", show_short(json_get_text(member, "account")));
	if (json_get_flag(member, "by_proxy")) {
		fputs(", represented by ", stdout);
		put_folded(proxy_of(member));
	}
	if (json_get_number(member, "list_line") > 0)
		printf("; see line %" PRIu64,
		       json_get_number(member, "list_line"));
	putchar('\n');
}

static void show_other_winners(const json_t *report, const json_t *winners)
{
	const json_t *count = json_object_get(report, "count");

	fputs("Without some or all of them, ", stdout);
	if (json_array_size(winners) == 0)
		fputs("the election could have no winner", stdout);
	for (size_t i = 0; i < json_array_size(winners); i++) {
		const json_int_t number =
			json_integer_value(json_array_get(winners, i));

		fputs(i ? ", " : "the winners could be ", stdout);
		put_folded(result_label(count, (size_t)number - 1));
	}
	puts(".");
}

static bool doubts_a_proxy(const json_t *report)
{
	const json_t *members = json_object_get(report, "members");

	for (size_t i = 0; i < json_array_size(members); i++) {
		const json_t *member = json_array_get(members, i);

		if (json_get_flag(member, "doubted") &&
		    json_get_number(member, "delegated") > 0)
			return true;
	}
	return false;
}

static void show_influence(const json_t *report, const json_t *comparison)
{
	const json_t *could =
		json_object_get(comparison, "could_change_outcome");
	const json_t *without = json_object_get(comparison, "without");

	if (json_is_null(could))
		puts("It is not known whether these votes could change the "
		     "outcome.");
	else
		puts(json_is_true(could)
			     ? "These votes COULD CHANGE the outcome."
			     : "These votes could not change the outcome.");
	if (json_object_get(comparison, "other_winners"))
		show_other_winners(
			report, json_object_get(comparison, "other_winners"));
	if (without && counts_heads(report) && !choice_in_election(report))
		printf("Without them%s: %s for, %s against, %s abstaining.\n",
		       doubts_a_proxy(report) ? " and the votes that they carry"
					      : "",
		       show_count(json_get_number(without, "for")),
		       show_count(json_get_number(without, "against")),
		       show_count(json_get_number(without, "abstain")));
}

static void show_comparison(struct cli *cli, const json_t *report)
{
	const json_t *comparison = json_object_get(report, "comparison");
	const json_t *members = json_object_get(report, "members");
	const uint64_t by_name = json_get_number(comparison, "by_name");

	(void)cli;
	put_folded(json_get_text(comparison, "file"));
	printf(" lists %s",
	       show_some(json_get_number(comparison, "listed"), "member"));
	if (counts_heads(report))
		printf("; the validators certify a base of %s",
		       show_count(json_get_number(
			       json_object_get(report, "eligible"), "weight")));
	printf(".\nOf %s, the list confirms %s by key and %s by name.\n",
	       show_some(json_array_size(members), "counted member"),
	       show_count(json_get_number(comparison, "by_key")),
	       show_count(by_name));
	if (by_name > 0)
		puts("A matching name proves no key: the validators could have "
		     "voted under that name.");
	for (size_t i = 0; i < json_array_size(members); i++)
		if (listing_of(json_array_get(members, i)) > LISTING_NAME)
			show_mismatch(json_array_get(members, i));
	if (json_get_number(comparison, "changed_keys") > 0)
		puts("Only the validators certify a change of key; ask these "
		     "members whether they voted.");
	if (json_get_number(comparison, "doubted") > 0)
		show_influence(report, comparison);
}

/* --- The report --- */

static void show_checks(struct cli *cli, const json_t *report)
{
	(void)cli;
	tally_show_checks(report);
}

static void show_verdict(struct cli *cli, const json_t *report)
{
	(void)cli;
	put_folded(json_get_text(report, "verdict"));
	putchar('\n');
}

const struct report_section REPORT_SECTIONS[] = {
	{"Proposal", "proposal", NULL, show_proposal},
	{"Result", "result", NULL, show_result},
	{"Count", "count", "count", show_rounds},
	{"Ties", "ties", "ties", show_ties},
	{"Counted members", "member", NULL, NULL},
	{"Unidentified votes", "unidentified", "unidentified", show_unnamed},
	{"Comparison with the member list", "comparison", "comparison",
	 show_comparison},
	{"Checks and rules", "checks", NULL, show_checks},
	{"Verdict", "verdict", NULL, show_verdict},
	{NULL, NULL, NULL, NULL},
};

bool report_has_section(const json_t *report, const struct report_section *s)
{
	return !s->field || json_object_get(report, s->field);
}

/* The commands' printers write to standard output, which is redirected while
 * the section runs. Returns NULL after a failure; the caller frees the text. */
static char *capture(struct cli *cli, const json_t *report,
		     const struct report_section *s, int file, int original)
{
	const bool color = cli->color;

	if (fflush(stdout) != 0 || dup2(file, STDOUT_FILENO) < 0)
		return NULL;
	cli->color = false;
	s->show(cli, report);
	cli->color = color;

	const off_t size = fflush(stdout) == 0 ? lseek(file, 0, SEEK_CUR) : -1;

	if (dup2(original, STDOUT_FILENO) < 0 || size < 0)
		return NULL;

	char *text = mem_alloc((size_t)size + 1);

	if (pread(file, text, (size_t)size, 0) == size)
		return text;
	free(text);
	return NULL;
}

enum err report_section_text(struct cli *cli, char **out, const json_t *report,
			     const struct report_section *s,
			     struct err_text *text)
{
	const int file = memfd_create("section", MFD_CLOEXEC);
	const int original = dup(STDOUT_FILENO);

	*out = file >= 0 && original >= 0
		       ? capture(cli, report, s, file, original)
		       : NULL;

	const enum err e =
		*out ? ERR_OK : file_fail(text, errno, "compose", "the report");

	if (file >= 0)
		close(file);
	if (original >= 0)
		close(original);
	return e;
}

void report_show(struct cli *cli, const json_t *report)
{
	for (const struct report_section *s = REPORT_SECTIONS; s->title; s++) {
		if (!report_has_section(report, s))
			continue;
		printf("%s== %s ==\n", s == REPORT_SECTIONS ? "" : "\n",
		       s->title);
		if (s->show)
			s->show(cli, report);
		else
			show_members(report);
	}
	if (json_object_get(report, "saved_page"))
		printf("\nsaved the page in %s\n",
		       json_get_text(report, "saved_page"));
}
