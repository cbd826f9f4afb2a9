/* The checks of a request's head (SPEC http 5), applied whether or not
 * libmicrohttpd has them too. No I/O. */
#ifndef BCAI_HTTP_HEAD_H
#define BCAI_HTTP_HEAD_H

#include "base/error.h"
#include "base/limits.h"

#include <stdbool.h>
#include <stdint.h>

/* Leaves room for the call around it in one line of the admin socket. */
#define HTTP_BODY_BYTES (LIMIT_RPC_LINE_BYTES - 1024u)
#define HTTP_HOST_BYTES 256u

struct head {		   /* Zeroed at first. */
	const char *fault; /* NULL: none so far */
	const char *host;  /* Borrowed. */
	uint64_t length;
	bool has_length, is_chunked;
};

void head_add(struct head *head, const char *name, const char *value);
/* After the last field. ERR_HTTP_REQUEST, ERR_HTTP_HOST, ERR_RPC_TOO_LARGE. */
enum err head_check(const struct head *head, bool may_have_body,
		    struct err_text *text) MUST_USE;

/* The name in "name" or "name:port"; false for any other form. */
bool host_name(char out[HTTP_HOST_BYTES], const char *host, size_t size);
/* An address, localhost, or a name of the list. */
bool host_is_listed(const char *name, const char *list);

#endif
