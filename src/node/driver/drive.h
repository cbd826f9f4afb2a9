/* The driver of the consensus core: events in; writes and messages out. */
#ifndef BCAI_NODE_DRIVER_DRIVE_H
#define BCAI_NODE_DRIVER_DRIVE_H

#include "consensus/consensus.h"
#include "storage/writer.h"

#include <ev.h>

struct node;

/* A message of consensus that waits for the sign log. */
struct held_message {
	uint64_t release_after;
	bool to_all;
	struct public_key to; /* or one of them */
	uint8_t kind;
	size_t size;
	struct held_message *next;
	uint8_t body[];
};

/* A write job whose end something waits for. */
struct pending_write {
	struct write_job *job; /* owned while the writer had no room for it */
	uint64_t sequence;     /* of the writer; UINT64_MAX: not there yet */
	uint64_t log_position; /* of the sign log, when it is durable */
	void (*done)(struct node *n, struct pending_write *w); /* or NULL */
	void *subject;	  /* freed by `done`, which does no more if `dropped` */
	bool dropped;	  /* the node stops */
	uint64_t came_ms; /* monotonic */
	struct hash digest;
	struct pending_write *next;
};

struct drive_state {
	struct ev_timer timer;
	struct held_message *held, **held_tail;
	struct pending_write *writes, **writes_tail;
	struct pending_write *unsent; /* the first the writer has not */
	bool is_urgent;		      /* something that the writer has */
	struct ev_timer patience;     /* of all else */
	uint64_t durable_position;    /* of the sign log */
	size_t compact_at;	      /* bytes of the sign log */
	bool compacting;
	struct consensus_ask asks[64];
	size_t ask_count;
	/* A block that is asked for, and waits for its moment. */
	struct consensus_ask build;
	uint64_t build_asked_ms; /* monotonic; 0: none is */
	struct ev_timer build_timer;
	bool work_told;
	uint64_t work_ms;			  /* monotonic, since when */
	uint64_t signed_height[LIMIT_VALIDATORS]; /* by each, as certified */
};

void drive_init(struct node *n);
void drive_fini(struct node *n);
void drive_start(struct node *n);
/* What each instance of consensus here has in common: who validates, who this
 * node is, how it signs, the network's times. The rest is zero. */
void drive_configure(struct node *n, struct consensus_config *out);
/* A fresh instance in the place of the one before, which has read what the sign
 * log held at the start. Fails as consensus_recover() does. */
enum err drive_begin(struct node *n,
		     const struct consensus_config *config) MUST_USE;
/* Fill in times, step, carry out. Not from within itself: asks are answered
 * in drive_answer_asks, at the end of the turn. */
void drive_event(struct node *n, struct consensus_event *ev);
void drive_answer_asks(struct node *n);
/* Tell consensus whether something waits for a block. */
void drive_set_work(struct node *n, bool has_work);
/* At start: the number of records that the sign log already has. */
void drive_set_log_position(struct node *n, uint64_t position);
/* A new epoch has begun, and `old` is the previous validator set. */
void drive_on_epoch(struct node *n, const struct electorate *old);
/* pacing_pause_ms, as of now. */
uint64_t drive_pause_ms(const struct node *n);
/* Submit, behind what waits in writeahead.c; `done` is called when it is
 * durable. Takes the job. */
void drive_write(struct node *n, struct write_job **job,
		 void (*done)(struct node *n, struct pending_write *w),
		 void *subject, const struct hash *digest);
/* The same for what nobody waits for yet: it shares the sync of the next write,
 * unless that is long in coming. */
void drive_write_later(struct node *n, struct write_job **job,
		       void (*done)(struct node *n, struct pending_write *w),
		       const struct hash *digest);
/* What was left for later is written at the end of this turn. */
void drive_hurry(struct node *n);
/* At the end of a turn: all its writes share their syncs. */
void drive_flush(struct node *n);
void drive_written(struct node *n);
/* They signed the finalization of this height. */
void drive_note_signers(struct node *n, const struct certificate *c,
			uint64_t height);
/* So much waits for the disk that nothing new should be taken on. */
bool drive_is_full(const struct node *n);
/* Once a second, or when it grows fast: keep the sign log short. */
void drive_compact(struct node *n);
void drive_sign(void *context, const void *bytes, size_t size,
		struct signature *out);
bool drive_verify(void *context, const struct public_key *key,
		  const void *bytes, size_t size,
		  const struct signature *signature);

#endif
