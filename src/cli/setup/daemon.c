#include "cli/setup/daemon.h"

#include "cli/core/input.h"
#include "cli/core/process.h"
#include "config/preflight.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

const char *daemon_warning(const char *line)
{
	static const char START[] = "warning: ";

	return strncmp(line, START, strlen(START)) == 0 ? line + strlen(START)
							: NULL;
}

const char *daemon_hint(char *out)
{
	char *line;

	while ((line = strsep(&out, "\n")))
		if (strncmp(line, PREFLIGHT_HINT, strlen(PREFLIGHT_HINT)) == 0)
			return line + strlen(PREFLIGHT_HINT);
	return NULL;
}

enum err daemon_ask(struct cli *cli, const char *what, char *out, size_t size,
		    struct err_text *text)
{
	char program[FILE_PATH_BYTES];
	const char *file = cli->command != CLI_SETUP && cli->word_count > 0
				   ? cli->words[0]
				   : NULL;
	int pipes[2], status = 0;
	size_t used = 0;
	ssize_t n;
	pid_t pid;

	out[0] = '\0';
	if (file && input_check(file, text))
		return ERR_CONFIG;
	process_find(program, sizeof(program), "bcai-govd");
	if (pipe2(pipes, O_CLOEXEC) != 0)
		return err_set(text, ERR_IO, "pipe: %s", strerror(errno));
	pid = fork();
	if (pid == 0) {
		if (dup2(pipes[1], 1) >= 0 && dup2(pipes[1], 2) >= 0)
			execlp(program, program, what, "--data-dir",
			       cli->data_dir, file ? "--config" : NULL, file,
			       NULL);
		_exit(127);
	}
	close(pipes[1]);
	while (pid > 0 && used + 1 < size &&
	       (n = read(pipes[0], out + used, size - used - 1)) > 0)
		used += (size_t)n;
	out[used] = '\0';
	close(pipes[0]);
	if (pid < 0 || waitpid(pid, &status, 0) != pid)
		return err_set(text, ERR_IO, "fork: %s", strerror(errno));
	if (WIFEXITED(status) && WEXITSTATUS(status) == 0)
		return ERR_OK;
	if (WIFEXITED(status) && WEXITSTATUS(status) == 127 && !used)
		return process_missing(text, program, ENOENT);
	while (daemon_warning(out) && strchr(out, '\n'))
		out = strchr(out, '\n') + 1;
	return err_set(text,
		       WIFEXITED(status) && WEXITSTATUS(status) == EX_CONFIG
			       ? ERR_CONFIG
			       : ERR_CHECK_FAILED,
		       "%.*s", (int)strcspn(out, "\n"), out);
}
