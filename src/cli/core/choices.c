#include "cli/core/choices.h"

#include "cli/core/cli.h"
#include "counting/count.h"

bool choice_in_election(const json_t *subject)
{
	const json_t *election = json_object_get(subject, "election");

	return json_is_object(election) || json_is_true(election);
}

const char *choice_text(const json_t *subject, const json_t *ballot)
{
	static const char *const IN_ELECTIONS[] = {
		[CHOICE_FOR] = "marked",
		[CHOICE_AGAINST] = "none of these",
		[CHOICE_ABSTAIN] = "blank",
	};
	const char *name = json_get_text(ballot, "choice");
	const uint32_t choice = cli_named(name, choice_name);
	/* A tally's carriers also have `counted`, but no `proposal`. */
	const bool is_election =
		choice_in_election(subject) ||
		json_is_array(json_object_get(ballot, "marks")) ||
		(*json_get_text(ballot, "counted") &&
		 json_object_get(ballot, "proposal"));

	return is_election && choice ? IN_ELECTIONS[choice] : name;
}

const char *choice_marks(const json_t *marks)
{
	static char text[COUNT_OPTIONS_MAX * sizeof(" 4294967295=4294967295")];
	size_t used = 0;

	text[0] = '\0';
	for (size_t i = 0; i < json_array_size(marks) && i < COUNT_OPTIONS_MAX;
	     i++) {
		const json_t *mark = json_array_get(marks, i);

		used += (size_t)snprintf(
			text + used, sizeof(text) - used, "%s%u=%u",
			i ? " " : "", (uint32_t)json_get_number(mark, "option"),
			(uint32_t)json_get_number(mark, "value"));
	}
	return text;
}
