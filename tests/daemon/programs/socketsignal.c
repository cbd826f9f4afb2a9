/* An LD_PRELOAD library that sends the process a signal when it creates or
 * removes its admin socket. $BCAI_SIGNAL_AT_LISTEN and $BCAI_SIGNAL_AT_UNLINK
 * are the signal numbers. */
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

static void send_signal(const char *variable)
{
	const char *number = getenv(variable);

	if (number)
		kill(getpid(), (int)strtol(number, NULL, 10));
}

int listen(int fd, int n)
{
	int domain = 0;
	socklen_t size = sizeof(domain);

	getsockopt(fd, SOL_SOCKET, SO_DOMAIN, &domain, &size);
	if (domain == AF_UNIX)
		send_signal("BCAI_SIGNAL_AT_LISTEN");
	return (int)syscall(SYS_listen, fd, n);
}

int unlink(const char *name)
{
	const int failed = unlinkat(AT_FDCWD, name, 0);

	if (!failed && strstr(name, "admin.sock"))
		send_signal("BCAI_SIGNAL_AT_UNLINK");
	return failed;
}
