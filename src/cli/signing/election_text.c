#include "cli/signing/election_text.h"

#include "admin/json/action_json.h"
#include "base/hex.h"
#include "base/u128.h"
#include "cli/core/amounts.h"
#include "cli/core/call_text.h"
#include "cli/core/names.h"
#include "cli/core/render.h"
#include "cli/signing/payment_text.h"
#include "governance/prose.h"

#include <string.h>

#define INDENT "       "

static void print_money(FILE *out, const struct election_definition *d,
			uint64_t amount)
{
	char digits[U128_TEXT_BYTES];

	u128_format(digits, amount);
	fputs(show_decimal(digits, d->decimals), out);
	if (d->unit.size > 0)
		fprintf(out, " %.*s", (int)d->unit.size,
			(const char *)d->unit.data);
}

static void print_rules(FILE *out, const struct election_definition *d)
{
	fprintf(out, "election  %s, %s", count_method_name(d->method),
		d->seats ? show_some(d->seats, "seat") : "budget ");
	if (!d->seats)
		print_money(out, d, d->budget);
	if (d->max_choices)
		fprintf(out, ", at most %s",
			show_some(d->max_choices, "choice"));
	if (d->max_score)
		fprintf(out, ", scores from 0 to %u", d->max_score);
	if (d->points)
		fprintf(out, ", %s for each voter",
			show_some(d->points, "point"));
	if (d->min_support_bp)
		fprintf(out,
			", support above %s or the network's minimum, "
			"whichever is higher",
			show_bp(d->min_support_bp));
	if (d->stop_at_first_misfit)
		fputs(", stops at the first project that does not fit", out);
	if (d->office == OFFICE_NAMED)
		fprintf(out, "\noffice    %s", d->office_name);
	else if (d->office)
		fprintf(out,
			"\noffice    the winners replace the %s; an act needs "
			"%u of them",
			election_office_name(d->office), d->threshold);
	if (d->threshold_delayed && d->threshold_delayed != d->threshold)
		fprintf(out, ", or %u with a delay", d->threshold_delayed);
	if (d->office)
		fprintf(out, "\npowers    %s", office_powers(d->office));
	fputc('\n', out);
}

/* Each line is marked, so that it cannot pass for an option or an action. */
static void print_description(FILE *out, struct bytes description)
{
	char copy[ELECTION_DESCRIPTION_BYTES + 1], *rest = copy;

	snprintf(copy, sizeof(copy), "%.*s", (int)description.size,
		 (const char *)description.data);
	while (rest && *rest) {
		char *line = strsep(&rest, "\n");

		prose_fold(line);
		fprintf(out, INDENT "| %s\n", line);
	}
}

static void print_account(FILE *out, const struct cli *cli,
			  const struct public_key *key)
{
	char digits[2 * PUBLIC_KEY_BYTES + 1];
	const char *name;

	hex_encode(digits, key->b, PUBLIC_KEY_BYTES);
	name = cli ? names_find(cli, digits) : NULL;
	fprintf(out, INDENT "account %s", show_holder(digits));
	if (name && prose_is_line(cli_bytes(name)))
		fprintf(out, " (%s)", name);
	fputc('\n', out);
}

static void print_actions(FILE *out, const struct cli *cli,
			  const struct election_option *option,
			  struct payment_text *payments)
{
	struct action room[ACTIONS_MAX];
	const struct action_list actions =
		election_option_actions(option, room);
	char words[ACTION_WORDS_BYTES];

	for (uint32_t i = 0; i < actions.count; i++) {
		const struct action *a = &actions.list[i];
		struct key_list seated = {NULL, 0};

		if (payments &&
		    payment_text_print(out, payments, INDENT "if it wins: ",
				       (int)strlen(INDENT), a))
			continue;
		action_words(words, a, amounts_unit());
		fprintf(out, INDENT "if it wins: %s\n", words);
		call_text_print(out, a, words);
		if (a->kind == ACTION_REGISTRARS)
			seated = a->registrars.members;
		else if (a->kind == ACTION_COUNCIL)
			seated = (struct key_list){a->council.members,
						   a->council.count};
		for (uint32_t k = 0; k < seated.count; k++)
			print_account(out, cli, &seated.list[k]);
	}
	if (election_option_needs_approval(option))
		fputs(INDENT "wins only if its own support meets the approval "
			     "threshold and the quorum\n",
		      out);
}

void election_print(FILE *out, const struct cli *cli,
		    const struct election_definition *d, const json_t *consents,
		    struct payment_text *payments)
{
	print_rules(out, d);
	for (uint32_t i = 0; i < d->option_count; i++) {
		const struct election_option *option = &d->options[i];
		const char *consent =
			json_get_text(json_array_get(consents, i), "consent");

		fprintf(out, "%5u. %.*s\n", i + 1, (int)option->label.size,
			(const char *)option->label.data);
		if (option->description.size > 0)
			print_description(out, option->description);
		if (d->default_option == i + 1)
			fputs(INDENT
			      "default option, which every winner must beat\n",
			      out);
		if (option->cost) {
			fputs(INDENT "costs ", out);
			print_money(out, d, option->cost);
			fputc('\n', out);
		}
		if (d->office)
			print_account(out, cli, &option->account);
		if (*consent && strcmp(consent, "accepted") != 0)
			fprintf(out,
				INDENT
				"has %s, and cannot win without consent\n",
				strcmp(consent, "declined") == 0
					? "declined"
					: "not consented");
		print_actions(out, cli, option, payments);
	}
}

void election_print_dismissed(FILE *out, const struct cli *cli,
			      const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == ACTION_DISMISS)
			print_account(out, cli,
				      &actions->list[i].dismiss.account);
}
