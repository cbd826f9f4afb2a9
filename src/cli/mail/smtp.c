#include "cli/mail/smtp.h"

#include "base/arena.h"
#include "base/text.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define CONNECT_S	   30L
#define MESSAGE_S	   300L
#define PASSWORD_BYTES_MAX 4096u
#define NEEDS_LOGIN	   530 /* a reply to any command (RFC 4954) */

/* The progress of one message, as the commands show it. */
enum stage { STAGE_CONNECT, STAGE_LOGIN, STAGE_SENDER, STAGE_MESSAGE };

struct smtp {
	const struct mail_settings *settings;
	char *password; /* Owned; NULL without a user. */
	CURL *easy;	/* NULL: not connected */
	const struct buffer *message;
	size_t offset;
	enum stage stage;
	bool is_over; /* later replies are not about the message */
	struct err_text reply;
	char failure[CURL_ERROR_SIZE];
};

/* --- Names --- */

static bool has_part(CURLU *url, CURLUPart part)
{
	char *value = NULL;
	const bool is_present = curl_url_get(url, part, &value, 0) == CURLUE_OK;

	curl_free(value);
	return is_present;
}

/* libcurl resolves "localhost" itself, always to a loopback address. */
static bool is_loopback(CURLU *url)
{
	char *host = NULL;
	struct in_addr ip;
	const bool is_local = !curl_url_get(url, CURLUPART_HOST, &host, 0) &&
			      (strcasecmp(host, "localhost") == 0 ||
			       strcmp(host, "[::1]") == 0 ||
			       (inet_pton(AF_INET, host, &ip) == 1 &&
				ntohl(ip.s_addr) >> 24 == 127));

	curl_free(host);
	return is_local;
}

const char *smtp_check_server(const char *server, bool is_cleartext)
{
	CURLU *url = curl_url();
	const char *problem = NULL;

	if ((strncmp(server, "smtp://", strlen("smtp://")) != 0 &&
	     strncmp(server, "smtps://", strlen("smtps://")) != 0) ||
	    curl_url_set(url, CURLUPART_URL, server, 0))
		problem = "server must be smtp://HOST:587 for STARTTLS, or "
			  "smtps://HOST";
	else if (has_part(url, CURLUPART_USER))
		problem = "server must not contain credentials; use user and "
			  "password_file";
	else if (is_cleartext && !is_loopback(url))
		problem = "tls: none is allowed only for a server at localhost "
			  "or a loopback address";
	curl_url_cleanup(url);
	return problem;
}

/* libcurl reads the domain in the locale's encoding. */
char *smtp_ascii_domain(const char *domain)
{
	const locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
	const locale_t previous = uselocale(utf8);
	CURLU *url = curl_url();
	char *host = NULL, *ascii = NULL;

	if (domain[0] && !curl_url_set(url, CURLUPART_HOST, domain, 0) &&
	    !curl_url_get(url, CURLUPART_HOST, &host, CURLU_PUNYCODE))
		ascii = mem_copy(host, strlen(host) + 1);
	curl_free(host);
	curl_url_cleanup(url);
	uselocale(previous);
	if (utf8)
		freelocale(utf8);
	return ascii;
}

/* --- The client --- */

static enum err read_password(struct smtp *s, struct err_text *text)
{
	const char *path = s->settings->password_file;
	uint8_t *data;
	size_t size;
	enum err e =
		file_read_private(&data, &size, path, PASSWORD_BYTES_MAX, text);

	if (e)
		return e;
	e = text_decode(&s->password, (struct bytes){data, size}, path, NULL,
			text);
	secret_wipe(data, size);
	free(data);
	if (e)
		return e;
	s->password[strcspn(s->password, "\r\n")] = '\0';
	return s->password[0] ? ERR_OK
			      : err_set(text, ERR_CONFIG,
					"%s contains no password", path);
}

enum err smtp_new(struct smtp **out, const struct mail_settings *settings,
		  struct err_text *text)
{
	enum err e = ERR_OK;

	curl_global_init(CURL_GLOBAL_DEFAULT);
	*out = mem_alloc(sizeof(**out));
	(*out)->settings = settings;
	if (settings->user[0])
		e = read_password(*out, text);
	if (e)
		smtp_free(out);
	return e;
}

void smtp_disconnect(struct smtp *s)
{
	curl_easy_cleanup(s->easy);
	s->easy = NULL;
}

void smtp_free(struct smtp **s)
{
	if (!*s)
		return;
	smtp_disconnect(*s);
	if ((*s)->password)
		secret_wipe((*s)->password, strlen((*s)->password));
	free((*s)->password);
	free(*s);
	*s = NULL;
	curl_global_cleanup();
}

static size_t on_read(char *out, size_t size, size_t count, void *context)
{
	struct smtp *s = context;
	const size_t left = s->message->size - s->offset;
	const size_t taken = left < size * count ? left : size * count;

	memcpy(out, s->message->data + s->offset, taken);
	s->offset += taken;
	return taken;
}

static bool begins(const char *data, size_t size, const char *word)
{
	return size >= strlen(word) && memcmp(data, word, strlen(word)) == 0;
}

static void follow_command(struct smtp *s, const char *data, size_t size)
{
	if (begins(data, size, "QUIT")) {
		s->is_over = true;
		return;
	}
	s->is_over = false;
	s->reply.text[0] = '\0';
	if (begins(data, size, "AUTH "))
		s->stage = STAGE_LOGIN;
	else if (begins(data, size, "MAIL FROM:"))
		s->stage = STAGE_SENDER;
	else if (begins(data, size, "RCPT TO:"))
		s->stage = STAGE_MESSAGE;
}

/* A reply during the login may repeat the credentials, so only its code is
 * kept. */
static void follow_reply(struct smtp *s, const char *data, size_t size)
{
	char *text = s->reply.text;
	size_t used = strlen(text);

	if (s->stage == STAGE_LOGIN) {
		snprintf(text, sizeof(s->reply.text), "%.*s",
			 size < 3 ? (int)size : 3, data);
		return;
	}
	for (size_t i = 0; i < size && used + 1 < sizeof(s->reply.text); i++) {
		if (data[i] != '\r')
			text[used++] = data[i] >= ' ' && data[i] <= '~'
					       ? data[i]
					       : ' ';
	}
	text[used] = '\0';
}

/* libcurl returns neither the text of a reply nor the command that failed, so
 * both are taken from its trace. */
static int on_trace(CURL *easy, curl_infotype type, char *data, size_t size,
		    void *context)
{
	struct smtp *s = context;

	(void)easy;
	if (type == CURLINFO_HEADER_OUT)
		follow_command(s, data, size);
	else if (type == CURLINFO_HEADER_IN && !s->is_over)
		follow_reply(s, data, size);
	else if (type == CURLINFO_DATA_OUT)
		s->reply.text[0] = '\0';
	return 0;
}

static void prepare(struct smtp *s)
{
	const struct mail_settings *c = s->settings;
	CURL *easy = s->easy = curl_easy_init();

	curl_easy_setopt(easy, CURLOPT_URL, c->server);
	curl_easy_setopt(easy, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
	/* A proxy from the environment would take cleartext off this host. */
	curl_easy_setopt(easy, CURLOPT_PROXY, "");
	curl_easy_setopt(
		easy, CURLOPT_USE_SSL,
		(long)(c->is_cleartext ? CURLUSESSL_NONE : CURLUSESSL_ALL));
	if (c->ca_file[0]) {
		curl_easy_setopt(easy, CURLOPT_CAINFO, c->ca_file);
		curl_easy_setopt(easy, CURLOPT_CAPATH, NULL);
	}
	if (s->password) {
		curl_easy_setopt(easy, CURLOPT_USERNAME, c->user);
		curl_easy_setopt(easy, CURLOPT_PASSWORD, s->password);
	}
	curl_easy_setopt(easy, CURLOPT_MAIL_FROM, c->from);
	curl_easy_setopt(easy, CURLOPT_UPLOAD, 1L);
	curl_easy_setopt(easy, CURLOPT_READFUNCTION, on_read);
	curl_easy_setopt(easy, CURLOPT_READDATA, s);
	curl_easy_setopt(easy, CURLOPT_DEBUGFUNCTION, on_trace);
	curl_easy_setopt(easy, CURLOPT_DEBUGDATA, s);
	curl_easy_setopt(easy, CURLOPT_VERBOSE, 1L);
	curl_easy_setopt(easy, CURLOPT_ERRORBUFFER, s->failure);
	curl_easy_setopt(easy, CURLOPT_CONNECTTIMEOUT, CONNECT_S);
	curl_easy_setopt(easy, CURLOPT_TIMEOUT, MESSAGE_S);
}

static enum smtp_outcome classify(const struct smtp *s, CURLcode result)
{
	const long code = strtol(s->reply.text, NULL, 10);

	if (s->stage != STAGE_MESSAGE || code == NEEDS_LOGIN)
		return SMTP_SERVER_FAILED;
	if (result == CURLE_OK && code / 100 == 2)
		return SMTP_SENT;
	return code / 100 == 5 ? SMTP_REJECTED : SMTP_DEFERRED;
}

static void describe(struct smtp *s, CURLcode result, struct err_text *out)
{
	const char *reply = text_trim(s->reply.text);
	const bool is_refusal = reply[0] == '4' || reply[0] == '5';

	if (s->stage == STAGE_LOGIN && is_refusal)
		err_set(out, ERR_CHECK_FAILED,
			"%s login failed: check user and password_file", reply);
	else if (result == CURLE_OK || is_refusal)
		err_set(out, ERR_CHECK_FAILED, "%s", reply);
	else
		err_set(out, ERR_CHECK_FAILED, "%.150s%s",
			s->failure[0] ? s->failure : curl_easy_strerror(result),
			s->stage == STAGE_CONNECT &&
					result != CURLE_PEER_FAILED_VERIFICATION
				? "; check server: port 587 usually needs "
				  "smtp://, and port 465 smtps://"
				: "");
	mail_mask_secrets(out->text);
}

enum smtp_outcome smtp_send(struct smtp *s, const char *to,
			    const struct buffer *message,
			    struct err_text *reply)
{
	struct curl_slist *recipients = curl_slist_append(NULL, to);
	enum smtp_outcome outcome;
	CURLcode result;

	if (!s->easy)
		prepare(s);
	s->message = message;
	s->offset = 0;
	s->stage = STAGE_CONNECT;
	s->is_over = false;
	s->reply.text[0] = s->failure[0] = '\0';
	curl_easy_setopt(s->easy, CURLOPT_MAIL_RCPT, recipients);
	result = curl_easy_perform(s->easy);
	curl_easy_setopt(s->easy, CURLOPT_MAIL_RCPT, NULL);
	curl_slist_free_all(recipients);
	outcome = classify(s, result);
	describe(s, result, reply);
	if (outcome != SMTP_SENT)
		smtp_disconnect(s);
	return outcome;
}
