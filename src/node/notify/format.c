#include "node/notify/format.h"

#include "admin/json/json.h"
#include "base/assert.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "base/user_agent.h"
#include "node/notify/message.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ELLIPSIS		"…"
#define DISCORD_SUPPRESS_EMBEDS 4
#define TRANSACTION_ID_BYTES	16u
#define NTFY_TITLE_BYTES	200u

/* --- Text --- */

/* Each list maps ASCII characters to their replacements and ends with {0}. */
struct escape {
	char from;
	const char *to;
};

static const struct escape VERBATIM[] = {{0}};
static const struct escape ENTITIES[] = {
	{'&', "&amp;"}, {'<', "&lt;"}, {'>', "&gt;"}, {0}};
static const struct escape DISCORD_MARKDOWN[] = {
	{'\\', "\\\\"}, {'*', "\\*"}, {'_', "\\_"}, {'~', "\\~"}, {'`', "\\`"},
	{'|', "\\|"},	{'[', "\\["}, {'<', "\\<"}, {0}};
/* Google Chat has no escape syntax. Its mentions and links begin with "<". */
static const struct escape GOOGLE_CHAT[] = {{'<', "＜"}, {'>', "＞"}, {0}};

static size_t character_size(const char *utf8)
{
	size_t size = 1;

	while ((utf8[size] & 0xc0) == 0x80)
		size++;
	return size;
}

/* The escaped text of a message. A text that is too long is cut between two
 * characters, never inside an escape sequence. */
static json_t *escaped_text(const json_t *message, const struct escape *escapes)
{
	const char *text = json_get_text(message, "text");
	char out[ALERT_TEXT_BYTES];
	size_t used = 0;

	for (; *text; text += character_size(text)) {
		const struct escape *e = escapes;
		size_t size;

		while (e->from && e->from != *text)
			e++;
		size = e->from ? strlen(e->to) : character_size(text);
		if (used + size + strlen(ELLIPSIS) > sizeof(out))
			return json_pack("s%+", out, used, ELLIPSIS);
		memcpy(out + used, e->from ? e->to : text, size);
		used += size;
	}
	return json_stringn(used ? out : "", used);
}

__attribute__((format(printf, 1, 2))) static char *printed(const char *format,
							   ...)
{
	va_list arguments;
	char *text;
	int size;

	va_start(arguments, format);
	size = vasprintf(&text, format, arguments);
	va_end(arguments);
	assert(size >= 0);
	return text;
}

/* --- URLs --- */

/* Remove a parameter from the query of `url`. Returns its value, which the
 * caller frees, or NULL. */
static char *take_parameter(char *url, const char *name)
{
	const size_t size = strlen(name);

	for (char *at = strchr(url, '?'); at; at = strchr(at + 1, '&')) {
		const char *value, *end;
		char *taken;

		if (strncmp(at + 1, name, size) != 0 || at[1 + size] != '=')
			continue;
		value = at + size + 2;
		end = value + strcspn(value, "&");
		taken = printed("%.*s", (int)(end - value), value);
		if (*end)
			memmove(at + 1, end + 1, strlen(end));
		else
			*at = '\0';
		return taken;
	}
	return NULL;
}

static void set_url(struct alert_request *r, char *url)
{
	free(r->url);
	r->url = url;
}

/* --- The formats --- */

/* Consumes `body`. */
static void set_json(struct alert_request *r, json_t *body)
{
	r->body = json_dumps(body, JSON_COMPACT);
	assert(r->body);
	r->headers[0] = printed("Content-Type: application/json");
	json_decref(body);
}

static void for_slack(struct alert_request *r, const json_t *message)
{
	set_json(r, json_pack("{so sb sb sb}", "text",
			      escaped_text(message, ENTITIES), "mrkdwn", false,
			      "unfurl_links", false, "unfurl_media", false));
}

/* Without wait=true, Discord reports success for a message that it does not
 * save. It requires this form of the User-Agent. */
static void for_discord(struct alert_request *r, const json_t *message)
{
	free(take_parameter(r->url, "wait"));
	set_url(r, printed("%s%cwait=true", r->url,
			   strchr(r->url, '?') ? '&' : '?'));
	set_json(r, json_pack("{so s{s[]} si}", "content",
			      escaped_text(message, DISCORD_MARKDOWN),
			      "allowed_mentions", "parse", "flags",
			      DISCORD_SUPPRESS_EMBEDS));
	r->headers[1] = printed("User-Agent: DiscordBot (%s, %s)", PACKAGE_NAME,
				PACKAGE_VERSION);
}

/* Google Chat rejects unknown fields. */
static void for_google_chat(struct alert_request *r, const json_t *message)
{
	set_json(r,
		 json_pack("{so}", "text", escaped_text(message, GOOGLE_CHAT)));
}

/* A homeserver ignores a request whose transaction ID it has seen with the same
 * access token, which several nodes may share. */
static void append_transaction_id(struct alert_request *r)
{
	static uint64_t count;
	char id[2 * TRANSACTION_ID_BYTES + 1];
	char *seed = printed("%llu %llu %s", (unsigned long long)++count,
			     (unsigned long long)network_time_ms(), r->body);
	const char *query = r->url + strcspn(r->url, "?");
	struct hash h;

	hash_bytes(&h, "bcai-gov/matrix-transaction/1", seed, strlen(seed));
	hex_encode(id, h.b, TRANSACTION_ID_BYTES);
	set_url(r, printed("%.*s%s%s%s", (int)(query - r->url), r->url,
			   query[-1] == '/' ? "" : "/", id, query));
	free(seed);
}

/* The type is m.text, because the default push rules silence m.notice. The
 * token is configured in the URL, where it is treated as a secret, and sent in
 * a header, because the specification deprecates the query parameter. */
static void for_matrix(struct alert_request *r, const json_t *message)
{
	char *token = take_parameter(r->url, "access_token");

	set_json(r, json_pack("{ss so s{}}", "msgtype", "m.text", "body",
			      escaped_text(message, VERBATIM), "m.mentions"));
	if (token)
		r->headers[1] = printed("Authorization: Bearer %s", token);
	append_transaction_id(r);
	r->is_put = true;
	free(token);
}

/* Without `html`, Hookshot would interpret `text` as Markdown. */
static void for_hookshot(struct alert_request *r, const json_t *message)
{
	set_json(r,
		 json_pack("{so so}", "text", escaped_text(message, VERBATIM),
			   "html", escaped_text(message, ENTITIES)));
}

/* 3 is ntfy's default priority, and 5 its highest. */
static int ntfy_priority(const json_t *message, const char *severity)
{
	if (strcmp(json_get_text(message, "status"), ALERT_MESSAGE_FIRING) != 0)
		return 3;
	if (strcmp(severity, "critical") == 0)
		return 5;
	return strcmp(severity, "warning") == 0 ? 4 : 3;
}

static void for_ntfy(struct alert_request *r, const json_t *message)
{
	const json_t *labels = json_object_get(message, "commonLabels");
	json_t *text = escaped_text(message, VERBATIM);
	char title[NTFY_TITLE_BYTES];

	snprintf(title, sizeof(title), "%s %s on %s",
		 json_get_text(labels, "alertname"),
		 json_get_text(message, "status"),
		 json_get_text(json_object_get(message, "commonAnnotations"),
			       "sender"));
	for (char *c = title; *c; c++) {
		if (*c < ' ' || *c > '~')
			*c = '?';
	}
	r->body = printed("%s", json_string_value(text));
	r->headers[0] = printed("Content-Type: text/plain; charset=utf-8");
	r->headers[1] = printed("X-Title: %s", title);
	r->headers[2] = printed(
		"X-Priority: %d",
		ntfy_priority(message, json_get_text(labels, "severity")));
	json_decref(text);
}

static const struct {
	const char *name;
	void (*build)(struct alert_request *r, const json_t *message);
} FORMATS[] = {
	{"slack", for_slack},
	{"discord", for_discord},
	{"google-chat", for_google_chat},
	{"matrix", for_matrix},
	{"hookshot", for_hookshot},
	{"ntfy", for_ntfy},
};

void alert_request_init(struct alert_request *r, const char *format,
			const char *url, const json_t *message)
{
	/* A fragment is never sent. */
	*r = (struct alert_request){
		.url = printed("%.*s", (int)strcspn(url, "#"), url)};
	for (size_t i = 0; i < sizeof(FORMATS) / sizeof(FORMATS[0]); i++) {
		if (format && strcmp(format, FORMATS[i].name) == 0) {
			FORMATS[i].build(r, message);
			return;
		}
	}
	set_json(r, json_deep_copy(message));
}

void alert_request_fini(struct alert_request *r)
{
	for (char **header = r->headers; *header; header++)
		free(*header);
	free(r->url);
	free(r->body);
}
