#include "cli/validator/availability.h"

#include "admin/availability_report.h"
#include "cli/core/render.h"

#include <stdio.h>
#include <string.h>

static json_t *find_row(const json_t *rows, const json_t *other)
{
	json_t *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		if (strcmp(json_get_text(row, "node_id"),
			   json_get_text(other, "node_id")) == 0)
			return row;
	}
	return NULL;
}

static void append_former(json_t *rows, const json_t *measured)
{
	const json_t *row;
	size_t i;

	json_array_foreach (measured, i, row) {
		if (find_row(rows, row))
			continue;
		json_push(rows, json_pack("{sO* sO* ss ss}", "node_id",
					  json_object_get(row, "node_id"),
					  "node_id_name",
					  json_object_get(row, "node_id_name"),
					  "weight", "0", "state", "former"));
	}
}

/* Every row repeats the period, because most formats print only the rows. */
static void extend_rows(json_t *rows, json_t *report)
{
	json_t *measured = json_incref(json_object_get(report, "validators"));
	json_t *unmeasured =
		json_pack("{sn ss ss}", "availability_ppm", "measured_ms", "0",
			  "unavailable_ms", "0");
	json_t *row;
	size_t i;

	json_object_del(report, "validators");
	append_former(rows, measured);
	json_array_foreach (rows, i, row) {
		json_t *own = find_row(measured, row);

		json_object_update_missing(row, own ? own : unmeasured);
		json_object_update_missing(row, report);
	}
	json_decref(unmeasured);
	json_decref(measured);
}

int validator_availability_add(struct cli *cli, json_t *rows)
{
	json_t *params = json_object(), *report;
	int failed;

	json_put(params, "period_ms",
		 json_u64(cli_value(cli, "period", AVAILABILITY_DEFAULT_MS)));
	if (cli_option(cli, "until"))
		json_put(params, "until_ms",
			 json_u64(cli_value(cli, "until", 0)));
	failed = cli_call(cli, "validator.availability", params, &report);
	if (failed)
		return failed;
	extend_rows(rows, report);
	json_decref(report);
	return CLI_EXIT_OK;
}

/* Rounded down, so that only a validator without an outage shows 100%. */
static const char *availability_text(struct cli *cli, const json_t *row)
{
	(void)cli;
	return show_bp(json_get_number(row, "availability_ppm") / 100);
}

static const char *unavailable_text(struct cli *cli, const json_t *row)
{
	const uint64_t ms = json_get_number(row, "unavailable_ms");

	(void)cli;
	return ms > 0 ? show_duration(ms) : "never";
}

static void show_period(const json_t *row)
{
	const uint64_t halts = json_get_number(row, "halts");
	const uint64_t missing_ms = json_get_number(row, "missing_blocks_ms");

	printf("period: %s to %s\n",
	       show_time(json_get_number(row, "period_start_ms")),
	       show_time(json_get_number(row, "period_end_ms")));
	if (halts > 0)
		printf("not measured: %s in %s of the network\n",
		       show_duration(json_get_number(row, "network_halted_ms")),
		       show_some(halts, "halt"));
	if (missing_ms > 0)
		printf("not measured: the first %s, because this node does not "
		       "have those blocks; an archive node has them\n",
		       show_duration(missing_ms));
}

void validator_availability_show(struct cli *cli, const json_t *rows)
{
	static const struct column COLUMNS[] = {
		{"VALIDATOR", "node_id", CELL_UNIT, NULL},
		{"WEIGHT", "weight", CELL_NUMBER, NULL},
		{"STATE", "state", CELL_TEXT, NULL},
		{"AVAILABILITY", "availability_ppm", CELL_NUMBER,
		 availability_text},
		{"UNAVAILABLE", "unavailable_ms", CELL_NUMBER,
		 unavailable_text},
		{"MEASURED", "measured_ms", CELL_UNIT, NULL},
		{"PUBLIC KEY", "node_id", CELL_TEXT, NULL},
	};

	SHOW_ROWS_OF(cli, "validator.availability:validators", rows, COLUMNS);
	show_period(json_array_get(rows, 0));
}
