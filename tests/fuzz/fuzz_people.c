/* Fuzz target for lists of people. An accepted list has no former member and no
 * repeated row, and every message names the file. */
#include "base/assert.h"
#include "cli/core/people.h"

#include <string.h>
#include <strings.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_message(const char *message)
{
	assert(strncmp(message, "list", 4) == 0);
}

static bool repeats_previous(const struct sheet *list, size_t row)
{
	for (unsigned i = 0; i < sheet_width(list); i++) {
		if (strcmp(sheet_field(list, row, i),
			   sheet_field(list, row - 1, i)) != 0)
			return false;
	}
	return true;
}

static void read_list(struct bytes raw, unsigned columns)
{
	const struct sheet_format format = {.columns = PEOPLE_COLUMNS,
					    .column_count = columns,
					    .note = check_message};
	struct err_text why;
	struct sheet *list;
	const bool failed = sheet_parse(&list, raw, "list", &format, &why) ||
			    people_check(list, &why);

	if (failed)
		check_message(why.text);
	for (size_t row = 0; !failed && row < sheet_rows(list); row++) {
		assert(strcasecmp(sheet_cell(list, row, PEOPLE_STATE),
				  "resigned") != 0);
		assert(row == 0 || sheet_has(list, PEOPLE_STAKE) ||
		       !repeats_previous(list, row));
	}
	sheet_free(&list);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	read_list((struct bytes){data, size}, PEOPLE_MEMBER_COLUMNS);
	read_list((struct bytes){data, size}, PEOPLE_HOLDER_COLUMNS);
	return 0;
}
