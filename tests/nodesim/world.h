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
	unsigned founders;	      /* one bit each */
	bool is_private;
};
extern struct world world;

/* Prepare a network with the default timing, fast disks and fast links. The
 * caller may then change the genesis and the hosts. */
void world_plan(enum preset preset, uint32_t protocol, unsigned validators);
/* The same with consecutive founders from the host `first`. */
void world_plan_founders(enum preset preset, uint32_t protocol, unsigned first,
			 unsigned count);
/* Whether the founders differ from the first FOUNDERS hosts. */
bool world_grows(void);
void world_make_private(void);
void world_set(const char *parameter, uint64_t value);
/* Create the data directories, and start the nodes. */
void world_start(void);
/* The same for the founders only. */
void world_found(void);
/* `init` in an empty directory, with the founders as peers. Only a key that has
 * never been used gets a sign log. */
void world_install(struct host *h);
/* Put a copy of the node key into the data directory. */
void world_install_key(const struct host *h);

#endif
