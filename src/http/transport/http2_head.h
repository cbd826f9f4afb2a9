/* The head of an HTTP/2 request, in the form that libmicrohttpd gives to a head
 * of HTTP/1: with a Host header, and with its target split and unescaped. */
#ifndef BCAI_HTTP_TRANSPORT_HTTP2_HEAD_H
#define BCAI_HTTP_TRANSPORT_HTTP2_HEAD_H

#include "http/fields.h"
#include "http/transport/head.h"

struct http2_head { /* Starts zeroed. */
	char *verb, *path;
	struct fields headers, arguments;
	size_t charged_bytes; /* as in SETTINGS_MAX_HEADER_LIST_SIZE */
	size_t line_bytes;    /* of `verb` and `path` */
};

/* Count a field without storing it. Returns false if the head is too large. */
bool http2_head_charge(struct http2_head *h, const struct field *field);
/* Count and store a header that nghttp2 has validated. */
bool http2_head_add(struct http2_head *h, struct field header);
/* Validate the complete head. Returns the errors of head_check(). */
enum err http2_head_check(const struct http2_head *h, struct head *out,
			  struct err_text *text) MUST_USE;
size_t http2_head_memory(const struct http2_head *h);
void http2_head_clear(struct http2_head *h);

#endif
