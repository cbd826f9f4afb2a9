#include "cli/members/listed.h"

#include "base/fold.h"
#include "base/hex.h"
#include "cli/core/csv.h"
#include "cli/members/invitations.h"
#include "cli/members/register.h"

#include <stdlib.h>
#include <string.h>

#define LISTED_BYTES 128

/* Return the cells of a row, except any cell that contains the secret link. */
static json_t *listed_value(const struct invitations *file, size_t row)
{
	json_t *o = json_object();

	for (unsigned i = 0; i < sheet_width(file->sheet); i++) {
		const char *cell = sheet_field(file->sheet, row, i);
		const char *header = sheet_header(file->sheet, i);
		json_t *name = json_sprintf(CSV_LISTED_PREFIX "%s", header);

		if (json_object_get(o, json_string_value(name))) {
			json_decref(name);
			name = json_sprintf(CSV_LISTED_PREFIX "%s_%u", header,
					    i + 1);
		}
		if (!invitations_is_secret(cell) &&
		    !strstr(cell, invitations_link(file, row)))
			json_put(o, json_string_value(name), json_string(cell));
		json_decref(name);
	}
	return o;
}

/* Add the file's rows to `listed`, by the public key of their invitation. */
static int read_listed(struct cli *cli, json_t *listed, const char *path)
{
	char key[2 * PUBLIC_KEY_BYTES + 1];
	struct err_text text = {""};
	struct invitations file;
	struct hash genesis;
	int failed = register_network(cli, &genesis);
	enum err e;

	if (failed)
		return failed;
	e = invitations_read_any(cli, &file, path, &genesis, &text);
	for (size_t row = 0; !e && row < file.count; row++) {
		hex_encode(key, file.keys[row].b, PUBLIC_KEY_BYTES);
		json_put(listed, key, listed_value(&file, row));
	}
	invitations_fini(&file);
	return e ? cli_fail_code(cli, e, text.text) : CLI_EXIT_OK;
}

int listed_add(struct cli *cli, json_t *rows)
{
	json_t *listed = json_object(), *member;
	int failed = CLI_EXIT_OK, at = 0;
	const char *path;
	size_t i;

	while (!failed && (path = cli_option_next(cli, "invitations", &at)))
		failed = read_listed(cli, listed, path);
	json_array_foreach (rows, i, member) {
		json_t *row = json_object_get(
			listed, json_get_text(member, "invitation"));

		if (row)
			json_object_update(member, row);
	}
	json_decref(listed);
	return failed;
}

static bool is_listed(const char *field)
{
	return strncmp(field, CSV_LISTED_PREFIX, strlen(CSV_LISTED_PREFIX)) ==
	       0;
}

static bool has_word(json_t *row, const char *word)
{
	const char *field;
	json_t *cell;

	json_object_foreach (row, field, cell) {
		char *folded;
		bool found;

		if (!json_is_string(cell) ||
		    (!is_listed(field) && strcmp(field, "name") != 0))
			continue;
		folded = fold_text(json_string_value(cell));
		found = strstr(folded, word) != NULL;
		free(folded);
		if (found)
			return true;
	}
	return false;
}

static bool has_words(json_t *row, const char *search)
{
	char *words = fold_text(search), *rest = NULL;
	const char *word = strtok_r(words, " ,", &rest);
	bool all;

	while (word && has_word(row, word))
		word = strtok_r(NULL, " ,", &rest);
	all = word == NULL;
	free(words);
	return all;
}

void listed_search(json_t *rows, const char *search, uint64_t limit)
{
	json_t *found = json_array(), *row;
	size_t i;

	json_array_foreach (rows, i, row) {
		if ((limit == 0 || json_array_size(found) < limit) &&
		    has_words(row, search))
			json_push(found, json_incref(row));
	}
	json_array_clear(rows);
	json_array_extend(rows, found);
	json_decref(found);
}

/* Join as many complete cells as fit. */
const char *listed_text(struct cli *cli, const json_t *row)
{
	static char out[LISTED_BYTES];
	const char *name;
	json_t *cell;

	(void)cli;
	out[0] = '\0';
	json_object_foreach ((json_t *)(uintptr_t)row, name, cell) {
		size_t used = strlen(out), size = json_string_length(cell);

		if (is_listed(name) && size > 0 &&
		    used + size + 2 < sizeof(out))
			snprintf(out + used, sizeof(out) - used, "%s%s",
				 used ? ", " : "", json_string_value(cell));
	}
	return out;
}
