/* Writes a chain into a node's configuration file, and nothing else of it.
 *
 * What stands there, comments too, stays as it is. Whether it is good is the
 * node's business (config/config.h). */
#ifndef BCAI_CLI_CHAIN_CONFIG_H
#define BCAI_CLI_CHAIN_CONFIG_H

#include "config/config.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"

#include <stdio.h>

struct chain_section {
	uint64_t chain;
	const char *end_point;		  /* Borrowed. */
	struct chain_contracts contracts; /* zeros: only the endpoint */
	const char *payer;		  /* name of a key; borrowed */
	uint64_t start_block;
	uint64_t finality_depth;	  /* 0: the chain says what is final */
	const struct evm_address *assets; /* Borrowed. */
	unsigned asset_count;
	bool anchor_only;
	const char *more; /* further "key: value\n" lines, or NULL; borrowed */
};

/* As an entry of `main_chain`, so many blanks from the margin. */
void chain_section_write(FILE *out, int indent, const struct chain_section *s);

/* Whether chain_config_add would take a chain whose contracts are not made yet:
 * ERR_CONFIG as there, ERR_IO when its folder cannot be written to. */
enum err chain_config_check(const char *path, uint64_t chain,
			    struct err_text *text) MUST_USE;

/* Put it into the file, below `main_chain`, which is added when missing; the
 * file is made (0600) when it is. *added stays false where the same gateway
 * stands there already. An entry without contracts gets them, and keeps its
 * other settings.
 *
 * ERR_CONFIG  another gateway stands there for this chain, or `main_chain` is
 *             written in a way that cannot be added to */
enum err chain_config_add(const char *path, const struct chain_section *s,
			  bool *added, struct err_text *text) MUST_USE;

/* What the file says of the chain, lent by `set`, a new one; NULL when nothing.
 */
const struct config_chain *chain_config_read(struct config_set *set,
					     const char *path, uint64_t chain);

/* Would another chain of the file become the main chain? */
bool chain_config_has_other_first(const char *path, uint64_t chain);

#endif
