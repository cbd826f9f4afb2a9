/* The founding defaults from which a genesis was made.
 *
 * A genesis does not record its preset. It is therefore compared with the
 * defaults of each way to found such a network, and gets the nearest. Their
 * name and the differences together determine every parameter. */
#ifndef BCAI_CLI_SETUP_FOUNDING_DEFAULTS_H
#define BCAI_CLI_SETUP_FOUNDING_DEFAULTS_H

#include "ledger/genesis.h"

struct founding_defaults {
	const char *name; /* static, as is `doc` */
	const char *doc;
	uint64_t value[GENESIS_PARAM_COUNT];
};

void founding_defaults_find(struct founding_defaults *out,
			    const struct genesis *genesis);

#endif
