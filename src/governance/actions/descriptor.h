/* The descriptor of an action kind: its name, the votes that can decide it, its
 * form and its layout. proposals/execute.h has its effect. */
#ifndef BCAI_GOVERNANCE_ACTIONS_DESCRIPTOR_H
#define BCAI_GOVERNANCE_ACTIONS_DESCRIPTOR_H

#include "base/protocol.h"
#include "governance/proposals/actions.h"

/* Sets of proposal types. */
#define TYPE_BIT(type) (1U << TYPE_##type)
#define TYPES_NONE     0U
#define TYPES_DECIDING                                                         \
	(TYPE_BIT(STANDARD) | TYPE_BIT(TECHNICAL) | TYPE_BIT(CONSTITUTIONAL) | \
	 TYPE_BIT(TREASURY) | TYPE_BIT(PARAMETER) | TYPE_BIT(CROSSCHAIN))

enum action_subject {
	ACTION_ON_OTHER,
	ACTION_ON_REGISTER,	 /* the registrars or their acts */
	ACTION_ON_REGISTER_RULE, /* a parameter that binds the registrars */
	ACTION_ON_TRUSTEES,	 /* the nodes and rules of hidden votes */
};

/* The options of an election that can contain a kind. SPEC elections 1.2. */
enum action_options {
	ACTION_IN_NO_OPTION,
	ACTION_IN_SOLE_WINNER,
	ACTION_IN_ANY_OPTION,
};

enum action_flag {
	ACTION_NO_FLAGS = 0,
	ACTION_CALLS_CHAIN = 1,	  /* becomes one call of a chain batch */
	ACTION_EMITS_SETTING = 2, /* its execution emits EVENT_SETTING */
	/* Changes the council or the registrars, which can bar a veto. */
	ACTION_AFFECTS_OVERSEERS = 4,
	/* Can change the validator set. An upgrade can, by activating earlier
	 * decisions. */
	ACTION_AFFECTS_VALIDATORS = 8,
	/* Clients prefer a secret vote. Every election has this flag, because
	 * any label can be a person. */
	ACTION_JUDGES_PEOPLE = 16,
};

/* The properties that can depend on an action's fields. */
struct action_traits {
	unsigned types; /* of the proposals that can contain the action */
	/* The types whose thresholds the vote must pass, in addition to those
	 * of its own type. SPEC authority 1.1. */
	unsigned thresholds;
	enum action_subject subject;
	unsigned flags; /* of enum action_flag */
};

struct action_descriptor {
	const char *name;
	uint32_t since; /* protocol version */
	struct action_traits traits;
	enum action_options options;
	/* Adapts the traits to one action. NULL if they are constant. */
	void (*refine)(struct action_traits *t, const struct action *a,
		       uint32_t protocol);
	/* Whether two actions of the kind change the same setting. NULL if they
	 * never do. */
	bool (*conflict)(const struct action *a, const struct action *b);
	/* The checks that need no state. NULL if every value is valid. */
	enum err (*check)(const struct action *a, struct err_text *text);
	/* The layout after the kind's byte. */
	void (*write)(struct writer *w, const struct action *a);
	void (*read)(struct reader *r, struct action *a);
};

/* Every argument is mandatory, so that no kind gets a default. */
#define ACTION_KIND(KIND, name, since, types, thresholds, subject, flags,      \
		    options, refine, conflict, check, write, read)             \
	const struct action_descriptor DESCRIPTOR_OF_##KIND = {                \
		name,	 since,	 {types, thresholds, subject, flags},          \
		options, refine, conflict,                                     \
		check,	 write,	 read}

#define DESCRIPTOR_DECLARE(KIND, number)                                       \
	extern const struct action_descriptor DESCRIPTOR_OF_##KIND;
ACTION_KIND_TABLE(DESCRIPTOR_DECLARE)
#undef DESCRIPTOR_DECLARE

/* The `conflict` of a kind that a proposal can contain only once. */
bool actions_always_conflict(const struct action *a, const struct action *b);

/* NULL for an unknown kind. */
const struct action_descriptor *action_descriptor(uint32_t kind);
/* Zeros for an unknown kind. */
struct action_traits action_traits(const struct action *a, uint32_t protocol);
enum action_subject action_subject(const struct action *a);
bool action_has_flag(const struct action *a, enum action_flag flag);
/* Whether any action has it. The options of an election are not searched. */
bool actions_have_flag(const struct action_list *actions,
		       enum action_flag flag);

#endif
