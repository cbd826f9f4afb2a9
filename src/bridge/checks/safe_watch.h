/* Monitoring of the Safe modules that the network's treasuries have been.
 *
 * A closed gateway keeps its last signers, and no node reads its events. While
 * its treasury remains a module, those keys can spend the Safe unnoticed. */
#ifndef BCAI_BRIDGE_CHECKS_SAFE_WATCH_H
#define BCAI_BRIDGE_CHECKS_SAFE_WATCH_H

#include "admin/admin.h"

struct bridge_chain;

struct safe_watch {
	struct bridge_chain *client;
	struct watched_treasury *list; /* owned; oldest first */
	size_t count;
	uint64_t epoch; /* the list covers the gateway epochs up to this */
	bool asking;
	uint64_t again_ms;
	uint64_t changed_ms; /* last change of a module's state */
};

void safe_watch_poll(struct bridge_chain *c);
/* Set `module_disabled`, `retired_module` and `retired_safe`. */
void safe_watch_status(struct admin_chain *out, const struct bridge_chain *c);
/* Returns false if there is nothing to report. */
bool safe_watch_health(struct admin_check *out, const struct bridge_chain *c);
/* Call this after the client's requests have ended. */
void safe_watch_fini(struct safe_watch *w);

#endif
