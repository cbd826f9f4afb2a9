#include "cli/core/interrupt.h"

#include <signal.h>
#include <stddef.h>
#include <unistd.h>

static const int SIGNALS[] = {SIGINT, SIGTERM, SIGHUP};
#define SIGNAL_COUNT (sizeof(SIGNALS) / sizeof(SIGNALS[0]))

static void (*_Atomic last_action)(void);
/* A forked child inherits the handler, but must not run the action. */
static _Atomic pid_t owner;

static void on_signal(int number)
{
	if (getpid() == owner)
		last_action();
	(void)raise(number);
	/* The default action does not end a container's first process. */
	_exit(128 + number);
}

void interrupt_catch(void (*action)(void))
{
	const struct sigaction handling = {
		.sa_handler = on_signal,
		.sa_flags = (int)(SA_RESETHAND | SA_NODEFER)};
	struct sigaction old;

	last_action = action;
	owner = getpid();
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		if (sigaction(SIGNALS[i], NULL, &old) == 0 &&
		    old.sa_handler != SIG_IGN)
			sigaction(SIGNALS[i], &handling, NULL);
}

static sigset_t signal_set(void)
{
	sigset_t set;

	sigemptyset(&set);
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		sigaddset(&set, SIGNALS[i]);
	return set;
}

static void change_mask(int how)
{
	const sigset_t set = signal_set();

	pthread_sigmask(how, &set, NULL);
}

void interrupt_defer(void)
{
	change_mask(SIG_BLOCK);
}

void interrupt_await(void)
{
	const sigset_t set = signal_set();
	int number;

	sigwait(&set, &number);
}

void interrupt_allow(void)
{
	change_mask(SIG_UNBLOCK);
}
