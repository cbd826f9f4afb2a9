/* This node's part in EVM chains: what the files of this folder share. Others
 * see bridge.h alone.
 *
 * Whatever is to be done follows from the replicated state and from what the
 * chain answers, anew at each look; nothing here has to outlast a crash. */
#ifndef BCAI_NODE_BRIDGE_MAINCHAIN_H
#define BCAI_NODE_BRIDGE_MAINCHAIN_H

#include "base/span.h"
#include "chain/contracts.h"
#include "chain/follower.h"
#include "chain/rpc.h"
#include "chain/sender.h"
#include "config/config_chain.h"
#include "governance/payload.h"
#include "node/bridge/bridge.h"
#include "node/bridge/chain_keys.h"
#include "node/bridge/shared_reads.h"
#include "node/mempool/own_txs.h"
#include "node/state.h"

/* The first gateway version with bindings, freezes and delayed rotations. */
#define GATEWAY_SAFEGUARDS 3u
/* The size of an arena for task_call_data(). */
#define TASK_CALL_BYTES (512u * 1024u)

struct chain_client;

/* Do the contracts say what is configured? */
struct contract_check {
	bool asking;
	bool good;
	uint64_t again_ms;
	uint64_t changed_ms;	 /* when `good` or `problem` did */
	uint64_t epoch;		 /* the gateway's, as it said then; 0: not */
	uint32_t members;	 /* when it was last looked at */
	struct err_text problem; /* empty: none is known */
	bool is_mismatch; /* `problem` is about the contracts themselves */
	bool was_open;	  /* the chain, at the last pass */
	bool asked_open;  /* the chain, when the request was sent */
	bool payer_has_code;
	bool safe_known;
	struct evm_address safe; /* zeros: an ordinary treasury */
	bool gateway_is_module;	 /* of that Safe */
};

/* The network to which a gateway belongs. All zeros if it is not bound. */
struct gateway_binding {
	struct hash network;
	bool salted;
	uint64_t first_nonce;
	uint64_t first_sequence;
	uint64_t first_total;
};

/* The result of safety(). All zeros before gateway version 3. */
struct gateway_safety {
	uint64_t frozen_since_s;
	uint64_t handover_from_s;
	uint64_t rotations_held;  /* number of RotationHeld events so far */
	uint64_t guards_requests; /* and of GuardsRequested events */
};

/* Looks that got no answer, in a row. */
struct failures {
	unsigned count;
	struct err_text why; /* of the last */
};

/* What a gateway says of itself. */
struct gateway_standing {
	bool has_terms; /* false: of the first release; the last three are 0 */
	uint64_t epoch; /* of its members; behind the state's after a turn */
	uint64_t next_nonce;
	uint64_t last_anchor;
	uint64_t settled;    /* how many chain batches are, */
	uint64_t held;	     /* and are held */
	uint64_t recovery_s; /* when the recovery set's members may sign */
	uint64_t time_s;     /* of the block */
};

/* The gateway as of the latest block. Times are monotonic; 0: never. */
struct gateway_head {
	struct gateway_standing at;
	struct gateway_safety safety;
	uint64_t version;	  /* 0: not read yet */
	uint64_t version_settled; /* `at.settled` before `version` was read */
	bool asks_version, asks_safety; /* parts of the current request */
	bool asking;
	uint64_t asked_ms;
	uint64_t seen_ms;
	uint64_t stirred_ms; /* when it moved, or had a reason to */
	struct failures failures;
};

/* The contracts as of one block. */
struct reading {
	enum reading_state {
		READING_NONE,
		READING_ASKING,
		READING_TAKEN, /* its block is not final yet */
		READING_FINAL,
	} state;
	uint64_t since_ms; /* in that state */
	uint64_t block;
	struct hash hash;
	struct gateway_standing gateway;
	uint64_t total, deposits; /* of the vault */
	bool has_tokens;	  /* the token returned the vault's balance */
	uint64_t tokens;	  /* that balance, in micro-tokens */
	bool has_safety;
	struct gateway_safety safety;
	bool calm; /* the last one agreed with the state */
	struct failures failures;
};

/* What had ended by a block that was read: later readings begin behind it. */
struct bygone {
	uint64_t block;
	uint64_t nonce;	      /* chain batches below were settled */
	uint32_t withdrawals; /* the first so many were released or returned */
};

struct vault_check {
	bool known; /* the main chain's: `equal` and `total` say something */
	bool equal;
	uint64_t total; /* what the contract said last */
	bool has_tokens;
	uint64_t tokens;    /* the vault's token balance, in micro-tokens */
	uint64_t expected;  /* the ledger's balance as of the same block */
	int64_t correction; /* the ledger's correction at the comparison */
};

/* Settled deposits that the chain no longer has. */
struct lost_deposits {
	bool found;
	uint64_t number; /* of the first, in the ledger */
	uint64_t block;	 /* at which this node found the loss */
	uint64_t shift;	 /* with which the sightings were numbered */
};

enum forgery_kind {
	FORGED_ROTATION,
	FORGED_CANCELLATION,
	FORGED_BATCH, /* under a nonce that the state had assigned */
};

/* A forgery for which the gateway's logs are the only evidence. See `struct
 * foreign` for chain batches that the state records as foreign. */
struct forgery {
	uint64_t epoch; /* whose keys signed it; 0: there is none */
	uint64_t block;
	uint64_t seen_ms; /* wall clock */
	enum forgery_kind kind;
	uint64_t number;     /* next gateway epoch, or nonce */
	struct hash signers; /* of a rotation */
	bool reported;
};

/* The gateway epoch in which the latest forgery of a kind was seen. */
struct observation {
	bool loaded;
	uint64_t position; /* its nonce or EVM block */
	uint64_t epoch;	   /* 0: nothing is stored */
};

struct theft_watch {
	struct forgery forgery;
	struct observation stored; /* of `forgery`, by its block */
	/* A rotation that the state did not know when its event arrived. */
	struct forgery suspect;
	/* The gateway's signers, as the contract check last read them. */
	struct {
		uint64_t epoch;
		struct hash hash;
		uint64_t seen_ms; /* wall clock, of the first reading */
		unsigned readings;
		bool foreign;
	} signers;
	/* The last Rotated event. */
	struct {
		uint64_t block, epoch;
		uint64_t used; /* earlier events name nonces below this */
	} rotated;
	/* RotationHeld events: the gateway's count as of `block`, and the
	 * number received for later blocks, the last of them in `last_block`.
	 */
	struct {
		uint64_t block, count, received, last_block;
	} held;
};

/* Where this network's events begin and end in the contracts' logs. */
struct log_range {
	/* Events may belong to a predecessor until the follower has reached
	 * `owned_by`, a block at which the gateway was bound to this network.
	 */
	bool uncertain;
	uint64_t owned_by; /* 0: not known yet */
	uint64_t left_at;  /* block of the handover to another network, or 0 */
};

/* Chain batches that the network did not decide. */
struct foreign {
	uint64_t used;	  /* final events name nonces below, */
	uint64_t used_ms; /* since that time of the day */
	uint64_t looked;  /* at the state's chain batches below */
	uint64_t nonce;	  /* of the latest, */
	uint64_t epoch;	  /* and whose keys signed it; 0: there is none */
	struct observation stored; /* of these two */
};

/* The search for whoever cancelled a chain batch at the gateway. */
struct canceller {
	struct chain_client *client;
	uint64_t nonce;
	uint64_t block;
	struct hash tx;
	enum canceller_kind {
		CANCELLER_UNKNOWN,
		CANCELLER_GUARDS, /* or at least, they may have */
		CANCELLER_CERTIFICATE,
	} kind;
	bool has_stop_vote; /* a guard's vote precedes the event */
	bool asking;
	uint64_t since_ms, again_ms;
};

/* A nonce that the gateway has taken, or a rotation that it delays. */
struct hold {
	bool asking;
	uint64_t asked_ms;
	uint64_t seen_ms; /* when the last answered request was sent */
	bool ahead;	  /* before its turn */
	uint64_t until_s; /* by the chain's clock; 0: it is not held */
	uint64_t epoch;	  /* in which it came; 0: another chain batch did */
	/* The gateway would accept the call now, although the other fields do
	 * not show it: it ends a stopped chain batch, withdraws a request for
	 * other guards, or completes a rotation that the guards block. */
	bool may_settle;
	bool told;
};

struct proxy {
	struct evm_address at;
	struct evm_address implementation; /* that a call names; zeros: any */
};

struct proxy_check {
	struct proxy list[LIMIT_EXECUTED_ACTIONS];
	uint32_t count;
	bool asking;
	uint64_t asked_ms;
	uint64_t seen_ms; /* when the last answer was asked for */
	bool differs;
	struct err_text problem;
};

/* Whether a chain batch fits into an EVM transaction. */
struct size_check {
	uint64_t epoch; /* of the members it was measured with; 0: not yet */
	bool too_large;
	struct err_text problem;
};

/* What came of trying something without sending it. */
enum dry_run_state {
	DRY_RUN_NONE,
	DRY_RUN_ASKING,
	DRY_RUN_GOOD,
	DRY_RUN_BAD,
	DRY_RUN_UNKNOWN, /* nobody answered */
};
struct dry_run {
	enum dry_run_state state;
	struct err_text reason; /* unless it is good */
	bool held;		/* good, once the gateway has held it */
};

enum relay_state {
	RELAY_WAITING,	/* for signatures, for its turn */
	RELAY_CHECKING, /* whether it would work */
	RELAY_SENDING,
	RELAY_DONE, /* the gateway has it */
};

/* What the gateway is called with. */
enum relay_step {
	RELAY_CERTIFICATE,
	RELAY_QUEUE, /* a chain batch that fails: its time to be tried begins */
	RELAY_HELD,  /* one whose time has come */
};

/* A chain batch that was settled: what the state no longer has of it. */
struct lost_batch {
	uint64_t epoch; /* of the gateway, whose members are to have signed */
	struct chain_signatures signatures; /* theirs, as far as found */
	bool found;			    /* enough of them */
	uint64_t height; /* of the block that is looked at next */
	uint64_t unread; /* blocks that are not here */
	/* Blocks from the one to before the other are to come from peers. */
	uint64_t older, older_end;
	/* Among these are some that no peer gave, to be asked for again. */
	uint64_t missed, missed_end, again_ms;
	uint8_t *actions; /* Owned; the proposal's record. */
	size_t actions_size;
	uint64_t pay_gas;
};

/* Something that is signed and brought to the gateway. */
struct chain_task {
	struct chain_client *client;
	enum chain_kind kind;
	uint64_t number;
	struct hash goal;	/* names it for the sender */
	struct dry_run dry_run; /* of a chain batch */
	bool told;		/* in the log, how that ended */
	uint64_t epoch;		/* of the members whose certificate is sent */
	struct hold hold;
	struct proxy_check proxies;
	struct size_check size;
	bool objects;	    /* this validator wants it cancelled */
	bool requires_true; /* a call needs gateway version 3 */
	uint64_t created_ms;
	uint64_t mined_ms; /* when this node saw its transaction mined, or 0 */
	enum relay_step step;
	enum relay_state state;
	uint64_t since_ms; /* when it could have been sent first; 0: never */
	uint64_t due_ms;
	bool accepted;	   /* the gateway would take the call */
	uint32_t refusals; /* times that it would not have worked */
	struct err_text problem;
	struct lost_batch *lost; /* Owned; NULL: the state has it pending. */
	struct chain_task *next;
};

struct chain_client {
	struct mainchain *main;
	char name[32]; /* "chain 1" */
	const struct config_chain *config;
	struct evm_key *payer; /* owned; NULL: this node sends nothing */
	struct chain_rpc *rpc;
	struct chain_sender *sender; /* these two once contract_check is good */
	struct chain_follower *follower; /* and the chain is open */
	struct err_text unsent; /* why there is no sender; empty: no problem */
	struct contract_check contract_check;
	struct gateway_binding binding;
	struct gateway_head head;
	struct theft_watch theft;
	struct lost_deposits lost_deposits;
	struct log_range range;
	struct reading reading;
	struct bygone bygone;
	struct foreign foreign;
	struct vault_check vault;
	struct chain_task *tasks;
	struct sighting *sightings;
	struct shared_reads inquiries[SHARED_READ_KINDS];
	unsigned simulations; /* under way */
	uint64_t handed;      /* all events up to this final block are known */
	uint64_t aim, aim_ms; /* a block that was final then, and not handed */
	uint64_t mark; /* blocks below hold nothing that is not settled */
	uint64_t mark_ms;
	uint64_t whole; /* no event is missing up to this block; 0: not known */
	bool missing;	/* behind it some are */
	uint64_t again_ms; /* when they may be read again */
	struct {
		uint64_t block, index;
	} read_back;	   /* effects up to this log are looked at */
	uint64_t upgraded; /* the last block that may have replaced version 1 */
	uint64_t digests_from; /* a block with a later version; 0: none known */
	uint64_t certified_cancel; /* 1 + nonce of the last such event */
	uint64_t stop_vote;	   /* the same for a guard's Stopping event */
	/* The gateway in the last block whose counters were compared. */
	struct {
		uint64_t block, epoch, time_s;
	} finalised;
	bool undone;	     /* the gateway has settled less than the state */
	bool lost;	     /* chain batches that were final are not there */
	uint64_t lost_nonce; /* the first of them */
	uint64_t trouble_ms; /* since when; 0: all is well */
	enum client_trouble { TROUBLE_NONE, TROUBLE_MONEY, TROUBLE_CHAIN } told;
	struct lasting lasting; /* what is told */
};

struct mainchain {
	struct node *node;
	struct evm_key *key;	 /* signs certificates; NULL: an observer */
	struct chain_keys *keys; /* retired keys; NULL without `key` */
	struct own_txs *own_txs; /* the node's */
	struct chain_client clients[CONFIG_CHAINS_MAX];
	unsigned count;
	ev_timer timer;
	uint64_t look_ms; /* what the timer is set to */
};

/* --- mainchain.c --- */

/* Look at everything again, soon or at that time at the latest. */
void mainchain_look(struct mainchain *m);
void mainchain_look_at(struct mainchain *m, uint64_t mono_ms);
const struct governance *client_governance(const struct chain_client *c);
/* NULL: the network does not know it. */
const struct chain_state *client_state(const struct chain_client *c);
bool client_is_open(const struct chain_client *c);
bool client_is_main(const struct chain_client *c);
/* The version of the protocol that is in force. */
uint32_t mainchain_protocol(const struct mainchain *m);
/* For those who watch alerts; `proposal` 0: it is about none. */
void client_alert(const struct chain_client *c, const char *kind,
		  uint32_t proposal);
/* Of a validator in the members; UINT32_MAX for anybody else. */
uint32_t validator_seat(const struct governance *g,
			const struct public_key *key);
/* Of this one; UINT32_MAX for an observer. */
uint32_t mainchain_seat(const struct mainchain *m);
/* Has it a place there without an address of its own? It reports and relays,
 * and signs nothing. */
bool mainchain_is_late(const struct mainchain *m);
/* Say it unless the state knows it. What it knew of this validator goes when
 * others join or leave; then it is said again. */
void mainchain_say(struct mainchain *m, const struct payload *p);
/* A file of this chain in the data directory: "chain-ID.NAME". */
void client_path(char out[FILE_PATH_BYTES], const struct chain_client *c,
		 const char *name);

/* --- contract_calls.c --- */

/* [method, params] of an eth_call without value; `block` NULL: the latest. */
json_t *client_question(const struct evm_address *from,
			const struct evm_address *to, struct bytes data,
			const uint64_t *block);
/* The same of a function without arguments, such as "epoch()". */
json_t *client_question_of(const struct evm_address *to, const char *function,
			   const uint64_t *block);
/* The same at the latest block, for a function whose arguments are `number`
 * (NULL if it has no such argument) and `address`. */
json_t *client_question_about(const struct evm_address *to,
			      const char *function, const uint64_t *number,
			      const struct evm_address *address);
/* Ask one such question; takes it. */
void client_ask(struct chain_client *c, json_t *question, chain_rpc_done *done,
		void *context);
/* The number in a returned word; false when it is none of 64 bits. */
bool answer_u64(uint64_t *out, const json_t *word);
/* The same of exactly so many, 8 at most. */
bool answer_words(uint64_t *out, size_t count, const json_t *words);
/* Whether `log` is that event of the gateway, with `topics` topics. */
bool client_log_is(const struct chain_client *c, const struct chain_log *log,
		   const char *signature, unsigned topics);
/* The number in topic `index`; UINT64_MAX if it exceeds 64 bits. */
uint64_t log_topic_u64(const struct chain_log *log, unsigned index);
/* Between two looks while something is waited for. */
uint64_t client_poll_ms(const struct chain_client *c);
/* Between two looks at what has not changed since then, within the budget. */
uint64_t client_interval_ms(const struct chain_client *c, uint64_t since_ms,
			    uint64_t least_ms, uint64_t most_ms);
/* With what a chain_rpc_done got; `answers` of chain_rpc_each, or NULL. */
void failures_note(struct failures *f, enum err e, const json_t *answers,
		   const struct err_text *text);
/* Are they more than a moment's trouble? Then "what: why". */
bool failures_last(const struct failures *f, const char *what,
		   struct err_text *text);

/* --- gateway_head.c --- */

/* Append questions for chain_rpc_each, as the last ones; read their answers,
 * which begin `at`. As of a block only the counts of chain batches are sure to
 * be there. */
void standing_ask(json_t *questions, const struct chain_client *c,
		  const uint64_t *block);
bool standing_read(struct gateway_standing *out, const json_t *answers,
		   size_t at);
void head_look(struct chain_client *c);
/* It is about to move: look often for a while. */
void head_stir(struct chain_client *c);
/* Known as of that time or later; asked for when not. */
bool head_is_seen(struct chain_client *c, uint64_t since_ms);
/* Until that time of the chain's clock, in words. Returns `out`. */
const char *head_time_left(char out[SPAN_BYTES], const struct chain_client *c,
			   uint64_t until_s);
/* The gateway's version, or 0 if a chain batch may have changed it since it was
 * read. */
uint64_t head_version(const struct chain_client *c);
bool safety_read(struct gateway_safety *out, const json_t *answer);
/* Whether the gateway is frozen, or a recovery or a handover is pending. */
bool head_problem(const struct chain_client *c, struct err_text *text);

/* --- delayed_batches.c --- */

void hold_look(struct chain_task *t);
/* Whether t->hold reflects the gateway as of the task's creation or later. */
bool hold_is_known(struct chain_task *t);

/* --- delayed_rotations.c --- */

/* As hold_look(), for a rotation. */
void rotation_hold_look(struct chain_task *t);
/* The call of completeRotation(), in the arena. */
struct bytes rotation_completion(const struct chain_task *t,
				 struct arena *arena);
/* When the delay of this network's rotation ends; 0 if none is delayed. */
uint64_t rotation_delayed_until_s(const struct chain_client *c);

/* --- cancellations.c --- */

/* Whether a chain batch is being cancelled only because of its deadline, which
 * does not apply if the gateway has already delayed it. */
bool batch_may_outlive_deadline(const struct chain_client *c,
				const struct chain_batch *b);
/* Whether this validator should sign the cancellation of the chain batch of a
 * CHAIN_BATCH task, although the state does not require it. */
bool cancellation_is_needed(const struct chain_task *t);
/* Whether this validator withholds its signature from a CHAIN_CANCEL task. */
bool cancellation_is_withheld(struct chain_task *t);

/* --- canceller.c --- */

/* Request what is needed to set k->kind, unless a request is in progress. The
 * owner must call chain_rpc_forget() for `k` before freeing it. */
void canceller_find(struct canceller *k);

/* --- binding.c --- */

bool binding_read(struct gateway_binding *out, const json_t *answer);
/* Check that c->binding belongs to this network and matches the state. */
enum err binding_check(const struct chain_client *c,
		       struct err_text *text) MUST_USE;
/* Check that a gateway with these counters starts where the state expects. */
enum err binding_check_unused(const struct chain_client *c, uint64_t epoch,
			      uint64_t next_nonce, uint64_t last_anchor,
			      struct err_text *text) MUST_USE;
/* Whether the gateway can verify a signature that is salted with this network's
 * genesis hash. */
bool binding_is_ours(const struct chain_client *c);

/* --- theft.c --- */

/* The contract check has read these signers from an open chain's gateway. */
void theft_note_signers(struct chain_client *c, uint64_t epoch,
			const struct hash *signers);
/* Whether the state has exactly these signers for that gateway epoch. */
bool signers_are_ours(const struct chain_client *c, uint64_t epoch,
		      const struct hash *signers);
/* Returns true if `log` is a Rotated event. */
bool theft_on_log(struct chain_client *c, const struct chain_log *log);
/* The gateway settled a nonce by a message that this network did not certify.
 * `f.epoch` is the latest gateway epoch in which that can have happened. */
void theft_note_settlement(struct chain_client *c, struct forgery f);
/* Whether the last forgery that this node has found, in this run or an earlier
 * run, is in that block. */
bool theft_was_found_in(struct chain_client *c, uint64_t block);
/* Lower `epoch` to what the signers can have had before the last Rotated event.
 */
uint64_t theft_epoch_before_rotation(const struct chain_client *c,
				     uint64_t epoch);
/* Whether RotationHeld events are missing as of a finalised reading. */
bool theft_misses_events(struct chain_client *c, const struct reading *r);
void theft_look(struct chain_client *c);
/* Whether stolen keys can control the gateway, by any evidence but anchors. */
bool theft_problem(const struct chain_client *c, struct err_text *text);
/* The end of every message about a theft: its cause and the next steps. */
const char *theft_advice(const struct chain_client *c);
/* The first block that a restarted node needs to detect the forgery again;
 * UINT64_MAX if there is none. */
uint64_t theft_first_block(const struct chain_client *c);
/* Correct the gateway `epoch` to which a foreign chain batch is attributed, if
 * the logs show that the chain batch preceded a rotation. */
uint64_t theft_epoch_of_batch(const struct chain_client *c, uint64_t nonce,
			      uint64_t epoch);
/* The gateway's epoch, but no later than the state's. */
uint64_t gateway_signing_epoch(const struct chain_client *c);
/* Whether the keys of that gateway epoch are enough for a certificate now. */
bool keys_still_count(const struct chain_client *c, uint64_t epoch);

/* --- observations.c --- */

/* Read the file "chain-ID.NAME", once. The other two functions do that too. */
void observation_load(struct observation *o, const struct chain_client *c,
		      const char *name);
/* Lower `epoch` to the stored epoch, unless `position` is after the stored
 * position. */
uint64_t observation_limit(struct observation *o, const struct chain_client *c,
			   const char *name, uint64_t position, uint64_t epoch);
/* Store the values unless `epoch` is 0 or the stored position is later. */
void observation_store(struct observation *o, const struct chain_client *c,
		       const char *name, uint64_t position, uint64_t epoch);

/* --- lost_deposits.c --- */

/* Convert the vault's sequence number in `r` into the ledger's deposit number.
 * Returns false if the ledger has already settled that sequence number, and
 * notes a loss if it settled a different deposit. */
bool deposit_renumber(struct chain_client *c, struct payload_chain_report *r);
/* Compare the ledger with the vault's next sequence number in a reading. */
void lost_deposits_compare(struct chain_client *c, const struct reading *r);
/* The last settled deposit that is not lost; NULL if there is none. */
const struct chain_deposit *deposit_last(const struct chain_client *c);
void lost_deposits_look(struct chain_client *c);
bool lost_deposits_problem(const struct chain_client *c, struct err_text *text);

/* --- log_range.c --- */

/* Choose the block from which to read logs after a start. */
void log_range_begin(struct chain_client *c);
/* Returns true if `log` hands the gateway over to this network, so that all
 * earlier logs belong to a predecessor. */
bool log_range_on_log(struct chain_client *c, const struct chain_log *log);
/* Whether the logs received so far are known to belong to this network. */
bool log_range_is_certain(struct chain_client *c);
/* Store `block` as the start for the next run, unless that was done recently.
 */
void log_range_save(struct chain_client *c, uint64_t block);
/* Remove the stored start, because the chain has closed. */
void log_range_forget(const struct chain_client *c);

/* --- deposit_check.c --- */

/* Whether unbacked stake can withdraw what other accounts deposit. */
bool unbacked_problem(const struct chain_client *c, struct err_text *text);
/* Whether a deposit would be unsafe now. */
bool deposits_refused(const struct chain_client *c, struct err_text *text);

/* --- proxy_check.c --- */

/* For the implementation behind it (ERC-1967); zeros: it is no such proxy. */
json_t *proxy_question(const struct evm_address *proxy);
bool proxy_read(struct evm_address *out, const json_t *answer);
bool proxy_differs(const struct proxy *named, const struct evm_address *found,
		   struct err_text *text);
void proxy_check_init(struct chain_task *t);
/* Compares again whenever the gateway was looked at. */
void proxy_check_look(struct chain_task *t);
/* Were all as its calls name them, at that time or later? */
bool proxy_check_holds(const struct chain_task *t, uint64_t since_ms);

/* --- size_check.c --- */

/* Sets t->size, and logs once when the chain batch is too large. */
void size_check_look(struct chain_task *t);
/* Whether this validator should sign the cancellation because of the size. */
bool size_check_objects(const struct chain_task *t);

/* --- foreign.c --- */

void foreign_look(struct chain_client *c);
/* The gateway took another chain batch under that nonce than the state has. */
void foreign_note(struct chain_client *c, uint64_t nonce);
/* Would the state know by now what was final at that time of the day? */
bool foreign_is_sure(const struct chain_client *c, uint64_t seen_ms);
/* True while the keys of then are enough for a certificate. */
bool foreign_problem(const struct chain_client *c, struct err_text *text);
/* Why ours has failed when one with this digest took its nonce. */
struct bytes foreign_reason(uint8_t out[CHAIN_REASON_BYTES],
			    const struct hash *digest);

/* --- contract_check.c --- */

void contract_check_look(struct chain_client *c);

/* --- chain_tasks.c --- */

/* Make and drop tasks as the state says; sign what is to be signed. */
void tasks_look(struct chain_client *c);
void tasks_free(struct chain_client *c);
struct chain_task *task_find(const struct chain_client *c, enum chain_kind kind,
			     uint64_t number);
/* What the gateway is called with; data NULL when something is missing. */
struct bytes task_call_data(const struct chain_task *t, struct arena *arena);
/* What a chain batch does. The caller frees *memory, which `calls` point into.
 */
void task_batch_data(struct chain_batch_data *out,
		     struct chain_call calls[LIMIT_EXECUTED_ACTIONS],
		     uint8_t **memory, const struct chain_task *t);
/* Its digest, as members of that epoch of the gateway sign it. */
void task_batch_digest(struct hash *out, const struct chain_task *t,
		       uint64_t epoch);
/* Also names its goal: each step has its own. */
void task_set_step(struct chain_task *t, enum relay_step step);
/* Of the gateway's members who sign it. */
uint64_t task_epoch(const struct chain_task *t);
/* This validator's place among them; UINT32_MAX: it has none there, or not by
 * the address of its key. */
uint32_t task_place(const struct chain_task *t);
/* The chain batch that a task is for. */
const struct chain_batch *task_batch(const struct chain_task *t);
/* What the state says of its signatures. */
const struct chain_signatures *task_signed(const struct chain_task *t);
/* Does the state wait for it? */
bool task_is_wanted(const struct chain_client *c, enum chain_kind kind,
		    uint64_t number);
/* Of a chain batch that the chain has lost; it stays as long as the node runs.
 * NULL when its actions cannot be read. */
struct chain_task *task_of_lost(struct chain_client *c,
				const struct chain_batch *b,
				struct err_text *text);
/* Has it all signatures that it needs? */
bool task_is_certified(const struct chain_task *t);

/* --- rotations.c --- */

/* Sign who comes next; no chain is asked for that. */
void rotations_sign(struct chain_client *c);
/* Have validators begun whom the gateway cannot know, for want of signatures?
 */
bool rotations_problem(const struct chain_client *c, struct err_text *text);
/* The members of the gateway in that epoch of its, ascending, and their
 * signatures, if `s` is not NULL. 0: not known. */
uint32_t signing_members(const struct governance *g, uint64_t chain,
			 uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s);
/* The same, on this chain. */
uint32_t gateway_members(const struct chain_client *c, uint64_t epoch,
			 struct chain_member members[LIMIT_VALIDATORS],
			 struct evm_signature signatures[LIMIT_VALIDATORS],
			 const struct chain_signatures *s);
/* This validator's place among them, as task_place. */
uint32_t gateway_place(const struct chain_client *c, uint64_t epoch,
		       const struct public_key *key,
		       const struct evm_address *address);

/* --- key_proof.c --- */

struct key_proof {
	struct chain_key_proof shown; /* points into the others */
	struct chain_member members[LIMIT_VALIDATORS];
	struct evm_signature signatures[LIMIT_VALIDATORS];
};
/* That the gateway's members of that epoch have their keys; false: they have
 * signed nothing yet. */
bool key_proof_find(struct key_proof *out, const struct chain_client *c,
		    uint64_t epoch);
/* Is it there, or does the gateway not want it? */
bool key_proof_is_ready(const struct chain_client *c, uint64_t epoch);

/* --- dry_run.c --- */

/* Ask what the chain batch would do now, unless that is being asked. */
void dry_run_ask(struct chain_task *t);
/* The question, and what the revert data of its answer says. */
json_t *dry_run_question(const struct chain_batch_data *batch,
			 const struct evm_address *gateway);
void dry_run_describe(struct err_text *out, const char *data);
void dry_run_judge(struct dry_run *out, enum err e, const char *data,
		   const struct err_text *text);
/* Does the gateway refuse to settle it as failed yet? *until_s: when it will;
 * 0: it has to be queued first. */
bool dry_run_is_still_tried(struct dry_run *out, uint64_t *until_s,
			    const char *data);

/* --- simulate.c --- */

/* Ends in admin_answer(ticket). */
void simulate_begin(struct chain_client *c,
		    const struct chain_batch_data *batch, uint64_t ticket);
/* For the public, as shared_read_get. */
enum err simulate_shared(struct chain_client *c, json_t **result,
			 const struct chain_batch_data *batch, bool is_proposed,
			 struct err_text *text) MUST_USE;

/* --- balances.c --- */

/* As shared_read_get. */
enum err balance_get(struct chain_client *c, json_t **result,
		     const struct evm_address *token) MUST_USE;

/* --- relay.c --- */

void relay_look(struct chain_task *t);
/* Does the gateway need nothing more for it? */
bool relay_is_met(const struct chain_task *t);
/* Does no other chain batch have to be settled before it? */
bool relay_has_turn(const struct chain_task *t);
/* Does the chain refuse what this node has to send, or ask too much for it? */
bool relay_problem(const struct chain_client *c, struct err_text *text);
void relay_drop(struct chain_task *t);
/* Try now, whatever the rank. */
void relay_now(struct chain_task *t);
const char *relay_state_name(enum relay_state state);

/* --- lost_batch.c --- */

/* NULL and ERR_NOT_FOUND and others: its actions cannot be read. */
struct lost_batch *lost_batch_begin(const struct node *n,
				    const struct chain_batch *b,
				    struct err_text *text);
void lost_batch_free(struct lost_batch **l);
/* Begin to look for signatures of the gateway's members in that epoch of its.
 */
void lost_batch_seek(struct chain_task *t, uint64_t epoch);
/* Go on looking, for a moment. */
void lost_batch_look(struct chain_task *t);
/* Sign the first that is lost when nobody has whom the gateway still knows. It
 * counts there once, however many certificates it has. */
void lost_batches_sign(struct chain_client *c);
/* All blocks are read, and too few of these members have signed it. */
bool lost_batch_is_nowhere(const struct chain_task *t);
/* What the proposal calls; memory as of task_batch_data. */
uint32_t lost_batch_calls(const struct chain_task *t,
			  struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			  uint8_t **memory);

/* --- counters.c, event_check.c, vault_check.c --- */

void reading_look(struct chain_client *c);
bool reading_problem(const struct chain_client *c, struct err_text *text);
/* With one that is final. True: the state has settled just what it counts; */
bool event_check_compare(struct chain_client *c, const struct reading *r);
/* and then, has the same sum. */
bool vault_check_compare(struct chain_client *c, const struct reading *r);
/* Whether the vault is known to differ from the ledger. */
bool vault_differs(const struct chain_client *c);
/* The action that removes that difference. Returns false if none is needed, or
 * the protocol version has none. */
bool vault_reconcile_action(char out[ADMIN_RECONCILE_BYTES],
			    const struct chain_client *c);
/* Whether the vault may own fewer tokens than it counts. A deposit would then
 * cover other accounts' losses. */
bool vault_is_short(const struct chain_client *c, struct err_text *text);
bool vault_problem(const struct chain_client *c, struct err_text *text);

/* --- effect_check.c --- */

/* Of a chain batch that was executed. */
void effect_check_begin(struct chain_client *c,
			const struct payload_chain_report *r);

/* --- chain_answers.c --- */

/* What the status complains of, into the log, once. */
void client_tell(struct chain_client *c);

/* --- reports.c --- */

void reports_look(struct chain_client *c);
void reports_say(struct chain_client *c, const struct payload *p);
/* How many were seen up to that block, and are not settled. */
uint64_t reports_open(const struct chain_client *c, enum chain_seen kind,
		      uint64_t block);
/* Unless that was done a moment ago. */
void reports_read_again(struct chain_client *c, uint64_t from);
/* Whether the gateway has an anchor that this network did not create. */
bool reports_forged_anchor(const struct chain_client *c, struct err_text *text);
bool reports_problem(const struct chain_client *c, struct err_text *text);
void reports_free(struct chain_client *c);

#endif
