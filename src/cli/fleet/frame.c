#include "cli/fleet/frame.h"
#include "cli/governance/tally.h"

#include "base/clock.h"

#include <inttypes.h>
#include <string.h>

#define QUESTION_CELLS	    26u
#define NARROW_CELLS	    70u
#define NAME_CELLS	    12u
#define HEIGHT_CELLS	    11u
#define ROW_STRIP	    20u
#define DISAGREEMENTS_SHOWN 3u
#define STRIP_MOST	    100u

struct look {
	const char *level, *mark;
	enum color color;
};

static const struct look *look_of(const char *level)
{
	static const struct look LOOKS[] = {
		{"good", "✓", COLOR_GREEN},
		{"warning", "!", COLOR_YELLOW},
		{"critical", "✗", COLOR_RED},
		{NULL, "·", COLOR_NONE},
	};
	const struct look *look = LOOKS;

	while (look->level && strcmp(look->level, level) != 0)
		look++;
	return look;
}

static const json_t *overview_of(const json_t *node)
{
	const json_t *overview = json_object_get(node, "overview");

	return json_is_object(overview) ? overview : NULL;
}

static void put_answer(struct canvas *c, const json_t *line, size_t cells)
{
	const struct look *look = look_of(json_get_text(line, "level"));

	canvas_put(c, look->color, "%s ", look->mark);
	if (cells)
		canvas_cell(c, look->color, cells,
			    json_get_text(line, "answer"));
	else
		canvas_put(c, look->color, "%s", json_get_text(line, "answer"));
}

/* Draw one cell for each of the newest blocks that fit: missed, proposed or
 * signed. */
static void put_strip(struct canvas *c, const json_t *overview, size_t most)
{
	const char *strip = json_get_text(overview, "strip");
	const size_t size = strlen(strip);

	if (most > c->width - c->column)
		most = c->width - c->column;
	for (size_t i = size > most ? size - most : 0; i < size; i++) {
		if (strip[i] == 'm')
			canvas_put(c, COLOR_RED, "x");
		else if (strip[i] == 'p' || strip[i] == 's')
			canvas_put(c, COLOR_GREEN, strip[i] == 'p' ? "█" : "▆");
		else
			canvas_put(c, COLOR_DIM, "?");
	}
}

static void put_silence(struct canvas *c, const json_t *node)
{
	const uint64_t silent_ms = json_get_number(node, "silent_ms");

	if (!json_is_string(json_object_get(node, "problem")))
		canvas_put(c, COLOR_DIM, "· Connecting…");
	else if (silent_ms < 100)
		canvas_put(c, COLOR_RED, "✗ No response: ");
	else
		canvas_put(c, COLOR_RED,
			   "✗ No response for %s: ", show_duration(silent_ms));
}

/* --- Several nodes --- */

void frame_disagreements(struct canvas *c, const json_t *look)
{
	const json_t *all = json_object_get(look, "disagreements");
	const size_t count = json_array_size(all);

	for (size_t i = 0; i < count && i <= DISAGREEMENTS_SHOWN; i++) {
		if (i < DISAGREEMENTS_SHOWN)
			canvas_put(c, COLOR_RED, "✗ %s",
				   json_string_value(json_array_get(all, i)));
		else
			canvas_put(c, COLOR_RED, "✗ and %zu more", count - i);
		canvas_end_line(c);
	}
}

/* One column for each overview line. The whole table is 80 cells wide. */
static const struct {
	const char *head;
	size_t cells;
} COLUMNS[] = {{"FINALITY", 7},
	       {"MAY FAIL", 7},
	       {"SIGNING", 8},
	       {"ALERTS", 11},
	       {"VOTES", 7}};
#define COLUMN_COUNT (sizeof(COLUMNS) / sizeof(COLUMNS[0]))
#define WIDE_CELLS   120u

static size_t name_cells(const struct canvas *c)
{
	return c->width >= WIDE_CELLS ? 2 * NAME_CELLS : NAME_CELLS;
}

static void put_row(struct canvas *c, const json_t *node)
{
	const json_t *overview = overview_of(node);
	const json_t *lines = json_object_get(overview, "lines");

	canvas_cell(c, COLOR_NONE, name_cells(c) - 1,
		    json_get_text(node, "name"));
	canvas_move(c, c->column + 1);
	if (!overview) {
		put_silence(c, node);
		canvas_put(c, COLOR_NONE, "%s", json_get_text(node, "problem"));
		return;
	}
	for (size_t i = 0; i < COLUMN_COUNT; i++) {
		put_answer(c, json_array_get(lines, i), COLUMNS[i].cells);
		canvas_move(c, c->column + 1);
	}
	canvas_cell(c, COLOR_NONE, HEIGHT_CELLS - 1,
		    show_count(json_get_number(overview, "height")));
	canvas_move(c, c->column + 1);
	put_strip(c, overview, ROW_STRIP);
}

void frame_rows(struct canvas *c, const json_t *look, size_t chosen,
		size_t most)
{
	const json_t *nodes = json_object_get(look, "nodes");
	const size_t count = json_array_size(nodes);
	const size_t first =
		chosen < most || most >= count ? 0 : chosen - most + 1;

	canvas_cell(c, COLOR_DIM, name_cells(c) + 4, "    NODE");
	for (size_t i = 0; i < COLUMN_COUNT; i++)
		canvas_cell(c, COLOR_DIM, COLUMNS[i].cells + 3,
			    COLUMNS[i].head);
	canvas_put(c, COLOR_DIM, "HEIGHT");
	canvas_end_line(c);
	for (size_t i = first; i < count && i - first < most; i++) {
		canvas_put(c, COLOR_NONE, "%s%2zu ", i == chosen ? ">" : " ",
			   i + 1);
		put_row(c, json_array_get(nodes, i));
		canvas_end_line(c);
	}
	if (most >= count)
		return;
	canvas_put(c, COLOR_DIM, "    %zu to %zu of %zu nodes", first + 1,
		   first + most, count);
	canvas_end_line(c);
}

/* --- One node --- */

void frame_heading(struct canvas *c, const json_t *node)
{
	const json_t *o = overview_of(node);

	canvas_put(c, COLOR_NONE, "%s", json_get_text(node, "name"));
	if (o) {
		canvas_put(c, COLOR_DIM, "  %s in %s, bcai-gov %s, %s access",
			   json_get_text(o, "role"),
			   json_get_text(o, "chain_id"),
			   json_get_text(o, "version"),
			   json_get_text(o, "access"));
	} else {
		canvas_end_line(c);
		put_silence(c, node);
		canvas_wrap(c, COLOR_NONE, json_get_text(node, "problem"));
	}
	canvas_end_line(c);
}

static void put_alerts(struct canvas *c, const json_t *overview, size_t margin)
{
	const json_t *alert;
	size_t i;

	json_array_foreach (json_object_get(overview, "alerts"), i, alert) {
		const struct look *look =
			look_of(json_get_text(alert, "severity"));

		canvas_move(c, margin);
		canvas_put(c, look->color, "%s ", look->mark);
		canvas_wrap(c, COLOR_NONE, json_get_text(alert, "summary"));
		canvas_end_line(c);
		canvas_move(c, margin + 2);
		canvas_put(c, COLOR_DIM, "%s: ", json_get_text(alert, "name"));
		canvas_wrap(c, COLOR_NONE, json_get_text(alert, "command"));
		canvas_end_line(c);
	}
}

static void put_votes(struct canvas *c, const json_t *overview, size_t margin)
{
	const uint64_t now_ms = json_get_number(overview, "now_ms");
	const json_t *vote;
	size_t i;

	json_array_foreach (json_object_get(overview, "votes"), i, vote) {
		canvas_move(c, margin);
		canvas_put(c, COLOR_NONE, "#%" PRIu64 " %s",
			   json_get_number(vote, "proposal"),
			   json_get_text(vote, "title"));
		canvas_end_line(c);
		canvas_move(c, margin + 2);
		canvas_put(
			c, COLOR_DIM, "%s, turnout %s, %s%s left",
			json_get_text(vote, "standing"),
			show_ppm(json_get_number(vote, "turnout_ppm")),
			json_get_flag(vote, "may_end_early") ? "at most " : "",
			show_duration(clock_span_ms(now_ms,
						    tally_shown_end_ms(vote))));
		canvas_end_line(c);
	}
}

static void put_line(struct canvas *c, const json_t *overview,
		     const json_t *line)
{
	const size_t margin = c->width < NARROW_CELLS ? 2 : QUESTION_CELLS;
	const char *topic = json_get_text(line, "topic");

	canvas_put(c, COLOR_NONE, "%s ", json_get_text(line, "question"));
	canvas_move(c, margin);
	put_answer(c, line, 0);
	if (c->width < NARROW_CELLS)
		canvas_end_line(c);
	canvas_move(c, c->column + 2);
	canvas_wrap(c, COLOR_NONE, json_get_text(line, "detail"));
	canvas_end_line(c);
	if (strcmp(topic, "attention") == 0)
		put_alerts(c, overview, margin);
	if (strcmp(topic, "votes") == 0)
		put_votes(c, overview, margin);
	if (strcmp(topic, "signing") != 0 ||
	    !json_get_text(overview, "strip")[0])
		return;
	canvas_move(c, margin);
	put_strip(c, overview, STRIP_MOST);
	canvas_end_line(c);
}

void frame_lines(struct canvas *c, const json_t *node)
{
	const json_t *overview = overview_of(node), *line;
	size_t i;

	json_array_foreach (json_object_get(overview, "lines"), i, line)
		put_line(c, overview, line);
}
