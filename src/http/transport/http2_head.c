#include "http/transport/http2_head.h"

#include "base/arena.h"
#include "http/transport/http2_budget.h"

#include <microhttpd.h>
#include <stdlib.h>
#include <string.h>

#define FIELD_OVERHEAD_BYTES 32U /* RFC 9113 6.5.2 */

static bool charge(struct http2_head *h, size_t bytes)
{
	h->charged_bytes += bytes + FIELD_OVERHEAD_BYTES;
	return h->charged_bytes <= HTTP2_HEAD_BYTES;
}

bool http2_head_charge(struct http2_head *h, const struct field *field)
{
	return charge(h, field->name_size + field->value_size);
}

static size_t unescape_argument(char *text)
{
	for (char *plus = text; (plus = strchr(plus, '+'));)
		*plus = ' ';
	return MHD_http_unescape(text);
}

static bool split_target(struct http2_head *h)
{
	char *query = h->path;

	MHD_http_unescape(strsep(&query, "?"));
	for (char *value; (value = strsep(&query, "&"));) {
		char *name = strsep(&value, "=");
		const struct field argument = {
			name, unescape_argument(name), value,
			value ? unescape_argument(value) : 0};

		if (!charge(h, 0))
			return false;
		fields_add(&h->arguments, &argument);
	}
	return true;
}

static char *copy_value(struct http2_head *h, const struct field *header)
{
	h->line_bytes += header->value_size + 1;
	return mem_copy(header->value, header->value_size + 1);
}

/* A client may repeat :authority as Host. head_check() rejects a difference. */
static void add_host(struct http2_head *h, const char *value)
{
	const char *known = fields_find(&h->headers, "host");

	if (!known || strcasecmp(known, value) != 0)
		fields_add_text(&h->headers, "host", value);
}

bool http2_head_add(struct http2_head *h, struct field header)
{
	const size_t spaces = strspn(header.value, " \t");

	if (!http2_head_charge(h, &header))
		return false;
	header.value += spaces;
	header.value_size -= spaces;
	if (strcmp(header.name, ":path") == 0) {
		h->path = copy_value(h, &header);
		return split_target(h);
	}
	if (strcmp(header.name, ":method") == 0)
		h->verb = copy_value(h, &header);
	else if (strcmp(header.name, ":authority") == 0 ||
		 strcmp(header.name, "host") == 0)
		add_host(h, header.value);
	else if (header.name[0] != ':' && strcmp(header.name, "cookie") != 0)
		fields_add(&h->headers, &header);
	return true;
}

enum err http2_head_check(const struct http2_head *h, struct head *out,
			  struct err_text *text)
{
	struct field header;

	*out = (struct head){0};
	if (!h->path)
		out->fault = "the request has no path";
	for (size_t at = 0; fields_next(&h->headers, &at, &header);)
		head_add(out, header.name, header.value);
	return head_check(out, strcmp(h->verb, "POST") == 0, text);
}

size_t http2_head_memory(const struct http2_head *h)
{
	return h->line_bytes + h->headers.capacity + h->arguments.capacity;
}

void http2_head_clear(struct http2_head *h)
{
	free(h->verb);
	free(h->path);
	fields_clear(&h->headers);
	fields_clear(&h->arguments);
	*h = (struct http2_head){0};
}
