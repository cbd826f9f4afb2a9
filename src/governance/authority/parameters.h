/* Parameters of member protection and meetings. X is as in param_info.h. */
#ifndef BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H
#define BCAI_GOVERNANCE_AUTHORITY_PARAMETERS_H

#include "base/protocol.h"
#include "governance/param_info.h"

#define PARAM_AUTHORITY_TABLE(X)                                               \
	X(MEMBERS_PROTECTION, "members.protection", FLAG, 0, 1, 0, 0, 1,       \
	  NORMAL, GLOBAL, ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,   \
	  PROTOCOL_MEMBER_PROTECTION,                                          \
	  "1 stops a proposer from choosing the voters, rules or hour of a "   \
	  "vote; needs members.equal, and cannot be turned off")               \
	X(MEETING_NOTICE_MS, "meeting.notice_ms", MS, 0, 45 * MS_DAY,          \
	  14 * MS_DAY, 0, 3 * MS_DAY, NORMAL, GLOBAL, ON_OTHER,                \
	  NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL, PROTOCOL_MEETINGS,          \
	  "shortest time from the notice of a meeting to its start")           \
	X(MEETING_QUORUM_BP, "meeting.quorum_bp", OPTIONAL_SHARE, 0,           \
	  PARAM_SHARE_UNSET, PARAM_SHARE_UNSET, 0, 0, NORMAL, GLOBAL,          \
	  ON_OTHER, NEEDS_CONSTITUTIONAL, BY_CONSTITUTIONAL,                   \
	  PROTOCOL_MEETING_QUORUM,                                             \
	  "quorum of the resolutions and named offices on the agenda of a "    \
	  "meeting, with member protection; if unset (10001), the quorums of " \
	  "their types apply")

#endif
