/* Stable names of the counting methods and of the parts of a result. */
#include "counting/count.h"

#include <strings.h>

#define NAME(symbol, name)	   name,
#define REASON(symbol, name, text) name,

static const char *const METHODS[] = {COUNT_METHODS(NAME)};
static const char *const STEPS[] = {COUNT_STEPS(NAME)};
static const char *const TIES[] = {COUNT_TIES(NAME)};
static const char *const REASONS[] = {COUNT_REASONS(REASON)};

#define METHOD_COUNT (sizeof(METHODS) / sizeof(METHODS[0]))

const char *count_method_name(enum count_method method)
{
	return (size_t)method < METHOD_COUNT ? METHODS[method] : NULL;
}

bool count_method_parse(enum count_method *out, const char *name)
{
	for (size_t i = 0; i < METHOD_COUNT; i++) {
		if (strcasecmp(name, METHODS[i]) == 0) {
			*out = (enum count_method)i;
			return true;
		}
	}
	return false;
}

const char *count_step_name(enum count_step step)
{
	return STEPS[step];
}

const char *count_reason_name(enum count_reason reason)
{
	return REASONS[reason];
}

const char *count_tie_name(enum count_tie tie)
{
	return TIES[tie];
}
