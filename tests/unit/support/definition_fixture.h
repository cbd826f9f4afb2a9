/* A builder of election definitions for tests. It keeps one definition. */
#ifndef BCAI_TESTS_DEFINITION_FIXTURE_H
#define BCAI_TESTS_DEFINITION_FIXTURE_H

#include "governance/elections/definition.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* Start a new definition, with one seat or with a budget that funds every
 * option at a cost of 1. This invalidates earlier results of
 * definition_action(). */
struct election_definition *definition_begin(enum count_method method,
					     uint32_t options);
/* Give an option `count` copies of the action, without any check. */
void definition_attach(uint32_t option, struct action action, uint32_t count);
/* The test fails if the definition is invalid. */
struct action definition_action(void);
/* A ballot that gives the value 1 to `count` options from `first` on. It is
 * valid until the next call. */
struct payload definition_ballot(uint32_t proposal, uint32_t first,
				 uint32_t count);

#endif
