/* Filter that makes a program write coverage data only for the object files
 * that it has executed.
 *
 * libgcov rewrites the .gcda file of every object at exit. bcai-gov has more
 * than 500 objects, and the process tests run it thousands of times, so those
 * writes cost about as much as the commands themselves. The filter postpones
 * the registration of each object with libgcov until its counters are needed,
 * and leaves out the objects whose counters are all zero. The totals do not
 * change.
 *
 * scripts/check links this file with --wrap for the four functions below. It
 * needs GCC 12 or later, and must be compiled without --coverage. */
#include <pthread.h>
#include <stddef.h>
#include <sys/types.h>

#define OBJECTS_MAX 4096

struct gcov_info;

/* Declared in GCC's <gcov.h>, which clang-tidy cannot find. */
void info_to_gcda(const struct gcov_info *info,
		  void (*filename)(const char *, void *),
		  void (*dump)(const void *, unsigned, void *),
		  void *(*allocate)(unsigned, void *),
		  void *argument) __asm__("__gcov_info_to_gcda");

void real_init(struct gcov_info *info) __asm__("__real___gcov_init");
void real_exit(void) __asm__("__real___gcov_exit");
void real_dump(void) __asm__("__real___gcov_dump");
pid_t real_fork(void) __asm__("__real___gcov_fork");
void filter_init(struct gcov_info *info) __asm__("__wrap___gcov_init");
void filter_exit(void) __asm__("__wrap___gcov_exit");
void filter_dump(void) __asm__("__wrap___gcov_dump");
pid_t filter_fork(void) __asm__("__wrap___gcov_fork");

/* The objects that are not registered with libgcov yet. */
static struct {
	struct gcov_info *info;
	size_t initial_size;
} pending[OBJECTS_MAX];
static size_t pending_count;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void ignore_filename(const char *name, void *size)
{
	(void)name;
	(void)size;
}

static void add_length(const void *data, unsigned length, void *size)
{
	(void)data;
	*(size_t *)size += length;
}

/* The format omits the counters of a function if all are zero, so the size
 * grows as soon as any code of the object has run. */
static size_t gcda_size(const struct gcov_info *info)
{
	size_t size = 0;

	/* Only value profiles need an allocator, and --coverage has none. */
	info_to_gcda(info, ignore_filename, add_length, NULL, &size);
	return size;
}

/* The caller holds the lock. */
static void register_executed(void)
{
	for (size_t i = pending_count; i-- > 0;) {
		if (gcda_size(pending[i].info) == pending[i].initial_size)
			continue;
		real_init(pending[i].info);
		pending[i] = pending[--pending_count];
	}
}

/* Called by the constructor of each object. */
void filter_init(struct gcov_info *info)
{
	if (pending_count == OBJECTS_MAX) {
		real_init(info);
		return;
	}
	pending[pending_count].info = info;
	pending[pending_count++].initial_size = gcda_size(info);
}

/* Called by the destructor of each object. The first call writes all files. */
void filter_exit(void)
{
	pthread_mutex_lock(&lock);
	register_executed();
	pending_count = 0;
	pthread_mutex_unlock(&lock);
	real_exit();
}

/* Called before exec. */
void filter_dump(void)
{
	pthread_mutex_lock(&lock);
	register_executed();
	real_dump();
	pthread_mutex_unlock(&lock);
}

/* In the child, libgcov resets the counters of the registered objects, so that
 * the parent's counts are not written twice. */
pid_t filter_fork(void)
{
	pid_t pid;

	pthread_mutex_lock(&lock);
	register_executed();
	pid = real_fork();
	pthread_mutex_unlock(&lock);
	return pid;
}
