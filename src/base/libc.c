#ifdef HAVE_CONFIG_H /* undefined in the test of the fallbacks */
#include <config.h>
#endif

#include "base/libc.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifdef HAVE_GNU_GET_LIBC_VERSION
#include <gnu/libc-version.h>
#endif

const char *libc_glibc_version(void)
{
#ifdef HAVE_GNU_GET_LIBC_VERSION
	return gnu_get_libc_version();
#else
	return "none";
#endif
}

/* By default glibc raises both thresholds as large blocks are freed, up to 32
 * and 64 MiB, and then retains the ballot tables of closed proposals. */
void libc_limit_retained_memory(void)
{
#ifdef HAVE_MALLOPT
	mallopt(M_MMAP_THRESHOLD, 512 * 1024);
	mallopt(M_TRIM_THRESHOLD, 4 * 1024 * 1024);
#endif
}

void libc_release_free_memory(void)
{
#ifdef HAVE_MALLOC_TRIM
	malloc_trim(0);
#endif
}

bool libc_rename_no_replace(const char *from, const char *to)
{
#ifdef HAVE_RENAMEAT2
	return renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE) == 0;
#else
	return syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to,
		       RENAME_NOREPLACE) == 0;
#endif
}

int libc_spawn_close_from(posix_spawn_file_actions_t *actions, int first)
{
#ifdef HAVE_POSIX_SPAWN_FILE_ACTIONS_ADDCLOSEFROM_NP
	return posix_spawn_file_actions_addclosefrom_np(actions, first);
#else
	DIR *dir = opendir("/proc/self/fd");
	int error = 0;

	if (!dir)
		return errno;
	for (struct dirent *entry; !error && (entry = readdir(dir));) {
		const int fd = (int)strtol(entry->d_name, NULL, 10);

		if (entry->d_name[0] != '.' && fd >= first && fd != dirfd(dir))
			error = posix_spawn_file_actions_addclose(actions, fd);
	}
	closedir(dir);
	return error;
#endif
}
