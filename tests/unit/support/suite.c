/* Entry point of the unit test program of a directory. */
#include "tests/unit/support/suite.h"

#include <stdio.h>
#include <string.h>

/* Automake's exit code for a test that could not be set up. */
#define EXIT_HARD_ERROR 99

static const struct suite *suites;

void suite_register(struct suite *suite)
{
	suite->next = suites;
	suites = suite;
}

int main(int argc, char **argv)
{
	const char *path = argc > 0 ? argv[0] : "";
	const char *slash = strrchr(path, '/');
	const char *name = slash ? slash + 1 : path;

	for (const struct suite *s = suites; s; s = s->next) {
		if (strcmp(s->name, name) == 0)
			return s->run();
	}
	fprintf(stderr, "no suite is named %s; start one of these links:\n",
		name);
	for (const struct suite *s = suites; s; s = s->next)
		fprintf(stderr, "  %s\n", s->name);
	return EXIT_HARD_ERROR;
}
