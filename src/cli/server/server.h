/* The state of one run of `setup`, and the steps that work on its files. */
#ifndef BCAI_CLI_SERVER_SERVER_H
#define BCAI_CLI_SERVER_SERVER_H

#include "cli/core/cli.h"

#include "cli/server/domain.h"
#include "cli/server/proxy.h"
#include "cli/server/site.h"
#include "ledger/genesis.h"

/* The key of the first member until a browser replaces it. */
#define SERVER_LINK_KEY	 "setup-link"
#define SERVER_URL_BYTES (DOMAIN_BYTES + 16)

struct server {
	struct cli *cli;
	struct domain domain;
	char url[SERVER_URL_BYTES];
	char keys[FILE_PATH_BYTES];
	char upstream[64]; /* http.listen */
	uint16_t http_port, peer_port;
	enum proxy proxy;
	bool is_packaged;   /* root uses the package's data directory */
	bool has_systemd;   /* and can start the package's units */
	bool is_configured; /* config.yaml has the site's settings */
	bool is_direct;	    /* and they leave no place for a proxy */
	bool has_tls;	    /* http.cert is set */
	bool is_founded;    /* genesis.json exists */
	bool is_running;
	bool is_reviewed;	 /* its rules were shown on the terminal */
	bool wants_other_rules;	 /* than those of the existing genesis */
	bool is_restored;	 /* by this run */
	struct genesis *genesis; /* Owned. */
	json_t *steps;		 /* Owned: findings. */
	json_t *commands;	 /* Owned: left to the user. */
	json_t *snippet, *link;	 /* Owned, or NULL. */
};

/* Install the backup that --restore names, its passphrase and a sign log. An
 * existing network is kept, and gets lost settings back from a backup. */
enum err server_restore(struct server *s, struct err_text *text) MUST_USE;
/* Whether the directory has the site of this domain, but not its settings. */
bool server_lacks_config(const struct server *s);
/* Read the data directory, and compare it with the options. Writes nothing.
 * ERR_FILE_EXISTS if it has a node that does not serve the domain. */
enum err server_read(struct server *s, struct err_text *text) MUST_USE;
/* Choose the rules of a new network. Writes nothing. */
enum err server_plan(struct server *s, struct err_text *text) MUST_USE;
/* Write whichever files are missing. The genesis is the last file of the
 * network, so an earlier failure leaves none. */
enum err server_write(struct server *s, struct err_text *text) MUST_USE;

#endif
