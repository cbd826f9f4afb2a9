/* HTTP responses: the mapping from errors to status codes, and the common
 * headers. */
#include "http/server.h"

#include "base/assert.h"
#include "http/encoding.h"

/* Smaller responses take only a few packets, so compression would cost CPU
 * time without saving a round trip. */
#define GZIP_BYTES_MIN 4096u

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
	const char *old = MHD_get_response_header(r->response, name);

	if (old)
		MHD_del_response_header(r->response, name, old);
	MHD_add_response_header(r->response, name, value);
}

void reply_with(struct request *r, unsigned status, const char *type,
		struct MHD_Response *response)
{
	const bool is_private = r->connection->server->gate.is_private;
	const bool is_open_file = r->route->class == ROUTE_FILE &&
				  status < MHD_HTTP_BAD_REQUEST &&
				  r->ticket.kind == TICKET_NONE;

	assert(response && !r->response);
	r->status = status;
	r->response = response;
	MHD_add_response_header(response, "Content-Type", type);
	MHD_add_response_header(
		response, "Cache-Control",
		is_private && !is_open_file ? "private, no-store" : "no-cache");
	MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
	MHD_add_response_header(response, "Content-Security-Policy",
				"default-src 'none'; frame-ancestors 'none'");
	if (r->connection->server->tls)
		MHD_add_response_header(response, "Strict-Transport-Security",
					"max-age=31536000");
	/* There are no cookies and no sessions: only signatures authorise. */
	if (r->route->class != ROUTE_FILE && r->route->class != ROUTE_METRICS) {
		MHD_add_response_header(response, "Access-Control-Allow-Origin",
					"*");
		MHD_add_response_header(
			response, "Access-Control-Expose-Headers",
			is_private ? "ETag, Retry-After, WWW-Authenticate, Date"
				   : "ETag, Retry-After");
	}
	gate_on_reply(r);
	connection_resume(r->connection);
}

void reply_empty(struct request *r, unsigned status, const char *type)
{
	reply_with(r, status, type,
		   MHD_create_response_from_buffer(0, NULL,
						   MHD_RESPMEM_PERSISTENT));
}

static void drop_body(void *arg)
{
	struct buffer *body = arg;

	buffer_drop(&body);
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
	reply_with(
		r, status, type,
		MHD_create_response_from_buffer_with_free_callback_cls(
			body->size, body->data, drop_body, buffer_share(body)));
	r->has_body = body->size > 0 && status != MHD_HTTP_NOT_MODIFIED;
	if (has_etag)
		reply_header(r, "ETag", buffer_etag(body));
	connection_allow(r->connection, body->size);
	connection_hold(r->connection, body);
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
