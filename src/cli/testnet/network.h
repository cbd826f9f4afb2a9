/* A network of nodes on this machine: its folder, its processes.
 *
 * DIR/testnet.json says what there is; DIR/nodeN is a data directory with its
 * config.yaml and log; DIR/keys holds the voters' keys. A process is known by
 * its id and its start time, so that an id used again is never signalled. */
#ifndef BCAI_CLI_NETWORK_H
#define BCAI_CLI_NETWORK_H

#include "cli/core/cli.h"

#include "cli/testnet/testchain.h"
#include "crypto/sign.h"
#include "ledger/genesis.h"

#include <sys/types.h>

#define NETWORK_NODES_MAX  (LIMIT_VALIDATORS + 32u)
#define NETWORK_CHAINS_MAX 2u
#define NETWORK_NAME_BYTES 16

struct network_node {
	char name[NETWORK_NAME_BYTES]; /* "node0" */
	bool observer;
	char dir[FILE_PATH_BYTES];
	char socket[FILE_PATH_BYTES];
	char p2p[64];
	char http[64]; /* URL; "" for none */
	char node_id[2 * PUBLIC_KEY_BYTES + 1];
	pid_t pid;
	uint64_t started; /* in clock ticks since boot; 0: not running */
	/* While the network is made, when it has chains. */
	struct evm_address member, payer;
};

struct network {
	char dir[FILE_PATH_BYTES];
	/* The location before a copy or move; otherwise "". */
	char former_dir[FILE_PATH_BYTES];
	char keys[FILE_PATH_BYTES];
	char certificate[FILE_PATH_BYTES]; /* of all nodes; "" without TLS */
	char chain_id[LIMIT_CHAIN_ID_BYTES + 1];
	char join[1024]; /* the command for guests; "" without --share */
	uint32_t count;
	struct network_node nodes[NETWORK_NODES_MAX];
	uint32_t chain_count;
	struct testchain chains[NETWORK_CHAINS_MAX];
};

/* Peers that a test node lists in its setting bootstrap. */
#define NETWORK_BOOTSTRAP_MAX 32U

struct network_spec {
	const char *dir;
	uint32_t validators;
	uint32_t observers;
	uint32_t chains; /* EVM chains beside the nodes */
	bool tls;	 /* HTTPS, with a self-signed certificate */
	bool observer_trustees;
	bool demo_token;	    /* create the token on the first chain */
	const char *token_endpoint; /* of any other token; else NULL */
	bool fast;	       /* poll the chains more often, if possible */
	bool admits_observers; /* the validators list them as peers */
	/* The IP address of the peer ports, IPv6 in brackets; "": loopback. */
	char share_host[48];
	uint16_t share_port; /* of the first node; 0: any free ports */
	/* Of the first node. NULL: any free port; "": no node listens. */
	const char *http_listen;
	/* Its accounts, parameters and chain id; the validators are added. */
	struct genesis *genesis;
	/* More lines for each config.yaml, "key: value\n"…; NULL for none. */
	const char *settings;
	/* network_list_keys() from before the caller created voters' keys; NULL
	 * if it created none. */
	const json_t *earlier_keys;
};

/* The files in DIR/keys, as the keys of a new object. */
json_t *network_list_keys(const char *dir);
/* ERR_FILE_EXISTS if the directory contains a network, or other files under the
 * names that the network needs. */
enum err network_check_free(const struct network_spec *spec,
			    struct err_text *text) MUST_USE;

/* Create the EVM chains, directories, keys, genesis and configuration, start
 * the nodes and write testnet.json. Wait until every node is ready and reports
 * all validators online, and until the chains are open. On failure, stop all
 * processes. ERR_FILE_EXISTS if the directory already contains a network. */
enum err network_up(struct network *net, const struct cli *cli,
		    const struct network_spec *spec,
		    struct err_text *text) MUST_USE;
/* All paths lie in `dir`, and a copy has none of the original's processes.
 * ERR_NOT_FOUND */
enum err network_load(struct network *net, const char *dir,
		      struct err_text *text) MUST_USE;
enum err network_save(const struct network *net,
		      struct err_text *text) MUST_USE;
/* Of testnet up and down; new reference. */
json_t *network_value(const struct network *net);

bool network_is_running(const struct network_node *node);
/* Start one that does not run, and wait until its socket answers. */
enum err network_start(struct network *net, uint32_t index, uint64_t timeout_ms,
		       struct err_text *text) MUST_USE;
/* Spare a node the wait for a time service that its machine has never had.
 * Returns false on failure. */
bool network_confirm_clock(const struct network_node *node);
/* SIGKILL, and wait until it is gone. */
enum err network_kill(struct network *net, uint32_t index,
		      struct err_text *text) MUST_USE;
/* SIGTERM to all, the chains last; SIGKILL to those left after the time-out. */
void network_down(struct network *net, uint64_t timeout_ms);
/* Remove a directory that this process has created, with all its content. */
enum err network_remove(const char *dir, struct err_text *text) MUST_USE;
/* Remove the files that a stopped network and its nodes have created, and the
 * directory if that leaves it empty. */
enum err network_remove_own(const struct network *net, bool *is_gone,
			    struct err_text *text) MUST_USE;
/* CPU time of all running nodes so far, in microseconds; and memory. */
uint64_t network_cpu_us(const struct network *net);
uint64_t network_rss_bytes(const struct network *net);

#endif
