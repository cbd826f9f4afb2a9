/* The network of a run: its genesis, hosts and accounts. */
#ifndef BCAI_NODESIM_WORLD_H
#define BCAI_NODESIM_WORLD_H

#include "tests/generator/generator.h"
#include "tests/nodesim/host.h"

struct world {
	struct genesis genesis;
	struct hash genesis_hash;
	struct generator *generator;
	struct secret_key *probe_key; /* of an account that only probes use */
};
extern struct world world;

/* Prepare a network with the default timing, fast disks and fast links. The
 * caller may then change the genesis and the hosts. */
void world_plan(enum preset preset, uint32_t protocol, unsigned validators);
void world_set(const char *parameter, uint64_t value);
/* Create the data directories, and start the nodes. */
void world_start(void);

#endif
