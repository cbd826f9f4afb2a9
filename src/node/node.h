/* The daemon: one loop that joins consensus, ledger, network, storage and the
 * admin socket.
 *
 * It owns the only ev_loop and all adapters. Watchers decode and hand events
 * to the pure cores; what a core answers is carried out in one fixed order:
 * persist, send, commit, arm the timer. */
#ifndef BCAI_NODE_NODE_H
#define BCAI_NODE_NODE_H

#include "base/error.h"
#include "config/config.h"

#include <ev.h>

/* Exit codes of the daemon. */
#define EXIT_DOUBLE_SIGN  20
#define EXIT_DATA_DAMAGED 21
#define EXIT_DATA_NEWER	  22
#define EXIT_DATA_LOCKED  23
#define EXIT_CONFIG	  78

struct arena;
struct node;

/* Open everything and join the loop; the configuration is borrowed for the
 * node's life. The error says which of the exit codes is due.
 *
 * `on_loaded` may be NULL. It is called after state sync and the loading of the
 * state and keys, which can take long or prompt for a passphrase, and before
 * the admin socket is created. */
enum err node_new(struct node **out, struct ev_loop *loop,
		  const struct config *config, void (*on_loaded)(struct node *),
		  struct err_text *text) MUST_USE;
/* Load the stored state as node_new does, but from a temporary copy, so that
 * nothing in the data directory changes. A preflight_data_check. */
enum err node_check_data(const struct config *config,
			 struct err_text *text) MUST_USE;
/* Begin an orderly stop; the loop ends when everything is flushed. */
void node_stop(struct node *node);
/* After the loop ended: ERR_OK, or why the node had to stop. */
enum err node_stopped_by(const struct node *node);
/* It ended to be made anew, from a snapshot. */
bool node_starts_over(const struct node *node);
void node_free(struct node **node);

/* --- For the modules of the node --- */

/* For `doctor`, when this process is gone. */
void node_keep_reason(struct node *n, enum err e, const char *text);
/* Stop at once with this reason; the loop ends. Logged once. */
void node_fail(struct node *n, enum err e, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* When time alone next calls for a block; 0: never. */
uint64_t node_next_deadline_ms(const struct node *n);
/* Something became held or due: is there work for consensus? */
void node_update_work(struct node *n);
bool node_is_validator(const struct node *n);
void node_notify_written(void *context);
void node_watch(struct node *n);
void node_unwatch(struct node *n);
void node_arm(struct node *n, struct ev_timer *timer, uint64_t at_mono_ms);
/* A path below the data directory, in n->path. */
const char *node_path(struct node *n, const char *name);
/* An arena emptied for encoding a message of that size. */
struct arena *node_arena(struct node *n, size_t body_size);
/* The same for decoding. */
struct arena *node_arena_in(struct node *n, size_t body_size);
/* Modules begin no new work. Unlike node_stop(), it leaves the loop alone. */
void node_mark_stopping(struct node *n);
/* Stop, so that main() creates the node again from a snapshot. */
void node_start_over(struct node *n);
void node_reset_longest_turn(struct node *n);

#endif
