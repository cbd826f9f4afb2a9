#include "cli/signing/obstacle.h"

#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "governance/proposals/contents.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static bool has_cause(const json_t *obstacle, const char *cause)
{
	return strcmp(json_get_text(obstacle, "cause"), cause) == 0;
}

static struct err_text cause_text(const json_t *obstacle)
{
	static const struct {
		const char *cause, *text;
	} CAUSES[] = {
		{"roll_doubles",
		 "will be cancelled, because the voting membership more than "
		 "doubles before its end, as new members complete their "
		 "probation"},
		{"roll_doubles_later",
		 "will be cancelled unless it ends early, because the voting "
		 "membership more than doubles"},
		{"no_seat", "will be cancelled unless a seat is vacant or due "
			    "when it opens"},
		{"vetoed",
		 "will be cancelled unless the council's veto is overridden"},
		{"too_many_members",
		 "will expire, because a secret vote cannot "
		 "have so many members"},
	};
	struct err_text out = {"cannot pass"};

	for (size_t i = 0; i < sizeof(CAUSES) / sizeof(*CAUSES); i++)
		if (has_cause(obstacle, CAUSES[i].cause))
			(void)err_set(&out, ERR_WRONG_STATE, "%s",
				      CAUSES[i].text);
	if (has_cause(obstacle, "quorum"))
		(void)err_set(&out, ERR_WRONG_STATE,
			      "cannot pass, because only %s can vote, and the "
			      "quorum is %s",
			      show_some(json_get_number(obstacle, "voters"),
					"member"),
			      show_count(json_get_number(obstacle,
							 "quorum_required")));
	return out;
}

void obstacle_print(FILE *out, const char *lead, const json_t *vote)
{
	const json_t *obstacle = json_object_get(vote, "cannot_pass");

	if (!json_is_object(obstacle))
		return;
	fprintf(out, "%sit %s", lead, cause_text(obstacle).text);
	if (json_get_number(obstacle, "retry_ms") > 0)
		fprintf(out, "; it can pass if voting opens %s or later",
			show_time(json_get_number(obstacle, "retry_ms")));
	fputc('\n', out);
}

static int refuse_repetition(struct cli *cli, const json_t *awaited,
			     const char *subject)
{
	struct err_text message;
	struct err_text hint;

	(void)err_set(&message, ERR_BAD_DATES,
		      "%s would keep its quorum, because #%" PRIu64
		      " on the same subject is still open",
		      subject, json_get_number(awaited, "proposal"));
	(void)err_set(&hint, ERR_BAD_DATES,
		      "repeat this command after %s, when that vote ends, or "
		      "omit this item; a later --from does not help",
		      show_time(json_get_number(awaited, "ends_ms")));
	return cli_fail_with(cli, ERR_BAD_DATES, message.text, hint.text);
}

static const char *remedy_of(const json_t *obstacle)
{
	if (has_cause(obstacle, "too_many_members"))
		return "choose another mode with --privacy";
	return "submit a text separately from other actions, or first let the "
	       "invited members join or withdraw their invitations";
}

int obstacle_refuse(struct cli *cli, const json_t *forecast,
		    const char *subject)
{
	const json_t *obstacle = json_object_get(forecast, "cannot_pass");
	const json_t *awaited = json_object_get(forecast, "awaits");
	const uint64_t retry_ms = json_get_number(obstacle, "retry_ms");
	struct err_text message;
	struct err_text hint;

	if (!json_get_flag(forecast, "blocked"))
		return CLI_EXIT_OK;
	if (json_is_object(awaited))
		return refuse_repetition(cli, awaited, subject);
	(void)err_set(&message, ERR_BAD_DATES, "%s %s", subject,
		      cause_text(obstacle).text);
	if (retry_ms == 0)
		return cli_fail_with(cli, ERR_ACTION_NOT_ALLOWED, message.text,
				     remedy_of(obstacle));
	(void)err_set(&hint, ERR_BAD_DATES,
		      "it can pass if voting opens %s or later; submit or call "
		      "it again with such a date as --from, or at that time",
		      show_time(retry_ms));
	return cli_fail_with(cli, ERR_BAD_DATES, message.text, hint.text);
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

int obstacle_check(struct cli *cli, const struct payload *p)
{
	if (cli->offline ||
	    (p->kind != PAYLOAD_SUBMIT && p->kind != PAYLOAD_PUBLISH))
		return CLI_EXIT_OK;

	json_auto_t *f =
		p->kind == PAYLOAD_SUBMIT
			? obstacle_forecast(cli, &p->submit)
			: rules_lookup(cli, "proposal.forecast",
				       cli_params_number("proposal",
							 p->publish.proposal));
	/* A draft is checked when it is published. */
	const int failed = p->kind == PAYLOAD_SUBMIT && p->submit.draft
				   ? CLI_EXIT_OK
				   : obstacle_refuse(cli, f, "the vote");

	if (!failed && cli->format == FORMAT_TABLE)
		obstacle_print(stderr, "warning: ", f);
	return failed;
}
