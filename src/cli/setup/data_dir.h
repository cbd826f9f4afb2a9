/* A node's data directory, as init and join make it: a key, its sign log, the
 * genesis and a configuration. */
#ifndef BCAI_CLI_SETUP_DATA_DIR_H
#define BCAI_CLI_SETUP_DATA_DIR_H

#include "cli/core/cli.h"

#include "crypto/sign.h"
#include "ledger/genesis.h"
#include "storage/signlog.h"

/* Make the folder when it is missing. ERR_FILE_EXISTS when a node is set up
 * there already. */
enum err data_dir_begin(struct cli *cli, struct err_text *text) MUST_USE;
/* The hash of its genesis. Those of genesis_json_read. */
enum err data_dir_genesis(const struct cli *cli, struct hash *out,
			  struct err_text *text) MUST_USE;
/* Whose it is, and in which network. Those of genesis_json_read and
 * keystore_info. */
enum err data_dir_identity(const struct cli *cli, struct signlog_identity *out,
			   struct err_text *text) MUST_USE;
/* The node's key: the one that is there, or a new one, which sets *made. */
enum err data_dir_key(struct cli *cli, struct public_key *out, bool *made,
		      struct err_text *text) MUST_USE;
/* Take back a key that was made for what then failed, and its sign log. */
void data_dir_drop_key(const struct cli *cli);

/* All borrowed; what is NULL is left to its default. */
struct data_dir_settings {
	const char *listen;
	const char *advertise;
	const char *role;
	const char *const *peers; /* PUBKEY@HOST:PORT to dial first */
	int peer_count;
};
/* Write config.yaml. ERR_FILE_EXISTS, ERR_DISK_FULL, ERR_IO. */
enum err data_dir_config(const struct cli *cli,
			 const struct data_dir_settings *settings,
			 struct err_text *text) MUST_USE;
bool data_dir_config_sets(const struct cli *cli, const char *key);
/* Write into the one that is there: what it does not set yet. */
enum err data_dir_config_add(const struct cli *cli,
			     const struct data_dir_settings *settings,
			     struct err_text *text) MUST_USE;
/* The genesis; from then on the key's sign log is of that network. A validator
 * whose key has no log, or one of another network, is told so. */
enum err data_dir_finish(struct cli *cli, const struct genesis *genesis,
			 const struct public_key *key,
			 struct err_text *text) MUST_USE;
/* Show what was made; the exit code. `more` members are stolen; may be NULL. */
int data_dir_emit(struct cli *cli, const struct public_key *node,
		  const struct genesis *genesis, json_t *more);

#endif
