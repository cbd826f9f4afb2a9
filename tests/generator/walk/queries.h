/* The comparison of the twins' responses to RPC queries. */
#ifndef BCAI_TESTS_GENERATOR_WALK_QUERIES_H
#define BCAI_TESTS_GENERATOR_WALK_QUERIES_H

#include "tests/generator/walk/twins.h"

/* Send both twins a random sample of queries. Call between blocks. */
void walk_compare_queries(struct twins *t);

#endif
