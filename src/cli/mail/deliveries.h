/* The sender's side of the roster (http/members/roster.h): the addresses that
 * it uses, the invitations that registrars have asked it to mail, and their
 * results.
 *
 * An address receives the warnings that protect a member from the registrars.
 * It therefore stays for as long as the membership if its row is deleted, and
 * keeps the warnings if a registrar changes it. */
#ifndef BCAI_CLI_MAIL_DELIVERIES_H
#define BCAI_CLI_MAIL_DELIVERIES_H

#include "cli/mail/sender.h"

/* Adopt new addresses and requests, and add their rows to s->recipients and
 * s->former_recipients. Call this after matching the operator's lists, which
 * prevail. A row's `suffix` gives an address its own journal entries, and
 * `changed_ms` marks a former address. */
enum err mail_deliveries_match(struct mail_sender *s) MUST_USE;

/* Store the results that the journal has for them. */
enum err mail_deliveries_report(struct mail_sender *s,
				struct err_text *text) MUST_USE;

#endif
