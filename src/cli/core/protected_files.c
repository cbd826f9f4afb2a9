#include "cli/core/protected_files.h"

#include "backup/format.h"
#include "base/data_files.h"
#include "base/files.h"
#include "crypto/key_file.h"
#include "crypto/sign.h"
#include "storage/trustee_seed.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEAD_BYTES 65536U

static const char NODE_FILE[] = "a file of a node";
static const char KEY[] = "a secret key";

static bool matches(const char *const *patterns, const char *name)
{
	while (*patterns && fnmatch(*patterns, name, 0) != 0)
		patterns++;
	return *patterns != NULL;
}

/* --- By location --- */

static bool is_data_dir(const char *dir)
{
	return file_is_there(dir, "keys/node.key") ||
	       (file_is_there(dir, "genesis.json") &&
		file_is_there(dir, "LOCK"));
}

/* `path` is absolute, and is cut into its components. The first names apply
 * anywhere, because the configuration and the keys can be outside the data
 * directory, and a damaged key is not recognised by its content. */
static bool is_in_node(char *path)
{
	static const char *const ANYWHERE[] = {
		"config.yaml", "testnet.json", "testnet.files",
		"*.key",       "sign.log*",    TRUSTEE_SEED_PATTERN,
		NULL};
	char *slash = strrchr(path, '/');

	if (slash && matches(ANYWHERE, slash + 1))
		return true;
	for (; slash; slash = strrchr(path, '/')) {
		*slash = '\0';
		if (data_file_find("", slash + 1) && is_data_dir(path))
			return true;
	}
	return false;
}

/* Check the path as given too, because db or config.yaml can be a link that
 * leads out of the data directory. */
static bool is_node_file(const char *path)
{
	char full[2 * PATH_MAX], cwd[PATH_MAX] = "";

	if (realpath(path, full) && is_in_node(full))
		return true;
	if (path[0] != '/' && !getcwd(cwd, sizeof(cwd)))
		return false;
	snprintf(full, sizeof(full), "%s/%s", cwd, path);
	return !strstr(full, "/../") && is_in_node(full);
}

/* --- By content --- */

/* Read the start of the file without NUL bytes, so that ASCII text is also
 * found in UTF-16, as spreadsheets save it. */
static bool read_head(char out[HEAD_BYTES + 1], const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	const ssize_t size = fd < 0 ? -1 : read(fd, out, HEAD_BYTES);
	size_t used = 0;

	if (fd >= 0)
		close(fd);
	for (ssize_t i = 0; i < size; i++) {
		if (out[i])
			out[used++] = out[i];
	}
	out[used] = '\0';
	return size >= 0;
}

static bool is_seed(const char *head)
{
	const char *digits = head + (strncmp(head, "0x", 2) == 0 ? 2 : 0);
	const size_t count = strspn(digits, "0123456789abcdefABCDEF");

	return count == (size_t)2 * SEED_BYTES &&
	       !digits[count + strspn(digits + count, " \r\n")];
}

/* Every output is JSON or has several lines. */
static bool is_passphrase(const char *head, const struct stat *st)
{
	const char *end = head + strcspn(head, "\r\n");

	return (st->st_mode & (S_IRWXG | S_IRWXO)) == 0 && end > head &&
	       head[0] != '{' && !end[strspn(end, "\r\n")];
}

static const char *kind_of(const char *head, const struct stat *st)
{
	static const struct {
		const char *pattern, *kind;
	} KINDS[] = {
		{KEY_FILE_TITLE "*", KEY},
		{"*PRIVATE KEY-----*", KEY},
		{"*{*\"seed\":*", KEY},
		{"*{*\"ciphertext\":*", KEY},
		{"bcaimove*", "an exported validator"},
		{"bcaisign*", "a sign log"},
		{TRUSTEE_SEED_MAGIC "*", "a trustee seed"},
		{BACKUP_TITLE "*", "a backup"},
		{"{\"chain_id\": \"*\",\n\"time_ms\":*", "a genesis"},
		{"*#/join/*", "a file of invitation links"},
	};

	for (size_t i = 0; i < sizeof(KINDS) / sizeof(KINDS[0]); i++) {
		if (fnmatch(KINDS[i].pattern, head, 0) == 0)
			return KINDS[i].kind;
	}
	if (is_seed(head))
		return KEY;
	return is_passphrase(head, st) ? "private and may contain a passphrase"
				       : NULL;
}

enum err protected_check(const char *path, struct err_text *text)
{
	static char head[HEAD_BYTES + 1];
	const char *kind = NULL;
	struct stat st;

	if (lstat(path, &st) != 0)
		return ERR_OK;
	if (stat(path, &st) == 0 && S_ISREG(st.st_mode))
		kind = read_head(head, path) ? kind_of(head, &st)
					     : "not readable";
	secret_wipe(head, sizeof(head));
	if (!kind && is_node_file(path))
		kind = NODE_FILE;
	return kind ? err_set(text, ERR_FILE_EXISTS,
			      "%.160s is %s, so it is not replaced", path, kind)
		    : ERR_OK;
}
