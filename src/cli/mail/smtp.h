/* Blocking SMTP client on libcurl. It requires TLS with a verified certificate,
 * unless the settings choose cleartext for a loopback address. */
#ifndef BCAI_CLI_MAIL_SMTP_H
#define BCAI_CLI_MAIL_SMTP_H

#include "cli/mail/settings.h"

enum smtp_outcome {
	SMTP_SENT,
	/* A temporary error for this message. The server may have accepted it,
	 * if the connection was lost. */
	SMTP_DEFERRED,
	SMTP_REJECTED, /* a permanent error for this message */
	/* The connection, TLS, the login or the sender failed, so no message
	 * can be sent. */
	SMTP_SERVER_FAILED,
};

struct smtp;

/* Read the password. No connection is opened yet. Borrows `settings`. */
enum err smtp_new(struct smtp **out, const struct mail_settings *settings,
		  struct err_text *text) MUST_USE;
void smtp_free(struct smtp **s);
/* `reply` gets the server's last reply or the cause of the failure, without
 * secrets. The connection stays open for the next message. */
enum smtp_outcome smtp_send(struct smtp *s, const char *to,
			    const struct buffer *message,
			    struct err_text *reply);
void smtp_disconnect(struct smtp *s);

/* The problem with the setting `server`, or NULL. */
const char *smtp_check_server(const char *server, bool is_cleartext);
/* The ASCII form (IDNA) of a domain, or NULL. The caller frees it. */
char *smtp_ascii_domain(const char *domain);

#endif
