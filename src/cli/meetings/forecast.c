/* The expected quorum and voters of a meeting's items, as text. */
#include "cli/meetings/meetings.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "governance/proposals/actions.h"
#include "governance/proposals/proposal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void print_refused(FILE *out, struct cli *cli, const json_t *f)
{
	const json_t *refused = json_object_get(f, "refused");
	const uint64_t count = json_get_number(f, "on_probation") +
			       json_get_number(f, "new_keys");

	if (count == 0)
		return;
	fprintf(out,
		"  %s cannot vote, because the membership or the key is too "
		"new:",
		show_some(count, "member"));
	for (size_t i = 0; i < json_array_size(refused); i++) {
		const json_t *row = json_array_get(refused, i);
		const char *name = json_get_text(row, "name");

		fprintf(out, "%s %s", i > 0 ? "," : "",
			*name ? name
			      : show_account(cli,
					     json_get_text(row, "account")));
	}
	fputs(count > json_array_size(refused) ? " and others\n" : "\n", out);
}

/* Continues a line that names the item. */
static void print_forecast(FILE *out, struct cli *cli, const json_t *f)
{
	const bool is_roll_vote =
		strcmp(json_get_text(f, "vote_kind"), "roll") == 0;
	const uint64_t required = json_get_number(f, "quorum_required");
	const uint64_t waiting = json_get_number(f, "without_access");

	if (required > 0)
		fprintf(out, "quorum %s of ", show_count(required));
	else
		fputs("no quorum among ", out);
	fputs(show_some(json_get_number(f, "base"), "member"), out);
	if (is_roll_vote)
		fputs("; roll vote", out);
	if (json_get_flag(f, "all_seats"))
		fputs("; all seats, for new terms", out);
	if (json_get_number(f, "repeats") > 0)
		fprintf(out, "; repeats #%" PRIu64 ", without amendments",
			json_get_number(f, "repeats"));
	fputc('\n', out);
	if (waiting > 0)
		fprintf(out, "  %s without access %s\n",
			show_some(waiting, "member"),
			is_roll_vote ? "cannot vote"
				     : "must first accept a link");
	print_refused(out, cli, f);
}

static json_t *params_of(const struct payload_submit *item, uint64_t starts_ms)
{
	const size_t size = actions_size(&item->actions);
	uint8_t *layout = mem_alloc(size);
	char *digits = mem_alloc(2 * size + 1);
	char hash_digits[2 * HASH_BYTES + 1];
	struct hash text_hash;
	struct writer w;

	writer_init(&w, layout, size);
	actions_write(&w, &item->actions);
	hex_encode(digits, layout, size);
	proposal_text_hash(&text_hash, item->title, item->description);
	hex_encode(hash_digits, text_hash.b, HASH_BYTES);

	json_t *params =
		json_pack("{ssssssso}", "type", proposal_type_name(item->type),
			  "actions", digits, "text_hash", hash_digits,
			  "starts_ms", json_u64(starts_ms));

	free(digits);
	free(layout);
	return params;
}

void forecast_show_call(struct cli *cli, const struct payload_meeting *call)
{
	for (uint32_t i = 0; i < call->item_count; i++) {
		json_auto_t *f = rules_lookup(
			cli, "meeting.forecast",
			params_of(&call->items[i], call->starts_ms));

		if (!f)
			continue;
		fprintf(stderr, "forecast for item %" PRIu32 ": ", i + 1);
		print_forecast(stderr, cli, f);
	}
}

void forecast_show_agenda(struct cli *cli, const json_t *meeting)
{
	const json_t *agenda = json_object_get(meeting, "agenda");
	const char *heading = "\nforecast, without proof\n";

	for (size_t i = 0; i < json_array_size(agenda); i++) {
		const json_t *item = json_array_get(agenda, i);
		const uint64_t number = json_get_number(item, "proposal");

		if (!json_get_flag(item, "awaits_chair") &&
		    strcmp(json_get_text(item, "state"), "draft") != 0)
			continue;

		json_auto_t *f =
			rules_lookup(cli, "meeting.forecast",
				     cli_params_number("proposal", number));

		if (!f)
			continue;
		printf("%s#%" PRIu64 " ", heading, number);
		print_forecast(stdout, cli, f);
		heading = "";
	}
}
