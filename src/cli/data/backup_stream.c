#include "cli/data/backup_stream.h"

#include "base/arena.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdalign.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* A long timeout, because the node's backup thread has a low priority and may
 * have to skip many pruned records. */
#define SILENCE_MS 300000u

struct backup_stream {
	int fd;
	uint64_t silence_ms;
	bool is_private;
	uint8_t room[BACKUP_ABOUT_BYTES_MAX];
};

static bool is_readable(int fd, uint64_t within_ms)
{
	struct pollfd p = {.fd = fd, .events = POLLIN};

	return poll(&p, 1, within_ms < INT_MAX ? (int)within_ms : INT_MAX) != 0;
}

/* The file descriptor that was passed with the next byte, or -1. */
static int receive_descriptor(int from)
{
	int fd = -1;
	alignas(struct cmsghdr) char room[CMSG_SPACE(sizeof(fd))];
	char blank;
	struct iovec data = {&blank, 1};
	struct msghdr m = {.msg_iov = &data,
			   .msg_iovlen = 1,
			   .msg_control = room,
			   .msg_controllen = sizeof(room)};
	const struct cmsghdr *c = recvmsg(from, &m, MSG_CMSG_CLOEXEC) == 1
					  ? CMSG_FIRSTHDR(&m)
					  : NULL;

	if (c && c->cmsg_type == SCM_RIGHTS &&
	    c->cmsg_len == CMSG_LEN(sizeof(fd)))
		memcpy(&fd, CMSG_DATA(c), sizeof(fd));
	return fd;
}

static enum err take_refusal(struct cli *cli, struct admin_error *error)
{
	json_t *unused;
	enum err e =
		admin_client_next(cli->client, cli->timeout_ms, &unused, error);

	json_decref(unused);
	return e ? e : admin_error_set(error, ERR_RPC_PARSE, NULL);
}

/* The line that follows the descriptor, or NULL. */
static json_t *take_response(struct cli *cli)
{
	struct bytes line;

	while (!admin_client_line(cli->client, &line)) {
		if (!is_readable(admin_client_fd(cli->client),
				 cli->timeout_ms) ||
		    admin_client_pump(cli->client))
			return NULL;
	}
	return json_loadb((const char *)line.data, line.size, 0, NULL);
}

/* Avoids admin_client_call, which would discard the passed descriptor. */
enum err backup_stream_open(struct backup_stream **out, struct cli *cli,
			    struct admin_error *error)
{
	const int node = admin_client_fd(cli->client);
	char first;
	int fd;

	*out = NULL;
	admin_client_request(cli->client, 1, "backup.stream", NULL);
	if (admin_client_flush(cli->client))
		return take_refusal(cli, error);
	if (!is_readable(node, cli->timeout_ms))
		return admin_error_set(error, ERR_TIMEOUT, NULL);
	if (recv(node, &first, 1, MSG_PEEK) != 1 || first != ' ')
		return take_refusal(cli, error);
	fd = receive_descriptor(node);
	if (fd < 0)
		return admin_error_set(
			error, ERR_IO,
			"a backup cannot be transferred over a forwarded "
			"socket; run this command on the node's machine");

	json_auto_t *response = take_response(cli);

	if (!response) {
		close(fd);
		return admin_error_set(error, ERR_TIMEOUT, NULL);
	}
	*out = mem_alloc(sizeof(**out));
	(*out)->is_private =
		json_get_flag(json_object_get(response, "result"), "private");
	(*out)->fd = fd;
	(*out)->silence_ms = cli->timeout_given ? cli->timeout_ms : SILENCE_MS;
	return ERR_OK;
}

bool backup_stream_is_private(const struct backup_stream *s)
{
	return s->is_private;
}

void backup_stream_close(struct backup_stream **s)
{
	if (*s)
		close((*s)->fd);
	free(*s);
	*s = NULL;
}

/* Into s->room. */
static enum err take(struct backup_stream *s, size_t size,
		     struct err_text *text)
{
	for (size_t done = 0; done < size;) {
		ssize_t n =
			recv(s->fd, s->room + done, size - done, MSG_DONTWAIT);

		if (n > 0)
			done += (size_t)n;
		else if (n == 0 || errno != EAGAIN)
			return err_set(text, ERR_UNREACHABLE,
				       "the node aborted the backup; see its "
				       "log for the cause");
		else if (!is_readable(s->fd, s->silence_ms))
			return err_set(text, ERR_TIMEOUT,
				       "the node stopped sending the backup");
	}
	return ERR_OK;
}

static enum err senseless(struct err_text *text)
{
	return err_set(text, ERR_DATA_NEWER,
		       "the node sent a backup in a format that this release "
		       "cannot read");
}

static enum err take_frame(struct backup_stream *s, struct backup_frame *frame,
			   struct err_text *text)
{
	enum err e = take(s, BACKUP_FRAME_BYTES, text);

	return e || backup_frame_read(frame, s->room) ? e : senseless(text);
}

enum err backup_stream_about(struct backup_stream *s, struct backup_about *out,
			     struct err_text *text)
{
	struct backup_frame frame = {BACKUP_END, 0};
	enum err e = take_frame(s, &frame, text);

	if (!e)
		e = frame.kind == BACKUP_ABOUT ? take(s, frame.size, text)
					       : senseless(text);
	if (!e && !backup_about_read(out, (struct bytes){s->room, frame.size}))
		e = senseless(text);
	return e;
}

enum err backup_stream_write(struct backup_stream *s, backup_sink *sink,
			     void *context, struct err_text *text)
{
	struct backup_frame frame = {BACKUP_ABOUT, 0};
	enum err e = ERR_OK;

	while (!e && frame.kind != BACKUP_END) {
		size_t size = BACKUP_FRAME_BYTES;

		if (frame.size == 0) {
			e = take_frame(s, &frame, text);
		} else {
			size = frame.size < sizeof(s->room) ? frame.size
							    : sizeof(s->room);
			frame.size -= size;
			e = take(s, size, text);
		}
		if (!e)
			e = sink(context, (struct bytes){s->room, size}, text);
	}
	/* The node closes its end when it is ready for the next backup. */
	if (!e)
		(void)is_readable(s->fd, s->silence_ms);
	return e;
}
