/* The views of `top` other than the overview. Each view shows the output of
 * bcai-gov commands, which run repeatedly as child processes so that a slow
 * command cannot block the screen. */
#ifndef BCAI_CLI_FLEET_PANE_H
#define BCAI_CLI_FLEET_PANE_H

#include "cli/fleet/fleet.h"

struct pane;

/* The title of a view, or NULL after the last view. */
const char *pane_title(size_t view);
/* `cli` and `fleet` are borrowed. */
struct pane *pane_new(const struct cli *cli, const struct fleet *fleet,
		      size_t node, size_t view);
void pane_free(struct pane **p);
/* Advance without blocking, and return the last complete output (borrowed), or
 * NULL if there is no recent output. `access` is the field of that name in the
 * node's overview. */
const char *pane_text(struct pane *p, const char *access);

#endif
