/* The transitions of a validator's recovery. SPEC consensus 16. */
#ifndef BCAI_RECOVERY_STEP_H
#define BCAI_RECOVERY_STEP_H

#include "recovery/state.h"

enum recovery_event_kind {
	/* The operator, on a stopped node. These events need no observation. */
	RECOVERY_LOG_LOST,	/* `key recover-sign-log`; `is_sole` */
	RECOVERY_SET_ABANDONED, /* `validator resume` */

	/* The node's own progress. */
	RECOVERY_LOG_REPLACED,	/* as `replaces_log` requested; unobserved */
	RECOVERY_LOG_ABANDONED, /* it has votes of another history; unobserved
				 */
	RECOVERY_START,		/* `start` */
	RECOVERY_EPOCH,		/* a later epoch has begun; `is_log_old` */
	RECOVERY_SECOND,	/* `lacks_blocks` */
	RECOVERY_REVIEW,	/* follows the checks of each second */
	RECOVERY_BLOCK,		/* before it is applied; `block` */

	/* Peers. */
	RECOVERY_CLAIM,	   /* a configured peer's height; `peer` */
	RECOVERY_CONFLICT, /* `conflict` */
	RECOVERY_COMPARED, /* with the validators; `is_outvoted` */
	RECOVERY_DOUBTING, /* a validator's history is unknown; `voter` */
	RECOVERY_PEER_GAP, /* of a validator at this height; `gap_until_ms` */
	RECOVERY_OFFER,	   /* of an abandoned block; `offer`; unobserved */

	/* The operator, on a running node. */
	RECOVERY_CONFIRM,
};

struct recovery_event {
	enum recovery_event_kind kind;
	const struct recovery_observation *seen;
	union {
		bool is_sole, is_log_old, lacks_blocks, is_outvoted;
		uint32_t voter;
		uint64_t gap_until_ms;
		struct {
			uint64_t mono_ms;
			uint64_t log_view; /* or UINT64_MAX, if not known */
			bool is_log_lost;  /* also on an observer */
			bool is_data_old;
		} start;
		struct {
			uint64_t time_ms;
			bool seals, follows_gap;
			bool backup_shows_branch;
		} block;
		struct {
			struct public_key key;
			uint64_t height;
		} peer;
		/* A finalised block that this key signed in another history. */
		struct {
			struct public_key peer;
			bool is_configured;
			uint64_t peer_height, height;
			/* Its parent, of this time, is in this history. */
			bool is_first;
			uint64_t parent_ms;
		} conflict;
		struct {
			struct hash block;
			uint64_t mono_ms;
			int voter; /* negative for other peers */
		} offer;
	};
};

/* The caller carries out effects in this order, which makes a crash between any
 * two of them harmless. */
enum recovery_effect {
	RECOVERY_SAVE_PROOFS, /* of the abandoned epochs */
	RECOVERY_BEGIN_SERIES,
	RECOVERY_DISMISS_OWN_BACKUPS, /* of the history of an abandoned log */
	RECOVERY_SAVE_EARLIER_GAP,
	RECOVERY_SAVE_RETURNED,
	RECOVERY_SAVE,
	RECOVERY_SAVE_ABANDONED,
	RECOVERY_DISMISS_BACKUPS, /* that the saved gap has given up */
	RECOVERY_REVIEW_PEERS,
	RECOVERY_WAKE, /* the pause may have begun or ended */
	RECOVERY_UPDATE_WORK,
	RECOVERY_REPORT_CONFLICT,
	RECOVERY_REPORT_OUTVOTED,
	RECOVERY_REPORT_QUORUM_LOST,
	RECOVERY_REPORT_EVIDENCE,
	RECOVERY_RESTART,
};
#define RECOVERY_EFFECTS (RECOVERY_RESTART + 1)

struct recovery_step {
	struct recovery_state next;
	bool effects[RECOVERY_EFFECTS];
};

struct recovery_step recovery_step(const struct recovery_state *state,
				   const struct recovery_event *event);

#endif
