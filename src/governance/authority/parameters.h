/* Parameters of member protection and meetings. X is as in param_info.h. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H
#define BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H

#include "base/protocol.h"

#define PARAM_AUTHORITY_TABLE(X)                                               \
	X(MEMBERS_PROTECTION, "members.protection", FLAG, 0, 1, 0, 0, 1,       \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,   \
	  PROTOCOL_MEMBER_PROTECTION,                                          \
	  "1 stops a proposer from choosing the voters, rules or hour of a "   \
	  "vote; needs members.equal, and cannot be turned off")               \
	X(MEETING_NOTICE_MS, "meeting.notice_ms", MS, 0, 45 * MS_DAY,          \
	  14 * MS_DAY, 0, 3 * MS_DAY, NORMAL, GLOBAL, ON_OTHER,                \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_MEETINGS,          \
	  "shortest time from the notice of a meeting to its start")

#endif
