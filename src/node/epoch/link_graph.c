#include "node/epoch/link_graph.h"

/* This is the clique problem, and peers supply its input. Each step removes a
 * node, so the limit cannot be reached with up to eight nodes. */
#define STEPS_MAX 512U

void link_graph_cut(struct link_graph *g, uint32_t a, uint32_t b)
{
	voter_set_add(&g->unlinked[a], b);
	voter_set_add(&g->unlinked[b], a);
}

bool link_graph_has(const struct link_graph *g, uint32_t a, uint32_t b)
{
	return !voter_set_has(&g->unlinked[a], b);
}

struct voter_set link_graph_all(const struct link_graph *g)
{
	struct voter_set all = {0};

	for (uint32_t i = 0; i < g->set.count; i++)
		voter_set_add(&all, i);
	return all;
}

uint64_t link_graph_weight(const struct link_graph *g,
			   const struct voter_set *nodes)
{
	uint64_t weight = 0;

	for (uint32_t i = 0; i < g->set.count; i++) {
		if (voter_set_has(nodes, i))
			weight += g->set.list[i].weight;
	}
	return weight;
}

uint64_t link_graph_quorum(const struct link_graph *g,
			   const struct voter_set *members)
{
	const uint64_t total = link_graph_weight(g, members);

	return total - (total - 1) / 3;
}

static struct voter_set without(struct voter_set nodes,
				const struct voter_set *removed)
{
	for (size_t i = 0; i < VOTER_SET_BYTES; i++)
		nodes.bits[i] &= (uint8_t)~removed->bits[i];
	return nodes;
}

/* Find the node that lacks the most links. Returns false if none is missing. */
static bool find_worst(uint32_t *out, const struct link_graph *g,
		       const struct voter_set *nodes)
{
	const uint32_t count = voter_set_count(nodes);
	uint32_t fewest = count;

	for (uint32_t i = 0; i < g->set.count; i++) {
		const struct voter_set linked =
			without(*nodes, &g->unlinked[i]);

		if (voter_set_has(nodes, i) &&
		    voter_set_count(&linked) < fewest) {
			fewest = voter_set_count(&linked);
			*out = i;
		}
	}
	return fewest < count;
}

/* A solution lacks either the worst node, which is tried first, or all nodes to
 * which that node has no link. */
bool link_graph_finds(const struct link_graph *g,
		      const struct voter_set *usable, uint64_t weight)
{
	struct voter_set stack[VOTERS_MAX + 1] = {*usable};
	size_t depth = 1;

	for (unsigned step = 0; depth > 0 && step < STEPS_MAX; step++) {
		const struct voter_set nodes = stack[--depth];
		struct voter_set only_worst = {0};
		uint32_t worst = 0;

		if (link_graph_weight(g, &nodes) < weight)
			continue;
		if (!find_worst(&worst, g, &nodes))
			return true;
		voter_set_add(&only_worst, worst);
		stack[depth++] = without(nodes, &g->unlinked[worst]);
		stack[depth++] = without(nodes, &only_worst);
	}
	return false;
}

bool link_graph_includes(const struct link_graph *g,
			 const struct voter_set *members, uint32_t node)
{
	const struct voter_set linked = without(*members, &g->unlinked[node]);

	return link_graph_finds(g, &linked, link_graph_quorum(g, members));
}
