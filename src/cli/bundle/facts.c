#include "cli/bundle/facts.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/libc.h"
#include "cli/core/render.h"
#include "config/version.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/utsname.h>
#include <unistd.h>

#define SMALL_BYTES 16384u
/* Limits on the entries listed per directory and on the directory depth. */
#define LISTED_MAX 500
#define DEPTH_MAX  3

/* Read a file without relying on its size, which /proc does not report. NUL
 * bytes become spaces. */
static bool read_small(char out[SMALL_BYTES], const char *dir, const char *name)
{
	char path[FILE_PATH_BYTES];
	FILE *f = file_path(path, dir, name) ? NULL : fopen(path, "re");
	size_t size;

	out[0] = '\0';
	if (!f)
		return false;
	size = fread(out, 1, SMALL_BYTES - 1, f);
	fclose(f);
	for (size_t i = 0; i < size; i++)
		out[i] = out[i] ? out[i] : ' ';
	out[size - (size > 0 && out[size - 1] == '\n')] = '\0';
	return true;
}

static void put_file(FILE *out, const char *dir, const char *name)
{
	char text[SMALL_BYTES];
	const char *said = read_small(text, dir, name) ? text : strerror(errno);

	fprintf(out, "\n# %s/%s\n%s\n", dir, name, said);
}

pid_t facts_node(const char *dir)
{
	char path[FILE_PATH_BYTES], text[SMALL_BYTES];
	int fd = file_path(path, dir, "LOCK")
			 ? -1
			 : open(path, O_RDONLY | O_CLOEXEC);
	bool held;

	if (fd < 0)
		return 0;
	/* A node that starts at this moment waits for the lock instead of
	 * failing. */
	held = flock(fd, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
	close(fd);
	return held && read_small(text, dir, "LOCK")
		       ? (pid_t)strtol(text, NULL, 10)
		       : 0;
}

/* Resolve symbolic links, because the real file name contains the version. */
static int put_library(struct dl_phdr_info *info, size_t size, void *out)
{
	char *path = realpath(info->dlpi_name, NULL);

	(void)size;
	if (path)
		fprintf(out, "%s\n", path);
	free(path);
	return 0;
}

void facts_versions(FILE *out)
{
	version_print(out, "bcai-gov");
	fprintf(out, "compiler %s\nglibc %s\n\n", __VERSION__,
		libc_glibc_version());
	dl_iterate_phdr(put_library, out);
}

void facts_system(FILE *out, const char *dir)
{
	static const char *const PROC[] = {
		"uptime",      "loadavg",	  "meminfo",	"pressure/cpu",
		"pressure/io", "pressure/memory", "self/limits"};
	struct statvfs disk;
	struct utsname name;

	if (uname(&name) == 0)
		fprintf(out, "%s %s %s %s\n", name.sysname, name.release,
			name.version, name.machine);
	fprintf(out, "CPUs: %ld\ncollected by: user %u, group %u\n",
		sysconf(_SC_NPROCESSORS_ONLN), geteuid(), getegid());
	if (statvfs(dir, &disk) == 0)
		fprintf(out, "disk: %s of %s and %s inodes are free%s\n",
			show_bytes(disk.f_bavail * disk.f_frsize),
			show_bytes(disk.f_blocks * disk.f_frsize),
			show_count(disk.f_favail),
			disk.f_flag & ST_RDONLY ? "; read-only" : "");
	put_file(out, "/etc", "os-release");
	for (size_t i = 0; i < sizeof(PROC) / sizeof(PROC[0]); i++)
		put_file(out, "/proc", PROC[i]);
}

static int is_entry(const struct dirent *entry)
{
	return strcmp(entry->d_name, ".") != 0 &&
	       strcmp(entry->d_name, "..") != 0;
}

typedef void visitor(FILE *out, const char *path, int depth);

/* Visit the entries in name order; `visit` may be NULL. Returns the number of
 * entries, or -1. */
static int visit_folder(FILE *out, const char *dir, visitor *visit, int depth)
{
	struct dirent **list;
	char path[FILE_PATH_BYTES];
	const int count = scandir(dir, &list, is_entry, alphasort);

	if (count < 0) {
		fprintf(out, "%s: %s\n", dir, strerror(errno));
		return count;
	}
	for (int i = 0; i < count; i++) {
		if (visit && i < LISTED_MAX &&
		    !file_path(path, dir, list[i]->d_name))
			visit(out, path, depth);
		free(list[i]);
	}
	free(list);
	if (visit && count > LISTED_MAX)
		fprintf(out, "%s: and %d more\n", dir, count - LISTED_MAX);
	return count;
}

static void put_thread(FILE *out, const char *path, int depth)
{
	char text[SMALL_BYTES];

	(void)depth;
	/* Copy the fields up to the CPU times. Later fields contain memory
	 * addresses. */
	if (read_small(text, path, "stat")) {
		const char *end = strrchr(text, ')');

		for (int i = 0; end && i < 14; i++)
			end = strchr(end + 1, ' ');
		fprintf(out, "%.*s", end ? (int)(end - text) : 0, text);
	}
	read_small(text, path, "wchan");
	fprintf(out, " waits in %s\n", text[0] ? text : "?");
}

void facts_process(FILE *out, pid_t pid)
{
	static const char *const FILES[] = {"cmdline", "status", "limits", "io",
					    "cgroup"};
	char dir[64];
	int count;

	snprintf(dir, sizeof(dir), "/proc/%d/fd", (int)pid);
	count = visit_folder(out, dir, NULL, 0);
	if (count >= 0)
		fprintf(out, "descriptors: %d\n", count);
	snprintf(dir, sizeof(dir), "/proc/%d", (int)pid);
	for (size_t i = 0; i < sizeof(FILES) / sizeof(FILES[0]); i++)
		put_file(out, dir, FILES[i]);
	fputs("\n# threads, as stat in proc(5)\n", out);
	snprintf(dir, sizeof(dir), "/proc/%d/task", (int)pid);
	visit_folder(out, dir, put_thread, 0);
}

static void put_entry(FILE *out, const char *path, int depth)
{
	struct stat st;

	if ((depth == 0 ? stat : lstat)(path, &st) != 0) {
		fprintf(out, "%s: %s\n", path, strerror(errno));
		return;
	}
	fprintf(out, "%c %04o %5u %5u %12lld %s %s\n",
		"?pc?d?b?-?l?s???"[IFTODT(st.st_mode)], st.st_mode & 07777,
		st.st_uid, st.st_gid, (long long)st.st_size,
		show_time((uint64_t)st.st_mtime * 1000), path);
	if (S_ISDIR(st.st_mode) && depth < DEPTH_MAX)
		visit_folder(out, path, put_entry, depth + 1);
}

void facts_listing(FILE *out, const char *dir)
{
	put_entry(out, dir, 0);
}

enum err facts_tail(FILE *out, const char *path, size_t max,
		    struct err_text *text)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	const char *first, *end;
	struct stat st;
	char *data;
	off_t from;
	ssize_t size;
	enum err e = ERR_OK;

	if (fd < 0)
		return file_fail(text, errno, "open", path);
	if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode)) {
		close(fd);
		return err_set(text, ERR_IO, "%s is not a regular file", path);
	}
	from = st.st_size > (off_t)max ? st.st_size - (off_t)max : 0;
	first = data = mem_alloc(max);
	size = pread(fd, data, max, from);
	if (size < 0) {
		e = file_fail(text, errno, "read", path);
	} else {
		/* Skip a partial first line: it may start with part of a secret
		 * that the scrubber would not recognise. */
		end = data + size;
		while (from > 0 && first < end && *first++ != '\n')
			;
		fwrite(first, 1, (size_t)(end - first), out);
	}
	free(data);
	close(fd);
	return e;
}
