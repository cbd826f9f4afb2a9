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
 * src/recovery owns the state and its transitions. The files here deliver its
 * events, and driver.c carries out its effects. */
#ifndef BCAI_NODE_RECOVERY_RECOVERY_H
#define BCAI_NODE_RECOVERY_RECOVERY_H

#include "admin/recovery_report.h"
#include "node/recovery/backup_check.h"
#include "node/recovery/rollback.h"
#include "recovery/step.h"

#define RECOVERY_REJOIN                                                        \
	"\"Rejoin after a rollback\" in doc/operations/recovery.md"
#define RECOVERY_OUTVOTED                                                      \
	"validators with more than a third of the weight have another "        \
	"history; keep this node's data, and follow " RECOVERY_REJOIN

struct consensus_event;
struct node;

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
/* Add the pause, its proof and the confirmation to an event for consensus. */
void recovery_inform(const struct node *n, struct consensus_event *ev);
/* Whether that validator may still have votes that the operator abandoned. */
bool recovery_ignores(const struct node *n, const struct public_key *peer);
/* Describe the wait and its remedy. Returns false if there is no wait. */
bool recovery_explain(const struct node *n, char out[ERR_TEXT_BYTES]);

/* For admin_backend. A confirmation is durable when it returns. */
void recovery_report(void *node, struct recovery_report *out);
MUST_USE enum err recovery_resume(void *node, struct err_text *text);

/* --- Within the module --- */

const struct recovery_state *recovery_of(const struct node *n);
/* Add the node's observation to the event, make the step and carry out its
 * effects. */
void recovery_deliver(struct node *n, struct recovery_event event);
/* The same for an unobserved event, which is possible during the start. */
void recovery_deliver_unobserved(struct node *n,
				 const struct recovery_event *event);
/* Set the facts about configured peers. */
void recovery_observe_peers(const struct node *n, struct recovery_facts *f);
/* Whether a new block on a parent of this time is the first after a gap. */
bool recovery_marks_block(const struct node *n, uint64_t parent_ms);
struct recovery_decision recovery_current(const struct node *n);
/* Add the peers that matter for `out->evidence`, and have not responded. */
void recovery_list_silent(const struct node *n, struct recovery_report *out);
/* Call when a hold may have begun or ended. */
void recovery_wake(struct node *n);

#endif
