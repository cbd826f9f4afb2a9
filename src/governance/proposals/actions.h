/* Actions: what a proposal does when it is executed, as plain data.
 *
 * Shapes, bounds, the table of which type may contain what, and the one fixed
 * layout that is hashed into a proposal's id and kept in its record. What an
 * action changes is execute.h; whether it may, now, too. */
#ifndef BCAI_GOVERNANCE_ACTIONS_H
#define BCAI_GOVERNANCE_ACTIONS_H

#include "base/u256.h"
#include "crypto/evm.h"
#include "governance/params.h"
#include "governance/payload.h"

/* X(symbol, field number of Action.kind). Each kind has a descriptor in
 * governance/actions. */
#define ACTION_KIND_TABLE(X)                                                   \
	X(TEXT, 1)                                                             \
	X(PARAMETER, 2)                                                        \
	X(REPUTATION, 3)                                                       \
	X(VALIDATORS, 4)                                                       \
	X(COUNCIL, 5)                                                          \
	X(UPGRADE, 6)                                                          \
	X(TRANSFER, 7)                                                         \
	X(CALL, 8)                                                             \
	X(OVERRIDE, 9)                                                         \
	X(REGISTRARS, 10)                                                      \
	X(APPEAL, 11)                                                          \
	X(RECONCILE, 12)                                                       \
	X(CLOSE_CHAIN, 13)                                                     \
	X(ELECTION, 14)                                                        \
	X(OFFICE, 15)                                                          \
	X(TRUSTEES, 16)                                                        \
	X(DISMISS, 17)                                                         \
	X(TREASURY_CALL, 18)                                                   \
	X(APPEAL_RESULT, 19)

enum action_kind {
#define ACTION_ENUM(KIND, number) ACTION_##KIND = (number),
	ACTION_KIND_TABLE(ACTION_ENUM)
#undef ACTION_ENUM
};
#define ACTION_KINDS 19

/* What reputation is given for. */
enum contribution {
	CONTRIBUTION_CODE_COMMIT = 1,
	CONTRIBUTION_BUG_REPORT = 2,
	CONTRIBUTION_SECURITY_AUDIT = 3,
	CONTRIBUTION_DOCUMENTATION = 4,
	CONTRIBUTION_COMMUNITY_SUPPORT = 5,
	CONTRIBUTION_RESEARCH = 6,
	CONTRIBUTION_GOVERNANCE_PROPOSAL = 7,
};
#define CONTRIBUTIONS 7

struct action_text { /* a resolution: it is on record, no more */
	struct bytes text;
};

struct action_parameter {
	struct bytes key; /* "proposal.max_open" */
	uint64_t value;
};

struct action_reputation {
	struct public_key account;
	uint32_t kind;	 /* enum contribution */
	uint64_t points; /* milli-points */
};

struct action_validators {
	struct public_key key;
	uint64_t weight; /* 0 removes it */
};

struct action_council {
	const struct public_key *members; /* Borrowed; ascending. */
	uint32_t count;			  /* 0: no council */
	uint32_t threshold;		  /* to act at once */
	uint32_t threshold_delayed;	  /* to act after a delay */
};

struct action_upgrade {
	uint32_t version; /* of the protocol */
	struct hash build;
	uint64_t height; /* from which on it is needed */
};

struct action_transfer {
	uint64_t chain;
	bool has_token; /* false: the chain's own coin */
	struct evm_address token;
	struct evm_address to;
	struct u256 amount;
};

#define CALL_SIGNATURE_BYTES 1024u

/* The gateway makes an ACTION_CALL, and the treasury or its Safe makes an
 * ACTION_TREASURY_CALL. */
struct action_call {
	uint64_t chain;
	struct evm_address target;
	struct u256 value;
	struct bytes data;
	uint64_t gas;
	struct hash code_hash; /* of the target's code */
	/* What the target's ERC-1967 slot must hold; zeros: anything. */
	struct evm_address implementation;
	bool require_true; /* it fails unless it returns exactly the word 1 */
	/* Supplied by the proposer, and not compared with `data`. May be empty.
	 */
	struct bytes signature;
};

struct action_override {
	uint32_t proposal; /* the one that was vetoed */
};

struct action_registrars {
	struct key_list members; /* none: no registrars */
	uint32_t threshold;
};

struct action_appeal {
	uint32_t act; /* of the register; executed, it is overturned */
};

struct action_appeal_result {
	uint32_t proposal; /* whose waiting result is to be cancelled */
};

/* The bound on the magnitude of a correction, in micro-tokens. */
#define RECONCILE_MAX (INT64_C(1) << 60)

struct action_reconcile {
	uint64_t chain; /* the main chain */
	/* Micro-tokens. It replaces chain_state.correction, and the vault
	 * balance changes by the difference. */
	int64_t correction;
};

struct action_close_chain {
	uint64_t chain;
	/* The recipient of all tokens in the vault; zeros: they stay there. */
	struct evm_address stake_to;
};

struct action_election {
	struct bytes definition; /* its layout: elections/definition.h */
};

struct action_dismiss {
	char name[OFFICE_NAME_BYTES + 1]; /* of the office */
	struct public_key account;
};

struct action {
	enum action_kind kind;
	union {
		struct action_text text;
		struct action_parameter parameter;
		struct action_reputation reputation;
		struct action_validators validators;
		struct action_council council;
		struct action_upgrade upgrade;
		struct action_transfer transfer;
		struct action_call call;
		struct action_override override;
		struct action_registrars registrars;
		struct action_appeal appeal;
		struct action_appeal_result appeal_result;
		struct action_reconcile reconcile;
		struct action_close_chain close_chain;
		struct action_election election;
		struct office_rules office;
		struct action_dismiss dismiss;
		struct key_list trustees; /* ascending; none: the validators */
	};
};

static inline bool action_is_appeal(const struct action *a)
{
	return a->kind == ACTION_APPEAL || a->kind == ACTION_APPEAL_RESULT;
}

static inline bool action_is_call(const struct action *a)
{
	return a->kind == ACTION_CALL || a->kind == ACTION_TREASURY_CALL;
}

/* The chain of a payment or a call; 0 for any other action. */
static inline uint64_t action_chain(const struct action *a)
{
	if (a->kind == ACTION_TRANSFER)
		return a->transfer.chain;
	return action_is_call(a) ? a->call.chain : 0;
}

static inline bool actions_are_election(const struct action_list *actions)
{
	return actions->count == 1 && actions->list[0].kind == ACTION_ELECTION;
}

/* "parameter", "code_commit"; NULL for a number that is none. The other way:
 * 0 for an unknown word. */
const char *action_kind_name(uint32_t kind);
uint32_t action_kind_from_name(const char *name);
const char *contribution_name(uint32_t contribution);
uint32_t contribution_from_name(const char *name);

/* Whether the call's selector transfers or approves tokens of the caller, which
 * is the gateway. */
bool action_call_moves_assets(const struct action_call *call);

/* SPEC governance 11: may a proposal of the type contain the action, by that
 * version of the protocol? */
bool action_is_allowed(enum proposal_type type, const struct action *action,
		       uint32_t protocol);
/* The names of the types that may, "a, b or c", for people. */
#define ACTION_TYPES_BYTES 96
void action_allowed_types(char out[ACTION_TYPES_BYTES],
			  const struct action *action, uint32_t protocol);

/* What needs neither type nor state: ERR_TOO_LARGE (too many actions,
 * call data of more than 8 KiB, a long text), ERR_MALFORMED (unknown kinds,
 * texts that are none, the same thing set twice, amounts of nothing). */
enum err actions_check_form(const struct action_list *actions,
			    struct err_text *text) MUST_USE;
/* The first version of the protocol that can read all of them. */
uint32_t actions_since(const struct action_list *actions);
/* Their form, then ERR_MALFORMED for what a later version brings, and
 * ERR_ACTION_NOT_ALLOWED for the type's row. */
enum err actions_check(const struct action_list *actions,
		       enum proposal_type type, uint32_t protocol,
		       struct err_text *text) MUST_USE;
/* ERR_TOO_LARGE when the calls have more than LIMIT_CALLS_BYTES of data
 * together. Before PROTOCOL_CALL_DATA_LIMIT this is only an admission rule. */
enum err actions_admit(const struct action_list *actions,
		       struct err_text *text) MUST_USE;

/* The fixed layout: u8 count, then each action. */
#define ACTION_BYTES_MAX  (LIMIT_CALL_BYTES + CALL_SIGNATURE_BYTES + 256u)
#define ACTIONS_BYTES_MAX (1u + LIMIT_ACTIONS * (LIMIT_CALL_BYTES + 256u))
size_t actions_size(const struct action_list *actions);
void actions_write(struct writer *w, const struct action_list *actions);
/* Into `room`, which `out` then lends; parts point into `raw`. False when it
 * is not the layout of actions whose form is good. */
bool actions_read(struct action_list *out, struct action room[ACTIONS_MAX],
		  struct bytes raw);
/* The same without the check of their form. */
bool actions_decode(struct action_list *out, struct action room[ACTIONS_MAX],
		    struct bytes raw);

/* H("bcai-gov/actions/1", layout). */
void actions_hash(struct hash *out, const struct action_list *actions);

#endif
