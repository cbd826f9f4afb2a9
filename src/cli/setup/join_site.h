/* The parts of `join` for a site's URL and for a private network. */
#ifndef BCAI_CLI_SETUP_JOIN_SITE_H
#define BCAI_CLI_SETUP_JOIN_SITE_H

#include "cli/core/cli.h"
#include "cli/setup/fingerprint.h"

/* The URL among the arguments, or NULL. */
const char *join_site_url(const struct cli *cli);
/* Check the arguments and the data directory, and parse the fingerprint if
 * there is one. */
enum err join_site_begin(struct fingerprint *out, struct cli *cli,
			 struct err_text *text) MUST_USE;
/* The default of --listen with a URL, because the node may be elected. */
const char *join_site_listen(void);
/* Print the command that admits this node. Returns the exit code. */
int join_site_request(struct cli *cli);
/* Report that the fingerprint's peer did not respond. Returns the exit code. */
int join_site_fail(const struct cli *cli, const struct fingerprint *f,
		   const struct net_fetch_notes *notes);
/* Close the site and the peer port in config.yaml. Returns ERR_CONFIG if that
 * file opens either of them. */
enum err join_make_private(const struct cli *cli,
			   struct err_text *text) MUST_USE;

#endif
