/* What `top` shows of fleet_look's answer. */
#ifndef BCAI_CLI_FLEET_FRAME_H
#define BCAI_CLI_FLEET_FRAME_H

#include "cli/fleet/canvas.h"

/* What the nodes disagree on. */
void frame_disagreements(struct canvas *c, const json_t *look);
/* A row a node, at most `most` of them around the chosen one. SIZE_MAX: all,
 * and none is chosen. */
void frame_rows(struct canvas *c, const json_t *look, size_t chosen,
		size_t most);
/* Of one row of `look`: who it is, and why it is silent if so. */
void frame_heading(struct canvas *c, const json_t *node);
/* Its five lines; nothing when it is silent. */
void frame_lines(struct canvas *c, const json_t *node);

#endif
