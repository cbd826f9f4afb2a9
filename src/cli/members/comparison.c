#include "cli/members/comparison.h"

#include "base/arena.h"
#include "cli/core/render.h"

#include <stdlib.h>
#include <string.h>

/* Limits the groups that a first or a partial list makes long. */
#define LINES_MAX 20U

/* "Ann Lee, ann@example.org" */
static json_t *describe(const struct person *p, const char *otherwise)
{
	return *p->name || *p->address
		       ? json_format("%s%s%s", p->name,
				     *p->name && *p->address ? ", " : "",
				     p->address)
		       : json_cstring(otherwise);
}

/* An invitation that awaits approval has no account, and counts as current. */
static bool is_current(const json_t *member)
{
	return !member || member_has_state(member, "member") ||
	       member_has_state(member, "invited") ||
	       member_has_state(member, "expired");
}

json_t *comparison_missing(const struct pairing *p,
			   const struct known_people *known)
{
	json_t *missing = json_object();

	for (size_t i = 0; i < known->count; i++) {
		const struct known_person *k = &known->all[i];

		if (is_current(k->member) &&
		    !json_object_get(p->listed, k->id) &&
		    !json_object_get(missing, k->id))
			json_put(missing, k->id,
				 describe(&k->person, k->origin));
	}
	return missing;
}

/* An empty cell changes nothing, because a list may lack the column. */
static bool differs(const struct paired_row *row, enum likeness part)
{
	const char *before = row->known->person.keys[part];
	const char *after = row->person.keys[part];

	return after && (!before || strcmp(before, after) != 0);
}

bool comparison_is_changed(const struct paired_row *row)
{
	return row->known && row->likeness > SAME_PERSON &&
	       row->known->source != KNOWN_NAME &&
	       (differs(row, SAME_NAME) || differs(row, SAME_MAIL));
}

static json_t *describe_change(const struct paired_row *row)
{
	json_auto_t *before = describe(&row->known->person, "");
	json_auto_t *after = describe(&row->person, "");

	return json_format("%s -> %s", json_string_value(before),
			   json_string_value(after));
}

static void show_group(const char *title, const json_t *lines, size_t most)
{
	const size_t count = json_array_size(lines);

	for (size_t i = 0; i < count && i < most; i++) {
		const json_t *line = json_array_get(lines, i);
		const size_t size = json_string_length(line) + 1;
		char *text =
			memcpy(mem_alloc(size), json_string_value(line), size);

		make_harmless(text);
		for (char *at = text; (at = strpbrk(at, "\n\t"));)
			*at = ' ';
		printf("  %-8s %s\n", title, text);
		free(text);
	}
	if (count > most)
		printf("  %-8s and %s more\n", title, show_count(count - most));
}

void comparison_show(const struct cli *cli, const struct pairing *p,
		     const struct known_people *known, size_t corrected)
{
	if (cli->format != FORMAT_TABLE)
		return;
	json_auto_t *by_id = comparison_missing(p, known);
	json_auto_t *missing = json_array();
	json_auto_t *fresh = json_array();
	json_auto_t *changes = json_array();
	const char *id = NULL;
	json_t *text = NULL;

	json_object_foreach (by_id, id, text)
		json_array_append(missing, text);
	for (size_t row = 0; row < p->count; row++) {
		if (!p->rows[row].known)
			json_push(fresh, describe(&p->rows[row].person,
						  "a row without a name"));
		if (comparison_is_changed(&p->rows[row]))
			json_push(changes, describe_change(&p->rows[row]));
	}
	const size_t changed = json_array_size(changes);
	const size_t omitted = json_array_size(missing);
	const size_t listed = p->count - json_array_size(fresh);

	printf("compared with the register: %zu new, %zu changed, %zu "
	       "unchanged, %zu missing from the list\n",
	       json_array_size(fresh), changed, listed - changed, omitted);
	show_group("new", fresh, LINES_MAX);
	show_group("changed", changes, changed);
	show_group("missing", missing, omitted > listed ? LINES_MAX : omitted);
	if (changed > corrected)
		printf("%schanges are not stored; correct them in the file of "
		       "links, or under People in the web app\n",
		       corrected > 0 ? "except for the addresses of unused "
				       "links, "
				     : "");
	if (omitted > 0)
		puts("missing people stay in the register");
	fflush(stdout);
}
