/* The comparison of a successor's first state with its predecessor's last. */
#ifndef BCAI_TESTS_GENERATOR_WALK_SUCCESSION_H
#define BCAI_TESTS_GENERATOR_WALK_SUCCESSION_H

#include "tests/generator/walk/twins.h"

/* Aborts if a person gained or lost a key, a status, a seat or a remedy. */
void walk_check_succession(const struct twins *t, const struct governance *old);

#endif
