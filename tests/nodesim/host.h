/* A simulated machine, and the life cycle of the daemon on it. */
#ifndef BCAI_NODESIM_HOST_H
#define BCAI_NODESIM_HOST_H

#include "crypto/sign.h"
#include "tests/nodesim/sim.h"

/* The first hosts found the network, or are elected when it grows. */
#define FOUNDERS 4u
#define NODES	 6u
/* The last host is used only for a twin, which has the key of TWINNED. */
#define HOSTS	(NODES + 1)
#define TWINNED 3u
/* The first hosts keep all blocks. */
#define ARCHIVES  2U
#define HOST_PORT 7946U

struct host {
	char name[8];	   /* also its data directory */
	unsigned identity; /* the index of the first host with its key */
	struct secret_key *key;
	struct config_set *config;
	unsigned bootstrap; /* the hosts in that setting */
	bool is_byzantine;
	/* In directed tests: it makes a second history, which is not checked.
	 */
	bool is_forking;
	bool is_misled;	    /* stopped by an abandoned validator set */
	bool may_meet_fork; /* a conflicting certificate may stop it */

	uint64_t sync_delay;
	uint64_t token_delay; /* 0: the key is in a file */
	int64_t clock_error_ms;
	uint64_t network_offset_ms; /* of network_time_ms() */
	uint64_t booted;

	uint64_t frozen_until, disk_stalled_until, slow_disk_delay;
	bool is_disk_full, is_token_removed;
	bool runs_as_observer, checks_db; /* both apply at the next start */
	bool is_joining; /* `join` must succeed before the next start */
	unsigned data_losses;
	bool has_lost_sign_log;	   /* at any time */
	unsigned confirmations;	   /* by `validator resume` */
	uint64_t keys_lost_height; /* of the last loss of trustee seeds */

	bool is_enabled; /* the supervisor restarts its process */
	bool is_running;
	enum err exit_error; /* of the last process */
	bool met_full_disk;  /* since the process started */
	struct node *node;   /* NULL while it starts or stops */
};
extern struct host hosts[HOSTS];

#define EACH_NODE(h) for (struct host * (h) = hosts; (h) < hosts + NODES; (h)++)
#define EACH_HOST(h) for (struct host * (h) = hosts; (h) < hosts + HOSTS; (h)++)

const struct public_key *host_key(const struct host *h);
/* Its bit in a set of hosts. */
unsigned host_bit(const struct host *h);
/* PUBKEY@HOST:PORT; valid until the next call. */
const char *host_address(const struct host *h);
/* NULL for a key that no host has. */
struct host *host_with_key(const struct public_key *key);
/* The host's clocks. NULL gives the scenario's. */
uint64_t host_wall_ms(const struct host *h);
uint64_t host_uptime(const struct host *h);
/* A path in the data directory; valid until the next call. */
const char *host_path(const struct host *h, const char *name);
void host_configure(struct host *h, const char *setting, const char *value);
void host_set_bootstrap(struct host *h, unsigned peers);

/* Start the daemon, and start it again whenever it exits. */
void host_start(struct host *h);
/* Start one process of a stopped host, and leave the host disabled. */
void host_start_once(struct host *h);
/* These three leave the daemon stopped: SIGTERM, SIGKILL and power loss. */
void host_stop(struct host *h);
void host_kill(struct host *h);
void host_cut_power(struct host *h);

/* Continue inside the node, between two iterations of its event loop, as a
 * request on its admin socket would. NULL if the node does not respond. The
 * caller must not wait before host_leave. */
struct node *host_enter(struct host *h);
void host_leave(void);

#endif
