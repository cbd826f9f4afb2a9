/* What the files of this folder share; nobody outside includes it. */
#ifndef BCAI_GOVERNANCE_INTERNAL_H
#define BCAI_GOVERNANCE_INTERNAL_H

#include "base/assert.h"
#include "governance/accounts/accounts.h"
#include "governance/authority/review_store.h"
#include "governance/authority/roll_state.h"
#include "governance/bridge/chains.h"
#include "governance/delegation/carry.h"
#include "governance/delegation/edges.h"
#include "governance/delegation/ranking.h"
#include "governance/detectors/watch.h"
#include "governance/governance.h"
#include "governance/hidden/schedule.h"
#include "governance/meetings/state.h"
#include "governance/members/register.h"
#include "governance/node_label.h"
#include "governance/power/state.h"
#include "governance/proposals/contents.h"
#include "governance/proposals/council.h"
#include "governance/proposals/deadlines.h"
#include "governance/proposals/minutes.h"
#include "governance/proposals/slots.h"
#include "governance/prose.h"
#include "governance/records/retiring.h"
#include "governance/settings.h"
#include "governance/validators/candidates.h"
#include "governance/validators/offences.h"
#include "governance/validators/validators.h"
#include "governance/voting/ballots.h"
#include "governance/voting/closing.h"
#include "governance/voting/ids_hash.h"
#include "governance/offices/office.h"
#include "governance/authority/gap.h"

struct entry {
	struct proposal p;
	uint32_t made_before; /* by its proposer; 0: none */
	struct ballots ballots;
	struct closed *closed; /* Owned; NULL unless its vote is closed */
	uint8_t *actions;      /* Owned; their layout; NULL: none, or no use */
	size_t actions_size;
	/* Owned; set while `actions` is an election. It has no tie order. */
	struct count_rules *count_rules;
	struct entry_texts texts;
	/* Owned; NULL unless it is an election whose voting has opened. */
	struct election_progress *progress;
	/* Owned; NULL unless it is a hidden vote that has been submitted. */
	struct hidden_vote *hidden;
	/* Owned; of a secret vote, from `decrypting` until it is released. */
	struct parts *parts;
	bool has_part_hashes;
	bool has_thresholds_record;
	struct carry carry;
	struct largest carriers; /* places in carry.list; for readers */
	struct watching watching;
	struct vetoes vetoes;
	struct minutes *minutes;	 /* Owned; see governance_minutes. */
	struct chain_batch_entry *batch; /* its latest; NULL: none */
	uint32_t outcome;	 /* 1 + its latest in the tree; 0: none */
	bool passing;		 /* would pass, as its tally stood last */
	uint32_t pending_record; /* 1 + index in `pending`; 0: none */
	uint32_t pending_texts;
	uint32_t pending_actions;
	uint32_t pending_reason;
	uint32_t pending_minutes;
	uint32_t pending_progress;
	uint32_t pending_trustees;
};

enum pending_kind {
	PENDING_BALLOT,
	PENDING_PROPOSAL,
	PENDING_TEXTS,
	PENDING_ACTIONS,
	PENDING_REASON,
	PENDING_EDGES,
	PENDING_CARRIED,
	PENDING_WATCH,
	PENDING_PROGRESS,
	PENDING_TRUSTEES,
	PENDING_PART,
	PENDING_VETO,
	PENDING_MINUTES,
	PENDING_ACT,
	/* Those of chains.h. */
	PENDING_LINK,
	PENDING_CHAIN,
	PENDING_BATCH,
	PENDING_ANCHOR,
	PENDING_CHAIN_DEPOSIT,
	PENDING_WITHDRAWAL,
	PENDING_OUTCOME,
	PENDING_CANDIDATE, /* of an account */
	PENDING_OFFENCE,
	PENDING_ROTATION,
	PENDING_REGISTER, /* an act */
	PENDING_CLAIM,	  /* of an account */
};

/* A record to write at the next flush. Content is taken from the state then,
 * but for texts, which are kept here until then. */
struct pending {
	enum pending_kind kind;
	uint32_t number;
	uint32_t account;  /* of a ballot, edges, a veto or what is carried */
	uint32_t position; /* of a ballot */
	uint64_t tokens;   /* its account's at the snapshot */
	uint64_t reputation;
	uint8_t *text; /* Owned; title and description, or a reason */
	size_t size;
	size_t title_size;
};

/* In which order some of them go out. */
struct pending_order {
	uint64_t *list; /* Owned; ranks and places, and as much to sort in */
	uint32_t room;
	uint32_t first; /* places count from this one of `pending` */
	uint32_t count;
	uint32_t next;
};

/* What time brings at the beginning of a block, in this order. */
enum advance_phase {
	ADVANCE_DONE,
	ADVANCE_EPOCH,	/* the turn is walking */
	ADVANCE_MATURE, /* lots that are due */
	ADVANCE_DUE,	/* proposals that are due */
};

/* First ballots of one transaction that wait for their walk. */
struct casting {
	uint32_t account;		   /* whose they are */
	uint64_t time_ms;		   /* of the block */
	uint32_t number[LIMIT_TX_BALLOTS]; /* of their proposals */
	uint32_t count;
	uint32_t next;
	bool walking; /* `walk` is under way, for `next` */
	struct carry_walk walk;
	struct carry_graph graph;
};

/* Their sets by epoch, and who of the running one was there lately. */
struct validators {
	struct validator_term **terms; /* Owned, as what it points to. */
	uint32_t count;
	uint32_t running;
	bool begun;  /* with the version that asks for what follows */
	bool turns;  /* this block begins the next epoch */
	bool seals;  /* this block is the last of its epoch */
	bool vacant; /* the next set lapsed, and there is no other so far */
	uint32_t proposer;
	enum validators_wait wait;
	uint64_t seen[LIMIT_VALIDATORS]; /* heights */
	/* The epoch since when each validates without a gap; of founders under
	 * an earlier version the one behind that. */
	uint32_t since[LIMIT_VALIDATORS];
	struct {
		uint64_t height; /* 0: none yet */
		struct hash digest;
	} checkpoints[2];      /* the latest first */
	uint32_t flushed;      /* the records of later sets are to be written */
	bool presence_pending; /* that of who was seen, too */
};
void validators_fini(struct validators *v);
/* The next epoch's; zeros but for its number. */
struct validator_term *validators_add(struct validators *v);
/* First in a block. */
void validators_advance(struct governance *g);
/* The last block made it due. */
void validators_note_checkpoint(struct governance *g, uint64_t height,
				const struct hash *digest);
/* Could the set go on at once? ERR_BAD_ELECTORATE: too little of its weight was
 * seen lately. */
enum err validators_works(const struct governance *g,
			  const struct validator_set *s, struct err_text *text);
/* The same of what would follow from that plan. */
enum err validators_plan_works(const struct governance *g,
			       const struct validator_plan *plan,
			       struct err_text *text);
/* Who of a plan would be in the next set, were it made now, and what keeps all
 * of it from being so; those of now when too few are there. */
enum validators_wait validators_draft(const struct governance *g,
				      const struct validator_plan *plan,
				      struct validator_set *out);
#define TERM_RECORD_BYTES_MAX (VALIDATOR_SET_BYTES_MAX + 24u)
void term_record_write(struct writer *w, const struct validator_term *t);
/* In its place, when the next one lapsed and there is no other yet. */
void term_record_write_vacant(struct writer *w, uint32_t epoch);
bool term_record_load(struct governance *g, uint32_t epoch, struct bytes value);
void validators_record_write(struct writer *w, const struct validators *v);
bool validators_record_load(struct governance *g, struct bytes value);

/* Nodes that said that they are there. */
struct candidates {
	struct candidate **list; /* Owned; ascending by account. */
	uint32_t count, room;
};
void candidates_fini(struct candidates *c);
struct candidate *candidate_of(const struct candidates *c, uint32_t account);
/* Has it said so lately, with a program that speaks that version? */
bool candidate_is_there(const struct governance *g,
			const struct public_key *key, uint32_t protocol);
/* Another key took its place. */
bool candidate_is_retired(const struct governance *g,
			  const struct public_key *key);
/* Who has its place now: itself, or the last of those who took it. */
const struct public_key *candidate_holder(const struct governance *g,
					  const struct public_key *key);
void pending_candidate(struct governance *g, struct candidate *x);
void candidate_record_write(struct writer *w, const struct candidate *x);
bool candidate_record_load(struct governance *g, uint32_t account,
			   struct bytes value);
enum err declare_check(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct payload_declare *d, struct err_text *text);
void declare_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_declare *d);
enum err leave_check(const struct governance *g,
		     const struct governance_context *ctx,
		     struct err_text *text);
void leave_apply(struct governance *g, const struct governance_context *ctx);
enum err replace_check(const struct governance *g,
		       const struct governance_context *ctx,
		       const struct payload_replace *r, struct err_text *text);
void replace_apply(struct governance *g, const struct governance_context *ctx,
		   const struct payload_replace *r);

/* Validators that signed what they must not. */
struct offences {
	const struct judge *judge; /* Borrowed; NULL: nothing is evidence. */
	struct offence *list;	   /* Owned; ascending by account. */
	uint32_t count;
	uint32_t waiting; /* of them have not been taken out */
	/* Who of the running set has brought evidence in this block. */
	bool heard[LIMIT_VALIDATORS];
};
void offences_fini(struct offences *o);
struct offence *offence_of(const struct offences *o, uint32_t account);
/* Of one of the plan that was to be out from an epoch that has not begun. */
bool offence_is_forgiven(const struct governance *g,
			 const struct public_key *key);
void pending_offence(struct governance *g, struct offence *o);
void offence_record_write(struct writer *w, const struct offence *o);
bool offence_record_load(struct governance *g, uint32_t account,
			 struct bytes value);
enum err evidence_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_evidence *p,
			struct err_text *text);
/* The account has brought some, whatever came of it. */
void evidence_heard(struct governance *g, uint32_t account);
void evidence_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_evidence *p);
/* A block ends, and its next set is not made yet: take out whom the others do
 * not need. */
void offences_settle(struct governance *g);

/* The extension of deadlines after a halt, while it is in progress. */
struct halt {
	uint64_t since_ms;	  /* time of the last block before the halt */
	uint64_t length_ms;	  /* 0: there is none */
	uint64_t loss_max_ms;	  /* the most time that a deadline loses */
	uint32_t proposals, acts; /* examined so far */
	bool extended;
	bool is_gap; /* its blocks were lost */
};
/* Do one unit of that work. Returns false if none was left. */
bool halt_extend_some(struct governance *g);
/* The time by which the halt moves a running deadline. */
uint64_t halt_extension_ms(const struct halt *h, uint64_t due_ms);
/* The same for the end of a period of that length, which a gap restarts. */
uint64_t halt_restart_ms(const struct halt *h, uint64_t due_ms,
			 uint64_t period_ms);

struct load; /* load.c's */

struct governance {
	struct hash genesis;
	struct governance_params params; /* in force */
	struct settings settings;
	bool params_pending; /* their record is to be written */
	bool settings_pending;
	bool named_trustees_pending;

	struct accounts accounts;
	struct power_sum
		opening;   /* the total as this block's snapshots have it */
	uint64_t stake;	   /* of everybody and the treasury */
	uint64_t treasury; /* micro-tokens */
	uint64_t epoch_start_ms;
	uint32_t keys_flushed; /* accounts whose key's record is written */

	struct edges edges;
	struct casting casting;
	struct ids_hash_cache last_paper;
	struct closing closing;
	struct counter *counter; /* Owned; the counts of elections. */
	struct hidden_schedule hidden;
	struct token_power power;

	struct entry *entries; /* Owned; number n stands at [n - 1]. */
	uint32_t entry_count;
	uint32_t entry_capacity;
	uint32_t open;
	uint32_t opened;
	uint32_t vetoes; /* of all proposals */
	struct deadlines deadlines;
	struct reserved_slots slots[SLOT_ORDINARY];
	struct deadlines missed_calls; /* by second_call_until_ms */
	struct census census;
	struct roll_state roll_state;
	struct reviews reviews;
	struct halt halt;
	struct gap_state gap;
	struct watchers watchers;
	struct acts acts;
	struct member_register roll;
	struct office *offices;	  /* Owned; OFFICES_MAX slots. */
	uint32_t offices_pending; /* a bit for each record to be written */
	struct meetings meetings;
	struct chains chains;
	struct validators validators;
	struct candidates candidates;
	struct offences offences;
	struct {
		enum advance_phase phase;
		struct hash digest; /* of the block */
		uint64_t height;
		uint64_t time_ms;
		uint32_t lots; /* that matured, of so much together */
		uint64_t matured;
	} advance;

	/* For readers alone. */
	struct delegate_ranking delegates;
	struct proposal_index *index; /* Owned. */
	uint64_t ballots;

	struct governance_event *events; /* Owned. */
	size_t event_count;
	size_t event_capacity;

	struct pending *pending; /* Owned. */
	uint32_t pending_count;
	uint32_t pending_flushed; /* of these, by governance_flush_some */
	uint32_t pending_capacity;
	struct pending_order pending_order;
	bool globals_pending;

	struct load *load; /* Owned; NULL unless records are being read. */
};

/* Whether the current block, or else the last block, has a rule of
 * base/protocol.h. */
static inline bool rule_applies(const struct governance *g, uint32_t rule)
{
	return governance_protocol(g, g->advance.height) >= rule;
}

/* NULL for a number that is none. */
static inline struct entry *entry_of(const struct governance *g,
				     uint32_t number)
{
	return number >= 1 && number <= g->entry_count ? &g->entries[number - 1]
						       : NULL;
}

/* A new one behind the last; zeros but for its number. Moves the others. */
struct entry *entry_add(struct governance *g);
/* The same with the contents of a submission, but without a state. */
struct entry *entry_create(struct governance *g,
			   const struct governance_context *ctx,
			   const struct payload_submit *s);

/* It is its proposer's latest; an act's ratification is nobody's. */
void entry_made(struct governance *g, struct entry *e);

void event_add(struct governance *g, const struct governance_event *event);

/* Have these written at the next flush. Texts are copied; a later one for
 * the same record replaces the earlier. */
void pending_proposal(struct governance *g, struct entry *e);
void pending_texts(struct governance *g, struct entry *e, struct bytes title,
		   struct bytes description);
void pending_actions(struct governance *g, struct entry *e,
		     struct bytes actions);
void pending_ballot(struct governance *g, struct entry *e,
		    struct governance_ballot *ballot, const struct power *own,
		    struct bytes reason);
void pending_reason(struct governance *g, struct entry *e, struct bytes reason);
void pending_veto(struct governance *g, const struct entry *e, uint32_t account,
		  struct bytes reason);
void pending_vetoes(struct governance *g, struct entry *e);
void pending_act(struct governance *g, struct act_entry *a);
void pending_register(struct governance *g, uint32_t act);
void pending_carried(struct governance *g, const struct entry *e,
		     struct carried *carried);
void pending_edges(struct governance *g, uint32_t account);
void pending_progress(struct governance *g, struct entry *e);
void pending_trustees(struct governance *g, struct entry *e);
void pending_part(struct governance *g, const struct entry *e, uint32_t index,
		  uint32_t *slot);
void pending_minutes(struct governance *g, struct entry *e);
void pending_watch(struct governance *g, struct entry *e);
/* Of a chain: a place, number or account; a chain batch's nonce, too. */
void pending_chain(struct governance *g, enum pending_kind kind,
		   uint32_t number, uint32_t nonce, uint32_t *slot);
void pending_fini(struct governance *g);

/* The record of counters and totals, at its longest. */
#define GLOBALS_RECORD_BYTES                                                   \
	(1 + HASH_BYTES + 4 + 28 + 8 + 8 + 4 + 8 + 4 +                         \
	 (8 + 2 * HASH_BYTES + 4) + 15 * 4)
void globals_record_write(struct writer *w, const struct governance *g);
/* What stands nowhere else: treasury, epoch, the latest checkpoint. */
void globals_record_take(struct reader *r, struct governance *g);

/* Count the proposal among its proposer's drafts or open ones, and arm its
 * deadline, as its state demands; undo that. */
void entry_enlist(struct governance *g, const struct entry *e);
void entry_delist(struct governance *g, const struct entry *e);
uint32_t governance_turnout(const struct governance *g,
			    const struct proposal *p);
/* Whom an account delegates to, each once, and how much of that stake. */
struct trusted {
	uint32_t account[LIMIT_DELEGATIONS];
	uint64_t tokens[LIMIT_DELEGATIONS];
	uint32_t count;
};
void trusted_of(struct trusted *out, const struct edges *e, uint32_t account,
		uint64_t stake);
/* The account's stake as its delegates' readers see it: its edges or its stake
 * change between undoing and doing. */
void entrust_undo(struct governance *g, uint32_t account);
void entrust_do(struct governance *g, uint32_t account);
/* For accounts.on_stake. */
void entrust_change(void *governance, uint32_t account, uint64_t before,
		    uint64_t now);
/* What it carries is another power than before. */
void carrier_changed(struct entry *e, const struct carried *held);
/* What carriers of this proposal are ranked by. */
uint64_t carried_rank(const struct proposal *p, const struct power *carried);
struct governance_carrier carrier_of(const struct entry *e,
				     const struct carried *held);
/* An account's first ballot on a proposal. */
void ballot_enlist(struct governance *g, uint32_t account);

/* The least height an open vote's snapshot has; UINT64_MAX when none is open.
 */
uint64_t oldest_snapshot(const struct governance *g);

/* Everything that governance_work would do. */
void work_finish(struct governance *g);

/* The one place where a state changes. The times that the new state needs
 * stand in the proposal already. */
void set_state(struct governance *g, struct entry *e, enum proposal_state to);
void end_proposal(struct governance *g, struct entry *e, enum proposal_state to,
		  enum proposal_reason reason, uint64_t time_ms);
/* Evaluate the complete tally: reject, pass, or begin the count. */
void decide_vote(struct governance *g, struct entry *e, uint64_t time_ms);
/* `lead` is an election's support_lead, and otherwise UINT64_MAX. */
void pass_vote(struct governance *g, struct entry *e, uint64_t lead,
	       uint64_t time_ms);
/* End the state `counting` without winners. */
void reject_count(struct governance *g, struct entry *e,
		  enum proposal_reason reason);
/* Submit it: its rules and times as they are planned. */
void plan_voting(struct governance *g, struct entry *e, uint64_t time_ms);
/* The parts of plan_voting before and after office_call. They change only `e`,
 * so that forecasts can call them. */
void submission_classify(const struct governance *g, struct entry *e);
void submission_schedule(const struct governance *g, struct entry *e,
			 uint64_t time_ms);
/* Give `p`, a copy of the proposal of `e`, the rules, dates and cut-off of an
 * opening at that time. */
void opening_fix_rules(const struct governance *g, const struct entry *e,
		       struct proposal *p, uint64_t time_ms);
/* Move the opening of a submitted proposal to a later time, and its chosen end
 * by the same amount. */
void postpone_voting(struct governance *g, struct entry *e, uint64_t start_ms);
/* Block times are far from the end of 64 bits; a hostile one must not wrap. */
uint64_t later(uint64_t time_ms, uint64_t by_ms);

/* What dates are measured from: the block's time, or at admission the likely
 * time of the next block. An idle network's last block may be old. */
uint64_t expected_ms(const struct governance_context *ctx);

/* A title, which must be there; a reason, which may be empty. */
enum err check_title(struct bytes title, struct err_text *text);
enum err check_reason(struct bytes reason, struct err_text *text);
/* The texts, actions and privacy of a submission whose type is known. */
enum err check_question(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_submit *s, struct err_text *text);
/* The standing and the rate limit that creating a proposal needs. */
enum err check_author(const struct governance *g, uint32_t account,
		      struct err_text *text);

/* The deposit that a proposal needs now must be there; lock it, give it back,
 * or let it go to the treasury, as of the block after `height`. */
enum err deposit_check(const struct governance *g, uint32_t account,
		       struct err_text *text);
void deposit_lock(struct governance *g, struct entry *e);
void deposit_return(struct governance *g, struct entry *e);
void deposit_burn(struct governance *g, struct entry *e, uint64_t height);

/* The tally of a vote has changed: its end may move. */
void vote_changed(struct governance *g, struct entry *e, uint64_t time_ms);
/* The end that vote_delay gives a vote. */
uint64_t vote_delayed_end_ms(const struct proposal *p);
/* Prolong a vote by its late window; false when it cannot last longer. */
bool vote_delay(struct governance *g, struct entry *e);
/* Lengthen the voting period itself, which also moves the late window. */
void vote_extend(struct governance *g, struct entry *e, uint64_t by_ms);

enum err transfer_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_transfer *t,
			struct err_text *text);
/* A new account, by a block of this height. */
uint32_t account_make(struct governance *g, const struct public_key *key,
		      uint64_t height, uint32_t funder);
void transfer_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_transfer *t);

void load_fini(struct governance *g);

/* The name and short key of an account, for error texts. Returns `out`. */
const char *account_label(char out[NODE_LABEL_BYTES],
			  const struct governance *g, uint32_t account);

#endif
