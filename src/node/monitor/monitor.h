/* What a node measures about itself. All calls are the loop's. The rest of the
 * node reports to it through hooks.h. */
#ifndef BCAI_NODE_MONITOR_MONITOR_H
#define BCAI_NODE_MONITOR_MONITOR_H

#include "monitor/readings.h"

#include <stdint.h>

struct node;

/* Before consensus takes its first step. */
void monitor_open(struct node *n);
void monitor_close(struct node *n);
/* Takes the readings of this second and hands them to the listeners. */
void monitor_on_second(struct node *n);

/* As of now. It reads no more than one block and walks no accounts. */
void monitor_read(struct node *n, struct readings *out);
/* As monitor_on_second took them last; borrowed, and free of cost. */
const struct readings *monitor_latest(const struct node *n);
/* All there is to tell while a snapshot is fetched, and no node exists. */
void monitor_read_joining(struct readings *out);

#define STRIP_BLOCKS 100u

enum strip_mark {
	STRIP_SIGNED,
	STRIP_PROPOSED, /* and signed */
	STRIP_MISSED,
};

struct strip_block {
	uint64_t height;
	enum strip_mark mark;
};

/* The last final blocks that were judged, oldest first; how many. An observer
 * has none. */
size_t monitor_strip(const struct node *n,
		     struct strip_block out[STRIP_BLOCKS]);

enum presence {
	PRESENCE_UNKNOWN, /* an observer hears no votes */
	PRESENCE_ONLINE,
	PRESENCE_SILENT, /* linked, and it does not vote */
	PRESENCE_UNLINKED,
};

/* Of the validator at this place of the running epoch, this one included. */
enum presence monitor_presence(const struct node *n, uint32_t voter);

#endif
