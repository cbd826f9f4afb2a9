/* POSIX threads and semaphores, implemented with tasks. */
#include "admin/server/rows.h"
#include "tests/nodesim/task.h"

#include <pthread.h>
#include <semaphore.h>
#include <sys/resource.h>
#include <unistd.h>

#define WAKE_US 100u

WRAP(pthread_create);
int wrap_pthread_create(pthread_t *thread, const pthread_attr_t *attributes,
			void *(*run)(void *), void *argument)
{
	*thread = (pthread_t)task_spawn(sim.host, run, argument);
	return 0;
}

WRAP(pthread_join);
int wrap_pthread_join(pthread_t thread, void **result)
{
	task_join((const struct task *)thread);
	return 0;
}

WRAP(pthread_timedjoin_np);
int wrap_pthread_timedjoin_np(pthread_t thread, void **result,
			      const struct timespec *until)
{
	return wrap_pthread_join(thread, result);
}

WRAP(pthread_detach);
int wrap_pthread_detach(pthread_t thread)
{
	return 0;
}

WRAP(pthread_mutex_lock);
int wrap_pthread_mutex_lock(pthread_mutex_t *mutex)
{
	while (pthread_mutex_trylock(mutex) != 0)
		task_wait(mutex, NEVER);
	return 0;
}

WRAP(pthread_mutex_unlock);
int wrap_pthread_mutex_unlock(pthread_mutex_t *mutex)
{
	task_wake(mutex, sim.now);
	return real_pthread_mutex_unlock(mutex);
}

WRAP(pthread_cond_wait);
int wrap_pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex)
{
	wrap_pthread_mutex_unlock(mutex);
	task_wait(condition, NEVER);
	return wrap_pthread_mutex_lock(mutex);
}

/* A busy machine sometimes schedules a woken thread much later. */
WRAP(pthread_cond_broadcast);
int wrap_pthread_cond_broadcast(pthread_cond_t *condition)
{
	const bool is_late = !sim.is_steady && sim_one_in(64);

	task_wake(condition, sim.now + sim_delay(is_late ? 10 * MS : WAKE_US));
	return 0;
}

WRAP(pthread_cond_signal);
int wrap_pthread_cond_signal(pthread_cond_t *condition)
{
	return wrap_pthread_cond_broadcast(condition);
}

WRAP(sem_post);
int wrap_sem_post(sem_t *semaphore)
{
	task_wake(semaphore, sim.now + sim_delay(WAKE_US));
	return real_sem_post(semaphore);
}

WRAP(sem_wait);
int wrap_sem_wait(sem_t *semaphore)
{
	while (sem_trywait(semaphore) != 0)
		task_wait(semaphore, NEVER);
	return 0;
}

WRAP(setpriority);
int wrap_setpriority(__priority_which_t which, id_t who, int priority)
{
	return 0;
}

/* A seed must start the same threads on every machine. */
WRAP(sysconf);
long wrap_sysconf(int name)
{
	return name == _SC_NPROCESSORS_ONLN ? 2 : real_sysconf(name);
}

/* The allocator for JSON rows is selected by a thread-local flag, which all
 * coroutines would share. */
WRAP(rows_begin);
void wrap_rows_begin(void)
{
}

WRAP(rows_end);
void wrap_rows_end(void)
{
}
