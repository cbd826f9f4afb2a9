#include "cli/mail/message.h"

#include "base/text.h"
#include "cli/mail/smtp.h"
#include "http/feeds/words.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define ALPHANUMERIC                                                           \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define LOCAL_SYMBOLS	".!#$%&'*+-/=?^_`{|}~"
#define LOCAL_BYTES_MAX 64u
#define PLAIN_BYTES_MAX 66u /* of a header's text that needs no folding */
#define WORD_BYTES_MAX	54u /* of the encoded text in one encoded word */
#define BODY_COLUMNS	75u /* before the = of a soft line break */
#define SECRET_DIGITS	24u

/* --- Text --- */

void mail_add_line(struct buffer *out, const char *text)
{
	while (*text) {
		const size_t control = words_control_size(text);

		buffer_add(out, control ? " " : text, 1);
		text += control ? control : 1;
	}
}

void mail_add_indented(struct buffer *out, const char *text, size_t size,
		       const char *indent)
{
	for (size_t at = 0; at < size;) {
		const char *end = memchr(text + at, '\n', size - at);
		const size_t length =
			end ? (size_t)(end - text) - at : size - at;
		struct buffer *line = buffer_new(text + at, length);

		buffer_print(out, "\n%s", length > 0 ? indent : "");
		mail_add_line(out, line->data);
		buffer_drop(&line);
		at += length + 1;
	}
}

size_t mail_prefix_size(const char *text, size_t max)
{
	size_t size = strnlen(text, max);

	while (size > 0 && ((unsigned char)text[size] & 0xc0) == 0x80)
		size--;
	return size;
}

static bool is_letter(char c)
{
	return isalpha((unsigned char)c) || (unsigned char)c >= 0xc3;
}

/* Whether a mail program could take the dot at `at` as part of a domain. */
static bool is_in_domain(const char *text, const char *at)
{
	return at > text && at[-1] != ' ' && at[-1] != '.' &&
	       is_letter(at[1]) && (is_letter(at[2]) || (at[1] & 0x80));
}

void mail_add_unlinked(struct buffer *out, const char *text)
{
	for (const char *at = text; *at; at++) {
		const bool is_link = *at == '.' ? is_in_domain(text, at)
						: strncmp(at, ":/", 2) == 0;

		buffer_print(out, is_link ? "[%c]" : "%c", *at);
	}
}

void mail_mask_addresses(char *text)
{
	char *out = text;

	while (*text) {
		const size_t word = strcspn(text, " ");
		const size_t size = word ? word : 1;
		const bool is_address = memchr(text, '@', size) != NULL;

		memmove(out, is_address ? "*" : text, is_address ? 1 : size);
		out += is_address ? 1 : size;
		text += size;
	}
	*out = '\0';
}

void mail_mask_secrets(char *text)
{
	while (*text) {
		const size_t digits = strspn(text, "0123456789abcdefABCDEF");

		if (digits >= SECRET_DIGITS)
			memset(text, '*', digits);
		text += digits ? digits : 1;
	}
}

/* --- Addresses --- */

static bool is_local_part(const char *text)
{
	const size_t size = strlen(text);

	for (const char *at = text; *at; at++) {
		if (words_control_size(at) || text_blank_size(at) ||
		    ((unsigned char)*at < 0x80 &&
		     !strchr(ALPHANUMERIC LOCAL_SYMBOLS, *at)))
			return false;
	}
	return size > 0 && size <= LOCAL_BYTES_MAX;
}

static bool join_address(char out[MAIL_ADDRESS_BYTES], const char *local,
			 const char *domain)
{
	char *ascii =
		strpbrk(domain, "/:?#%\\") ? NULL : smtp_ascii_domain(domain);
	bool is_valid = ascii && isalnum((unsigned char)ascii[0]) &&
			!ascii[strspn(ascii, ALPHANUMERIC ".-")] &&
			!strstr(ascii, "..") && is_local_part(local);

	for (char *at = ascii; is_valid && *at; at++)
		*at = (char)tolower((unsigned char)*at);
	is_valid = is_valid && snprintf(out, MAIL_ADDRESS_BYTES, "%s@%s", local,
					ascii) < MAIL_ADDRESS_BYTES;
	free(ascii);
	return is_valid;
}

const char *mail_address_fold(char out[MAIL_ADDRESS_BYTES], const char *address)
{
	snprintf(out, MAIL_ADDRESS_BYTES, "%s", address);
	for (char *at = out; *at; at++)
		*at = (char)tolower((unsigned char)*at);
	return out;
}

bool mail_address_parse(char out[MAIL_ADDRESS_BYTES], const char *cell)
{
	char copy[2 * MAIL_ADDRESS_BYTES], *start, *end;

	if (strchr(cell, '@') != strrchr(cell, '@') ||
	    snprintf(copy, sizeof(copy), "%s", cell) >= (int)sizeof(copy))
		return false;
	start = strchr(copy, '<');
	end = start ? strchr(start, '>') : NULL;
	if (end)
		*end = '\0';
	start = text_trim(end ? start + 1 : copy);
	if (strncasecmp(start, "mailto:", strlen("mailto:")) == 0)
		start += strlen("mailto:");
	end = strchr(start, '@');
	if (!end)
		return false;
	*end = '\0';
	return join_address(out, start, end + 1);
}

/* --- Headers --- */

static bool is_plain(const struct buffer *text)
{
	return text->size <= PLAIN_BYTES_MAX && text->data[0] != ' ' &&
	       !text->data[strspn(text->data, ALPHANUMERIC " .,:;!?'()+-/%&")];
}

/* A word never ends within a character, because each is decoded separately. */
static void put_encoded_words(struct buffer *out, const char *text)
{
	size_t used = 0;

	buffer_print(out, "=?utf-8?Q?");
	for (const char *at = text; *at; at++) {
		const unsigned char c = (unsigned char)*at;
		const size_t before = out->size;

		if ((c & 0xc0) != 0x80 &&
		    used + strlen("=F0=9F=97=B3") > WORD_BYTES_MAX) {
			buffer_print(out, "?=\r\n =?utf-8?Q?");
			used = 0;
			at--;
			continue;
		}
		if (c == ' ' || strchr(ALPHANUMERIC "-", c))
			buffer_add(out, c == ' ' ? "_" : at, 1);
		else
			buffer_print(out, "=%02X", c);
		used += out->size - before;
	}
	buffer_print(out, "?=");
}

static void put_text(struct buffer *out, const char *text, const char *quote)
{
	struct buffer *line = buffer_new("", 0);

	mail_add_line(line, text);
	if (is_plain(line))
		buffer_print(out, "%s%s%s", quote, line->data, quote);
	else
		put_encoded_words(out, line->data);
	buffer_drop(&line);
}

static void put_mailbox(struct buffer *out, const char *header,
			const char *name, const char *address)
{
	buffer_print(out, "%s:", header);
	if (name[0]) {
		buffer_print(out, " ");
		put_text(out, name, "\"");
		buffer_print(out, "\r\n");
	}
	buffer_print(out, " <%s>\r\n", address);
}

/* The names must be English in any locale. */
static void put_date(struct buffer *out, uint64_t ms)
{
	const struct tm t = words_date(ms);

	buffer_print(
		out, "Date: %.3s, %d %.3s %d %02d:%02d:%02d +0000\r\n",
		&"SunMonTueWedThuFriSat"[3 * (size_t)t.tm_wday], t.tm_mday,
		&"JanFebMarAprMayJunJulAugSepOctNovDec"[3 * (size_t)t.tm_mon],
		t.tm_year + 1900, t.tm_hour, t.tm_min, t.tm_sec);
}

/* --- The body --- */

/* Quoted-printable. A line never starts with a dot, so the message does not
 * depend on any server's dot-stuffing. */
static void put_body(struct buffer *out, const char *text)
{
	size_t column = 0;

	for (const char *at = text; *at; at++) {
		const unsigned char c = (unsigned char)*at;
		const bool is_last = at[1] == '\n' || !at[1];

		if (c == '\n') {
			buffer_print(out, "\r\n");
			column = 0;
			continue;
		}
		if (column + strlen("=XX") > BODY_COLUMNS) {
			buffer_print(out, "=\r\n");
			column = 0;
		}
		if (c < ' ' || c > '~' || c == '=' || (c == ' ' && is_last) ||
		    (c == '.' && column == 0)) {
			buffer_print(out, "=%02X", c);
			column += strlen("=XX");
		} else {
			buffer_add(out, at, 1);
			column++;
		}
	}
	if (column > 0)
		buffer_print(out, "\r\n");
}

struct buffer *mail_message_encode(const struct mail_message *m)
{
	struct buffer *out = buffer_new("", 0);

	put_date(out, m->time_ms);
	put_mailbox(out, "From", m->from_name, m->from);
	put_mailbox(out, "To", m->to_name, m->to);
	if (m->reply_to[0])
		put_mailbox(out, "Reply-To", "", m->reply_to);
	buffer_print(out, "Subject: ");
	put_text(out, m->subject, "");
	buffer_print(out, "\r\nMessage-ID: <%s%s>\r\n", m->id,
		     strchr(m->from, '@'));
	if (m->unsubscribe_url[0])
		buffer_print(out,
			     "List-Unsubscribe: <%s>\r\nList-Unsubscribe-Post: "
			     "List-Unsubscribe=One-Click\r\n",
			     m->unsubscribe_url);
	buffer_print(out,
		     "Auto-Submitted: auto-generated\r\n"
		     "MIME-Version: 1.0\r\n"
		     "Content-Language: %s\r\n"
		     "Content-Type: text/plain; charset=utf-8\r\n"
		     "Content-Transfer-Encoding: quoted-printable\r\n\r\n",
		     m->language);
	put_body(out, m->body);
	return out;
}
