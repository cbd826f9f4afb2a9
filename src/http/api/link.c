#include "http/api/link.h"

#include "base/arena.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define READ_BYTES (64u << 10)

struct link {
	struct ev_loop *loop;
	ev_io readable, writable;
	ev_prepare turn_end;
	struct buffer *in, *out;
	link_receiver *receive;
	void *arg;
};

static void flush(struct link *l)
{
	ssize_t n = 0;

	if (l->out->size > 0)
		n = send(l->writable.fd, l->out->data, l->out->size,
			 MSG_NOSIGNAL);
	if (n > 0)
		buffer_consume(l->out, (size_t)n);
	if (l->out->size > 0)
		ev_io_start(l->loop, &l->writable);
	else
		ev_io_stop(l->loop, &l->writable);
}

static void on_writable(struct ev_loop *loop, ev_io *w, int events)
{
	(void)loop;
	(void)events;
	flush(w->data);
}

static void on_turn_end(struct ev_loop *loop, ev_prepare *w, int events)
{
	(void)loop;
	(void)events;
	flush(w->data);
}

static void on_readable(struct ev_loop *loop, ev_io *w, int events)
{
	struct link *l = w->data;
	char piece[READ_BYTES], *line, *end;
	ssize_t n = recv(w->fd, piece, sizeof(piece), 0);

	(void)loop;
	(void)events;
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n <= 0) {
		l->receive(l->arg, NULL, 0);
		return;
	}
	buffer_add(l->in, piece, (size_t)n);
	if (!memchr(piece, '\n', (size_t)n))
		return;
	for (line = l->in->data; (end = strchr(line, '\n')); line = end + 1) {
		*end = '\0';
		l->receive(l->arg, line, (size_t)(end - line));
	}
	buffer_consume(l->in, (size_t)(line - l->in->data));
}

struct link *link_new(struct ev_loop *loop, int fd, link_receiver *receive,
		      void *arg)
{
	struct link *l = mem_alloc(sizeof(*l));

	l->loop = loop;
	l->receive = receive;
	l->arg = arg;
	l->in = buffer_new("", 0);
	l->out = buffer_new("", 0);
	ev_io_init(&l->readable, on_readable, fd, EV_READ);
	ev_io_init(&l->writable, on_writable, fd, EV_WRITE);
	ev_prepare_init(&l->turn_end, on_turn_end);
	l->readable.data = l->writable.data = l->turn_end.data = l;
	ev_io_start(loop, &l->readable);
	ev_prepare_start(loop, &l->turn_end);
	return l;
}

void link_free(struct link **link)
{
	struct link *l = *link;

	if (!l)
		return;
	ev_io_stop(l->loop, &l->readable);
	ev_io_stop(l->loop, &l->writable);
	ev_prepare_stop(l->loop, &l->turn_end);
	close(l->readable.fd);
	buffer_drop(&l->in);
	buffer_drop(&l->out);
	free(l);
	*link = NULL;
}

struct buffer *link_output(struct link *link)
{
	return link->out;
}
