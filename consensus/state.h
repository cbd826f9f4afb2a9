/* What an instance knows, and how its parts call each other. Internal to
 * consensus/; its README says what each file is for. */
#ifndef BCAI_CONSENSUS_STATE_H
#define BCAI_CONSENSUS_STATE_H

#include "consensus/consensus.h"
#include "consensus/mutant.h"
#include "consensus/views.h"

#define MESSAGES_MAX  128u
#define ASKS_MAX      64u
#define RECORDS_MAX   24u
#define PROPOSALS_MAX 4u /* Sent in one step. */

/* A leader silent for so many views is passed over at once. */
#define SKIP_VIEWS 5u

/* Views of which others are told what they signed. */
#define RECALL_VIEWS 3u
#define RECALL_BYTES (3u * 4096u + CONSENSUS_RECORD_MAX)

enum build_state {
	BUILD_NONE,
	BUILD_ASKED,
	BUILD_SIGNING, /* `built` waits for its signatures. */
	BUILD_NOTHING, /* The host had nothing; wait for more work. */
};

struct output {
	uint8_t *log; /* Owned. */
	size_t log_capacity;
	size_t log_size;
	struct bytes records[RECORDS_MAX];
	size_t record_count;
	struct consensus_message messages[MESSAGES_MAX];
	size_t message_count;
	const struct certificate *proofs[PROPOSALS_MAX][CONSENSUS_PROOFS_MAX];
	size_t proposal_count;
	struct consensus_finalised *finalised; /* Owned; window of them. */
	size_t finalised_count;
	struct consensus_ask asks[ASKS_MAX];
	size_t ask_count;
	struct evidence evidence[CONSENSUS_EVIDENCE_MAX];
	uint8_t statements[CONSENSUS_EVIDENCE_MAX][2][STATEMENT_BYTES];
	size_t evidence_count;
	uint8_t told[RECALL_BYTES]; /* One answer to a RECALL. */
	size_t told_size;
	bool unfinished; /* Stopped for want of room: go on at once. */
};

/* What others told of this node's key since the start. */
struct recall {
	bool open; /* Too few have told: nothing is signed. */
	struct voter_set told;
	bool is_confirmed;   /* As in the last event. */
	struct voter_set up; /* Linked since the start. */
	uint64_t up_ms;	     /* The last of them. */
	uint64_t ask_ms;     /* The next question, or NEVER. */
	uint64_t asked_ms;   /* The last one. */
	uint32_t rounds;
	uint64_t listen_ms; /* Enough have told; 0: not yet. */
	uint64_t root_view; /* At the start. */
	/* Before the start the key can have signed up to here. */
	uint64_t known_view;
	uint64_t answered_ms[VOTERS_MAX]; /* The others' questions. */
};

/* A record of the sign log, or what another node would write there. */
enum record_type {
	RECORD_VOTE = 1, /* Behind a NOTARIZE: header, leader's signature. */
	RECORD_CERTIFICATE = 2,
	RECORD_BARE = 3,     /* A NOTARIZE whose block is not known. */
	RECORD_PROPOSAL = 4, /* Header and signature of an own block. */
	RECORD_FROM = 5,     /* Nothing below this view is signed. */
};

struct record {
	enum record_type type;
	struct vote vote;
	struct block_header header; /* Of VOTE (a NOTARIZE) and PROPOSAL. */
	struct signature proposal;
	struct certificate certificate;
	uint32_t epoch;
	uint64_t view; /* To resume at. */
};

struct reasons {
	bool explains; /* The host wants to know. */
	/* By matter: as judged last, and as said last. */
	struct consensus_judgement held[CONSENSUS_MATTERS];
	struct consensus_judgement told[CONSENSUS_MATTERS];
	uint64_t refused; /* Messages in this view: bit by reason said. */
	struct consensus_judgement news[CONSENSUS_JUDGEMENTS_MAX];
	size_t news_count;
};

struct latency {
	uint64_t by_leader_ms[VOTERS_MAX]; /* Estimates of delta. */
	uint64_t delta_ms; /* The lower bound that they put on delta. */
};

struct consensus {
	struct consensus_config config;
	struct electorate voters;
	struct views views;
	struct consensus_root root;
	bool has_root_certificate;
	struct certificate root_certificate;
	struct signature root_signatures[VOTERS_MAX];

	uint64_t view;	       /* Current. */
	uint64_t entry_view;   /* View whose certificate led here; 0: none. */
	uint64_t final_view;   /* Highest finalization held. */
	uint64_t far_view;     /* Highest certificate beyond the window. */
	uint64_t stalled_view; /* Finalization whose blocks stay out. */

	bool started;
	bool syncing;
	bool is_paused;
	bool stopped; /* Signs no more: the key is used elsewhere. */
	bool forked;
	uint64_t resume_view; /* Nothing below it is signed. */
	/* The same, as others told; UINT64_MAX: nothing at all, for the log
	 * lacks what the key signed. */
	uint64_t from_view;
	struct recall recall;
	/* Records of the sign log, lent from the first one on that is of a view
	 * beyond the window: the highest of these is unkept_view, and nothing
	 * up to it is signed. */
	const struct bytes *lent;
	size_t lent_count;
	uint64_t unkept_view;
	uint64_t uncounted_view; /* What was read of it and on is news. */
	uint64_t record_view;	 /* Highest in the sign log. */
	uint64_t log_position;	 /* Records in the sign log. */
	uint64_t log_awaited;	 /* Position that should become durable... */
	uint64_t log_ms;	 /* ...since then. */

	uint64_t now_ms;
	uint64_t wall_ms;
	uint64_t clock_ms;	/* When this view's timers began, or NEVER. */
	uint64_t resend_ms;	/* Next, or NEVER. */
	uint64_t standstill_ms; /* Next, or NEVER. */
	uint64_t finalised_ms;	/* Last time the root moved. */
	uint64_t block_ms;	/* When the newest proposal came. */
	uint64_t recheck_ms;	/* A block from the future becomes good. */
	uint32_t resends;
	uint64_t rebroadcasts;
	bool host_work;
	enum build_state build;
	bool build_may_be_empty; /* As last asked... */
	uint64_t build_on_view;	 /* ...and what to build on. */
	struct hash build_on;
	struct block_header built;
	/* The oldest NOTARIZE that waited for the signer; view 0: none. */
	struct statement delayed;
	uint64_t seen[VOTERS_MAX];
	uint64_t answered_ms[VOTERS_MAX];

	struct latency latency;
	struct output out;
	struct reasons reasons;
};

/* output.c */
void output_init(struct consensus *c);
void output_fini(struct consensus *c);
void output_begin(struct consensus *c);
void output_end(struct consensus *c, struct consensus_update *up);
/* Enough for whatever one more view can cause? */
bool output_has_room(const struct consensus *c);
void output_record(struct consensus *c, const void *data, size_t size);
void output_vote(struct consensus *c, uint32_t to, const struct vote *vote);
void output_certificate(struct consensus *c, uint32_t to,
			const struct certificate *certificate);
void output_request(struct consensus *c, uint32_t to, uint64_t view);
void output_recall(struct consensus *c, uint32_t to, uint64_t view);
/* What stands in out.told. */
void output_records(struct consensus *c, uint32_t to);
void output_proposal(struct consensus *c, const struct held_block *block);
void output_finalised(struct consensus *c, const struct held_block *block,
		      const struct certificate *certificate);
void output_ask_payload(struct consensus *c, struct held_block *block);
void output_ask_block(struct consensus *c, uint64_t view,
		      const struct hash *digest);
void output_ask_build(struct consensus *c, uint64_t parent_view,
		      const struct hash *parent);
/* Two statements by `signer` in this slot's view. */
void output_evidence(struct consensus *c, struct slot *s, uint32_t signer,
		     const struct statement what[2],
		     const struct signature signatures[2]);

/* reasons.c */
/* Provably, or for good; not for what may still come. */
bool reason_refuses(enum consensus_reason reason);
void reasons_begin(struct consensus *c, bool explain);
/* The reason as it stands now, and whom it concerns. */
void reasons_judge(struct consensus *c, enum consensus_matter matter,
		   uint64_t view, enum consensus_reason reason);
void reasons_judge_voter(struct consensus *c, enum consensus_matter matter,
			 uint64_t view, enum consensus_reason reason,
			 uint32_t voter); /* Nobody when outside. */
void reasons_judge_voters(struct consensus *c, enum consensus_matter matter,
			  uint64_t view, enum consensus_reason reason,
			  const struct voter_set *who);
/* The current view ends. */
void reasons_leave(struct consensus *c);
void reasons_end(struct consensus *c);

/* sign.c: each does nothing when the gate refuses, and says whether it
 * signed. */
bool sign_proposal(struct consensus *c, struct slot *s,
		   const struct block_header *header);
bool sign_notarize(struct consensus *c, struct slot *s,
		   struct held_block *block);
/* `why` goes to the judgement. */
bool sign_nullify(struct consensus *c, uint64_t view,
		  enum consensus_reason why);
void sign_delayed(struct consensus *c);
bool sign_finalize(struct consensus *c, struct slot *s);
/* What keeps this node from signing anything at all, or WHY_NONE. */
enum consensus_reason sign_blocked(const struct consensus *c);
/* What speaks against just this when nothing does against all. */
enum consensus_reason sign_refusal(const struct consensus *c,
				   const struct statement *s);
/* Judge the matters `sign` and `send`; the log is durable so far. */
void sign_judge(struct consensus *c, uint64_t log_durable);

/* recover.c */
/* Go on where the records end, and count them like news. */
void recover_resume(struct consensus *c);
/* Read the records that have their place now that the root has moved, and count
 * what an earlier step had no room for. */
void recover_more(struct consensus *c);
/* The next one; false when it is none. */
bool record_read(struct record *out, struct reader *r);
/* Take what a record says this node signed into its slot. */
void record_keep(struct consensus *c, struct slot *s, const struct record *r);
/* 0: what was signed is not known. */
void record_from(struct consensus *c, uint64_t view);
void record_own_proposal(struct consensus *c, const struct held_block *block);
void record_vote(struct consensus *c, const struct vote *vote,
		 const struct held_block *block);
void record_certificate(struct consensus *c,
			const struct certificate *certificate);

/* recall.c */
void recall_begin(struct consensus *c);
void recall_set_paused(struct consensus *c, const struct consensus_event *ev);
/* Ask who has not told, and see whether enough have. */
void recall_run(struct consensus *c);
/* It has caught up: answers from beyond its window may be within. */
void recall_again(struct consensus *c);
uint64_t recall_next(const struct consensus *c);
/* Can the key have signed in this view before this node started? */
bool recall_explains(const struct consensus *c, uint64_t view);
/* Is it of no use to know what the key signed in this view? */
bool recall_settled(const struct consensus *c, uint64_t view);
/* The log lacks what the key signed. */
void recall_found(struct consensus *c);
void recall_missing(const struct consensus *c, struct voter_set *who);
enum err recall_peer(struct consensus *c, const struct consensus_event *ev);
enum err recall_answer(struct consensus *c, const struct consensus_event *ev);
enum err recall_take(struct consensus *c, const struct consensus_event *ev);

/* receive.c */
enum err receive_proposal(struct consensus *c,
			  const struct consensus_event *ev);
enum err receive_vote(struct consensus *c, const struct vote *vote);
enum err receive_certificate(struct consensus *c,
			     const struct certificate *certificate);
enum err receive_request(struct consensus *c, const struct consensus_event *ev);
enum err receive_block(struct consensus *c, const struct block_header *header);
void receive_seen(struct consensus *c, uint32_t voter, uint64_t view);

/* rules.c */
/* Draw every conclusion from what is known, until nothing changes. */
void rules_settle(struct consensus *c);
/* A vote of this statement was recorded: certify it when it has its quorum. */
void rules_count(struct consensus *c, struct slot *s,
		 const struct statement *what);
bool rules_drops(const struct consensus *c, const struct slot *s,
		 const struct statement *what);
/* A certificate is newly held. */
void rules_certified(struct consensus *c, struct slot *s, enum vote_kind kind);
/* This block must be had. */
void rules_want_block(struct consensus *c, uint64_t view,
		      const struct hash *digest);
/* What the notarized block of this view commits to will be needed. */
void rules_want_payload(struct consensus *c, struct slot *s);
/* The parent to build on in the current view. */
bool rules_find_parent(const struct consensus *c, uint64_t *view,
		       struct hash *digest);
/* An empty block of this node on that parent, in the current view and not
 * earlier than `time_ms`. False when the parent is not held. */
bool rules_child(const struct consensus *c, struct block_header *h,
		 uint64_t parent_view, const struct hash *parent,
		 uint64_t time_ms);
/* NULLIFY the current view unless it is signed or not allowed. */
void rules_nullify(struct consensus *c, enum consensus_reason why);
/* The same on a sign other than a timeout; back-off holds it up. */
void rules_nullify_at_once(struct consensus *c, enum consensus_reason why);
void rules_set_root(struct consensus *c, const struct consensus_root *root,
		    const struct certificate *certificate);
/* Set the current view; `entry_view` is the one whose certificate led there,
 * or 0. */
void rules_go_to(struct consensus *c, uint64_t view, uint64_t entry_view);

/* latency.c */
/* Start timing the votes of the current view. A repeated call has no effect. */
void latency_start(struct consensus *c, enum round_start start);
/* Account for a new certificate, before it changes the current view. */
void latency_certified(struct consensus *c, const struct slot *s,
		       enum vote_kind kind);

/* timers.c */
uint64_t timers_delta(const struct consensus *c);
bool timers_heartbeat_due(const struct consensus *c);
/* May the leader of the current view propose an empty block? */
bool timers_empty_allowed(const struct consensus *c);
/* May the leader build on a block that is not final? Not at once when the
 * window runs short. */
bool timers_may_go_on(const struct consensus *c);
/* Somebody, or this node, said NULLIFY in the current view. */
bool timers_nullify_heard(const struct consensus *c);
/* Whether this node is among the few that repeat certificates in a round. */
bool timers_is_repeater(const struct consensus *c, uint64_t round);
void timers_run(struct consensus *c);
uint64_t timers_next(const struct consensus *c);
/* Send all that others may lack, and ask for what this node may. */
void timers_rebroadcast(struct consensus *c);

#endif
