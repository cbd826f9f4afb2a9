/* Mail to the administrator about failed checks and the node's alerts. It needs
 * neither the node nor the sender, so that it can report their failure. */
#ifndef BCAI_CLI_MAIL_ADMIN_ALERTS_H
#define BCAI_CLI_MAIL_ADMIN_ALERTS_H

#include "cli/core/cli.h"

/* Send a message if the problems have changed, and daily while any lasts. After
 * an error, the next call tries again. */
enum err admin_alerts_send(struct cli *cli, const json_t *findings,
			   struct err_text *text) MUST_USE;
/* Add a failed row if no message has been accepted since the last error. */
void admin_alerts_check(json_t *findings, const char *mail_dir);

#endif
