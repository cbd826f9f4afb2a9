/* Small files: read bounded, replaced whole, never overwritten by accident. */
#include "base/files.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/posix_acl.h>
#include <linux/posix_acl_xattr.h>
#include <linux/xattr.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static char folder[64];
static char path[FILE_PATH_BYTES];

static int make_folder(void **state)
{
	(void)state;
	strcpy(folder, "/tmp/bcai-files-XXXXXX");
	return mkdtemp(folder) && file_path(path, folder, "f") == ERR_OK ? 0
									 : -1;
}

static unsigned count_files(void)
{
	DIR *d = opendir(folder);
	unsigned count = 0;

	assert_non_null(d);
	for (struct dirent *e = readdir(d); e; e = readdir(d))
		count += e->d_name[0] != '.';
	closedir(d);
	return count;
}

static int remove_folder(void **state)
{
	(void)state;
	unlink(path);
	return rmdir(folder);
}

static void assert_holds(const char *expected)
{
	uint8_t *data;
	size_t size;

	assert_int_equal(file_read(&data, &size, path, 64, NULL), ERR_OK);
	assert_string_equal((char *)data, expected);
	assert_int_equal(size, strlen(expected));
	free(data);
}

static void a_file_is_created_replaced_and_read(void **state)
{
	struct stat st;

	(void)state;
	assert_int_equal(file_create(path, "one", 3, 0600, NULL), ERR_OK);
	assert_holds("one");
	assert_int_equal(file_replace(path, "second", 6, 0640, NULL), ERR_OK);
	assert_holds("second");
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0640);
	assert_int_equal(count_files(), 1);
}

static void create_never_takes_the_place_of_a_file(void **state)
{
	struct err_text text;

	(void)state;
	assert_int_equal(file_create(path, "one", 3, 0600, NULL), ERR_OK);
	assert_int_equal(file_create(path, "two", 3, 0600, &text),
			 ERR_FILE_EXISTS);
	assert_non_null(strstr(text.text, path));
	assert_holds("one");
	assert_int_equal(count_files(), 1);
}

static void a_file_is_read_up_to_its_bound(void **state)
{
	char big[5000];
	uint8_t *data;
	size_t size;

	(void)state;
	memset(big, 'x', sizeof(big));
	assert_int_equal(file_create(path, big, sizeof(big), 0600, NULL),
			 ERR_OK);
	assert_int_equal(file_read(&data, &size, path, sizeof(big), NULL),
			 ERR_OK);
	assert_int_equal(size, sizeof(big));
	assert_memory_equal(data, big, size);
	free(data);
	assert_int_equal(file_read(&data, &size, path, sizeof(big) - 1, NULL),
			 ERR_TOO_LARGE);
	assert_int_equal(file_read(&data, &size, path, 0, NULL), ERR_TOO_LARGE);
	assert_int_equal(file_read(&data, &size, folder, 10, NULL), ERR_IO);
	unlink(path);
	assert_int_equal(file_read(&data, &size, path, 10, NULL),
			 ERR_NOT_FOUND);
	assert_int_equal(mkfifo(path, 0600), 0);
	assert_int_equal(file_read(&data, &size, path, 10, NULL), ERR_IO);
}

static void make_sparse(off_t size)
{
	assert_int_equal(file_replace(path, "", 0, 0600, NULL), ERR_OK);
	assert_int_equal(truncate(path, size), 0);
}

/* Read "-" while stdin is `path`, positioned at `from`. *end is the position
 * afterwards, which shows how much was read. */
static enum err read_as_stdin(off_t *end, off_t from, size_t max,
			      struct err_text *text)
{
	const int saved = dup(STDIN_FILENO), fd = open(path, O_RDONLY);
	uint8_t *data = NULL;
	size_t size;
	enum err e;

	assert_int_equal(lseek(fd, from, SEEK_SET), from);
	assert_int_equal(dup2(fd, STDIN_FILENO), STDIN_FILENO);
	e = file_read_once(&data, &size, "-", max, text);
	*end = lseek(fd, 0, SEEK_CUR);
	dup2(saved, STDIN_FILENO);
	close(saved);
	close(fd);
	free(data);
	return e;
}

static void an_oversized_file_is_refused_unread(void **state)
{
	struct err_text text;
	off_t end;

	(void)state;
	make_sparse(2049);
	assert_int_equal(read_as_stdin(&end, 0, 2048, &text), ERR_TOO_LARGE);
	assert_int_equal(end, 0);
	assert_non_null(
		strstr(text.text, "stdin is longer than the limit of 2 KiB"));
	assert_int_equal(read_as_stdin(&end, 1, 2048, &text), ERR_OK);
	assert_int_equal(end, 2049);
}

static void a_file_that_reports_no_size_is_still_bounded(void **state)
{
	static const char MAPS[] = "/proc/self/smaps";
	uint8_t *data;
	size_t size;

	(void)state;
	assert_int_equal(file_read(&data, &size, MAPS, 1u << 26, NULL), ERR_OK);
	assert_true(size > 4096);
	assert_int_equal(strlen((char *)data), size);
	free(data);
	for (size_t max = 4095; max <= 4098; max++)
		assert_int_equal(file_read(&data, &size, MAPS, max, NULL),
				 ERR_TOO_LARGE);
}

static void exhaustion_is_explained_by_the_largest_input(void **state)
{
	struct err_text text;
	uint8_t *data;
	size_t size;

	(void)state;
	make_sparse(3 << 20);
	assert_int_equal(file_read(&data, &size, path, 3 << 20, NULL), ERR_OK);
	free(data);
	file_note_input("smaller", 2 << 20);
	file_explain_exhaustion(&text);
	assert_non_null(strstr(text.text, path));
	assert_non_null(strstr(text.text, "(3 MiB)"));
}

/* In a child: put `size` bytes into the FIFO `path`. */
static pid_t feed(size_t size)
{
	pid_t child = fork();

	if (child == 0) {
		int fd = open(path, O_WRONLY);
		char data[100];

		memset(data, 'x', sizeof(data));
		_exit(fd >= 0 && file_write_all(fd, data, size) ? 0 : 1);
	}
	return child;
}

static void a_pipe_is_read_once_within_the_same_bound(void **state)
{
	enum err (*const readers[])(uint8_t **, size_t *, const char *, size_t,
				    struct err_text *) = {
		file_read_once, file_read_private_once};
	struct err_text text;
	uint8_t *data;
	size_t size;

	(void)state;
	assert_int_equal(mkfifo(path, 0600), 0);
	for (int i = 0; i < 2; i++) {
		pid_t child = feed(100);

		assert_int_equal(readers[i](&data, &size, path, 100, NULL),
				 ERR_OK);
		assert_int_equal(size, 100);
		free(data);
		assert_int_equal(waitpid(child, NULL, 0), child);
		child = feed(100);
		assert_int_equal(readers[i](&data, &size, path, 99, &text),
				 ERR_TOO_LARGE);
		assert_non_null(strstr(text.text, path));
		assert_int_equal(waitpid(child, NULL, 0), child);
		assert_int_equal(readers[i](&data, &size, folder, 99, &text),
				 ERR_IO);
		assert_non_null(strstr(text.text, "is a directory"));
		assert_int_equal(
			readers[i](&data, &size, "/dev/zero", 99, &text),
			ERR_TOO_LARGE);
	}
	assert_int_equal(chmod(path, 0640), 0);
	feed(1);
	assert_int_equal(file_read_private_once(&data, &size, path, 99, NULL),
			 ERR_KEY_PERMISSIONS);
	assert_true(wait(NULL) > 0);
}

static void a_secret_that_others_can_read_is_refused(void **state)
{
	static const mode_t MODES[] = {0601, 0602, 0604, 0610, 0620, 0640};
	uint8_t *data;
	size_t size;

	(void)state;
	assert_int_equal(file_create(path, "s", 1, 0600, NULL), ERR_OK);
	for (size_t i = 0; i < sizeof(MODES) / sizeof(MODES[0]); i++) {
		assert_int_equal(chmod(path, MODES[i]), 0);
		assert_int_equal(file_read_private(&data, &size, path, 9, NULL),
				 ERR_KEY_PERMISSIONS);
	}
	assert_int_equal(chmod(path, 0400), 0);
	assert_int_equal(file_read_private(&data, &size, path, 9, NULL),
			 ERR_OK);
	free(data);
}

/* What an access list adds to u::r--,g::---,o::---,m::r--. */
struct entry {
	uint16_t tag, may;
	uint32_t who;
};

static int give_list(const struct entry *added, uint16_t group)
{
	const struct entry all[] = {{ACL_USER_OBJ, ACL_READ, 0},
				    *added,
				    {ACL_GROUP_OBJ, group, 0},
				    {ACL_MASK, ACL_READ, 0},
				    {ACL_OTHER, 0, 0}};
	struct {
		struct posix_acl_xattr_header header;
		struct posix_acl_xattr_entry entries[5];
	} list = {.header.a_version = htole32(POSIX_ACL_XATTR_VERSION)};
	/* The kernel wants groups behind the file's own. */
	const int order[2][5] = {{0, 1, 2, 3, 4}, {0, 2, 1, 3, 4}};

	for (int i = 0; i < 5; i++) {
		const struct entry *e = &all[order[added->tag == ACL_GROUP][i]];

		list.entries[i].e_tag = htole16(e->tag);
		list.entries[i].e_perm = htole16(e->may);
		list.entries[i].e_id =
			htole32(e->tag == ACL_USER || e->tag == ACL_GROUP
					? e->who
					: (uint32_t)ACL_UNDEFINED_ID);
	}
	return setxattr(path, XATTR_NAME_POSIX_ACL_ACCESS, &list, sizeof(list),
			0);
}

static enum err read_secret(struct err_text *text)
{
	uint8_t *data = NULL;
	size_t size;
	enum err e = file_read_private(&data, &size, path, 9, text);

	if (e == ERR_OK)
		free(data);
	return e;
}

static void declare_secret_group(gid_t group)
{
	char number[16];

	snprintf(number, sizeof(number), "%u", (unsigned)group);
	setenv("BCAI_GOV_SECRET_GROUP", number, 1);
}

static void only_the_declared_group_may_read_a_secret(void **state)
{
	const struct entry other_user = {ACL_USER, ACL_READ, geteuid() + 1};
	const struct entry this_user = {ACL_USER, ACL_READ, geteuid()};
	struct err_text text;
	struct stat st;

	(void)state;
	assert_int_equal(file_create(path, "s", 1, 0660, NULL), ERR_OK);
	assert_int_equal(stat(path, &st), 0);
	declare_secret_group(st.st_gid + 1);
	assert_int_equal(read_secret(&text), ERR_KEY_PERMISSIONS);
	assert_non_null(strstr(text.text, "set BCAI_GOV_SECRET_GROUP="));
	declare_secret_group(st.st_gid);
	assert_int_equal(read_secret(NULL), ERR_OK);
	assert_int_equal(chmod(path, 0444), 0);
	assert_int_equal(read_secret(&text), ERR_KEY_PERMISSIONS);
	assert_null(strstr(text.text, "BCAI_GOV_SECRET_GROUP"));
	if (give_list(&other_user, ACL_READ) == 0) {
		assert_int_equal(read_secret(NULL), ERR_KEY_PERMISSIONS);
		assert_int_equal(give_list(&this_user, ACL_READ), 0);
		assert_int_equal(read_secret(NULL), ERR_OK);
	}
	unsetenv("BCAI_GOV_SECRET_GROUP");
}

/* As systemd lays the credentials of a service. */
static void an_access_list_for_this_user_alone_keeps_a_secret(void **state)
{
	const struct {
		struct entry added;
		uint16_t group;
		enum err expected;
	} cases[] = {
		{{ACL_USER, ACL_READ, geteuid()}, 0, ERR_OK},
		{{ACL_USER, ACL_READ, 0}, 0, ERR_OK},
		{{ACL_USER, 0, geteuid() + 1}, 0, ERR_OK},
		{{ACL_USER, ACL_READ, geteuid() + 1}, 0, ERR_KEY_PERMISSIONS},
		{{ACL_USER, ACL_READ, geteuid()},
		 ACL_READ,
		 ERR_KEY_PERMISSIONS},
		{{ACL_GROUP, ACL_READ, getegid()}, 0, ERR_KEY_PERMISSIONS},
	};
	uint8_t *data;
	size_t size;

	(void)state;
	assert_int_equal(file_create(path, "s", 1, 0400, NULL), ERR_OK);
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		struct stat st;

		if (give_list(&cases[i].added, cases[i].group) != 0) {
			assert_int_equal(errno, EOPNOTSUPP);
			skip();
		}
		assert_int_equal(stat(path, &st), 0);
		assert_int_equal(st.st_mode & 0777, 0440);
		assert_int_equal(file_read_private(&data, &size, path, 9, NULL),
				 cases[i].expected);
		if (cases[i].expected == ERR_OK)
			free(data);
	}
}

/* In a child, where a file may grow to four bytes only. */
static int replace_under_a_limit(void)
{
	struct rlimit limit = {4, 4};
	struct err_text text;

	signal(SIGXFSZ, SIG_IGN);
	if (setrlimit(RLIMIT_FSIZE, &limit) != 0)
		return 1;
	return file_replace(path, "too long", 8, 0600, &text) == ERR_DISK_FULL
		       ? 0
		       : 2;
}

static void a_full_disk_leaves_the_old_file_as_it_was(void **state)
{
	int status;
	pid_t child;

	(void)state;
	assert_int_equal(file_create(path, "old", 3, 0600, NULL), ERR_OK);
	child = fork();
	if (child == 0)
		_exit(replace_under_a_limit());
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
	assert_holds("old");
	assert_int_equal(count_files(), 1);
}

static void errno_has_a_code_of_ours(void **state)
{
	(void)state;
	assert_int_equal(file_error(ENOSPC), ERR_DISK_FULL);
	assert_int_equal(file_error(EDQUOT), ERR_DISK_FULL);
	assert_int_equal(file_error(EFBIG), ERR_DISK_FULL);
	assert_int_equal(file_error(ENOENT), ERR_NOT_FOUND);
	assert_int_equal(file_error(EEXIST), ERR_FILE_EXISTS);
	assert_int_equal(file_error(EACCES), ERR_IO);
}

static void what_passes_is_told_from_what_stays(void **state)
{
	static const int PASS[] = {ENOSPC, EROFS,  EIO,
				   EMFILE, EAGAIN, EADDRINUSE};
	static const int STAY[] = {0, ENOENT, ENOTDIR, EISDIR, EACCES, ELOOP};

	(void)state;
	for (size_t i = 0; i < 6; i++) {
		assert_true(file_error_passes(PASS[i]));
		assert_false(file_error_passes(STAY[i]));
	}
}

static void a_path_that_does_not_fit_is_refused(void **state)
{
	char out[FILE_PATH_BYTES];
	char name[FILE_PATH_BYTES];

	(void)state;
	memset(name, 'n', sizeof(name) - 1);
	name[FILE_PATH_BYTES - 1] = 0;
	assert_int_equal(file_path(out, "/tmp", name), ERR_IO);
	assert_int_equal(file_path(out, "/tmp", "n"), ERR_OK);
	assert_string_equal(out, "/tmp/n");
}

#define IN_FOLDER(test)                                                        \
	cmocka_unit_test_setup_teardown(test, make_folder, remove_folder)

TEST_SUITE(test_files)
{
	const struct CMUnitTest tests[] = {
		IN_FOLDER(a_file_is_created_replaced_and_read),
		IN_FOLDER(create_never_takes_the_place_of_a_file),
		IN_FOLDER(a_file_is_read_up_to_its_bound),
		IN_FOLDER(an_oversized_file_is_refused_unread),
		cmocka_unit_test(a_file_that_reports_no_size_is_still_bounded),
		IN_FOLDER(exhaustion_is_explained_by_the_largest_input),
		IN_FOLDER(a_pipe_is_read_once_within_the_same_bound),
		IN_FOLDER(a_secret_that_others_can_read_is_refused),
		IN_FOLDER(an_access_list_for_this_user_alone_keeps_a_secret),
		IN_FOLDER(only_the_declared_group_may_read_a_secret),
		IN_FOLDER(a_full_disk_leaves_the_old_file_as_it_was),
		cmocka_unit_test(errno_has_a_code_of_ours),
		cmocka_unit_test(what_passes_is_told_from_what_stays),
		cmocka_unit_test(a_path_that_does_not_fit_is_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
