/* Validation of a request's headers (SPEC http 5), independent of any checks in
 * libmicrohttpd. It does no I/O. */
#ifndef BCAI_HTTP_TRANSPORT_HEAD_H
#define BCAI_HTTP_TRANSPORT_HEAD_H

#include "base/error.h"
#include "base/limits.h"

#include <stdbool.h>
#include <stdint.h>

/* Leaves space for the JSON-RPC envelope within one line on the admin
 * socket. */
#define HTTP_BODY_BYTES	  (LIMIT_RPC_LINE_BYTES - 1024u)
#define HTTP_HOST_BYTES	  256u
#define HTTP_PREFIX_BYTES 256u

#define HEAD_UNWANTED_BODY "only a POST request may have a body"

struct head {		   /* Starts zeroed. */
	const char *fault; /* NULL: no error so far */
	const char *host;  /* Borrowed. */
	uint64_t length;
	bool has_length, is_chunked;
};

void head_add(struct head *head, const char *name, const char *value);
/* Validate the head after its last header was added. Returns ERR_HTTP_REQUEST,
 * ERR_HTTP_HOST or ERR_RPC_TOO_LARGE on failure. */
enum err head_check(const struct head *head, bool may_have_body,
		    struct err_text *text) MUST_USE;

/* Returns the path of a request target. If the target is in absolute form
 * (RFC 9112 3.2.2), *host and *size are set to its authority. */
const char *target_path(const char *target, const char **host, size_t *size);
/* Returns true if `prefix` is a path such as /vote, of unreserved characters
 * and percent escapes, and shorter than HTTP_PREFIX_BYTES. */
bool is_path_prefix(const char *prefix);

/* Extract the name, without a final dot, from "name" or "name:port". Returns
 * false for any other form. */
bool host_name(char out[HTTP_HOST_BYTES], const char *host, size_t size);
/* Returns true if `name` is an IP address, localhost, or in `list`. */
bool host_is_listed(const char *name, const char *list);

#endif
