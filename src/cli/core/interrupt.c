#include "cli/core/interrupt.h"

#include <signal.h>
#include <stddef.h>
#include <unistd.h>

static const int SIGNALS[] = {SIGINT, SIGTERM, SIGHUP};
#define SIGNAL_COUNT (sizeof(SIGNALS) / sizeof(SIGNALS[0]))

static void (*_Atomic last_action)(void);

static void on_signal(int number)
{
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
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		if (sigaction(SIGNALS[i], NULL, &old) == 0 &&
		    old.sa_handler != SIG_IGN)
			sigaction(SIGNALS[i], &handling, NULL);
}

static void change_mask(int how)
{
	sigset_t set;

	sigemptyset(&set);
	for (size_t i = 0; i < SIGNAL_COUNT; i++)
		sigaddset(&set, SIGNALS[i]);
	pthread_sigmask(how, &set, NULL);
}

void interrupt_defer(void)
{
	change_mask(SIG_BLOCK);
}

void interrupt_allow(void)
{
	change_mask(SIG_UNBLOCK);
}
