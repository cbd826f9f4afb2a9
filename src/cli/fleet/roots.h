/* Whether nodes are of one network, and have one state at each height. Nodes
 * are seldom asked at the same height, so their last roots are remembered. */
#ifndef BCAI_CLI_FLEET_ROOTS_H
#define BCAI_CLI_FLEET_ROOTS_H

#include <jansson.h>

struct roots;

struct roots *roots_new(size_t nodes);
void roots_free(struct roots **r);
/* Take an answer of node.overview. */
void roots_note(struct roots *r, size_t node, const json_t *overview);
/* Sentences about the rows of fleet_look, a new array. Roots that differed are
 * told until the two nodes agree at a later height. */
json_t *roots_disagreements(const struct roots *r, const json_t *rows);

#endif
