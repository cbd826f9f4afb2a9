/* Fuzz target for spreadsheet input. Rows must be in line order and valid for
 * their columns, and every error message must name the file. */
#include "base/assert.h"
#include "base/sheet.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void names_file(const char *sentence)
{
	assert(strncmp(sentence, "input", 5) == 0);
}

static void walk(struct sheet *s)
{
	unsigned places = sheet_places(s, 1);

	sheet_leave_out(s, 0, "b|c");
	for (size_t row = 0; row < sheet_rows(s); row++) {
		const char *name = sheet_cell(s, row, 0);
		struct bytes identity = {(const uint8_t *)name, strlen(name)};
		struct err_text why;
		uint64_t stake;

		assert(name[0] && !sheet_field(s, row, sheet_width(s))[0]);
		assert(row == 0 || sheet_line(s, row - 1) < sheet_line(s, row));
		if (sheet_number(s, &stake, row, 1, places % 7, &why) ||
		    sheet_once(s, row, 0, identity, &why))
			names_file(why.text);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct sheet_column COLUMNS[] = {
		{"name|n", SHEET_REQUIRED | SHEET_FILLED},
		{"stake|s", SHEET_NUMBERS},
	};
	const struct sheet_format format = {.columns = COLUMNS,
					    .column_count = 2,
					    .header_optional = size % 2,
					    .decimal = ".,"[size % 3],
					    .note = names_file};
	struct err_text why;
	struct sheet *s;

	if (sheet_parse(&s, (struct bytes){data, size}, "input", &format, &why))
		names_file(why.text);
	else
		walk(s);
	sheet_free(&s);
	return 0;
}
