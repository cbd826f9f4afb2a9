/* HTTP responses: the mapping from errors to status codes, and the common
 * headers. */
#include "http/server.h"

#include "base/assert.h"
#include "base/log.h"
#include "http/encoding.h"

/* Smaller responses take only a few packets, so compression would cost CPU
 * time without saving a round trip. */
#define GZIP_BYTES_MIN 4096u

#define CROWDED_RETRY_MS 5000U

static const struct {
	enum err code;
	unsigned status;
} STATUSES[] = {
	{ERR_OK, 200},
	{ERR_RPC_PARSE, 400},
	{ERR_RPC_REQUEST, 400},
	{ERR_RPC_PARAMS, 400},
	{ERR_HTTP_REQUEST, 400},
	{ERR_MALFORMED, 400},
	{ERR_PASS_REQUIRED, 401},
	{ERR_PASS_INVALID, 401},
	{ERR_PASS_EXPIRED, 401},
	{ERR_NO_ACCESS, 403},
	{ERR_RPC_FORBIDDEN, 403},
	{ERR_NOT_FOUND, 404},
	{ERR_HTTP_VERB, 405},
	{ERR_PRUNED, 410},
	{ERR_WITHHELD, 410},
	{ERR_RPC_TOO_LARGE, 413},
	{ERR_TOO_LARGE, 413},
	{ERR_HTTP_HOST, 421},
	{ERR_HTTP_LIMIT, 429},
	{ERR_RATE_LIMITED, 429},
	{ERR_RPC_INTERNAL, 500},
	{ERR_DATA_DAMAGED, 500},
	{ERR_IO, 500},
	{ERR_CHAIN_UNREACHABLE, 502},
	{ERR_CHAIN_WRONG_ID, 502},
	{ERR_CHAIN_ANSWER, 502},
	{ERR_CHAIN_REFUSED, 502},
	{ERR_NOT_READY, 503},
	{ERR_SHUTTING_DOWN, 503},
	{ERR_BUSY, 503},
	{ERR_RPC_BUSY, 503},
	{ERR_TIMEOUT, 504},
};

/* SPEC http 2 */
unsigned reply_status(enum err code)
{
	static const char UNKNOWN[] = "unknown_";

	for (size_t i = 0; i < sizeof(STATUSES) / sizeof(STATUSES[0]); i++) {
		if (STATUSES[i].code == code)
			return STATUSES[i].status;
	}
	return strncmp(error_name(code), UNKNOWN, strlen(UNKNOWN)) == 0 ? 404
									: 422;
}

void reply_header(struct request *r, const char *name, const char *value)
{
	fields_remove(&r->reply_headers, name);
	fields_add_text(&r->reply_headers, name, value);
}

static void reply_with(struct request *r, unsigned status, const char *type)
{
	struct fields *headers = &r->reply_headers;
	const bool is_private = r->connection->server->gate.is_private;
	const bool is_open_file = r->route->class == ROUTE_FILE &&
				  status < MHD_HTTP_BAD_REQUEST &&
				  r->ticket.kind == TICKET_NONE;

	assert(!r->status);
	r->status = status;
	fields_add_text(headers, "Content-Type", type);
	fields_add_text(headers, "Cache-Control",
			(is_private && !is_open_file) || r->ticket.is_identified
				? "private, no-store"
				: "no-cache");
	fields_add_text(headers, "X-Content-Type-Options", "nosniff");
	fields_add_text(headers, "Content-Security-Policy",
			"default-src 'none'; frame-ancestors 'none'");
	if (r->connection->server->tls)
		fields_add_text(headers, "Strict-Transport-Security",
				"max-age=31536000");
	/* There are no cookies and no sessions: only signatures authorise. */
	if (r->route->class != ROUTE_FILE && r->route->class != ROUTE_METRICS) {
		fields_add_text(headers, "Access-Control-Allow-Origin", "*");
		fields_add_text(
			headers, "Access-Control-Expose-Headers",
			is_private || status == MHD_HTTP_GONE
				? "ETag, Retry-After, WWW-Authenticate, Date"
				: "ETag, Retry-After");
	}
	gate_on_reply(r);
	request_resume(r);
}

void reply_empty(struct request *r, unsigned status, const char *type)
{
	reply_with(r, status, type);
	request_hold(r, NULL);
}

void reply_stream(struct request *r, const char *type, body_reader *read)
{
	reply_with(r, MHD_HTTP_OK, type);
	r->read = read;
}

static void reply_bytes(struct request *r, unsigned status, const char *type,
			struct buffer *body)
{
	const bool has_etag =
		status == MHD_HTTP_OK && strcmp(r->verb, "POST") != 0;
	const char *known = request_header(r, "If-None-Match");

	if (has_etag && known &&
	    (strstr(known, buffer_etag(body)) || strcmp(known, "*") == 0))
		status = MHD_HTTP_NOT_MODIFIED;
	reply_with(r, status, type);
	if (has_etag)
		reply_header(r, "ETag", buffer_etag(body));
	request_allow(r, body->size);
	request_hold(r, body);
}

void reply_encoded(struct request *r, const char *type, struct buffer *body,
		   const char *coding)
{
	reply_bytes(r, MHD_HTTP_OK, type, body);
	reply_header(r, "Vary", "Accept-Encoding");
	if (coding)
		reply_header(r, "Content-Encoding", coding);
}

void reply_body(struct request *r, unsigned status, const char *type,
		struct buffer *body)
{
	struct buffer *packed = NULL;

	if (status != MHD_HTTP_OK || body->size < GZIP_BYTES_MIN ||
	    r->route->class == ROUTE_METRICS) {
		reply_bytes(r, status, type, body);
		return;
	}
	if (request_accepts(r, "gzip"))
		packed = encoding_gzip(body, GZIP_FAST);
	reply_encoded(r, type, packed ? packed : body, packed ? "gzip" : NULL);
}

void reply_answer(void *r, const struct answer *answer)
{
	char seconds[16];

	reply_body(r, reply_status(answer->code), TYPE_JSON, answer->body);
	if (answer->retry_after_ms == 0)
		return;
	snprintf(seconds, sizeof(seconds), "%u",
		 (answer->retry_after_ms + 999) / 1000);
	reply_header(r, "Retry-After", seconds);
}

void reply_error(struct request *r, enum err code, const char *text,
		 uint32_t retry_after_ms)
{
	struct answer a = answer_of_error(code, text, retry_after_ms);

	reply_answer(r, &a);
	buffer_drop(&a.body);
}

void reply_crowded(struct request *r, enum err code)
{
	reply_error(r, code, "too many connections", CROWDED_RETRY_MS);
}

bool reply_has_body(const struct request *r)
{
	return (r->read || (r->held && r->held->size > 0)) &&
	       r->status != MHD_HTTP_NOT_MODIFIED &&
	       strcmp(r->verb, "HEAD") != 0;
}

void reply_on_queued(struct request *r)
{
	metrics_on_reply(r);
	log_debug(HTTP, "%s: %u", r->route->path, r->status);
	fields_clear(&r->reply_headers);
}
