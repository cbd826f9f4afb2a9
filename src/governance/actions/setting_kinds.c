/* The descriptors of actions that change the rules or the bodies of a network.
 */
#include "governance/actions/descriptor.h"

#include "governance/hidden/named_trustees.h"
#include "governance/members/form.h"
#include "governance/network_params.h"

#include <string.h>

/* --- parameter --- */

static bool is_key(struct bytes key)
{
	if (key.size == 0 || key.size >= PARAM_NAME_BYTES)
		return false;
	for (size_t i = 0; i < key.size; i++)
		if (!strchr("abcdefghijklmnopqrstuvwxyz0123456789._",
			    key.data[i]) ||
		    key.data[i] == '\0')
			return false;
	return true;
}

/* Whether a rule of one type is among the thresholds that actions require. */
static bool is_threshold(const struct governance_param_info *info)
{
	return strstr(info->name, ".mechanism") ||
	       strstr(info->name, ".weight_") ||
	       strstr(info->name, ".quorum_") ||
	       strstr(info->name, ".approval_");
}

/* A type's other rules, such as its periods, govern every effect that its
 * proposals can have. SPEC authority 1.1. */
static unsigned thresholds_of_rule(const struct governance_param_info *info)
{
	static const unsigned EFFECTS[PROPOSAL_TYPES + 1] = {
		[TYPE_EMERGENCY] = TYPE_BIT(CONSTITUTIONAL),
		[TYPE_CONSTITUTIONAL] = TYPES_DECIDING | TYPE_BIT(EMERGENCY),
		[TYPE_PARAMETER] = TYPES_DECIDING | TYPE_BIT(EMERGENCY),
		[TYPE_CROSSCHAIN] = TYPE_BIT(TREASURY),
	};

	return 1U << info->type |
	       (is_threshold(info) ? TYPES_NONE : EFFECTS[info->type]);
}

/* Each parameter has a descriptor of its own. */
static void refine_parameter(struct action_traits *t, const struct action *a,
			     uint32_t protocol)
{
	struct governance_param_info info;

	governance_param_lookup(&info, a->parameter.key, protocol);
	t->types = info.proposal_types;
	if (info.thresholds == PARAM_NEEDS_OWN_TYPE)
		t->thresholds = thresholds_of_rule(&info);
	if (info.thresholds == PARAM_NEEDS_CONSTITUTIONAL)
		t->thresholds = TYPE_BIT(CONSTITUTIONAL);
	if (info.subject == PARAM_ON_REGISTER)
		t->subject = ACTION_ON_REGISTER_RULE;
	if (info.subject == PARAM_ON_TRUSTEES)
		t->subject = ACTION_ON_TRUSTEES;
}

static bool is_same_parameter(const struct action *a, const struct action *b)
{
	return a->parameter.key.size == b->parameter.key.size &&
	       memcmp(a->parameter.key.data, b->parameter.key.data,
		      a->parameter.key.size) == 0;
}

static enum err check_parameter(const struct action *a, struct err_text *text)
{
	if (!is_key(a->parameter.key))
		return err_set(text, ERR_MALFORMED,
			       "a parameter action has an invalid "
			       "parameter name");
	return ERR_OK;
}

static void write_parameter(struct writer *w, const struct action *a)
{
	write_blob(w, a->parameter.key.data, a->parameter.key.size);
	write_u64(w, a->parameter.value);
}

static void read_parameter(struct reader *r, struct action *a)
{
	a->parameter.key = read_blob(r, PARAM_NAME_BYTES);
	a->parameter.value = read_u64(r);
}

ACTION_KIND(PARAMETER, "parameter", PROTOCOL_VERSION_FIRST, TYPES_NONE,
	    TYPES_NONE, ACTION_ON_OTHER, ACTION_NO_FLAGS, ACTION_IN_SOLE_WINNER,
	    refine_parameter, is_same_parameter, check_parameter,
	    write_parameter, read_parameter);

/* --- validators --- */

static bool is_same_validators(const struct action *a, const struct action *b)
{
	return public_key_equal(&a->validators.key, &b->validators.key);
}

static enum err check_validators(const struct action *a, struct err_text *text)
{
	if (a->validators.weight > LIMIT_VALIDATOR_WEIGHT)
		return err_set(text, ERR_TOO_LARGE,
			       "a validator's weight must not exceed 2^32");
	return ERR_OK;
}

static void write_validators(struct writer *w, const struct action *a)
{
	write_bytes(w, a->validators.key.b, PUBLIC_KEY_BYTES);
	write_u64(w, a->validators.weight);
}

static void read_validators(struct reader *r, struct action *a)
{
	read_copy(r, a->validators.key.b, PUBLIC_KEY_BYTES);
	a->validators.weight = read_u64(r);
}

ACTION_KIND(VALIDATORS, "validators", PROTOCOL_VERSION_FIRST,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL),
	    ACTION_ON_TRUSTEES,
	    ACTION_EMITS_SETTING | ACTION_AFFECTS_VALIDATORS,
	    ACTION_IN_SOLE_WINNER, NULL, is_same_validators, check_validators,
	    write_validators, read_validators);

/* --- council --- */

/* The keys ascend, so that a council has one layout and no duplicates. */
static enum err check_council(const struct action *a, struct err_text *text)
{
	const struct action_council *c = &a->council;

	if (c->count > LIMIT_COUNCIL)
		return err_set(
			text, ERR_TOO_LARGE,
			"the council would have %u members; the limit is %u",
			c->count, LIMIT_COUNCIL);
	for (uint32_t i = 1; i < c->count; i++)
		if (memcmp(c->members[i].b, c->members[i - 1].b,
			   PUBLIC_KEY_BYTES) <= 0)
			return err_set(text, ERR_MALFORMED,
				       "the council members' keys must be "
				       "unique and in ascending order");
	if (c->count == 0 && c->threshold == 0 && c->threshold_delayed == 0)
		return ERR_OK;
	if (c->threshold > c->count || c->threshold_delayed > c->threshold ||
	    c->threshold_delayed == 0)
		return err_set(text, ERR_MALFORMED,
			       "council thresholds of %u (immediate) and %u "
			       "(delayed) are not valid for %u members",
			       c->threshold, c->threshold_delayed, c->count);
	return ERR_OK;
}

static void write_council(struct writer *w, const struct action *a)
{
	const struct action_council *c = &a->council;

	write_u8(w, (uint8_t)c->count);
	for (uint32_t i = 0; i < c->count; i++)
		write_bytes(w, c->members[i].b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)c->threshold);
	write_u8(w, (uint8_t)c->threshold_delayed);
}

static void read_council(struct reader *r, struct action *a)
{
	struct action_council *c = &a->council;

	c->count = read_u8(r);
	c->members = (const struct public_key *)(const void *)read_lend(
		r, (size_t)c->count * PUBLIC_KEY_BYTES);
	c->threshold = read_u8(r);
	c->threshold_delayed = read_u8(r);
}

ACTION_KIND(COUNCIL, "council", PROTOCOL_VERSION_FIRST,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL), ACTION_ON_OTHER,
	    ACTION_EMITS_SETTING | ACTION_AFFECTS_OVERSEERS,
	    ACTION_IN_SOLE_WINNER, NULL, actions_always_conflict, check_council,
	    write_council, read_council);

/* --- upgrade --- */

static enum err check_upgrade(const struct action *a, struct err_text *text)
{
	const struct action_upgrade *u = &a->upgrade;

	if (u->version == 0 || u->height == 0)
		return err_set(text, ERR_MALFORMED,
			       "an upgrade requires a version and a height");
	return ERR_OK;
}

static void write_upgrade(struct writer *w, const struct action *a)
{
	write_u32(w, a->upgrade.version);
	write_bytes(w, a->upgrade.build.b, HASH_BYTES);
	write_u64(w, a->upgrade.height);
}

static void read_upgrade(struct reader *r, struct action *a)
{
	a->upgrade.version = read_u32(r);
	read_copy(r, a->upgrade.build.b, HASH_BYTES);
	a->upgrade.height = read_u64(r);
}

ACTION_KIND(UPGRADE, "upgrade", PROTOCOL_VERSION_FIRST, TYPE_BIT(TECHNICAL),
	    TYPE_BIT(TECHNICAL), ACTION_ON_OTHER,
	    ACTION_EMITS_SETTING | ACTION_AFFECTS_VALIDATORS,
	    ACTION_IN_SOLE_WINNER, NULL, actions_always_conflict, check_upgrade,
	    write_upgrade, read_upgrade);

/* --- registrars --- */

static enum err check_registrars(const struct action *a, struct err_text *text)
{
	return member_check_body("registrars", &a->registrars.members,
				 LIMIT_REGISTRARS, a->registrars.threshold,
				 text);
}

static void write_registrars(struct writer *w, const struct action *a)
{
	const struct action_registrars *all = &a->registrars;

	write_u8(w, (uint8_t)all->members.count);
	for (uint32_t i = 0; i < all->members.count; i++)
		write_bytes(w, all->members.list[i].b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)all->threshold);
}

static void read_registrars(struct reader *r, struct action *a)
{
	struct action_registrars *all = &a->registrars;

	all->members.count = read_u8(r);
	all->members.list = (const void *)read_lend(
		r, (size_t)all->members.count * PUBLIC_KEY_BYTES);
	all->threshold = read_u8(r);
}

ACTION_KIND(REGISTRARS, "registrars", PROTOCOL_MEMBERS,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL),
	    ACTION_ON_REGISTER, ACTION_EMITS_SETTING | ACTION_AFFECTS_OVERSEERS,
	    ACTION_IN_SOLE_WINNER, NULL, actions_always_conflict,
	    check_registrars, write_registrars, read_registrars);

/* --- office --- */

static void refine_by_office(struct action_traits *t, enum election_office kind)
{
	if (kind != OFFICE_NAMED)
		t->flags |= ACTION_AFFECTS_OVERSEERS;
	if (kind == OFFICE_REGISTRARS)
		t->subject = ACTION_ON_REGISTER;
}

static void refine_office(struct action_traits *t, const struct action *a,
			  uint32_t protocol)
{
	(void)protocol;
	refine_by_office(t, office_kind_of(a->office.name));
}

static bool is_same_office(const struct action *a, const struct action *b)
{
	return office_names_match(a->office.name, b->office.name);
}

static enum err check_office(const struct action *a, struct err_text *text)
{
	return office_rules_check(&a->office, text);
}

static void write_office(struct writer *w, const struct action *a)
{
	office_rules_write(w, &a->office);
}

static void read_office(struct reader *r, struct action *a)
{
	office_rules_read(r, &a->office);
}

ACTION_KIND(OFFICE, "office", PROTOCOL_OFFICES, TYPE_BIT(CONSTITUTIONAL),
	    TYPE_BIT(CONSTITUTIONAL), ACTION_ON_OTHER, ACTION_NO_FLAGS,
	    ACTION_IN_SOLE_WINNER, refine_office, is_same_office, check_office,
	    write_office, read_office);

/* --- dismiss --- */

/* A dismissal needs the same type as the office's election. */
static void refine_dismiss(struct action_traits *t, const struct action *a,
			   uint32_t protocol)
{
	const enum election_office kind = office_kind_of(a->dismiss.name);

	(void)protocol;
	if (kind != OFFICE_NAMED)
		t->types = t->thresholds = TYPE_BIT(CONSTITUTIONAL);
	refine_by_office(t, kind);
}

static bool is_same_holder(const struct action *a, const struct action *b)
{
	return office_names_match(a->dismiss.name, b->dismiss.name) &&
	       public_key_equal(&a->dismiss.account, &b->dismiss.account);
}

static enum err check_dismiss(const struct action *a, struct err_text *text)
{
	return office_check_name(a->dismiss.name, text);
}

static void write_dismiss(struct writer *w, const struct action *a)
{
	write_blob(w, a->dismiss.name, strlen(a->dismiss.name));
	write_bytes(w, a->dismiss.account.b, PUBLIC_KEY_BYTES);
}

static void read_dismiss(struct reader *r, struct action *a)
{
	if (!office_name_set(a->dismiss.name, read_blob(r, OFFICE_NAME_BYTES)))
		r->bad = true;
	read_copy(r, a->dismiss.account.b, PUBLIC_KEY_BYTES);
}

ACTION_KIND(DISMISS, "dismiss", PROTOCOL_OFFICE_REMOVAL,
	    TYPE_BIT(STANDARD) | TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(STANDARD),
	    ACTION_ON_OTHER, ACTION_JUDGES_PEOPLE, ACTION_IN_NO_OPTION,
	    refine_dismiss, is_same_holder, check_dismiss, write_dismiss,
	    read_dismiss);

/* --- trustees --- */

static enum err check_trustees(const struct action *a, struct err_text *text)
{
	return named_trustees_check(a->trustees, text);
}

static void write_trustees(struct writer *w, const struct action *a)
{
	named_trustees_write(w, a->trustees);
}

static void read_trustees(struct reader *r, struct action *a)
{
	a->trustees.count = read_u8(r);
	a->trustees.list = (const void *)read_lend(
		r, (size_t)a->trustees.count * PUBLIC_KEY_BYTES);
}

ACTION_KIND(TRUSTEES, "trustees", PROTOCOL_HIDDEN_VOTES,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL),
	    ACTION_ON_TRUSTEES, ACTION_EMITS_SETTING, ACTION_IN_SOLE_WINNER,
	    NULL, actions_always_conflict, check_trustees, write_trustees,
	    read_trustees);
