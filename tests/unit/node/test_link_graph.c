/* Tests of the search for a linked quorum. */
#include "node/epoch/link_graph.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

#define SMALL 6U

static uint64_t heaviest_linked(const struct link_graph *g)
{
	uint64_t best = 0;

	for (unsigned mask = 0; mask < 1U << SMALL; mask++) {
		bool is_linked = true;
		uint64_t weight = 0;

		for (uint32_t a = 0; a < SMALL; a++) {
			if (!(mask >> a & 1))
				continue;
			weight += g->set.list[a].weight;
			for (uint32_t b = 0; b < a; b++)
				is_linked &= !(mask >> b & 1) ||
					     link_graph_has(g, a, b);
		}
		if (is_linked && weight > best)
			best = weight;
	}
	return best;
}

static void the_search_is_exact_for_all_small_graphs(void **state)
{
	(void)state;
	for (unsigned cuts = 0; cuts < 1U << SMALL * (SMALL - 1) / 2; cuts++) {
		struct link_graph g = {.set.count = SMALL};
		const struct voter_set all = link_graph_all(&g);
		unsigned bit = 0;

		for (uint32_t a = 0; a < SMALL; a++) {
			g.set.list[a].weight = 1 + a * a;
			for (uint32_t b = 0; b < a; b++) {
				if (cuts >> bit++ & 1)
					link_graph_cut(&g, a, b);
			}
		}

		const uint64_t best = heaviest_linked(&g);

		assert_true(link_graph_finds(&g, &all, best));
		assert_false(link_graph_finds(&g, &all, best + 1));
	}
}

/* A quorum of 86 can contain one node with a closed port. */
static void the_largest_set_tolerates_43_closed_ports(void **state)
{
	struct link_graph g = {.set.count = VOTERS_MAX};
	const struct voter_set all = link_graph_all(&g);

	(void)state;
	for (uint32_t i = 0; i < VOTERS_MAX; i++)
		g.set.list[i].weight = 1;
	for (uint32_t last = 0; last < VOTERS_MAX; last++) {
		for (uint32_t i = 0; i < last; i++)
			link_graph_cut(&g, i, last);
		assert_int_equal(link_graph_includes(&g, &all, 0), last < 43);
		assert_int_equal(link_graph_finds(&g, &all, 86), last < 43);
	}
}

TEST_SUITE(test_link_graph)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_search_is_exact_for_all_small_graphs),
		cmocka_unit_test(the_largest_set_tolerates_43_closed_ports),
	};

	return cmocka_run_group_tests_name("link_graph", tests, NULL, NULL);
}
