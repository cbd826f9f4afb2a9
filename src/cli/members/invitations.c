#include "cli/members/invitations.h"

#include "base/arena.h"
#include "cli/core/csv.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/core/render.h"
#include "cli/signing/member_link.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* The web app names the column in the registrar's language. */
#define LINK_HEADERS INVITATIONS_LINK_HEADER "|link|lien|enlace"
#define KEY_HEADER   "invitation_key"

/* --- The list --- */

bool invitations_is_secret(const char *cell)
{
	return strstr(cell, "#/join/") != NULL;
}

static bool has_invitations(const struct sheet *list)
{
	for (unsigned i = 0; i < sheet_width(list); i++) {
		if (sheet_is_word(sheet_header(list, i),
				  INVITATIONS_LINK_HEADER "|" KEY_HEADER))
			return true;
	}
	for (size_t row = 0; row < sheet_rows(list); row++) {
		unsigned count;
		const char *cell = sheet_fields(list, row, &count);

		for (; count > 0; count--, cell += strlen(cell) + 1) {
			if (invitations_is_secret(cell))
				return true;
		}
	}
	return false;
}

static void note_missing_mail(const struct cli *cli, const struct sheet *list,
			      const char *path)
{
	size_t count = 0, first = 0;

	for (size_t row = 0; row < sheet_rows(list); row++) {
		if (!sheet_cell(list, row, PEOPLE_MAIL)[0] && count++ == 0)
			first = row;
	}
	if (count > 0 && sheet_has(list, PEOPLE_MAIL))
		cli_note(cli,
			 "%s:%u: no email address (%s in total); deliver those "
			 "links another way",
			 path, sheet_line(list, first),
			 show_some(count, "row"));
}

enum err invitations_read_list(struct cli *cli, struct sheet **out,
			       const char *path, struct err_text *text)
{
	enum err e = input_sheet(cli, out, path, PEOPLE_COLUMNS,
				 PEOPLE_MEMBER_COLUMNS, text);

	if (e)
		return e;
	if (has_invitations(*out))
		return err_set(text, ERR_USAGE,
			       "%s already contains invitations; to resume "
			       "sending them, pass the file of links as --file",
			       path);
	e = people_check(*out, text);
	if (!e && sheet_rows(*out) == 0)
		return err_set(text, ERR_MALFORMED,
			       "%s contains no people to invite", path);
	if (!e)
		note_missing_mail(cli, *out, path);
	return e;
}

/* --- Writing --- */

static json_t *new_link(const char *url, const struct hash *genesis,
			const char *name)
{
	struct invitation invitation = {.genesis = *genesis};
	char link[MEMBER_LINK_BYTES];

	random_bytes(invitation.seed, SEED_BYTES);
	invitation_write(link, url, &invitation);
	if (name)
		invitation_suggest_name(link, name);
	return json_text(link, strlen(link));
}

static json_t *new_rows(const struct sheet *list, const struct additions *added,
			const char *url, const struct hash *genesis,
			bool with_names)
{
	const unsigned width = list ? sheet_width(list) : 0;
	json_t *rows = json_array(), *cells = json_array();

	for (unsigned i = 0; i < width; i++)
		json_push(cells, json_string(sheet_header(list, i)));
	json_push(cells, json_string(INVITATIONS_LINK_HEADER));
	json_push(rows, cells);
	for (size_t at = 0; at < (list ? added->count : 1); at++) {
		const size_t row = list ? added->rows[at] : 0;
		char *name = list && with_names ? people_name(list, row) : NULL;

		cells = json_array();
		for (unsigned i = 0; i < width; i++)
			json_push(cells,
				  json_string(sheet_field(list, row, i)));
		json_push(cells, new_link(url, genesis, name));
		free(name);
		json_push(rows, cells);
	}
	return rows;
}

/* Another program, such as the mailer, may need the file's permissions. */
static enum err replace_file(const char *path, const char *data, size_t size,
			     struct err_text *text)
{
	char *target = realpath(path, NULL);
	struct stat old;
	enum err e;

	if (!target || stat(target, &old) != 0) {
		e = file_fail(text, errno, "read", path);
	} else {
		e = file_replace(target, data, size, old.st_mode & 0777, text);
		if (!e && chown(target, old.st_uid, old.st_gid) != 0)
			e = file_fail(text, errno, "restore the owner of",
				      path);
	}
	free(target);
	return e;
}

/* Takes ownership of `rows`. */
static enum err write_file(const struct cli *cli, const char *path,
			   bool replaces, json_t *rows, struct err_text *text)
{
	char *data = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&data, &size);
	enum err e;

	if (out)
		csv_write_texts(cli, out, rows);
	json_decref(rows);
	if (!out || fclose(out))
		e = ERR_NO_MEMORY;
	else
		e = replaces ? replace_file(path, data, size, text)
			     : file_create(path, data, size, 0600, text);
	free(data);
	return e;
}

enum err invitations_create(const struct cli *cli, const char *path,
			    const struct sheet *list,
			    const struct additions *added, const char *url,
			    const struct hash *genesis, struct err_text *text)
{
	return write_file(cli, path, false,
			  new_rows(list, added, url, genesis,
				   cli_flag(cli, "suggest-names")),
			  text);
}

/* --- Reading --- */

const char *invitations_link(const struct invitations *all, size_t row)
{
	return sheet_cell(all->sheet, row, 0);
}

static enum err read_key(struct invitations *all, size_t row,
			 struct err_text *text)
{
	if (!people_key(&all->keys[row], invitations_link(all, row)))
		return sheet_fail(
			all->sheet, row, text,
			"invalid invitation key: expected 64 hex digits");
	return sheet_once(all->sheet, row, 0,
			  (struct bytes){all->keys[row].b, PUBLIC_KEY_BYTES},
			  text);
}

static enum err read_link(struct invitations *all, size_t row,
			  const struct hash *genesis, struct err_text *text)
{
	struct invitation invitation;
	char url[MEMBER_URL_BYTES];
	struct err_text why;

	if (invitation_read(&invitation, url, invitations_link(all, row), &why))
		return sheet_fail(all->sheet, row, text, "%s", why.text);
	if (!hash_equal(&invitation.genesis, genesis))
		return sheet_fail(all->sheet, row, text,
				  "this invitation is for another network");
	all->keys[row] = invitation_key(&invitation);
	/* Replace the error of sheet_once(), which would quote the secret
	 * link. */
	if (sheet_once(all->sheet, row, 0,
		       (struct bytes){all->keys[row].b, PUBLIC_KEY_BYTES},
		       &why))
		return sheet_fail(all->sheet, row, text,
				  "an earlier row has the same link");
	return ERR_OK;
}

static enum err read_file(struct cli *cli, struct invitations *out,
			  const char *path, const struct sheet_column *column,
			  const struct hash *genesis, struct err_text *text)
{
	bool is_review;
	enum err e;

	*out = (struct invitations){.sheet = NULL};
	e = input_sheet(cli, &out->sheet, path, column, 1, text);
	if (e)
		return e;
	is_review = sheet_is_word(sheet_title(out->sheet, 0), KEY_HEADER);
	out->count = sheet_rows(out->sheet);
	out->keys = mem_alloc((out->count + 1) * sizeof(*out->keys));
	for (size_t row = 0; !e && row < out->count; row++)
		e = is_review ? read_key(out, row, text)
			      : read_link(out, row, genesis, text);
	return e;
}

enum err invitations_read(struct cli *cli, struct invitations *out,
			  const char *path, const struct hash *genesis,
			  struct err_text *text)
{
	static const struct sheet_column COLUMN = {
		LINK_HEADERS, SHEET_REQUIRED | SHEET_FILLED};

	return read_file(cli, out, path, &COLUMN, genesis, text);
}

enum err invitations_read_any(struct cli *cli, struct invitations *out,
			      const char *path, const struct hash *genesis,
			      struct err_text *text)
{
	static const struct sheet_column COLUMN = {
		INVITATIONS_LINK_HEADER "|" KEY_HEADER "|" LINK_HEADERS,
		SHEET_REQUIRED | SHEET_FILLED};

	return read_file(cli, out, path, &COLUMN, genesis, text);
}

void invitations_fini(struct invitations *all)
{
	sheet_free(&all->sheet);
	free(all->keys);
}

/* --- A changed list --- */

static bool is_link_column(const struct sheet *s, unsigned index)
{
	return strcmp(sheet_header(s, index), sheet_title(s, 0)) == 0;
}

/* The column of `s` with the header of column `index` of `other`, or the width
 * of `s`. Headers can repeat, so the same position is preferred. */
static unsigned matching_column(const struct sheet *s,
				const struct sheet *other, unsigned index)
{
	const char *header = sheet_header(other, index);
	unsigned at = 0;

	if (index < sheet_width(s) &&
	    strcasecmp(sheet_header(s, index), header) == 0)
		return index;
	while (at < sheet_width(s) &&
	       strcasecmp(sheet_header(s, at), header) != 0)
		at++;
	return at;
}

static json_t *existing_rows(const struct sheet *file)
{
	json_t *rows = json_array();

	for (size_t line = 0; line <= sheet_rows(file); line++) {
		json_t *cells = json_array();

		for (unsigned i = 0; i < sheet_width(file); i++)
			json_push(cells,
				  json_string(line == 0 ? sheet_header(file, i)
							: sheet_field(file,
								      line - 1,
								      i)));
		json_push(rows, cells);
	}
	return rows;
}

/* Takes ownership of `link`. */
static json_t *added_row(const struct sheet *file, const struct sheet *list,
			 size_t row, json_t *link)
{
	json_t *cells = json_array();

	for (unsigned i = 0; i < sheet_width(file); i++) {
		const unsigned at = matching_column(list, file, i);
		const char *cell = at < sheet_width(list)
					   ? sheet_field(list, row, at)
					   : "";

		json_push(cells, is_link_column(file, i) ? json_incref(link)
							 : json_string(cell));
	}
	json_decref(link);
	return cells;
}

/* The cells of columns that the list lacks stay. Takes ownership of `link`,
 * which is NULL to keep the row's link. */
static void correct_row(json_t *cells, const struct sheet *file,
			const struct sheet *list, size_t row, json_t *link)
{
	for (unsigned i = 0; i < sheet_width(file); i++) {
		const unsigned at = matching_column(list, file, i);

		if (is_link_column(file, i) && link)
			json_array_set(cells, i, link);
		else if (!is_link_column(file, i) && at < sheet_width(list))
			json_array_set_new(
				cells, i,
				json_string(sheet_field(list, row, at)));
	}
	json_decref(link);
}

static json_t *link_for(const struct cli *cli, const struct sheet *list,
			size_t row, const char *url, const struct hash *genesis)
{
	char *name =
		cli_flag(cli, "suggest-names") ? people_name(list, row) : NULL;
	json_t *link = new_link(url, genesis, name);

	free(name);
	return link;
}

enum err invitations_check_columns(const struct invitations *all,
				   const struct sheet *list,
				   struct err_text *text)
{
	const struct sheet *file = all->sheet;

	for (unsigned i = 0; i < sheet_width(list); i++)
		if (matching_column(file, list, i) == sheet_width(file))
			return err_set(
				text, ERR_USAGE,
				"%s has no column \"%.70s\"; add it there, or "
				"remove it from the list",
				sheet_origin(file), sheet_header(list, i));
	return ERR_OK;
}

enum err invitations_update(const struct cli *cli,
			    const struct invitations *all,
			    const struct sheet *list,
			    const struct additions *added,
			    enum correction_step step, const char *url,
			    const struct hash *genesis, struct err_text *text)
{
	const struct sheet *file = all->sheet;
	const bool makes_links = step == CORRECTION_REPLACE;
	json_t *rows = existing_rows(file);

	for (size_t i = 0; i < added->correction_count; i++) {
		const struct correction *c = &added->corrections[i];

		if (c->step == step)
			correct_row(json_array_get(rows, c->file_row + 1), file,
				    list, c->row,
				    makes_links ? link_for(cli, list, c->row,
							   url, genesis)
						: NULL);
	}
	for (size_t i = 0; makes_links && i < added->count; i++) {
		const size_t row = added->rows[i];

		json_push(rows,
			  added_row(file, list, row,
				    link_for(cli, list, row, url, genesis)));
	}
	return write_file(cli, sheet_origin(file), true, rows, text);
}

/* --- The review file --- */

static json_t *review_row(const struct invitations *all, size_t row)
{
	json_t *cells = json_array();

	for (unsigned i = 0; i < sheet_width(all->sheet); i++) {
		const char *cell = sheet_field(all->sheet, row, i);

		if (is_link_column(all->sheet, i))
			json_push(cells, json_key(&all->keys[row]));
		else
			json_push(cells, json_string(invitations_is_secret(cell)
							     ? ""
							     : cell));
	}
	return cells;
}

static bool is_review_of(struct cli *cli, const char *path,
			 const struct invitations *all)
{
	static const struct sheet_column COLUMN = {KEY_HEADER, SHEET_REQUIRED};
	struct invitations old;
	struct err_text ignored;
	const bool same =
		!read_file(cli, &old, path, &COLUMN, NULL, &ignored) &&
		old.count == all->count &&
		memcmp(old.keys, all->keys, all->count * sizeof(*all->keys)) ==
			0;

	invitations_fini(&old);
	return same;
}

enum err invitations_create_review(struct cli *cli, const char *path,
				   const struct invitations *all,
				   struct err_text *text)
{
	json_t *rows, *header;

	if (is_review_of(cli, path, all))
		return ERR_OK;
	if (access(path, F_OK) == 0)
		return err_set(text, ERR_USAGE,
			       "%s exists and is not the review file of these "
			       "invitations; give --review-file another name",
			       path);
	rows = json_array();
	header = json_array();
	for (unsigned i = 0; i < sheet_width(all->sheet); i++) {
		const char *title = sheet_header(all->sheet, i);

		if (is_link_column(all->sheet, i))
			title = KEY_HEADER;
		json_push(header, json_string(title));
	}
	json_push(rows, header);
	for (size_t row = 0; row < all->count; row++)
		json_push(rows, review_row(all, row));
	return write_file(cli, path, false, rows, text);
}
