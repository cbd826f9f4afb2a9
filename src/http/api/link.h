/* Line-based socket connection to the admin server. */
#ifndef BCAI_HTTP_API_LINK_H
#define BCAI_HTTP_API_LINK_H

#include "http/buffer.h"

#include <ev.h>

struct link;

/* Callback for a received line, which is NUL-terminated and has no newline.
 * `line` is NULL if the server has disconnected; the callback must then free
 * the link. */
typedef void link_receiver(void *arg, const char *line, size_t size);

/* Takes ownership of `fd`, which must be non-blocking. */
struct link *link_new(struct ev_loop *loop, int fd, link_receiver *receive,
		      void *arg);
void link_free(struct link **link);
/* Returns the output buffer, which is sent at the end of the event-loop
 * iteration. */
struct buffer *link_output(struct link *link);

#endif
