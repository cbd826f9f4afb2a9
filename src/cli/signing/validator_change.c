#include "cli/signing/validator_change.h"

#include "cli/core/health_row.h"
#include "cli/core/render.h"
#include "governance/actions/descriptor.h"
#include "governance/validators/concentration.h"

#include <inttypes.h>
#include <string.h>

#define LABEL  "validators"
#define INDENT 14 /* aligns with the "would change" rows */

struct size {
	uint64_t count, may_fail;
};

static struct size size_now(const json_t *o)
{
	return (struct size){json_get_number(o, "count"),
			     json_get_number(o, "may_fail")};
}

/* The validator set without the new validators that have not joined yet. */
static struct size size_there(const json_t *o)
{
	return (struct size){json_get_number(o, "count_there"),
			     json_get_number(o, "may_fail_there")};
}

static struct size size_next(const json_t *o)
{
	return (struct size){json_get_number(o, "count_next"),
			     json_get_number(o, "may_fail_next")};
}

static void tell_size(FILE *out, struct size s)
{
	fprintf(out, "%" PRIu64 ", ", s.count);
	if (s.may_fail > 0)
		fprintf(out, "any %" PRIu64 " may fail", s.may_fail);
	else
		fputs("none may fail", out);
}

/* Print whether the node of a new validator is reachable, in sync and
 * declared. */
static void tell_newcomer(FILE *out, const json_t *o, const json_t *named)
{
	uint64_t declared_ms = json_get_number(named, "declared_ms");

	fprintf(out, "%-*s%s ", INDENT, "", show_node(named, "node_id"));
	if (json_is_null(json_object_get(named, "height")))
		fputs("is not connected to this node", out);
	else
		fprintf(out, "is at height %s of %s",
			show_thousands(json_get_text(named, "height")),
			show_thousands(json_get_text(o, "height")));
	if (declared_ms > 0)
		fprintf(out, ", and declared itself ready at %s\n",
			show_time(declared_ms));
	else
		fputs(", and has not declared itself ready\n", out);
}

static const char *wait_of(const json_t *o)
{
	const char *wait = json_get_text(o, "waits_for");

	if (strcmp(wait, "joining") == 0)
		return "a new validator joins when its node declares itself "
		       "ready, which it does automatically once it is voted "
		       "in, in sync and connected to the other validators; "
		       "with a main chain, it also needs its EVM keys";
	return wait[0] ? "the change would wait until more of the remaining "
			 "validators are online"
		       : NULL;
}

bool validator_change_is_worse(const json_t *o)
{
	uint64_t now = size_now(o).may_fail;

	return size_there(o).may_fail < now || size_next(o).may_fail < now;
}

void validator_change_show(FILE *out, const json_t *o)
{
	struct size there = size_there(o), next = size_next(o);
	const json_t *named;
	size_t i;

	if (!json_is_object(o))
		return;
	fprintf(out, "%-*s", INDENT, LABEL);
	tell_size(out, size_now(o));
	fputs(" -> ", out);
	tell_size(out, next);
	fprintf(out, " (from consensus epoch %" PRIu64 ")\n",
		json_get_number(o, "epoch"));
	if (json_get_flag(o, "decided_before"))
		fprintf(out,
			"%-*sdecided by earlier votes; takes effect with this "
			"protocol version\n",
			INDENT, "");
	if (there.count != next.count && there.may_fail < next.may_fail) {
		fprintf(out, "%-*suntil all have joined: ", INDENT, "");
		tell_size(out, there);
		fputc('\n', out);
	}
	if (validator_change_is_worse(o) &&
	    (there.may_fail == 0 || next.may_fail == 0))
		fprintf(out,
			"%-*sWARNING: after this change, the network halts if "
			"one validator goes down\n",
			INDENT, "");
	json_array_foreach (json_object_get(o, "named"), i, named) {
		if (json_get_number(named, "weight") == 0 &&
		    json_get_number(named, "pending_weight") > 0)
			tell_newcomer(out, o, named);
		else if (json_get_number(named, "weight") > 0 &&
			 json_get_number(named, "pending_weight") == 0)
			fprintf(out, "%-*s%s leaves the set\n", INDENT, "",
				show_node(named, "node_id"));
	}
	if (wait_of(o))
		fprintf(out, "%-*s%s\n", INDENT, "", wait_of(o));
}

bool actions_may_shift_weight(const struct action_list *actions)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (actions->list[i].kind == ACTION_ELECTION ||
		    actions->list[i].kind == ACTION_OVERRIDE)
			return true;
	return actions_have_flag(actions, ACTION_AFFECTS_VALIDATORS);
}

void validator_change_warn_of_weight(FILE *out, const json_t *preview)
{
	const json_t *o = json_object_get(preview, "concentration");
	const struct concentration c = {
		.weight = json_get_number(o, "weight"),
		.total = json_get_number(o, "total"),
		.is_interim = json_get_flag(o, "interim"),
		.option = (uint32_t)json_get_number(o, "option"),
	};
	char text[CONCENTRATION_TEXT_BYTES];

	if (concentration_level(&c) != CONCENTRATION_NONE)
		fprintf(out, "%-*sWARNING: %s\n", INDENT, "weight",
			concentration_text(text, &c, show_node(o, "node_id")));
}

void validator_change_warn_of_links(struct cli *cli, const json_t *o)
{
	char text[ERR_TEXT_BYTES];
	bool reduces = false;
	const json_t *named;
	size_t i;

	json_array_foreach (json_object_get(o, "named"), i, named)
		reduces |= json_get_number(named, "pending_weight") <
			   json_get_number(named, "weight");
	if (reduces && health_row_text(text, cli, "links"))
		cli_note(cli, "warning: %s", text);
}

const char *validator_change_wait_text(const char *wait)
{
	if (strcmp(wait, "joining") == 0)
		return "a new validator to start, sync, reach the other "
		       "validators and, with a main chain, link its chain key; "
		       "see validators --pending, and doctor on that node";
	if (strcmp(wait, "chain") == 0)
		return "signatures for the main chain (at most 10 minutes, "
		       "unless doctor names missing links)";
	return "enough validators to be online for the new validator set to "
	       "make progress; doctor names missing links";
}

/* Print why the change has not taken effect, if it has not. */
static void tell_hindrance(FILE *out, const json_t *o)
{
	const char *wait = json_get_text(o, "waits_for");

	if (json_get_flag(o, "overruled"))
		fprintf(out,
			"%-*ssuperseded by another decision before it took "
			"effect\n",
			INDENT, "");
	else if (wait[0])
		fprintf(out, "%-*sthe change waits for %s\n", INDENT, "",
			validator_change_wait_text(wait));
	else if (json_is_null(json_object_get(o, "epoch")))
		fprintf(out,
			"%-*sthe change waits for the consensus epoch after "
			"the next\n",
			INDENT, "");
}

void validator_change_show_result(FILE *out, const json_t *o)
{
	if (!json_is_object(o))
		return;
	fprintf(out, "%-*s", INDENT, LABEL);
	tell_size(out, size_now(o));
	fputs(" -> ", out);
	tell_size(out, size_next(o));
	if (!json_is_null(json_object_get(o, "epoch")))
		fprintf(out, " (from consensus epoch %" PRIu64 ")",
			json_get_number(o, "epoch"));
	fputc('\n', out);
	tell_hindrance(out, o);
}
