#include "admin/proven/compare.h"

#include "admin/json/json.h"
#include "governance/proposals/proposal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PATH_BYTES 80

static bool are_like_lists(const json_t *a, const json_t *b)
{
	return json_is_array(a) && json_is_array(b) &&
	       json_array_size(a) == json_array_size(b);
}

static bool tell(struct err_text *text, const char *path, const json_t *said,
		 const json_t *expected)
{
	const size_t flags = JSON_ENCODE_ANY | JSON_COMPACT | JSON_ENSURE_ASCII;
	char *theirs = json_dumps(said, flags),
	     *ours = json_dumps(expected, flags);

	err_set(text, ERR_CHECK_FAILED,
		"%s%sthe node returned %.66s, but the proof shows %.66s", path,
		*path ? ": " : "", theirs ? theirs : "nothing",
		ours ? ours : "that it does not exist");
	free(theirs);
	free(ours);
	return true;
}

static bool has_text(const json_t *o, const char *name, const char *text)
{
	return strcmp(json_get_text(o, name), text) == 0;
}

static bool is_reason_text(const char *text)
{
	for (uint32_t reason = 1; reason <= UINT8_MAX; reason++) {
		const char *known = proposal_reason_text(reason);

		if (known && strcmp(known, text) == 0)
			return true;
	}
	return false;
}

/* The client derives these fields from the proven records and displays its own
 * values, because a node of another release can derive them differently.
 * SPEC proofs 4.8. */
static bool is_derived(const char *name, const json_t *expected)
{
	if (strcmp(name, "reason") == 0)
		return json_object_get(expected, "state") &&
		       is_reason_text(json_get_text(expected, name));
	if (strcmp(name, "would_pass") == 0)
		return json_object_get(expected, "further");
	return strcmp(name, "words") == 0;
}

static bool differs(const char *path, const json_t *said,
		    const json_t *expected, struct err_text *text)
{
	char below[PATH_BYTES];
	const json_t *part;
	const char *name;
	size_t i;

	if (json_equal(said, expected))
		return false;
	if (!are_like_lists(said, expected) &&
	    !(json_is_object(said) && json_is_object(expected)))
		return tell(text, path, said, expected);
	json_array_foreach (expected, i, part) {
		snprintf(below, sizeof(below), "%.50s[%zu]", path, i);
		if (differs(below, json_array_get(said, i), part, text))
			return true;
	}
	json_object_foreach ((json_t *)(uintptr_t)expected, name, part) {
		snprintf(below, sizeof(below), "%.50s%s%.28s", path,
			 *path ? "." : "", name);
		if (!is_derived(name, expected) &&
		    differs(below, json_object_get(said, name), part, text))
			return true;
	}
	return false;
}

bool answer_differs(const json_t *said, const json_t *expected,
		    struct err_text *text)
{
	return differs("", said, expected, text);
}

bool answer_may_be_amended(const json_t *proposal)
{
	const json_t *action =
		json_array_get(json_object_get(proposal, "actions"), 0);
	const bool may_elect_office =
		action ? has_text(action, "kind", "election") &&
				 *json_get_text(action, "office")
		       : json_is_object(
				 json_object_get(proposal, "election")) ||
				 json_object_get(proposal, "consents");

	return has_text(proposal, "state", "draft") ||
	       (has_text(proposal, "state", "submitted") && may_elect_office);
}

/* SPEC proofs 4.2. */
bool answer_defies_earlier(const json_t *said, const json_t *expected,
			   struct err_text *text)
{
	static const char *const LASTING[] = {
		"proposal", "type",	   "proposer_key",   "id",
		"title",    "description", "actions_layout", NULL};

	if (answer_may_be_amended(expected))
		return false;
	for (const char *const *name = LASTING; *name; name++) {
		const json_t *part = json_object_get(expected, *name);

		if (part &&
		    differs(*name, json_object_get(said, *name), part, text))
			return true;
	}
	return false;
}

static uint64_t voters_of(const json_t *answer)
{
	const json_t *tally = json_object_get(answer, "tally"), *choice;
	json_t *choices = json_object_get(tally ? tally : answer, "choices");
	const char *name;
	uint64_t sum = 0;

	json_object_foreach (choices, name, choice)
		sum += json_get_number(choice, "voters");
	return sum;
}

/* SPEC proofs 4.3. */
bool answer_defies_later(const json_t *said, const json_t *expected,
			 struct err_text *text)
{
	if (!expected)
		return tell(text, "", said, NULL);
	/* A result never changes, so lag cannot explain a wrong hash. */
	if (json_is_null(json_object_get(expected, "result_layout"))) {
		err_set(text, ERR_CHECK_FAILED,
			"the result does not match its proven hash");
		return true;
	}
	if (voters_of(said) <= voters_of(expected))
		return false;
	err_set(text, ERR_CHECK_FAILED,
		"the node reported %llu voters, but a later checkpoint has "
		"only %llu",
		(unsigned long long)voters_of(said),
		(unsigned long long)voters_of(expected));
	return true;
}

json_t *answer_settle(json_t *said, json_t *expected, json_t *unproven)
{
	const char *name;
	json_t *part;
	size_t i;

	if (!are_like_lists(said, expected) &&
	    !(json_is_object(said) && json_is_object(expected)))
		return json_incref(expected);
	json_array_foreach (expected, i, part)
		json_array_set_new(
			said, i,
			answer_settle(json_array_get(said, i), part, unproven));
	json_object_foreach (said, name, part) {
		if (!json_object_get(expected, name))
			json_put(unproven, name, json_true());
	}
	json_object_foreach (expected, name, part)
		json_put(said, name,
			 answer_settle(json_object_get(said, name), part,
				       unproven));
	return json_incref(said);
}
