/* The descriptors of actions that decide a single case. */
#include "governance/actions/descriptor.h"

#include "governance/elections/definition.h"
#include "governance/prose.h"

/* --- text --- */

static enum err check_text(const struct action *a, struct err_text *text)
{
	if (a->text.text.size > LIMIT_ACTION_TEXT_BYTES)
		return err_set(
			text, ERR_TOO_LARGE,
			"an action's text has %zu bytes; the limit is %u",
			a->text.text.size, LIMIT_ACTION_TEXT_BYTES);
	if (a->text.text.size == 0 || !prose_is_text(a->text.text))
		return err_set(
			text, ERR_MALFORMED,
			"an action's text is empty or is not plain UTF-8 text");
	return ERR_OK;
}

static void write_text(struct writer *w, const struct action *a)
{
	write_blob(w, a->text.text.data, a->text.text.size);
}

static void read_text(struct reader *r, struct action *a)
{
	a->text.text = read_blob(r, LIMIT_ACTION_TEXT_BYTES);
}

ACTION_KIND(TEXT, "text", PROTOCOL_VERSION_FIRST, TYPES_DECIDING, TYPES_NONE,
	    ACTION_ON_OTHER, ACTION_NO_FLAGS, ACTION_IN_ANY_OPTION, NULL, NULL,
	    check_text, write_text, read_text);

/* --- reputation --- */

static enum err check_reputation(const struct action *a, struct err_text *text)
{
	if (!contribution_name(a->reputation.kind) || a->reputation.points == 0)
		return err_set(text, ERR_MALFORMED,
			       "a reputation award requires a known "
			       "contribution kind and more than 0 points");
	return ERR_OK;
}

static void write_reputation(struct writer *w, const struct action *a)
{
	write_bytes(w, a->reputation.account.b, PUBLIC_KEY_BYTES);
	write_u8(w, (uint8_t)a->reputation.kind);
	write_u64(w, a->reputation.points);
}

static void read_reputation(struct reader *r, struct action *a)
{
	read_copy(r, a->reputation.account.b, PUBLIC_KEY_BYTES);
	a->reputation.kind = read_u8(r);
	a->reputation.points = read_u64(r);
}

ACTION_KIND(REPUTATION, "reputation", PROTOCOL_VERSION_FIRST, TYPES_DECIDING,
	    TYPES_NONE, ACTION_ON_OTHER, ACTION_NO_FLAGS, ACTION_IN_ANY_OPTION,
	    NULL, NULL, check_reputation, write_reputation, read_reputation);

/* --- override --- */

static bool is_same_override(const struct action *a, const struct action *b)
{
	return a->override.proposal == b->override.proposal;
}

static void write_override(struct writer *w, const struct action *a)
{
	write_u32(w, a->override.proposal);
}

static void read_override(struct reader *r, struct action *a)
{
	a->override.proposal = read_u32(r);
}

ACTION_KIND(OVERRIDE, "override", PROTOCOL_VERSION_FIRST,
	    TYPE_BIT(CONSTITUTIONAL), TYPE_BIT(CONSTITUTIONAL), ACTION_ON_OTHER,
	    ACTION_NO_FLAGS, ACTION_IN_NO_OPTION, NULL, is_same_override, NULL,
	    write_override, read_override);

/* --- appeal --- */

static void write_appeal(struct writer *w, const struct action *a)
{
	write_u32(w, a->appeal.act);
}

static void read_appeal(struct reader *r, struct action *a)
{
	a->appeal.act = read_u32(r);
}

ACTION_KIND(APPEAL, "appeal", PROTOCOL_MEMBERS, TYPE_BIT(STANDARD),
	    TYPE_BIT(STANDARD), ACTION_ON_REGISTER, ACTION_NO_FLAGS,
	    ACTION_IN_NO_OPTION, NULL, NULL, NULL, write_appeal, read_appeal);

/* --- appeal-result --- */

static void write_appeal_result(struct writer *w, const struct action *a)
{
	write_u32(w, a->appeal_result.proposal);
}

static void read_appeal_result(struct reader *r, struct action *a)
{
	a->appeal_result.proposal = read_u32(r);
}

ACTION_KIND(APPEAL_RESULT, "appeal-result", PROTOCOL_WAITING_RESULTS,
	    TYPE_BIT(STANDARD), TYPE_BIT(STANDARD), ACTION_ON_REGISTER,
	    ACTION_NO_FLAGS, ACTION_IN_NO_OPTION, NULL, NULL, NULL,
	    write_appeal_result, read_appeal_result);

/* --- election --- */

/* The actions of the options have their own types and thresholds. */
static void refine_election(struct action_traits *t, const struct action *a,
			    uint32_t protocol)
{
	struct election_definition d;

	(void)protocol;
	if (election_read(&d, a->election.definition) &&
	    d.office == OFFICE_REGISTRARS)
		t->subject = ACTION_ON_REGISTER;
}

static enum err check_election(const struct action *a, struct err_text *text)
{
	const struct bytes layout = a->election.definition;
	struct election_definition d;

	if (layout.size > LIMIT_ELECTION_BYTES)
		return err_set(text, ERR_TOO_LARGE,
			       "the election has %zu bytes; the limit is %u",
			       layout.size, LIMIT_ELECTION_BYTES);
	if (!election_read(&d, layout))
		return err_set(text, ERR_MALFORMED,
			       "the election has an invalid encoding");
	return election_check(&d, text);
}

/* actions_write() appends the definition, which can exceed ACTION_BYTES_MAX. */
static void write_election(struct writer *w, const struct action *a)
{
	write_u32(w, (uint32_t)a->election.definition.size);
}

static void read_election(struct reader *r, struct action *a)
{
	a->election.definition = read_blob(r, LIMIT_ELECTION_BYTES);
}

ACTION_KIND(ELECTION, "election", PROTOCOL_ELECTIONS, TYPES_DECIDING,
	    TYPES_NONE, ACTION_ON_OTHER, ACTION_JUDGES_PEOPLE,
	    ACTION_IN_NO_OPTION, refine_election, NULL, check_election,
	    write_election, read_election);
