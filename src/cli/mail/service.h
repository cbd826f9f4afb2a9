/* The mail account as a part of the site: its start, its checks, and single
 * messages outside the journal. */
#ifndef BCAI_CLI_MAIL_SERVICE_H
#define BCAI_CLI_MAIL_SERVICE_H

#include "cli/core/cli.h"
#include "cli/mail/smtp.h"

/* Returns whether the server accepted `letter` (compose.h), and takes ownership
 * of it. */
bool mail_send_letter(struct smtp *smtp, const struct mail_settings *settings,
		      json_t *letter, struct err_text *reply);

/* The following functions add findings, and do nothing unless mail is set up.
 */

/* Enable and restart the sender and the timer of the alerts, if this user can.
 */
void mail_service_start(const struct cli *cli, json_t *findings);
/* Check the files, the links, the sender and its queue. With `logs_in`, also
 * log in to the mail server. */
void mail_service_check(struct cli *cli, json_t *findings, bool logs_in);

#endif
