#include "net/system_calls.h"

#include "net/incoming.h"

#include <errno.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <zmq.h>

/* The labels set the symbols' names. C libraries differ in how they declare
 * these functions, so no definition under the usual name would match them all.
 */
int replaced_getsockopt(int fd, int level, int name, void *value,
			socklen_t *size) __asm__("getsockopt");
ssize_t replaced_send(int fd, const void *data, size_t size,
		      int flags) __asm__("send");
ssize_t replaced_recv(int fd, void *data, size_t size,
		      int flags) __asm__("recv");
int replaced_accept(int listener, struct sockaddr *address, socklen_t *size,
		    int flags) __asm__("accept4");

void *net_context_new(void)
{
	return zmq_ctx_new();
}

/* These pass every assertion on a pending error. */
static bool is_recoverable(int error)
{
	return error == 0 || error == ECONNREFUSED || error == ECONNRESET ||
	       error == ETIMEDOUT || error == EHOSTUNREACH ||
	       error == ENETUNREACH || error == ENETDOWN;
}

int replaced_getsockopt(int fd, int level, int name, void *value,
			socklen_t *size)
{
	const int result =
		(int)syscall(SYS_getsockopt, fd, level, name, value, size);

	if (result == 0 && level == SOL_SOCKET && name == SO_ERROR &&
	    *size == sizeof(int) && !is_recoverable(*(int *)value))
		*(int *)value = EHOSTUNREACH;
	return result;
}

ssize_t replaced_send(int fd, const void *data, size_t size, int flags)
{
	const ssize_t sent = sendto(fd, data, size, flags, NULL, 0);

	if (sent < 0 && (errno == EACCES || errno == EMSGSIZE ||
			 errno == EOPNOTSUPP || errno == ENOMEM))
		errno = EHOSTUNREACH;
	return sent;
}

ssize_t replaced_recv(int fd, void *data, size_t size, int flags)
{
	const ssize_t received = recvfrom(fd, data, size, flags, NULL, NULL);

	if (received < 0 && errno == ENOMEM)
		errno = ENOBUFS;
	return received;
}

int replaced_accept(int listener, struct sockaddr *address, socklen_t *size,
		    int flags)
{
	const int fd =
		(int)syscall(SYS_accept4, listener, address, size, flags);
	const int error = errno;

	if (!incoming_refuses(listener, fd)) {
		errno = error;
		return fd;
	}
	if (fd >= 0)
		close(fd);
	errno = ECONNABORTED;
	return -1;
}
