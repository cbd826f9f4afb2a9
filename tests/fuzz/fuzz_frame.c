/* Fuzz target for the screen of `top`, with arbitrary JSON as a node's
 * overview. No line may be wider than the terminal or contain control
 * characters. */
#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "cli/fleet/frame.h"
#include "cli/fleet/roots.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define NODES 2u

static void expect_harmless(const char *line, size_t width)
{
	const uint8_t *at = (const uint8_t *)line;

	assert(cells_of(line, NULL) <= width);
	for (; *at; at++) {
		assert(at[0] >= ' ' && at[0] != 0x7f);
		/* C1 controls, bidirectional overrides and isolates */
		assert(at[0] != 0xc2 || at[1] >= 0xa0);
		assert(at[0] != 0xe2 || at[1] != 0x80 || at[2] < 0xaa ||
		       at[2] > 0xae);
		assert(at[0] != 0xe2 || at[1] != 0x81 || at[2] < 0xa6 ||
		       at[2] > 0xa9);
	}
}

static void draw(const json_t *look, size_t width)
{
	const json_t *node;
	struct canvas c;
	char *text, *rest;
	size_t i, ends = 0;

	canvas_init(&c, width, false);
	frame_disagreements(&c, look);
	frame_rows(&c, look, 0, 1);
	json_array_foreach (json_object_get(look, "nodes"), i, node) {
		frame_heading(&c, node);
		frame_lines(&c, node);
	}
	rest = text = canvas_finish(&c);
	for (const char *line; (line = strsep(&rest, "\n")); ends += !!rest)
		expect_harmless(line, width);
	assert(ends == c.row);
	free(text);
}

/* Build the result of fleet_look(). The second node is unreachable, and its
 * texts are taken from the first node. */
static json_t *look_at(json_t *overview)
{
	const char *name = json_get_text(overview, "name");
	json_t *rows = json_pack("[{sssO}{ssss}]", "name", name, "overview",
				 overview, "name", name, "problem", name);
	struct roots *roots = roots_new(NODES);
	json_t *look;

	roots_note(roots, 0, overview);
	roots_note(roots, 1, json_object_get(overview, "other"));
	look = json_pack("{soso}", "nodes", rows, "disagreements",
			 roots_disagreements(roots, rows));
	roots_free(&roots);
	assert(look);
	return look;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const size_t WIDTHS[] = {1, 27, 80, 130, SIZE_MAX};
	json_t *overview =
		json_loadb((const char *)data, size, JSON_DECODE_ANY, NULL);
	json_t *look;

	if (!overview)
		return 0;
	look = look_at(overview);
	for (size_t i = 0; i < sizeof(WIDTHS) / sizeof(WIDTHS[0]); i++)
		draw(look, WIDTHS[i]);
	json_decref(look);
	json_decref(overview);
	return 0;
}
