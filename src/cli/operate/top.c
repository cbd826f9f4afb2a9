/* The `top` command: a dashboard in the terminal. Without a terminal it prints
 * one report. */
#include "cli/core/cli.h"

#include "base/arena.h"
#include "cli/core/options.h"
#include "cli/fleet/fleet.h"
#include "cli/fleet/frame.h"
#include "cli/fleet/pane.h"
#include "cli/fleet/terminal.h"

#include <string.h>

#define TICK_MS 250
/* Screen lines reserved for the header of the node table and the key help. */
#define BESIDE_ROWS 3u
/* Screen lines reserved for the selected view. */
#define BODY_ROWS 14u

struct top {
	struct cli *cli;
	struct fleet *fleet;
	size_t count, node;
	size_t view; /* 0: the overview; then the panes */
	size_t scroll, page;
	struct pane *pane;
};

/* --- Once --- */

static void show_once(struct cli *cli, const json_t *look)
{
	const json_t *nodes = json_object_get(look, "nodes"), *node;
	struct canvas c;
	char *text;
	size_t i;

	canvas_init(&c, SIZE_MAX, cli->color);
	frame_disagreements(&c, look);
	if (json_array_size(nodes) > 1)
		frame_rows(&c, look, SIZE_MAX, SIZE_MAX);
	json_array_foreach (nodes, i, node) {
		if (c.row > 0)
			canvas_end_line(&c);
		frame_heading(&c, node);
		frame_lines(&c, node);
	}
	text = canvas_finish(&c);
	fputs(text, stdout);
	free(text);
}

static int verdict(const json_t *look)
{
	const json_t *node;
	size_t i;

	if (json_array_size(json_object_get(look, "disagreements")) > 0)
		return CLI_EXIT_CHECK_FAILED;
	json_array_foreach (json_object_get(look, "nodes"), i, node) {
		if (json_is_null(json_object_get(node, "overview")))
			return CLI_EXIT_UNREACHABLE;
	}
	return CLI_EXIT_OK;
}

static int run_once(struct cli *cli, struct fleet *fleet)
{
	json_t *look;
	int code, failed;

	fleet_wait(fleet);
	look = fleet_look(fleet);
	code = verdict(look);
	failed = cli_emit(cli, look, show_once);
	return failed ? failed : code;
}

/* --- Live --- */

/* Shorten full keys in the first column, so that the other columns fit. */
static void narrow_keys(char *line)
{
	const size_t whole = 2 * (size_t)PUBLIC_KEY_BYTES, head = 6, tail = 4;
	const size_t shown = head + 1 + tail;

	if (strspn(line, "0123456789abcdef") == whole) {
		memmove(stpcpy(line + head, "…"), line + whole - tail,
			strlen(line + whole - tail) + 1);
	} else if (strlen(line) > whole &&
		   strspn(line + shown, " ") >= whole - shown) {
		memmove(line + shown, line + whole, strlen(line + whole) + 1);
	}
}

static void draw_pane(struct canvas *c, struct top *t, const json_t *overview)
{
	const char *text;
	char *lines, *rest;

	if (!t->pane)
		t->pane = pane_new(t->cli, t->fleet, t->node, t->view - 1);
	text = pane_text(t->pane, json_get_text(overview, "access"));
	if (!text)
		text = "Loading…";
	rest = lines = mem_copy(text, strlen(text) + 1);
	for (char *line; (line = strsep(&rest, "\n"));) {
		narrow_keys(line);
		canvas_put(c, line[0] == '$' ? COLOR_DIM : COLOR_NONE, "%s",
			   line);
		canvas_end_line(c);
	}
	free(lines);
}

static void draw_body(struct canvas *c, struct top *t, const json_t *node)
{
	const json_t *overview = json_object_get(node, "overview");

	if (t->count > 1)
		canvas_end_line(c);
	frame_heading(c, node);
	canvas_end_line(c);
	if (t->view == 0)
		frame_lines(c, node);
	else if (json_is_object(overview))
		draw_pane(c, t, overview);
	else
		pane_free(&t->pane);
}

static void draw_keys(struct canvas *c, const struct top *t, bool has_more)
{
	canvas_put(c, COLOR_NONE, "q quit%s", t->count > 1 ? " ↑↓ node" : " ");
	for (size_t i = 0; i == 0 || pane_title(i - 1); i++)
		canvas_put(c, i == t->view ? COLOR_NONE : COLOR_DIM,
			   i == t->view ? " [%zu %s]" : " %zu %s", i + 1,
			   i ? pane_title(i - 1) : "overview");
	if (has_more)
		canvas_put(c, COLOR_NONE, "  space more");
	canvas_end_line(c);
}

/* Append the visible part of the scrolled `body` to `c`, leaving the last
 * screen line free. */
static void place_body(struct canvas *c, struct top *t, const char *body,
		       size_t body_rows, size_t rows)
{
	t->page = rows > c->row + 1 ? rows - c->row - 1 : 0;
	if (t->scroll + t->page > body_rows)
		t->scroll = body_rows > t->page ? body_rows - t->page : 0;
	for (size_t i = 0; i < t->scroll + t->page; i++) {
		const size_t length = strcspn(body, "\n");

		if (i >= t->scroll) {
			fwrite(body, 1, length, c->out);
			canvas_end_line(c);
		}
		body += length + (body[length] != '\0');
	}
}

static void draw(struct top *t)
{
	json_t *look = fleet_look(t->fleet);
	const json_t *nodes = json_object_get(look, "nodes");
	struct canvas screen, body;
	size_t columns, rows, spared;
	char *text;

	terminal_size(&columns, &rows);
	canvas_init(&screen, columns, t->cli->color);
	canvas_init(&body, columns, t->cli->color);
	t->count = json_array_size(nodes);
	frame_disagreements(&screen, look);
	spared = screen.row + BESIDE_ROWS +
		 (t->view > 0 || t->scroll > 0 ? BODY_ROWS : 0);
	if (t->count > 1)
		frame_rows(&screen, look, t->node,
			   rows > spared ? rows - spared : 1);
	draw_body(&body, t, json_array_get(nodes, t->node));
	text = canvas_finish(&body);
	place_body(&screen, t, text, body.row, rows);
	free(text);
	draw_keys(&screen, t, t->scroll + t->page < body.row);
	text = canvas_finish(&screen);
	terminal_show(text);
	free(text);
	json_decref(look);
}

static void choose(struct top *t, size_t node, size_t view)
{
	if (node >= t->count || (view > 0 && !pane_title(view - 1)))
		return;
	t->node = node;
	t->view = view;
	t->scroll = 0;
	pane_free(&t->pane);
}

/* Handle a key press. Returns false to quit. */
static bool take_key(struct top *t, int key)
{
	const size_t step = t->page / 2 + 1;

	if (key >= '1' && key <= '9')
		choose(t, t->node, (size_t)(key - '1'));
	else if (key == TERMINAL_RIGHT || key == '\t')
		choose(t, t->node, pane_title(t->view) ? t->view + 1 : 0);
	else if (key == TERMINAL_LEFT && t->view > 0)
		choose(t, t->node, t->view - 1);
	else if (key == TERMINAL_DOWN || key == 'j')
		choose(t, t->node + 1, t->view);
	else if ((key == TERMINAL_UP || key == 'k') && t->node > 0)
		choose(t, t->node - 1, t->view);
	else if (key == TERMINAL_PAGE_DOWN || key == ' ')
		t->scroll += step;
	else if (key == TERMINAL_PAGE_UP || key == 'b')
		t->scroll -= t->scroll < step ? t->scroll : step;
	return key != 'q' && key != 'Q' && key != TERMINAL_GONE;
}

static int run_live(struct cli *cli, struct fleet *fleet)
{
	struct top t = {.cli = cli, .fleet = fleet};

	terminal_open();
	do
		draw(&t);
	while (take_key(&t, terminal_key(TICK_MS)));
	terminal_close();
	pane_free(&t.pane);
	return CLI_EXIT_OK;
}

static int cmd_TOP(struct cli *cli)
{
	const char *kind = getenv("TERM");
	const bool is_live = cli->terminal && cli->format == FORMAT_TABLE &&
			     !(kind && strcmp(kind, "dumb") == 0);
	struct err_text text = {""};
	struct fleet *fleet;
	enum err e = fleet_new(&fleet, cli, &text);
	int code;

	if (e)
		return cli_fail_code(cli, e, text.text);
	code = is_live ? run_live(cli, fleet) : run_once(cli, fleet);
	return fleet_end(&fleet, code);
}

static const struct cli_field TOP_OUTPUT[] = {
	OUT("nodes.name", TEXT),
	OUT("nodes.silent_ms", DURATION),
	OUT_FROM("nodes.overview", "node.overview"),
	OUT_END,
};

const struct cli_command COMMAND_TOP = {
	.words = "top",
	.group = CLI_GROUP_NODE,
	.arguments_max = 64,
	.arguments = "[NODE…]",
	.doc = "Monitor nodes in the terminal",
	.details = "Each NODE is a data directory, a socket or a URL. Without "
		   "a terminal, or with an output format other than table, it "
		   "prints one report and exits: with 6 if the nodes disagree "
		   "on the network or a state root, or with 2 if a node does "
		   "not respond.",
	.output = TOP_OUTPUT,
	.run = cmd_TOP,
};
