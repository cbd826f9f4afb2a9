/* The links within a set of weighted nodes, and the search for a linked quorum:
 * a quorum in which every two nodes have a link. SPEC governance 16.12.
 *
 * The module does no input or output. A voter_set contains node indexes. */
#ifndef BCAI_NODE_EPOCH_LINK_GRAPH_H
#define BCAI_NODE_EPOCH_LINK_GRAPH_H

#include "consensus/electorate.h"
#include "governance/validators/validators.h"

struct link_graph {
	struct validator_set set;
	struct voter_set unlinked[VOTERS_MAX]; /* symmetric */
};

void link_graph_cut(struct link_graph *g, uint32_t a, uint32_t b);
bool link_graph_has(const struct link_graph *g, uint32_t a, uint32_t b);
struct voter_set link_graph_all(const struct link_graph *g);
uint64_t link_graph_weight(const struct link_graph *g,
			   const struct voter_set *nodes);
/* The quorum of a validator set that consists of `members`. */
uint64_t link_graph_quorum(const struct link_graph *g,
			   const struct voter_set *members);

/* Whether `usable` contains mutually linked nodes of at least this weight. The
 * search is bounded, and returns false when it reaches its limit. */
bool link_graph_finds(const struct link_graph *g,
		      const struct voter_set *usable, uint64_t weight);
/* Whether `node`, one of the `members`, belongs to a linked quorum of them. */
bool link_graph_includes(const struct link_graph *g,
			 const struct voter_set *members, uint32_t node);

#endif
