/* The setting grant_sites of a new node in a network with a token. */
#ifndef BCAI_CLI_SETUP_GRANT_SITES_H
#define BCAI_CLI_SETUP_GRANT_SITES_H

#include "cli/setup/data_dir.h"
#include "cli/setup/founders.h"

/* List the hosts of the entries, or else of this node and its bootstrap peers,
 * in alphabetical order, so that all founders get the same text. Without a
 * host, the list is "localhost". ERR_CONFIG if it is too long. */
enum err grant_sites_of_founders(char out[NET_GRANT_SITES_BYTES],
				 const struct founders *founders,
				 const struct data_dir_settings *settings,
				 struct err_text *text) MUST_USE;

/* Report the list, unless config.yaml already has one. */
void grant_sites_report(const struct cli *cli, const char *sites);

#endif
