#include "cli/signing/mark_text.h"

#include "cli/core/cli.h"

#include <inttypes.h>

void marks_print(FILE *out, const json_t *marks)
{
	const json_t *mark;
	size_t i;

	if (json_array_size(marks) > 0)
		fprintf(out,
			"%-12s rank, score or points of each marked option; 1 "
			"for a simple choice\n",
			"marks");
	json_array_foreach (marks, i, mark)
		fprintf(out, "%-12s option %" PRIu64 ": %" PRIu64 "\n", "",
			json_get_number(mark, "option"),
			json_get_number(mark, "value"));
}
