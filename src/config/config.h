/* The daemon's configuration: defaults < file < environment < flags.
 *
 * One table (config.c) names every key once; the file (YAML), the environment
 * (BCAI_GOVD_<KEY>) and --print-config are all driven by it. */
#ifndef BCAI_NODE_CONFIG_H
#define BCAI_NODE_CONFIG_H

#include "base/error.h"
#include "config/alert_settings.h"
#include "config/config_chain.h"
#include "http/settings.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#define CONFIG_BOOTSTRAP_MAX 64
#define CONFIG_FILE_BYTES    (1u << 20)

struct config_list {
	char *items[CONFIG_BOOTSTRAP_MAX];
	unsigned count;
};

struct config {
	char *data_dir;
	char *listen;	 /* host:port; port 0 = any free one */
	char *advertise; /* host:port told to peers; empty = listen */
	struct config_list bootstrap, sentries; /* PUBKEY@host:port */
	struct config_list sentry_for;		/* PUBKEY */
	char *role;				/* auto, observer */
	char *owner;				/* PUBKEY; empty = none */
	char *strangers;			/* allow, refuse */
	char *grant_sites;
	char *clock_jumps;	/* warn, auto, wait */
	char *log_level;	/* level, or subsystem=level, comma separated */
	char *log_format;	/* text, json */
	char *log_file;		/* empty = stderr */
	char *node_name;	/* in front of log lines */
	char *socket;		/* empty = DATA_DIR/admin.sock */
	char *socket_ro;	/* empty = none */
	char *socket_group;	/* empty = the process's */
	char *passphrase_file;	/* empty = environment or terminal */
	char *token_pin_file;	/* for keys in a PKCS#11 token */
	char *backup_copy;	/* a shell command, for `backup rotate` */
	char *backup_list;	/* a shell command that lists the copies */
	char *keep;		/* all, or a time like 90d */
	uint64_t keep_ms;	/* the same; 0 = all */
	char *vote_signatures;	/* keep, discard */
	uint64_t workers;	/* 0 = one per core */
	uint64_t alert_drill_s; /* 0 = the rules' own times */
	uint64_t batch_age_ms;
	uint64_t batch_bytes;
	uint64_t batch_txs;
	uint64_t pool_bytes;	  /* transactions waiting to be final */
	uint64_t account_rate;	  /* transactions a second; 0 = any */
	uint64_t connection_rate; /* the same of one socket or peer */
	uint64_t write_bytes;	  /* waiting to be written to the disk */
	uint64_t closing_ballots; /* that one block repacks and indexes */
	struct config_chain *main_chain[CONFIG_CHAINS_MAX];
	unsigned main_chain_count;
	struct http_settings http;
	struct metrics_settings metrics;
	struct alert_settings alerts;
};

enum config_source {
	CONFIG_DEFAULT,
	CONFIG_FILE,
	CONFIG_ENVIRONMENT,
	CONFIG_FLAG,
};

struct config_set; /* the configuration with the source of each value */

struct config_set *config_new(void);
void config_free(struct config_set **set);
const struct config *config_get(const struct config_set *set);
/* A probable mistake in the file that does not make it invalid, or NULL. */
const char *config_warning(const struct config_set *set);

/* Set one key from text. ERR_CONFIG: unknown key (the nearest known one is
 * suggested) or a value that does not fit. Keys that hold a list append. */
enum err config_set_value(struct config_set *set, const char *key,
			  const char *value, enum config_source source,
			  struct err_text *text) MUST_USE;
/* ERR_CONFIG names file, line and column. */
enum err config_load_file(struct config_set *set, const char *path,
			  struct err_text *text) MUST_USE;
/* The same for a file's contents. `name` is for messages. */
enum err config_load_text(struct config_set *set, const char *name,
			  const char *yaml, struct err_text *text) MUST_USE;
/* Every variable that begins with BCAI_GOVD_ must be a key, except for those
 * that Kubernetes sets for a Service named bcai-govd or bcai-govd-SUFFIX. */
enum err config_load_environment(struct config_set *set,
				 struct err_text *text) MUST_USE;
/* Log a warning if the environment contains such Kubernetes variables. */
void config_log_ignored_variables(void);
/* What the values must be together: a data_dir, addresses that are some. */
enum err config_check(const struct config_set *set,
		      struct err_text *text) MUST_USE;
/* The system refuses what `key` names: ERR_CONFIG, for who wrote it; but
 * ERR_DISK_FULL or ERR_IO for what passes, as a full disk does. */
enum err config_refused(struct err_text *text, int error_number,
			const char *key, const char *path);
/* What must be there on this machine: folder, group, passphrase file. Fails as
 * config_refused() does. */
enum err config_check_places(const struct config_set *set,
			     struct err_text *text) MUST_USE;
/* The keys, "a, b", in which `wanted` differs from `now` and that a running
 * node does not take over; false when there are none. */
bool config_needs_restart(const struct config_set *now,
			  const struct config_set *wanted,
			  struct err_text *keys);
/* True if the value comes from the environment or the command line. */
bool config_is_overridden(const struct config_set *set, const char *key);
/* True if nothing has set the value. */
bool config_is_default(const struct config_set *set, const char *key);
/* Look up a setting, or a key of a main_chain entry. Returns false if the key
 * is unknown. */
bool config_limits_of(struct config_limits *out, const char *key);
/* "key: value  # source", a line each. */
void config_print(const struct config_set *set, FILE *out);
/* Print one list as YAML, with `source` as a comment. */
void config_print_list(const struct config_list *list, const char *key,
		       const char *source, FILE *out);

/* Print `value` as a YAML string on one line. */
void config_print_quoted(const char *value, FILE *out);

#endif
