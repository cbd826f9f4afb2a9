#include "cli/server/host.h"

#include "base/arena.h"
#include "base/files.h"
#include "cli/core/process.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <grp.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define OUTPUT_BYTES_MAX (16U << 20)
#define EXIT_NOT_RUN	 127

enum err host_resolve(const char *name, bool *is_local, struct err_text *text)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *list;
	const int failure = getaddrinfo(name, NULL, &hints, &list);

	*is_local = false;
	if (failure)
		return err_set(text, ERR_NOT_FOUND, "cannot resolve %s: %s",
			       name, gai_strerror(failure));
	for (const struct addrinfo *a = list; a; a = a->ai_next) {
		const int fd = socket(a->ai_family, SOCK_DGRAM, 0);

		if (fd < 0)
			continue;
		*is_local |= bind(fd, a->ai_addr, a->ai_addrlen) == 0;
		close(fd);
	}
	freeaddrinfo(list);
	return ERR_OK;
}

/* --- Ports --- */

/* Unlike a trial bind(), the table also works for ports below 1024. */
static bool find_listener(const char *table, uint16_t port, char inode[32])
{
	FILE *f = fopen(table, "re");
	char line[512], local[8], state[8];
	bool found = false;

	if (!f)
		return false;
	while (!found && fgets(line, sizeof(line), f))
		found = sscanf(line,
			       "%*s %*[^:]:%7s %*s %7s %*s %*s %*s %*s %*s "
			       "%31s",
			       local, state, inode) == 3 &&
			strtoul(local, NULL, 16) == port &&
			strtoul(state, NULL, 16) == TCP_LISTEN;
	fclose(f);
	return found;
}

/* `descriptor` is /proc/PID/fd/N. */
static void read_program(char out[HOST_PROGRAM_BYTES], const char *descriptor)
{
	char path[64];
	FILE *f;

	snprintf(path, sizeof(path), "%.*s/comm",
		 (int)(strstr(descriptor, "/fd/") - descriptor), descriptor);
	f = fopen(path, "re");
	if (!f)
		return;
	if (fgets(out, HOST_PROGRAM_BYTES, f))
		out[strcspn(out, "\n")] = '\0';
	fclose(f);
}

bool host_port_is_used(uint16_t port, char program[HOST_PROGRAM_BYTES])
{
	char inode[32], wanted[48], target[48];
	glob_t all = {0};

	program[0] = '\0';
	if (!find_listener("/proc/net/tcp", port, inode) &&
	    !find_listener("/proc/net/tcp6", port, inode))
		return false;
	snprintf(wanted, sizeof(wanted), "socket:[%s]", inode);
	if (glob("/proc/[0-9]*/fd/*", GLOB_NOSORT, NULL, &all) != 0)
		all.gl_pathc = 0;
	for (size_t i = 0; i < all.gl_pathc && !program[0]; i++) {
		const ssize_t size =
			readlink(all.gl_pathv[i], target, sizeof(target));

		if (size == (ssize_t)strlen(wanted) &&
		    memcmp(target, wanted, (size_t)size) == 0)
			read_program(program, all.gl_pathv[i]);
	}
	globfree(&all);
	return true;
}

/* --- Programs --- */

static bool become_user(const char *user)
{
	const struct passwd *account = user ? getpwnam(user) : NULL;

	return !account ||
	       (initgroups(user, account->pw_gid) == 0 &&
		setgid(account->pw_gid) == 0 && setuid(account->pw_uid) == 0 &&
		setenv("HOME", account->pw_dir, 1) == 0);
}

static char *read_all(int fd)
{
	char *all = mem_alloc(1), part[4096];
	size_t size = 0;
	ssize_t count;

	while ((count = read(fd, part, sizeof(part))) > 0) {
		if (size > OUTPUT_BYTES_MAX)
			continue;
		all = mem_resize(all, size + (size_t)count + 1);
		memcpy(all + size, part, (size_t)count);
		size += (size_t)count;
	}
	all[size] = '\0';
	return all;
}

static const char *last_line(char *output)
{
	size_t size = strlen(output);
	const char *start;

	while (size > 0 && output[size - 1] == '\n')
		output[--size] = '\0';
	start = strrchr(output, '\n');
	return start ? start + 1 : output;
}

enum err host_run(const char *user, const char *const argv[], char **output,
		  struct err_text *text)
{
	enum err e = ERR_OK;
	int pipes[2], status = 0;
	char *all;
	pid_t pid;

	if (output)
		*output = NULL;
	if (pipe2(pipes, O_CLOEXEC) != 0)
		return process_missing(text, argv[0], errno);
	pid = fork();
	if (pid == 0) {
		if (dup2(pipes[1], 1) >= 0 && dup2(pipes[1], 2) >= 0 &&
		    chdir("/") == 0 && become_user(user))
			execvp(argv[0], (char *const *)(uintptr_t)argv);
		_exit(EXIT_NOT_RUN);
	}
	close(pipes[1]);
	all = read_all(pipes[0]);
	close(pipes[0]);
	if (pid < 0 || waitpid(pid, &status, 0) != pid)
		e = process_missing(text, argv[0], EAGAIN);
	else if (WIFEXITED(status) && WEXITSTATUS(status) == EXIT_NOT_RUN)
		e = process_missing(text, argv[0], ENOENT);
	else if (status != 0)
		e = err_set(text, ERR_CHECK_FAILED, "%s %s failed: %s", argv[0],
			    argv[1], last_line(all));
	if (output)
		*output = all;
	else
		free(all);
	return e;
}

enum err host_systemctl(const char *verb, const char *unit,
			struct err_text *text)
{
	return host_run(NULL, (const char *[]){"systemctl", verb, unit, NULL},
			NULL, text);
}

/* The name sorts before an operator's override.conf, which therefore prevails.
 */
enum err host_add_drop_in(const char *unit, const char *lines,
			  struct err_text *text)
{
	char dir[FILE_PATH_BYTES], path[FILE_PATH_BYTES], data[256];
	enum err e;

	snprintf(dir, sizeof(dir), "/etc/systemd/system/%s.d", unit);
	snprintf(data, sizeof(data),
		 "# Written by bcai-gov setup.\n[Service]\n%s", lines);
	if (mkdir(dir, 0755) != 0 && errno != EEXIST)
		return file_fail(text, errno, "create", dir);
	e = file_path(path, dir, "bcai-gov.conf");
	if (!e)
		e = file_create(path, data, strlen(data), 0644, text);
	return e && e != ERR_FILE_EXISTS
		       ? e
		       : host_systemctl("daemon-reload", NULL, text);
}
