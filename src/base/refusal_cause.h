/* The field `cause` of a refused transaction, which distinguishes cases that
 * share an error code. SPEC transactions 4. */
#ifndef BCAI_BASE_REFUSAL_CAUSE_H
#define BCAI_BASE_REFUSAL_CAUSE_H

enum refusal_cause {
	/* Not reported. This rules out none of the cases below. */
	REFUSAL_UNSPECIFIED,
	/* ERR_RATE_LIMITED: another pending transaction has the nonce. */
	REFUSAL_NONCE_PENDING,
	/* ERR_REPLAY: the same transaction is in a finalised block. */
	REFUSAL_FINALIZED,
	/* ERR_REPLAY: it may be in a block that could not be searched. */
	REFUSAL_NOT_SEARCHED,
};

/* Returns NULL for REFUSAL_UNSPECIFIED. */
const char *refusal_cause_name(enum refusal_cause cause);
/* Returns REFUSAL_UNSPECIFIED for an unknown name. */
enum refusal_cause refusal_cause_from_name(const char *name);

#endif
