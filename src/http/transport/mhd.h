/* Adapter for the request parsers of libmicrohttpd 0.9 and 1.0.
 *
 * Both versions have the same soname, so a binary that was built with one may
 * run with the other. The version is therefore checked at run time. */
#ifndef BCAI_HTTP_TRANSPORT_MHD_H
#define BCAI_HTTP_TRANSPORT_MHD_H

#include "http/transport/head.h"

#include <microhttpd.h>

/* The value of MHD_OPTION_STRICT_FOR_CLIENT that every server must set. */
int mhd_strictness(void);

/* The callback for MHD_OPTION_URI_LOG_CALLBACK that every server must set. It
 * keeps versions up to 1.0.2 from parsing cookies, and logs nothing. */
void *mhd_skip_cookies(void *arg, const char *target,
		       struct MHD_Connection *mhd);

/* The memory that a connection needs for a browser's request with 8 KiB of
 * cookies. */
size_t mhd_large_buffer_bytes(void);

/* The size in bytes of the current request's head. */
size_t mhd_head_size(struct MHD_Connection *mhd);

/* Read the headers of the current request into `out` and validate them
 * (SPEC http 5). Returns the errors of head_check(). After an error the
 * connection must be closed, because the end of the body is unknown.
 *
 * `verb` must be the pointer that the library passed to the request handler. */
enum err mhd_check_head(struct head *out, struct MHD_Connection *mhd,
			const char *verb, struct err_text *text) MUST_USE;

#endif
