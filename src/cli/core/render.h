/* What people see: aligned columns, bars, numbers they can read.
 *
 * Widths count terminal cells of text in any script. Colour
 * is used only where cli->color says so. */
#ifndef BCAI_CLI_RENDER_H
#define BCAI_CLI_RENDER_H

#include "cli/core/cli.h"

#define BAR_CELLS 20

enum color { COLOR_NONE, COLOR_GREEN, COLOR_RED, COLOR_YELLOW, COLOR_DIM };

/* Texts in static rings: valid until eight more were made. */
const char *show_thousands(const char *digits); /* "13,712" */
const char *show_count(uint64_t n);
const char *show_some(uint64_t n, const char *thing); /* "2 proposals" */
/* A decimal string of units with `places` digits behind the point: tokens
 * from micro-tokens with 6, points with 3. Trailing zeros are left out. */
const char *show_decimal(const char *digits, unsigned places);
/* The same with its unit, in the singular or plural: "1 coin", "2.5 coins". */
const char *show_amount(const char *digits, unsigned places, const char *unit);
/* For an object with the field `chain`: an amount of wei as "1.5 ETH" or "1.5
 * coins", and the chain as "1 (Ethereum)" or "31337". */
const char *show_coins(const json_t *object, const char *wei);
const char *show_chain_id(const json_t *object);
const char *show_coins_on(uint64_t chain, const char *wei);
const char *show_tokens(const char *micro); /* "1 token", "2.5 tokens" */
#define WEI_PLACES 18u			    /* of a chain's coins */
const char *show_duration(uint64_t ms);	    /* "5 h 12 min" */
const char *show_bytes(uint64_t bytes);	    /* "3.2 GiB" */
const char *show_time(uint64_t ms);	    /* "2026-11-24 13:00 UTC" */
const char *show_short(const char *hex);    /* "9f3c…e1" */
/* "NAME (d4bb92…bd65)", or the short key if `name` is NULL or empty. */
const char *show_label(const char *name, const char *hex);
/* The label for the key in `field` of `row`, with the name in FIELD_name or
 * elsewhere in the node's responses. */
const char *show_node(const json_t *row, const char *field);
/* part / whole in percent, from decimal strings of up to 128 bits; "–" when the
 * whole is 0. One decimal, or as many as tell it from 0. */
const char *show_percent(const char *part, const char *whole);
/* And as many as tell it from a rule: 66.66% beside 66.67%. */
const char *show_percent_beside(const char *part, const char *whole,
				uint64_t rule_bp);
const char *show_ppm(uint64_t ppm);
const char *show_bp(uint64_t bp); /* exact: "82.9%", "66.67%" */
/* Twenty cells, filled as far as part / whole. */
const char *show_bar(const char *part, const char *whole);
const char *show_mark(bool good); /* "✓" or "✗" */

/* What somebody wrote, so that it passes for nothing else: on one line; or with
 * all lines but the first so far from the margin, and a line's end. */
void put_folded(const char *text);
void put_indented(const char *text, int columns);
/* A blank for all that a terminal would obey or cannot show; lines and tabs
 * stay. */
void make_harmless(char *text);

/* One more of the rows that show_findings() shows. */
void add_finding(json_t *rows, const char *name, bool ok, const char *format,
		 ...) __attribute__((format(printf, 4, 5)));
/* A row that reports a risk without failing the check. It has the additional
 * field `warning`. */
void add_finding_warning(json_t *rows, const char *name, const char *format,
			 ...) __attribute__((format(printf, 3, 4)));
/* Rows {ok, name, text}, each behind a coloured mark; names as wide as that. */
void show_findings(const struct cli *cli, const json_t *rows, int width);
bool are_findings_good(const json_t *rows);

/* Actions in words, numbered from 1. */
void show_actions(const char *label, const json_t *list);
void show_action(const char *label, size_t number, const json_t *action);

/* What proposal.preview answers. */
void show_changes(const json_t *preview);
struct action_list;
/* Whether a preview of the actions can have `repeats`. */
bool actions_may_repeat(const struct action_list *actions);
/* "repeats a payment …", for a row of `repeats` in proposal.preview. */
struct err_text repeat_text(const json_t *row);
/* Warn of the proposals that a result of proposal.preview repeats. */
void show_repeats(FILE *out, const json_t *preview);
/* What action.simulate answers, or why it did not: {"error": {"message"}}. */
void show_simulation(FILE *out, const json_t *simulation);

/* How wide a terminal shows it. *leftwards, unless NULL, is set when a letter
 * runs from right to left. */
size_t cells_of(const char *text, bool *leftwards);

unsigned __int128 parse_u128(const char *digits);

/* What turns it on; COLOR_NONE turns any off. */
const char *color_code(enum color color);
void color_begin(const struct cli *cli, enum color color);
void color_end(const struct cli *cli);

/* A table is filled cell by cell, then printed with each column as wide as
 * its widest cell. */
struct table;
struct table *table_new(int columns);
/* The first row: as many names as there are columns. */
void table_head(struct table *t, const char *const *names);
/* Right-align a column. */
void table_right(struct table *t, int column);
void table_cell(struct table *t, const char *text);
/* Print with two spaces between columns, free and null. */
void table_print(struct table **t, FILE *out);

/* A list of objects as a table, with a column for each named member. Null is
 * shown as "–", and numbers are aligned to the right. */
enum cell {
	CELL_UNIT, /* as the field's unit requires; needs show_rows_of() */
	CELL_TEXT,
	CELL_NUMBER,
	CELL_DIGITS, /* a number without commas */
	CELL_FLAG,   /* yes or no */
};
struct column {
	const char *head;
	const char *member;
	enum cell cell;
	/* What stands there instead, for all but null; NULL: the member. */
	const char *(*show)(struct cli *cli, const json_t *row);
};
void show_rows(struct cli *cli, const json_t *list,
	       const struct column *columns, int count);
/* `source` names the schema of the rows (output.h). */
void show_rows_of(struct cli *cli, const char *source, const json_t *list,
		  const struct column *columns, int count);
#define SHOW_ROWS_OF(cli, source, list, columns)                               \
	show_rows_of(cli, source, list, columns,                               \
		     sizeof(columns) / sizeof((columns)[0]))
#define SHOW_ROWS(cli, list, columns)                                          \
	show_rows(cli, list, columns, sizeof(columns) / sizeof((columns)[0]))

/* The address in a holder's account key; any other key is returned as it is. */
const char *show_holder(const char *public_key);
/* An account's name (names.h), or its key's short form. Valid until eight more
 * were asked for. */
const char *show_account(struct cli *cli, const char *public_key);

/* `unit`, or UNIT_COUNT for voting stake with one member, one vote. */
enum field_unit unit_in_network(struct cli *cli, enum field_unit unit);
/* A value of a response, given as text, in the form that suits its unit. */
const char *show_in_unit(struct cli *cli, const char *text,
			 enum field_unit unit);

/* A bar on a terminal's stderr, a plain line now and then elsewhere. */
struct progress {
	const struct cli *cli;
	const char *what;
	const char *unit;
	uint64_t total; /* 0: unknown */
	uint64_t had;	/* was done before it began */
	uint64_t started_ms;
	uint64_t shown_ms;
	uint64_t shown;
};
void progress_begin(struct progress *p, const struct cli *cli, const char *what,
		    const char *unit, uint64_t total);
void progress_step(struct progress *p, uint64_t done);
void progress_end(struct progress *p, uint64_t done);

#endif
