#include "cli/mail/smtp.h"

#include "base/arena.h"
#include "base/owner.h"
#include "base/text.h"
#include "chain/http_handle.h"
#include "chain/url.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/fsuid.h>

#define CONNECT_S 30L
/* The wait for the reply to a complete message (RFC 5321 4.5.3.2.6). The server
 * may already be delivering it, so an early timeout causes a duplicate. It
 * applies to every reply, because libcurl's options must not change during a
 * transfer. */
#define ACCEPTANCE_S	   600L
#define MESSAGE_S	   (300L + ACCEPTANCE_S)
#define PASSWORD_BYTES_MAX 4096u
/* A reply that shares this many bytes with the credentials repeats them. */
#define ECHO_BYTES 6u
/* libcurl has its own order of preference. It would choose Kerberos, which
 * ignores the password, or a challenge that many servers offer but cannot
 * check. So the challenges are only a fallback. */
#define MECHANISMS "AUTH=PLAIN;AUTH=LOGIN"
#define CHALLENGES "AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM"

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
	bool offers_challenge, uses_challenge;
	struct err_text reply;
	char failure[CURL_ERROR_SIZE];
	char login[2 * PASSWORD_BYTES_MAX]; /* the last encoded credentials */
};

/* --- Names --- */

/* libcurl resolves "localhost" itself, always to a loopback address. */
static bool is_loopback(const struct url *url)
{
	struct in_addr ip;

	return url_has_host(url, "localhost") || url_has_host(url, "[::1]") ||
	       (inet_pton(AF_INET, url->host, &ip) == 1 &&
		ntohl(ip.s_addr) >> 24 == 127);
}

const char *smtp_check_server(const char *server, bool is_cleartext)
{
	struct url url;

	if (!url_parse(&url, server) || (strcmp(url.scheme, "smtp") != 0 &&
					 strcmp(url.scheme, "smtps") != 0))
		return "server must be smtp://HOST:587 for STARTTLS, or "
		       "smtps://HOST";
	if (url.has_user)
		return "server must not contain credentials; use user and "
		       "password_file";
	if (is_cleartext && !is_loopback(&url))
		return "tls: none is allowed only for a server at localhost "
		       "or a loopback address";
	return NULL;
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

/* Root reads with the rights of the directory's owner, who chooses both the
 * file and the server that receives it. */
static enum err read_password(struct smtp *s, struct err_text *text)
{
	const char *path = s->settings->password_file;
	struct owner_ids owner;
	const bool switches = owner_find(&owner, s->settings->dir);
	const int group = switches ? setfsgid(owner.gid) : 0;
	const int user = switches ? setfsuid(owner.uid) : 0;
	uint8_t *data;
	size_t size;
	enum err e =
		file_read_private(&data, &size, path, PASSWORD_BYTES_MAX, text);

	if (switches)
		owner_leave((struct owner_ids){(uid_t)user, (gid_t)group});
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

struct smtp *smtp_new_with(const struct mail_settings *settings,
			   struct bytes password)
{
	struct smtp *s = mem_alloc(sizeof(*s));

	curl_global_init(CURL_GLOBAL_DEFAULT);
	s->settings = settings;
	s->password = memcpy(mem_alloc(password.size + 1), password.data,
			     password.size);
	return s;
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
	secret_wipe((*s)->login, sizeof((*s)->login));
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
	else if (s->stage == STAGE_LOGIN)
		snprintf(s->login, sizeof(s->login), "%.*s", (int)size, data);
}

static bool repeats(const char *data, size_t size, const char *secret)
{
	const size_t length = strcspn(secret, "\r\n");
	const size_t part = length < ECHO_BYTES ? length : ECHO_BYTES;

	for (size_t i = 0; part > 0 && i + part <= length; i++) {
		if (memmem(data, size, secret + i, part))
			return true;
	}
	return false;
}

/* The size of "535 " or "535 5.7.8 " at the start of a line. */
static size_t codes_size(const char *data, size_t size)
{
	const char *end = size > 5 && data[5] == '.'
				  ? memchr(data + 5, ' ', size - 5)
				  : NULL;

	if (end)
		return (size_t)(end - data) + 1;
	return size < 4 ? size : 4;
}

/* Of a line that repeats the credentials, only the codes are kept. */
static void follow_reply(struct smtp *s, const char *data, size_t size)
{
	char *text = s->reply.text;
	size_t used = strlen(text);

	if (s->stage == STAGE_CONNECT && memmem(data, size, "AUTH", 4))
		s->offers_challenge = memmem(data, size, "-MD5", 4) ||
				      memmem(data, size, "NTLM", 4);
	if (s->stage == STAGE_LOGIN && s->password &&
	    (repeats(data, size, s->password) || repeats(data, size, s->login)))
		size = codes_size(data, size);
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

/* The greeting needs a full domain name or an address literal (RFC 5321 2.3.5).
 * libcurl takes it from the URL's path, and otherwise sends the short host
 * name. */
static void set_url(CURL *easy, const struct mail_settings *c)
{
	char origin[MAIL_TEXT_BYTES], url[3 * MAIL_TEXT_BYTES];
	struct url server, site;
	struct in_addr ip;
	const char *host;
	bool is_address;

	if (!url_parse(&server, c->server) || strlen(server.path) > 1) {
		curl_easy_setopt(easy, CURLOPT_URL, c->server);
		return;
	}
	url_origin(origin, sizeof(origin), &server);
	host = url_parse(&site, c->url) && site.host[0] != '[' &&
			       strchr(site.host, '.')
		       ? site.host
		       : "127.0.0.1";
	is_address = inet_pton(AF_INET, host, &ip) == 1;
	snprintf(url, sizeof(url), "%s/%s%s%s", origin, is_address ? "%5B" : "",
		 host, is_address ? "%5D" : "");
	curl_easy_setopt(easy, CURLOPT_URL, url);
}

static void prepare(struct smtp *s)
{
	const struct mail_settings *c = s->settings;
	CURL *easy = s->easy = http_handle_new();

	set_url(easy, c);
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
	curl_easy_setopt(easy, CURLOPT_SERVER_RESPONSE_TIMEOUT, ACCEPTANCE_S);
	curl_easy_setopt(easy, CURLOPT_TIMEOUT, MESSAGE_S);
}

/* Whether a reply has this enhanced status code (RFC 3463), in any class. */
static bool has_code(const char *reply, const char *code)
{
	const char *at = reply + strnlen(reply, strlen("550 5"));

	return strcspn(at, " ") == strlen(code) && begins(at, strlen(at), code);
}

/* Servers often delay a refusal of the sender until RCPT or DATA, and use 550
 * for any cause. So only an enhanced code identifies the recipient. */
enum smtp_outcome smtp_classify_refusal(const char *reply)
{
	static const char *const RECIPIENT[] = {
		".1.1",	 /* no such mailbox */
		".1.2",	 /* no such domain */
		".1.3",	 /* invalid address */
		".1.6",	 /* the mailbox has moved */
		".1.10", /* the domain accepts no mail */
		".2.1",	 /* the mailbox is disabled */
	};
	const long code = strtol(reply, NULL, 10);

	for (size_t i = 0; i < sizeof(RECIPIENT) / sizeof(*RECIPIENT); i++) {
		if (has_code(reply, RECIPIENT[i]))
			return code / 100 == 5 ? SMTP_REJECTED : SMTP_DEFERRED;
	}
	/* A lost connection, or a mailbox that is busy or full. */
	if (code < 400 || (code < 500 && has_code(reply, ".2.2")) ||
	    ((code == 450 || code == 452) &&
	     reply[strnlen(reply, strlen("450 4"))] != '.'))
		return SMTP_DEFERRED;
	return SMTP_SENDER_REFUSED;
}

bool smtp_may_blame_address(const char *reply)
{
	return reply[0] == '5' &&
	       (reply[strnlen(reply, strlen("550 5"))] != '.' ||
		has_code(reply, ".0.0") || has_code(reply, ".2.2"));
}

static enum smtp_outcome classify(const struct smtp *s, CURLcode result)
{
	const long code = strtol(s->reply.text, NULL, 10);

	if (s->stage != STAGE_MESSAGE)
		return SMTP_SERVER_FAILED;
	if (result == CURLE_OK && code / 100 == 2)
		return SMTP_SENT;
	return smtp_classify_refusal(s->reply.text);
}

static void describe(struct smtp *s, CURLcode result, struct err_text *out)
{
	const char *reply = text_trim(s->reply.text);
	const bool is_refusal = reply[0] == '4' || reply[0] == '5';

	if (s->stage == STAGE_LOGIN && is_refusal)
		err_set(out, ERR_CHECK_FAILED, "%.3s login failed:%.230s",
			reply, reply + strnlen(reply, 3));
	else if (result == CURLE_LOGIN_DENIED && s->stage == STAGE_CONNECT &&
		 !is_refusal)
		err_set(out, ERR_CHECK_FAILED,
			"login failed: the server offers no login with a "
			"password");
	else if (result == CURLE_OK || is_refusal)
		err_set(out, ERR_CHECK_FAILED, "%s", reply);
	else
		err_set(out, ERR_CHECK_FAILED, "%.150s%s",
			s->failure[0] ? s->failure : curl_easy_strerror(result),
			s->stage == STAGE_CONNECT &&
					result != CURLE_PEER_FAILED_VERIFICATION
				? "; check server: port 587 usually needs "
				  "smtp://, port 465 smtps://, and a local "
				  "server tls=none"
				: "");
	mail_mask_secrets(out->text);
}

static CURLcode perform_once(struct smtp *s)
{
	if (s->password)
		curl_easy_setopt(s->easy, CURLOPT_LOGIN_OPTIONS,
				 s->uses_challenge ? CHALLENGES : MECHANISMS);
	s->offset = 0;
	s->stage = STAGE_CONNECT;
	s->is_over = false;
	s->reply.text[0] = s->failure[0] = '\0';
	return curl_easy_perform(s->easy);
}

/* If both kinds of login fail, the first refusal is the result. */
static CURLcode perform(struct smtp *s)
{
	CURLcode result = perform_once(s);
	const struct err_text refusal = s->reply;
	const bool has_tried = s->stage == STAGE_LOGIN;

	if (result != CURLE_LOGIN_DENIED ||
	    !(s->offers_challenge || s->uses_challenge))
		return result;
	s->uses_challenge = !s->uses_challenge;
	result = perform_once(s);
	if (result == CURLE_OK || s->stage > STAGE_LOGIN)
		return result;
	s->uses_challenge = false;
	if (has_tried) {
		s->reply = refusal;
		s->stage = STAGE_LOGIN;
	}
	return result;
}

bool smtp_probe(struct smtp *s, struct err_text *reply)
{
	CURLcode result;

	smtp_disconnect(s);
	prepare(s);
	curl_easy_setopt(s->easy, CURLOPT_CONNECT_ONLY, 1L);
	curl_easy_setopt(s->easy, CURLOPT_TIMEOUT, CONNECT_S);
	result = perform(s);
	describe(s, result, reply);
	smtp_disconnect(s);
	return result == CURLE_OK;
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
	curl_easy_setopt(s->easy, CURLOPT_MAIL_RCPT, recipients);
	result = perform(s);
	curl_easy_setopt(s->easy, CURLOPT_MAIL_RCPT, NULL);
	curl_slist_free_all(recipients);
	outcome = classify(s, result);
	describe(s, result, reply);
	if (outcome != SMTP_SENT)
		smtp_disconnect(s);
	return outcome;
}
