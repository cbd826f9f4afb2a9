#include "cli/signing/obstacle.h"

#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "governance/proposals/contents.h"

#include <stdlib.h>
#include <string.h>

static bool has_cause(const json_t *obstacle, const char *cause)
{
	return strcmp(json_get_text(obstacle, "cause"), cause) == 0;
}

static void print_cause(FILE *out, const json_t *obstacle)
{
	if (has_cause(obstacle, "quorum"))
		fprintf(out,
			"it cannot pass, because only %s can vote, and the "
			"quorum is %s; if it combines a text with other "
			"actions, split it",
			show_some(json_get_number(obstacle, "voters"),
				  "member"),
			show_count(
				json_get_number(obstacle, "quorum_required")));
	else if (has_cause(obstacle, "roll_doubles"))
		fputs("it will be cancelled, because the voting membership "
		      "more than doubles before its end, as new members "
		      "complete their probation",
		      out);
	else if (has_cause(obstacle, "roll_doubles_later"))
		fputs("it will be cancelled unless the chair or enough "
		      "attendance ends it early, because the voting membership "
		      "more than doubles",
		      out);
	else if (has_cause(obstacle, "no_seat"))
		fputs("it will be cancelled unless a seat is vacant or due "
		      "when it opens",
		      out);
	else if (has_cause(obstacle, "vetoed"))
		fputs("it will be cancelled unless the council's veto is "
		      "overridden",
		      out);
	else if (has_cause(obstacle, "too_many_members"))
		fputs("it will expire, because a secret vote cannot have so "
		      "many members",
		      out);
	else
		fprintf(out, "it cannot pass: %s",
			json_get_text(obstacle, "cause"));
}

void obstacle_print(FILE *out, const char *lead, const json_t *vote)
{
	const json_t *obstacle = json_object_get(vote, "cannot_pass");

	if (!json_is_object(obstacle))
		return;
	fputs(lead, out);
	print_cause(out, obstacle);
	if (json_get_number(obstacle, "retry_ms") > 0)
		fprintf(out, "; it can pass if voting opens %s or later",
			show_time(json_get_number(obstacle, "retry_ms")));
	fputc('\n', out);
}

json_t *obstacle_forecast(struct cli *cli, const struct payload_submit *s)
{
	json_t *params = cli_params_text("type", proposal_type_name(s->type));
	size_t size = 0;
	uint8_t *layout = contents_pack(&s->actions, &size);

	json_put(params, "actions", json_hex(layout, size));
	json_put(params, "starts_ms", json_u64(s->starts_ms));
	json_put(params, "ends_ms", json_u64(s->ends_ms));
	free(layout);
	return rules_lookup(cli, "proposal.forecast", params);
}

void obstacle_warn(struct cli *cli, const struct payload *p)
{
	json_auto_t *f = NULL;

	if (p->kind == PAYLOAD_SUBMIT)
		f = obstacle_forecast(cli, &p->submit);
	else if (p->kind == PAYLOAD_PUBLISH)
		f = rules_lookup(
			cli, "proposal.forecast",
			cli_params_number("proposal", p->publish.proposal));
	obstacle_print(stderr, "warning: ", f);
}
