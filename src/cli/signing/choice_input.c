#include "cli/signing/choice_input.h"

#include "base/arena.h"
#include "cli/core/input.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define INPUT_BYTES 65536U

/* `words` borrows from `input`. Returns the new number of words. */
static int append_lines(const char **words, int count, char *input)
{
	while (input) {
		char *line = strsep(&input, "\r\n");
		size_t size = strlen(line);

		while (size > 0 && strchr(" \t", line[size - 1]))
			line[--size] = '\0';
		if (size > 0)
			words[count++] = line + strspn(line, " \t");
	}
	return count;
}

int choice_input_run(struct cli *cli, int (*run)(struct cli *cli))
{
	const char **given = cli->words;
	const int count = cli->word_count;
	struct err_text text = {""};
	char *input = NULL;

	if (count < 2 || strcmp(given[count - 1], "-") != 0)
		return run(cli);
	if (isatty(STDIN_FILENO))
		cli_note(cli, "enter each choice on a line, then press Ctrl-D");
	if (input_text(cli, &input, "-", INPUT_BYTES, &text))
		return cli_fail_code(cli, ERR_USAGE, text.text);

	const size_t size = strlen(input);
	const char **words = mem_alloc(((size_t)count + size) * sizeof(*words));

	memcpy(words, given, (size_t)count * sizeof(*words));
	cli->words = words;
	cli->word_count = append_lines(words, count - 1, input);

	const int code = run(cli);

	cli->words = given;
	cli->word_count = count;
	secret_wipe(input, size);
	free(input);
	free(words);
	return code;
}
