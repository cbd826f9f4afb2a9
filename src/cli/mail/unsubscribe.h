/* The mail client's side of the unsubscribe links (http/members/reminders.h).
 */
#ifndef BCAI_CLI_MAIL_UNSUBSCRIBE_H
#define BCAI_CLI_MAIL_UNSUBSCRIBE_H

#include "cli/mail/settings.h"

#define UNSUBSCRIBE_URL_BYTES (MEMBER_URL_BYTES + 128)

struct unsubscribe {
	char dir[FILE_PATH_BYTES];
	uint8_t secret[HASH_BYTES]; /* from which the tokens are derived */
	bool is_writer;		    /* otherwise no file is created */
};

enum err unsubscribe_open(struct unsubscribe *u, const char *data_dir,
			  bool is_writer, struct err_text *text) MUST_USE;
/* Whether the recipient has turned reminders off. */
bool unsubscribe_is_chosen(const struct unsubscribe *u, uint64_t recipient);
/* Write the recipient's link, and create the file that makes it valid. */
enum err unsubscribe_link(const struct unsubscribe *u, uint64_t recipient,
			  const char *site, const char *language,
			  char out[UNSUBSCRIBE_URL_BYTES],
			  struct err_text *text) MUST_USE;

#endif
