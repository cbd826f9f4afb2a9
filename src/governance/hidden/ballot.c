/* Conversion between ballots and plaintexts. SPEC hidden-votes 2.1. */
#include "governance/hidden/ballot.h"

static bool layout_of(struct plaintext_layout *out,
		      const struct count_rules *rules, uint32_t options)
{
	uint32_t largest = 1;

	if (rules && count_method_is_ranked(rules->method))
		largest = options;
	else if (rules && rules->method == COUNT_SCORE)
		largest = rules->max_score;
	else if (rules && rules->points > 0)
		largest = rules->points;
	return plaintext_layout_init(out, options, largest);
}

uint32_t hidden_options_max(const struct count_rules *rules)
{
	struct plaintext_layout layout;
	uint32_t options = PLAINTEXT_VALUE_BITS;

	while (!layout_of(&layout, rules, options))
		options--;
	return options;
}

static enum err check_ballot(const struct count_rules *rules, uint32_t choice,
			     const struct marks *marks, struct err_text *text)
{
	const struct count_ballot ballot = {1, marks->list, marks->count};

	if (!choice_is_known(choice))
		return err_set(text, ERR_MALFORMED, "unknown ballot choice %u",
			       choice);
	if ((marks->count > 0) != (rules && choice == CHOICE_FOR))
		return err_set(text, ERR_MALFORMED,
			       "a ballot needs marks if and only if it has the "
			       "choice \"for\" in an election");
	return marks->count > 0 ? count_check_ballot(rules, &ballot, text)
				: ERR_OK;
}

static void close_gaps(struct marks *marks)
{
	uint32_t rank[COUNT_OPTIONS_MAX + 1] = {0};

	for (size_t i = 0; i < marks->count; i++)
		rank[marks->list[i].value] = 1;
	for (size_t i = 1; i <= COUNT_OPTIONS_MAX; i++)
		rank[i] += rank[i - 1];
	for (size_t i = 0; i < marks->count; i++)
		marks->list[i].value = rank[marks->list[i].value];
}

enum err hidden_plaintext_make(struct plaintext *out,
			       const struct count_rules *rules, uint32_t choice,
			       struct bytes marks, struct err_text *text)
{
	uint32_t values[COUNT_OPTIONS_MAX] = {0};
	struct plaintext_layout layout;
	struct marks decoded;
	enum err err = marks_decode(&decoded, marks, text);

	if (!err)
		err = check_ballot(rules, choice, &decoded, text);
	if (err)
		return err;
	if (rules && rules->method == COUNT_SCHULZE)
		close_gaps(&decoded);
	for (size_t i = 0; i < decoded.count; i++)
		values[decoded.list[i].option] = decoded.list[i].value;
	if (!layout_of(&layout, rules, rules ? rules->options : 0) ||
	    !plaintext_pack(out, layout, (uint8_t)choice, values))
		return err_set(text, ERR_MALFORMED,
			       "the election has too many options for a hidden "
			       "ballot");
	return ERR_OK;
}

static bool unpack(struct marks *out, const struct count_rules *rules,
		   const struct plaintext *plaintext)
{
	uint32_t values[PLAINTEXT_VALUE_BITS];
	struct plaintext_layout layout;

	out->count = 0;
	if (!layout_of(&layout, rules, rules ? rules->options : 0) ||
	    !plaintext_unpack(values, layout, plaintext))
		return false;
	for (uint32_t i = 0; i < layout.options; i++)
		if (values[i] > 0)
			out->list[out->count++] =
				(struct count_mark){i, values[i]};
	return true;
}

void hidden_plaintext_read(struct opened_ballot *out,
			   const struct count_rules *rules,
			   const struct plaintext *plaintext)
{
	const uint32_t choice = plaintext->b[0];
	struct marks marks;

	out->marks = (struct bytes){out->room, 0};
	out->spoiled = !unpack(&marks, rules, plaintext) ||
		       check_ballot(rules, choice, &marks, NULL) ||
		       marks_encode(&out->marks, out->room, marks.list,
				    marks.count, NULL);
	out->choice = out->spoiled ? CHOICE_ABSTAIN : (enum choice)choice;
}

enum err hidden_ballot_seal(struct ballot *ballot,
			    uint8_t room[HIDDEN_FIELD_BYTES],
			    const struct proposal *p,
			    const struct count_rules *rules, uint32_t voter,
			    const struct group_seed *seed,
			    struct err_text *text)
{
	struct hidden_field field = {.key = p->vote_key, .voter = voter};
	struct plaintext plaintext;
	struct vote_context vote;

	if (ballot->reason.size > 0)
		return err_set(
			text, ERR_BALLOT_PRIVACY,
			"a hidden ballot cannot have a reason, which would "
			"be public");

	enum err err = hidden_plaintext_make(&plaintext, rules, ballot->choice,
					     ballot->marks, text);

	vote_context_init(&vote, &p->id, p->vote_key);
	if (!err &&
	    !ballot_encrypt(&field.encrypted, &vote, voter, &plaintext, seed))
		err = err_set(text, ERR_BALLOT_PRIVACY,
			      "proposal %u has no key for hidden ballots",
			      p->number);
	group_wipe(&plaintext, sizeof(plaintext));
	if (err)
		return err;
	hidden_field_write(room, &field);
	*ballot = (struct ballot){.proposal = p->number,
				  .choice = CHOICE_HIDDEN,
				  .has_id = true,
				  .id = p->id,
				  .hidden = {room, HIDDEN_FIELD_BYTES}};
	return ERR_OK;
}
