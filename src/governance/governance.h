/* The governance of a network: accounts, proposals, ballots, parameters.
 *
 * A deterministic machine: the same calls in the same order give the same
 * records on every node. It knows no signature, nonce window, block or file:
 * the ledger calls it for each block in this order,
 *
 *	governance_advance	the block's height and time: what fell due
 *	governance_apply	each transaction that the ledger lets through
 *	governance_flush	the records that changed
 *
 * so every transaction meets the state that belongs to its block's time. A
 * host that must not stand still for long calls governance_work between them,
 * in slices; each of them finishes what the one before has left.
 * Memory comes from base/arena mem_*; it grows with accounts, proposals and
 * the ballots of votes that are not closed (closed.h; about 32 bytes each).
 * Texts and reasons leave with the records of the block that brought them and
 * are not kept.
 *
 * Not thread-safe. The rules: doc/spec/governance.md. */
#ifndef BCAI_GOVERNANCE_GOVERNANCE_H
#define BCAI_GOVERNANCE_GOVERNANCE_H

#include "governance/accounts/largest.h"
#include "governance/detectors/detect.h"
#include "governance/payload.h"
#include "governance/query/index.h"
#include "governance/records/records.h"
#include "governance/settings.h"
#include "governance/validators/candidates.h"
#include "governance/validators/offences.h"
#include "governance/validators/validators.h"

struct governance;

/* Everything starts with the network's genesis hash and parameters, which
 * are copied, and at its time: then the first epoch begins. Never NULL. */
struct governance *governance_new(const struct hash *genesis,
				  const struct governance_params *params,
				  uint64_t time_ms);
/* Free and null. */
void governance_free(struct governance **g);

/* ---- Accounts ---- */

struct account_history;

/* Stake that counts from a time on. */
struct stake_lot {
	uint64_t mature_ms;
	uint64_t amount; /* micro-tokens */
};
struct matured_lot {
	uint32_t account;
	struct stake_lot lot;
};
struct stake_lots;
struct member_profile;
struct holder;

struct governance_account {
	/* What a vote reads of it stands together. */
	struct power power;  /* now; tokens are the mature stake */
	uint64_t from;	     /* the first snapshot that sees this stake and
				reputation */
	uint64_t base;	     /* reputation as of the epoch below */
	uint32_t base_epoch; /* no later than any open vote's */
	bool excluded;	     /* outside every base: holds, never votes */
	bool eligible;	     /* to vote: enough stake, or any reputation */
	bool changed;	     /* this folder's: its record is to be written */
	uint8_t drafts;	     /* its drafts */
	uint16_t open;	     /* its proposals submitted or in voting */
	uint8_t standing;    /* enum member_state, as stored; above 0 it is
				`excluded` */
	bool named : 1;	  /* this folder's: its record says what its name is */
	bool rekeyed : 1; /* this folder's: its keys' records are to be written
			   */
	uint8_t funded : 6;  /* accounts that have it as funder, counted up to
				LIMIT_SPONSORED_NODES */
	uint32_t voted;	     /* proposals it has a ballot on */
	uint32_t first_vote; /* lowest number it has a ballot on; 0: none */
	uint32_t funder;     /* its first sender of stake or its sponsor, or
				NO_ACCOUNT */
	uint32_t last_made;  /* its latest proposal; 0: none */
	uint32_t former; /* this folder's: 1 + its latest former key; 0: none */
	uint64_t birth;	 /* the block that made it; 0 at genesis */
	struct public_key key;
	uint64_t maturing; /* micro-tokens that do not count yet */
	uint64_t locked;   /* micro-tokens of both that cannot leave */
	struct account_history *history; /* Owned; NULL: nothing is needed */
	struct stake_lots *lots;	 /* Owned; NULL: never had one */
	struct member_profile *profile;	 /* Owned; NULL: nothing to keep */
	struct holder *holder;		 /* Owned; see power/power.h. */
};

#define MATURED_LOTS_MAX 8u

/* The lots of an account that this node saw mature, the newest first. */
struct matured_lots {
	uint32_t count;
	struct stake_lot list[MATURED_LOTS_MAX];
};

/* At genesis, before the first advance or apply: the next account, with index
 * 0, 1, 2, ... Stake in micro-tokens, reputation in milli-points.
 * ERR_GENESIS: the key is there already, or there would be more than
 * LIMIT_ACCOUNTS, LIMIT_STAKE_TOTAL or LIMIT_REPUTATION_TOTAL; `text` (may be
 * NULL) says which; nothing changed. */
enum err governance_add_account(struct governance *g,
				const struct public_key *key, uint64_t stake,
				uint64_t reputation,
				struct err_text *text) MUST_USE;

/* At genesis: the account of this index holds, but is in no base, and neither
 * votes nor proposes. */
void governance_exclude_account(struct governance *g, uint32_t account);
/* Its lots of stake that do not count yet, by time. Lent until the next
 * change. */
const struct stake_lot *governance_lots(const struct governance *g,
					uint32_t account, uint32_t *count);
/* Stake that began to count since governance_advance, in that order: lots that
 * were due, and what arrived without a wait. No record keeps this. Lent until
 * the next change. */
const struct matured_lot *governance_matured(const struct governance *g,
					     size_t *count);

/* By its key, or a former one. False when the network has no such account. */
bool governance_find_account(const struct governance *g, uint32_t *account,
			     const struct public_key *key);
uint32_t governance_account_count(const struct governance *g);
/* Lent until the next account is added; NULL for an index that is none. */
const struct governance_account *governance_account(const struct governance *g,
						    uint32_t account);

/* What all eligible accounts hold, and how many they are. */
const struct power_sum *governance_total(const struct governance *g);
/* The epoch of governance, and the block time from which it is the next. */
uint32_t governance_epoch(const struct governance *g, uint64_t *ends_ms);
const struct governance_params *governance_params(const struct governance *g);

/* At genesis, behind the accounts: a validator of the network, which gets an
 * account with nothing in it when its key has none; and the emergency council.
 * ERR_TOO_LARGE, ERR_MALFORMED; `text` (may be NULL) says why. */
enum err governance_add_validator(struct governance *g,
				  const struct public_key *key, uint64_t weight,
				  struct err_text *text) MUST_USE;
enum err governance_set_council(struct governance *g,
				const struct council *council,
				struct err_text *text) MUST_USE;
/* Set the network parameters of the genesis, before any record is loaded. */
void governance_set_network(struct governance *g,
			    const struct network_params *params);
/* At genesis: the version of the protocol that it names. */
void governance_set_protocol(struct governance *g, uint32_t version);
/* The one by which the block at `height` is judged. */
uint32_t governance_protocol(const struct governance *g, uint64_t height);
/* What proposals have settled. Lent until the next change. */
const struct settings *governance_settings(const struct governance *g);

/* ---- Transactions ---- */

struct governance_context {
	uint32_t account; /* who signed; an index that exists */
	uint64_t nonce;	  /* of the transaction; never used before by it */
	uint64_t height;  /* of the block */
	uint64_t time_ms; /* of the block; at admission the latest block's */
	/* At admission nobody has checked who sent it: what validators signed
	 * for a chain, which costs as much to check, is left for the block. */
	bool admits;
	uint64_t clock_ms; /* at admission, the node's; else 0 */
	bool former_key;   /* signed by a key that the account has no more */
	bool pending_key;  /* signed by the key of an approved replacement */
	/* The signer of a PAYLOAD_RECOVER, which has no account; else NULL. */
	const struct public_key *new_key;
};

/* Would governance_apply accept this now? Changes nothing. Exact refusals,
 * the first that holds, in the order of doc/spec/governance.md, "Refusals":
 * ERR_MALFORMED (unknown kind, type or choice; text that is not UTF-8 or
 * holds control characters; no title; no ballot), ERR_TOO_LARGE (text, or
 * more than 128 ballots), ERR_UNKNOWN_PROPOSAL, ERR_UNAUTHORISED,
 * ERR_WRONG_STATE, ERR_BELOW_MINIMUM_STAKE, ERR_TOO_MANY_OPEN,
 * ERR_NOT_ELIGIBLE, ERR_DUPLICATE_BALLOT, ERR_NOT_VOTING, ERR_OLDER_BALLOT,
 * ERR_TOO_MANY_CHANGES, ERR_UNKNOWN_ACCOUNT, ERR_DELEGATION_RATE,
 * ERR_PROPOSAL_RATE,
 * ERR_TOO_MANY_DELEGATIONS, ERR_UNKNOWN_DELEGATION, ERR_NOT_ENOUGH_STAKE,
 * ERR_TOO_MANY_LOTS, ERR_TOO_MANY_ACCOUNTS. `text` (may be NULL) says more. */
enum err governance_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload *payload,
			  struct err_text *text) MUST_USE;

/* The first of those checks alone. ERR_MALFORMED: the payload needs a later
 * version than the block of that height has. */
enum err governance_check_version(const struct governance *g, uint64_t height,
				  const struct payload *payload,
				  struct err_text *text) MUST_USE;

/* Check, then do it: all or nothing. `number` (may be NULL) gets the proposal
 * it created or acted upon, 0 for a vote. Errors as of governance_check;
 * nothing changed then. The payload is borrowed for the call only. */
enum err governance_apply(struct governance *g, uint32_t *number,
			  const struct governance_context *ctx,
			  const struct payload *payload,
			  struct err_text *text) MUST_USE;

/* The block holds a transaction of this account whose nonce was used before:
 * nothing comes of it, but detectors count. */
void governance_note_replay(struct governance *g, uint32_t account);

/* ---- Time ---- */

/* Report the times of the last block and of the next one, before
 * governance_advance for that block. If the gap was a halt, the block extends
 * the running deadlines. */
void governance_note_gap(struct governance *g, uint64_t since_ms,
			 uint64_t time_ms);
/* Report the digest of the next block, from which tie orders are drawn. */
void governance_note_digest(struct governance *g, const struct hash *digest);
/* A block begins: forget the last block's events, then do everything due at
 * `time_ms`, ordered by (deadline, number), as governance_work. Call it first
 * for every block, with times that never fall. */
void governance_advance(struct governance *g, uint64_t height,
			uint64_t time_ms);
/* Go on with what the last advance or apply began, up to about `budget` units
 * of at most some microseconds each; true when nothing is left. Queries before
 * that see a state in which the unfinished part has not happened. */
bool governance_work(struct governance *g, uint32_t budget);
/* The block time at which the next thing falls due; 0 when nothing will. */
uint64_t governance_next_deadline_ms(const struct governance *g);
/* The time at which the state needs a block after the block of `last_ms`, or 0.
 * Without a heartbeat this can be before the next deadline, so that idle time
 * is not taken for a halt. SPEC governance 19. */
uint64_t governance_next_block_ms(const struct governance *g, uint64_t last_ms);

/* ---- Events of the block ---- */

enum governance_event_kind {
	EVENT_STATE = 1, /* a proposal took `state`; `from` 0: was created */
	EVENT_AMENDED = 2,
	EVENT_BALLOT = 3,     /* cast, or replaced when `changes` > 0 */
	EVENT_TRANSFER = 4,   /* `amount` from `account` to `other` */
	EVENT_EPOCH = 5,      /* `amount` is the new epoch */
	EVENT_DELEGATION = 6, /* the account's delegations changed */
	EVENT_ALERT = 7,   /* a detector fired; `from` is the alert's number */
	EVENT_DEPOSIT = 8, /* `from`: enum deposit_event; `amount` */
	EVENT_END_MOVED = 9, /* the vote ends at `amount` ms now */
	EVENT_VETO = 10,     /* by `account`, one of `amount` */
	EVENT_ACT = 11,	     /* the council's act `from` is in state `amount` */
	EVENT_MATURED = 12,  /* `from` lots, `amount` together, count now */
	EVENT_CHAIN = 13,    /* the chain of id `amount` is open */
	EVENT_BATCH = 14,  /* `amount`, its nonce on the chain at place `other`;
			      `from`: enum chain_step */
	EVENT_ANCHOR = 15, /* `amount`, its height; `from`: enum chain_step */
	EVENT_STAKE_IN = 16,   /* `amount` of `account` came from the vault */
	EVENT_STAKE_OUT = 17,  /* withdrawal `other` of `account`, `amount`;
				  `from`: enum withdrawal_state */
	EVENT_PARAMETER = 20,  /* `from`, its index, is `amount` from now on */
	EVENT_REPUTATION = 21, /* the account was awarded `amount` */
	EVENT_SETTING = 22, /* `from`: enum action_kind; what it names is set */
	EVENT_VALIDATORS = 23, /* of epoch `amount`; `from`: enum
				  validators_step */
	EVENT_REGISTER = 24, /* act `from` of the register is in state `amount`;
				`account` is its member, or else its author */
	EVENT_MEMBER =
		25, /* `from`: enum member_step; `amount`: by which act, or 0 */
	EVENT_HALT = 26,	 /* deadlines moved by at least `amount` ms */
	EVENT_CHAIN_CLOSED = 27, /* the chain of id `amount` is closed */
	EVENT_DEPOSIT_LOST = 28, /* the chain lost deposit `other` of `amount`,
				    which had credited `account` */
	/* The candidate `account`, option `other` from 1, consented (`amount`
	   1) or declined (0). */
	EVENT_CONSENT = 29,
	EVENT_COUNTED = 30, /* an election has `amount` winners */
	/* `from`: enum office_change; `amount`: the slot of the office. */
	EVENT_OFFICE = 35,
	/* `from`: enum meeting_event; `amount`: the number of the meeting. */
	EVENT_MEETING = 36,
	/* `from`: enum trustee_event; `account`: a trustee, or the proposer;
	   `amount`: the attempt of key generation. */
	EVENT_TRUSTEE = 40,
};

/* In an EVENT_PARAMETER, the index of network parameter 0. */
#define EVENT_NETWORK_PARAMETER 0x8000u

enum validators_step {
	VALIDATORS_MADE = 1,   /* they are next */
	VALIDATORS_BEGUN = 2,  /* with this block */
	VALIDATORS_WAIT = 3,   /* for the reason that the governance names */
	VALIDATORS_OUT = 4,    /* the account; evidence took it out */
	VALIDATORS_LAPSED = 5, /* no block named them in time */
};
const char *validators_step_name(uint32_t step);

enum chain_step {
	STEP_MADE = 1,
	STEP_CERTIFIED = 2,  /* enough have signed it */
	STEP_CANCELLING = 3, /* its cancellation is signed from now on */
	STEP_EXECUTED = 4,   /* as was seen on the chain; so the next two */
	STEP_FAILED = 5,
	STEP_CANCELLED = 6,
	STEP_SKIPPED = 7,   /* a later anchor replaces it */
	STEP_ABANDONED = 8, /* see enum chain_outcome for these two */
	STEP_LOST = 9,
};
const char *chain_step_name(uint32_t step);

enum deposit_event {
	DEPOSIT_LOCKED = 1,
	DEPOSIT_RETURNED = 2,
	DEPOSIT_BURNT = 3, /* it went to the treasury */
};
const char *deposit_event_name(uint32_t what);

struct governance_event {
	enum governance_event_kind kind;
	uint32_t proposal;
	uint32_t account;	   /* who acted, the proposer for time's work */
	uint32_t from;		   /* EVENT_STATE: enum proposal_state or 0 */
	enum proposal_state state; /* of the proposal after the event */
	enum choice choice;	   /* EVENT_BALLOT */
	uint8_t changes;	   /* EVENT_BALLOT */
	uint32_t other;		   /* the other account */
	uint64_t amount;	   /* micro-tokens, or a number */
};

/* What happened since the last governance_advance began, in order. Lent until
 * the next change. A transaction adds at most 128, an advance a few and one for
 * each proposal, act, withdrawal and chain batch due. */
const struct governance_event *governance_events(const struct governance *g,
						 size_t *count);
const char *governance_event_name(uint32_t kind);

/* ---- Queries ---- */

uint32_t governance_proposal_count(const struct governance *g);
/* Submitted or in voting. */
uint32_t governance_open_count(const struct governance *g);
/* What a proposal locks if it is submitted now, in micro-tokens. */
uint64_t governance_deposit(const struct governance *g);
/* Deposits that were not given back. */
uint64_t governance_treasury(const struct governance *g);
/* Of all proposals that ever opened: what an eligible account could vote on. */
uint32_t governance_opened_count(const struct governance *g);
/* Numbers 1 to count; NULL for another one. Lent until the next change. */
const struct proposal *governance_proposal(const struct governance *g,
					   uint32_t number);
/* The tally as it stands; before voting opens, against today's total. */
void governance_evaluate(const struct governance *g, struct tally_result *out,
			 const struct proposal *p);

struct governance_ballot {
	uint64_t nonce;	 /* of the transaction that carried it */
	uint64_t height; /* of the block that holds that */
	uint32_t account : 24;
	uint32_t choice : 3;  /* enum choice */
	uint32_t changes : 5; /* how often it was replaced */
	uint32_t pending; /* this folder's: 1 + index of its record to write */
};

/* A pending key signs with a nonce that no window reaches, so it cannot use up
 * the owner's nonces. SPEC members 6.9. */
#define PENDING_NONCE_MIN (UINT64_C(1) << 63)

static inline bool ballot_is_by_pending_key(const struct governance_ballot *b)
{
	return b->nonce >= PENDING_NONCE_MIN;
}

/* Proposals in many orders, up to date until the next change. */
const struct proposal_index *governance_index(const struct governance *g);

/* Accounts by what they hold now, the largest first. */
enum governance_unit { UNIT_STAKE, UNIT_REPUTATION };
void governance_largest(const struct governance *g, struct largest_walk *out,
			enum governance_unit unit);

/* Of all proposals together. */
uint64_t governance_ballot_total(const struct governance *g);

/* Ballots in order of each account's first one, which never changes: the
 * position is a stable cursor. 0 for an unknown proposal. */
uint32_t governance_ballot_count(const struct governance *g, uint32_t number);
/* Lent until the next change; NULL when there is none, or its vote is closed
 * and released. */
const struct governance_ballot *governance_ballot_at(const struct governance *g,
						     uint32_t number,
						     uint32_t position);
/* `position` may be NULL. */
const struct governance_ballot *governance_ballot_of(const struct governance *g,
						     uint32_t number,
						     uint32_t account,
						     uint32_t *position);
/* What an account carries for others, before any cap. The places of those
 * who carry run from 0, in no order that means anything, and stay while the
 * process runs. False for a place or an account that has none, and in a
 * closed vote. */
bool governance_carried_at(const struct governance *g, uint32_t number,
			   uint32_t place, uint32_t *account,
			   struct power *power);
bool governance_carried_by(const struct governance *g, uint32_t number,
			   uint32_t account, struct power *power);
/* Those who carry most, before any cap, at most `max`: in the mechanism's unit,
 * in hybrid votes in tokens. Ones that carry nothing any more may be last.
 * Of a closed vote at most CLOSED_CARRIERS. */
struct governance_carrier {
	struct power power;
	uint32_t account;
	enum choice choice;
};
uint32_t governance_carriers(const struct governance *g, uint32_t number,
			     struct governance_carrier *out, uint32_t max);
/* What an open vote misses for want of the account's ballot: 0 when it voted,
 * and nothing that somebody carries. */
unsigned __int128 governance_left_weight(const struct governance *g,
					 const struct proposal *p,
					 uint32_t account);
/* It is in voting, and the account could vote when that began, with the key
 * that it has now. */
bool governance_may_vote(const struct governance *g, const struct proposal *p,
			 uint32_t account);
/* What the account weighs, in the proposal's mechanism; before and while it is
 * voted on. A ballot's record says it for good. */
unsigned __int128 governance_ballot_weight(const struct governance *g,
					   const struct proposal *p,
					   uint32_t account);

/* ---- Delegations ---- */

struct governance_delegation {
	uint32_t principal;
	uint32_t target;     /* UINT32_MAX: nobody, it opts out */
	uint32_t serial;     /* names it among its principal's */
	uint32_t kind;	     /* enum delegation_kind */
	uint32_t types;	     /* of a conditional one: bit type - 1 */
	uint64_t amount;     /* of a limited one */
	uint64_t expires_ms; /* 0: never */
	uint64_t from;	     /* the first snapshot height that sees it */
};

/* Those that the account made and that stand, oldest first, at most
 * LIMIT_DELEGATIONS; returns how many. One that expired stands until its
 * principal changes another. */
uint32_t governance_delegations(const struct governance *g,
				struct governance_delegation *out,
				uint32_t account);
/* How many that stand lead to the account. */
uint32_t governance_received_count(const struct governance *g,
				   uint32_t account);
/* The mature stake of those who made them: all of it, or the amounts to which
 * they limited it. Expired ones stand, too. */
uint64_t governance_received_stake(const struct governance *g,
				   uint32_t account);
/* Up to `room` of these from *cursor on, which is 0 at first, in the order of
 * their principals and serials. Returns their number, which can be less than
 * `room` before the end. *cursor is 0 when there are no more. */
uint32_t governance_received(const struct governance *g,
			     struct governance_delegation *out, uint32_t room,
			     uint32_t account, uint64_t *cursor);
/* What detectors found, 1 to count, in order; NULL for another number. Lent
 * until the next change. */
uint32_t governance_alert_count(const struct governance *g);
const struct alert *governance_alert(const struct governance *g,
				     uint32_t number);

/* ---- The council ---- */

enum act_state {
	ACT_OPEN = 1,	 /* waits for approvals */
	ACT_DELAYED = 2, /* a majority approved: done when it falls due */
	ACT_DONE = 3,	 /* and put to the vote: `ratification` */
	ACT_FAILED = 4,	 /* approved, and could not be done: `failure` */
	ACT_EXPIRED = 5,
};
const char *act_state_name(uint32_t state);

struct governance_act {
	uint32_t number; /* 1, 2, 3, ... */
	uint32_t author;
	uint64_t nonce; /* of the transaction that proposed it */
	enum act_state state;
	uint64_t created_ms;
	uint64_t due_ms; /* expires, is done, or was over then */
	enum err failure;
	uint32_t ratification; /* the proposal that ratifies it; 0: none */
	uint8_t approval_count;
	uint32_t approvals[LIMIT_COUNCIL]; /* accounts, in order */
	uint8_t title_size;
	char title[LIMIT_TITLE_BYTES]; /* no NUL */
};

uint32_t governance_act_count(const struct governance *g);
/* Numbers 1 to count; NULL for another one. Lent until the next change. */
const struct governance_act *governance_act(const struct governance *g,
					    uint32_t number);
/* What it does and what undoes it; parts point into the governance. */
void governance_act_actions(const struct governance *g, uint32_t number,
			    struct action_list *actions,
			    struct action_list *revert,
			    struct action room[2 * ACTIONS_MAX]);
/* The accounts that have vetoed the proposal, in order. Lent. */
uint32_t governance_vetoes(const struct governance *g, uint32_t number,
			   const uint32_t **accounts);

/* ---- Records ---- */

/* Emit every record that changed since the last flush once, in an order that
 * depends on the history only. Only closing removes any. Call it after the
 * genesis accounts, too. The sink is called once for each record; key and
 * value are lent for that call. */
void governance_flush(struct governance *g,
		      void (*sink)(void *context, struct bytes key,
				   struct bytes value),
		      void *context);
/* The same for up to `budget` records; true when only the last of them are
 * left. governance_flush, which ends the block, emits the rest. */
bool governance_flush_some(struct governance *g,
			   void (*sink)(void *context, struct bytes key,
					struct bytes value),
			   void *context, uint32_t budget);

/* Read one record back, into a governance that was made with the same genesis
 * and parameters and got no accounts. Records must come in ascending order of
 * their keys, every one, then governance_load_finish, before anything else.
 * ERR_DATA_DAMAGED: not such a record, out of order, or it contradicts one
 * read before; the governance may then only be freed. */
enum err governance_load(struct governance *g, struct bytes key,
			 struct bytes value, struct err_text *text) MUST_USE;
/* ERR_DATA_DAMAGED when records are missing. After ERR_OK the state is that
 * of the governance that flushed them. */
enum err governance_load_finish(struct governance *g,
				struct err_text *text) MUST_USE;
/* Then: the last block that counts in them. Who is there, and what holds by
 * height, is asked before the next one, too. */
void governance_resume(struct governance *g, uint64_t height, uint64_t time_ms);

#endif
