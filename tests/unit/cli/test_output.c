/* Tests of the units of fields, and of the CSV output that derives from them.
 */
#include "admin/proven/proven.h"
#include "admin/schema/results.h"
#include "cli/core/csv.h"
#include "governance/detectors/detect.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/support/suite.h"

static bool ends_with(const char *text, const char *end)
{
	const size_t n = strlen(text), m = strlen(end);

	return n >= m && strcmp(text + n - m, end) == 0;
}

static bool has_type(const struct rpc_field *f, const char *type)
{
	return strncmp(f->type, type, strlen(type)) == 0;
}

static bool unit_fits_name(const char *name, enum field_unit unit)
{
	if (ends_with(name, "_ms"))
		return unit == UNIT_TIME || unit == UNIT_DURATION;
	if (ends_with(name, "_bp"))
		return unit == UNIT_BP;
	if (ends_with(name, "_wei"))
		return unit == UNIT_BASE;
	return !ends_with(name, "_ppm") || unit == UNIT_PPM;
}

static bool unit_fits_description(const struct rpc_field *f)
{
	if (has_type(f, "time"))
		return f->unit == UNIT_TIME;
	if (has_type(f, "hash") || has_type(f, "address"))
		return f->unit >= UNIT_ID && f->unit <= UNIT_ADDRESS;
	if ((!has_type(f, "number") && !has_type(f, "decimal")) ||
	    f->unit == UNIT_VARIES)
		return true;
	if (strstr(f->doc, "micro-tokens"))
		return f->unit == UNIT_TOKENS;
	if (strstr(f->doc, "milli-points"))
		return f->unit == UNIT_POINTS;
	return f->unit != UNIT_NONE;
}

static void check_units(const char *of, const struct rpc_field *f)
{
	for (; f->name; f++) {
		if (!unit_fits_name(f->name, f->unit) ||
		    !unit_fits_description(f))
			fail_msg("%s: %s has no unit, or a wrong unit", of,
				 f->name);
	}
}

static void every_number_and_key_has_a_unit(void **state)
{
	(void)state;
	for (enum rpc_method_id id = 0; id < RPC_METHOD_COUNT; id++)
		check_units(rpc_method(id)->name, rpc_method(id)->result);
	for (const struct rpc_object *o = rpc_objects(); o->name; o++)
		check_units(o->name, o->fields);
	for (enum admin_event_type t = 0; t < ADMIN_EVENT_TYPES; t++)
		check_units(rpc_event_doc(t), rpc_event_fields(t));
}

static void descriptors_are_complete(void **state)
{
	(void)state;
	for (enum rpc_method_id id = 0; id < RPC_METHOD_COUNT; id++) {
		const struct rpc_method *m = rpc_method(id);
		bool takes_proof = false;

		assert_non_null(m->params);
		assert_non_null(m->result);
		assert_non_null(m->errors);
		assert_true(m->exposure == RPC_PRIVATE || m->role == RPC_READ ||
			    id == RPC_TX_SUBMIT);
		/* The `proof` of power.request is a signature. */
		for (const struct rpc_param *p = m->params; p->name; p++)
			takes_proof |= strcmp(p->name, "proof") == 0 &&
				       p->kind == RPC_BOOL;
		assert_int_equal(takes_proof, proven_method(id) != NULL);
	}
}

static void figures_of_alerts_have_units(void **state)
{
#define UNWRAP(...)					    __VA_ARGS__,
#define FIGURES(symbol, number, name, delays, figures, doc) UNWRAP figures
	static const char *const NAMES[] = {DETECTORS(FIGURES) NULL};

	(void)state;
	for (const char *const *name = NAMES; *name; name++) {
		enum field_unit unit;

		if (!**name)
			continue;
		unit = cli_source_field(&COMMAND_ALERTS, ":figures", *name)
			       ->unit;
		assert_true(unit_fits_name(*name, unit));
		assert_int_equal(unit == UNIT_VOTING_STAKE,
				 strstr(*name, "tokens") != NULL);
		assert_int_equal(unit == UNIT_WEIGHT,
				 strstr(*name, "weight") ||
					 strstr(*name, "quorum"));
	}
}

/* A path omits the "[]" of a field's name. */
static bool is_within(const char *name, const char *path)
{
	for (; *path; name++, path++) {
		name += strspn(name, "[]");
		if (*name != *path)
			return false;
	}
	return true;
}

static bool source_exists(const char *source)
{
	const struct rpc_field *f = cli_source_table(source);
	const char *colon = strchr(source, ':');

	while (f && colon && f->name && !is_within(f->name, colon + 1))
		f++;
	return f && f->name;
}

static void check_output(const char *of, const struct cli_field *f)
{
	for (; f && f->field.name; f++) {
		if (f->source && !source_exists(f->source))
			fail_msg("%s: unknown source %s", of, f->source);
		if (!unit_fits_name(f->field.name, f->field.unit))
			fail_msg("%s: %s has a wrong unit", of, f->field.name);
		check_output(of, f->group);
	}
}

static void every_command_declares_its_output(void **state)
{
	(void)state;
	for (enum cli_command_id id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c = cli_command(id);

		if (!c->output && !c->list.rows)
			fail_msg("%s has no .output", c->words);
		check_output(c->words, c->output);
	}
}

/* Standard output and standard error of printing `json`, whose quotes are '. */
static const char *csv_of(enum cli_command_id command, const char *json)
{
	static char text[4096];
	struct cli cli = {.command = command, .format = FORMAT_CSV};
	const int out = dup(STDOUT_FILENO), err = dup(STDERR_FILENO);
	FILE *file = tmpfile();
	json_t *value;

	snprintf(text, sizeof(text), "%s", json);
	for (char *c = strchr(text, '\''); c; c = strchr(c, '\''))
		*c = '"';
	value = json_loads(text, 0, NULL);
	assert_non_null(value);
	assert_non_null(file);
	fflush(stdout);
	dup2(fileno(file), STDOUT_FILENO);
	dup2(fileno(file), STDERR_FILENO);
	if (command == CLI_WATCH)
		csv_print_event(&cli, value);
	else
		csv_print(&cli, value);
	fflush(stdout);
	dup2(out, STDOUT_FILENO);
	dup2(err, STDERR_FILENO);
	close(out);
	close(err);
	rewind(file);
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
	json_decref(value);
	return text;
}

static void csv_converts_by_unit(void **state)
{
	static const struct {
		enum cli_command_id command;
		const char *json, *csv;
	} ROWS[] = {
		{CLI_STATS, "{'deposit_next':'2500000'}", "deposit_next,2.5\r"},
		{CLI_TREASURY, "{'ledger':'2500000'}", "ledger,2.5\r"},
		{CLI_TREASURY, "{'payments':[{'amount':'2500000'}]}",
		 "payments.1.amount,2500000\r"},
		{CLI_VOTER_POWER, "{'claim':'2500000'}", "claim,2.5\r"},
		{CLI_CHAIN_STATUS, "[{'vault':{'state':'2500000'}}]", ",2.5,"},
		{CLI_CHAIN_STATUS, "[{'signer':null}]", "signer,signer_name,"},
		{CLI_DB_STATS, "{'growth_measured_ms':'0'}",
		 "growth_measured_ms,0\r"},
		{CLI_CHAIN_TERMS, "{'terms':{'retry_ms':'0'}}",
		 "terms.retry_ms,0\r"},
		{CLI_CHAIN_TERMS, "{'heard_ms':'1000'}",
		 "heard,1970-01-01 00:00:01\r"},
		{CLI_TALLY, "{'quorum':{'bp':1250}}", "quorum.bp,1250\r"},
		{CLI_TALLY, "{'approval':{'threshold_bp':1250}}",
		 "approval.threshold_percent,12.5\r"},
		{CLI_PROPOSAL_SHOW, "{'title':'2026'}", "title,'2026\r"},
		{CLI_PROPOSAL_SHOW, "{'actions':[{'points':'2500'}]}",
		 "points,2.5\r"},
		{CLI_PROPOSAL_SHOW, "{'actions':[{'points':2500}]}",
		 "points,2500\r"},
		{CLI_MEMBERS_ACTS, "{'invitations':[{'list_ZIP':'89073'}]}",
		 "list_ZIP,'89073\r"},
		{CLI_TX_DECODE, "{'actions':[{'correction':'-2500000'}]}",
		 "correction,-2.5\r"},
		{CLI_WATCH, "{'type':'reputation','amount':'2500'}", ",2.5,"},
		{CLI_WATCH, "{'type':'transfer','amount':'2500'}", ",0.0025,"},
		{CLI_BLOCK, "{'stake':'2500000'}",
		 "the unit of stake is unknown"},
		{CLI_BLOCK, "{'stake':'2500000'}", "stake,2500000\r"},
	};

	(void)state;
	setenv("TZ", "UTC", 1);
	tzset();
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		const char *csv = csv_of(ROWS[i].command, ROWS[i].json);

		if (!strstr(csv, ROWS[i].csv))
			fail_msg("%s gives %s", ROWS[i].json, csv);
	}
}

static void check_column(enum cli_command_id command, const char *path)
{
	char header[4096], row[512];

	snprintf(header, sizeof(header), "%s", csv_of(command, "[]"));
	snprintf(row, sizeof(row), "[{'%s':null}]", path);
	assert_non_null(strchr(header, '\n'));
	/* Only the set of columns is fixed here; tests/compat checks the order.
	 */
	if (command == CLI_VOTE_LIST)
		assert_int_equal(strcspn(csv_of(command, row), "\n"),
				 strcspn(header, "\n"));
	else if (strncmp(csv_of(command, row), header, strlen(header)) != 0)
		fail_msg("%s changes the header of %s; see FIXED_COLUMNS", path,
			 cli_command(command)->words);
}

/* Check the fields below `prefix`, which are at `above` in a row. Nested lists
 * have no fixed width, and no list requests `tally` or `consents`. */
static void check_columns(enum cli_command_id command,
			  const struct rpc_field *f, const char *prefix,
			  const char *above)
{
	for (; f->name; f++) {
		const struct rpc_field *inner = rpc_object_fields(f->type);
		char path[256];

		if (strncmp(f->name, prefix, strlen(prefix)) != 0 ||
		    (inner && f->csv == CSV_OMITTED))
			continue;

		const char *rest = f->name + strlen(prefix);

		rest += *rest == '.';
		if (strchr(rest, '{') || strstr(rest, "[].") ||
		    strcmp(rest, "tally") == 0 ||
		    strcmp(rest, "consents[]") == 0)
			continue;
		snprintf(path, sizeof(path), "%s%s%.*s", above,
			 *above && *rest ? "." : "", (int)strcspn(rest, "["),
			 rest);
		if (f->unit == UNIT_MARKS || strstr(f->type, "null") ||
		    (!inner && !strstr(f->type, "object")))
			check_column(command, path);
		if (inner && f->unit != UNIT_MARKS)
			check_columns(command, inner, "", path);
	}
}

static void optional_fields_do_not_change_the_header(void **state)
{
	static const char *const FIGURE_NAMES[] = {DETECTORS(FIGURES) "option",
						   NULL};
	char path[64];

	(void)state;
	for (enum cli_command_id id = 0; id < CLI_COMMAND_COUNT; id++) {
		const struct cli_command *c = cli_command(id);

		if (c->list.rows)
			check_columns(id, rpc_method(c->list.method)->result,
				      c->list.rows, "");
	}
	check_columns(CLI_CHAIN_STATUS, cli_source_table("chain.status"), "[]",
		      "");
	check_columns(CLI_VALIDATORS, cli_source_table("validator.list"),
		      "validators[]", "");
	for (const char *const *name = FIGURE_NAMES; *name; name++) {
		snprintf(path, sizeof(path), "figures.%s", *name);
		if (**name)
			check_column(CLI_ALERTS, path);
	}
	check_column(CLI_COUNT, "total");
	check_column(CLI_DELEGATES, "ballots.5.marks");
	check_column(CLI_DOCTOR, "warning");
	check_column(CLI_ELECTION_SHOW, "total");
	check_column(CLI_KEY_LIST, "address");
	check_column(CLI_MONITOR_ALERTS, "skipped");
	check_column(CLI_TESTNET_STATUS, "state");
}

TEST_SUITE(test_output)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(descriptors_are_complete),
		cmocka_unit_test(every_number_and_key_has_a_unit),
		cmocka_unit_test(figures_of_alerts_have_units),
		cmocka_unit_test(every_command_declares_its_output),
		cmocka_unit_test(csv_converts_by_unit),
		cmocka_unit_test(optional_fields_do_not_change_the_header),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
