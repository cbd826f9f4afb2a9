/* Fuzz target for the CSV and JSON files of `election create`. A file cannot
 * choose the key or the node. */
#include "base/assert.h"
#include "cli/elections/form.h"
#include "counting/count.h"

#include <sys/mman.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_form(const struct form *form)
{
	const json_t *option;
	size_t i;

	json_array_foreach (form->options, i, option)
		assert(json_is_array(json_object_get(option, "actions")));
	assert(i >= 1 && i <= COUNT_OPTIONS_MAX);
	assert(!cli_flag(form->cli, "as") && !cli_flag(form->cli, "node"));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const int fd = memfd_create("form", 0);
	const bool is_written = file_write_all(fd, data, size);
	char path[32];
	char *argv[] = {"bcai-gov", "election", "create", "--file", path, NULL};
	struct err_text text = {""};
	struct form form;
	struct cli cli;
	enum err e;

	snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	e = cli_parse(&cli, 5, argv, &text);
	assert(is_written && !e);
	e = form_read(&form, &cli, &text);
	if (e)
		assert(e != ERR_IO && e != ERR_NOT_FOUND && text.text[0]);
	else
		check_form(&form);
	form_fini(&form);
	cli_free(&cli);
	close(fd);
	return 0;
}
