/* The argument of `setup`: a host name, as typed or pasted from a browser. */
#ifndef BCAI_CLI_SERVER_DOMAIN_H
#define BCAI_CLI_SERVER_DOMAIN_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

#define DOMAIN_BYTES 254

struct domain {
	/* Lower-case letters, digits, dashes and dots, so it needs no quoting
	 * in any file. An international name is in its xn-- form. */
	char name[DOMAIN_BYTES];
	bool is_trial; /* localhost */
	uint16_t port; /* only for localhost; 0 if none was given */
};

/* ERR_USAGE, with the cause. */
enum err domain_parse(struct domain *out, const char *given,
		      struct err_text *text) MUST_USE;

#endif
