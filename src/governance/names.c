#include "governance/types.h"

#include "governance/members/members.h"
#include "governance/proposals/actions.h"

#include <string.h>

static const char *const type_names[] = {
	[TYPE_STANDARD] = "standard",
	[TYPE_TECHNICAL] = "technical",
	[TYPE_EMERGENCY] = "emergency",
	[TYPE_CONSTITUTIONAL] = "constitutional",
	[TYPE_TREASURY] = "treasury",
	[TYPE_PARAMETER] = "parameter",
	[TYPE_CROSSCHAIN] = "crosschain",
};

static const char *const mechanism_names[] = {
	[MECHANISM_TOKEN] = "token-weighted",
	[MECHANISM_QUADRATIC] = "quadratic",
	[MECHANISM_REPUTATION] = "reputation-weighted",
	[MECHANISM_HYBRID] = "hybrid",
	[MECHANISM_HEADS] = "one-member-one-vote",
};

static const char *const state_names[] = {
	[STATE_DRAFT] = "draft",
	[STATE_SUBMITTED] = "submitted",
	[STATE_VOTING] = "voting",
	[STATE_PASSED] = "passed",
	[STATE_REJECTED] = "rejected",
	[STATE_CANCELLED] = "cancelled",
	[STATE_EXPIRED] = "expired",
	[STATE_QUEUED] = "queued",
	[STATE_EXECUTED] = "executed",
	[STATE_EXECUTION_FAILED] = "execution-failed",
	[STATE_COUNTING] = "counting",
	[STATE_DECRYPTING] = "decrypting",
};

static const char *const choice_names[] = {
	[CHOICE_FOR] = "for",
	[CHOICE_AGAINST] = "against",
	[CHOICE_ABSTAIN] = "abstain",
};

static const char *const delegation_names[] = {
	[DELEGATION_FULL] = "full",
	[DELEGATION_CONDITIONAL] = "conditional",
	[DELEGATION_LIMITED] = "limited",
};

static const char *const member_state_names[] = {
	[MEMBER_ACTIVE] = "member",	  [MEMBER_INVITED] = "invited",
	[MEMBER_EXCLUDED] = "excluded",	  [MEMBER_LEFT] = "left",
	[MEMBER_WITHDRAWN] = "withdrawn", [MEMBER_EXPIRED] = "expired",
	[MEMBER_OUTSIDE] = "outside",
};

static const char *const member_step_names[] = {
	[MEMBER_STEP_JOINED] = "joined",
	[MEMBER_STEP_NAMED] = "named",
	[MEMBER_STEP_GUARDIANS] = "guardians",
	[MEMBER_STEP_KEY] = "key",
	[MEMBER_STEP_EXCLUDED] = "excluded",
	[MEMBER_STEP_LEFT] = "left",
	[MEMBER_STEP_RESTORED] = "restored",
	[MEMBER_STEP_WALLET] = "wallet",
	[MEMBER_STEP_WITHDRAWN] = "withdrawn",
	[MEMBER_STEP_LINK] = "link",
	[MEMBER_STEP_ACCESS_ENDED] = "access-ended",
};

static const char *const register_kind_names[] = {
	[REGISTER_INVITE] = "invite",	[REGISTER_WITHDRAW] = "withdraw",
	[REGISTER_REPLACE] = "replace", [REGISTER_EXCLUDE] = "exclude",
	[REGISTER_LEAVE] = "leave",	[REGISTER_LINK] = "link",
};

static const char *const register_state_names[] = {
	[REGISTER_OPEN] = "open",
	[REGISTER_DELAYED] = "delayed",
	[REGISTER_DONE] = "done",
	[REGISTER_FAILED] = "failed",
	[REGISTER_EXPIRED] = "expired",
	[REGISTER_OBJECTED] = "objected",
	[REGISTER_RETRACTED] = "retracted",
	[REGISTER_OVERTURNED] = "overturned",
};

#define COUNT(names) ((uint32_t)(sizeof(names) / sizeof((names)[0])))

static const char *name_of(const char *const *names, uint32_t count,
			   uint32_t number)
{
	return number < count ? names[number] : NULL;
}

static uint32_t number_of(const char *const *names, uint32_t count,
			  const char *name)
{
	for (uint32_t i = 1; i < count; i++)
		if (strcmp(names[i], name) == 0)
			return i;
	return 0;
}

const char *proposal_type_name(uint32_t type)
{
	return name_of(type_names, COUNT(type_names), type);
}

uint32_t proposal_type_from_name(const char *name)
{
	return number_of(type_names, COUNT(type_names), name);
}

const char *mechanism_name(uint32_t mechanism)
{
	return name_of(mechanism_names, COUNT(mechanism_names), mechanism);
}

const char *proposal_state_name(uint32_t state)
{
	return name_of(state_names, COUNT(state_names), state);
}

const char *choice_name(uint32_t choice)
{
	return name_of(choice_names, COUNT(choice_names), choice);
}

const char *recorded_choice_name(uint32_t choice)
{
	return choice == CHOICE_HIDDEN ? "hidden" : choice_name(choice);
}

const char *privacy_name(uint32_t privacy)
{
	static const char *const names[] = {"public", "sealed", "secret"};

	return name_of(names, COUNT(names), privacy);
}

const char *delegation_kind_name(uint32_t kind)
{
	return name_of(delegation_names, COUNT(delegation_names), kind);
}

const char *member_state_name(uint32_t state)
{
	return name_of(member_state_names, COUNT(member_state_names), state);
}

const char *member_step_name(uint32_t step)
{
	return name_of(member_step_names, COUNT(member_step_names), step);
}

const char *register_kind_name(uint32_t kind)
{
	return name_of(register_kind_names, COUNT(register_kind_names), kind);
}

const char *register_state_name(uint32_t state)
{
	return name_of(register_state_names, COUNT(register_state_names),
		       state);
}
