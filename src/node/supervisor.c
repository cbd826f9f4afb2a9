#include "node/supervisor.h"

#include "base/log.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

void supervisor_report_started(void)
{
	static const char MESSAGE[] = "READY=1";
	const char *name = getenv("NOTIFY_SOCKET");
	struct sockaddr_un to = {.sun_family = AF_UNIX};
	const size_t size = name ? strlen(name) : 0;
	int fd;

	if (size == 0 || size > sizeof(to.sun_path))
		return;
	memcpy(to.sun_path, name, size);
	if (name[0] == '@')
		to.sun_path[0] = '\0';
	fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	if (fd < 0 ||
	    sendto(fd, MESSAGE, strlen(MESSAGE), MSG_NOSIGNAL,
		   (const struct sockaddr *)&to,
		   (socklen_t)(offsetof(struct sockaddr_un, sun_path) + size)) <
		    0)
		log_warn(NODE, "failed to notify the service manager: %s",
			 strerror(errno));
	if (fd >= 0)
		close(fd);
}
