#include "admin/schema/enums.h"

#include "admin/admin.h"
#include "consensus/evidence.h"
#include "counting/count.h"
#include "governance/authority/forecast.h"
#include "governance/meetings/outlook.h"
#include "governance/bridge/mainchain.h"
#include "governance/detectors/detect.h"
#include "governance/detectors/detect_payload.h"
#include "governance/governance.h"
#include "governance/hidden/hidden.h"
#include "governance/meetings/meeting.h"
#include "governance/members/members.h"
#include "governance/proposals/actions.h"
#include "governance/query/index.h"

#include <string.h>

static const struct {
	const char *name;
	uint32_t states;
} GROUPS[] = {
	{"open", OPEN_STATES},
	{"accepted", ACCEPTED_STATES},
	{"decided", DECIDED_STATES},
};

#define GROUP_COUNT ((uint32_t)(sizeof(GROUPS) / sizeof(GROUPS[0])))

uint32_t proposal_filter_states(const char *name)
{
	for (uint32_t i = 0; i < GROUP_COUNT; i++) {
		if (strcmp(GROUPS[i].name, name) == 0)
			return GROUPS[i].states;
	}
	for (uint32_t s = STATE_DRAFT; proposal_state_name(s); s++) {
		if (strcmp(proposal_state_name(s), name) == 0)
			return 1u << s;
	}
	return 0;
}

const char *proposal_filter_name(uint32_t i)
{
	return i < GROUP_COUNT ? GROUPS[i].name
			       : proposal_state_name(i - GROUP_COUNT);
}

static const char *evidence_name(uint32_t kind)
{
	return kind >= 1 && kind <= EVIDENCE_KINDS
		       ? evidence_kind_name((enum evidence_kind)kind)
		       : NULL;
}

static const char *class_name(uint32_t class)
{
	return class <= PARAM_EMERGENCY
		       ? governance_param_class_name((enum param_class) class)
		       : NULL;
}

static const char *method_name(uint32_t method)
{
	return count_method_name((enum count_method)method);
}

static const struct rpc_enum ENUMS[] = {
	{"act_state", act_state_name, NULL},
	{"action_kind", action_kind_name, NULL},
	{"alert_kind", detector_name, ADMIN_ALERT_EQUIVOCATION},
	{"ballot_choice", recorded_choice_name, NULL},
	{"contribution", contribution_name, NULL},
	{"delegation_kind", delegation_kind_name, NULL},
	{"deposit_change", deposit_event_name, NULL},
	{"election_method", method_name, NULL},
	{"evidence_kind", evidence_name, NULL},
	{"hidden_phase", hidden_phase_name, NULL},
	{"item_fate", item_fate_name, NULL},
	{"mechanism", mechanism_name, NULL},
	{"vote_obstacle", vote_obstacle_name, NULL},
	{"meeting_state", meeting_state_name, NULL},
	{"meeting_step", meeting_event_name, NULL},
	{"member_state", member_state_name, NULL},
	{"member_step", member_step_name, NULL},
	{"parameter_class", class_name, NULL},
	{"payload_finding", payload_finding_name, NULL},
	{"privacy", privacy_name, NULL},
	{"proposal_filter", proposal_filter_name, NULL},
	{"proposal_order", proposal_order_name, NULL},
	{"proposal_state", proposal_state_name, NULL},
	{"proposal_type", proposal_type_name, NULL},
	{"register_kind", register_kind_name, NULL},
	{"register_state", register_state_name, NULL},
	{"withdrawal_state", withdrawal_state_name, NULL},
	{NULL, NULL, NULL},
};

const struct rpc_enum *rpc_enums(void)
{
	return ENUMS;
}

const struct rpc_enum *rpc_enum_of_type(const char *type)
{
	const size_t size = strcspn(type, " ");

	for (const struct rpc_enum *e = ENUMS; e->name; e++) {
		if (strlen(e->name) == size && memcmp(e->name, type, size) == 0)
			return e;
	}
	return NULL;
}

const char *rpc_enum_value(const struct rpc_enum *e, size_t index)
{
	/* The numbers fit into a byte, and may have gaps. */
	for (uint32_t number = 0; number <= UINT8_MAX; number++) {
		const char *value = e->name_of(number);

		if (value && index-- == 0)
			return value;
	}
	return index == 0 ? e->extra : NULL;
}
