/* A validator's doubt about its own history, as its operator sees it. */
#ifndef BCAI_ADMIN_RECOVERY_REPORT_H
#define BCAI_ADMIN_RECOVERY_REPORT_H

#include "base/error.h"
#include "base/limits.h"
#include "governance/node_label.h"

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

struct recovery_report {
	enum doubt evidence;
	char text[ERR_TEXT_BYTES];
	enum recovery_risk risk; /* of a confirmation */
	const char *obstacle;	 /* to a confirmation, or NULL */
	bool is_pending;	 /* the report can change within seconds */
	bool should_restore; /* the later backup, instead of a confirmation */
	uint32_t silent_count;
	struct {
		struct public_key key;
		char label[NODE_LABEL_BYTES];
	} silent[LIMIT_VALIDATORS];
};

#endif
