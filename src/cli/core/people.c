#include "cli/core/people.h"

#include "base/arena.h"
#include "base/cell.h"
#include "base/cell_mail.h"
#include "base/fold.h"
#include "base/hex.h"
#include "base/people_words.h"
#include "crypto/hash.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define KEY_DIGITS 64u
#define EVM_DIGITS 40u

const struct sheet_column PEOPLE_COLUMNS[PEOPLE_HOLDER_COLUMNS] = {
	[PEOPLE_NAME] = {WORDS_NAME "|" WORDS_ROLE, 0},
	[PEOPLE_FIRST_NAME] = {WORDS_FIRST_NAME, 0},
	[PEOPLE_LAST_NAME] = {WORDS_LAST_NAME, 0},
	[PEOPLE_MAIL] = {WORDS_MAIL, SHEET_MAIL},
	[PEOPLE_KEY] = {WORDS_KEY, 0},
	[PEOPLE_STATE] = {WORDS_STATE, 0},
	[PEOPLE_STATUS] = {WORDS_STATUS, 0},
	[PEOPLE_ELIGIBLE] = {WORDS_ELIGIBLE, 0},
	[PEOPLE_LANGUAGE] = {"language|lang|locale|sprache|idioma|langue",
			     SHEET_LOOSE},
	[PEOPLE_STAKE] = {"stake|tokens",
			  SHEET_REQUIRED | SHEET_FILLED | SHEET_NUMBERS},
	[PEOPLE_REPUTATION] = {"reputation|points", SHEET_NUMBERS},
	[PEOPLE_PARTICIPATION] = {"participation", 0},
};

/* Sets for sheet_seen(). The sets of the other columns are left to the callers.
 */
enum {
	SEEN_PERSON = PEOPLE_HOLDER_COLUMNS,
	SEEN_KEY,
	SEEN_NAME,
	SEEN_MAIL,
	SEEN_STATE = PEOPLE_STATE
};
_Static_assert(SEEN_MAIL < SHEET_COLUMNS_MAX, "a sheet has enough sets");

struct person {
	size_t row;
	char *name, *folded_name, *mail; /* Owned; "" if absent. */
	const char *label;		 /* the name, or else its substitute */
};

/* --- Cells --- */

const char *people_hex_digits(const char *cell)
{
	size_t size;

	cell += strncasecmp(cell, "0x", 2) == 0 ? 2 : 0;
	size = strspn(cell, "0123456789abcdefABCDEF");
	return !cell[size] && (size == KEY_DIGITS || size == EVM_DIGITS) ? cell
									 : NULL;
}

bool people_key(struct public_key *out, const char *cell)
{
	const char *digits = people_hex_digits(cell);

	return digits &&
	       hex_decode(out->b, PUBLIC_KEY_BYTES, digits, strlen(digits));
}

char *people_fold(const char *cell)
{
	const char *digits = people_hex_digits(cell);

	return fold_text(digits ? digits : cell);
}

static bool has_several_mails(const char *cell)
{
	size_t size = 0;
	const char *first = cell_find_mail(cell, &size);

	return first && cell_find_mail(first + size, &size);
}

static char *folded_mail(const char *cell)
{
	char *folded = fold_text(cell);
	size_t size = 0;
	const char *mail = cell_find_mail(folded, &size);

	if (mail)
		memmove(folded, mail, size);
	folded[mail ? size : 0] = '\0';
	return folded;
}

/* --- Names --- */

/* A column such as "Member" can also contain numbers or states. */
static bool has_role_header(const struct sheet *list)
{
	return sheet_is_word(sheet_title(list, PEOPLE_NAME), WORDS_ROLE);
}

char *people_name(const struct sheet *list, size_t row)
{
	const char *name = sheet_cell(list, row, PEOPLE_NAME);
	const char *first = sheet_cell(list, row, PEOPLE_FIRST_NAME);
	const char *last = sheet_cell(list, row, PEOPLE_LAST_NAME);
	const bool has_last = sheet_has(list, PEOPLE_LAST_NAME);

	return cell_full_name(has_last && has_role_header(list) ? "" : name,
			      first, last,
			      has_last && sheet_has(list, PEOPLE_FIRST_NAME));
}

static bool has_names(const struct sheet *list)
{
	return sheet_has(list, PEOPLE_NAME) ||
	       sheet_has(list, PEOPLE_FIRST_NAME) ||
	       sheet_has(list, PEOPLE_LAST_NAME);
}

static enum err check_label(const struct sheet *list, const struct person *p,
			    struct err_text *text)
{
	if (!*p->label)
		return sheet_fail(list, p->row, text,
				  "the row has neither a name nor a key");
	if (has_several_mails(p->label))
		return sheet_fail(list, p->row, text,
				  "the row has several email addresses; put "
				  "each person on a separate row");
	if (has_role_header(list) &&
	    sheet_is_word(p->name, WORDS_FORMER "|" WORDS_CURRENT "|" WORDS_NO))
		return sheet_fail(
			list, p->row, text,
			"\"%s\" is a state, not a name; add a header row with "
			"the columns \"name\" and \"status\"",
			p->name);
	return ERR_OK;
}

/* --- Duplicates --- */

static void add_text(struct hasher *h, const char *text)
{
	hasher_add(h, text, strlen(text) + 1);
}

/* Two rows may share a name or an email address, but not both. Without an
 * address, they must differ in some cell. */
static struct hash identity(const struct sheet *list, const struct person *p)
{
	unsigned count;
	const char *cell = sheet_fields(list, p->row, &count);
	struct hasher h;
	struct hash out;

	hasher_init(&h, "bcai-gov/list-row/1");
	add_text(&h, p->folded_name);
	add_text(&h, p->mail);
	for (; !*p->mail && count > 0; count--, cell += strlen(cell) + 1) {
		char *folded = people_fold(cell);

		add_text(&h, folded);
		free(folded);
	}
	hasher_final(&h, &out);
	return out;
}

static enum err check_duplicate(struct sheet *list, const struct person *p,
				struct err_text *text)
{
	const char *title = sheet_title(list, PEOPLE_NAME);
	struct public_key key;
	struct hash person;
	unsigned line = 0;

	if (people_key(&key, sheet_cell(list, p->row, PEOPLE_KEY)) ||
	    people_key(&key, p->name))
		line = sheet_seen(list, p->row, SEEN_KEY,
				  (struct bytes){key.b, PUBLIC_KEY_BYTES});
	if (line)
		return sheet_fail(list, p->row, text,
				  "duplicate key, first seen on line %u", line);
	/* A token holder's name can be that of a key file, and "Ann" and "ann"
	 * are different files. */
	if (sheet_has(list, PEOPLE_STAKE) && !*p->mail &&
	    !people_hex_digits(p->name))
		return ERR_OK;
	person = identity(list, p);
	line = sheet_seen(list, p->row, SEEN_PERSON,
			  (struct bytes){person.b, HASH_BYTES});
	if (!line)
		return ERR_OK;

	const enum err e =
		sheet_fail(list, p->row, text,
			   "duplicate %s \"%.70s\", first seen on line %u",
			   *title ? title : "person", p->label, line);

	return err_advise(
		text, e,
		"delete one row; if these are two people, give them "
		"different email addresses, or without addresses add "
		"a column such as \"number\" that distinguishes them");
}

/* --- Doubtful rows --- */

static unsigned seen_text(struct sheet *list, size_t row, unsigned set,
			  const char *text)
{
	const struct bytes value = {(const uint8_t *)text, strlen(text)};

	return *text ? sheet_seen(list, row, set, value) : 0;
}

static void note_similar(struct sheet *list, const struct person *p)
{
	const unsigned name =
		seen_text(list, p->row, SEEN_NAME, p->folded_name);
	const unsigned mail = seen_text(list, p->row, SEEN_MAIL, p->mail);

	if (name || mail)
		sheet_note(list, p->row,
			   "same %s as on line %u; check that these are two "
			   "people",
			   name ? "name" : "email address", name ? name : mail);
}

/* An unknown state is not an error, because "State" can be part of a postal
 * address. Each value is reported once. */
static void note_state(struct sheet *list, size_t row, const char *cell)
{
	if (!seen_text(list, row, SEEN_STATE, cell))
		sheet_note(list, row,
			   "rows with \"%.70s\" are included; delete them if "
			   "these people are not members",
			   cell);
}

static void note_states(struct sheet *list, size_t row)
{
	const unsigned last =
		sheet_has(list, PEOPLE_STAKE) ? PEOPLE_STATUS : PEOPLE_ELIGIBLE;
	unsigned count;
	const char *cell = sheet_fields(list, row, &count);

	for (unsigned column = PEOPLE_STATE; column <= last; column++) {
		const char *state = sheet_cell(list, row, column);

		if (*state &&
		    !sheet_is_word(state, WORDS_ROLE "|" WORDS_CURRENT))
			note_state(list, row, state);
	}
	for (; count > 0; count--, cell += strlen(cell) + 1) {
		if (!strpbrk(cell, "0123456789@") &&
		    sheet_is_word(cell, WORDS_FORMER))
			note_state(list, row, cell);
	}
}

static void note_stray_mail(const struct sheet *list, const struct person *p)
{
	unsigned count;
	const char *cell = sheet_fields(list, p->row, &count);
	size_t size = 0;

	if (*p->mail || cell_find_mail(p->name, &size) ||
	    sheet_has(list, PEOPLE_STAKE))
		return;
	for (; count > 0; count--, cell = sheet_next_field(cell)) {
		const char *mail = cell_find_mail(cell, &size);

		if (!mail)
			continue;
		sheet_note(list, p->row,
			   "the row gets no email address, because %.*s is not "
			   "in the column \"email\"",
			   (int)size, mail);
		return;
	}
}

/* --- The header --- */

/* "Zed,,Member", above rows that have addresses in its gap. */
static bool is_person_without_mail(const struct sheet *list)
{
	unsigned filled = 0, known = 0;

	if (!has_role_header(list) || !sheet_has(list, PEOPLE_MAIL) ||
	    *sheet_title(list, PEOPLE_MAIL))
		return false;
	for (unsigned column = 0; column <= PEOPLE_ELIGIBLE; column++)
		known += *sheet_title(list, column) != '\0';
	for (unsigned i = 0; filled < 2 && i < sheet_width(list); i++)
		filled += *sheet_header(list, i) != '\0';
	return known == 1 && filled > 1;
}

/* In a list without a header, "Ann,ann@example.org,Member" is taken for one. */
static enum err check_header(const struct sheet *list, struct err_text *text)
{
	bool is_person = is_person_without_mail(list);

	for (unsigned i = 0; !is_person && i < sheet_width(list); i++)
		is_person = cell_is_mail(sheet_header(list, i));
	if (!is_person)
		return ERR_OK;
	return err_set(text, ERR_MALFORMED,
		       "%s:%u: the row looks like a person, so it is not a "
		       "header; add a first row that names all columns, such "
		       "as \"name\" and \"email\"",
		       sheet_origin(list), sheet_head(list).line);
}

/* Columns of names are never guessed, because names can become public. */
static void note_missing_names(const struct sheet *list)
{
	const bool has_first = sheet_has(list, PEOPLE_FIRST_NAME);
	const bool has_last = sheet_has(list, PEOPLE_LAST_NAME);
	unsigned used = 0;

	if (sheet_has(list, PEOPLE_NAME) || sheet_has(list, PEOPLE_KEY) ||
	    sheet_has(list, PEOPLE_STAKE) || (has_first && has_last))
		return;
	for (unsigned column = 0; column < PEOPLE_MEMBER_COLUMNS; column++)
		used += sheet_has(list, column);
	if (used < sheet_width(list))
		sheet_note_header(
			list,
			has_first || has_last
				? "names are incomplete; if another column has "
				  "the rest, name the two columns \"first "
				  "name\" and \"last name\""
				: "names are missing; if the list has them, "
				  "name their columns \"name\", or \"first "
				  "name\" and \"last name\"");
}

/* --- The list --- */

static enum err check_row(struct sheet *list, size_t row, struct err_text *text)
{
	const char *mail = sheet_cell(list, row, PEOPLE_MAIL);
	struct person p = {.row = row, .name = people_name(list, row)};
	enum err e;

	p.folded_name = people_fold(p.name);
	p.mail = folded_mail(*mail ? mail : p.name);
	p.label = has_names(list) ? p.name : mail;
	if (!*p.label)
		p.label = sheet_cell(list, row, PEOPLE_KEY);
	e = check_label(list, &p, text);
	if (!e)
		e = check_duplicate(list, &p, text);
	if (!e) {
		note_similar(list, &p);
		note_states(list, row);
		note_stray_mail(list, &p);
	}
	free(p.name);
	free(p.folded_name);
	free(p.mail);
	return e;
}

/* A holder who cannot vote still owns the tokens, so a list of stakes loses
 * only the rows that an export marks as former or future accounts. */
static void leave_out_former(struct sheet *list)
{
	if (!sheet_has(list, PEOPLE_STAKE)) {
		sheet_leave_out(list, PEOPLE_STATE, WORDS_FORMER);
		sheet_leave_out(list, PEOPLE_STATUS, WORDS_FORMER);
		sheet_leave_out(list, PEOPLE_ELIGIBLE, WORDS_NO);
	} else {
		sheet_leave_out(list, PEOPLE_STATE,
				"invited|withdrawn|expired|excluded|left");
	}
}

enum err people_check(struct sheet *list, struct err_text *text)
{
	enum err e = check_header(list, text);

	if (e)
		return e;
	if (!has_names(list) && !sheet_has(list, PEOPLE_KEY) &&
	    !sheet_has(list, PEOPLE_MAIL))
		return err_set(text, ERR_MALFORMED,
			       "%s has no column \"name\" or \"key\"",
			       sheet_origin(list));
	note_missing_names(list);
	leave_out_former(list);
	for (size_t row = 0; !e && row < sheet_rows(list); row++)
		e = check_row(list, row, text);
	return e;
}
