/* Selection of cmocka cases by name, linked into every unit test program:
 *
 *     CMOCKA_TEST_FILTER='a_vote_*' tests/unit/governance/test_governance_cast
 *
 * Later releases of cmocka read this variable themselves. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

__attribute__((constructor)) static void select_cases(void)
{
	const char *pattern = getenv("CMOCKA_TEST_FILTER");

	if (pattern && *pattern)
		cmocka_set_test_filter(pattern);
}
