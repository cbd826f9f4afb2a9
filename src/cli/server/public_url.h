/* The check that the URL which members use leads to this node. `setup` records
 * the URL in the data directory, and `doctor` repeats the check. */
#ifndef BCAI_CLI_SERVER_PUBLIC_URL_H
#define BCAI_CLI_SERVER_PUBLIC_URL_H

#include "cli/core/cli.h"

/* Record `url`, and --ca-file if it is given. A change of the host name is
 * recorded for mail, and adds a finding. */
enum err public_url_record(const struct cli *cli, const char *url,
			   json_t *findings, struct err_text *text) MUST_USE;

/* Add the finding "url", unless no URL is recorded. The node must be running.
 * A failed request is repeated for `wait_ms`. If config.yaml makes the site
 * private, it must also refuse a request without a read pass. A URL that leads
 * to this node can end the standby (standby.h). */
void public_url_check(struct cli *cli, json_t *findings, uint64_t wait_ms);

#endif
