/* Creation of a node's data directory by init and join: the node key, its sign
 * log, the genesis and the configuration. */
#ifndef BCAI_CLI_SETUP_DATA_DIR_H
#define BCAI_CLI_SETUP_DATA_DIR_H

#include "cli/core/cli.h"

#include "crypto/sign.h"
#include "ledger/genesis.h"
#include "storage/signlog.h"

/* Create the directory if it is missing. Returns ERR_FILE_EXISTS if a node is
 * already set up there. */
enum err data_dir_begin(struct cli *cli, struct err_text *text) MUST_USE;
/* Get the hash of the directory's genesis. Fails like genesis_json_read. */
enum err data_dir_genesis(const struct cli *cli, struct hash *out,
			  struct err_text *text) MUST_USE;
/* Get the node's public key and genesis hash. Fails like genesis_json_read and
 * keystore_info. */
enum err data_dir_identity(const struct cli *cli, struct signlog_identity *out,
			   struct err_text *text) MUST_USE;
/* Get the node's public key. If there is no key, create one and set *made. */
enum err data_dir_key(struct cli *cli, struct public_key *out, bool *made,
		      struct err_text *text) MUST_USE;
/* Delete a newly created node key and its sign log after setup has failed. */
void data_dir_drop_key(const struct cli *cli);

#define OPTION_OWNER                                                           \
	{                                                                      \
		"owner", "KEY|PUBKEY", false,                                  \
			"Offline key that can replace the node key if it is "  \
			"lost or "                                             \
			"stolen. The node declares it automatically, and it "  \
			"cannot be "                                           \
			"changed later"                                        \
	}
#define DATA_DIR_OWNER_BYTES ((2 * PUBLIC_KEY_BYTES) + 1)
/* Get the public key of --owner in hex, or "" without that option. Fails like
 * declaration_find_owner, and with ERR_FILE_EXISTS if config.yaml has another
 * owner. */
enum err data_dir_owner(const struct cli *cli, char out[DATA_DIR_OWNER_BYTES],
			struct err_text *text) MUST_USE;

/* All strings are borrowed. A NULL setting keeps its default. */
struct data_dir_settings {
	const char *listen;
	const char *advertise;
	const char *role;
	const char *owner; /* "" also keeps the default */
	const char *strangers;
	const char *access; /* http.access */
	const char *grant_sites;
	const char *const *peers; /* PUBKEY@HOST:PORT to dial first */
	int peer_count;
	/* If the file has `bootstrap`, the peers are added to it, unless: */
	bool keeps_peers;    /* the list stays as it is */
	bool replaces_peers; /* its entries are dropped */
};
/* Write config.yaml. ERR_FILE_EXISTS, ERR_DISK_FULL, ERR_IO. */
enum err data_dir_config(const struct cli *cli,
			 const struct data_dir_settings *settings,
			 struct err_text *text) MUST_USE;
bool data_dir_config_sets(const struct cli *cli, const char *key);
/* Append to the existing config.yaml the settings that it does not have yet,
 * and add the peers to its bootstrap list. */
enum err data_dir_config_add(const struct cli *cli,
			     const struct data_dir_settings *settings,
			     struct err_text *text) MUST_USE;
/* Write config.yaml, or append to it if it exists. */
enum err data_dir_config_merge(const struct cli *cli,
			       const struct data_dir_settings *settings,
			       struct err_text *text) MUST_USE;
/* Write the genesis and bind the key's sign log to that network. Prints a
 * warning if the node is a validator and its sign log is missing or belongs to
 * another network. */
enum err data_dir_finish(struct cli *cli, const struct genesis *genesis,
			 const struct public_key *key,
			 struct err_text *text) MUST_USE;
/* Print the result and return the exit code. Takes ownership of `more`, an
 * object of additional fields, which may be NULL. */
int data_dir_emit(struct cli *cli, const struct public_key *node,
		  const struct genesis *genesis, json_t *more);

#endif
