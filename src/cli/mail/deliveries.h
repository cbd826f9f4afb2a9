/* The sender's side of the roster (http/roster.h): the invitations that
 * registrars have asked it to mail, and their results.
 *
 * A request is adopted only while its invitation is unused. The address then
 * stays for as long as the membership, whatever the roster contains, because it
 * receives the warnings that protect the member from the registrars. */
#ifndef BCAI_CLI_MAIL_DELIVERIES_H
#define BCAI_CLI_MAIL_DELIVERIES_H

#include "cli/mail/sender.h"

/* Adopt new requests, and add their accounts to s->recipients. Call this after
 * matching the operator's lists, which prevail. */
enum err mail_deliveries_match(struct mail_sender *s) MUST_USE;

/* Store the results that the journal has for them. */
enum err mail_deliveries_report(struct mail_sender *s,
				struct err_text *text) MUST_USE;

#endif
