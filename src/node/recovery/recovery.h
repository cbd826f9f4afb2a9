/* The recovery of a validator that doubts its own history. SPEC consensus 16.
 *
 * The rule: such a validator signs only when enough peers have responded, or
 * when its operator confirms. Doubt needs evidence (enum doubt), so a restart
 * never waits for the operator. Silence is never a response.
 *
 * - Among several validators, consensus counts the responses (recall.c). This
 *   module only passes it the confirmation.
 * - No validator can contradict a node that is a quorum alone. This module
 *   holds such a node until all its configured peers are connected, and it has
 *   their blocks.
 * - A proof of lost blocks, or a backup with such blocks, stops every
 *   validator. No response resolves that evidence.
 *
 * Evidence needs time to arrive, so a node whose data may be old first listens
 * for RECOVERY_LISTEN_S. The end of that period resolves no doubt.
 *
 * decision.h has the rule, doubt.c applies it, resume.c serves the operator,
 * lost_history.c records gaps, and rollback.c defends the history after them.
 * On a stopped node, `validator resume` and `key recover-sign-log` also edit
 * the stored state. */
#ifndef BCAI_NODE_RECOVERY_RECOVERY_H
#define BCAI_NODE_RECOVERY_RECOVERY_H

#include "consensus/electorate.h"
#include "governance/authority/gap.h"
#include "net/net.h"
#include "node/recovery/backup_check.h"
#include "node/recovery/decision.h"
#include "node/recovery/rollback.h"
#include "storage/recovery_file.h"

/* Every running peer dials within this time. */
#define RECOVERY_LISTEN_S   (NET_REDIAL_MAX_MS / 1000 + 2)
#define RECOVERY_FORKED_MAX 16U

#define RECOVERY_REJOIN                                                        \
	"\"Rejoin after a rollback\" in doc/operations/recovery.md"
#define RECOVERY_OUTVOTED                                                      \
	"validators with more than a third of the weight have another "        \
	"history; keep this node's data, and follow " RECOVERY_REJOIN

struct node;

struct recovery_state {
	struct recovery_file saved;
	bool is_held;
	bool was_sole; /* the statement also covers this process's next epoch */
	bool restarts; /* at the next tick, to carry out a confirmation */
	enum doubt logged;
	/* Ticks of the event loop, which a frozen process does not use up:
	 * since the start, at `height`, and without a certified block. */
	uint32_t up_s, still_s, lacking_s;
	uint64_t height;
	uint64_t opened_ms;   /* monotonic */
	uint64_t opened_view; /* of the last FINALIZE vote in the sign log */
	/* A confirmation waits for the branch of a conflict until this `up_s`,
	 * because the gap begins there. */
	uint32_t branch_due_s;
	/* Validators with an unknown history since the last new block. */
	struct voter_set doubting;
	uint64_t doubting_ms;
	uint64_t returned_until_ms; /* see returned_epochs.h */
	/* Configured peers whose heights belong to another history. */
	struct public_key forked[RECOVERY_FORKED_MAX];
	uint32_t forked_count;
	bool is_outvoted;		/* see recovery_on_comparison */
	struct history_gap earlier_gap; /* see gap_notice.h */
	struct rollback_state rollback;
	struct backup_check backups;
};

/* Call before the sign log is opened. */
MUST_USE enum err recovery_open(struct node *n, struct err_text *text);
/* Call before the first consensus event of the process, or of a later epoch. */
void recovery_begin(struct node *n);
void recovery_on_transition(struct node *n, bool log_is_old);
void recovery_on_second(struct node *n);
/* Call with the height in a peer's HELLO or TIP. */
void recovery_on_height(struct node *n, const struct public_key *peer,
			uint64_t height);
/* Call with a finalised block that this key signed in another history.
 * `is_first`: its parent is in this node's history. */
void recovery_on_conflict(struct node *n, const struct public_key *peer,
			  uint64_t height, bool is_first);

/* Call when a comparison of histories has found a conflict. */
void recovery_on_comparison(struct node *n);

/* The gravest evidence that applies now. */
enum doubt recovery_evidence(const struct node *n);
/* Whether consensus must not sign. */
bool recovery_holds(const struct node *n);
/* Whether that validator may still have votes that the operator abandoned. */
bool recovery_ignores(const struct node *n, const struct public_key *peer);
/* Describe the wait and its remedy. Returns false if there is no wait. */
bool recovery_explain(const struct node *n, char out[ERR_TEXT_BYTES]);

/* For admin_backend. A confirmation is durable when it returns. */
void recovery_report(void *node, struct recovery_report *out);
MUST_USE enum err recovery_resume(void *node, struct err_text *text);

/* --- Within the module --- */

struct recovery_decision recovery_current(const struct node *n);
/* Add the peers that matter for `out->evidence`, and have not responded. */
void recovery_list_silent(const struct node *n, struct recovery_report *out);
/* Call when a hold may have begun or ended. */
void recovery_wake(struct node *n);
/* Stops the node on failure, because a restart would forget the change. */
void recovery_save(struct node *n);

#endif
