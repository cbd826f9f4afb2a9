/* Transaction kinds and their payloads. SPEC transactions 3. */
#ifndef BCAI_GOVERNANCE_PAYLOAD_H
#define BCAI_GOVERNANCE_PAYLOAD_H

#include "base/protocol.h"
#include "governance/types.h"
#include "governance/offices/rules.h"
#include "governance/power/form.h"

/* X(symbol, number, name, first version, automatic)
 *
 * number         the field of TxBody.payload in proto/tx.proto
 * name           "kind" in JSON output
 * first version  a block of an earlier protocol version must not contain it
 * automatic      a node creates and signs it automatically, see own_txs.h */
#define PAYLOAD_KINDS(X)                                                       \
	X(SUBMIT, 10, "proposal submit", PROTOCOL_VERSION_FIRST, false)        \
	X(PUBLISH, 11, "proposal publish", PROTOCOL_VERSION_FIRST, false)      \
	X(AMEND, 12, "proposal amend", PROTOCOL_VERSION_FIRST, false)          \
	X(CANCEL, 13, "proposal cancel", PROTOCOL_VERSION_FIRST, false)        \
	X(VOTE, 14, "vote", PROTOCOL_VERSION_FIRST, false)                     \
	X(DELEGATE, 15, "delegate set", PROTOCOL_VERSION_FIRST, false)         \
	X(UNDELEGATE, 16, "delegate clear", PROTOCOL_VERSION_FIRST, false)     \
	X(TRANSFER, 17, "transfer", PROTOCOL_VERSION_FIRST, false)             \
	X(VETO, 18, "proposal veto", PROTOCOL_VERSION_FIRST, false)            \
	X(COUNCIL_ACT, 19, "council act", PROTOCOL_VERSION_FIRST, false)       \
	X(COUNCIL_APPROVE, 20, "council approve", PROTOCOL_VERSION_FIRST,      \
	  false)                                                               \
	X(LINK, 21, "link", PROTOCOL_VERSION_FIRST, true)                      \
	X(CHAIN_WORD, 22, "chain word", PROTOCOL_VERSION_FIRST, true)          \
	X(CHAIN_SIGN, 23, "chain sign", PROTOCOL_VERSION_FIRST, true)          \
	X(CHAIN_REPORT, 24, "chain report", PROTOCOL_VERSION_FIRST, true)      \
	X(WITHDRAW, 25, "withdraw", PROTOCOL_VERSION_FIRST, false)             \
	X(DECLARE, 26, "declare", PROTOCOL_VALIDATOR_CHANGES, true)            \
	X(LEAVE, 27, "leave", PROTOCOL_VALIDATOR_CHANGES, false)               \
	X(REPLACE, 28, "replace", PROTOCOL_VALIDATOR_CHANGES, false)           \
	X(EVIDENCE, 29, "evidence", PROTOCOL_VALIDATOR_CHANGES, true)          \
	X(SET_NAME, 30, "members name", PROTOCOL_NAMES, false)                 \
	X(ACCEPT, 31, "members accept", PROTOCOL_MEMBERS, false)               \
	X(GUARDIANS, 32, "members guardians", PROTOCOL_MEMBERS, false)         \
	X(REGISTER_ACT, 33, "register act", PROTOCOL_MEMBERS, false)           \
	X(REGISTER_APPROVE, 34, "members approve", PROTOCOL_MEMBERS, false)    \
	X(REGISTER_OBJECT, 35, "members object", PROTOCOL_MEMBERS, false)      \
	X(RESIGN, 36, "members leave", PROTOCOL_MEMBERS, false)                \
	X(RECOVER, 37, "key recover", PROTOCOL_WALLET_RECOVERY, false)         \
	X(CONSENT, 38, "election consent", PROTOCOL_ELECTIONS, false)          \
	X(OFFICE, 39, "office", PROTOCOL_OFFICES, false)                       \
	X(SPONSOR, 40, "validator sponsor", PROTOCOL_SPONSORED_NODES, false)   \
	X(TRUSTEE, 41, "trustee", PROTOCOL_HIDDEN_VOTES, true)                 \
	X(POWER_PAGE, 42, "power page", PROTOCOL_TOKEN_POWER, true)            \
	X(POWER_CONFIRM, 43, "power confirm", PROTOCOL_TOKEN_POWER, true)      \
	X(MEETING, 44, "meeting", PROTOCOL_MEETINGS, false)

enum payload_kind {
#define PAYLOAD_ENUM(symbol, number, name, since, automatic)                   \
	PAYLOAD_##symbol = (number),
	PAYLOAD_KINDS(PAYLOAD_ENUM)
#undef PAYLOAD_ENUM
};

/* NULL for a number that is not in the table. */
const char *payload_kind_name(enum payload_kind kind);
bool payload_kind_is_automatic(enum payload_kind kind);

struct action; /* actions.h */
struct action_list {
	const struct action *list; /* Borrowed. */
	uint32_t count;
};

struct payload_submit {
	uint32_t type; /* enum proposal_type, unchecked */
	bool draft;
	struct bytes title;
	struct bytes description;
	struct action_list actions;
	uint64_t starts_ms, ends_ms; /* of voting; 0: the type's default */
	uint32_t privacy;	     /* enum privacy, unchecked */
};

struct payload_publish {
	uint32_t proposal;
};

struct payload_amend { /* replaces texts, actions, dates and privacy */
	uint32_t proposal;
	struct bytes title;
	struct bytes description;
	struct action_list actions;
	uint64_t starts_ms, ends_ms; /* of voting; 0: the type's default */
	uint32_t privacy;	     /* enum privacy, unchecked */
};

struct payload_cancel {
	uint32_t proposal;
	struct bytes reason;
};

struct ballot {
	uint32_t proposal;
	uint32_t choice; /* enum choice, unchecked */
	struct bytes reason;
	bool has_id;
	struct hash id;	     /* of the proposal that the voter read */
	struct bytes marks;  /* in an election; see voting/marks.h */
	struct bytes hidden; /* with CHOICE_HIDDEN; see hidden/form.h */
};

struct payload_vote {
	const struct ballot *ballots; /* Borrowed. */
	uint32_t count;
	bool has_ids_hash;    /* then no ballot has an id */
	struct hash ids_hash; /* proposal_ids_hash of what the voter read */
};

struct payload_delegate {
	uint32_t kind;		  /* enum delegation_kind, unchecked */
	bool has_target;	  /* false: opts out of the full one */
	struct public_key target; /* zeros without one */
	uint32_t types;		  /* of a conditional one: bit type - 1 */
	uint64_t amount;	  /* of a limited one, micro-tokens */
	uint64_t expires_ms;	  /* block time; 0: never */
};

struct payload_undelegate {
	const uint32_t *serials; /* Borrowed; ascending. */
	uint32_t count;		 /* 0: all of the account's */
	/* The signer declines all delegations of this account to it. */
	bool has_principal;
	struct public_key principal;
};

struct payload_transfer {
	struct public_key to;
	uint64_t amount; /* micro-tokens */
};

struct payload_veto {
	uint32_t proposal;
	struct bytes reason; /* never empty */
};

struct payload_council_act { /* includes the author's approval */
	struct bytes title;
	struct action_list actions; /* at least one */
	struct action_list revert;  /* undoes `actions`; at least one */
};

struct payload_council_approve {
	uint32_t act;
};

struct payload_consent {
	uint32_t proposal;
	struct hash id; /* of the proposal that the candidate read */
	bool accept;
};

enum office_step {
	OFFICE_STAND = 1,
	OFFICE_ENDORSE = 2,
	OFFICE_RESIGN = 3,
	OFFICE_APPOINT = 4,
	OFFICE_DEFINE = 5,
};

struct payload_office {
	uint32_t step; /* enum office_step, unchecked */
	char name[OFFICE_NAME_BYTES + 1];
	uint32_t proposal;	   /* stand, endorse */
	struct public_key account; /* endorse, appoint */
	struct bytes statement;	   /* stand; may be empty */
	struct office_rules rules; /* define */
};

enum meeting_step {
	MEETING_CALL = 1,
	MEETING_APPROVE = 2,
	MEETING_CANCEL = 3,
	MEETING_CHAIR = 4,
	MEETING_OPEN = 5,
	MEETING_CLOSE = 6,
	MEETING_MOTION = 7,
	MEETING_DEMAND = 8,
	MEETING_END = 9,
	MEETING_WITHDRAW = 10,
	MEETING_AMEND = 11,
};

static inline bool meeting_step_names_chair(uint32_t step)
{
	return step == MEETING_CALL || step == MEETING_CHAIR;
}

/* SPEC meetings 1. */
struct payload_meeting {
	uint32_t step;			    /* enum meeting_step, unchecked */
	uint32_t meeting;		    /* every step except call */
	uint32_t proposal;		    /* open, close, withdraw, amend */
	struct bytes title, place;	    /* call */
	struct public_key chair;	    /* call, chair */
	uint64_t starts_ms, ends_ms;	    /* call */
	const struct payload_submit *items; /* Borrowed; call, motion, amend. */
	uint32_t item_count;
};

enum trustee_step {
	TRUSTEE_COMMIT = 1,
	TRUSTEE_DEAL = 2,
	TRUSTEE_CONFIRM = 3,
	TRUSTEE_COMPLAIN = 4,
	TRUSTEE_SHARE = 5, /* sealed votes */
	TRUSTEE_HEAD = 6,  /* secret votes */
	TRUSTEE_ROWS = 7,  /* secret votes */
	TRUSTEE_LOST = 8,  /* the seed is lost; never awaited */
};

/* SPEC hidden-votes 5.2. */
struct payload_trustee {
	uint32_t proposal;
	uint32_t step;	/* enum trustee_step, unchecked */
	uint32_t round; /* the attempt of key generation, or a turn's stage */
	uint32_t part;	/* TRUSTEE_ROWS only */
	struct bytes data;
};

/* Payloads for EVM chains: doc/spec/main-chain.md, 4. */

struct chain_contracts {
	struct evm_address gateway;
	struct evm_address treasury;
	struct evm_address vault;
	struct evm_address parameters;
	struct evm_address token;
};

enum chain_kind { /* what is signed */
		  CHAIN_BATCH = 1,
		  CHAIN_CANCEL = 2,
		  CHAIN_ANCHOR = 3,
		  CHAIN_ROTATE = 4, /* to the members of the next epoch */
};

enum chain_seen { /* what is reported */
		  SEEN_BATCH = 1,
		  SEEN_ANCHOR = 2,
		  SEEN_DEPOSIT = 3,
		  SEEN_TAKEN = 4, /* a nonce that this network did not assign */
		  SEEN_LOST = 5, /* the first deposit that the chain has lost */
		  SEEN_FROZEN =
			  6, /* a chain batch that must outlast a freeze */
		  SEEN_TREASURY = 7, /* it can make calls; its Safe */
		  SEEN_DELAYED = 8,  /* the gateway has this chain batch */
};

/* Whether a report of this kind names an EVM transaction. */
static inline bool chain_seen_has_transaction(uint32_t kind)
{
	return kind != SEEN_TAKEN && kind != SEEN_LOST && kind != SEEN_FROZEN &&
	       kind != SEEN_TREASURY && kind != SEEN_DELAYED;
}

enum chain_outcome {
	CHAIN_PENDING = 0,
	CHAIN_EXECUTED = 1,
	CHAIN_FAILED = 2,
	CHAIN_CANCELLED = 3,
	CHAIN_SKIPPED = 4, /* an anchor that a later one replaced */
	/* Unsettled when its chain was closed. Its result is unknown. */
	CHAIN_ABANDONED = 5,
	/* Settled, then lost by the chain and not resent before its deadline.
	 * It has had no effect, and its cancellation is certified. */
	CHAIN_LOST = 6,
};

/* Whether validators reported this outcome, with an EVM block and transaction.
 */
static inline bool chain_outcome_is_reported(enum chain_outcome outcome)
{
	return outcome >= CHAIN_EXECUTED && outcome <= CHAIN_CANCELLED;
}

#define CHAIN_REASON_BYTES 256

/* The most actions of a proposal that acts on an EVM chain. Every other list
 * has at most LIMIT_ACTIONS. */
#define ACTIONS_MAX LIMIT_EXECUTED_ACTIONS

struct payload_link {
	struct evm_address address;
	struct evm_signature signature; /* of the link message */
	bool recovery; /* the address can replace the account's key */
};

struct payload_recover {	  /* signed by the new key */
	struct public_key member; /* the account's current key */
	struct evm_address address;
	struct evm_signature signature; /* of wallet_recover_digest */
};

struct payload_chain_word {
	uint64_t chain;
	struct chain_contracts contracts;
	/* From the gateway's binding(); zeros before PROTOCOL_BOUND_GATEWAYS.
	 */
	bool salted;
	uint64_t first_sequence;
	uint64_t first_total; /* micro-tokens */
};

struct payload_chain_sign {
	uint64_t chain;
	uint32_t kind;	 /* enum chain_kind, unchecked */
	uint64_t number; /* nonce, height of an anchor, epoch of a gateway */
	struct hash digest;
	struct evm_signature signature;
	bool lost; /* of a cancellation; see governance_batch_has_expired */
};

struct payload_chain_report {
	uint64_t chain;
	uint32_t kind;	  /* enum chain_seen, unchecked */
	uint64_t number;  /* nonce, height or sequence */
	uint32_t outcome; /* of a batch: enum chain_outcome, unchecked */
	uint64_t block;
	struct hash tx;
	struct evm_address address; /* who relayed, or from whom it came */
	uint64_t amount;	    /* of a deposit, in micro-tokens */
	struct public_key account;  /* of a deposit; zeros: nobody's */
	struct u256 fee;	    /* wei; not of a deposit */
	struct bytes reason;	    /* of a batch that failed: revert data */
	struct bytes releases;	    /* see bridge/stake_release.h */
};

struct payload_withdraw {
	struct evm_address to;
	uint64_t amount; /* micro-tokens */
};

/* Payloads for validators: doc/spec/governance.md, 16. */

struct payload_declare {
	struct bytes host; /* empty: peers already know the address */
	uint32_t port;
	uint32_t protocol;	 /* highest version that the node supports */
	struct public_key owner; /* zeros: unchanged */
	uint64_t height;	 /* of one of the last two checkpoints */
	struct hash checkpoint;	 /* its digest */
};

struct payload_replace {
	struct public_key old;
	struct signature signature; /* by its owner */
	struct public_key owner;    /* of the new one; zeros: the same */
};

struct payload_sponsor {
	struct public_key node;
	struct signature proof; /* by `node`; zeros: none */
};

struct payload_evidence {
	struct bytes raw;
};

/* Payloads for members: doc/spec/members.md. */
struct key_list {
	const struct public_key *list; /* Borrowed; ascending. */
	uint32_t count;
};

struct payload_set_name {
	struct bytes name; /* empty: remove it */
	bool has_member;   /* remove the name of `member`, not the sender's */
	struct public_key member;
};

struct payload_accept {
	struct public_key key;
	struct signature proof; /* by that key, of member_key_digest */
	struct bytes name;	/* may be empty */
};

struct payload_guardians {
	struct key_list keys;
	uint32_t threshold;
};

enum register_kind {
	REGISTER_INVITE = 1,
	REGISTER_WITHDRAW = 2,
	REGISTER_REPLACE = 3,
	REGISTER_EXCLUDE = 4,
	REGISTER_LEAVE = 5, /* made by PAYLOAD_RESIGN alone */
	REGISTER_LINK = 6,
};

struct payload_register_act {
	uint32_t kind;		  /* enum register_kind, unchecked */
	struct key_list keys;	  /* invite, withdraw, link */
	uint64_t expires_ms;	  /* invite, link; 0: the latest allowed time */
	struct public_key member; /* replace, exclude */
	struct public_key key;	  /* replace: the new one */
	struct signature proof;	  /* by that key, of member_key_digest */
	struct bytes ground;	  /* an exclusion needs one */
	const uint32_t *accounts; /* link: the account for each key */
	uint32_t account_count;
};

struct payload_register_answer {
	uint32_t act;
};

struct payload {
	enum payload_kind kind;
	union {
		struct payload_submit submit;
		struct payload_publish publish;
		struct payload_amend amend;
		struct payload_cancel cancel;
		struct payload_vote vote;
		struct payload_delegate delegate;
		struct payload_undelegate undelegate;
		struct payload_transfer transfer;
		struct payload_veto veto;
		struct payload_council_act council_act;
		struct payload_council_approve council_approve;
		struct payload_consent consent;
		struct payload_office office;
		struct payload_meeting meeting;
		struct payload_trustee trustee;
		struct payload_power_page power_page;
		struct payload_power_confirm power_confirm;
		struct payload_link link;
		struct payload_recover recover;
		struct payload_chain_word chain_word;
		struct payload_chain_sign chain_sign;
		struct payload_chain_report chain_report;
		struct payload_withdraw withdraw;
		struct payload_declare declare;
		struct payload_replace replace;
		struct payload_sponsor sponsor;
		struct payload_evidence evidence;
		struct payload_set_name set_name;
		struct payload_accept accept;
		struct payload_guardians guardians;
		struct payload_register_act register_act;
		struct payload_register_answer register_approve;
		struct payload_register_answer register_object;
	};
};

/* The first protocol version that allows both the kind and its content. In
 * blocks of an earlier version the payload is malformed. UINT32_MAX for a kind
 * that is not in the table. */
uint32_t payload_since(const struct payload *p);

/* Whether the description exceeds LIMIT_SHORT_DESCRIPTION_BYTES, or an election
 * LIMIT_SHORT_ELECTION_BYTES. */
bool payload_contents_are_long(struct bytes description,
			       const struct action_list *actions);
bool payload_is_long(const struct payload *p);

#endif
