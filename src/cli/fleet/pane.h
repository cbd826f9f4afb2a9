/* The views of `top` behind the first. Each is what some commands of bcai-gov
 * print, run again and again as children, so that none can hold the screen. */
#ifndef BCAI_CLI_FLEET_PANE_H
#define BCAI_CLI_FLEET_PANE_H

#include "cli/fleet/fleet.h"

struct pane;

/* NULL behind the last view. */
const char *pane_title(size_t view);
/* `cli` and `fleet` are borrowed. */
struct pane *pane_new(const struct cli *cli, const struct fleet *fleet,
		      size_t node, size_t view);
void pane_free(struct pane **p);
/* Go on without waiting, and lend the last whole output; NULL while there is
 * none that is fresh. `access` is that of the node's overview. */
const char *pane_text(struct pane *p, const char *access);

#endif
