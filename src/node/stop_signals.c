#include "node/stop_signals.h"

#include "base/container.h"
#include "base/log.h"
#include "node/node.h"

#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

static atomic_int caught;
static struct ev_loop *default_loop;
static ev_async wakeup;

static void set_handler(void (*handler)(int))
{
	const struct sigaction action = {.sa_handler = handler,
					 .sa_flags = SA_RESTART};

	sigaction(SIGTERM, &action, NULL);
	sigaction(SIGINT, &action, NULL);
}

static void on_signal(int number)
{
	caught = number;
	ev_async_send(default_loop, &wakeup);
}

static void on_wakeup(struct ev_loop *loop, ev_async *w, int events)
{
	(void)loop;
	(void)events;
	log_info(NODE, "stopping on signal %d", atomic_load(&caught));
	node_stop(w->data);
}

void stop_signals_catch(struct node *node)
{
	default_loop = EV_DEFAULT;
	ev_async_init(&wakeup, on_wakeup);
	wakeup.data = node;
	ev_async_start(default_loop, &wakeup);
	set_handler(on_signal);
}

bool stop_signals_release(bool restarting)
{
	if (!restarting)
		set_handler(SIG_IGN);
	else if (getpid() == 1) /* SIG_DFL would discard the signal. */
		container_exit_on_signals();
	else
		set_handler(SIG_DFL);
	ev_async_stop(default_loop, &wakeup);
	return caught != 0;
}
