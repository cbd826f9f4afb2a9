#include "cli/members/known_people.h"

#include "base/arena.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/members/invitations.h"

#include <stdlib.h>
#include <string.h>

/* --- One person --- */

static char *copy_text(const char *text)
{
	return mem_copy(text, strlen(text) + 1);
}

static void push_folded(json_t *parts, const char *cell)
{
	char *folded = people_fold(cell);

	if (*folded)
		json_push(parts, json_string(folded));
	free(folded);
}

/* Takes ownership of `parts`. */
static char *key_of_parts(json_t *parts)
{
	char *key = json_array_size(parts) > 0 ? json_dumps(parts, 0) : NULL;

	json_decref(parts);
	return key;
}

static char *key_of(const char *first, const char *second, const char *third)
{
	json_t *parts = json_array();

	push_folded(parts, first);
	push_folded(parts, second);
	push_folded(parts, third);
	return key_of_parts(parts);
}

static struct person person_of(const char *name, const char *address,
			       const char *key)
{
	return (struct person){copy_text(name),
			       copy_text(address),
			       {[SAME_PERSON] = key_of(name, address, key),
				[SAME_NAME] = key_of(name, "", ""),
				[SAME_MAIL] = key_of(address, "", "")}};
}

void person_of_row(struct person *out, const struct sheet *s, size_t row)
{
	json_t *parts = json_array();
	char *name = people_name(s, row);
	unsigned count = 0;
	const char *cell = sheet_fields(s, row, &count);

	for (; count > 0; count--, cell = sheet_next_field(cell))
		if (!invitations_is_secret(cell))
			push_folded(parts, cell);
	*out = person_of(name, sheet_cell(s, row, PEOPLE_MAIL),
			 sheet_cell(s, row, PEOPLE_KEY));
	out->keys[SAME_CELLS] = key_of_parts(parts);
	free(name);
}

void person_fini(struct person *p)
{
	free(p->name);
	free(p->address);
	for (enum likeness pass = 0; pass < LIKENESSES; pass++)
		free(p->keys[pass]);
}

/* --- The register --- */

static bool has(const json_t *row, const char *name, const char *word)
{
	return strcmp(json_get_text(row, name), word) == 0;
}

bool member_has_state(const json_t *member, const char *state)
{
	return has(member, "state", state);
}

static const char *id_of(const json_t *member)
{
	const char *invitation = json_get_text(member, "invitation");

	return *invitation ? invitation : json_get_text(member, "account");
}

static int read_pending_keys(struct cli *cli, json_t *pending,
			     const json_t *row)
{
	json_auto_t *act = NULL;
	const json_t *each = NULL;
	size_t i = 0;
	const int failed = cli_call(
		cli, "register.act",
		cli_params_number("act", json_get_number(row, "act")), &act);

	json_array_foreach (json_object_get(act, "invitations"), i, each)
		json_object_set(pending, json_get_text(each, "invitation"),
				json_object_get(row, "kind"));
	return failed;
}

/* Read pending acts before members. An act that is approved between the two
 * requests is then seen twice instead of being missed. */
static int read_register(struct cli *cli, struct known_people *known)
{
	json_auto_t *acts = NULL;
	json_auto_t *members = NULL;
	json_t *row = NULL;
	size_t i = 0;
	int failed = cli_call_pages(cli, "register.acts",
				    json_pack("{sb}", "pending", 1), "acts", 0,
				    &acts);

	json_array_foreach (acts, i, row)
		if (!failed && (has(row, "kind", "invite") ||
				has(row, "kind", "withdraw")))
			failed = read_pending_keys(cli, known->pending, row);
	if (!failed)
		failed = cli_call_pages(cli, "member.list", NULL, "members", 0,
					&members);
	json_array_foreach (members, i, row)
		json_object_set(known->members, id_of(row), row);
	return failed;
}

/* --- The sources --- */

/* Takes ownership of `person` and `origin`. */
static struct known_person *add(struct known_people *known,
				enum known_source source, const char *id,
				struct person person, json_t *origin)
{
	const size_t size = sizeof(*known->all);

	known->all = mem_grow(known->all, known->count * size,
			      (known->count + 1) * size);
	known->all[known->count] = (struct known_person){
		.person = person,
		.source = source,
		.origin = copy_text(json_string_value(origin)),
		.id = copy_text(id),
		.member = json_object_get(known->members, id)};
	json_decref(origin);
	return &known->all[known->count++];
}

static bool has_link(const json_t *member, const char *key)
{
	return member_has_state(member, "invited") &&
	       has(member, "account", key);
}

static enum err add_file(struct cli *cli, struct known_people *known,
			 enum known_source source, const char *path,
			 const struct hash *genesis, struct err_text *text)
{
	struct sheet_column columns[PEOPLE_MEMBER_COLUMNS + 1] = {
		[PEOPLE_MEMBER_COLUMNS] = {
			INVITATIONS_LINK_HEADER "|invitation_key", 0}};
	struct invitations invited;
	struct sheet *file = NULL;

	memcpy(columns, PEOPLE_COLUMNS,
	       PEOPLE_MEMBER_COLUMNS * sizeof(*columns));
	enum err e = invitations_read_any(cli, &invited, path, genesis, text);

	if (!e)
		e = input_sheet(cli, &file, path, columns,
				PEOPLE_MEMBER_COLUMNS + 1, text);
	for (size_t row = 0;
	     !e && row < invited.count && row < sheet_rows(file); row++) {
		json_auto_t *key = json_key(&invited.keys[row]);
		struct person person;

		person_of_row(&person, file, row);
		struct known_person *added =
			add(known, source, json_string_value(key), person,
			    json_format("line %u of %s", sheet_line(file, row),
					path));

		added->row = row;
		added->is_sent = has_link(added->member, added->id);
	}
	invitations_fini(&invited);
	sheet_free(&file);
	return e;
}

/* An account without an invitation may have changed its key since its row was
 * stored: SPEC http 13. */
static json_t *ids_by_index(const struct known_people *known)
{
	json_t *ids = json_object();
	const char *id = NULL;
	json_t *member = NULL;

	json_object_foreach (known->members, id, member) {
		json_auto_t *index = json_u64(json_get_number(member, "index"));

		json_put(ids, json_string_value(index), json_string(id));
	}
	return ids;
}

static void add_roster_row(struct known_people *known, const char *id,
			   const json_t *row)
{
	const json_t *member = json_object_get(known->members, id);
	const char *link = json_get_text(row, "link");

	if (member ? member_has_state(member, "withdrawn")
		   : !json_object_get(known->pending, id))
		return;
	add(known, KNOWN_ROSTER, id,
	    person_of(json_get_text(row, "name"), json_get_text(row, "address"),
		      ""),
	    json_string("the site's list of people"))
		->is_sent =
		has_link(member, *link ? link : id) &&
		(has(row, "mail", "queued") || has(row, "mail", "sent"));
}

static void add_roster(struct known_people *known, const json_t *roster)
{
	json_auto_t *ids = ids_by_index(known);
	const char *key = NULL;
	json_t *row = NULL;

	json_object_foreach (json_object_get(roster, "people"), key, row) {
		json_auto_t *index = json_u64(json_get_number(row, "index"));

		add_roster_row(
			known,
			json_object_get(row, "index")
				? json_get_text(ids, json_string_value(index))
				: key,
			row);
	}
}

static void add_names(struct known_people *known)
{
	const char *id = NULL;
	json_t *member = NULL;

	json_object_foreach (known->members, id, member) {
		const char *name = json_get_text(member, "name");

		if (!*name)
			continue;
		struct person person = person_of(name, "", "");

		/* A public name alone is never certain. */
		free(person.keys[SAME_PERSON]);
		person.keys[SAME_PERSON] = NULL;
		add(known, KNOWN_NAME, id, person,
		    json_string(member_has_state(member, "member")
					? "a member"
					: "a former member"));
	}
}

int known_people_read(struct cli *cli, struct known_people *out,
		      const char *path, const json_t *roster,
		      const struct hash *genesis)
{
	struct err_text text = {""};
	const char *other = NULL;
	enum err e = ERR_OK;
	int at = 0;

	*out = (struct known_people){.members = json_object(),
				     .pending = json_object()};
	const int failed = read_register(cli, out);

	if (failed)
		return failed;
	if (path)
		e = add_file(cli, out, KNOWN_OWN_FILE, path, genesis, &text);
	while (!e && (other = cli_option_next(cli, "invitations", &at)))
		e = add_file(cli, out, KNOWN_FILE, other, genesis, &text);
	add_roster(out, roster);
	add_names(out);
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

void known_people_fini(struct known_people *known)
{
	for (size_t i = 0; i < known->count; i++) {
		person_fini(&known->all[i].person);
		free(known->all[i].origin);
		free(known->all[i].id);
	}
	free(known->all);
	json_decref(known->members);
	json_decref(known->pending);
}
