/* The subject and the text of a message with one or more notices. */
#ifndef BCAI_CLI_MAIL_COMPOSE_H
#define BCAI_CLI_MAIL_COMPOSE_H

#include "cli/mail/settings.h"

/* `row` is as in lists.h, and `notices` as in notices.h; the first notice is
 * the subject. `unsubscribe_url` may be empty. Returns an object with name,
 * address, language, unsubscribe_url, subject and body. */
json_t *mail_compose(const struct mail_settings *settings, const json_t *row,
		     const json_t *notices, const char *unsubscribe_url);
/* A test message in the default language. */
json_t *mail_compose_test(const struct mail_settings *settings,
			  const char *address);
/* Encode either result with this Message-ID. The caller drops the buffer. */
struct buffer *mail_compose_encode(const struct mail_settings *settings,
				   const json_t *letter, const char *id);
/* Append a time in the time zone of the mail settings. */
void mail_add_local_time(struct buffer *out, uint64_t ms);
/* A random Message-ID, without its domain. */
json_t *mail_compose_id(void);

#endif
