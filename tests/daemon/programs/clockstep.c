/* Clocks that a test controls, for LD_PRELOAD. BCAI_CLOCK_FILE names the file
 * with their settings, which lib/clock.py can change at any time. */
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

#define NS_PER_MS INT64_C(1000000)
#define NS_PER_S  INT64_C(1000000000)

/* A clock shows the real time plus its offset, but at most its limit. A limit
 * of 0 is no limit. Fields beyond the end of a short file are 0. */
struct settings {
	_Atomic int64_t wall_offset_ms;
	_Atomic int64_t synchronisation; /* selects the result of adjtimex() */
	_Atomic int64_t wall_limit_ms;
	_Atomic int64_t monotonic_offset_ns;
	_Atomic int64_t monotonic_limit_ns;
};

static const struct settings REAL_TIME;
static const struct settings *settings = &REAL_TIME;

__attribute__((constructor)) static void look_up(void)
{
	const char *path = getenv("BCAI_CLOCK_FILE");
	int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	void *map;

	if (fd < 0)
		return;
	map = mmap(NULL, sizeof(*settings), PROT_READ, MAP_SHARED, fd, 0);
	if (map != MAP_FAILED)
		settings = map;
	close(fd);
}

static int64_t at_most(int64_t time_ns, int64_t limit_ns)
{
	return limit_ns != 0 && time_ns > limit_ns ? limit_ns : time_ns;
}

/* Both clocks read the limit first, because a test corrects the offset before
 * it lifts the limit. */
static int64_t wall_ns(int64_t real_ns)
{
	const int64_t limit_ns = settings->wall_limit_ms * NS_PER_MS;

	return at_most(real_ns + (settings->wall_offset_ms * NS_PER_MS),
		       limit_ns);
}

/* The result never decreases, even if a limit is written after its time. */
static int64_t monotonic_ns(int64_t real_ns)
{
	static _Atomic int64_t latest_ns;
	const int64_t limit_ns = settings->monotonic_limit_ns;
	const int64_t now_ns =
		at_most(real_ns + settings->monotonic_offset_ns, limit_ns);
	int64_t seen_ns = latest_ns;

	while (seen_ns < now_ns &&
	       !atomic_compare_exchange_weak(&latest_ns, &seen_ns, now_ns))
		;
	return seen_ns < now_ns ? now_ns : seen_ns;
}

int clock_gettime(clockid_t clock, struct timespec *out)
{
	const int failed = (int)syscall(SYS_clock_gettime, clock, out);

	if (failed)
		return failed;

	int64_t ns = (out->tv_sec * NS_PER_S) + out->tv_nsec;

	if (clock == CLOCK_MONOTONIC)
		ns = monotonic_ns(ns);
	else if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)
		ns = wall_ns(ns);
	out->tv_sec = ns / NS_PER_S;
	out->tv_nsec = ns % NS_PER_S;
	return 0;
}

/* Like chrony without `rtcsync`, it never clears STA_UNSYNC. */
int adjtimex(struct timex *state)
{
	enum { SYNCHRONISED, UNSYNCHRONISED, REFUSED };
	const int64_t mode = settings->synchronisation;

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
