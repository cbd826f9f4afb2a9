#include "tests/nodesim/loop.h"

#include "base/arena.h"
#include "tests/nodesim/task.h"

#include <stdlib.h>

#define WATCHERS_MAX 64u
#define ITERATION_US 20u

struct entry {
	ev_watcher *watcher; /* NULL in a free entry */
	int kind;	     /* EV_TIMER, EV_ASYNC, ... */
	uint64_t due;
};

struct ev_loop {
	struct entry entries[WATCHERS_MAX];
	unsigned count;
	bool is_broken, is_asleep;
	void *userdata;
	void (*on_sleep)(struct ev_loop *loop);
	void (*on_wake)(struct ev_loop *loop);
};

struct ev_loop *ev_default_loop_ptr;

struct ev_loop *ev_default_loop(unsigned flags)
{
	return NULL;
}

struct ev_loop *ev_loop_new(unsigned flags)
{
	return mem_alloc(sizeof(struct ev_loop));
}

void ev_loop_destroy(struct ev_loop *loop)
{
	free(loop);
}

/* As in libev, `active` is the watcher's position plus one. */
static void start(struct ev_loop *loop, void *watcher, int kind, uint64_t due)
{
	ev_watcher *w = watcher;
	unsigned i = 0;

	if (w->active)
		return;
	while (i < loop->count && loop->entries[i].watcher)
		i++;
	REQUIRE(i < WATCHERS_MAX, "set-up: too many watchers");
	loop->count += i == loop->count;
	loop->entries[i] = (struct entry){w, kind, due};
	w->active = (int)i + 1;
}

static void stop(struct ev_loop *loop, void *watcher)
{
	ev_watcher *w = watcher;

	if (w->active)
		loop->entries[w->active - 1] = (struct entry){.due = NEVER};
	w->active = 0;
}

static uint64_t after(ev_tstamp seconds)
{
	return sim.now + 1 + (seconds > 0 ? (uint64_t)(seconds * SECOND) : 0);
}

#define WATCHER_TYPE(type, kind, due)                                          \
	void type##_start(struct ev_loop *loop, struct type *w)                \
	{                                                                      \
		start(loop, w, kind, due);                                     \
	}                                                                      \
	void type##_stop(struct ev_loop *loop, struct type *w)                 \
	{                                                                      \
		stop(loop, w);                                                 \
	}

WATCHER_TYPE(ev_timer, EV_TIMER, after(w->at))
WATCHER_TYPE(ev_idle, EV_IDLE, sim.now + 1)
WATCHER_TYPE(ev_async, EV_ASYNC, NEVER)
WATCHER_TYPE(ev_prepare, EV_PREPARE, NEVER)
WATCHER_TYPE(ev_io, EV_READ, NEVER)
WATCHER_TYPE(ev_child, EV_CHILD, NEVER)

void ev_timer_again(struct ev_loop *loop, ev_timer *w)
{
	stop(loop, w);
	if (w->repeat > 0)
		start(loop, w, EV_TIMER, after(w->repeat));
}

ev_tstamp ev_timer_remaining(struct ev_loop *loop, ev_timer *w)
{
	if (!w->active)
		return w->at;
	return ((double)loop->entries[w->active - 1].due - (double)sim.now) /
	       SECOND;
}

void loop_signal_at(struct ev_loop *loop, ev_async *w, uint64_t at)
{
	if (!w->active || loop->entries[w->active - 1].due <= at)
		return;
	loop->entries[w->active - 1].due = at;
	task_wake(loop, at);
}

void ev_async_send(struct ev_loop *loop, ev_async *w)
{
	loop_signal_at(loop, w, sim.now + sim_delay(50));
}

int ev_clear_pending(struct ev_loop *loop, void *w)
{
	return 0;
}

void ev_now_update(struct ev_loop *loop)
{
}

void ev_break(struct ev_loop *loop, int how)
{
	loop->is_broken = true;
}

void ev_set_userdata(struct ev_loop *loop, void *data)
{
	loop->userdata = data;
}

void *ev_userdata(struct ev_loop *loop)
{
	return loop->userdata;
}

void ev_set_loop_release_cb(struct ev_loop *loop,
			    void (*release)(struct ev_loop *),
			    void (*acquire)(struct ev_loop *))
{
	loop->on_sleep = release;
	loop->on_wake = acquire;
}

bool loop_is_asleep(const struct ev_loop *loop)
{
	return loop->is_asleep;
}

static void run_prepare_watchers(struct ev_loop *loop)
{
	for (unsigned i = 0; i < loop->count; i++) {
		ev_watcher *w = loop->entries[i].watcher;

		if (loop->entries[i].kind == EV_PREPARE)
			w->cb(loop, w, EV_PREPARE);
	}
}

static void sleep_until_due(struct ev_loop *loop)
{
	uint64_t due = NEVER;

	if (loop->on_sleep)
		loop->on_sleep(loop);
	for (unsigned i = 0; i < loop->count; i++) {
		if (loop->entries[i].due < due)
			due = loop->entries[i].due;
	}
	loop->is_asleep = true;
	task_wait(loop,
		  due > sim.now + ITERATION_US ? due : sim.now + ITERATION_US);
	loop->is_asleep = false;
	if (loop->on_wake)
		loop->on_wake(loop);
}

/* libev promises no order, so the seed chooses the first watcher. */
static void run_due_watchers(struct ev_loop *loop)
{
	const unsigned count = loop->count;
	const uint64_t now = sim.now;
	uint64_t at = sim_below(count);

	for (unsigned i = 0; i < count; i++, at = at + 1 < count ? at + 1 : 0) {
		const struct entry e = loop->entries[at];

		if (e.due > now)
			continue;
		if (e.kind == EV_TIMER)
			ev_timer_again(loop, (ev_timer *)e.watcher);
		else if (e.kind == EV_ASYNC)
			loop->entries[at].due = NEVER;
		e.watcher->cb(loop, e.watcher, e.kind);
	}
}

int ev_run(struct ev_loop *loop, int flags)
{
	loop->is_broken = false;
	do {
		run_prepare_watchers(loop);
		if (loop->is_broken)
			break;
		sleep_until_due(loop);
		run_due_watchers(loop);
	} while (flags == 0 && !loop->is_broken);
	return 0;
}
