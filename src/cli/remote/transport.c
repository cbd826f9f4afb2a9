#include "cli/remote/transport.h"

#include "admin/json/json.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/files.h"
#include "base/json_bounds.h"
#include "base/user_agent.h"
#include "chain/http_handle.h"
#include "cli/remote/sse.h"

#include <curl/curl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define API_PREFIX	     "/api/"
#define ANSWER_BYTES_MAX     (32u << 20)
#define CA_BYTES_MAX	     (16u << 20)
#define CONNECT_MS	     10000L
#define POLL_MS		     1000u
#define HTTP_OK		     200
#define HTTP_UNAUTHORIZED    401
#define HTTP_TOO_MANY	     429
#define HTTP_BAD_GATEWAY     502
#define HTTP_GATEWAY_TIMEOUT 504
#define PASS_MS		     (UINT64_C(12) * 3600 * 1000)
#define RETRY_AFTER_MAX_S    86400

struct exchange {
	CURL *easy;
	char *body; /* Owned. */
	size_t size;
	size_t largest; /* `body` keeps its memory for the next response */
	char failure[CURL_ERROR_SIZE];
};

struct transport {
	char *base;  /* libcurl's; may have credentials for a reverse proxy */
	char *shown; /* `base` without credentials */
	const char *ca_file;
	struct curl_blob ca; /* Owned: the content of ca_file, or zeros. */
	struct curl_slist *headers;
	struct exchange calls; /* keeps its connection */
	bool may_recover;
	bool is_private; /* `private_site` is set */
	struct transport_site private_site;
	transport_key_source *keys; /* NULL: it signs no passes */
	void *keys_context;
};

/* --- Addresses --- */

static void cut_suffix(char *text, const char *suffix)
{
	const size_t size = strlen(text), cut = strlen(suffix);

	if (size > cut && strcmp(text + size - cut, suffix) == 0 &&
	    text[size - cut - 1] != '/')
		text[size - cut] = '\0';
}

static char *url_without(CURLU *url, CURLUPart one, CURLUPart other)
{
	char *text = NULL;

	curl_url_set(url, one, NULL, 0);
	curl_url_set(url, other, NULL, 0);
	if (curl_url_get(url, CURLUPART_URL, &text, CURLU_NO_DEFAULT_PORT))
		return NULL;
	cut_suffix(text, "/");
	cut_suffix(text, "/api");
	return text;
}

static bool take_address(struct transport *t, const char *address)
{
	CURLU *url = curl_url();

	if (!curl_url_set(url, CURLUPART_URL, address, CURLU_DEFAULT_SCHEME)) {
		t->base = url_without(url, CURLUPART_QUERY, CURLUPART_FRAGMENT);
		t->shown = url_without(url, CURLUPART_USER, CURLUPART_PASSWORD);
	}
	curl_url_cleanup(url);
	return t->base && t->shown && strncmp(t->base, "http", 4) == 0;
}

/* --- One exchange --- */

static size_t on_body(char *data, size_t one, size_t size, void *context)
{
	struct exchange *x = context;

	(void)one;
	if (size > ANSWER_BYTES_MAX - x->size)
		return 0;
	x->body = mem_grow(x->body, x->largest, x->size + size);
	if (x->largest < x->size + size)
		x->largest = x->size + size;
	memcpy(x->body + x->size, data, size);
	x->size += size;
	return size;
}

static void exchange_init(struct exchange *x, const struct transport *t)
{
	x->easy = http_handle_new();
	curl_easy_setopt(x->easy, CURLOPT_PROTOCOLS_STR, "http,https");
	curl_easy_setopt(x->easy, CURLOPT_USERAGENT, USER_AGENT);
	curl_easy_setopt(x->easy, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS);
	curl_easy_setopt(x->easy, CURLOPT_TCP_KEEPALIVE, 1L);
	curl_easy_setopt(x->easy, CURLOPT_ERRORBUFFER, x->failure);
	curl_easy_setopt(x->easy, CURLOPT_WRITEFUNCTION, on_body);
	curl_easy_setopt(x->easy, CURLOPT_WRITEDATA, x);
	if (t->ca_file) {
		curl_easy_setopt(x->easy, CURLOPT_CAINFO, t->ca_file);
		curl_easy_setopt(x->easy, CURLOPT_CAPATH, NULL);
	}
	if (t->ca.len > 0)
		curl_easy_setopt(x->easy, CURLOPT_CAINFO_BLOB, &t->ca);
}

static void exchange_fini(struct exchange *x)
{
	curl_easy_cleanup(x->easy);
	free(x->body);
}

static void write_query(FILE *url, const json_t *params)
{
	const json_t *value, *item;
	const char *name;
	char joint = '?';
	size_t i;

	json_object_foreach ((json_t *)(uintptr_t)params, name, value) {
		fprintf(url, "%c%s=%s", joint, name,
			json_get_text(params, name));
		json_array_foreach (value, i, item) {
			char *word = curl_easy_escape(
				NULL, json_string_value(item), 0);

			fprintf(url, "%s%s", i ? "," : "", word);
			curl_free(word);
		}
		joint = '&';
	}
}

static void aim(struct exchange *x, const struct transport *t,
		const char *prefix, const char *path, const json_t *query)
{
	char *url = NULL;
	size_t size;
	FILE *out = open_memstream(&url, &size);

	assert(out);
	fprintf(out, "%s%s%s", t->base, prefix, path);
	write_query(out, query);
	fclose(out);
	curl_easy_setopt(x->easy, CURLOPT_URL, url);
	free(url);
	x->size = 0;
}

static long status_of(const struct exchange *x)
{
	long status = 0;

	curl_easy_getinfo(x->easy, CURLINFO_RESPONSE_CODE, &status);
	return status;
}

static bool is_proxy_failure(long status)
{
	return status == HTTP_TOO_MANY ||
	       (status >= HTTP_BAD_GATEWAY && status <= HTTP_GATEWAY_TIMEOUT);
}

static bool is_transient(const struct exchange *x, CURLcode code)
{
	return code == CURLE_COULDNT_CONNECT || code == CURLE_GOT_NOTHING ||
	       code == CURLE_SEND_ERROR || code == CURLE_RECV_ERROR ||
	       code == CURLE_PARTIAL_FILE || code == CURLE_HTTP2 ||
	       code == CURLE_HTTP2_STREAM || is_proxy_failure(status_of(x));
}

/* A rate limit without Retry-After counts as one second. */
static uint32_t retry_after_ms(const struct exchange *x)
{
	curl_off_t seconds = 0;

	curl_easy_getinfo(x->easy, CURLINFO_RETRY_AFTER, &seconds);
	if (seconds <= 0)
		seconds = status_of(x) == HTTP_TOO_MANY ? 1 : 0;
	return 1000 * (uint32_t)(seconds < RETRY_AFTER_MAX_S
					 ? seconds
					 : RETRY_AFTER_MAX_S);
}

static enum err unreachable(struct admin_error *error,
			    const struct transport *t, const char *why,
			    const char *hint)
{
	admin_error_set(error, ERR_UNREACHABLE, NULL);
	snprintf(error->message, sizeof(error->message),
		 "cannot reach a node at %.200s: %s", t->shown, why);
	snprintf(error->hint, sizeof(error->hint), "%s",
		 hint ? hint
		      : "--node takes the address of the node's web app");
	return ERR_UNREACHABLE;
}

static enum err broke(struct admin_error *error, const struct transport *t,
		      const struct exchange *x, CURLcode code)
{
	const char *why = x->failure[0] ? x->failure : curl_easy_strerror(code);

	if (code == CURLE_OPERATION_TIMEDOUT)
		return admin_error_set(error, ERR_TIMEOUT, t->shown);
	if (code == CURLE_WRITE_ERROR) {
		struct err_text text;

		err_set(&text, ERR_CHECK_FAILED,
			"the node sent an invalid event, or a response longer "
			"than the limit of %u MiB; try another node",
			ANSWER_BYTES_MAX >> 20);
		return admin_error_set(error, ERR_CHECK_FAILED, text.text);
	}
	return unreachable(error, t, why,
			   code == CURLE_PEER_FAILED_VERIFICATION ||
					   code == CURLE_SSL_CACERT_BADFILE
				   ? "give the certificate to trust with "
				     "--ca-file, in PEM format"
				   : NULL);
}

static bool has_controls(const uint8_t *text)
{
	text += json_plain_prefix(text, strlen((const char *)text));
	for (; *text; text++) {
		if ((*text < ' ' && !strchr("\t\n", *text)) ||
		    (*text == 0xc2 && text[1] < 0xa0))
			return true;
	}
	return false;
}

/* Ledger texts never contain control characters. A node could use them to
 * overwrite terminal output that the user takes as proven. */
static bool is_printable(json_t *value)
{
	const char *name;
	json_t *part;
	size_t i;

	json_object_foreach (value, name, part) {
		if (has_controls((const uint8_t *)name) || !is_printable(part))
			return false;
	}
	json_array_foreach (value, i, part) {
		if (!is_printable(part))
			return false;
	}
	return !json_is_string(value) ||
	       !has_controls((const uint8_t *)json_string_value(value));
}

/* Join the lines, so that the node's text cannot pass for this program's
 * output. */
static void fold_lines(char *text)
{
	while ((text = strchr(text, '\n')))
		*text = ' ';
}

static enum err take_error(struct admin_error *error, const json_t *value)
{
	admin_error_take(error, json_object_get(value, "error"));
	fold_lines(error->message);
	fold_lines(error->hint);
	return error->code;
}

/* Take ownership of `value`, and return it as the result or as an error. */
static enum err take_value(json_t **result, json_t *value, bool is_error,
			   struct admin_error *error)
{
	enum err e = ERR_OK;

	if (!is_printable(value))
		e = admin_error_set(
			error, ERR_CHECK_FAILED,
			"the node's response contains control characters");
	else if (is_error)
		e = take_error(error, value);
	else
		*result = json_incref(value);
	json_decref(value);
	return e;
}

/* Some proxies also send an `error` object, but without a name. */
static bool is_node_error(const json_t *body)
{
	const json_t *error = json_object_get(body, "error");

	return json_get_text(json_object_get(error, "data"), "name")[0] != '\0';
}

static enum err take_answer(const struct transport *t, const struct exchange *x,
			    json_t **result, struct admin_error *error)
{
	const long status = status_of(x);
	struct err_text text;
	json_t *body;
	char why[64];

	if (json_bounds_check((struct bytes){(const uint8_t *)x->body, x->size},
			      JSON_BOUNDS_VALUES, "the node's response", &text))
		return admin_error_set(error, ERR_CHECK_FAILED, text.text);
	body = json_loadb(x->body, x->size, JSON_REJECT_DUPLICATES, NULL);
	if (status == HTTP_OK ? body != NULL : is_node_error(body))
		return take_value(result, body, status != HTTP_OK, error);
	json_decref(body);
	snprintf(why, sizeof(why),
		 "HTTP status %ld, and the body is not a node's response",
		 status);
	if (!is_proxy_failure(status))
		return unreachable(error, t, why, NULL);
	unreachable(error, t, why,
		    "a proxy limits requests or cannot reach the node; try "
		    "again later");
	error->retry_after_ms = retry_after_ms(x);
	return ERR_UNREACHABLE;
}

/* --- Read passes --- */

/* `pass` may be NULL. */
static struct curl_slist *new_headers(const char *pass)
{
	char line[sizeof(READ_PASS_HEADER ": ") + READ_PASS_CHARS];
	struct curl_slist *list =
		curl_slist_append(NULL, "Content-Type: application/json");

	list = curl_slist_append(list, "Expect:");
	if (!pass)
		return list;
	snprintf(line, sizeof(line), READ_PASS_HEADER ": %s", pass);
	return curl_slist_append(list, line);
}

/* The authority comes from the URL, never from the site, so that the pass is
 * useless anywhere else. */
static bool take_authority(struct read_pass_site *site, const char *address)
{
	char both[READ_PASS_AUTHORITY_BYTES + 1];
	CURLU *url = curl_url();
	char *host = NULL;
	char *port = NULL;
	int size = 0;

	if (!curl_url_set(url, CURLUPART_URL, address, 0) &&
	    (!curl_url_get(url, CURLUPART_HOST, &host, CURLU_PUNYCODE) ||
	     !curl_url_get(url, CURLUPART_HOST, &host, 0)) &&
	    !curl_url_get(url, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT))
		size = snprintf(both, sizeof(both), "%s:%s", host, port);
	curl_free(host);
	curl_free(port);
	curl_url_cleanup(url);
	return size > 0 && (size_t)size < sizeof(both) &&
	       read_pass_set_authority(site, both, (size_t)size);
}

static const char *header_of(const struct exchange *x, const char *name)
{
	struct curl_header *header;

	return curl_easy_header(x->easy, name, 0, CURLH_HEADER, -1, &header)
		       ? ""
		       : header->value;
}

static bool take_site(struct transport *t, const struct exchange *x)
{
	struct transport_site *s = &t->private_site;
	const time_t date = curl_getdate(header_of(x, "Date"), NULL);

	s->ahead_ms =
		date > 0 ? (int64_t)date * 1000 - (int64_t)clock_wall_ms() : 0;
	return take_authority(&s->site, t->base);
}

static bool read_challenge(struct transport *t, const struct exchange *x)
{
	return read_pass_parse_challenge(&t->private_site.site.genesis,
					 header_of(x, "WWW-Authenticate")) &&
	       take_site(t, x);
}

static bool take_challenge(struct transport *t, const struct exchange *x)
{
	if (status_of(x) != HTTP_UNAUTHORIZED || !read_challenge(t, x))
		return false;
	t->is_private = true;
	return true;
}

static enum err sign_pass(struct transport *t, const struct secret_key *key,
			  struct err_text *text)
{
	struct transport_site *s = &t->private_site;
	char pass[READ_PASS_CHARS + 1];
	const enum err e = read_pass_make(
		pass, key, &s->site, READ_PASS_SITE,
		clock_wall_ms() + (uint64_t)s->ahead_ms + PASS_MS, text);

	if (e)
		return e;
	s->key = key;
	curl_slist_free_all(t->headers);
	t->headers = new_headers(pass);
	curl_easy_setopt(t->calls.easy, CURLOPT_HTTPHEADER, t->headers);
	return ERR_OK;
}

/* A public site serves a withheld transaction to a pass of its signer. If no
 * key can be opened, the transaction remains withheld. */
static bool try_as_signer(struct transport *t, const struct exchange *x,
			  unsigned *attempts)
{
	const struct secret_key *key = NULL;
	struct err_text unused;

	return t->keys && !t->is_private && read_challenge(t, x) &&
	       !t->keys(t->keys_context, (*attempts)++, &key, &unused) && key &&
	       !sign_pass(t, key, &unused);
}

/* Sign a new pass if that can cure *error, and return whether to repeat the
 * request. `attempts` starts at 0 for each request. The site has not executed a
 * request that it refuses in this way. */
static bool renew_pass(struct transport *t, const struct exchange *x,
		       unsigned *attempts, struct admin_error *error)
{
	const bool is_challenged = take_challenge(t, x);
	const struct secret_key *key = NULL;
	struct err_text text = {""};
	enum err e;

	if (error->code == ERR_WITHHELD)
		return try_as_signer(t, x, attempts);
	if (!t->keys ||
	    (is_challenged ? *attempts > 0
			   : !t->is_private || error->code != ERR_NO_ACCESS))
		return false;
	do
		e = t->keys(t->keys_context, (*attempts)++, &key, &text);
	while (!e && key && !is_challenged && key == t->private_site.key);
	if (!e && key)
		e = sign_pass(t, key, &text);
	if (e) {
		admin_error_set(error, e, text.text);
	} else if (!key && is_challenged) {
		admin_error_set(error, ERR_PASS_REQUIRED, NULL);
		snprintf(error->message, sizeof(error->message),
			 "%.200s is for members only, and no key is selected",
			 t->shown);
		snprintf(error->hint, sizeof(error->hint),
			 "name your key with --read-as or BCAI_GOV_READ_AS; "
			 "`bcai-gov key list` shows your keys");
	}
	return !e && key;
}

void transport_use_keys(struct transport *t, transport_key_source *source,
			void *context)
{
	t->keys = source;
	t->keys_context = context;
}

static enum err lend_key(void *key, unsigned attempt,
			 const struct secret_key **out, struct err_text *text)
{
	(void)text;
	*out = attempt == 0 ? key : NULL;
	return ERR_OK;
}

void transport_use_key(struct transport *t, struct secret_key *key)
{
	transport_use_keys(t, lend_key, key);
}

const struct transport_site *transport_private_site(const struct transport *t)
{
	return t->is_private ? &t->private_site : NULL;
}

/* --- Calls --- */

/* libcurl would read the file without a limit. It still reports a file that
 * cannot be opened, when it connects. */
static enum err read_ca_file(struct transport *t, struct err_text *text)
{
	struct err_text why;
	uint8_t *data;
	size_t size;
	enum err e;

	if (!t->ca_file || strncmp(t->base, "https:", 6) != 0)
		return ERR_OK;
	e = file_read_once(&data, &size, t->ca_file, CA_BYTES_MAX, &why);
	if (e == ERR_TOO_LARGE || e == ERR_NO_MEMORY)
		return err_set(text, e, "%s", why.text);
	if (!e)
		t->ca = (struct curl_blob){data, size, CURL_BLOB_NOCOPY};
	return ERR_OK;
}

enum err transport_new(struct transport **out, const char *address,
		       const char *ca_file, struct err_text *text)
{
	struct transport *t = mem_alloc(sizeof(*t));
	enum err e;

	curl_global_init(CURL_GLOBAL_DEFAULT);
	t->ca_file = ca_file;
	/* A bare word is probably the command name, after `--node $VAR` with an
	 * empty variable. */
	if (strpbrk(address, ".:") && take_address(t, address))
		e = read_ca_file(t, text);
	else
		e = err_set(text, ERR_USAGE,
			    "invalid node address; expected a URL such as "
			    "https://vote.example.org");
	t->headers = new_headers(NULL);
	exchange_init(&t->calls, t);
	curl_easy_setopt(t->calls.easy, CURLOPT_HTTPHEADER, t->headers);
	if (e)
		transport_free(&t);
	*out = t;
	return e;
}

void transport_free(struct transport **t)
{
	if (!*t)
		return;
	exchange_fini(&(*t)->calls);
	curl_slist_free_all((*t)->headers);
	free((*t)->ca.data);
	curl_free((*t)->base);
	curl_free((*t)->shown);
	curl_global_cleanup();
	free(*t);
	*t = NULL;
}

const char *transport_url(const struct transport *t)
{
	return t->shown;
}

static enum err perform(struct transport *t, uint64_t timeout_ms,
			json_t **result, struct admin_error *error)
{
	struct exchange *x = &t->calls;
	CURLcode code;

	*result = NULL;
	curl_easy_setopt(x->easy, CURLOPT_TIMEOUT_MS, (long)timeout_ms);
	code = curl_easy_perform(x->easy);
	t->may_recover = is_transient(x, code);
	return code ? broke(error, t, x, code)
		    : take_answer(t, x, result, error);
}

static enum err call_once(struct transport *t, const char *method,
			  const json_t *params, uint64_t timeout_ms,
			  json_t **result, struct admin_error *error)
{
	char *body = params ? json_dumps(params, JSON_COMPACT) : NULL;
	enum err e;

	aim(&t->calls, t, API_PREFIX, method, NULL);
	curl_easy_setopt(t->calls.easy, CURLOPT_POSTFIELDS, body ? body : "{}");
	e = perform(t, timeout_ms, result, error);
	free(body);
	return e;
}

enum err transport_call(struct transport *t, const char *method,
			const json_t *params, uint64_t timeout_ms,
			json_t **result, struct admin_error *error)
{
	unsigned attempts = 0;

	while (call_once(t, method, params, timeout_ms, result, error)) {
		if (!renew_pass(t, &t->calls, &attempts, error))
			return error->code;
	}
	return ERR_OK;
}

/* The first request, without a pass, returns the time of the site's clock. */
enum err transport_get(struct transport *t, const char *route,
		       const struct secret_key *key, const struct hash *genesis,
		       uint64_t timeout_ms, json_t **result,
		       struct admin_error *error)
{
	struct exchange *x = &t->calls;
	struct err_text text = {""};
	enum err e;

	curl_easy_setopt(x->easy, CURLOPT_HTTPGET, 1L);
	aim(x, t, "", route, NULL);
	e = perform(t, timeout_ms, result, error);
	if (e != ERR_PASS_REQUIRED || !take_site(t, x))
		return e;
	t->private_site.site.genesis = *genesis;
	e = sign_pass(t, key, &text);
	if (e)
		return admin_error_set(error, e, text.text);
	aim(x, t, "", route, NULL);
	return perform(t, timeout_ms, result, error);
}

bool transport_may_recover(const struct transport *t)
{
	return t->may_recover;
}

/* --- Events --- */

struct stream {
	const struct transport *transport;
	struct exchange exchange; /* Its body is used only for errors. */
	CURLM *multi;
	struct sse sse;
	struct curl_slist *headers; /* a copy, because a pass can be renewed */
	json_t *events;		    /* not yet delivered */
	bool ended;
	CURLcode code; /* result, once `ended` */
};

static size_t on_events(char *data, size_t one, size_t size, void *context)
{
	struct stream *s = context;

	if (status_of(&s->exchange) != HTTP_OK)
		return on_body(data, one, size, &s->exchange);
	return sse_read(&s->sse, s->events,
			(struct bytes){(uint8_t *)data, size})
		       ? size
		       : 0;
}

static enum err why_ended(const struct stream *s, struct admin_error *error)
{
	json_t *none;

	if (status_of(&s->exchange) == HTTP_OK && s->code != CURLE_WRITE_ERROR)
		return unreachable(error, s->transport,
				   "the connection was closed", NULL);
	return s->code ? broke(error, s->transport, &s->exchange, s->code)
		       : take_answer(s->transport, &s->exchange, &none, error);
}

/* Wait until the stream is open and at least `events` events are queued. */
static enum err await(struct stream *s, size_t events, uint64_t timeout_ms,
		      struct admin_error *error)
{
	const uint64_t until_ms = clock_mono_ms() + timeout_ms;

	while (status_of(&s->exchange) != HTTP_OK ||
	       json_array_size(s->events) < events) {
		const uint64_t now = clock_mono_ms();
		const CURLMsg *end;
		int count;

		if (s->ended)
			return why_ended(s, error);
		if (now >= until_ms)
			return admin_error_set(error, ERR_TIMEOUT, NULL);
		curl_multi_poll(s->multi, NULL, 0,
				(int)(until_ms - now < POLL_MS ? until_ms - now
							       : POLL_MS),
				NULL);
		curl_multi_perform(s->multi, &count);
		end = curl_multi_info_read(s->multi, &count);
		s->ended = end != NULL;
		s->code = end ? end->data.result : CURLE_OK;
	}
	return ERR_OK;
}

static enum err stream_next(void *context, uint64_t timeout_ms, json_t **params,
			    struct admin_error *error)
{
	struct stream *s = context;
	enum err e = await(s, 1, timeout_ms, error);
	json_t *event;

	if (e)
		return e;
	event = json_incref(json_array_get(s->events, 0));
	json_array_remove(s->events, 0);
	e = take_value(&event, event, !json_object_get(event, "type"), error);
	/* Callers reconnect after this error, and then sign a new pass. */
	if (e == ERR_PASS_EXPIRED)
		return unreachable(error, s->transport,
				   "the connection was closed", NULL);
	if (!e)
		*params = json_pack("{so}", "event", event);
	return e;
}

static void stream_close(void *context)
{
	struct stream *s = context;

	curl_multi_remove_handle(s->multi, s->exchange.easy);
	exchange_fini(&s->exchange);
	curl_multi_cleanup(s->multi);
	curl_slist_free_all(s->headers);
	json_decref(s->events);
	free(s);
}

static struct stream *stream_open(struct transport *t, const json_t *params)
{
	struct stream *s = mem_alloc(sizeof(*s));

	s->transport = t;
	s->events = json_array();
	s->multi = curl_multi_init();
	for (const struct curl_slist *h = t->headers; h; h = h->next) {
		if (strstr(h->data, READ_PASS_HEADER) == h->data)
			s->headers = curl_slist_append(s->headers, h->data);
	}
	exchange_init(&s->exchange, t);
	aim(&s->exchange, t, API_PREFIX, "events", params);
	curl_easy_setopt(s->exchange.easy, CURLOPT_HTTPHEADER, s->headers);
	curl_easy_setopt(s->exchange.easy, CURLOPT_WRITEFUNCTION, on_events);
	curl_easy_setopt(s->exchange.easy, CURLOPT_WRITEDATA, s);
	curl_multi_add_handle(s->multi, s->exchange.easy);
	return s;
}

enum err transport_subscribe(struct transport *t, struct admin_client **out,
			     const json_t *params, uint64_t timeout_ms,
			     struct admin_error *error)
{
	unsigned attempts = 0;
	bool is_renewed;

	do {
		struct stream *s = stream_open(t, params);
		const enum err e = await(s, 0, timeout_ms, error);

		t->may_recover = is_transient(&s->exchange, s->code);
		if (!e) {
			*out = admin_client_of_stream(&(struct admin_stream){
				s, stream_next, stream_close});
			return ERR_OK;
		}
		is_renewed = renew_pass(t, &s->exchange, &attempts, error);
		stream_close(s);
	} while (is_renewed);
	return error->code;
}
