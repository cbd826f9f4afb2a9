/* Lines to and from the admin server, over a socket. */
#ifndef BCAI_HTTP_LINK_H
#define BCAI_HTTP_LINK_H

#include "http/buffer.h"

#include <ev.h>

struct link;

/* A line without its end, followed by a NUL. NULL: the server has gone, and the
 * receiver must free the link. */
typedef void link_receiver(void *arg, const char *line, size_t size);

/* Takes the non-blocking `fd`. */
struct link *link_new(struct ev_loop *loop, int fd, link_receiver *receive,
		      void *arg);
void link_free(struct link **link);
/* What is added to this buffer leaves when the loop's turn ends. */
struct buffer *link_output(struct link *link);

#endif
