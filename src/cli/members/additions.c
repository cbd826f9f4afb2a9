#include "cli/members/additions.h"

#include "base/arena.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/core/render.h"
#include "cli/members/invitations.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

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

static bool has(const json_t *row, const char *name, const char *word)
{
	return strcmp(json_get_text(row, name), word) == 0;
}

static void note_names(const struct sheet *list, const json_t *members)
{
	json_t *names = json_object();

	for (size_t i = 0; i < json_array_size(members); i++) {
		const json_t *member = json_array_get(members, i);
		char *name = people_fold(json_get_text(member, "name"));

		if (has(member, "state", "member"))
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
	json_decref(names);
}

/* The invitations that are accepted, valid or awaiting approval. */
static uint64_t count_invitations(const json_t *members, const json_t *pending)
{
	const json_t *row = NULL;
	uint64_t count = 0;
	size_t i = 0;

	json_array_foreach (members, i, row)
		count += json_get_number(row, "invited_act") > 0 &&
			 (has(row, "state", "member") ||
			  has(row, "state", "invited"));
	json_array_foreach (pending, i, row)
		if (has(row, "kind", "invite"))
			count += json_get_number(row, "count");
	return count;
}

/* Scripts may use a new file for each list, so only a person must confirm. */
static int confirm_new_file(struct cli *cli, uint64_t earlier)
{
	cli_note(cli,
		 "warning: the register already has at least %s, and a new "
		 "--file invites every row of the list. Anybody who was "
		 "invited before gets a SECOND VOTE. To invite only the new "
		 "people, give the earlier --file",
		 show_some(earlier, "invitation"));
	if (cli->dry_run || !cli->progress || !cli->terminal ||
	    !isatty(STDIN_FILENO) ||
	    cli_confirm(cli, "Is everybody on this list new?"))
		return CLI_EXIT_OK;
	return cli_fail_with(cli, ERR_USAGE, "nobody was invited",
			     "repeat the command with the earlier --file, or "
			     "with a list of only the new people");
}

int additions_check_new_file(struct cli *cli, const struct sheet *list)
{
	json_auto_t *pending = NULL;
	json_auto_t *members = NULL;
	int failed = cli_call_pages(cli, "register.acts",
				    json_pack("{sb}", "pending", 1), "acts", 0,
				    &pending);

	if (!failed)
		failed = cli_call_pages(cli, "member.list", NULL, "members",
					COMPARED_MEMBERS_MAX, &members);
	if (failed)
		return failed;
	note_names(list, members);

	const uint64_t earlier = count_invitations(members, pending);

	return earlier > 0 ? confirm_new_file(cli, earlier) : CLI_EXIT_OK;
}
