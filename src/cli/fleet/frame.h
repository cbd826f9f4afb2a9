/* Rendering of the result of fleet_look for `top`. */
#ifndef BCAI_CLI_FLEET_FRAME_H
#define BCAI_CLI_FLEET_FRAME_H

#include "cli/fleet/canvas.h"

/* Draw the disagreements between nodes. */
void frame_disagreements(struct canvas *c, const json_t *look);
/* Draw one row per node, at most `most` rows around the selected node. Pass
 * SIZE_MAX to draw all rows and select none. */
void frame_rows(struct canvas *c, const json_t *look, size_t chosen,
		size_t most);
/* Draw the identity of a node in `look`, and the reason if it does not
 * respond. */
void frame_heading(struct canvas *c, const json_t *node);
/* Draw the node's five overview lines, or nothing if it does not respond. */
void frame_lines(struct canvas *c, const json_t *node);

#endif
