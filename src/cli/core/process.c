#include "cli/core/process.h"

#include "base/files.h"
#include "cli/core/interrupt.h"
#include "crypto/sign.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define PORT_LEAST 10240u
#define PORT_TRIES 2000

bool process_facts(struct process_facts *out, pid_t pid)
{
	char path[64], line[1024], state = 'Z';
	unsigned long user = 0, kernel = 0;
	unsigned long long started = 0;
	long rss = 0, threads = 0;
	char *after;
	FILE *f;

	snprintf(path, sizeof(path), "/proc/%ld/stat", (long)pid);
	f = fopen(path, "re");
	if (!f)
		return false;
	after = fgets(line, sizeof(line), f) ? strrchr(line, ')') : NULL;
	fclose(f);
	/* Fields 3, 14, 15, 20, 22 and 24 of proc(5). */
	if (!after ||
	    sscanf(after + 1,
		   " %c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %lu %lu "
		   "%*d %*d %*d %*d %ld %*d %llu %*u %ld",
		   &state, &user, &kernel, &threads, &started, &rss) != 6)
		return false;
	out->started = started;
	out->cpu_us = (uint64_t)(user + kernel) * 1000000u /
		      (uint64_t)sysconf(_SC_CLK_TCK);
	out->rss_bytes = (uint64_t)rss * (uint64_t)sysconf(_SC_PAGESIZE);
	/* The main thread can be a zombie while others still hold the files. */
	return threads > 1 || (state != 'Z' && state != 'X');
}

bool process_is_running(pid_t pid, uint64_t started)
{
	struct process_facts facts;

	return started && process_facts(&facts, pid) &&
	       facts.started == started;
}

void process_find(char *out, size_t size, const char *name)
{
	char self[512];
	ssize_t n = readlink("/proc/self/exe", self, sizeof(self) - 1);
	char *slash;

	self[n > 0 ? n : 0] = '\0';
	slash = strrchr(self, '/');
	if (slash) {
		snprintf(out, size, "%.*s/%s", (int)(slash - self), self, name);
		if (access(out, X_OK) == 0)
			return;
	}
	snprintf(out, size, "%s", name);
}

/* The programs that commands start. */
static const struct {
	const char *name, *source;
} SOURCES[] = {
	{"bcai-govd", "; put it in the same directory as bcai-gov or in PATH, "
		      "as make install does"},
	{"anvil", "; run contracts/packages to install it, and set "
		  "BCAI_GOV_EVM_BIN to bin/ in the directory that it prints"},
};

enum err process_missing(struct err_text *text, const char *program,
			 int error_number)
{
	const char *slash = strrchr(program, '/'), *source = "";
	const char *name = slash ? slash + 1 : program;
	bool missing = error_number == ENOENT || error_number == ENOTDIR ||
		       error_number == EACCES || error_number == ENOEXEC;

	for (size_t i = 0; i < sizeof(SOURCES) / sizeof(SOURCES[0]); i++) {
		if (missing && strcmp(SOURCES[i].name, name) == 0)
			source = SOURCES[i].source;
	}
	return err_set(text, missing ? ERR_NOT_FOUND : ERR_IO,
		       "cannot run %.100s (%s)%s", program,
		       strerror(error_number), source);
}

/* What the child tells of the grandchild, or that of itself when it fails:
 * whoever is first. */
struct report {
	pid_t pid;	  /* of the grandchild; else */
	int error_number; /* of what kept it from running */
	bool is_program;  /* rather than its log */
};

static void tell(int fd, const struct report *report)
{
	if (write(fd, report, sizeof(*report)) != sizeof(*report))
		_exit(126);
}

/* In the grandchild: become the program, or say why not through `fd`. */
static void become(char *const argv[], const char *log, int fd)
{
	struct report why = {.is_program = false};
	int null = open("/dev/null", O_RDONLY);
	int out = open(log, O_WRONLY | O_CREAT | O_APPEND, 0640);

	if (null >= 0 && out >= 0 && dup2(null, 0) >= 0 && dup2(out, 1) >= 0 &&
	    dup2(out, 2) >= 0) {
		if (null > 2)
			close(null);
		if (out > 2)
			close(out);
		interrupt_allow();
		execvp(argv[0], argv);
		why.is_program = true;
	}
	why.error_number = errno;
	tell(fd, &why);
	_exit(127);
}

/* The child: a session, a grandchild, its id through `fd`, and gone. */
static void fork_again(char *const argv[], const char *log, int fd)
{
	struct report made = {.is_program = true};

	setsid();
	made.pid = fork();
	if (made.pid == 0)
		become(argv, log, fd);
	if (made.pid < 0)
		made.error_number = errno;
	tell(fd, &made);
	_exit(0);
}

enum err process_spawn(pid_t *pid, uint64_t *started, char *const argv[],
		       const char *log, struct err_text *text)
{
	struct report report, why = {.error_number = 0, .is_program = true};
	struct process_facts facts;
	int pipes[2], status;
	pid_t child;

	*pid = 0;
	if (pipe2(pipes, O_CLOEXEC) != 0)
		return err_set(text, ERR_IO, "cannot create a pipe: %s",
			       strerror(errno));
	child = fork();
	if (child == 0) {
		close(pipes[0]);
		fork_again(argv, log, pipes[1]);
	}
	close(pipes[1]);
	/* Until exec closes it, or the end of a grandchild that failed. */
	while (child > 0 &&
	       read(pipes[0], &report, sizeof(report)) == sizeof(report)) {
		if (report.error_number)
			why = report;
		else
			*pid = report.pid;
	}
	close(pipes[0]);
	if (child > 0)
		waitpid(child, &status, 0);
	if (why.error_number && !why.is_program)
		return file_fail(text, why.error_number, "open", log);
	if (why.error_number || *pid <= 0)
		return process_missing(text, argv[0],
				       why.error_number ? why.error_number
							: EAGAIN);
	*started = process_facts(&facts, *pid) ? facts.started : 0;
	return ERR_OK;
}

static uint16_t ephemeral_low(void)
{
	unsigned low = 32768;
	FILE *f = fopen("/proc/sys/net/ipv4/ip_local_port_range", "re");

	if (f) {
		if (fscanf(f, "%u", &low) != 1)
			low = 32768;
		fclose(f);
	}
	return (uint16_t)(low > PORT_LEAST + 1000 && low < 65536 ? low : 32768);
}

enum err process_free_port(uint16_t *port, int *fd, struct err_text *text)
{
	uint16_t low = ephemeral_low(), chance;
	struct sockaddr_in a = {.sin_family = AF_INET};

	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	for (int i = 0; i < PORT_TRIES; i++) {
		*fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
		if (*fd < 0)
			break;
		random_bytes(&chance, sizeof(chance));
		*port = (uint16_t)(PORT_LEAST + chance % (low - PORT_LEAST));
		a.sin_port = htons(*port);
		if (bind(*fd, (struct sockaddr *)&a, sizeof(a)) == 0 &&
		    listen(*fd, 1) == 0)
			return ERR_OK;
		close(*fd);
	}
	return err_set(text, ERR_IO, "cannot find a free loopback port: %s",
		       strerror(errno));
}

bool process_port_is_taken(const char *address)
{
	const char *port = strrchr(address, ':');
	struct sockaddr_in a = {
		.sin_family = AF_INET,
		.sin_port =
			htons(port ? (uint16_t)strtoul(port + 1, NULL, 10) : 0),
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0), on = 1;
	bool is_taken;

	if (fd < 0)
		return false;
	setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on));
	is_taken = bind(fd, (struct sockaddr *)&a, sizeof(a)) != 0 &&
		   errno == EADDRINUSE;
	close(fd);
	return is_taken;
}
