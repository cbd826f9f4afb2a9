/* Encoder for plain-text mail (RFC 5322, 2045 and 2047), and the parser for
 * addresses. It does no I/O. */
#ifndef BCAI_CLI_MAIL_MESSAGE_H
#define BCAI_CLI_MAIL_MESSAGE_H

#include "http/buffer.h"

#define MAIL_ADDRESS_BYTES 255

/* Names, the subject and the body are arbitrary UTF-8. Addresses come from
 * mail_address_parse(). Optional fields are empty. */
struct mail_message {
	const char *from_name, *from, *reply_to;
	const char *to_name, *to;
	const char *id; /* the part of the Message-ID before the @ */
	const char *language, *unsubscribe_url;
	uint64_t time_ms;
	const char *subject, *body;
};

/* The message, with CRLF line ends. The caller drops it. */
struct buffer *mail_message_encode(const struct mail_message *m);

/* Read exactly one address, also from "Name <address>" or "mailto:address".
 * The domain is converted to lower-case ASCII. */
bool mail_address_parse(char out[MAIL_ADDRESS_BYTES], const char *cell);
/* Copy an address in lower case, for comparisons. Returns `out`. */
const char *mail_address_fold(char out[MAIL_ADDRESS_BYTES],
			      const char *address);

/* Append a user's text with spaces in place of its control characters. */
void mail_add_line(struct buffer *out, const char *text);
/* Append a user's text line by line, each after a line break and `indent`. */
void mail_add_indented(struct buffer *out, const char *text, size_t size,
		       const char *indent);
/* The size of the longest prefix of whole characters within `max` bytes. */
size_t mail_prefix_size(const char *text, size_t max);
/* Append text so that mail programs show no link in it: "http://a.org" becomes
 * "http[:]//a[.]org". */
void mail_add_unlinked(struct buffer *out, const char *text);

/* Mask each long run of hex digits, in place, because it may be the secret of
 * an invitation link. */
void mail_mask_secrets(char *text);
/* Replace each word that contains an @ by one asterisk, in place. */
void mail_mask_addresses(char *text);

#endif
