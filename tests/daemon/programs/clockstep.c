/* For LD_PRELOAD: the clock of the day, moved by as many milliseconds as the
 * first eight bytes of the file named by BCAI_CLOCK_FILE say, at any time.
 * The next eight bytes select the result of adjtimex(), the third eight stop
 * the monotonic clock, and the fourth eight advance it; see lib/clock.py. */
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t *moved_ms;

__attribute__((constructor)) static void look_up(void)
{
	const char *path = getenv("BCAI_CLOCK_FILE");
	int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	void *map;

	if (fd < 0)
		return;
	map = mmap(NULL, 4 * sizeof(*moved_ms), PROT_READ, MAP_SHARED, fd, 0);
	if (map != MAP_FAILED)
		moved_ms = map;
	close(fd);
}

/* A stopped clock shows the latest time that any thread has read. */
static void stop_if_requested(struct timespec *now)
{
	static _Atomic int64_t latest_ns;
	const int64_t now_ns = (now->tv_sec * 1000000000) + now->tv_nsec;
	int64_t seen_ns = latest_ns;

	if (moved_ms && moved_ms[2] && seen_ns > 0) {
		now->tv_sec = seen_ns / 1000000000;
		now->tv_nsec = seen_ns % 1000000000;
		return;
	}
	while (seen_ns < now_ns &&
	       !atomic_compare_exchange_weak(&latest_ns, &seen_ns, now_ns))
		;
}

int clock_gettime(clockid_t clock, struct timespec *out)
{
	int failed = (int)syscall(SYS_clock_gettime, clock, out);
	int64_t ms = moved_ms ? *moved_ms : 0;

	if (!failed && clock == CLOCK_MONOTONIC) {
		out->tv_sec += moved_ms ? (time_t)(moved_ms[3] / 1000) : 0;
		stop_if_requested(out);
	}
	if (failed || ms == 0 ||
	    (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE))
		return failed;
	out->tv_sec += (time_t)(ms / 1000);
	out->tv_nsec += (long)(ms % 1000) * 1000000;
	if (out->tv_nsec < 0) {
		out->tv_nsec += 1000000000;
		out->tv_sec--;
	}
	if (out->tv_nsec >= 1000000000) {
		out->tv_nsec -= 1000000000;
		out->tv_sec++;
	}
	return 0;
}

/* Like chrony without `rtcsync`, it never clears STA_UNSYNC. */
int adjtimex(struct timex *state)
{
	enum { SYNCHRONISED, UNSYNCHRONISED, REFUSED };
	const int64_t mode = moved_ms ? moved_ms[1] : SYNCHRONISED;

	if (mode == REFUSED || state->modes != 0) {
		errno = EPERM;
		return -1;
	}
	state->status = STA_UNSYNC;
	state->maxerror = mode == UNSYNCHRONISED ? 16000000 : 500;
	return TIME_ERROR;
}

int gettimeofday(struct timeval *restrict out, void *restrict zone)
{
	struct timespec now;
	int failed = clock_gettime(CLOCK_REALTIME, &now);

	(void)zone;
	out->tv_sec = now.tv_sec;
	out->tv_usec = now.tv_nsec / 1000;
	return failed;
}

time_t time(time_t *out)
{
	struct timespec now;
	time_t seconds =
		clock_gettime(CLOCK_REALTIME, &now) == 0 ? now.tv_sec : -1;

	if (out)
		*out = seconds;
	return seconds;
}
