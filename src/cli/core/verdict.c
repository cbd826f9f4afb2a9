#include "cli/core/verdict.h"

#include "cli/core/render.h"

#include <stdarg.h>
#include <stdio.h>

bool gap_certified(struct proof_gap *gap, const char *remedy,
		   const char *format, ...)
{
	va_list args;

	*gap = (struct proof_gap){.why.hint = remedy, .is_certified = true};
	va_start(args, format);
	vsnprintf(gap->why.text, sizeof(gap->why.text), format, args);
	va_end(args);
	return true;
}

static bool is_given(const struct cli *cli, const char *flag)
{
	return cli_takes(cli, flag) && cli_flag(cli, flag);
}

bool verdict_trusts_validators(const struct cli *cli)
{
	return is_given(cli, "trust-validators") &&
	       !is_given(cli, "require-signatures");
}

static json_t *error_value(const struct admin_error *error)
{
	return json_pack("{sisssoso}", "code", error->number, "name",
			 error->name, "message", json_cstring(error->message),
			 "hint", json_cstring(error->hint));
}

bool verdict_refuses(const struct cli *cli, const struct proof_gap *gap,
		     struct admin_error *error)
{
	if (gap->why.text[0] == '\0' ||
	    (gap->is_certified && verdict_trusts_validators(cli)))
		return false;
	cli_error_set(error, ERR_NOT_PROVEN, gap->why.text);
	if (gap->why.hint)
		snprintf(error->hint, sizeof(error->hint), "%s", gap->why.hint);
	return true;
}

int verdict_emit_error(struct cli *cli, json_t *report,
		       void (*table)(struct cli *cli, const json_t *report),
		       const struct admin_error *error)
{
	const bool is_json =
		cli->format == FORMAT_JSON || cli->format == FORMAT_NDJSON;

	if (is_json)
		json_put(report, "error", error_value(error));

	const int failed = cli_emit(cli, report, table);

	fflush(stdout);
	if (failed)
		return failed;
	return is_json ? (int)cli_exit_of(error->code) : cli_fail(cli, error);
}

int verdict_emit(struct cli *cli, json_t *report,
		 void (*table)(struct cli *cli, const json_t *report),
		 const struct proof_gap *gap)
{
	struct admin_error error;

	json_put(report, "proven", json_boolean(gap->why.text[0] == '\0'));
	return verdict_refuses(cli, gap, &error)
		       ? verdict_emit_error(cli, report, table, &error)
		       : cli_emit(cli, report, table);
}
