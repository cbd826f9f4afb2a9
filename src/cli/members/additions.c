#include "cli/members/additions.h"

#include "base/arena.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/members/invitations.h"

#include <stdlib.h>
#include <string.h>

/* Loading all names of a larger network would take too many requests. */
#define COMPARED_MEMBERS_MAX 5000U

/* The passes, from the most to the least certain. */
enum likeness { SAME_CELLS, SAME_PERSON, SAME_NAME, SAME_MAIL, LIKENESSES };

struct side {
	const struct sheet *sheet;
	bool *is_paired; /* Owned; by row. */
};

/* Takes ownership of `folded`. */
static void push_part(json_t *parts, char *folded)
{
	if (*folded)
		json_push(parts, json_string(folded));
	free(folded);
}

static char *folded_name(const struct sheet *s, size_t row)
{
	char *name = people_name(s, row);
	char *folded = people_fold(name);

	free(name);
	return folded;
}

/* The text by which a pass compares rows, or NULL. The caller frees it. */
static char *key_of(const struct sheet *s, size_t row, enum likeness pass)
{
	json_t *parts = json_array();
	unsigned count = 0;
	const char *cell = sheet_fields(s, row, &count);

	for (; pass == SAME_CELLS && count > 0;
	     count--, cell = sheet_next_field(cell))
		if (!invitations_is_secret(cell))
			push_part(parts, people_fold(cell));
	if (pass == SAME_PERSON || pass == SAME_NAME)
		push_part(parts, folded_name(s, row));
	if (pass == SAME_PERSON || pass == SAME_MAIL)
		push_part(parts, people_fold(sheet_cell(s, row, PEOPLE_MAIL)));
	if (pass == SAME_PERSON)
		push_part(parts, people_fold(sheet_cell(s, row, PEOPLE_KEY)));

	char *key = json_array_size(parts) > 0 ? json_dumps(parts, 0) : NULL;

	json_decref(parts);
	return key;
}

/* The unpaired rows by their key, last row first. */
static json_t *index_of(const struct side *file, enum likeness pass)
{
	json_t *index = json_object();

	for (size_t row = sheet_rows(file->sheet); row-- > 0;) {
		char *key = file->is_paired[row]
				    ? NULL
				    : key_of(file->sheet, row, pass);

		if (!key)
			continue;
		if (!json_object_get(index, key))
			json_object_set_new(index, key, json_array());
		json_push(json_object_get(index, key),
			  json_integer((json_int_t)row));
		free(key);
	}
	return index;
}

/* Each link belongs to one row, so a namesake is still an addition. */
static void pair_rows(struct side *list, struct side *file, enum likeness pass)
{
	json_t *index = index_of(file, pass);

	for (size_t row = 0; row < sheet_rows(list->sheet); row++) {
		char *key = list->is_paired[row]
				    ? NULL
				    : key_of(list->sheet, row, pass);
		json_t *rows = key ? json_object_get(index, key) : NULL;
		const size_t count = json_array_size(rows);

		free(key);
		if (count == 0)
			continue;

		const size_t other = (size_t)json_integer_value(
			json_array_get(rows, count - 1));

		json_array_remove(rows, count - 1);
		list->is_paired[row] = file->is_paired[other] = true;
		if (pass > SAME_PERSON)
			sheet_note(list->sheet, row,
				   "not invited again, because line %u of %s "
				   "has the same %s; if these are two people, "
				   "list both",
				   sheet_line(file->sheet, other),
				   sheet_origin(file->sheet),
				   pass == SAME_NAME ? "name"
						     : "email address");
	}
	json_decref(index);
}

static void compare(struct additions *out, const struct sheet *list,
		    const struct sheet *file)
{
	const size_t rows = sheet_rows(list);
	struct side ours = {list, mem_alloc(rows + 1)};
	struct side theirs = {file, mem_alloc(sheet_rows(file) + 1)};

	for (enum likeness pass = 0; pass < LIKENESSES; pass++)
		pair_rows(&ours, &theirs, pass);
	out->rows = mem_alloc((rows + 1) * sizeof(*out->rows));
	for (size_t row = 0; row < rows; row++)
		if (!ours.is_paired[row])
			out->rows[out->count++] = row;
	free(ours.is_paired);
	free(theirs.is_paired);
}

enum err additions_find(struct cli *cli, struct additions *out,
			const struct sheet *list, const char *path,
			struct err_text *text)
{
	struct sheet_column columns[PEOPLE_MEMBER_COLUMNS + 1] = {
		[PEOPLE_MEMBER_COLUMNS] = {INVITATIONS_LINK_HEADER, 0}};
	struct sheet *file = NULL;

	memcpy(columns, PEOPLE_COLUMNS,
	       PEOPLE_MEMBER_COLUMNS * sizeof(*columns));

	enum err e = input_sheet(cli, &file, path, columns,
				 PEOPLE_MEMBER_COLUMNS + 1, text);

	*out = (struct additions){0};
	if (!e)
		compare(out, list, file);
	if (e == ERR_MALFORMED ||
	    (!e && out->count == sheet_rows(list) && sheet_rows(file) > 0))
		e = err_set(text, ERR_USAGE,
			    "%s was created from a different list, which has "
			    "none of these people; add them to that list, or "
			    "omit --from to resume it",
			    path);
	sheet_free(&file);
	return e;
}

int additions_note_members(struct cli *cli, const struct sheet *list)
{
	json_t *names = json_object();
	json_t *members = NULL;
	const int failed = cli_call_pages(
		cli, "member.list", cli_params_text("state", "member"),
		"members", COMPARED_MEMBERS_MAX, &members);

	for (size_t i = 0; i < json_array_size(members); i++) {
		char *name = people_fold(
			json_get_text(json_array_get(members, i), "name"));

		json_object_set_new(names, name, json_true());
		free(name);
	}
	for (size_t row = 0; row < sheet_rows(list); row++) {
		char *name = folded_name(list, row);

		if (*name && json_object_get(names, name))
			sheet_note(list, row,
				   "a member already has this name; a second "
				   "link would give that person a second vote");
		free(name);
	}
	json_decref(members);
	json_decref(names);
	return failed;
}
