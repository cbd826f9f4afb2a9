#include "governance/params.h"

#include "base/assert.h"
#include "governance/param_value.h"
#include "governance/power/token.h"
#include "governance/voting/tally.h"

#include <inttypes.h>
#include <string.h>

#define TYPE_GLOBAL 0

/* Only a constitutional proposal changes the constitutional rules, because a
 * lower bar must not lower the higher one. */
#define ROW(index, key, in, least, most, value, stride, lowest, kind, scope,   \
	    on, needs, by, version, text)                                      \
	[index] = {.name = {key},                                              \
		   .unit = PARAM_UNIT_##in,                                    \
		   .min = (least),                                             \
		   .max = (most),                                              \
		   .value_default = (value),                                   \
		   .step = (stride),                                           \
		   .floor = (lowest),                                          \
		   .class = PARAM_##kind,                                      \
		   .type = TYPE_##scope,                                       \
		   .subject = PARAM_##on,                                      \
		   .thresholds = PARAM_##needs,                                \
		   .proposal_types =                                           \
			   PARAM_##by & (TYPE_##scope == TYPE_CONSTITUTIONAL   \
						 ? PARAM_BY_CONSTITUTIONAL     \
						 : ~0U),                       \
		   .since = (version),                                         \
		   .sentence = (text)},

#define SINGLE_ROW(symbol, ...) ROW(PARAM_##symbol, __VA_ARGS__)

#define TYPE_ROW(TYPE, key, value, symbol, unit, min, max, step, floor, class, \
		 needs, by, sentence)                                          \
	ROW(PARAM_GLOBALS + (TYPE_##TYPE - 1) * PARAM_TYPES +                  \
		    PARAM_TYPE_##symbol,                                       \
	    key, unit, min, max, value, step, floor, class, TYPE, ON_OTHER,    \
	    needs, by, 0, sentence)

#define TYPE_ROWS(symbol, name, unit, min, max, a, b, c, d, e, f, g, ...)      \
	TYPE_ROW(STANDARD, "standard." name, a, symbol, unit, min, max,        \
		 __VA_ARGS__)                                                  \
	TYPE_ROW(TECHNICAL, "technical." name, b, symbol, unit, min, max,      \
		 __VA_ARGS__)                                                  \
	TYPE_ROW(EMERGENCY, "emergency." name, c, symbol, unit, min, max,      \
		 __VA_ARGS__)                                                  \
	TYPE_ROW(CONSTITUTIONAL, "constitutional." name, d, symbol, unit, min, \
		 max, __VA_ARGS__)                                             \
	TYPE_ROW(TREASURY, "treasury." name, e, symbol, unit, min, max,        \
		 __VA_ARGS__)                                                  \
	TYPE_ROW(PARAMETER, "parameter." name, f, symbol, unit, min, max,      \
		 __VA_ARGS__)                                                  \
	TYPE_ROW(CROSSCHAIN, "crosschain." name, g, symbol, unit, min, max,    \
		 __VA_ARGS__)

static const struct governance_param_info ROWS[PARAM_COUNT] = {
	PARAM_GLOBAL_TABLE(SINGLE_ROW) PARAM_TYPE_TABLE(TYPE_ROWS)
		PARAM_LATER_TABLE(SINGLE_ROW)};

static size_t type_index(enum proposal_type type, enum param_type which)
{
	return PARAM_GLOBALS + ((size_t)type - 1) * PARAM_TYPES + (size_t)which;
}

static const struct governance_param_info *row_of(size_t index)
{
	assert(index < PARAM_COUNT);
	return &ROWS[index];
}

void governance_param_info(struct governance_param_info *out, size_t index)
{
	*out = *row_of(index);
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

/* Runs for every action of every submission, before its signature is verified.
 */
size_t governance_param_find(const char *name)
{
	for (size_t i = 0; i < PARAM_COUNT; i++)
		if (ROWS[i].name[0] == name[0] &&
		    strcmp(ROWS[i].name, name) == 0)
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

	return index < PARAM_COUNT && ROWS[index].since > protocol ? PARAM_COUNT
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
	for (size_t i = 0; i < PARAM_COUNT; i++)
		p->value[i] = ROWS[i].value_default;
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
	return value >= row_of(index)->min && value <= row_of(index)->max;
}

bool governance_param_is_default(size_t index, uint64_t value)
{
	return value == row_of(index)->value_default;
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
	return param_check_range(row_of(index), value, TOKEN_UNIT_UNKNOWN,
				 text);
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
