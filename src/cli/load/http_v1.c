/* HTTP/1.1 for the load generator: one exchange at a time. A response needs a
 * Content-Length, unless it is an event stream or an error. */
#include "base/arena.h"
#include "cli/load/http_connection.h"

#include <stdlib.h>
#include <string.h>

struct v1_session {
	struct buffer *request, *head;
	size_t left; /* of the response's body */
	bool is_sent, is_in_body, is_last;
};

static void open_session(struct http_connection *link)
{
	link->session = mem_alloc(sizeof(struct v1_session));
}

static void close_session(struct http_connection *link)
{
	struct v1_session *s = link->session;

	buffer_drop(&s->request);
	buffer_drop(&s->head);
	free(s);
}

static bool takes_request(const struct http_connection *link)
{
	const struct v1_session *s = link->session;

	return !link->exchanges && !s->is_last;
}

static void submit(struct http_connection *link, struct http_exchange *x)
{
	struct http_client_header headers[HTTP_CLIENT_HEADERS];
	const size_t count = http_exchange_headers(headers, link->device, x);
	struct v1_session *s = link->session;
	struct buffer *out = buffer_new("", 0);

	buffer_print(out, "%s %s HTTP/1.1\r\nhost: %s\r\n",
		     x->request ? "POST" : "GET", x->path,
		     link->device->site->authority);
	for (size_t i = 0; i < count; i++)
		buffer_print(out, "%s: %s\r\n", headers[i].name,
			     headers[i].value);
	if (x->request)
		buffer_print(out, "content-length: %zu\r\n", x->request->size);
	buffer_add_text(out, "\r\n");
	if (x->request)
		buffer_add_text(out, x->request->data);
	*s = (struct v1_session){.request = out, .head = buffer_new("", 0)};
}

static ssize_t output(struct http_connection *link, const uint8_t **data)
{
	struct v1_session *s = link->session;

	if (s->is_sent)
		buffer_drop(&s->request);
	if (!s->request)
		return s->is_last && !link->exchanges ? -1 : 0;
	s->is_sent = true;
	*data = (const uint8_t *)s->request->data;
	return (ssize_t)s->request->size;
}

static bool take_head(struct v1_session *s, struct http_exchange *x)
{
	static const char LENGTH[] = "\ncontent-length:";
	const char *head = s->head->data, *length = strcasestr(head, LENGTH);

	x->status = (unsigned)strtoul(head + strcspn(head, " "), NULL, 10);
	s->is_in_body = true;
	s->is_last = !length || strcasestr(head, "\nconnection: close");
	if (length)
		s->left = strtoul(length + strlen(LENGTH), NULL, 10);
	else
		s->left = x->status == 200 ? SIZE_MAX : 0;
	buffer_drop(&s->head);
	return s->left != SIZE_MAX || x->is_stream;
}

static bool take_body(struct http_connection *link, const uint8_t *data,
		      size_t size)
{
	struct v1_session *s = link->session;

	if (size > s->left)
		size = s->left;
	s->left -= size;
	if (!http_exchange_on_body(link, link->exchanges, data, size))
		return false;
	if (s->left == 0)
		http_exchange_on_end(link, link->exchanges, true);
	return true;
}

static bool input(struct http_connection *link, const uint8_t *data,
		  size_t size)
{
	static const char BLANK_LINE[] = "\r\n\r\n";
	struct v1_session *s = link->session;
	size_t rest;
	char *end;

	if (!link->exchanges || s->request)
		return false;
	if (s->is_in_body)
		return take_body(link, data, size);
	buffer_add(s->head, data, size);
	end = strstr(s->head->data, BLANK_LINE);
	if (!end)
		return s->head->size <= HTTP_CLIENT_RESPONSE_BYTES;
	*end = '\0';
	rest = s->head->size - (size_t)(end - s->head->data) -
	       strlen(BLANK_LINE);
	return take_head(s, link->exchanges) &&
	       take_body(link, data + size - rest, rest);
}

const struct http_protocol HTTP_CLIENT_V1 = {
	open_session, close_session, takes_request, submit, output, input};
