/* Handlers for the backup methods (SPEC backup 5). The node never opens a path
 * on behalf of a caller; it passes the caller a file descriptor to read
 * from. */
#include "admin/server/server.h"

#include "admin/json/json.h"

#include <errno.h>
#include <stdalign.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

/* The descriptor is sent with one space, which JSON allows before the
 * response. */
static bool send_descriptor(int to, int fd)
{
	alignas(struct cmsghdr) char room[CMSG_SPACE(sizeof(fd))] = {0};
	char blank = ' ';
	struct iovec data = {&blank, 1};
	struct msghdr m = {.msg_iov = &data,
			   .msg_iovlen = 1,
			   .msg_control = room,
			   .msg_controllen = sizeof(room)};
	struct cmsghdr *c = CMSG_FIRSTHDR(&m);

	c->cmsg_level = SOL_SOCKET;
	c->cmsg_type = SCM_RIGHTS;
	c->cmsg_len = CMSG_LEN(sizeof(fd));
	memcpy(CMSG_DATA(c), &fd, sizeof(fd));
	return sendmsg(to, &m, MSG_NOSIGNAL | MSG_DONTWAIT) == 1;
}

enum err rpc_BACKUP_STREAM_handler(struct rpc_call *call)
{
	const struct admin_conn *c = call->conn;
	bool is_private = false;
	int ends[2];
	enum err e;

	if (!call->id.present)
		return ERR_RPC_REQUEST;
	if (c->out_start != c->out_size)
		return err_set(&call->text, ERR_BUSY,
			       "this connection has unread responses; read "
			       "them before requesting a backup");
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
		return err_set(&call->text, ERR_IO,
			       "cannot create the backup stream: %s",
			       strerror(errno));
	e = call->server->backend->backup(call->server->ctx, ends[0],
					  &is_private, &call->text);
	if (e)
		close(ends[0]);
	else if (!send_descriptor(c->fd, ends[1]))
		e = err_set(&call->text, ERR_IO,
			    "cannot pass the backup stream to the caller: %s",
			    strerror(errno));
	close(ends[1]);
	call->result = json_object();
	json_put(call->result, "streaming", json_true());
	json_put(call->result, "private", json_boolean(is_private));
	return e;
}

enum err rpc_BACKUP_VERIFIED_handler(struct rpc_call *call)
{
	call->result = json_object();
	call->hint = "call backup.stream first";
	return call->server->backend->backup_verified(call->server->ctx,
						      &call->text);
}
