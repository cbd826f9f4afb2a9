#include "governance/params.h"

#include "base/assert.h"
#include "governance/power/token.h"
#include "governance/voting/tally.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

struct row {
	const char *name; /* of a type's parameter: without the type */
	const char *unit;
	const char *sentence;
	uint64_t min;
	uint64_t max;
	uint64_t value[PROPOSAL_TYPES]; /* a global's default stands first */
};

static const struct row global_rows[PARAM_GLOBALS] = {
#define PARAM_ROW(symbol, name, unit, min, max, value, sentence)               \
	[PARAM_##symbol] = {name, unit, sentence, min, max, {value}},
	PARAM_GLOBAL_TABLE(PARAM_ROW)
#undef PARAM_ROW
};

static const struct row type_rows[PARAM_TYPES] = {
#define PARAM_ROW(symbol, name, unit, min, max, a, b, c, d, e, f, g, sentence) \
	[PARAM_TYPE_##symbol] = {name, unit, sentence,                         \
				 min,  max,  {a, b, c, d, e, f, g}},
	PARAM_TYPE_TABLE(PARAM_ROW)
#undef PARAM_ROW
};

/* How it may change; without a row: by any step, in the normal way. */
struct change {
	uint64_t step;
	enum param_class class;
};

static const struct change global_changes[PARAM_GLOBALS] = {
	[PARAM_PROPOSAL_MIN_STAKE] = {50000 * TOKEN, PARAM_EMERGENCY},
	[PARAM_PROPOSAL_MAX_OPEN] = {16, PARAM_EMERGENCY},
	[PARAM_PROPOSAL_MAX_PER_EPOCH] = {100, PARAM_EMERGENCY},
	[PARAM_PROPOSAL_DEPOSIT] = {50000 * TOKEN, PARAM_EMERGENCY},
	[PARAM_DEPOSIT_GROWTH_BP] = {1000, PARAM_EMERGENCY},
	[PARAM_ACCOUNT_MIN_STAKE] = {1000 * TOKEN, PARAM_EMERGENCY},
	[PARAM_DRAFT_EXPIRY_MS] = {30 * MS_DAY, PARAM_NORMAL},
	[PARAM_VOTE_MIN_STAKE] = {1000 * TOKEN, PARAM_NORMAL},
	/* Decay is applied for many epochs at once. */
	[PARAM_REPUTATION_KEPT_BP] = {0, PARAM_FIXED},
	[PARAM_STAKE_MATURITY_MS] = {2 * MS_DAY, PARAM_NORMAL},
	[PARAM_EPOCH_MS] = {7 * MS_DAY, PARAM_NORMAL},
	[PARAM_COUNCIL_DELAY_MS] = {2 * MS_DAY, PARAM_NORMAL},
	[PARAM_COUNCIL_EXPIRY_MS] = {7 * MS_DAY, PARAM_NORMAL},
	[PARAM_PARAMETER_COOLDOWN_MS] = {7 * MS_DAY, PARAM_NORMAL},
	[PARAM_REPUTATION_TECHNICAL_PROPOSAL] = {50 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_CODE_COMMIT] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_BUG_REPORT] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_SECURITY_AUDIT] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_DOCUMENTATION] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_COMMUNITY_SUPPORT] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_RESEARCH] = {1000 * POINT, PARAM_NORMAL},
	[PARAM_REPUTATION_CAP_GOVERNANCE_PROPOSAL] = {1000 * POINT,
						      PARAM_NORMAL},
	[PARAM_EXECUTION_WINDOW] = {14 * MS_DAY, PARAM_NORMAL},
	[PARAM_LINK_GRACE] = {MS_DAY, PARAM_NORMAL},
	[PARAM_ANCHOR_CHECKPOINTS] = {100, PARAM_NORMAL},
	[PARAM_ANCHOR_MS] = {MS_DAY, PARAM_NORMAL},
	[PARAM_DELEGATION_DEPTH] = {4, PARAM_NORMAL},
	[PARAM_DELEGATION_MAX_PER_EPOCH] = {32, PARAM_EMERGENCY},
	[PARAM_TOKENS_FLOOR_BP] = {500, PARAM_NORMAL},
};

static const struct change type_changes[PARAM_TYPES] = {
	[PARAM_TYPE_WEIGHT_TOKENS] = {25, PARAM_NORMAL},
	[PARAM_TYPE_WEIGHT_REPUTATION] = {25, PARAM_NORMAL},
	[PARAM_TYPE_DELAY_MS] = {2 * MS_DAY, PARAM_NORMAL},
	[PARAM_TYPE_VOTING_MS] = {7 * MS_DAY, PARAM_NORMAL},
	[PARAM_TYPE_TIMELOCK_MS] = {2 * MS_DAY, PARAM_NORMAL},
	[PARAM_TYPE_LATE_WINDOW_BP] = {1250, PARAM_NORMAL},
	[PARAM_TYPE_CARRY_CAP_BP] = {2500, PARAM_NORMAL},
	[PARAM_TYPE_QUORUM_BP] = {1000, PARAM_NORMAL},
	[PARAM_TYPE_APPROVAL_BP] = {1000, PARAM_NORMAL},
};

/* One more than there are: an array has at least one. */
static const struct later {
	struct row row;
	struct change change;
	uint32_t since;
} later_rows[PARAM_COUNT - PARAM_ALWAYS + 1] = {
#define PARAM_ROW(symbol, name, unit, min, max, value, step, class, since,     \
		  sentence)                                                    \
	[PARAM_##symbol -                                                      \
		PARAM_ALWAYS] = {{name, unit, sentence, min, max, {value}},    \
				 {step, class},                                \
				 since},
	PARAM_LATER_TABLE(PARAM_ROW)
#undef PARAM_ROW
};

static size_t type_index(enum proposal_type type, enum param_type which)
{
	return PARAM_GLOBALS + ((size_t)type - 1) * PARAM_TYPES + (size_t)which;
}

static const struct row *row_of(size_t index, uint32_t *type)
{
	assert(index < PARAM_COUNT);
	*type = 0;
	if (index >= PARAM_ALWAYS)
		return &later_rows[index - PARAM_ALWAYS].row;
	if (index < PARAM_GLOBALS)
		return &global_rows[index];
	index -= PARAM_GLOBALS;
	*type = 1 + (uint32_t)(index / PARAM_TYPES);
	return &type_rows[index % PARAM_TYPES];
}

static const struct change *change_of(size_t index)
{
	if (index >= PARAM_ALWAYS)
		return &later_rows[index - PARAM_ALWAYS].change;
	return index < PARAM_GLOBALS
		       ? &global_changes[index]
		       : &type_changes[(index - PARAM_GLOBALS) % PARAM_TYPES];
}

/* The proposal type to which a later parameter belongs, or 0. */
static uint32_t later_type(size_t index)
{
	if (index >= PARAM_STANDARD_DELAY_MAX_MS &&
	    index <= PARAM_CROSSCHAIN_VOTING_MAX_MS)
		return 1 + (uint32_t)(index - PARAM_STANDARD_DELAY_MAX_MS) /
				   PARAM_DATES;
	if (index >= PARAM_STANDARD_QUORUM_AGAINST &&
	    index <= PARAM_CROSSCHAIN_QUORUM_AGAINST)
		return 1 + (uint32_t)(index - PARAM_STANDARD_QUORUM_AGAINST);
	if (index >= PARAM_STANDARD_PRIVACY &&
	    index <= PARAM_CROSSCHAIN_PRIVACY)
		return 1 + (uint32_t)(index - PARAM_STANDARD_PRIVACY);
	return index == PARAM_EMERGENCY_COUNCIL_ONLY ? TYPE_EMERGENCY : 0;
}

void governance_param_info(struct governance_param_info *out, size_t index)
{
	uint32_t type;
	const struct row *row = row_of(index, &type);
	const struct change *change = change_of(index);

	out->type = type ? type : later_type(index);
	out->class = change->class;
	out->step = change->step;
	out->since = index < PARAM_ALWAYS
			     ? 0
			     : later_rows[index - PARAM_ALWAYS].since;
	snprintf(out->name, sizeof(out->name), "%s%s%s",
		 type ? proposal_type_name(type) : "", type ? "." : "",
		 row->name);
	out->unit = row->unit;
	out->sentence = row->sentence;
	out->value_default = row->value[type ? type - 1 : 0];
	out->min = row->min;
	out->max = row->max;
}

void governance_param_info_in(struct governance_param_info *out, size_t index,
			      uint32_t protocol)
{
	governance_param_info(out, index);
	if (protocol >= PROTOCOL_STATUTE_RULES || out->type == 0)
		return;
	if (index == type_index(out->type, PARAM_TYPE_QUORUM_BP))
		out->max = 6000;
	if (index == type_index(out->type, PARAM_TYPE_APPROVAL_BP))
		out->max = 9000;
}

bool governance_param_binds_registrars(size_t index)
{
	return (index >= PARAM_REGISTER_REPLACE_DELAY_MS &&
		index <= PARAM_INVITATION_MAX_PER_EPOCH) ||
	       (index >= PARAM_REGISTER_PROBATION_MS &&
		index <= PARAM_INVITATION_MAY_VOTE);
}

/* `name` is "TYPE.rest": the rest, or NULL. */
static const char *after_type(const char *name, uint32_t type)
{
	const char *word = proposal_type_name(type);
	size_t size = strlen(word);

	return strncmp(name, word, size) == 0 && name[size] == '.'
		       ? name + size + 1
		       : NULL;
}

/* Asked for every action of every submission, before its signature. */
size_t governance_param_find(const char *name)
{
	for (size_t i = 0; i < PARAM_GLOBALS; i++)
		if (strcmp(global_rows[i].name, name) == 0)
			return i;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		const char *rest = after_type(name, t);

		for (size_t i = 0; rest && i < PARAM_TYPES; i++)
			if (strcmp(type_rows[i].name, rest) == 0)
				return type_index(t, i);
	}
	for (size_t i = PARAM_ALWAYS; i < PARAM_COUNT; i++)
		if (strcmp(later_rows[i - PARAM_ALWAYS].row.name, name) == 0)
			return i;
	return PARAM_COUNT;
}

size_t governance_param_find_bytes(struct bytes name)
{
	char text[PARAM_NAME_BYTES];

	if (name.size >= sizeof(text))
		return PARAM_COUNT;
	if (name.size > 0)
		memcpy(text, name.data, name.size);
	text[name.size] = '\0';
	return strlen(text) == name.size ? governance_param_find(text)
					 : PARAM_COUNT;
}

size_t governance_param_known(struct bytes name, uint32_t protocol)
{
	size_t index = governance_param_find_bytes(name);

	return index >= PARAM_ALWAYS && index < PARAM_COUNT &&
			       later_rows[index - PARAM_ALWAYS].since > protocol
		       ? PARAM_COUNT
		       : index;
}

const char *governance_param_class_name(enum param_class class)
{
	static const char *const names[] = {
		[PARAM_NORMAL] = "normal",
		[PARAM_FIXED] = "fixed",
		[PARAM_EMERGENCY] = "emergency",
	};

	return names[class];
}

void governance_params_default(struct governance_params *p)
{
	struct governance_param_info info;

	for (size_t i = 0; i < PARAM_COUNT; i++) {
		governance_param_info(&info, i);
		p->value[i] = info.value_default;
	}
}

void governance_params_fast(struct governance_params *p)
{
	governance_params_default(p);
	p->value[PARAM_DRAFT_EXPIRY_MS] = 600 * MS_SECOND;
	p->value[PARAM_DETECT_WINDOW_MS] = 60 * MS_SECOND;
	p->value[PARAM_STAKE_MATURITY_MS] = 2 * MS_SECOND;
	p->value[PARAM_EPOCH_MS] = 10 * MS_SECOND;
	p->value[PARAM_COUNCIL_DELAY_MS] = MS_SECOND;
	p->value[PARAM_COUNCIL_EXPIRY_MS] = 600 * MS_SECOND;
	p->value[PARAM_PARAMETER_COOLDOWN_MS] = 0;
	p->value[PARAM_EXECUTION_WINDOW] = 600 * MS_SECOND;
	p->value[PARAM_LINK_GRACE] = 600 * MS_SECOND;
	p->value[PARAM_ANCHOR_CHECKPOINTS] = 8;
	p->value[PARAM_ANCHOR_MS] = 5 * MS_SECOND;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		p->value[type_index(t, PARAM_TYPE_DELAY_MS)] = MS_SECOND;
		p->value[type_index(t, PARAM_TYPE_TIMELOCK_MS)] = MS_SECOND;
		p->value[type_index(t, PARAM_TYPE_VOTING_MS)] = 20 * MS_SECOND;
	}
}

/* The rules of a typical association. An agenda of twenty items fits. */
static void set_statute_rules(struct governance_params *p)
{
	p->value[PARAM_PROPOSAL_MAX_OPEN] = 25;
	p->value[PARAM_PROPOSAL_MAX_PER_EPOCH] = 50;
	p->value[PARAM_DETECT_FLOOD_ACCOUNT] = 30;
	p->value[PARAM_BYTES_PER_EPOCH] = UINT64_C(1) << 20;
	p->value[PARAM_INVITATION_MAY_VOTE] = 1;
	p->value[PARAM_VOTE_FIXED_END] = 1;
	p->value[PARAM_VOTE_IGNORE_UNOPPOSED] = 1;
	p->value[PARAM_EMERGENCY_COUNCIL_ONLY] = 1;
	/* One member is a large share of a small meeting. With a quorum of 10%,
	 * a full meeting can have ten times the turnout of the previous one,
	 * and 90% of its voters can have missed that one. */
	p->value[PARAM_DETECT_SURGE_SHARE] = BP_ONE;
	p->value[PARAM_DETECT_SURGE_TIMES] = 20;
	p->value[PARAM_DETECT_DORMANT_SHARE] = 9500;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		p->value[type_index(t, PARAM_TYPE_QUORUM_ABSTAIN)] = 1;
		p->value[PARAM_STANDARD_QUORUM_AGAINST + t - 1] = 1;
	}
}

void governance_params_members(struct governance_params *p, uint32_t protocol)
{
	if (protocol >= PROTOCOL_STATUTE_RULES)
		set_statute_rules(p);
	p->value[PARAM_MEMBERS_EQUAL] = 1;
	p->value[PARAM_VOTE_MIN_STAKE] = 1;
	p->value[PARAM_PROPOSAL_MIN_STAKE] = 0;
	p->value[PARAM_PROPOSAL_DEPOSIT] = 0;
	for (uint32_t t = 1; t <= PROPOSAL_TYPES; t++) {
		size_t shortest =
			PARAM_STANDARD_VOTING_MIN_MS + (t - 1) * PARAM_DATES;

		p->value[type_index(t, PARAM_TYPE_CARRY_CAP_BP)] = BP_ONE;
		p->value[shortest] =
			(t == TYPE_CONSTITUTIONAL ? 7 : 3) * MS_DAY;
		if (t == TYPE_CONSTITUTIONAL || t == TYPE_EMERGENCY)
			p->value[type_index(t, PARAM_TYPE_APPROVAL_BP)] =
				BP_TWO_THIRDS;
	}
}

void governance_params_permit_hidden(struct governance_params *p)
{
	const uint64_t modes =
		1U << PRIVACY_PUBLIC | 1U << PRIVACY_SEALED |
		(p->value[PARAM_MEMBERS_EQUAL] ? 1U << PRIVACY_SECRET : 0);

	for (size_t i = PARAM_STANDARD_PRIVACY; i <= PARAM_OFFICE_PRIVACY; i++)
		if (i != PARAM_EMERGENCY_PRIVACY)
			p->value[i] = modes;
}

uint64_t governance_param_global(const struct governance_params *p,
				 enum param_global which)
{
	return p->value[which];
}

uint64_t governance_param_type(const struct governance_params *p,
			       enum proposal_type type, enum param_type which)
{
	return p->value[type_index(type, which)];
}

bool governance_param_in_bounds(size_t index, uint64_t value)
{
	uint32_t type;
	const struct row *row = row_of(index, &type);

	return value >= row->min && value <= row->max;
}

bool governance_param_is_default(size_t index, uint64_t value)
{
	uint32_t type;
	const struct row *row = row_of(index, &type);

	return value == row->value[type ? type - 1 : 0];
}

/* SPEC members 7.3. */
static enum err check_equal(const struct governance_params *p,
			    struct err_text *text)
{
	if (p->value[PARAM_MEMBERS_EQUAL] &&
	    (p->value[PARAM_VOTE_MIN_STAKE] != 1 ||
	     p->value[PARAM_PROPOSAL_MIN_STAKE] != 0 ||
	     p->value[PARAM_PROPOSAL_DEPOSIT] != 0))
		return err_set(
			text, ERR_PARAMETER_BOUNDS,
			"members.equal requires vote.min_stake = 1, "
			"proposal.min_stake = 0 and proposal.deposit = 0");
	if (p->value[PARAM_MEMBERS_PROTECTION] &&
	    !p->value[PARAM_MEMBERS_EQUAL])
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "members.protection requires members.equal = 1");
	return ERR_OK;
}

/* Pairs of which the first may not be above the second. */
static const size_t orders[][2] = {
	{PARAM_DETECT_HISTORY_MIN, PARAM_DETECT_HISTORY},
	{PARAM_DETECT_HISTORY_MIN, PARAM_DETECT_SURGE_WINDOW},
};

enum err governance_params_check(const struct governance_params *p,
				 struct err_text *text)
{
	for (size_t i = 0; i < sizeof(orders) / sizeof(orders[0]); i++) {
		struct governance_param_info low, high;
		size_t a = orders[i][0], b = orders[i][1];

		if (p->value[a] <= p->value[b])
			continue;
		governance_param_info(&low, a);
		governance_param_info(&high, b);
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "%s would be %" PRIu64
			       ", but must not exceed %s, which is %" PRIu64,
			       low.name, p->value[a], high.name, p->value[b]);
	}
	if (power_params_check(p, text))
		return ERR_PARAMETER_BOUNDS;
	return check_equal(p, text);
}

static enum err check_bounds(size_t index, uint64_t value,
			     struct err_text *text)
{
	struct governance_param_info info;

	governance_param_info(&info, index);
	if (value >= info.min && value <= info.max)
		return ERR_OK;
	return err_set(text, ERR_PARAMETER_BOUNDS,
		       "%s is %" PRIu64 "; the allowed range is %" PRIu64
		       " to %" PRIu64 " (%s)",
		       info.name, value, info.min, info.max, info.unit);
}

enum err governance_param_set(struct governance_params *p, const char *name,
			      uint64_t value, struct err_text *text)
{
	size_t index = governance_param_find(name);
	enum err err;

	if (index == PARAM_COUNT)
		return err_set(text, ERR_PARAMETER_BOUNDS,
			       "unknown parameter \"%.64s\"", name);
	err = check_bounds(index, value, text);
	if (err == ERR_OK)
		p->value[index] = value;
	return err;
}

/* SPEC governance 12: how many are written. */
static size_t written(const struct governance_params *p)
{
	size_t count = PARAM_COUNT;

	while (count > PARAM_ALWAYS &&
	       governance_param_is_default(count - 1, p->value[count - 1]))
		count--;
	return count;
}

size_t governance_params_size(const struct governance_params *p)
{
	return 2 + 8 * written(p);
}

void governance_params_write(struct writer *w,
			     const struct governance_params *p)
{
	size_t count = written(p);

	write_u16(w, (uint16_t)count);
	for (size_t i = 0; i < count; i++)
		write_u64(w, p->value[i]);
}

enum err governance_params_read(struct governance_params *p, struct reader *r,
				struct err_text *text)
{
	enum err err = ERR_OK;
	uint16_t count = read_u16(r);

	if (!r->bad && count > PARAM_COUNT)
		return err_set(
			text, ERR_MALFORMED,
			"found %u governance parameters, but this release "
			"supports only %u; install a newer release",
			(unsigned)count, (unsigned)PARAM_COUNT);
	if (r->bad || count < PARAM_ALWAYS)
		return err_set(text, ERR_MALFORMED,
			       "found %u governance parameters, expected %u",
			       (unsigned)count, (unsigned)PARAM_ALWAYS);
	governance_params_default(p);
	for (size_t i = 0; err == ERR_OK && i < count; i++) {
		p->value[i] = read_u64(r);
		if (r->bad)
			return err_set(
				text, ERR_MALFORMED,
				"the governance parameters are truncated");
		err = check_bounds(i, p->value[i], text);
	}
	if (!err && written(p) != count)
		err = err_set(text, ERR_MALFORMED,
			      "non-canonical encoding: the last parameter has "
			      "its default value and must be omitted");
	return err;
}
