#include "cli/report/member_list.h"

#include "base/arena.h"
#include "base/fold.h"
#include "cli/core/input.h"
#include "cli/core/people.h"
#include "cli/core/render.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NO_ROW SIZE_MAX

static const struct {
	const char *name;
	bool is_doubted;
	const char *text;
} LISTED[] = {
#define LISTING_ROW(symbol, name, is_doubted, text) {name, is_doubted, text},
	LISTINGS(LISTING_ROW)
#undef LISTING_ROW
};

enum listing listing_of(const json_t *member)
{
	const char *name = json_get_text(member, "listed");
	enum listing listing = LISTING_KEY;

	while (listing < LISTING_NO && strcmp(LISTED[listing].name, name) != 0)
		listing++;
	return listing;
}

const char *listing_text(enum listing listing)
{
	return LISTED[listing].text;
}

/* --- The list --- */

/* The row's key or EVM address, or "". */
static const char *key_cell(const struct sheet *sheet, size_t row)
{
	const char *key = sheet_cell(sheet, row, PEOPLE_KEY);
	const char *name = sheet_cell(sheet, row, PEOPLE_NAME);

	return !*key && people_hex_digits(name) ? name : key;
}

/* The form in which names are compared: "O'Neil-Roy, Zoë" becomes
 * "zoe oneil roy". The caller frees it. */
static char *name_form(const char *name)
{
	char *folded = people_fold(name);
	char *comma = strchr(folded, ',');
	const size_t size = strlen(folded) + 1;
	char *ordered = mem_alloc(size);
	size_t kept = 0;

	if (comma && !strchr(comma + 1, ',')) {
		*comma = '\0';
		snprintf(ordered, size, "%s %s", comma + 1, folded);
	} else {
		memcpy(ordered, folded, size);
	}
	for (const char *at = ordered; *at; at++) {
		if (strchr("-.", *at))
			folded[kept++] = ' ';
		else if (*at != '\'')
			folded[kept++] = *at;
	}
	folded[kept] = '\0';
	free(ordered);

	char *form = fold_text(folded);

	free(folded);
	return form;
}

/* A damaged key must not weaken the comparison to the name unnoticed. */
static enum err add_row(struct member_list *list, size_t row,
			struct err_text *text)
{
	const char *cell = key_cell(list->sheet, row);

	if (*cell && !people_hex_digits(cell))
		return sheet_fail(list->sheet, row, text,
				  "\"%.70s\" is neither a public key nor an "
				  "address; correct it, or rename the column "
				  "\"%s\" to compare only names",
				  cell, sheet_title(list->sheet, PEOPLE_KEY));

	char *name = people_name(list->sheet, row);
	char *folded = name_form(name);
	char *key = people_fold(cell);

	if (*key)
		json_put(list->keys, key, json_u64(row));
	if (*folded && !json_object_get(list->names, folded))
		json_put(list->names, folded, json_array());
	if (*folded)
		json_push(json_object_get(list->names, folded), json_u64(row));
	free(key);
	free(folded);
	free(name);
	return ERR_OK;
}

enum err member_list_read(struct cli *cli, struct member_list *out,
			  const char *path, struct err_text *text)
{
	*out = (struct member_list){NULL, json_object(), json_object()};

	enum err e = input_sheet(cli, &out->sheet, path, PEOPLE_COLUMNS,
				 PEOPLE_MEMBER_COLUMNS, text);

	if (!e)
		e = people_check(out->sheet, text);
	for (size_t row = 0; !e && row < sheet_rows(out->sheet); row++)
		e = add_row(out, row, text);
	if (!e &&
	    json_object_size(out->keys) + json_object_size(out->names) == 0)
		return err_set(text, ERR_MALFORMED,
			       "%s has no names or keys; a vote record has no "
			       "email addresses",
			       path);
	return e;
}

void member_list_fini(struct member_list *list)
{
	sheet_free(&list->sheet);
	json_decref(list->keys);
	json_decref(list->names);
}

/* --- The comparison --- */

struct match {
	enum listing listing;
	size_t row;
	/* The number of rows that fit equally, of which `row` is the first. */
	size_t places;
};

/* The members who match one row. */
struct claims {
	size_t all;
	size_t by_key;
};

/* The signing key wins over weaker matches. But validators can count two of its
 * signatures for different accounts, by certifying one as a pending key's. */
static bool is_repeated(struct match m, struct claims claims)
{
	return (m.listing == LISTING_KEY ? claims.by_key : claims.all) >
	       m.places;
}

static size_t row_in(const json_t *value)
{
	uint64_t row = 0;

	return json_get_u64(value, &row) ? (size_t)row : NO_ROW;
}

static size_t find_key(const struct member_list *list, const char *key)
{
	char *folded = people_fold(key);
	const size_t row = row_in(json_object_get(list->keys, folded));

	free(folded);
	return row;
}

static struct match match_name(const struct member_list *list, const char *name)
{
	char *folded = name_form(name);
	const json_t *rows = json_object_get(list->names, folded);
	struct match m = {LISTING_NAME, NO_ROW, 0};

	free(folded);
	for (size_t i = 0; i < json_array_size(rows); i++) {
		const size_t row = row_in(json_array_get(rows, i));

		if (!*key_cell(list->sheet, row) && m.places++ == 0)
			m.row = row;
	}
	if (m.places > 0)
		return m;
	return (struct match){rows ? LISTING_OTHER_KEY : LISTING_NO,
			      row_in(json_array_get(rows, 0)), 0};
}

/* Validators can certify any key as an account's current or former key, so only
 * the key that signed proves a member. */
static struct match match_of(const struct member_list *list,
			     const json_t *member)
{
	const char *signer = json_get_text(member, "signing_key");
	const char *account = json_get_text(member, "account");
	const json_t *keys = json_object_get(member, "keys");
	size_t row = find_key(list, signer);

	if (row != NO_ROW)
		return (struct match){LISTING_KEY, row, 1};
	if (show_holder(account) != account)
		row = find_key(list, show_holder(account));
	if (row != NO_ROW)
		return (struct match){LISTING_NAME, row, 1};
	for (size_t i = 0; row == NO_ROW && i < json_array_size(keys); i++)
		row = find_key(list,
			       json_string_value(json_array_get(keys, i)));
	if (row != NO_ROW)
		return (struct match){
			*signer ? LISTING_CHANGED_KEY : LISTING_NAME, row, 1};
	return match_name(list, json_get_text(member, "name"));
}

static void put_match(json_t *member, const struct member_list *list,
		      struct match m)
{
	char *name = m.row == NO_ROW ? NULL : people_name(list->sheet, m.row);

	json_put(member, "listed", json_string(LISTED[m.listing].name));
	json_put(member, "list_line",
		 name ? json_count(sheet_line(list->sheet, m.row))
		      : json_null());
	json_put(member, "list_name", name ? json_cstring(name) : json_null());
	json_put(member, "doubted", json_boolean(LISTED[m.listing].is_doubted));
	free(name);
}

void member_list_compare(const void *list, json_t *members)
{
	const struct sheet *sheet = ((const struct member_list *)list)->sheet;
	const size_t count = json_array_size(members);
	struct match *matches = mem_alloc((count + 1) * sizeof(*matches));
	struct claims *claims =
		mem_alloc((sheet_rows(sheet) + 1) * sizeof(*claims));

	for (size_t i = 0; i < count; i++) {
		matches[i] = match_of(list, json_array_get(members, i));
		if (matches[i].places == 0)
			continue;
		claims[matches[i].row].all++;
		claims[matches[i].row].by_key +=
			matches[i].listing == LISTING_KEY;
	}
	for (size_t i = 0; i < count; i++) {
		struct match m = matches[i];

		if (m.places > 0 && is_repeated(m, claims[m.row]))
			m.listing = LISTING_REPEATED;
		put_match(json_array_get(members, i), list, m);
	}
	free(claims);
	free(matches);
}
