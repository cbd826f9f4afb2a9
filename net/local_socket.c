#include "net/local_socket.h"

#include "base/descriptors.h"
#include "base/hex.h"
#include "crypto/sign.h"

#include <errno.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define SCHEME	"ipc://@"
#define FLAGS	(SOCK_NONBLOCK | SOCK_CLOEXEC)
#define BACKLOG 16

struct local_name local_name_new(void)
{
	struct local_name name = {SCHEME "bcai-gov-"};
	uint8_t id[16];

	random_bytes(id, sizeof(id));
	hex_encode(name.endpoint + strlen(name.endpoint), id, sizeof(id));
	return name;
}

static socklen_t address_of(struct sockaddr_un *out,
			    const struct local_name *name)
{
	const char *path = name->endpoint + strlen(SCHEME);
	const size_t size = strlen(path) + 1;

	*out = (struct sockaddr_un){.sun_family = AF_UNIX};
	memcpy(out->sun_path + 1, path, size);
	return (socklen_t)(offsetof(struct sockaddr_un, sun_path) + size);
}

static int fail(int fd, int error)
{
	close(fd);
	errno = error;
	return -1;
}

int local_listen(const struct local_name *name)
{
	struct sockaddr_un address;
	const socklen_t size = address_of(&address, name);
	const int fd = socket(AF_UNIX, SOCK_STREAM | FLAGS, 0);

	if (fd >= 0 && (bind(fd, (struct sockaddr *)&address, size) != 0 ||
			listen(fd, BACKLOG) != 0))
		return fail(fd, errno);
	return fd;
}

int local_accept(int listener)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);
	const int fd = accept4(listener, NULL, NULL, FLAGS);

	if (fd >= 0 &&
	    (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 ||
	     peer.pid != getpid()))
		return fail(fd, EPERM);
	return fd;
}

int local_connect(const struct local_name *name)
{
	struct sockaddr_un address;
	const socklen_t size = address_of(&address, name);
	const int fd = socket(AF_UNIX, SOCK_STREAM | FLAGS, 0);

	if (descriptor_is_reserved(fd))
		return fail(fd, EMFILE);
	if (fd >= 0 && connect(fd, (struct sockaddr *)&address, size) != 0)
		return fail(fd, errno);
	return fd;
}

bool local_has_name(int fd, const struct local_name *name)
{
	struct sockaddr_un expected, actual;
	socklen_t size = sizeof(actual);

	return getsockname(fd, (struct sockaddr *)&actual, &size) == 0 &&
	       size == address_of(&expected, name) &&
	       memcmp(&actual, &expected, size) == 0;
}
