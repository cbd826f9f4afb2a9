/* An LD_PRELOAD library that measures the iterations of a node's event loop.
 *
 * The file $BCAI_PAUSE_FILE has one 64-bit number: the most nanoseconds of CPU
 * time that the main thread has used between two waits for events. The reader
 * resets it. CPU time hardly depends on the machine's other load, but omits
 * waits for the disk. */
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

/* NULL in every other thread. */
static _Thread_local volatile uint64_t *longest_ns;
static uint64_t woke_ns;

static uint64_t thread_ns(void)
{
	struct timespec now = {0};

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
	return ((uint64_t)now.tv_sec * 1000000000U) + (uint64_t)now.tv_nsec;
}

__attribute__((constructor)) static void map_file(void)
{
	const char *path = getenv("BCAI_PAUSE_FILE");
	const int fd = path ? open(path, O_RDWR | O_CLOEXEC) : -1;

	if (fd < 0)
		return;

	void *page = mmap(NULL, sizeof(*longest_ns), PROT_READ | PROT_WRITE,
			  MAP_SHARED, fd, 0);

	longest_ns = page == MAP_FAILED ? NULL : page;
	close(fd);
}

int epoll_wait(int epfd, struct epoll_event *events, int maxevents, int timeout)
{
	if (!longest_ns)
		return epoll_pwait(epfd, events, maxevents, timeout, NULL);

	const uint64_t used_ns = thread_ns() - woke_ns;

	if (used_ns > *longest_ns)
		*longest_ns = used_ns;

	const int count = epoll_pwait(epfd, events, maxevents, timeout, NULL);

	woke_ns = thread_ns();
	return count;
}
