/* A world for the consensus core: virtual clock, network, disks, hosts.
 *
 * Everything that happens comes from one seed. An instance is one core with
 * its host: sign log and block store on a disk that loses what was not synced,
 * payloads that are known by their digest alone, sync from other instances.
 * After every step the monitor looks at what came out. Network, disk and
 * faults: world.c; who validates when: epochs.c; one core and its host: host.c;
 * what must hold: monitor.c; what misbehaves: actor.c. */
#ifndef BCAI_SIM_WORLD_H
#define BCAI_SIM_WORLD_H

#include "consensus/consensus.h"

#include <stdio.h>

#define WORLD_INSTANCES	  8u
#define WORLD_FIRST_EPOCH 3u
#define WORLD_EPOCHS	  250u
#define WORLD_EARLY	  64u
#define WORLD_VIEWS	  4096u
#define WORLD_HEIGHTS	  4096u
#define WORLD_BATCHES	  60u

/* xorshift64*; the same on every machine. */
struct random {
	uint64_t state;
};

void random_seed(struct random *r, uint64_t seed);
uint64_t random_next(struct random *r);
/* In 0 to bound - 1. */
uint64_t random_below(struct random *r, uint64_t bound);
bool random_percent(struct random *r, uint32_t percent);

/* A message on its way, encoded; shared by all its deliveries. */
struct blob {
	uint32_t references;
	enum consensus_message_kind kind;
	uint32_t epoch;
	uint32_t from; /* Who. */
	size_t size;
	uint8_t data[];
};

enum happening {
	HAPPENS_DELIVERY,
	HAPPENS_TIMER,
	HAPPENS_LOG_SYNC,
	HAPPENS_STORE_SYNC,
	HAPPENS_VERDICT,
	HAPPENS_BLOCK,
	HAPPENS_BATCH,
	HAPPENS_TICK, /* Of an instance: sync, misbehaviour. */
	HAPPENS_CRASH,
	HAPPENS_RESTART,
	HAPPENS_PARTITION,
	HAPPENS_HEAL,
	HAPPENS_CLOCK, /* An instance's clock is set. */
	HAPPENS_SLOW,  /* Messages take up to so much longer. */
	HAPPENS_FULL,  /* A disk has no room (1), or has some again (0). */
	HAPPENS_LOSS,  /* A store is gone, or an older one is back. */
	HAPPENS_BUILT, /* A host is done building. */
	HAPPENS_TURN,  /* The block that ends an epoch is applied. */
};

struct happens {
	uint64_t time_ms;
	uint64_t order;
	enum happening kind;
	uint32_t instance;
	uint32_t life; /* Of the instance; 0: any. */
	uint64_t number;
	struct blob *blob;
	struct block_header header;
};

struct log_record {
	size_t size;
	uint8_t *data; /* Owned. */
};

struct disk {
	struct log_record *records; /* Owned. */
	size_t count;
	size_t capacity;
	uint64_t base;	  /* Records compacted away. */
	uint64_t durable; /* Position. */
	uint64_t sync_ms; /* When the last ordered sync ends. */
};

/* A block as committed, with its finalization when it has its own. */
struct commit {
	struct block_header header;
	struct hash digest;
	uint8_t *certificate; /* Owned; encoded. */
	size_t certificate_size;
	/* Of one that ends an epoch: from the block that the certificate covers
	 * down to it. */
	struct block_header *behind; /* Owned. */
	size_t behind_count;
};

struct store {
	struct commit *commits; /* Owned; by height, from 1. */
	size_t most;		/* Heights that were in use. */
	size_t count;
	size_t durable;
};

enum actor {
	ACTOR_HONEST,
	ACTOR_SILENT,
	ACTOR_NULLIFIER,
	ACTOR_EQUIVOCATOR,  /* As leader: two blocks. */
	ACTOR_CONTRADICTOR, /* As voter: everything to everybody. */
	ACTOR_LATE,
	ACTOR_REPLAYER,
	ACTOR_FLOODER,
	ACTOR_BAD_PAYLOAD,
	ACTOR_FORKER, /* As leader: skips what may be final. */
	ACTOR_TWIN,   /* One of two instances with one key. */
};
#define ACTORS 10 /* To choose from: all but twins. */

struct waiting {
	uint64_t release_after;
	uint32_t to; /* Who, or CONSENSUS_ALL. */
	struct blob *blob;
};

/* An old copy of a disk and a store. */
struct backup {
	bool taken;
	size_t height;
	uint64_t base;
	size_t count;
	struct log_record *records; /* Owned. */
};

struct instance {
	uint32_t id;
	struct backup backup;
	uint32_t who;	/* Number of its key; twins share one. */
	uint32_t epoch; /* Of its core. */
	uint32_t voter; /* Its index there, or CONSENSUS_OBSERVER. */
	enum actor actor;
	bool alive;
	bool syncing;
	bool behind;
	bool full;	   /* Its disk. */
	bool loses_store;  /* At some time. */
	bool sleeps;	   /* For many epochs. */
	bool is_replaced;  /* By an old copy, soon. */
	bool is_old;	   /* A copy that signs nothing yet. */
	bool is_blind;	   /* One that signed before all had told. */
	size_t seen_count; /* Of the store, at the last tick. */
	uint32_t life;
	struct consensus *core; /* NULL when down. */
	struct disk disk;
	struct bytes *lent; /* Owned: the records as read at the start. */
	size_t lent_count;
	struct store store;
	struct waiting *outbox; /* Owned; in order. */
	size_t outbox_count;
	size_t outbox_capacity;
	uint64_t timer_order; /* Of the timer that is armed. */
	uint64_t timer_ms;
	uint64_t batches;   /* Held, bit each. */
	uint64_t finalised; /* Batches in committed blocks. */
	bool work;
	int64_t skew_ms;
	struct blob *memory[16]; /* What an actor remembers. */
	/* Messages of the next epoch. */
	struct blob *early[WORLD_EARLY];
	uint32_t early_count;
	uint64_t hurried_ms; /* Last import that one of them caused. */
	uint64_t
		told_ms[WORLD_INSTANCES]; /* Who of an older epoch, and when. */
	/* The turn that is not durable, and the log's position then: nothing
	 * behind it is on the disk before. */
	size_t turn_height;
	uint64_t turn_position;
	uint32_t depth; /* Of nested steps. */
};

struct world_config {
	uint32_t voters;
	uint32_t instances; /* More than voters: the others are `twin`. */
	uint32_t twin;
	uint64_t weights[WORLD_INSTANCES];
	uint64_t delta_ms;
	uint32_t unadapted; /* Bit by instance: its delta only backs off. */
	uint64_t heartbeat_ms;
	uint64_t interval_ms;
	uint32_t window;
	uint32_t announcers;
	uint32_t delay_min_ms;
	uint32_t delay_max_ms;
	uint32_t loss_percent;
	uint32_t duplicate_percent;
	uint32_t disk_max_ms;
	bool recalls; /* Who starts asks what its key signed. */
	uint32_t build_max_ms;
	/* At most so many blocks before the state has the next set; 0: never.
	 * Then the instances beyond `voters` have keys of their own. */
	uint32_t epoch_blocks;
	/* So many blocks may name it; then it lapses, and another is next. 0:
	 * it never does. */
	uint32_t next_blocks;
	uint32_t apply_max_ms; /* From final to applied. */
};

/* What honest validators said and which certificates were seen, by view. */
struct seen_view {
	bool notarized, nullified, finalised;
	struct hash notarized_digest;
	struct hash finalised_digest;
	struct {
		bool proposal, notarize, nullify, finalize;
		struct hash proposed, notarized, finalized;
	} said[WORLD_INSTANCES];
};

struct epoch {
	struct electorate voters;
	uint64_t quorum;		/* Computed here, not by the core. */
	uint32_t seat[WORLD_INSTANCES]; /* By who, or CONSENSUS_OBSERVER. */
	uint32_t who[WORLD_INSTANCES];	/* By seat. */
	uint64_t root_height;
	uint32_t lasts;		 /* Blocks until the next set is known. */
	struct seen_view *views; /* Owned. */
	uint64_t view_count;
};

struct world {
	struct world_config config;
	uint64_t seed;
	struct random random;
	struct hash genesis;
	struct public_key keys[WORLD_INSTANCES]; /* By who. */
	struct epoch *epochs[WORLD_EPOCHS];	 /* Owned. */
	uint32_t epoch_count;
	uint64_t now_ms;
	uint64_t order;
	struct happens *heap; /* Owned. */
	size_t heap_count;
	size_t heap_capacity;
	struct instance instances[WORLD_INSTANCES];
	uint32_t group[WORLD_INSTANCES]; /* Of the partition. */
	uint64_t slow_ms;		 /* What messages take beyond that. */
	bool calm;			 /* Faults are over. */
	uint64_t steps;
	uint64_t messages;
	struct hash chain[WORLD_HEIGHTS];
	uint64_t chain_height;
	uint32_t evidence_count;
	FILE *trace; /* Borrowed; NULL: none. */
	bool failed;
	char failure[256];
};

/* world.c */
void world_init(struct world *w, const struct world_config *config,
		uint64_t seed);
void world_fini(struct world *w);
void world_fail(struct world *w, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
void world_say(const struct world *w, const struct instance *i,
	       const char *format, ...) __attribute__((format(printf, 3, 4)));
struct happens *world_schedule(struct world *w, uint64_t time_ms,
			       enum happening kind,
			       const struct instance *instance);
/* Let things happen up to this time, or until something fails. */
void world_run(struct world *w, uint64_t until_ms);
/* `to` is who, or CONSENSUS_ALL: the validators of the blob's epoch. */
void world_post(struct world *w, struct instance *from, uint32_t to,
		struct blob *blob);
struct blob *blob_new(enum consensus_message_kind kind, uint32_t epoch,
		      uint32_t from, const void *data, size_t size);
struct blob *blob_encode(const struct consensus_message *m, uint32_t epoch,
			 uint32_t from);
void blob_release(struct blob *b);
/* A signature that is cheap and only its key's owner is asked to make. */
void fake_sign(void *context, const void *bytes, size_t size,
	       struct signature *out); /* context: struct public_key */
bool fake_verify(void *context, const struct public_key *key, const void *bytes,
		 size_t size, const struct signature *signature);

/* epochs.c */
void epochs_init(struct world *w);
void epochs_fini(struct world *w);
/* NULL when it has not begun. */
struct epoch *epoch_of(const struct world *w, uint32_t number);
/* The same, or begin it behind a block of this height. */
struct epoch *epoch_begin(struct world *w, uint32_t number,
			  uint64_t root_height);
uint64_t epoch_weight(const struct epoch *e, uint32_t who);
/* What the first block names that ends this epoch, when it is at this height.
 */
void epoch_next_set(const struct world *w, struct hash *out, uint32_t number,
		    uint64_t height);
/* So many next sets of this epoch have lapsed before the block at this height.
 */
uint64_t epoch_lapses(const struct world *w, uint32_t number, uint64_t height);
/* May a block end it, as the state at this height has it? */
bool epoch_may_end(const struct world *w, uint32_t number, uint64_t height);
/* Can nobody else honest have the end of an epoch that is over? What the key
 * signs since then keeps this one from saying it again. */
bool epochs_need_store(const struct world *w, const struct instance *i);

/* host.c */
void host_start(struct world *w, struct instance *i);
/* Stop at once: what is not synced is lost, save a random part of it. */
void host_crash(struct world *w, struct instance *i);
void host_forget_records(struct instance *i);
/* Go back to an older state of the store, as from a backup. */
void host_restore(struct world *w, struct instance *i, size_t height);
/* Copy what is durable; and put that copy in the place of what was lost. */
void host_back_up(struct world *w, struct instance *i);
void host_drop_backup(struct instance *i);
void host_restore_all(struct world *w, struct instance *i);
/* Crash, and start again without the store or with an older one. */
void host_lose_store(struct world *w, struct instance *i);
void host_step(struct world *w, struct instance *i,
	       const struct consensus_event *ev);
void host_deliver(struct world *w, struct instance *i, struct blob *b);
void host_happens(struct world *w, struct instance *i, const struct happens *h);

/* actor.c */
/* Send what the core of a misbehaving instance wants sent, or what else. */
void actor_post(struct world *w, struct instance *i, uint32_t to,
		struct blob *blob);
void actor_tick(struct world *w, struct instance *i);
void actor_hears(struct world *w, struct instance *i, struct blob *blob);

/* monitor.c */
void monitor_update(struct world *w, struct instance *i,
		    const struct consensus_update *up);
void monitor_commit(struct world *w, struct instance *i, size_t height);
/* What this one said counts from now on as far as others have it: evidence
 * against it fails the world. */
void monitor_forget(struct world *w, uint32_t who);
void monitor_sent(struct world *w, struct instance *i, const struct blob *b);
/* The last block of an epoch, as it came with what covers it. */
void monitor_sealed(struct world *w, struct instance *i,
		    const struct commit *last);

/* Payloads: byte 0 is 1, byte 1 a mark, the last eight the batches. */
#define PAYLOAD_MARK_BAD     0xba
#define PAYLOAD_MARK_MISSING 0xde
void payload_make(struct hash *out, uint8_t mark, uint64_t batches);
uint64_t payload_batches(const struct hash *payload);

#endif
