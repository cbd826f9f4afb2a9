/* The table of action descriptors. */
#include "governance/actions/descriptor.h"

static const struct action_descriptor *const DESCRIPTORS[] = {
#define DESCRIPTOR_ROW(KIND, number) [number] = &DESCRIPTOR_OF_##KIND,
	ACTION_KIND_TABLE(DESCRIPTOR_ROW)
#undef DESCRIPTOR_ROW
};
_Static_assert(sizeof(DESCRIPTORS) == (ACTION_KINDS + 1) * sizeof(void *),
	       "ACTION_KINDS is the last kind");

bool actions_always_conflict(const struct action *a, const struct action *b)
{
	(void)a;
	(void)b;
	return true;
}

const struct action_descriptor *action_descriptor(uint32_t kind)
{
	return kind <= ACTION_KINDS ? DESCRIPTORS[kind] : NULL;
}

struct action_traits action_traits(const struct action *a, uint32_t protocol)
{
	const struct action_descriptor *d = action_descriptor(a->kind);
	struct action_traits traits = d ? d->traits : (struct action_traits){0};

	if (d && d->refine)
		d->refine(&traits, a, protocol);
	return traits;
}

enum action_subject action_subject(const struct action *a)
{
	return action_traits(a, PROTOCOL_VERSION).subject;
}

bool action_has_flag(const struct action *a, enum action_flag flag)
{
	return action_traits(a, PROTOCOL_VERSION).flags & flag;
}

bool actions_have_flag(const struct action_list *actions, enum action_flag flag)
{
	for (uint32_t i = 0; i < actions->count; i++)
		if (action_has_flag(&actions->list[i], flag))
			return true;
	return false;
}
