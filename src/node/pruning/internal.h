/* What the files of this folder that run on the loop know of each other. */
#ifndef BCAI_NODE_KEEP_PARTS_H
#define BCAI_NODE_KEEP_PARTS_H

#include "db/compaction.h"
#include "db/prune.h"
#include "node/pruning/forecast.h"
#include "node/pruning/pruning.h"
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
	uint64_t waits_since_ms; /* monotonic, for a snapshot; 0: it does not */
};

/* Why a node holds more than `keep` says. */
struct delay {
	uint64_t held_ms;    /* from the oldest block to the newest */
	uint64_t lag_ms;     /* of the clock by which blocks age */
	uint64_t overdue_ms; /* held beyond `keep` and the lag; 0: little */
	const char *blocked; /* the cause; NULL: pruning is not blocked */
};

/* Bytes of the store. */
struct sizes {
	uint64_t mono_ms; /* when measuring began */
	uint64_t files;
	uint64_t state, ballots, blocks, indexes, proofs;
	uint64_t unsorted; /* LevelDB's log, mostly */
};

enum reclaim_state { RECLAIM_IDLE, RECLAIM_WAITING, RECLAIM_RUNNING };

struct reclaim {
	enum reclaim_state state;
	uint64_t since_ms; /* monotonic, in that state */
	bool asked;	   /* the next one is of the whole store */
	struct compaction order;
	uint64_t views;	    /* made before the deletions were over */
	bool hurried;	    /* a snapshot, to end them */
	struct sizes after; /* the chore's */
	struct chore *chore;
	uint64_t done, failed;
	struct lasting failing;
};

struct keep {
	struct pruning pruning;
	struct reclaim reclaim;
	struct growth growth;
	struct sizes sizes; /* the newest */
	struct chore *sampling;
	struct sizes sampled; /* what that finds */
};

struct delay delay_of(const struct node *n);

/* Go on with a compaction that a stop cut short. */
void reclaim_open(struct node *n);
/* No deletion is with the writer: is there enough to give back? */
void reclaim_consider(struct node *n);
void reclaim_on_second(struct node *n);

enum err usage_open(struct node *n, struct err_text *text) MUST_USE;
void usage_on_second(struct node *n);
/* For any thread. A large store has too many files for the loop. */
struct sizes usage_measure(struct store *s);

#endif
