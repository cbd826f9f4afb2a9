/* Handling of SIGTERM and SIGINT for the node on the default event loop.
 *
 * An ev_signal watcher would lose a signal that arrives after the last
 * iteration of the loop, so a node that is restarting for state sync would keep
 * running. */
#ifndef BCAI_NODE_STOP_SIGNALS_H
#define BCAI_NODE_STOP_SIGNALS_H

#include <stdbool.h>

struct node;

/* From now on, either signal calls node_stop() as soon as the loop runs. */
void stop_signals_catch(struct node *node);

/* Call before the loop is destroyed. If the process is `restarting` its node,
 * later signals end it immediately; otherwise it is about to exit, and they are
 * ignored. Returns true if a signal has been caught. */
bool stop_signals_release(bool restarting);

#endif
