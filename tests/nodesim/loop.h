/* A replacement of libev on simulated time. It has no I/O watchers. */
#ifndef BCAI_NODESIM_LOOP_H
#define BCAI_NODESIM_LOOP_H

#include "tests/nodesim/sim.h"

#include <ev.h>

/* Like ev_async_send, but the watcher runs at the time `at`, unless it is due
 * earlier already. */
void loop_signal_at(struct ev_loop *loop, ev_async *w, uint64_t at);
/* Whether the loop is between two iterations. */
bool loop_is_asleep(const struct ev_loop *loop);

#endif
