/* The admin socket: JSON-RPC 2.0 over Unix stream sockets, one object a line.
 *
 * The server answers queries about governance itself, from the ledger it may
 * look at, and asks the node for everything else through `struct
 * admin_backend`, which the node fills in. It owns sockets, connections,
 * roles, paging, subscriptions and time-outs; it never touches the disk, the
 * network or consensus. Everything here runs on the thread of the loop.
 *
 * What the methods are called, who may call them and what they take stands in
 * one table, schema/commands.h. */
#ifndef BCAI_ADMIN_ADMIN_H
#define BCAI_ADMIN_ADMIN_H

#include "admin/server/deferred_reads.h"
#include "base/bucket.h"
#include "base/build_info.h"
#include "base/bytes.h"
#include "base/error.h"
#include "base/refusal_cause.h"
#include "crypto/hash.h"
#include "crypto/sign.h"
#include "crypto/transport_cert.h"
#include "governance/bridge/mainchain.h"
#include "governance/payload.h"
#include "governance/voting/closed.h"
#include "monitor/condition.h"
#include "governance/authority/gap.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct availability_request;
struct ev_loop;
struct ledger;
struct power_progress;
struct power_request;
struct readings;
struct validator_set;
struct admin_overview;
struct admin_server;

/* The fault tolerance of the network now. */
struct admin_quorum {
	bool is_verified; /* false: only connections were counted */
	bool has_quorum;
	int may_fail;	    /* further failures; -1 without a quorum */
	bool has_duplicate; /* another process uses this node's key */
};

/* What `node.status` tells. Strings are borrowed until the next call into the
 * backend. */
struct admin_status {
	const char *version;
	struct build_info build;
	const char *chain_id;
	const char *role; /* "validator" or "observer" */
	const char *note; /* e.g. why it does not sign; NULL for nothing */
	const char *name; /* as configured; NULL or "" for none */
	struct hash genesis_hash;
	struct public_key node_id;
	struct transport_cert transport;
	struct hash block_hash; /* of the last final block */
	struct hash state_root;
	uint64_t state_height; /* the state root is the one after this */
	uint64_t epoch;
	uint64_t view;
	uint64_t height; /* final and applied */
	uint64_t block_time_ms;
	uint64_t now_ms;	/* the node's wall clock */
	bool clock_compared;	/* with that of a quorum of validators */
	int64_t clock_ahead_ms; /* of their median; below 0: behind */
	uint64_t sync_target;
	bool stranded;	       /* no peer has the next block any more */
	uint64_t first_height; /* of the blocks that it holds */
	const char *keep;      /* as configured */
	uint64_t voters;
	uint64_t mempool; /* transactions waiting for a block */
	uint64_t weight;  /* of this validator; 0 for an observer */
	uint64_t weight_online;
	uint64_t weight_total;
	uint32_t peers; /* connected; each may have a link either way */
	uint32_t peers_in;
	uint32_t peers_out;
	const char *advertise; /* HOST:PORT; NULL if unknown */
	uint32_t sentries;     /* as configured */
	const char *strangers; /* as configured */
	uint32_t validators;
	uint32_t proposals_open;
	enum condition condition;
	char problem[ERR_TEXT_BYTES]; /* why the node is not ready, or "" */
	struct admin_quorum quorum;
	bool synced;
	bool signing;		   /* it takes part in consensus now */
	uint32_t protocol;	   /* the version that this program speaks */
	uint32_t protocol_needed;  /* 0: no other was decided */
	uint64_t protocol_height;  /* from which on it is, or the lowest one: */
	bool protocol_waits;	   /* for an epoch that begins with it */
	uint32_t protocol_lacking; /* validators without it, as long as it does
				    */
	struct hash protocol_build;
	const char *protocol_urgency; /* NULL: this program has it */
};

#define ADMIN_ADDRESS_BYTES 128
#define ADMIN_VERSION_BYTES 64

struct admin_peer {
	struct public_key node_id;
	char address[ADMIN_ADDRESS_BYTES]; /* "host:port"; may be empty */
	char version[ADMIN_VERSION_BYTES]; /* "" when unknown */
	struct build_info build;	   /* as the peer reported it */
	const char *role;		   /* "validator", "observer" or "" */
	uint64_t height;
	uint64_t first;	       /* block that it holds; 0: it does not tell */
	uint64_t connected_ms; /* wall clock of coming up; 0 when down */
	uint64_t banned_until_ms;
	uint64_t bytes_in;
	uint64_t bytes_out;
	uint32_t latency_us; /* round trip; 0: not measured */
	bool connected;
	bool outgoing;
	bool is_added;	/* by the operator */
	bool is_hidden; /* behind sentries */
	bool is_relayed;
	struct public_key sentry;	 /* the first hop, if relayed */
	char last_error[ERR_TEXT_BYTES]; /* "" when there was none */
};

struct admin_validator {
	struct public_key node_id;
	uint64_t weight;
	uint64_t pending_weight; /* what it is to have; 0: it is to go */
	uint64_t last_signed_height;
	uint32_t epoch;	     /* of consensus, in which it validates */
	const char *absence; /* why it does not take part; NULL if it does */
};

struct admin_absentee {
	struct public_key node_id;
	const char *absence;
};

/* Whether the network keeps its quorum without this node. */
struct admin_stop {
	bool can_stop;
	bool is_observer;    /* not in the current or the next set */
	bool is_unconfirmed; /* a later request may have more evidence */
	char text[ERR_TEXT_BYTES];
	size_t missing_count;
	struct admin_absentee missing[LIMIT_VALIDATORS];
	char trustee[ERR_TEXT_BYTES]; /* its most urgent hidden vote, or "" */
	bool is_needed_trustee;
	bool can_restart; /* a hidden vote forbids only a lasting stop */
};

struct admin_evidence {
	struct hash id;
	struct public_key signer;
	const char *kind; /* "notarize-notarize", … */
	uint64_t epoch;
	uint64_t view;
	uint64_t height; /* of the block that includes it; 0 for none yet */
	uint32_t out;	 /* for it the signer is out from this epoch on; or 0 */
};

/* As many as are ever shown. */
#define ADMIN_EVIDENCE_MAX 4096u

struct admin_block_tx {
	struct hash id;
	uint32_t account;
	uint64_t nonce;
	uint32_t code; /* enum err of its outcome */
};

struct admin_signature {
	struct public_key node_id;
	struct signature signature;
	uint64_t weight;
};

struct admin_block {
	struct hash hash;
	struct hash parent;
	struct hash payload_root;
	struct public_key proposer;
	uint64_t height;
	uint64_t epoch;
	uint64_t view;
	uint64_t time_ms;
	uint32_t batch_count;
	uint32_t tx_count;
	struct admin_block_tx *txs; /* malloc'ed; the server frees it */
	/* Those of this block, or of a later one that makes it final, too; 0:
	 * not stored yet. */
	uint64_t final_height;
	uint64_t weight_signed;
	uint64_t weight_total;
	uint32_t signature_count;
	struct admin_signature *signatures; /* the same */
};

struct admin_location {
	uint64_t height;
	uint32_t index;	   /* in its block, from 0 */
	uint32_t code;	   /* enum err of its outcome */
	uint32_t proposal; /* the proposal it made; 0 for none */
};

struct admin_checkpoint {
	struct hash digest;
	struct hash block_hash;
	struct hash state_root;
	struct hash outcome_root;
	uint64_t height;
	uint64_t previous; /* height of the one before */
	uint64_t time_ms;
	uint64_t epoch;
	uint64_t weight_signed;
	uint64_t weight_total;
	bool certified;
	uint32_t signature_count;
	/* malloc'ed; the server frees it. */
	struct admin_signature *signatures;
};

struct admin_check {
	const char *name; /* "disk" */
	bool ok;
	bool is_warning; /* it passed, but needs attention */
	bool is_token;	 /* it fails only because a token cannot sign */
	char text[ERR_TEXT_BYTES]; /* what was seen, and what to do */
};

struct recovery_report;

/* Of an alert rule, for one value of its label. */
struct admin_verdict {
	const char *name, *state, *severity, *command;
	bool is_public;
	bool is_skipped; /* only validators evaluate the rule */
	bool is_ok;	 /* then the rest is empty */
	uint64_t since_ms;
	double value;
	char label[72];
	char text[2 * ERR_TEXT_BYTES];
};

/* A proposal that changes the control of the network. */
struct admin_control_proposal {
	uint32_t proposal;
	const char *kind;
	char text[2 * ERR_TEXT_BYTES];
};

struct admin_figure {
	const char *name;
	uint64_t value;
};

/* malloc'ed by the backend; the server frees it. */
struct admin_bytes {
	uint8_t *data;
	size_t size;
};

/* --- Proofs (doc/spec/proofs.md); bytes are borrowed for the turn --- */

struct admin_genesis {
	const char *chain_id;
	struct bytes head;
	struct hash accounts_hash;
	struct bytes file;
};

struct admin_certified {
	uint64_t height;
	struct bytes certificate; /* empty at height 0 */
	uint64_t node_height;
	bool current;
	bool stalled; /* set with an error: waiting brings no checkpoint */
};

struct arena;
struct ballot_record;
struct statetree_proof;
/* `place` is where a later visit would begin with it. False ends the visit. */
typedef bool admin_record_sink(void *arg, uint64_t place, struct bytes key,
			       struct bytes value);

typedef bool admin_tx_sink(void *arg, struct bytes key, struct bytes raw);

/* --- EVM chains --- */

#define ADMIN_RECONCILE_BYTES 64

/* What this node sees of one that it is configured for. */
struct admin_chain {
	uint64_t chain;
	struct chain_contracts contracts;   /* as configured */
	char endpoint[ADMIN_ADDRESS_BYTES]; /* without credentials */
	bool reachable;
	uint64_t head; /* blocks; 0: none seen */
	uint64_t final;
	uint64_t epoch; /* of the gateway, as it says; 0: it was not asked */
	char problem[ERR_TEXT_BYTES]; /* "" for none */
	bool has_keys;		      /* the next four are void without */
	struct evm_address signer;
	struct evm_address payer;
	struct u256 balance; /* wei */
	bool balance_low;
	struct u256 reserve; /* the smallest balance that is not low */
	/* By the payer, in the last 24 hours of this process. */
	uint64_t spent_transactions, spent_gas, spent_period_ms;
	struct u256 spent_wei;
	bool vault_known; /* the next two are void when not */
	bool vault_equal;
	uint64_t vault;		/* micro-tokens by the contract */
	uint64_t held;		/* chain batches that the gateway holds */
	uint64_t calls;		/* to end points, in the last 24 hours */
	uint64_t calls_per_day; /* at the rate of now */
	uint64_t budget;	/* of a day; 0: none */
	bool over_budget;

	/* The remaining fields are zero or empty unless they apply. Times are
	 * by the chain's clock. */
	uint64_t gateway_version;
	struct hash network; /* genesis hash to which the gateway is bound */
	bool salted;
	uint64_t frozen_since_s;
	uint64_t rotation_from_s; /* end of the delay of our own rotation */
	uint64_t handover_from_s; /* end of the notice of a handover */
	struct evm_address safe;  /* from which the treasury pays */
	const struct evm_address *assets; /* Borrowed from the configuration. */
	unsigned asset_count;
	bool has_read;	      /* the gateway's state, at least once */
	uint64_t read_age_ms; /* time since then */
	bool module_disabled; /* the Safe does not let the treasury pay */
	/* A closed treasury or gateway that is still a module, and its Safe. */
	struct evm_address retired_module, retired_safe;
	bool keys_stolen;
	bool payer_has_code;
	bool vault_closed, anchor_only;
	bool vault_tokens_known;
	uint64_t vault_tokens; /* the vault's token balance, in micro-tokens */
	char reconcile[ADMIN_RECONCILE_BYTES]; /* action that repairs the sums
						*/
	char deposits_refused[ERR_TEXT_BYTES];
	char endpoint_warning[ERR_TEXT_BYTES];
};

/* This node's part in bringing something to a chain. */
struct admin_relay {
	const char *state; /* "waiting", "checking", "sending", "done" */
	bool sent;	   /* the next two are void when not */
	struct hash tx;
	uint32_t attempts;
	char problem[ERR_TEXT_BYTES]; /* "" for none */
	bool tried;		      /* without sending; void when not: */
	bool would_work;
	char reason[ERR_TEXT_BYTES];
	uint64_t held_until_s; /* by the chain's clock; 0: it is not held */
	bool is_set_aside;
	/* Also set by a node that does not relay. Times are the chain's. */
	struct admin_waiting {
		const char *cause;	     /* NULL: it is not known to wait */
		char reason[ERR_TEXT_BYTES]; /* of a failure, or "" */
		uint64_t next_s, last_s;     /* 0: there is no such date */
		bool is_set_aside, has_stop_vote;
	} waiting;
};

/* A call in words: terms name up to 64 addresses. */
#define ADMIN_CALL_WORDS_BYTES 4096

/* An anchor that stands in this node's own journal, for want of a chain. */
struct admin_local_anchor {
	uint64_t height;
	struct hash checkpoint;
	struct hash state_root;
	struct hash outcome_root;
};

/* Answer a call that was put off, exactly once a ticket. Steals `result`, which
 * is for ERR_OK alone. */
struct json_t;
void admin_answer(struct admin_server *server, uint64_t ticket, enum err code,
		  const char *text, struct json_t *result);

/* Set the `title` of an existing proposal in `o`. */
void admin_put_title(struct admin_server *server, struct json_t *o,
		     uint32_t proposal);
/* A row of alert.list, and the `title` of its proposal. */
struct alert;
struct json_t *admin_alert_value(struct admin_server *server,
				 const struct alert *a);

/* --- Submission --- */

enum admin_wait {
	ADMIN_WAIT_ACCEPTED,  /* admitted to this node's queue */
	ADMIN_WAIT_FINALIZED, /* applied and durable here */
};

struct admin_submit_result {
	struct hash tx;	  /* zero when it could not be decoded */
	enum err refused; /* not ERR_OK: not admitted; what follows is void */
	uint32_t retry_after_ms;
	const char *text; /* context of the refusal; NULL for none */
	const char *hint; /* as in struct err_text */
	enum refusal_cause cause;
	uint64_t height; /* these four only after ADMIN_WAIT_FINALIZED */
	uint32_t index;
	uint32_t code;	   /* enum err of the outcome */
	uint32_t proposal; /* the proposal it made; 0 for none */
};

/* Tell the server how a submission ended, exactly once a ticket, on the loop's
 * thread; also from within `submit`. A ticket whose caller has left or waited
 * too long is ignored. */
void admin_submit_done(struct admin_server *server, uint64_t ticket,
		       const struct admin_submit_result *result);

/* --- Events --- */

enum admin_event_type {
	ADMIN_EVENT_BLOCK,	/* height, time_ms, hash, count: transactions */
	ADMIN_EVENT_TX,		/* hash, account, index, code */
	ADMIN_EVENT_PROPOSAL,	/* proposal, state, reason, hash of the tx */
	ADMIN_EVENT_BALLOT,	/* proposal, account, choice, hash of the tx */
	ADMIN_EVENT_CHECKPOINT, /* height, hash: state root */
	ADMIN_EVENT_PEER,	/* account: node id, reason: what happened */
	ADMIN_EVENT_EVIDENCE,	/* account: signer, reason: kind */
	ADMIN_EVENT_ALERT, /* index: number, 0 for one that is no part of the
			    * state; proposal, account, reason: kind */
	ADMIN_EVENT_DELEGATION, /* account, hash of the tx */
	ADMIN_EVENT_TRANSFER,	/* account, other, amount, hash of the tx */
	ADMIN_EVENT_EPOCH,	/* amount: its number */
	ADMIN_EVENT_DEPOSIT,	/* proposal, account, amount, reason: what */
	ADMIN_EVENT_PARAMETER,	/* index: which, amount: its value */
	ADMIN_EVENT_REPUTATION, /* account, amount */
	ADMIN_EVENT_SETTING,	/* reason: what was set */
	ADMIN_EVENT_VETO,	/* proposal, account, amount: which one */
	ADMIN_EVENT_MATURITY,	/* index: how many lots, amount: of all */
	ADMIN_EVENT_ACT,   /* index: number, account, reason: state, proposal */
	ADMIN_EVENT_CHAIN, /* index: enum governance_event_kind, amount: its
			    * number, reason: step, proposal, account */
	ADMIN_EVENT_REGISTER, /* index: act, account, reason: state */
	ADMIN_EVENT_MEMBER,   /* account, reason: step, index: act or 0 */
	ADMIN_EVENT_HALT,     /* amount: the extension of deadlines, in ms */
	ADMIN_EVENT_OFFICE,   /* office, reason: step, account, proposal */
	ADMIN_EVENT_MEETING,  /* amount: number, reason: step, account, proposal
			       */
};
#define ADMIN_EVENT_TYPES	 24
#define ADMIN_ALERT_EQUIVOCATION "equivocation"

struct admin_event {
	enum admin_event_type type;
	uint64_t height;
	uint64_t time_ms;
	struct hash hash;
	struct public_key account;
	struct public_key other;
	uint64_t amount;   /* micro-tokens, or a number */
	uint32_t position; /* among all events of its block, from 0 */
	uint32_t index;
	uint32_t count;
	uint32_t code;
	uint32_t proposal;
	uint32_t state;	 /* enum proposal_state */
	uint32_t choice; /* enum choice */
	bool has_tx;	 /* a transaction did it, not time */
	bool is_election, is_advisory;
	uint16_t option;    /* of a consent, from 1; otherwise 0 */
	struct bytes marks; /* Borrowed while the sink runs. */
	const char *reason; /* borrowed; NULL for none */
	const char *office; /* borrowed from the ledger */
	/* Borrowed; the peer on whose word alone it rests, or NULL. */
	const struct public_key *told_by;
};

/* Copies of events, which own their marks. All zeros is an empty list. */
struct admin_events {
	struct admin_event *list;
	size_t count, capacity;
};

void admin_events_add(struct admin_events *events,
		      const struct admin_event *event);
void admin_events_fini(struct admin_events *events);

/* True when somebody listens: building events may be skipped otherwise. */
bool admin_has_subscribers(const struct admin_server *server);
/* All events of one applied block, in order; heights rise by one. Call it for
 * every block, with count 0 when admin_has_subscribers() is false. */
void admin_publish_block(struct admin_server *server, uint64_t height,
			 const struct admin_event *events, size_t count);
/* The same block when its events cannot be had now: subscriptions ask for
 * them, and are told when that fails. */
void admin_publish_later(struct admin_server *server, uint64_t height);
/* One event that belongs to no block (checkpoint, peer, evidence, an alert
 * without a number): it has no position and cannot be replayed later. */
void admin_publish(struct admin_server *server,
		   const struct admin_event *event);

/* --- What the node does for the server --- */

struct admin_audit {
	uid_t uid;
	pid_t pid;
	const char *method;
	const char *params; /* compact JSON */
	int code;	    /* enum err */
};

typedef void admin_event_sink(void *arg, const struct admin_event *event);
typedef bool admin_id_sink(void *arg, const struct hash *id);

/* All but `fetch` and `await_store` are required. Lists are written to `out`,
 * at most `max`; the result is how many there are. `text` may be written on
 * failure. */
struct admin_backend {
	void (*status)(void *ctx, struct admin_status *out);
	/* See overview.h; `out` is zeroed. */
	void (*overview)(void *ctx, struct admin_overview *out);
	/* Borrowed, current, until control returns to the loop. */
	const struct ledger *(*ledger)(void *ctx);
	/* Optional: the last restore, if the ledger could not record it. `out`
	 * is zeroed. */
	void (*local_gap)(void *ctx, struct history_gap *out);
	/* Optional: let the last gap begin with a recent earlier gap. */
	void (*extend_gap)(void *ctx, struct history_gap *gap);

	size_t (*peers)(void *ctx, struct admin_peer *out, size_t max);
	/* "PUBKEY@host:port" */
	enum err (*peer_add)(void *ctx, const char *address,
			     struct err_text *text);
	enum err (*peer_remove)(void *ctx, const struct public_key *id,
				struct err_text *text);
	/* 0: for good. */
	enum err (*peer_ban)(void *ctx, const struct public_key *id,
			     uint64_t ban_ms, struct err_text *text);
	enum err (*peer_unban)(void *ctx, const struct public_key *id,
			       struct err_text *text);

	/* Optional, both or neither: see node/recovery/recovery.h. */
	void (*recovery)(void *ctx, struct recovery_report *out);
	enum err (*resume)(void *ctx, struct err_text *text);

	/* Optional: whether this is the node's own key, or that of a peer that
	 * its operator has added. */
	bool (*admits)(void *ctx, const struct public_key *key);

	size_t (*validators)(void *ctx, struct admin_validator *out, size_t max,
			     struct admin_quorum *quorum);
	/* Respond with admin_answer_availability(ticket), or with an error
	 * through admin_answer(ticket). */
	void (*availability)(void *ctx,
			     const struct availability_request *request,
			     uint64_t ticket);
	/* Is this node connected with it, or it itself, and how high is it? */
	bool (*reaches)(void *ctx, const struct public_key *node,
			uint64_t *height);
	/* Are enough of these up, with a program that knows their version, to
	 * go on as validators? */
	bool (*are_up)(void *ctx, const struct validator_set *set);
	size_t (*evidence)(void *ctx, struct admin_evidence *out, size_t max);

	/* Take a SignedTx (borrowed: copy it) and answer with
	 * admin_submit_done(ticket). `source` limits the connection it came
	 * by; borrowed for the call. */
	void (*submit)(void *ctx, struct bytes raw, enum admin_wait wait,
		       uint64_t ticket, struct bucket *source);

	/* Where a submission may be whose answer does not come in time. */
	void (*why_late)(void *ctx, struct err_text *text);

	/* Called only where votes are closed (governance/voting/closed.h). Are
	 * the ballots of this one here? ERR_NOT_READY: they are fetched next.
	 */
	enum err (*closed_ready)(void *ctx, uint32_t number,
				 struct err_text *text);
	/* The accounts at so many of its positions, which must exist. */
	enum err (*closed_voters)(void *ctx, uint32_t *out, uint32_t number,
				  uint32_t position, uint32_t count);
	/* Its records in the order of their keys, from a place on; 0: all. */
	enum err (*closed_records)(void *ctx, uint32_t number, uint64_t from,
				   admin_record_sink *sink, void *arg);
	/* A voter's ballot record and its encoded path to the vote's root.
	 * record->data is NULL if the voter has no ballot. Returns
	 * ERR_NOT_READY while the paths of a large vote are being prepared. */
	enum err (*closed_path)(void *ctx, struct admin_bytes *record,
				struct writer *path, uint32_t number,
				uint32_t voter);
	/* Of all closed votes that are stored here. */
	enum err (*closed_votes)(void *ctx, struct ballot_search *votes);

	/* The SignedTx that cast a ballot. ERR_NOT_FOUND. */
	enum err (*signed_ballot)(void *ctx, struct admin_bytes *out,
				  uint32_t number, uint32_t signer,
				  const struct ballot_record *ballot);
	/* The account's delegations below `height`, the newest first. */
	enum err (*signed_delegations)(void *ctx, uint32_t account,
				       uint64_t height, admin_tx_sink *sink,
				       void *arg);

	/* A record of the replicated state by its key ("X" number, …), as
	 * governance/records/records.h names them, or a retired
	 * record. ERR_NOT_FOUND; ERR_NOT_READY if a retired record has yet to
	 * be fetched from peers. */
	enum err (*state_record)(void *ctx, struct bytes key,
				 struct admin_bytes *out);
	/* Is the ledger ahead of those records? Then the call is made again as
	 * blocks are published, soon also when it is not. NULL: it never is. */
	bool (*await_store)(void *ctx);
	/* ERR_DATA_DAMAGED, ERR_IO. */
	enum err (*matured)(void *ctx, uint32_t account,
			    struct matured_lots *out);
	const struct admin_genesis *(*genesis)(void *ctx);
	/* Optional: the name of the node with this key, or "". */
	const char *(*node_name)(void *ctx, const struct public_key *key);
	/* The newest certified checkpoint. ERR_NOT_READY says why there is
	 * none. */
	enum err (*certified)(void *ctx, struct admin_certified *out,
			      struct err_text *text);
	/* Optional, as a pair: keep the checkpoint of a partial response for a
	 * while, and return it once for the same `token`. SPEC proofs 2.3. */
	void (*suspend_proof)(void *ctx, uint64_t height, uint32_t token);
	bool (*resume_proof)(void *ctx, struct admin_certified *out,
			     uint64_t height, uint32_t token);
	/* A record as of a checkpoint that was just returned, without data when
	 * there was none, and its path, which lives in the arena.
	 * ERR_DATA_DAMAGED, ERR_IO. */
	enum err (*prove)(void *ctx, uint64_t height,
			  struct admin_bytes *record,
			  struct statetree_proof *path, struct arena *arena,
			  struct bytes key);
	/* Have at hand what the next calls will read; NULL: all always is.
	 * ERR_BUSY: peers are being asked, and admin_resume() follows.
	 * ERR_PRUNED, ERR_NOT_FOUND. */
	enum err (*fetch)(void *ctx, struct admin_fetched *out,
			  const struct admin_need *need, struct err_text *text);
	/* ERR_NOT_FOUND for an unknown height, and ERR_PRUNED for an old block
	 * that cannot be verified. */
	enum err (*block)(void *ctx, uint64_t height, struct admin_block *out);
	enum err (*tx_location)(void *ctx, const struct hash *id,
				struct admin_location *out);
	/* The SignedTx. */
	enum err (*tx_raw)(void *ctx, const struct hash *id,
			   struct admin_bytes *out);
	/* Tell `sink` of final transactions by their ids, or of accounts by
	 * their public keys, in that order and from `from` on, until it says
	 * false or all were told. */
	enum err (*each_tx)(void *ctx, const struct hash *from,
			    admin_id_sink *sink, void *arg);
	enum err (*each_account)(void *ctx, const struct hash *from,
				 admin_id_sink *sink, void *arg);
	/* The encoded receipt; ERR_NOT_FOUND, or ERR_NOT_READY while no
	 * certificate covers it yet. */
	enum err (*receipt)(void *ctx, const struct hash *id,
			    struct admin_bytes *out);
	/* The same, but ERR_BUSY while another thread does the costly part;
	 * admin_resume() follows. May be NULL. */
	enum err (*try_receipt)(void *ctx, const struct hash *id,
				struct admin_bytes *out);
	/* Who validates in that epoch, from those of the one before; see
	 * ledger/epochs.h. ERR_NOT_FOUND: the genesis says so, or it is to
	 * come. */
	enum err (*epoch_proof)(void *ctx, uint32_t epoch,
				struct admin_bytes *out);
	/* 0: the latest certified one. */
	enum err (*checkpoint)(void *ctx, uint64_t height,
			       struct admin_checkpoint *out);

	/* Count only validators that were heard within `max_age_ms`. `out` is
	 * zeroed. */
	void (*can_stop)(void *ctx, uint64_t max_age_ms,
			 struct admin_stop *out);
	/* One row for each health check. */
	size_t (*health)(void *ctx, struct admin_check *out, size_t max);
	/* ERR_OK, or ERR_NOT_READY with the reason. */
	enum err (*ready)(void *ctx, struct err_text *text);
	/* Has it what was final when it came? ERR_NOT_READY with the words for
	 * who asks for what it does not know: the network may. */
	enum err (*whole)(void *ctx, struct err_text *text);
	size_t (*db_stats)(void *ctx, struct admin_figure *out, size_t max);
	/* Begin to compact the store; returns at once. */
	void (*db_compact)(void *ctx);
	enum err (*log_level)(void *ctx, const char *spec,
			      struct err_text *text);
	/* Begin to write a backup to this socket, which ERR_OK takes. Sets
	 * *is_private if the node serves only members. */
	enum err (*backup)(void *ctx, int fd, bool *is_private,
			   struct err_text *text);
	/* The one that was sent last is in a file, and verified. */
	enum err (*backup_verified)(void *ctx, struct err_text *text);
	/* ERR_CHECK_FAILED if the node has another time. */
	enum err (*clock_confirm)(void *ctx, uint64_t time_ms,
				  struct err_text *text);
	void (*metrics)(void *ctx, struct readings *out);
	size_t (*verdicts)(void *ctx, struct admin_verdict *out, size_t max);
	/* Write at most `max` rows, of which each kind has an equal share, and
	 * return their number. *total includes the others. May be NULL. */
	size_t (*control_proposals)(void *ctx,
				    struct admin_control_proposal *out,
				    size_t max, size_t *total);
	/* Send a test alert; answer with admin_answer(ticket):
	 * {receivers: [{name, ok, text}]}. */
	void (*test_alerts)(void *ctx, uint64_t ticket);
	/* The error that `method` would return for this address or log level,
	 * or this peer. Changes nothing. May be NULL. */
	enum err (*check_request)(void *ctx, const char *method,
				  const char *value,
				  const struct public_key *peer,
				  struct err_text *text);
	/* Begin an orderly stop; returns at once. */
	void (*stop)(void *ctx);

	/* Record a mutating call, before it is answered. */
	void (*audit)(void *ctx, const struct admin_audit *entry);
	/* The newest `count` entries as JSON objects, one a line, oldest
	 * first. */
	enum err (*audit_tail)(void *ctx, uint32_t count,
			       struct admin_bytes *out);

	/* Hand the events of the block at `height` to `sink`, as they were
	 * published. ERR_NOT_FOUND for heights not held. */
	enum err (*events_at)(void *ctx, uint64_t height,
			      admin_event_sink *sink, void *arg);

	/* Those that this node is configured for. */
	size_t (*chains)(void *ctx, struct admin_chain *out, size_t max);
	/* False when this node takes no part in it. */
	bool (*relay)(void *ctx, uint64_t chain, enum chain_kind kind,
		      uint64_t number, struct admin_relay *out);
	/* Try at once, whatever the turn. */
	enum err (*relay_now)(void *ctx, uint64_t chain, uint64_t nonce,
			      struct err_text *text);
	/* Sign its cancellation. */
	enum err (*object)(void *ctx, uint64_t chain, uint64_t nonce,
			   struct err_text *text);
	/* What a call does and why one was refused, in words. */
	void (*describe_call)(void *ctx, char *out, size_t size,
			      const struct chain_call *call,
			      const struct chain_contracts *ours);
	void (*describe_refusal)(void *ctx, char *out, size_t size,
				 struct bytes data);
	/* Try the batch without sending; answer with admin_answer(ticket):
	 * {ok, reason, calls: [{ok, reason, words, gas_used}],
	 * changes: [{what, from, to}]}. */
	void (*simulate)(void *ctx, uint64_t chain,
			 const struct chain_batch_data *batch, uint64_t ticket);
	/* The same from a reading that all share, and what the treasury of an
	 * open chain holds of a token (zeros: the coin): {amount, decimals,
	 * symbol, read_ms}. ERR_BUSY: admin_resume() follows. ERR_RATE_LIMITED,
	 * ERR_NO_MAIN_CHAIN, and those of the chain. A balance is not older
	 * than the monotonic time `since_ms`. */
	enum err (*simulate_shared)(void *ctx, struct json_t **out,
				    uint64_t chain,
				    const struct chain_batch_data *batch,
				    bool is_proposed, struct err_text *text);
	enum err (*balance)(void *ctx, struct json_t **out, uint64_t chain,
			    const struct evm_address *token, uint64_t since_ms,
			    bool is_local);
	/* The same for the result of chain.account. */
	enum err (*account)(void *ctx, struct json_t **out, uint64_t chain,
			    const struct evm_address *address);
	/* The same for an array of the payments, {token, to, amount}, that the
	 * chain made under the nonce of a settled chain batch. */
	enum err (*payments)(void *ctx, struct json_t **out,
			     const struct chain_batch *batch);
	/* Start or continue a holder's request for voting power. */
	void (*request_power)(void *ctx, struct power_progress *out,
			      const struct power_request *request);
	/* As chain_call_decode. */
	struct json_t *(*decode_call)(const struct evm_address *target,
				      struct bytes data,
				      const struct chain_contracts *ours);
	/* Up to `max` anchors, newest first, starting with number `newest` (0:
	 * the last). Returns the number of out[0], or 0 for no anchor. */
	size_t (*local_anchors)(void *ctx, uint64_t newest,
				struct admin_local_anchor *out, size_t max);
};

/* --- The server --- */

struct admin_config {
	const char *socket;    /* operator's; NULL for none */
	const char *socket_ro; /* read-only one; NULL for none */
	const char *group;     /* whose members operate; NULL: owner only */
	uint32_t connections;  /* most at a time, each socket; 0: 256 */
	size_t output_bytes;   /* most unread output of one; 0: 16 MiB */
	uint64_t height;       /* applied when the server starts */
};

/* Listen. A stale socket file is replaced; one that answers is not
 * (ERR_DATA_LOCKED). ERR_CONFIG for an unknown group or a path too long,
 * ERR_IO for what the system refuses, with the reason in `text`.
 * `backend` and `ctx` are borrowed for the life of the server. */
enum err admin_server_new(struct admin_server **out, struct ev_loop *loop,
			  const struct admin_config *config,
			  const struct admin_backend *backend, void *ctx,
			  struct err_text *text) MUST_USE;
/* Flush what fits without waiting, close all, remove the socket files, null.
 */
void admin_server_free(struct admin_server **server);

struct admin_counters {
	uint64_t connections; /* open now */
	uint64_t accepted;
	uint64_t refused; /* too many */
	uint64_t requests;
	uint64_t errors;
	uint64_t slow_readers;
	uint64_t pending; /* submissions waiting */
};

void admin_server_counters(const struct admin_server *server,
			   struct admin_counters *out);

#endif
