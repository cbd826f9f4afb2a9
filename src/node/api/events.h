/* Events for subscribers: those of stored blocks, checkpoints and peers. */
#ifndef BCAI_NODE_API_EVENTS_H
#define BCAI_NODE_API_EVENTS_H

#include "admin/admin.h"
#include "base/lasting.h"
#include "ledger/checkpoint.h"

struct node;

struct events_state {
	struct lasting unreadable;
};

enum err backend_events_at(void *ctx, uint64_t height, admin_event_sink *sink,
			   void *arg) MUST_USE;
/* Publish the events of a block that has been written to disk. */
void backend_publish(struct node *n, uint64_t height);
void backend_publish_checkpoint(struct node *n, const struct checkpoint *c);
void backend_publish_peer(struct node *n, const struct public_key *peer,
			  bool up);

#endif
