#include "cli/signing/repeats.h"

#include "admin/json/json.h"
#include "base/assert.h"
#include "cli/core/render.h"
#include "cli/signing/losses.h"
#include "cli/signing/sign.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The numbers of actions, of an election's options, or of a meeting's items. */
#define NUMBERS_MAX 256U
#define LIST_BYTES  ((size_t)NUMBERS_MAX * 24U)
#define REMEDY                                                                 \
	"remove the repeated payments, or confirm those that are intended; "   \
	"all of them: "

const struct cli_option PAYING_OPTIONS[] = {
	OPTION_AS,    OPTION_PAY_AGAIN, OPTION_ACCEPT_LOSS,
	OPTION_VALID, OPTION_NONCE,	OPTIONS_END};

/* For each number, 1 + the newest proposal that it repeats. 1 stands for a
 * repetition within the proposal, and 0 for none. */
struct repetitions {
	uint64_t newest[1 + NUMBERS_MAX];
};

static void add(struct repetitions *r, uint64_t number, uint64_t proposal)
{
	if (number <= NUMBERS_MAX && r->newest[number] <= proposal)
		r->newest[number] = proposal + 1;
}

static bool take_number(uint64_t *out, const char **text)
{
	char *end;

	if (!isdigit((unsigned char)**text))
		return false;
	*out = strtoull(*text, &end, 10);
	*text = end;
	return *out <= UINT32_MAX;
}

/* Read the number after `mark`, if the text starts with that mark. */
static bool take_optional(uint64_t *out, const char **text, char mark)
{
	if (**text != mark)
		return true;
	++*text;
	return take_number(out, text);
}

/* "1-3@12,5" */
static bool read_confirmed(struct repetitions *out, const char *text)
{
	do {
		uint64_t first, last, proposal = 0;

		if (!take_number(&first, &text))
			return false;
		last = first;
		if (!take_optional(&last, &text, '-') ||
		    !take_optional(&proposal, &text, '@') || first == 0 ||
		    last < first || last > NUMBERS_MAX)
			return false;
		while (first <= last)
			add(out, first++, proposal);
	} while (*text++ == ',');
	return text[-1] == '\0';
}

static void write_list(char out[LIST_BYTES], const struct repetitions *r)
{
	FILE *list = fmemopen(out, LIST_BYTES, "w");

	assert(list);
	for (unsigned first = 1, last; first <= NUMBERS_MAX; first = last + 1) {
		last = first;
		while (last < NUMBERS_MAX &&
		       r->newest[last + 1] == r->newest[first])
			last++;
		if (r->newest[first] == 0)
			continue;
		fprintf(list, "%s%u", ftell(list) > 0 ? "," : "", first);
		if (last > first)
			fprintf(list, "-%u", last);
		if (r->newest[first] > 1)
			fprintf(list, "@%" PRIu64, r->newest[first] - 1);
	}
	(void)fclose(list);
}

struct check {
	struct cli *cli;
	struct repetitions confirmed, found;
	struct err_text first, last; /* of those that are not confirmed */
	unsigned unconfirmed;
	uint64_t undecided;	/* an open proposal that they repeat, or 0 */
	bool is_emergency;	/* a failed search must not block it */
	const json_t *replaced; /* numbers of proposals, or NULL */
};

static bool is_replaced(const struct check *c, uint64_t proposal)
{
	for (size_t i = 0; i < json_array_size(c->replaced); i++)
		if (json_integer_value(json_array_get(c->replaced, i)) ==
		    (json_int_t)proposal)
			return true;
	return false;
}

static void take(struct check *c, const json_t *row, const char *noun,
		 uint64_t number)
{
	const uint64_t proposal = json_get_number(row, "proposal");
	struct err_text text;

	if (is_replaced(c, proposal))
		return;
	add(&c->found, number, proposal);
	if (number <= NUMBERS_MAX && c->confirmed.newest[number] > proposal)
		return;
	if (strcmp(json_get_text(row, "status"), "open") == 0)
		c->undecided = proposal;
	(void)err_set(&text, ERR_REPEATED_PAYMENT, "%s %" PRIu64 " %s", noun,
		      number, repeat_text(row).text);
	if (strcmp(text.text, c->last.text) == 0)
		return;
	/* The hint confirms every repetition, so several are listed. */
	if (++c->unconfirmed == 1)
		c->first = text;
	else if (c->unconfirmed == 2)
		cli_note(c->cli, "%s", c->first.text);
	if (c->unconfirmed > 1)
		cli_note(c->cli, "%s", text.text);
	c->last = text;
}

/* The ledger refuses an unknown draft and invalid actions, with a better
 * message. A valid election can exceed the limit for requests. */
static bool is_unsearchable(enum err e)
{
	return e == ERR_UNKNOWN_PROPOSAL || e == ERR_RPC_PARAMS ||
	       e == ERR_RPC_TOO_LARGE;
}

/* `params` is stolen. `item` is the number of a meeting's item, or 0. */
static int search(struct check *c, json_t *params, uint32_t item)
{
	const json_t *row, *action;
	json_t *preview;
	struct admin_error error;
	size_t i, k;

	if (cli_ask(c->cli, "proposal.preview", params, &preview, &error))
		return c->is_emergency || is_unsearchable(error.code)
			       ? CLI_EXIT_OK
			       : cli_fail(c->cli, &error);
	json_array_foreach (json_object_get(preview, "repeats"), i, row) {
		const uint64_t option = json_get_number(row, "option");

		json_array_foreach (json_object_get(row, "actions"), k,
				    action) {
			if (item > 0)
				take(c, row, "item", item);
			else if (option > 0)
				take(c, row, "option", option);
			else
				take(c, row, "action",
				     (uint64_t)json_integer_value(action));
		}
	}
	json_decref(preview);
	return CLI_EXIT_OK;
}

static int search_actions(struct check *c, const struct action_list *actions,
			  uint32_t type, uint32_t item)
{
	return actions_may_repeat(actions)
		       ? search(c, cli_preview_params(actions, type), item)
		       : CLI_EXIT_OK;
}

static int search_payload(struct check *c, const struct payload *p)
{
	int failed = CLI_EXIT_OK;

	/* A draft pays nothing, and is checked when it is published. */
	if (p->kind == PAYLOAD_SUBMIT && !p->submit.draft)
		return search_actions(c, &p->submit.actions, p->submit.type, 0);
	if (p->kind == PAYLOAD_PUBLISH)
		return search(
			c, cli_params_number("proposal", p->publish.proposal),
			0);
	for (uint32_t i = 0;
	     p->kind == PAYLOAD_MEETING && i < p->meeting.item_count && !failed;
	     i++)
		failed = search_actions(c, &p->meeting.items[i].actions,
					p->meeting.items[i].type, i + 1);
	return failed;
}

bool payload_is_emergency(const struct payload *payload)
{
	return payload->kind == PAYLOAD_COUNCIL_ACT ||
	       (payload->kind == PAYLOAD_SUBMIT &&
		payload->submit.type == TYPE_EMERGENCY);
}

/* A confirmation must name the newest repeated proposal. A higher number would
 * also confirm repetitions that its author has never seen. */
static void check_confirmed(struct check *c)
{
	for (unsigned i = 1; i <= NUMBERS_MAX && !c->first.text[0]; i++)
		if (c->found.newest[i] > 0 &&
		    c->confirmed.newest[i] > c->found.newest[i])
			(void)err_set(&c->first, ERR_REPEATED_PAYMENT,
				      "number %u repeats a payment, but not of "
				      "proposal #%" PRIu64
				      ", which --pay-again names",
				      i, c->confirmed.newest[i] - 1);
}

int repeats_check_replacing(struct cli *cli, const struct payload *payload,
			    const json_t *replaced)
{
	struct check c = {.cli = cli, .replaced = replaced};
	char list[LIST_BYTES] = "", hint[ERR_TEXT_BYTES];
	const char *confirmed;
	int failed;

	if (!cli_takes(cli, "pay-again") || cli_signs_offline(cli))
		return CLI_EXIT_OK;
	confirmed = cli_option(cli, "pay-again");
	if (confirmed && !read_confirmed(&c.confirmed, confirmed))
		return cli_fail_code(cli, ERR_USAGE,
				     "--pay-again needs the list that the "
				     "refusal prints, such as 1-3@12,5");
	c.is_emergency = payload_is_emergency(payload);
	failed = search_payload(&c, payload);
	check_confirmed(&c);
	if (failed || !c.first.text[0])
		return failed;
	write_list(list, &c.found);
	if (c.undecided)
		cli_note(cli,
			 "to replace proposal #%" PRIu64 ", cancel it or wait "
			 "until it is rejected; if it passes, pay only the "
			 "difference of a corrected amount",
			 c.undecided);
	/* A truncated list would confirm other payments. */
	if (snprintf(hint, sizeof(hint), REMEDY "--pay-again %s", list) >=
	    (int)sizeof(hint)) {
		cli_note(cli, "--pay-again %s", list);
		(void)snprintf(hint, sizeof(hint), REMEDY "the option above");
	}
	return cli_fail_with(cli, ERR_REPEATED_PAYMENT, c.first.text, hint);
}

int repeats_check(struct cli *cli, const struct payload *payload)
{
	/* That command knows the replaced items, and checks its call itself. */
	if (cli->command == CLI_MEETING_POSTPONE)
		return CLI_EXIT_OK;
	return repeats_check_replacing(cli, payload, NULL);
}
