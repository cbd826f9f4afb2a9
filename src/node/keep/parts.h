/* What the files of this folder that run on the loop know of each other. */
#ifndef BCAI_NODE_KEEP_PARTS_H
#define BCAI_NODE_KEEP_PARTS_H

#include "node/keep/compaction.h"
#include "node/keep/forecast.h"
#include "node/keep/keep.h"
#include "node/keep/prune.h"
#include "node/state.h"

struct pruning {
	struct prune_mark mark; /* as it is on the disk, or soon will be */
	uint64_t clock_mono_ms; /* when its clock was last moved */
	struct prune_step step; /* the chore's while there is one */
	struct chore *chore;
	struct ev_timer timer;
	bool in_round;
	bool deleting;	       /* the step is with the writer */
	struct hash *relisted; /* batches of blocks since the round began */
	size_t relisted_count, relisted_room;
	struct err_text trouble; /* of the last step; "": none */
	struct lasting failing;
};

enum reclaim_state { RECLAIM_IDLE, RECLAIM_WAITING, RECLAIM_RUNNING };

struct reclaim {
	enum reclaim_state state;
	uint64_t since_ms; /* monotonic, in that state */
	bool asked;	   /* the next one is of the whole store */
	struct compaction order;
	uint64_t views;	     /* made before the deletions were over */
	bool hurried;	     /* a snapshot, to end them */
	uint64_t dead_bytes; /* that it gives back */
	struct chore *chore;
	uint64_t done, failed;
	struct lasting failing;
};

struct keep {
	struct pruning pruning;
	struct reclaim reclaim;
	struct growth growth;
	struct chore *sampling;
	struct growth_sample sample; /* what that finds */
};

/* Pruning has come to a halt: is there enough to give back? */
void reclaim_consider(struct node *n);
void reclaim_on_second(struct node *n);

enum err usage_open(struct node *n, struct err_text *text) MUST_USE;
void usage_on_second(struct node *n);

#endif
