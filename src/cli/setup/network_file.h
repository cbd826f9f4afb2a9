/* The network file: a small published JSON document that identifies a network
 * and lists its bootstrap peers. See doc/reference/network-file.md. */
#ifndef BCAI_CLI_SETUP_NETWORK_FILE_H
#define BCAI_CLI_SETUP_NETWORK_FILE_H

#include "statesync/join.h"

#include <jansson.h>

struct network_peer {
	struct public_key key;
	/* PUBKEY@HOST:PORT */
	char text[PEER_KEY_BYTES + NET_ADDRESS_BYTES];
};

/* At most one address per key, as in a node's address book. */
struct network_peers {
	struct network_peer list[CONFIG_BOOTSTRAP_MAX];
	size_t count;
};

struct network_file {
	char chain_id[LIMIT_CHAIN_ID_BYTES + 1];
	struct hash genesis_hash;
	struct network_peers peers;
	struct join_witness checkpoint; /* of height 0 if there is none */
};

/* Returns NULL if no peer has this key. */
const struct network_peer *network_peers_find(const struct network_peers *peers,
					      const struct public_key *key);
/* Append PUBKEY@HOST:PORT unless it is listed. Fails with ERR_PEER_ADDRESS, or
 * with ERR_USAGE if the list is full or has another address for the key. */
enum err network_peers_add(struct network_peers *peers, const char *given,
			   struct err_text *text) MUST_USE;

/* Read a file, a pipe or "-". Unknown and repeated fields are errors, so that a
 * typing mistake cannot drop the checkpoint. Fails with ERR_MALFORMED or an
 * error of text_read_once(). */
enum err network_file_read(struct network_file *out, const char *path,
			   struct err_text *text) MUST_USE;
/* The caller owns the result. */
json_t *network_file_value(const struct network_file *file);

#endif
