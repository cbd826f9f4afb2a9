#include "cli/signing/overlaps.h"

#include "base/arena.h"
#include "base/hex.h"
#include "counting/count.h"
#include "governance/payload.h"
#include "governance/proposals/actions.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A member need not have a name, so the action has keys. */
static void print_keys(const struct public_key *keys, uint32_t count)
{
	char digits[2 * PUBLIC_KEY_BYTES + 1];

	for (uint32_t i = 0; i < count; i++) {
		hex_encode(digits, keys[i].b, PUBLIC_KEY_BYTES);
		fprintf(stderr, "%c%s", i == 0 ? ' ' : ',', digits);
	}
}

/* For a shell, between single quotes. */
static void print_name(const char *name)
{
	fputc('"', stderr);
	for (; *name; name++)
		if (*name == '\'')
			fputs("'\\''", stderr);
		else
			fputc(*name, stderr);
	fputc('"', stderr);
}

static void print_span(const char *name, uint64_t ms)
{
	if (ms % MS_DAY == 0)
		fprintf(stderr, " %s=%" PRIu64 "d", name, ms / MS_DAY);
	else
		fprintf(stderr, " %s=%" PRIu64 "ms", name, ms);
}

static void print_rules(const struct office_rules *r)
{
	fputs("office ", stderr);
	print_name(r->name);
	fprintf(stderr, " seats=%u method=%s groups=%u endorsers=%u", r->seats,
		count_method_name(r->method - 1), r->groups, r->endorsers);
	if (r->term_ms > 0)
		print_span("term", r->term_ms);
	print_span("nominations", r->nomination_ms);
	fprintf(stderr, "%s%s%s%s", r->appoints ? " vacancies=appointment" : "",
		r->limits_marks ? " marks=seats" : "",
		r->plurality ? " majority=no" : "",
		r->convenes ? " convenes=yes" : "");
}

static void print_action(const struct action *a)
{
	if (a->kind == ACTION_REGISTRARS) {
		fprintf(stderr, "registrars threshold=%u",
			a->registrars.threshold);
		print_keys(a->registrars.members.list,
			   a->registrars.members.count);
	} else if (a->kind == ACTION_COUNCIL) {
		fprintf(stderr, "council threshold=%u delayed=%u",
			a->council.threshold, a->council.threshold_delayed);
		print_keys(a->council.members, a->council.count);
	} else {
		print_rules(&a->office);
	}
}

static bool is_printable(const struct action_list *list)
{
	if (list->count != 1 || actions_check_form(list, NULL))
		return false;
	return list->list->kind == ACTION_REGISTRARS ||
	       list->list->kind == ACTION_COUNCIL ||
	       (list->list->kind == ACTION_OFFICE &&
		list->list->office.seats > 0);
}

static void offer_combination(struct cli *cli, const json_t *row)
{
	const char *digits = json_get_text(row, "combined");
	const size_t size = strlen(digits) / 2;
	uint8_t *layout = mem_alloc(size + 1);
	struct action storage[ACTIONS_MAX];
	struct action_list list = {NULL, 0};

	if (size > 0 && hex_decode(layout, size, digits, strlen(digits)) &&
	    actions_read(&list, storage, (struct bytes){layout, size}) &&
	    is_printable(&list)) {
		cli_note(cli,
			 "to include its change, replace action %" PRIu64
			 " with:",
			 json_get_number(row, "action"));
		fputs("  --action '", stderr);
		print_action(list.list);
		fputs("'\n", stderr);
	}
	free(layout);
}

void overlaps_show(struct cli *cli, const json_t *preview)
{
	const json_t *row = NULL;
	size_t i = 0;

	json_array_foreach (json_object_get(preview, "undoes"), i, row) {
		cli_note(cli,
			 "warning: this would undo the pending proposal "
			 "#%" PRIu64 " \"%s\"",
			 json_get_number(row, "proposal"),
			 json_get_text(row, "title"));
		offer_combination(cli, row);
	}
}
