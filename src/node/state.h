/* What the files of this folder share: the node's parts. Private to src/node;
 * its README says what each file is for. */
#ifndef BCAI_NODE_STATE_H
#define BCAI_NODE_STATE_H

#include "admin/admin.h"
#include "base/files.h"
#include "base/lasting.h"
#include "consensus/consensus.h"
#include "ledger/ledger.h"
#include "net/net.h"
#include "node/mempool/batchpool.h"
#include "node/driver/blockpool.h"
#include "db/blockstore.h"
#include "node/commit/checkpoints.h"
#include "node/sync/claims.h"
#include "node/epoch/epoch.h"
#include "db/stake_maturity.h"
#include "node/node.h"
#include "node/mempool/own_txs.h"
#include "node/driver/pacing.h"
#include "node/commit/pending_reads.h"
#include "node/driver/late_votes.h"
#include "node/mempool/txpool.h"
#include "node/epoch/urgency.h"
#include "node/workers.h"
#include "node/driver/writeahead.h"
#include "storage/auditlog.h"
#include "storage/datadir.h"
#include "storage/lastword.h"
#include "storage/linelog.h"
#include "storage/signlog.h"
#include "storage/store.h"
#include "storage/writer.h"

#include <ev.h>

/* The sign log as read at the start; kept while consensus may read it again. */
struct sign_records {
	struct bytes *list; /* owned, and what it points to */
	size_t count, room;
};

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

/* A finalised block on its way into the ledger. */
struct commit_item {
	struct block_header header;
	struct hash digest;
	uint64_t release_after;
	uint8_t *certificate; /* of this very block; owned; NULL: none */
	size_t certificate_size;
	uint8_t *seal; /* of the epoch that it ends; owned; NULL: none */
	size_t seal_size;
	struct bytes end;      /* the finalization in it */
	struct bytes *batches; /* brought by sync; owned, in payload order */
	uint32_t batch_count;
	struct batch_ref *refs; /* the same */
	bool synced;
	uint64_t came_ms; /* monotonic */
	struct commit_item *next;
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
	struct cadence cadence;
	/* A block that is asked for, and waits for its moment. */
	struct consensus_ask build;
	uint64_t build_asked_ms; /* monotonic; 0: none is */
	struct ev_timer build_timer;
	/* What the last BUILT listed, until its proposal comes out. */
	struct batch_ref built[LIMIT_BLOCK_BATCHES];
	size_t built_count;
	bool work_told;
	uint64_t work_ms; /* monotonic, since when */
};

struct commit_state {
	struct commit_item *queue, **tail;
	size_t queued;
	uint64_t base;		 /* blocks above it are held */
	uint64_t durable_height; /* answered up to here */
	struct hash durable_digest;
	uint64_t durable_time_ms;
	uint32_t durable_epoch;
	uint64_t durable_view; /* of that epoch */
	uint64_t final_height; /* last queued */
	struct hash final_digest;
	uint32_t final_epoch;
	uint64_t final_view; /* of that epoch */
	bool final_seals;    /* it is the last of that epoch */
	uint64_t applied_ms; /* monotonic, of the last apply */
	uint64_t asked_ms;   /* for the body of the first in the queue */
	bool running;
	struct apply *apply; /* the first of the queue, begun; owned */
	bool root_due;	     /* of a checkpoint; before the next block */
	bool root_wanted;    /* by a reader; when there is time */
	struct matured matured;
	struct readers readers;
	struct ev_timer more;
};

struct seal_state {
	struct ev_timer timer;
	uint8_t *buffer; /* LIMIT_BATCH_BYTES */
	uint64_t next_sequence;
};

/* A peer whose clients wait for transactions that it has forwarded. */
#define SYNC_EAGER_MAX 8u
struct eager_peer {
	struct public_key key;
	uint64_t until_ms; /* monotonic */
};

struct sync_state {
	struct eager_peer eager[SYNC_EAGER_MAX];
	struct ev_timer tick;
	struct ev_timer tell; /* one message for many blocks */
	struct claims claims;
	uint64_t target; /* proven, believed, or (observer) claimed */
	uint64_t proven; /* by a finalization */
	uint64_t entry;	 /* the target when enough had told theirs */
	bool has_entered;
	uint64_t looked_ms;	 /* monotonic, at what net was told */
	uint64_t seen_height;	 /* ours at the last tick */
	struct public_key asked; /* peer of the request under way */
	uint64_t asked_ms;	 /* monotonic; 0: none under way */
	struct import *checking; /* the answer that workers have, or NULL */
	uint32_t turn;		 /* rotates over peers for all else */
	bool lacked;		 /* a body, at the last tick */
	bool syncing;
	struct lasting behind;
	uint64_t sourced_ms; /* monotonic; the next block could last be had */
	bool stranded;
	struct lasting no_source;
	/* The finalization of a block that headers led to: kept until the
	 * block is imported. Data owned; NULL: none. */
	struct hash ahead;
	uint8_t *ahead_data;
	size_t ahead_size;
};

/* Bytes that may be served; below 0 the last answer overdrew it. */
struct share {
	int64_t left;
	uint64_t filled_ms;
};

struct serve_state {
	struct served *by_key; /* peers that asked; owned */
	struct share strangers;
	struct ev_timer later; /* runs while a request waits */
};

#define FORWARD_SLOTS 1024u

struct forward_slot {
	uint64_t number;
	struct public_key peer;
};

struct forward_state {
	uint32_t turn;
	uint64_t waits_ms; /* monotonic, since when some do; 0: none */
	uint64_t next;
	struct forward_slot slots[FORWARD_SLOTS]; /* of the last that came */
};

/* Of the journal for want of a main chain. */
struct anchors_state {
	struct linelog *log;  /* NULL before its first use */
	uint64_t height;      /* of the last checkpoint that was certified */
	uint32_t checkpoints; /* since the last anchor */
};

/* Evidence kept last: what was submitted to the store is not there at once. */
#define EVIDENCE_RECENT 64u
/* Of one signer: more would say nothing new, and it can make any number. */
#define EVIDENCE_OF_A_KIND 64u

/* Of a batch that makes no sense, while this node may only be behind. */
struct waiting_evidence {
	struct waiting_evidence *next;
	size_t size;
	uint8_t raw[];
};
#define EVIDENCE_WAITING_BYTES (1024u * 1024u)

/* So much is kept of a validator of that epoch. */
struct evidence_count {
	struct {
		uint32_t epoch, signer;
	} of;
	uint32_t kept[EVIDENCE_KINDS + 1];
	/* Monotonic; when it was first seen that it counts; 0: never. */
	uint64_t counts_ms;
	UT_hash_handle hh;
};

struct evidence_state {
	struct waiting_evidence *waiting; /* owned */
	size_t waiting_bytes;
	struct evidence_count *counts; /* owned */
	uint8_t recent[EVIDENCE_RECENT][EVIDENCE_ID_BYTES];
	uint32_t next;
};

#define INSTANCE_BYTES 16u
#define CALL_BYTES_MAX 96u

/* What a validator's key was heard to call, kept for whoever has that key and
 * was not reached. */
struct key_call {
	uint64_t heard_ms; /* monotonic; 0: nothing */
	uint8_t kind;
	uint8_t body[CALL_BYTES_MAX];
	size_t size;
};

struct recall_state {
	/* This process: when it began (wall clock) and random bytes. */
	uint8_t instance[INSTANCE_BYTES];
	uint64_t began_ms;			    /* monotonic */
	struct key_call calls[LIMIT_VALIDATORS][2]; /* RECALL, ALIVE */
	bool log_is_old;			    /* as last told */
};

/* Of a clock, and what the log was told of it. */
struct clock_told {
	struct public_key key;
	int64_t apart_ms; /* ahead of the median; 0, too: it is not known */
	struct lasting wrong;
};

struct clocks_state {
	int64_t own_ms;	    /* this machine's, less the monotonic clock */
	bool known;	    /* a quorum tells what its clocks show */
	int64_t median_ms;  /* of them, less the monotonic clock */
	int64_t went_by_ms; /* the same of what the loop's timers go by */
	struct clock_told own, of[VOTERS_MAX];
	struct lasting early; /* block time is ahead of the median */
};

struct node {
	struct ev_loop *loop;
	const struct config *config;
	char path[FILE_PATH_BYTES]; /* scratch for paths */

	struct genesis *genesis;
	struct bytes genesis_file; /* owned; served to those who join */
	struct hash genesis_hash;
	struct secret_key *key;
	struct electorate voters; /* of the running epoch */
	struct epoch_state epoch;
	uint32_t me;	  /* index, or CONSENSUS_OBSERVER */
	const char *note; /* why it does not sign; NULL */

	struct data_lock *lock;
	struct store *store;
	struct signlog *signlog;
	struct sign_records signed_before;
	struct store_writer *writer;
	struct auditlog *audit;
	struct ledger *ledger;
	struct closed_ballots *closed_ballots;
	struct packing *packing;
	struct workers *workers;
	struct txpool *txpool;
	struct batchpool *batches;
	struct vouching *vouching;
	struct blockpool *blocks;
	struct consensus *consensus;
	struct net *net;
	struct admin_server *admin;

	struct drive_state drive;
	struct writeahead ahead;
	struct commit_state commit;
	struct seal_state seal;
	struct surplus surplus;
	struct urgency_told upgrade;
	struct sync_state sync;
	struct serve_state serve;
	struct forward_state forward;
	struct recall_state recall;
	uint64_t signed_height[LIMIT_VALIDATORS]; /* by each, as certified */
	struct evidence_state evidence;
	struct anchors_state anchors;
	struct clocks_state clocks;
	struct checkpoints_state *checkpoints;
	struct certified *certified;
	struct keep *keep;
	struct notify *notify; /* NULL: `alerts:` names nobody */
	struct snapshots *snapshots;
	struct backend_state *backend;
	struct receipt_spans
		*receipt_spans; /* NULL until a receipt needs one */
	struct archive *archive;
	struct backup *backup; /* NULL: none is being made */
	struct {
		uint64_t sent_ms; /* wall; whole, and not verified; 0: none */
		uint64_t verified_ms; /* wall; 0: never */
	} backed_up;
	struct monitor *monitor;
	struct alerts *alerts;
	const struct listeners *listeners; /* borrowed; NULL: not attached */
	struct own_txs *own_txs;
	struct mainchain *mainchain; /* NULL: none is configured */

	uint64_t woke_us;	  /* when this turn of the loop began */
	uint64_t longest_turn_us; /* since a snapshot was last begun */
	struct ev_prepare prepare;
	struct ev_async written; /* from the writer's thread */
	struct ev_timer deadline;
	struct ev_timer retry; /* of what was asked for */
	struct ev_timer second;
	struct ev_timer stop_soon; /* when its caller has been answered */
	struct arena arena;	   /* for encoding one message */
	struct arena arena_in;	   /* for decoding one */
	struct {
		struct lasting full_blockpool, bad_batches, bad_answers,
			two_checkpoints, unread_events, anchors_journal,
			second_process, other_state;
	} troubles;
	bool stopping;
	bool starts_over;
	uint64_t join_again_ms; /* monotonic; not before */
	enum err stopped_by;
};

/* What to do about a store that is of no use any more. */
#define NODE_RENEW_STORE                                                       \
	"\"db wipe\", or move db away and start again: keys and sign log "     \
	"stay, the rest is "                                                   \
	"fetched from peers; without any, restore a backup"

/* Why a process stops when there is a second one. */
#define NODE_KEY_ELSEWHERE                                                     \
	"both would sign; start this one only when the other is stopped for "  \
	"good"

/* --- node.c --- */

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

/* --- open.c --- */

/* Free what was read of the sign log at the start. */
void node_forget_records(struct node *n);

/* --- drive.c --- */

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
/* cadence_pause_ms, as of now. */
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

/* --- recall.c --- */

void recall_init(struct node *n);
struct bytes recall_question(const struct node *n, struct arena *a,
			     const struct certificate_request *request);
/* What consensus answers, as it goes over the wire; perhaps the same bytes. */
struct bytes recall_records(const struct node *n, struct arena *a,
			    struct bytes records);
void recall_on_question(struct node *n, const struct public_key *peer,
			struct bytes body);
void recall_on_records(struct node *n, const struct public_key *peer,
		       struct bytes body);
void recall_on_alive(struct node *n, const struct public_key *peer,
		     struct bytes body);
void recall_on_peer(struct node *n, const struct public_key *peer);
/* After each step of consensus: tell when the log is found to be an old copy,
 * and when the key signs again. */
void recall_watch(struct node *n);
/* The voters are others than these: what was heard of a key stays with it. */
void recall_turn(struct node *n, const struct electorate *old);
/* What this validator waits for before it signs; false: for nothing here. */
bool recall_waits(const struct node *n, char out[ERR_TEXT_BYTES]);

/* --- turn.c --- */

struct epoch_seal;

void turn_write_seal(struct commit_item *item, const struct epoch_seal *s);
/* The item ends its epoch, and this covers it. */
void turn_seal(const struct node *n, struct commit_item *item,
	       const struct certificate *c);
/* It is applied, and ends its epoch: say so to all who validated there. */
void turn_is_due(struct node *n, const struct commit_item *item);
/* To one who validated in an epoch that is over, and still speaks in it: its
 * end. Not to who says just that, or two would never stop. */
void turn_tell(struct node *n, const struct public_key *peer, uint32_t epoch);
/* In a turn of the loop of its own: nothing may point into consensus. */
void turn_if_due(struct node *n);

/* --- candidate.c --- */

/* Once a second: was its key voted in, without a seat so far? */
void candidate_look(struct node *n);
/* Another epoch has begun; it was an observer in the one before. */
void candidate_turned(const struct node *n, bool observed);

/* --- accuse.c --- */

/* Once a second: does the ledger lack evidence that would count? */
void accuse_look(struct node *n);

/* --- seal.c --- */

/* After the store and the pools; goes on behind the last sequence used. */
enum err seal_open(struct node *n, struct err_text *text) MUST_USE;
void seal_close(struct node *n);
/* An own batch from the store that is not final, while this node validates no
 * more: its transactions go on as an observer's do. */
void seal_return(struct node *n, struct bytes raw);
/* Something became sealable, or free: look again. */
void seal_consider(struct node *n);
/* This node is about to build a block: what is ready goes into it. */
void seal_for_own_block(struct node *n);
/* seal_consider, for the pool of transactions. */
void seal_on_ready(void *context);
/* Into the store, whoever sealed it; ours to the validators, too. */
void seal_write_batch(void *context, struct pooled_batch *batch);
/* To a validator that came up: own batches that are not final, for it may have
 * been away when they were spread. */
void seal_tell(struct node *n, const struct public_key *peer);

/* --- payload.c --- */

void payload_answer(struct node *n, const struct consensus_ask *ask);
/* A body came in: from a proposal, a peer or the store. */
void payload_block_known(struct node *n, struct pooled_block *b);
/* The state moved on: some blocks wait for what it says. */
void payload_judge_again(struct node *n);
/* A batch came into a new state: see which blocks waited for it. */
void payload_batch_changed(struct node *n);
/* Does it list a batch that is not to be taken? */
bool payload_is_invalid(struct node *n, const struct pooled_block *b);
/* Ask for those batches of the block that are missing; true when none is. */
bool payload_complete(struct node *n, struct pooled_block *b);
void payload_request_block(struct node *n, const struct hash *digest,
			   uint32_t from);
/* blockpool_add() had no room for this one. */
void payload_left_out(struct node *n, const char *what,
		      const struct err_text *text);
/* Our own proposal: its body is what was built last. */
void payload_keep_own(struct node *n, const struct block_header *header);
bool payload_wants_batch(void *context, const struct hash *digest);
/* Of one that is not in the pool: is it final? */
bool payload_had_batch(void *context, const struct batch_ref *ref);
void payload_invalid_batch(void *context, const struct batch_ref *ref,
			   struct bytes raw, uint32_t bad);
void payload_forged_batch(void *context, const struct batch_ref *ref,
			  const struct public_key *sender);
/* What was asked for and did not come is asked for again after a while. */
void payload_retry_later(struct node *n);

/* --- evidence.c --- */

/* Count what is stored. */
enum err evidence_restore(struct node *n, struct err_text *text) MUST_USE;
/* Store it, tell peers and whoever watches; nothing when it is known, or
 * enough is known of its signer. */
void evidence_keep(struct node *n, const struct evidence *e);
uint32_t evidence_kept(const struct node *n, uint32_t epoch, uint32_t signer,
		       enum evidence_kind kind);
/* To a peer that came up: it may have been away when it was spread. */
void evidence_tell(struct node *n, const struct public_key *peer);
/* From a peer. ERR_PEER_MALFORMED and those of evidence_verify(). */
enum err evidence_take(struct node *n, struct bytes body) MUST_USE;
/* Of a batch whose origin signed it with transaction `bad` inside. */
void evidence_of_batch(struct node *n, struct bytes raw, uint32_t bad);
/* Once a second: look again at what could not be judged. */
void evidence_judge(struct node *n);
void evidence_fini(struct node *n);

/* --- receive.c --- */

void receive_message(void *context, const struct public_key *peer, uint8_t kind,
		     struct bytes body);
/* One that validator `from` sent: into consensus if its signature holds, else
 * against the sender. */
void receive_check_vote(struct node *n, uint32_t from, const struct vote *v);
void receive_peer_up(void *context, const struct public_key *peer);
void receive_peer_again(void *context, const struct public_key *peer);
void receive_peer_down(void *context, const struct public_key *peer);

/* --- commit.c --- */

void commit_init(struct node *n);
void commit_fini(struct node *n);
void commit_item_fini(struct commit_item *item);
/* Takes `item`'s contents as its own. */
void commit_push(struct node *n, struct commit_item *item);
/* Is the first in the queue without its body? */
bool commit_lacks_body(const struct node *n);
/* Is a block waiting for this batch? */
bool commit_wants_batch(const struct node *n, const struct hash *digest);
/* Apply what can be applied, for about 2 ms; the rest in later turns. */
void commit_run(struct node *n);
/* Bring the state root up to date in later turns. */
void commit_want_root(struct node *n);

/* --- sync.c --- */

void sync_init(struct node *n);
void sync_fini(struct node *n);
void sync_on_tip(struct node *n, const struct public_key *peer,
		 uint64_t height);
void sync_on_blocks(struct node *n, const struct public_key *peer,
		    struct bytes body);
/* A block became durable: tell peers, soon. */
void sync_tell(struct node *n);
/* For a moment that peer hears of each block at once. */
void sync_tell_eagerly(struct node *n, const struct public_key *peer);
void sync_on_peer_up(struct node *n);
/* As far as is known, nobody has more. */
bool sync_is_level(const struct node *n);
/* The same, and a quorum has told, or for an observer somebody: this state is
 * what others' is. */
bool sync_is_current(const struct node *n);
/* Is all here that was final when this node came? What it does not know then
 * the network does not know either, up to a block or two. */
bool sync_is_whole(const struct node *n);
/* Peers are ahead, and for a while none has had the next block any more. */
bool sync_is_stranded(const struct node *n);
/* That in words, with what to do. */
void sync_why_stranded(const struct node *n, struct err_text *text);
void sync_on_peer_down(struct node *n, const struct public_key *peer);
/* A finalization names this height; 0: not known. */
void sync_behind(struct node *n, uint64_t height);
/* After a commit: ask for more at once while behind. */
void sync_continue(struct node *n);
/* Consensus has begun anew: while behind it does not vote there either. */
void sync_turn(struct node *n);

/* --- serve.c --- */

void serve_init(struct node *n);
void serve_fini(struct node *n);
/* Others validate now. */
void serve_turn(struct node *n);
void serve_on_request(struct node *n, const struct public_key *peer,
		      struct bytes body);
/* The peer asks for what must be read: has it a share left? The reading is
 * charged; what is sent must be, too. */
bool serve_may_read(struct node *n, const struct public_key *peer);
void serve_charge(struct node *n, const struct public_key *peer, size_t bytes);
/* What limits the peer's transactions; borrowed until it is down. */
struct bucket *serve_submissions(struct node *n, const struct public_key *peer);
void serve_forget(struct node *n, const struct public_key *peer);

/* --- forward.c --- */

/* Hand ready transactions to validators (an observer's way of sealing). */
void forward_ready(struct node *n);
void forward_on_tx(struct node *n, const struct public_key *peer,
		   struct bytes body);
void forward_on_result(struct node *n, const struct public_key *peer,
		       struct bytes body);
/* Once a second. */
void forward_stale(struct node *n);
bool forward_is_ticket(uint64_t ticket);
void forward_answer(struct node *n, uint64_t ticket,
		    const struct txpool_outcome *outcome);

/* --- local_anchors.c --- */

/* A checkpoint is certified. */
void local_anchors_keep(struct node *n, const struct checkpoint *c);
void local_anchors_close(struct node *n);
size_t backend_local_anchors(void *ctx, uint64_t skip,
			     struct admin_local_anchor *out, size_t max);

/* --- clocks.c --- */

/* What time it is for blocks and deadlines. All else goes by clock_wall_ms().
 */
uint64_t clocks_now_ms(struct node *n);
/* How far this machine's clock is ahead of the validators' median; false: too
 * few of them tell. */
bool clocks_ahead_ms(const struct node *n, int64_t *ahead_ms);
/* Did the quickest ping to each validator that is measured take no longer? */
bool clocks_are_within(const struct node *n, uint32_t trip_ms);
void clocks_on_second(struct node *n);
/* In words, with others that are wrong. False: this machine's is, or block time
 * is ahead of all. */
bool clocks_look(const struct node *n, char *out, size_t size);

/* --- health.c --- */

/* Of the validators that are up, this one included. */
uint64_t health_weight_online(const struct node *n);
/* Is its state that of the others? */
bool health_is_synced(const struct node *n);
/* For how long work has waited for the next final block. */
uint64_t health_waited_ms(const struct node *n);
/* Fill in rows; how many. Those of EVM chains are the bridge's. */
size_t health_look(struct node *n, struct admin_check *out, size_t max);
/* What is known of a transaction whose end did not come in time. */
void health_why_late(const struct node *n, struct err_text *text);
/* ERR_NOT_READY: why what is not here may yet be. */
enum err health_is_whole(const struct node *n, struct err_text *text) MUST_USE;
/* ERR_NOT_READY: what it lacks to answer as others would. */
enum err health_is_ready(const struct node *n, struct err_text *text) MUST_USE;

/* --- backend.c --- */

extern const struct admin_backend NODE_BACKEND;
void backend_init(struct node *n);
void backend_fini(struct node *n);
void backend_answer(void *context, uint64_t ticket,
		    const struct txpool_outcome *outcome);
bool backend_find_final(void *context, uint64_t ticket, const struct hash *id,
			struct txpool_outcome *out);
/* receipts.c */
void receipts_close(struct node *n);
enum err backend_receipt(void *ctx, const struct hash *id,
			 struct admin_bytes *out) MUST_USE;
enum err backend_epoch_proof(void *ctx, uint32_t epoch,
			     struct admin_bytes *out) MUST_USE;
/* events.c */
enum err backend_events_at(void *ctx, uint64_t height, admin_event_sink *sink,
			   void *arg) MUST_USE;
/* A block is durable: events. */
void backend_publish(struct node *n, uint64_t height);
void backend_publish_checkpoint(struct node *n, const struct checkpoint *c);
void backend_publish_peer(struct node *n, const struct public_key *peer,
			  bool up);

#endif
