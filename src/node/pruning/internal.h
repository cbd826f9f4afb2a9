/* Declarations shared by the files of this directory that run on the event
 * loop. */
#ifndef BCAI_NODE_PRUNING_INTERNAL_H
#define BCAI_NODE_PRUNING_INTERNAL_H

#include "db/compaction.h"
#include "db/pack_step.h"
#include "db/prune.h"
#include "node/pruning/forecast.h"
#include "node/pruning/pruning.h"
#include "node/state.h"

struct prune_state {
	struct prune_mark mark; /* as it is on the disk, or soon will be */
	uint64_t clock_mono_ms; /* when its clock was last moved */
	struct prune_step step; /* owned by the job while it runs */
	struct background_job *chore;
	struct ev_timer timer;
	bool in_round;
	bool deleting;	       /* the step is with the writer */
	struct hash *relisted; /* batches of blocks since the round began */
	size_t relisted_count, relisted_room;
	struct err_text trouble; /* of the last step; "": none */
	struct lasting failing;
	uint64_t opened_ms;	 /* monotonic */
	uint64_t block_ms;	 /* the time of the last applied block */
	uint64_t resumes_ms;	 /* monotonic; nothing expires before */
	bool checks_archives;	 /* this run has pruned block 1 */
	uint64_t waits_since_ms; /* monotonic; 0: not waiting for a snapshot */
};

/* The reasons why a node stores more history than `keep`. */
struct backlog {
	uint64_t held_ms;    /* from the oldest block to the newest */
	uint64_t lag_ms;     /* of the clock by which blocks age */
	uint64_t overdue_ms; /* beyond `keep` and the lag; 0: negligible */
	const char *blocked; /* the cause; NULL: pruning is not blocked */
};

/* Bytes of the store. */
struct sizes {
	uint64_t mono_ms; /* when measuring began */
	uint64_t files;
	uint64_t state, ballots, blocks, indexes, proofs;
	uint64_t unsorted; /* LevelDB's log, mostly */
};

enum auto_compact_state { RECLAIM_IDLE, RECLAIM_WAITING, RECLAIM_RUNNING };

struct auto_compact {
	enum auto_compact_state state;
	uint64_t since_ms; /* monotonic, in that state */
	bool asked;	   /* a full compaction was requested */
	bool has_packed;   /* packing has added to the dead bytes */
	struct compaction order;
	uint64_t views;	    /* made before the deletions were over */
	bool hurried;	    /* a snapshot was requested to close them */
	struct sizes after; /* owned by the job */
	struct background_job *chore;
	uint64_t done, failed;
	struct lasting failing;
};

struct auto_pack {
	uint64_t height;       /* the end of the last step */
	struct pack_step step; /* owned by the job while it runs */
	struct background_job *job;
	struct ev_timer timer;
	struct lasting failing;
};

struct pruning {
	struct auto_pack packing;
	struct prune_state pruning;
	struct auto_compact reclaim;
	struct growth growth;
	struct sizes sizes; /* the newest */
	struct background_job *sampling;
	struct sizes sampled; /* the result of that job */
};

/* True if a connected peer reports that it has all blocks that this node has
 * pruned, and at least block 1. */
bool pruning_sees_archive(const struct node *n);
struct backlog backlog_of(const struct node *n);

/* Resume a compaction that a shutdown interrupted. */
void auto_compact_open(struct node *n);
/* Schedule a compaction if enough space can be reclaimed. Call only while no
 * deletion is queued at the writer. */
void auto_compact_consider(struct node *n);
void auto_compact_on_second(struct node *n);

void auto_pack_open(struct node *n);
void auto_pack_close(struct node *n);

enum err usage_open(struct node *n, struct err_text *text) MUST_USE;
void usage_on_second(struct node *n);
/* Usable from any thread. Measuring a large store would block the event
 * loop. */
struct sizes usage_measure(struct store *s);

#endif
