/* The recovery decision of a validator: its gravest evidence, its permission to
 * sign, and the risk and effects of a confirmation. SPEC consensus 16. */
#ifndef BCAI_RECOVERY_DECISION_H
#define BCAI_RECOVERY_DECISION_H

#include <stdbool.h>
#include <stdint.h>

enum doubt {
	DOUBT_NONE,
	DOUBT_NO_SIGN_LOG,
	DOUBT_SIGN_LOG,	    /* it was replaced, or lacks a vote */
	DOUBT_LATER_BACKUP, /* of `backup rotate` */
	DOUBT_PEER_AHEAD,   /* of a node that is a quorum alone */
	DOUBT_CONFLICT,	    /* this key has certified another block */
	DOUBT_LOST_BLOCKS,  /* no peer serves a certified block */
	DOUBT_LATER_SET,    /* an epoch proof */
};

enum recovery_risk { RISK_NONE, RISK_DOUBLE_SIGN, RISK_ROLLBACK };

enum recovery_role {
	ROLE_OBSERVER,
	ROLE_WITHOUT_LOG, /* has a seat, but no sign log */
	ROLE_NEEDS_OTHERS,
	ROLE_OWN_QUORUM, /* a quorum alone, in a set of several validators */
	ROLE_ONLY_VALIDATOR,
};

bool recovery_is_validator(enum recovery_role role);
/* Whether the node is a quorum alone. */
bool recovery_is_alone(enum recovery_role role);

/* The time for which the node's height has not changed. */
enum recovery_quiet {
	QUIET_SHORT,
	QUIET_LISTENED,	     /* every running peer has had time to dial */
	QUIET_CLAIM_EXPIRED, /* a peer has had time to prove its height */
};

struct recovery_facts {
	enum recovery_role role;

	/* Signs of lost history. */
	bool has_later_set;   /* a proof that this epoch has ended */
	bool lacks_blocks;    /* that are certified, and no peer serves */
	bool has_conflict;    /* a finalization by this key, of another block */
	bool is_log_unknown;  /* it was replaced, or lacks a vote */
	bool is_log_outdated; /* a peer has served blocks beyond it */
	bool has_claim;	      /* a configured peer reports a greater height */
	bool has_proven_height; /* a greater height is certified */
	bool has_later_copy;	/* a backup with a block that the data lacks */
	bool exceeds_tolerance; /* more than f of the weight doubts its history
				 */
	bool is_outvoted; /* more than f of the weight has another history */

	/* The operator's statements. */
	bool is_confirmed;
	bool is_declared_sole;

	/* Peers. The last two facts matter only for a quorum alone. */
	bool has_silent_validator; /* it has not reported this key's votes */
	bool has_configured_peer;
	bool has_disconnected_peer; /* that is configured, and no validator */

	/* Time. */
	bool has_listened;   /* since the start of the process */
	bool awaits_backups; /* the search for later backups is running */
	bool is_applying;    /* finalised blocks are waiting */
	enum recovery_quiet quiet;
};

struct recovery_decision {
	enum doubt evidence;
	/* Whether a node that is held may sign again. Among several validators,
	 * consensus then still counts the responses. */
	bool may_sign;
	enum recovery_risk risk;
	/* The effects of a confirmation. */
	bool gives_up_peers;
	bool replaces_log;
	bool abandons_epochs;
	bool restarts;
	bool records_gap;
};

struct recovery_decision recovery_decide(const struct recovery_facts *f);
/* Whether a validator must stop even if it is not held. Reads only
 * `has_later_set`, `has_conflict`, `has_later_copy` and `is_outvoted`, because
 * it runs before every signature. */
bool recovery_stops_signing(const struct recovery_facts *f);

/* An own vote in a view after the root, which is the last finalised block. */
struct later_vote {
	uint64_t height, time_ms; /* of the block that it supports */
	uint64_t root_height, root_time_ms;
	bool is_root_certified; /* directly, and not through a descendant */
	uint64_t gap_until_ms;	/* of the last known gap, or 0 */
};

/* Whether the vote belongs to a history that a rollback has abandoned. */
bool recovery_is_vote_abandoned(const struct later_vote *v);

#endif
