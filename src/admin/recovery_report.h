/* A validator's doubt about its own history, as its operator sees it. */
#ifndef BCAI_ADMIN_RECOVERY_REPORT_H
#define BCAI_ADMIN_RECOVERY_REPORT_H

#include "base/error.h"
#include "base/limits.h"
#include "governance/node_label.h"
#include "recovery/decision.h"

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
