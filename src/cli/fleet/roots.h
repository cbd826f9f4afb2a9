/* Detection of nodes that are in different networks or have different state
 * roots at the same height. Nodes are rarely polled at the same height, so the
 * recent roots of each node are kept. */
#ifndef BCAI_CLI_FLEET_ROOTS_H
#define BCAI_CLI_FLEET_ROOTS_H

#include <jansson.h>

struct roots;

struct roots *roots_new(size_t nodes);
void roots_free(struct roots **r);
/* Record the roots in a result of node.overview. */
void roots_note(struct roots *r, size_t node, const json_t *overview);
/* Return a new array of messages about the rows of fleet_look. A root mismatch
 * is reported until the two nodes agree at a later height. */
json_t *roots_disagreements(const struct roots *r, const json_t *rows);

#endif
