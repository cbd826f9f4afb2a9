#include "cli/members/invitations.h"

#include "base/arena.h"
#include "cli/core/csv.h"
#include "cli/core/input.h"
#include "cli/core/render.h"
#include "cli/setup/accounts.h"
#include "cli/signing/member_link.h"
#include "governance/members/name.h"

#include <stdlib.h>
#include <string.h>

#define LINK_HEADERS "invitationlink"

/* --- The list --- */

enum { NAME, FIRST_NAME, MAIL, LINK, ACCOUNT, STATE, ELIGIBLE, LIST_COLUMNS };

static void add_folded(struct hasher *h, const char *cell)
{
	char folded[NAME_FOLDED_BYTES];

	if (name_fold(folded, cli_bytes(cell)))
		cell = folded;
	hasher_add(h, cell, strlen(cell) + 1);
}

/* Reject duplicate people. Two rows may share a name or an email address, but
 * not both. Without an email address, rows with the same name must differ in
 * some other cell. */
static enum err check_person(struct sheet *list, size_t row,
			     struct err_text *text)
{
	struct hasher h;
	struct hash person;

	if (!sheet_cell(list, row, NAME)[0] &&
	    !sheet_cell(list, row, ACCOUNT)[0])
		return sheet_fail(list, row, text, "the name is empty");
	hasher_init(&h, "bcai-gov/list-row/1");
	if (sheet_cell(list, row, MAIL)[0]) {
		for (unsigned column = NAME; column <= MAIL; column++)
			add_folded(&h, sheet_cell(list, row, column));
	} else {
		for (unsigned i = 0; i < sheet_width(list); i++)
			add_folded(&h, sheet_field(list, row, i));
	}
	hasher_final(&h, &person);
	return sheet_once(list, row, NAME, (struct bytes){person.b, HASH_BYTES},
			  text);
}

static void note_missing_mail(const struct cli *cli, const struct sheet *list,
			      const char *path)
{
	size_t count = 0, first = 0;

	for (size_t row = 0; row < sheet_rows(list); row++) {
		if (!sheet_cell(list, row, MAIL)[0] && count++ == 0)
			first = row;
	}
	if (count > 0 && sheet_has(list, MAIL))
		cli_note(cli,
			 "%s:%u: no email address (%s in total); deliver those "
			 "links another way",
			 path, sheet_line(list, first),
			 show_some(count, "row"));
}

enum err invitations_read_list(struct cli *cli, struct sheet **out,
			       const char *path, struct err_text *text)
{
	static const struct sheet_column COLUMNS[LIST_COLUMNS] = {
		[NAME] = {ACCOUNTS_NAME_HEADERS
			  "|lastname|surname|familyname|nachname|apellidos",
			  SHEET_REQUIRED},
		[FIRST_NAME] = {"firstname|givenname|vorname|prenom", 0},
		[MAIL] = {"email|mail|emailaddress|emailadresse|courriel|"
			  "correo|correoelectronico",
			  0},
		[LINK] = {LINK_HEADERS, 0},
		/* Columns in the output of `members list` and `voter list`. */
		[ACCOUNT] = {"account", 0},
		[STATE] = {"state", 0},
		[ELIGIBLE] = {"eligible", 0},
	};
	enum err e = input_sheet(cli, out, path, COLUMNS, LIST_COLUMNS, text);

	if (e)
		return e;
	if (sheet_has(*out, LINK))
		return err_set(text, ERR_USAGE,
			       "%s already contains invitation links; pass it "
			       "as --file to resume sending them",
			       path);
	sheet_leave_out(*out, STATE, ACCOUNTS_OUTSIDE_STATES);
	sheet_leave_out(*out, ELIGIBLE, ACCOUNTS_NOT_ELIGIBLE);
	if (sheet_rows(*out) == 0)
		return err_set(text, ERR_MALFORMED,
			       "%s contains no people to invite", path);
	for (size_t row = 0; !e && row < sheet_rows(*out); row++)
		e = check_person(*out, row, text);
	if (!e)
		note_missing_mail(cli, *out, path);
	return e;
}

/* --- Writing --- */

static json_t *new_link(const char *url, const struct hash *genesis)
{
	struct invitation invitation = {.genesis = *genesis};
	char link[MEMBER_LINK_BYTES];

	random_bytes(invitation.seed, SEED_BYTES);
	invitation_write(link, url, &invitation);
	return json_text(link, strlen(link));
}

static json_t *new_rows(const struct sheet *list, const char *url,
			const struct hash *genesis)
{
	const unsigned width = list ? sheet_width(list) : 0;
	json_t *rows = json_array(), *cells = json_array();

	for (unsigned i = 0; i < width; i++)
		json_push(cells, json_string(sheet_header(list, i)));
	json_push(cells, json_string(INVITATIONS_LINK_HEADER));
	json_push(rows, cells);
	for (size_t row = 0; row < (list ? sheet_rows(list) : 1); row++) {
		cells = json_array();
		for (unsigned i = 0; i < width; i++)
			json_push(cells,
				  json_string(sheet_field(list, row, i)));
		json_push(cells, new_link(url, genesis));
		json_push(rows, cells);
	}
	return rows;
}

enum err invitations_create(const struct cli *cli, const char *path,
			    const struct sheet *list, const char *url,
			    const struct hash *genesis, struct err_text *text)
{
	char *data = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&data, &size);
	json_t *rows;
	enum err e;

	if (!out)
		return ERR_NO_MEMORY;
	rows = new_rows(list, url, genesis);
	csv_write_texts(cli, out, rows);
	json_decref(rows);
	e = fclose(out) ? ERR_NO_MEMORY
			: file_create(path, data, size, 0600, text);
	free(data);
	return e;
}

/* --- Reading --- */

const char *invitations_link(const struct invitations *all, size_t row)
{
	return sheet_cell(all->sheet, row, 0);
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

enum err invitations_read(struct cli *cli, struct invitations *out,
			  const char *path, const struct hash *genesis,
			  struct err_text *text)
{
	static const struct sheet_column COLUMN = {
		LINK_HEADERS, SHEET_REQUIRED | SHEET_FILLED};
	enum err e;

	*out = (struct invitations){.sheet = NULL};
	e = input_sheet(cli, &out->sheet, path, &COLUMN, 1, text);
	if (e)
		return e;
	out->count = sheet_rows(out->sheet);
	out->keys = mem_alloc((out->count + 1) * sizeof(*out->keys));
	for (size_t row = 0; !e && row < out->count; row++)
		e = read_link(out, row, genesis, text);
	return e;
}

void invitations_fini(struct invitations *all)
{
	sheet_free(&all->sheet);
	free(all->keys);
}

bool invitations_are_of(const struct invitations *all, const struct sheet *list)
{
	if (all->count != sheet_rows(list) ||
	    sheet_width(all->sheet) <= sheet_width(list))
		return false;
	for (size_t row = 0; row < all->count; row++) {
		for (unsigned i = 0; i < sheet_width(list); i++) {
			if (strcmp(sheet_field(list, row, i),
				   sheet_field(all->sheet, row, i)) != 0)
				return false;
		}
	}
	return true;
}
