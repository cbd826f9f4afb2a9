/* Deliberate bugs, which show that the search finds faults. They are injected
 * between the product's object files, so its sources contain no trace of them.
 */
#ifndef BCAI_NODESIM_PLANTED_H
#define BCAI_NODESIM_PLANTED_H

#define PLANTED_FAULTS(X)                                                      \
	X(UNSYNCED_SIGN_LOG, "unsynced-sign-log")                              \
	X(UNSYNCED_STORE, "unsynced-store")                                    \
	X(TORN_TAIL_KEPT, "torn-tail-kept")                                    \
	X(PAYLOADS_NOT_RESTORED, "payloads-not-restored")                      \
	X(SMALL_QUORUM, "small-quorum")                                        \
	X(NO_CHECKPOINT_NOTES, "no-checkpoint-notes")                          \
	X(PENDING_IS_REFUSED, "pending-is-refused")                            \
	X(SET_UNKNOWN, "set_unknown")                                          \
	X(DELEGATE_KEEPS_POWER, "delegate-keeps-power")                        \
	X(COMPACTION_DROPS_ALL, "compaction-drops-all")                        \
	X(STALE_LOG_NEEDS_NO_QUORUM, "stale-log-needs-no-quorum")              \
	X(GAP_NOT_MARKED, "gap-not-marked")                                    \
	X(ADD_LEAF, "add_leaf")                                                \
	X(EVERY_GAP_IS_A_HALT, "every-gap-is-a-halt")                          \
	X(EXECUTED_PAYMENT_REPLACED, "executed-payment-replaced")              \
	X(ALWAYS_READY, "always-ready")                                        \
	X(CAN_STOP_COUNTS_ITSELF, "can-stop-counts-itself")                    \
	X(SIGNS_ON_OLD_DATA, "signs-on-old-data")                              \
	X(ADMITS_BY_OLD_DATA, "admits-by-old-data")                            \
	X(NO_SEND_WINDOW, "no-send-window")                                    \
	X(SIGNS_DESPITE_EVIDENCE, "signs-despite-evidence")                    \
	X(SEEDS_KEPT, "seeds-kept")                                            \
	X(ACCEPTED_BEFORE_WRITE, "accepted-before-write")                      \
	X(RECALL_OMITS_NULLIFY, "recall-omits-nullify")

enum planted {
	PLANTED_NOTHING,
#define PLANTED_ENUM(symbol, name) PLANTED_##symbol,
	PLANTED_FAULTS(PLANTED_ENUM) PLANTED_COUNT
#undef PLANTED_ENUM
};

extern enum planted planted;
extern const char *const PLANTED_NAMES[PLANTED_COUNT];
/* The directed test that finds a fault, or NULL if the search must find it. */
extern const char *const PLANTED_TESTS[PLANTED_COUNT];

#endif
