/* The state of a validator's recovery, and the questions that it answers.
 * SPEC consensus 16.
 *
 * Only recovery_step() in step.h changes this state. */
#ifndef BCAI_RECOVERY_STATE_H
#define BCAI_RECOVERY_STATE_H

#include "consensus/electorate.h"
#include "crypto/hash.h"
#include "governance/authority/gap.h"
#include "recovery/decision.h"

/* Every running peer dials within this time. */
#define RECOVERY_LISTEN_S 6U
/* The time that a peer has to prove its height, if nothing else causes doubt.
 */
#define RECOVERY_CLAIM_S       120U
#define RECOVERY_ABANDONED_MAX 16U

/* The file `recovery`. */
struct recovery_file {
	/* The last period whose blocks may be lost. */
	uint64_t gap_from_ms, gap_until_ms;
	bool is_gap_local; /* the ledger does not record it */
	/* Evidence from peers; 0: none. */
	uint64_t peer_height, conflict_height;
	uint64_t common_height; /* before the branch, or 0 if unknown */
	bool is_outdated; /* a peer has served blocks beyond the sign log */
	/* The operator's statements, which serve one recovery. */
	bool is_sole;	      /* no other validator exists */
	bool is_confirmed;    /* the silent peers are lost */
	bool is_rolling_back; /* the votes for lost blocks are abandoned */
	/* Work for the next start. */
	bool replaces_log, abandons_epochs;
};

/* Configured peers that have proven another history, the oldest entry first.
 * That history cannot grow, so only the height that a peer had then is ignored.
 * A peer with any other height may have been wiped. */
struct abandoned_peers {
	uint32_t count;
	struct abandoned_peer {
		struct public_key key;
		uint64_t height;
	} list[RECOVERY_ABANDONED_MAX];
};

struct recovery_state {
	/* --- Stored, each member in its own file (db/recovery_file.h) --- */
	struct recovery_file saved;
	/* The ledger keeps only the last gap. This is the gap before it, so
	 * that a notice can cover both. */
	struct history_gap earlier_gap;
	/* Restored validators can complete each other's recovery. If a peer
	 * then supplies lost blocks that end the epoch, the key may have signed
	 * in any epoch that began before this time, so each needs a recovery.
	 */
	uint64_t returned_until_ms;
	struct abandoned_peers abandoned;

	/* --- Of this process --- */
	bool is_held;
	bool was_sole; /* the statement also covers this process's next epoch */
	bool restarts; /* at the next second */
	bool discards_log;
	bool is_outvoted; /* more than f of the weight has another history */
	enum doubt reported;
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
	/* The validators that have served an abandoned block. */
	struct recovery_offer {
		struct hash block;
		uint64_t since_ms; /* monotonic */
		struct voter_set suppliers;
	} offer;
};

/* The node's ledger, sign log, peers and clock at the time of an event. */
struct recovery_observation {
	/* The facts that the state does not supply; see recovery_assess(). */
	struct recovery_facts facts;
	const struct electorate *voters;
	uint32_t me;
	bool is_any_absent; /* a validator is disconnected or silent */
	bool is_writing;    /* a block or the sign log is not durable yet */

	uint64_t last_height, last_ms; /* of the last applied block */
	uint64_t final_height;
	uint64_t root_view, own_finalize_view;
	struct history_gap recorded; /* the ledger's last gap */
	/* The node has continued with other blocks than those that it lost.
	 * Both histories share a block of the time `branch_ms`. */
	bool has_branch;
	uint64_t branch_ms;

	/* By the clock that gives blocks their time. */
	uint64_t now_ms, started_ms;
};

struct recovery_decision recovery_assess(const struct recovery_state *s,
					 const struct recovery_observation *v);
/* Whether a validator must not sign. Of the facts, it reads only
 * `has_later_set`, `has_later_copy` and `awaits_backups`. */
bool recovery_is_paused(const struct recovery_state *s,
			const struct recovery_facts *observed);
/* Whether verified blocks or proofs show that the key has signed more than its
 * sign log records. A claimed height or the name of a backup never does. */
bool recovery_refutes_log(const struct recovery_state *s, bool has_later_set);
/* The peer's entry, or NULL. */
const struct abandoned_peer *
recovery_find_abandoned(const struct recovery_state *s,
			const struct public_key *peer);

/* Whether more than f of the weight has lost its history at the same time. */
bool recovery_exceeds_tolerance(const struct recovery_state *s,
				const struct electorate *voters);
/* Whether a new block on a parent of this time is the first after a gap. */
bool recovery_precedes_gap(const struct recovery_state *s,
			   const struct recovery_observation *v,
			   uint64_t parent_ms);
/* Move the start of the last gap back, if clients may still show the notice of
 * the earlier gap. */
void recovery_extend_notice(const struct recovery_state *s,
			    struct history_gap *gap);

#endif
